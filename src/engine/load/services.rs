//! Assigns each client to a service, and gives it an id and its environments.
//!
//! A service is a build module, an application in a config repository, a workload, a connector or a lone
//! settings file. Ids contain neither line numbers nor the name of the checkout's directory, so they
//! survive edits and are the same on every machine.

use std::{
    collections::{BTreeSet, HashMap, HashSet},
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{loaded::LoadedFile, unread::gaps_hiding_clients};
use crate::{
    base::source::{Span, slash_path},
    engine::{parallel, request::rendering::renders::Renders},
    input::{
        assembly::Files,
        client::{Client, DeclaredClient, LayeredClient, Workload},
        document::{ClientIdentity, Gap},
        frameworks::{
            application::{application_name, config_repository_of},
            config_source::{is_application_file, is_yaml},
        },
        layout::{MAIN_RESOURCES, artifact_name, module_of, stage_suffix},
        reader::{containers_running, is_source_code},
        syntax::{tree::Node, yaml},
    },
    kafka::Role,
    workspace::project::Project,
};

/// A part or a gap of a file, with a provisional identity. Its names may still be the same as those of another
/// client.
struct Located<'a> {
    part: &'a Client,
    gap: Option<Gap>,
    roles: Vec<Role>,
    identity: ClientIdentity,
}

/// Gives every client of a run its identity.
pub(super) fn identify(files: &[LoadedFile], renders: &Renders, cache: &Files) {
    let mut files: Vec<&LoadedFile> = files.iter().collect();
    files.sort_by_key(|file| file.name());
    let located = parallel::map(files.clone(), |file| locate_all(file, cache));
    let located = in_rendered_environments(located, &files, renders);

    // Services of one name in different locations are told apart by their location.
    let mut locations = HashMap::<String, HashSet<String>>::new();
    for Located { identity, .. } in located.iter().flatten().filter(|client| !client.roles.is_empty()) {
        locations.entry(identity.service.clone()).or_default().insert(identity.location.clone());
    }

    // Clients of one service, name and role are numbered by the place that creates them.
    let mut constructions = HashMap::<_, HashMap<_, usize>>::new();
    for (file, clients) in files.into_iter().zip(located) {
        let mut unread = Vec::new();
        let calls = distinguishing_calls(&clients);
        for (Located { part, gap, roles, mut identity }, call) in clients.into_iter().zip(calls) {
            if locations.get(&identity.service).is_some_and(|places| places.len() > 1)
                && !identity.location.is_empty()
            {
                let qualified = format!("{} ({})", identity.service, identity.location);
                identity.short_service = Some(std::mem::replace(&mut identity.service, qualified));
            }

            // The location of a framework's client differs between profiles and containers.
            let span = gap.as_ref().map_or_else(|| first_span(part), |gap| gap.span);
            let has_fixed_place =
                call.is_some() || (active_profiles(part).is_empty() && part.declared().is_none());
            let place = has_fixed_place.then_some((file.name(), span, call));
            // Each render has its own copy of a manifest, but not of the code.
            let render = if call.is_some() {
                None
            } else {
                identity.rendered.as_ref().map(|render| render.id.clone())
            };
            for role in roles {
                let numbers = constructions
                    .entry((identity.service.clone(), identity.name.clone(), role, render.clone()))
                    .or_default();
                let next = numbers.len() + 1;
                identity.numbers.push((role, *numbers.entry(place).or_insert(next)));
            }

            match gap {
                Some(gap) => unread.push((gap, Arc::new(identity))),
                None => part.assign_identity(Arc::new(identity)),
            }
        }
        file.unread_clients.get_or_init(|| unread);
    }
}

