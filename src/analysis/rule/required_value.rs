//! Compares a client's values with the required ones, by their meaning in the client's library.

use std::fmt;

use super::accepted::OFFSET_RESET_ALIASES;
use crate::{
    base::{text::join_or, version::Family},
    kafka::{KeyId, Value, family::keys::sarama, key},
    model::{
        effective::Effective,
        resolve::{ClientConfig, GuaranteeStatus, ResolvedClient},
    },
};

/// The only setting of Kafka Streams itself that can be required.
pub(crate) const PROCESSING_GUARANTEE: &str = "processing.guarantee";
/// The values of `processing.guarantee`, the default first.
pub(crate) const PROCESSING_MODES: [&str; 4] =
    ["at_least_once", "exactly_once", "exactly_once_beta", "exactly_once_v2"];

/// The values that a setting may have.
#[derive(Clone, Debug)]
pub(crate) enum ValueConstraint {
    OneOf(Vec<String>),
    Range { min: Option<i64>, max: Option<i64> },
}

impl ValueConstraint {
    pub(crate) fn contains(&self, name: &str, text: &str, family: Family) -> bool {
        let text = canonical(name, text);
        let is_unlimited = matches!(
            (name, &*text, family),
            ("acks", "-1", _) | ("delivery.timeout.ms", "0", Family::Librdkafka)
        );
        match self {
            Self::OneOf(values) => values.iter().any(|allowed| canonical(name, allowed) == text),
            Self::Range { max, .. } if is_unlimited => max.is_none_or(|max| max == -1 && name == "acks"),
            #[expect(clippy::cast_precision_loss, reason = "bounds below 2^53 are exact")]
            Self::Range { min, max } => text.parse().is_ok_and(|number: f64| {
                min.is_none_or(|min| min as f64 <= number) && max.is_none_or(|max| number <= max as f64)
            }),
        }
    }

    /// Returns the client's own key that decides the setting `key`, and whether its value is allowed.
    pub(in crate::analysis) fn check(&self, key: KeyId, client: &Effective<'_>) -> (KeyId, Option<bool>) {
        let family = client.version.family();
        let allows = |text: &str| self.contains(key.name(), text, family);
        match (family, key) {
            (Family::Sarama, key::SECURITY_PROTOCOL) => self.check_sarama_protocol(client),
            (Family::Sarama, key::COMPRESSION_TYPE) => {
                let number = client.certain_value(sarama::PRODUCER_COMPRESSION).and_then(Value::as_number);
                let codec =
                    (0..).zip(["none", "gzip", "snappy", "lz4", "zstd"]).find(|(id, _)| Some(*id) == number);
                (sarama::PRODUCER_COMPRESSION, codec.map(|(_, name)| allows(name)))
            }
            _ => (key, client.certain_value(key).map(|value| allows(&value.to_string()))),
        }
    }

    /// Checks the protocol that Sarama's two switches select. An unknown switch matters only if it changes the answer.
    fn check_sarama_protocol(&self, client: &Effective<'_>) -> (KeyId, Option<bool>) {
        const PROTOCOLS: [(bool, bool, &str); 4] = [
            (false, false, "PLAINTEXT"),
            (true, false, "SSL"),
            (false, true, "SASL_PLAINTEXT"),
            (true, true, "SASL_SSL"),
        ];

        let switch = |key| client.certain_value(key).and_then(Value::as_bool);
        let tls = switch(sarama::NET_TLS_ENABLE);
        let answer = |sasl: Option<bool>| {
            let mut answers = PROTOCOLS
                .into_iter()
                .filter(|(has_tls, has_sasl, _)| tls != Some(!has_tls) && sasl != Some(!has_sasl))
                .map(|(.., name)| self.contains("security.protocol", name, Family::Sarama));
            answers.next().filter(|first| answers.all(|other| other == *first))
        };

        let is_decided_by_sasl = tls.is_some() && answer(None).is_none();
        let deciding_key = if is_decided_by_sasl { sarama::NET_SASL_ENABLE } else { sarama::NET_TLS_ENABLE };
        (deciding_key, answer(switch(sarama::NET_SASL_ENABLE)))
    }

