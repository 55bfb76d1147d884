//! Parses the fields and options of the Go clients, and implements the checks that they share.
//!
//! A value is the text of a Go constant: a number, `true`, or a string without quotes. A duration is
//! `1500ms`, or a bare number of nanoseconds.

use super::{
    Guarantees, Impact, Reads, Reason,
    placeholder::is_marked_unknown,
    resolution::{Resolution, number_value},
};
use crate::kafka::{Definition, KeyId, Type, Value, family::Trait, key};

const ISOLATION_LEVELS: [(&str, &str); 2] = [("0", "read_uncommitted"), ("1", "read_committed")];

/// Applies each field or option. Those that the release lacks are skipped, because they would not compile.
pub(super) fn apply_settings(config: &mut Resolution<'_>) {
    for setting in &*config.raw_settings.clone() {
        if let Some(definition) = config.definition_of(setting.key) {
            let value = parse(definition, setting.value);
            let is_unknown = value == Value::Unknown;
            config.set(definition.key, value, setting.by, is_unknown);
        }
    }
}

fn parse<'a>(definition: &Definition, text: &'a str) -> Value<'a> {
    if is_marked_unknown(text) {
        return Value::Unknown;
    }

    let value = if definition.has_trait(Trait::Duration) {
        match text.strip_suffix("ms") {
            Some(millis) => millis.parse().ok().map(Value::Number),
            None => text.parse().ok().map(|nanos: f64| number_value(nanos / 1e6)),
        }
    } else if definition.key.java_or_self() == key::ISOLATION_LEVEL {
        let level = ISOLATION_LEVELS.iter().find(|(number, _)| *number == text);
        Some(Value::Text(level.map_or(text, |(_, name)| name).into()))
    } else {
        match definition.kind {
            Type::Boolean => text.parse().ok().map(Value::Boolean),
            Type::Int => text.parse().ok().map(Value::Number),
            _ => Some(Value::Text(text.into())),
        }
    };
    value.unwrap_or(Value::Unknown)
}

/// Reports a number below a minimum. `accepted` describes the valid values.
pub(super) fn require_at_least(
    config: &mut Resolution<'_>,
    impact: Impact,
    key: KeyId,
    minimum: f64,
    accepted: &'static [&'static str],
) {
    if config.number(key) < minimum {
        config.report(impact, Reason::BelowMin, &[key]).accepted = accepted;
    }
}

/// Whether a string setting is non-empty. A partly unknown value is non-empty if any of its text is known.
pub(super) fn is_non_empty(config: &Resolution<'_>, key: KeyId) -> Option<bool> {
    match config.value(key) {
        Value::Unknown => {
            let setting = config.raw_settings.iter().rfind(|setting| setting.key == key.name())?;
            (setting.value != crate::input::document::UNKNOWN).then_some(true)
        }
        value => Some(value.as_text().is_some_and(|text| !text.is_empty())),
    }
}

/// Whether the application calls `method`. The value of the `calls` key lists the called methods.
pub(super) fn is_called(config: &Resolution<'_>, calls: KeyId, method: &str) -> bool {
    config.text(calls).is_some_and(|names| names.split(", ").any(|name| name == method))
}

/// Returns the guarantees of a non-transactional producer. Also converts `acks` to a string, which rules and
/// commands expect.
pub(super) fn producer_guarantees(
    config: &mut Resolution<'_>,
    acks: KeyId,
    idempotent: Option<bool>,
    never_retries: Option<bool>,
    one_at_a_time: Option<bool>,
) -> Guarantees {
    let text = config.integer(acks).map(|number| number.to_string());
    if let Some(text) = &text {
        config.set_canonical(acks, Value::Text(text.clone().into()));
    }
    Guarantees::for_producer(idempotent, never_retries, one_at_a_time, text.as_deref())
}

/// Converts an isolation level setting to the consumer's read guarantee.
pub(super) fn read_isolation(config: &Resolution<'_>, level: KeyId) -> Option<Reads> {
    match config.text(level)? {
        "read_committed" => Some(Reads::Committed),
        "read_uncommitted" => Some(Reads::Uncommitted),
        _ => None,
    }
}
