//! Finds the properties that make an application load settings from outside the project, such as from Consul.

use super::{
    environment::{ConfigDialect, Environment, PropertyDefinition},
    layout::is_bootstrap_file,
};

/// The prefixes of Spring's property sources, each with whether it needs a server's address. A source is enabled
/// unless its `enabled` property is false.
const SPRING_SOURCES: [(&str, bool); 13] = [
    ("apollo.bootstrap", false),
    ("aws.paramstore", false),
    ("aws.secretsmanager", false),
    ("spring.cloud.azure.appconfiguration", true),
    ("spring.cloud.azure.keyvault.secret.property-sources", false),
    ("spring.cloud.consul.config", true),
    ("spring.cloud.gcp.config", true),
    ("spring.cloud.kubernetes.config", false),
    ("spring.cloud.kubernetes.secrets", false),
    ("spring.cloud.nacos.config", true),
    ("spring.cloud.polaris.config", true),
    ("spring.cloud.vault", true),
    ("spring.cloud.zookeeper.config", true),
];

/// The properties that enable a source of Quarkus or Micronaut, unless they are false.
const SWITCHES: [&str; 12] = [
    "micronaut.config-client.enabled",
    "quarkus.azure.app.configuration.endpoint",
    "quarkus.config.source.jdbc.enabled",
    "quarkus.consul-config.enabled",
    "quarkus.kubernetes-config.enabled",
    "quarkus.kubernetes-config.secrets.enabled",
    // Quarkus copies the properties under these two prefixes to `mp.messaging`.
    "quarkus.messaging.incoming",
    "quarkus.messaging.outgoing",
    "quarkus.spring-cloud-config.enabled",
    "quarkus.vault.secret-config-kv-path",
    "smallrye.config.locations",
    "smallrye.config.source.file.locations",
];

/// The starts of the switches whose properties may be in the project.
const IN_PROJECT: [&str; 2] = ["quarkus.messaging.", "smallrye.config."];

/// Whether every location in a comma-separated list is certain to be outside the repository: a server such as
/// `vault://`, or an absolute path.
pub(crate) fn are_outside_locations(list: &str) -> bool {
    list.split([',', ';']).map(str::trim).all(|name| {
        let name = name.strip_prefix("optional:").unwrap_or(name);
        match name.split_once(':') {
            Some(("file", path)) => path.starts_with('/'),
            Some((scheme, _)) if !scheme.contains(['$', '/']) => !scheme.starts_with("classpath"),
            _ => name.starts_with('/'),
        }
    })
}

impl Environment {
    /// Records each enabled outside source as an unresolved import, because it may set any property.
    pub(crate) fn with_outside_sources(mut self) -> Self {
        let definitions: Vec<_> = if self.dialect == ConfigDialect::Spring {
            SPRING_SOURCES
                .iter()
                .filter_map(|&(prefix, needs_address)| self.spring_source(prefix, needs_address))
                .collect()
        } else {
            let enabled = SWITCHES.iter().filter(|name| !self.is_false(name));
            enabled.filter_map(|name| self.get(name).pop().or(self.definitions_under(name).pop())).collect()
        };
        let properties: Vec<_> =
            definitions.into_iter().map(|definition| definition.property.clone()).collect();

        for property in &properties {
            let is_outside = IN_PROJECT.iter().all(|start| !property.name.starts_with(start));
            self.record_unread_source(property, "adds properties that are not read", is_outside);
        }
        self
    }

    /// Whether Spring's bootstrap context has a property. It loads its sources before any `application` file.
    pub(crate) fn is_read_early(&self, definition: &PropertyDefinition<'_>) -> bool {
        let file = self.levels[definition.rank].source.file.as_ref();
        file.is_none_or(|file| is_bootstrap_file(file.document.source().file_name()))
    }

    /// Returns the property that shows that the application uses the Spring source with this prefix.
    fn spring_source(&self, prefix: &str, needs_address: bool) -> Option<PropertyDefinition<'_>> {
        // In a bootstrap file, the server's address is enough, because its source is enabled by default.
        let server = prefix.strip_suffix(".config").unwrap_or(prefix);
        let is_in_bootstrap_file = |definition: &PropertyDefinition<'_>| {
            self.levels[definition.rank].source.file.is_some() && self.is_read_early(definition)
        };
        let early = self.definitions_under(server).into_iter().filter(is_in_bootstrap_file);

        // Without a bootstrap file, an address comes too late for anything but an import.
        let has_bootstrap_file = self.sources().any(|file| is_bootstrap_file(file.file_name()));
        let under_prefix =
            if has_bootstrap_file || !needs_address { self.definitions_under(prefix) } else { Vec::new() };
        let shown = early.chain(under_prefix).find(|definition| {
            let name = &definition.property.name;
            !name.contains(".discovery.") && !name.contains(".import-check.") && !self.is_false(name)
        })?;

        let is_disabled = [server, prefix].iter().any(|prefix| {
            let mut switches = self.get(&format!("{prefix}.enabled"));
            switches.retain(|switch| self.is_read_early(switch) || !self.is_read_early(&shown));
            switches.last().is_some_and(|switch| switch.property.text.trim().eq_ignore_ascii_case("false"))
        });

        // An import such as `nacos:orders.yml` has its own gap.
        let scheme = format!("{}:", server.rsplit('.').next().unwrap_or_default());
        let is_imported =
            self.get("spring.config.import").iter().any(|import| import.property.text.contains(&scheme));
        (!is_disabled && !is_imported).then_some(shown)
    }

    /// Whether a property is literally false. A placeholder lets a deployment enable the source.
    fn is_false(&self, name: &str) -> bool {
        self.get(name)
            .last()
            .is_some_and(|definition| definition.property.text.trim().eq_ignore_ascii_case("false"))
    }
}
