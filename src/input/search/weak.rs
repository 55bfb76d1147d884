//! Tells whether the value of a delivery setting gives a guarantee or takes it away, without knowing the client that gets it.

use super::{
    names::{is_listed, squash},
    occurrence::is_usual_value,
};
use crate::{
    base::text::is_key_char,
    input::frameworks::config_source::audit::weakened_by,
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
        let text = without_placeholder(text);
        let (number, word) = number_and_word(text)?;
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

/// Returns the guarantee that the text after `key` is written to give, and that value in Kafka's spelling.
pub(crate) fn strong_value(key: &str, text: &str) -> Option<(DeliveryGuarantee, &'static str)> {
    if key == "transactional.id" {
        return Some((DeliveryGuarantee::Transactional, "transactional.id"));
    }

    let (number, word) = number_and_word(without_placeholder(text))?;
    Some(match key {
        "acks" if number == Some(-1) || word.ends_with("all") => (DeliveryGuarantee::AcksAll, "acks=all"),
        "enable.idempotence" if is_listed(&word, "on true yes") => {
            (DeliveryGuarantee::Idempotent, "enable.idempotence=true")
        }
        "isolation.level" if word == "readcommitted" => {
            (DeliveryGuarantee::ReadCommitted, "isolation.level=read_committed")
        }
        "enable.auto.commit" if is_listed(&word, "false no off") => {
            (DeliveryGuarantee::ManualCommit, "enable.auto.commit=false")
        }
        "processing.guarantee" if word.starts_with("exactlyonce") => {
            (DeliveryGuarantee::Transactional, "exactly-once processing")
        }
        _ => return None,
    })
}

/// Returns the number that starts a text. For a placeholder, its default counts.
#[cfg(feature = "system")]
pub(crate) fn written_number(text: &str) -> Option<i64> {
    number_and_word(without_placeholder(text))?.0
}

/// Skips to the default of the placeholder or template action that starts a text, if it has one.
fn without_placeholder(text: &str) -> &str {
    let default =
        text.strip_prefix("${").and_then(|placeholder| placeholder.split('}').next()?.split_once(':'));
    // `${A:-1}` is 1 in a shell, but -1 in Spring.
    let text = default
        .map_or(text, |(_, value)| value.strip_prefix('-').filter(|rest| *rest != "1").unwrap_or(value));
    let of_template = text.strip_prefix("{{").and_then(|action| action.split_once("default "));
    of_template.map_or(text, |(_, value)| value.trim_start_matches(['"', '\'', '\\']))
}

/// Returns the first word of a text as a number, and the last part of that word without separators.
fn number_and_word(text: &str) -> Option<(Option<i64>, String)> {
    let word = text.split(|next| !is_key_char(next)).next()?;
    Some((word.parse().ok(), squash(word.rsplit('.').next()?)))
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
