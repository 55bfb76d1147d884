//! Edits an `ackward.toml` without losing what another process writes at the same time.

use std::{fs, io, path::Path};

use crate::{
    analysis::fix::{create_new, write_over},
    base::source::Source,
    engine::error::Error,
    workspace::{git::display_path, project::Config},
};

/// A valid new text for an `ackward.toml`, which is not written yet.
pub(super) struct EditedConfig<'a> {
    path: &'a Path,
    shown: String,
    old: Option<String>,
    new: String,
}

impl<'a> EditedConfig<'a> {
    pub(super) fn new(
        path: &'a Path,
        working_dir: &Path,
        edit: impl FnOnce(&str) -> Result<String, String>,
    ) -> Result<Self, Error> {
        let shown = display_path(path, working_dir);
        let old = match fs::read_to_string(path) {
            Ok(text) => Some(text),
            Err(error) if error.kind() == io::ErrorKind::NotFound => None,
            Err(error) => return Err(Error::Read { path: shown, error }),
        };
        let new = edit(old.as_deref().unwrap_or_default())
            .map_err(|cause| Error::Write { path: shown.clone().into(), error: io::Error::other(cause) })?;
        Config::parse(&Source::new(shown.clone(), new.clone().into()))?;
        Ok(Self { path, shown, old, new })
    }

    /// Returns the new text, if it differs from the old one.
    pub(super) fn into_change(self) -> Option<Source> {
        (self.old.as_ref() != Some(&self.new)).then(|| Source::new(self.shown, self.new.into()))
    }

    /// Writes the file, unless it changed after it was read.
    pub(super) fn write(self) -> Result<(), Error> {
        let written = match self.old {
            Some(old) if old == self.new => Ok(()),
            Some(old) => write_over(self.path, old.as_bytes(), self.new.as_bytes()),
            None => create_new(self.path, self.new.as_bytes()),
        };
        written.map_err(|error| Error::Replace { path: self.shown, error })
    }
}
