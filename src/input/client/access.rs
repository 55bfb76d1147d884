//! Creates a plain client, and gives the facts about any client other than its entries.

use std::sync::{Arc, LazyLock, OnceLock};

use super::{
    declared::{DeclaredClient, describe_declared_environments},
    stack::LayeredClient,
    types::{Client, Flattened, Settings},
};
use crate::{
    base::{
        sort::sorted_unique,
        source::{Source, escaped},
        version::{Family, VersionSet},
    },
    input::document::{
        ClientIdentity, ClientKind, ClientMetadata, Container, DeclaredReleases, Document, FrameworkSetting,
        Gap, Host, RequestedReleases, Syntax,
    },
    kafka::key,
};

/// Reads a whole document as the settings of one client.
impl From<Document> for Client {
    fn from(document: Document) -> Self {
        let gaps = document.gaps().to_vec();
        Self::new(Settings::Plain(document), gaps)
    }
}

impl Client {
    pub(super) fn new(settings: Settings, gaps: Vec<Gap>) -> Self {
        Self { settings, metadata: None, gaps, worker: None, identity: OnceLock::new() }
    }

    /// Turns the client into a part of its file, with the specified metadata.
    pub(crate) fn with_metadata(self, metadata: ClientMetadata) -> Self {
        Self { metadata: Some(Arc::new(metadata)), ..self }
    }

    pub(super) fn flattened(&self) -> Option<&Flattened> {
        match &self.settings {
            Settings::Plain(_) => None,
            Settings::Layered(flattened) => Some(flattened),
        }
    }

    /// Returns the client's layers and what its reader knows about it, or `None` for a plain client.
    pub(crate) fn layered(&self) -> Option<&LayeredClient> {
        self.flattened().map(|flattened| &flattened.layered)
    }

    /// Returns the document of a plain client, or else of the file that the client is listed under.
    pub(crate) fn document(&self) -> &Document {
        match &self.settings {
            Settings::Plain(document) => document,
            Settings::Layered(flattened) => flattened.owner.document(),
        }
    }

    /// Whether one of the two clients is a clone of the other.
    pub(crate) fn is_same(&self, other: &Self) -> bool {
        match (&self.settings, &other.settings) {
            (Settings::Plain(own), Settings::Plain(other)) => own.id() == other.id(),
            (Settings::Layered(own), Settings::Layered(other)) => Arc::ptr_eq(own, other),
            _ => false,
        }
    }

    /// Returns the file that the client is listed under.
    #[must_use]
    pub fn source(&self) -> &Source {
        self.document().source()
    }

    /// Returns the syntax of the client's file, or of the embedded file that configures it.
    #[must_use]
    pub fn syntax(&self) -> Syntax {
        match &self.settings {
            Settings::Plain(document) => document.syntax(),
            Settings::Layered(flattened) => {
                flattened.layered.embedded_file().map_or_else(|| flattened.owner.syntax(), Document::syntax)
            }
        }
    }

    /// Whether the client is a whole file in UTF-16, so that Java reads none of its keys.
    pub(crate) fn is_utf16(&self) -> bool {
        self.layered().is_none() && self.document().decoded_as_utf16().is_some()
    }

    /// Returns the client that the author meant, if its file is UTF-16, which Java cannot read.
    pub(crate) fn decoded_as_utf16(&self) -> Option<Self> {
        match &self.settings {
            Settings::Plain(document) => document.decoded_as_utf16().cloned().map(Self::from),
            Settings::Layered(_) => None,
        }
    }

    /// Formats a place for messages: `line 3` in the client's file, or `path:3` in another.
    pub(crate) fn describe_line(&self, source: &Source, line: usize) -> String {
        if source.name() == self.source().name() {
            format!("line {line}")
        } else {
            format!("{}:{line}", escaped(source.name()))
        }
    }

    /// Returns the records of the client's unchecked settings, in file order and without duplicates.
    pub(crate) fn gaps(&self) -> Vec<Gap> {
        sorted_unique(self.gaps.iter().cloned())
    }

    pub(crate) fn metadata(&self) -> Option<&ClientMetadata> {
        self.metadata.as_deref()
    }

    /// Whether the client has metadata from a reader. That also holds for a whole file that is one connector or container.
    #[must_use]
    pub fn is_part(&self) -> bool {
        self.metadata.is_some()
    }

    /// Returns the name of the file or, for a part, of the embedded file, such as `consumer.properties`.
    #[must_use]
    pub fn file_name(&self) -> &str {
        self.metadata().map_or_else(|| self.source().file_name(), |metadata| &metadata.name)
    }

    /// Returns the kind of client, if the enclosing file determines it.
    #[must_use]
    pub fn client_kind(&self) -> Option<ClientKind> {
        self.metadata()?.reader
    }

    /// Returns the Kafka releases that the enclosing file declares for this client.
    #[must_use]
    pub fn release(&self) -> Option<&DeclaredReleases> {
        self.metadata()?.release.as_ref()
    }

    /// Whether the client's release comes from an inventory, so that `client` does not apply to it.
    pub(crate) fn has_listed_release(&self) -> bool {
        self.listed_releases().is_some_and(|listed| !listed.releases.of_family(self.family()).is_empty())
    }

