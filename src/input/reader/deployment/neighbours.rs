//! Gives deployment readers access to related files.

use std::{
    cell::OnceCell,
    collections::HashSet,
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    directory::{
        Directory, compose_files_containing, consumer_image_in_templates, defines_variables, file_name,
        parent,
    },
    modules::find_modules,
    project_tree::ProjectTree,
};
use crate::{
    base::source::Source,
    input::{
        assembly::Files,
        deployments::container::{
            Companion, ComposeFile, ConnectCluster, ModuleQuery, Neighbours, ResourceRef, VariableSources,
            defined_resources, is_address_name, is_setting_name,
        },
        document::UNKNOWN,
        overlays::is_patch,
        search::mentions,
        syntax::{env, variables::EnvVar, yaml},
    },
    kafka::is_secret_key,
};

/// The files that Compose looks for without `-f`, in its order of preference.
const BASE_FILES: [&str; 4] = ["compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"];
const OVERRIDE_FILES: [&str; 4] = [
    "compose.override.yml",
    "compose.override.yaml",
    "docker-compose.override.yml",
    "docker-compose.override.yaml",
];

/// Looks up the files related to one deployment file, such as its overrides, includes and environment files.
pub(super) struct DeploymentNeighbours<'a> {
    path: &'a Path,
    files: &'a Files,
    extended_services: OnceCell<HashSet<String>>,
}

impl<'a> DeploymentNeighbours<'a> {
    pub(super) const fn new(path: &'a Path, files: &'a Files) -> Self {
        Self { path, files, extended_services: OnceCell::new() }
    }

    /// The nearby Compose files that include this one directly.
    pub(super) fn includers(&self) -> Vec<PathBuf> {
        /// The include graph of nearby Compose files, as pairs of included and including file.
        struct Edges(Vec<(PathBuf, PathBuf)>);
        let edges = self.files.cached(self.directory(), || {
            let mut edges = Vec::new();
            for path in compose_files_containing(&["include:"], self.directory(), self.files) {
                edges.extend(
                    self.compose_file(&path)
                        .iter()
                        .flat_map(|file| file.included_paths())
                        .map(|included| (included, path.clone())),
                );
            }
            Edges(edges)
        });
        edges.0.iter().filter(|(included, _)| included == self.path).map(|(_, path)| path.clone()).collect()
    }

    fn first_existing_file(&self, names: &[&str]) -> Option<PathBuf> {
        names
            .iter()
            .map(|name| self.directory().join(name))
            .find(|path| self.files.file_system().is_file(path))
    }

    fn find_extended_services(&self) -> HashSet<String> {
        let mut names = HashSet::new();
        for path in compose_files_containing(&["extends"], self.directory(), self.files) {
            let Some(file) = self.compose_file(&path) else { continue };
            if path == self.path {
                continue;
            }
            names.extend(
                file.extended_services()
                    .filter(|(file, _)| file == self.path)
                    .map(|(_, name)| name.to_owned()),
            );
        }
        names
    }
}

