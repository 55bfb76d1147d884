//! Keeps `--pin` and `--adopt` from changing another client that reads the same file.

use std::{
    collections::{BTreeSet, HashSet},
    path::Path,
    sync::Arc,
};

use super::adopt;
use crate::{
    base::{
        source::{FileSpan, Source},
        version::Version,
    },
    engine::{
        error::Error,
        load::reading::load_clients,
        notices::NoNotices,
        request::{files, lookup::Lookup},
    },
    input::client::{Client, ClientEntry, LayerSetting, LayeredClient, ParsedFile},
    model::{
        classify::{Classification, classify},
        resolve::{ClientConfig, ClientRef},
    },
};

/// All clients, under any profile, that share a file with the clients being upgraded.
#[derive(Default)]
pub(super) struct Peers(Vec<(Arc<ParsedFile>, Classification)>);

impl Peers {
    pub(super) fn load<'a>(
        documents: impl Iterator<Item = &'a ParsedFile>,
        lookup: &Lookup,
    ) -> Result<Self, Error> {
        let clients = documents.flat_map(ParsedFile::parts).filter_map(Client::layered);
        let names: BTreeSet<&str> = clients.flat_map(LayeredClient::sources).map(Source::name).collect();
        let inputs =
            names.into_iter().map(|name| files::named_input(Path::new(name), &lookup.here)).collect();
        let (loaded, _) = load_clients(lookup.without_filters(), inputs, &mut NoNotices)?;
        let classified = loaded.into_iter().map(|(_, parsed)| {
            let classification = classify(&parsed);
            (parsed, classification)
        });
        Ok(Self(classified.collect()))
    }

    /// Returns the other clients that read `file`, and the other profiles of its clients.
    pub(super) fn for_file(&self, file: &ParsedFile) -> Vec<ClientConfig<'_>> {
        let file_clients = file.parts().iter().filter_map(Client::layered);
        let applications: HashSet<&String> =
            file_clients.filter_map(|client| client.application.id.as_ref()).collect();
        let profiles: HashSet<Option<&str>> = file.parts().iter().map(|part| part.profile()).collect();
        let name = file.source().name();

        let is_peer = |part: &Client| {
            let Some(client) = part.layered() else { return false };
            let is_being_upgraded = part.source().name() == name && profiles.contains(&part.profile());
            if is_being_upgraded {
                return false;
            }

            let is_same_application =
                client.application.id.as_ref().is_some_and(|id| applications.contains(id));
            let reads_file = || client.sources().any(|source| source.name() == name);
            (is_same_application && client.site.is_none()) || reads_file()
        };

        let related = self.0.iter().filter(|(parsed, _)| parsed.parts().iter().any(is_peer));
        let subjects =
            related.flat_map(|(parsed, classification)| ClientConfig::all(parsed, classification, false));
        subjects.filter(|subject| is_peer(subject.client)).collect()
    }
}

/// Whether an entry can be removed without changing the effective value for its client or any of `peers`.
pub(super) fn is_removable(
    entry: ClientEntry<'_>,
    peers: &[ClientRef<'_>],
    from: Version,
    to: Version,
) -> bool {
    let location = FileSpan::from(entry);
    let is_same = |other: &ClientEntry<'_>| {
        let other = FileSpan::from(*other);
        (other.source.name(), other.span) == (location.source.name(), location.span)
    };
    let is_needed_by = |peer: &ClientRef<'_>| {
        let received = peer.configured.entries().find(is_same);
        received.is_some_and(|entry| {
            may_shadow_a_value(entry) || !adopt::redundant_entries(peer, from, to).contains(&entry.index)
        })
    };
    location.source.name() == entry.client().source().name()
        && !may_shadow_a_value(entry)
        && !peers.iter().any(is_needed_by)
}

/// Whether the entry may override a value in a lower layer, which removing it would expose.
fn may_shadow_a_value(entry: ClientEntry<'_>) -> bool {
    if entry.setting().and_then(LayerSetting::location).is_some_and(|at| at.overridden.is_some()) {
        return true;
    }
    entry.client().layered().is_some_and(|client| {
        client.is_open() || client.settings().filter(|other| other.key == entry.key).count() > 1
    })
}
