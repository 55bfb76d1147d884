//! Decides whether to keep the current timeout or to change it.

use super::{
    answer::Answer,
    inputs::{InputName, KEY_LIMIT},
    millis::Millis,
    note::Note,
    pause::{PauseLimit, PauseLimits},
    sources::Origin,
};
use crate::{base::rule_id, kafka::key};

/// The recommended action for the transaction timeout.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Advice {
    Keep(Millis),
    Set(Millis),
    /// No advice, because no value is valid or there is too little information.
    None,
}

impl Advice {
    pub(crate) fn of(answer: &Answer) -> Self {
        if !answer.has_transactions || answer.is_timeout_unknown() {
            return Self::None;
        }
        let Some(recommended) = answer.window.recommended else { return Self::None };

        match &answer.judgement {
            Some(current) if current.passes() || current.timeout == recommended => {
                Self::Keep(current.timeout)
            }
            // The ceiling is the safest value if an abort loses records.
            Some(_) if answer.abort_loses_records() => Self::Set(answer.window.ceiling),
            _ => Self::Set(recommended),
        }
    }

    /// Orders the advice for several releases. One value has to suit them all, so the greatest counts.
    pub(crate) const fn length(self) -> i64 {
        match self {
            Self::Keep(_) => 0,
            Self::Set(timeout) => timeout.get(),
            Self::None => i64::MAX,
        }
    }

    pub(crate) const fn timeout(self) -> Option<Millis> {
        match self {
            Self::Keep(timeout) | Self::Set(timeout) => Some(timeout),
            Self::None => None,
        }
    }
}

/// The solver's result, together with advice on whether to change the timeout.
#[derive(Debug, Clone)]
pub(crate) struct Solution {
    /// The answer for the inputs exactly as requested.
    pub(crate) requested: Answer,
    /// The answer after raising inputs to the lower bounds found in files, if any input was below its bound.
    pub(crate) raised: Option<Answer>,
    /// The name of the pipeline that supplies inputs. The answers have a title, which may also name the client.
    pub(crate) pipeline: Option<String>,
    /// The file of the consumer whose poll interval bounds the window.
    pub(crate) input_file: Option<String>,
    pub(crate) advice: Advice,
    /// Whether the current timeout violates a requirement of the project.
    pub(crate) breaks_requirement: bool,
    /// The saved numbers that may mean seconds or milliseconds. With any, no figure can be trusted.
    pub(crate) missing_units: Option<String>,
    /// The reason why the client's files or the project allow no advice.
    pub(crate) obstacle: Option<String>,
    /// The lowest and the highest timeout around the advice that the project and the client allow.
    pub(crate) allowed: [Millis; 2],
    pub(crate) pause_limits: Option<PauseLimits>,
    /// The note about the client's limits that could not be checked.
    pub(crate) unknown_limits: Option<Note>,
    /// Whether the pause would reach a client's default limits, which were not checked because the type is unknown.
    pub(crate) needs_type_for_limits: bool,
}

impl Solution {
    pub(crate) fn new(requested: Answer, raised: Option<Answer>) -> Self {
        Self {
            advice: Advice::of(raised.as_ref().unwrap_or(&requested)),
            pipeline: requested.pipeline.clone(),
            requested,
            raised,
            input_file: None,
            breaks_requirement: false,
            missing_units: None,
            obstacle: None,
            allowed: [Millis::ZERO, KEY_LIMIT],
            pause_limits: None,
            unknown_limits: None,
            needs_type_for_limits: false,
        }
    }

    /// Replaces the advice with a warning that explains why there is none.
    pub(crate) fn withhold_advice(&mut self, reason: &str) {
        self.advice = Advice::None;
        self.obstacle = Some(reason.into());
        self.add_note(&Note::warning(format!("no advice: {reason}")));
    }

    /// Stores the limits that the pause reaches. Their poll interval is also enough for the other reasons to raise it, so
    /// it replaces the values that those advise.
    pub(crate) fn set_pause_limits(&mut self, reached: Option<PauseLimits>) {
        self.pause_limits = reached;
        let Some(interval) = self.pause_limits.as_ref().and_then(PauseLimits::poll_interval) else { return };

        for answer in self.answers_mut() {
            if let Some(poll) = &mut answer.poll {
                poll.recommended = interval;
            }
            for note in
                answer.notes.iter_mut().filter(|note| note.rule == Some(rule_id::POLL_INTERVAL_BELOW_SESSION))
            {
                note.help = Some(format!("set max.poll.interval.ms={}", interval.get()));
            }
        }
    }

    /// Returns the limits that the pause reaches. librdkafka's can include the timeout, which is left out if that is to be set.
    #[cfg(feature = "system")]
    pub(crate) fn reached_limits(&self) -> Vec<&PauseLimit> {
        let sets_timeout = matches!(self.advice, Advice::Set(_));
        let limits = self.pause_limits.iter().flat_map(|reached| &reached.limits);
        limits.filter(|limit| !sets_timeout || limit.id != key::TRANSACTION_TIMEOUT_MS).collect()
    }

