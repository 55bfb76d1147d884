//! The result of one pass through the model, derived from the final log.

use schemars::JsonSchema;
use serde::Serialize;

use super::{behavior::Parameter, cluster::Cluster};

/// The delivery result of the tracked record, or the reason why the simulation has no result.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, JsonSchema, strum::Display)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
#[schemars(rename = "Outcome")]
pub(crate) enum DeliveryOutcome {
    Once,
    Duplicated,
    Reordered,
    Lost,
    Partial,
    Aborted,
    Blocked,
    FailsToStart,
    Unknown,
}

/// The record whose delivery every scenario tracks.
pub(super) const RECORD: char = 'A';

/// How far the application got, which determines the expected contents of the log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum ApplicationProgress {
    Finished,
    Abandoned,
    /// The record was sent, but a related write to a second partition was not.
    HalfWritten,
}

/// The final state of a scenario.
#[derive(Debug)]
pub(super) struct Trace {
    pub cluster: Cluster,
    /// Whether the first producer returned an error to the application.
    pub failed: bool,
    pub progress: ApplicationProgress,
    /// Whether read_committed consumers had to wait for the transaction timeout.
    pub stalled: bool,
    pub decided_by: Vec<Parameter>,
}

impl Trace {
    pub(super) fn visible_copies(&self) -> usize {
        self.cluster.partition.read_committed().iter().filter(|record| **record == RECORD).count()
    }

    pub(super) fn outcome(&self) -> DeliveryOutcome {
        let visible = self.cluster.partition.read_committed();
        let position = |record| visible.iter().position(|other| *other == record);
        match self.visible_copies() {
            0 if self.cluster.partition.first_open_offset().is_some() => DeliveryOutcome::Blocked,
            0 if self.progress == ApplicationProgress::Finished => DeliveryOutcome::Lost,
            0 => DeliveryOutcome::Aborted,
            1 if self.progress == ApplicationProgress::HalfWritten => DeliveryOutcome::Partial,
            1 if position('B').is_some_and(|next| Some(next) < position(RECORD)) => {
                DeliveryOutcome::Reordered
            }
            1 => DeliveryOutcome::Once,
            _ => DeliveryOutcome::Duplicated,
        }
    }

    pub(super) fn summary(&self) -> String {
        let result = match (self.outcome(), self.failed) {
            (DeliveryOutcome::Lost, false) => "A is lost without an error",
            (DeliveryOutcome::Lost, true) => "A is not delivered",
            (DeliveryOutcome::Aborted, _) if self.progress == ApplicationProgress::HalfWritten => {
                "A is aborted, so neither write is visible"
            }
            (DeliveryOutcome::Aborted, _) => "A is aborted",
            (DeliveryOutcome::Blocked, _) => "the transaction never expires; consumers stay blocked",
            (DeliveryOutcome::Partial, _) => "A is delivered, but the second write is missing",
            (DeliveryOutcome::Reordered, _) => "A is delivered after a later record",
            (DeliveryOutcome::Duplicated, _) => "A is delivered twice",
            _ => "A is delivered once",
        };

        let error = match (self.failed, self.decided_by.contains(&Parameter::Transactional)) {
            (false, _) => "",
            (true, true) => "; the old producer is fenced",
            (true, false) => "; the send is reported as failed",
        };
        format!("{result}{error}")
    }
}
