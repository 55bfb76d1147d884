//! What application frameworks share: files become property sources, the sources of one profile set form an
//! [`Environment`] that resolves placeholders, and a [`Framework`] binds that to clients.

mod activation;
mod clients;
mod draft;
mod environment;
mod file;
mod framework;
mod insertion;
mod layout;
mod names;
mod placeholder;
mod property;
mod siblings;

pub(crate) use activation::profiles_at;
pub(crate) use clients::{build_clients, layers_of};
pub(crate) use draft::{Bound, ClientDraft, defaults, is_for_other_role, text_of};
pub(crate) use environment::{Definition, Dialect, Environment, Level};
pub(crate) use file::{ConfigFile, ConfigFiles, LoadedFiles};
pub(crate) use framework::{Context, Framework, PROFILE_SETS, Versions};
pub(crate) use layout::{EXTENSIONS, Layout, for_profile, is_application_file, is_yaml, profile_of};
pub(crate) use names::{relaxed, split_list, variable_name};
pub(crate) use property::{Property, PropertySource};
