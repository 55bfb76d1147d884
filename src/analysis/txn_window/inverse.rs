//! Solves for each input in turn: how far it can change, with the others fixed, before the required timeout
//! no longer fits.

use super::{
    headroom::Headroom,
    inputs::{Inputs, KEY_LIMIT},
    millis::Millis,
};

/// The extreme value of each input at which the required timeout still fits in the window.
///
/// A field is `None` if changing that input alone cannot make the timeout fit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Extremes {
    /// The longest (critical) commit interval: ceiling ÷ headroom − commit latency − restart, rounded down.
    /// `None` if that is not positive.
    pub commit_interval: Option<Millis>,
    /// The longest commit latency: ceiling ÷ headroom − commit interval − restart, rounded down. `None` if
    /// that is negative.
    pub commit_latency: Option<Millis>,
    /// The longest restart time: ceiling ÷ headroom − commit interval − commit latency, rounded down. `None`
    /// if that is negative.
    pub restart: Option<Millis>,
    /// The smallest visibility limit: headroom × floor + sweep interval. `None` if the broker's maximum is
    /// too low.
    pub visibility: Option<Millis>,
    /// The longest sweep interval: visibility limit − headroom × floor. `None` if there is no visibility
    /// limit, or the broker's maximum is too low.
    pub sweep: Option<Millis>,
    /// The smallest broker maximum: headroom × floor. `None` if the visibility limit is too low, or the value
    /// overflows an `INT` setting.
    pub broker_max: Option<Millis>,
    /// The largest headroom: ceiling ÷ floor, truncated to billionths. `None` if that is below 1.
    pub headroom: Option<Headroom>,
}

