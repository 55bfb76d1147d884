//! The assemblers for deployment files: Compose projects, Kubernetes manifests, templates, scripts and HOCON.
//!
//! The input is a deployment file and the files near it. The output is the clients of its containers, and the links
//! between connectors and their workers. Read `assembler.rs` first. `environments.rs` assembles a build module in each
//! container that runs it.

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
