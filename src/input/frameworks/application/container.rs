//! The clients that an application creates from the environment variables of its container.

use std::path::Path;

use super::module::bind_with_code;
use crate::input::{
    client::{LayerSetting, LayeredClient},
    document::{Gap, GapKind},
    frameworks::{
        config_source::{
            AppFramework, Environment, LaunchContext, LoadedFiles, ResourceLayout, Versions, build_clients,
            known_text, variable_name,
        },
        quarkus::Quarkus,
        spring::{RequestedClients, Spring},
    },
};

const PREFIXES: [(&dyn AppFramework, &[&str]); 2] = [
    (&Spring, &["SPRING_KAFKA_", "SPRING_CLOUD_STREAM_", "SPRING_APPLICATION_JSON"]),
    (&Quarkus, &["MP_MESSAGING_", "QUARKUS_KAFKA_STREAMS_"]),
];

pub(super) fn has_prefix(variable: &LayerSetting, prefixes: &[&str]) -> bool {
    let name = variable_name(&variable.key);
    prefixes.iter().any(|prefix| name.starts_with(prefix))
}

/// Returns the frameworks that a container's environment variables configure for Kafka.
pub(super) fn configured_frameworks(
    container: &LayeredClient,
) -> impl Iterator<Item = &'static dyn AppFramework> {
    let used = PREFIXES
        .into_iter()
        .filter(|(_, prefixes)| container.settings().any(|variable| has_prefix(variable, prefixes)));
    used.map(|(framework, _)| framework)
}

/// Builds the clients of a container whose application is unknown. The settings of `container` are its
/// environment variables.
pub(crate) fn environment_clients(container: &LayeredClient) -> Vec<LayeredClient> {
    let variables: Vec<LayerSetting> = container.settings().cloned().collect();
    let files = LoadedFiles::new();
    let layout = ResourceLayout::for_resources(Path::new("/"));
    let versions = Versions::default();
    let context = LaunchContext {
        files: &files,
        layout: &layout,
        versions: &versions,
        profiles: None,
        variables: &variables,
        is_deployed: true,
    };

    let framework_clients = |framework: &dyn AppFramework| {
        let environment = Environment { is_fragment: true, ..framework.environments(&context).pop()? };
        let bind = |environment: &Environment| {
            bind_with_code(framework, environment, &versions, &RequestedClients::default())
        };
        let mut clients = build_clients(&[&environment], &bind, Some(container));
        add_gaps(&mut clients, &environment);
        Some(clients)
    };
    configured_frameworks(container).filter_map(framework_clients).flatten().collect()
}

/// Returns a gap if a container uses Kafka and its Spring properties are only known at run time.
pub(super) fn unknown_properties_gap(container: &LayeredClient) -> Option<Gap> {
    let is_unknown =
        |variable| has_prefix(variable, &["SPRING_APPLICATION_JSON"]) && known_text(variable).is_none();
    let uses_kafka = container.file.contains_any(&["KAFKA"]);
    (uses_kafka && container.settings().any(is_unknown)).then(|| {
        Gap::new(GapKind::ENVIRONMENT, "environment variables", "SPRING_APPLICATION_JSON is set at run time")
    })
}

/// Gives the first client of a container the imports that were not followed and the limit that was exceeded.
pub(super) fn add_gaps(clients: &mut [LayeredClient], environment: &Environment) {
    let Some(first) = clients.first_mut() else { return };
    for (source, gap) in environment.unresolved.iter().chain(environment.exceeded.get()) {
        // The module reports the gaps in its own files.
        if environment.sources().all(|loaded| loaded.name() != source.name()) {
            let span = if source.name() == first.file.name() { gap.span } else { None };
            first.gaps.push(Gap { span, ..gap.clone() });
        }
    }
}
