//! Formats counts, lists and sets of releases as English text.

use std::{
    collections::BTreeSet,
    sync::{Mutex, PoisonError},
};

use crate::base::version::VersionSet;

/// Keeps a text for the rest of the run, for the types that hold a `&'static str`. Each distinct text is kept
/// once, so the caller must have only a few.
pub(crate) fn intern(text: String) -> &'static str {
    static TEXTS: Mutex<BTreeSet<&'static str>> = Mutex::new(BTreeSet::new());
    let mut texts = TEXTS.lock().unwrap_or_else(PoisonError::into_inner);
    let kept = texts.get(text.as_str()).copied().unwrap_or_else(|| text.leak());
    texts.insert(kept);
    kept
}

/// Formats a count with its noun: `1 warning`, `2 warnings`.
pub fn pluralize(number: usize, noun: &str) -> String {
    format!("{number} {noun}{}", if number == 1 { "" } else { "s" })
}

/// Formats a count with its noun and verb: `1 file was`, `2 files were`.
pub(crate) fn pluralize_with_verb(number: usize, noun: &str) -> String {
    format!("{} {}", pluralize(number, noun), if number == 1 { "was" } else { "were" })
}

/// Joins items with commas and "and": `a`, `a and b`, `a, b and c`.
pub fn join_and<T: AsRef<str>>(parts: &[T]) -> String {
    join_with(parts, "and")
}

/// Joins items with commas and "or": `a`, `a or b`, `a, b or c`.
pub fn join_or<T: AsRef<str>>(parts: &[T]) -> String {
    join_with(parts, "or")
}

fn join_with<T: AsRef<str>>(parts: &[T], conjunction: &str) -> String {
    match parts {
        [] => String::new(),
        [only] => only.as_ref().to_owned(),
        [rest @ .., last] => {
            let rest: Vec<&str> = rest.iter().map(AsRef::as_ref).collect();
            format!("{} {conjunction} {}", rest.join(", "), last.as_ref())
        }
    }
}

/// Formats whether a guarantee holds.
pub(crate) const fn yes_no_unknown(holds: Option<bool>) -> &'static str {
    match holds {
        Some(true) => "yes",
        Some(false) => "no",
        None => "unknown",
    }
}

/// Writes `all` for Kafka's `-1` in a reason that people read. JSON and CSV keep the number.
pub(crate) fn spell_acks(reason: &str) -> String {
    reason.replace("acks=-1", "acks=all").replace("acks defaults to -1", "acks defaults to all")
}

/// Returns a suffix such as ` and 3 more`, or an empty string if `others` is zero.
pub(crate) fn and_more(others: usize) -> String {
    if others == 0 { String::new() } else { format!(" and {others} more") }
}

/// Formats `set` as ranges that are consecutive within the `requested` releases, such as
/// `3.0.1, 3.0.2 and 3.1.1 to 4.4.0`.
pub fn format_releases(set: VersionSet, requested: VersionSet) -> String {
    let other_families = set.families().filter(|family| requested.of_family(*family).is_empty());
    let requested = other_families.map(VersionSet::all_of).fold(requested, VersionSet::union);
    let mut parts = Vec::new();
    for (first, last) in set.runs_within(requested) {
        let run = VersionSet::range(first, last).intersection(requested);
        if run.len() > 2 {
            parts.push(format!("{first} to {last}"));
        } else {
            parts.extend(run.iter().map(|version| version.to_string()));
        }
    }
    join_and(&parts)
}

/// Returns the last part of a dotted name, such as a class without its package.
pub(crate) fn simple_name(path: &str) -> &str {
    path.bytes().rposition(|byte| byte == b'.').map_or(path, |dot| &path[dot + 1..])
}

/// Quotes an argument of a suggested command, if a shell would split or expand it.
pub(crate) fn shell_word(text: &str) -> String {
    // cmd, PowerShell and Git Bash all accept `/` and double quotes.
    let text = text.replace(std::path::MAIN_SEPARATOR, "/");
    if text.chars().all(|char| char.is_alphanumeric() || "-_./,=:".contains(char)) {
        return text;
    }
    if cfg!(windows) {
        format!("\"{}\"", text.replace('"', "\"\""))
    } else {
        format!("'{}'", text.replace('\'', r"'\''"))
    }
}

pub(crate) fn is_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

pub(crate) const fn is_word_byte(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || byte == b'_'
}

pub(crate) const fn is_key_char(char: char) -> bool {
    char.is_ascii_alphanumeric() || matches!(char, '.' | '-' | '_')
}

/// Whether a character can be part of a class name or an address, neither of which should be split in output.
pub(crate) const fn is_name_char(char: char) -> bool {
    char.is_ascii_alphanumeric() || matches!(char, '.' | '$' | '_' | '-' | ':' | '/' | '[' | ']')
}

/// Converts a title or a clause to a sentence.
pub(crate) fn to_sentence(heading: &str) -> String {
    let mut chars = heading.chars();
    // Never capitalise a key.
    let begins_with_key =
        heading.split_whitespace().next().is_some_and(|word| word.contains(['.', '=', '`']));
    let first = chars
        .next()
        .map(|first| if begins_with_key { first.to_string() } else { first.to_uppercase().to_string() });
    first.unwrap_or_default() + chars.as_str() + "."
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::version::releases;

    #[test]
    fn formats_counts_and_lists() {
        assert_eq!([0, 1, 2].map(|n| pluralize(n, "file")), ["0 files", "1 file", "2 files"]);
        assert_eq!(join_and::<&str>(&[]), "");
        assert_eq!(join_and(&["a"]), "a");
        assert_eq!(join_and(&["a", "b", "c"]), "a, b and c");
    }

    #[test]
    fn formats_consecutive_releases_as_ranges() {
        let set = releases!("3.0.1"..="3.0.2").union(releases!("3.1.1"..="4.4.0"));
        assert_eq!(format_releases(set, VersionSet::ALL), "3.0.1, 3.0.2 and 3.1.1 to 4.4.0");
        assert_eq!(format_releases(releases!("3.0.1"..="3.0.1"), VersionSet::ALL), "3.0.1");
    }
}
