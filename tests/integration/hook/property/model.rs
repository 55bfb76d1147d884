//! A repository of Kafka services. Ids survive every edit and are never written to a file.

use std::collections::{BTreeMap, BTreeSet};

pub(super) const PROFILES: [&str; 2] = ["prod", "staging"];

#[derive(Clone, PartialEq)]
pub(super) struct Repository {
    pub(super) services: Vec<Service>,
    /// The guarantees that `ackward.toml` requires.
    pub(super) required: &'static [&'static str],
    /// The profile to which the requirement is limited.
    pub(super) required_profile: Option<&'static str>,
    pub(super) readme: String,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Kind {
    Plain,
    Spring,
    Quarkus,
    Java,
    Python,
}

impl Kind {
    pub(super) const ALL: [Self; 5] = [Self::Plain, Self::Spring, Self::Quarkus, Self::Java, Self::Python];

    pub(super) fn is_framework(self) -> bool {
        matches!(self, Self::Spring | Self::Quarkus)
    }
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Format {
    Properties,
    Yaml,
    /// One YAML file that also holds the profiles.
    SingleYaml,
}

#[derive(Clone, PartialEq)]
pub(super) struct Service {
    pub(super) kind: Kind,
    pub(super) name: String,
    pub(super) directory: String,
    pub(super) clients: BTreeMap<ClientId, Client>,
    pub(super) profiles: BTreeSet<&'static str>,
    pub(super) manifests: BTreeMap<usize, Manifest>,
    pub(super) format: Format,
    /// Whether clients and settings are written in reverse order.
    pub(super) is_reversed: bool,
    /// The number of comment lines at the top of each file with settings.
    pub(super) comments: usize,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Role {
    Producer,
    Consumer,
}

pub(super) type ClientId = (Role, usize);

#[derive(Clone, PartialEq)]
pub(super) struct Client {
    /// The name of its file, channel, method or variable.
    pub(super) name: String,
    /// The class or Python module that holds its code.
    pub(super) unit: String,
    /// Its topic, group or transactional id.
    pub(super) topic: String,
    /// Whether a factory bean replaces Spring Boot's.
    pub(super) has_factory: bool,
    /// The written settings. `true` stands for the value that gives the guarantee.
    pub(super) settings: BTreeMap<(Layer, Key), bool>,
}

/// A Deployment or a Compose service that runs a module.
#[derive(Clone, PartialEq)]
pub(super) struct Manifest {
    pub(super) name: String,
    pub(super) is_compose: bool,
    pub(super) profile: Option<&'static str>,
}

/// A place where settings are written.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Layer {
    Base,
    Profile(&'static str),
    Manifest(usize),
    Factory,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Key {
    Acks,
    Idempotence,
    TransactionalId,
    Isolation,
    AutoCommit,
}

impl Role {
    pub(super) fn keys(self) -> &'static [Key] {
        match self {
            Self::Producer => &[Key::Acks, Key::Idempotence, Key::TransactionalId],
            Self::Consumer => &[Key::Isolation, Key::AutoCommit],
        }
    }
}

impl Service {
    /// Removes a profile or manifest with its settings.
    pub(super) fn remove_layer(&mut self, layer: Layer) {
        self.profiles.retain(|name| Layer::Profile(name) != layer);
        self.manifests.retain(|id, _| Layer::Manifest(*id) != layer);
        for client in self.clients.values_mut() {
            client.settings.retain(|(other, _), _| *other != layer);
        }
    }

    /// Returns the layers of its profiles and manifests.
    pub(super) fn overlays(&self) -> Vec<Layer> {
        let profiles = self.profiles.iter().copied().map(Layer::Profile);
        profiles.chain(self.manifests.keys().copied().map(Layer::Manifest)).collect()
    }
}

impl Client {
    pub(super) fn remove_factory(&mut self) {
        self.has_factory = false;
        self.settings.retain(|(layer, _), _| *layer != Layer::Factory);
    }
}