    pub(crate) fn add_note(&mut self, note: &Note) {
        for answer in self.answers_mut() {
            answer.add_notes([note.clone()]);
        }
    }

    #[cfg(feature = "system")]
    pub(crate) fn remove_note(&mut self, note: &Note) {
        for answer in self.answers_mut() {
            answer.notes.retain(|existing| existing != note);
        }
    }

    pub(crate) fn answers_mut(&mut self) -> impl Iterator<Item = &mut Answer> {
        self.raised.iter_mut().chain([&mut self.requested])
    }

    pub(crate) fn current_timeout(&self) -> Option<Millis> {
        self.requested.judgement.as_ref().map(|current| current.timeout)
    }

    pub(crate) fn recommend_timeout(&mut self, timeout: Millis) {
        self.advice = if self.current_timeout() == Some(timeout) {
            Advice::Keep(timeout)
        } else {
            Advice::Set(timeout)
        };
    }

    /// Returns the lowest and the highest timeout that `--check` accepts, if there are any.
    pub(crate) fn fitting_range(&self) -> Option<[Millis; 2]> {
        let answer = self.answer();
        let [min, max] = self.allowed;
        let [from, to] = [answer.window.required.max(min), answer.window.ceiling.min(max)];
        (from <= to && answer.has_transactions && self.obstacle.is_none()).then_some([from, to])
    }

    /// Whether the timeout fits once `new` is written, or else as it is.
    pub(crate) fn fits_with(&self, new: Option<Millis>) -> bool {
        let Some([from, to]) = self.fitting_range() else { return false };
        new.or(self.current_timeout()).is_some_and(|timeout| (from..=to).contains(&timeout))
    }

    /// Whether the current timeout comes from a flag, the prompt or a pipeline.
    pub(crate) fn has_given_timeout(&self) -> bool {
        self.requested.origin(InputName::Timeout).is_some_and(Origin::is_override)
    }

    pub(crate) fn lowers_timeout(&self) -> bool {
        matches!(self.advice, Advice::Set(new) if Some(new) < self.current_timeout())
    }

    /// Whether `--check` passes.
    pub(crate) fn passes(&self) -> bool {
        self.accepts_timeout() && !self.gives_up_sooner()
    }

    /// Whether the pause is known to reach one of the client's own limits.
    pub(crate) fn gives_up_sooner(&self) -> bool {
        self.pause_limits.as_ref().is_some_and(PauseLimits::is_certain)
    }

    /// Whether `--check` passes, apart from the client's own limits.
    pub(crate) fn accepts_timeout(&self) -> bool {
        self.answer().passes() && !self.breaks_requirement && self.missing_units.is_none()
    }

    /// Returns the answer that the advice and `--check` are based on.
    pub(crate) fn answer(&self) -> &Answer {
        self.raised.as_ref().unwrap_or(&self.requested)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        analysis::txn_window::{
            request::Request,
            testing::{example_request, solve_example},
        },
        base::version::release,
    };

    const CEILING: Millis = Millis::seconds(470);

    #[test]
    fn the_ceiling_is_kept_if_no_timeout_has_the_headroom() {
        let advice_for = |timeout| {
            Advice::of(&solve_example(&[(InputName::CommitInterval, 60), (InputName::Timeout, timeout)]))
        };

        assert_eq!(advice_for(470), Advice::Keep(CEILING));
        assert_eq!(advice_for(469), Advice::Set(CEILING));
        assert_eq!(advice_for(471), Advice::Set(CEILING));
    }

    #[test]
    fn one_timeout_fits_at_the_critical_commit_interval() {
        let range_for = |interval| {
            Solution::new(solve_example(&[(InputName::CommitInterval, interval)]), None).fitting_range()
        };

        assert_eq!(range_for(43), Some([CEILING, CEILING]));
        assert_eq!(range_for(44), None);
    }

    #[test]
    fn a_release_without_transactions_gets_no_advice_and_no_fitting_range() {
        for (client, advice, range) in [
            (release!("0.10.2.2"), Advice::None, None),
            (release!("0.11.0.0"), Advice::Set(Millis::seconds(450)), Some([Millis::seconds(444), CEILING])),
        ] {
            let answer = Answer::of(Request { client, ..example_request() }).unwrap();
            let solution = Solution::new(answer, None);

            assert_eq!(solution.advice, advice, "{client}");
            assert_eq!(solution.fitting_range(), range, "{client}");
        }
    }

    #[test]
    fn no_timeout_fits_once_the_advice_is_withheld() {
        let mut solution = Solution::new(solve_example(&[(InputName::Timeout, 450)]), None);
        assert!(solution.fits_with(None));

        solution.withhold_advice("the client's other settings reject every timeout that fits");

        assert_eq!(solution.fitting_range(), None);
        assert!(!solution.fits_with(None));
    }
}
