//! Chooses the clients whose result is printed. The exit status is that of all clients, whichever these are.

use crate::engine::sizing::WindowStatus;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Reports {
    Each,
    /// JSON and SVG have one result for a named file, so it is the worst of its clients.
    Worst,
}

impl Reports {
    pub(super) fn select<T>(self, mut results: Vec<T>, status: impl Fn(&T) -> &WindowStatus) -> Vec<T> {
        if self == Self::Worst {
            results.sort_by_key(|result| std::cmp::Reverse(concern(status(result))));
            results.truncate(1);
        }
        results
    }
}

/// Orders the verdicts by how much the user needs to see them.
const fn concern(status: &WindowStatus) -> u8 {
    match status {
        _ if status.fails() => 3,
        WindowStatus::Uncertain(_) => 2,
        WindowStatus::Fits => 0,
        _ => 1,
    }
}
