//! Step 1: turns paths and flags into the requested files, each with the settings that apply to it.

pub(super) mod applied;
pub(super) mod brokers;
mod deciding_files;
pub(super) mod documents;
pub(in crate::engine) mod file_request;
pub mod files;
pub(crate) mod ignore_rules;
pub(crate) mod logs;
pub(in crate::engine) mod lookup;
#[cfg(feature = "system")]
mod non_java_releases;
pub(in crate::engine) mod options;
pub(super) mod patches;
pub(in crate::engine) mod pipelines;
mod project_info;
mod release;
pub(super) mod release_clues;
pub(super) mod release_spec;
pub(super) mod rendering;
pub(super) mod scope;
mod service_release;
pub(super) mod task;
pub(super) mod walk;
#[cfg(feature = "system")]
pub(super) mod work_tree;
