//! Assesses a value of `transaction.timeout.ms`: whether it is in the window, how long it can block
//! consumers, and how often transactions would be aborted.

use schemars::JsonSchema;
use serde::Serialize;

use super::{
    headroom::Headroom,
    inputs::{Inputs, KEY_LIMIT},
    millis::Millis,
};

/// A reason why a timeout is outside the window.
#[derive(Debug, Clone, Copy, PartialEq, Eq, strum::EnumDiscriminants)]
#[strum_discriminants(name(FlawName), doc = "The kind of reason.")]
#[strum_discriminants(derive(Serialize, JsonSchema), serde(rename_all = "kebab-case"))]
#[non_exhaustive]
pub enum TimeoutProblem {
    /// Zero or below: `initTransactions()` cannot succeed (measured, 0.11.0.3 to 4.4.0).
    NotPositive,
    /// Above the maximum of an `INT` setting: the producer fails to start.
    BeyondKey,
    /// Above the broker's maximum: `initTransactions()` fails.
    AboveBrokerMax(Millis),
    /// Below the floor: the broker may abort work in progress.
    BelowFloor(Millis),
    /// The worst stall exceeds the visibility limit.
    StallTooLong(Millis),
}

impl TimeoutProblem {
    /// Returns a short label: "invalid" if the client or broker rejects the value, otherwise "too short" or
    /// "too long".
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::NotPositive | Self::BeyondKey | Self::AboveBrokerMax(_) => "invalid",
            Self::BelowFloor(_) => "too short",
            Self::StallTooLong(_) => "too long",
        }
    }
}

/// The consequences of using a particular `transaction.timeout.ms`.
///
/// A short timeout risks aborting slow transactions. A long one prolongs the stall, during which an abandoned
/// transaction blocks consumers. An assessment quantifies both for one set of inputs.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Assessment {
    /// The assessed timeout.
    pub timeout: Millis,
    /// The reasons why the timeout is outside the window. Empty if it is inside.
    pub flaws: Vec<TimeoutProblem>,
    /// The actual headroom: timeout ÷ floor, truncated to billionths. `None` unless the timeout is positive.
    pub headroom: Option<Headroom>,
    /// Whether the timeout is at least the requested headroom × floor.
    pub enough_headroom: bool,
    /// The longest time that consumers are blocked: timeout + sweep interval. Brokers 3.9.1 and 4.4.0 abort a
    /// transaction at most one sweep interval after it times out.
    pub stall_worst: Millis,
    /// The average time that consumers are blocked: timeout + sweep interval ÷ 2, because aborts are
    /// uniformly distributed over the sweep interval.
    pub stall_typical: Millis,
    /// The visibility limit minus the worst stall, or `None` if there is no limit.
    pub spare: Option<Millis>,
    /// The longest pause that a transaction survives: timeout − commit interval − commit latency. `None` if
    /// that is negative.
    pub survives: Option<Millis>,
    /// How far transactions overrun and how often they are aborted, if the timeout is below the floor.
    pub overrun: Option<Overrun>,
}

/// A transaction that lasts longer than its timeout.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Overrun {
    /// How far the slowest transaction exceeds its deadline: floor − timeout.
    pub by: Millis,
    /// The share of such transactions that the broker aborts, in thousandths: overrun ÷ sweep interval, at
    /// most 1000. The deadline itself is not enforced on commit (brokers 3.9.1 and 4.4.0).
    pub aborted: u16,
    /// Whether the commit interval and commit latency exceed the timeout even without a pause.
    pub without_pause: bool,
}

impl Assessment {
    /// Assesses a timeout against inputs that [`Inputs::validate`] accepts.
    #[must_use]
    pub fn of(timeout: Millis, inputs: &Inputs) -> Self {
        let value = timeout.wide();
        let floor = inputs.floor();
        let work_time = inputs.commit_interval.wide() + inputs.commit_latency.wide();
        let stall = value + inputs.sweep.wide();

        Self {
            timeout,
            flaws: find_problems(timeout, inputs),
            headroom: if value > 0 { Headroom::at_most(value, floor) } else { None },
            enough_headroom: value >= inputs.required(),
            stall_worst: Millis::from_wide(stall),
            stall_typical: Millis::from_wide(value + inputs.sweep.wide() / 2),
            spare: inputs.visibility.map(|visibility| Millis::from_wide(visibility.wide() - stall)),
            survives: (value >= work_time).then(|| Millis::from_wide(value - work_time)),
            overrun: (value > 0 && floor > value).then(|| Overrun {
                by: Millis::from_wide(floor - value),
                aborted: abort_rate_per_mille(floor - value, inputs.sweep.wide()),
                without_pause: work_time > value,
            }),
        }
    }

    /// Whether the timeout is inside the window.
    #[must_use]
    pub fn is_in_window(&self) -> bool {
        self.flaws.is_empty()
    }

    /// Whether the timeout is inside the window and has the requested headroom.
    #[must_use]
    pub fn passes(&self) -> bool {
        self.is_in_window() && self.enough_headroom
    }
}

