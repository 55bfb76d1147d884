//! Turns the parts of a deployment file into layered clients.

use std::{
    collections::{BTreeMap, HashMap},
    sync::Arc,
};

use super::{
    About, Contents, ModuleLink, Part,
    clients::{MOST_BROKERS, brokers_by_host},
    env_var::EnvVar,
};
use crate::{
    base::sort::sorted_unique,
    base::source::Source,
    input::client::{Client, Editable, Layer, Location, Origin, Prefixed, Setting, Value, attach},
    input::document::{Document, Gap, Grammar, Reader, Syntax, UNKNOWN, unread},
};

/// Makes the grammar for a part of the current file (`None`), or for another file of the given syntax.
pub(crate) type Grammars<'g> = &'g dyn Fn(Option<Syntax>, About) -> Box<dyn Grammar>;

/// What a deployment file configures.
pub(crate) struct Deployment {
    /// The file, without parts.
    pub(crate) document: Document,
    /// Brokers come first, and every `place.brokers` counts among them.
    pub(crate) clients: Vec<Client>,
    /// The module that a container runs, by its index in `clients`.
    pub(crate) modules: BTreeMap<usize, ModuleLink>,
    /// The indices in `clients` of the brokers that each host name reaches.
    broker_hosts: HashMap<String, Vec<usize>>,
    /// The environment files that the clients load, each with the entries that its container receives.
    pub(crate) env_files: Vec<(Source, Vec<EnvVar>)>,
    /// The namespace and name of the Connect cluster that each of `clients` belongs to.
    pub(crate) clusters: Vec<Option<(String, String)>>,
}

impl Deployment {
    /// A file in which nothing could be checked.
    pub(crate) fn unchecked(source: &Source, gap: Gap) -> Self {
        Self::without_clients(unread(source, Syntax::Data).with_gaps([gap]))
    }

    pub(crate) fn without_clients(document: Document) -> Self {
        Self {
            document,
            clients: Vec::new(),
            modules: BTreeMap::new(),
            broker_hosts: HashMap::new(),
            env_files: Vec::new(),
            clusters: Vec::new(),
        }
    }

    /// The file with its clients as parts.
    pub(crate) fn to_document(&self) -> Document {
        attach(self.document.copy(), self.clients.clone())
    }

    /// Links a client to the brokers that its own `bootstrap.servers` names, unless it has brokers already.
    pub(crate) fn link_brokers(&self, client: &mut Client) {
        let written = client
            .settings()
            .rfind(|setting| setting.key == "bootstrap.servers" && setting.location().is_some());
        let Some(addresses) = written.and_then(|setting| setting.value.text()) else { return };
        if !client.place.brokers.is_empty() || client.may_override("bootstrap.servers") {
            return;
        }
        // Only the whole host name counts: in an application's files, `kafka.example.com` is another cluster.
        let hosts =
            addresses.split(',').filter_map(|address| address.rsplit("://").next()?.trim().split(':').next());
        let brokers = sorted_unique(hosts.filter_map(|host| self.broker_hosts.get(host)).flatten().copied());
        client.place.brokers = brokers.into_iter().take(MOST_BROKERS).collect();
        let nodes = client.place.brokers.iter().map(|index| self.clients[*index].place.container.nodes);
        client.place.container.nodes = nodes.max().unwrap_or_default();
    }

    pub(crate) fn with_gaps(self, gaps: impl IntoIterator<Item = Gap>) -> Self {
        Self { document: self.document.with_gaps(gaps), ..self }
    }
}

impl Contents<'_> {
    /// Builds a client from each part that is listed under this file.
    pub(crate) fn assemble(mut self, source: &Source, grammars: Grammars<'_>) -> Deployment {
        self.separate();
        let whole = self.whole_document(source, &|about| grammars(None, about));
        let (mut clients, mut env_files, mut gaps) = (Vec::new(), Vec::new(), Vec::new());
        let mut parts: Vec<(usize, Part<'_>)> =
            self.parts.into_iter().enumerate().filter(|(_, part)| !part.is_checked_elsewhere).collect();
        parts.sort_by_key(|(_, part)| part.place.reader != Some(Reader::Broker));
        let moved: HashMap<usize, usize> = parts.iter().map(|(index, _)| *index).zip(0..).collect();
        let mut modules = BTreeMap::new();
        let broker_hosts = brokers_by_host(parts.iter().map(|(_, part)| part));
        let clusters = parts.iter_mut().map(|(_, part)| part.worker.take()).collect();
        for (_, mut part) in parts {
            part.place.brokers =
                part.place.brokers.iter().filter_map(|index| moved.get(index).copied()).collect();
            gaps.append(&mut part.gaps);
            for variables in
                part.environment.layers.iter().flat_map(|layer| layer.variables.chunk_by(same_file))
            {
                if let Some((file, Syntax::Environment)) = &variables[0].file {
                    env_files.push((file.clone(), variables.to_vec()));
                }
            }
            modules.extend(part.module.take().map(|module| (clients.len(), module)));
            clients.push(client(part, source, grammars));
        }
        gaps.sort_unstable();
        gaps.dedup();
        let document = whole.with_gaps(gaps);
        Deployment { document, clients, modules, broker_hosts, env_files, clusters }
    }
}

