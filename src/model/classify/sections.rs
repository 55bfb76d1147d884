//! Splits a properties file into one client for each of its prefixes.

use std::{collections::HashSet, sync::Arc};

use super::{
    Classification,
    decide::infer_prefixed_kind,
    file_name::FileName,
    kind::{Dialect, Kind},
    mark::KeyMark,
    prefix::{
        bare_keys_form_client, client_prefixes, common_prefix, decides_guarantee, is_delivery_setting,
        is_named_as_shared, prefixed_names, prefixes_with_both_serdes, shows_client,
    },
    tally::Tally,
    view::{View, build_views, client_view},
};
use crate::{
    input::{
        client::{
            Client, ClientEntry, ClientLayer, Inference, LayerSetting, LayeredClient, OwnNames, ParsedFile,
            attach, flatten_alone,
        },
        document::{Gap, GapKind, Syntax},
    },
    kafka::{ClientType, KeyId, key},
};

/// Each prefix costs a pass over the file, so a file with more is not split.
const MAX_PREFIXES: usize = 256;

/// The keys under one prefix, except those under a longer one. The prefix is empty for a plain client's own keys.
struct Section<'a> {
    tally: Tally<'a>,
    kind: Kind,
    views: Vec<View>,
    entries: Vec<ClientEntry<'a>>,
}

/// Returns the file with a part for each prefix, or `None` if its `classification` covers all of its clients.
/// `reaches_client_whole` says that code is seen to pass the file to a client as it is.
pub(crate) fn split_by_prefix(
    file: &ParsedFile,
    classification: &Classification,
    reaches_client_whole: bool,
) -> Option<ParsedFile> {
    let Classification { kind: whole, is_prefixed, .. } = *classification;
    let is_open = whole.is_client()
        || whole == Kind::Dialect(Dialect::Prefixed)
        || (whole == Kind::NotKafka && FileName::of(file.whole().file_name()).is_java_properties());
    if !is_open || file.syntax() != Syntax::Properties || !file.parts().is_empty() {
        return None;
    }
    // Most files have only Kafka's own keys, and so no prefix to search for.
    if file.whole().entries().all(|entry| KeyId::named(entry.key).is_some()) {
        return None;
    }

    let respelled = with_dotted_keys(file.whole(), whole);
    let keys = respelled.as_ref().unwrap_or(file.whole());

    let has_bare_keys = whole.is_client() && !is_prefixed;
    let is_plain = has_bare_keys && bare_keys_form_client(keys);
    let mut prefixes = client_prefixes(keys, whole, is_prefixed, is_plain);
    if has_bare_keys && !reaches_client_whole {
        prefixes.extend(prefixes_with_both_serdes(keys));
    }
    if is_prefixed {
        prefixes.extend(common_prefix(keys));
    }
    if prefixes.len() <= usize::from(is_prefixed && respelled.is_none()) || prefixes.len() > MAX_PREFIXES {
        return None;
    }

    let mut sections: Vec<_> = prefixes.into_iter().map(|prefix| Section::new(keys, prefix)).collect();
    // Addresses alone say too little, and a file in which no client is read already has a gap.
    let adds_nothing = |section: &Section<'_>| {
        let replaces_bare_keys = has_bare_keys && !is_plain && section.tally.has(KeyMark::Bootstrap);
        let has_no_role = section.kind == Kind::Client && !replaces_bare_keys;
        let has_no_client = !whole.is_client() && !section.kind.is_client();
        has_no_role || has_no_client
    };
    if sections.iter().all(adds_nothing) {
        return None;
    }

    if is_plain {
        sections.insert(0, Section::new(keys, ""));
    }
    for entry in keys.entries() {
        // A longer prefix sorts after its parents.
        let owner = sections.iter_mut().rfind(|section| entry.key.starts_with(section.tally.prefix()));
        if let Some(section) = owner {
            section.entries.push(entry);
        }
    }

    let (read, unread): (Vec<_>, Vec<_>) = sections.iter().partition(|section| section.kind.is_client());
    let gaps = unread.iter().filter_map(|section| {
        let reason = format!(
            "the prefix {} is not that of a producer or a consumer",
            section.tally.prefix().escape_debug()
        );
        Some(
            Gap::new(GapKind::of_format(Dialect::Prefixed.name()), Dialect::Prefixed.title(), reason)
                .at_key(*section.entries.first()?),
        )
    });
    let clients = read.iter().map(|section| section.client(file.whole(), keys, &read)).collect();
    Some(attach(file.clone().with_gaps(gaps), clients))
}

