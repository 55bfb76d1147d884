//! Converts a human-readable amount, such as `30MB`, to the plain number that a key expects.

use crate::kafka::KeyId;

/// The maximum number of digits after the decimal point.
const MAX_DECIMALS: usize = 9;

/// Parses an amount such as `30MB`, `5 min`, `1_000`, `10.0` or `5000L` into the unit of `key`. Returns
/// `None` if the unit does not suit the key, or if the result is not an integer.
pub(super) fn parse(key: KeyId, text: &str) -> Option<i64> {
    let text: String = text.chars().filter(|char| !matches!(char, '_' | '\'' | ' ')).collect();
    let end = text
        .find(|char: char| !char.is_ascii_digit() && !matches!(char, '+' | '-' | '.' | ','))
        .unwrap_or(text.len());
    let (number, unit) = text.split_at(end);
    let factor = unit_factor(key, &unit.to_lowercase())?;

    let number = if has_digit_grouping(number) { number.replace(',', "") } else { number.to_owned() };
    let (whole, fraction) = number.split_once('.').unwrap_or((&number, ""));
    if fraction.len() > MAX_DECIMALS {
        return None;
    }

    // The decimal point is left out and divided back in, so that the arithmetic is exact.
    let scale = (0..fraction.len()).fold(1_i128, |scale, _| scale * 10);
    let scaled: i128 = format!("{whole}{fraction}").parse().ok()?;
    let product = scaled.checked_mul(i128::from(factor))?;
    if product % scale != 0 {
        return None;
    }
    i64::try_from(product / scale).ok()
}

/// Whether the commas in `number` are thousands separators, as in `1,000,000`.
fn has_digit_grouping(number: &str) -> bool {
    let mut groups = number.split(',');
    groups.next().is_some_and(|first| (1..=3).contains(&first.len())) && groups.all(|group| group.len() == 3)
}

/// Returns the multiplier that converts `unit` to the unit of `key`.
fn unit_factor(key: KeyId, unit: &str) -> Option<i64> {
    if matches!(unit, "" | "l") {
        return Some(1);
    }

    // Template engines print numbers in scientific notation if they treat them as floats.
    if let Some(power) = unit.strip_prefix('e').and_then(|power| power.parse().ok()) {
        return 10_i64.checked_pow(power);
    }

    let factor = match key.name().rsplit('.').next()? {
        "ms" => match unit {
            "ms" | "msec" | "millis" | "milliseconds" => 1,
            "s" | "sec" | "secs" | "second" | "seconds" => 1_000,
            "m" | "min" | "mins" | "minute" | "minutes" => 60_000,
            "h" | "hour" | "hours" => 3_600_000,
            "day" | "days" => 86_400_000,
            _ => return None,
        },
        "bytes" | "size" | "memory" => match unit {
            "b" | "byte" | "bytes" => 1,
            "k" | "kb" | "kib" => 1 << 10,
            "m" | "mb" | "mib" => 1 << 20,
            "g" | "gb" | "gib" => 1 << 30,
            _ => return None,
        },
        _ => return None,
    };
    Some(factor)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kafka::key;

    #[test]
    fn amounts_convert_to_the_unit_of_the_key() {
        for (key, text, number) in [
            (key::MAX_REQUEST_SIZE, "30MB", Some(31_457_280)),
            (key::BUFFER_MEMORY, "1.5 GiB", Some(1_610_612_736)),
            (key::LINGER_MS, "5ms", Some(5)),
            (key::REQUEST_TIMEOUT_MS, "1 min", Some(60_000)),
            (key::REQUEST_TIMEOUT_MS, "0.5s", Some(500)),
            (key::RETRIES, "1_000", Some(1_000)),
            (key::RETRIES, "1,000,000", Some(1_000_000)),
            (key::RETRIES, "5.0", Some(5)),
            (key::BATCH_SIZE, "16384L", Some(16_384)),
            (key::MAX_REQUEST_SIZE, "1.048576e+07", Some(10_485_760)),
            (key::RETRIES, "1E3", Some(1_000)),
            (key::RETRIES, "1e-3", None),
            (key::RETRIES, "5.5", None),
            (key::RETRIES, "5MB", None),
            (key::LINGER_MS, "5MB", None),
            (key::LINGER_MS, "five", None),
            (key::LINGER_MS, "1,5", None),
            (key::MAX_REQUEST_SIZE, "99999999999999999999GB", None),
        ] {
            assert_eq!(parse(key, text), number, "{key:?}={text}");
        }
    }
}
