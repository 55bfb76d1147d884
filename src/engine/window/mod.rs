//! Derives the inputs of a client's transaction window from flags, `ackward.toml` and its files, and solves it.
//!
//! `select` chooses the clients, if there are files. `inputs` builds the queries, and `query` calls the solver.
//! `verdict` judges their windows, and `plan` finds the edits. These files are step 3 of a check. `engine/txn_window` has
//! what only `txn-window` and the report need.

mod broker_maximum;
pub(crate) mod brokers;
mod check;
mod code_edits;
pub(super) mod covered_clients;
mod edit;
mod environment_file;
mod error;
mod files;
#[cfg(feature = "system")]
mod finding_owners;
mod findings;
mod fit;
mod flink;
mod input_consumer;
mod inputs;
mod job_limits;
mod librdkafka;
pub(crate) mod limit_edits;
mod loaded_files;
mod loaders;
mod misfit;
mod obstacles;
mod offset_reset;
mod optional_files;
mod overview;
mod participant;
mod pause_limits;
mod pipeline;
mod plan;
#[cfg(feature = "system")]
pub(super) mod possible_inputs;
mod problems;
mod project_brokers;
mod proved;
mod query;
mod reach;
mod referrers;
mod rejection;
mod reload;
mod requirements;
mod risk;
mod saved;
pub(super) mod select;
mod sized_clients;
mod sizer;
mod supplied;
mod transactional;
mod trials;
mod values;
mod verdict;

pub(crate) use error::SizingError;
#[cfg(test)]
pub(crate) use query::answer_for;
pub(crate) use {
    check::WindowResults,
    covered_clients::writers_left_out,
    fit::{ClientFit, Fit, WindowFits},
    loaded_files::is_merely_a_layer,
    pipeline::LocatedPipeline,
    query::Query,
    rejection::WindowFinding,
    saved::SavedWindows,
    select::{Selected, SelectedWindow, Selection, SizedClient, select},
    sizer::Sizer,
};
#[cfg(feature = "system")]
pub(crate) use {
    covered_clients::{covered_clients, stable_id},
    referrers::has_referrers,
};
pub(crate) use {
    overview::{Acceptance, Overview},
    participant::{Participant, ParticipantKey},
    plan::{EditPlan, Planner},
    reload::EditedFiles,
    risk::Risk,
    supplied::takes_precedence,
    transactional::{TransactionUse, is_writer, participants, participants_of},
    verdict::{CheckedWindow, WindowStatus},
};
