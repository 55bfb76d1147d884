//! Lists the files that differ from the base revision.

use std::path::{Path, PathBuf};

use crate::{
    base::{
        sort::sorted_unique,
        vfs::{FileKind, FileSystem},
    },
    engine::compare::base_pass::{History, is_document},
    input::layout::SourceSet,
};

/// A change that leaves the layout of the repository as it is. Paths are absolute.
#[derive(Default)]
pub(super) struct ChangedPaths {
    pub(super) documents: Vec<PathBuf>,
    pub(super) other_files: Vec<ChangedContents>,
}

/// The contents of a file in each revision that has it.
#[cfg_attr(not(feature = "tree-sitter"), expect(dead_code, reason = "only changed code is examined"))]
pub(super) struct ChangedContents {
    pub(super) path: PathBuf,
    pub(super) old: Option<Vec<u8>>,
    pub(super) now: Option<Vec<u8>>,
}

impl ChangedPaths {
    /// Returns the change since the merge base with `revision`, or the reason why its files do not describe it.
    pub(super) fn since(
        revision: &str,
        history: &History<'_>,
        current: &dyn FileSystem,
    ) -> Result<Self, &'static str> {
        let History { git, work_tree, .. } = history;
        if git.merge_head().is_some() {
            return Err("a merge has two bases");
        }
        let base =
            work_tree.base(revision).and_then(|commit| work_tree.revision(&commit)).or(Err("git failed"))?;
        if base.has_hidden_changes {
            return Err("a link or a submodule changes");
        }

        let old = &base.files;
        let is_lasting = |directory: &Path| old.is_directory(directory) && current.is_directory(directory);
        let mut change = Self::default();
        let paths = sorted_unique(base.changed);
        for (index, path) in paths.iter().cloned().enumerate() {
            let kinds = [old.kind(&path), current.kind(&path)];
            if kinds == [None, None] {
                continue;
            }

            // The names of directories tell modules and stages apart, but those of packages do not.
            let directory = path.parent().unwrap_or(&path);
            if !is_lasting(SourceSet::language_directory(directory).unwrap_or(directory)) {
                return Err("a directory comes or goes");
            }

            if kinds.iter().flatten().any(|kind| *kind != FileKind::File) {
                // Git does not list the files of an untracked directory, or of a new submodule.
                let is_listed = paths.get(index + 1).is_some_and(|next| next.starts_with(&path));
                if !is_listed || work_tree.is_untracked(&path) {
                    return Err("the files of a changed directory are not known");
                }
            } else if is_document(&path) {
                change.documents.push(path);
            } else {
                let read = |files: &dyn FileSystem, kind: Option<FileKind>| {
                    kind.map(|_| files.read(&path)).transpose().or(Err("a changed file cannot be read"))
                };
                let old = read(old, kinds[0])?;
                let now = read(current, kinds[1])?;
                if old != now {
                    change.other_files.push(ChangedContents { path, old, now });
                }
            }
        }

        let mut targets =
            work_tree.links().filter_map(|link| Some(git.top().join(old.path_in_repository(&link)?)));
        if targets.any(|target| change.paths().any(|path| path.starts_with(&target))) {
            return Err("a link leads to a changed file");
        }
        Ok(change)
    }

    fn paths(&self) -> impl Iterator<Item = &PathBuf> {
        self.documents.iter().chain(self.other_files.iter().map(|file| &file.path))
    }
}
