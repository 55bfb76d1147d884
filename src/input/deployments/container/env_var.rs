//! The environment variables of a container, in layers that may come from several files.

use std::collections::HashSet;

use crate::input::{client::UnreadSource, syntax::variables::EnvVar};

/// The variables from one source: an `env_file`, an `environment` map or a ConfigMap.
#[derive(Clone, Default)]
pub(crate) struct EnvLayer {
    pub(super) variables: Vec<EnvVar>,
    /// The reason why the source could not be read, in which case it may set any variable.
    pub(super) open: Option<UnreadSource>,
    /// Whether the layer belongs to another service, so that a fix must not add to it.
    pub(super) is_inherited: bool,
}

impl EnvLayer {
    pub(super) fn new(variables: impl IntoIterator<Item = EnvVar>) -> Self {
        Self { variables: variables.into_iter().collect(), ..Self::default() }
    }

    pub(super) fn open(source: impl Into<UnreadSource>) -> Self {
        Self { open: Some(source.into()), ..Self::default() }
    }
}

/// All variables of a container. Later layers override earlier ones.
#[derive(Clone, Default)]
pub(crate) struct ContainerEnv {
    pub(super) layers: Vec<EnvLayer>,
}

impl ContainerEnv {
    pub(super) fn of(variables: impl IntoIterator<Item = EnvVar>) -> Self {
        Self { layers: vec![EnvLayer::new(variables)] }
    }

    pub(super) fn variables(&self) -> impl DoubleEndedIterator<Item = &EnvVar> {
        self.layers.iter().flat_map(|layer| &layer.variables)
    }

    pub(super) fn variables_mut(&mut self) -> impl Iterator<Item = &mut EnvVar> {
        self.layers.iter_mut().flat_map(|layer| &mut layer.variables)
    }

    /// Returns the variables that are not overridden by a later layer.
    pub(super) fn effective_variables(&self) -> Vec<&EnvVar> {
        let mut keys = HashSet::new();
        let mut effective = Vec::new();
        for layer in self.layers.iter().rev() {
            effective.extend(layer.variables.iter().filter(|variable| !keys.contains(&variable.key)));
            keys.extend(layer.variables.iter().map(|variable| &variable.key));
        }
        effective
    }

    pub(super) fn get(&self, key: &str) -> Option<&EnvVar> {
        self.variables().rfind(|variable| variable.key == key)
    }

    pub(super) fn is_open(&self) -> bool {
        self.layers.iter().any(|layer| layer.open.is_some())
    }

    /// Copies the layers, replacing or dropping each variable according to `convert`.
    pub(super) fn filter_map(&self, mut convert: impl FnMut(&EnvVar) -> Option<EnvVar>) -> Self {
        let layers = self.layers.iter().map(|layer| EnvLayer {
            variables: layer.variables.iter().filter_map(&mut convert).collect(),
            open: layer.open.clone(),
            is_inherited: layer.is_inherited,
        });
        Self { layers: layers.collect() }
    }
}
