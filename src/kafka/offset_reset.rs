//! Validates `auto.offset.reset` for 4.0.0 and later, which accept a strategy name or a duration (KIP-1106).

/// Whether `AutoOffsetResetStrategy.Validator` in 4.0.0 accepts the value. A duration needs the lower-case
/// prefix, must parse as a `java.time.Duration` and must not be negative.
pub(super) fn is_offset_reset(text: &str) -> bool {
    match text.strip_prefix("by_duration:") {
        Some(duration) => is_non_negative_duration(duration),
        None => matches!(text, "latest" | "earliest" | "none"),
    }
}

/// Whether `java.time.Duration.parse` accepts the string and the result is not negative.
fn is_non_negative_duration(text: &str) -> bool {
    duration_nanos(text).is_some_and(|nanos| nanos >= 0)
}

/// Parses an ISO-8601 duration of days, hours, minutes and seconds into nanoseconds. Returns `None` if Java
/// rejects it.
fn duration_nanos(text: &str) -> Option<i128> {
    let (negative, text) = match text.strip_prefix('-') {
        Some(rest) => (true, rest),
        None => (false, text.strip_prefix('+').unwrap_or(text)),
    };
    let text = text.strip_prefix(['P', 'p'])?;
    let (days, time) = match text.split_once(['T', 't']) {
        Some((days, time)) if !time.is_empty() => (days, time),
        Some(_) => return None,
        None => (text, ""),
    };

    let mut total: i128 = 0;
    let mut has_component = false;
    if !days.is_empty() {
        total += parse_integer(days.strip_suffix(['D', 'd'])?)?.checked_mul(86_400_000_000_000)?;
        has_component = true;
    }

    // Hours, minutes and seconds are each optional, but must be in this order.
    let mut rest = time;
    for (units, nanos) in
        [(['H', 'h'], 3_600_000_000_000), (['M', 'm'], 60_000_000_000), (['S', 's'], 1_000_000_000)]
    {
        let Some((number, after)) = rest.split_once(units) else { continue };
        total += if units[0] == 'S' {
            parse_seconds_as_nanos(number)?
        } else {
            parse_integer(number)?.checked_mul(nanos)?
        };
        rest = after;
        has_component = true;
    }
    if !rest.is_empty() || !has_component {
        return None;
    }

    let total = if negative { -total } else { total };
    // Java's `Duration` stores its seconds in a `long`.
    i64::try_from(total.div_euclid(1_000_000_000)).ok()?;
    Some(total)
}

fn parse_integer(text: &str) -> Option<i128> {
    let digits = text.strip_prefix(['+', '-']).unwrap_or(text);
    let plain = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    if plain { text.parse::<i64>().ok().map(i128::from) } else { None }
}

fn parse_seconds_as_nanos(text: &str) -> Option<i128> {
    let (number, fraction) = match text.split_once(['.', ',']) {
        Some((number, fraction)) => (number, fraction),
        None => (text, ""),
    };
    if fraction.len() > 9 || !fraction.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let nanos: i128 = if fraction.is_empty() { 0 } else { format!("{fraction:0<9}").parse().ok()? };
    let value = parse_integer(number)?.checked_mul(1_000_000_000)?;
    Some(if number.starts_with('-') { value - nanos } else { value + nanos })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn offset_reset_accepts_durations() {
        for text in [
            "latest",
            "by_duration:PT1H",
            "by_duration:P1D",
            "by_duration:PT0S",
            "by_duration:pt1h",
            "by_duration:P1DT-1H",
            "by_duration:PT0.5S",
        ] {
            assert!(is_offset_reset(text), "{text}");
        }
        for text in [
            "LATEST",
            "by_duration",
            "by_duration:",
            "by_duration:1h",
            "by_duration:P1M",
            "by_duration:P1Y",
            "by_duration:-PT1H",
            "by_duration:PT-1H",
            "by_duration:PT",
            "by_duration:P",
            "by_duration: PT1H",
            "by_duration:PT1M1H",
        ] {
            assert!(!is_offset_reset(text), "{text}");
        }
    }
}
