//! Camel's Kafka component: the options under `camel.component.kafka`, in whichever framework hosts it.
//!
//! Start at `clients`, which takes the properties of one `Environment` and returns a `ClientDraft` for each of the
//! component's clients. `options.tsv` has the Kafka key and the default of each option. `endpoints.rs` finds the
//! `kafka:` URIs of routes, whose options are not read.

mod endpoints;

use std::{collections::BTreeMap, sync::LazyLock};

pub(crate) use self::endpoints::find_endpoint_uri;
use crate::{
    base::rule_id,
    input::{
        client::{Correction, LayerSetting, LayerValue, Problem},
        document::{ClientKind, FrameworkDefault, Host},
        frameworks::config_source::{
            ClientDraft, ConfigDialect, Environment, PropertyDefinition, Versions, is_for_other_role,
            known_text, relaxed_name,
        },
    },
};
#[cfg(feature = "tree-sitter")]
pub(crate) use endpoints::has_endpoint_with_delivery_option;

const PREFIX: &str = "camel.component.kafka";
const MAP: &str = "camel.component.kafka.additional-properties";

/// A row of `options.tsv`, which `tests/harness/applications/record.py camel` generates from measurements.
struct CamelOption {
    role: ClientKind,
    /// The option's name, normalised for relaxed binding.
    name: String,
    key: &'static str,
    default: Option<&'static str>,
    /// The substring that the security protocol must contain for the option to reach the client.
    protocol: &'static str,
    /// The first and the last version of Camel known to have this default. `None` means unbounded.
    versions: [Option<[u32; 3]>; 2],
}

static OPTIONS: LazyLock<Vec<CamelOption>> = LazyLock::new(|| {
    // The endpoint adds these, rather than `KafkaConfiguration`.
    let endpoint_rows = [
        "producer\tbrokers\tbootstrap.servers\t-\t-\t-\t-",
        "consumer\tbrokers\tbootstrap.servers\t-\t-\t-\t-",
        "consumer\tgroup-id\tgroup.id\t-\t-\t-\t-",
        "consumer\tgroup-instance-id\tgroup.instance.id\t-\t-\t-\t-",
    ];
    include_str!("options.tsv").lines().skip(1).chain(endpoint_rows).filter_map(parse_row).collect()
});

fn parse_row(line: &'static str) -> Option<CamelOption> {
    let [role, name, key, default, protocol, from, to] = line.split('\t').collect::<Vec<_>>()[..] else {
        return None;
    };
    let numbers = |version: &str| {
        version.split('.').filter_map(|part| part.parse().ok()).collect::<Vec<_>>().try_into().ok()
    };
    Some(CamelOption {
        role: if role == "producer" { ClientKind::Producer } else { ClientKind::Consumer },
        name: relaxed_name(name),
        key,
        default: Some(default).filter(|default| *default != "-"),
        protocol: protocol.trim_matches('-'),
        versions: [from, to].map(numbers),
    })
}

/// Returns an option's default. If it differs between Camel versions, it is unknown unless Camel's version is
/// known. The client release does not imply that version, because the hosting framework chooses the release.
fn default_value(rows: &[&CamelOption], versions: &Versions) -> Option<LayerValue> {
    let version = versions.get("camel-kafka").map(|camel| camel.numbers);
    let applies = |[from, to]: [Option<[u32; 3]>; 2]| {
        version.is_some_and(|version| {
            from.is_none_or(|from| from <= version) && to.is_none_or(|to| version <= to)
        })
    };
    let row = rows.iter().find(|row| rows.len() == 1 || applies(row.versions));
    row.map_or(Some(LayerValue::Unknown), |row| row.default.map(LayerValue::from))
}

/// The configuration of Camel's Kafka component: its options, keyed by normalised name, and its
/// `additional-properties` entries.
#[derive(Default)]
struct Component<'a> {
    options: BTreeMap<String, Vec<PropertyDefinition<'a>>>,
    additional: Vec<(&'a str, PropertyDefinition<'a>)>,
}

