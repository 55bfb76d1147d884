//! Loads `ackward.toml` with its pipelines, and resolves the settings that apply to each file.

mod client_from;
mod client_settings;
pub mod config;
#[cfg(feature = "system")]
mod declarations;
pub mod discover;
pub mod error;
mod gate;
mod glob_index;
mod globs;
pub mod init;
mod layers;
pub mod nearest;
pub mod pipeline;
mod properties;
mod release;
mod require_block;
mod required_version;
mod requirements;
pub mod selection;
pub mod settings;
mod spanned;
#[cfg(feature = "system")]
pub(crate) mod spelling;
pub(crate) mod unmatched;
mod weakening;

pub(crate) use client_from::ClientFrom;
#[cfg(feature = "system")]
pub(crate) use config::MISNAMED_FILE;
pub use config::{Config, FILE_NAME, FailOn};
#[cfg(feature = "system")]
pub(crate) use declarations::{Declaration, DeclarationKind};
pub use discover::{Layer, Project, Projects};
pub use error::ProjectError;
pub(crate) use globs::anchor_leading_dot;
pub use pipeline::Pipeline;
#[cfg(feature = "system")]
pub(crate) use release::ReleaseOverride;
pub(crate) use require_block::parse_guarantee;
pub use selection::Selection;
pub use settings::{SettingSource, Settings, Sourced};
pub use spanned::Spanned;
pub(crate) use weakening::GovernedFile;
