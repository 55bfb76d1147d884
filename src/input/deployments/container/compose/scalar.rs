//! Formats unquoted YAML numbers and booleans as Compose passes them to a container.

/// Parses a number or boolean and prints it in Go's format, as Compose does. Returns `None` for a string.
pub(super) fn reformat(text: &str) -> Option<String> {
    if matches!(text, "True" | "TRUE" | "False" | "FALSE") {
        return Some(text.to_ascii_lowercase());
    }
    let unsigned = text.strip_prefix(['+', '-']).unwrap_or(text);
    if !unsigned.starts_with(|first: char| first.is_ascii_digit() || first == '.') {
        return None;
    }
    let digits = unsigned.replace('_', "");
    let number =
        parse_integer(&digits).map(|number| number.to_string()).or_else(|| reformat_float(&digits))?;
    Some(if text.starts_with('-') { format!("-{number}") } else { number })
}

fn parse_integer(text: &str) -> Option<u64> {
    let prefixes = [("0x", 16), ("0o", 8), ("0b", 2), ("0", 8), ("", 10)];
    let (digits, radix) =
        prefixes.into_iter().find_map(|(prefix, radix)| Some((text.strip_prefix(prefix)?, radix)))?;
    u64::from_str_radix(digits, radix).ok()
}

fn reformat_float(text: &str) -> Option<String> {
    let number: f64 = text.parse().ok()?;
    let scientific = format!("{number:e}");
    let (mantissa, exponent) = scientific.split_once('e')?;
    let exponent: i32 = exponent.parse().ok()?;
    Some(if (-4..6).contains(&exponent) { number.to_string() } else { format!("{mantissa}e{exponent:+03}") })
}
