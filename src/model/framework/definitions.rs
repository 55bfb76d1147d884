//! Definitions of the frameworks' own keys: the releases that have them, and their valid values.

use super::{
    config::FrameworkConfig,
    connect::valid_topic_creation_values,
    keys::{self, find},
    streams::EXACTLY_ONCE_COMMIT_INTERVAL_MS,
    table::{CLASSES, CLIENTS, ClientSpec, Framework, KEYS, Key, ValueCheck},
};
use crate::{
    base::{
        sort::unique_in_order,
        version::{Version, VersionSet},
    },
    kafka::{Default, KeyId, Type, Validator, java_trim},
    model::effective::RawSetting,
};

/// The valid values of a framework key.
#[derive(Clone, Copy, Debug)]
pub enum Accepts {
    /// A value of the given type that passes the validator.
    Value(Type, Validator),
    /// A human-readable description of the valid values.
    Text(&'static str),
}

/// The definition of one of a framework's own keys in a range of releases.
#[derive(Clone, Copy, Debug)]
pub struct FrameworkKey {
    /// The name of the key.
    pub name: &'static str,
    /// The framework that defines the key.
    pub framework: Framework,
    /// The releases to which this definition applies, as far as they were recorded.
    pub releases: VersionSet,
    /// The `ConfigDef` type of the value.
    pub kind: Type,
    /// The value that the framework uses if the key is not set.
    pub default: Default,
    /// The valid values.
    pub accepts: Accepts,
}

/// One of a framework's own keys in a configuration.
pub(crate) struct OwnKey<'a> {
    pub(crate) name: &'static str,
    pub(crate) kind: Type,
    pub(crate) default: Default,
    pub(crate) setting: Option<&'a RawSetting<'a>>,
}

impl FrameworkKey {
    /// Returns the key definitions of every framework. Definitions of the same key are in release order.
    pub fn all() -> impl Iterator<Item = Self> {
        KEYS.iter().map(|key| Self {
            name: key.name,
            framework: key.framework,
            releases: key.releases,
            kind: key.kind,
            default: key.default,
            accepts: key.valid_values(),
        })
    }
}

/// Returns the converters, transformations and predicates bundled with Connect, and the releases from 1.0.0
/// that include them.
pub fn connect_classes() -> impl Iterator<Item = (&'static str, VersionSet)> {
    CLASSES.iter().copied()
}

impl Key {
    const fn valid_values(&self) -> Accepts {
        match self.check {
            ValueCheck::Valid(validator) => Accepts::Value(self.kind, validator),
            ValueCheck::FiveAtMost => Accepts::Text("a list of at most five elements"),
            ValueCheck::Listeners { .. } => Accepts::Text("addresses that begin with http:// or https://"),
            ValueCheck::Optimizations => Accepts::Text("all, none, or names of optimizations"),
            ValueCheck::UniqueNames => Accepts::Text("a list without duplicates"),
            ValueCheck::Endpoint => Accepts::Text("host:port"),
            ValueCheck::Headers => Accepts::Text("rules such as `set Name:value`"),
        }
    }
}

impl Framework {
    /// Returns the human-readable name of the framework.
    #[must_use]
    pub const fn title(self) -> &'static str {
        match self {
            Self::Streams => "Kafka Streams",
            Self::Distributed => "distributed Connect workers",
            Self::Standalone => "standalone Connect workers",
            Self::SourceConnector => "source connectors",
            Self::SinkConnector => "sink connectors",
            Self::MirrorMaker => "MirrorMaker 2",
        }
    }

    /// Returns the releases in which the framework defines the key `name`, if any.
    #[must_use]
    pub fn releases_of(self, name: &str) -> VersionSet {
        let definitions = keys::all(self).iter().filter(|key| key.name == name);
        definitions.fold(VersionSet::NONE, |releases, key| releases.union(key.releases))
    }

    /// Whether any release of the framework defines the key `name`.
    pub(crate) fn has_key(self, name: &str) -> bool {
        self.names().any(|key| key == name)
    }

    /// Returns the releases for which the framework's configuration was recorded.
    #[must_use]
    pub fn releases(self) -> VersionSet {
        let definitions = keys::all(self.validating_framework()).iter();
        definitions.fold(VersionSet::NONE, |releases, key| releases.union(key.releases))
    }

    /// Returns the names of the framework's own keys, across all releases.
    pub fn names(self) -> impl Iterator<Item = &'static str> {
        keys::all(self).iter().map(|key| key.name)
    }

    /// Returns the valid values of one of the framework's keys in the given release.
    #[must_use]
    pub fn valid_values(self, name: &str, version: Version) -> Option<Accepts> {
        // A flow of MirrorMaker 2 is a worker with source connectors.
        let frameworks = [self.validating_framework(), self, Self::SourceConnector];
        let key = frameworks.into_iter().find_map(|framework| find(framework, version, name));
        key.map(Key::valid_values).or_else(|| valid_topic_creation_values(name).map(Accepts::Text))
    }
}

