//! The inputs of a window, their validation, and the formulas for the floor, the ceiling and the required timeout.

use schemars::JsonSchema;
use serde::Serialize;
use strum::EnumMessage as _;

use super::{
    headroom::Headroom,
    millis::{Millis, ParsedDuration},
};

/// The maximum value of an `INT` setting in milliseconds (24.8 days). This limits `transaction.timeout.ms`,
/// `transaction.max.timeout.ms` and the sweep interval.
pub const KEY_LIMIT: Millis = Millis::new(i32::MAX as i64);

/// The broker setting that limits the transaction timeout of every producer.
pub const BROKER_MAX_KEY: &str = "transaction.max.timeout.ms";

/// The broker setting for the sweep interval: how often the broker checks for timed-out transactions.
pub const SWEEP_KEY: &str = "transaction.abort.timed.out.transaction.cleanup.interval.ms";

/// The broker's default `transaction.max.timeout.ms` in every release (0.11.0.0 to 4.4.0).
pub const DEFAULT_BROKER_MAX: Millis = Millis::seconds(900);

/// The broker's default `transaction.abort.timed.out.transaction.cleanup.interval.ms` since 2.5.0.
pub const DEFAULT_SWEEP: Millis = Millis::seconds(10);

/// The producer's default `transaction.timeout.ms` in every release (0.11.0.0 to 4.4.0).
pub const DEFAULT_TIMEOUT: Millis = Millis::seconds(60);

/// An input, in prompt order. Its name is the flag without dashes, and the key in `ackward.toml`.
#[derive(
    Debug,
    Clone,
    Copy,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    JsonSchema,
    strum::Display,
    strum::IntoStaticStr,
    strum::EnumMessage,
    strum::VariantArray,
)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum InputName {
    /// The time between commits.
    #[strum(
        message = "commit interval",
        detailed_message = "time between commits: how long a transaction normally stays open"
    )]
    CommitInterval,
    /// The slowest commit.
    #[strum(message = "commit latency", detailed_message = "slowest commit call (p99.9)")]
    CommitLatency,
    /// The longest pause or restart that an open transaction has to outlast.
    #[strum(
        message = "restart",
        detailed_message = "longest pause of a running client, or longest time until a replacement process runs"
    )]
    Restart,
    /// The longest acceptable delay before consumers see a committed record.
    #[strum(
        message = "visibility limit",
        detailed_message = "longest acceptable delay before consumers see a committed record"
    )]
    Visibility,
    /// How often the broker looks for timed-out transactions.
    #[strum(message = "sweep", detailed_message = "how often the broker checks for timed-out transactions")]
    Sweep,
    /// The broker's `transaction.max.timeout.ms`.
    #[strum(message = "broker's maximum", detailed_message = "the broker's transaction.max.timeout.ms")]
    BrokerMax,
    /// The safety factor applied to the floor.
    #[strum(message = "headroom", detailed_message = "safety factor applied to the worst case")]
    Headroom,
    /// A value of `transaction.timeout.ms` to check.
    #[strum(message = "timeout", detailed_message = "the current transaction.timeout.ms, to be checked")]
    Timeout,
    /// `max.poll.interval.ms` of the consumer in the same loop.
    #[strum(message = "poll interval", detailed_message = "max.poll.interval.ms of the loop's consumer")]
    MaxPollInterval,
}

impl InputName {
    /// The required inputs, whose sum is the floor of the window.
    pub const FLOOR: [Self; 3] = [Self::CommitInterval, Self::CommitLatency, Self::Restart];

    /// Fails if a number without a unit may mean seconds. Users copy the other inputs from settings in milliseconds, so
    /// only a smaller number is doubtful for them.
    pub(crate) fn require_unit(self, duration: ParsedDuration) -> Result<ParsedDuration, String> {
        let is_measured = Self::FLOOR.contains(&self) || self == Self::Visibility;
        let largest = if is_measured { 9_999 } else { 999 };

        let number = duration.millis.get();
        if duration.bare && (1..=largest).contains(&number) {
            return Err(format!("add a unit: {number}s or {number}ms"));
        }
        Ok(duration)
    }

    /// Whether `value` lets fewer timeouts pass than `other`, as a value of this input.
    pub(crate) fn is_stricter(self, value: Millis, other: Millis) -> bool {
        match self {
            Self::CommitInterval | Self::CommitLatency | Self::Restart | Self::Sweep => value > other,
            Self::Visibility | Self::BrokerMax | Self::MaxPollInterval => value < other,
            Self::Headroom | Self::Timeout => false,
        }
    }

