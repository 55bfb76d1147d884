//! The ids by which brokers know a client, and its security protocol. A comparison gives a notice if they change.

use crate::{
    base::source::FileSpan,
    input::{client::ClientEntry, document::UNKNOWN},
    kafka::{KeyId, Role, Value, key},
    model::{
        effective::is_placeholder,
        resolve::{ClientConfig, ResolvedClient},
    },
};

const APPLICATION_ID: &str = "application.id";

#[derive(Clone, Debug, Default)]
pub(crate) struct Connection {
    pub(crate) id: Option<BrokerId>,
    /// `None` if it is unknown.
    pub(crate) protocol: Option<SecurityProtocol>,
    pub(crate) protocol_line: Option<FileSpan>,
}

#[derive(Clone, Debug)]
pub(crate) struct BrokerId {
    pub(crate) kind: IdKind,
    /// The id with its placeholders. It may hold a secret.
    pub(crate) text: String,
    /// The same with [`UNKNOWN`] for each placeholder.
    masked: String,
    pub(crate) line: Option<FileSpan>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum IdKind {
    Application,
    Group,
    Transactional,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, strum::EnumString, strum::Display)]
#[strum(serialize_all = "SCREAMING_SNAKE_CASE", ascii_case_insensitive)]
pub(crate) enum SecurityProtocol {
    Plaintext,
    Ssl,
    SaslPlaintext,
    SaslSsl,
}

impl IdKind {
    pub(crate) fn key(self) -> &'static str {
        match self {
            Self::Application => APPLICATION_ID,
            Self::Group => key::GROUP_ID.name(),
            Self::Transactional => key::TRANSACTIONAL_ID.name(),
        }
    }
}

impl Connection {
    pub(super) fn of(config: &ClientConfig<'_>, client: &ResolvedClient<'_>) -> Self {
        let protocol = client.effective.value(key::SECURITY_PROTOCOL).and_then(Value::as_text);
        Self {
            id: BrokerId::of(config, client),
            protocol: protocol.and_then(|name| name.parse().ok()),
            protocol_line: line_of(client.entry(key::SECURITY_PROTOCOL)),
        }
    }

    /// Keeps only what is also true of `other`.
    pub(super) fn merge(&mut self, other: &Self) {
        self.id.take_if(|id| other.id.as_ref().is_none_or(|other| other.masked != id.masked));
        self.protocol.take_if(|protocol| other.protocol != Some(*protocol));
    }
}

impl BrokerId {
    fn of(config: &ClientConfig<'_>, client: &ResolvedClient<'_>) -> Option<Self> {
        // Streams derives the ids of all its clients from its own.
        if config.role == Role::Streams {
            let (text, entry) = config.settings.last_setting(APPLICATION_ID)?;
            return Self::new(IdKind::Application, text, Some(entry));
        }

        let (kind, key): (_, KeyId) = match client.effective.role {
            Role::Producer => (IdKind::Transactional, key::TRANSACTIONAL_ID),
            _ => (IdKind::Group, key::GROUP_ID),
        };
        let entry = client.entry(key);
        let text = match client.effective.value(key)? {
            Value::Unknown => entry?.marked_value(),
            value => value.as_text()?,
        };
        Self::new(kind, text, entry)
    }

    fn new(kind: IdKind, text: &str, entry: Option<ClientEntry<'_>>) -> Option<Self> {
        Some(Self { kind, text: text.trim().into(), masked: mask_placeholders(text)?, line: line_of(entry) })
    }

    /// Whether `other` is sure to be another id. A placeholder may stand for the text that it replaces.
    pub(crate) fn differs_from(&self, other: &Self) -> bool {
        let variables = |id: &Self| id.masked.matches(UNKNOWN).count();
        self.kind == other.kind && self.masked != other.masked && variables(self) == variables(other)
    }
}

fn line_of(entry: Option<ClientEntry<'_>>) -> Option<FileSpan> {
    entry.filter(ClientEntry::has_text).map(|entry| entry.location())
}

/// Replaces each `${…}`, because a renamed variable can keep its value. Returns `None` for an empty id, and for one with
/// another kind of placeholder.
fn mask_placeholders(id: &str) -> Option<String> {
    let mut masked = String::new();
    let mut rest = id.trim();
    while let Some((before, placeholder)) = rest.split_once("${") {
        masked.extend([before, UNKNOWN]);
        rest = placeholder.split_once('}')?.1;
    }
    masked.push_str(rest);
    (!masked.is_empty() && !is_placeholder(&masked.replace(UNKNOWN, "x"))).then_some(masked)
}

impl SecurityProtocol {
    pub(crate) const fn has_tls(self) -> bool {
        matches!(self, Self::Ssl | Self::SaslSsl)
    }

    pub(crate) const fn has_sasl(self) -> bool {
        matches!(self, Self::SaslPlaintext | Self::SaslSsl)
    }
}
