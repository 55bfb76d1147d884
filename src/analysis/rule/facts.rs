//! Broker settings that are known from a broker file, the command line or the broker release.

use std::collections::{BTreeMap, BTreeSet};

use crate::{
    base::version::Version,
    input::{
        client::{Client, ClientEntry, ParsedFile},
        document::{ClientKind, Container},
    },
    kafka::{BrokerSetting, Default, Type, Value},
};

/// The known settings and release of the brokers that clients connect to.
///
/// Rules use these to compare a client with its cluster. A setting that is not listed has Kafka's default
/// only if `version` or `whole_file` is set; otherwise it is unknown.
#[derive(Clone, PartialEq, Eq, std::default::Default, Debug)]
pub struct BrokerFacts {
    /// The known broker settings, by name.
    pub settings: BTreeMap<String, Fact>,
    /// The broker release, which determines the defaults.
    pub version: Option<Version>,
    /// Whether `settings` comes from a complete broker file, so that any other setting has its default.
    pub whole_file: bool,
    /// The number of brokers. It is only recorded if their transaction log has the default replication factor.
    pub count: Option<usize>,
}

/// The value of one broker setting, with its source.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Fact {
    /// The text of the value.
    pub value: String,
    /// The source of the value as shown in messages, such as `server.properties:3` or `--broker-set`.
    pub origin: String,
}

pub(super) const LOG_REPLICAS: &str = "transaction.state.log.replication.factor";

impl BrokerFacts {
    /// The empty set of facts, for unknown brokers.
    pub const NONE: &'static Self =
        &Self { settings: BTreeMap::new(), version: None, whole_file: false, count: None };

    /// Reads broker settings from a broker's configuration file, a file that embeds one, or the output of
    /// `kafka-configs.sh --describe`.
    pub fn of(file: &ParsedFile) -> Self {
        let brokers: Vec<&Client> = file
            .parts()
            .iter()
            .chain([file.whole()])
            .filter(|part| part.client_kind() == Some(ClientKind::Broker))
            .collect();
        if !brokers.is_empty() {
            return Self::from_brokers(brokers.into_iter());
        }
        // The output of `kafka-configs.sh` either lists the defaults too, or is known to be partial.
        Self {
            whole_file: !file.whole().entries().any(is_heading),
            ..Self::from_brokers([file.whole()].into_iter())
        }
    }

    /// Reads the settings of one broker.
    pub(crate) fn of_broker(broker: &Client) -> Self {
        Self::of(&broker.clone().into())
    }

    /// Combines the settings of several brokers, dropping any on which they disagree.
    pub fn from_brokers<'a>(brokers: impl Iterator<Item = &'a Client>) -> Self {
        let mut facts = Self::default();
        let mut differing = BTreeSet::new();
        let mut counts = BTreeSet::new();
        for broker in brokers {
            counts.extend(container_with_default_log(broker).map(|container| container.nodes));
            facts.version =
                broker.release().and_then(|declared| declared.releases.newest()).or(facts.version);
            for (name, fact) in settings_per_broker(broker).into_iter().flatten() {
                if facts.settings.get(&name).is_some_and(|earlier| earlier.value != fact.value) {
                    differing.insert(name.clone());
                }
                facts.settings.insert(name, fact);
            }
        }

        facts.settings.retain(|name, _| !differing.contains(name));
        if counts.len() == 1 {
            facts.count = counts.pop_first();
        }
        facts
    }

    /// Returns these facts with a connector's `topic.creation.default` overrides applied, or `None` if it has
    /// none.
    pub(super) fn with_topic_overrides(&self, connector: &Client) -> Option<Self> {
        /// Topic creation settings, each with the broker setting that it overrides.
        const TOPIC_OVERRIDES: [(&str, &str); 2] = [
            ("topic.creation.default.max.message.bytes", "message.max.bytes"),
            ("topic.creation.default.min.insync.replicas", "min.insync.replicas"),
        ];

        let overrides = TOPIC_OVERRIDES.iter().filter_map(|(key, name)| Some((connector.last(key)?, *name)));
        let settings: Vec<(ClientEntry<'_>, &str)> = overrides.collect();
        if settings.is_empty() {
            return None;
        }

        let mut facts = self.clone();
        for (entry, name) in settings {
            let origin = format!("{}:{}", connector.source().name(), entry.line);
            facts.settings.insert(name.to_owned(), Fact { value: entry.marked_value().to_owned(), origin });
        }
        Some(facts)
    }

    /// Returns the value of a broker setting, if it is known.
    pub fn value<'a>(&'a self, name: &str) -> Option<Value<'a>> {
        if let Some(fact) = self.settings.get(name) {
            return Value::parse(setting_type(name)?, &fact.value).ok();
        }
        let version = self.version.or(self.whole_file.then_some(Version::NEWEST))?;
        broker_default(name, version)
    }

    /// Returns Kafka's default for a broker setting in `version`, but only if its actual value is unknown.
    pub fn default_where_unknown<'a>(&self, name: &str, version: Version) -> Option<Value<'a>> {
        if self.value(name).is_some() || self.settings.contains_key(name) {
            None
        } else {
            broker_default(name, version)
        }
    }
}

