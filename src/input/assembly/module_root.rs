//! Recognises the root of a build module.

use std::path::Path;

use super::files::Files;

const MANIFESTS: [&str; 10] = [
    "Pipfile",
    "build.gradle",
    "build.gradle.kts",
    "build.sbt",
    "go.mod",
    "package.json",
    "pom.xml",
    "pyproject.toml",
    "requirements.txt",
    "setup.py",
];

pub(crate) fn is_module_root(directory: &Path, files: &Files) -> bool {
    struct IsModule(bool);
    let probe = || {
        files.list(directory).iter().any(|entry| {
            MANIFESTS.contains(&entry.name()) || entry.path.extension().is_some_and(|one| one == "csproj")
        }) || files.file_system().is_directory(&directory.join("src/main"))
    };
    files.cached(directory, || IsModule(probe())).0
}
