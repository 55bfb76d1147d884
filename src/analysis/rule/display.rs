//! Formats keys and values from a file for use in messages.

use std::collections::HashSet;

use crate::{
    base::text::{is_name_char, join_and},
    kafka::{HIDDEN, is_public_setting, java_trim, redacted},
};

/// Formats keys as a list for a message, without duplicates. A very long list is truncated.
pub(super) fn display_keys(keys: &[String]) -> String {
    /// The maximum number of keys to show in full, and the number to keep when truncating.
    const LIMITS: (usize, usize) = (20, 10);
    let mut seen = HashSet::new();
    let keys: Vec<&String> = keys.iter().filter(|key| seen.insert(*key)).collect();
    let listed = if keys.len() > LIMITS.0 { LIMITS.1 } else { keys.len() };
    let mut names: Vec<String> = keys[..listed].iter().map(|key| display_key(key)).collect();
    if listed < keys.len() {
        names.push(format!("{} more", keys.len() - listed));
    }
    join_and(&names)
}

/// The length in characters after which a value is truncated at the next word boundary, so that class names
/// and addresses stay intact.
const SOFT_MAX_CHARS: usize = 80;

/// The length in characters at which a value is truncated even in the middle of a word.
const MAX_CHARS: usize = 250;

/// Formats a value for a message: redacted, on one line and truncated if it is long.
pub(super) fn display_value(key: &str, value: &str) -> String {
    let value = java_trim(value);
    if key.is_empty() || value.is_empty() || value == key || is_public_setting(key, value) {
        display_key(&redacted(key, value))
    } else {
        HIDDEN.into()
    }
}

/// Formats a key for a message: on one line and truncated if it is long.
pub(in crate::analysis) fn display_key(value: &str) -> String {
    let mut text = String::new();
    for (count, char) in value.chars().enumerate() {
        let is_late_word_boundary = count >= SOFT_MAX_CHARS && !is_name_char(char);
        if count == MAX_CHARS || is_late_word_boundary {
            text.push('…');
            break;
        }
        match char {
            '\n' => text.push_str("\\n"),
            '\r' => text.push_str("\\r"),
            '\t' => text.push_str("\\t"),
            char => text.push(char),
        }
    }
    text
}
