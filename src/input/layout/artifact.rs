//! Reads the name of a build module's artifact.

use std::path::Path;

use super::{
    build_files::{BuildFiles, read_text},
    names::{GO_MODULE, GRADLE_SETTINGS, PYPROJECT},
    script::{Comments, Script},
};
use crate::input::assembly::Files;

/// Returns the name that a Maven, Gradle, Go or Python module declares.
pub(crate) fn artifact_name(module: &Path, files: &Files) -> Option<String> {
    let maven = || BuildFiles::of(module, files).pom.as_ref()?.artifact.clone();
    let gradle = |name| {
        let script = Script::new(&read_text(module, name, files)?, Comments::Slashes);
        script.assigned_literals("rootProject.name").next().map(|literal| literal.text.to_owned())
    };
    let go = || {
        let is_version =
            |part: &str| part.strip_prefix('v').is_some_and(|number| number.parse::<u32>().is_ok());
        go_module_path(module, files)?.rsplit('/').find(|part| !is_version(part)).map(str::to_owned)
    };
    let python = || {
        let table: toml::Table = read_text(module, PYPROJECT, files)?.parse().ok()?;
        let project = table.get("project").or_else(|| table.get("tool")?.get("poetry"))?;
        Some(project.get("name")?.as_str()?.to_owned())
    };

    maven().or_else(|| GRADLE_SETTINGS.into_iter().find_map(gradle)).or_else(go).or_else(python)
}

/// Returns the import path that the `go.mod` in a directory declares.
pub(crate) fn go_module_path(module: &Path, files: &Files) -> Option<String> {
    let text = read_text(module, GO_MODULE, files)?;
    let path =
        text.lines().find_map(|line| line.trim_start().strip_prefix("module"))?.split_whitespace().next()?;
    Some(path.trim_matches('"').to_owned())
}
