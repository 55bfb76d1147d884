//! Finds the Spring Cloud Stream binders that a module depends on.

use std::{collections::BTreeSet, path::Path};

use crate::input::{
    assembly::Files,
    layout::{Dependencies, module_of},
};

/// A pseudo-binder name, listed with a module's Spring Cloud Stream binders if it depends on Kafka Streams
/// directly.
pub(super) const STREAMS_LIBRARY: &str = "streams-library";

/// Returns the binders of the module that contains `directory`, such as `kafka`, `kafka-streams` and `rabbit`.
/// Kafka Streams itself is listed as [`STREAMS_LIBRARY`]. A module that declares none has those of its libraries.
pub(crate) fn stream_binders(directory: &Path, files: &Files) -> BTreeSet<String> {
    let Some(module) = module_of(directory, files) else { return BTreeSet::new() };
    let direct = binders_in(&Dependencies::direct(module, files));
    if direct.is_empty() { binders_in(&Dependencies::transitive(module, files)) } else { direct }
}

pub(crate) fn has_cloud_bus(directory: &Path, files: &Files) -> bool {
    module_of(directory, files).is_some_and(|module| {
        Dependencies::transitive(module, files).has_library(&["starter-bus-kafka", "spring-cloud-bus"])
    })
}

fn binders_in(dependencies: &Dependencies) -> BTreeSet<String> {
    // Dots become hyphens, so that an expression such as `deps.stream.binder.kafka` looks like an artifact.
    let names = dependencies.libraries.iter().map(|library| library.name().replace('.', "-"));
    names.filter_map(|name| binder_name(&name).map(str::to_owned)).collect()
}

fn binder_name(artifact: &str) -> Option<&str> {
    if artifact.ends_with("kafka-streams") && !artifact.contains("binder") {
        return Some(STREAMS_LIBRARY);
    }
    if artifact.ends_with("starter-bus-kafka") {
        return Some("kafka");
    }
    let name = ["stream-binder-", "starter-stream-"].iter().find_map(|infix| artifact.split_once(infix));
    let name = name.map(|(_, name)| name).or_else(|| artifact.strip_suffix("-stream-binder"))?;
    (!name.contains("test") && name != "kafka-core").then_some(name)
}