fn find_problems(timeout: Millis, inputs: &Inputs) -> Vec<TimeoutProblem> {
    if timeout <= Millis::ZERO {
        return vec![TimeoutProblem::NotPositive];
    }
    if timeout > KEY_LIMIT {
        return vec![TimeoutProblem::BeyondKey];
    }

    let value = timeout.wide();
    let above = |bound: i128| (value > bound).then(|| Millis::from_wide(value - bound));
    let below_floor = (value < inputs.floor()).then(|| Millis::from_wide(inputs.floor() - value));
    [
        above(inputs.broker_max.wide()).map(TimeoutProblem::AboveBrokerMax),
        below_floor.map(TimeoutProblem::BelowFloor),
        inputs.visibility_ceiling().and_then(above).map(TimeoutProblem::StallTooLong),
    ]
    .into_iter()
    .flatten()
    .collect()
}

/// Returns the share of overrunning transactions that are aborted: overrun ÷ sweep in thousandths, rounded to
/// the nearest and at most 1000.
fn abort_rate_per_mille(overrun: i128, sweep: i128) -> u16 {
    let thousandths = (overrun * 2_000 + sweep).div_euclid(2 * sweep.max(1));
    u16::try_from(thousandths.min(1_000)).unwrap_or(1_000)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::analysis::txn_window::{
        testing::{any_inputs, example_inputs},
        window::{Verdict, Window},
    };

    fn assess(millis: i64) -> Assessment {
        Assessment::of(Millis::new(millis), &example_inputs())
    }

    #[test]
    fn the_recommended_value_passes() {
        let assessment = assess(450_000);
        assert!(assessment.passes());
        assert_eq!(assessment.stall_worst, Millis::seconds(460));
        assert_eq!(assessment.stall_typical, Millis::seconds(455));
        assert_eq!(assessment.spare, Some(Millis::seconds(20)));
        assert_eq!(assessment.survives, Some(Millis::seconds(408)));
        assert_eq!(assessment.headroom.unwrap().format_truncated(3), "2.027");
        assert_eq!(assessment.overrun, None);
    }

    #[test]
    fn twice_the_commit_interval_can_be_below_the_floor() {
        let assessment = assess(60_000);
        assert_eq!(assessment.flaws, [TimeoutProblem::BelowFloor(Millis::seconds(162))]);
        assert_eq!(assessment.survives, Some(Millis::seconds(18)));
        let overrun = Overrun { by: Millis::seconds(162), aborted: 1_000, without_pause: false };
        assert_eq!(assessment.overrun, Some(overrun));
        assert!(assess(41_999).overrun.unwrap().without_pause);
        assert_eq!(assess(41_999).survives, None);
    }

    #[test]
    fn abort_rate_grows_with_the_overrun() {
        assert_eq!(assess(220_500).overrun.unwrap().aborted, 150);
        assert_eq!(assess(221_999).overrun.unwrap().aborted, 0);
        assert_eq!(assess(212_000).overrun.unwrap().aborted, 1_000);
        assert_eq!(assess(222_000).overrun, None);
    }

    #[test]
    fn valid_timeout_without_enough_headroom_fails() {
        let assessment = assess(443_999);
        assert!(assessment.is_in_window() && !assessment.passes());
        assert!(assess(444_000).passes());
        assert!(assess(470_000).passes());
        assert_eq!(assess(470_001).flaws, [TimeoutProblem::StallTooLong(Millis::new(1))]);
    }

    #[test]
    fn reports_timeouts_that_the_broker_or_client_rejects() {
        let problems = assess(1_524_000).flaws;
        assert_eq!(
            problems,
            [
                TimeoutProblem::AboveBrokerMax(Millis::new(624_000)),
                TimeoutProblem::StallTooLong(Millis::new(1_054_000))
            ]
        );
        assert_eq!(assess(0).flaws, [TimeoutProblem::NotPositive]);
        assert_eq!(assess(-1).flaws, [TimeoutProblem::NotPositive]);
        assert_eq!(assess(2_147_483_648).flaws, [TimeoutProblem::BeyondKey]);
    }

    #[test]
    fn only_a_positive_timeout_has_a_headroom() {
        assert_eq!(assess(222_000).headroom, Some(Headroom::ONE));
        assert_eq!(assess(0).headroom, None);
        assert_eq!(assess(-1).headroom, None);
    }

    proptest! {
        #[test]
        fn assessment_agrees_with_the_window(inputs in any_inputs(), timeout in 1_i64..=KEY_LIMIT.get()) {
            let window = Window::of(&inputs);
            let assessment = Assessment::of(Millis::new(timeout), &inputs);
            let inside = window.floor.get() <= timeout && timeout <= window.ceiling.get();
            prop_assert_eq!(assessment.is_in_window(), inside);
            if assessment.passes() {
                prop_assert_eq!(window.verdict, Verdict::Fits);
            }
            if let Some(recommended) = window.recommended {
                let recommended = Assessment::of(recommended, &inputs);
                prop_assert!(recommended.is_in_window());
                prop_assert_eq!(recommended.passes(), window.verdict == Verdict::Fits);
            }
        }
    }
}
