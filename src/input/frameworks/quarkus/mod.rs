//! Quarkus and SmallRye Reactive Messaging: which files they load, and what they pass to each channel's client.
//!
//! `profiles.rs` turns an application's files and environment variables into an `Environment` for each set of
//! profiles. `framework.rs` turns one `Environment` into a `ClientDraft` for each client, and the problems of its
//! properties. Read `framework.rs` first, then `connector.rs`, which builds the settings of a channel.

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

#[cfg(feature = "tree-sitter")]
pub(crate) use self::connector::is_global_setting;
pub(crate) use self::dev_services::has_registry_extension;
pub(crate) use self::{declared::DeclaredChannels, framework::Quarkus};
