//! The values of unquoted scalars.

use std::borrow::Cow;

/// Resolves an unquoted scalar by the rules of YAML 1.1: `on` is true, `1_000` is 1000 and `010` is 8.
pub(crate) fn yaml_scalar(text: &str) -> Cow<'_, str> {
    let number = |digits: &str, radix| {
        let digits = digits.replace('_', "");
        i64::from_str_radix(&digits, radix).map_or(Cow::Borrowed(text), |number| number.to_string().into())
    };
    if !text.starts_with(|char: char| char.is_ascii_digit()) {
        return normalise_boolean(text).into();
    }
    match text.strip_prefix("0x") {
        Some(digits) => number(digits, 16),
        None if text.len() > 1 && text.starts_with('0') => number(text, 8),
        None if text.contains('_') => number(text, 10),
        None => text.into(),
    }
}

/// Normalises YAML 1.1 booleans only, because SmallRye leaves numbers unchanged (`YamlConfigSource`, SmallRye
/// Config 3.9.1).
pub(crate) fn normalise_boolean(text: &str) -> &str {
    match text {
        "yes" | "Yes" | "YES" | "on" | "On" | "ON" | "True" | "TRUE" => "true",
        "no" | "No" | "NO" | "off" | "Off" | "OFF" | "False" | "FALSE" => "false",
        _ => text,
    }
}
