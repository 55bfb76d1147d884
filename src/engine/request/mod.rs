//! Step 1: turns paths and flags into the requested files, each with the settings that apply to it.

pub(crate) mod applied;
pub(crate) mod brokers;
mod deciding_files;
pub(crate) mod documents;
pub(in crate::engine) mod file_request;
pub mod files;
pub(crate) mod ignore_rules;
pub(crate) mod logs;
pub(crate) mod lookup;
#[cfg(feature = "system")]
mod non_java_releases;
pub(crate) mod options;
pub(crate) mod patches;
pub(in crate::engine) mod pipelines;
mod project_info;
mod release;
pub(super) mod release_clues;
pub(crate) mod release_spec;
pub(super) mod rendering;
pub(crate) mod scope;
mod service_release;
pub(crate) mod task;
pub(crate) mod walk;
#[cfg(feature = "system")]
pub(crate) mod work_tree;