/// Gives the clients of rendered files their environment, and the service that they have in all environments.
fn in_rendered_environments<'a>(
    mut located: Vec<Vec<Located<'a>>>,
    files: &[&LoadedFile],
    renders: &Renders,
) -> Vec<Vec<Located<'a>>> {
    if renders.files.is_empty() {
        return located;
    }

    for (clients, loaded) in located.iter_mut().zip(files) {
        for Located { part, identity, .. } in clients {
            let containers = identity.runs_in.iter().map(|id| {
                renders.files.get(&id.manifest).map_or_else(|| id.clone(), |file| file.container_id(Some(id)))
            });
            identity.runs_in = containers.collect();
            if let Some(file) = renders.of_client(part) {
                file.adopt(identity, part, &loaded.task.applied.project);
            }
        }
    }
    located
}

/// Returns, for each client, the number of the call that creates it.
///
/// The same call can have different numbers in different environments. The number is therefore replaced with 0,
/// unless some environment calls the construction more than once.
fn distinguishing_calls(clients: &[Located<'_>]) -> Vec<Option<usize>> {
    let number_of = |client: &Located<'_>| Some(client.part.layered()?.code.call.as_ref()?.number);
    let mut first_numbers = HashMap::new();
    let mut repeated = HashSet::new();
    for client @ Located { part, identity, .. } in clients {
        let Some(number) = number_of(client) else { continue };
        if *first_numbers.entry((first_span(part), identity)).or_insert(number) != number {
            repeated.insert((first_span(part), &identity.name));
        }
    }

    let is_repeated =
        |client: &Located<'_>| repeated.contains(&(first_span(client.part), &client.identity.name));
    clients
        .iter()
        .map(|client| number_of(client).map(|number| if is_repeated(client) { number } else { 0 }))
        .collect()
}

fn locate_all<'a>(file: &'a LoadedFile, files: &Files) -> Vec<Located<'a>> {
    let mut located = Vec::new();
    if file.has_clients() {
        for (part, classification) in file.classification.zip_clients(&file.parsed) {
            let mut roles = classification.roles();
            let identity = locate(part, first_span(part), roles.contains(&Role::Connector), file, files);
            if part.layered().is_some_and(|client| client.is_unused || client.is_unattached()) {
                roles.clear();
            }
            located.push(Located { part, gap: None, roles, identity });
        }
    }

    located.extend(gaps_hiding_clients(file).into_iter().map(|gap| Located {
        part: file.parsed.whole(),
        roles: vec![gap.role.unwrap_or(Role::Shared)],
        identity: locate_gap(&gap, file, files),
        gap: Some(gap),
    }));
    located
}

/// Returns the service of each client and gap of a file, other than brokers. `None` stands for one that only has a path.
pub(super) fn service_names<'a>(file: &'a LoadedFile, files: &Files) -> Vec<(&'a Client, Option<String>)> {
    let clients = locate_all(file, files).into_iter().filter(|client| client.roles != [Role::Broker]);
    clients
        .map(|Located { part, identity, .. }| (part, identity.is_service_named.then_some(identity.service)))
        .collect()
}

/// Finds the service of the client that a gap may hide.
fn locate_gap(gap: &Gap, file: &LoadedFile, files: &Files) -> ClientIdentity {
    let whole = file.parsed.whole();
    match file.parsed.clients()[0].declared() {
        Some(declared) => declared_identity(whole, declared),
        None => locate(whole, gap.span, false, file, files),
    }
}

/// Returns the place in a part's own file that creates the client, or else its first setting there.
fn first_span(part: &Client) -> Option<Span> {
    let site = part.layered().and_then(|client| client.site);
    let mut spans = site.into_iter().chain(part.entries().filter_map(|entry| entry.span_in_own_file()));
    spans.find(|span| !span.is_empty())
}

fn active_profiles(part: &Client) -> &[String] {
    part.layered().map_or(&[], |client| &client.application.profiles.active)
}

