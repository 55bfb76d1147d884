//! Indexes the cross-file references in a directory's YAML files, and defines which directories count as
//! nearby.

use std::{
    collections::{HashMap, HashSet},
    path::{Path, PathBuf},
    sync::Arc,
};

use super::project_tree::has_modules;
pub(super) use crate::{base::source::file_name, input::frameworks::config_source::is_yaml};
use crate::{
    base::{
        source::{Place, Source},
        vfs::FileKind,
    },
    input::{
        assembly::Files,
        deployments::container::{
            ConnectCluster, ResourceRef, VariableSources, env_from_references, mounted_config_map_overrides,
        },
        search::has_client_settings,
        syntax::yaml,
    },
};

/// Conventional names of subdirectories that contain the deployment files for their parent directory.
pub(super) const DEPLOYMENT_DIRECTORIES: [&str; 12] = [
    "compose",
    "config",
    "connect",
    "deploy",
    "deployment",
    "docker",
    "docker-compose",
    "infra",
    "k8s",
    "kafka-connect",
    "kubernetes",
    "strimzi",
];

/// Substrings of environment variable names that configure a worker, a broker or an application's clients.
pub(super) const VARIABLE_MARKERS: &[&str] =
    &["CONNECT_", "KAFKA_", "BOOTSTRAP_SERVERS", "_STORAGE_TOPIC", "MP_MESSAGING_", "SPRING_CLOUD_STREAM_"];

type Mount = (ResourceRef, Arc<HashSet<String>>);

/// An index of the YAML files in one directory that refer to, or are referred to by, other files.
#[derive(Default)]
pub(super) struct Directory {
    pub(super) compose_files: Vec<(PathBuf, Source)>,
    /// The files with containers that take variables or files from a ConfigMap or Secret.
    pub(super) workloads: Vec<PathBuf>,
    /// The containers that load each ConfigMap or Secret, with their images.
    pub(super) consumers: HashMap<String, Vec<(ResourceRef, String)>>,
    /// The mounts of each ConfigMap, with the keys that their workloads replace with `--override`.
    pub(super) overridden_mounts: HashMap<String, Vec<Mount>>,
    pub(super) variable_sources: Arc<VariableSources>,
    /// Strimzi's `KafkaConnect` resources.
    pub(super) connect_clusters: Vec<(PathBuf, ConnectCluster)>,
}

impl Directory {
    pub(super) fn of(path: &Path, files: &Files) -> Arc<Self> {
        files.cached(path, || Self::read(path, files))
    }

    fn read(path: &Path, files: &Files) -> Self {
        let mut directory = Self::default();
        let mut manifests = Vec::new();
        for entry in
            files.list(path).iter().filter(|entry| entry.kind == FileKind::File && is_yaml(&entry.path))
        {
            let Some(source) = scan(&entry.path, files) else { continue };
            if has_connect_cluster(&source) {
                let clusters =
                    yaml::inspect(&source, |documents, _| ConnectCluster::find_all(documents, &source));
                directory
                    .connect_clusters
                    .extend(clusters.into_iter().flatten().map(|cluster| (entry.path.clone(), cluster)));
            }

            if source.contains_any(&["--override"]) {
                let mounts = yaml::inspect(&source, |documents, _| mounted_config_map_overrides(documents));
                for mount in mounts.into_iter().flatten().filter(|(_, keys)| !keys.is_empty()) {
                    directory.overridden_mounts.entry(mount.0.id.clone()).or_default().push(mount);
                }
            }

            if is_compose(&source) {
                directory.compose_files.push((entry.path.clone(), source));
            } else if imports_variables(&source) || defines_variables(&source) || mounts_files(&source) {
                manifests.push((entry.path.clone(), source));
            }
        }

        // A module's container is only known to get no client settings if its mounted files are read.
        let is_for_module = |source: &Source| defines_variables(source) && has_modules(path, files);
        let has_files = manifests.iter().any(|(_, source)| has_client_file(source) || is_for_module(source));
        let is_workload = |source: &Source| imports_variables(source) || (has_files && mounts_files(source));
        manifests.retain(|(_, source)| is_workload(source) || defines_variables(source));

        let sources = || manifests.iter().map(|(_, source)| source);
        // A variable of any name may fill a placeholder of a module.
        if sources().any(is_workload)
            && (has_files
                || sources().any(|source| source.contains_any(VARIABLE_MARKERS))
                || sources().any(defines_client_settings)
                || has_modules(path, files))
        {
            directory.index(manifests, is_workload);
        }
        directory
    }

    fn index(&mut self, manifests: Vec<(PathBuf, Source)>, is_workload: impl Fn(&Source) -> bool) {
        let mut sources = VariableSources::default();
        for (path, source) in manifests {
            yaml::inspect(&source, |documents, _| {
                sources.add(documents, Some(&source));
                for (resource, image) in env_from_references(documents) {
                    self.consumers.entry(resource.id.clone()).or_default().push((resource, image));
                }
                if is_workload(&source) {
                    self.workloads.push(path);
                }
            });
        }
        self.variable_sources = Arc::new(sources);
    }
}

