//! The lint engine, which turns files and settings into a report. It prints nothing: messages that are not
//! part of the report go to [`Notices`].
//!
//! ```text
//!  Scope ──► FileRequest ──► Inventory ──► ClientGroup ──► findings ──► Run
//!  (paths)   (files)         (clients)                     (by file)    (report)
//! ```

mod applied;
mod assemble;
mod assumptions;
#[cfg(feature = "system")]
mod audit;
#[cfg(feature = "system")]
mod base_pass;
#[cfg(feature = "system")]
mod base_releases;
#[cfg(feature = "system")]
mod base_renders;
#[cfg(feature = "system")]
mod baseline;
mod brokers;
#[cfg(feature = "system")]
mod built_dependencies;
mod check;
#[cfg(feature = "system")]
mod client_pairs;
#[cfg(feature = "system")]
mod compliance;
mod context;
mod deployed;
#[cfg(feature = "system")]
mod diff_base;
mod documents;
mod empty_selections;
mod error;
mod failed_start;
mod families;
pub mod files;
mod findings;
mod fixed_file;
mod fixes;
mod gate;
#[cfg(feature = "system")]
mod gate_notices;
mod groups;
#[cfg(feature = "system")]
mod guarantee_changes;
mod guessed_release;
mod harmful_fixes;
mod ignore_rules;
#[cfg(feature = "system")]
mod inspection;
mod inventory;
mod links;
mod listing;
mod loaded;
pub(crate) mod logs;
mod lookup;
mod nested_settings;
mod new_errors;
mod notices;
#[cfg(feature = "system")]
mod old_findings;
mod only_broker;
mod oversized;
mod parallel;
mod patches;
mod pipelines;
mod project_info;
mod reading;
#[cfg(feature = "system")]
mod redundant_rows;
mod release_notices;
mod release_spec;
#[cfg(feature = "system")]
mod render_gaps;
#[cfg(feature = "system")]
mod render_inputs;
#[cfg(feature = "system")]
mod render_request;
#[cfg(feature = "system")]
mod rendered;
#[cfg(feature = "system")]
mod rendered_locations;
#[cfg(feature = "system")]
mod rendered_resources;
mod request;
#[cfg(feature = "system")]
mod review;
mod run;
mod scope;
mod services;
#[cfg(all(feature = "system", feature = "tree-sitter"))]
mod settings_files;
mod siblings;
#[cfg(feature = "lsp")]
mod single_file;
mod skipped;
#[cfg(feature = "system")]
mod subjects;
#[cfg(feature = "system")]
mod suppressions;
mod task;
mod test_paths;
mod unclaimed;
mod unread;
mod walk;
pub(crate) mod window;

#[cfg_attr(not(ackward_semver), doc(hidden))]
pub use crate::compat::renamed::lint::*;
pub use applied::{FileSettings, ReleaseOrigin, ReleaseSelection};
#[cfg(feature = "system")]
pub use base_releases::BaseReleases;
#[cfg(feature = "system")]
pub use baseline::Baselines;
pub use brokers::Brokers;
pub use check::{Check, lint, lint_all};
pub use context::Context;
pub(crate) use context::{ClientFindings, FileCheckResult};
pub use documents::DocumentCache;
pub use error::{Error, describe_io_error, did_you_mean};
pub use fixed_file::{FixOptions, FixedFile, write as replace};
pub(crate) use groups::ClientGroup;
pub(crate) use listing::Listing;
pub(crate) use loaded::LoadedFile;
pub use lookup::Lookup;
#[cfg(feature = "system")]
pub(crate) use notices::Detail;
pub use notices::{NoNotices, Notices, Progress};
pub use patches::{Differences, PatchDifference, Patches};
pub(crate) use pipelines::Pipelines;
pub use reading::Reading;
pub(crate) use reading::load_clients;
pub use release_notices::note_releases;
pub use release_spec::ReleaseSpec;
pub use run::Run;
pub use scope::{Overrides, Scope};
#[cfg(feature = "lsp")]
pub(crate) use single_file::SingleFile;
pub use task::Task;
#[cfg(feature = "system")]
pub(crate) use {
    audit::Audit,
    check::{GateResult, check_with_overlay},
    compliance::{PolicyStatus, Standing},
    inspection::inspect_clients,
    lookup::{GateOptions, Purpose},
    new_errors::new_errors,
};
