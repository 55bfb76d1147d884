//! Determines which entries of a file each client receives.

use super::{clients::consumer_role, file_name::FileName, kind::Kind, tally::Tally};
use crate::{
    input::client::{Client, ClientEntry},
    kafka::{ClientType, KeyId, Role},
};

/// The entries of a file that one client receives.
///
/// A shared file configures several clients, so each gets a view that strips its own prefix and omits the
/// other clients' keys. A view stores only indices, and is valid only for the client that it was built
/// from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct View {
    /// The role of the client, framework or server.
    pub role: Role,
    /// The entries in file order, so that the last duplicate wins. Entries with the client's prefix come last
    /// because they override unprefixed ones.
    pub seen: Vec<VisibleEntry>,
}

/// An entry that a client receives, with the length of the prefix to strip from its key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VisibleEntry {
    /// The entry's index in [`Client::entries`].
    pub entry: usize,
    /// The length in bytes of the key prefix that is stripped before the client receives it.
    pub prefix: usize,
}

impl View {
    /// Returns each entry with the key that the client receives, without its prefix.
    pub fn settings<'a>(&'a self, client: &'a Client) -> impl Iterator<Item = (&'a str, ClientEntry<'a>)> {
        self.seen.iter().map(|seen| {
            let entry = client.entry(seen.entry);
            (&entry.key[seen.prefix..], entry)
        })
    }
}

pub(super) fn build_views(configured: &Client, tally: &Tally<'_>, kind: Kind) -> Vec<View> {
    match kind {
        Kind::Client => ClientType::ALL
            .into_iter()
            .map(|client| client_view(configured, tally, client.into(), true))
            .collect(),
        Kind::Role(Role::Shared) => {
            let consumer = consumer_role(tally, &FileName::of(configured.file_name()));
            let roles = [
                (ClientType::Producer, Role::Producer),
                (ClientType::Consumer, consumer),
                (ClientType::Admin, Role::Admin),
            ];
            let present: Vec<_> =
                roles.into_iter().filter(|&(client, _)| tally.has_evidence_for(client)).collect();
            // If the file was declared shared but has no role-specific keys, assume a producer and a
            // consumer.
            let present = if present.is_empty() || (present.len() < 2 && configured.declared().is_some()) {
                &roles[..2]
            } else {
                &present[..]
            };
            present.iter().map(|&(_, role)| client_view(configured, tally, role, true)).collect()
        }
        Kind::Role(role) if role.client().is_some() => vec![client_view(configured, tally, role, false)],
        Kind::Role(role) => vec![View { role, seen: all_entries(configured, tally) }],
        Kind::Dialect(_) | Kind::NotKafka => Vec::new(),
    }
}

/// Returns every entry under the application-defined prefix, with that prefix stripped.
fn all_entries(client: &Client, tally: &Tally<'_>) -> Vec<VisibleEntry> {
    let seen = |entry: ClientEntry<'_>| VisibleEntry { entry: entry.index, prefix: tally.prefix().len() };
    client.entries().filter(|entry| entry.key.starts_with(tally.prefix())).map(seen).collect()
}

/// Selects the entries that one client receives. Other clients' keys are omitted if the file is shared, and
/// otherwise kept as stray keys.
pub(super) fn client_view(configured: &Client, tally: &Tally<'_>, role: Role, shared: bool) -> View {
    let Some(client) = role.client() else { return View { role, seen: Vec::new() } };

    // A framework that reads the file passes each key on with its prefix.
    let stripped: Vec<_> = ClientType::ALL
        .into_iter()
        .filter(|&owner| configured.client_kind().is_none() && tally.uses_prefix_for(owner))
        .map(|owner| (owner, owner.prefix()))
        .collect();

    let entries = all_entries(configured, tally);
    if !shared && stripped.is_empty() {
        return View { role, seen: entries };
    }

    let mut seen = Vec::with_capacity(entries.len());
    let mut prefixed = Vec::new();
    for VisibleEntry { entry, prefix: before } in entries {
        let name = &configured.entry(entry).key[before..];
        match stripped.iter().find(|(_, prefix)| name.starts_with(prefix)) {
            Some(&(owner, prefix)) if owner == client => {
                prefixed.push(VisibleEntry { entry, prefix: before + prefix.len() });
            }
            Some(_) => {}
            None if shared && belongs_to_other_client(name, client) => {}
            None => seen.push(VisibleEntry { entry, prefix: before }),
        }
    }
    seen.append(&mut prefixed);
    View { role, seen }
}

/// Whether the key is defined for other clients but not for this one.
pub(super) fn belongs_to_other_client(key: &str, client: ClientType) -> bool {
    KeyId::named(key).is_some_and(|id| !id.is_known_to(client))
}
