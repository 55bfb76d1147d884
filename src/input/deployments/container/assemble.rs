//! Turns the parts of a deployment file into layered clients.

use std::{
    collections::{BTreeMap, HashMap},
    sync::Arc,
};

use super::{Contents, LoadedMounts, ModuleLink, Part, clients::brokers_by_host};
use crate::{
    base::{sort::sorted_unique, source::Source},
    input::{
        client::{
            ClientLayer, DeploymentFacts, Editable, LayerOrigin, LayerSetting, LayerValue, LayeredClient,
            ParsedFile, PrefixedInsertion, SettingLocation, attach,
        },
        document::{ClientKind, Document, Gap, Grammar, Syntax, UNKNOWN, unparsed_document},
        syntax::{grammar_context::GrammarContext, variables::EnvVar},
    },
};

/// Creates the grammar for a part of the current file (`None`), or for another file of the given syntax.
pub(crate) type GrammarFactory<'g> = &'g dyn Fn(Option<Syntax>, GrammarContext) -> Box<dyn Grammar>;

/// The clients, workers and brokers that a deployment file configures.
///
/// The clients still have their layers, so that an assembler can add the files of an application before
/// `to_file` flattens them. The other fields refer to `clients` by index, so its order matters.
pub(crate) struct Deployment {
    /// The file's document, before the clients are attached as parts.
    pub(crate) document: Document,
    /// The assembled clients. Brokers come first, and clients refer to them by their index in this list.
    pub(crate) clients: Vec<LayeredClient>,
    /// The module run by each container, keyed by the container's index in `clients`.
    pub(crate) modules: BTreeMap<usize, ModuleLink>,
    /// The application files that each container mounts, keyed by its index in `clients`.
    pub(crate) mounts: BTreeMap<usize, LoadedMounts>,
    /// Maps each host name to the indices of its brokers in `clients`.
    broker_hosts: HashMap<String, Vec<usize>>,
    /// The environment files that the clients load, each with the entries that its container receives.
    pub(crate) env_files: Vec<(Source, Vec<EnvVar>)>,
    /// The namespace and name of the Connect cluster that each of `clients` belongs to.
    pub(crate) clusters: Vec<Option<(String, String)>>,
}

impl Deployment {
    /// Creates the deployment for a file in which nothing could be checked.
    pub(crate) fn unchecked(source: &Source, gap: Gap) -> Self {
        Self::without_clients(unparsed_document(source, Syntax::Data).with_gaps([gap]))
    }

    pub(crate) fn without_clients(document: Document) -> Self {
        Self {
            document,
            clients: Vec::new(),
            modules: BTreeMap::new(),
            mounts: BTreeMap::new(),
            broker_hosts: HashMap::new(),
            env_files: Vec::new(),
            clusters: Vec::new(),
        }
    }

    /// Returns the file with the clients attached as parts.
    pub(crate) fn to_file(&self) -> ParsedFile {
        attach(self.document.clone(), self.clients.clone())
    }

    /// Links `client` to the brokers listed in its `bootstrap.servers`, unless it is already linked.
    pub(crate) fn link_brokers(&self, client: &mut LayeredClient) {
        let bootstrap_servers = client
            .settings()
            .rfind(|setting| setting.key == "bootstrap.servers" && setting.location().is_some());
        let Some(addresses) = bootstrap_servers.and_then(|setting| setting.value.text()) else { return };
        if !client.metadata.brokers.is_empty() || client.may_override("bootstrap.servers") {
            return;
        }
        // Only the whole host name counts: in an application's files, `kafka.example.com` is another cluster.
        let hosts =
            addresses.split(',').filter_map(|address| address.rsplit("://").next()?.trim().split(':').next());
        let brokers = sorted_unique(hosts.filter_map(|host| self.broker_hosts.get(host)).flatten().copied());
        client.metadata.brokers = brokers;
        let nodes = client.metadata.brokers.iter().map(|index| self.clients[*index].metadata.container.nodes);
        client.metadata.container.nodes = nodes.max().unwrap_or_default();
    }

    pub(crate) fn with_gaps(self, gaps: impl IntoIterator<Item = Gap>) -> Self {
        Self { document: self.document.with_gaps(gaps), ..self }
    }
}

