//! A client as a stack of layers, with the metadata that its reader collected.

use std::sync::Arc;

use super::{
    caveat::Caveat,
    declared::DeclaredClient,
    evidence::Inference,
    facts::{ApplicationFacts, CodeFacts, CommitFacts, DeploymentFacts},
    insertion::{Insertion, PrefixedInsertion},
    layer::ClientLayer,
    library::{ClientLibrary, ReleaseSource},
    line_override::Override,
    problem::Problem,
    setting::LayerSetting,
    unread_source::UnreadSource,
};
use crate::{
    base::source::{Source, Span},
    base::version::{Version, VersionSet},
    input::document::{ClientMetadata, ContainerId, DeclaredReleases, Document, EndpointKind, Gap},
    kafka::Role,
};

/// A Kafka client, or a worker, connector or broker, with all the configuration that it receives.
///
/// Readers stack the layers in the order in which the runtime applies them, so the last setting of a key
/// wins. The layers may come from many files, but the client is listed under exactly one. `attach` flattens
/// the layers into a `Client` of that file, which is the form that rules read.
#[derive(Clone)]
#[expect(clippy::struct_excessive_bools, reason = "separate facts about a client, not states")]
pub(crate) struct LayeredClient {
    /// The file that the client is listed under. The project settings and build files of this file apply.
    pub(crate) file: Source,
    /// The span in `file` that creates the client. Findings about absent keys point here.
    pub(crate) site: Option<Span>,
    /// The configuration layers. Later layers override earlier ones.
    pub(crate) layers: Vec<ClientLayer>,
    /// The client's role. If `None`, it is derived from `metadata.reader`, or else from the keys.
    pub(crate) role: Option<Role>,
    pub(crate) library: ClientLibrary,
    /// How `metadata.release` was chosen, unless the library is the Java client.
    pub(crate) release_source: ReleaseSource,
    /// The name that distinguishes the client from others in its profile, such as `channel orders` or
    /// `service connect`.
    pub(crate) name: Option<String>,
    pub(crate) declared: Option<Arc<DeclaredClient>>,
    /// Whether the layers are plain properties files, which rules read as they read one such file.
    pub(crate) has_whole_files: bool,
    /// Whether the keys under a declared prefix have a spelling that the application must translate.
    pub(crate) has_translated_names: bool,
    /// The client's framework, profile, release and container. `given` and `partly` are derived from the
    /// layers.
    pub(crate) metadata: ClientMetadata,
    /// Whether the layers are the client's entire configuration, as `--complete` declares for a file.
    pub(crate) is_complete: bool,
    /// Whether open layers are assumed to be empty, just as a fallback value in code is assumed to apply.
    pub(crate) assumes_no_other_settings: bool,
    /// The reason why the settings are only inferred to reach a client. `None` if the reader observed it.
    pub(crate) inference: Option<Inference>,
    /// Whether the settings are a named section that no client library reads by itself.
    pub(crate) is_unclaimed_section: bool,
    /// Whether a test creates the client.
    pub(crate) is_test: bool,
    /// Whether the service never creates this client. Rules check its settings, but it has no guarantees.
    pub(crate) is_unused: bool,
    /// Whether the client is known to have started, because it was read from a log.
    pub(crate) has_started: bool,
    pub(crate) overlaid: Vec<OverlaidValue>,
    pub(crate) caveats: Vec<Caveat>,
    pub(crate) overrides: Vec<Override>,
    /// The strategy that fixes use to add a key. `None` if keys cannot be added.
    pub(crate) insertion: Option<Arc<dyn Insertion>>,
    /// Files that affect the client without containing any of its settings, such as a file that activates a
    /// profile.
    pub(crate) depends_on: Vec<Source>,
    pub(crate) problems: Vec<Problem>,
    /// The parts of the configuration that could not be checked. Spans are in `file`.
    pub(crate) gaps: Vec<Gap>,
    pub(crate) code: CodeFacts,
    pub(crate) application: ApplicationFacts,
    pub(crate) deployment: DeploymentFacts,
    pub(crate) commits: CommitFacts,
}

