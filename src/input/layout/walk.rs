//! Lists the directories of a project for the readers.
//!
//! The requested files are found by a separate walk in the engine, which also applies git's ignore rules. Both use
//! [`skip_reason`].

use std::{
    collections::VecDeque,
    path::{Path, PathBuf},
};

use super::{
    modules::has_build_file,
    skipped::{SkipReason, skip_reason},
};
use crate::{
    base::{source::file_name, vfs::FileKind},
    input::assembly::Files,
};

/// The number of directories to visit without a repository or a build file. The root may then be a home directory.
pub(crate) const MAX_DIRECTORIES_ELSEWHERE: usize = 5000;

/// An iterator over a directory and those below it, the nearest first. It leaves out the skipped directories.
pub(crate) struct Walk<'a, F> {
    files: &'a Files,
    enters: F,
    pending: VecDeque<PathBuf>,
    remaining: usize,
}

impl<'a, F: Fn(&Path) -> bool> Walk<'a, F> {
    /// Starts a walk at `root`. It visits only those subdirectories that `enters` accepts.
    pub(crate) fn new(root: &Path, files: &'a Files, enters: F) -> Self {
        let is_in_repository = files.ancestors(root).last().is_some_and(|top| files.is_repository(top));
        let is_project =
            is_in_repository || files.project().is_requested(root) || has_build_file(root, files);
        let remaining = if is_project { usize::MAX } else { MAX_DIRECTORIES_ELSEWHERE };
        Self { remaining, ..Self::unlimited(root, files, enters) }
    }

    /// Starts a walk that never stops early.
    pub(crate) fn unlimited(root: &Path, files: &'a Files, enters: F) -> Self {
        Self { files, enters, pending: VecDeque::from([root.to_owned()]), remaining: usize::MAX }
    }

    /// Whether every directory was visited. A walk that stopped early does not prove that a file is absent.
    pub(crate) fn is_complete(&self) -> bool {
        self.pending.is_empty()
    }
}

impl<F: Fn(&Path) -> bool> Iterator for Walk<'_, F> {
    type Item = PathBuf;

    fn next(&mut self) -> Option<PathBuf> {
        if self.remaining == 0 && !self.pending.is_empty() {
            self.files.record_stopped_search();
        }
        self.remaining = self.remaining.checked_sub(1)?;
        let directory = self.pending.pop_front()?;
        self.pending
            .extend(subdirectories(&directory, self.files).into_iter().filter(|path| (self.enters)(path)));
        Some(directory)
    }
}

/// Lists the directories directly in `directory`, without the skipped ones. Build output is not skipped if git
/// tracks a file in it, because some projects keep manifests in `build`.
pub(crate) fn subdirectories(directory: &Path, files: &Files) -> Vec<PathBuf> {
    let entries = files.list(directory);
    let is_searched = |path: &Path| match skip_reason(path, &**files.file_system()) {
        Some(SkipReason::BuildOutput) => files.project().has_tracked_files(path, files),
        reason => reason.is_none(),
    };
    let searched =
        entries.iter().filter(|entry| entry.kind == FileKind::Directory && is_searched(&entry.path));
    searched.map(|entry| entry.path.clone()).collect()
}

/// Walks the directories that can hold modules, charts and manifests. These exclude JVM packages. They also exclude
/// `.github`, because the `services` of a workflow look like those of a Compose file.
pub(crate) fn directories<'a, F: Fn(&Path) -> bool>(
    root: &Path,
    files: &'a Files,
    enters: F,
) -> Walk<'a, impl Fn(&Path) -> bool + use<F>> {
    Walk::new(root, files, move |directory: &Path| {
        let is_in_source_set = || directory.ancestors().nth(2).is_some_and(|above| above.ends_with("src"));
        match file_name(directory) {
            "java" | "kotlin" | "scala" if is_in_source_set() => false,
            ".github" => false,
            _ => enters(directory),
        }
    })
}
