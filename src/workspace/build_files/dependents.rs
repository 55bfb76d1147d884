//! Finds the directories whose detected releases depend on a given set of build files.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{Detector, bindings::declarations_for};
use crate::{
    base::vfs::{FileSystem, Memory},
    input::frameworks::spring::stream_binders,
};

/// Determines which directories depend on a set of build files, by comparing the detected releases with those
/// detected if the files were empty.
///
/// This needs no knowledge of how one build file refers to another.
pub(crate) struct BuildFileDependents {
    actual: Detector,
    emptied: Detector,
}

impl BuildFileDependents {
    /// Prepares the comparison for `build_files`, whose paths must be absolute.
    pub(crate) fn of(build_files: &[PathBuf], file_system: &Arc<dyn FileSystem>) -> Self {
        let mut emptied = Memory::over(Arc::clone(file_system));
        for path in build_files {
            emptied.insert(path, "");
        }
        Self {
            actual: Detector::in_file_system(Arc::clone(file_system)),
            emptied: Detector::in_file_system(Arc::new(emptied)),
        }
    }

    /// Whether the build files affect the clients in a directory. `top` is the root of its project.
    pub(crate) fn contains(&mut self, directory: &Path, top: &Path) -> bool {
        let [actual, emptied] = [&mut self.actual, &mut self.emptied].map(|jvm| {
            (
                jvm.detect(directory, top),
                jvm.frameworks(directory, top),
                stream_binders(directory, &jvm.files.layout),
                declarations_for(directory, &jvm.files.layout),
            )
        });
        actual != emptied
    }
}
