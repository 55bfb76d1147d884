//! Decides whether to keep a timeout or to set another.

use super::{answer::Answer, driver::Driver, millis::Millis, note::Note};

/// The start of the warning that says why advice is withheld.
const NO_ADVICE: &str = "no advice: ";

/// What to do about the timeout.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Advice {
    Keep(Millis),
    Set(Millis),
    /// No value is valid, or too little is known.
    None,
}

impl Advice {
    pub(crate) fn of(answer: &Answer) -> Self {
        let can_advise = answer.has_transactions && !answer.is_timeout_unknown();
        let Some(recommended) = answer.window.recommended.filter(|_| can_advise) else { return Self::None };
        match &answer.judgement {
            Some(current) if current.passes() || current.timeout == recommended => {
                Self::Keep(current.timeout)
            }
            // A timeout that is too short loses Flink's records, so it is lowered no further than necessary.
            Some(current)
                if answer.driver == Some(Driver::Flink) && current.timeout > answer.window.ceiling =>
            {
                Self::Set(answer.window.ceiling)
            }
            _ => Self::Set(recommended),
        }
    }

    pub(crate) const fn timeout(self) -> Option<Millis> {
        match self {
            Self::Keep(timeout) | Self::Set(timeout) => Some(timeout),
            Self::None => None,
        }
    }
}

/// An answer with its advice.
#[derive(Debug, Clone)]
pub(crate) struct Solution {
    /// The answer for the inputs as they were given.
    pub(crate) asked: Answer,
    /// The answer with inputs raised to the bounds that files prove, if any was below one.
    pub(crate) raised: Option<Answer>,
    pub(crate) advice: Advice,
}

impl Solution {
    pub(crate) fn new(asked: Answer, raised: Option<Answer>) -> Self {
        Self { advice: Advice::of(raised.as_ref().unwrap_or(&asked)), asked, raised }
    }

    /// Replaces the advice with a warning that says why there is none.
    pub(crate) fn withhold_advice(&mut self, reason: &str) {
        self.advice = Advice::None;
        for answer in self.raised.iter_mut().chain([&mut self.asked]) {
            answer.tell([Note::warning(format!("{NO_ADVICE}{reason}"))]);
        }
    }

    /// The answer alone, without any warning about the advice.
    #[cfg(feature = "system")]
    pub(crate) fn without_advice(self) -> Answer {
        let mut answer = self.raised.unwrap_or(self.asked);
        answer.notes.retain(|note| !note.message.starts_with(NO_ADVICE));
        answer
    }

    /// The answer that the advice and `--check` rest on.
    pub(crate) fn answer(&self) -> &Answer {
        self.raised.as_ref().unwrap_or(&self.asked)
    }
}
