//! Tells whether the value of a delivery setting takes a guarantee away, without knowing the client that gets it.

use super::{
    names::{is_listed, squash},
    occurrence::is_usual_value,
};
use crate::{
    base::text::is_key_char,
    input::config_source::audit::weakened_by,
    kafka::{DeliveryGuarantee, KeyId, Value, rules_out_idempotence},
};

/// A value that takes a guarantee away.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct Weakening {
    pub(crate) guarantee: DeliveryGuarantee,
    /// The setting in Kafka's spelling, such as `acks=1`. It has a number or a known word, and so is no secret.
    pub(crate) setting: String,
}

impl Weakening {
    /// Judges the text after `key`. For a placeholder, its default counts.
    pub(crate) fn of(key: &str, text: &str) -> Option<Self> {
        let default =
            text.strip_prefix("${").and_then(|placeholder| placeholder.split('}').next()?.split_once(':'));
        // `${A:-1}` is 1 in a shell, but -1 in Spring.
        let text = default
            .map_or(text, |(_, value)| value.strip_prefix('-').filter(|rest| *rest != "1").unwrap_or(value));
        let of_template = text.strip_prefix("{{").and_then(|action| action.split_once("default "));
        let text = of_template.map_or(text, |(_, value)| value.trim_start_matches(['"', '\'', '\\']));
        let word = text.split(|next| !is_key_char(next)).next()?;
        let (number, word) = (word.parse::<i64>().ok(), squash(word.rsplit('.').next()?));
        let rules_out = |number| {
            KeyId::named(key).and_then(|key| rules_out_idempotence(key, &Value::Number(number))) == Some(true)
        };
        let (guarantee, value) = match (key, number) {
            ("acks", Some(0 | 1)) => (DeliveryGuarantee::AcksAll, &*word),
            ("acks", None) if word == "none" => (DeliveryGuarantee::AcksAll, "0"),
            ("acks", None) if is_listed(&word, "leader one") => (DeliveryGuarantee::AcksAll, "1"),
            ("enable.idempotence", None) if is_listed(&word, "false no off") => {
                (DeliveryGuarantee::Idempotent, "false")
            }
            (_, Some(number)) if key != "acks" && rules_out(number) => {
                (DeliveryGuarantee::Idempotent, &*word)
            }
            ("isolation.level", None) if word == "readuncommitted" => {
                (DeliveryGuarantee::ReadCommitted, "read_uncommitted")
            }
            ("enable.auto.commit", None) if is_listed(&word, "on true yes") => {
                (DeliveryGuarantee::ManualCommit, "true")
            }
            ("processing.guarantee", None) if word == "atleastonce" => {
                (DeliveryGuarantee::Transactional, "at_least_once")
            }
            _ => {
                let guarantee = weakened_by(key, &literal(text)?)?;
                return Some(Self { guarantee, setting: key.into() });
            }
        };
        Some(Self { guarantee, setting: format!("{key}={value}") })
    }
}

/// Returns the literal value that starts a text, in Kafka's spelling. Returns `None` for a placeholder or an expression.
pub(crate) fn literal(text: &str) -> Option<String> {
    let (word, rest) = text.split_at(text.find(|next| !is_key_char(next)).unwrap_or(text.len()));
    let next = rest.trim_start_matches([' ', '"', '\'']);
    let is_expression = rest.starts_with(['$', '{', '(', '[', '%'])
        || ["?", "==", "!=", "+", "*", "|", "if ", "or "].iter().any(|operator| next.starts_with(operator));
    let word =
        if is_usual_value(word) { word.to_ascii_lowercase().replace("read-", "read_") } else { word.into() };
    (!word.is_empty() && !is_expression).then_some(word)
}
