//! Finds the outside sources that a dependency alone enables.

use std::path::Path;

use crate::input::{
    assembly::Files,
    document::Gap,
    frameworks::config_source::{Environment, Versions},
    layout::{Dependencies, module_of},
};

/// The ends of the libraries' names, each with the prefix of the properties that can disable its source.
const SOURCES: [(&str, &str); 9] = [
    ("cloud-config-client", "spring.cloud.config"),
    ("cloud-starter-config", "spring.cloud.config"),
    ("cloud-starter-kubernetes-config", "spring.cloud.kubernetes.config"),
    ("consul-config", "spring.cloud.consul.config"),
    ("kubernetes-client-config", "spring.cloud.kubernetes.config"),
    ("kubernetes-fabric8-config", "spring.cloud.kubernetes.config"),
    ("nacos-config", "spring.cloud.nacos.config"),
    ("vault-config", "spring.cloud.vault"),
    ("zookeeper-config", "spring.cloud.zookeeper.config"),
];

const STARTER: &str = "spring-cloud-starter-bootstrap";
/// The properties that enable the bootstrap context without its starter.
const SWITCHES: [&str; 2] = ["spring.cloud.bootstrap.enabled", "spring.config.use-legacy-processing"];

/// Returns the property prefixes of the sources that a bootstrap context loads for the module around `directory`, and
/// whether the module has that context's starter. The sources need no property, because their addresses have defaults.
pub(crate) fn bootstrap_sources(directory: &Path, files: &Files) -> (Vec<&'static str>, bool) {
    let Some(module) = module_of(directory, files) else { return (Vec::new(), false) };
    let dependencies = Dependencies::transitive(module, files);
    let has = |library: &str| dependencies.has_library(&[library]);
    // An `-all` starter contains the `-config` one.
    let has_source = |library: &str| has(library) || has(&library.replace("-config", "-all"));
    let sources = SOURCES.iter().filter(|(library, _)| has_source(library));
    (sources.map(|(_, prefix)| *prefix).collect(), has("cloud-starter-bootstrap"))
}

/// Returns a gap for the first of those sources that no property disables.
pub(super) fn source_gap(
    environment: &Environment,
    versions: &Versions,
    is_before_config_data: bool,
) -> Option<Gap> {
    let has_value = |name: &str, value: &str| {
        let switches = environment.get(name);
        let switch = switches.iter().rfind(|switch| environment.is_read_early(switch));
        switch.is_some_and(|switch| switch.property.text.trim().eq_ignore_ascii_case(value))
    };
    let is_disabled = |prefix: &str| has_value(&format!("{prefix}.enabled"), "false");

    let is_served = environment.levels.iter().any(|level| level.served.is_some());
    let prefix = versions.bootstrap_sources.iter().find(|prefix| {
        let is_loaded = is_served && **prefix == "spring.cloud.config";
        !(is_loaded || is_disabled(prefix) || is_disabled(prefix.trim_end_matches(".config")))
    })?;

    let cause = if versions.has_bootstrap_starter {
        STARTER
    } else if is_before_config_data {
        "Spring Boot before 2.4"
    } else {
        SWITCHES.into_iter().find(|name| has_value(name, "true"))?
    };
    let gap = Gap::unresolved_import(cause, &format!("enables {prefix}"));
    (environment.unresolved.is_empty() && !is_disabled("spring.cloud.bootstrap"))
        .then_some(Gap { is_outside: true, ..gap })
}
