//! Classifies a sign by whether it gets a gap and a row.

use crate::input::search::Sign;

/// The signs that get a gap, with the index of each file.
pub(super) type Unaccounted = Vec<(usize, Vec<(Sign, Standing)>)>;

/// The reason why a sign is reported, or why it is not.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) enum Standing {
    /// A listed client gets the line, or a reader's gap reports it.
    Read,
    /// It configures and creates no client.
    Unused,
    /// It belongs to a service that has a row, and changes none of its answers.
    Harmless,
    /// It may change a listed client. It has a gap, but no row.
    Override,
    /// Like `Override`, but the rules also check the client with its value.
    WeakLiteral,
    /// It shows no further client. It has a gap, but no row.
    Mention,
    /// It has a gap and a row.
    UnreadClient,
}

impl Standing {
    pub(super) const fn has_gap(self) -> bool {
        matches!(self, Self::Override | Self::WeakLiteral | Self::Mention | Self::UnreadClient)
    }
}
