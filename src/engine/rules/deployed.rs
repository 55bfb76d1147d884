//! Lists the producers of an inventory with their workers, brokers and files, without running the rules.

use std::{
    cell::LazyCell,
    collections::{BTreeSet, HashMap, HashSet},
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    code_signs::{may_pass_timeout_unseen, sends_in_transactions},
    context::Context,
    gate::list_every_client,
    groups::ClientGroup,
    offset_pairs::{Pairing, ServiceClients},
    siblings::Siblings,
};
use crate::{
    analysis::{
        finding::{ClientId, FileId},
        rows::ListedClient,
        rule::BrokerFacts,
        txn_window::keys::may_affect_window,
    },
    base::sort::{group_by_key, sorted_unique, unique_in_order},
    engine::{
        load::{
            identity_alone::identities_alone,
            inventory::Inventory,
            loaded::{Interest, LoadedFile, with_ids},
            loader_index::LoaderIndex,
            pipeline_members::ClientIndex,
        },
        request::{lookup::Lookup, task::Task},
    },
    input::{
        client::{Client, LayeredClient},
        document::Host,
    },
    kafka::Role,
};

/// A producer or an unreadable client, with the worker and broker settings found in other files.
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub(crate) struct DeployedClient {
    pub(crate) id: ClientId,
    pub(crate) listed: ListedClient,
    /// For a declared client, the ids that its files would have as clients of their own.
    pub(crate) ids_alone: Vec<String>,
    /// The client in the further declared environments that have the same window.
    pub(crate) merged: Vec<ClientId>,
    /// The further environments, branches and containers that have the same window. Their limits on a pause may differ.
    pub(crate) variants: Vec<(Arc<Task>, Client)>,
    /// Whether a requested file affects the client.
    pub(crate) is_affected: bool,
    /// The roles of the client's configuration, which may include a framework role.
    pub(crate) roles: Vec<Role>,
    pub(crate) config: (Arc<Task>, Client),
    /// The clients in code that load the client's plain file.
    pub(crate) loaders: Vec<Configuration>,
    /// Whether that file may also reach a producer that is not among its loaders.
    pub(crate) has_unseen_reader: bool,
    /// For a client in code, the clients of the plain files that it loads.
    pub(crate) loaded_files: Vec<ClientId>,
    /// The Connect worker, if the client belongs to a connector.
    pub(crate) worker: Option<(Arc<Task>, Client)>,
    pub(crate) brokers: BrokerFacts,
    /// The consumers whose offsets the producer may commit.
    pub(crate) consumers: Vec<(Arc<Task>, Client)>,
    pub(crate) pairing: Pairing,
    /// Whether a requested file affects one of those consumers.
    pub(crate) has_affected_consumer: bool,
    /// Whether code is seen to send in transactions with this producer. Only known if it reads a pipeline's file.
    pub(crate) is_seen_in_transactions: bool,
    /// The absolute path of the file that the client is listed under.
    pub(crate) path: PathBuf,
    /// The absolute paths of the files that configure the client.
    files: Vec<PathBuf>,
    /// Those of the `files` that the run requested.
    pub(crate) requested_files: Vec<PathBuf>,
    worker_files: Vec<PathBuf>,
}

impl DeployedClient {
    /// Returns the part that holds the client's settings.
    pub(crate) fn configured(&self) -> &Client {
        &self.config.1
    }

    /// Whether the file at an absolute path configures the client or its worker.
    pub(crate) fn reads(&self, path: &Path) -> bool {
        self.files.iter().chain(&self.worker_files).any(|file| file == path)
    }
}

/// The configuration of any client or broker, with its roles.
pub(crate) struct Configuration {
    pub(crate) task: Arc<Task>,
    pub(crate) client: Client,
    pub(crate) roles: Vec<Role>,
}

impl Configuration {
    fn of(id: ClientId, inventory: &Inventory) -> Self {
        let file = &inventory.files[id.file];
        Self {
            task: Arc::clone(&file.task),
            client: file.part(id).clone(),
            roles: file.client(id).classification.roles(),
        }
    }
}

