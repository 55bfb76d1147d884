//! Finds the config servers that `ackward.toml` or a module defines, and the modules that use them.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{contents, names, search_paths};
use crate::{
    base::{
        sort::sorted_unique,
        source::{file_name, normalize_path},
    },
    input::{
        assembly::{ConfigServer, Files},
        frameworks::{
            application::paths::application_files,
            config_source::{
                AppFramework, ConfigRepository, Environment, LaunchContext, PropertyDefinition,
                ResourceLayout, ServerOverride, Versions, file_stem, is_bootstrap_file, relaxed_name,
            },
            spring::{Spring, requested_names},
        },
        layout::{Dependencies, MAIN_RESOURCES},
    },
};

const SERVER: &str = "spring.cloud.config.server";
const LOCATIONS: &str = "spring.cloud.config.server.native.search-locations";
const CLIENT_LIBRARIES: [&str; 2] = ["cloud-starter-config", "cloud-config-client"];
const SERVER_LIBRARIES: [&str; 1] = ["cloud-config-server"];
const CLIENT_PREFIXES: [&str; 4] =
    ["spring.kafka.", "spring.cloud.stream.", "spring.cloud.function.", "spring.profiles."];
const HAS_OVERRIDES: &str = "has `overrides`";

/// The Spring Cloud Config settings in a module's own files.
#[derive(Default)]
struct ConfigUse {
    /// The config server that the module runs, if that server serves files of the project.
    server: Option<Arc<ConfigServer>>,
    /// The application names that the module asks a server for.
    names: Vec<String>,
    /// The `overrides` of the module's server, whatever its backend.
    overrides: Vec<ServerOverride>,
}

impl ConfigUse {
    fn of(resources: &Path, files: &Files) -> Arc<Self> {
        files.cached(resources, || {
            let layout = ResourceLayout::for_resources(resources);
            let paths = application_files(&layout, files);

            let has_client = paths.iter().any(|path| is_bootstrap_file(file_name(path)))
                && Dependencies::direct(&layout.module, files).has_library(&CLIENT_LIBRARIES);
            let mentions_server = paths.iter().filter_map(|path| files.scan(path).ok()).any(|source| {
                let has_config_keys = source.contains_any(&["configserver:", "cloud.config"])
                    || (source.contains_any(&["cloud:"]) && source.contains_any(&[" config:", " config."]));
                let may_be_native_server = || {
                    source.contains_any(&["native"])
                        && Dependencies::direct(&layout.module, files).has_library(&SERVER_LIBRARIES)
                };
                has_config_keys || may_be_native_server()
            });
            if !mentions_server && !has_client {
                return Self::default();
            }

            let environments = Spring.environments(&LaunchContext {
                files,
                layout: &layout,
                versions: &Versions::default(),
                profiles: None,
                variables: &[],
                is_deployed: false,
            });

            let is_client =
                |environment: &Environment| has_client && environment.definitions_under(SERVER).is_empty();
            let requested = environments
                .iter()
                .filter_map(|environment| requested_names(environment, is_client(environment)));
            Self {
                server: native_server(&environments, &layout, files).map(Arc::new),
                names: sorted_unique(requested.flatten()),
                overrides: overrides(&environments),
            }
        })
    }
}

fn native_server(
    environments: &[Environment],
    layout: &ResourceLayout,
    files: &Files,
) -> Option<ConfigServer> {
    let named =
        environments.iter().map(|environment| environment.list_value(LOCATIONS)).find_map(|written| {
            let paths: Vec<_> =
                written.iter().filter_map(|location| locate(location, layout, files)).collect();
            (!paths.is_empty()).then_some((written, paths))
        });
    let (written, paths) =
        named.or_else(|| Some((Vec::new(), default_locations(environments, layout, files)?)))?;

    let uses_kafka = |environment: &Environment| {
        environment.profiles.iter().any(|profile| profile == "native")
            && ["spring.kafka", "spring.cloud.stream"]
                .iter()
                .any(|prefix| !environment.definitions_under(prefix).is_empty())
    };
    let has_other_source = |environment: &Environment| {
        let is_active = |name: &str| environment.profiles.iter().any(|profile| profile == name);
        let has_other_locations =
            !environment.get(LOCATIONS).is_empty() && environment.list_value(LOCATIONS) != written;
        let uses_git =
            || !environment.definitions_under(&format!("{SERVER}.git")).is_empty() && !is_active("native");
        has_other_locations
            || uses_git()
            || ["awss3", "composite", "credhub", "git", "jdbc", "redis", "vault"].into_iter().any(is_active)
    };

    let doubt = if paths.len() < written.len() || environments.iter().any(has_other_source) {
        Some("may also read files outside the project")
    } else if written.is_empty() && environments.iter().any(uses_kafka) {
        Some("has no `search-locations`, and may withhold the files that it loads itself")
    } else {
        (!overrides(environments).is_empty()).then_some(HAS_OVERRIDES)
    };
    Some(ConfigServer {
        defined_in: layout.resources.clone(),
        search_paths: paths,
        doubt,
        is_declared: false,
    })
}