/// Finds the service, name and environments of the client at `span`.
fn locate(
    part: &Client,
    span: Option<Span>,
    is_connector: bool,
    file: &LoadedFile,
    files: &Files,
) -> ClientIdentity {
    if let Some(declared) = part.declared() {
        return declared_identity(part, declared);
    }

    let place = Place::of(part, file, files);
    let workload = || {
        let connector =
            || if is_connector { part.last("name")?.known_value().map(str::to_owned) } else { None };
        place
            .container
            .map(|container| container.name().to_owned())
            .or_else(|| resource_name(span?, file, files))
            .or_else(connector)
    };
    let (service, location) = place.service(workload);
    let is_service_named = service.is_some();
    let client = part.layered();

    ClientIdentity {
        service: service.unwrap_or_else(|| place.name_without_service(&location)),
        short_service: None,
        location,
        is_service_named,
        is_declared: false,
        name: place.name_of(part),
        endpoint: client.and_then(LayeredClient::endpoint),
        numbers: Vec::new(),
        environments: place.environments_of(part),
        container: client.and_then(|client| client.deployment.container.clone()),
        runs_in: if place.is_in_code { containers_running(&place.path, files) } else { Arc::default() },
        rendered: None,
    }
}

/// The file, module and container that a client belongs to.
struct Place<'a> {
    files: &'a Files,
    project: &'a Project,
    path: PathBuf,
    /// The directory at which the search for modules ends.
    root: Option<&'a Path>,
    is_in_code: bool,
    /// The container, unless its workload is a service of its own. Its name then stays in the names of the clients.
    container: Option<&'a Workload>,
    /// Whether a deployment runs a known module with these settings.
    is_deployed: bool,
    /// The application in a config repository, and that repository's directory.
    served: Option<(String, PathBuf)>,
    module: Option<PathBuf>,
    /// The name that a `[[service]]` gives it.
    configured: Option<&'a str>,
}

impl<'a> Place<'a> {
    fn of(part: &'a Client, file: &'a LoadedFile, files: &'a Files) -> Self {
        let path = files.path(file.parsed.source());
        let project = &file.task.applied.project;
        // Outside a repository, the search for modules ends at the working directory.
        let root = [&*project.top, &project.here]
            .into_iter()
            .find(|root| root.parent().is_some() && path.starts_with(root));

        let is_in_code = is_source_code(part.source().file_name());
        let deployed = running_module(part, file, is_in_code);
        let is_deployed = deployed.is_some();
        let workload = part.layered().and_then(|client| client.deployment.workload.as_ref());
        let container =
            workload.filter(|workload| is_deployed || matches!(workload, Workload::Compose { .. }));

        // A client in code stays under its source file in every environment.
        let deployed = if is_in_code { None } else { deployed };
        let configured = project.service_name(
            &deployed.as_ref().map_or_else(|| path.clone(), |module| module.join(MAIN_RESOURCES)),
        );
        let served = served_service(part, &path, files);
        let module =
            if served.is_some() { None } else { deployed.or_else(|| owning_module(&path, root, files)) };
        Self { files, project, path, root, is_in_code, container, is_deployed, served, module, configured }
    }

    fn environments_of(&self, part: &Client) -> Vec<String> {
        match self.container {
            Some(container) if self.is_deployed => vec![container.environment_name()],
            _ => profile_environments(part),
        }
    }

    /// Names a client. A framework's client has the same name whether it is listed at a property or at the main class.
    fn name_of(&self, part: &Client) -> Option<String> {
        let client = part.layered();
        let name = client.and_then(|client| client_name(client, self.container));
        let is_from_code = self.is_in_code
            && client.is_none_or(|client| client.role.is_some() || client.code.call.is_some());
        let shares_service = self.module.is_some() || self.configured.is_some();
        if shares_service && (is_from_code || active_profiles(part).is_empty()) {
            Some(with_file_name(name, &self.path, self.module.as_deref()))
        } else {
            name
        }
    }

