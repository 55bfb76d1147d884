//! Known keys that no Java client accepts, with their owners and their Java equivalents.

use crate::{
    analysis::rule::{
        definition::{FileRule, Rule},
        input::RuleInput,
    },
    kafka::{ClientType, KeyId, Role, key},
    model::framework::Framework,
};

/// A key that no Java client accepts because it belongs to another component or is a common typo. Each is a
/// row of `names.tsv`.
#[derive(Debug)]
pub struct Foreign {
    /// The name of the key.
    pub name: &'static str,
    /// The component that the key belongs to.
    pub whose: KeyOwner,
    /// The equivalent Java client key, if there is one.
    pub meant: Option<KeyId>,
    /// Whether the equivalent key accepts the value unchanged. False if it uses another unit, or expects
    /// another file or address; the table marks this with a leading `~`.
    pub takes_value: bool,
}

/// The component that a foreign key belongs to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum KeyOwner {
    /// A broker setting.
    Broker,
    /// A setting of Connect workers or connectors.
    Connect,
    /// A setting of clients that are based on librdkafka.
    Librdkafka,
    /// A setting of the Scala consumer, which was removed after 1.1.1.
    OldConsumer,
    /// A setting of the Scala producer.
    OldProducer,
    /// A Kafka Streams setting.
    Streams,
    /// A topic setting.
    Topic,
    /// A common typo that edit distance would not detect.
    Typo,
}

/// The special case of a name, from the `note` column of `names.tsv`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum NameNote {
    /// Applications have a setting of the same name, so it is no [`Foreign`] key.
    AlsoOfApplications,
    /// librdkafka's name for a credential that the Java client takes from `sasl.jaas.config`.
    Credential,
    /// The Java client has an equivalent for each codec, so the table cannot name one.
    DependsOnCodec,
}

include!(concat!(env!("OUT_DIR"), "/foreign_names.rs"));

impl NameNote {
    pub(crate) fn of(name: &str) -> Option<Self> {
        NOTES.iter().find(|(listed, _)| *listed == name).map(|(_, note)| *note)
    }
}

impl Foreign {
    /// Looks up a foreign key by name.
    #[must_use]
    pub fn named(name: &str) -> Option<&'static Self> {
        NAMES.binary_search_by(|foreign| foreign.name.cmp(name)).ok().map(|at| &NAMES[at])
    }

    /// Returns the id of the rule that reports this key in a client's file.
    #[must_use]
    pub fn rule(&self) -> &'static str {
        Rule::of(self.whose.reporting_rule()).id
    }

    /// Returns all foreign keys, sorted by name.
    #[must_use]
    pub fn all() -> &'static [Self] {
        &NAMES
    }
}

impl KeyOwner {
    /// Returns the rule that reports this owner's keys in a client's file.
    pub(in crate::analysis::rule) const fn reporting_rule(self) -> FileRule {
        match self {
            Self::Broker => FileRule::BrokerKeyInClient,
            Self::Connect => FileRule::ConnectKeyInClient,
            Self::Librdkafka => FileRule::LibrdkafkaName,
            Self::OldConsumer | Self::OldProducer => FileRule::OldClientName,
            Self::Streams => FileRule::StreamsKeyInClient,
            Self::Topic => FileRule::TopicKeyInClient,
            Self::Typo => FileRule::MisspeltKey,
        }
    }

    /// Returns the names of this owner's keys that no client accepts.
    pub(super) fn keys(self) -> impl Iterator<Item = &'static str> {
        NAMES.iter().filter(move |foreign| foreign.whose == self).map(|foreign| foreign.name)
    }
}

impl RuleInput<'_> {
    /// Whether `name` is a client key, or a key of the framework or broker that reads this file.
    pub(in crate::analysis::rule) fn is_relevant_key(&self, name: &str) -> bool {
        let owners: &[KeyOwner] = match self.role {
            // No table lists the keys that follow a cluster or flow prefix.
            Role::MirrorMaker => return true,
            Role::Connector
                if Framework::SinkConnector.has_key(name) || Framework::SourceConnector.has_key(name) =>
            {
                return true;
            }
            Role::Streams => &[KeyOwner::Streams],
            Role::ConnectWorker | Role::Connector => &[KeyOwner::Connect],
            Role::Broker => &[KeyOwner::Broker, KeyOwner::Topic],
            _ => &[],
        };
        let is_key_of_owner = || Foreign::named(name).is_some_and(|foreign| owners.contains(&foreign.whose));
        KeyId::named(name).is_some() || (!owners.is_empty() && is_key_of_owner())
    }
}

/// Returns the intended key if `name` is a listed typo of a key that all clients have.
pub(super) fn correct_known_typo(name: &str) -> Option<KeyId> {
    let intended = Foreign::named(name).filter(|foreign| foreign.whose == KeyOwner::Typo)?.meant;
    intended.filter(|key| ClientType::ALL.into_iter().all(|client| key.is_known_to(client)))
}

/// Whether `name` is listed in `names.tsv`.
pub(super) fn is_listed(name: &str) -> bool {
    Foreign::named(name).is_some()
}

/// Returns the key intended by a name that follows a client prefix, if the name is a listed foreign key or
/// lacks its unit suffix. Application-defined keys do not occur after such a prefix.
pub(super) fn suggest_prefixed_key(name: &str, is_candidate: impl Fn(KeyId) -> bool) -> Option<KeyId> {
    let listed = Foreign::named(name).and_then(|foreign| foreign.meant);
    let with_unit = || [".ms", ".bytes"].into_iter().find_map(|unit| KeyId::named(&format!("{name}{unit}")));
    listed.filter(|key| is_candidate(*key)).or_else(|| with_unit().filter(|key| is_candidate(*key)))
}