/// One producer for each configuration, sorted by path.
pub(crate) struct DeployedClients {
    pub(crate) all: Vec<DeployedClient>,
    /// The indices of the clients that read each file.
    by_file: HashMap<PathBuf, Vec<usize>>,
    /// The indices of the clients that each file of a pipeline stands for.
    by_member: HashMap<PathBuf, Vec<usize>>,
    /// The configurations that take settings from each file of a pipeline, starting with those listed under it.
    configurations: HashMap<PathBuf, Vec<Configuration>>,
    /// The same for each file that the user named.
    named_configurations: HashMap<PathBuf, Vec<Configuration>>,
    /// The declared files that no client of the run loads, such as those of an unselected environment.
    unused_layers: HashSet<PathBuf>,
}

impl DeployedClients {
    /// Lists the producers that read a file for which `is_wanted` holds, or that one of a pipeline's `members` stands
    /// for. `named` are the files that the user named for all of them, of which a broker's and a consumer's count.
    pub(crate) fn of(
        inventory: &Inventory,
        context: &Context,
        named: &[FileId],
        members: &BTreeSet<&PathBuf>,
        is_wanted: impl Fn(&PathBuf) -> bool,
    ) -> Self {
        let Inventory { files, links, cache, .. } = inventory;
        let client_of = |id: ClientId| id.client(files);
        let with_task = |id: ClientId| (Arc::clone(&files[id.file].task), client_of(id).clone());
        let is_affected = |id: &ClientId| files[id.file].is_affected(id.part);
        let paths = |id: ClientId| {
            let sources = client_of(id).layered().into_iter().flat_map(LayeredClient::sources);
            sorted_unique(sources.chain([client_of(id).source()]).map(|source| cache.path(source)))
        };

        let requested = files.iter().filter(|file| file.interest == Interest::Requested);
        let requested: HashSet<_> = requested.map(|file| cache.path(file.parsed.source())).collect();
        let workers: HashMap<ClientId, ClientId> = links.iter().rev().copied().collect();

        // Find the brokers and consumers that a producer may work with.
        let named: &Vec<_> = &named.iter().map(|&file| ClientId { file, part: 0 }).collect();
        let broker = with_role(files, named, Role::Broker).first().map(|id| client_of(*id));
        let services = ServiceClients::of(files);
        let loaders = LoaderIndex::new(files);
        let named_consumers = with_role(files, named, Role::Consumer);
        let named_input =
            (named_consumers.len() == 1).then(|| loaders.with_consumers_in_code(&named_consumers));
        let neighbours = Neighbours::of(inventory, context);

        // Find the clients that each file of a pipeline stands for.
        let clients = LazyCell::new(|| ClientIndex::new(inventory));
        let selected =
            members.iter().flat_map(|path| clients.select(path).clients.into_iter().map(|id| (id, *path)));
        let standing_for: HashMap<_, _> = group_by_key(selected).into_iter().collect();
        let configurations = members
            .iter()
            .map(|path| (PathBuf::clone(path), configurations_of(path, &clients, inventory)))
            .collect();
        let named_configurations = named
            .iter()
            .map(|id| cache.path(files[id.file].parsed.source()))
            .map(|path| (path.clone(), own_configurations(&path, &clients, inventory)))
            .collect();

        let mut producers = Vec::new();
        for (file_id, file) in with_ids(files).filter(|(_, file)| file.interest != Interest::Excluded) {
            let parts = (0..file.parts().len()).map(|part| ClientId { file: file_id, part });
            let is_member = parts.clone().any(|id| standing_for.contains_key(&id));
            let with_workers = parts.flat_map(|id| workers.get(&id).copied().into_iter().chain([id]));
            if !is_member && !with_workers.flat_map(paths).any(|path| is_wanted(&path)) {
                continue;
            }

            for listed in producer_rows(list_every_client(file, context)) {
                let id = ClientId { file: file_id, part: listed.part };
                let in_file = client_of(id).brokers().iter().map(|part| &file.parts()[*part]);
                let brokers = match (context.options(&file.task).facts, broker) {
                    (given, _) if given != *BrokerFacts::NONE => given,
                    (_, Some(broker)) => BrokerFacts::of_broker(broker),
                    (_, None) => BrokerFacts::from_brokers(
                        in_file.chain(neighbours.brokers.get(&id).into_iter().flatten().copied()),
                    ),
                };

                let worker = workers.get(&id).copied();
                let (pairing, consumers) = match &named_input {
                    Some(consumers) => (Pairing::Known, consumers.clone()),
                    None => {
                        neighbours.consumers_of(id, &loaders, || services.consumers_of(id, client_of(id)))
                    }
                };
                let has_affected_consumer = consumers.iter().any(is_affected);

                producers.push(DeployedClient {
                    id,
                    is_affected: (pairing == Pairing::Known && has_affected_consumer)
                        || worker.iter().chain([&id]).any(is_affected),
                    consumers: consumers.iter().copied().map(with_task).collect(),
                    pairing,
                    has_affected_consumer,
                    ids_alone: identities_alone(client_of(id), inventory)
                        .map(|identity| identity.id(listed.role, listed.inner.clone()))
                        .collect(),
                    listed,
                    merged: Vec::new(),
                    variants: Vec::new(),
                    roles: file.client(id).classification.roles(),
                    config: with_task(id),
                    loaders: loaders.of(id).map(|loader| Configuration::of(loader, inventory)).collect(),
                    has_unseen_reader: loaders.of(id).next().is_some()
                        && may_pass_timeout_unseen(client_of(id), cache),
                    loaded_files: Vec::new(),
                    worker: worker.map(with_task),
                    brokers,
                    is_seen_in_transactions: paths(id).iter().any(|path| members.contains(path))
                        && sends_in_transactions(client_of(id), cache),
                    path: cache.path(client_of(id).source()),
                    files: paths(id),
                    requested_files: paths(id).into_iter().filter(|path| requested.contains(path)).collect(),
                    worker_files: worker.map_or_default(paths),
                });
            }
        }
        record_loaded_files(&mut producers, &loaders);

        // A worker's tasks are listed under its connectors, if it has any.
        let with_connectors: HashSet<_> =
            producers.iter().filter_map(|client| workers.get(&client.id)).collect();
        producers.retain(|client| !with_connectors.contains(&client.id));
        let mut producers = merge_equal_windows(producers);
        producers.sort_by(|a, b| a.listed.path.cmp(&b.listed.path));

        let by_file = index_by_file(&producers);
        let by_member = index_by_member(&producers, &standing_for);
        let unused_layers = find_unused_layers(inventory);
        Self { all: producers, by_file, by_member, configurations, named_configurations, unused_layers }
    }