impl Contents<'_> {
    /// Builds the deployment, with one client per part. Skips parts that are checked with another file.
    pub(crate) fn assemble(mut self, source: &Source, grammars: GrammarFactory<'_>) -> Deployment {
        self.separate_parts();
        let whole = self.whole_document(source, &|context| grammars(None, context));

        // Brokers go first. That moves the parts, so their links to brokers need new indices.
        let mut parts: Vec<(usize, Part<'_>)> =
            self.parts.into_iter().enumerate().filter(|(_, part)| !part.is_checked_elsewhere).collect();
        parts.sort_by_key(|(_, part)| part.metadata.reader != Some(ClientKind::Broker));
        let new_indices: HashMap<usize, usize> = parts.iter().map(|(index, _)| *index).zip(0..).collect();
        let broker_hosts = brokers_by_host(parts.iter().map(|(_, part)| part));
        let clusters = parts.iter_mut().map(|(_, part)| part.worker.take()).collect();

        let mut clients = Vec::new();
        let mut modules = BTreeMap::new();
        let mut mounts = BTreeMap::new();
        let mut env_files = Vec::new();
        let mut gaps = Vec::new();
        for (_, mut part) in parts {
            part.metadata.brokers =
                part.metadata.brokers.iter().filter_map(|index| new_indices.get(index).copied()).collect();
            gaps.append(&mut part.gaps);
            for variables in
                part.environment.layers.iter().flat_map(|layer| layer.variables.chunk_by(is_same_file))
            {
                if let Some((file, Syntax::Environment)) = &variables[0].file {
                    env_files.push((file.clone(), variables.to_vec()));
                }
            }

            if let Some(module) = part.module.take() {
                modules.insert(clients.len(), module);
            }
            if let Some(files) = part.mounts.take() {
                mounts.insert(clients.len(), files);
            }
            clients.push(build_client(part, source, grammars));
        }

        gaps.sort_unstable();
        gaps.dedup();
        let document = whole.with_gaps(gaps);
        Deployment { document, clients, modules, mounts, broker_hosts, env_files, clusters }
    }
}

fn build_client(mut part: Part<'_>, source: &Source, grammars: GrammarFactory<'_>) -> LayeredClient {
    // The framework's settings are the lowest layer.
    let supplied = std::mem::take(&mut part.metadata.given).into_iter();
    let mut layers = vec![ClientLayer::new(supplied.map(|supplied| {
        LayerSetting::from_framework(supplied.key, parse_value(&supplied.value), supplied.because)
    }))];
    layers.extend(part.open.map(ClientLayer::open));

    // Add the part's own settings, then its variables. New settings go into the last document that can take them.
    let mut insertion = None;
    if !part.is_container() {
        let document = part.document(source, &|context| grammars(None, context));
        layers.push(build_layer(&document, &[]));
        insertion = Some(document.clone());
    }

    for environment in &part.environment.layers {
        layers.extend(environment.open.clone().map(ClientLayer::open));
        for variables in environment.variables.chunk_by(is_same_file) {
            let (file, syntax) = variables[0].file.clone().unzip();
            let mut piece = Part { image: part.image, ..Part::default() };
            for variable in variables {
                piece.set_variable(variable);
            }
            let document =
                piece.document(file.as_ref().unwrap_or(source), &|context| grammars(syntax, context));
            layers.push(build_layer(&document, variables));

            // A new line in `.env` reaches a service only if the service passes it on.
            if !environment.is_inherited && document.source().file_name() != ".env" {
                insertion = Some(document.clone());
            }
        }
    }

    // A template may override the settings before the offset, but not those after it.
    if let Some(offset) = part.overridable_before
        && let Some(reason) = part.open
        && let Some(top) = layers.last_mut()
    {
        let is_later =
            |setting: &mut LayerSetting| setting.location().is_some_and(|at| at.value_span.start > offset);
        let later_settings = top.settings.extract_if(.., is_later).collect();
        layers.push(ClientLayer {
            settings: later_settings,
            reports_duplicates: true,
            ..ClientLayer::open(reason)
        });
    }

    // Help text needs the names of variables even if there is nowhere to insert one.
    let insertion = insertion.unwrap_or_else(|| {
        let empty = Part { image: part.image, ..Part::default() };
        empty.document(source, &|context| grammars(None, context)).clone()
    });

    LayeredClient {
        deployment: DeploymentFacts {
            workload: part.workload,
            replicas: part.replicas,
            has_unknown_image: part.has_unknown_image,
            ..DeploymentFacts::default()
        },
        insertion: Some(Arc::new(PrefixedInsertion { document: insertion, prefix: String::new() })),
        problems: part.client_problems,
        name: part.name,
        inference: part.inference,
        is_unused: part.is_unused,
        depends_on: part.depends_on,
        metadata: part.metadata,
        ..LayeredClient::new(source, layers)
    }
}

/// Converts the entries of a document to a layer. `variables` are the sources of those entries, if any.
fn build_layer(document: &Document, variables: &[EnvVar]) -> ClientLayer {
    let variables: HashMap<_, _> = variables.iter().map(|variable| (variable.name_span, variable)).collect();
    let settings = document.entries().map(|entry| {
        let variable = variables.get(&entry.key_span);
        let is_literal =
            entry.known_value().is_some() && variable.is_none_or(|variable| !variable.is_computed);
        let mut location =
            SettingLocation::of(entry, Editable { key: true, value: is_literal, removal: true });
        location.via = variable.and_then(|variable| variable.via.clone());
        LayerSetting::new(entry.key, parse_value(entry.marked_value()), LayerOrigin::File(location))
    });
    ClientLayer { reports_duplicates: true, document: Some(document.clone()), ..ClientLayer::new(settings) }
}

fn parse_value(text: &str) -> LayerValue {
    if text == UNKNOWN {
        LayerValue::Unknown
    } else if text.contains(UNKNOWN) {
        LayerValue::Partial(text.split(UNKNOWN).map(str::to_owned).collect())
    } else {
        text.into()
    }
}

fn is_same_file(left: &EnvVar, right: &EnvVar) -> bool {
    left.file.as_ref().map(|(source, _)| source.name())
        == right.file.as_ref().map(|(source, _)| source.name())
}
