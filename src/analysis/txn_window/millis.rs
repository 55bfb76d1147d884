//! Parses and formats durations such as `30s`, `7m30s` and `450000`.

use std::fmt;

use schemars::JsonSchema;
use serde::Serialize;

use super::decimal::{Decimal, DecimalError};

use crate::kafka::{KeyId, family::Trait};

/// The longest accepted duration, 100 years. This keeps all computed values well within an `i64`.
const MAX_MILLIS: i64 = 36_525 * DAY;

const SECOND: i64 = 1_000;
const MINUTE: i64 = 60 * SECOND;
const HOUR: i64 = 60 * MINUTE;
const DAY: i64 = 24 * HOUR;

/// A duration in whole milliseconds. A checked value or a difference can be negative.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Serialize, JsonSchema)]
#[serde(transparent)]
#[schemars(inline)]
pub struct Millis(i64);

impl Millis {
    /// Formats a `key=value` assignment of this duration. Go durations get an explicit unit, because a bare
    /// number would be nanoseconds.
    pub(crate) fn format_assignment(self, key: &str) -> String {
        let is_duration = KeyId::named_in_any_family(key).any(|key| key.has_trait(Trait::Duration));
        format!("{key}={}{}", self.get(), if is_duration { "*time.Millisecond" } else { "" })
    }

    /// A duration of zero.
    pub const ZERO: Self = Self(0);

    /// Creates a duration from a number of milliseconds.
    #[must_use]
    pub const fn new(millis: i64) -> Self {
        Self(millis)
    }

    /// Creates a duration from a number of seconds.
    #[must_use]
    pub const fn seconds(seconds: i64) -> Self {
        Self(seconds * SECOND)
    }

    /// The number of milliseconds.
    #[must_use]
    pub const fn get(self) -> i64 {
        self.0
    }

    /// Returns the milliseconds as an `i128`, so that no sum or product of inputs overflows.
    #[must_use]
    pub fn wide(self) -> i128 {
        i128::from(self.0)
    }

    /// Converts from `i128` milliseconds, saturating at the limits of an `i64`.
    #[must_use]
    pub fn from_wide(millis: i128) -> Self {
        let limit = if millis < 0 { i64::MIN } else { i64::MAX };
        Self(i64::try_from(millis).unwrap_or(limit))
    }

    /// Returns the absolute value.
    #[must_use]
    pub const fn abs(self) -> Self {
        Self(self.0.saturating_abs())
    }

    /// Formats the duration as a command-line value: in seconds if exact (`30s`), otherwise in milliseconds
    /// (`1500ms`).
    #[must_use]
    pub fn as_flag(self) -> String {
        if self.0 % SECOND == 0 { format!("{}s", self.0 / SECOND) } else { format!("{}ms", self.0) }
    }

    /// Formats the duration in minutes, hours or days (`7.5 min`), if it is at least two such units and exact
    /// to one decimal place.
    #[must_use]
    pub fn in_larger_unit(self) -> Option<String> {
        [(DAY, "d"), (HOUR, "h"), (MINUTE, "min")]
            .into_iter()
            .filter(|(unit, _)| self.0 >= 2 * unit)
            .find(|(unit, _)| self.0 % (unit / 10) == 0)
            .map(|(unit, name)| match (self.0 / unit, self.0 % unit / (unit / 10)) {
                (whole, 0) => format!("{whole} {name}"),
                (whole, tenth) => format!("{whole}.{tenth} {name}"),
            })
    }
}

/// Formats a human-readable duration: `450 s`, `1,524 s`, `12.5 s`, `100 ms`.
impl fmt::Display for Millis {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let sign = if self.0 < 0 { "−" } else { "" };
        let whole = self.abs().0 / SECOND;
        let rest = self.abs().0 % SECOND;
        let text = match (whole, rest) {
            (0, 0) => "0 s".to_owned(),
            (0, rest) => format!("{sign}{rest} ms"),
            (whole, 0) => format!("{sign}{} s", group_thousands(whole)),
            (whole, rest) => {
                let decimals = format!("{rest:03}");
                format!("{sign}{}.{} s", group_thousands(whole), decimals.trim_end_matches('0'))
            }
        };
        f.pad(&text)
    }
}

