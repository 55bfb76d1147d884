//! Models the checks of Kafka Connect workers and connectors, from 1.0.0.

use foldhash::{HashSet, HashSetExt};

use super::{
    FrameworkClient, FrameworkConfig,
    config::UNKNOWN_VALUE,
    keys,
    table::{ConditionState, Conditions, Framework},
};
use crate::{
    base::version::{Version, release},
    input::document::FrameworkDefault,
    kafka::{ClientType, Default, KeyId, Role, Type, Value, java_trim},
    model::effective::{Effective, RawSetting, Reason, Refusal, SetBy, is_unknown, resolve},
};

/// Determines which optional features a worker or connector enables.
pub(super) fn evaluate_conditions(
    file: &FrameworkConfig<'_>,
    version: Version,
    complete: bool,
) -> ConditionState {
    let mut state = ConditionState::default();
    if let Some(flow) = &file.flow {
        // `MirrorSourceConfig.offsetSyncsTopicProducerConfig`, 3.0.1.
        let is_at_target = flow.syncs_at_target && version >= release!("3.0.0");
        state.met = if is_at_target { Conditions::SYNCS_AT_TARGET } else { Conditions::SYNCS_AT_SOURCE };
    }
    if file.framework == Framework::SinkConnector {
        if file
            .last_setting("errors.deadletterqueue.topic.name")
            .is_some_and(|name| !java_trim(name.value).is_empty())
        {
            state.met = Conditions::DEAD_LETTERS;
        }
        return state;
    }
    // A distributed worker accepts such a connector only if its tasks write in transactions. A standalone one ignores the key.
    let asked_for = file.last_setting("exactly.once.support").map(|support| java_trim(support.value));
    let may_be_required =
        asked_for.is_some_and(|text| text.eq_ignore_ascii_case("required") || is_unknown(text, complete));
    if file.framework == Framework::SourceConnector && may_be_required {
        state.unknown = Conditions::EXACTLY_ONCE_SOURCE;
        return state;
    }

    let both = Conditions::FENCING.union(Conditions::EXACTLY_ONCE_SOURCE);
    let Some(support) = file.last_setting("exactly.once.source.support") else { return state };
    if keys::find(file.framework.validating_framework(), version, support.key).is_none() {
        return state;
    }
    match java_trim(support.value) {
        text if text.eq_ignore_ascii_case("enabled") => state.met = state.met.union(both),
        text if text.eq_ignore_ascii_case("preparing") => {
            state.met = state.met.union(Conditions::FENCING);
        }
        text if is_unknown(text, complete) => state.unknown = both,
        _ => {}
    }
    state
}

/// Checks that every listed transformation and predicate has a `type`, as `ConnectorConfig` requires.
pub(super) fn check_plugin_types(
    framework: Framework,
    settings: &[RawSetting<'_>],
    version: Version,
) -> Option<Refusal> {
    let last = |name: &str| settings.iter().rfind(|line| line.key == name);
    ["transforms", "predicates"].into_iter().find_map(|list| {
        keys::find(framework, version, list)?;
        let names = last(list)?.value.split(',').map(java_trim).filter(|name| !name.is_empty());
        let mut types = names.map(|name| format!("{list}.{name}.type"));
        let missing = types.find(|name| last(name).is_none())?;
        Some(Refusal { part: Some(missing), ..keys::config_error(Reason::Missing, list) })
    })
}

/// The key prefix for settings of the topics that a connector creates.
const TOPIC_CREATION_PREFIX: &str = "topic.creation.";

/// The numeric settings of a topic creation group, with their maximum values.
const TOPIC_LIMITS: [(&str, i64); 2] =
    [("replication.factor", i16::MAX as i64), ("partitions", i32::MAX as i64)];

/// Checks the replication factor and partition count of each topic creation group (`TopicCreationConfig`,
/// 2.6.0). -1 selects the broker default. Groups that are not listed are ignored.
pub(super) fn check_topic_creation(
    file: &FrameworkConfig<'_>,
    version: Version,
    complete: bool,
) -> Option<Refusal> {
    let groups = keys::find(file.framework, version, "topic.creation.groups")?.name;
    let listed = file.last_setting(groups).map_or("", |setting| setting.value);
    let listed = listed.split(',').map(java_trim).filter(|name| !name.is_empty() && *name != "default");
    let numbers = ["default"].into_iter().chain(listed).flat_map(|group| {
        TOPIC_LIMITS
            .into_iter()
            .map(move |(name, max)| (format!("{TOPIC_CREATION_PREFIX}{group}.{name}"), max))
    });

    for (name, max) in numbers {
        let Some(setting) = file.last_setting(&name).filter(|line| !is_unknown(line.value, complete)) else {
            continue;
        };
        let number = java_trim(setting.value).parse::<i64>().ok();
        if number.is_none_or(|number| number != -1 && !(1..=max).contains(&number)) {
            return Some(Refusal {
                part: Some(name),
                ..keys::config_error(Reason::FrameworkValueRefused, groups)
            });
        }
    }
    None
}

/// Describes the valid values of a numeric `topic.creation.` setting.
pub(super) fn valid_topic_creation_values(name: &str) -> Option<&'static str> {
    let (_, number) = name.strip_prefix(TOPIC_CREATION_PREFIX)?.split_once('.')?;
    let is_known = TOPIC_LIMITS.iter().any(|(suffix, _)| *suffix == number);
    is_known.then_some("a positive integer, or -1 for the broker default")
}

