//! The options and results of applying fixes, and the writing of fixed files.

use std::sync::Arc;

#[cfg(feature = "system")]
use crate::analysis::fix::write_over;
use crate::{
    analysis::fix::FixLevel,
    base::source::Source,
    engine::{
        error::Error,
        request::files::{Input, InputSource},
    },
    input::client::ParsedFile,
};

/// Options that control whether and how fixes are applied.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct FixOptions {
    /// The level of fixes to apply, or `None` to apply no fixes.
    pub which: Option<FixLevel>,
    /// Whether to compute the fixes without writing them, as `--diff` does.
    pub only_shows: bool,
}

impl FixOptions {
    /// Whether fixes are written to the files.
    pub fn writes(self) -> bool {
        self.which.is_some() && !self.only_shows
    }
}

/// A file before and after its fixes.
#[non_exhaustive]
pub struct FixedFile {
    /// The original file.
    pub before: Arc<ParsedFile>,
    /// The file with the fixes applied.
    pub after: Arc<ParsedFile>,
    /// The number of fixes applied.
    pub fixes: usize,
    /// The rules whose fixes undo each other, so that none was applied.
    pub circular: Vec<&'static str>,
}

/// Replaces the contents of a file on disk. Does nothing for in-memory input.
#[cfg(feature = "system")]
pub fn replace(input: &Input, old: &Source, new: &Source) -> Result<(), Error> {
    let InputSource::Disk(path) = &input.place else { return Ok(()) };
    write_over(path, old.bytes(), new.bytes())
        .map_err(|error| Error::Replace { path: input.shown.clone(), error })
}

/// Fails for a file on disk, because this build cannot write files. Does nothing for in-memory input.
#[cfg(not(feature = "system"))]
pub fn replace(input: &Input, _: &Source, _: &Source) -> Result<(), Error> {
    let InputSource::Disk(path) = &input.place else { return Ok(()) };
    Err(Error::Write { path: path.clone(), error: std::io::ErrorKind::Unsupported.into() })
}
