//! Suggests changes to the inputs if the required timeout does not fit in the window.

use super::{
    headroom::Headroom,
    inputs::{InputName, Inputs, KEY_LIMIT},
    interruption::Interruption,
    inverse::Extremes,
    millis::Millis,
    window::{Verdict, Window},
};

/// A change that is sufficient on its own to make the required timeout fit in the window.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Remedy {
    /// Commit at least this often. This requires changing a client setting.
    CommitInterval(Millis),
    /// Reduce the restart time to this value. This requires changes to the deployment.
    Restart(Millis),
    /// Raise the visibility limit to this value. This requires agreement from the consumers' owners.
    Visibility(Millis),
    /// Raise the broker's maximum to this value. This requires a rolling restart, since the setting is
    /// read-only.
    BrokerMax(Millis),
    /// Raise both the visibility limit and the broker's maximum, because neither is sufficient alone.
    VisibilityAndBrokerMax(Millis, Millis),
    /// Accept this lower headroom.
    Headroom(Headroom),
}

impl Remedy {
    /// Describes the change, and ends with the flags that make it.
    pub(crate) fn describe(self, inputs: &Inputs, kind: Interruption) -> String {
        format!("{} ({})", self.change(inputs, kind), self.flags(kind))
    }

    pub(crate) fn change(self, inputs: &Inputs, kind: Interruption) -> String {
        let rolling = "which requires a rolling restart";
        match self {
            Self::CommitInterval(to) => {
                format!("shorten the commit interval from {} to {to}", inputs.commit_interval)
            }
            Self::Restart(to) => {
                format!("shorten the {} from {} to {to}", kind.name(), inputs.restart)
            }
            Self::Visibility(to) => format!("raise the visibility limit to {to}"),
            Self::BrokerMax(to) => {
                format!("raise the broker's transaction.max.timeout.ms to {}, {rolling}", to.get())
            }
            Self::VisibilityAndBrokerMax(visibility, broker_max) => format!(
                "raise the visibility limit to {visibility} and the broker's transaction.max.timeout.ms to {}, {rolling}",
                broker_max.get()
            ),
            Self::Headroom(_) => "accept less headroom".into(),
        }
    }

    pub(crate) fn flags(self, kind: Interruption) -> String {
        let flag =
            |input: InputName, value: Millis| format!("{} {}", input.flag(Some(kind)), value.as_flag());
        match self {
            Self::CommitInterval(to) => flag(InputName::CommitInterval, to),
            Self::Restart(to) => flag(InputName::Restart, to),
            Self::Visibility(to) => flag(InputName::Visibility, to),
            Self::BrokerMax(to) => flag(InputName::BrokerMax, to),
            Self::VisibilityAndBrokerMax(visibility, broker_max) => {
                format!(
                    "{} {}",
                    flag(InputName::Visibility, visibility),
                    flag(InputName::BrokerMax, broker_max)
                )
            }
            Self::Headroom(max) => format!("--{} {}", InputName::Headroom, max.format_truncated(3)),
        }
    }
}

