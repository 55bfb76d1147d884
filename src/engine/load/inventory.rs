//! Loads the requested files and all other files that configure the same clients. Every command that reads
//! configuration uses it.

use std::{
    collections::{BTreeMap, BTreeSet, HashMap, HashSet},
    mem::take,
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    assemble::{Assemblies, AssemblyUnit, assemble, assembly_units_for},
    assumed::{AssumedBlocks, AssumedOrder},
    coverage,
    declared::assemble_declared,
    families,
    file_cache::file_cache,
    file_settings::NewFile,
    links,
    loaded::{Interest, LoadedFile, with_ids},
    overrides::find_named_overrides,
    parsing::{OpenedInput, ParseResult, ParsedInput, PendingInput},
    services,
};
use crate::{
    analysis::finding::{ClientId, FileId},
    base::{sort::sorted_unique, source::Source},
    engine::{
        error::Error,
        notices::Notices,
        parallel,
        request::{
            file_request::FileRequest,
            files::{self, Input, InputSource},
            logs,
            rendering::{inputs, renders::Renders},
            task::Task,
        },
    },
    input::{
        assembly::{AssembledFile, Files},
        client::{Client, ParsedFile},
        deployments::declared::DeclaredBlock,
        document::{Syntax, unparsed_document},
        overlays::{files_used_by, templates_filled_by},
        reader,
    },
    kafka::Role,
    model::classify::{Classification, Kind, classify, split_by_prefix},
    workspace::rendering::Renderer,
};

/// The files of a run with their assembled clients.
///
/// It contains the requested files and every file that shares a client with one, so that a client is complete
/// whichever of its files was requested. A `FileId` is an index in `files`.
pub(crate) struct Inventory {
    /// The loaded files. Files found by a directory search are omitted if they are unrelated to Kafka.
    pub(crate) files: Vec<LoadedFile>,
    /// The `(connector, worker)` pairs of Kafka Connect clients.
    pub(crate) links: Vec<(ClientId, ClientId)>,
    /// Requested files that could not be read.
    pub(crate) errors: Vec<(Input, Error)>,
    pub(crate) cache: Files,
    by_name: HashMap<String, FileId>,
    /// The names of the files that declared clients load.
    declared: HashSet<String>,
    /// The `[[properties]]` blocks that were seen to have their files.
    pub(crate) matched_blocks: Vec<Arc<DeclaredBlock>>,
    /// The blocks that were derived from the layout.
    pub(crate) assumed: Arc<AssumedBlocks>,
    /// The part of those blocks that the run's results rest on. A base revision has none, because nothing prints it.
    pub(crate) assumed_order: Option<AssumedOrder>,
    /// The names of the files that code passes to a client as they are.
    loaded_by_code: HashSet<String>,
    pub(crate) renders: Arc<Renders>,
    /// Under `--render`, the id of each file by its path.
    pub(crate) render_inputs: HashMap<PathBuf, FileId>,
}

impl Inventory {
    /// Loads the requested files, the files that share a client with them, and the pipeline members in
    /// `partners`. `extend` may add files before the clients get their identities, which depend on all files.
    pub(crate) fn load(
        request: &FileRequest,
        partners: &[PathBuf],
        notices: &mut dyn Notices,
        extend: impl FnOnce(&mut Self, &mut dyn Notices) -> Result<(), Error>,
    ) -> Result<Self, Error> {
        let mut inventory = match &request.lookup.options().renderer {
            Some(renderer) => Self::read_rendered(request, renderer, partners, notices)?,
            None => Self::read(request, partners, notices)?,
        };
        extend(&mut inventory, notices)?;
        services::identify(&inventory.files, &inventory.renders, &inventory.cache);

        let lookup = &request.lookup;
        if !lookup.is_base_revision() {
            inventory.assumed_order =
                AssumedOrder::of(&inventory.assumed, &inventory.files, lookup, &inventory.cache);
        }
        if let Some(order) = &inventory.assumed_order
            && !lookup.options().states_assumed_order
        {
            lookup.notify_once("assumed order", |_| {
                notices.closing_note(&format!("assumed {}", order.describe()));
            });
        }
        Ok(inventory)
    }

