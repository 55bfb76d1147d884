//! The schema registry that Dev Services start in dev mode and in tests.

use std::path::Path;

use crate::input::{
    assembly::Files,
    client::{LayerSetting, LayerValue},
    frameworks::config_source::{Environment, Versions},
    layout::{Dependencies, module_of},
};

const SWITCHES: [&str; 2] = ["quarkus.devservices.enabled", "quarkus.apicurio-registry.devservices.enabled"];

pub(crate) fn has_registry_extension(directory: &Path, files: &Files) -> bool {
    module_of(directory, files).is_some_and(|module| {
        Dependencies::transitive(module, files)
            .has_library(&["quarkus-apicurio-registry", "quarkus-confluent-registry"])
    })
}

/// Returns the URL that Dev Services give to every channel, if they run.
pub(super) fn registry_url(environment: &Environment, versions: &Versions) -> Option<LayerSetting> {
    let is_off =
        |name| environment.text(name).is_some_and(|value| value.trim().eq_ignore_ascii_case("false"));
    let starts_registry = versions.has_registry_extension
        && environment.profiles.iter().any(|profile| profile == "dev" || profile == "test")
        && !SWITCHES.into_iter().any(is_off);

    starts_registry.then(|| {
        LayerSetting::from_framework("schema.registry.url", LayerValue::Unknown, "Dev Services set it")
    })
}
