//! Recognises the directories that do not hold the project's own files.

use std::path::Path;

use super::names::{
    GO_MODULE, GRADLE_SCRIPTS, GRADLE_SETTINGS, JVM_MODULE_FILES, POM, PYPROJECT, SBT_BUILD, SETUP_SCRIPT,
};
use crate::base::{source::file_name, vfs::FileSystem};

const TOOL_DIRECTORIES: &[&str] = &[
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
    "__pycache__",
    "node_modules",
    "site-packages",
];

/// The files of the package managers that copy dependencies into `vendor`.
const VENDORING_FILES: [&str; 7] =
    [GO_MODULE, "go.work", "Gopkg.lock", "Gopkg.toml", "glide.yaml", "composer.json", "Gemfile"];

/// Entries that Maven, Gradle, sbt or Cargo create in their output directory.
const OUTPUT_ENTRIES: [&str; 10] = [
    "CACHEDIR.TAG",
    "classes",
    "generated",
    "generated-sources",
    "libs",
    "maven-archiver",
    "maven-status",
    "resources",
    "streams",
    "tmp",
];

/// The reason why a directory is not searched.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum SkipReason {
    /// The directory holds a tool's data or installed packages, such as `.git` or `node_modules`.
    Tool,
    /// A build has written its output to the directory, such as Maven's `target`.
    BuildOutput,
    /// A build copies the module's own files into the directory, such as `target/classes`.
    CopiedSources,
    /// A package manager copies dependencies into the directory.
    Vendored,
}

impl SkipReason {
    pub(crate) const fn describe(self) -> &'static str {
        match self {
            Self::Tool => "it is a tool's data",
            Self::BuildOutput => "a build wrote it",
            Self::CopiedSources => "a build copied it",
            Self::Vendored => "it is vendored",
        }
    }
}

/// Returns the reason to skip a directory, if there is one.
///
/// Names such as `vendor` and `build` are also ordinary words. They count only beside the build file that gives them
/// their meaning. A directory that is a JVM or Go module is never skipped, whatever its name.
pub(crate) fn skip_reason(directory: &Path, file_system: &dyn FileSystem) -> Option<SkipReason> {
    let parent = directory.parent()?;
    let has = |directory: &Path, names: &[&str]| {
        names.iter().any(|name| file_system.is_file(&directory.join(name)))
    };
    let is_in_output = |output: &str, build_files: &[&str]| {
        parent.ends_with(output) && parent.parent().is_some_and(|module| has(module, build_files))
    };
    // Eclipse compiles into `bin/main` and `bin/test`. Without the first, `bin/test` may hold the project's scripts.
    let is_eclipse_output = || {
        is_in_output("bin", &GRADLE_SCRIPTS)
            && file_system.is_directory(&parent.with_file_name("src"))
            && ["main", "default"].iter().any(|name| file_system.is_directory(&parent.join(name)))
    };
    // A Gradle subproject needs no script of its own.
    let is_gradle_project = |module: &Path| {
        let is_subproject = || {
            file_system.is_directory(&module.join("src/main"))
                && module.ancestors().any(|above| has(above, &GRADLE_SETTINGS))
        };
        has(module, &GRADLE_SCRIPTS) || has(module, &GRADLE_SETTINGS) || is_subproject()
    };
    let is_built = || OUTPUT_ENTRIES.iter().any(|name| file_system.kind(&directory.join(name)).is_some());

    let reason = match file_name(directory) {
        "target" if has(parent, &[POM, SBT_BUILD, "Cargo.toml"]) && is_built() => SkipReason::BuildOutput,
        "build" if is_gradle_project(parent) && is_built() => SkipReason::BuildOutput,
        "lib" if is_in_output("build", &[SETUP_SCRIPT, PYPROJECT]) => SkipReason::BuildOutput,
        "classes" | "test-classes" if is_in_output("target", &[POM]) => SkipReason::CopiedSources,
        "resources" if parent.ends_with("build") && parent.parent().is_some_and(is_gradle_project) => {
            SkipReason::CopiedSources
        }
        "main" | "test" | "default" if is_eclipse_output() => SkipReason::CopiedSources,
        "vendor" if has(parent, &VENDORING_FILES) => SkipReason::Vendored,
        name if TOOL_DIRECTORIES.contains(&name) => SkipReason::Tool,
        _ => return None,
    };

    let is_module = has(directory, &JVM_MODULE_FILES)
        || has(directory, &[GO_MODULE])
        || file_system.is_directory(&directory.join("src/main"));
    (!is_module).then_some(reason)
}

/// Whether a path is in a directory of copied files. Such a file is not checked even if git tracks it.
pub(crate) fn is_copy(path: &Path, file_system: &dyn FileSystem) -> bool {
    let mut reasons = path.ancestors().filter_map(|directory| skip_reason(directory, file_system));
    reasons.any(|reason| matches!(reason, SkipReason::CopiedSources | SkipReason::Vendored))
}

/// Whether a directory is hidden. Searches for modules and code leave these out, because modules in them are copies,
/// such as git worktrees. Searches for manifests enter them, because `.helm` and `.k8s` are common.
pub(crate) fn is_hidden(directory: &Path) -> bool {
    file_name(directory).starts_with('.')
}