    /// Whether `--profile` left out every declared client that loads the file at an absolute path.
    pub(crate) fn is_outside_profiles(&self, path: &Path, lookup: &Lookup) -> bool {
        lookup.profiles.is_some() && self.unused_layers.contains(path) && !self.by_file.contains_key(path)
    }

    /// Returns the clients that read the file at an absolute path.
    pub(crate) fn reading(&self, path: &Path) -> impl Iterator<Item = &DeployedClient> + use<'_> {
        self.by_file.get(path).into_iter().flatten().map(|index| &self.all[*index])
    }

    /// Returns the configurations that a pipeline's file contributes to, and the consumers that it stands for.
    /// Empty if the run has not loaded it.
    pub(crate) fn configurations(&self, path: &Path) -> &[Configuration] {
        self.configurations.get(path).map_or(&[], Vec::as_slice)
    }

    /// Returns the configurations that a named file contributes to. Empty if the run has not loaded it.
    pub(crate) fn named_configurations(&self, path: &Path) -> &[Configuration] {
        self.named_configurations.get(path).map_or(&[], Vec::as_slice)
    }

    /// Returns the clients that a pipeline's file stands for, whether or not they read it.
    pub(crate) fn standing_for(&self, path: &Path) -> impl Iterator<Item = &DeployedClient> + use<'_> {
        self.by_member.get(path).into_iter().flatten().map(|index| &self.all[*index])
    }
}

