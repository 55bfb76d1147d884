//! Finds the applications in a project, decides which framework runs each, and assembles their clients.
//!
//! The input is an application's configuration files, and the variables of a container that runs it. The output is a
//! `LayeredClient` for each client that the framework creates, under each set of profiles.
//!
//! Read `module.rs` first, which loads one [`Application`]. `assembler.rs` finds the applications that load a file,
//! and `environment.rs` runs an application in a container.

mod assembler;
mod container;
mod custom_prefixes;
mod detect;
mod embedded;
mod environment;
mod library_bindings;
mod mixed_files;
mod module;
mod mounted;
mod name;
mod paths;
mod served;
#[cfg(feature = "tree-sitter")]
mod unconfigured;
mod variables;

pub(crate) use self::{
    assembler::{Applications, may_use_kafka},
    container::environment_clients,
    detect::file_with_both_kinds_of_keys,
    embedded::{as_application, bind_applications, bind_env_file},
    environment::ModuleEnvironment,
    mixed_files::{
        FileUse, Loading, is_framework_key, is_only_for_clients, is_spring_property, possible_client_keys,
    },
    module::Application,
    name::{application_name, written_names},
    served::config_repository_of,
};
#[cfg(feature = "tree-sitter")]
pub(crate) use self::{
    module::{Scenario, versions_for},
    unconfigured::unconfigured_clients,
};

/// Whether a file name is that of an `application` or `bootstrap` configuration file, with any profile or
/// extension.
pub(crate) fn has_application_file_name(file_name: &str) -> bool {
    ["application", "bootstrap"]
        .iter()
        .any(|name| file_name.strip_prefix(name).is_some_and(|rest| rest.starts_with(['.', '-'])))
}
