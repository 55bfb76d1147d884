//! Edit distances for "did you mean" suggestions. Each caller chooses how many edits it tolerates.

use std::str::Chars;

/// Returns the candidate closest to `text`, if it is within `max_edits`. The first one wins a tie.
pub(crate) fn closest<'a>(
    text: &str,
    candidates: impl Iterator<Item = &'a str>,
    max_edits: usize,
) -> Option<&'a str> {
    let similar =
        candidates.filter_map(|candidate| Some((distance_within(text, candidate, max_edits)?, candidate)));
    similar.min_by_key(|(edits, _)| *edits).map(|(_, candidate)| candidate)
}

/// Returns the edit distance, if neither it nor the difference in byte length exceeds `max_edits`.
pub(crate) fn distance_within(a: &str, b: &str, max_edits: usize) -> Option<usize> {
    if a.len().abs_diff(b.len()) > max_edits {
        return None;
    }

    // An edit removes at most one letter and adds at most one, which rules out most pairs quickly.
    let letters = |text: &str| text.bytes().fold(0_u64, |set, byte| set | 1 << (byte & 63));
    let unshared_letters = (letters(a) ^ letters(b)).count_ones() as usize;
    if unshared_letters > 2 * max_edits && a.is_ascii() && b.is_ascii() {
        return None;
    }

    let edits = distance(a, b);
    (edits <= max_edits).then_some(edits)
}

/// Returns the edit distance. The common prefix and suffix are skipped first: they cannot change the result,
/// and make up most of two similar names.
pub(crate) fn distance(a: &str, b: &str) -> usize {
    let mut a = a.chars();
    let mut b = b.chars();
    for step in [Chars::next, Chars::next_back] {
        while step(&mut a.clone()).is_some_and(|char| Some(char) == step(&mut b.clone())) {
            step(&mut a);
            step(&mut b);
        }
    }
    strsim::osa_distance(a.as_str(), b.as_str())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fast_paths_preserve_edit_distance() {
        let word = |number: usize| {
            let digits =
                std::iter::successors(Some(number), |rest| Some(rest / 4)).take_while(|rest| *rest > 0);
            digits.map(|rest| ["", "a", "b", "é"][rest % 4]).collect::<String>()
        };
        let words: Vec<String> = (0..256).map(word).collect();
        for (a, b) in words.iter().flat_map(|a| words.iter().map(move |b| (a, b))) {
            assert_eq!(distance(a, b), strsim::osa_distance(a, b), "{a} {b}");
            assert_eq!(
                distance_within(a, b, 1).is_some(),
                distance(a, b) <= 1 && a.len().abs_diff(b.len()) <= 1,
                "{a} {b}"
            );
        }
    }
}
