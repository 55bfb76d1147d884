//! Finds the prefixes that look like a client, but that no client of their file reads.

use super::{
    file_name::FileName,
    prefix::{is_delivery_setting, is_named_as_shared, looks_foreign, prefixed_names, shows_client},
};
use crate::{
    base::{sort::group_by_key, version::Version},
    input::{
        client::{Client, ClientEntry},
        document::{Gap, GapKind},
        search::mentions,
    },
    kafka::{ClientType, KeyId, key},
};

/// The client keys directly under one prefix.
pub(crate) struct PrefixedKeys<'a> {
    prefix: &'a str,
    keys: Vec<(KeyId, ClientEntry<'a>)>,
}

impl<'a> PrefixedKeys<'a> {
    /// Returns the prefixes of a file, in the order of their first lines.
    pub(crate) fn all(file: &'a Client) -> Vec<Self> {
        let groups = group_by_key(prefixed_names(file).map(|(entry, prefix, key)| (prefix, (key, entry))));
        let mut sections: Vec<_> = groups.into_iter().map(|(prefix, keys)| Self { prefix, keys }).collect();
        sections.sort_by_key(|section| section.keys[0].1.index);
        sections
    }

    /// Returns one gap for each role that an unread prefix of `file` suggests.
    pub(crate) fn gaps(
        sections: &[Self],
        file: &Client,
        is_read: impl Fn(ClientEntry<'_>) -> bool,
    ) -> Vec<Gap> {
        let (read, unread): (Vec<_>, Vec<_>) =
            sections.iter().partition(|section| section.keys.iter().any(|(_, entry)| is_read(*entry)));

        // The file's only `group.id` may belong to a consumer that is already read.
        let group_ids = sections.iter().filter(|section| section.has(key::GROUP_ID)).count()
            + usize::from(file.last(key::GROUP_ID.name()).is_some());
        let is_group_of_read_consumer = |section: &Self| {
            let is_bare_consumer = |entry: ClientEntry<'_>| {
                KeyId::named(entry.key).is_some_and(|key| is_only_for(ClientType::Consumer, key))
                    && is_read(entry)
            };
            group_ids == 1
                && (file.entries().any(is_bare_consumer)
                    || read.iter().any(|other| section.may_supply_consumer(other)))
        };
        let has_unread_group =
            |section: &Self| section.has_kafka_group() && !is_group_of_read_consumer(section);

        let gap = |client| {
            let section = unread.iter().find(|section| {
                section.shows_role(client) || (client == ClientType::Consumer && has_unread_group(section))
            })?;
            Some(section.gap(client))
        };
        [ClientType::Producer, ClientType::Consumer].into_iter().filter_map(gap).collect()
    }

    /// Returns a gap for the first address, or bare key of a client, that the declared prefixes leave out.
    pub(crate) fn unlisted(file: &Client, is_read: impl Fn(ClientEntry<'_>) -> bool) -> Option<Gap> {
        let addresses =
            prefixed_names(file).filter(|(.., key)| *key == key::BOOTSTRAP_SERVERS).map(|(entry, ..)| entry);
        let entry = file
            .entries()
            .filter(|entry| shows_client(entry.key))
            .chain(addresses)
            .find(|entry| !is_read(*entry))?;
        let reason =
            format!("{} is under none of the prefixes of its [[properties]] block", entry.key.escape_debug());
        Some(Gap::new(GapKind::UNREAD_PREFIX, "prefixed configuration", reason).at_key(entry))
    }

    fn has(&self, wanted: KeyId) -> bool {
        self.keys.iter().any(|(key, _)| *key == wanted)
    }

    fn shows_role(&self, client: ClientType) -> bool {
        if matches!(self.keys[..], [(key, entry)] if looks_foreign(self.prefix, key, entry)) {
            return false;
        }

        let serdes = match client {
            ClientType::Producer => [key::KEY_SERIALIZER, key::VALUE_SERIALIZER],
            _ => [key::KEY_DESERIALIZER, key::VALUE_DESERIALIZER],
        };
        if serdes.into_iter().all(|key| self.has(key)) {
            return true;
        }

        let is_specific = |key: KeyId| key != key::GROUP_ID && is_only_for(client, key);
        let has_address = self.has(key::BOOTSTRAP_SERVERS);
        let has_group = self.has(key::GROUP_ID) && client == ClientType::Consumer;
        let has_specific_key = || self.keys.iter().any(|(key, _)| is_specific(*key));
        if (has_address && has_group) || ((has_address || has_group) && has_specific_key()) {
            return true;
        }

        let is_named = FileName::of(self.prefix).client() == Some(client);
        let mut client_keys =
            self.keys.iter().filter(|(key, _)| key.definition(client, Version::NEWEST).is_some());
        client_keys.any(|(key, entry)| is_named || is_delivery_setting(*key, *entry, true))
    }

    fn has_kafka_group(&self) -> bool {
        self.has(key::GROUP_ID) && mentions(self.prefix, "kafka")
    }

    /// Whether `other` is a consumer that may get these keys. `kafka.refunds.` has a name of its own, so it does not
    /// supply `kafka.orders.`.
    fn may_supply_consumer(&self, other: &Self) -> bool {
        let is_related = other.prefix.starts_with(self.prefix) || self.prefix.starts_with(other.prefix);
        (is_related || self.prefix == "kafka." || is_named_as_shared(self.prefix))
            && other.keys.iter().any(|(key, _)| is_only_for(ClientType::Consumer, *key))
    }

    fn gap(&self, client: ClientType) -> Gap {
        let reason = format!(
            "the keys under {} may configure another {}, but are not read; declare the prefixes with [[properties]]",
            self.prefix.escape_debug(),
            client.name()
        );
        Gap {
            role: Some(client.into()),
            ..Gap::new(GapKind::UNREAD_PREFIX, "prefixed configuration", reason).at_key(self.keys[0].1)
        }
    }
}

fn is_only_for(client: ClientType, key: KeyId) -> bool {
    ClientType::ALL.into_iter().all(|other| key.is_known_to(other) == (other == client))
}
