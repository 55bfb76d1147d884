//! Derives the verdict and the recommended timeout from the floor, the ceiling and the required timeout of `Inputs`.

use schemars::JsonSchema;
use serde::Serialize;

use super::{
    headroom::Headroom,
    inputs::{Inputs, KEY_LIMIT},
    millis::Millis,
};

/// The bound that determines the ceiling.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum Bound {
    /// The visibility limit minus the sweep interval (also if both bounds are equal).
    Visibility,
    /// The broker's `transaction.max.timeout.ms`.
    BrokerMax,
}

/// Whether a suitable `transaction.timeout.ms` exists.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
pub enum Verdict {
    /// A timeout with the requested headroom fits: floor × headroom ≤ ceiling.
    Fits,
    /// A timeout fits, but without the requested headroom: floor ≤ ceiling < floor × headroom.
    HeadroomLost,
    /// No timeout fits: floor > ceiling.
    NoLegalValue,
}

impl Verdict {
    /// Returns the verdict as a phrase for messages. It avoids the word "illegal", which is reserved for
    /// values that the client or broker rejects.
    #[must_use]
    pub const fn description(self) -> &'static str {
        match self {
            Self::Fits => "fits",
            Self::HeadroomLost => "too little headroom",
            Self::NoLegalValue => "no valid timeout",
        }
    }
}

/// How far a timeout exceeds each upper bound. A field is `None` if its bound is not exceeded.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[non_exhaustive]
pub struct Excess {
    /// How far the worst stall exceeds the visibility limit.
    pub visibility: Option<Millis>,
    /// How far the timeout exceeds the broker's maximum.
    pub broker_max: Option<Millis>,
}

impl Excess {
    /// Computes how far `timeout` exceeds the upper bounds of `inputs`.
    #[must_use]
    pub fn of(timeout: i128, inputs: &Inputs) -> Self {
        let over = |bound: i128| (timeout > bound).then(|| Millis::from_wide(timeout - bound));
        Self {
            visibility: inputs.visibility_ceiling().and_then(over),
            broker_max: over(inputs.broker_max.wide()),
        }
    }

    /// Whether neither bound is exceeded.
    #[must_use]
    pub fn is_none(&self) -> bool {
        self.visibility.is_none() && self.broker_max.is_none()
    }
}

/// Each input's share of the floor, rounded to the nearest thousandth.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Shares {
    /// The commit interval's share, in thousandths.
    pub commit_interval: u16,
    /// The commit latency's share, in thousandths.
    pub commit_latency: u16,
    /// The restart time's share, in thousandths.
    pub restart: u16,
}

/// The range of suitable values for `transaction.timeout.ms`.
///
/// Below the floor, the broker may abort a transaction that is still in progress. Above the ceiling, the
/// broker rejects the timeout or consumers may be blocked beyond the visibility limit. The window is empty if
/// the floor exceeds the ceiling. Otherwise the recommended value is always between the two.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Window {
    /// The worst-case transaction duration: commit interval + commit latency + restart.
    pub floor: Millis,
    /// The longest acceptable timeout: min(visibility limit − sweep interval, broker maximum). It is zero or
    /// negative if the visibility limit does not exceed the sweep interval.
    pub ceiling: Millis,
    /// The bound that determines the ceiling.
    pub ceiling_from: Bound,
    /// The required timeout: headroom × floor, rounded up. It may exceed the maximum of an `INT` setting.
    pub required: Millis,
    /// The recommended timeout, or `None` if no value fits. For [`Verdict::HeadroomLost`] it is the ceiling,
    /// which gives the most headroom possible.
    pub recommended: Option<Millis>,
    /// How far `required` exceeds each upper bound.
    pub exceeds: Excess,
    /// Each input's share of the floor.
    pub shares: Shares,
    /// Whether a suitable timeout exists.
    pub verdict: Verdict,
    /// The largest possible headroom: ceiling ÷ floor, truncated to billionths. `None` if the ceiling is
    /// negative.
    pub largest_headroom: Option<Headroom>,
}

impl Window {
    /// Computes the window. The result is meaningless unless [`Inputs::validate`] accepts the inputs.
    #[must_use]
    pub fn of(inputs: &Inputs) -> Self {
        let floor = inputs.floor();
        let ceiling = inputs.ceiling();
        let required = inputs.required();
        let visibility_binds =
            inputs.visibility_ceiling().is_some_and(|tolerated| tolerated <= inputs.broker_max.wide());

        let verdict = if required <= ceiling {
            Verdict::Fits
        } else if floor <= ceiling {
            Verdict::HeadroomLost
        } else {
            Verdict::NoLegalValue
        };
        let recommended = match verdict {
            Verdict::Fits => Some(round_up_timeout(required).min(ceiling)),
            Verdict::HeadroomLost => Some(ceiling),
            Verdict::NoLegalValue => None,
        };

        Self {
            floor: Millis::from_wide(floor),
            ceiling: Millis::from_wide(ceiling),
            ceiling_from: if visibility_binds { Bound::Visibility } else { Bound::BrokerMax },
            required: Millis::from_wide(required),
            recommended: recommended.map(Millis::from_wide),
            exceeds: Excess::of(required, inputs),
            shares: Shares {
                commit_interval: share_per_mille(inputs.commit_interval, floor),
                commit_latency: share_per_mille(inputs.commit_latency, floor),
                restart: share_per_mille(inputs.restart, floor),
            },
            verdict,
            largest_headroom: if ceiling < 0 { None } else { Headroom::at_most(ceiling, floor) },
        }
    }

