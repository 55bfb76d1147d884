//! Finds the Kafka settings under `spring` that nothing binds, as in a block with the wrong indentation.
//!
//! Most unbound keys belong to the application, so only a few places and names are reported.

use super::{
    binding_levels::{CorrectName, group_into_problems},
    bindings::{KAFKA, role_by_name},
    boot_properties::{ACK_MODE, PREFIX},
    keys,
    misplaced::{client_key, correct_misplaced_property},
    names::elements,
};
use crate::{
    base::rule_id,
    input::{
        client::Problem,
        document::ClientKind,
        frameworks::config_source::{
            BoundClients, ClientDraft, Environment, Property, is_for_other_role, relaxed_name,
        },
    },
};

/// The settings whose names no other part of Spring uses.
const DISTINCTIVE_KEYS: [&str; 11] = [
    "acks",
    "auto.commit.interval.ms",
    "auto.offset.reset",
    "enable.auto.commit",
    "enable.idempotence",
    "isolation.level",
    "linger.ms",
    "max.in.flight.requests.per.connection",
    "max.poll.interval.ms",
    "max.poll.records",
    "transactional.id",
];

/// The relaxed names of the blocks that lead to a setting of the Kafka binder.
const STREAM_BLOCKS: [&str; 13] = [
    "binder",
    "binders",
    "bindings",
    "configuration",
    "consumer",
    "consumerproperties",
    "default",
    "kafka",
    "producer",
    "producerproperties",
    "properties",
    "streams",
    "transaction",
];

/// A property whose name ends in a Kafka setting.
struct KafkaProperty<'a> {
    /// The elements between `spring` and the setting, as they are written.
    path: Vec<&'a str>,
    /// Kafka's name of the setting.
    key: &'static str,
    /// Spring Boot's name of the setting, if the property uses it.
    boot_name: Option<&'static str>,
    /// Whether the property uses the binder's name for `acks`.
    is_required_acks: bool,
}

/// Reports the stray keys that no other check reports, unless a client has their value anyway.
pub(super) fn check_stray_keys(environment: &Environment, bound: &BoundClients) -> Vec<Problem> {
    let mut stray = Vec::new();
    for definition in environment.definitions_under("spring") {
        let Property { name, text, .. } = definition.property;
        if text.trim().is_empty() || environment.levels[definition.rank].source.file.is_none() {
            continue;
        }
        if relaxed_name(name).strip_prefix("spring.kafka.").and_then(keys::documented_name).is_some() {
            continue;
        }
        let Some(property) = KafkaProperty::parse(name) else { continue };
        let Some(correct) = property.correct_name(environment, &bound.clients) else { continue };

        // Skip a key that another check reports.
        let mut problems = bound.clients.iter().flat_map(|client| &client.problems).chain(&bound.problems);
        if problems.any(|problem| problem.keys.contains(name)) || correct_misplaced_property(name).is_some() {
            continue;
        }

        // Skip a key whose value a client has anyway.
        let value = environment.resolve(text).text().unwrap_or_default();
        let settings = bound.clients.iter().filter_map(|client| client.winning_setting(property.key));
        let mut effective_values = settings.filter_map(|setting| setting.value.text());
        if effective_values.any(|effective| effective.eq_ignore_ascii_case(&value)) {
            continue;
        }

        // A key that a placeholder refers to is read after all.
        let placeholder = relaxed_name(&format!("${{{name}"));
        let is_referenced =
            environment.sources().any(|source| relaxed_name(&source.whole_text()).contains(&placeholder));
        if !is_referenced {
            stray.push((definition, correct));
        }
    }
    group_into_problems(rule_id::KEY_UNKNOWN_TO_SPRING, stray)
}

