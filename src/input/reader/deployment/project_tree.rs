//! Finds the build modules and the YAML files of a project, from directory listings alone.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use crate::{
    base::vfs::DirEntry,
    input::{
        assembly::Files,
        frameworks::config_source::{is_application_file, is_yaml},
        layout::{directories, is_runnable},
    },
};

pub(super) struct ProjectTree {
    pub(super) root: PathBuf,
    pub(super) modules: Vec<PathBuf>,
    pub(super) yaml_files: Vec<PathBuf>,
}

impl ProjectTree {
    /// Returns the tree of the project that contains `directory`. It is empty outside any project.
    pub(super) fn around(directory: &Path, files: &Files) -> Arc<Self> {
        let empty = |root: &Path| Self { root: root.into(), modules: Vec::new(), yaml_files: Vec::new() };
        let Some(root) = files.project().root(directory) else { return Arc::new(empty(Path::new(""))) };
        files.cached(&root, || {
            let mut tree = empty(&root);
            for directory in directories(&root, files, |_| true) {
                let entries = files.list(&directory);
                tree.yaml_files.extend(
                    entries.iter().filter(|entry| may_be_manifest(entry)).map(|entry| entry.path.clone()),
                );
                if is_runnable(&directory, files) {
                    tree.modules.push(directory);
                }
            }
            tree
        })
    }
}

fn may_be_manifest(entry: &DirEntry) -> bool {
    is_yaml(&entry.path)
        && !(is_application_file(entry.name()) && entry.path.iter().any(|name| name == "resources"))
}

/// Whether the project that contains `directory` has a module that a container could run.
pub(super) fn has_modules(directory: &Path, files: &Files) -> bool {
    !ProjectTree::around(directory, files).modules.is_empty()
}

/// Returns the modules of the project that contains `directory`.
pub(crate) fn project_modules(directory: &Path, files: &Files) -> Vec<PathBuf> {
    ProjectTree::around(directory, files).modules.clone()
}
