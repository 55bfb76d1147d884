//! Parses and formats the value of an input, which is a duration or a factor.

use std::fmt;

use super::{
    headroom::{Headroom, parse_headroom},
    inputs::{InputName, KEY_LIMIT},
    millis::{Millis, parse_duration},
};

/// The value of an input: a duration or a headroom factor.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Quantity {
    /// A duration.
    Time(Millis),
    /// A headroom factor.
    Factor(Headroom),
}

impl Quantity {
    /// Creates a value for `input`. `raw` is in billionths for the headroom, and in milliseconds otherwise.
    #[must_use]
    pub const fn of(input: InputName, raw: i64) -> Self {
        match input {
            InputName::Headroom => Self::Factor(Headroom::from_billionths(raw)),
            _ => Self::Time(Millis::new(raw)),
        }
    }

    /// Parses and validates a value for `input`. A number without a unit is an error if it may mean seconds.
    pub fn read(input: InputName, text: &str) -> Result<Self, String> {
        if input == InputName::Headroom {
            let factor = parse_headroom(text).map_err(|error| error.to_string())?;
            return Ok(Self::Factor(factor));
        }

        let parsed = parse_duration(text).map_err(|error| error.to_string())?;
        input.require_unit(parsed)?;
        let is_broker_setting = matches!(input, InputName::Sweep | InputName::BrokerMax);
        match parsed.millis {
            millis if millis < Millis::ZERO && input != InputName::Timeout => {
                Err("a duration cannot be negative".to_owned())
            }
            Millis::ZERO if is_broker_setting || input == InputName::Visibility => {
                Err("must be above 0".to_owned())
            }
            millis if is_broker_setting && millis > KEY_LIMIT => {
                Err(format!("brokers accept at most {}", KEY_LIMIT.get()))
            }
            millis => Ok(Self::Time(millis)),
        }
    }

    /// Returns a duration in milliseconds, or a factor in billionths.
    #[must_use]
    pub const fn raw(self) -> i64 {
        match self {
            Self::Time(millis) => millis.get(),
            Self::Factor(factor) => factor.billionths(),
        }
    }

    /// Formats the value as a command-line argument.
    #[must_use]
    pub fn as_flag(self) -> String {
        match self {
            Self::Time(millis) => millis.as_flag(),
            Self::Factor(factor) => factor.to_string(),
        }
    }

    /// Formats the value so that durations (`450 s`) and factors (`×2.117117`) are distinguishable. Factors
    /// are truncated to `places` decimals.
    #[must_use]
    pub fn format_with_unit(self, places: usize) -> String {
        match self {
            Self::Time(millis) => millis.to_string(),
            Self::Factor(factor) => format!("×{}", factor.format_truncated(places)),
        }
    }
}

impl fmt::Display for Quantity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Time(millis) => millis.fmt(f),
            Self::Factor(factor) => factor.fmt(f),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_are_validated_for_their_input() {
        let read = Quantity::read;
        assert_eq!(read(InputName::Restart, "2m"), Ok(Quantity::Time(Millis::seconds(120))));
        for (input, text) in [
            (InputName::Restart, ""),
            (InputName::Restart, "-1s"),
            (InputName::Sweep, "0"),
            (InputName::Visibility, "0"),
            (InputName::BrokerMax, "2147483648"),
            (InputName::Headroom, "0.5"),
        ] {
            assert!(read(input, text).is_err(), "{input} {text}");
        }
        assert!(read(InputName::Restart, "0").is_ok());
        assert!(read(InputName::Timeout, "-1s").is_ok(), "to be judged");
    }

    #[test]
    fn a_number_that_may_mean_seconds_needs_a_unit() {
        for (input, largest) in [
            (InputName::CommitInterval, 9_999),
            (InputName::CommitLatency, 9_999),
            (InputName::Restart, 9_999),
            (InputName::Visibility, 9_999),
            (InputName::Sweep, 999),
            (InputName::BrokerMax, 999),
            (InputName::Timeout, 999),
            (InputName::MaxPollInterval, 999),
        ] {
            let texts = ["1".into(), largest.to_string(), format!("{largest}ms"), (largest + 1).to_string()];
            assert_eq!(
                texts.map(|text| Quantity::read(input, &text).is_ok()),
                [false, false, true, true],
                "{input}"
            );
        }
    }
}
