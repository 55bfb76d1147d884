//! Parses channel property names, and identifies the attributes that configure SmallRye's connector itself.

use crate::{input::frameworks::config_source::audit::SMALLRYE, kafka::KeyId};

/// Whether an attribute is for the connector rather than for the client.
pub(super) fn is_for_connector(name: &str) -> bool {
    let is_connector_attribute = is_audited(name) && KeyId::named(name).is_none();
    is_connector_attribute || CONNECTOR_PREFIXES.iter().any(|start| name.starts_with(start))
}

/// Whether a name looks like one of the connector's own, unlike the keys of clients and serializers.
pub(super) fn may_be_attribute(name: &str) -> bool {
    let first = name.split('.').next().unwrap_or(name);
    KeyId::named(name).is_none()
        && (first == name || first.contains('-'))
        && !["connector", "enabled", "concurrency", "dead-letter-queue", "delayed-retry-topic"]
            .contains(&first)
}

fn is_audited(attribute: &str) -> bool {
    ["both", "incoming", "outgoing"].iter().any(|scope| SMALLRYE.has(scope, attribute))
}

/// Splits `orders.group.id` into channel and attribute. A channel with dots is in quotes.
pub(super) fn split_channel(name: &str) -> Option<(&str, &str)> {
    let closing_quote = if let Some(quoted) = name.strip_prefix('"') { quoted.find('"')? + 1 } else { 0 };
    let dot = closing_quote + name[closing_quote..].find('.')?;
    Some((&name[..dot], &name[dot + 1..]))
}

/// Returns the corrected name of a channel property whose prefix is misspelled, such as
/// `ms.messaging.incoming.…`.
pub(crate) fn suggest_channel_property(name: &str) -> Option<String> {
    let (start, channels) = name.split_once(".messaging.")?;
    let is_near = start.len() == 2 && start != "mp" && (start.starts_with('m') || start.ends_with('p'));
    let (direction, rest) = channels.split_once('.')?;
    let (_, key) = rest.split_once('.')?;
    let intended = [("in", "incoming"), ("out", "outgoing")]
        .into_iter()
        .find(|(start, _)| direction.starts_with(start))?
        .1;
    let is_misspelled = if direction == intended { is_near } else { start == "mp" };
    let is_attribute = KeyId::named(key).is_some() || is_audited(key);
    (is_misspelled && is_attribute).then(|| format!("mp.messaging.{intended}.{rest}"))
}

const CONNECTOR_PREFIXES: [&str; 9] = [
    "checkpoint",
    "dead-letter-queue.",
    "delayed-retry-topic.",
    "ordered.",
    "pausable.",
    "pooled-producer.",
    "reply.",
    "share-group.",
    "throttled.",
];
