//! Applies environment variables to an application's configuration.

use std::sync::Arc;

use super::detect::mentions_any;
use crate::{
    input::{
        client::LayerSetting,
        document::Host,
        frameworks::config_source::{
            AppFramework, Environment, LaunchContext, Level, Property, PropertySource, known_text,
            split_list, variable_name,
        },
    },
    kafka::KeyId,
};

/// Returns the variable that selects a framework's profiles, if it is set.
pub(super) fn profile_variable(host: Host, variables: &[LayerSetting]) -> Option<&LayerSetting> {
    let name = match host {
        Host::Quarkus => "QUARKUS_PROFILE",
        Host::Micronaut => "MICRONAUT_ENVIRONMENTS",
        _ => "SPRING_PROFILES_ACTIVE",
    };
    variables.iter().rfind(|variable| variable_name(&variable.key) == name)
}

/// Returns an application's configuration under each set of profiles, with the variables on top.
pub(super) fn launch(framework: &dyn AppFramework, context: &LaunchContext<'_>) -> Vec<Environment> {
    if framework.host() != Host::Micronaut {
        return framework.environments(context);
    }

    let selected = profile_variable(Host::Micronaut, context.variables).and_then(known_text);
    let selected = context.is_deployed.then(|| split_list(selected.unwrap_or_default()));
    let profiles = context.profiles.or(selected.as_deref());
    let mut environments = framework.environments(&LaunchContext { profiles, ..*context });
    if context.variables.is_empty() {
        return environments;
    }

    let properties = context
        .variables
        .iter()
        .filter_map(Property::from_variable)
        .map(|variable| Property { name: variable.name.to_ascii_lowercase().replace('_', "."), ..variable });
    let level = Level::new(Arc::new(PropertySource::from_variables(properties.collect())), false);
    for environment in &mut environments {
        environment.levels.push(level.clone());
    }
    environments
}

/// Whether a variable such as `KAFKA_TOPIC` only resembles a setting, and is intended for a placeholder or
/// for code.
pub(super) fn is_application_variable(setting: &LayerSetting, environment: &Environment) -> bool {
    let is_variable = setting
        .rank()
        .and_then(|rank| environment.levels.get(rank))
        .is_some_and(|level| level.source.file.is_none());
    if !is_variable {
        return false;
    }

    let Some(location) = setting.location() else { return false };
    let name = location.raw_key.as_str();
    KeyId::named(&setting.key).is_none()
        && !setting.key.contains("registry")
        && (name.starts_with("KAFKA_") || environment.sources().any(|source| mentions_any(source, &[name])))
}