/// Checks that a connector that creates topics configures the default group, which covers topics in no other
/// group (`SourceConnectorConfig.enrich`, 2.6.0).
pub(super) fn check_default_topic_group(file: &FrameworkConfig<'_>, version: Version) -> Option<Refusal> {
    keys::find(file.framework, version, "topic.creation.groups")?;
    let creates_topics = file.settings.iter().any(|line| line.key.starts_with(TOPIC_CREATION_PREFIX));
    if !creates_topics {
        return None;
    }

    let needed = ["topic.creation.default.replication.factor", "topic.creation.default.partitions"];
    let missing = needed.into_iter().find(|name| file.last_setting(name).is_none());
    missing.map(|name| keys::config_error(Reason::Missing, name))
}

/// Rejects a blank storage topic name, as `KafkaConfigBackingStore` and the other backing stores do before
/// creating their clients.
pub(super) fn check_storage_topic_name(file: &FrameworkConfig<'_>, client: &str) -> Option<Refusal> {
    let topics = ["config.storage.topic", "offset.storage.topic", "status.storage.topic"];
    // With exactly-once sources, the leader writes to the config topic with a separate producer.
    let store = if client == "leader-producer" { "config" } else { client.split_once("-topic-")?.0 };
    let name = topics.into_iter().find(|name| name.starts_with(store))?;
    let is_blank = java_trim(file.last_setting(name)?.value).is_empty();
    is_blank.then(|| keys::config_error(Reason::FrameworkValueRefused, name))
}

/// Rejects a negative `rebalance.timeout.ms`. From 2.1.0 the group member uses a `Timer`, which does not
/// accept one.
pub(super) fn check_rebalance_timeout(
    file: &FrameworkConfig<'_>,
    client: &str,
    version: Version,
) -> Option<Refusal> {
    if client != "group-member" || version < release!("2.1.0") {
        return None;
    }

    let name = "rebalance.timeout.ms";
    let setting = file.last_setting(name)?;
    let is_negative = Value::parse(Type::Int, setting.value).ok()?.as_number()? < 0;
    is_negative.then(|| Refusal {
        exception: "IllegalArgumentException",
        ..keys::config_error(Reason::FrameworkValueRefused, name)
    })
}

/// Applies the worker's default `bootstrap.servers` to a client that inherits it, if the file sets none.
pub(super) fn apply_default_address(
    file: &FrameworkConfig<'_>,
    client: &mut FrameworkClient<'_>,
    version: Version,
) {
    for setting in client.settings.iter_mut().filter(|setting| setting.value == UNKNOWN_VALUE) {
        if let Some(value) = default_address(file.framework, version, setting.key) {
            setting.value = value;
        }
    }
}

/// Returns the worker's default for `bootstrap.servers`, which is the local machine up to 4.1.2.
fn default_address(framework: Framework, version: Version, name: &str) -> Option<&'static str> {
    let key = keys::find(framework, version, name).filter(|key| key.name == "bootstrap.servers")?;
    let Default::List([address]) = key.default else { return None };
    Some(address)
}

/// Resolves the worker's group member as a consumer. `WorkerGroupMember` creates the same network client and
/// coordinator, but from the worker's keys and defaults.
pub(super) fn resolve_group_member<'f>(
    framework: Framework,
    version: Version,
    client: &FrameworkClient<'f>,
    complete: bool,
) -> Option<Effective<'f>> {
    let mut names = HashSet::with_capacity(keys::all(framework).len());
    names.extend(keys::in_release(framework, version).map(|key| key.name));
    let is_worker_key = |name: &str| names.contains(name);

    // Where the worker's default differs from the consumer's, pass it as a setting.
    let defaults = keys::in_release(framework, version).filter_map(|key| {
        let value = match key.default {
            Default::List([address]) if complete && key.name == "bootstrap.servers" => address,
            Default::Text(text) => text,
            Default::Number(number) => NUMERIC_DEFAULTS.iter().find(|(default, _)| *default == number)?.1,
            _ => return None,
        };
        let differs =
            KeyId::named(key.name)?.definition(ClientType::Consumer, version)?.default != key.default;
        let by = SetBy::Framework { because: FrameworkDefault::Worker.into(), of: None };
        differs.then_some(RawSetting { key: key.name, value, by })
    });

    // A consumer requires deserializers, which the worker does not have.
    let bytes = "org.apache.kafka.common.serialization.ByteArrayDeserializer";
    let classes = ["key.deserializer", "value.deserializer"];
    let classes = classes.map(|key| RawSetting {
        key,
        value: bytes,
        by: SetBy::Framework { because: "".into(), of: None },
    });

    let explicit = client.settings.iter().filter(|setting| is_worker_key(setting.key)).copied();
    let settings: Vec<RawSetting<'f>> = defaults.chain(explicit).chain(classes).collect();
    let mut effective = resolve(Role::Consumer, version, &settings, complete)?;

    // Only real consumers perform these checks.
    let consumer_only = [Reason::RequestNotAboveSessionAndFetchWait, Reason::GroupIdEmpty];
    effective.refusals.retain(|refusal| !consumer_only.contains(&refusal.reason));
    Some(effective.restrict_to_role(client.role, |key| is_worker_key(key.name())))
}

/// The numeric worker defaults that differ from the consumer's, with their string forms.
const NUMERIC_DEFAULTS: [(i64, &str); 4] =
    [(3_000, "3000"), (10_000, "10000"), (40_000, "40000"), (127_000, "127000")];
