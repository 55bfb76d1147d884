//! How often each mark was met, and where first.

use memchr::memmem;

use super::{
    file_name::FileName,
    mark::{MARKS, Mark},
    marks,
};
use crate::{
    input::document::{Document, Entry},
    kafka::{Client, key},
};

pub(super) struct Tally<'a> {
    document: &'a Document,
    count: [u32; MARKS],
    first: [u32; MARKS],
    prefix: &'a str,
}

impl<'a> Tally<'a> {
    pub(super) fn of(document: &'a Document) -> Self {
        Self::behind("", document)
    }

    /// That of the names behind a prefix, which is no part of them.
    pub(super) fn behind(prefix: &'a str, document: &'a Document) -> Self {
        let mut tally = Self { document, count: [0; MARKS], first: [u32::MAX; MARKS], prefix };
        let named_for = FileName::of(document.file_name()).client();
        for (index, entry) in (0..).zip(document.entries()) {
            let Some(name) = meant(entry).strip_prefix(prefix) else { continue };
            let mut add = |mark: Mark| {
                let at = mark as usize;
                tally.count[at] += 1;
                tally.first[at] = tally.first[at].min(index);
            };
            // Confluent's template for every client has acks=all and session.timeout.ms.
            let is_from_template = named_for == Some(Client::Consumer)
                && (name, entry.value) == ("acks", "all")
                && document.last("session.timeout.ms").is_some();
            marks::of(name, entry.value, |mark| {
                if !(is_from_template && matches!(mark, Mark::Producer)) {
                    add(mark);
                }
            });
            // Files of other roles have these keys too, so they count only together with the file name.
            match (named_for, name) {
                (Some(Client::Producer), "retries") => add(Mark::Producer),
                (Some(Client::Consumer), "session.timeout.ms") => add(Mark::Consumer),
                _ => {}
            }
        }
        tally
    }

    /// What stands before every name that counts.
    pub(super) const fn prefix(&self) -> &'a str {
        self.prefix
    }

    pub(super) fn count(&self, mark: Mark) -> u32 {
        self.count[mark as usize]
    }

    pub(super) fn has(&self, mark: Mark) -> bool {
        self.count(mark) > 0
    }

    pub(super) fn sum(&self, marks: &[Mark]) -> u32 {
        marks.iter().map(|&mark| self.count(mark)).sum()
    }

    /// The first entry that has one of these marks, by order of the marks.
    pub(super) fn first(&self, marks: &[Mark]) -> Option<Entry<'a>> {
        let index = marks.iter().map(|&mark| self.first[mark as usize]).find(|&index| index != u32::MAX)?;
        Some(self.document.entry(index as usize))
    }

    /// How much says, without a prefix, that this client reads the file. A (de)serializer says it
    /// twice.
    pub(super) fn votes(&self, client: Client) -> u32 {
        match client {
            Client::Producer => self.count(Mark::Producer) + 2 * self.count(Mark::Serializer),
            Client::Consumer => {
                self.sum(&[Mark::Consumer, Mark::ShareConsumer]) + 2 * self.count(Mark::Deserializer)
            }
            Client::Admin => self.count(Mark::Admin),
        }
    }

    /// Whether the file gives this client its own keys behind a prefix. A prefix beside plain keys
    /// of the same client is a slip, unless the file has prefixes for another client as well.
    pub(super) fn strips(&self, client: Client) -> bool {
        let prefixes = Client::ALL.into_iter().filter(|&client| self.has(prefixed(client))).count();
        self.has(prefixed(client)) && (prefixes > 1 || self.votes(client) == 0)
    }

    /// Whether the file says anywhere what it is about.
    pub(super) fn speaks_of_kafka(&self) -> bool {
        memmem::find(self.document.source().bytes(), b"kafka").is_some()
    }

    /// Whether the file has a key that only a producer or a consumer reads, or one that can disable idempotence.
    pub(super) fn has_role_key(&self) -> bool {
        self.votes(Client::Producer) + self.votes(Client::Consumer) > 0
            || self.document.last(key::RETRIES.name()).is_some()
    }

    /// Whether no name is the key of a client.
    pub(super) fn is_for_nobody(&self) -> bool {
        self.sum(&[Mark::Telling, Mark::Common]) == 0
    }

    /// Whether anything says that this client reads the file.
    pub(super) fn is_for(&self, client: Client) -> bool {
        self.votes(client) > 0 || self.strips(client)
    }
}

/// The key without what was hardly meant as part of it. In quotes or behind a byte order mark it is not
/// what a client looks for, but it tells what the file was meant to be.
pub(super) fn meant(entry: Entry<'_>) -> &str {
    let key = entry.key;
    if key.ends_with(|c: char| c.is_ascii_alphanumeric())
        && key.starts_with(|c: char| c.is_ascii_alphanumeric())
    {
        return key;
    }
    key.trim_matches(['"', '\'', '\u{feff}', '\u{a0}', '\u{200b}'])
}

/// The mark of a key behind the prefix of a client.
pub(super) fn prefixed(client: Client) -> Mark {
    match client {
        Client::Producer => Mark::ForProducer,
        Client::Consumer => Mark::ForConsumer,
        Client::Admin => Mark::ForAdmin,
    }
}