/// Returns the properties that a server sends to every application, under any of its profiles.
fn overrides(environments: &[Environment]) -> Vec<ServerOverride> {
    let prefix = format!("{SERVER}.overrides");
    let definitions = environments.iter().flat_map(|environment| environment.definitions_under(&prefix));
    definitions
        .map(|PropertyDefinition { property, .. }| ServerOverride {
            name: property.name_after(&prefix).to_owned(),
            text: property.text.clone(),
            location: property.location.clone(),
        })
        .collect()
}

/// Whether a property can create a client, or choose its settings.
fn shapes_clients(property: &ServerOverride) -> bool {
    let name = relaxed_name(&property.name);
    CLIENT_PREFIXES.iter().any(|prefix| name.starts_with(prefix))
}

/// Returns the directories that a config server with the `native` profile searches by default. A directory is omitted
/// if it holds only the server's own main file.
fn default_locations(
    environments: &[Environment],
    layout: &ResourceLayout,
    files: &Files,
) -> Option<Vec<PathBuf>> {
    let searches_defaults = |environment: &Environment| {
        environment.profiles.iter().any(|profile| profile == "native")
            && environment.get(LOCATIONS).is_empty()
            && Dependencies::direct(&layout.module, files).has_library(&SERVER_LIBRARIES)
    };
    if !environments.iter().any(searches_defaults) {
        return None;
    }

    let mut directories = layout.config_directories();
    directories.retain(|directory| {
        contents::candidates(directory, files).iter().any(|path| {
            directory.ends_with("config")
                || (file_stem(path) != "application" && contents::is_spring_file(path, files))
        })
    });
    (!directories.is_empty()).then_some(directories)
}

/// Resolves a search location in the project. A server is started in its module or in a directory above it.
fn locate(location: &str, layout: &ResourceLayout, files: &Files) -> Option<PathBuf> {
    let location = location.strip_prefix("optional:").unwrap_or(location);
    if let Some(path) = location.strip_prefix("classpath:") {
        return Some(normalize_path(layout.resources.join(path.trim_start_matches('/'))));
    }
    let path = Some(location.strip_prefix("file:").unwrap_or(location))
        .filter(|path| !path.starts_with('/') && !path.contains(':'))?;
    let root = files.project().root(&layout.module)?;
    let mut candidates = files.ancestors(&layout.module).map(|start| normalize_path(start.join(path)));
    candidates.find(|path| {
        path.starts_with(&root) && files.file_system().is_directory(&search_paths::fixed_part(path))
    })
}

/// The config servers of a project, and their clients.
struct Servers {
    all: Vec<Arc<ConfigServer>>,
    /// The resource directory of each client, and its server.
    clients: Vec<(PathBuf, Arc<ConfigServer>)>,
    /// The `overrides` of all servers.
    overrides: Vec<ServerOverride>,
}

