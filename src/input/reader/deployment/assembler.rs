//! Assembles the clients of one deployment file, and finds the deployment files that a file contributes to.

use std::{
    collections::BTreeSet,
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    directory::{
        Directory, VARIABLE_MARKERS, compose_files_containing, defines_variables, extension, file_name,
        has_client_file, has_connect_cluster, has_containers, imports_variables, is_compose, is_yaml,
        mounts_files, parent, scan,
    },
    environments::{assemble_module, configured_module, linked_modules, unaccounted_clients},
    neighbours::DeploymentNeighbours,
    parse::{deployment, is_script},
    project_tree::has_modules,
};
use crate::{
    base::{
        sort::{group_by_key, sorted_unique},
        source::Source,
    },
    input::{
        assembly::{Assembler, Assembly, Files},
        client::{ClientLayer, LayeredClient, ParsedFile},
        deployments::{
            container::{Deployment, report_shared_ids},
            files::env_file,
        },
        document::ClientKind,
        frameworks::application::{self, bind_applications},
        layout::{FileType, is_candidate},
        overlays::is_patch,
        syntax::{env, hocon, variables::EnvVar, yaml},
    },
};

/// Substrings that indicate Kafka settings in YAML. A file with none of these and none of
/// [`VARIABLE_MARKERS`] defines no Kafka settings itself.
const YAML_MARKERS: &[&str] = &[
    "afka",
    "bootstrap.servers",
    ".properties",
    "platform.confluent.io",
    "connector.class",
    "enable.idempotence",
    "group.id",
    "linger.ms",
];

/// The assembler for deployment files. A unit's root is the file that defines the containers, or a module
/// that containers may run.
pub(in crate::input::reader) struct Deployments;

impl Assembler for Deployments {
    fn roots(&self, path: &Path, files: &Files) -> Vec<PathBuf> {
        let mut roots = file_roots(path, files);
        roots.extend(configured_module(path, files));
        roots
    }

    fn nested_roots(&self, root: &Path, files: &Files) -> Vec<PathBuf> {
        if is_yaml(root) { linked_modules(root, files) } else { Vec::new() }
    }

    fn assemble(&self, root: &Path, files: &Files) -> Assembly {
        if !is_yaml(root) && files.file_system().is_directory(root) {
            return assemble_module(root, files);
        }

        let deployment = deployment(root, files);
        let Some(deployment) = &*deployment else { return Assembly::default() };
        let workloads = mounting_workloads(root, deployment.document.source(), files);
        let neighbours: Vec<_> = workloads.iter().flat_map(|workload| &**workload).collect();
        let (document, mut clients) = bind_applications(deployment, &neighbours);

        for client in clients.iter_mut().filter(|client| lacks_class(client) && !is_patch(root, files)) {
            client.assumes_no_other_settings |= !client.is_open();
            client
                .layers
                .insert(0, ClientLayer::open("the connector has no class, so another file completes it"));
        }

        clients.extend(unaccounted_clients(deployment, root, files));
        if file_name(root).contains("compose") && is_yaml(root) {
            report_shared_ids(&mut clients);
        }

        Assembly {
            clients,
            borrowed: if hocon::has_hocon_extension(root) {
                dependencies(&deployment.clients)
            } else {
                Vec::new()
            },
            claimed: parse_env_files(&deployment.env_files).chain([document.into()]).map(Arc::new).collect(),
            ..Assembly::default()
        }
    }
}

/// Whether a client is only a fragment of a connector.
fn lacks_class(client: &LayeredClient) -> bool {
    client.metadata.reader == Some(ClientKind::Connector)
        && client.settings().all(|setting| setting.key != "connector.class")
}

/// Returns the other manifests in the directory whose containers may mount a file of `source`.
fn mounting_workloads(path: &Path, source: &Source, files: &Files) -> Vec<Arc<Option<Deployment>>> {
    let directory = has_client_file(source).then(|| Directory::of(parent(path), files));
    let workloads = directory.iter().flat_map(|directory| &directory.workloads);
    let others = workloads.filter(|other| *other != path && !files.project().is_excluded_or_test(other));
    others.map(|other| deployment(other, files)).collect()
}

fn dependencies(clients: &[LayeredClient]) -> Vec<Source> {
    clients.iter().flat_map(|client| client.depends_on.clone()).collect()
}

