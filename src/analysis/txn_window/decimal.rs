//! Parses decimal numbers and scales them to integers without floating-point error.

use crate::base::text::is_digits;

/// An unsigned decimal number, such as `12` or `12.5`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Decimal<'a> {
    whole: i64,
    /// The digits after the decimal point, without trailing zeros.
    fraction: &'a str,
}

/// The product of a decimal number and an integer, such as a duration converted to a smaller unit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Scaled {
    /// The integer part of the product.
    pub whole: i128,
    /// Whether the product has no fractional part.
    pub exact: bool,
}

/// An error from parsing a decimal number.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum DecimalError {
    /// The string is not a sequence of digits with an optional fractional part.
    Malformed,
    /// The integer part overflows an `i64`.
    TooLarge,
}

impl<'a> Decimal<'a> {
    /// Parses a sequence of digits with an optional fractional part.
    pub fn parse(text: &'a str) -> Result<Self, DecimalError> {
        let (whole, fraction) = text.split_once('.').unwrap_or((text, "0"));
        if !is_digits(whole) || !is_digits(fraction) {
            return Err(DecimalError::Malformed);
        }
        let whole = whole.parse().map_err(|_| DecimalError::TooLarge)?;
        Ok(Self { whole, fraction: fraction.trim_end_matches('0') })
    }

    /// Multiplies the number by `units`. Returns `None` on overflow.
    #[must_use]
    pub fn times(self, units: i64) -> Option<Scaled> {
        // Digits after the eighteenth decimal place are worth less than one unit for `units` up to 10^18.
        // They are ignored, and make the result inexact.
        let (digits, rest) = self.fraction.split_at(self.fraction.len().min(18));
        let fraction: i128 = format!("{digits:0<18}").parse().ok()?;
        let part = fraction * i128::from(units);
        let divisor = 10_i128.pow(18);
        let whole = i128::from(self.whole).checked_mul(i128::from(units))? + part.div_euclid(divisor);
        Some(Scaled { whole, exact: rest.is_empty() && part.rem_euclid(divisor) == 0 })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn times(text: &str, units: i64) -> (i128, bool) {
        let scaled = Decimal::parse(text).unwrap().times(units).unwrap();
        (scaled.whole, scaled.exact)
    }

    #[test]
    fn multiplication_reports_whether_it_is_exact() {
        assert_eq!(times("12.50", 1_000), (12_500, true));
        assert_eq!(times("0.0001", 1_000), (0, false));
        assert_eq!(times("1.5", 1), (1, false));
        assert_eq!(times("1.0000000000000000001", i64::MAX), (i128::from(i64::MAX), false));
    }

    #[test]
    fn rejects_malformed_and_oversized_numbers() {
        for text in ["", ".", "1.", ".5", "1.2.3", "-1", "+1", "1e3", "1,5", "٢"] {
            assert_eq!(Decimal::parse(text), Err(DecimalError::Malformed), "{text:?}");
        }
        assert_eq!(Decimal::parse("99999999999999999999"), Err(DecimalError::TooLarge));
    }
}
