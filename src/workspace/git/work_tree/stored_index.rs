//! Describes the staged files in a listing that can be stored, and compares a later index with it.
//!
//! `git write-tree` would name them more briefly, but it locks the index and writes objects.

use std::path::Path;

use foldhash::HashSet;

use super::{LIST_UNSTAGED, Revision, WorkTree};
use crate::workspace::git::{
    history::run_git,
    listing::{ABSENT, LINK, PathChange, SUBMODULE, changes, fields, record},
};

impl WorkTree {
    /// Returns the path, the mode and the object of each file that a check of the index sees.
    pub(crate) fn staged_listing(&self) -> Vec<u8> {
        self.staged_entries().flat_map(|entry| [entry, b"\0"]).collect::<Vec<_>>().concat()
    }

    /// Whether each file that is read from the disk still equals its staged object. An editor may save one during a run.
    pub(crate) fn is_disk_unchanged(&self) -> bool {
        let known: HashSet<_> = self.unstaged.iter().flatten().map(|change| &change.path).collect();
        run_git(self.git.top(), LIST_UNSTAGED)
            .is_ok_and(|listing| changes(&listing).iter().all(|change| known.contains(&change.path)))
    }

    /// Whether the listing gives the state of a path that is relative to the root. It does not for the files of
    /// a submodule or of git itself.
    pub(crate) fn lists_state_of(&self, path: &Path) -> bool {
        !path.starts_with(".git") && !self.gitlinks.iter().any(|submodule| path.starts_with(submodule))
    }

    /// Returns the files of an earlier [`Self::staged_listing`], or `None` if more than regular files differ.
    pub(crate) fn revision_of_listing(&self, listing: &[u8]) -> Option<Revision> {
        let mut added: HashSet<&[u8]> = self.staged_entries().collect();
        let removed: Vec<_> = fields(listing).filter(|entry| !added.remove(entry)).collect();

        // An edited file has an entry in both lists, and its old entry comes first.
        let mut paths = HashSet::default();
        let mut differences = Vec::new();
        let old_entries = removed.into_iter().map(|entry| (entry, true));
        for (entry, is_old) in old_entries.chain(added.into_iter().map(|entry| (entry, false))) {
            let ([_, mode, id], path) = record(entry)?;
            if matches!(mode, LINK | SUBMODULE) || self.is_left_out(&path) {
                return None;
            }
            if paths.insert(path.clone()) {
                differences.push(PathChange {
                    mode: if is_old { mode } else { ABSENT }.into(),
                    id: id.into(),
                    path,
                    renamed_to: None,
                    is_deleted: false,
                    is_unmerged: false,
                });
            }
        }

        let mut revision = Revision::new(self.git.top());
        self.undo_local_state(&mut revision).ok()?;
        self.undo(&differences, &self.objects, &mut revision).ok()?;
        Some(revision)
    }

    /// Returns the entries of the index, except those of `git add -N` and those that a sparse checkout leaves out.
    fn staged_entries(&self) -> impl Iterator<Item = &[u8]> {
        let unstaged = self.unstaged.iter().flatten();
        let uncommitted: HashSet<_> =
            unstaged.filter(|change| change.mode == ABSENT).map(|change| &change.path).collect();
        let entries = fields(&self.index).zip(&self.tracked);
        entries
            .filter(move |(_, path)| !uncommitted.contains(path) && !self.is_left_out(path))
            .map(|(entry, _)| entry)
    }
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    #[test]
    fn a_file_that_is_saved_during_a_run_is_noticed_unless_git_supplies_it() {
        let directory = tempfile::tempdir().unwrap();
        let write = |name: &str, text: &str| fs::write(directory.path().join(name), text).unwrap();
        write("staged", "1");
        write("unstaged", "1");
        for command in [["init", "-q"], ["add", "."]] {
            run_git(directory.path(), command).unwrap();
        }
        write("unstaged", "22");
        let work_tree = WorkTree::staged_at(directory.path()).unwrap();

        write("unstaged", "333");
        assert!(work_tree.is_disk_unchanged());
        write("staged", "22");
        assert!(!work_tree.is_disk_unchanged());
    }

    #[test]
    fn a_file_that_is_only_announced_is_not_listed() {
        let directory = tempfile::tempdir().unwrap();
        for name in ["announced", "staged"] {
            fs::write(directory.path().join(name), "1").unwrap();
        }
        for command in [&["init", "-q"][..], &["add", "staged"], &["add", "-N", "announced"]] {
            run_git(directory.path(), command).unwrap();
        }

        let listing = WorkTree::staged_at(directory.path()).unwrap().staged_listing();
        assert_eq!(
            Vec::from_iter(fields(&listing).filter_map(record).map(|(_, path)| path)),
            [Path::new("staged")]
        );
    }
}