/// Returns a client in which prefixed keys such as `orders.kafka.isolation-level` have Kafka's spelling.
/// Returns `None` unless one of their prefixes has a delivery setting.
pub(super) fn with_dotted_keys(file: &Client, whole: Kind) -> Option<Client> {
    // Other values may have units that the application converts.
    let respelled = || {
        prefixed_names(file)
            .filter(|(entry, _, key)| !entry.key.ends_with(key.name()) && shows_client(key.name()))
    };
    let prefixes: HashSet<_> = respelled().map(|(_, prefix, _)| prefix).collect();
    prefixed_names(file).find(|(entry, prefix, key)| {
        prefixes.contains(prefix) && is_delivery_setting(*key, *entry, whole != Kind::NotKafka)
    })?;

    let mut layer = file.to_layer();
    for (entry, prefix, key) in respelled() {
        let value = match key {
            key::ISOLATION_LEVEL => entry.marked_value().to_lowercase().replace("read-", "read_"),
            _ => entry.marked_value().into(),
        };
        layer.settings[entry.index] =
            entry.to_setting(format!("{prefix}{}", key.name()), value.as_str().into());
    }
    Some(flatten_alone(file, LayeredClient::new(file.source(), vec![layer])))
}

/// Returns the setting of an entry under another key.
pub(super) fn renamed(entry: ClientEntry<'_>, key: String) -> LayerSetting {
    match entry.setting() {
        Some(setting) => LayerSetting { key, ..setting.clone() },
        None => entry.to_setting(key, entry.marked_value().into()),
    }
}

impl<'a> Section<'a> {
    fn new(client: &'a Client, prefix: &'a str) -> Self {
        let tally = Tally::with_prefix(prefix, client);
        let names = [FileName::of(prefix), FileName::of(client.file_name())];
        let name = names.iter().find(|name| name.client().is_some()).unwrap_or(&names[1]);
        let kind = infer_prefixed_kind(&tally, name).0;
        Self { views: build_views(client, &tally, kind), tally, kind, entries: Vec::new() }
    }

    fn is_parent_of(&self, other: &Self) -> bool {
        other.tally.prefix().strip_prefix(self.tally.prefix()).is_some_and(|rest| !rest.is_empty())
    }

    fn client(&self, file: &Client, configured: &Client, sections: &[&Self]) -> LayeredClient {
        let prefix = self.tally.prefix();
        let settings = self.entries.iter().map(|entry| renamed(*entry, entry.key[prefix.len()..].into()));
        let own_layer = ClientLayer { reports_duplicates: true, ..ClientLayer::new(settings) };
        let parents = sections.iter().filter(|other| other.is_parent_of(self));
        let layers =
            parents.map(|parent| self.inherited_from(parent, configured)).chain([own_layer]).collect();

        let mut client = LayeredClient::new(configured.source(), layers);
        client.metadata.name = configured.file_name().into();
        client.insertion = Some(if self.entries.iter().all(|entry| entry.raw_key() == entry.key) {
            file.insertion_under(prefix.into())
        } else {
            Arc::new(OwnNames::of(client.settings(), prefix.into()))
        });
        client.is_unused = self.only_supplies(sections, configured);
        client.metadata.is_completed = client.is_unused;

        if !prefix.is_empty() {
            client.name = Some(prefix.trim_end_matches('.').into());
            client.site = self.entries.first().and_then(ClientEntry::span_in_own_file);
            client.inference = Some(Inference::CustomPrefix);
            // Without a key of either role, only the prefix can name it.
            client.role = self
                .kind
                .role()
                .filter(|role| role.client().is_some_and(|client| !self.tally.has_evidence_for(client)));
        }
        client
    }

    /// Returns the keys of `parent` that this section's clients read and do not set.
    fn inherited_from(&self, parent: &Self, configured: &Client) -> ClientLayer {
        let mut settings = Vec::new();
        for view in &self.views {
            let own_names: HashSet<_> = view.settings(configured).map(|(name, _)| name).collect();
            let client = view.role.client().filter(|client| self.tally.uses_prefix_for(*client));

            // A prefix without a role of its own gets none from its parent.
            let suits = |key: KeyId| self.kind != Kind::Client || key.is_known_to(ClientType::Admin);
            let offered = client_view(configured, &parent.tally, view.role, true);
            let shared = offered
                .settings(configured)
                .filter(|(name, _)| KeyId::named(name).is_some_and(suits) && !own_names.contains(name));
            settings.extend(shared.map(|(name, entry)| {
                let name = format!("{}{name}", client.map_or("", |client| client.prefix()));
                renamed(entry, name)
            }));
        }
        ClientLayer::new(settings)
    }

    /// Whether the section has nothing but keys for the clients under other prefixes.
    fn only_supplies(&self, sections: &[&Self], client: &Client) -> bool {
        let children = sections.iter().filter(|other| self.is_parent_of(other));
        let roles: Vec<_> = children.flat_map(|child| &child.views).map(|view| view.role).collect();
        let has_own_client = |view: &View| {
            // One child does not show that keys such as a serializer are only there to be shared.
            if self.kind != Kind::Client && roles.iter().filter(|role| **role == view.role).count() < 2 {
                return true;
            }
            let mut keys = view.settings(client).filter_map(|(name, _)| KeyId::named(name));
            keys.any(|key| key == key::GROUP_ID || (key != key::RETRIES && decides_guarantee(key)))
        };

        (!roles.is_empty() || is_named_as_shared(self.tally.prefix()))
            && !self.views.iter().any(has_own_client)
    }
}
