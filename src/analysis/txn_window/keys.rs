//! The settings that a transaction window depends on.

use super::inputs::{BROKER_MAX_KEY, InputName, SWEEP_KEY};
use crate::kafka::{ClientType, KeyId, key, prefix::PrefixKind};

/// The settings that decide whether a transaction survives a pause, so that a line which overrides one matters.
pub(crate) const PAUSE_KEYS: [KeyId; 6] = [
    key::TRANSACTION_TIMEOUT_MS,
    key::MAX_BLOCK_MS,
    key::DELIVERY_TIMEOUT_MS,
    key::RETRIES,
    key::SESSION_TIMEOUT_MS,
    key::MAX_POLL_INTERVAL_MS,
];

/// A key that affects the window, and the input that it supplies.
pub(crate) type WindowKey = (&'static str, Option<InputName>);

const KEYS: [WindowKey; 12] = [
    ("commit.interval.ms", Some(InputName::CommitInterval)),
    ("exactly.once.source.support", None),
    ("max.poll.interval.ms", Some(InputName::MaxPollInterval)),
    ("offset.flush.interval.ms", Some(InputName::CommitInterval)),
    ("processing.guarantee", None),
    ("transaction.boundary", None),
    ("transaction.boundary.interval.ms", Some(InputName::CommitInterval)),
    ("transaction.timeout.ms", Some(InputName::Timeout)),
    ("transaction.two.phase.commit.enable", None),
    ("transactional.id", None),
    (BROKER_MAX_KEY, Some(InputName::BrokerMax)),
    (SWEEP_KEY, Some(InputName::Sweep)),
];

/// The other keys that decide which timeouts a client accepts.
const LIMITING_KEYS: [&str; 7] = [
    "config.override.policy",
    "delivery.timeout.ms",
    "exactly.once.support",
    "linger.ms",
    "message.timeout.ms",
    "queue.buffering.max.ms",
    "socket.timeout.ms",
];

/// Looks up a window key, ignoring a client prefix.
pub(crate) fn window_key(key: &str) -> Option<&'static WindowKey> {
    let key = java_name(key);
    let is_for_client = |prefix: &str| {
        let mut client_prefixes = PrefixKind::ALL.into_iter().flat_map(PrefixKind::prefixes);
        prefix.is_empty()
            || prefix.ends_with("properties.")
            || client_prefixes.any(|(text, client)| client != ClientType::Admin && prefix.ends_with(text))
    };
    KEYS.iter().find(|(name, _)| key.strip_suffix(name).is_some_and(is_for_client))
}

/// Whether a key of any client library, under any prefix, can change a window or its advice.
pub(crate) fn may_affect_window(key: &str) -> bool {
    let key = java_name(key);
    KEYS.iter().map(|(name, _)| name).chain(&LIMITING_KEYS).any(|name| key.ends_with(name))
}

/// Whether a consumer's key can change the report on a window whose input it is.
pub(crate) fn may_affect_input(key: &str) -> bool {
    const NAMES: [&str; 8] = [
        "auto.offset.reset",
        "bootstrap.servers",
        "connections.max.idle.ms",
        "group.instance.id",
        "group.protocol",
        "heartbeat.interval.ms",
        "max.poll.interval.ms",
        "session.timeout.ms",
    ];
    NAMES.contains(&java_name(key))
}

fn java_name(key: &str) -> &str {
    KeyId::named_in_any_family(key).next().map_or(key, |key| key.java_or_self().name())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_setting_supplies_an_input_only_under_the_prefix_of_a_producer_or_consumer() {
        for (key, input) in [
            ("transaction.timeout.ms", Some(InputName::Timeout)),
            ("producer.transaction.timeout.ms", Some(InputName::Timeout)),
            ("producer.override.transaction.timeout.ms", Some(InputName::Timeout)),
            ("source.producer.transaction.timeout.ms", Some(InputName::Timeout)),
            ("spring.kafka.producer.properties.transaction.timeout.ms", Some(InputName::Timeout)),
            ("main.consumer.max.poll.interval.ms", Some(InputName::MaxPollInterval)),
            ("admin.transaction.timeout.ms", None),
            ("admin.override.transaction.timeout.ms", None),
            ("database.transaction.timeout.ms", None),
            ("auto.commit.interval.ms", None),
        ] {
            assert_eq!(window_key(key).and_then(|(_, supplied)| *supplied), input, "{key}");
        }
    }
}
