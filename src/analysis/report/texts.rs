//! Texts, however many → where one of them stands in another text.

use std::ops::Range;

/// A shorter secret is not looked for in messages: it would be found in every word.
pub(super) const SHORTEST_TEXT: usize = 4;

/// Texts of at least [`SHORTEST_TEXT`] bytes that are looked for all at once, in time that hardly grows with
/// their number.
#[derive(Default)]
pub(super) struct Texts {
    /// In their order, once all are there.
    all: Vec<Box<[u8]>>,
    /// A bit for each of the ways in which they begin; a text may share its bit with another.
    beginnings: Vec<u64>,
}

impl Texts {
    pub(super) fn add(&mut self, text: &str) {
        self.all.push(text.as_bytes().into());
    }

    /// Makes them ready to be looked for.
    pub(super) fn sort(&mut self) {
        self.all.sort_unstable();
        self.all.dedup();
        self.beginnings = vec![0; self.all.len().next_power_of_two()];
        for text in &self.all {
            if let Some((word, bit)) = place(text, self.beginnings.len()) {
                self.beginnings[word] |= bit;
            }
        }
    }

    /// The stretches of a text that one of these covers, in order. Those that overlap are one.
    pub(super) fn found_in(&self, text: &[u8]) -> Vec<Range<usize>> {
        let mut found: Vec<Range<usize>> = Vec::new();
        if self.all.is_empty() {
            return found;
        }
        for start in 0..text.len() {
            let rest = &text[start..];
            let may_begin = place(rest, self.beginnings.len())
                .is_some_and(|(word, bit)| self.beginnings[word] & bit != 0);
            let Some(length) = may_begin.then(|| self.longest_before(rest)).flatten() else { continue };
            match found.last_mut() {
                Some(last) if start < last.end => last.end = last.end.max(start + length),
                _ => found.push(start..start + length),
            }
        }
        found
    }

    /// The length of the longest one with which a text begins.
    fn longest_before(&self, mut text: &[u8]) -> Option<usize> {
        loop {
            // Whatever a text begins with is sorted before it, and so is what begins with that.
            let behind = self.all.partition_point(|known| **known <= *text);
            let nearest = &self.all[behind.checked_sub(1)?];
            crate::base::source::steps::count(1);
            let shared = nearest.iter().zip(text).take_while(|(a, b)| a == b).count();
            if shared == nearest.len() {
                return Some(shared);
            }
            text = &text[..shared];
        }
    }
}

/// The word and the bit in it for the first bytes of a text.
fn place(text: &[u8], words: usize) -> Option<(usize, u64)> {
    let hash = u32::from_le_bytes(*text.first_chunk::<SHORTEST_TEXT>()?).wrapping_mul(0x9e37_79b1) >> 8;
    Some((hash as usize / 64 % words, 1 << (hash % 64)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_longest_is_found_wherever_it_stands() {
        let mut texts = Texts::default();
        for text in ["abcd", "abcdef", "abcdxyz", "cdefgh", "zzzz"] {
            texts.add(text);
        }
        texts.sort();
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
            let found: Vec<(usize, usize)> =
                texts.found_in(text.as_bytes()).into_iter().map(|part| (part.start, part.end)).collect();
            assert_eq!(found, expected, "{text}");
        }
        assert!(Texts::default().found_in(b"abcd").is_empty());
    }
}
