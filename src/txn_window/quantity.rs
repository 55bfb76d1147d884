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

    /// Parses and validates a value for `input`. Also returns a warning if seconds were probably intended.
    pub fn read(input: InputName, text: &str) -> Result<(Self, Option<String>), String> {
        Self::read_as(input, input.name(), text)
    }

    /// Like [`Self::read`], for an input that the user gave under this `name`.
    pub(crate) fn read_as(
        input: InputName,
        name: &str,
        text: &str,
    ) -> Result<(Self, Option<String>), String> {
        if input == InputName::Headroom {
            let factor = parse_headroom(text).map_err(|error| error.to_string())?;
            return Ok((Self::Factor(factor), None));
        }

        let parsed = parse_duration(text).map_err(|error| error.to_string())?;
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
            millis => Ok((Self::Time(millis), parsed.missing_unit_warning(name))),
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
        assert_eq!(read(InputName::Restart, "2m"), Ok((Quantity::Time(Millis::seconds(120)), None)));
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
        assert!(read(InputName::Restart, "30").unwrap().1.is_some(), "30 ms is doubted");
    }
}
