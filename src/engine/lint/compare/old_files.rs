//! Looks up what the files of the current check held at the base revision.

use std::{collections::HashMap, path::PathBuf};

use super::base_pass::BasePass;
use crate::{
    analysis::report::ReportedFile,
    base::source::{Source, normalize_path},
};

pub(super) struct OldFiles<'a> {
    base: &'a BasePass,
    /// The old path of each renamed file, by its current one. Both are relative to the repository's root.
    old_paths: HashMap<&'a str, &'a str>,
    top: PathBuf,
}

impl<'a> OldFiles<'a> {
    pub(super) fn new(base: &'a BasePass, top: PathBuf) -> Self {
        Self { base, old_paths: base.renames.iter().map(|(old, new)| (&**new, &**old)).collect(), top }
    }

    /// Returns the absolute path of a file that a report calls `name`.
    pub(super) fn path(&self, name: &str) -> PathBuf {
        normalize_path(self.base.request.lookup.here.join(name))
    }

    /// Returns the old text of a file, also if it was renamed. Its name is then the old one.
    pub(super) fn source(&self, name: &str) -> Option<Source> {
        let (name, path) = match self.old_paths.get(&*self.base.root.relative_path(name)) {
            Some(old) => (*old, self.top.join(old)),
            None => (name, self.path(name)),
        };
        Some(Source::new(name, self.base.request.lookup.file_system.read(&path).ok()?))
    }

    /// Returns the current path of a file that the base revision's report calls `name`.
    pub(super) fn current_path(&self, name: &str) -> PathBuf {
        let renamed = self.base.renames.get(&self.base.root.relative_path(name));
        renamed.map_or_else(|| self.path(name), |new| self.top.join(new))
    }

    /// Returns the files that the base revision's check reported.
    pub(super) fn reported(&self) -> impl Iterator<Item = &'a Source> + use<'a> {
        self.base.pass.run.report.files.iter().map(ReportedFile::source)
    }
}