    /// Returns the name of the service, if it has one, and its location. A `[[service]]` names it, or else its module, its
    /// config repository or its `workload`.
    fn service(&self, workload: impl Fn() -> Option<String>) -> (Option<String>, String) {
        let workload = || self.served.as_ref().map(|(name, _)| name.clone()).or_else(&workload);
        let default_name = || match &self.module {
            Some(module) => module_or_directory_name(module, self.files),
            None => workload().or_else(|| Some(self.relative(&self.path))),
        };

        if let Some(name) = self.configured
            && !self.project.renames_required_service(&self.path, name, default_name)
        {
            (Some(name.into()), String::new())
        } else if let Some(module) = &self.module {
            (module_name(module, self.files), self.relative(module))
        } else if let Some(name) = workload().filter(|name| is_literal(name)) {
            let directory = self.path.parent().unwrap_or(&self.path);
            (Some(name), self.relative(self.served.as_ref().map_or(directory, |(_, repository)| repository)))
        } else {
            (None, self.relative(&self.path))
        }
    }

    /// Returns the words that stand for a service without a name.
    fn name_without_service(&self, location: &str) -> String {
        match location.rsplit_once('/') {
            Some((_, directory_name)) if self.module.is_some() => directory_name.to_owned(),
            _ => location.to_owned(),
        }
    }

    fn relative(&self, path: &Path) -> String {
        let below = slash_path(self.root.and_then(|root| path.strip_prefix(root).ok()).unwrap_or(path));
        if below.is_empty() { ".".to_owned() } else { below }
    }
}

/// Returns the module that a deployment runs with a part's settings, or the only one that names its plain file.
fn running_module(part: &Client, file: &LoadedFile, is_in_code: bool) -> Option<PathBuf> {
    let named = match &file.named_modules[..] {
        [only] if !part.is_part() && !is_in_code => Some(only),
        _ => None,
    };
    part.layered().and_then(|client| client.deployment.module.as_ref()).or(named).cloned()
}

/// Returns the identity of a plain file that is read alone.
pub(super) fn identity_alone(file: &LoadedFile, files: &Files) -> ClientIdentity {
    locate(file.parsed.whole(), None, false, file, files)
}

/// Returns the identity of a client that `[[properties]]` declares.
fn declared_identity(part: &Client, declared: &DeclaredClient) -> ClientIdentity {
    let names = declared.name.iter().chain(part.layered().and_then(|client| client.name.as_ref()));
    ClientIdentity {
        service: declared.service.clone(),
        is_service_named: declared.is_service_named,
        is_declared: true,
        name: names.cloned().reduce(|file, prefix| format!("{file}.{prefix}")),
        environments: declared.environment_names(),
        ..ClientIdentity::default()
    }
}

/// Returns the name that a client has within its `container`, followed by its variable.
fn client_name(client: &LayeredClient, container: Option<&Workload>) -> Option<String> {
    let name = client.name.as_deref();
    let name = name.and_then(|name| container.map_or(Some(name), |container| container.own_name(name)));
    let segments = name.map(str::to_owned).into_iter().chain(client.code.variable.clone());
    segments.reduce(|function, variable| format!("{function}.{variable}"))
}

/// Returns the profiles under which a client exists, as the names of its environments.
fn profile_environments(part: &Client) -> Vec<String> {
    let conditional = part
        .layered()
        .map(|client| &client.application.profiles.with_client[..])
        .filter(|names| !names.is_empty());
    match conditional.unwrap_or(active_profiles(part)) {
        [] => vec![part.profile().unwrap_or("default").into()],
        // The copies of an application's file have the same client, so only their stages tell them apart.
        [only] if only == "default" => vec![stage_suffix(part.source().file_name()).unwrap_or(only).into()],
        profiles => profiles.to_vec(),
    }
}

/// Names the applications of `clients`, if a config server shares `file` among them.
pub(crate) fn describe_served<'a>(
    file: &Client,
    clients: impl Iterator<Item = &'a Client>,
) -> Option<String> {
    let names: BTreeSet<_> = clients
        .filter_map(Client::layered)
        .filter(|client| {
            client.application.shared_files.iter().any(|shared| shared.name() == file.source().name())
        })
        .filter_map(|client| client.application.served_name.as_ref())
        .collect();
    let others = if names.len() > 1 { format!(" and {} more", names.len() - 1) } else { String::new() };
    Some(format!("service {}{others}", names.first()?))
}