/// The clients that each producer of a plain file is grouped with.
#[derive(Default)]
struct Neighbours<'a> {
    brokers: HashMap<ClientId, Vec<&'a Client>>,
    consumers: HashMap<ClientId, Vec<ClientId>>,
    /// The consumers of its pipeline, which may be in any place.
    in_pipelines: HashMap<ClientId, Vec<ClientId>>,
}

impl<'a> Neighbours<'a> {
    fn of(Inventory { files, links, .. }: &'a Inventory, context: &Context) -> Self {
        let of_any_library =
            Siblings::of_any_library(files).flat_map(|siblings| siblings.producers_with_possible_inputs());
        let pairs =
            of_any_library.map(|pair| ClientGroup::Files(pair.iter().map(|member| member.id).collect()));

        let mut neighbours = Self::default();
        for group in pairs.chain(ClientGroup::all(files, links, context)) {
            let (members, consumers) = match group {
                ClientGroup::Cluster([producer, broker]) => {
                    neighbours.brokers.entry(producer).or_default().push(broker.client(files));
                    continue;
                }
                ClientGroup::Files(members) => (members, &mut neighbours.consumers),
                ClientGroup::Pipeline(members, _) => (members, &mut neighbours.in_pipelines),
                _ => continue,
            };
            for producer in with_role(files, &members, Role::Producer) {
                consumers.insert(producer, with_role(files, &members, Role::Consumer));
            }
        }
        neighbours
    }

    /// Returns the consumers beside a producer, or else those `in_service`. Unless code pairs them, its pipeline's count too.
    fn consumers_of(
        &self,
        producer: ClientId,
        loaders: &LoaderIndex<'_>,
        in_service: impl FnOnce() -> (Pairing, Vec<ClientId>),
    ) -> (Pairing, Vec<ClientId>) {
        let (pairing, by_place) = match self.consumers.get(&producer) {
            Some(beside) => (Pairing::Nearby, loaders.with_consumers_in_code(beside)),
            None => in_service(),
        };
        match self.in_pipelines.get(&producer) {
            Some(members) if pairing != Pairing::Known => (
                pairing,
                unique_in_order(loaders.with_consumers_in_code(members).into_iter().chain(by_place)),
            ),
            _ => (pairing, by_place),
        }
    }
}

fn with_role(files: &[LoadedFile], clients: &[ClientId], role: Role) -> Vec<ClientId> {
    clients.iter().copied().filter(|id| files[id.file].role_in_any_library(id.part) == Some(role)).collect()
}

fn record_loaded_files(clients: &mut [DeployedClient], loaders: &LoaderIndex<'_>) {
    let pairs = clients.iter().flat_map(|file| loaders.of(file.id).map(|loader| (loader, file.id)));
    let mut by_loader: HashMap<_, _> = group_by_key(pairs).into_iter().collect();

    for client in clients {
        client.loaded_files = by_loader.remove(&client.id).unwrap_or_default();
    }
}

fn index_by_file(clients: &[DeployedClient]) -> HashMap<PathBuf, Vec<usize>> {
    let mut by_file = HashMap::<_, Vec<_>>::new();
    for (index, client) in clients.iter().enumerate() {
        for path in sorted_unique(client.files.iter().chain(&client.worker_files)) {
            by_file.entry(path.clone()).or_default().push(index);
        }
    }
    by_file
}

fn index_by_member(
    clients: &[DeployedClient],
    standing_for: &HashMap<ClientId, Vec<&PathBuf>>,
) -> HashMap<PathBuf, Vec<usize>> {
    let mut by_member = HashMap::<_, Vec<_>>::new();
    for (index, client) in clients.iter().enumerate() {
        for path in standing_for.get(&client.id).into_iter().flatten() {
            by_member.entry(PathBuf::clone(path)).or_default().push(index);
        }
    }
    by_member
}