impl<'a> KafkaProperty<'a> {
    fn parse(name: &'a str) -> Option<Self> {
        /// The most words in the name of a Kafka setting.
        const MAX_WORDS: usize = 8;

        // Try the longest ending of the name first.
        let names = elements(name);
        let first_start = names.len().saturating_sub(MAX_WORDS).max(1);
        (first_start..names.len()).find_map(|start| {
            let written = relaxed_name(&names[start..].join("."));
            let (key, boot_name) = match &*written {
                "ackmode" => (ACK_MODE, Some("ack-mode")),
                "requiredacks" => ("acks", None),
                "transactionidprefix" => ("transactional.id", Some("transaction-id-prefix")),
                _ => (client_key(&names[start..])?.name(), None),
            };
            Some(Self {
                path: names[1..start].to_vec(),
                key,
                boot_name,
                is_required_acks: written == "requiredacks",
            })
        })
    }

    /// Returns the name under which the setting works, or `None` if it is bound or may be the application's own.
    fn correct_name(
        &self,
        environment: &Environment,
        clients: &[ClientDraft],
    ) -> Option<CorrectName<'static>> {
        let path: Vec<String> = self.path.iter().map(|name| relaxed_name(name)).collect();
        let path: Vec<&str> = path.iter().map(String::as_str).collect();
        let is_stray = match &path[..] {
            ["cloud", "stream", rest @ ..] => {
                return self.is_stray_in_stream(rest).then(|| self.stream_name(rest))?;
            }
            // Applications often read their own keys here, which only their code shows.
            ["kafka"] | ["kafka", "consumer" | "producer"] => {
                !environment.is_fragment && self.is_stray_in_boot(path.get(1).copied(), clients)
            }
            ["kafka", "consumer" | "producer", "listener"] => self.boot_name.is_some(),
            ["kafka", "template"] if self.boot_name.is_some() => false,
            ["kafka", "jaas" | "listener" | "retry" | "security" | "ssl" | "template", ..] => {
                self.is_stray_elsewhere(&path)
            }
            ["kafka", ..] => false,
            _ => self.is_stray_elsewhere(&path),
        };
        if !is_stray {
            return None;
        }
        if path.contains(&"binder") || path.contains(&"bindings") {
            self.stream_name(&path)
        } else {
            self.name_in_boot(&path)
        }
    }

    /// Whether the setting is ignored directly in `spring.kafka` or in a client's `block`. The rule's own check
    /// covers serializers, and the client's keys that nothing else sets.
    fn is_stray_in_boot(&self, block: Option<&str>, clients: &[ClientDraft]) -> bool {
        if self.boot_name.is_some() {
            return (block, self.key) != (Some("producer"), "transactional.id");
        }
        if self.key.ends_with("serializer") {
            return false;
        }
        if block.is_some() && block != self.side(block.as_slice()) {
            return true;
        }
        // An unbound property is among the settings under its full name.
        let name = relaxed_name(&format!("spring{}{}", self.path.concat(), self.key)).replace('.', "");
        let mut owners = clients.iter().filter(|client| {
            client.settings.iter().any(|setting| relaxed_name(&setting.key).replace('.', "") == name)
        });
        DISTINCTIVE_KEYS.contains(&self.key) && owners.any(|client| client.is_set_in_file(self.key))
    }

    fn is_stray_elsewhere(&self, path: &[&str]) -> bool {
        if !DISTINCTIVE_KEYS.contains(&self.key) {
            return false;
        }
        let is_in_client = matches!(
            path,
            [.., "consumer" | "producer" | "kafka" | "binder"]
                | [.., "consumer" | "producer" | "kafka" | "binder", _]
        );
        // A database has an isolation level too.
        let is_database =
            matches!(path, ["datasource" | "jdbc" | "jpa" | "jta" | "r2dbc" | "transaction", ..]);
        if self.key == "isolation.level" && is_database && !is_in_client {
            return false;
        }
        // Another library may bind a name such as `kafka2`, and a map may hold the settings of another program.
        let outer = if is_in_client { &path[..path.len() - 1] } else { path };
        !outer.iter().any(|name| {
            *name != "kafka"
                && ["kafka", "spring", "properties", "options", "overrides"]
                    .iter()
                    .any(|word| name.contains(word))
        })
    }

    /// Whether the Kafka binders ignore the setting at `path`, which follows `spring.cloud.stream`.
    fn is_stray_in_stream(&self, path: &[&str]) -> bool {
        if path.first().is_some_and(|first| !STREAM_BLOCKS.contains(first)) {
            return false;
        }
        let (["kafka", "streams", rest @ ..] | ["kafka", rest @ ..]) = path else {
            return !matches!(path, ["binders", _, "environment", ..]) && ends_in_block(path);
        };

        let is_bound = match rest {
            ["binder"] => self.is_required_acks,
            ["binder", "transaction"] => self.boot_name.is_some(),
            [
                "binder",
                "configuration" | "consumerproperties" | "producerproperties" | "kafkaproperties",
                ..,
            ]
            | ["binder", "functions", _, "configuration", ..] => true,
            ["bindings" | "default", ..] | ["binder", "transaction", ..] => {
                rest.windows(2).any(|pair| {
                    matches!(
                        pair,
                        [
                            "consumer" | "producer" | "dlqproducerproperties" | "extension",
                            "configuration" | "topic" | "admin"
                        ]
                    )
                }) && !rest.starts_with(&["bindings", "binder"])
            }
            _ => false,
        };
        !is_bound && ends_in_block(path)
    }

    /// Returns `producer` or `consumer`, if the setting or else its `path` is for only one of them.
    fn side(&self, path: &[&str]) -> Option<&'static str> {
        if is_for_other_role(self.key, ClientKind::Consumer) {
            return Some("producer");
        }
        if is_for_other_role(self.key, ClientKind::Producer) {
            return Some("consumer");
        }
        path.iter()
            .rev()
            .find_map(|name| ["producer", "consumer"].into_iter().find(|side| name.starts_with(side)))
    }

    fn name_in_boot(&self, path: &[&str]) -> Option<CorrectName<'static>> {
        if let Some(field @ "ack-mode") = self.boot_name {
            return Some(CorrectName { level: format!("{PREFIX}.listener"), field });
        }
        let side = self.side(path)?;
        let typed = keys::documented_name(&format!("{side}.{}", self.key.replace('.', "-")));
        Some(match self.boot_name.or_else(|| typed?.rsplit('.').next()) {
            Some(field) => CorrectName { level: format!("{PREFIX}.{side}"), field },
            None => CorrectName { level: format!("{PREFIX}.{side}.properties"), field: self.key },
        })
    }

    fn stream_name(&self, path: &[&str]) -> Option<CorrectName<'static>> {
        let root = if path.contains(&"streams") { format!("{KAFKA}.streams") } else { KAFKA.to_owned() };
        let after_bindings = self.path.iter().skip_while(|name| **name != "bindings").nth(1);
        let binding = after_bindings
            .filter(|name| !path.contains(&"binder") && !STREAM_BLOCKS.contains(name))
            .or_else(|| self.path.iter().find(|name| name.ends_with("-in-0") || name.ends_with("-out-0")));
        let side = self.side(path).or_else(|| {
            Some(if role_by_name(binding?)? == ClientKind::Producer { "producer" } else { "consumer" })
        });
        let (level, field) = match (self.key, binding, side) {
            ("transactional.id", ..) => ("binder.transaction".into(), "transaction-id-prefix"),
            ("bootstrap.servers", ..) => ("binder".into(), "brokers"),
            // Each binding has these two under names of its own.
            ("group.id" | ACK_MODE, ..) => return None,
            (key, ..) if path.contains(&"transaction") => {
                ("binder.transaction.producer.configuration".into(), key)
            }
            (key, Some(name), _) if path.contains(&"dlqproducerproperties") => {
                (format!("bindings.{name}.consumer.dlq-producer-properties.configuration"), key)
            }
            (key, Some(name), Some(side)) => (format!("bindings.{name}.{side}.configuration"), key),
            (key, _, Some(side)) => (format!("binder.{side}-properties"), key),
            (key, _, None) => ("binder.configuration".into(), key),
        };
        Some(CorrectName { level: format!("{root}.{level}"), field })
    }
}

/// Whether a setting follows a known block or a binding's name, and so is not the end of a longer name.
fn ends_in_block(path: &[&str]) -> bool {
    matches!(path, [.., "bindings", _] | [.., "dlqproducerproperties"])
        || path.last().is_none_or(|last| STREAM_BLOCKS.contains(last))
}
