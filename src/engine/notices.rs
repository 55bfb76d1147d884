//! Messages and progress updates that a run emits in addition to its report.

use crate::engine::error::Error;

/// A receiver for messages that are not findings.
///
/// The engine never prints, so callers implement this trait to display its notes, warnings and progress. Use
/// `NoNotices` to discard them.
pub trait Notices {
    /// Reports an informational message.
    fn note(&mut self, text: &str);

    /// Reports an informational message that belongs after the results, such as the release that was assumed.
    fn closing_note(&mut self, text: &str) {
        self.note(text);
    }

    /// Reports a problem that the user should address.
    fn warning(&mut self, text: &str);

    /// Reports an error that does not stop the run.
    fn error(&mut self, error: &Error);

    /// Starts progress reporting for a large number of files. The returned value is stepped once per file and
    /// dropped at the end.
    fn progress(&mut self, _files: usize) -> Box<dyn Progress> {
        Box::new(NoNotices)
    }
}

/// The verbosity of the notes about releases and unchecked input.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Detail {
    /// Emits a single note if a release was guessed, and leaves the summary of unchecked input to the caller.
    Brief,
    /// Lists the first few releases, and emits one note per kind of unchecked input.
    #[default]
    Grouped,
    /// Lists every release and every unchecked input.
    Full,
}

/// A receiver for progress updates.
pub trait Progress: Sync {
    /// Records that one more file has been processed.
    fn step(&self);
}

/// Discards all notices and progress updates.
#[derive(Clone, Copy, Debug)]
pub struct NoNotices;

impl Notices for NoNotices {
    fn note(&mut self, _: &str) {}

    fn warning(&mut self, _: &str) {}

    fn error(&mut self, _: &Error) {}
}

impl Progress for NoNotices {
    fn step(&self) {}
}