impl Servers {
    fn around(directory: &Path, files: &Files) -> Arc<Self> {
        let project = files.project();
        files.cached(&project.root(directory).unwrap_or_default(), || {
            let modules: Vec<_> =
                project.modules(directory, files).iter().map(|module| module.join(MAIN_RESOURCES)).collect();
            let uses: Vec<_> = modules.iter().map(|resources| ConfigUse::of(resources, files)).collect();
            let mut servers: Vec<_> = uses.iter().filter_map(|module| module.server.clone()).collect();
            let overrides = uses.iter().flat_map(|module| &module.overrides).cloned().collect();

            let clients =
                modules.into_iter().filter(|resources| !ConfigUse::of(resources, files).names.is_empty());
            let clients: Vec<_> = clients
                .filter_map(|resources| {
                    let declared = project.config_server(&resources.join("application.yml"));
                    declared.or_else(|| nearest(&servers, &resources)).map(|server| (resources, server))
                })
                .collect();

            servers.splice(..0, clients.iter().map(|(_, server)| Arc::clone(server)));
            servers.dedup_by(|a, b| a.defined_in == b.defined_in);
            Self { all: servers, clients, overrides }
        })
    }
}

/// Returns the server that shares the longest path with a module, unless there is a tie.
fn nearest(servers: &[Arc<ConfigServer>], module: &Path) -> Option<Arc<ConfigServer>> {
    let below = |above: &Path| -> Vec<_> {
        servers.iter().filter(|server| server.defined_in.starts_with(above)).collect()
    };
    let closest = module.ancestors().map(below).find(|candidates| !candidates.is_empty())?;
    (closest.len() == 1).then(|| Arc::clone(closest[0]))
}

fn repository(server: &ConfigServer, files: &Files) -> Arc<ConfigRepository> {
    let ConfigServer { defined_in, search_paths: patterns, doubt, is_declared } = server;
    files.cached(defined_in, || {
        let directory = search_paths::fixed_part(&patterns[0]);
        let servers = Servers::around(&directory, files);
        let clients = servers.clients.iter().filter(|(_, used)| used.defined_in == *defined_in);
        let is_supported = patterns.iter().all(|pattern| search_paths::is_supported(pattern));

        // A declared repository may belong to any server of the project.
        let overrides = if *is_declared { servers.overrides.clone() } else { Vec::new() };
        let doubt = doubt.or(overrides.iter().any(shapes_clients).then_some(HAS_OVERRIDES));

        let mut repository = ConfigRepository {
            directory,
            locations: patterns
                .iter()
                .zip(0..)
                .flat_map(|(pattern, order)| search_paths::expand(pattern, order, files))
                .collect(),
            clients: clients
                .map(|(root, _)| (root.clone(), ConfigUse::of(root, files).names.clone()))
                .collect(),
            doubt: doubt.or((!is_supported).then_some("has a search path that cannot be resolved")),
            overrides,
            ..ConfigRepository::default()
        };

        names::add_files(&mut repository, true, files);
        names::add_applications(&mut repository);
        if let Some(first) = repository.files.keys().next()
            && repository.applications.is_empty()
            && repository.clients.is_empty()
        {
            repository.applications.insert("application".into(), first.clone());
        }
        repository
    })
}

/// Returns the repository that `ackward.toml` declares, if `path` may be in it.
pub(super) fn declared_repository(path: &Path, files: &Files) -> Option<Arc<ConfigRepository>> {
    let server = files.project().config_server(path)?;
    path.starts_with(&server.search_paths[0]).then(|| repository(&server, files))
}

/// Returns the repository that the module with these resources serves.
pub(super) fn repository_of_server(resources: &Path, files: &Files) -> Option<Arc<ConfigRepository>> {
    ConfigUse::of(resources, files).server.as_ref().map(|server| repository(server, files))
}

/// Returns the repositories of the servers in the project that contains `directory`.
pub(super) fn named_repositories(directory: &Path, files: &Files) -> Vec<Arc<ConfigRepository>> {
    Servers::around(directory, files).all.iter().map(|server| repository(server, files)).collect()
}

/// Returns the repository from which the module with these resources gets its configuration.
pub(in crate::input::frameworks::application) fn repository_for_client(
    resources: &Path,
    files: &Files,
) -> Option<Arc<ConfigRepository>> {
    if !resources.ends_with(MAIN_RESOURCES) || ConfigUse::of(resources, files).names.is_empty() {
        return None;
    }
    let servers = Servers::around(resources, files);
    servers
        .clients
        .iter()
        .find(|(client, _)| client == resources)
        .map(|(_, server)| repository(server, files))
}
