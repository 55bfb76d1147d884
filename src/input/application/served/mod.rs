//! Finds the repositories of Spring Cloud Config in a project, and the services that get their files.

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