    /// Like [`Self::read`], but with the output of Helm and Kustomize in place of their inputs.
    fn read_rendered(
        request: &FileRequest,
        renderer: &Arc<Renderer>,
        partners: &[PathBuf],
        notices: &mut dyn Notices,
    ) -> Result<Self, Error> {
        let files = file_cache(request);
        let replaced = inputs::with_rendered_files(request, renderer, &files, notices)?;
        let mut inventory = Self::read(&replaced, partners, notices)?;

        // Add the inputs of the renders, so that findings can point at their lines.
        inventory.render_inputs =
            super::rendering::sources::add(&mut inventory.files, &inventory.renders, request, &files)?;
        let names = inventory.files.iter().map(|file| file.parsed.source().name().to_owned());
        inventory.by_name.extend(names.zip((0..).map(FileId)));

        super::rendering::gaps::mark_ambiguous_workers(
            &mut inventory.files,
            &inventory.links,
            &inventory.renders,
        );
        Ok(inventory)
    }

    /// Assembles the clients of the requested files and of `partners`, and loads every file that configures one.
    fn read(request: &FileRequest, partners: &[PathBuf], notices: &mut dyn Notices) -> Result<Self, Error> {
        let mut inventory = Self::empty(request);
        let inputs = inventory.read_named_files(request);

        // Find the units of the requested files, and the other files that must be loaded with them.
        let working_dir = &request.lookup.here;
        let cache = &inventory.cache;
        let mut opened =
            parallel::map_with_progress(inputs, notices, |input| OpenedInput::new(input, cache, working_dir));
        let bases = unrequested_bases(&opened, request, cache);
        let elsewhere =
            coverage::files_naming_requested_services(opened.iter().map(|file| &*file.path), request, cache);
        let partners = [partners, &bases, &elsewhere].concat();

        // Assembly comes first, because it decides which files are loaded and which clients each one lists.
        let mut assemblies = inventory.assemble_clients(&mut opened, &partners, request, notices)?;
        add_contributors(&mut assemblies, &partners, &inventory.cache);
        let pending = inventory.pending_inputs(opened, assemblies.by_file, request);
        let searched = inventory.parse_and_add(pending, request, notices)?;

        // This adds and drops files, so it must precede the steps that store their indices.
        inventory.account_for_signs(searched, &elsewhere, request, notices)?;

        #[cfg(feature = "tree-sitter")]
        super::stray_keys::remove_stray_consumers(&mut inventory.files, &inventory.cache);
        inventory.mark_affected(&bases);
        super::real_clients::link_real_clients(&mut inventory.files, &inventory.cache);
        inventory.links = links::resolve(&assemblies.links, &mut inventory.files, &inventory.by_name);
        Ok(inventory)
    }

    fn empty(request: &FileRequest) -> Self {
        Self {
            files: Vec::new(),
            links: Vec::new(),
            errors: Vec::new(),
            cache: file_cache(request),
            by_name: HashMap::new(),
            declared: HashSet::new(),
            matched_blocks: Vec::new(),
            assumed: Arc::default(),
            assumed_order: None,
            loaded_by_code: HashSet::new(),
            renders: Arc::clone(&request.lookup.renders),
            render_inputs: HashMap::new(),
        }
    }

    /// Assembles the units of `opened` and `partners`, and the declared clients. Records which files those clients, or
    /// code, load.
    fn assemble_clients(
        &mut self,
        opened: &mut [OpenedInput],
        partners: &[PathBuf],
        request: &FileRequest,
        notices: &mut dyn Notices,
    ) -> Result<Assemblies, Error> {
        let cache = &self.cache;
        let mut units: Vec<AssemblyUnit> = opened.iter_mut().flat_map(|file| take(&mut file.units)).collect();
        units.extend(partners.iter().flat_map(|path| assembly_units_for(path, cache)));

        let paths = opened.iter().map(|file| &file.path).chain(partners).map(PathBuf::as_path);
        let mut assemblies = assemble(units, paths.clone(), cache);
        let (declared, assumed) = assemble_declared(paths, &mut assemblies, &request.lookup, cache, notices)?;
        self.declared = declared;
        self.matched_blocks = take(&mut assemblies.matched_blocks);
        self.assumed = assumed.into();
        request.lookup.warn_of_unknown_profiles(&assemblies.profiles, notices);

        let loaded_by_code = assemblies.by_file.values().flat_map(AssembledFile::files_loaded_by_code);
        self.loaded_by_code = loaded_by_code.map(|file| file.name().to_owned()).collect();
        Ok(assemblies)
    }