impl Framework {
    /// Whether `value` is the default of the framework key `name`.
    #[must_use]
    pub fn is_default(self, name: &str, version: Version, value: &str) -> bool {
        let key = find(self.validating_framework(), version, name);
        key.is_some_and(|key| key.default.value().to_string() == java_trim(value))
    }
}

impl FrameworkConfig<'_> {
    /// Returns the framework that reads this configuration.
    #[must_use]
    pub const fn framework(&self) -> Framework {
        self.framework
    }

    /// Returns the index of the entry that sets the framework key `name`. For MirrorMaker 2, the entry may
    /// have a cluster or flow prefix.
    #[must_use]
    pub fn entry(&self, name: &str) -> Option<usize> {
        self.settings.iter().chain(&self.connector_settings).rfind(|line| line.key == name)?.by.entry()
    }

    /// Returns the keys that the framework itself reads in a release, each with the setting that it gets.
    pub(crate) fn own_keys(&self, version: Version) -> Vec<OwnKey<'_>> {
        let setting =
            |name: &str| self.settings.iter().chain(&self.connector_settings).rfind(|line| line.key == name);
        let is_exactly_once = setting("processing.guarantee")
            .is_some_and(|mode| java_trim(mode.value).starts_with("exactly_once"));

        let frameworks = unique_in_order([self.framework, self.framework.validating_framework()]);
        let keys = frameworks.into_iter().flat_map(|framework| keys::in_release(framework, version));
        let own_key = |key: &'static Key| {
            // Streams replaces this default after it has parsed its settings.
            let is_replaced = is_exactly_once && key.name == "commit.interval.ms";
            let default =
                if is_replaced { Default::Number(EXACTLY_ONCE_COMMIT_INTERVAL_MS) } else { key.default };
            OwnKey { name: key.name, kind: key.kind, default, setting: setting(key.name) }
        };
        keys.map(own_key).collect()
    }

    /// Returns the index and client key of each entry that reaches a client on any release.
    pub fn client_entries(&self) -> impl Iterator<Item = (usize, KeyId)> {
        self.client_settings.iter().filter_map(|(_, line)| Some((line.by.entry()?, KeyId::named(line.key)?)))
    }

    /// Returns the index and client key of each entry that the framework forwards to one of `clients` in this
    /// release, including overridden entries.
    pub fn entries_for_clients<'f>(
        &'f self,
        clients: &'f [&str],
        version: Version,
    ) -> impl Iterator<Item = (usize, KeyId)> + 'f {
        let release = VersionSet::one(version);
        let is_selected = move |client: &&ClientSpec| {
            client.framework == self.framework
                && clients.contains(&client.name)
                && client.releases.overlaps(release)
        };
        let prefixes = CLIENTS
            .iter()
            .filter(is_selected)
            .flat_map(|client| client.prefixes.iter().map(move |prefix| (client, prefix)))
            .filter(move |(_, prefix)| prefix.releases.overlaps(release));

        prefixes.flat_map(move |(client, prefix)| {
            let matching = self.client_settings.iter().filter(move |(template, line)| {
                *template == prefix.text && prefix.forwards_key(client, version, line.key)
            });
            matching.filter_map(|(_, line)| Some((line.by.entry()?, KeyId::named(line.key)?)))
        })
    }

    /// Returns the source and target cluster of a MirrorMaker 2 flow.
    #[must_use]
    pub fn flow_clusters(&self) -> Option<(&str, &str)> {
        self.flow.as_ref().map(|flow| (flow.source.as_str(), flow.target.as_str()))
    }
}
