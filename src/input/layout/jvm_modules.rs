//! Lists the Maven, Gradle and sbt modules below a directory.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{modules::is_source_tree, names::has_jvm_build_file, skipped::is_hidden, walk::directories};
use crate::{base::sort::sorted_unique, input::assembly::Files};

/// The directories of the JVM modules at or below one directory, sorted.
pub(crate) struct JvmModules(pub(crate) Vec<PathBuf>);

impl JvmModules {
    pub(crate) fn below(root: &Path, files: &Files) -> Arc<Self> {
        let is_module = |directory: &PathBuf| {
            let (entries, sources) = (files.list(directory), directory.join("src"));
            has_jvm_build_file(&entries)
                || entries.iter().any(|entry| entry.name() == "src")
                    && (is_source_tree(&sources, files)
                        || files.file_system().is_directory(&sources.join("main")))
        };
        files.cached(root, || {
            Self(sorted_unique(directories(root, files, |below| !is_hidden(below)).filter(is_module)))
        })
    }
}
