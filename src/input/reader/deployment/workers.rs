//! Links each connector to the Connect worker that runs it.
//!
//! A Kubernetes resource names its worker. Any other connector runs on the nearest one.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    directory::{DEPLOYMENT_DIRECTORIES, file_name, nearby_directories, parent, scan},
    parse::deployment,
};
use crate::{
    base::{
        source::{FileSpan, Source},
        version::Version,
        vfs::FileKind,
    },
    input::{
        assembly::{Assembler, Assembly, Files, WorkerLink},
        client::Client,
        document::{ClientKind, Syntax},
        layout::{FileType, Walk, is_candidate, is_hidden},
    },
};

const CONNECTOR_MARKERS: &[&str] =
    &["connector.class", "KafkaConnector", "KafkaMirrorMaker2", "kind: Connector", "er.override."];

const WORKER_MARKERS: &[&str] = &[
    ".converter",
    "offset.storage.",
    "override.policy",
    "CONNECT_",
    "_STORAGE_TOPIC",
    "KafkaConnect",
    "KafkaMirrorMaker2",
    "kind: Connect",
    "-connect",
    "/connect",
];

/// The worker settings that decide whether a connector is accepted.
const POLICIES: [&str; 2] = ["connector.client.config.override.policy", "exactly.once.source.support"];

/// The assembler that links connectors to workers. A unit's root is a directory that contains connectors.
pub(in crate::input::reader) struct Workers;

impl Assembler for Workers {
    fn roots(&self, path: &Path, files: &Files) -> Vec<PathBuf> {
        let Some(source) = read_config_file(path, files) else { return Vec::new() };
        let directory = parent(path);
        if source.contains_any(WORKER_MARKERS)
            && members_in_file(path, files).iter().any(|member| member.is_worker)
        {
            return connector_directories_near(directory, files).0.clone();
        }
        source.contains_any(CONNECTOR_MARKERS).then(|| directory.to_owned()).into_iter().collect()
    }

    fn assemble(&self, root: &Path, files: &Files) -> Assembly {
        let connectors = members_in_directory(root, CONNECTOR_MARKERS, files)
            .into_iter()
            .filter(|member| !member.is_worker);
        let link = |connector: ConnectMember| {
            let near_origin = || {
                worker_of(&connector, parent(&files.project().origin_of(&connector.anchor.source)?), files)
            };
            Some(WorkerLink {
                worker: worker_of(&connector, root, files).or_else(near_origin)?,
                connector: connector.anchor,
            })
        };
        Assembly { links: connectors.filter_map(link).collect(), ..Assembly::default() }
    }
}

/// A Connect worker or connector, with the facts needed to match one to the other.
#[derive(Clone)]
struct ConnectMember {
    is_worker: bool,
    anchor: FileSpan,
    /// The namespace and name of the worker's Kubernetes resource. For a connector, the resource that it
    /// refers to.
    cluster: Option<(String, String)>,
    release: Option<Version>,
    policies: [Option<String>; 2],
    /// Whether the settings are in an environment file, which a container may load and override.
    is_env_file: bool,
}

impl ConnectMember {
    fn of(part: &Client, cluster: Option<(String, String)>) -> Option<Self> {
        if part.layered().is_some_and(|client| client.is_unused) {
            return None;
        }

        let has = |key: &&str| part.last(key).is_some();
        let worker_keys =
            ["offset.storage.topic", "offset.storage.file.filename", "key.converter", POLICIES[0]];
        let is_worker = match part.client_kind() {
            Some(ClientKind::Worker) => true,
            Some(ClientKind::Connector) => false,
            None if has(&"connector.class") => false,
            None | Some(ClientKind::LikelyWorker) if worker_keys.iter().any(has) => true,
            _ => return None,
        };

        Some(Self {
            is_worker,
            anchor: part.entries().next()?.into(),
            cluster,
            release: part.release().and_then(|named| named.releases.newest()),
            policies: POLICIES.map(|key| part.last(key).map(|entry| entry.marked_value().trim().to_owned())),
            is_env_file: part.syntax() == Syntax::Environment,
        })
    }

