//! Configuration loading shared by the application frameworks. Files become property sources, the sources of
//! one profile set form an [`Environment`] that resolves placeholders, and an [`AppFramework`] binds that to
//! clients.
//!
//! The input is a [`LaunchContext`]: an application's files, versions, profiles and variables. The output is its
//! layered clients. Read `framework.rs` first, then `environment.rs`. `clients.rs` has the last step,
//! [`build_clients`].

mod activation;
pub(crate) mod audit;
mod clients;
mod draft;
mod environment;
mod file;
mod framework;
mod insertion;
mod layout;
mod names;
mod outside;
mod placeholder;
mod property;
mod repository;
mod required;
mod siblings;

pub(crate) use activation::profiles_at;
pub(crate) use clients::{build_clients, build_layers};
pub(crate) use draft::{BoundClients, ClientDraft, framework_defaults, is_for_other_role, known_text};
pub(crate) use environment::{ConfigDialect, Environment, Level, PropertyDefinition};
pub(crate) use file::{ConfigFile, ConfigFiles, LoadedFiles};
pub(crate) use framework::{AppFramework, LaunchContext, PROFILE_SETS, Versions};
pub(crate) use layout::{
    EXTENSIONS, ResourceLayout, is_application_file, is_bootstrap_file, is_yaml, path_for_profile, profile_of,
};
pub(crate) use names::{relaxed_name, split_list, variable_name};
pub(crate) use outside::are_outside_locations;
pub(crate) use property::{Property, PropertySource};
pub(crate) use repository::{ConfigRepository, SearchLocation, ServedScope, ServerOverride, file_stem};
