//! Helpers for librdkafka's bindings, shared by the Python and Go front ends.

use super::ir::{Expr, ExprKind, LiteralValue};

/// The key of a nested map whose entries librdkafka's bindings treat as top-level settings.
pub(super) const TOPIC_SETTINGS: &str = "default.topic.config";

/// The prefix that tells a key of that map from the same key at the top level of a Go map.
pub(super) const NESTED_KEY_MARK: &str = "default.topic.config/";

/// The numeric types that confluent-kafka-go rejects: all but `int`.
pub(super) const SIZED_NUMBERS: [&str; 11] =
    ["float32", "float64", "int8", "int16", "int32", "int64", "uint", "uint8", "uint16", "uint32", "uint64"];

/// Lowers an entry of a map literal. Nested topic settings are merged into the enclosing map.
#[cfg_attr(not(any(feature = "python", feature = "go")), expect(dead_code))]
pub(super) fn map_entry(key: Expr, value: Expr) -> Expr {
    if names_topic_settings(&key) {
        return value;
    }
    let at = key.span.cover(value.span);
    ExprKind::Pair(key.into(), value.into()).at(at)
}

/// Like [`map_entry`], but marks the nested keys. A Go map has no order, so neither of two equal keys replaces the other.
#[cfg(feature = "go")]
pub(super) fn go_map_entry(key: Expr, mut value: Expr) -> Expr {
    if names_topic_settings(&key)
        && let ExprKind::Map(entries) = &mut value.kind
    {
        for entry in entries {
            if let ExprKind::Pair(key, _) = &mut entry.kind
                && let ExprKind::Literal(LiteralValue::Text(name)) = &mut key.kind
            {
                *name = format!("{NESTED_KEY_MARK}{name}").into();
            }
        }
    }
    map_entry(key, value)
}

fn names_topic_settings(key: &Expr) -> bool {
    matches!(&key.kind, ExprKind::Literal(LiteralValue::Text(name)) if &**name == TOPIC_SETTINGS)
}
