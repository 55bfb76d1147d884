//! Searches text for many secret strings at once.

use std::ops::Range;

use foldhash::HashSet;

/// The minimum length of a secret that is searched for in messages. Shorter ones would match inside ordinary
/// words.
pub(super) const MIN_PATTERN_LEN: usize = 4;

/// A set of strings of at least [`MIN_PATTERN_LEN`] bytes that are searched for in one pass. The search time
/// barely depends on their number.
#[derive(Default)]
pub(super) struct SecretMatcher {
    /// The strings to search for, sorted by `build_index`.
    patterns: Vec<Box<[u8]>>,
    /// The first bytes of the patterns. Building an automaton would cost more than the few searches in most files.
    prefixes: HashSet<[u8; MIN_PATTERN_LEN]>,
}

impl SecretMatcher {
    pub(super) fn add(&mut self, text: &str) {
        self.patterns.push(text.as_bytes().into());
    }

    /// Sorts the patterns and indexes their prefixes. Call this after the last `add` and before searching.
    pub(super) fn build_index(&mut self) {
        self.patterns.sort_unstable();
        self.patterns.dedup();
        self.prefixes = self.patterns.iter().filter_map(|text| text.first_chunk().copied()).collect();
    }

    /// Returns the ranges of `text` that match a pattern, in order. Overlapping matches are merged.
    pub(super) fn find_matches(&self, text: &[u8]) -> Vec<Range<usize>> {
        let mut matches: Vec<Range<usize>> = Vec::new();
        let has_prefix =
            |start: &usize| text[*start..].first_chunk().is_some_and(|prefix| self.prefixes.contains(prefix));
        let end = if self.prefixes.is_empty() { 0 } else { text.len() };
        for start in (0..end).filter(has_prefix) {
            let Some(length) = self.longest_prefix_len(&text[start..]) else { continue };
            match matches.last_mut() {
                Some(last) if start < last.end => last.end = last.end.max(start + length),
                _ => matches.push(start..start + length),
            }
        }
        matches
    }

    /// Returns the length of the longest pattern that is a prefix of `text`.
    fn longest_prefix_len(&self, mut text: &[u8]) -> Option<usize> {
        loop {
            // Any prefix of `text` sorts before it, and every pattern between the two starts with that
            // prefix.
            let after = self.patterns.partition_point(|pattern| **pattern <= *text);
            let nearest = &self.patterns[after.checked_sub(1)?];
            crate::base::source::steps::count(1);
            let shared = nearest.iter().zip(text).take_while(|(a, b)| a == b).count();
            if shared == nearest.len() {
                return Some(shared);
            }
            text = &text[..shared];
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_the_longest_match_at_any_offset() {
        let mut matcher = SecretMatcher::default();
        for text in ["abcd", "abcdef", "abcdxyz", "cdefgh", "zzzz"] {
            matcher.add(text);
        }
        matcher.build_index();
        for (text, expected) in [
            ("abcd", &[(0, 4)][..]),
            ("-abcde-", &[(1, 5)]),
            ("abcdefg", &[(0, 6)]),
            ("abcdefgh", &[(0, 8)]),
            ("abcdx abcd", &[(0, 4), (6, 10)]),
            ("abcdabcd", &[(0, 4), (4, 8)]),
            ("abc", &[]),
            ("", &[]),
        ] {
            let found: Vec<(usize, usize)> = matcher
                .find_matches(text.as_bytes())
                .into_iter()
                .map(|part| (part.start, part.end))
                .collect();
            assert_eq!(found, expected, "{text}");
        }
        assert!(SecretMatcher::default().find_matches(b"abcd").is_empty());
    }
}
