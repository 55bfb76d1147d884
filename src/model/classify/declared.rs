//! Gives the clients of a `[[properties]]` block their roles, and the keys under their prefixes.

use std::{collections::HashSet, sync::Arc};

use super::{
    clients::infer_client,
    decide::infer_kind,
    file_name::FileName,
    kind::Kind,
    prefix::{common_prefix, prefixed_names},
    sections::{renamed, with_dotted_keys},
    tally::Tally,
    view::belongs_to_other_client,
};
use crate::{
    input::client::{
        Client, ClientLayer, LayeredClient, OtherReader, OwnNames, flatten_alone, split_own_name,
    },
    kafka::{KeyId, Role},
};

/// Returns the role that a client's own keys or its name show. They are known to be Kafka's, so one key is enough.
pub(crate) fn role_of_own_lines(client: &Client) -> Option<Role> {
    let mut tally = Tally::of(client);
    if let Some(role) = infer_kind(client, &tally).0.role() {
        return Some(role);
    }

    if tally.has_no_client_keys()
        && let Some(prefix) = common_prefix(client)
    {
        tally = Tally::with_prefix(prefix, client);
    }
    let (kind, _) = infer_client(&tally, &FileName::of(client.file_name()));
    kind.role().or_else(|| role_of_prefixes(client))
}

/// Returns the role that all prefixes name, as `kafka.consumer.` does.
fn role_of_prefixes(client: &Client) -> Option<Role> {
    let mut named = prefixed_names(client).map(|(_, prefix, _)| FileName::of(prefix).client());
    let first = named.next()?.filter(|first| named.all(|other| other == Some(*first)))?;
    [Role::Producer, Role::Consumer].into_iter().find(|role| role.client() == Some(first))
}

/// Whether a client's own lines may tune the inner clients of a framework that its shared files configure.
pub(crate) fn may_tune_framework(client: &Client) -> bool {
    let name = FileName::of(client.file_name());
    let prefixes = ["producer.", "consumer.", "main.consumer."];
    if name.client().is_some() {
        return false;
    }
    name.has_any_word(&["stream", "streams", "connect", "worker"])
        || client.last("application.id").is_some()
        || client.entries().any(|entry| prefixes.iter().any(|prefix| entry.key.starts_with(prefix)))
}

/// Leaves out the keys of a shared layer that are for another role.
pub(crate) fn read_for_role(layer: &mut ClientLayer, role: Option<Role>) {
    if let Some(client) = role.and_then(Role::client) {
        layer.settings.retain(|setting| !belongs_to_other_client(&setting.key, client));
    }

    let is_prefixed_for_role = |name: &str| {
        let Some(client) = role.and_then(Role::client) else { return false };
        let Some((prefix, key)) = split_own_name(name) else { return false };
        key.is_known_to(client) && FileName::of(prefix).client().is_none_or(|named| named == client)
    };
    let is_own = |name: &str| KeyId::named(name).is_some() || is_prefixed_for_role(name);
    for setting in layer.settings.iter_mut().filter(|setting| !is_own(&setting.key)) {
        setting.other_reader = Some(OtherReader::Client);
    }
}

/// Returns a client for each of the `lists` of prefixes whose last prefix has a key in `file`.
pub(crate) fn clients_of_prefixes(file: &Client, lists: &[Vec<String>]) -> Vec<LayeredClient> {
    let respelled = with_dotted_keys(file, Kind::Client);
    let keys = respelled.as_ref().unwrap_or(file);

    // An entry belongs to its longest prefix. The empty prefix gets no client key that has another prefix.
    let prefixed: HashSet<_> = prefixed_names(keys).map(|(entry, ..)| entry.index).collect();
    let owner = |key: &str| {
        lists.iter().flatten().filter(|prefix| key.starts_with(*prefix)).max_by_key(|prefix| prefix.len())
    };
    let owners: Vec<_> = keys
        .entries()
        .map(|entry| owner(entry.key).filter(|prefix| !prefix.is_empty() || !prefixed.contains(&entry.index)))
        .collect();
    let layer = |prefix: &String| {
        let entries = keys.entries().filter(|entry| owners[entry.index] == Some(prefix));
        let settings = entries.map(|entry| renamed(entry, entry.key[prefix.len()..].into()));
        ClientLayer { reports_duplicates: true, ..ClientLayer::new(settings) }
    };

    let client = |list: &Vec<String>| {
        let (prefix, shared) = list.split_last()?;
        let mut client = LayeredClient::new(file.source(), vec![layer(prefix)]);
        client.settings().next()?;
        client.metadata.name =
            if FileName::of(prefix).client().is_some() { prefix } else { file.file_name() }.into();

        let role = role_of_own_lines(&flatten_alone(file, client.clone()));
        let mut layers: Vec<_> = shared.iter().map(layer).collect();
        for layer in &mut layers {
            read_for_role(layer, role);
        }
        client.layers.splice(..0, layers);
        client.role = role.filter(|role| *role != Role::Shared);
        client.name = (!prefix.is_empty()).then(|| prefix.trim_end_matches('.').into());

        let is_verbatim = client
            .settings()
            .all(|setting| setting.location().is_some_and(|at| at.raw_key.ends_with(&setting.key)));
        client.has_translated_names = !is_verbatim || has_mostly_other_spellings(&client);
        client.insertion = Some(if is_verbatim {
            file.insertion_under(prefix.clone())
        } else {
            Arc::new(OwnNames::of(client.settings(), prefix.clone()))
        });
        Some(client)
    };

    lists.iter().filter_map(client).collect()
}

/// Whether more of a client's keys are spelt like `batch-size` than like `batch.size`.
fn has_mostly_other_spellings(client: &LayeredClient) -> bool {
    let names = client
        .settings()
        .filter_map(|setting| Some((&setting.key, split_own_name(&setting.location()?.raw_key)?.1.name())));
    let (dotted, other): (Vec<_>, Vec<_>) =
        names.filter(|(_, name)| name.contains('.')).partition(|(key, name)| key.ends_with(name));
    other.len() > dotted.len()
}
