//! Counts the classification marks among a client's entries.

use memchr::memmem;

use super::{
    file_name::FileName,
    mark::{KeyMark, MARK_COUNT},
    marks,
    prefix::shows_client,
};
use crate::{
    input::{
        client::{Client, ClientEntry, Inference},
        frameworks::application::{FileUse, Loading},
    },
    kafka::{ClientType, KeyId, key},
};

/// The number of entries with each mark, and the first such entry.
///
/// Classification compares the counts, and cites the first entry in its reason. With a prefix, only the keys
/// under that prefix are counted.
pub(super) struct Tally<'a> {
    client: &'a Client,
    count: [u32; MARK_COUNT],
    first: [u32; MARK_COUNT],
    prefix: &'a str,
}

impl<'a> Tally<'a> {
    pub(super) fn of(client: &'a Client) -> Self {
        Self::with_prefix("", client)
    }

    /// Counts only the keys that start with `prefix`, after stripping it.
    pub(super) fn with_prefix(prefix: &'a str, configured: &'a Client) -> Self {
        let mut tally =
            Self { client: configured, count: [0; MARK_COUNT], first: [u32::MAX; MARK_COUNT], prefix };
        let named_for = FileName::of(configured.file_name()).client();
        for (index, entry) in (0..).zip(configured.entries()) {
            let Some(name) = intended_key(entry).strip_prefix(prefix) else { continue };
            let mut add = |mark: KeyMark| {
                let at = mark as usize;
                tally.count[at] += 1;
                tally.first[at] = tally.first[at].min(index);
            };
            // Confluent's template for every client has acks=all and session.timeout.ms.
            let is_from_template = named_for == Some(ClientType::Consumer)
                && (name, entry.known_value()) == ("acks", Some("all"))
                && configured.last("session.timeout.ms").is_some();
            marks::for_each_mark(name, entry.marked_value(), |mark| {
                if !(is_from_template && matches!(mark, KeyMark::Producer)) {
                    add(mark);
                }
            });
            // Files of other roles have these keys too, so they count only together with the file name.
            match (named_for, name) {
                (Some(ClientType::Producer), "retries") => add(KeyMark::Producer),
                (Some(ClientType::Consumer), "session.timeout.ms") => add(KeyMark::Consumer),
                _ => {}
            }
        }
        tally
    }