    /// Lists the files to load: the requested ones, then the other `assembled` ones by path. A file that is already
    /// parsed comes with that result.
    fn pending_inputs(
        &self,
        opened: Vec<OpenedInput>,
        assembled: BTreeMap<PathBuf, AssembledFile>,
        request: &FileRequest,
    ) -> Vec<(Option<ParseResult>, PendingInput)> {
        let mut by_path: HashMap<_, _> =
            assembled.into_iter().map(|(path, file)| (path.into_os_string(), file)).collect();
        let mut pending = Vec::with_capacity(opened.len());
        for OpenedInput { input, path, standalone, .. } in opened {
            let assembled = by_path.remove(path.as_os_str());
            // A file without units may still belong to another file's client, and is then parsed again.
            let parsed = if assembled.is_some() { None } else { standalone };
            pending.push((parsed, PendingInput { input, interest: Interest::Requested, assembled }));
        }

        let mut related = Vec::from_iter(by_path);
        related.sort_by(|a, b| a.0.cmp(&b.0));
        for (path, file) in related {
            pending.push((None, self.prepare_related_input(path.into(), Some(file), request)));
        }
        pending
    }

    /// Parses and adds the pending files. Those that have only signs are returned instead of added.
    fn parse_and_add(
        &mut self,
        pending: Vec<(Option<ParseResult>, PendingInput)>,
        request: &FileRequest,
        notices: &mut dyn Notices,
    ) -> Result<Vec<ParseResult>, Error> {
        let working_dir = &request.lookup.here;
        let cache = &self.cache;
        let results =
            parallel::map(pending, |(parsed, file)| parsed.unwrap_or_else(|| file.parse(cache, working_dir)));
        let (searched, kept): (Vec<_>, Vec<_>) =
            results.into_iter().partition(|parsed| matches!(parsed, Ok(Some(file)) if file.has_only_signs));

        for parsed in kept {
            self.add(parsed, request, notices)?;
        }
        Ok(searched)
    }

    /// Adds a gap for the signs that no client accounts for. The `searched` files are kept only if they get one, or
    /// have a client under a prefix.
    /// `elsewhere` has the sorted paths of the files that were not requested, but name a requested service.
    fn account_for_signs(
        &mut self,
        searched: Vec<ParseResult>,
        elsewhere: &[PathBuf],
        request: &FileRequest,
        notices: &mut dyn Notices,
    ) -> Result<(), Error> {
        let first_searched = self.files.len();
        for parsed in searched {
            self.add(parsed, request, notices)?;
        }
        self.treat_as_requested(elsewhere);
        super::unread::mark_imports_of_listed_clients(&mut self.files);
        super::unread::mark_addresses_of_listed_clients(&mut self.files, &self.cache);

        let (mut overrides, foreign) = find_named_overrides(&self.files, &self.renders, &self.cache);
        let named: BTreeSet<_> = overrides
            .sources()
            .chain(foreign.iter().map(|(source, _)| source))
            .map(|source| self.cache.path(source))
            .collect();
        for path in &named {
            self.load_overriding_file(path, request, notices)?;
        }

        let foreign =
            foreign.into_iter().filter_map(|(source, sign)| Some((self.id_of(&source)?, sign))).collect();
        let gaps = coverage::add_gaps(&mut self.files, &mut overrides, foreign, request, &self.cache);
        overrides.apply(&mut self.files, &gaps);
        super::prefix_gaps::add_prefix_gaps(&mut self.files);

        // Dropping a file moves those after it, so each kept file gets its index again.
        for file in self.files.split_off(first_searched) {
            let source = file.parsed.source();
            let is_needed = file.has_clients()
                || !file.parsed.gaps().is_empty()
                || named.contains(&self.cache.path(source));
            if is_needed {
                self.by_name.insert(source.name().into(), FileId(self.files.len()));
                self.files.push(file);
            } else {
                self.by_name.remove(source.name());
            }
        }
        Ok(())
    }

    /// Treats each related file among the sorted `paths` as requested, unless it has clients.
    fn treat_as_requested(&mut self, paths: &[PathBuf]) {
        if paths.is_empty() {
            return;
        }
        for file in &mut self.files {
            if file.interest == Interest::Related
                && !file.has_clients()
                && paths.binary_search(&self.cache.path(file.parsed.source())).is_ok()
            {
                file.interest = Interest::Requested;
                file.set_all_affected(true);
            }
        }
    }

    /// Loads a file without its clients, so that findings can point at one of its lines.
    fn load_overriding_file(
        &mut self,
        path: &Path,
        request: &FileRequest,
        notices: &mut dyn Notices,
    ) -> Result<(), Error> {
        let PendingInput { input, .. } = self.prepare_related_input(path.into(), None, request);
        let Ok(source) = self.cache.scan(path) else { return Ok(()) };
        if self.id_of(&source).is_some() {
            return Ok(());
        }

        let interest = if request.covers(path) { Interest::Requested } else { Interest::Related };
        let file = Arc::new(ParsedFile::from(unparsed_document(&source, Syntax::Properties)));
        let classification = Classification { kind: Kind::NotKafka, ..classify(&file) };
        let parsed = ParsedInput {
            input,
            interest,
            is_claimed: false,
            has_only_signs: true,
            parsed: file,
            classification,
        };
        self.add(Ok(Some(Box::new(parsed))), request, notices)
    }

