//! Parses and represents the headroom factor (`2`, `1.5`, `2.25`) as an exact decimal.

use std::fmt;

use super::decimal::{Decimal, DecimalError};

/// A safety factor: the ratio of a timeout to the worst-case transaction duration.
///
/// The factor is stored in billionths, so that all comparisons use exact integer arithmetic.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Headroom(i64);

impl Headroom {
    /// The minimum headroom, at which the timeout equals the floor.
    pub const ONE: Self = Self(BILLIONTHS);
    /// The default headroom, a factor of 2.
    pub const DEFAULT: Self = Self(2 * BILLIONTHS);
    /// The maximum headroom accepted as input.
    pub const LARGEST: Self = Self(1_000 * BILLIONTHS);

    /// Creates a factor from a number of billionths.
    #[must_use]
    pub const fn from_billionths(billionths: i64) -> Self {
        Self(billionths)
    }

    /// The factor in billionths.
    #[must_use]
    pub const fn billionths(self) -> i64 {
        self.0
    }

    /// Returns the largest factor not above `part ÷ whole`, or `None` if `whole` is not positive.
    #[must_use]
    pub fn at_most(part: i128, whole: i128) -> Option<Self> {
        let billionths = (whole > 0).then(|| (part * i128::from(BILLIONTHS)).div_euclid(whole))?;
        i64::try_from(billionths).ok().map(Self)
    }

    /// Multiplies `duration` by the factor, rounding up.
    #[must_use]
    pub fn times(self, duration: i128) -> i128 {
        let product = duration * i128::from(self.0);
        -(-product).div_euclid(i128::from(BILLIONTHS))
    }

    /// Divides `duration` by the factor, rounding down.
    #[must_use]
    pub fn divide(self, duration: i128) -> i128 {
        (duration * i128::from(BILLIONTHS)).div_euclid(i128::from(self.0))
    }

    /// Returns the factor as a float for JSON output, truncated to `places` decimals.
    #[must_use]
    pub fn as_f64(self, places: usize) -> f64 {
        // Parsing the string gives the float that prints as exactly these digits.
        self.format_truncated(places).parse().unwrap_or_default()
    }

    /// Formats the factor truncated to at most `places` decimals, without trailing zeros.
    #[must_use]
    pub fn format_truncated(self, places: usize) -> String {
        let sign = if self.0 < 0 { "-" } else { "" };
        let magnitude = self.0.unsigned_abs();
        let unit = BILLIONTHS.unsigned_abs();
        let decimals = format!("{:09}", magnitude % unit);
        let decimals = decimals[..places.min(9)].trim_end_matches('0');
        let dot = if decimals.is_empty() { "" } else { "." };
        format!("{sign}{}{dot}{decimals}", magnitude / unit)
    }
}

const BILLIONTHS: i64 = 1_000_000_000;

/// Formats the factor at full precision: `2`, `1.5`, `2.117117117`.
impl fmt::Display for Headroom {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&self.format_truncated(9))
    }
}

/// An error from parsing a headroom factor.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum HeadroomError {
    /// Not a decimal number.
    #[error("invalid factor: use a number such as 2, 1.5 or 2.25")]
    Malformed,
    /// The factor has more than nine decimal places.
    #[error("more than nine decimals")]
    TooFine,
    /// The factor is below 1, which would put the timeout below the floor.
    #[error("must be at least 1, or the timeout would be below the floor")]
    BelowOne,
    /// The factor is above 1000.
    #[error("must be at most 1000")]
    TooLarge,
}

/// Parses a factor between 1 and 1000 without rounding.
pub fn parse_headroom(text: &str) -> Result<Headroom, HeadroomError> {
    let trimmed = text.trim();
    let number = trimmed.strip_prefix('-').unwrap_or(trimmed);
    let factor = Decimal::parse(number).map_err(|error| match error {
        DecimalError::Malformed => HeadroomError::Malformed,
        DecimalError::TooLarge => HeadroomError::TooLarge,
    })?;
    if number != trimmed {
        return Err(HeadroomError::BelowOne);
    }

    let billionths = factor.times(BILLIONTHS).ok_or(HeadroomError::TooLarge)?;
    if !billionths.exact {
        return Err(HeadroomError::TooFine);
    }

    let headroom =
        Headroom::at_most(billionths.whole, i128::from(BILLIONTHS)).ok_or(HeadroomError::TooLarge)?;
    if headroom > Headroom::LARGEST {
        return Err(HeadroomError::TooLarge);
    }
    if headroom < Headroom::ONE {
        return Err(HeadroomError::BelowOne);
    }
    Ok(headroom)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_exact_decimals() {
        assert_eq!(parse_headroom("2"), Ok(Headroom::DEFAULT));
        assert_eq!(parse_headroom("1.5").unwrap().billionths(), 1_500_000_000);
        assert_eq!(parse_headroom(" 2.250 ").unwrap().to_string(), "2.25");
        assert_eq!(parse_headroom("1"), Ok(Headroom::ONE));
        assert_eq!(parse_headroom("1.0000001").unwrap().billionths(), 1_000_000_100);
        assert_eq!(parse_headroom("1000"), Ok(Headroom::LARGEST));
    }

    #[test]
    fn rejects_malformed_and_out_of_range_factors() {
        assert!(matches!(parse_headroom("0.99"), Err(HeadroomError::BelowOne)));
        assert!(matches!(parse_headroom("-2"), Err(HeadroomError::BelowOne)));
        assert!(matches!(parse_headroom("1000.1"), Err(HeadroomError::TooLarge)));
        assert!(matches!(parse_headroom("99999999999999999999"), Err(HeadroomError::TooLarge)));
        assert!(matches!(parse_headroom("1.0000000001"), Err(HeadroomError::TooFine)));
        for text in ["", ".", "2.", ".5", "1,5", "2x", "NaN", "inf", "1e1", "٢"] {
            assert!(matches!(parse_headroom(text), Err(HeadroomError::Malformed)), "{text:?}");
        }
    }

    #[test]
    fn headroom_is_never_rounded_up() {
        let largest = Headroom::at_most(470_000, 222_000).unwrap();
        assert_eq!(largest.format_truncated(3), "2.117");
        assert_eq!(Headroom::at_most(2_999_999, 1_000_000).unwrap().format_truncated(3), "2.999");
        assert_eq!(Headroom::at_most(1, 0), None);
        assert_eq!(largest.as_f64(3).to_string(), "2.117");
    }

    #[test]
    fn rounds_up_when_multiplying_and_down_when_dividing() {
        let third = parse_headroom("1.333333").unwrap();
        assert_eq!(third.times(3), 4);
        assert_eq!(third.divide(4), 3);
        assert_eq!(parse_headroom("1.5").unwrap().times(1), 2);
        assert_eq!(parse_headroom("1.5").unwrap().divide(-1), -1);
    }

    #[test]
    fn a_negative_factor_is_formatted_with_its_sign() {
        assert_eq!(Headroom::at_most(-1, 2).unwrap().to_string(), "-0.5");
        assert_eq!(Headroom::at_most(0, 2).unwrap().to_string(), "0");
    }
}