/// Builds the component's producer and consumer, each only if a role-specific option is set. Otherwise builds
/// one client for the shared options.
pub(crate) fn clients(environment: &Environment, versions: &Versions) -> Vec<ClientDraft> {
    let definitions = environment.definitions_under(PREFIX);
    let Some(&declared) = definitions.first() else { return Vec::new() };

    // Camel's own main class loads the same files, but binds them itself.
    let is_spring_boot = environment.dialect == ConfigDialect::Spring
        && (versions.get("spring-boot").is_some()
            || ["spring", "camel.springboot"]
                .iter()
                .any(|prefix| !environment.definitions_under(prefix).is_empty()));

    // Separate the component's options from the entries of `additional-properties`.
    let mut component = Component::default();
    let mut problems = Vec::new();
    for definition in definitions {
        let name = definition.property.name_after(PREFIX);
        let name = name.strip_prefix("configuration.").unwrap_or(name);
        match name.split_once(['.', '[']) {
            Some((map, key)) if relaxed_name(map) == "additionalproperties" => {
                let key = key.trim_matches(['[', ']', '"']);
                let entry = definition.property.location.entry();
                if is_spring_boot && key.contains('.') && !entry.key.contains('[') {
                    problems.push(missing_brackets_problem(definition, key));
                } else {
                    component.additional.push((key, definition));
                }
            }
            _ => component.options.entry(relaxed_name(name)).or_default().push(definition),
        }
    }

    let pairs = [(ClientKind::Producer, ClientKind::Consumer), (ClientKind::Consumer, ClientKind::Producer)];
    let mut roles: Vec<ClientKind> = pairs
        .into_iter()
        .filter(|&(role, other)| component.has_role_specific_option(role, other))
        .map(|(role, _)| role)
        .collect();
    if roles.is_empty() {
        roles.push(ClientKind::Clients);
    }

    let client = |role| ClientDraft {
        settings: component.settings(role, environment, versions),
        problems: problems.clone(),
        ..ClientDraft::new(Host::Camel, role, MAP, declared)
    };
    roles.into_iter().map(client).collect()
}

/// Returns the problem for a dotted map key without brackets. Spring Boot binds `a.b=c` in a map of objects
/// as `a={b=c}`, and Camel passes that to the client unchanged.
fn missing_brackets_problem(definition: PropertyDefinition<'_>, key: &str) -> Problem {
    let problem = definition.property.problem(rule_id::KEY_UNKNOWN_TO_SPRING).variant("brackets");
    let correction = Correction::sets(key, Some(&definition.property.text));
    problem.with_arg("part", key).with_arg("meant", format!("{MAP}[{key}]")).with_corrections(correction)
}

impl Component<'_> {
    fn has_role_specific_option(&self, role: ClientKind, other: ClientKind) -> bool {
        let has =
            |role, name: &String| OPTIONS.iter().any(|option| option.role == role && option.name == *name);
        self.options.keys().any(|name| has(role, name) && !has(other, name))
            || self
                .additional
                .iter()
                .any(|(key, _)| is_for_other_role(key, other) && !is_for_other_role(key, role))
    }

    fn settings(
        &self,
        role: ClientKind,
        environment: &Environment,
        versions: &Versions,
    ) -> Vec<LayerSetting> {
        let bind = |definition: PropertyDefinition<'_>, key: &str| {
            let setting = environment.setting(definition, key);
            // References to beans and Camel's own placeholders are resolved at run time.
            let is_reference = known_text(&setting)
                .is_some_and(|text| text.starts_with('#') || text.starts_with("RAW") || text.contains("{{"));
            if is_reference { LayerSetting { value: LayerValue::Unknown, ..setting } } else { setting }
        };
        let option_settings = |name: &str, key: &str| -> Vec<LayerSetting> {
            self.options.get(name).into_iter().flatten().map(|definition| bind(*definition, key)).collect()
        };

        let protocol = option_settings("securityprotocol", "").pop();
        let protocol = protocol.as_ref().map_or(Some("PLAINTEXT"), known_text);
        let is_manual = option_settings("allowmanualcommit", "").last().and_then(known_text) == Some("true")
            || self.options.contains_key("offsetrepository");

        // Select the options that reach this client.
        let table = if role == ClientKind::Consumer { role } else { ClientKind::Producer };
        let mut rows: Vec<&CamelOption> = OPTIONS.iter().filter(|option| option.role == table).collect();
        rows.retain(|option| protocol.is_none_or(|protocol| protocol.contains(option.protocol)));

        // An option has several rows if its default differs between Camel versions.
        let mut settings = Vec::new();
        for rows in rows.chunk_by(|a, b| a.name == b.name) {
            let key = rows[0].key;
            let explicit = option_settings(&rows[0].name, key);
            // Camel leaves out empty options, and `none` does not disable host name verification.
            let is_omitted = |text: &str| {
                if key.starts_with("ssl.endpoint") {
                    matches!(text, "none" | "false")
                } else {
                    text.trim().is_empty()
                }
            };
            if explicit.last().and_then(known_text).is_some_and(is_omitted) {
                continue;
            }

            let default = if is_manual && key == "enable.auto.commit" {
                Some(LayerValue::Unknown)
            } else {
                default_value(rows, versions)
            };
            let gets_default = role != ClientKind::Clients && rows[0].protocol.is_empty();
            if gets_default && let Some(value) = default {
                settings.push(LayerSetting::from_framework(key, value, FrameworkDefault::Camel));
            }
            settings.extend(explicit);
        }

        let additional = self.additional.iter().filter(|(key, _)| !is_for_other_role(key, role));
        settings.extend(additional.map(|&(key, definition)| bind(definition, key)));
        settings
    }
}
