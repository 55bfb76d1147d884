//! Spring's conversion of strings to the types of its properties.

use super::keys::SpringType;

/// The result of converting a string.
#[derive(PartialEq, Eq, Debug)]
pub(super) enum Converted {
    /// The text that the client receives.
    Value(String),
    /// The property counts as not set.
    Null,
    Invalid,
}

pub(super) fn convert(kind: SpringType, text: &str) -> Converted {
    if text.is_empty() && !matches!(kind, SpringType::Text | SpringType::List | SpringType::Map) {
        return Converted::Null;
    }

    let trimmed = text.trim();
    let without_spaces = || text.replace(char::is_whitespace, "");
    let value = match kind {
        SpringType::Text | SpringType::List | SpringType::Map => Some(text.to_owned()),
        SpringType::Class => Some(trimmed.to_owned()),
        SpringType::Resource => Some(trimmed.strip_prefix("file:").unwrap_or(trimmed).to_owned()),
        SpringType::Boolean => parse_boolean(trimmed).map(str::to_owned),
        SpringType::Integer => parse_integer(&without_spaces()).map(|number| number.to_string()),
        SpringType::Duration => parse_duration(text).map(|millis| millis.to_string()),
        SpringType::Size => parse_size(&without_spaces()).map(|bytes| bytes.to_string()),
        SpringType::Enum(constants) => constants
            .iter()
            .find(|name| canonical_name(name) == canonical_name(text))
            .map(|&name| name.to_owned()),
    };
    value.map_or(Converted::Invalid, Converted::Value)
}

/// Parses a decimal or hexadecimal integer, as Spring's `NumberUtils.parseNumber` does.
fn parse_integer(text: &str) -> Option<i32> {
    let hex = ["0x", "0X", "#"].iter().find_map(|prefix| text.strip_prefix(prefix));
    hex.map_or_else(|| text.parse(), |digits| i32::from_str_radix(digits, 16)).ok()
}

/// Parses a size into bytes, as Spring's `DataSize.parse` does. Units must be upper case.
fn parse_size(text: &str) -> Option<i64> {
    const UNITS: [(&str, i64); 6] =
        [("", 1), ("B", 1), ("KB", 1 << 10), ("MB", 1 << 20), ("GB", 1 << 30), ("TB", 1 << 40)];
    if text.contains(char::is_lowercase) {
        return None;
    }
    let (number, unit) = parse_with_unit(text, &UNITS)?;
    number.checked_mul(unit)
}

/// Duration units and their lengths in nanoseconds. A number without a unit is in milliseconds.
const DURATION_UNITS: [(&str, i64); 8] = [
    ("", 1_000_000),
    ("ns", 1),
    ("us", 1_000),
    ("ms", 1_000_000),
    ("s", 1_000_000_000),
    ("m", 60_000_000_000),
    ("h", 3_600_000_000_000),
    ("d", 86_400_000_000_000),
];

/// Parses a duration such as `8s`, `500` or `PT1M30S` into milliseconds.
fn parse_duration(text: &str) -> Option<i64> {
    if let Some((number, unit)) = parse_with_unit(text, &DURATION_UNITS) {
        return number.checked_mul(unit).map(|nanoseconds| nanoseconds / 1_000_000);
    }
    let lower = text.to_ascii_lowercase();
    let (days, rest) = lower.strip_prefix('p')?.split_once('t').unwrap_or((lower.strip_prefix('p')?, ""));
    let parts = [days, rest]
        .into_iter()
        .flat_map(|half| half.split_inclusive(|char: char| char.is_ascii_alphabetic()));
    let mut sum = None;
    for part in parts.filter(|part| !part.is_empty()) {
        sum = Some(sum.unwrap_or(0_i64).checked_add(self::parse_iso_component(part)?)?);
    }
    sum.map(|nanoseconds| nanoseconds / 1_000_000)
}

/// Parses one component of an ISO 8601 duration, such as `8s` or `0.5s`, into nanoseconds.
fn parse_iso_component(text: &str) -> Option<i64> {
    let Some((whole, fraction)) = text.split_once('.') else {
        let (number, unit) = parse_with_unit(text, &DURATION_UNITS)?;
        return number.checked_mul(unit);
    };
    let digits = fraction.strip_suffix('s').filter(|digits| digits.len() <= 9)?;
    let nanoseconds: i64 = format!("{digits:0<9}").parse().ok()?;
    whole.parse::<i64>().ok()?.checked_mul(1_000_000_000)?.checked_add(nanoseconds)
}

/// Parses an integer followed by one of `units`. Returns the integer and the unit's multiplier.
fn parse_with_unit(text: &str, units: &[(&str, i64)]) -> Option<(i64, i64)> {
    let digits =
        text.find(|char: char| !char.is_ascii_digit() && !matches!(char, '-' | '+')).unwrap_or(text.len());
    let (number, unit) = text.split_at(digits);
    let (_, multiplier) = units.iter().find(|(name, _)| name.eq_ignore_ascii_case(unit))?;
    Some((number.parse().ok()?, *multiplier))
}

/// Normalises a boolean to `true` or `false`, as spring-core's `StringToBooleanConverter` does.
fn parse_boolean(text: &str) -> Option<&'static str> {
    let is = |words: [&str; 4]| words.iter().any(|word| word.eq_ignore_ascii_case(text));
    if is(["true", "on", "yes", "1"]) {
        Some("true")
    } else {
        is(["false", "off", "no", "0"]).then_some("false")
    }
}

/// Reduces an enum constant to lower-case letters and digits for comparison.
fn canonical_name(text: &str) -> String {
    text.chars().filter(|char| char.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}