    pub(crate) fn listed_releases(&self) -> Option<&RequestedReleases> {
        self.metadata()?.listed.as_ref()
    }

    /// Whether the client also receives settings from another source.
    #[must_use]
    pub fn has_external_settings(&self) -> bool {
        self.metadata().is_some_and(|metadata| metadata.is_completed)
    }

    /// Returns the settings that a framework, image or operator supplies to the client.
    #[must_use]
    pub fn framework_settings(&self) -> &[FrameworkSetting] {
        self.metadata().map_or(&[], |metadata| &metadata.given)
    }

    /// Returns the entries that apply only to some releases, as pairs of entry index and releases.
    #[must_use]
    pub fn release_limited_entries(&self) -> &[(usize, VersionSet)] {
        self.metadata().map_or(&[], |metadata| &metadata.partly)
    }

    /// Returns the application profile that the client is limited to, such as `prod`.
    #[must_use]
    pub fn profile(&self) -> Option<&str> {
        self.metadata()?.profile.as_deref()
    }

    /// Returns the indices of the parts of the same file that configure this client's brokers.
    #[must_use]
    pub fn brokers(&self) -> &[usize] {
        self.metadata().map_or(&[], |metadata| &metadata.brokers)
    }

    /// Returns the deployment details of the client's container, if the client is a part.
    #[must_use]
    pub fn container(&self) -> Option<&Container> {
        self.metadata().map(|metadata| &metadata.container)
    }

    /// Returns the kind of source that configures the client, such as `compose`.
    #[must_use]
    pub fn source_kind(&self) -> Option<&'static str> {
        self.host().map(Host::name)
    }

    pub(crate) fn host(&self) -> Option<Host> {
        self.metadata()?.host
    }

    /// Returns the file offset of the application that creates this client.
    #[must_use]
    pub fn application_offset(&self) -> usize {
        self.metadata().map_or(0, |metadata| metadata.application)
    }

    pub(crate) fn family(&self) -> Family {
        self.layered().map_or(Family::Java, |layered| layered.library.family())
    }

    /// Returns the client's layers, unless its family is Java.
    pub(crate) fn non_java(&self) -> Option<&LayeredClient> {
        self.layered().filter(|layered| layered.library.family() != Family::Java)
    }

    pub(crate) fn declared(&self) -> Option<&DeclaredClient> {
        self.layered()?.declared.as_deref()
    }

    /// Returns the client's service and name. They are empty if its file was parsed outside a run.
    pub(crate) fn identity(&self) -> &Arc<ClientIdentity> {
        static UNASSIGNED: LazyLock<Arc<ClientIdentity>> = LazyLock::new(Arc::default);
        self.identity.get().unwrap_or(&UNASSIGNED)
    }

    pub(crate) fn assign_identity(&self, identity: Arc<ClientIdentity>) {
        self.identity.get_or_init(|| identity);
    }

    /// Returns the Connect worker that runs this connector, if it is known.
    pub(crate) fn worker(&self) -> Option<&Self> {
        self.worker.as_deref()
    }

    /// Returns the label that distinguishes this client from others with the same file and role, such as
    /// `channel orders, profile prod`.
    pub(crate) fn label(&self) -> Option<String> {
        let name = self.layered().and_then(|layered| layered.name.clone());
        let environments = self
            .declared()
            .and_then(|declared| describe_declared_environments(&declared.environment_names()));
        let profile = self.profile().map(|name| format!("profile {name}"));
        let parts: Vec<String> = name.into_iter().chain(profile).chain(environments).collect();
        (!parts.is_empty()).then(|| parts.join(", "))
    }

    /// Returns the label that commands show, which also names the service.
    pub(crate) fn title(&self) -> Option<String> {
        let unused = self.layered().filter(|layered| layered.is_unused).map(|_| "unused".to_owned());
        self.identity().qualify(self.label()).into_iter().chain(unused).reduce(|a, b| format!("{a}, {b}"))
    }

    /// Whether the client stands for all lines of one or more plain properties files.
    pub(crate) fn is_whole_file(&self) -> bool {
        !self.is_part() || self.layered().is_some_and(|layered| layered.has_whole_files)
    }

    /// Whether this is a plain file that code outside tests loads for the client `other`. A declaration replaces what
    /// code shows. A consumer that replaces the file's group only borrows its settings, unless it is a transaction's input.
    pub(crate) fn is_loaded_by(&self, other: &Self) -> bool {
        let Some(layered) = other.layered().filter(|layered| layered.is_in_main_code()) else {
            return false;
        };

        let [own_group, other_group] =
            [self, other].map(|client| client.last("group.id").map(|entry| entry.marked_value()));
        self.is_whole_file()
            && self.declared().is_none()
            && (own_group.is_none() || own_group == other_group || layered.has_certain_offset_link())
            && layered.loads(self.source().name())
    }

    pub(crate) fn has_transactional_id(&self) -> bool {
        key::TRANSACTIONAL_ID.counterpart(self.family()).is_some_and(|key| {
            self.last(key.name()).is_some()
                || self.framework_settings().iter().any(|given| given.key == key.name())
        })
    }
}
