//! Finds the properties of a binding that are at a level where Spring Cloud Stream ignores them.

use super::{
    bindings::{Binding, KAFKA, STREAM, role_by_name},
    misplaced::{correct_misplaced_property, kafka_binding_properties},
    property_binder::Binder,
};
use crate::{
    base::rule_id,
    input::{
        client::{Correction, Problem, Receiver},
        document::{ClientKind, Syntax},
        frameworks::config_source::{
            Environment, Property, PropertyDefinition, is_for_other_role, relaxed_name,
        },
    },
};

/// Returns the fields of `ProducerProperties` or `ConsumerProperties`, which all binders share.
fn common_properties(role: ClientKind) -> &'static [&'static str] {
    if role == ClientKind::Producer {
        &[
            "errorchannelenabled",
            "partitioncount",
            "partitionkeyexpression",
            "requiredgroups",
            "usenativeencoding",
        ]
    } else {
        &[
            "backoffinitialinterval",
            "backoffmaxinterval",
            "backoffmultiplier",
            "batchmode",
            "concurrency",
            "defaultretryable",
            "maxattempts",
            "partitioned",
            "usenativedecoding",
        ]
    }
}

/// The name under which Spring reads a property.
pub(super) struct CorrectName<'a> {
    /// The prefix, the binding's name and, for most properties, `consumer` or `producer`.
    pub level: String,
    /// The rest of the name, as it is written.
    pub field: &'a str,
}

impl<'a> CorrectName<'a> {
    /// Interprets `path`, the part of a property's name after the binding. Returns `None` if it is not a known
    /// property for `role`.
    fn of(binding: &str, role: ClientKind, path: &'a str) -> Option<Self> {
        let nested = path.split_once('.').and_then(|(name, rest)| Some((name, role_by_name(name)?, rest)));
        let (binding, role, path) = nested.unwrap_or((binding, role, path));
        let side = if role == ClientKind::Producer { "producer" } else { "consumer" };
        let field = path.strip_prefix(side).and_then(|rest| rest.strip_prefix('.')).unwrap_or(path);
        let name = relaxed_name(field);

        // The binder rejects the first two in a binding's map.
        let is_accepted =
            |key: &str| !matches!(key, "bootstrap.servers" | "group.id") && !is_for_other_role(key, role);
        // `properties` is Spring Boot's name for the map.
        if let Some(key) = field.strip_prefix("properties.").filter(|key| is_accepted(key)) {
            return Some(Self {
                level: format!("{KAFKA}.bindings.{binding}.{side}.configuration"),
                field: key,
            });
        }

        let is_client_setting = field.strip_prefix("configuration.").is_some_and(is_accepted);
        let is_consumer_group = role == ClientKind::Consumer && name == "group";
        let is_producer_option =
            role == ClientKind::Producer && matches!(&*name, "batchtimeout" | "compressiontype" | "sync");
        let level = if name == "destination" || is_consumer_group {
            format!("{STREAM}.bindings.{binding}")
        } else if common_properties(role).contains(&&*name) {
            format!("{STREAM}.bindings.{binding}.{side}")
        } else if is_client_setting || kafka_binding_properties(role).contains(&&*name) || is_producer_option
        {
            format!("{KAFKA}.bindings.{binding}.{side}")
        } else {
            return None;
        };
        Some(Self { level, field })
    }
}

/// Reports the misplaced properties of a binding.
pub(super) fn check_levels(binder: &Binder<'_>, binding: &Binding<'_>) -> Vec<Problem> {
    let Some(name) = &binding.name else { return Vec::new() };
    let environment = binder.environment;
    let mut misplaced = Vec::new();
    for parent in [STREAM, KAFKA, "spring.cloud.stream.kafka.binder"] {
        let prefix = format!("{parent}.bindings.{name}");
        for definition in environment.definitions_under(&prefix) {
            let path = definition.property.name_after(&prefix);
            if let Some(correct) = CorrectName::of(name, binding.role, path)
                && is_ignored(environment, definition, &correct)
                && !(correct.level.starts_with(KAFKA) && may_use_streams_binder(binder))
            {
                misplaced.push((definition, correct));
            }
        }
    }

    let mut problems = group_into_problems(rule_id::BINDING_SETTING_MISPLACED, misplaced);
    // A block that is indented too far belongs to another binding.
    let own_level = format!(".bindings.{name}.");
    let corrections = problems.iter_mut().flat_map(|problem| &mut problem.corrections);
    for correction in corrections.filter(|correction| !correction.key.contains(&own_level)) {
        correction.receiver = Receiver::Other;
    }
    problems
}

