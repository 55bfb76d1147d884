//! Formats the short reason that accompanies a file's inferred kind.

use std::borrow::Cow;

use super::{
    kind::Kind,
    mark::KeyMark,
    tally::{Tally, intended_key},
};
use crate::kafka::{HIDDEN, secret_in_key};

/// The inferred kind of a file, and the reason for it.
pub(super) type InferredKind = (Kind, String);

/// Formats a reason such as `key on line 3 …` for the first entry with one of `marks`.
pub(super) fn format_reason(tally: &Tally<'_>, marks: &[KeyMark], description: &str) -> String {
    match tally.first_entry(marks) {
        Some(entry) => {
            let name = intended_key(entry);
            // If the line has no separator, a secret may directly follow the key.
            let secret = if entry.has_empty_value() { secret_in_key(name) } else { None };
            let hidden = if secret.is_some() { HIDDEN } else { "" };
            format!(
                "{}{hidden} on line {} {description}",
                escape_key(&name[..secret.unwrap_or(name.len())]),
                entry.line
            )
        }
        None => description.to_owned(),
    }
}

/// Escapes a key for display. Plain keys are borrowed, because this runs for every file and few keys need
/// escaping.
fn escape_key(name: &str) -> Cow<'_, str> {
    let is_plain =
        name.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'-' | b'_'));
    if is_plain { name.into() } else { name.escape_debug().to_string().into() }
}
