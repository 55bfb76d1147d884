//! Traces a rendered value to the line that supplies it.
//!
//! Neither Helm nor Kustomize reports source lines. Each place with the same text is therefore only a candidate. To
//! confirm a candidate, its text is changed in the copy and the copy is rendered again. The candidate is the origin
//! if the changed text replaces the value in the output.

use std::{cmp::Reverse, collections::HashSet, ops::Range, sync::Arc};

use super::staging::Staged;
use crate::workspace::rendering::job::DecidingLine;

/// The maximum number of confirming renders for one value.
const MAX_PROBES: usize = 8;
const MAX_CANDIDATES_PER_FILE: usize = 1000;
/// The text that marks a candidate. It survives conversions of type and case, and Helm prints it without an
/// exponent.
const MARKER: &str = "739153";
const QUOTES: [char; 2] = ['"', '\''];

/// Finds the origin of the value at `range` in `text`, which is the output for `staged`.
pub(super) fn trace(
    staged: &Staged<'_>,
    text: &str,
    range: Range<usize>,
    mut render: impl FnMut(&Staged<'_>) -> Option<Arc<str>>,
) -> Option<DecidingLine> {
    let quoted = text.get(range.clone())?;
    let value = quoted.trim_matches(QUOTES);
    // Give up if a file name contains the marker. A marked reference could otherwise lead to a file that was not
    // inspected as a kustomization.
    let names_marker = staged.files.iter().any(|file| file.path.to_string_lossy().contains(MARKER));
    if names_marker || value.contains(['\n', '&', '\\']) || value.contains(MARKER) {
        return None;
    }
    let marked = mark(value)?;
    let line = line_around(text, range.start);
    let expected = [&text[line.start..range.start], &marked, text.get(range.end..line.end)?].concat();
    let index = text[..line.start].lines().count();
    let unquoted = |line: &str| line.trim_end().replace(QUOTES, "");
    let key = text[key_start(text, range.start)..range.start].trim_end_matches(QUOTES);
    let occurrence = text[..range.start].matches(key).count();

    let mut candidates = candidates(staged, value);
    let words = words_before(text, range.start);
    candidates.sort_by_cached_key(|(file, range)| {
        Reverse(words_before(staged.files[*file].text(), range.start).intersection(&words).count())
    });
    let (file, range) = candidates.into_iter().take(MAX_PROBES).find(|(file, range)| {
        let mut probe = staged.clone();
        let mut changed = staged.files[*file].text().to_owned();
        changed.replace_range(range.clone(), &marked);
        probe.files[*file].bytes = changed.into_bytes().into();
        render(&probe).is_some_and(|output| {
            let line = if output.lines().count() == text.lines().count() {
                output.lines().nth(index)
            } else {
                // The line count changed, so the value also decides whether other lines appear. Find the line by its
                // key.
                if output.matches(key).count() != text.matches(key).count() {
                    return false;
                }
                let same = output.match_indices(key).take(occurrence).last();
                same.map(|(start, _)| &output[line_around(&output, start + key.len())])
            };
            line.map(unquoted) == Some(unquoted(&expected))
        })
    })?;
    Some(DecidingLine { path: staged.files[file].path.to_owned(), range })
}

/// Returns a recognisable variant of a value. A number stays a number, and punctuation is kept, so that the
/// file's structure does not change.
fn mark(value: &str) -> Option<String> {
    if value.parse::<f64>().is_ok_and(f64::is_finite) {
        return Some(MARKER.to_owned());
    }
    let (start, end) = value.split_at(value.find(|char: char| char.is_ascii_alphanumeric())? + 1);
    Some([start, MARKER, end].concat())
}

/// Returns the index of the file and the range of each whole value that equals `value`, by precedence.
fn candidates(staged: &Staged<'_>, value: &str) -> Vec<(usize, Range<usize>)> {
    // Helm prints 33554432 as 3.3554432e+07.
    let decimal = match value.parse::<f64>() {
        Ok(number) if value.contains("e+") => Some(number.to_string()),
        _ => None,
    };

    let mut candidates = Vec::new();
    for (index, file) in staged.files.iter().enumerate() {
        let text = file.text();
        let ranges = std::iter::once(value)
            .chain(decimal.as_deref())
            .flat_map(|value| text.match_indices(value))
            .map(|(start, value)| start..start + value.len())
            .filter(|range| is_whole_value(&text[..range.start], &text[range.end..]))
            .take(MAX_CANDIDATES_PER_FILE)
            .filter(|range| !text[line_around(text, range.start)].trim_start().starts_with('#'));
        candidates.extend(ranges.map(|range| (index, range)));
    }
    candidates
}

fn is_whole_value(before: &str, after: &str) -> bool {
    before.ends_with([' ', '\t', '=', ':', '"', '\'', '['])
        && after.chars().next().is_none_or(|next| next.is_whitespace() || "\"',)]}\\".contains(next))
}

fn line_around(text: &str, offset: usize) -> Range<usize> {
    text[..offset].rfind('\n').map_or(0, |at| at + 1)
        ..text[offset..].find('\n').map_or(text.len(), |at| offset + at)
}

/// Returns the start of the line with the key of the value at `offset`. For a variable's `value`, that is the
/// previous line.
fn key_start(text: &str, offset: usize) -> usize {
    let start = line_around(text, offset).start;
    let is_variable = start > 0 && text[start..].trim_start().starts_with("value:");
    if is_variable { line_around(text, start - 1).start } else { start }
}

/// Returns the lower-case words of the key of the value at `offset`.
fn words_before(text: &str, offset: usize) -> HashSet<String> {
    const MAX_KEY_CHARS: usize = 200;
    let start = key_start(text, offset);
    let mut spaced = String::new();
    let mut follows_lowercase = false;
    for char in text[start..offset].chars().take(MAX_KEY_CHARS) {
        if follows_lowercase && char.is_uppercase() {
            spaced.push(' ');
        }
        follows_lowercase = char.is_lowercase();
        spaced.push(if char.is_alphabetic() { char.to_ascii_lowercase() } else { ' ' });
    }
    let is_distinctive = |word: &&str| !matches!(*word, "name" | "value" | "spring" | "kafka" | "properties");
    spaced.split_whitespace().filter(is_distinctive).map(str::to_owned).collect()
}
