//! Quarkus and SmallRye Reactive Messaging: which files they load, and what they pass to each channel's client.

mod attributes;
mod caveats;
mod channels;
mod connector;
mod declared;
mod dev_services;
mod framework;
mod problems;
mod profiles;
mod sources;

pub use self::attributes::suggest_channel_property;
#[cfg(feature = "tree-sitter")]
pub(crate) use self::connector::is_global_setting;
pub(crate) use self::dev_services::has_registry_extension;
pub(crate) use self::{declared::DeclaredChannels, framework::Quarkus};
#[allow(deprecated)]
pub use crate::compat::applications::quarkus_parted as parted;
#[cfg_attr(not(ackward_semver), doc(hidden))]
pub use crate::compat::renamed::quarkus::*;