    /// Returns the name of the input's flag, without the leading dashes.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.into()
    }

    /// Returns a noun phrase for use in messages, such as "commit interval".
    #[must_use]
    pub fn description(self) -> &'static str {
        self.get_message().unwrap_or_default()
    }

    /// Returns a one-line explanation of the input, for prompts and forms.
    #[must_use]
    pub fn help_text(self) -> &'static str {
        self.get_detailed_message().unwrap_or_default()
    }
}

/// The values from which the window is computed.
///
/// The commit interval, commit latency and restart time add up to the floor. The visibility limit, sweep
/// interval and broker maximum determine the ceiling. The fields are public and unchecked, so call `validate`
/// before computing with them.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Inputs {
    /// The time from one commit to the next.
    pub commit_interval: Millis,
    /// The duration of the slowest commit.
    pub commit_latency: Millis,
    /// The longest pause or restart that an open transaction must survive.
    pub restart: Millis,
    /// The longest acceptable delay before consumers see a committed record. If `None`, only the broker's
    /// maximum limits the timeout.
    pub visibility: Option<Millis>,
    /// How often the broker looks for timed-out transactions.
    pub sweep: Millis,
    /// The broker's `transaction.max.timeout.ms`.
    pub broker_max: Millis,
    /// The requested safety factor between the floor and the timeout.
    pub headroom: Headroom,
}

impl Inputs {
    /// Rejects negative durations, values that a broker would not accept, and a zero visibility limit or
    /// floor.
    pub fn validate(&self) -> Result<(), InputError> {
        let durations = [
            (InputName::CommitInterval, Some(self.commit_interval)),
            (InputName::CommitLatency, Some(self.commit_latency)),
            (InputName::Restart, Some(self.restart)),
            (InputName::Visibility, self.visibility),
        ];
        for (name, duration) in durations {
            if let Some(duration) = duration.filter(|duration| *duration < Millis::ZERO) {
                return Err(InputError::Negative(name, duration));
            }
        }

        for (name, value) in [(InputName::Sweep, self.sweep), (InputName::BrokerMax, self.broker_max)] {
            if value < Millis::new(1) || value > KEY_LIMIT {
                return Err(InputError::NotABrokerValue(name, value));
            }
        }

        if self.visibility == Some(Millis::ZERO) {
            return Err(InputError::ZeroVisibility);
        }
        if self.floor() == 0 {
            return Err(InputError::NothingToOutlast);
        }
        Ok(())
    }

    /// Returns the worst-case transaction duration: commit interval + commit latency + restart.
    #[must_use]
    pub fn floor(&self) -> i128 {
        self.commit_interval.wide() + self.commit_latency.wide() + self.restart.wide()
    }

    /// Returns the longest timeout that meets the visibility limit, which is that limit minus the sweep
    /// interval.
    #[must_use]
    pub fn visibility_ceiling(&self) -> Option<i128> {
        self.visibility.map(|visibility| visibility.wide() - self.sweep.wide())
    }

    /// Returns the longest acceptable timeout: min(visibility limit − sweep interval, broker maximum).
    #[must_use]
    pub fn ceiling(&self) -> i128 {
        let broker_max = self.broker_max.wide();
        self.visibility_ceiling().map_or(broker_max, |tolerated| tolerated.min(broker_max))
    }

    /// Returns the required timeout: headroom × floor, rounded up to a whole millisecond.
    #[must_use]
    pub fn required(&self) -> i128 {
        self.headroom.times(self.floor())
    }
}

/// An invalid input. The message is worded to follow the input's name.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum InputError {
    /// A duration is negative.
    #[error("is {1}: a duration cannot be negative")]
    Negative(InputName, Millis),
    /// The sweep interval or broker maximum is outside the range that a broker accepts, 1 to `i32::MAX`.
    #[error("is {} ms: a broker accepts 1 to {} for {}", .1.get(), KEY_LIMIT.get(), broker_key(*.0))]
    NotABrokerValue(InputName, Millis),
    /// The visibility limit is zero, which no transaction can meet.
    #[error("is 0 s, but transactional records are never visible immediately; omit it if there is no limit")]
    ZeroVisibility,
    /// Commit interval, latency and restart are all zero.
    #[error(
        "the commit interval, the commit latency and the pause or restart are all 0 s: at least one must be positive"
    )]
    NothingToOutlast,
}

impl InputError {
    /// Returns the invalid input, if the error concerns a single one.
    #[must_use]
    pub const fn input(self) -> Option<InputName> {
        match self {
            Self::Negative(name, _) | Self::NotABrokerValue(name, _) => Some(name),
            Self::ZeroVisibility => Some(InputName::Visibility),
            Self::NothingToOutlast => None,
        }
    }
}

const fn broker_key(name: InputName) -> &'static str {
    match name {
        InputName::Sweep => SWEEP_KEY,
        _ => BROKER_MAX_KEY,
    }
}