/// Formats a number with thousands separators, as in `1,524,000`.
#[must_use]
pub fn group_thousands(number: i64) -> String {
    let digits = number.unsigned_abs().to_string();
    let mut out = String::with_capacity(digits.len() + digits.len() / 3 + 1);
    if number < 0 {
        out.push('−');
    }
    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            out.push(',');
        }
        out.push(digit);
    }
    out
}

/// A parsed duration, and whether its unit was specified.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct ParsedDuration {
    /// The duration.
    pub millis: Millis,
    /// Whether the number had no unit and was therefore read as milliseconds.
    pub bare: bool,
}

/// The warning about a series of measurements without a unit.
pub(super) const SERIES_WITHOUT_UNIT: &str =
    "the values have no unit and are read as milliseconds; specify it with --latency-unit";

/// An error from parsing a duration.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum DurationError {
    /// The string is empty or contains only whitespace.
    #[error("empty: use a duration such as 30s, 7m30s or 450000ms")]
    Empty,
    /// Not of the form `7m30s`.
    #[error("invalid duration: use 30s, 1.5s, 7m30s or 450000ms")]
    Malformed,
    /// A unit other than `ms`, `s`, `m`, `h`, `d`.
    #[error("unknown unit {0:?}: use ms, s, m, h or d")]
    UnknownUnit(String),
    /// The duration is not a whole number of milliseconds.
    #[error("not a whole number of milliseconds")]
    TooFine,
    /// The duration exceeds 100 years, or its number overflows.
    #[error("longer than 100 years")]
    TooLong,
}

/// Parses `30s`, `7m30s`, `1.5h`, `8 minutes`, or a bare number of milliseconds. A leading `-` negates the
/// duration.
pub fn parse_duration(text: &str) -> Result<ParsedDuration, DurationError> {
    let trimmed = text.trim();
    if trimmed.is_empty() {
        return Err(DurationError::Empty);
    }
    let (negative, mut rest) = match trimmed.strip_prefix('-') {
        Some(rest) => (true, rest),
        None => (false, trimmed),
    };

    // Add up the parts, such as `7m` and `30s`.
    let mut total: i128 = 0;
    let mut previous_unit = None;
    let mut bare = false;
    while !rest.is_empty() {
        let number_end = rest.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(rest.len());
        let (number, tail) = rest.split_at(number_end);
        let tail = tail.trim_start();
        let unit_end = tail.find(|c: char| c.is_ascii_digit() || c.is_whitespace()).unwrap_or(tail.len());
        let (unit, next) = tail.split_at(unit_end);

        let unit_millis = match unit {
            "ms" | "millisecond" | "milliseconds" => 1,
            "s" | "sec" | "secs" | "second" | "seconds" => SECOND,
            "m" | "min" | "mins" | "minute" | "minutes" => MINUTE,
            "h" | "hr" | "hrs" | "hour" | "hours" => HOUR,
            "d" | "day" | "days" => DAY,
            "" if previous_unit.is_none() && next.is_empty() => {
                bare = true;
                1
            }
            // A comma is a decimal or a thousands separator, depending on the locale.
            "" | "," => return Err(DurationError::Malformed),
            _ => {
                if number.is_empty() {
                    return Err(DurationError::Malformed);
                }
                return Err(DurationError::UnknownUnit(unit.to_owned()));
            }
        };

        // Each unit must be smaller than the one before it.
        if previous_unit.is_some_and(|previous| unit_millis >= previous) {
            return Err(DurationError::Malformed);
        }
        previous_unit = Some(unit_millis);
        total += scale_to_millis(number, unit_millis)?;
        rest = next.trim_start();
    }

    if previous_unit.is_none() {
        return Err(DurationError::Malformed);
    }
    if total > i128::from(MAX_MILLIS) {
        return Err(DurationError::TooLong);
    }
    let millis = Millis::from_wide(if negative { -total } else { total });
    Ok(ParsedDuration { millis, bare })
}

