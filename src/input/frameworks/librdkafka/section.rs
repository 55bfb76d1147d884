//! Splits a document into groups of entries that may each configure a client.

use std::collections::{HashMap, HashSet};

use crate::{
    base::source::Span,
    input::{
        client::{Client, ClientEntry, ClientLayer, ClientLibrary, LayeredClient, ParsedFile},
        document::{ClientMetadata, Host},
        syntax::properties::section_name,
    },
    kafka::{self, KeyId, Role},
};

/// An INI section, a JSON or YAML map, or a whole flat file.
pub(crate) struct Section<'a> {
    pub(super) whole: &'a Client,
    /// The kind of source that the clients of the file share, such as `configmap`.
    pub(super) host: Option<Host>,
    /// The section's name or the map's path. Empty at the top level.
    pub(crate) name: &'a str,
    /// The entries, each with its key within the section.
    pub(super) entries: Vec<(&'a str, ClientEntry<'a>)>,
    /// The entries of an INI file's `[default]` section.
    pub(super) inherited: Vec<(&'a str, ClientEntry<'a>)>,
}

impl<'a> Section<'a> {
    fn new(client: &'a Client, name: &'a str) -> Self {
        Self { whole: client, host: client.host(), name, entries: Vec::new(), inherited: Vec::new() }
    }

    pub(crate) fn from_whole_file(client: &'a Client) -> Self {
        Self { entries: client.entries().map(|entry| (entry.key, entry)).collect(), ..Self::new(client, "") }
    }

    /// Splits a flat file into its INI sections. A file without a `[header]` is a single section.
    pub(crate) fn from_ini(client: &'a Client) -> Vec<Self> {
        let mut sections = vec![Self::new(client, "")];
        for entry in client.entries().filter(|entry| !entry.key.starts_with(';')) {
            // The entries of stacked files are not in the order of loading, so only the client's own file has sections.
            if entry.is_in_own_file()
                && let Some(name) = section_name(entry.source(), entry.written().span())
            {
                sections.push(Self::new(client, name));
            } else if let Some(section) = sections.last_mut() {
                section.entries.push((entry.key, entry));
            }
        }
        let is_default = |section: &Self| section.name.eq_ignore_ascii_case("default");
        let defaults =
            sections.iter().find(|section| is_default(section)).map(|section| section.entries.clone());
        for section in sections.iter_mut().filter(|section| role_in_name(section.name).is_some()) {
            section.inherited = defaults.clone().unwrap_or_default();
        }
        sections
    }

    /// Returns a section for each map of a JSON or YAML file, skipping entries that already belong to a
    /// client.
    pub(crate) fn from_maps(file: &'a ParsedFile) -> Vec<Self> {
        let client = file.whole();
        let host = file.host();
        let claimed: HashSet<Span> = file
            .parts()
            .iter()
            .flat_map(Client::entries)
            .filter(ClientEntry::is_in_own_file)
            .map(|entry| entry.written().key_span)
            .collect();
        let mut sections: Vec<Self> = Vec::new();
        let mut open: HashMap<&str, (usize, HashSet<&str>)> = HashMap::new();
        for entry in client.entries().filter(|entry| !claimed.contains(&entry.written().key_span)) {
            let key = entry.source().borrowed_text(entry.written().key_span).filter(|key| !key.is_empty());
            let Some((key, path)) = key.and_then(|key| Some((key, entry.key.strip_suffix(key)?))) else {
                continue;
            };
            // The maps in a list share a path. A repeated key starts the next one.
            let current = open.get_mut(path).and_then(|(index, keys)| keys.insert(key).then_some(*index));
            let index = current.unwrap_or_else(|| {
                open.insert(path, (sections.len(), HashSet::from([key])));
                sections.push(Self { host, ..Self::new(client, path.trim_end_matches('.')) });
                sections.len() - 1
            });
            sections[index].entries.push((key, entry));
        }
        sections
    }

    pub(crate) fn keys(&self) -> impl Iterator<Item = &'a str> {
        self.entries.iter().map(|(key, _)| *key)
    }

    /// Builds a client for this section. The role is inferred from its keys, or else from the name of the
    /// section or the file.
    pub(super) fn client(&self, library: ClientLibrary, layers: Vec<ClientLayer>) -> LayeredClient {
        let configured = self.whole;
        let mut client = LayeredClient::new(configured.source(), layers).with_library(library);

        let by_name = role_in_name(self.name).or_else(|| role_in_name(configured.file_name()));
        client.role = match infer_role_from_keys(&client) {
            Some(Role::Shared) => by_name.or(Some(Role::Shared)),
            by_keys => by_keys.or(by_name),
        };

        client.name = (!self.name.is_empty()).then(|| format!("section {}", self.name));
        client.is_unclaimed_section =
            client.name.is_some() && matches!(library, ClientLibrary::Java | ClientLibrary::LibrdkafkaOrJava);
        client.metadata = ClientMetadata {
            name: configured.file_name().into(),
            host: self.host,
            listed: configured.listed_releases().cloned(),
            ..client.metadata
        };
        client
    }
}

fn infer_role_from_keys(client: &LayeredClient) -> Option<Role> {
    let is_used =
        |key: KeyId, role| key.definitions(role).last().is_some_and(|newest| newest.is_used_by(role));
    let has_key_only_of = |role, other_role| {
        let mut keys =
            client.settings().filter_map(|setting| KeyId::named_in(client.library.family(), &setting.key));
        keys.any(|key| is_used(key, role) && !is_used(key, other_role))
    };
    let producer = kafka::ClientType::Producer;
    let consumer = kafka::ClientType::Consumer;
    role_from_usage(has_key_only_of(producer, consumer), has_key_only_of(consumer, producer))
}

pub(super) fn role_in_name(name: &str) -> Option<Role> {
    let name = name.to_ascii_lowercase();
    role_from_usage(name.contains("producer"), name.contains("consumer"))
}

const fn role_from_usage(produces: bool, consumes: bool) -> Option<Role> {
    match (produces, consumes) {
        (true, true) => Some(Role::Shared),
        (true, false) => Some(Role::Producer),
        (false, true) => Some(Role::Consumer),
        (false, false) => None,
    }
}
