//! Parses and caches the Maven and Gradle build files of one directory.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use java_properties::{LineContent, PropertiesIter};

use super::{
    gradle_script::{GradleScript, Projects},
    names::{GRADLE_SCRIPTS, POM},
    pom::Pom,
};
use crate::{base::source::file_name, input::assembly::Files};

/// The build files in one directory. They are empty if the directory has none.
pub(crate) struct BuildFiles {
    pub(super) pom: Option<Arc<Pom>>,
    /// Whether there is a POM that cannot be parsed.
    pub(super) has_invalid_pom: bool,
    pub(super) gradle: Arc<GradleScript>,
    pub(super) gradle_path: Option<PathBuf>,
}

impl BuildFiles {
    pub(crate) fn of(directory: &Path, files: &Files) -> Arc<Self> {
        files.cached(directory, || {
            let pom = read_text(directory, POM, files).map(|text| Pom::parse(&directory.join(POM), &text));
            // Some builds name each script after its project, with `buildFileName`.
            let own_names =
                ["gradle", "gradle.kts"].map(|extension| format!("{}.{extension}", file_name(directory)));
            let names = GRADLE_SCRIPTS.into_iter().chain(own_names.iter().map(String::as_str));
            let gradle_path = names.map(|name| directory.join(name)).find(|path| files.scan(path).is_ok());
            Self {
                has_invalid_pom: matches!(pom, Some(None)),
                pom: pom.flatten().map(Arc::new),
                gradle: gradle_path.as_ref().map_or_default(|path| GradleScript::of(path, files)),
                gradle_path,
            }
        })
    }

    /// Whether the module applies one of these plugins. They are Maven artifact ids or Gradle plugin ids.
    pub(crate) fn has_plugin(&self, names: &[&str]) -> bool {
        let maven = self
            .pom
            .iter()
            .flat_map(|pom| pom.profiles.iter().chain([&**pom]))
            .flat_map(|part| &part.plugins);
        let gradle = self.gradle.plugins.iter().filter(|(projects, _)| *projects == Projects::Own);
        maven.chain(gradle.map(|(_, id)| id)).any(|plugin| names.contains(&plugin.as_str()))
    }

    /// Whether the build may run resources through a template engine: Gradle's `expand()`, or Maven's filtering with
    /// an escape string. The application's own placeholders are then written as `\${NAME}`.
    pub(crate) fn expands_resources(&self) -> bool {
        self.gradle.expands_files || self.pom.as_ref().is_some_and(|pom| pom.has_escape_string)
    }
}

pub(super) fn read_text(directory: &Path, name: &str, files: &Files) -> Option<String> {
    Some(files.scan(&directory.join(name)).ok()?.whole_text().into_owned())
}

/// Parses a `gradle.properties` into `(line, key, value)` tuples, skipping invalid lines.
pub(crate) fn parse_gradle_properties(text: &str) -> Vec<(usize, String, String)> {
    let lines = PropertiesIter::new(text.as_bytes()).filter_map(Result::ok);
    let pairs = lines.filter_map(|line| match (line.line_number(), line.consume_content()) {
        (number, LineContent::KVPair(key, value)) => Some((number, key, value)),
        (_, LineContent::Comment(_)) => None,
    });
    pairs.collect()
}
