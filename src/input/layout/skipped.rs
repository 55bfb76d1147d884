//! Recognises the directories into which build tools copy a module's files or dependencies.

use std::path::Path;

use crate::base::{source::file_name, vfs::FileSystem};

/// Directories that belong to tools, not to the project. Files that git tracks in them are still read.
pub(crate) const TOOL_DIRECTORIES: &[&str] = &[
    ".cache",
    ".cargo",
    ".git",
    ".gradle",
    ".hg",
    ".idea",
    ".jj",
    ".m2",
    ".mypy_cache",
    ".next",
    ".nox",
    ".svn",
    ".terraform",
    ".tox",
    ".venv",
    ".yarn",
    "node_modules",
];

const GRADLE: &[&str] = &["build.gradle", "build.gradle.kts"];

/// Whether Maven, Gradle, Go or an IDE copies sources or resources into a directory.
pub(crate) fn is_build_output(directory: &Path, file_system: &dyn FileSystem) -> bool {
    let (output, build_files): (_, &[&str]) = match file_name(directory) {
        "classes" | "test-classes" => ("target", &["pom.xml"]),
        "resources" => ("build", GRADLE),
        "main" | "test" | "default" => ("bin", GRADLE),
        "vendor" => return is_go_vendor_directory(directory, file_system),
        _ => return false,
    };
    let module = directory.parent().filter(|parent| parent.ends_with(output)).and_then(Path::parent);
    module.is_some_and(|module| {
        let has = |name: &str| file_system.is_directory(&module.join(name));
        // On its own, `bin/test` may hold the project's scripts.
        build_files.iter().any(|name| file_system.is_file(&module.join(name)))
            && (output != "bin" || has("src") && (has("bin/main") || has("bin/default")))
    })
}

/// Whether a directory holds the copies of a Go project's dependencies.
pub(crate) fn is_go_vendor_directory(directory: &Path, file_system: &dyn FileSystem) -> bool {
    const MANIFESTS: [&str; 5] = ["go.mod", "go.work", "Gopkg.lock", "Gopkg.toml", "glide.yaml"];
    file_name(directory) == "vendor"
        && MANIFESTS.iter().any(|name| file_system.is_file(&directory.with_file_name(name)))
}
