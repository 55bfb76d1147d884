//! `--render`: runs Helm and Kustomize, and gives the readers their output as files in memory.

#[cfg(feature = "system")]
pub(crate) mod built_dependencies;
pub(crate) mod inputs;
pub(crate) mod renders;
pub(crate) mod resources;
