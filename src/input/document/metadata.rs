//! Metadata about one client in a file: its kind, releases, container and framework-supplied settings.

use std::{borrow::Cow, fmt};

use super::{because::Because, host::Host};
use crate::{
    base::source::Span,
    base::version::{Family, VersionSet},
};

/// The facts that the enclosing file provides about a client, other than its entries.
///
/// A plain properties file has to be classified from its name and keys. A Compose service or Strimzi resource
/// also determines the kind of client, its release and its brokers, which readers record here. A client
/// with this metadata is a part.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClientMetadata {
    /// The name of the embedded file, such as `consumer.properties`. Empty if there is no meaningful name.
    pub name: String,
    /// `None` if the file exists only for these settings.
    pub(crate) host: Option<Host>,
    /// The kind of client, if it is known regardless of the settings.
    pub reader: Option<ClientKind>,
    /// The Kafka releases that the file declares for the client.
    pub release: Option<DeclaredReleases>,
    /// The value of `client` that an inventory gives the client's service, in place of that of its file.
    pub(crate) listed: Option<RequestedReleases>,
    /// Whether the client also receives settings from another source, such as an operator or another file.
    pub is_completed: bool,
    /// The application profile that the client is limited to, such as `prod`.
    pub profile: Option<String>,
    /// The settings that a framework, image or operator supplies in addition to the entries.
    pub given: Vec<FrameworkSetting>,
    /// The entries that apply only to some releases, as pairs of entry index and releases.
    pub partly: Vec<(usize, VersionSet)>,
    /// The indices of the sibling parts that configure this client's brokers.
    pub brokers: Vec<usize>,
    /// The file offset of the application that creates the client.
    pub application: usize,
    /// The deployment details of the client's container.
    pub container: Container,
}

/// The deployment details of a container, other than its Kafka settings.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Container {
    /// Whether the image builds the whole configuration from these settings, without a base file.
    pub is_whole: bool,
    /// Whether the container exits if a port or host variable is set in addition to `advertised.listeners`.
    pub refuses_port: bool,
    /// Whether Kubernetes injects `KAFKA_PORT` into the container because of a Service in the same file.
    pub has_port_of_service: bool,
    /// The span of a MirrorMaker 2 worker's `connectCluster`, if a mirror targets a different cluster.
    pub elsewhere: Option<Span>,
    /// The `replication.policy.class` of the source connector in the same mirror. Empty if that connector
    /// does not set it.
    pub policy: Option<Box<str>>,
    /// The number of brokers in the cluster, or 0 if the file does not define all of them.
    pub nodes: usize,
    /// The ports on which other containers in the file address this one by name.
    pub ports: Vec<u16>,
}

/// The Kafka releases that a file declares, for example in an image tag.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeclaredReleases {
    /// The possible releases, never empty. There may be several, because a platform version or image tag may
    /// not identify the patch.
    pub releases: VersionSet,
    /// A short description of the declaration, such as `spec.version 3.9.1`.
    pub because: String,
}

/// A value of `client`, which may name releases of several libraries.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct RequestedReleases {
    pub(crate) releases: VersionSet,
    /// The flag or the line that has the value.
    pub(crate) because: String,
    pub(crate) is_flag: bool,
    /// The libraries for which it names a newer release than all known ones.
    pub(crate) newer: Vec<Family>,
}

/// A setting that a framework, image or operator supplies. The file's entries take precedence over it.
#[derive(Clone, PartialEq, Eq)]
pub struct FrameworkSetting {
    /// The Kafka key.
    pub key: Cow<'static, str>,
    /// The supplied value.
    pub value: Cow<'static, str>,
    /// A short description of where the value comes from.
    pub because: Because,
    /// The kafka-clients releases on which the setting is supplied.
    pub releases: VersionSet,
}

impl FrameworkSetting {
    /// Creates a setting that is supplied on `releases` for the specified reason.
    pub fn new(
        key: impl Into<Cow<'static, str>>,
        value: impl Into<Cow<'static, str>>,
        reason: impl Into<Because>,
        releases: VersionSet,
    ) -> Self {
        Self { key: key.into(), value: value.into(), because: reason.into(), releases }
    }
}

/// Shows the key only: values may be secrets.
impl fmt::Debug for FrameworkSetting {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Given").field("key", &self.key).finish_non_exhaustive()
    }
}

/// The kind of client or server that reads a group of settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ClientKind {
    /// A broker.
    Broker,
    /// A connector.
    Connector,
    /// A Connect worker, provided that its keys confirm this. Other applications also use `CONNECT_`
    /// variables.
    LikelyWorker,
    /// A Kafka Connect worker.
    Worker,
    /// A producer, regardless of the other settings in the file.
    Producer,
    /// A consumer.
    Consumer,
    /// An admin client.
    Admin,
    /// A Kafka Streams application.
    Streams,
    /// Clients whose roles are not specified.
    Clients,
    /// An application that creates its clients from these settings.
    Application,
}

impl ClientKind {
    /// Whether the client is created by a framework that supplies additional settings, such as Spring Boot,
    /// Quarkus or the Strimzi bridge.
    #[must_use]
    pub const fn is_application_client(self) -> bool {
        !matches!(self, Self::Broker | Self::Connector | Self::LikelyWorker | Self::Worker)
    }
}
