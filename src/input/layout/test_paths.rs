//! Recognises tests and their resources.
//!
//! In a source set, the source set decides. Elsewhere, code and configuration follow different conventions.
//! `deploy/test/app.properties` describes an environment, but `orders/test/helpers.py` is test code.

use std::{
    ffi::OsStr,
    path::{Path, PathBuf},
};

use super::source_set::{SourceSet, has_test_word, split_words};
use crate::{
    base::{
        source::file_name,
        stage::{Stage, means_production},
        vfs::{FileKind, FileSystem},
    },
    input::assembly::Files,
};

/// Directory names that indicate tests at any depth.
const TEST_DIRECTORIES: [&str; 9] = [
    "__tests__",
    "e2e",
    "e2e-tests",
    "integration-tests",
    "integration_tests",
    "it-tests",
    "test-resources",
    "testdata",
    "tests",
];

/// Whether `path`, relative to the project root, is in a test directory.
///
/// A directory named `test` may also be an environment, as in `deploy/test`, so it only matches at the
/// project root or as a source set.
pub(crate) fn is_test_path(path: &Path) -> bool {
    let Some(directory) = path.parent() else { return false };
    if let Some(set) = SourceSet::containing(directory) {
        return set.has_test_name();
    }
    directory.starts_with("test")
        || directory
            .ancestors()
            .any(|above| is_test_source_set(above) || TEST_DIRECTORIES.contains(&file_name(above)))
}

/// Whether a file below `root` is in a test directory only because its environment is called `test` or `e2e`. Outside
/// `src`, such a directory is an environment if one beside it is named for production, or if one for another stage has the
/// same file.
pub(crate) fn is_in_test_environment(file: &Path, root: &Path, file_system: &dyn FileSystem) -> bool {
    let Ok(path) = file.strip_prefix(root) else { return false };
    if !is_test_path(path) || path.iter().any(|name| name == "src") {
        return false;
    }

    let has_other_environment = |directory: &Path, own_name: &OsStr| {
        let below = file.strip_prefix(directory.join(own_name)).unwrap_or(file);
        let has_same_file = |name: &str| {
            (name == "live" || Stage::of_any_word(name).is_early() && !has_test_word(name))
                && file_system.is_file(&directory.join(name).join(below))
        };
        let entries = file_system.list(directory).unwrap_or_default();
        let mut siblings = entries.iter().filter(|entry| entry.kind == FileKind::Directory);
        siblings.any(|entry| means_production(entry.name()) == Some(true) || has_same_file(entry.name()))
    };
    let mut directory = root.to_owned();
    let mut without_environments = PathBuf::new();
    for name in path {
        let is_environment = (name == "test" || name == "e2e") && has_other_environment(&directory, name);
        without_environments.push(if is_environment { "environment".as_ref() } else { name });
        directory.push(name);
    }
    !is_test_path(&without_environments)
}

/// Whether a directory is `src/test`, or has a name such as `src/integrationTest`.
fn is_test_source_set(directory: &Path) -> bool {
    let name = file_name(directory);
    (name == "test" || name.ends_with("Test"))
        && directory.parent().is_some_and(|above| above.ends_with("src"))
}

/// Whether a source file below the source root `root` is test code, by its directory or by its own name.
pub(crate) fn is_test_code(path: &Path, root: &Path, files: &Files) -> bool {
    const TEST_SUFFIXES: [&str; 5] = ["Test", "Tests", "IT", "Spec", "Suite"];
    let directory = path.parent().unwrap_or(path);
    let top = directory.ancestors().find(|above| above.parent() == Some(root));
    let is_in_tests = match SourceSet::containing(directory).filter(|set| Some(set.directory) == top) {
        Some(set) => set.is_test(files),
        None => match file_name(top.unwrap_or(root)) {
            "test" | "tests" => true,
            "it" => top.is_none_or(|top| top == directory),
            name => top.is_some() && has_test_word(name),
        },
    };

    let stem = path.file_stem().unwrap_or_default().to_string_lossy();
    let has_test_name = stem.starts_with("test_")
        || ["_test", ".test", "_spec", ".spec"].iter().any(|suffix| stem.ends_with(suffix))
        || split_words(&stem)
            .last()
            .is_some_and(|word| TEST_SUFFIXES.contains(&word) && stem.ends_with(word));

    let is_in_main = top.unwrap_or(root).ends_with("main");
    is_in_tests || (has_test_name && !is_in_main)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn source_set_takes_precedence_over_directory_names() {
        for (path, expected) in [
            ("shop/src/test/resources/a.properties", true),
            ("src/integrationTest/resources/a.yml", true),
            ("src/it/resources/a.conf", true),
            ("src/itest/resources/a.conf", true),
            ("tests/integration/helpers.py", true),
            ("test/a.properties", true),
            ("pkg/testdata/a.properties", true),
            ("tests/app/src/main/resources/a.yml", false),
            ("src/main/java/com/acme/tests/A.java", false),
            ("src/latest/resources/a.yml", false),
            ("deploy/test/a.properties", false),
            ("tests", false),
        ] {
            assert_eq!(is_test_path(Path::new(path)), expected, "{path}");
        }
    }
}