    /// Checks `processing.guarantee` of the Streams application that creates `producer`.
    pub(in crate::analysis) fn check_processing(
        &self,
        config: &ClientConfig<'_>,
        producer: &ResolvedClient<'_>,
    ) -> GuaranteeStatus {
        let entry = config.settings.last_setting(PROCESSING_GUARANTEE).map(|(_, entry)| entry);
        let is_open = !producer.effective.open_reasons.is_empty()
            && config
                .client
                .layered()
                .is_none_or(|client| !client.is_open() || client.may_override(PROCESSING_GUARANTEE));
        let (value, state) = if is_open {
            (None, " may be set elsewhere".into())
        } else {
            match entry.map(|entry| entry.marked_value().trim()) {
                Some(value) if PROCESSING_MODES.contains(&value) => (Some(value), format!("={value}")),
                Some(_) => (None, " is invalid or set at run time".into()),
                None => (Some(PROCESSING_MODES[0]), format!(" defaults to {}", PROCESSING_MODES[0])),
            }
        };

        let holds = value.map(|value| self.contains(PROCESSING_GUARANTEE, value, Family::Java));
        let mut status = producer.status_for_key(key::TRANSACTIONAL_ID, holds);
        // Otherwise the reason is a failure to start.
        if status.holds == holds {
            status.entry = entry.map(|entry| entry.index);
            status.set_reason(format!("{PROCESSING_GUARANTEE}{state}"));
        }
        status
    }

    /// Returns the value that a fix should set: the only allowed value, or the bound that `value` violates.
    pub(in crate::analysis) fn nearest_value(&self, value: Option<i64>) -> Option<String> {
        match self {
            Self::OneOf(values) => match values.as_slice() {
                [only] => Some(only.clone()),
                _ => None,
            },
            Self::Range { min, max } => {
                min.filter(|min| value < Some(*min)).or(*max).map(|to| to.to_string())
            }
        }
    }
}

impl fmt::Display for ValueConstraint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::OneOf(values) => f.write_str(&join_or(values)),
            Self::Range { min: Some(min), max: Some(max) } => write!(f, "{min} to {max}"),
            Self::Range { min: Some(min), .. } => write!(f, "at least {min}"),
            Self::Range { max, .. } => write!(f, "at most {}", max.unwrap_or(i64::MAX)),
        }
    }
}

/// Returns the same text for all ways to write one value of the setting `name`.
fn canonical(name: &str, text: &str) -> String {
    let is_case_sensitive =
        matches!(name.rsplit('.').next(), Some("id" | "rack" | "location" | "name" | "url"));

    let element = |text: &str| {
        if is_case_sensitive {
            return text.trim().to_owned();
        }

        let lowercase = text.trim().to_lowercase();
        let meaning = match (name, lowercase.as_str()) {
            ("acks", "all") => "-1",
            ("auto.offset.reset", "error")
            | ("compression.type", "null")
            | ("ssl.endpoint.identification.algorithm", "" | "null") => "none",
            ("auto.offset.reset", text) => {
                OFFSET_RESET_ALIASES.iter().find(|(alias, _)| *alias == text).map_or(text, |(_, name)| name)
            }
            ("partition.assignment.strategy", "cooperative-sticky") => "cooperativesticky",
            ("partition.assignment.strategy", text) => text
                .strip_prefix("org.apache.kafka.clients.consumer.")
                .map_or(text, |class| class.trim_end_matches("assignor")),
            (PROCESSING_GUARANTEE, "exactly_once_beta") => "exactly_once_v2",
            (_, text) => text.strip_suffix(".0").filter(|whole| whole.parse::<i64>().is_ok()).unwrap_or(text),
        };
        meaning.to_owned()
    };

    // A list may be written as the Java client logs it.
    let list = text.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')).unwrap_or(text);
    list.split(',').map(element).collect::<Vec<_>>().join(",")
}
