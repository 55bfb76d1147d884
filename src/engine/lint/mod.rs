//! The lint engine, which turns files and settings into a report. It prints nothing: messages that are not
//! part of the report go to [`Notices`].
//!
//! Each directory is one step of a run, and imports only those to its left. The step `window` is in `engine/window`.
//! It uses rules, but a pass checks the windows first.
//!
//! ```text
//! request ──► load ──► rules ──► window ──► boundary ──► pass ──► edit ──► compare
//! (files)   (clients)           (findings)             (report)  (fixes)  (what is new)
//! ```
//!
//! `check` has the library's entry points. The command of that name enters at `driver`, which runs the steps in order.
//! `queries` runs the steps for the other commands.

pub use crate::engine::check::entry::{Check, lint, lint_all};
#[cfg(feature = "system")]
pub use crate::engine::compare::base_releases::BaseReleases;
#[cfg(feature = "system")]
pub use crate::engine::compare::baseline::Baselines;
pub use crate::engine::error::{Error, describe_io_error, did_you_mean};
pub use crate::engine::load::reading::Reading;
pub use crate::engine::load::release_notices::note_releases;
pub use crate::engine::notices::{NoNotices, Notices, Progress};
pub use crate::engine::pass::fixed_file::{FixOptions, FixedFile, replace};
pub use crate::engine::pass::run::Run;
pub use crate::engine::request::applied::{FileSettings, ReleaseOrigin, ReleaseSelection};
pub use crate::engine::request::brokers::Brokers;
pub use crate::engine::request::documents::DocumentCache;
pub use crate::engine::request::files;
pub use crate::engine::request::lookup::Lookup;
pub use crate::engine::request::patches::{Differences, PatchDifference, Patches};
pub use crate::engine::request::release_spec::ReleaseSpec;
pub use crate::engine::request::scope::{Overrides, Scope};
pub use crate::engine::request::task::Task;
pub use crate::engine::rules::context::Context;
