//! The settings that differ when a service is ported from one client family to another.

use super::impact::{impact_of, impact_rank};
use crate::{
    kafka::{KeyId, Value, key},
    model::effective::Effective,
};

/// The keys whose defaults are significant and have the same meaning in every family. Other keys are compared
/// only if they are set.
const ALWAYS_COMPARED_KEYS: [KeyId; 14] = [
    key::ACKS,
    key::ALLOW_AUTO_CREATE_TOPICS,
    key::CHECK_CRCS,
    key::DELIVERY_TIMEOUT_MS,
    key::ENABLE_AUTO_COMMIT,
    key::ENABLE_IDEMPOTENCE,
    key::ISOLATION_LEVEL,
    key::LINGER_MS,
    key::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION,
    key::MAX_POLL_INTERVAL_MS,
    key::MAX_REQUEST_SIZE,
    key::PARTITIONER_CLASS,
    key::RETRIES,
    key::SESSION_TIMEOUT_MS,
];

/// Returns each differing setting, under its name in `to`, with a description of its impact.
pub(super) fn differences(
    from: &Effective<'_>,
    to: &Effective<'_>,
) -> impl Iterator<Item = (KeyId, &'static str)> {
    let is_compared =
        |key: &KeyId| ALWAYS_COMPARED_KEYS.contains(key) || from.is_set(*key) || to.is_set(*key);
    let mut differing = Vec::new();
    for key in KeyId::all().filter(is_compared) {
        let (Some(before), Some(after)) = (from.setting(key), to.setting(key)) else { continue };
        let values = canonical_value(key, &before.value).zip(canonical_value(key, &after.value));
        if values.is_some_and(|(before, after)| before != after) {
            let because = match key {
                key::PARTITIONER_CLASS => "records with the same key may go to another partition",
                key::ISOLATION_LEVEL => "whether records of open and aborted transactions are read",
                _ => impact_of(key).unwrap_or("the two clients use different values"),
            };
            differing.push((impact_rank(key), after.definition.key, because));
        }
    }

    differing.sort_unstable();
    differing.into_iter().map(|(_, key, because)| (key, because))
}

/// Normalises a value to a spelling that all client families share. Returns `None` if the value is unknown.
fn canonical_value(key: KeyId, value: &Value<'_>) -> Option<String> {
    if *value == Value::Unknown {
        return None;
    }

    let text = value.as_list().map_or_else(|| value.to_string(), |items| items.join(","));
    let lower = text.to_lowercase();
    let canonical = match (key, lower.as_str()) {
        (key::AUTO_OFFSET_RESET, "smallest") => "earliest",
        (key::AUTO_OFFSET_RESET, "largest") => "latest",
        (key::AUTO_OFFSET_RESET, "error") | (key::COMPRESSION_TYPE, "null") => "none",
        (key::RETRIES, "infinity") => "2147483647",
        (key::PARTITIONER_CLASS, name) if name == "null" || name.ends_with(".defaultpartitioner") => {
            "murmur2_random"
        }
        (key::SECURITY_PROTOCOL, protocol) => protocol,
        _ => &text,
    };
    Some(canonical.to_owned())
}
