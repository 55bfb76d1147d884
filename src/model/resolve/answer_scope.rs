//! Decides which unread sources an answer takes into account.

use crate::input::client::UnreadSource;

/// The unread sources that an answer takes into account.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum AnswerScope {
    Proved,
    /// Sources outside the repository are taken to set nothing.
    AsWritten,
    /// Overrides are left out too.
    WithoutOverrides,
}

impl AnswerScope {
    pub(super) fn includes(self, source: &UnreadSource) -> bool {
        match self {
            Self::Proved => true,
            Self::AsWritten => !source.is_outside,
            Self::WithoutOverrides => !source.is_outside && !source.is_override,
        }
    }
}