fn file_roots(path: &Path, files: &Files) -> Vec<PathBuf> {
    let name = file_name(path);
    if matches!(FileType::of(name), FileType::SourceCode | FileType::Prose) || extension(path) == "json" {
        return Vec::new();
    }
    let Some(source) = scan(path, files) else { return Vec::new() };
    if is_yaml(path) || yaml::looks_like_yaml(&source) || yaml::is_unnamed_yaml(&source) {
        return yaml_roots(path, &source, files);
    }

    let projects_with =
        |words| with_related_compose_files(compose_files_containing(words, parent(path), files), files);
    let mut roots = if name == ".env" {
        projects_with(&["services:", "include:"])
    } else if name.contains("Dockerfile") {
        projects_with(&["build:"])
    } else if env::is_env_file_name(name) || source.contains_any(VARIABLE_MARKERS) || !is_candidate(name) {
        projects_with(&["env_file", "extends"])
    } else {
        Vec::new()
    };

    if hocon::has_hocon_extension(path) {
        roots.extend(with_includers(vec![path.to_owned()], |path| hocon::find_includers(path, files)));
    }
    if is_script(path) {
        roots.push(path.to_owned());
    }
    roots
}

/// Extends `pending` with every file that includes one of them, directly or indirectly.
fn with_includers(mut pending: Vec<PathBuf>, includers: impl Fn(&Path) -> Vec<PathBuf>) -> Vec<PathBuf> {
    let mut visited = BTreeSet::new();
    while let Some(path) = pending.pop() {
        if !visited.contains(&path) {
            pending.extend(includers(&path));
            visited.insert(path);
        }
    }
    visited.into_iter().collect()
}

fn yaml_roots(path: &Path, source: &Source, files: &Files) -> Vec<PathBuf> {
    if application::has_application_file_name(file_name(path)) && !yaml::looks_like_yaml(source) {
        return Vec::new();
    }
    if is_compose(source) {
        let mut roots = compose_files_containing(&["extends"], parent(path), files);
        roots.push(path.to_owned());
        return with_related_compose_files(roots, files);
    }

    let directory = || Directory::of(parent(path), files);
    let mut roots = if defines_variables(source) { directory().workloads.clone() } else { Vec::new() };
    if has_connect_cluster(source) {
        roots.extend(
            directory().connect_clusters.iter().map(|(other, _)| other.clone()).filter(|other| other != path),
        );
    }

    let has_markers = source.contains_any(YAML_MARKERS) || source.contains_any(VARIABLE_MARKERS);
    let may_import_settings = || imports_variables(source) && !directory().workloads.is_empty();
    let may_mount_settings =
        || mounts_files(source) && directory().workloads.iter().any(|workload| workload == path);
    let may_run_module = || {
        has_containers(source) && has_modules(parent(path), files) && !linked_modules(path, files).is_empty()
    };
    if has_markers || may_import_settings() || may_mount_settings() || may_run_module() {
        roots.push(path.to_owned());
    }
    roots
}

/// Extends `roots` with the Compose files that include them or may be merged with them.
fn with_related_compose_files(roots: Vec<PathBuf>, files: &Files) -> Vec<PathBuf> {
    let mut roots = with_includers(roots, |path| DeploymentNeighbours::new(path, files).includers());
    let mut directories: Vec<PathBuf> = roots.iter().map(|path| parent(path).to_owned()).collect();
    directories.dedup();
    for directory in directories.iter().map(|directory| Directory::of(directory, files)) {
        let paths = directory.compose_files.iter().map(|(path, _)| path);
        roots.extend(paths.filter(|path| file_name(path).contains("compose")).cloned());
    }
    sorted_unique(roots)
}

/// Returns one `ParsedFile` for each environment file, even if several containers load it.
fn parse_env_files(loads: &[(Source, Vec<EnvVar>)]) -> impl Iterator<Item = ParsedFile> {
    let by_name = group_by_key(loads.iter().map(|load| (load.0.name(), load)));
    by_name.into_iter().map(|(_, loads)| {
        let variables: Vec<EnvVar> = loads.iter().flat_map(|(_, variables)| variables).cloned().collect();
        env_file::read_with_resolved_variables(&loads[0].0, &variables)
    })
}
