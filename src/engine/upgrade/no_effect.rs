//! Recognises changed values that have no effect on a particular client.

use crate::{
    kafka::{KeyId, Value, key},
    model::effective::{Effective, GroupProtocol, Setting, ValueOrigin},
};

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

/// Returns the reason why a changed setting has no effect on this client, if there is one.
pub(super) fn no_effect_reason(
    from: &Effective<'_>,
    to: &Effective<'_>,
    [before, after]: [&Setting<'_>; 2],
) -> Option<NoEffect> {
    let key = after.definition.key;
    let certain = |because| Some(NoEffect { because, is_sure: true });
    let conditional = |because| Some(NoEffect { because, is_sure: false });

    let no_jmx_before = from.value(key::AUTO_INCLUDE_JMX_REPORTER) == Some(&Value::Boolean(false));
    if are_equivalent(key, &before.value, &after.value) && !(key == key::METRIC_REPORTERS && no_jmx_before) {
        return certain("the two values are equivalent");
    }

    let is_member_key = GROUP_MEMBER_KEYS.contains(&key);
    if to.is_assigned && (is_member_key || key == key::MAX_POLL_INTERVAL_MS) {
        return certain("the client assigns its own partitions and joins no group");
    }
    if is_member_key && to.guarantees.group_protocol == Some(GroupProtocol::Consumer) {
        return certain("with group.protocol=consumer the broker controls it");
    }

    let both_from = |origin| [before, after].iter().all(|setting| setting.origin == origin);
    let is_computed = both_from(ValueOrigin::Override);
    let is_default = both_from(ValueOrigin::Default);
    match key {
        key::GROUP_ID | key::CLIENT_ID if code_may_set_group_id(to) => {
            conditional("it depends on whether code sets group.id")
        }
        key::DELIVERY_TIMEOUT_MS if is_computed => certain("it follows linger.ms"),
        key::METADATA_RECOVERY_REBOOTSTRAP_TRIGGER_MS
            if !(uses_rebootstrap(from) && uses_rebootstrap(to)) =>
        {
            certain("it depends on metadata.recovery.strategy")
        }
        // Each member votes for the first assignor in its list that all members support.
        key::PARTITION_ASSIGNMENT_STRATEGY if is_default && have_same_first_item(before, after) => {
            conditional("the group keeps using RangeAssignor")
        }
        key::ENABLE_METRICS_PUSH => conditional("metrics are sent only if the broker requests them"),
        key::METADATA_CLUSTER_CHECK_ENABLE => conditional("only brokers since 4.4.0 use it"),
        _ => unused_protocol_reason(key, to),
    }
}

/// Returns a no-effect reason if `key` is a TLS or SASL setting and the client does not use that protocol.
fn unused_protocol_reason(key: KeyId, to: &Effective<'_>) -> Option<NoEffect> {
    let protocol = to.value(key::SECURITY_PROTOCOL).and_then(Value::as_text)?.to_ascii_uppercase();
    // If a protocol's settings are present without security.protocol, the application sets that in code.
    let is_protocol_known = to.is_complete || to.is_set(key::SECURITY_PROTOCOL);
    let has_keys_under = |prefix: &str| {
        let mut explicit = to.settings.iter().filter(|setting| setting.entry().is_some());
        explicit.any(|setting| setting.definition.key.name().starts_with(prefix))
    };
    let features =
        [("ssl.", "SSL", "the client does not use TLS"), ("sasl.", "SASL", "the client does not use SASL")];
    let (prefix, _, because) = features
        .into_iter()
        .find(|(prefix, part, _)| key.name().starts_with(prefix) && !protocol.contains(part))?;
    (is_protocol_known || !has_keys_under(prefix)).then_some(NoEffect { because, is_sure: is_protocol_known })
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
fn have_same_first_item(before: &Setting<'_>, after: &Setting<'_>) -> bool {
    let lists = before.value.as_list().zip(after.value.as_list());
    lists
        .and_then(|(before, after)| before.first().zip(after.first()))
        .is_some_and(|(before, after)| before == after)
}

/// Whether two values of `key` result in the same client behaviour.
pub(super) fn are_equivalent(key: KeyId, from: &Value<'_>, to: &Value<'_>) -> bool {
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
