//! The assemblers for deployment files: Compose projects, Kubernetes manifests, templates, scripts and HOCON.

mod assembler;
mod directory;
mod environments;
mod modules;
mod neighbours;
mod parse;
mod project_tree;
mod workers;

pub(super) use assembler::Deployments;
pub(crate) use directory::is_compose;
pub(crate) use environments::containers_running;
pub(crate) use environments::linked_variables;
pub(crate) use project_tree::project_modules;
pub(super) use workers::Workers;
pub(crate) use {
    environments::configured_module,
    modules::{may_name_module, modules_named_in_text, modules_named_in_text_or_path},
};
