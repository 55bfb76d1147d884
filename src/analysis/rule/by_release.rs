//! Merges the per-release messages of a finding into one message that is correct for every release.

use crate::base::version::VersionSet;

/// Merges per-release texts into one. If they differ, the common prefix and suffix are kept, and each
/// differing part is labelled with its releases: `… above 1800000 (2.3.0 to 4.4.0), 30000 (0.9.0.0 and
/// 0.9.0.1) that …`.
pub(super) fn merge_texts<'a>(
    texts: impl IntoIterator<Item = (VersionSet, Option<&'a str>)>,
) -> Option<String> {
    let mut variants: Vec<(VersionSet, &str)> = Vec::new();
    let mut checked = VersionSet::NONE;
    let mut any_missing = false;
    for (clients, text) in texts {
        checked = checked.union(clients);
        let Some(text) = text else {
            any_missing = true;
            continue;
        };
        match variants.iter_mut().find(|(_, other)| *other == text) {
            Some((releases, _)) => *releases = releases.union(clients),
            None => variants.push((clients, text)),
        }
    }

    let (_, first) = *variants.first()?;
    if variants.len() == 1 && !any_missing {
        return Some(first.to_owned());
    }

    // The problem and its consequence can change in different releases, so each is merged separately.
    let clauses: Option<Vec<_>> =
        variants.iter().map(|(releases, text)| Some((*releases, text.rsplit_once("): ")?))).collect();
    if let Some(clauses) = clauses
        && !any_missing
        && first.matches("): ").count() == 1
    {
        let (problems, effects): (Vec<_>, Vec<_>) = clauses
            .into_iter()
            .map(|(releases, (problem, effect))| ((releases, Some(problem)), (releases, Some(effect))))
            .unzip();
        return Some(format!("{}): {}", merge_texts(problems)?, merge_texts(effects)?));
    }

    // Measure the common prefix, in whole words.
    let mut before = variants
        .iter()
        .fold(first.len(), |length, (_, other)| length.min(common_prefix_len(first.chars(), other.chars())));
    before = first[..before].rfind(is_word_separator).map_or(0, |at| at + 1);
    // Do not split a list.
    while first[..before].ends_with(", ") {
        before = first[..before - 2].rfind(is_word_separator).map_or(0, |at| at + 1);
    }

    // Measure the common suffix of the rest in the same way.
    let rest = |text: &'a str| &text[before..];
    let first_rest = rest(first);
    let mut after = variants.iter().fold(first_rest.len(), |length, (_, other)| {
        let other = rest(other);
        length.min(common_prefix_len(first_rest.chars().rev(), other.chars().rev())).min(other.len())
    });
    let tail = &first_rest[first_rest.len() - after..];
    after = tail.find(is_word_separator).map_or(0, |at| tail.len() - at);
    while let Some(list) = strip_list_separator(&first_rest[first_rest.len() - after..]) {
        after = list.find(is_word_separator).map_or(0, |at| list.len() - at);
    }

    // The whole texts are labelled if one of them would have no part of its own to label.
    if variants.len() == 1 || variants.iter().any(|(_, text)| rest(text).len() == after) {
        (before, after) = (0, 0);
    }

    let middles: Vec<&str> = variants.iter().map(|(_, text)| &text[before..text.len() - after]).collect();
    let separator = if middles.iter().any(|middle| middle.contains([',', ';'])) { "; " } else { ", " };
    let named = variants.iter().zip(&middles).map(|((releases, _), middle)| {
        if *releases == checked {
            (*middle).to_owned()
        } else {
            format!("{middle} ({})", format_ranges(*releases, checked))
        }
    });
    let begin = &first[..before];
    let end = &first[first.len() - after..];
    Some(format!("{begin}{}{end}", named.collect::<Vec<_>>().join(separator)))
}

/// Strips a leading list separator (a comma or "and"). Returns `None` if `text` does not continue a list.
fn strip_list_separator(text: &str) -> Option<&str> {
    let after_comma = text.strip_prefix(", ").filter(|rest| !rest.starts_with("and "));
    after_comma.or_else(|| text.strip_prefix(" and "))
}

