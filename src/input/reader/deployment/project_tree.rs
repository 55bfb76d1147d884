//! Finds the build modules and the YAML files of a project, from directory listings alone.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use crate::{
    base::vfs::{DirEntry, FileKind},
    input::assembly::{Files, SOURCE_CODE, is_module_root},
    input::config_source::{is_application_file, is_yaml},
};

/// The number of directories to search outside a repository, where the root may be a home directory.
const MAX_DIRECTORIES_WITHOUT_REPOSITORY: usize = 5000;

/// Directories that contain third-party code, build output or the data of tools.
const SKIPPED_DIRECTORIES: [&str; 13] = [
    ".cache",
    ".git",
    ".github",
    ".gradle",
    ".idea",
    ".terraform",
    ".tox",
    ".venv",
    "__pycache__",
    "node_modules",
    "site-packages",
    "target",
    "vendor",
];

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
                tree.modules.extend(is_runnable(&directory, files).then_some(directory));
            }
            tree
        })
    }
}

/// Lists `root` and the directories below it that `enters` accepts, the nearest first. JVM packages are left out.
pub(super) fn directories(root: &Path, files: &Files, enters: impl Fn(&Path) -> bool) -> Vec<PathBuf> {
    let is_bounded = files.ancestors(root).last().is_some_and(|top| files.file_system().is_repository(top));
    let (mut found, mut next) = (vec![root.to_owned()], 0);
    while next < found.len() && (is_bounded || found.len() < MAX_DIRECTORIES_WITHOUT_REPOSITORY) {
        let entries = files.list(&found[next]);
        let is_source_set = found[next].parent().is_some_and(|parent| parent.ends_with("src"));
        let is_skipped = |name: &str| match name {
            "java" | "kotlin" | "scala" => is_source_set,
            "build" => has_jvm_build_file(&entries),
            _ => SKIPPED_DIRECTORIES.contains(&name),
        };
        let children =
            entries.iter().filter(|entry| entry.kind == FileKind::Directory && !is_skipped(entry.name()));
        found.extend(children.map(|entry| entry.path.clone()).filter(|path| enters(path)));
        next += 1;
    }
    found
}

/// Whether a directory holds a program that an image can run. The parent of a JVM build does not.
pub(super) fn is_runnable(directory: &Path, files: &Files) -> bool {
    struct IsRunnable(bool);
    let probe = || {
        let entries = files.list(directory);
        let has = |name: &str| entries.iter().any(|entry| entry.name() == name);
        if has_jvm_build_file(&entries) {
            return has("src");
        }
        has("Dockerfile")
            && entries
                .iter()
                .any(|entry| entry.name().rsplit_once('.').is_some_and(|(_, end)| SOURCE_CODE.contains(&end)))
            || is_module_root(directory, files)
    };
    files.cached(directory, || IsRunnable(probe())).0
}

fn may_be_manifest(entry: &DirEntry) -> bool {
    is_yaml(&entry.path)
        && !(is_application_file(entry.name()) && entry.path.iter().any(|name| name == "resources"))
}

fn has_jvm_build_file(entries: &[DirEntry]) -> bool {
    entries
        .iter()
        .any(|entry| matches!(entry.name(), "pom.xml" | "build.gradle" | "build.gradle.kts" | "build.sbt"))
}

/// Whether the project that contains `directory` has a module that a container could run.
pub(super) fn has_modules(directory: &Path, files: &Files) -> bool {
    !ProjectTree::around(directory, files).modules.is_empty()
}
