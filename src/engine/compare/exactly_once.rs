//! Finds a Flink sink or a Streams application that gives up exactly-once.
//!
//! Their `transactional` is often unknown, because checkpoints or further settings are out of view. The changed line
//! shows the loss all the same.

use super::{changed_lines::ChangedLines, guarantee_changes::ChangedClient, loss_report::UNDO_LINE};
use crate::{
    analysis::rows::{ListedClient, delivery_mode::DeliveryMode},
    base::source::{FileSpan, Source},
    kafka::DeliveryGuarantee::Transactional,
};

/// Says whether a change adds a line for exactly-once that a client may use, given the file of its old line.
pub(super) type MayHaveMoved<'a> = &'a dyn Fn(&ListedClient, &Source) -> bool;

/// How a change ends exactly-once.
#[derive(Clone, Copy)]
pub(super) enum ExactlyOnceEnd<'a> {
    /// This current line selects a weaker mode.
    Weakened(&'a FileSpan),
    /// This old line is gone.
    Removed(&'a FileSpan),
}

impl<'a> ExactlyOnceEnd<'a> {
    pub(super) fn find(
        ChangedClient { before, now, .. }: &'a ChangedClient,
        lines: &ChangedLines<'_>,
        may_have_moved: MayHaveMoved<'_>,
    ) -> Option<Self> {
        let DeliveryMode::ExactlyOnce(old) = &before.lines.mode else { return None };
        // A client that did not start, or had no transactions despite the line, has nothing to give up.
        if before.never_starts() || before.has_guarantee_as_written(Transactional) == Some(false) {
            return None;
        }
        match &now.lines.mode {
            DeliveryMode::Weaker(line) => return Some(Self::Weakened(line)),
            DeliveryMode::ExactlyOnce(_) | DeliveryMode::Unknown => return None,
            DeliveryMode::Unset => {}
        }

        // A library or a file that newly configures the client may have taken over the setting.
        if now.lines.open_layers > before.lines.open_layers {
            return None;
        }
        if now.has_guarantee_as_written(Transactional) != Some(false) && !lines.is_gone(old) {
            return None;
        }
        (!may_have_moved(now, &old.source)).then_some(Self::Removed(old))
    }

    /// Returns the current line that ends exactly-once.
    pub(super) const fn current_line(self) -> Option<&'a FileSpan> {
        match self {
            Self::Weakened(at) => Some(at),
            Self::Removed(_) => None,
        }
    }

    /// Returns the old line, if its deletion ends exactly-once.
    pub(super) const fn removed_line(self) -> Option<&'a FileSpan> {
        match self {
            Self::Weakened(_) => None,
            Self::Removed(at) => Some(at),
        }
    }

    /// Returns the step that turns exactly-once on again.
    pub(super) fn remedy(self, lines: &ChangedLines<'_>) -> &'static str {
        match self {
            Self::Weakened(at) if lines.is_new(at) => UNDO_LINE,
            Self::Weakened(_) => "undo this change",
            Self::Removed(_) => "restore the deleted setting",
        }
    }

    pub(super) const fn describe(self) -> &'static str {
        match self {
            Self::Weakened(_) => "this change replaces exactly-once with a weaker mode",
            Self::Removed(_) => "this change removes exactly-once",
        }
    }
}
