//! Collects the inputs of the transaction window from flags, `ackward.toml` and client files, and solves it.
//!
//! Roles, releases, broker facts and findings come from the same code as in `check`. Nothing here prints: notes go to
//! [`Notices`](crate::lint::Notices).

#[cfg(feature = "system")]
mod config_file;
#[cfg(feature = "system")]
mod fix;
#[cfg(feature = "system")]
mod local_files;
mod named_files;
mod options;
#[cfg(feature = "system")]
mod outcome;
#[cfg(feature = "system")]
mod overrides;
mod pipelines;
#[cfg(feature = "system")]
mod preview;
#[cfg(feature = "system")]
mod repair;
mod requests;
#[cfg(feature = "system")]
mod save;
#[cfg(feature = "system")]
mod survey;
#[cfg(feature = "system")]
mod window_files;
#[cfg(feature = "system")]
mod windows;

#[cfg(test)]
mod tests;

#[cfg(any(feature = "system", feature = "web"))]
pub(crate) use super::Query;
pub(crate) use super::SizingError;
pub(crate) use options::Sizing;
#[cfg(feature = "system")]
pub(crate) use {
    super::{
        Acceptance, CheckedWindow, EditPlan, EditedFiles, Overview, Risk, SizedClient, WindowStatus,
        limit_edits::{LimitEdit, LimitPlan, raised_limits},
        separate_consumers::SeparateConsumer,
        takes_precedence,
    },
    fix::PlanOptions,
    outcome::Failure,
    preview::Preview,
    save::{SaveOutcome, SavedPipeline},
    survey::Survey,
    windows::{ClientWindow, client_windows},
};
