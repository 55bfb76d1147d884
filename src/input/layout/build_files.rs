//! Parses and caches the Maven and Gradle build files of one directory.

use std::{path::Path, sync::Arc};

use super::{
    gradle_script::GradleScript,
    names::{GRADLE_SCRIPTS, POM},
    pom::Pom,
};
use crate::input::assembly::Files;

/// The build files in one directory. They are empty if the directory has none.
pub(crate) struct BuildFiles {
    pub(super) pom: Option<Pom>,
    /// Whether there is a POM that cannot be parsed.
    pub(super) has_invalid_pom: bool,
    pub(super) gradle: GradleScript,
}

impl BuildFiles {
    pub(crate) fn of(directory: &Path, files: &Files) -> Arc<Self> {
        files.cached(directory, || {
            let pom = read_text(directory, POM, files).map(|text| Pom::parse(&directory.join(POM), &text));
            let script = GRADLE_SCRIPTS.iter().find_map(|name| read_text(directory, name, files));
            Self {
                has_invalid_pom: matches!(pom, Some(None)),
                pom: pom.flatten(),
                gradle: script.map(|text| GradleScript::parse(&text)).unwrap_or_default(),
            }
        })
    }
}

pub(super) fn read_text(directory: &Path, name: &str, files: &Files) -> Option<String> {
    Some(String::from_utf8_lossy(files.scan(&directory.join(name)).ok()?.bytes()).into_owned())
}