/// Returns the settings of each broker in a file. There is one broker, unless `kafka-configs.sh` headings
/// separate several.
fn settings_per_broker(client: &Client) -> Vec<BTreeMap<String, Fact>> {
    let mut brokers = vec![BTreeMap::from_iter(default_log_replicas(client))];
    for entry in client.entries() {
        if is_heading(entry) {
            brokers.push(BTreeMap::new());
        } else if let (Some(value), Some(settings)) =
            (strip_describe_suffix(entry.marked_value()), brokers.last_mut())
        {
            let origin = format!("{}:{}", client.source().name(), entry.line);
            settings.insert(entry.key.to_owned(), Fact { value: value.to_owned(), origin });
        }
    }
    brokers
}

/// Returns a broker's container, if that is known to keep the default replication factor of the transaction log.
fn container_with_default_log(broker: &Client) -> Option<&Container> {
    let may_be_set = broker.last(LOG_REPLICAS).is_some()
        || broker.has_external_settings()
        || broker.layered().is_some_and(|client| client.may_override(LOG_REPLICAS));
    broker.container().filter(|container| container.is_whole && !may_be_set)
}

fn default_log_replicas(broker: &Client) -> Option<(String, Fact)> {
    container_with_default_log(broker)?;
    let value = broker_default(LOG_REPLICAS, Version::NEWEST)?.to_string();
    Some((LOG_REPLICAS.into(), Fact { value, origin: broker.source().name().into() }))
}

/// Whether an entry is a heading such as `All configs for broker 1 are:`, which the properties parser splits
/// after the first word.
fn is_heading(entry: ClientEntry<'_>) -> bool {
    entry.marked_value().starts_with("configs for ") && entry.marked_value().ends_with(" are:")
}

/// Strips the metadata that `kafka-configs.sh --describe` prints after a value. Returns `None` if it prints
/// `null` as the value.
fn strip_describe_suffix(value: &str) -> Option<&str> {
    let is_metadata = |(_, rest): &(&str, &str)| {
        ["true synonyms={", "false synonyms={"].iter().any(|sign| rest.starts_with(sign))
    };
    match value.split_once(" sensitive=").filter(is_metadata) {
        Some(("null", _)) => None,
        Some((value, _)) => Some(value),
        None => Some(value),
    }
}

fn setting_type(name: &str) -> Option<Type> {
    BrokerSetting::all().iter().find(|setting| setting.name == name).map(|setting| setting.kind)
}

fn broker_default<'a>(name: &str, version: Version) -> Option<Value<'a>> {
    match BrokerSetting::of(name, version)?.default {
        Default::Required | Default::Null => None,
        default => Some(default.value()),
    }
}