impl Neighbours for DeploymentNeighbours<'_> {
    fn path(&self) -> &Path {
        self.path
    }

    fn source(&self, path: &Path) -> Option<Source> {
        self.files.source(path).ok().map(Source::decode_utf16)
    }

    fn env_file(&self, path: &Path, is_raw: bool) -> Option<Vec<EnvVar>> {
        Some(env::read_definitions(&self.source(path)?, is_raw))
    }

    fn compose_file(&self, path: &Path) -> Option<Arc<ComposeFile>> {
        let read = || {
            let source = self.source(path)?;
            yaml::inspect(&source, |documents, tags| {
                Some(Arc::new(ComposeFile::new(documents.first()?, tags, parent(path), Some(&source))))
            })?
        };
        (*self.files.cached(path, read)).clone()
    }

    fn companion(&self) -> Option<Companion> {
        let base = self.first_existing_file(&BASE_FILES)?;
        let upper = self.first_existing_file(&OVERRIDE_FILES);
        if base == self.path {
            self.compose_file(&upper?).map(Companion::Override)
        } else if upper.as_deref() == Some(self.path) {
            // An override that is invalid YAML cannot be checked as part of its base file, so it gets no base.
            self.compose_file(self.path).and(self.compose_file(&base)).map(Companion::Base)
        } else {
            let base_file = self.compose_file(&base)?;
            file_name(self.path).contains("compose").then_some(Companion::PossibleBase(base_file))
        }
    }

    fn is_extended(&self, service: &str) -> bool {
        !BASE_FILES.contains(&file_name(self.path))
            && self.extended_services.get_or_init(|| self.find_extended_services()).contains(service)
            && self.compose_file(self.path).is_some()
    }

    fn is_included(&self) -> bool {
        // `compose.yaml` also runs without a `compose.test.yaml` that includes it.
        let is_variant = |other: &PathBuf| {
            BASE_FILES.contains(&file_name(self.path)) && other.starts_with(self.directory())
        };
        self.includers().iter().any(|other| !is_variant(other)) && self.compose_file(self.path).is_some()
    }

    fn defines_resources(&self) -> bool {
        !is_patch(self.path, self.files)
    }

    fn modules(&self, container: &ModuleQuery<'_>) -> Vec<PathBuf> {
        find_modules(container, self.path, self.files)
    }

    fn earlier_connect_clusters(&self) -> Vec<ConnectCluster> {
        let directory = Directory::of(self.directory(), self.files);
        let earlier = directory.connect_clusters.iter().filter(|(path, _)| path.as_path() < self.path);
        earlier.map(|(_, cluster)| cluster.clone()).collect()
    }

    fn variable_sources(&self) -> Arc<VariableSources> {
        Arc::clone(&Directory::of(self.directory(), self.files).variable_sources)
    }

    fn extends(&self, secret: &ResourceRef) -> bool {
        struct Merging(VariableSources);
        let tree = ProjectTree::around(self.directory(), self.files);
        let merging = self.files.cached(&tree.root, || {
            let mut sources = VariableSources::default();
            let yaml_files = tree.yaml_files.iter().filter_map(|path| self.files.scan(path).ok());
            for source in yaml_files
                .filter(|source| source.contains_any(&["creationPolicy"]) && source.contains_any(&["Merge"]))
            {
                yaml::inspect(&source, |documents, _| sources.add(documents, None));
            }
            Merging(sources)
        });
        self.variable_sources().extends(secret) || merging.0.extends(secret)
    }

    fn may_define(&self, resource: &ResourceRef) -> bool {
        struct Defined(HashSet<String>);
        let tree = ProjectTree::around(self.directory(), self.files);
        let defined = self.files.cached(&tree.root, || {
            let sources = tree.yaml_files.iter().filter_map(|path| self.files.scan(path).ok());
            let sources =
                sources.filter(|source| defines_variables(source) || source.contains_any(&["Generator:"]));
            let ids = sources
                .filter_map(|source| yaml::inspect(&source, |documents, _| defined_resources(documents)));
            let relevant = ids
                .flatten()
                .filter(|(_, keys)| keys.as_ref().is_none_or(|keys| keys.iter().any(may_configure_client)));
            Defined(relevant.map(|(id, _)| id).collect())
        });
        // A template or a parameter may give any name.
        defined.0.contains(&resource.id) || resource.id.contains(['$', '{']) || resource.id.contains(UNKNOWN)
    }

    fn is_overridden(&self, resource: &ResourceRef, key: &str) -> bool {
        let directory = Directory::of(self.directory(), self.files);
        let mut mounts = directory.overridden_mounts.get(&resource.id).into_iter().flatten();
        mounts.any(|(mounted, keys)| mounted.may_share_namespace(resource) && keys.contains(key))
    }

    fn consumer_image_in_any_file(&self, resource: &ResourceRef) -> Option<String> {
        self.consumer_image(resource)
            .or_else(|| consumer_image_in_templates(resource, self.directory(), self.files))
    }

    fn consumer_image(&self, resource: &ResourceRef) -> Option<String> {
        let directory = Directory::of(self.directory(), self.files);
        let mut consumers = directory.consumers.get(&resource.id)?.iter();
        consumers
            .find(|(reference, _)| reference.may_share_namespace(resource))
            .map(|(_, image)| image.clone())
    }
}

/// Whether a key of a ConfigMap or Secret may change a guarantee. One without a visible value may fill any placeholder,
/// unless its name shows that it is a credential or an address.
fn may_configure_client(key: &EnvVar) -> bool {
    let is_credential = is_secret_key(&key.name) || mentions(&key.name, "user cert token key");
    let is_setting = is_setting_name(&key.name) && !is_credential;
    let may_fill_placeholder = || key.value.is_none() && !is_credential && !is_address_name(&key.name);
    is_setting || mentions(&key.name, "application profile java jvm") || may_fill_placeholder()
}
