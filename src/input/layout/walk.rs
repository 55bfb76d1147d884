//! Lists the directories of a project.

use std::path::{Path, PathBuf};

use crate::{
    base::vfs::{DirEntry, FileKind},
    input::assembly::Files,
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

/// Lists `root` and the directories below it that `enters` accepts, the nearest first. JVM packages are left out.
pub(crate) fn directories(root: &Path, files: &Files, enters: impl Fn(&Path) -> bool) -> Vec<PathBuf> {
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

pub(crate) fn has_jvm_build_file(entries: &[DirEntry]) -> bool {
    entries
        .iter()
        .any(|entry| matches!(entry.name(), "pom.xml" | "build.gradle" | "build.gradle.kts" | "build.sbt"))
}
