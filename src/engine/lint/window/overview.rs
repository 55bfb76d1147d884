//! Summarises a client's transaction timeout from its files when inputs of the window are missing.

use super::{query::Query, saved::SizedClient};
use crate::{
    analysis::{finding::Severity, rows::ListedClient},
    txn_window::{
        advice::Solution,
        answer::SolveError,
        driver::Driver,
        inputs::{DEFAULT_BROKER_MAX, DEFAULT_SWEEP, InputName},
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
    pub(crate) visibility: Option<Millis>,
    /// The inputs that would complete the window.
    pub(crate) missing: Vec<InputName>,
    pub(crate) notes: Vec<Note>,
    /// The solved window, if this client has all its inputs.
    pub(crate) solution: Option<Solution>,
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
        let on_release = |query: &Query| {
            let solution = query.missing_inputs().is_empty().then(|| query.solve()).transpose()?;
            Ok(Self::of_query(client.listed.clone(), query, solution))
        };
        let mut all = client.queries.iter().map(on_release).collect::<Result<Vec<_>, _>>()?;
        Ok(all.swap_remove(all.iter().rposition(|one| !one.passes()).unwrap_or(all.len() - 1)))
    }

    fn of_query(client: ListedClient, query: &Query, solution: Option<Solution>) -> Self {
        let mut request = query.request_with_lower_bounds().unwrap_or_else(|| query.request.clone());
        let has_maximum = request.sources.get(InputName::BrokerMax).is_some();
        let is_unread = |input| request.unread.iter().any(|(name, _)| *name == input);
        let is_maximum_unread = is_unread(InputName::BrokerMax);
        request.sources.fill_defaults();
        let sources = &request.sources;
        let driver = request.driver.unwrap_or(Driver::Plain);
        let known = |input| sources.time(input);
        let timeout = known(InputName::Timeout);
        let broker_max = known(InputName::BrokerMax).unwrap_or(DEFAULT_BROKER_MAX);
        let work: i128 = [InputName::CommitInterval, InputName::CommitLatency]
            .into_iter()
            .filter_map(known)
            .map(Millis::wide)
            .sum();
        let restart =
            known(InputName::Restart).zip(sources.get(InputName::Restart).map(|candidate| &candidate.origin));
        let sweep = known(InputName::Sweep).unwrap_or(DEFAULT_SWEEP);
        let required = InputName::FLOOR.into_iter().chain([InputName::Visibility, InputName::Timeout]);
        let mut notes = request.notes.clone();
        notes.retain(|note| {
            note.rule.is_none() || !note.about.is_some_and(|input| sources.overrides_file_value(input))
        });
        notes.sort_by_key(|note| std::cmp::Reverse(note.severity));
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
            survives_at_most: timeout.map(|timeout| Millis::from_wide(timeout.wide() - work)),
            shortest_restart: restart
                .or_else(|| query.lower_bound(InputName::Restart))
                .map(|(value, origin)| (value, origin.clone())),
            stall: timeout.map(|timeout| Millis::from_wide(timeout.wide() + sweep.wide())),
            visibility: known(InputName::Visibility),
            missing: required.filter(|input| known(*input).is_none()).collect(),
            notes,
            solution,
        }
    }

    pub(crate) fn origin(&self, input: InputName) -> Option<&Origin> {
        self.inputs.iter().find(|(name, _)| *name == input).map(|(_, candidate)| &candidate.origin)
    }

    /// Whether `--check` finds no problem.
    pub(crate) fn passes(&self) -> bool {
        self.solution.as_ref().map_or_else(|| self.proved_problem().is_none(), Solution::passes)
    }

    /// Returns a short label for a problem that the known values already prove, such as "too short".
    pub(crate) fn proved_problem(&self) -> Option<&'static str> {
        let restart = self.shortest_restart.as_ref().map_or(Millis::ZERO, |(value, _)| *value);
        if self.acceptance == Acceptance::Rejected
            || self.notes.iter().any(|note| note.severity == Severity::Error)
        {
            Some("will not work")
        } else if self.survives_at_most.is_some_and(|pause| pause <= restart) {
            Some("too short")
        } else {
            self.stall.zip(self.visibility).filter(|(stall, limit)| stall > limit).map(|_| "too long")
        }
    }
}
