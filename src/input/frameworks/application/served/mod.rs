//! Finds the repositories of Spring Cloud Config in a project, and the services that get their files.
//!
//! The input is a file or a module's resource directory. The output is the `ConfigRepository` that serves it. Read
//! `lookup.rs` first. It asks `servers.rs` for a repository that a server names, and otherwise lets `inferred.rs`
//! guess.

mod contents;
mod inferred;
mod lookup;
mod names;
mod search_paths;
mod servers;

pub(super) use self::{
    lookup::{attach_repository, served_roots},
    servers::repository_for_client,
};
pub(crate) use lookup::config_repository_of;
