//! Finds the clients that each file of a pipeline stands for.

use std::{
    collections::{BTreeSet, HashMap},
    path::{Path, PathBuf},
};

use super::rows::clients_of;
use crate::{
    analysis::rows::{ListedClient, merge_branches, rows_to_show},
    base::source::file_name,
    engine::lint::{
        load::{
            inventory::Inventory,
            loaded::{ClientId, LoadedFile},
            real_clients::find_real_clients,
            redundant_rows,
            services::owning_module,
        },
        parallel,
        request::pipelines::ResolvedPipeline,
        rules::{context::Context, gate::list_every_client},
    },
    input::{
        client::{EvidenceLevel, LayeredClient, Listener},
        config_source::is_application_file,
        layout::is_source_code,
    },
    kafka::Role,
};

/// The files of a run's pipelines, each with the rows that it stands for.
pub(super) struct MemberFiles<'a> {
    inventory: &'a Inventory,
    by_path: HashMap<&'a Path, MemberFile<'a>>,
    rows: Vec<ListedClient>,
}

/// A file of a pipeline. It is not loaded if it could not be read.
struct MemberFile<'a> {
    loaded: Option<&'a LoadedFile>,
    /// The indices of its rows in [`MemberFiles::rows`].
    rows: BTreeSet<usize>,
}

impl<'a> MemberFiles<'a> {
    pub(super) fn new(inventory: &'a Inventory, context: &'a Context) -> Self {
        let index = ClientIndex::new(inventory);
        let pipelines = context.pipelines.resolved().iter();
        let paths: BTreeSet<&Path> =
            pipelines.flat_map(ResolvedPipeline::files).map(|(_, path)| path).collect();
        let selections: Vec<_> = paths.into_iter().map(|path| (path, index.select(path))).collect();
        let listing_files = selections.iter().flat_map(|(_, selection)| selection.listing_files());
        let rows = list_rows(listing_files.collect(), inventory, context);

        let mut by_client = HashMap::<ClientId, Vec<usize>>::new();
        let mut unread_by_file = HashMap::<usize, Vec<usize>>::new();
        for (position, row) in rows.iter().enumerate() {
            for id in clients_of(row, inventory) {
                by_client.entry(id).or_default().push(position);
            }
            if let Some(file) = inventory.index_named(&row.path).filter(|_| row.role.is_none()) {
                unread_by_file.entry(file).or_default().push(position);
            }
        }
        let member = |(path, selection): (&'a Path, Selection)| {
            let read = selection.clients.iter().filter_map(|id| by_client.get(id));
            let unread = selection.with_gaps.iter().filter_map(|file| unread_by_file.get(file));
            let loaded = index.files.get(path).map(|file| &inventory.files[*file]);
            (path, MemberFile { loaded, rows: read.chain(unread).flatten().copied().collect() })
        };
        Self { inventory, by_path: selections.into_iter().map(member).collect(), rows }
    }

    pub(super) fn file(&self, path: &Path) -> Option<&'a LoadedFile> {
        self.by_path.get(path)?.loaded
    }

    /// Returns the rows with `role` of a file that a pipeline lists under `key`, and the unread ones that may have that
    /// role. Clients in tests count only if the file has no others.
    pub(super) fn rows(&self, key: Role, path: &Path, role: Role) -> Vec<&ListedClient> {
        let positions = self.by_path.get(path).into_iter().flat_map(|member| &member.rows);
        let mut rows: Vec<_> = positions.map(|position| &self.rows[*position]).collect();
        rows.retain(|row| row.role.or(row.unread_role).is_none_or(|own| own == role));
        if key == Role::Streams {
            let files = &self.inventory.files;
            let is_streams =
                |id: ClientId| files[id.file].client(id).classification.roles().contains(&Role::Streams);
            rows.retain(|row| clients_of(row, self.inventory).any(is_streams));
        }
        if rows.iter().any(|row| row.evidence != EvidenceLevel::Test) {
            rows.retain(|row| row.evidence != EvidenceLevel::Test);
        }
        rows
    }
}

/// Lists the rows of some loaded files as a run over the whole project shows them.
fn list_rows(files: BTreeSet<usize>, inventory: &Inventory, context: &Context) -> Vec<ListedClient> {
    let mut files: Vec<_> = files.into_iter().map(|index| &inventory.files[index]).collect();
    files.sort_by_key(|file| &file.task.input.shown);
    let rows = parallel::map(files, |file| merge_branches(list_every_client(file, context)));
    let mut rows = rows_to_show(redundant_rows::mark_as_in_directory(rows.concat(), inventory));
    rows.retain(|row| !row.is_outside_source && !row.is_anticipated());
    rows
}

/// The clients that one file stands for.
#[derive(Default)]
struct Selection {
    clients: BTreeSet<ClientId>,
    /// The files whose unread clients it stands for.
    with_gaps: BTreeSet<usize>,
}

impl Selection {
    fn listing_files(&self) -> impl Iterator<Item = usize> {
        self.clients.iter().map(|id| id.file).chain(self.with_gaps.iter().copied())
    }
}