impl Extremes {
    /// Solves for each input in turn.
    #[must_use]
    pub fn of(inputs: &Inputs) -> Self {
        // The budget is the longest floor that fits. Each part of the floor can use what the other two leave.
        let budget = inputs.headroom.divide(inputs.ceiling());
        let left_by = |others: i128, min: i128| {
            let left = budget - others;
            (left >= min).then(|| Millis::from_wide(left))
        };
        let interval = inputs.commit_interval.wide();
        let latency = inputs.commit_latency.wide();
        let restart = inputs.restart.wide();

        // Relaxing one upper bound helps only if the other one allows the required timeout.
        let required = inputs.required();
        let broker_allows = required <= inputs.broker_max.wide();
        let visibility_allows = inputs.visibility_ceiling().is_none_or(|tolerated| required <= tolerated);

        Self {
            commit_interval: left_by(latency + restart, 1),
            commit_latency: left_by(interval + restart, 0),
            restart: left_by(interval + latency, 0),
            visibility: broker_allows.then(|| Millis::from_wide(required + inputs.sweep.wide())),
            sweep: inputs
                .visibility
                .map(|visibility| visibility.wide() - required)
                .filter(|sweep| broker_allows && *sweep >= 1)
                .map(|sweep| Millis::from_wide(sweep).min(KEY_LIMIT)),
            broker_max: (visibility_allows && required <= KEY_LIMIT.wide())
                .then(|| Millis::from_wide(required)),
            headroom: Headroom::at_most(inputs.ceiling(), inputs.floor())
                .filter(|headroom| *headroom >= Headroom::ONE),
        }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::analysis::txn_window::{
        testing::{any_inputs, example_inputs, inputs},
        window::{Verdict, Window},
    };

    /// Computes the critical commit interval with an alternative formula: subtracts headroom × (latency +
    /// restart) from the ceiling, then divides by the headroom. Returns `None` unless the result is positive.
    fn critical_interval_by_subtraction(inputs: &Inputs) -> Option<Millis> {
        let billionths = i128::from(inputs.headroom.billionths());
        let one = i128::from(Headroom::ONE.billionths());
        let reserved = billionths * (inputs.commit_latency.wide() + inputs.restart.wide());
        let left = inputs.ceiling() * one - reserved;
        let interval = left.div_euclid(billionths);
        (interval > 0).then(|| Millis::from_wide(interval))
    }

    #[test]
    fn computes_the_limit_of_each_example_input() {
        let inputs = example_inputs();
        let extremes = Extremes::of(&inputs);
        assert_eq!(extremes.commit_interval, Some(Millis::seconds(43)));
        assert_eq!(critical_interval_by_subtraction(&inputs), Some(Millis::seconds(43)));
        assert_eq!(extremes.commit_latency, Some(Millis::seconds(25)));
        assert_eq!(extremes.restart, Some(Millis::seconds(193)));
        assert_eq!(extremes.visibility, Some(Millis::seconds(454)));
        assert_eq!(extremes.sweep, Some(Millis::seconds(36)));
        assert_eq!(extremes.broker_max, Some(Millis::seconds(444)));
        assert_eq!(extremes.headroom.unwrap().format_truncated(3), "2.117");
    }

    #[test]
    fn critical_interval_has_the_expected_intermediate_values() {
        let inputs = example_inputs();
        assert_eq!(inputs.ceiling(), 470_000);
        let reserved = inputs.headroom.times(inputs.commit_latency.wide() + inputs.restart.wide());
        assert_eq!(reserved, 384_000);
        assert_eq!(inputs.ceiling() - reserved, 86_000);
        assert_eq!(inputs.headroom.divide(86_000), 43_000);
    }

    #[test]
    fn limit_is_none_if_no_value_of_the_input_fits() {
        let extremes = Extremes::of(&inputs(30, 12, 720, Some(480)));
        assert_eq!(extremes.commit_interval, None);
        assert_eq!(extremes.commit_latency, None);
        assert_eq!(extremes.restart, Some(Millis::seconds(193)));
        assert_eq!(extremes.visibility, None, "the broker's maximum is in the way");
        assert_eq!(extremes.broker_max, None, "the tolerance is in the way");
        assert_eq!(extremes.headroom, None);
    }

    #[test]
    fn a_longest_sweep_exists_only_if_it_is_positive_and_the_broker_accepts_the_timeout() {
        let longest_sweep =
            |restart, visibility| Extremes::of(&inputs(30, 12, restart, Some(visibility))).sweep;

        assert_eq!(longest_sweep(180, 445), Some(Millis::seconds(1)));
        assert_eq!(longest_sweep(180, 444), None, "the timeout uses the whole visibility limit");
        assert_eq!(longest_sweep(408, 3_600), Some(Millis::seconds(2_700)));
        assert_eq!(longest_sweep(409, 3_600), None, "the timeout exceeds the broker's maximum");
    }

    fn fits(inputs: &Inputs) -> bool {
        Window::of(inputs).verdict == Verdict::Fits
    }

    /// Asserts that `best` is a tight bound: the timeout fits at that input value, but not one `step` beyond
    /// it.
    fn assert_bound_is_tight(
        best: Option<Millis>,
        min: i64,
        step: i64,
        with: impl Fn(Millis) -> Inputs,
    ) -> Result<(), TestCaseError> {
        match best {
            Some(best) => {
                prop_assert!(fits(&with(best)), "{best:?} does not fit");
                let further = Millis::new(best.get() + step);
                prop_assert!(!fits(&with(further)), "{further:?} fits as well");
            }
            None => prop_assert!(!fits(&with(Millis::new(min))), "{min} would fit"),
        }
        Ok(())
    }

    proptest! {
        #[test]
        fn both_formulas_for_the_critical_interval_agree(inputs in any_inputs()) {
            prop_assert_eq!(Extremes::of(&inputs).commit_interval, critical_interval_by_subtraction(&inputs));
        }

        #[test]
        fn every_input_bound_is_tight(inputs in any_inputs()) {
            let best = Extremes::of(&inputs);
            assert_bound_is_tight(best.commit_interval, 1, 1, |commit_interval| Inputs { commit_interval, ..inputs })?;
            assert_bound_is_tight(best.commit_latency, 0, 1, |commit_latency| Inputs { commit_latency, ..inputs })?;
            assert_bound_is_tight(best.restart, 0, 1, |restart| Inputs { restart, ..inputs })?;
            let seen_within = |visibility| Inputs { visibility: Some(visibility), ..inputs };
            assert_bound_is_tight(best.visibility, i64::MAX, -1, seen_within)?;
            if inputs.visibility.is_some() && best.sweep != Some(KEY_LIMIT) {
                assert_bound_is_tight(best.sweep, 1, 1, |sweep| Inputs { sweep, ..inputs })?;
            }
            assert_bound_is_tight(best.broker_max, KEY_LIMIT.get(), -1, |broker_max| Inputs { broker_max, ..inputs })?;
        }

        #[test]
        fn the_largest_headroom_is_tight(inputs in any_inputs()) {
            let with = |billionths| Inputs { headroom: Headroom::from_billionths(billionths), ..inputs };
            match Extremes::of(&inputs).headroom {
                Some(best) => {
                    prop_assert!(fits(&with(best.billionths())));
                    prop_assert!(!fits(&with(best.billionths() + 1)),
                        "a billionth more still fits");
                }
                None => prop_assert!(!fits(&with(Headroom::ONE.billionths()))),
            }
        }

        #[test]
        fn recommendation_is_in_the_window_and_keeps_the_headroom(inputs in any_inputs()) {
            let window = Window::of(&inputs);
            match (window.verdict, window.recommended) {
                (Verdict::NoLegalValue, recommended) => prop_assert_eq!(recommended, None),
                (verdict, Some(value)) => {
                    prop_assert!(window.floor <= value && value <= window.ceiling && value <= KEY_LIMIT);
                    prop_assert_eq!(verdict == Verdict::Fits, value >= window.required);
                    prop_assert_eq!(verdict == Verdict::Fits, window.exceeds.is_none());
                }
                (_, None) => prop_assert!(false, "a legal window without a recommendation"),
            }
        }
    }
}