    /// Whether the required timeout exceeds the maximum of an `INT` setting, regardless of the broker's
    /// limit.
    #[must_use]
    pub fn exceeds_key_limit(&self) -> bool {
        self.required > KEY_LIMIT
    }
}

/// Rounds up to a multiple of 30 s, or to a whole second for values below one minute.
pub(crate) fn round_up_timeout(millis: i128) -> i128 {
    let step = if millis < 60_000 { 1_000 } else { 30_000 };
    -(-millis).div_euclid(step) * step
}

fn share_per_mille(part: Millis, whole: i128) -> u16 {
    if whole <= 0 {
        return 0;
    }
    u16::try_from((part.wide() * 2_000 + whole).div_euclid(2 * whole)).unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::txn_window::testing::{example_inputs, inputs};

    #[test]
    fn example_window_is_exact_to_the_millisecond() {
        let window = Window::of(&example_inputs());
        assert_eq!(window.floor, Millis::seconds(222));
        assert_eq!(window.ceiling, Millis::seconds(470));
        assert_eq!(window.ceiling_from, Bound::Visibility);
        assert_eq!(window.required, Millis::seconds(444));
        assert_eq!(window.recommended, Some(Millis::new(450_000)));
        assert_eq!(window.verdict, Verdict::Fits);
        assert!(window.exceeds.is_none());
        assert_eq!(window.shares, Shares { commit_interval: 135, commit_latency: 54, restart: 811 });
        assert_eq!(window.largest_headroom.unwrap().format_truncated(3), "2.117");
    }

    #[test]
    fn six_minute_restart_leaves_too_little_headroom() {
        let window = Window::of(&inputs(30, 12, 360, Some(480)));
        assert_eq!(window.floor, Millis::seconds(402));
        assert_eq!(window.required, Millis::seconds(804));
        assert_eq!(window.verdict, Verdict::HeadroomLost);
        assert_eq!(window.exceeds.visibility, Some(Millis::seconds(334)));
        assert_eq!(window.exceeds.broker_max, None);
        assert_eq!(900_000 - window.required.get(), 96_000);
        assert_eq!(window.recommended, Some(Millis::seconds(470)));
    }

    #[test]
    fn no_timeout_fits_a_twelve_minute_restart() {
        let window = Window::of(&inputs(30, 12, 720, Some(480)));
        assert_eq!(window.floor, Millis::seconds(762));
        assert_eq!(window.required, Millis::new(1_524_000));
        assert_eq!(window.verdict, Verdict::NoLegalValue);
        assert_eq!(window.exceeds.broker_max, Some(Millis::new(624_000)));
        assert_eq!(window.exceeds.visibility, Some(Millis::new(1_054_000)));
        assert_eq!(window.recommended, None);
    }

    #[test]
    fn ceiling_is_the_broker_maximum_without_a_visibility_limit() {
        let window = Window::of(&inputs(30, 12, 180, None));
        assert_eq!(window.ceiling, Millis::seconds(900));
        assert_eq!(window.ceiling_from, Bound::BrokerMax);
        assert_eq!(window.exceeds.visibility, None);
    }

    #[test]
    fn recommendation_is_rounded_up_and_capped_at_the_ceiling() {
        let recommended = |tc: i64, visibility: Option<i64>| {
            let inputs = Inputs {
                commit_interval: Millis::new(tc),
                commit_latency: Millis::ZERO,
                restart: Millis::ZERO,
                visibility: visibility.map(Millis::new),
                ..example_inputs()
            };
            Window::of(&inputs).recommended.unwrap().get()
        };
        assert_eq!(recommended(225_000, None), 450_000, "a round figure already");
        assert_eq!(recommended(225_001, None), 480_000);
        assert_eq!(recommended(10_001, None), 21_000);
        assert_eq!(recommended(29_501, None), 60_000);
        assert_eq!(recommended(30_000, None), 60_000);
        assert_eq!(recommended(30_001, None), 90_000);
        assert_eq!(
            recommended(222_000, Some(455_000)),
            445_000,
            "the ceiling, where the round figure passes it"
        );
        assert_eq!(recommended(1, None), 1_000);
    }

    #[test]
    fn verdict_boundaries_are_exact_to_the_millisecond() {
        let at = |visibility| {
            Window::of(&Inputs { visibility: Some(Millis::new(visibility)), ..example_inputs() }).verdict
        };
        assert_eq!(at(454_000), Verdict::Fits);
        assert_eq!(at(453_999), Verdict::HeadroomLost);
        assert_eq!(at(232_000), Verdict::HeadroomLost);
        assert_eq!(at(231_999), Verdict::NoLegalValue);
        assert_eq!(at(5_000), Verdict::NoLegalValue, "not even above the sweep");
    }

    #[test]
    fn a_negative_ceiling_has_no_largest_headroom() {
        let largest = |visibility| Window::of(&inputs(30, 12, 180, Some(visibility))).largest_headroom;

        assert_eq!(largest(232), Some(Headroom::ONE));
        assert_eq!(largest(10), Some(Headroom::from_billionths(0)));
        assert_eq!(largest(9), None);
    }

    /// A row of `--vary` is not validated, so its floor can be zero.
    #[test]
    fn every_share_of_a_floor_of_zero_is_zero() {
        let window = Window::of(&inputs(0, 0, 0, None));

        assert_eq!(window.shares, Shares { commit_interval: 0, commit_latency: 0, restart: 0 });
    }
}
