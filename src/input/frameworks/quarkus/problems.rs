//! Finds properties that look like Kafka settings and that Quarkus ignores or rejects.

use std::collections::{HashMap, HashSet};

use super::{
    attributes::{split_channel, suggest_channel_property},
    channels::Channel,
};
use crate::{
    base::{rule_id, spelling},
    input::{
        client::{Correction, LayerOrigin, LayerSetting, Problem},
        document::ClientKind,
        frameworks::config_source::{Environment, PropertyDefinition, known_text, relaxed_name},
    },
    kafka::KeyId,
};

/// Finds the properties that Quarkus ignores. Returns each definition paired with a setting that records the
/// problem.
pub(super) fn find<'a>(
    environment: &'a Environment,
    channels: &[Channel<'a>],
) -> Vec<(PropertyDefinition<'a>, LayerSetting)> {
    let mut reported = HashSet::new();
    let kafka_channels: HashSet<&str> = channels.iter().map(|channel| channel.name).collect();
    let mut definitions = environment.all_definitions();
    definitions.sort_by_key(|definition| (definition.rank, definition.property.location.value_span));
    let in_names = definitions.into_iter().filter_map(|definition| {
        let name = &definition.property.name;
        let problem = check_property_name(name, &definition.property.text, &kafka_channels)?;
        // Everything below one quoted key is lost for the same reason.
        reported
            .insert(name.rsplit_once('"').map_or(&**name, |(parent, _)| parent))
            .then_some((definition, problem))
    });
    let in_channels = channels.iter().flat_map(|channel| check_channel(environment, channel));

    let setting = |(definition, problem): (PropertyDefinition<'a>, Problem)| {
        let mut setting = environment.setting(definition, "");
        if let (Some("dotted"), LayerOrigin::File(location)) = (problem.variant, &mut setting.origin) {
            let name = &definition.property.name;
            location.raw_key = location.raw_key.replace(&name.replace('"', ""), name);
        }
        (definition, setting.mark_ignored(problem))
    };
    let between = if environment.is_fragment { Vec::new() } else { check_channel_names(channels) };
    in_names.chain(in_channels).chain(between).map(setting).collect()
}

fn check_property_name(name: &str, value: &str, kafka_channels: &HashSet<&str>) -> Option<Problem> {
    let renamed = |variant, intended: String| {
        let correction = Correction::moves(&intended, Some(value));
        ignored_property_problem(variant, intended).with_corrections(correction)
    };
    if let Some(suggestion) = suggest_channel_property(name) {
        return Some(renamed("misspelt", suggestion));
    }
    if let Some(key) =
        name.strip_prefix("quarkus.kafka.").and_then(|key| KeyId::named(&key.replace('-', ".")))
    {
        return Some(renamed("prefix", format!("kafka.{}", key.name())));
    }

    // A quoted key with dots does not reach the client.
    let channel = ["mp.messaging.incoming.", "mp.messaging.outgoing."]
        .iter()
        .find_map(|prefix| split_channel(name.strip_prefix(prefix)?));
    let key = channel.map_or(name, |(_, attribute)| attribute).split('"').nth(1)?;
    let unquoted = name.replace('"', "");
    let is_for_kafka = match channel {
        Some((channel, _)) => kafka_channels.contains(channel.trim_matches('"')),
        // The maps of Dev Services need quotes around a key with a dot, such as the name of a topic.
        None if name.starts_with("quarkus.kafka.devservices.") => false,
        None => ["kafka.", "kafka-streams.", "mp.messaging.", "quarkus.kafka"]
            .iter()
            .any(|prefix| unquoted.starts_with(prefix)),
    };

    let nested = || format!("{}: …{}", key.replace('.', ": {"), "}".repeat(key.matches('.').count()));
    let correction = Correction::moves(&unquoted, Some(value));
    is_for_kafka.then(|| ignored_property_problem("dotted", nested()).with_corrections(correction))
}

fn ignored_property_problem(variant: &'static str, suggestion: String) -> Problem {
    Problem::for_setting(rule_id::SETTING_UNREAD_BY_QUARKUS).variant(variant).with_arg("meant", suggestion)
}

