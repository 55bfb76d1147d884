//! The facts of a run that the command prints besides the findings.

#[cfg(feature = "system")]
use crate::engine::request::applied::ReleaseProblem;
use crate::{
    analysis::{
        report::{BaselineStep, NotChecked, Review},
        rows::ListedClient,
    },
    base::version::VersionSet,
    engine::{boundary::ReadersAtRisk, load::assumed::AssumedOrder},
    kafka::Role,
};

/// The clients found in a run, and what a reviewer needs to know about it.
#[derive(Default)]
pub(crate) struct RunDetails {
    /// The clients with their guarantees. Empty unless the options or `diff_base` require them.
    pub(crate) clients: Vec<ListedClient>,
    /// The number of those clients that meet a requirement only as written.
    pub(crate) met_as_written: usize,
    /// The origin of each requirement that applied to no client of a role for which it names a guarantee.
    pub(crate) unapplied: Vec<(String, Role)>,
    pub(crate) readers_at_risk: Option<ReadersAtRisk>,
    /// The releases that were assumed for any checked file.
    pub(crate) assumed: VersionSet,
    /// A file with the reason why its release was assumed, if users need that reason.
    #[cfg(feature = "system")]
    pub(crate) release_problem: Option<ReleaseProblem>,
    pub(crate) assumed_order: Option<AssumedOrder>,
    pub(crate) review: Review,
    /// The gaps that the base revision does not have.
    pub(crate) new_gaps: Vec<NotChecked>,
    /// The number of findings that only the comparison with the commit before a push gives.
    #[cfg(feature = "system")]
    pub(crate) new_since_push: usize,
    /// How a baseline accepts the findings that block a change, if that is their way out.
    pub(crate) baseline_step: Option<BaselineStep>,
}
