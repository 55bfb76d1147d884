//! Tells whether the value of a delivery setting takes a guarantee away, without knowing the client that gets it.

use super::names::{is_listed, squash};
use crate::{base::text::is_key_char, kafka::DeliveryGuarantee};

/// A value that takes a guarantee away.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct Weakening {
    pub(crate) guarantee: DeliveryGuarantee,
    /// The setting in Kafka's spelling, such as `acks=1`. It has a number or a known word, and so is no secret.
    pub(crate) setting: String,
}

impl Weakening {
    /// Judges the text after `key`. For a placeholder, its default counts.
    pub(super) fn of(key: &str, text: &str) -> Option<Self> {
        let default =
            text.strip_prefix("${").and_then(|placeholder| placeholder.split('}').next()?.split_once(':'));
        // `${A:-1}` is 1 in a shell, but -1 in Spring.
        let text = default
            .map_or(text, |(_, value)| value.strip_prefix('-').filter(|rest| *rest != "1").unwrap_or(value));
        let word = text.split(|next| !is_key_char(next)).next()?;
        let (number, word) = (word.parse::<i64>().ok(), squash(word.rsplit('.').next()?));
        let (guarantee, value) = match (key, number) {
            ("acks", Some(0 | 1)) => (DeliveryGuarantee::AcksAll, &*word),
            ("acks", None) if word == "none" => (DeliveryGuarantee::AcksAll, "0"),
            ("acks", None) if is_listed(&word, "leader one") => (DeliveryGuarantee::AcksAll, "1"),
            ("enable.idempotence", None) if is_listed(&word, "false no off") => {
                (DeliveryGuarantee::Idempotent, "false")
            }
            ("retries", Some(0)) | ("max.in.flight.requests.per.connection", Some(6..)) => {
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
            _ => return None,
        };
        Some(Self { guarantee, setting: format!("{key}={value}") })
    }
}
