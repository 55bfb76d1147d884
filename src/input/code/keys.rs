//! The delivery-related keys. Every assignment to one of them in source code is either checked or listed as
//! not checked.

use crate::kafka::{DeliveryUse, KeyId};

pub(super) const TRANSACTIONAL_ID: &str = "transactional.id";
pub(super) const BOOTSTRAP_SERVERS: &str = "bootstrap.servers";
pub(super) const CONNECTOR_CLASS: &str = "connector.class";

/// Whether a key affects a delivery guarantee. The key may have a prefix, or be a Python keyword argument or
/// a Go field or option.
pub(crate) fn is_delivery_key(key: &str) -> bool {
    let key = java_spelling(key);
    let mut prefixes = DeliveryUse::Code.keys().filter_map(|delivery_key| key.strip_suffix(delivery_key));
    prefixes.any(|prefix| prefix.is_empty() || is_kafka_prefix(prefix))
}

/// Whether a key of a properties file is one of Kafka's, with or without a prefix.
pub(super) fn is_kafka_key(key: &str) -> bool {
    let prefix_ends = key.match_indices('.').map(|(dot, _)| dot + 1);
    let mut starts = [0].into_iter().chain(prefix_ends.filter(|end| is_kafka_prefix(&key[..*end])));

    starts.any(|start| KeyId::named(&key[start..]).is_some())
}

/// Whether a map's key or a Python keyword is the transactional id.
pub(super) fn is_transactional_id(key: &str) -> bool {
    key.ends_with(TRANSACTIONAL_ID) || key == "transactional_id"
}

/// Whether a key's prefix identifies it as a Kafka setting.
pub(super) fn is_kafka_prefix(prefix: &str) -> bool {
    const ENDS: [&str; 4] = ["producer.", "consumer.", "properties.", "request.required."];
    prefix.ends_with('.') && (prefix.contains("kafka") || ENDS.iter().any(|end| prefix.ends_with(end)))
}

/// Whether `name` is a spelling of `key`, a delivery setting. Accepts the same spellings as
/// [`is_delivery_key`].
pub(super) fn is_spelling_of(name: &str, key: &str) -> bool {
    java_spelling(name).ends_with(key)
}

/// Returns a Go field, a Go option or a Python keyword as the Java client spells it, if Java has that setting.
fn java_spelling(name: &str) -> String {
    let typed =
        if name.starts_with(char::is_uppercase) { KeyId::named_in_any_family(name).next() } else { None };
    typed.map_or(name, |key| key.java_or_self().name()).replace('_', ".")
}
