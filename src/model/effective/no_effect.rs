//! Recognises changed values that have no effect on a particular client.

use super::{Effective, GroupProtocol, ValueOrigin};
use crate::kafka::{KeyId, Value, key};

/// The explanation of why a changed value has no effect on a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NoEffect {
    /// The reason why the change has no effect.
    pub because: &'static str,
    /// Whether the reason applies regardless of application code and broker settings.
    pub is_sure: bool,
}

/// Consumer settings for group membership. The broker controls them instead when it assigns the partitions.
const GROUP_MEMBER_KEYS: [KeyId; 3] =
    [key::SESSION_TIMEOUT_MS, key::HEARTBEAT_INTERVAL_MS, key::PARTITION_ASSIGNMENT_STRATEGY];

/// The features that a client uses, as far as they decide whether its other values matter.
#[derive(Clone, Copy, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub(crate) struct UsedFeatures {
    omits_jmx_reporter: bool,
    is_assigned: bool,
    has_consumer_protocol: bool,
    code_may_set_group_id: bool,
    uses_rebootstrap: bool,
    /// The reason why the keys of each of [`SECURITY_FEATURES`] have no effect.
    unused_security: [Option<NoEffect>; 2],
}

/// The prefix of a feature's keys, its part of the protocol's name, and the reason if the client lacks it.
const SECURITY_FEATURES: [(&str, &str, &str); 2] =
    [("ssl.", "SSL", "the client does not use TLS"), ("sasl.", "SASL", "the client does not use SASL")];

impl UsedFeatures {
    pub(crate) fn of(effective: &Effective<'_>) -> Self {
        Self {
            omits_jmx_reporter: effective.value(key::AUTO_INCLUDE_JMX_REPORTER)
                == Some(&Value::Boolean(false)),
            is_assigned: effective.is_assigned,
            has_consumer_protocol: effective.guarantees.group_protocol == Some(GroupProtocol::Consumer),
            code_may_set_group_id: code_may_set_group_id(effective),
            uses_rebootstrap: uses_rebootstrap(effective),
            unused_security: SECURITY_FEATURES.map(|feature| unused_protocol_reason(feature, effective)),
        }
    }
}

/// Returns the reason why a changed value has no effect on a client, if there is one.
pub(crate) fn no_effect_reason(
    key: KeyId,
    [from, to]: [&UsedFeatures; 2],
    [before, after]: [&Value<'_>; 2],
    origins: [ValueOrigin; 2],
) -> Option<NoEffect> {
    let certain = |because| Some(NoEffect { because, is_sure: true });
    let conditional = |because| Some(NoEffect { because, is_sure: false });

    if are_equivalent(key, before, after) && !(key == key::METRIC_REPORTERS && from.omits_jmx_reporter) {
        return certain("the two values are equivalent");
    }

    let is_member_key = GROUP_MEMBER_KEYS.contains(&key);
    if to.is_assigned && (is_member_key || key == key::MAX_POLL_INTERVAL_MS) {
        return certain("the client assigns its own partitions and joins no group");
    }
    if is_member_key && to.has_consumer_protocol {
        return certain("with group.protocol=consumer the broker controls it");
    }

    let is_computed = origins == [ValueOrigin::Override; 2];
    let is_default = origins == [ValueOrigin::Default; 2];
    match key {
        key::GROUP_ID | key::CLIENT_ID if to.code_may_set_group_id => {
            conditional("it depends on whether code sets group.id")
        }
        key::DELIVERY_TIMEOUT_MS if is_computed => certain("it follows linger.ms"),
        key::METADATA_RECOVERY_REBOOTSTRAP_TRIGGER_MS if !(from.uses_rebootstrap && to.uses_rebootstrap) => {
            certain("it depends on metadata.recovery.strategy")
        }
        // Each member votes for the first assignor in its list that all members support.
        key::PARTITION_ASSIGNMENT_STRATEGY if is_default && have_same_first_item(before, after) => {
            conditional("the group keeps using RangeAssignor")
        }
        key::ENABLE_METRICS_PUSH => conditional("metrics are sent only if the broker requests them"),
        key::METADATA_CLUSTER_CHECK_ENABLE => conditional("only brokers since 4.4.0 use it"),
        _ => {
            to.unused_security
                [SECURITY_FEATURES.iter().position(|(prefix, ..)| key.name().starts_with(prefix))?]
        }
    }
}

/// Returns a no-effect reason if the client does not use one of [`SECURITY_FEATURES`].
fn unused_protocol_reason(
    (prefix, part, because): (&str, &str, &'static str),
    client: &Effective<'_>,
) -> Option<NoEffect> {
    let protocol = client.value(key::SECURITY_PROTOCOL).and_then(Value::as_text)?.to_ascii_uppercase();
    if protocol.contains(part) {
        return None;
    }

    // If a protocol's settings are present without security.protocol, the application sets that in code.
    let is_protocol_known = client.is_complete || client.is_set(key::SECURITY_PROTOCOL);
    let mut explicit = client.settings.iter().filter(|setting| setting.entry().is_some());
    let is_unused =
        is_protocol_known || !explicit.any(|setting| setting.definition.key.name().starts_with(prefix));
    is_unused.then_some(NoEffect { because, is_sure: is_protocol_known })
}

/// Whether a consumer's `group.id` is not set in the file but could be set in code.
fn code_may_set_group_id(effective: &Effective<'_>) -> bool {
    !effective.is_complete && effective.setting(key::GROUP_ID).is_some_and(|group| group.by.is_none())
}

/// Whether the client falls back to `bootstrap.servers` when no known broker is left.
fn uses_rebootstrap(effective: &Effective<'_>) -> bool {
    let strategy = effective.value(key::METADATA_RECOVERY_STRATEGY).and_then(Value::as_text);
    strategy.is_some_and(|strategy| strategy.eq_ignore_ascii_case("rebootstrap"))
}

/// Whether two list settings have the same first item.
fn have_same_first_item(before: &Value<'_>, after: &Value<'_>) -> bool {
    let lists = before.as_list().zip(after.as_list());
    lists
        .and_then(|(before, after)| before.first().zip(after.first()))
        .is_some_and(|(before, after)| before == after)
}

/// Whether two values of `key` result in the same client behaviour.
pub(crate) fn are_equivalent(key: KeyId, from: &Value<'_>, to: &Value<'_>) -> bool {
    const JMX: &str = "org.apache.kafka.common.metrics.JmxReporter";
    let is_none = |value: &Value<'_>| match value {
        Value::Null => true,
        Value::List(list) => list.is_empty(),
        _ => false,
    };
    if is_none(from) && is_none(to) {
        return true;
    }

    let is_jmx = |value: &Value<'_>| value.as_list().is_some_and(|list| list == [JMX]);
    let is_newest = |value: &Value<'_>| matches!(value.as_text(), Some("TLS" | "TLSv1.3"));
    match key {
        // `SSLContext` treats both names the same; `ssl.enabled.protocols` selects the TLS versions.
        key::SSL_PROTOCOL => is_newest(from) && is_newest(to),
        // Up to 3.9.2 the JMX reporter is included implicitly.
        key::METRIC_REPORTERS => (is_none(from) && is_jmx(to)) || (is_jmx(from) && is_none(to)),
        _ => false,
    }
}
