//! Camel's Kafka component: the options under `camel.component.kafka`, in whichever framework hosts it.

mod endpoints;

use std::{collections::BTreeMap, sync::LazyLock};

pub(crate) use self::endpoints::find_endpoint_uri;
use crate::{
    input::client::{Problem, Setting, Value},
    input::config_source::{
        ClientDraft, Definition, Dialect, Environment, Versions, is_for_other_role, relaxed, text_of,
    },
    input::document::{Host, Reader},
};
#[cfg(feature = "tree-sitter")]
pub(crate) use endpoints::has_endpoint_with_delivery_option;

const PREFIX: &str = "camel.component.kafka";
const MAP: &str = "camel.component.kafka.additional-properties";

/// A row of `options.tsv`, which `tests/harness/applications/record.py camel` measures.
struct CamelOption {
    role: Reader,
    /// In its relaxed form.
    name: String,
    key: &'static str,
    default: Option<&'static str>,
    /// What the security protocol must contain for the option to reach the client.
    protocol: &'static str,
    /// The first and the last version of Camel known to have this default. `None` is an open end.
    versions: [Option<[u32; 3]>; 2],
}

static OPTIONS: LazyLock<Vec<CamelOption>> = LazyLock::new(|| {
    // The endpoint adds these, rather than `KafkaConfiguration`.
    let of_endpoint = [
        "producer\tbrokers\tbootstrap.servers\t-\t-\t-\t-",
        "consumer\tbrokers\tbootstrap.servers\t-\t-\t-\t-",
        "consumer\tgroup-id\tgroup.id\t-\t-\t-\t-",
        "consumer\tgroup-instance-id\tgroup.instance.id\t-\t-\t-\t-",
    ];
    include_str!("options.tsv").lines().skip(1).chain(of_endpoint).filter_map(parse_row).collect()
});

fn parse_row(line: &'static str) -> Option<CamelOption> {
    let [role, name, key, default, protocol, from, to] = line.split('\t').collect::<Vec<_>>()[..] else {
        return None;
    };
    let numbers = |version: &str| {
        version.split('.').filter_map(|part| part.parse().ok()).collect::<Vec<_>>().try_into().ok()
    };
    Some(CamelOption {
        role: if role == "producer" { Reader::Producer } else { Reader::Consumer },
        name: relaxed(name),
        key,
        default: Some(default).filter(|default| *default != "-"),
        protocol: protocol.trim_matches('-'),
        versions: [from, to].map(numbers),
    })
}

/// The default of an option. One that has changed is unknown without Camel's version, which the client release does
/// not reveal: the hosting framework chooses that.
fn default_value(rows: &[&CamelOption], versions: &Versions) -> Option<Value> {
    let version = versions.of("camel-kafka").map(|camel| camel.numbers);
    let applies = |[from, to]: [Option<[u32; 3]>; 2]| {
        version.is_some_and(|version| {
            from.is_none_or(|from| from <= version) && to.is_none_or(|to| version <= to)
        })
    };
    let row = rows.iter().find(|row| rows.len() == 1 || applies(row.versions));
    row.map_or(Some(Value::Unknown), |row| row.default.map(Value::from))
}

/// The options that are set, by relaxed name, and the entries of `additional-properties`.
#[derive(Default)]
struct Component<'a> {
    options: BTreeMap<String, Vec<Definition<'a>>>,
    additional: Vec<(&'a str, Definition<'a>)>,
}