/// Returns the length in bytes of the common prefix of two character sequences.
fn common_prefix_len(left: impl Iterator<Item = char>, right: impl Iterator<Item = char>) -> usize {
    left.zip(right).take_while(|(a, b)| a == b).map(|(a, _)| a.len_utf8()).sum()
}

/// Whether a character separates words. Every separator is one byte long.
fn is_word_separator(char: char) -> bool {
    matches!(char, ' ' | ',' | ';' | ':' | '(' | ')' | '=')
}

/// Formats `releases` as ranges within `checked`, such as `2.3.0 to 4.4.0`.
fn format_ranges(releases: VersionSet, checked: VersionSet) -> String {
    let runs = releases.runs_within(checked);
    let ranges = runs
        .into_iter()
        .map(|(first, last)| if first == last { first.to_string() } else { format!("{first} to {last}") });
    ranges.collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::version::{release, releases};

    fn merge(texts: &[(VersionSet, Option<&str>)]) -> Option<String> {
        merge_texts(texts.iter().copied())
    }

    #[test]
    fn identical_texts_are_unchanged() {
        assert_eq!(
            merge(&[
                (releases!("3.0.0"..), Some("a is 1")),
                (VersionSet::one(release!("2.8.2")), Some("a is 1"))
            ])
            .as_deref(),
            Some("a is 1")
        );
        assert_eq!(merge(&[(releases!("3.0.0"..), None)]), None);
        assert_eq!(merge(&[]), None);
    }

    #[test]
    fn differing_texts_are_labelled_with_releases() {
        for (texts, expected) in [
            (
                vec![
                    (releases!("2.3.0"..="4.1.2"), Some("t is 9, above the 1800000 that")),
                    (releases!("0.9.0.0"..="0.9.0.1"), Some("t is 9, above the 30000 that")),
                ],
                "t is 9, above the 1800000 (2.3.0 to 4.1.2), 30000 (0.9.0.0 to 0.9.0.1) that",
            ),
            (
                vec![
                    (releases!("4.0.0"..="4.1.2"), Some("one of a, c")),
                    (releases!("3.0.0"..="3.9.2"), Some("one of a, b, c")),
                ],
                "one of a, c (4.0.0 to 4.1.2); a, b, c (3.0.0 to 3.9.2)",
            ),
            (
                vec![
                    (releases!("4.0.0"..="4.1.2"), Some("one of a, c, and ends")),
                    (releases!("3.0.0"..="3.9.2"), Some("one of a, b, c, and ends")),
                ],
                "one of a, c (4.0.0 to 4.1.2); a, b, c (3.0.0 to 3.9.2), and ends",
            ),
            (
                vec![
                    (VersionSet::one(release!("4.0.0")), Some("x")),
                    (VersionSet::one(release!("3.0.0")), Some("x y")),
                ],
                "x (4.0.0), x y (3.0.0)",
            ),
            (
                vec![
                    (VersionSet::one(release!("4.0.0")), Some("write größer")),
                    (VersionSet::one(release!("3.0.0")), Some("write große")),
                ],
                "write größer (4.0.0), große (3.0.0)",
            ),
            (
                vec![
                    (VersionSet::one(release!("4.0.0")), Some("write a")),
                    (VersionSet::one(release!("3.0.0")), None),
                ],
                "write a (4.0.0)",
            ),
            (
                vec![
                    (VersionSet::one(release!("4.0.0")), Some("a a a")),
                    (VersionSet::one(release!("3.0.0")), Some("a a")),
                ],
                "a a a (4.0.0), a (3.0.0)",
            ),
            (
                vec![
                    (VersionSet::one(release!("3.9.1")), Some("no class a")),
                    (VersionSet::one(release!("3.9.1")), Some("no class b")),
                ],
                "no class a, b",
            ),
        ] {
            assert_eq!(merge(&texts).as_deref(), Some(expected));
        }
    }
}