/// Returns the application in a config repository that a part belongs to, and the repository's directory.
fn served_service(part: &Client, path: &Path, files: &Files) -> Option<(String, PathBuf)> {
    let repository = config_repository_of(path, files)?;
    let name = part
        .layered()
        .and_then(|client| client.application.served_name.as_ref())
        .or_else(|| repository.owner(path))?;
    Some((name.clone(), repository.directory.clone()))
}

/// Qualifies a client's name with its file, unless it starts with a class of the same name.
fn with_file_name(name: Option<String>, path: &Path, module: Option<&Path>) -> String {
    // Go and Python modules often have several files of one name, such as `cmd/*/main.go`.
    let is_go_or_python = path.extension().is_some_and(|extension| extension == "go" || extension == "py");
    let base = if is_go_or_python { module.or(path.parent()) } else { path.parent() };
    let below = base.and_then(|base| path.strip_prefix(base).ok()).unwrap_or(path);

    let stem = slash_path(&below.with_extension(""));
    match name {
        Some(name) if name.split(['.', ',']).next() == Some(&stem) => name,
        Some(name) => format!("{stem}.{name}"),
        None => stem,
    }
}

/// Returns the module of source code, an application's file or a resource. Without a build, that is its directory.
pub(crate) fn owning_module(path: &Path, root: Option<&Path>, files: &Files) -> Option<PathBuf> {
    let name = path.file_name()?.to_str()?;
    let directory = path.parent()?;
    let is_resource = || directory.ancestors().any(|above| above.ends_with(MAIN_RESOURCES));
    // Application files elsewhere below a module, such as `examples/a`, are applications of their own.
    let is_loaded_by =
        |module: &Path| directory == module.join("config") || directory.starts_with(module.join("src"));
    (is_source_code(name) || is_application_file(name) || is_resource()).then(|| {
        module_of(directory, files)
            .filter(|module| root.is_none_or(|root| module.starts_with(root)))
            .filter(|module| is_source_code(name) || is_loaded_by(module))
            .unwrap_or(directory)
            .into()
    })
}

pub(super) fn module_or_directory_name(module: &Path, files: &Files) -> Option<String> {
    module_name(module, files).or_else(|| Some(module.file_name()?.to_str()?.to_owned()))
}

fn module_name(module: &Path, files: &Files) -> Option<String> {
    struct ModuleName(Option<String>);
    let read = || {
        [application_name, artifact_name]
            .iter()
            .filter_map(|read| read(module, files))
            .find(|name| is_literal(name))
    };
    files.cached(module, || ModuleName(read())).0.clone()
}

/// Returns `metadata.name` of the Kubernetes resource that contains a client.
fn resource_name(span: Span, file: &LoadedFile, files: &Files) -> Option<String> {
    /// The offset and name of each YAML document.
    struct Resources(Vec<(usize, Option<String>)>);
    let source = Some(file.parsed.source())
        .filter(|source| is_yaml(source.name().as_ref()) || !source.file_name().contains('.'))?;
    let describe = |root: &Node<'_>| {
        let name = root.get("metadata").and_then(|metadata| metadata.get("name")?.text());
        Some((root.members().first()?.name_span.start, name.map(str::to_owned)))
    };
    let read = || yaml::inspect(source, |roots, _| roots.iter().filter_map(describe).collect());
    let resources = files.cached(&files.path(source), || Resources(read().unwrap_or_default()));
    let offset = span.start;
    resources.0[..resources.0.partition_point(|(start, _)| *start <= offset)].last()?.1.clone()
}

/// Whether a name is free of placeholders, such as Maven's `@project.name@`.
fn is_literal(name: &str) -> bool {
    !name.is_empty() && name.chars().all(|c| c.is_alphanumeric() || " -_.".contains(c))
}
