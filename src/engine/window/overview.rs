//! Summarises a client's transaction timeout from its files when inputs of the window are missing.

use std::slice;

use super::{
    proved::TimeoutBounds,
    query::Query,
    verdict::{CheckedWindow, WindowStatus},
};
use crate::analysis::{
    rows::ListedClient,
    txn_window::{
        advice::Solution,
        answer::SolveError,
        driver::Driver,
        inputs::{DEFAULT_BROKER_MAX, InputName},
        interruption::Interruption,
        millis::Millis,
        note::Note,
        sources::{Candidate, Origin},
    },
};

/// The known facts about one transactional client. Nothing in it is estimated.
pub(crate) struct Overview {
    pub(crate) client: ListedClient,
    /// The type of application, if it is known.
    pub(crate) driver: Option<Driver>,
    pub(crate) interruption: Option<Interruption>,
    pub(crate) timeout_key: &'static str,
    /// The inputs that have a value.
    pub(crate) inputs: Vec<(InputName, Candidate)>,
    /// The client's transaction timeout, or `None` if it is unknown.
    pub(crate) timeout: Option<Millis>,
    pub(crate) acceptance: Acceptance,
    pub(crate) broker_max: Millis,
    /// An upper bound on the survivable pause: the timeout minus the commit interval and latency, as far as
    /// they are known. Zero or negative if they use up the timeout.
    pub(crate) survives_at_most: Option<Millis>,
    /// The shortest possible restart.
    pub(crate) shortest_restart: Option<(Millis, Origin)>,
    pub(crate) stall: Option<Millis>,
    /// The inputs that would complete the window.
    pub(crate) missing: Vec<InputName>,
    pub(crate) notes: Vec<Note>,
    /// The solved window, if this client has all its inputs.
    pub(crate) solution: Option<Solution>,
    pub(crate) status: WindowStatus,
}

/// Whether the broker accepts a timeout.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Acceptance {
    Accepted,
    Rejected,
    /// The broker's maximum is not specified, and the timeout is within the default maximum.
    WithinDefault,
    AboveDefault,
    Unknown,
}

impl Overview {
    /// Summarises a client on the newest release that `--check` rejects, or else on its newest one.
    pub(crate) fn of(client: &ListedClient, queries: &[Query]) -> Result<Self, SolveError> {
        let mut windows = Vec::new();
        for query in queries {
            let window = CheckedWindow::judge(slice::from_ref(query));
            if let Some(error) = window.error()
                && query.missing_inputs().is_empty()
            {
                return Err(error.clone());
            }
            windows.push(window);
        }

        let newest_failing = windows.iter().rposition(|window| window.status.fails());
        let window = windows.swap_remove(newest_failing.unwrap_or(windows.len() - 1));
        Ok(Self::of_release(client.clone(), window))
    }

    fn of_release(client: ListedClient, mut window: CheckedWindow<'_>) -> Self {
        let query = window.newest();
        let bounds = TimeoutBounds::of(query);
        let timeout = bounds.current;

        let mut request = query.raised_request();
        // This comes before the defaults, which always supply a maximum.
        let has_maximum = request.sources.get(InputName::BrokerMax).is_some();
        request.sources.fill_defaults();

        let sources = &request.sources;
        let broker_max = sources.time(InputName::BrokerMax).unwrap_or(DEFAULT_BROKER_MAX);
        let is_maximum_unread = request.unread.iter().any(|(input, _)| *input == InputName::BrokerMax);
        let is_within = if is_maximum_unread { None } else { timeout.map(|timeout| timeout <= broker_max) };
        let acceptance = match is_within {
            None => Acceptance::Unknown,
            Some(true) if has_maximum => Acceptance::Accepted,
            Some(false) if has_maximum => Acceptance::Rejected,
            Some(true) => Acceptance::WithinDefault,
            Some(false) => Acceptance::AboveDefault,
        };

        let shortest_restart = match (sources.time(InputName::Restart), sources.get(InputName::Restart)) {
            (Some(restart), Some(candidate)) => Some((restart, &candidate.origin)),
            _ => query.lower_bound(InputName::Restart),
        };
        let driver = request.driver.unwrap_or(Driver::Plain);
        let required = InputName::FLOOR.into_iter().chain([InputName::Visibility, InputName::Timeout]);

        Self {
            client,
            driver: request.driver,
            interruption: request.interruption(),
            timeout_key: request.timeout_key.unwrap_or(driver.timeout_key()),
            inputs: sources.winners().map(|(input, candidate)| (input, candidate.clone())).collect(),
            timeout,
            acceptance,
            broker_max,
            survives_at_most: timeout.map(|timeout| bounds.survives_at_most(timeout)),
            shortest_restart: shortest_restart.map(|(value, origin)| (value, origin.clone())),
            stall: timeout.map(|timeout| bounds.stall(timeout)),
            missing: required.filter(|input| sources.time(*input).is_none()).collect(),
            notes: query.applicable_notes(),
            status: window.status,
            solution: window.solutions.pop(),
        }
    }

    pub(crate) fn origin(&self, input: InputName) -> Option<&Origin> {
        self.inputs.iter().find(|(name, _)| *name == input).map(|(_, candidate)| &candidate.origin)
    }
}
