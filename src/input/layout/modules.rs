//! Finds the module, the program and the build that a directory belongs to.
//!
//! These are separate questions. For `shop/orders/src/main/java/Sender.java` in a repository with several builds:
//!
//! - [`source_root`] is `shop/orders/src`, whose files are analysed together.
//! - [`module_of`] is `shop/orders`, which names the service and declares its dependencies.
//! - [`deployed_module`] is also `shop/orders`. It differs for a program that has a Dockerfile but no build file.
//! - [`build_root`] is `shop`, whose modules can share a class path.
//! - [`search_root`] is the repository, because one build may use a library that another one publishes.

use std::path::{Path, PathBuf};

use super::{
    names::{
        GRADLE_SCRIPTS, GRADLE_SETTINGS, JVM_MODULE_FILES, OTHER_MODULE_FILES, POM, SBT_BUILD,
        has_jvm_build_file, is_module_file,
    },
    source_set::SourceSet,
};
use crate::input::assembly::{Files, SOURCE_CODE};

fn has_any_file(directory: &Path, names: &[&str], files: &Files) -> bool {
    names.iter().any(|name| files.file_system().is_file(&directory.join(name)))
}

/// Whether a directory has the build file of a module, or Gradle's settings.
pub(crate) fn has_build_file(directory: &Path, files: &Files) -> bool {
    [&JVM_MODULE_FILES[..], &OTHER_MODULE_FILES, &GRADLE_SETTINGS]
        .iter()
        .any(|names| has_any_file(directory, names, files))
}

/// Whether a directory has a build file of its own, or `src/main`. A Gradle or sbt subproject needs no build file.
fn is_module_root(directory: &Path, files: &Files) -> bool {
    struct IsModule(bool);
    let defines_module = |name: &str| {
        is_module_file(name) || Path::new(name).extension().is_some_and(|extension| extension == "csproj")
    };
    let probe = || {
        files.list(directory).iter().any(|entry| defines_module(entry.name()))
            || files.file_system().is_directory(&directory.join("src/main"))
    };
    files.cached(directory, || IsModule(probe())).0
}

/// Returns the nearest module at or above a directory.
pub(crate) fn module_of<'p>(directory: &'p Path, files: &Files) -> Option<&'p Path> {
    files.ancestors(directory).find(|above| is_module_root(above, files))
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
        let is_code = |name: &str| name.rsplit_once('.').is_some_and(|(_, end)| SOURCE_CODE.contains(&end));
        let is_containerised = has("Dockerfile") && entries.iter().any(|entry| is_code(entry.name()));
        is_containerised || is_module_root(directory, files)
    };
    files.cached(directory, || IsRunnable(probe())).0
}

/// Returns the nearest directory that an image can run. A build file inside `src/main` or `src/test`, such as that
/// of a bundled front end, does not start another program.
pub(crate) fn deployed_module(directory: &Path, files: &Files) -> Option<PathBuf> {
    struct Owner(Option<PathBuf>);
    let find = || {
        let start = SourceSet::main_or_test_above(directory, files).map_or(directory, |set| set.module);
        Owner(files.ancestors(start).find(|above| is_runnable(above, files)).map(Path::to_owned))
    };
    files.cached(directory, find).0.clone()
}

/// Returns the enclosing `src` of a JVM module. Elsewhere it returns `directory` itself, which is one package in Go
/// and Python.
pub(crate) fn source_root<'p>(directory: &'p Path, files: &Files) -> &'p Path {
    directory.ancestors().find(|above| is_source_tree(above, files)).unwrap_or(directory)
}

/// Whether a directory is the `src` of a JVM module.
pub(crate) fn is_source_tree(directory: &Path, files: &Files) -> bool {
    struct IsSourceTree(bool);
    const CODE: [&str; 6] =
        ["main/java", "main/kotlin", "main/scala", "test/java", "test/kotlin", "test/scala"];
    const BUILD_FILES: [&str; 5] = [POM, GRADLE_SCRIPTS[0], GRADLE_SCRIPTS[1], "build.xml", ".classpath"];
    let has_code = || CODE.iter().any(|path| files.file_system().is_directory(&directory.join(path)));
    let belongs_to_parent_build = || {
        directory.parent().is_some_and(|module| has_any_file(module, &BUILD_FILES, files))
            && !has_any_file(directory, &JVM_MODULE_FILES, files)
    };
    let probe = || has_code() || belongs_to_parent_build();
    directory.ends_with("src") && files.cached(directory, || IsSourceTree(probe())).0
}

/// Returns the outermost directory of the Maven, Gradle or sbt build that contains `directory`.
pub(crate) fn build_root<'p>(directory: &'p Path, files: &Files) -> Option<&'p Path> {
    const ROOT_FILES: [&str; 4] = [POM, SBT_BUILD, GRADLE_SETTINGS[0], GRADLE_SETTINGS[1]];
    files.ancestors(directory).filter(|above| has_any_file(above, &ROOT_FILES, files)).last()
}

/// Returns the directory below which other modules may use the code in `directory`. That is the repository or,
/// without one, the outermost enclosing directory with a build file.
pub(crate) fn search_root<'p>(directory: &'p Path, files: &Files) -> &'p Path {
    let has_build_file = |directory: &&Path| has_build_file(directory, files);
    let repository = files.ancestors(directory).last().filter(|top| files.is_repository(top));
    repository.unwrap_or_else(|| {
        let nearest = directory.ancestors().find(has_build_file);
        let outer = |inner: &&'p Path| inner.ancestors().skip(1).take(2).find(has_build_file);
        std::iter::successors(nearest, outer).last().unwrap_or(directory)
    })
}
