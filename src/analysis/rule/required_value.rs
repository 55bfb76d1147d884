//! Compares a client's values with the required ones, by their meaning in the client's library.

use std::fmt;

use regex::{Regex, RegexBuilder};

use super::accepted::OFFSET_RESET_ALIASES;
use crate::{
    base::{text::join_or, version::Family},
    kafka::{KeyId, Role, Value, family::keys::sarama, java_trim, key, redacted},
    model::{
        effective::{Effective, is_placeholder},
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
    Range {
        min: Option<i64>,
        max: Option<i64>,
    },
    /// A regular expression as it is written, and compiled for whole values.
    Pattern(String, Regex),
}

impl ValueConstraint {
    /// Compiles a pattern for the setting `name`. It ignores case where a list of values does.
    pub(crate) fn pattern(name: &str, pattern: &str) -> Result<Self, regex::Error> {
        // Inside the group, a stray parenthesis would be valid and would undo the anchors.
        Regex::new(pattern)?;
        let whole = RegexBuilder::new(&format!("^(?:{pattern})$"))
            .case_insensitive(!is_case_sensitive(name))
            .build()?;
        Ok(Self::Pattern(pattern.into(), whole))
    }

    pub(crate) fn contains(&self, name: &str, written: &str, family: Family) -> bool {
        let text = canonical(name, written);
        let is_unlimited = matches!(
            (name, &*text, family),
            ("acks", "-1", _) | ("delivery.timeout.ms", "0", Family::Librdkafka)
        );
        match self {
            Self::Pattern(_, whole) => {
                whole.is_match(written) || (name == "acks" && is_unlimited && whole.is_match("all"))
            }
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
            _ => {
                // An id that the client generates follows no team's convention, whatever it looks like.
                let is_generated =
                    key == key::CLIENT_ID && client.setting(key).is_some_and(|id| id.by.is_none());
                let is_allowed = |value: &Value<'_>| match (self, value) {
                    (Self::Pattern(..), _) if is_generated || *value == Value::Null => false,
                    (Self::Pattern(..), Value::List(items)) => allows(&items.join(",")),
                    _ => allows(&value.to_string()),
                };
                (key, client.certain_value(key).map(is_allowed))
            }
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
        let (value, state) = if may_be_set_elsewhere(PROCESSING_GUARANTEE, config, producer) {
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

    /// Checks a setting as it is written, such as one of a serializer. No default counts, so it has to be set.
    pub(in crate::analysis) fn check_written(
        &self,
        name: &str,
        config: &ClientConfig<'_>,
        client: &ResolvedClient<'_>,
    ) -> GuaranteeStatus {
        let family = client.effective.version.family();
        let prefixed = format!("{}{name}", config.prefix(client.inner, &[client.effective.version]));
        let for_role = format!("{}.{name}", client.effective.role.name());
        let names = if client.inner.is_some() {
            &[&*prefixed, &*for_role, name][..]
        } else {
            &[&*prefixed, name][..]
        };
        let written = names.iter().find_map(|name| config.settings.last_setting(name));
        let written =
            written.filter(|(_, entry)| entry.setting().is_none_or(|setting| setting.problem.is_none()));

        // Other libraries configure their serializers in code, and Connect has converters.
        let has_serializers =
            family == Family::Java && (client.inner.is_none() || config.role == Role::Streams);
        let (holds, state) = match written.map(|(value, _)| java_trim(value)) {
            _ if !has_serializers => (None, " is not read for this kind of client".into()),
            _ if may_be_set_elsewhere(name, config, client) => (None, " may be set elsewhere".into()),
            Some(value) if is_placeholder(value) => (None, " is set at run time".into()),
            Some(value) => (Some(self.contains(name, value, family)), format!("={}", redacted(name, value))),
            None => (Some(false), " is not set".into()),
        };

        let mut status = client.status_for_key(key::CLIENT_ID, holds);
        // Otherwise the reason is a failure to start.
        if status.holds == holds {
            status.entry = written.map(|(_, entry)| entry.index);
            status.set_reason(format!("{name}{state}"));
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
            Self::Pattern(..) => None,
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
            Self::Pattern(pattern, _) => write!(f, "of the form `{pattern}`"),
        }
    }
}

/// Whether settings that were not read may replace `name`, which is not a key of the client itself.
fn may_be_set_elsewhere(name: &str, config: &ClientConfig<'_>, client: &ResolvedClient<'_>) -> bool {
    !client.effective.open_reasons.is_empty()
        && config.client.layered().is_none_or(|client| !client.is_open() || client.may_override(name))
}

fn is_case_sensitive(name: &str) -> bool {
    matches!(name.rsplit('.').next(), Some("id" | "rack" | "location" | "name" | "url"))
}

/// Returns the same text for all ways to write one value of the setting `name`.
fn canonical(name: &str, text: &str) -> String {
    let element = |text: &str| {
        if is_case_sensitive(name) {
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
