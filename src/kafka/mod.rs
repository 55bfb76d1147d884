//! The definition of each Kafka setting in each release: its type, default, validator, importance and parse
//! order. The data is in the `.tsv` files in this directory, extracted from the released jars.

mod classes;
mod config_def;
mod delivery;
mod description;
pub(crate) mod event_hubs;
pub(crate) mod family;
mod guarantee;
mod hash;
mod idempotence;
mod java;
mod offset_reset;
mod platform;
pub(crate) mod prefix;
mod role;
mod secret;
mod serializers;
mod value;
mod vendors;

pub use classes::{Class, ClassKind, class_named};
pub use config_def::{Importance, Type, Validator};
pub(crate) use delivery::DeliveryUse;
pub(crate) use delivery::delivery_name_endings;
pub(crate) use description::description_of;
pub(crate) use guarantee::DeliveryGuarantee;
pub(crate) use idempotence::{IDEMPOTENCE_CONDITIONS, rules_out_idempotence};
pub use java::{equals_ignoring_case, java_double, java_trim};
pub use platform::{apache_release_for_platform, releases_beginning_with};
pub use role::Role;
#[cfg(feature = "system")]
pub(crate) use secret::known_settings;
pub use secret::{
    HIDDEN, is_common_word, is_secret_key, key_with_trailing_text, redacted, secret_in_key, secret_parts,
};
pub(crate) use secret::{is_known_setting, is_public_setting, looks_like_name};
pub(crate) use serializers::SerializerKey;
pub use value::{Value, ValueError};
pub use vendors::{Handler, VendorClass};

use crate::base::version::{Version, VersionSet};

#[allow(missing_docs, clippy::unreadable_literal)]
mod tables {
    use super::{BrokerSetting, ClientType, Default, Definition, Importance, KeyId, Layout, Type, Validator};
    use crate::base::version::VersionSet;
    include!(concat!(env!("OUT_DIR"), "/kafka_tables.rs"));
}

pub use tables::{KEY_COUNT, key};

/// The SASL mechanisms that Kafka ships.
pub(crate) const SASL_MECHANISMS: &[&str] =
    &["GSSAPI", "PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER"];

/// A kind of client that has its own `ConfigDef`. A share consumer uses the consumer's.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub enum ClientType {
    /// A producer, configured by `ProducerConfig`.
    Producer,
    /// A consumer, configured by `ConsumerConfig`.
    Consumer,
    /// An admin client, configured by `AdminClientConfig`. Added in 0.11.0.0.
    Admin,
}

impl ClientType {
    /// Every kind of client.
    pub const ALL: [Self; 3] = [Self::Producer, Self::Consumer, Self::Admin];

    /// Returns `producer`, `consumer` or `admin`.
    pub fn name(self) -> &'static str {
        self.into()
    }

    /// The key prefix that restricts a setting to this client.
    pub(crate) const fn prefix(self) -> &'static str {
        match self {
            Self::Producer => "producer.",
            Self::Consumer => "consumer.",
            Self::Admin => "admin.",
        }
    }

    /// The releases that have this client.
    pub fn releases(self) -> VersionSet {
        tables::CLIENT_RELEASES[self as usize]
    }
}

impl Role {
    /// Returns the client whose `ConfigDef` applies to this role, or `None` if the role is not a plain
    /// client.
    pub const fn client(self) -> Option<ClientType> {
        match self {
            Self::Producer => Some(ClientType::Producer),
            Self::Consumer | Self::ShareConsumer => Some(ClientType::Consumer),
            Self::Admin => Some(ClientType::Admin),
            _ => None,
        }
    }
}

impl From<ClientType> for Role {
    fn from(client: ClientType) -> Self {
        match client {
            ClientType::Producer => Self::Producer,
            ClientType::Consumer => Self::Consumer,
            ClientType::Admin => Self::Admin,
        }
    }
}

/// Identifies a configuration key that exists in at least one release of one client.
///
/// An id is an index into the generated tables, so it is cheap to copy and compare. The Java client's keys
/// come first, followed by those of the other client families. The id is the same in every release; the type
/// and default, which vary, are in `Definition`. The constants are in [`key`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct KeyId(u16);

impl KeyId {
    /// Looks up a key by its exact name, across all Java clients and releases.
    pub fn named(name: &str) -> Option<Self> {
        let mut slot = hash::initial_slot(name.as_bytes());
        loop {
            let id = tables::BY_HASH[slot];
            if *tables::NAMES.get(usize::from(id))? == name {
                return Some(Self(u16::from(id)));
            }
            slot = (slot + 1) % hash::SLOT_COUNT;
        }
    }

    /// The names of the Java client's keys, one per line.
    const NAME_LINES: &str = tables::NAME_LINES;