    /// Loads a [new](Self::is_new) sibling file by itself. Returns `None` if it is unrelated
    /// to Kafka.
    pub(crate) fn load_sibling(
        &mut self,
        path: &Path,
        request: &FileRequest,
        notices: &mut dyn Notices,
    ) -> Result<Option<&LoadedFile>, Error> {
        let next = self.files.len();
        let parsed =
            self.prepare_related_input(path.into(), None, request).parse(&self.cache, &request.lookup.here);
        self.add(parsed, request, notices)?;
        Ok(self.files.get(next))
    }

    /// Whether a file was neither requested nor loaded.
    pub(crate) fn is_new(&self, path: &Path, request: &FileRequest) -> bool {
        let name = self.cache.name(path);
        request.inputs.binary_search_by(|input| input.shown.cmp(&name)).is_err()
            && !self.by_name.contains_key(&name)
    }

    pub(crate) fn id_of(&self, source: &Source) -> Option<FileId> {
        self.id_named(source.name())
    }

    pub(crate) fn id_named(&self, name: &str) -> Option<FileId> {
        self.by_name.get(name).copied()
    }

    pub(crate) fn named(&self, name: &str) -> Option<&LoadedFile> {
        self.by_name.get(name).map(|index| &self.files[*index])
    }

    /// Maps each file to the other files whose clients use its settings.
    pub(crate) fn dependents(&self) -> HashMap<FileId, Vec<FileId>> {
        let mut dependents: HashMap<FileId, Vec<FileId>> = HashMap::new();
        for (id, file) in with_ids(&self.files).filter(|(_, file)| file.has_clients()) {
            let sources = file.parsed.other_sources().iter();
            for contributor in sources.filter_map(|source| self.id_of(source)) {
                dependents.entry(contributor).or_default().push(id);
            }
        }

        // A rendered file, and whatever uses it, also depends on the inputs that it replaces.
        for (id, file) in with_ids(&self.files) {
            let Some(rendered) = self.renders.file(file.parsed.source()) else { continue };
            let readers: Vec<FileId> =
                dependents.get(&id).into_iter().flatten().copied().chain([id]).collect();
            let inputs = rendered.render.inputs.iter().filter(|path| self.renders.replaced.contains(*path));
            for input in inputs.filter_map(|path| self.render_inputs.get(path)) {
                dependents.entry(*input).or_default().extend(&readers);
            }
        }
        dependents
    }

    /// Reads the explicitly named files ahead of the others, because they keep the user's spelling and a pipe
    /// can be read only once.
    fn read_named_files(&mut self, request: &FileRequest) -> Vec<Input> {
        let working_dir = &request.lookup.here;
        let mut inputs = Vec::with_capacity(request.inputs.len());
        for input in request.inputs.iter().cloned() {
            if !input.named {
                inputs.push(input);
                continue;
            }

            match files::read_in(&**self.cache.file_system(), &input, working_dir) {
                Ok(source) => {
                    self.cache.cache_source(&logs::condense(source));
                    inputs.push(input);
                }
                Err(error) => self.errors.push((input, error)),
            }
        }
        inputs
    }

    fn prepare_related_input(
        &self,
        path: PathBuf,
        assembled: Option<AssembledFile>,
        request: &FileRequest,
    ) -> PendingInput {
        // A directory search filters by file name, but an `env_file` or an import can have any name.
        let has_unusual_name = !reader::is_candidate(&path.file_name().unwrap_or_default().to_string_lossy());
        let is_requested = has_unusual_name && request.covers(&path);
        let input = Input { shown: self.cache.name(&path), place: InputSource::Disk(path), named: false };
        let interest = if request.excludes(&input) {
            Interest::Excluded
        } else if is_requested {
            Interest::Requested
        } else {
            Interest::Related
        };
        PendingInput { input, interest, assembled }
    }

