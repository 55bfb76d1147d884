//! The names of the files that define a module or a build.

use crate::base::vfs::DirEntry;

pub(crate) const POM: &str = "pom.xml";
pub(crate) const GRADLE_SCRIPTS: [&str; 2] = ["build.gradle", "build.gradle.kts"];
pub(crate) const GRADLE_SETTINGS: [&str; 2] = ["settings.gradle", "settings.gradle.kts"];
pub(crate) const SBT_BUILD: &str = "build.sbt";
pub(crate) const GO_MODULE: &str = "go.mod";
pub(crate) const PYPROJECT: &str = "pyproject.toml";
pub(super) const SETUP_SCRIPT: &str = "setup.py";
pub(crate) const MAIN_SOURCES: &str = "src/main";
pub(crate) const MAIN_RESOURCES: &str = "src/main/resources";
/// The directories of a Gradle plugin build that may hold scripts.
pub(crate) const PLUGIN_SOURCES: [&str; 4] = ["", "src/main/kotlin", "src/main/groovy", "src/main/java"];

pub(super) const JVM_MODULE_FILES: [&str; 4] = [POM, GRADLE_SCRIPTS[0], GRADLE_SCRIPTS[1], SBT_BUILD];
pub(super) const OTHER_MODULE_FILES: [&str; 6] =
    [GO_MODULE, PYPROJECT, SETUP_SCRIPT, "Pipfile", "requirements.txt", "package.json"];

pub(crate) fn has_jvm_build_file(entries: &[DirEntry]) -> bool {
    entries.iter().any(|entry| JVM_MODULE_FILES.contains(&entry.name()))
}

pub(crate) fn is_module_file(name: &str) -> bool {
    JVM_MODULE_FILES.contains(&name) || OTHER_MODULE_FILES.contains(&name)
}