/// Converts a decimal number of units to an exact number of milliseconds.
fn scale_to_millis(number: &str, unit_millis: i64) -> Result<i128, DurationError> {
    let number = Decimal::parse(number).map_err(|error| match error {
        DecimalError::Malformed => DurationError::Malformed,
        DecimalError::TooLarge => DurationError::TooLong,
    })?;
    let scaled = number.times(unit_millis).ok_or(DurationError::TooLong)?;
    if scaled.exact { Ok(scaled.whole) } else { Err(DurationError::TooFine) }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn millis(text: &str) -> i64 {
        parse_duration(text).unwrap().millis.get()
    }

    #[test]
    fn parses_the_documented_formats() {
        assert_eq!(millis("30s"), 30_000);
        assert_eq!(millis("7m30s"), 450_000);
        assert_eq!(millis("450000ms"), 450_000);
        assert_eq!(millis("450000"), 450_000);
    }

    #[test]
    fn parses_decimals_spaces_and_multiple_units() {
        assert_eq!(millis(" 1.5 h "), 5_400_000);
        assert_eq!(millis("1d2h3m4s5ms"), 93_784_005);
        assert_eq!(millis("0.001s"), 1);
        assert_eq!(millis("2 min"), 120_000);
        assert_eq!(millis("1h 30m"), 5_400_000);
        assert_eq!(millis("-5s"), -5_000);
        assert_eq!(millis("0"), 0);
    }

    #[test]
    fn records_whether_a_unit_was_specified() {
        assert!(parse_duration("30").unwrap().bare);
        assert!(!parse_duration("30ms").unwrap().bare);
    }

    #[test]
    fn a_number_after_a_unit_needs_its_own_unit() {
        for text in ["7m30", "1h 30", "2s500"] {
            assert_eq!(parse_duration(text), Err(DurationError::Malformed), "{text}");
        }
    }

    #[test]
    fn rejects_invalid_durations() {
        for text in [
            "", "  ", "-", "s", "30s7m", "30s30s", "1.2.3s", ".5s", "5.s", "1e3", "30 30", "+5s", "٣s",
            "1,5s",
        ] {
            assert!(parse_duration(text).is_err(), "{text:?}");
        }
        assert_eq!(parse_duration("30x"), Err(DurationError::UnknownUnit("x".into())));
        assert_eq!(parse_duration("0.0001s"), Err(DurationError::TooFine));
        assert_eq!(parse_duration("0.5"), Err(DurationError::TooFine));
        for text in ["99999999999999999999s", "9223372036854775807d", "36526d", "9223372036854775807"] {
            assert!(matches!(parse_duration(text), Err(DurationError::TooLong)), "{text}");
        }
        assert_eq!(millis("36525d"), MAX_MILLIS);
    }

    #[test]
    fn the_error_tells_an_empty_or_malformed_duration_from_a_wrong_unit() {
        for (text, error) in [
            ("", DurationError::Empty),
            ("  ", DurationError::Empty),
            ("soon", DurationError::Malformed),
            ("1.5 30s", DurationError::Malformed),
            ("2 weeks", DurationError::UnknownUnit("weeks".into())),
        ] {
            assert_eq!(parse_duration(text), Err(error), "{text:?}");
        }
    }

    #[test]
    fn a_duration_that_overflows_keeps_its_sign() {
        assert_eq!(Millis::from_wide(i128::MAX).get(), i64::MAX);
        assert_eq!(Millis::from_wide(i128::MIN).get(), i64::MIN);
    }

    #[test]
    fn formats_for_display_and_for_the_command_line() {
        let display = |ms| Millis::new(ms).to_string();
        assert_eq!(display(450_000), "450 s");
        assert_eq!(display(1_524_000), "1,524 s");
        assert_eq!(display(12_500), "12.5 s");
        assert_eq!(display(100), "100 ms");
        assert_eq!(display(0), "0 s");
        assert_eq!(display(-26_000), "−26 s");
        assert_eq!(Millis::new(450_000).in_larger_unit().as_deref(), Some("7.5 min"));
        assert_eq!(Millis::new(900_000).in_larger_unit().as_deref(), Some("15 min"));
        assert_eq!(Millis::new(5_400_000).in_larger_unit().as_deref(), Some("90 min"));
        assert_eq!(Millis::new(61_001).in_larger_unit(), None);
        assert_eq!(Millis::new(450_000).as_flag(), "450s");
        assert_eq!(Millis::new(1_001).as_flag(), "1001ms");
        assert_eq!(group_thousands(-1_524_000), "−1,524,000");
    }
}