    fn can_run(&self, connector: &Self) -> bool {
        let Some((namespace, name)) = &connector.cluster else { return true };
        self.cluster.as_ref().is_some_and(|(own_namespace, own_name)| {
            own_name == name
                && (own_namespace == namespace || own_namespace.is_empty() || namespace.is_empty())
        })
    }
}

/// Finds the worker that runs a connector: the newest of the nearest workers. Returns `None` if their
/// policies differ, because it is unknown which applies.
fn worker_of(connector: &ConnectMember, directory: &Path, files: &Files) -> Option<FileSpan> {
    for group in &nearby_directories(directory, files).0 {
        let on_disk: Vec<_> = group.iter().map(|directory| workers_in(directory, files)).collect();
        let rendered = group
            .iter()
            .flat_map(|directory| files.project().rendered_from(directory, &connector.anchor.source));
        let rendered = rendered.filter(|source| source.contains_any(WORKER_MARKERS));
        let rendered: Vec<_> =
            rendered.flat_map(|source| members_in_file(&files.path(&source), files).to_vec()).collect();
        let candidates = on_disk
            .iter()
            .flat_map(|workers| &workers.0)
            .chain(&rendered)
            .filter(|worker| worker.is_worker && worker.can_run(connector));

        let distance = |worker: &ConnectMember| {
            (worker.anchor.source.name() != connector.anchor.source.name(), worker.is_env_file)
        };
        let Some(least) = candidates.clone().map(distance).min() else { continue };
        let mut nearest = candidates.filter(|worker| distance(worker) == least);
        let newest = nearest.clone().max_by_key(|worker| worker.release)?;

        // Workers that are rendered from the same file may differ here, because the engine compares their
        // environments later.
        let origin = |worker: &ConnectMember| files.project().origin_of(&worker.anchor.source);
        let agrees = |worker: &ConnectMember| {
            worker.policies == newest.policies
                || (origin(worker).is_some() && origin(worker) == origin(newest))
        };
        return nearest.all(agrees).then(|| newest.anchor.clone());
    }
    None
}

struct WorkersInDirectory(Vec<ConnectMember>);

fn workers_in(directory: &Path, files: &Files) -> Arc<WorkersInDirectory> {
    let workers = || {
        members_in_directory(directory, WORKER_MARKERS, files).into_iter().filter(|member| member.is_worker)
    };
    files.cached(directory, || WorkersInDirectory(workers().collect()))
}

fn members_in_directory(directory: &Path, markers: &[&str], files: &Files) -> Vec<ConnectMember> {
    let entries = files.list(directory);
    let candidates =
        entries.iter().filter(|entry| entry.kind == FileKind::File && is_candidate(entry.name()));
    let marked = candidates.filter(|entry| {
        read_config_file(&entry.path, files).is_some_and(|source| source.contains_any(markers))
    });
    marked.flat_map(|entry| members_in_file(&entry.path, files).to_vec()).collect()
}

fn members_in_file(path: &Path, files: &Files) -> Arc<Vec<ConnectMember>> {
    files.cached(path, || {
        if let Some(deployment) = &*deployment(path, files) {
            let file = deployment.to_file();
            let parts = file.parts().iter().zip(&deployment.clusters);
            return parts.filter_map(|(part, cluster)| ConnectMember::of(part, cluster.clone())).collect();
        }
        let Ok(file) = files.parsed(path) else { return Vec::new() };
        file.clients().iter().filter_map(|part| ConnectMember::of(part, None)).collect()
    })
}

fn read_config_file(path: &Path, files: &Files) -> Option<Source> {
    (!matches!(FileType::of(file_name(path)), FileType::SourceCode | FileType::Prose))
        .then(|| scan(path, files))?
}

struct ServedDirectories(Vec<PathBuf>);

/// Returns the directories whose connectors may run on a worker in `directory`. This is the inverse of
/// `nearby_directories`.
fn connector_directories_near(directory: &Path, files: &Files) -> Arc<ServedDirectories> {
    let top =
        if DEPLOYMENT_DIRECTORIES.contains(&file_name(directory)) { parent(directory) } else { directory };
    files.cached(top, || ServedDirectories(Walk::new(top, files, |below| !is_hidden(below)).collect()))
}
