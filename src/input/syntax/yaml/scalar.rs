//! Formats strings as plain or quoted YAML scalars.

use crate::base::source::{Source, Span};
pub(super) use crate::input::syntax::json::escape_string;

/// Returns the quote character that encloses `span`, if any.
pub(super) fn enclosing_quote(source: &Source, span: Span) -> Option<char> {
    let quote = *source.bytes().get(span.start.checked_sub(1)?)?;
    let closes = source.bytes().get(span.end) == Some(&quote);
    (matches!(quote, b'"' | b'\'') && closes).then(|| char::from(quote))
}

/// Whether `text` contains only characters that are safe in an unquoted scalar.
pub(super) fn is_plain(text: &str) -> bool {
    text.starts_with(|char: char| char.is_ascii_alphanumeric() || matches!(char, '/' | '.' | '_'))
        && text.bytes().all(|byte| {
            byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'-' | b'_' | b'/' | b'$' | b',')
        })
}

/// Whether unquoted `text` parses as a string rather than a number, a boolean or null.
pub(super) fn parses_as_string(text: &str) -> bool {
    let words = ["true", "false", "yes", "no", "on", "off", "null", "y", "n"];
    !text.starts_with(|char: char| char.is_ascii_digit() || matches!(char, '-' | '+' | '.' | '~'))
        && !words.iter().any(|word| word.eq_ignore_ascii_case(text))
}

/// Formats `text` as a YAML scalar, quoting it if it would otherwise be misread. A number stays unquoted if
/// `plain_numbers` is set, to match neighbouring entries.
pub(super) fn format_scalar(text: &str, plain_numbers: bool) -> String {
    let is_number = text.len() < 19
        && text.bytes().all(|byte| byte.is_ascii_digit())
        && (text == "0" || (!text.starts_with('0') && !text.is_empty()));
    if (is_number && plain_numbers) || (is_plain(text) && parses_as_string(text)) {
        text.to_owned()
    } else {
        format!("\"{}\"", escape_string(text))
    }
}