    /// Looks up the settings of a parsed file, finds its clients and adds it. Records the error of an unreadable file.
    fn add(
        &mut self,
        parsed: ParseResult,
        request: &FileRequest,
        notices: &mut dyn Notices,
    ) -> Result<(), Error> {
        let parsed = match parsed {
            Ok(Some(parsed)) => parsed,
            Ok(None) => return Ok(()),
            Err(error) => {
                self.errors.push(*error);
                return Ok(());
            }
        };
        let ParsedInput { input, interest, is_claimed, mut parsed, mut classification, .. } = *parsed;

        let is_requested = interest == Interest::Requested;
        let new_file =
            NewFile { input: &input, parsed: &parsed, classification: &classification, is_requested };
        let (applied, with_releases) = new_file.settings(&request.lookup, &self.cache, notices)?;
        let task = Arc::new(Task { input, applied });
        if let Some(with_releases) = with_releases {
            classification = task.classify(&with_releases);
            parsed = Arc::new(with_releases);
        }

        // A layer only gives settings to the clients of other files.
        let is_layer = is_claimed && parsed.parts().is_empty();
        let assigned =
            if is_layer { None } else { self.split_into_clients(&parsed, &classification, &task, request) };
        if assigned.is_some()
            || task.applied.role.is_some()
            || task.forces_java_client(&parsed, &classification)
            || task.rules_out_share_consumer(&parsed, &classification)
        {
            parsed = assigned.map_or(parsed, Arc::new);
            classification = task.classify(&parsed);
        }

        let may_include =
            !is_layer && classification.is_checked() && classification.kind.role() != Some(Role::Broker);
        if may_include && let Some(opened) = super::includes::open_includes(&parsed, &self.cache) {
            classification = task.classify(&opened);
            parsed = Arc::new(opened);
        }

        self.by_name.insert(parsed.source().name().into(), FileId(self.files.len()));
        let mut file =
            LoadedFile { interest, is_claimed, ..LoadedFile::new_requested(task, parsed, classification) };
        file.is_declared = self.declared.contains(file.parsed.source().name());
        file.set_all_affected(is_requested);
        self.files.push(file);
        Ok(())
    }

    /// Returns the file with a part for each non-Java client, or else for each prefix. `None` if it needs no such
    /// parts.
    fn split_into_clients(
        &self,
        file: &ParsedFile,
        classification: &Classification,
        task: &Task,
        request: &FileRequest,
    ) -> Option<ParsedFile> {
        if let Some(assigned) = families::assign_families(file, task, &request.lookup, &self.cache) {
            return Some(assigned);
        }

        let reaches_client_whole = self.loaded_by_code.contains(file.source().name());
        split_by_prefix(file, classification, reaches_client_whole)
    }

    /// Marks each client in a related file as affected if it takes settings from a requested file, or from one
    /// of the sorted `bases`.
    fn mark_affected(&mut self, bases: &[PathBuf]) {
        for index in 0..self.files.len() {
            if self.files[index].interest != Interest::Related {
                continue;
            }

            let is_base = |source| !bases.is_empty() && bases.binary_search(&self.cache.path(source)).is_ok();
            let is_in_base = is_base(self.files[index].parsed.source());
            let is_requested = |source| {
                is_base(source)
                    || self.id_of(source).is_some_and(|at| self.files[at].interest == Interest::Requested)
            };
            let clients = self.files[index].parts().iter().map(Client::layered);
            let affected: Vec<bool> = clients
                .map(|client| is_in_base || client.is_some_and(|client| client.sources().any(is_requested)))
                .collect();
            for (part, is_affected) in affected.into_iter().enumerate() {
                self.files[index].set_affected(part, is_affected);
            }
        }
    }
}

/// Gives an entry to each file that contributes to a client or a link, and to each of the `partners`, so that they are
/// loaded too.
fn add_contributors(assemblies: &mut Assemblies, partners: &[PathBuf], cache: &Files) {
    let linked = assemblies.links.iter().flat_map(|link| [&link.connector.source, &link.worker.source]);
    let sources = assemblies.by_file.values().flat_map(AssembledFile::sources).chain(linked);
    let by_name: HashMap<&str, &Source> = sources.map(|source| (source.name(), source)).collect();
    let contributors: Vec<PathBuf> = by_name.values().map(|source| cache.path(source)).collect();

    for path in contributors.into_iter().chain(partners.iter().cloned()) {
        assemblies.by_file.entry(path).or_default();
    }
}

/// Returns the other files that the requested kustomizations use, and the templates that the named values files fill
/// in, sorted. Each of their clients may be changed by the requested file.
fn unrequested_bases(opened: &[OpenedInput], request: &FileRequest, cache: &Files) -> Vec<PathBuf> {
    let mut used = Vec::new();
    for file in opened {
        used.extend(files_used_by(&file.path, cache));
        // Under `--render`, the rendered files already stand for the whole chart.
        if file.input.named && !request.lookup.renders.is_enabled {
            used.extend(templates_filled_by(&file.path, cache));
        }
    }
    used.retain(|path| !request.covers(path));
    sorted_unique(used)
}
