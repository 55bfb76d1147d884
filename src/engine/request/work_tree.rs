//! Opens the repository for `--tracked` and `--staged`.

use std::{
    collections::HashSet,
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{files::named_input, lookup::Lookup, scope::Overrides};
use crate::{
    base::{
        source::{file_name, normalize_path, slash_path},
        text::shell_word,
        vfs::{Disk, FileSystem, Recording},
    },
    engine::{error::Error, notices::NoNotices},
    input::reader::is_candidate,
    workspace::{
        build_files::is_build_file,
        git::{GitError, Snapshot, WorkTree, display_path},
        project::{FILE_NAME, Layer},
    },
};

/// The options that decide which files of a repository a run gets. Their paths are relative to `here`.
pub(crate) struct WorkTreeOptions<'a> {
    pub(crate) here: &'a Path,
    /// Whether the current files are the staged ones.
    pub(crate) reads_index: bool,
    pub(crate) config: Option<&'a Path>,
    pub(crate) baseline: Option<&'a Path>,
}

impl WorkTreeOptions<'_> {
    /// Opens the repository. Its snapshots have the policy files, baselines and build files that a sparse checkout
    /// leaves out, if the other files need them.
    pub(crate) fn open(&self) -> Result<WorkTree, Error> {
        let mut work_tree =
            if self.reads_index { WorkTree::staged_at(self.here)? } else { WorkTree::at(self.here)? };

        if let Some(all_files) = work_tree.with_left_out_files()? {
            let all_files: Arc<dyn FileSystem> = Arc::new(all_files);
            let policy_files = self.policy_files(&work_tree, Arc::clone(&all_files));
            for file in policy_files.into_iter().chain(self.build_files(&work_tree, all_files)) {
                work_tree.include(&file);
            }
        }
        Ok(work_tree)
    }

    /// Returns the absolute paths of the configuration files and baselines of the directories that are checked out.
    fn policy_files(&self, work_tree: &WorkTree, all_files: Arc<dyn FileSystem>) -> Vec<PathBuf> {
        let named = [self.config, self.baseline].into_iter().flatten();
        let mut files: Vec<_> = named.map(|path| normalize_path(self.here.join(path))).collect();

        // The check itself reports an invalid configuration.
        let lookup = Lookup::new_in(all_files, self.here, self.config, false, Overrides::default());
        let Ok(lookup) = lookup else { return files };

        let directories =
            work_tree.files_named(FILE_NAME).filter_map(|file| file.parent().map(Path::to_owned));
        for directory in directories.filter(|directory| directory.is_dir()).chain([self.here.to_owned()]) {
            let Ok(project) = lookup.project(&directory) else {
                files.push(directory.join(FILE_NAME));
                continue;
            };
            files.extend(project.layers.iter().map(Layer::path));
            files.extend(project.baselines().map(Path::to_owned));
        }
        files
    }

    /// Returns the absolute paths of the files that decide the release of one that is checked out.
    fn build_files(&self, work_tree: &WorkTree, all_files: Arc<dyn FileSystem>) -> Vec<PathBuf> {
        let recording = Arc::new(Recording::new(all_files));
        let lookup = Lookup::new_in(recording.clone(), self.here, self.config, false, Overrides::default());
        let Ok(lookup) = lookup else { return Vec::new() };

        // The files of one directory have the same build.
        let mut directories = HashSet::new();
        for file in work_tree.checked_out_files().filter(|file| is_candidate(file_name(file))) {
            if directories.insert(file.with_file_name("")) {
                drop(lookup.settings_for(&named_input(&file, self.here), &mut NoNotices));
            }
        }
        let mut files = Vec::from_iter(recording.paths());
        files.retain(|path| is_build_file(&slash_path(path)) || lookup.directory_released_by(path).is_some());
        files
    }
}

/// Fails if an `ackward.toml` beside or above the `staged` files is not among them, unless git ignores it. `git commit -a`
/// leaves a new one out, and the hook would then apply another policy than its user expects.
pub(crate) fn reject_unadded_policy(
    work_tree: &WorkTree,
    staged: &Snapshot,
    here: &Path,
) -> Result<(), Error> {
    // After `git add -N`, a file is tracked, but not committed.
    let mut policies = work_tree.untracked_files_named(FILE_NAME).chain(work_tree.files_named(FILE_NAME));
    let is_unadded =
        |path: &PathBuf| !staged.is_file(path) && Disk.is_file(path) && !work_tree.git.ignores(path);
    let Some(policy) = policies.find(is_unadded) else { return Ok(()) };

    let name = display_path(&policy, here);
    let step = format!("run `git add {}`, and commit it too", shell_word(&name));
    Err(GitError(format!("{name} is not in this commit, so its settings would not apply; {step}")).into())
}
