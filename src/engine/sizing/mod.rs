//! Collects the inputs of the transaction window from flags, `ackward.toml` and client files, and solves it.
//!
//! Roles, releases, broker facts and findings come from the same code as in `check`. Nothing here prints: notes go to
//! [`Notices`](crate::lint::Notices).

mod brokers;
#[cfg(feature = "system")]
mod edit;
mod files;
mod options;
#[cfg(feature = "system")]
mod overview;
mod pipelines;
mod project_brokers;
mod requests;
#[cfg(feature = "system")]
mod survey;
#[cfg(feature = "system")]
mod windows;

#[cfg(test)]
mod tests;

use super::lint::window::{error, findings, flink, librdkafka, participant, query, values};
#[cfg_attr(not(ackward_semver), doc(hidden))]
pub use crate::compat::renamed::sizing::*;
pub use error::SizingError;
pub use options::Sizing;
#[cfg(any(feature = "system", feature = "web"))]
pub(crate) use query::Query;
pub use query::answer;
#[cfg(feature = "system")]
pub(crate) use {
    edit::write_timeouts,
    overview::{Acceptance, Overview},
    survey::Survey,
    windows::{ClientWindow, client_windows},
};