/// Returns the image of a container in a directory's templates that loads a resource with `envFrom`. Templated names
/// match if they have the same actions.
pub(super) fn consumer_image_in_templates(
    resource: &ResourceRef,
    directory: &Path,
    files: &Files,
) -> Option<String> {
    struct ImagesByResource(HashMap<String, String>);

    let index = || {
        let entries = files.list(directory);
        let sources =
            entries.iter().filter(|entry| is_yaml(&entry.path)).filter_map(|entry| scan(&entry.path, files));
        let references = sources
            .filter(imports_variables)
            .filter_map(|source| yaml::inspect_template(&source, env_from_references));
        ImagesByResource(references.flatten().map(|(reference, image)| (reference.id, image)).collect())
    };
    files.cached(directory, index).0.get(&resource.id).cloned()
}

/// Returns the directories to search for related files: `directory`, its deployment subdirectories, and then
/// each parent with its deployment subdirectories.
///
/// The search stays inside the repository or, if there is none, inside the working directory.
pub(super) fn nearby_directories(directory: &Path, files: &Files) -> Arc<NearbyDirectories> {
    files.cached(directory, || {
        let top = files.ancestors(directory).last().unwrap_or(directory);
        let is_repository = files.is_repository(top);
        let is_inside = |path: &Path| {
            let name = files.name(path);
            is_repository || (!name.starts_with("..") && Path::new(&name).is_relative())
        };

        let mut groups = Vec::new();
        for (level, parent) in files.ancestors(directory).enumerate() {
            if level > 1 && !is_inside(parent) {
                break;
            }
            let children = DEPLOYMENT_DIRECTORIES.iter().map(|name| parent.join(name));
            let listed = files.list(parent);
            let children = children.filter(|child| {
                listed.binary_search_by(|entry| entry.path.as_os_str().cmp(child.as_os_str())).is_ok()
            });
            groups.extend([vec![parent.to_owned()], children.collect()]);
        }
        NearbyDirectories(groups)
    })
}

/// Directories grouped by distance, nearest first. Each level has two groups: the directory itself, and its
/// deployment subdirectories.
pub(super) struct NearbyDirectories(pub(super) Vec<Vec<PathBuf>>);

/// Returns the Compose files near `directory` that contain any of `words`.
pub(super) fn compose_files_containing(words: &[&str], directory: &Path, files: &Files) -> Vec<PathBuf> {
    let mut paths = Vec::new();
    for directory in
        nearby_directories(directory, files).0.iter().flatten().map(|path| Directory::of(path, files))
    {
        let matching = directory.compose_files.iter().filter(|(_, source)| source.contains_any(words));
        paths.extend(matching.map(|(path, _)| path.clone()));
    }
    paths
}

pub(super) fn scan(path: &Path, files: &Files) -> Option<Source> {
    files.scan(path).ok()
}

pub(crate) fn is_compose(source: &Source) -> bool {
    source.has("services:", Place::Start)
        || source.contains_any(&["\nservices:", "\u{feff}services:"])
        || (source.file_name().contains("compose") && source.contains_any(&["include:"]))
}

/// Whether a file may have a Kubernetes workload.
pub(super) fn has_containers(source: &Source) -> bool {
    source.contains_any(&["containers:"]) && !source.contains_any(&["openAPIV3Schema"])
}

pub(super) fn has_connect_cluster(source: &Source) -> bool {
    source.contains_any(&["KafkaConnect"]) && source.contains_any(&["bootstrapServers"])
}

pub(super) fn imports_variables(source: &Source) -> bool {
    source.contains_any(&["envFrom", "configMapKeyRef"])
}

pub(super) fn mounts_files(source: &Source) -> bool {
    source.contains_any(&["volumeMounts"]) && source.contains_any(&["configMap:", "secret:"])
}

/// Whether a ConfigMap or Secret may hold the file of an application or a worker.
pub(super) fn has_client_file(source: &Source) -> bool {
    defines_variables(source)
        && source.contains_any(&["kafka", "messaging", "bootstrap.servers"])
        && source.contains_any(&["application.", "application-", "spring", "mp.messaging", "offset.storage."])
}

/// Whether a ConfigMap or Secret may have a client's keys. Their meaning depends on how a workload loads them.
fn defines_client_settings(source: &Source) -> bool {
    defines_variables(source) && has_client_settings(&source.whole_text())
}

pub(super) fn defines_variables(source: &Source) -> bool {
    source.contains_any(&["ConfigMap", "stringData", "kind: Secret", "ExternalSecret", "SealedSecret"])
}

pub(super) fn extension(path: &Path) -> &str {
    path.extension().and_then(|extension| extension.to_str()).unwrap_or_default()
}

pub(super) fn parent(path: &Path) -> &Path {
    path.parent().unwrap_or(path)
}
