//! Compares the time between two polls with `max.poll.interval.ms`, after which a consumer leaves its group.

use super::{
    inputs::{Inputs, KEY_LIMIT},
    millis::Millis,
    window::round_up_timeout,
};

/// The worst-case time between a consumer's polls, and the limit on that time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct PollGap {
    /// The consumer's `max.poll.interval.ms`.
    pub allowed: Millis,
    /// The longest time between two polls: commit interval + commit latency.
    pub taken: Millis,
    /// The recommended `max.poll.interval.ms`: headroom × `taken`, rounded up and capped at the setting's
    /// maximum.
    pub recommended: Millis,
}

impl PollGap {
    /// Computes the time between polls, for a consumer whose `max.poll.interval.ms` is `allowed`.
    #[must_use]
    pub fn of(allowed: Millis, inputs: &Inputs) -> Self {
        let taken = inputs.commit_interval.wide() + inputs.commit_latency.wide();
        let recommended = Millis::from_wide(round_up_timeout(inputs.headroom.times(taken))).min(KEY_LIMIT);
        Self { allowed, taken: Millis::from_wide(taken), recommended }
    }

    /// Whether the consumer stays in its group.
    #[must_use]
    pub fn is_within_limit(&self) -> bool {
        self.taken <= self.allowed
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::txn_window::testing::inputs;

    #[test]
    fn slow_loop_needs_a_longer_poll_interval() {
        let gap =
            |commit_interval| PollGap::of(Millis::seconds(300), &inputs(commit_interval, 12, 180, None));
        assert!(gap(288).is_within_limit(), "equal is allowed");
        assert!(!gap(289).is_within_limit());
        assert_eq!((gap(600).taken, gap(600).recommended), (Millis::seconds(612), Millis::seconds(1_230)));
        assert_eq!(gap(3_000_000).recommended, KEY_LIMIT);
    }
}