/// Returns the remedies for these inputs, cheapest first. The list is empty if the timeout already fits.
#[must_use]
pub fn remedies(inputs: &Inputs) -> Vec<Remedy> {
    let window = Window::of(inputs);
    if window.verdict == Verdict::Fits {
        return Vec::new();
    }

    let extremes = Extremes::of(inputs);
    let needed_visibility = Millis::from_wide(inputs.required() + inputs.sweep.wide());
    let raise_bounds = match (window.exceeds.visibility, window.exceeds.broker_max) {
        (Some(_), Some(_)) if window.required <= KEY_LIMIT => {
            Some(Remedy::VisibilityAndBrokerMax(needed_visibility, window.required))
        }
        _ => {
            extremes.visibility.map(Remedy::Visibility).or_else(|| extremes.broker_max.map(Remedy::BrokerMax))
        }
    };

    [
        extremes.commit_interval.map(Remedy::CommitInterval),
        extremes.restart.map(Remedy::Restart),
        raise_bounds,
        extremes.headroom.map(Remedy::Headroom),
    ]
    .into_iter()
    .flatten()
    .collect()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::analysis::txn_window::{
        quantity::Quantity,
        testing::{any_inputs, example_inputs, inputs},
    };
    use strum::VariantArray as _;

    #[test]
    fn no_remedies_if_the_timeout_fits() {
        assert_eq!(remedies(&example_inputs()), []);
    }

    #[test]
    fn shorter_commit_interval_is_suggested_first() {
        let suggested = remedies(&inputs(60, 12, 180, Some(480)));
        assert_eq!(suggested[0], Remedy::CommitInterval(Millis::seconds(43)));
        assert_eq!(suggested[1], Remedy::Restart(Millis::seconds(163)));
        assert_eq!(suggested[2], Remedy::Visibility(Millis::seconds(514)));
        assert_eq!(suggested[3], Remedy::Headroom(Headroom::at_most(470, 252).unwrap()));
    }

    #[test]
    fn both_bounds_are_raised_if_both_are_exceeded() {
        let suggested = remedies(&inputs(30, 12, 720, Some(480)));
        let both = Remedy::VisibilityAndBrokerMax(Millis::seconds(1_534), Millis::seconds(1_524));
        assert_eq!(suggested, [Remedy::Restart(Millis::seconds(193)), both]);
    }

    #[test]
    fn broker_maximum_is_raised_alone_without_a_visibility_limit() {
        let suggested = remedies(&inputs(30, 12, 720, None));
        assert_eq!(suggested[1], Remedy::BrokerMax(Millis::seconds(1_524)));
        let far = super::remedies(&inputs(30, 12, 2_000_000, None));
        assert_eq!(
            far,
            [Remedy::Restart(Millis::seconds(408))],
            "the key cannot hold what the broker would need"
        );
    }

    proptest! {
        #[test]
        fn the_flags_that_a_remedy_prints_make_the_timeout_fit(inputs in any_inputs()) {
            for remedy in remedies(&inputs) {
                let text = remedy.describe(&inputs, Interruption::Pause);
                let words: Vec<_> = text.rsplit_once('(').unwrap().1.trim_end_matches(')').split(' ').collect();
                let mut pasted = inputs;
                for flag in words.chunks(2) {
                    let input = *InputName::VARIANTS.iter().find(|input| flag[0] == input.flag(None)).unwrap();
                    match (input, Quantity::read(input, flag[1]).unwrap()) {
                        (InputName::CommitInterval, Quantity::Time(to)) => pasted.commit_interval = to,
                        (InputName::Restart, Quantity::Time(to)) => pasted.restart = to,
                        (InputName::Visibility, Quantity::Time(to)) => pasted.visibility = Some(to),
                        (InputName::BrokerMax, Quantity::Time(to)) => pasted.broker_max = to,
                        (_, Quantity::Factor(to)) => pasted.headroom = to,
                        other => prop_assert!(false, "{text}: {other:?}"),
                    }
                }
                prop_assert_eq!(Window::of(&pasted).verdict, Verdict::Fits, "{}", text);
            }
        }

        #[test]
        fn every_remedy_makes_the_timeout_fit(inputs in any_inputs()) {
            for remedy in remedies(&inputs) {
                let adjusted = match remedy {
                    Remedy::CommitInterval(commit_interval) => Inputs { commit_interval, ..inputs },
                    Remedy::Restart(restart) => Inputs { restart, ..inputs },
                    Remedy::Visibility(visibility) => Inputs { visibility: Some(visibility), ..inputs },
                    Remedy::BrokerMax(broker_max) => Inputs { broker_max, ..inputs },
                    Remedy::VisibilityAndBrokerMax(visibility, broker_max) => {
                        Inputs { visibility: Some(visibility), broker_max, ..inputs }
                    }
                    Remedy::Headroom(headroom) => Inputs { headroom, ..inputs },
                };
                prop_assert_eq!(Window::of(&adjusted).verdict, Verdict::Fits, "{:?}", remedy);
            }
        }
    }
}
