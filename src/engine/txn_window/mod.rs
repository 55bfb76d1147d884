//! Collects the inputs of the transaction window from flags, `ackward.toml` and client files, and solves it.
//!
//! Roles, releases, broker facts and findings come from the same code as in `check`. Nothing here prints: notes go to
//! [`Notices`](crate::lint::Notices).

mod cases;
mod config_file;
mod fix;
mod local_files;
mod named_files;
mod options;
mod outcome;
mod overrides;
mod pipelines;
mod preview;
mod repair;
mod requests;
mod save;
mod survey;
mod window_files;
mod windows;

#[cfg(test)]
mod tests;

pub(crate) use {
    crate::engine::window::{
        Acceptance, CheckedWindow, EditPlan, EditedFiles, Overview, Query, Risk, SizingError, WindowStatus,
        limit_edits::LimitEdit, possible_inputs::PossibleInput, takes_precedence,
    },
    cases::{CaseOptions, Cases, Target, WindowCase},
    fix::{Plan, PlanOptions},
    options::Sizing,
    outcome::Failure,
    preview::Preview,
    save::{SaveOutcome, SavedPipeline},
    windows::{ClientWindow, client_windows},
};
