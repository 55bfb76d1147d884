//! Looks up what the files of the current check held at the base revision.

use std::{
    collections::{HashMap, HashSet},
    path::PathBuf,
};

use super::{base_pass::BasePass, split_files::Splits};
use crate::{
    analysis::{
        report::{Report, ReportedFile},
        rows::deciding_lines::SettingLine,
    },
    base::{
        sort::sorted_unique,
        source::{FileSpan, Source, normalize_path},
        stage::Stage,
    },
};

pub(super) struct OldFiles<'a> {
    base: &'a BasePass,
    /// The old path of each renamed file, by its current one. Both are relative to the repository's root.
    old_paths: HashMap<&'a str, &'a str>,
    pub(super) splits: Splits,
    pub(super) top: PathBuf,
}

impl<'a> OldFiles<'a> {
    pub(super) fn new(base: &'a BasePass, splits: Splits, top: PathBuf) -> Self {
        Self {
            base,
            old_paths: base.renames.iter().map(|(old, new)| (&**new, &**old)).collect(),
            splits,
            top,
        }
    }

    /// Returns the absolute path of a file that a report calls `name`.
    pub(super) fn path(&self, name: &str) -> PathBuf {
        normalize_path(self.base.request.lookup.here.join(name))
    }

    /// Returns the old text of a file, also if it was renamed or split. Its name is then the old one.
    pub(super) fn source(&self, name: &str) -> Option<Source> {
        let renamed = self.old_paths.get(&*self.base.root.relative_path(name));
        let (name, path) = match (self.splits.original_of(name), renamed) {
            (Some(old), _) => (old, self.path(old)),
            (None, Some(old)) => (*old, self.top.join(old)),
            (None, None) => (name, self.path(name)),
        };
        Some(Source::new(name, self.base.request.lookup.file_system.read(&path).ok()?))
    }

    /// Returns the files of the base revision's report that the current one lacks. A new file may continue one of them.
    pub(super) fn removed_from(&self, report: &Report) -> Vec<&'a Source> {
        let current: HashSet<_> = report.files.iter().map(|file| file.source().name()).collect();
        let old = self.base.pass.run.report.files.iter().map(ReportedFile::source);
        old.filter(|source| !current.contains(source.name())).collect()
    }

    /// Whether an old line was a setting of a listed client. Texts are compared, because a renamed file has two names.
    pub(super) fn reached_client(&self, at: &FileSpan) -> bool {
        let rows = self.base.pass.clients.iter().filter(|row| !row.is_redundant);
        let mut places = rows.flat_map(|row| &row.lines.settings).flat_map(SettingLine::places);
        places.any(|place| place.line() == at.line() && place.source.bytes() == at.source.bytes())
    }

    /// Returns the current path of a file that the base revision's report calls `name`. If the file was split, returns
    /// its successors for production, whichever copy git takes for the renamed file.
    pub(super) fn current_paths(&self, name: &str) -> Vec<PathBuf> {
        let renamed = self.base.renames.get(&self.base.root.relative_path(name));
        let Some(copies) = self.splits.production_copies_of(name) else {
            return vec![renamed.map_or_else(|| self.path(name), |new| self.top.join(new))];
        };
        let moved =
            renamed.filter(|new| !Stage::preferring_production(new).is_early()).map(|new| self.top.join(new));
        sorted_unique(copies.iter().map(|copy| self.path(copy)).chain(moved))
    }
}
