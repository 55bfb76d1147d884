//! The reasons why a new timeout needs `--unsafe-fixes`.

use super::{job_limits, participant::Participant, proved::TimeoutBounds, verdict::CheckedWindow};
use crate::analysis::txn_window::{inputs::InputName, millis::Millis, sources::Origin};

/// The more serious risks come first.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Risk {
    FlinkLosesRecords,
    MayBeFlink,
    OtherBrokersMayReject,
    /// Says which of the project's brokers reject it.
    RejectedByBrokers(String),
    /// Has the names of the clients that the user did not size.
    ChangesOtherClients(String),
    /// Has the name of a writer that a window covers only through a reference to its class.
    ChangesReferrer(String),
}

impl Risk {
    /// Returns the risks of giving a window's client this timeout, wherever it is written.
    pub(super) fn of(window: &CheckedWindow<'_>, timeout: Millis) -> Vec<Self> {
        let (query, solution) = window.deciding().unzip();
        let query = query.unwrap_or(window.newest());
        let is_lowered = Some(timeout) < TimeoutBounds::of(query).current;

        let mut risks = Vec::new();
        if is_lowered && query.is_for_flink() {
            risks.push(Self::FlinkLosesRecords);
        } else if is_lowered
            && query.request.driver.is_none()
            && query.owner().is_some_and(may_be_loaded_by_flink)
        {
            risks.push(Self::MayBeFlink);
        }

        if let Some(solution) = solution
            && matches!(solution.requested.origin(InputName::BrokerMax), Some(Origin::File { .. }))
            && job_limits::raised_timeout_warning(solution).is_some()
        {
            risks.push(Self::OtherBrokersMayReject);
        }
        risks.extend(query.rejection_by_brokers(timeout).map(Self::RejectedByBrokers));
        risks
    }

    /// Joins the reasons of an edit's risks.
    pub(crate) fn describe(risks: &[Self]) -> String {
        risks.iter().map(Self::reason).collect::<Vec<_>>().join(", and ")
    }

    fn reason(&self) -> String {
        match self {
            Self::FlinkLosesRecords => "Flink could then lose records".into(),
            Self::MayBeFlink => {
                "a Flink job that loads this file could then lose records (--for names the application)"
                    .into()
            }
            Self::OtherBrokersMayReject => "other brokers may reject it".into(),
            Self::RejectedByBrokers(reason) => reason.clone(),
            Self::ChangesOtherClients(names) => {
                format!("{names} would get it too, and may need another window")
            }
            Self::ChangesReferrer(name) => {
                format!("{name} only refers to the window's class, and may need a window of its own")
            }
        }
    }
}

/// Flink generates the transactional id, so the file of its producer has none. An `owner` without a driver is a producer.
fn may_be_loaded_by_flink(owner: &Participant) -> bool {
    owner.configured.layered().is_none_or(|client| client.has_whole_files) && !owner.has_transactional_id()
}