/// The producer and the consumer, each if it has an option of its own.
pub(crate) fn clients(environment: &Environment, versions: &Versions) -> Vec<ClientDraft> {
    let definitions = environment.under(PREFIX);
    let Some(&declared) = definitions.first() else { return Vec::new() };
    // Camel's own main class loads the same files, but binds them itself.
    let is_spring_boot = environment.dialect == Dialect::Spring
        && (versions.of("spring-boot").is_some()
            || ["spring", "camel.springboot"].iter().any(|prefix| !environment.under(prefix).is_empty()));
    let (mut component, mut problems) = (Component::default(), Vec::new());
    for definition in definitions {
        let name = definition.property.name_after(PREFIX);
        let name = name.strip_prefix("configuration.").unwrap_or(name);
        match name.split_once(['.', '[']) {
            Some((map, key)) if relaxed(map) == "additionalproperties" => {
                let (key, entry) = (key.trim_matches(['[', ']', '"']), definition.property.location.entry());
                if is_spring_boot && key.contains('.') && !entry.key.contains('[') {
                    problems.push(missing_brackets(definition, key));
                } else {
                    component.additional.push((key, definition));
                }
            }
            _ => component.options.entry(relaxed(name)).or_default().push(definition),
        }
    }
    let pairs = [(Reader::Producer, Reader::Consumer), (Reader::Consumer, Reader::Producer)];
    let mut roles: Vec<Reader> = pairs
        .into_iter()
        .filter(|&(role, other)| component.configures_only(role, other))
        .map(|(role, _)| role)
        .collect();
    if roles.is_empty() {
        roles.push(Reader::Clients);
    }
    let client = |role| ClientDraft {
        settings: component.settings(role, environment, versions),
        problems: problems.clone(),
        ..ClientDraft::new(Host::Camel, role, MAP, declared)
    };
    roles.into_iter().map(client).collect()
}

/// Spring Boot binds `a.b=c` in a map of objects as `a={b=c}`, and Camel passes that to the client as it is.
fn missing_brackets(definition: Definition<'_>, key: &str) -> Problem {
    let problem = definition.property.problem("key-unknown-to-spring").variant("brackets");
    problem.with("part", key).with("meant", format!("{MAP}[{key}]"))
}

impl Component<'_> {
    fn configures_only(&self, role: Reader, other: Reader) -> bool {
        let has =
            |role, name: &String| OPTIONS.iter().any(|option| option.role == role && option.name == *name);
        self.options.keys().any(|name| has(role, name) && !has(other, name))
            || self
                .additional
                .iter()
                .any(|(key, _)| is_for_other_role(key, other) && !is_for_other_role(key, role))
    }

    fn settings(&self, role: Reader, environment: &Environment, versions: &Versions) -> Vec<Setting> {
        let bind = |definition: Definition<'_>, key: &str| {
            let setting = environment.setting(definition, key);
            // References to beans and Camel's own placeholders are resolved at run time.
            let is_reference = text_of(&setting)
                .is_some_and(|text| text.starts_with('#') || text.starts_with("RAW") || text.contains("{{"));
            if is_reference { Setting { value: Value::Unknown, ..setting } } else { setting }
        };
        let written = |name: &str, key: &str| -> Vec<Setting> {
            self.options.get(name).into_iter().flatten().map(|found| bind(*found, key)).collect()
        };
        let protocol = written("securityprotocol", "").pop();
        let protocol = protocol.as_ref().map_or(Some("PLAINTEXT"), text_of);
        let is_manual = written("allowmanualcommit", "").last().and_then(text_of) == Some("true")
            || self.options.contains_key("offsetrepository");
        let table = if role == Reader::Consumer { role } else { Reader::Producer };
        let mut settings = Vec::new();
        let mut rows: Vec<&CamelOption> = OPTIONS.iter().filter(|option| option.role == table).collect();
        rows.retain(|option| protocol.is_none_or(|protocol| protocol.contains(option.protocol)));
        for rows in rows.chunk_by(|a, b| a.name == b.name) {
            let (key, own) = (rows[0].key, written(&rows[0].name, rows[0].key));
            // Camel leaves out empty options, and `none` does not disable host name verification.
            let is_omitted = |text: &str| {
                if key.starts_with("ssl.endpoint") {
                    matches!(text, "none" | "false")
                } else {
                    text.trim().is_empty()
                }
            };
            if own.last().and_then(text_of).is_some_and(is_omitted) {
                continue;
            }
            let default = if is_manual && key == "enable.auto.commit" {
                Some(Value::Unknown)
            } else {
                default_value(rows, versions)
            };
            let default = default.filter(|_| role != Reader::Clients && rows[0].protocol.is_empty());
            settings.extend(
                default.map(|value| Setting::framework(key, value, "Camel's default")).into_iter().chain(own),
            );
        }
        let additional = self.additional.iter().filter(|(key, _)| !is_for_other_role(key, role));
        settings.extend(additional.map(|&(key, definition)| bind(definition, key)));
        settings
    }
}
