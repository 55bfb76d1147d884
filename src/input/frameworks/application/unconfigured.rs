//! Builds the clients of an application whose files do not mention Kafka.

use std::sync::Arc;

use super::{
    assembler::may_use_kafka,
    module::{Application, versions_for},
};
use crate::input::{
    assembly::Files,
    client::{LayerSetting, LayeredClient},
    frameworks::{
        config_source::{Environment, Level, Property, PropertySource, build_clients},
        quarkus::Quarkus,
        spring::{RequestedClients, Spring},
    },
};

/// Returns the clients that code declares, with the framework's defaults. They are listed at `anchor`, which is in a
/// source file. Returns none if the application's files give the clients instead.
pub(crate) fn unconfigured_clients(
    anchor: &LayerSetting,
    declared: &RequestedClients,
    files: &Files,
) -> Vec<LayeredClient> {
    let Some(property) = Property::from_variable(anchor) else { return Vec::new() };
    let path = files.path(property.location.source());
    let application = Application::for_source_file(&path, files);
    let mentions_kafka = |application: &Application| may_use_kafka(&application.layout.resources, files);

    // If every file needs a profile, the default environment has no line to list its clients at.
    let has_default_file = |application: &Application| {
        application.scenarios.first().is_none_or(|first| !first.environment.all_definitions().is_empty())
    };
    if let Some(application) = &application
        && mentions_kafka(application)
        && has_default_file(application)
    {
        return Vec::new();
    }

    let versions = versions_for(&path, files);
    // The profiles of an application that mentions Kafka have clients of their own.
    let scenarios = application.iter().flat_map(|application| {
        let count = if mentions_kafka(application) { 1 } else { usize::MAX };
        application.scenarios.iter().take(count)
    });

    let at = property.file_span();
    let levels = scenarios.clone().take(1).flat_map(|scenario| &scenario.environment.levels);
    let variables = levels.filter(|level| level.source.file.is_none()).cloned();
    let environment = Environment {
        levels: [Level::new(Arc::new(PropertySource::new(None, [property])), false)]
            .into_iter()
            .chain(variables)
            .collect(),
        unresolved: scenarios.flat_map(|scenario| scenario.environment.unresolved.clone()).collect(),
        ..Environment::default()
    };

    let bind = |environment: &Environment| {
        if declared.channels.attachable.is_empty() {
            Spring::bind_with_code(environment, &versions, declared)
        } else {
            Quarkus::bind_with_code(environment, &versions, &declared.channels)
        }
    };
    let mut clients = build_clients(&[&environment], &bind, None);

    for client in &mut clients {
        if let Some(service) = application.as_ref().and_then(|application| application.declared.as_ref()) {
            client.file = at.source.clone();
            client.site = Some(at.span);
            service.mark_settings(client);
        }
        client.insertion = None;
        client.application.id = application.as_ref().map(|application| application.id.clone());
    }
    clients
}