fn check_channel<'a>(
    environment: &Environment,
    channel: &Channel<'a>,
) -> Vec<(PropertyDefinition<'a>, Problem)> {
    const HOST_CHECK: &str = "ssl.endpoint.identification.algorithm";
    let is_ignored = |definition: &PropertyDefinition<'_>| {
        known_text(&environment.setting(*definition, HOST_CHECK)) == Some("")
            && environment.text(&format!("kafka.{HOST_CHECK}")).as_deref() != Some("")
    };
    let empty = channel
        .attribute(HOST_CHECK)
        .filter(is_ignored)
        .map(|definition| (definition, ignored_property_problem("empty", String::new())));

    let bare = if channel.role == ClientKind::Producer { "serializer" } else { "deserializer" };
    let bare = channel.attribute(bare).map(|definition| {
        (definition, ignored_property_problem("misspelt", format!("{}.value.{bare}", channel.prefix)))
    });
    empty.into_iter().chain(bare).collect()
}

fn check_channel_names<'a>(channels: &[Channel<'a>]) -> Vec<(PropertyDefinition<'a>, Problem)> {
    let connected = || channels.iter().filter(|channel| channel.attribute("connector").is_some());
    let incoming: HashSet<&str> = connected()
        .filter(|channel| channel.role == ClientKind::Consumer)
        .map(|channel| channel.name)
        .collect();
    // A connector without settings next to settings without a connector suggests a typo in one name.
    let bare: HashMap<ClientKind, &str> = connected()
        .filter(|channel| channel.definitions.len() == 1)
        .map(|channel| (channel.role, channel.name))
        .collect();

    let check = |channel: &Channel<'a>| {
        let problem = |rule| Problem::for_setting(rule).with_arg("part", channel.name);
        match channel.attribute("connector") {
            Some(connector) => (channel.role == ClientKind::Producer && incoming.contains(channel.name))
                .then(|| (connector, problem(rule_id::CHANNEL_FOR_BOTH_WAYS))),
            None if bare.contains_key(&channel.role) => {
                let first = channel
                    .definitions
                    .iter()
                    .min_by_key(|definition| (definition.rank, definition.property.location.value_span))?;
                let problem =
                    problem(rule_id::CHANNEL_WITHOUT_CONNECTOR).with_arg("meant", bare[&channel.role]);
                Some((*first, problem.with_corrections([Correction::IGNORED_SETTINGS])))
            }
            None => None,
        }
    };
    channels.iter().filter_map(check).collect()
}

/// Reports failure and commit strategies that look like a misspelling of a built-in one. Other names may be
/// application beans.
pub(super) fn unknown_strategies(environment: &Environment, channel: &Channel<'_>) -> Vec<Problem> {
    const STRATEGIES: [(&str, [&str; 4]); 2] = [
        ("failure-strategy", ["fail", "ignore", "dead-letter-queue", "delayed-retry-topic"]),
        ("commit-strategy", ["latest", "ignore", "throttled", "checkpoint"]),
    ];
    if channel.role != ClientKind::Consumer {
        return Vec::new();
    }

    let check = |(attribute, built_in): (&str, [&str; 4])| {
        let definition = channel.attribute(attribute)?;
        let setting = environment.setting(definition, attribute);
        let value =
            relaxed_name(known_text(&setting).filter(|value| !built_in.contains(&&*value.to_lowercase()))?);

        let is_short_form = matches!(&*value, "dlq" | "dlt" | "deadletter" | "deadlettertopic");
        let suggestion = built_in.into_iter().find(|name| {
            (is_short_form && name.starts_with("dead")) || spelling::distance(&relaxed_name(name), &value) < 2
        })?;

        let problem = definition.property.problem(rule_id::CHANNEL_STRATEGY_UNKNOWN);
        let problem = problem
            .with_arg("part", channel.name.escape_debug().to_string())
            .with_arg("other-key", attribute);
        Some(problem.with_arg("meant", suggestion).with_exception("IllegalArgumentException"))
    };
    STRATEGIES.into_iter().filter_map(check).collect()
}
