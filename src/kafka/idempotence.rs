//! The three settings that can rule out a producer's idempotence.
//!
//! `model/effective/idempotence.rs` applies them, and `analysis/rule/native/idempotence.rs` reports them.

use super::{
    KeyId, Value,
    key::{ACKS, MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION as IN_FLIGHT, RETRIES},
};

/// The settings that can rule out idempotence.
pub(crate) const IDEMPOTENCE_CONDITIONS: [KeyId; 3] = [ACKS, RETRIES, IN_FLIGHT];

/// Whether a producer cannot be idempotent with this value of `key`. Returns `None` if the value is unknown.
///
/// `acks` must be `-1`, to which the resolver converts `all`.
pub(crate) fn rules_out_idempotence(key: KeyId, value: &Value<'_>) -> Option<bool> {
    match (key, value) {
        (_, Value::Unknown) => None,
        (ACKS, acks) => Some(acks.as_text() != Some("-1")),
        (RETRIES, retries) => Some(retries.as_number()? == 0),
        (IN_FLIGHT, requests) => Some(requests.as_number()? > 5),
        _ => Some(false),
    }
}
