//! Recognises the root of a build module.

use std::path::{Path, PathBuf};

use super::names::has_jvm_build_file;

use crate::{
    base::source::normalize_path,
    input::assembly::{Files, SOURCE_CODE},
};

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

const BUILD_FILES: &[&str] = &[
    "Pipfile",
    "build.gradle",
    "build.gradle.kts",
    "build.sbt",
    "go.mod",
    "pom.xml",
    "pyproject.toml",
    "requirements.txt",
    "settings.gradle",
    "settings.gradle.kts",
    "setup.py",
];

/// Returns the root of the module that the files of a directory belong to.
pub(crate) fn find_module_root<'p>(directory: &'p Path, files: &Files) -> &'p Path {
    let tree = directory.ancestors().find(|ancestor| is_source_tree(ancestor, files));
    tree.unwrap_or(directory)
}

pub(crate) fn is_source_tree(directory: &Path, files: &Files) -> bool {
    struct IsSourceTree(bool);
    const MARKER_PATHS: &[&str] = &[
        "main/java",
        "main/kotlin",
        "main/scala",
        "test/java",
        "test/kotlin",
        "test/scala",
        "../pom.xml",
        "../build.gradle",
        "../build.gradle.kts",
        "../build.xml",
        "../.classpath",
    ];
    let probe = || {
        IsSourceTree(
            MARKER_PATHS
                .iter()
                .any(|marker| files.file_system().kind(&normalize_path(directory.join(marker))).is_some()),
        )
    };
    directory.ends_with("src") && files.cached(directory, probe).0
}

pub(crate) fn has_build_file(directory: &Path, files: &Files) -> bool {
    BUILD_FILES.iter().any(|name| files.file_system().is_file(&directory.join(name)))
}

/// Returns the root of the repository that contains a module or, without one, the outermost enclosing
/// directory with a build file.
pub(crate) fn build_root<'p>(module: &'p Path, files: &Files) -> &'p Path {
    let has_build_file = |directory: &&Path| has_build_file(directory, files);

    let repository = files.ancestors(module).last().filter(|top| files.file_system().is_repository(top));
    repository.unwrap_or_else(|| {
        let nearest = module.ancestors().find(has_build_file);
        let outer = |inner: &&'p Path| inner.ancestors().skip(1).take(2).find(has_build_file);
        std::iter::successors(nearest, outer).last().unwrap_or(module)
    })
}

/// Whether a directory holds a program that an image can run. The parent of a JVM build does not.
pub(crate) fn is_runnable(directory: &Path, files: &Files) -> bool {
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

pub(crate) fn deployed_module(directory: &Path, files: &Files) -> Option<PathBuf> {
    struct Owner(Option<PathBuf>);
    let find = || {
        let jvm =
            directory.ancestors().find(|above| above.ends_with("src/main") || above.ends_with("src/test"));
        let start = jvm.and_then(|set| set.ancestors().nth(2)).unwrap_or(directory);
        Owner(files.ancestors(start).find(|above| is_runnable(above, files)).map(Path::to_owned))
    };
    files.cached(directory, find).0.clone()
}

/// Returns the nearest directory above a file that has a build, or else the file's own directory.
pub(crate) fn module_of<'p>(path: &'p Path, files: &Files) -> &'p Path {
    let directory = path.parent().unwrap_or(path);
    let is_module = |above: &&Path| is_module_root(above, files);
    files.ancestors(directory).find(is_module).unwrap_or(directory)
}
