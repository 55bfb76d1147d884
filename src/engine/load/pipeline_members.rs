//! Finds the clients that each file of a pipeline stands for. The boundary and the transaction window both start here.

use std::{
    collections::{BTreeSet, HashMap},
    path::{Path, PathBuf},
};

use super::{
    inventory::Inventory,
    loaded::{LoadedFile, with_ids},
    real_clients::find_real_clients,
    services::owning_module,
};
use crate::{
    analysis::finding::{ClientId, FileId},
    base::source::file_name,
    input::{
        client::{LayeredClient, Listener},
        frameworks::config_source::is_application_file,
        layout::is_source_code,
    },
};

/// The clients that one file stands for.
#[derive(Default)]
pub(crate) struct Selection {
    pub(crate) clients: BTreeSet<ClientId>,
    /// The files whose unread clients it stands for.
    pub(crate) with_gaps: BTreeSet<FileId>,
}

impl Selection {
    pub(crate) fn listing_files(&self) -> impl Iterator<Item = FileId> {
        self.clients.iter().map(|id| id.file).chain(self.with_gaps.iter().copied())
    }
}

/// Looks up the loaded clients by file, module and service. All paths are absolute.
pub(crate) struct ClientIndex<'a> {
    inventory: &'a Inventory,
    files: HashMap<PathBuf, FileId>,
    /// The clients that each file contributes to.
    by_contributor: HashMap<PathBuf, Vec<ClientId>>,
    /// The services of the clients that are listed in each module.
    services: HashMap<PathBuf, BTreeSet<&'a str>>,
    by_service: HashMap<&'a str, Selection>,
    real_clients: HashMap<ClientId, ClientId>,
    workers_with_connectors: BTreeSet<ClientId>,
}

impl<'a> ClientIndex<'a> {
    pub(crate) fn new(inventory: &'a Inventory) -> Self {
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

        for (file_id, file) in with_ids(files) {
            index.add_file(file_id, file);
        }
        for (connector, worker) in links {
            index.add_contributors(*worker, *connector);
        }
        index
    }

    fn add_file(&mut self, file_id: FileId, file: &'a LoadedFile) {
        let path = self.inventory.cache.path(file.parsed.source());
        let mut services = BTreeSet::new();

        if file.has_clients() {
            for (part, client) in file.parts().iter().enumerate() {
                let id = ClientId { file: file_id, part };
                let service = &*client.identity().service;
                self.add_contributors(id, id);
                self.by_service.entry(service).or_default().clients.insert(id);
                services.insert(service);
            }
        }
        for (_, identity) in file.unread_clients.get().into_iter().flatten() {
            self.by_service.entry(&identity.service).or_default().with_gaps.insert(file_id);
            services.insert(&identity.service);
        }

        if !services.is_empty()
            && let Some(module) = owning_module(&path, None, &self.inventory.cache)
        {
            self.services.entry(module).or_default().extend(services);
        }
        self.files.insert(path, file_id);
    }

    /// Records that the files of `configuration` contribute to `client`. The two differ for a connector's worker.
    fn add_contributors(&mut self, configuration: ClientId, client: ClientId) {
        let Inventory { files, cache, renders, .. } = self.inventory;
        let part = configuration.client(files);
        let layers = part.layered().into_iter().flat_map(LayeredClient::sources);
        let sources: HashMap<_, _> =
            layers.chain([part.source()]).map(|source| (source.name(), source)).collect();
        let rendered_from = renders.of_client(part).into_iter().flat_map(|file| file.render.inputs.clone());
        for path in sources.into_values().map(|source| cache.path(source)).chain(rendered_from) {
            self.by_contributor.entry(path).or_default().push(client);
        }
    }

    pub(crate) fn file(&self, path: &Path) -> Option<&'a LoadedFile> {
        self.files.get(path).map(|file_id| &self.inventory.files[*file_id])
    }

    /// Returns the clients that a pipeline means if it lists a file.
    pub(crate) fn select(&self, path: &Path) -> Selection {
        let Some(&file_id) = self.files.get(path) else { return Selection::default() };
        let file = &self.inventory.files[file_id];
        let mut selection = Selection::default();
        selection.with_gaps.insert(file_id);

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

    /// Returns the clients that take settings from a file, some of them more than once.
    pub(crate) fn contributed_by(&self, path: &Path) -> impl Iterator<Item = ClientId> + use<'_> {
        self.by_contributor.get(path).into_iter().flatten().copied()
    }

    /// Returns the services of a file's module, and those whose clients the file contributes to.
    fn services_of(&self, path: &Path) -> impl Iterator<Item = &Selection> + use<'_, 'a> {
        let Inventory { files, cache, .. } = self.inventory;
        let module = owning_module(path, None, cache);
        let mut names = module.and_then(|module| self.services.get(&module)).cloned().unwrap_or_default();
        names.extend(self.contributed_by(path).map(|id| &*id.client(files).identity().service));
        names.into_iter().filter_map(|name| self.by_service.get(name))
    }

    /// Returns the clients that a source file constructs, or whose listeners it declares. Other clients that only use
    /// one of its constants are left out, so that a pipeline can name one listener of a service.
    fn declared_in_code(&self, path: &Path, file: &LoadedFile) -> BTreeSet<ClientId> {
        let source = file.parsed.source();
        let own_listeners = Listener::AllIn(source.clone());
        let is_declared = |id: &ClientId| {
            let part = id.client(&self.inventory.files);
            let mut listeners = part.layered().into_iter().flat_map(|client| &client.code.listeners);
            part.source().name() == source.name()
                || listeners.any(|listener| own_listeners.includes(listener.name()))
        };
        self.services_of(path).flat_map(|service| &service.clients).copied().filter(is_declared).collect()
    }
}