    /// Returns `Client::Producer` if the producer defines this key, and `Client::Consumer` otherwise.
    pub(crate) fn producer_or_consumer(self) -> ClientType {
        if self.is_known_to(ClientType::Producer) { ClientType::Producer } else { ClientType::Consumer }
    }

    /// Returns every key of the Java client, sorted by name.
    pub fn all() -> impl Iterator<Item = Self> {
        (0..u16::try_from(KEY_COUNT).unwrap_or(u16::MAX)).map(Self)
    }

    /// Returns the name of the key, as its client library spells it.
    pub fn name(self) -> &'static str {
        self.family_index().map_or_else(|| tables::NAMES[self.index()], |index| tables::FAMILY_NAMES[index])
    }

    /// Returns the key at `index` in the tables of the non-Java client families.
    #[allow(clippy::cast_possible_truncation, reason = "there are a few hundred keys")]
    const fn from_family_index(index: usize) -> Self {
        Self((KEY_COUNT + index) as u16)
    }

    /// Returns the index in the tables of the non-Java client families, or `None` for a key of the Java
    /// client.
    const fn family_index(self) -> Option<usize> {
        self.index().checked_sub(KEY_COUNT)
    }

    /// Whether any release of `client` defines this key.
    pub fn is_known_to(self, client: ClientType) -> bool {
        !self.definitions(client).is_empty()
    }

    /// Returns the key's unique index. For the Java client's keys it is below [`KEY_COUNT`].
    pub const fn index(self) -> usize {
        self.0 as usize
    }

    /// Returns the key's definitions for `client`, one for each range of releases in which it did not change.
    pub fn definitions(self, client: ClientType) -> &'static [Definition] {
        let (ranges, definitions) = match self.family_index() {
            Some(index) => (&tables::FAMILY_RANGES[index], tables::FAMILY_DEFINITIONS),
            None => (&tables::KEY_DEFINITIONS[self.index()], tables::DEFINITIONS.as_slice()),
        };
        let (first, count) = ranges[client as usize];
        &definitions[usize::from(first)..][..usize::from(count)]
    }

    /// Returns the key's definition for `client` in one release, or `None` if it is not defined there.
    pub fn definition(self, client: ClientType, version: Version) -> Option<&'static Definition> {
        if self.family_index().is_some() {
            let release = VersionSet::one(version);
            return self.definitions(client).iter().find(|definition| definition.releases.overlaps(release));
        }
        let layout = Layout::of(client, version)?;
        layout.position(self).map(|position| layout.definition(position))
    }

    /// Returns the key that replaced this removed key, if any.
    pub const fn replacement(self) -> Option<Self> {
        match self {
            key::BLOCK_ON_BUFFER_FULL | key::METADATA_FETCH_TIMEOUT_MS => Some(key::MAX_BLOCK_MS),
            key::TIMEOUT_MS => Some(key::REQUEST_TIMEOUT_MS),
            key::AUTO_INCLUDE_JMX_REPORTER => Some(key::METRIC_REPORTERS),
            _ => None,
        }
    }

    /// Returns the releases in which `client` defines this key.
    pub fn releases(self, client: ClientType) -> VersionSet {
        self.definitions(client)
            .iter()
            .fold(VersionSet::NONE, |set, definition| set.union(definition.releases))
    }
}

impl std::fmt::Debug for KeyId {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.name())
    }
}

/// The type, default and validator of one key, for one client and a range of releases.
///
/// This corresponds to an entry of Kafka's `ConfigDef`. A key has a new definition from each release that
/// changed any of these fields, so at most one applies to a given client and release.
#[derive(Debug)]
pub struct Definition {
    /// The key being defined.
    pub key: KeyId,
    /// The client that defines the key.
    pub client: ClientType,
    /// The releases to which this definition applies.
    pub releases: VersionSet,
    /// The `ConfigDef` type of the value.
    pub kind: Type,
    /// The value that the client uses if the key is not set.
    pub default: Default,
    /// The constraint that the parsed value must satisfy.
    pub validator: Validator,
    /// Kafka's importance rating: how often the key needs changing, not how harmful a wrong value is.
    pub importance: Importance,
    /// Whether Kafka keeps the key out of its documentation.
    pub internal: bool,
}

impl Definition {
    /// Whether the value must never be shown.
    pub fn is_secret(&self) -> bool {
        self.kind == Type::Password
    }
}

/// The default value of a setting.
#[derive(Clone, Copy, PartialEq, Debug)]
#[allow(missing_docs, reason = "the names are self-explanatory")]
pub enum Default {
    /// There is no default, so the key must be set.
    Required,
    Null,
    Boolean(bool),
    Number(i64),
    Double(f64),
    Text(&'static str),
    List(&'static [&'static str]),
}