/// Looks up the loaded clients by file, module and service. All paths are absolute.
struct ClientIndex<'a> {
    inventory: &'a Inventory,
    files: HashMap<PathBuf, usize>,
    /// The clients that each file contributes to.
    by_contributor: HashMap<PathBuf, Vec<ClientId>>,
    /// The services of the clients that are listed in each module.
    services: HashMap<PathBuf, BTreeSet<&'a str>>,
    by_service: HashMap<&'a str, Selection>,
    real_clients: HashMap<ClientId, ClientId>,
    workers_with_connectors: BTreeSet<ClientId>,
}

impl<'a> ClientIndex<'a> {
    fn new(inventory: &'a Inventory) -> Self {
        let Inventory { files, cache, links, .. } = inventory;
        let mut index = Self {
            inventory,
            files: HashMap::new(),
            by_contributor: HashMap::new(),
            services: HashMap::new(),
            by_service: HashMap::new(),
            real_clients: find_real_clients(files, cache, |_| true).into_iter().collect(),
            workers_with_connectors: links.iter().map(|(_, worker)| *worker).collect(),
        };
        for (position, file) in files.iter().enumerate() {
            index.add_file(position, file);
        }
        for (connector, worker) in links {
            index.add_contributors(*worker, *connector);
        }
        index
    }

    fn add_file(&mut self, position: usize, file: &'a LoadedFile) {
        let path = self.inventory.cache.path(file.document.source());
        let mut services = BTreeSet::new();
        for (part, document) in file.parts().iter().enumerate().filter(|_| file.has_clients()) {
            let id = ClientId { file: position, part };
            let service = &*document.identity().service;
            self.add_contributors(id, id);
            self.by_service.entry(service).or_default().clients.insert(id);
            services.insert(service);
        }
        for (_, identity) in file.unread_clients.get().into_iter().flatten() {
            self.by_service.entry(&identity.service).or_default().with_gaps.insert(position);
            services.insert(&identity.service);
        }
        if !services.is_empty()
            && let Some(module) = owning_module(&path, None, &self.inventory.cache)
        {
            self.services.entry(module).or_default().extend(services);
        }
        self.files.insert(path, position);
    }

    /// Records that the files of `configuration` contribute to `client`. The two differ for a connector's worker.
    fn add_contributors(&mut self, configuration: ClientId, client: ClientId) {
        let Inventory { files, cache, renders, .. } = self.inventory;
        let part = &files[configuration.file].parts()[configuration.part];
        let layers = part.client().into_iter().flat_map(LayeredClient::sources);
        let sources: HashMap<_, _> =
            layers.chain([part.source()]).map(|source| (source.name(), source)).collect();
        let rendered_from = renders.of_client(part).into_iter().flat_map(|file| file.render.inputs.clone());
        for path in sources.into_values().map(|source| cache.path(source)).chain(rendered_from) {
            self.by_contributor.entry(path).or_default().push(client);
        }
    }

    fn select(&self, path: &Path) -> Selection {
        let Some(&position) = self.files.get(path) else { return Selection::default() };
        let file = &self.inventory.files[position];
        let mut selection = Selection::default();
        selection.with_gaps.insert(position);
        let is_plain = file.is_declared || file.standalone_role().is_some();
        if is_application_file(file_name(path)) && !is_plain {
            for service in self.services_of(path) {
                selection.clients.extend(&service.clients);
                selection.with_gaps.extend(&service.with_gaps);
            }
        } else if is_source_code(file_name(path)) {
            selection.clients = self.declared_in_code(path, file);
        }
        if selection.clients.is_empty() {
            selection.clients.extend(self.contributed_by(path));
        }
        // The tasks of a worker are listed under its connectors, if it has any.
        selection.clients.retain(|id| !self.workers_with_connectors.contains(id));
        let real = |id: &ClientId| *self.real_clients.get(id).unwrap_or(id);
        Selection { clients: selection.clients.iter().map(real).collect(), ..selection }
    }

    fn contributed_by(&self, path: &Path) -> impl Iterator<Item = ClientId> + use<'_> {
        self.by_contributor.get(path).into_iter().flatten().copied()
    }

    /// Returns the services of a file's module, and those whose clients the file contributes to.
    fn services_of(&self, path: &Path) -> impl Iterator<Item = &Selection> + use<'_, 'a> {
        let Inventory { files, cache, .. } = self.inventory;
        let module = owning_module(path, None, cache);
        let mut names = module.and_then(|module| self.services.get(&module)).cloned().unwrap_or_default();
        names
            .extend(self.contributed_by(path).map(|id| &*files[id.file].parts()[id.part].identity().service));
        names.into_iter().filter_map(|name| self.by_service.get(name))
    }

    /// Returns the clients that a source file constructs, or whose listeners it declares. Other clients that only use
    /// one of its constants are left out, so that a pipeline can name one listener of a service.
    fn declared_in_code(&self, path: &Path, file: &LoadedFile) -> BTreeSet<ClientId> {
        let source = file.document.source();
        let own_listeners = Listener::AllIn(source.clone());
        let is_declared = |id: &ClientId| {
            let part = &self.inventory.files[id.file].parts()[id.part];
            let mut listeners = part.client().into_iter().flat_map(|client| &client.listeners);
            part.source().name() == source.name() || listeners.any(|one| own_listeners.includes(one.name()))
        };
        self.services_of(path).flat_map(|service| &service.clients).copied().filter(is_declared).collect()
    }
}
