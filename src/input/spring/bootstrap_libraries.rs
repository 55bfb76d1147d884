//! Finds the outside sources that a dependency alone enables.

use std::path::Path;

use crate::input::{
    assembly::Files,
    config_source::{Environment, Versions},
    document::Gap,
    layout::{Dependencies, module_of},
};

/// The ends of the libraries' names, each with the prefix of the properties that can disable its source.
const SOURCES: [(&str, &str); 8] = [
    ("cloud-config-client", "spring.cloud.config"),
    ("cloud-starter-config", "spring.cloud.config"),
    ("consul-config", "spring.cloud.consul.config"),
    ("kubernetes-client-config", "spring.cloud.kubernetes.config"),
    ("kubernetes-fabric8-config", "spring.cloud.kubernetes.config"),
    ("nacos-config", "spring.cloud.nacos.config"),
    ("vault-config", "spring.cloud.vault"),
    ("zookeeper-config", "spring.cloud.zookeeper.config"),
];

/// Returns the property prefixes of the sources that the module around `directory` loads without any property. Their
/// addresses have defaults, so `spring-cloud-starter-bootstrap` is enough to enable them.
pub(crate) fn bootstrap_sources(directory: &Path, files: &Files) -> Vec<&'static str> {
    let Some(module) = module_of(directory, files) else { return Vec::new() };
    let dependencies = Dependencies::transitive(module, files);
    let has = |library: &str| dependencies.has_library(&[library]);
    // An `-all` starter contains the `-config` one.
    let has_source = |library: &str| has(library) || has(&library.replace("-config", "-all"));
    let found = SOURCES.iter().filter(|(library, _)| has("cloud-starter-bootstrap") && has_source(library));
    found.map(|(_, prefix)| *prefix).collect()
}

/// Returns a gap for the first of those sources that no property disables.
pub(super) fn source_gap(environment: &Environment, versions: &Versions) -> Option<Gap> {
    let is_disabled = |prefix: &str| {
        let switches = environment.get(&format!("{prefix}.enabled"));
        let switch = switches.iter().rfind(|found| environment.is_read_early(found));
        switch.is_some_and(|found| found.property.text.trim().eq_ignore_ascii_case("false"))
    };
    let is_served = environment.levels.iter().any(|level| level.served.is_some());
    let prefix = versions.bootstrap_sources.iter().find(|prefix| {
        !(is_disabled(prefix)
            || is_disabled(prefix.trim_end_matches(".config"))
            || is_served && **prefix == "spring.cloud.config")
    })?;
    let gap = Gap::unresolved_import("spring-cloud-starter-bootstrap", &format!("enables {prefix}"));
    (environment.unresolved.is_empty() && !is_disabled("spring.cloud.bootstrap"))
        .then_some(Gap { is_outside: true, ..gap })
}