impl Default {
    /// Converts the default to a `Value`. Returns `Null` for a required key.
    pub const fn value<'a>(self) -> Value<'a> {
        match self {
            Self::Required | Self::Null => Value::Null,
            Self::Boolean(value) => Value::Boolean(value),
            Self::Number(value) => Value::Number(value),
            Self::Double(value) => Value::Double(value),
            Self::Text(value) => Value::Text(std::borrow::Cow::Borrowed(value)),
            Self::List(value) => Value::List(std::borrow::Cow::Borrowed(value)),
        }
    }
}

/// The keys of one client in a range of releases, in the order in which the client parses them.
#[derive(Debug)]
pub struct Layout {
    slots: &'static [u16],
    positions: [u8; KEY_COUNT],
}

impl Layout {
    /// Returns the layout of `client` in a release, or `None` if the client did not exist yet or the release
    /// is unknown.
    pub fn of(client: ClientType, version: Version) -> Option<&'static Self> {
        let index = tables::LAYOUT_OF[client as usize][version.index()?];
        tables::LAYOUTS.get(usize::from(index))
    }

    /// Returns the number of keys.
    pub const fn len(&self) -> usize {
        self.slots.len()
    }

    /// Whether the layout has no keys.
    pub const fn is_empty(&self) -> bool {
        self.slots.is_empty()
    }

    /// Returns the position of `key` in the parse order.
    pub fn position(&self, key: KeyId) -> Option<usize> {
        let position = *self.positions.get(key.index())?;
        (position != u8::MAX).then_some(usize::from(position))
    }

    /// Returns the definition at `position` in the parse order.
    pub fn definition(&self, position: usize) -> &'static Definition {
        &tables::DEFINITIONS[usize::from(self.slots[position])]
    }

    /// The definitions, in parse order.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = &'static Definition> {
        self.slots.iter().map(|slot| &tables::DEFINITIONS[usize::from(*slot)])
    }
}

/// A broker setting used by rules or the transaction timeout solver, with its default in a range of broker
/// releases.
#[derive(Debug)]
pub struct BrokerSetting {
    /// The key as `server.properties` spells it.
    pub name: &'static str,
    /// The broker releases to which this definition applies.
    pub releases: VersionSet,
    /// The `ConfigDef` type of the value.
    pub kind: Type,
    /// The value that the broker uses if the key is not set.
    pub default: Default,
}

impl BrokerSetting {
    /// Looks up a broker setting in one release. Returns `None` if it is not defined there.
    pub fn of(name: &str, version: Version) -> Option<&'static Self> {
        tables::BROKER_SETTINGS
            .iter()
            .find(|setting| setting.name == name && setting.releases.contains(version))
    }

    /// Returns every recorded broker setting, with one entry for each range of releases.
    pub fn all() -> &'static [Self] {
        &tables::BROKER_SETTINGS
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::version::{release, releases};

    #[test]
    fn client_defaults_depend_on_the_release() {
        let acks = |release| {
            key::ACKS.definition(ClientType::Producer, release).map(|definition| definition.default)
        };
        assert_eq!(acks(release!("2.8.2")), Some(Default::Text("1")));
        assert_eq!(acks(release!("3.0.0")), Some(Default::Text("all")));
        assert_eq!(key::ACKS.definition(ClientType::Consumer, release!("3.0.0")).map(|d| d.kind), None);
        assert_eq!(
            key::LINGER_MS.definition(ClientType::Producer, release!("2.1.0")).map(|d| d.kind),
            Some(Type::Int)
        );
    }

    #[test]
    fn every_key_is_found_by_its_name() {
        for key in KeyId::all() {
            assert_eq!(KeyId::named(key.name()), Some(key));
            assert_eq!(KeyId::named(&key.name()[1..]), None);
            assert!(is_common_word(key.name()), "{key:?}");
        }
        assert_eq!(KeyId::named(""), None);
        assert!(is_common_word("admin"), "it begins the keys of a worker's admin clients");
    }

    #[test]
    fn admin_client_was_added_in_0_11() {
        assert!(Layout::of(ClientType::Admin, release!("0.10.2.2")).is_none());
        assert!(Layout::of(ClientType::Admin, release!("0.11.0.0")).is_some());
        assert_eq!(ClientType::Admin.releases(), releases!("0.11.0.0"..));
        assert_eq!(ClientType::Producer.releases(), VersionSet::ALL);
    }

    #[test]
    fn broker_defaults_depend_on_the_release() {
        let sweep = |release| {
            BrokerSetting::of("transaction.abort.timed.out.transaction.cleanup.interval.ms", release)
                .map(|s| s.default)
        };
        assert_eq!(sweep(release!("2.4.1")), Some(Default::Number(60_000)));
        assert_eq!(sweep(release!("2.5.0")), Some(Default::Number(10_000)));
        for setting in BrokerSetting::all() {
            assert!(
                BrokerSetting::of(setting.name, Version::NEWEST).is_some(),
                "src/kafka/broker.tsv ends before {} for {}: `tests/harness/brokers/run` asks a broker of \
                 that release",
                Version::NEWEST,
                setting.name
            );
        }
    }
}
