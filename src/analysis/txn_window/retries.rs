//! The shortest time for which a producer's retries last while a broker answers with a retriable error.
//!
//! `fixtures/window/retries.tsv` has the measurements.

use super::millis::Millis;
use crate::base::version::{Family, Version};

/// The number of attempts after which the waits are constant, or repeat.
const CYCLE: i64 = 32;

/// The waits of a producer between its attempts.
pub(crate) struct Backoff {
    pub(crate) release: Version,
    /// `retry.backoff.ms`.
    pub(crate) first: Millis,
    /// `retry.backoff.max.ms`. A release without that key always waits for the same time.
    pub(crate) longest: Option<Millis>,
}

impl Backoff {
    pub(crate) fn shortest_duration_of(&self, retries: i64) -> Millis {
        let sum = |attempts: i64| (0..attempts).map(|attempt| self.shortest_wait(attempt)).sum::<i128>();

        let total = if self.overflows() {
            i128::from(retries / CYCLE) * sum(CYCLE) + sum(retries % CYCLE)
        } else {
            sum(retries.min(CYCLE)) + i128::from((retries - CYCLE).max(0)) * self.shortest_wait(CYCLE)
        };
        Millis::from_wide(total)
    }

    /// Whether the client doubles its wait in a 32-bit integer. It then skips some waits, and starts again at the first.
    fn overflows(&self) -> bool {
        self.release.family() == Family::Librdkafka
            && self.longest.is_some()
            && self.release.numbers() < [2, 17, 0, 0]
    }

    /// Returns the wait in milliseconds. Even without one, an attempt takes a round trip.
    fn shortest_wait(&self, attempt: i64) -> i128 {
        let Some(longest) = self.longest else { return self.first.wide().max(1) };
        let doubled = self.first.wide() << attempt;
        if self.overflows() && doubled > i128::from(i32::MAX) {
            return 1;
        }

        // The jitter shortens a wait by up to a fifth.
        (doubled.min(longest.wide()) * 4 / 5).max(1)
    }
}
