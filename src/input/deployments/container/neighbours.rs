//! Gives the reader of a deployment file access to related files.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    compose::ComposeFile,
    connect_clusters::ConnectCluster,
    module_link::ModuleQuery,
    resources::{ResourceRef, VariableSources},
};
use crate::{base::source::Source, input::syntax::variables::EnvVar};

/// A Compose file that is merged with the current file.
pub(crate) enum Companion {
    /// The `compose.override.yaml` that is merged over the current `compose.yaml`.
    Override(Arc<ComposeFile>),
    /// The `compose.yaml` that the current `compose.override.yaml` is merged over.
    Base(Arc<ComposeFile>),
    /// A `compose.yaml` that the current file may be merged over, as in
    /// `-f compose.yaml -f compose.prod.yaml`.
    PossibleBase(Arc<ComposeFile>),
}

/// Access to the files that a deployment file refers to, or that refer to it.
///
/// The default methods find nothing, which suits a file that is read in isolation.
pub(crate) trait Neighbours {
    /// Returns the path of the current file.
    fn path(&self) -> &Path {
        Path::new("")
    }

    fn directory(&self) -> &Path {
        self.path().parent().unwrap_or(self.path())
    }

    fn source(&self, _path: &Path) -> Option<Source> {
        None
    }

    /// Reads the variables of an environment file, without interpolating them.
    fn env_file(&self, _path: &Path, _is_raw: bool) -> Option<Vec<EnvVar>> {
        None
    }

    fn compose_file(&self, _path: &Path) -> Option<Arc<ComposeFile>> {
        None
    }

    fn companion(&self) -> Option<Companion> {
        None
    }

    /// Whether a service of this file only serves as the base of services in other files.
    fn is_extended(&self, _service: &str) -> bool {
        false
    }

    /// Whether this file is only checked as part of the projects that include it.
    fn is_included(&self) -> bool {
        false
    }

    /// Whether the file is known to define its resources, because no kustomization applies it as a patch.
    fn defines_resources(&self) -> bool {
        false
    }

    /// Returns the build modules that a container may run.
    fn modules(&self, _container: &ModuleQuery<'_>) -> Vec<PathBuf> {
        Vec::new()
    }

    /// Returns the `KafkaConnect` resources in sibling files that sort before the current file.
    fn earlier_connect_clusters(&self) -> Vec<ConnectCluster> {
        Vec::new()
    }

    /// Returns the ConfigMaps and Secrets defined in the current file's directory.
    fn variable_sources(&self) -> Arc<VariableSources> {
        Arc::default()
    }

    /// Whether a resource in the directory adds unlisted keys to a Secret, or any resource of the project merges into it.
    fn extends(&self, _secret: &ResourceRef) -> bool {
        false
    }

    /// Whether any file of the project gives a ConfigMap or Secret a key that may configure a client.
    fn may_define(&self, _resource: &ResourceRef) -> bool {
        false
    }

    /// Whether a workload in the directory mounts a ConfigMap and replaces a key with `--override`.
    fn is_overridden(&self, _resource: &ResourceRef, _key: &str) -> bool {
        false
    }

    /// Like [`Self::consumer_image`], but the container may be in a template.
    fn consumer_image_in_any_file(&self, resource: &ResourceRef) -> Option<String> {
        self.consumer_image(resource)
    }

    /// Finds a container in another file that loads the given ConfigMap or Secret with `envFrom`, and returns
    /// its image.
    fn consumer_image(&self, _resource: &ResourceRef) -> Option<String> {
        None
    }
}

pub(crate) struct NoNeighbours;

impl Neighbours for NoNeighbours {}