/// A value that an overlay gives to a client of the file below it, if code loads both.
#[derive(Clone, Debug)]
pub(crate) struct OverlaidValue {
    /// One of that client's values in its own file.
    pub(crate) beside: Span,
    pub(crate) key: &'static str,
    pub(crate) value: String,
}

impl LayeredClient {
    /// Whether the project has the code or the application that creates the client.
    pub(crate) const fn has_code(&self) -> bool {
        self.code.call.is_some() || (self.application.id.is_some() && !self.application.lacks_own_files)
    }

    /// Whether the client is known to take part in committing offsets in a transaction.
    pub(crate) fn has_certain_offset_link(&self) -> bool {
        self.commits.offset_links.iter().any(|link| link.is_certain)
    }

    /// Whether code outside tests creates the client.
    pub(crate) fn is_in_main_code(&self) -> bool {
        self.code.call.is_some() && !self.is_test
    }

    /// Whether the whole file with this display path is a layer of the client.
    pub(crate) fn loads(&self, name: &str) -> bool {
        self.whole_files().any(|file| file.name() == name)
    }

    /// Returns the files of which every line is a setting of the client.
    pub(crate) fn whole_files(&self) -> impl Iterator<Item = &Source> {
        self.layers.iter().filter_map(|layer| Some(layer.document.as_ref()?.source()))
    }

    pub(crate) fn endpoint(&self) -> Option<EndpointKind> {
        self.application
            .channel
            .as_ref()
            .map(|_| EndpointKind::Channel)
            .or(self.application.is_binding.then_some(EndpointKind::Binding))
    }

    pub(crate) fn new(file: &Source, layers: Vec<ClientLayer>) -> Self {
        Self {
            file: file.clone(),
            site: None,
            layers,
            role: None,
            library: ClientLibrary::Java,
            release_source: ReleaseSource::Newest,
            name: None,
            declared: None,
            has_whole_files: false,
            has_translated_names: false,
            metadata: ClientMetadata::default(),
            is_complete: false,
            assumes_no_other_settings: false,
            inference: None,
            is_unclaimed_section: false,
            is_test: false,
            is_unused: false,
            has_started: false,
            overlaid: Vec::new(),
            caveats: Vec::new(),
            overrides: Vec::new(),
            insertion: None,
            depends_on: Vec::new(),
            problems: Vec::new(),
            gaps: Vec::new(),
            code: CodeFacts::default(),
            application: ApplicationFacts::default(),
            deployment: DeploymentFacts::default(),
            commits: CommitFacts::default(),
        }
    }

    /// Creates a client that loads plain properties files. New keys go in `file`.
    pub(crate) fn of_files(file: &Document, layers: Vec<ClientLayer>) -> Self {
        let mut client = Self { has_whole_files: true, ..Self::new(file.source(), layers) };
        client.metadata.name = file.source().file_name().into();
        client.insertion =
            Some(Arc::new(PrefixedInsertion { document: file.clone(), prefix: String::new() }));
        client
    }

    /// Sets the client's library. For a library other than the Java client, also selects its newest release.
    pub(crate) fn with_library(mut self, library: ClientLibrary) -> Self {
        if library == ClientLibrary::Java {
            return self;
        }
        let releases = VersionSet::one(Version::newest_of(library.family()));
        self.metadata.release = Some(DeclaredReleases {
            releases,
            because: "the newest known release, because none was specified".into(),
        });
        Self { library, ..self }
    }

    /// Returns the qualified name of a nested client, such as `service shop, channel orders`.
    pub(crate) fn nested_name(&self, inner: Option<String>) -> Option<String> {
        self.name.iter().cloned().chain(inner).reduce(|outer, inner| format!("{outer}, {inner}"))
    }

    /// Returns the client's name without that of the container which runs it.
    pub(crate) fn name_in_every_container(&self) -> Option<&str> {
        let name = self.name.as_deref()?;
        self.deployment.workload.as_ref().map_or(Some(name), |workload| workload.own_name(name))
    }

    /// Identifies the container whose variables are this client's settings.
    pub(crate) fn container_id(&self) -> Option<ContainerId> {
        self.deployment.workload.as_ref().map(|workload| ContainerId {
            environment: workload.environment_name(),
            name: workload.client_prefix(),
            manifest: self.file.name().into(),
        })
    }

