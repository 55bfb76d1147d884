//! The questions that a search can ask of a file.
//!
//! A query may be stored, and a word may come from a file. So a query has only the hash of its word.

use memchr::memmem;
use serde::{Deserialize, Serialize};

#[cfg(feature = "system")]
use crate::base::sort::sorted_unique;
use crate::base::{hash::stable_hash, text::is_word_byte};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum Query {
    Word(Place, Word),
    LargerThan(usize),
    /// The id of a probe.
    Probe(u64),
}

/// Where a word has to be.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum Place {
    Anywhere,
    /// Between bytes that cannot be part of a name.
    WholeWord,
    Start,
}

/// The first byte, the length and the hash of a word, which are enough to recognise it in a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Word(u8, usize, u64);

pub(super) fn whole_words<'a>(text: &'a [u8], word: &'a [u8]) -> impl Iterator<Item = usize> + 'a {
    memmem::find_iter(text, word).filter(move |at| {
        let neighbours = [text[..*at].last(), text.get(at + word.len())];
        !word.is_empty() && !neighbours.into_iter().flatten().any(|byte| is_word_byte(*byte))
    })
}

impl Place {
    pub(super) fn has(self, text: &[u8], word: &[u8]) -> bool {
        match self {
            Self::Anywhere => memmem::find(text, word).is_some(),
            Self::WholeWord => whole_words(text, word).next().is_some(),
            Self::Start => text.starts_with(word),
        }
    }
}

impl Word {
    /// Returns `None` for the empty word, for which all texts give the same answer.
    pub(super) fn of(word: &[u8]) -> Option<Self> {
        Some(Self(*word.first()?, word.len(), stable_hash(word)))
    }

    /// Returns the spelling of each of `words` that is in one of the `texts`.
    #[cfg(feature = "system")]
    pub(super) fn spell<'t>(
        words: &foldhash::HashSet<Self>,
        texts: [&'t [u8]; 2],
    ) -> foldhash::HashMap<Self, &'t [u8]> {
        let mut lengths_by_start = vec![Vec::new(); 256];
        for (start, length) in sorted_unique(words.iter().map(|Self(start, length, _)| (*start, *length))) {
            lengths_by_start[usize::from(start)].push(length);
        }

        let suffixes = texts.into_iter().flat_map(|text| (0..text.len()).map(|at| &text[at..]));
        let candidates = suffixes.flat_map(|rest| {
            lengths_by_start[usize::from(rest[0])].iter().filter_map(|length| rest.get(..*length))
        });
        candidates
            .filter_map(|text| Some((Self::of(text).filter(|word| words.contains(word))?, text)))
            .collect()
    }
}