/// Returns the configurations that a file contributes to, starting with those listed under it.
fn own_configurations(path: &Path, index: &ClientIndex<'_>, inventory: &Inventory) -> Vec<Configuration> {
    let Some(file) = index.file(path) else { return Vec::new() };
    let name = |id: &ClientId| inventory.files[id.file].name();
    let mut clients = sorted_unique(index.contributed_by(path));
    clients.sort_by_key(|id| (name(id) != file.name(), name(id)));
    clients.into_iter().map(|id| Configuration::of(id, inventory)).collect()
}

fn configurations_of(path: &Path, index: &ClientIndex<'_>, inventory: &Inventory) -> Vec<Configuration> {
    if index.file(path).is_none() {
        return Vec::new();
    }
    let configuration = |id| Configuration::of(id, inventory);
    let mut configurations = own_configurations(path, index, inventory);

    // An application file or a listener's source file also stands for consumers that take no setting from it.
    let is_consumer = |client: &Configuration| client.roles.contains(&Role::Consumer);
    if !configurations.iter().any(is_consumer) {
        configurations.extend(index.select(path).clients.into_iter().map(configuration).filter(is_consumer));
    }
    configurations
}

fn find_unused_layers(Inventory { files, cache, .. }: &Inventory) -> HashSet<PathBuf> {
    let declared = files.iter().filter(|file| file.is_declared).map(|file| &file.parsed);
    let clients = declared.clone().flat_map(|file| file.parts()).filter_map(Client::declared);
    let loaded: HashSet<_> =
        clients.flat_map(|client| &client.files).map(|layer| layer.file.name()).collect();
    let unused = declared.filter(|file| !loaded.contains(file.source().name()));
    unused.map(|file| cache.path(file.source())).collect()
}

/// Merges the branches and containers of one client that agree on everything its window depends on.
fn merge_equal_windows(clients: Vec<DeployedClient>) -> Vec<DeployedClient> {
    let mut merged = Vec::<DeployedClient>::new();
    let mut positions = HashMap::<_, Vec<usize>>::new();
    for client in clients {
        let listed = &client.listed;
        let (_, configured) = &client.config;
        let settings = configured.entries().filter(|entry| may_affect_window(entry.key)).map(|entry| {
            (
                entry.key.to_owned(),
                entry.marked_value().to_owned(),
                entry.source().name().to_owned(),
                entry.line,
            )
        });
        let key = (
            (listed.id(), listed.location(), listed.title(), listed.unread.clone()),
            settings.collect::<Vec<_>>(),
            listed.guarantees.iter().map(|guarantee| guarantee.answer.holds).collect::<Vec<_>>(),
            configured.layered().is_some_and(LayeredClient::is_open),
        );

        let equal = positions.entry(key).or_default();
        let is_same = |index: &&usize| {
            let earlier = &merged[**index];
            // A Flink job and a worker have inputs that are not settings of the client.
            configured.host() != Some(Host::Flink)
                && client.worker.is_none()
                && (&earlier.brokers, earlier.listed.releases, earlier.listed.evidence)
                    == (&client.brokers, listed.releases, listed.evidence)
        };
        let Some(&index) = equal.iter().find(is_same) else {
            equal.push(merged.len());
            merged.push(client);
            continue;
        };

        let earlier = &mut merged[index];
        if client.pairing == earlier.pairing {
            earlier.consumers.extend(client.consumers);
        }
        if configured.declared().is_some() {
            earlier.merged.push(client.id);
        }
        earlier.variants.push(client.config);
        earlier.is_affected |= client.is_affected;
        earlier.has_affected_consumer |= client.has_affected_consumer;
        earlier.listed.environments =
            sorted_unique(earlier.listed.environments.drain(..).chain(client.listed.environments));
        earlier.files = sorted_unique(earlier.files.drain(..).chain(client.files));
    }
    merged
}

/// Keeps the unread clients of a file, and one producer of each part.
fn producer_rows(mut clients: Vec<ListedClient>) -> Vec<ListedClient> {
    clients.retain(|client| client.role.is_none_or(|role| role == Role::Producer));
    // A worker's leader only writes the config topic.
    clients.retain(|client| !client.name.as_ref().is_some_and(|name| name.contains("leader-producer")));
    clients.dedup_by(|a, b| a.part == b.part && a.role.is_some() && b.role.is_some());
    clients
}
