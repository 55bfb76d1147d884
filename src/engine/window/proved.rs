//! Finds what the known inputs of a window prove, although others are missing.

use super::query::Query;
use crate::analysis::{
    finding::Severity,
    txn_window::{
        inputs::{DEFAULT_SWEEP, InputName},
        millis::Millis,
    },
};

/// A problem that no value of the missing inputs would solve.
#[derive(Clone, Copy)]
pub(crate) enum ProvedProblem {
    WillNotWork,
    TooShort,
    TooLong,
}

impl ProvedProblem {
    pub(super) fn of(query: &Query) -> Option<Self> {
        if query.applicable_notes().iter().any(|note| note.severity == Severity::Error) {
            return Some(Self::WillNotWork);
        }

        let bounds = TimeoutBounds::of(query);
        bounds.problem_with(bounds.current?)
    }

    pub(crate) const fn label(self) -> &'static str {
        match self {
            Self::WillNotWork => "will not work",
            Self::TooShort => "too short",
            Self::TooLong => "too long",
        }
    }

    /// Baselines store this name, so it must not change.
    pub(super) const fn baseline_name(self) -> &'static str {
        match self {
            Self::WillNotWork => "will-not-work",
            Self::TooShort => "too-short",
            Self::TooLong => "too-long",
        }
    }
}

/// The known inputs that limit a timeout.
pub(super) struct TimeoutBounds {
    pub(super) current: Option<Millis>,
    /// The commit interval and the latency, as far as they are known.
    work: i128,
    shortest_restart: Millis,
    sweep: Millis,
    visibility: Option<Millis>,
    /// The broker's maximum, unless it is only assumed or may be another.
    broker_max: Option<Millis>,
}

impl TimeoutBounds {
    pub(super) fn of(query: &Query) -> Self {
        let mut request = query.raised_request();
        let is_maximum_unread = request.unread.iter().any(|(input, _)| *input == InputName::BrokerMax);
        // The maximum is read before the defaults are filled in, because an assumed one proves nothing.
        let broker_max = if is_maximum_unread { None } else { request.sources.time(InputName::BrokerMax) };

        request.sources.fill_defaults();
        let time_of = |input| request.sources.time(input);
        let work = [InputName::CommitInterval, InputName::CommitLatency].into_iter().filter_map(time_of);
        let least_restart = query.lower_bound(InputName::Restart).map(|(value, _)| value);
        Self {
            current: time_of(InputName::Timeout),
            work: work.map(Millis::wide).sum(),
            shortest_restart: time_of(InputName::Restart).or(least_restart).unwrap_or_default(),
            sweep: time_of(InputName::Sweep).unwrap_or(DEFAULT_SWEEP),
            visibility: time_of(InputName::Visibility),
            broker_max,
        }
    }

    /// Returns an upper bound on the pause that a timeout survives. It is not positive if the work uses the timeout up.
    pub(super) fn survives_at_most(&self, timeout: Millis) -> Millis {
        Millis::from_wide(timeout.wide() - self.work)
    }

    pub(super) fn stall(&self, timeout: Millis) -> Millis {
        Millis::from_wide(timeout.wide() + self.sweep.wide())
    }

    pub(super) fn problem_with(&self, timeout: Millis) -> Option<ProvedProblem> {
        if self.broker_max.is_some_and(|maximum| timeout > maximum) {
            return Some(ProvedProblem::WillNotWork);
        }
        if self.survives_at_most(timeout) <= self.shortest_restart {
            return Some(ProvedProblem::TooShort);
        }
        self.visibility.is_some_and(|limit| self.stall(timeout) > limit).then_some(ProvedProblem::TooLong)
    }
}
