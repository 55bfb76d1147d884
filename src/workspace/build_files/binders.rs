//! Finds the Spring Cloud Stream binders that a module depends on.

use std::{collections::BTreeSet, path::Path};

use super::{files::BuildFileCache, maven};
use crate::{
    input::layout::{GRADLE_SCRIPTS, GradleScript},
    input::spring::STREAMS_LIBRARY,
};

/// Returns the binders declared in the nearest build file, such as `kafka`, `kafka-streams` and `rabbit`.
/// Kafka Streams itself is listed as [`STREAMS_LIBRARY`].
pub(super) fn find(directory: &Path, top: &Path, files: &mut BuildFileCache) -> BTreeSet<String> {
    let mut directories = directory.ancestors().take_while(|directory| directory.starts_with(top));
    let artifacts = directories.find_map(|directory| {
        maven::dependency_artifact_ids(directory, files).or_else(|| gradle_library_names(directory, files))
    });
    artifacts.iter().flatten().filter_map(|artifact| binder_name(artifact)).map(str::to_owned).collect()
}

/// Returns the names of the libraries in a Gradle build script. Dots become hyphens, so that an alias such as
/// `libs.stream.binder.kafka` looks like an artifact name.
fn gradle_library_names(directory: &Path, files: &mut BuildFileCache) -> Option<Vec<String>> {
    let script =
        GradleScript::parse(&GRADLE_SCRIPTS.iter().find_map(|name| files.text(&directory.join(name)))?);
    let libraries =
        script.dependencies.iter().map(|(_, one)| one).chain(script.variables.iter().map(|(_, one)| one));
    Some(libraries.map(|library| library.name().replace('.', "-")).collect())
}

fn binder_name(artifact: &str) -> Option<&str> {
    if artifact.ends_with("kafka-streams") && !artifact.contains("binder") {
        return Some(STREAMS_LIBRARY);
    }
    let name = ["stream-binder-", "starter-stream-"].iter().find_map(|infix| artifact.split_once(infix));
    let name = name.map(|(_, name)| name).or_else(|| artifact.strip_suffix("-stream-binder"))?;
    (!name.contains("test") && name != "kafka-core").then_some(name)
}