    /// The prefix that was stripped from every counted key.
    pub(super) const fn prefix(&self) -> &'a str {
        self.prefix
    }

    pub(super) fn count(&self, mark: KeyMark) -> u32 {
        self.count[mark as usize]
    }

    pub(super) fn has(&self, mark: KeyMark) -> bool {
        self.count(mark) > 0
    }

    /// Whether the file sets this key under the prefix.
    pub(super) fn has_key(&self, name: &str) -> bool {
        self.client.last(&format!("{}{name}", self.prefix)).is_some()
    }

    /// Counts the keys that only librdkafka has. A user and a password count as one, because applications also build the
    /// Java client's login from them.
    pub(super) fn count_librdkafka_keys(&self) -> u32 {
        let has_login = self.has_key("sasl.username") && self.has_key("sasl.password");
        self.count(KeyMark::Librdkafka).saturating_sub(has_login.into())
    }

    pub(super) fn sum(&self, marks: &[KeyMark]) -> u32 {
        marks.iter().map(|&mark| self.count(mark)).sum()
    }

    /// Returns the first entry with one of `marks`. Earlier marks take priority.
    pub(super) fn first_entry(&self, marks: &[KeyMark]) -> Option<ClientEntry<'a>> {
        let index = marks.iter().map(|&mark| self.first[mark as usize]).find(|&index| index != u32::MAX)?;
        Some(self.client.entry(index as usize))
    }

    /// Scores the evidence from unprefixed keys that `client` reads the file. A serializer or deserializer
    /// counts twice.
    pub(super) fn evidence_score(&self, client: ClientType) -> u32 {
        match client {
            ClientType::Producer => self.count(KeyMark::Producer) + 2 * self.count(KeyMark::Serializer),
            ClientType::Consumer => {
                self.sum(&[KeyMark::Consumer, KeyMark::ShareConsumer]) + 2 * self.count(KeyMark::Deserializer)
            }
            ClientType::Admin => self.count(KeyMark::Admin),
        }
    }

    /// Whether the file configures `client` through prefixed keys. If its unprefixed keys form that
    /// client, the prefix is treated as a mistake, unless another client's prefix is used too, or the
    /// keys are under an application's prefix.
    pub(super) fn uses_prefix_for(&self, client: ClientType) -> bool {
        let prefixes =
            ClientType::ALL.into_iter().filter(|&client| self.has(client_prefix_mark(client))).count();
        let has_bare_client = || {
            FileName::of(self.client.file_name()).client() == Some(client)
                || self.client.entries().any(|entry| shows_client(entry.key))
        };
        self.has(client_prefix_mark(client))
            && (prefixes > 1
                || self.evidence_score(client) == 0
                || self.is_under_prefix()
                || !has_bare_client())
    }

    pub(super) fn is_under_prefix(&self) -> bool {
        !self.prefix.is_empty() || is_section(self.client)
    }

    /// Whether the bare keys are a client, although the file has keys of Spring or Quarkus.
    pub(super) fn is_of_mixed_file(&self) -> bool {
        self.sum(&[KeyMark::Spring, KeyMark::Quarkus]) > 0
            && self.prefix.is_empty()
            && self.client.client_kind().is_none()
            && FileUse::of(self.client, Loading::NotSeen) == FileUse::Both
    }

    /// Whether the word `kafka` appears anywhere in the file.
    pub(super) fn mentions_kafka(&self) -> bool {
        memmem::find(self.client.source().bytes(), b"kafka").is_some()
    }

    /// Whether the file has a key that only a producer or a consumer reads, or one that can disable idempotence.
    pub(super) fn has_role_key(&self) -> bool {
        self.evidence_score(ClientType::Producer) + self.evidence_score(ClientType::Consumer) > 0
            || self.client.last(key::RETRIES.name()).is_some()
    }

    /// Returns the counted keys that a client defines.
    pub(super) fn client_keys(&self) -> impl Iterator<Item = KeyId> {
        self.client.entries().filter_map(|entry| KeyId::named(intended_key(entry).strip_prefix(self.prefix)?))
    }

    /// Whether none of the counted keys is a client key.
    pub(super) fn has_no_client_keys(&self) -> bool {
        self.sum(&[KeyMark::Distinctive, KeyMark::Common]) == 0
    }

    /// Whether there is any evidence that `client` reads the file.
    pub(super) fn has_evidence_for(&self, client: ClientType) -> bool {
        self.evidence_score(client) > 0 || self.uses_prefix_for(client)
    }
}

/// Whether a part has the keys under one prefix of its file.
pub(super) fn is_section(part: &Client) -> bool {
    part.layered().is_some_and(|client| client.inference == Some(Inference::CustomPrefix))
}

/// Returns the key without stray quotes or invisible characters such as a byte order mark. A client would not
/// recognise the original key, but it still shows the file's purpose.
pub(super) fn intended_key(entry: ClientEntry<'_>) -> &str {
    let key = entry.key;
    if key.ends_with(|c: char| c.is_ascii_alphanumeric())
        && key.starts_with(|c: char| c.is_ascii_alphanumeric())
    {
        return key;
    }
    key.trim_matches(['"', '\'', '\u{feff}', '\u{a0}', '\u{200b}'])
}

/// Returns the mark for keys that have the prefix of `client`.
pub(super) fn client_prefix_mark(client: ClientType) -> KeyMark {
    match client {
        ClientType::Producer => KeyMark::ForProducer,
        ClientType::Consumer => KeyMark::ForConsumer,
        ClientType::Admin => KeyMark::ForAdmin,
    }
}
