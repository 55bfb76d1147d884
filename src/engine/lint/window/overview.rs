//! Summarises a client's transaction timeout from its files when inputs of the window are missing.

use std::slice;

use super::{
    proved::TimeoutBounds,
    select::SizedClient,
    verdict::{CheckedWindow, WindowStatus},
};
use crate::{
    analysis::rows::ListedClient,
    txn_window::{
        advice::Solution,
        answer::SolveError,
        driver::Driver,
        inputs::{DEFAULT_BROKER_MAX, InputName},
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
    pub(crate) fn of(client: &SizedClient) -> Result<Self, SolveError> {
        let mut all = Vec::new();
        for query in &client.queries {
            let window = CheckedWindow::judge(slice::from_ref(query));
            if let Some(error) = window.error()
                && query.missing_inputs().is_empty()
            {
                return Err(error.clone());
            }
            all.push(window);
        }

        let window =
            all.swap_remove(all.iter().rposition(|window| window.status.fails()).unwrap_or(all.len() - 1));
        Ok(Self::of_release(client.listed.clone(), window))
    }

    fn of_release(client: ListedClient, mut window: CheckedWindow<'_>) -> Self {
        let query = window.newest();
        let bounds = TimeoutBounds::of(query);
        let mut request = query.raised_request();
        let has_maximum = request.sources.get(InputName::BrokerMax).is_some();
        let is_unread = |input| request.unread.iter().any(|(name, _)| *name == input);
        let is_maximum_unread = is_unread(InputName::BrokerMax);
        request.sources.fill_defaults();
        let sources = &request.sources;
        let driver = request.driver.unwrap_or(Driver::Plain);
        let known = |input| sources.time(input);
        let timeout = bounds.current;
        let broker_max = known(InputName::BrokerMax).unwrap_or(DEFAULT_BROKER_MAX);
        let restart =
            known(InputName::Restart).zip(sources.get(InputName::Restart).map(|candidate| &candidate.origin));
        let required = InputName::FLOOR.into_iter().chain([InputName::Visibility, InputName::Timeout]);
        Self {
            client,
            driver: request.driver,
            timeout_key: request.timeout_key.unwrap_or(driver.timeout_key()),
            inputs: sources.winners().map(|(input, candidate)| (input, candidate.clone())).collect(),
            timeout,
            acceptance: match timeout.filter(|_| !is_maximum_unread).map(|timeout| timeout <= broker_max) {
                None => Acceptance::Unknown,
                Some(true) if has_maximum => Acceptance::Accepted,
                Some(false) if has_maximum => Acceptance::Rejected,
                Some(true) => Acceptance::WithinDefault,
                Some(false) => Acceptance::AboveDefault,
            },
            broker_max,
            survives_at_most: timeout.map(|timeout| bounds.survives_at_most(timeout)),
            shortest_restart: restart
                .or_else(|| query.lower_bound(InputName::Restart))
                .map(|(value, origin)| (value, origin.clone())),
            stall: timeout.map(|timeout| bounds.stall(timeout)),
            missing: required.filter(|input| known(*input).is_none()).collect(),
            notes: query.applicable_notes(),
            status: window.status,
            solution: window.solutions.pop(),
        }
    }

    pub(crate) fn origin(&self, input: InputName) -> Option<&Origin> {
        self.inputs.iter().find(|(name, _)| *name == input).map(|(_, candidate)| &candidate.origin)
    }
}
