//! What a client is to guarantee → the earliest release that gives it with this file.

use std::str::FromStr;

use super::{
    compare::may_start,
    guarantees::{Answer, Guarantee},
    way::Way,
};
use crate::{
    base::version::{Version, VersionSet},
    model::effective::Effective,
    model::resolve::{ClientRef, Guarantee as Required},
};

/// A guarantee that is wanted, and the answer to it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Wish {
    /// Which.
    pub guarantee: Guarantee,
    /// The answer.
    pub answer: Answer,
}

/// The releases on the way on which a wish comes true.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Granted {
    /// What was wanted.
    pub wish: Wish,
    /// Where it is so, and the client starts.
    pub on: VersionSet,
}

/// A name that `--require` accepts, or one of the JSON output with an optional answer: `acknowledged_by=leader`.
impl FromStr for Wish {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        if let Some(required) = Required::named(text) {
            return Ok(Self::required(required));
        }
        let (name, answer) = text.split_once('=').map_or((text, None), |(name, answer)| (name, Some(answer)));
        let name = name.replace('-', "_");
        let Some(guarantee) = Guarantee::ALL.into_iter().find(|guarantee| guarantee.name() == name) else {
            let known = Guarantee::ALL.map(Guarantee::name).join(", ");
            let required = Required::ALL.map(Required::name).join(", ");
            return Err(format!("unknown guarantee `{name}`; use one of {known}, or of {required}"));
        };
        let answers = guarantee.answers();
        let shown = |answer: &Answer| match answer {
            Answer::Is(yes) => yes.to_string(),
            Answer::Word(word) => (*word).to_owned(),
        };
        let wanted = answer
            .map_or(Some(answers[0]), |answer| answers.iter().copied().find(|known| shown(known) == answer));
        let answer = wanted.ok_or_else(|| {
            format!("{name} must be one of {}", answers.iter().map(shown).collect::<Vec<_>>().join(", "))
        })?;
        Ok(Self { guarantee, answer })
    }
}

impl Wish {
    /// This differs from `auto_commit=false`: a timer may commit only the offsets that the application stores.
    pub(crate) const MANUAL_COMMIT: Self =
        Self { guarantee: Guarantee::AutoCommit, answer: Answer::Word("manual-commit") };

    const fn required(required: Required) -> Self {
        let guarantee = match required {
            Required::AcksAll => Guarantee::AcknowledgedBy,
            Required::Idempotent => Guarantee::Idempotent,
            Required::Ordered => Guarantee::Ordered,
            Required::Transactional => Guarantee::Transactional,
            Required::ReadCommitted => Guarantee::Reads,
            Required::ManualCommit => return Self::MANUAL_COMMIT,
        };
        Self { guarantee, answer: guarantee.answers()[0] }
    }

    /// Whether a client provides it. `None` if that is unknown, or does not apply to its role.
    fn holds(self, client: &Effective<'_>) -> Option<bool> {
        if self == Self::MANUAL_COMMIT {
            return Required::ManualCommit.holds(client);
        }
        Some(self.guarantee.answer(&client.guarantees)? == self.answer)
    }

    /// The releases from one to another on which it comes true; `None` where the client is none of which that
    /// is asked.
    pub(super) fn granted(self, given: &ClientRef<'_>, from: Version, to: Version) -> Option<Granted> {
        let way = Way::of(given, from, to);
        let answers = |effective: &Effective<'_>| self.holds(effective).is_some();
        way.stops().any(|(_, effective)| effective.is_some_and(answers)).then_some(())?;
        let holds = way.stops().filter(|(_, effective)| {
            may_start(*effective) && effective.is_some_and(|effective| self.holds(effective) == Some(true))
        });
        Some(Granted { wish: self, on: holds.map(|(version, _)| version).collect() })
    }
}

/// The releases from one to another that take the file as it is.
pub(super) fn still_starts(given: &ClientRef<'_>, from: Version, to: Version) -> VersionSet {
    let way = Way::of(given, from, to);
    way.stops().filter(|(_, effective)| may_start(*effective)).map(|(version, _)| version).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wish_is_a_name_with_or_without_an_answer() {
        let read = |text: &str| text.parse::<Wish>().map(|wish| (wish.guarantee, wish.answer));
        assert_eq!(read("idempotent"), Ok((Guarantee::Idempotent, Answer::Is(true))));
        assert_eq!(read("duplicates-on-retry"), Ok((Guarantee::DuplicatesOnRetry, Answer::Is(false))));
        assert_eq!(read("acknowledged_by=leader"), Ok((Guarantee::AcknowledgedBy, Answer::Word("leader"))));
        assert_eq!(read("reads=dirty").unwrap_err(), "reads must be one of committed, uncommitted");
        assert!(
            read("exactly-once")
                .unwrap_err()
                .starts_with("unknown guarantee `exactly_once`; use one of duplicates_on_retry")
        );
    }
}