/// Reports `bindings` and `kafka` under `default`, which only has the properties of a single binding.
pub(super) fn check_default_block(environment: &Environment) -> Vec<Problem> {
    let mut misplaced = Vec::new();
    for (block, parent) in [("bindings", STREAM), ("kafka", KAFKA)] {
        let prefix = format!("{STREAM}.default.{block}");
        for definition in environment.definitions_under(&prefix) {
            let field = definition.property.name_after(&prefix);
            let level = match (block, field.split_once('.').map(|(first, _)| first)) {
                (_, Some("consumer" | "producer")) | ("bindings", None) => format!("{parent}.default"),
                ("bindings", _) | (_, Some("binder" | "bindings" | "default" | "streams")) => {
                    format!("{STREAM}.{block}")
                }
                _ => continue,
            };

            let correct = CorrectName { level, field };
            if is_ignored(environment, definition, &correct) {
                misplaced.push((definition, correct));
            }
        }
    }
    group_into_problems(rule_id::BINDING_SETTING_MISPLACED, misplaced)
}

/// Creates a problem for each misplaced property. Those of a YAML block that move together are one problem.
pub(super) fn group_into_problems(
    rule: &'static str,
    mut misplaced: Vec<(PropertyDefinition<'_>, CorrectName<'_>)>,
) -> Vec<Problem> {
    misplaced.sort_by_key(|(definition, _)| (definition.rank, definition.property.location.value_span));
    let blocks = misplaced.chunk_by(|(first, first_name), (next, next_name)| {
        first.property.location.entry().document().syntax() == Syntax::Yaml
            && (first.rank, &first_name.level) == (next.rank, &next_name.level)
            && first.property.name.strip_suffix(first_name.field)
                == next.property.name.strip_suffix(next_name.field)
    });

    let problems = blocks.map(|block| {
        let (first, CorrectName { level, field }) = &block[0];
        let keys = block.iter().map(|(definition, _)| definition.property.name.clone()).collect();
        let corrections = block.iter().filter_map(|(definition, name)| {
            Correction::moves(&format!("{}.{}", name.level, name.field), Some(&definition.property.text))
        });
        Problem { keys, ..first.property.problem(rule) }
            .with_corrections(corrections)
            .variant(if block.len() == 1 { "one" } else { "several" })
            .with_arg("meant", format!("{level}.{field}"))
    });
    problems.collect()
}

/// Whether a binding may belong to the Kafka Streams binder, which has a prefix of its own.
fn may_use_streams_binder(binder: &Binder<'_>) -> bool {
    binder.versions.stream_binders.contains("kafka-streams")
        || !binder.environment.definitions_under(&format!("{KAFKA}.streams")).is_empty()
}

/// Whether a property's value does not reach its `correct` name, and no other rule reports that.
fn is_ignored(
    environment: &Environment,
    definition: PropertyDefinition<'_>,
    correct: &CorrectName<'_>,
) -> bool {
    let Property { name, text, location, .. } = definition.property;
    let in_place = environment.get(&format!("{}.{}", correct.level, correct.field));
    in_place.iter().all(|other| other.property.text != *text)
        && !text.trim().is_empty()
        // A variable does not show where a binding's name ends, and a name in brackets may contain dots.
        && environment.levels[definition.rank].source.file.is_some()
        && !["bindings[", "bindings.["].iter().any(|start| location.entry().key.contains(start))
        && correct_misplaced_property(name).is_none()
        && !environment.sources().any(|source| source.contains_any(&[&format!("${{{name}")]))
}