fn client(mut part: Part<'_>, source: &Source, grammars: Grammars<'_>) -> Client {
    let given = std::mem::take(&mut part.place.given).into_iter();
    let mut layers = vec![Layer::new(
        given.map(|given| Setting::framework(given.key, value(&given.value), given.because)),
    )];
    layers.extend(part.open.map(Layer::open));
    let mut insertion = None;
    if !part.is_container() {
        let document = part.document(source, &|about| grammars(None, about));
        layers.push(layer(&document, &[]));
        insertion = Some(document.shared());
    }
    for environment in &part.environment.layers {
        layers.extend(environment.open.as_ref().map(Layer::open));
        for variables in environment.variables.chunk_by(same_file) {
            let (file, syntax) = variables[0].file.clone().unzip();
            let mut piece = Part { image: part.image, ..Part::default() };
            for variable in variables {
                piece.set_variable(variable);
            }
            let document = piece.document(file.as_ref().unwrap_or(source), &|about| grammars(syntax, about));
            layers.push(layer(&document, variables));
            // A new line in `.env` reaches a service only if the service passes it on.
            if !environment.is_inherited && document.source().file_name() != ".env" {
                insertion = Some(document.shared());
            }
        }
    }
    if let Some((offset, reason)) = part.overridable_before.zip(part.open)
        && let Some(top) = layers.last_mut()
    {
        let is_later =
            |setting: &mut Setting| setting.location().is_some_and(|at| at.value_span.start > offset);
        let settings = top.settings.extract_if(.., is_later).collect();
        layers.push(Layer { settings, reports_duplicates: true, ..Layer::open(reason) });
    }
    // Without a place to add variables, help must still spell their names.
    let empty = || {
        Part { image: part.image, ..Part::default() }
            .document(source, &|about| grammars(None, about))
            .shared()
    };
    Client {
        has_unknown_image: part.has_unknown_image,
        insertion: Some(Arc::new(Prefixed {
            document: insertion.unwrap_or_else(empty),
            prefix: String::new(),
        })),
        problems: part.client_problems,
        name: part.name,
        inference: part.inference,
        replicas: part.replicas,
        depends_on: part.depends_on,
        place: part.place,
        ..Client::new(source, layers)
    }
}

/// The entries of a document as a layer. `variables` are those that the entries were made from, if any.
fn layer(document: &Document, variables: &[EnvVar]) -> Layer {
    let variables: HashMap<_, _> = variables.iter().map(|variable| (variable.name_span, variable)).collect();
    let settings = document.entries().map(|entry| {
        let variable = variables.get(&entry.key_span);
        let is_literal =
            !entry.value.contains(UNKNOWN) && variable.is_none_or(|variable| !variable.is_computed);
        let mut location = Location::of(entry, Editable { key: true, value: is_literal, removal: true });
        location.via = variable.and_then(|variable| variable.via.clone());
        Setting::new(entry.key, value(entry.value), Origin::File(location))
    });
    Layer { reports_duplicates: true, document: Some(document.shared()), ..Layer::new(settings) }
}

fn value(text: &str) -> Value {
    match text {
        UNKNOWN => Value::Unknown,
        _ if text.contains(UNKNOWN) => Value::Partial(text.split(UNKNOWN).map(str::to_owned).collect()),
        _ => text.into(),
    }
}

fn same_file(one: &EnvVar, other: &EnvVar) -> bool {
    one.file.as_ref().map(|(source, _)| source.name()) == other.file.as_ref().map(|(source, _)| source.name())
}