    /// Returns all settings, from the lowest priority to the highest.
    pub(crate) fn settings(&self) -> impl DoubleEndedIterator<Item = &LayerSetting> + Clone {
        self.layers.iter().flat_map(|layer| &layer.settings)
    }

    /// Returns the client's configuration file if it is embedded in another file, such as a ConfigMap.
    pub(crate) fn embedded_file(&self) -> Option<&Document> {
        let mut documents = self.layers.iter().filter_map(|layer| layer.document.as_ref());
        documents.find(|document| document.embedded_text().is_some())
    }

    /// Whether the client is a plain list of settings, such as a properties file, rather than one created by
    /// a known framework or by code.
    pub(crate) fn is_plain(&self) -> bool {
        self.library == ClientLibrary::Java
            && self.role.is_none()
            && self.name.is_none()
            && self.application.id.is_none()
            && !self.is_open()
    }

    /// Whether this is a pseudo-client for settings in code that could not be traced to a real client. Rules
    /// check it, but commands that describe clients skip it.
    pub(crate) fn is_unattached(&self) -> bool {
        self.inference == Some(Inference::Unattached)
    }

    pub(crate) fn unread_sources(&self) -> impl Iterator<Item = &UnreadSource> {
        self.layers.iter().filter_map(|layer| layer.open.as_ref())
    }

    /// Returns an empty open layer for each source that was not read.
    pub(crate) fn open_layers(&self) -> impl Iterator<Item = ClientLayer> {
        self.unread_sources().cloned().map(ClientLayer::open)
    }

    /// Returns the reasons why the client may receive settings that were not read.
    pub(crate) fn open_reasons(&self) -> impl Iterator<Item = &str> {
        self.unread_sources().map(|source| source.reason.as_str())
    }

    /// Whether the client was only partly read.
    pub(crate) fn is_open(&self) -> bool {
        self.open_reasons().next().is_some()
    }

    /// Whether an open layer may determine the value of `key`, because it is above the key's last setting or
    /// nothing sets the key.
    pub(crate) fn may_override(&self, key: &str) -> bool {
        self.overriding_layers(key).next().is_some()
    }

    /// Whether a source that the client is known to load may set `key`. An override is not known to reach the client,
    /// so it excuses no missing setting. Nor does a file that lacks the key.
    pub(crate) fn may_load(&self, key: &str) -> bool {
        self.sources_that_may_set(key).next().is_some()
    }

    /// Returns the sources for which [`Self::may_load`] holds.
    pub(crate) fn sources_that_may_set(&self, key: &str) -> impl Iterator<Item = &UnreadSource> {
        self.overriding_layers(key).flat_map(|layer| &layer.open).filter(move |source| {
            let may_have_key =
                source.written_keys.as_ref().is_none_or(|keys| keys.iter().any(|name| name == key));
            !source.is_override && may_have_key
        })
    }

    /// Returns the open layers that may determine the value of `key`, the highest first.
    pub(crate) fn overriding_layers(&self, key: &str) -> impl Iterator<Item = &ClientLayer> {
        let lacks_key = move |layer: &&ClientLayer| layer.settings.iter().all(|setting| setting.key != key);
        self.layers.iter().rev().take_while(lacks_key).filter(move |layer| layer.is_open_for(key))
    }

    /// Returns every file that contributes to the client, possibly more than once.
    pub(crate) fn sources(&self) -> impl Iterator<Item = &Source> {
        let locations = self.settings().filter_map(LayerSetting::location);
        let settings =
            locations.flat_map(|at| [at.source()].into_iter().chain(at.via.iter().map(|via| &via.source)));
        let documents = self.layers.iter().filter_map(|layer| Some(layer.document.as_ref()?.source()));
        let problems = self.problems.iter().filter_map(|problem| problem.file.as_ref());
        let caveats = self.caveats.iter().filter_map(|caveat| Some(&caveat.at.as_ref()?.source));
        let others = documents.chain(problems).chain(caveats).chain(&self.depends_on);
        [&self.file]
            .into_iter()
            .chain(settings)
            .chain(others)
            .chain(self.overrides.iter().map(|line| &line.at.source))
    }
}
