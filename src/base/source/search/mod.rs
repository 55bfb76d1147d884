//! The searches that do not count as consulting a file, and the check whether two versions answer them alike.

use std::sync::Arc;

use foldhash::HashSet;
use memchr::memmem;

use super::{
    Source,
    query::{Place, Query},
    watched::{Lookups, Text},
};
use crate::base::{hash::stable_hash, sort::sorted_unique};

/// A question that takes more than a word. Its answer must depend only on the name and the text of the file.
pub(crate) struct Probe<T> {
    /// A name that no other probe has.
    pub(crate) name: &'static str,
    pub(crate) answer: fn(&Source) -> T,
    /// Whether a run goes on in the same way after either answer.
    #[cfg_attr(not(feature = "system"), expect(dead_code, reason = "only git has two versions"))]
    pub(crate) has_same_effect: fn(&T, &T) -> bool,
}

impl<T: PartialEq> Probe<T> {
    pub(crate) const fn new(name: &'static str, answer: fn(&Source) -> T) -> Self {
        Self { name, answer, has_same_effect: T::eq }
    }
}

/// A probe that finds the keys of a file for an index. Only the keys that the run looks up count as its answer.
pub(crate) struct KeyProbe {
    pub(crate) name: &'static str,
    pub(crate) for_each_key: fn(&Source, AddKey<'_>),
}

type AddKey<'a> = &'a mut dyn FnMut(&[u8]);

pub(crate) trait AnyProbe: Sync {
    fn id(&self) -> u64;

    #[cfg(feature = "system")]
    fn answers_alike(&self, versions: [&Source; 2], lookups: &HashSet<u64>) -> bool;
}

/// The hashes of the keys that a [`KeyProbe`] found in a file. They can only be looked up, and each lookup is noted.
pub(crate) struct Keys {
    pub(super) hashes: Box<[u64]>,
    pub(super) lookups: Option<Arc<Lookups>>,
}

impl Keys {
    #[cfg(feature = "tree-sitter")]
    pub(crate) fn contains(&self, key: &[u8]) -> bool {
        self.hashes.binary_search(&Lookups::note(self.lookups.as_deref(), key)).is_ok()
    }
}

impl Source {
    /// Whether the file contains one of these strings.
    pub(crate) fn contains_any(&self, needles: &[&str]) -> bool {
        /// The length below which preparing a `memmem` search costs more than it saves.
        const MIN_MEMMEM_LEN: usize = 2048;
        match self.0.text.search_words(Place::Anywhere, needles.iter().map(|needle| needle.as_bytes())) {
            Text::Utf8 { text, .. } if text.len() < MIN_MEMMEM_LEN => {
                needles.iter().any(|needle| text.contains(needle))
            }
            text => needles.iter().any(|needle| memmem::find(text.bytes(), needle.as_bytes()).is_some()),
        }
    }

    /// Whether the file has `word` at `place`.
    pub(crate) fn has(&self, word: &str, place: Place) -> bool {
        let word = word.as_bytes();
        place.has(self.0.text.search_words(place, [word].into_iter()).bytes(), word)
    }

    /// Returns the offsets of a whole word. The file counts as consulted once one is found.
    #[cfg(feature = "tree-sitter")]
    pub(crate) fn occurrences<'a>(&'a self, word: &'a str) -> impl Iterator<Item = usize> + 'a {
        let text = self.0.text.search_words(Place::WholeWord, [word.as_bytes()].into_iter());
        super::query::whole_words(text.bytes(), word.as_bytes()).inspect(|_| {
            self.0.text.get();
        })
    }

    #[cfg(feature = "tree-sitter")]
    pub(crate) fn is_larger_than(&self, size: usize) -> bool {
        self.0.text.search([Query::LargerThan(size)]).bytes().len() > size
    }

    /// Returns the size of the text, to decide only whether a cache keeps it. That changes no result, so nothing is noted.
    pub(crate) fn size_in_cache(&self) -> usize {
        self.0.text.search([]).bytes().len()
    }

    pub(crate) fn probe<T>(&self, probe: &Probe<T>) -> T {
        self.0.text.answer(Query::Probe(probe.id()), || (probe.answer)(self))
    }

    pub(crate) fn keys(&self, probe: &KeyProbe) -> Keys {
        let hashes = self.0.text.answer(Query::Probe(probe.id()), || probe.hashes_in(self));
        Keys { hashes, lookups: self.0.text.lookups() }
    }
}

impl<T> AnyProbe for Probe<T> {
    fn id(&self) -> u64 {
        stable_hash(self.name)
    }

    #[cfg(feature = "system")]
    fn answers_alike(&self, [old, new]: [&Source; 2], _: &HashSet<u64>) -> bool {
        (self.has_same_effect)(&(self.answer)(old), &(self.answer)(new))
    }
}

impl KeyProbe {
    pub(super) fn hashes_in(&self, source: &Source) -> Box<[u64]> {
        let mut hashes = HashSet::default();
        (self.for_each_key)(source, &mut |key| {
            hashes.insert(stable_hash(key));
        });
        sorted_unique(hashes).into()
    }
}

impl AnyProbe for KeyProbe {
    fn id(&self) -> u64 {
        stable_hash(self.name)
    }

    #[cfg(feature = "system")]
    fn answers_alike(&self, versions: [&Source; 2], lookups: &HashSet<u64>) -> bool {
        let [old, new] =
            versions.map(|source| self.hashes_in(source).into_iter().filter(|key| lookups.contains(key)));
        old.eq(new)
    }
}

/// Whether two versions of a file give the same answers. A probe that is not among `probes` counts as a difference.
#[cfg(feature = "system")]
pub(crate) fn answer_alike(
    versions: [&Source; 2],
    queries: &[Query],
    probes: &[&dyn AnyProbe],
    lookups: &HashSet<u64>,
) -> bool {
    let [old, new] = versions.map(Source::bytes);
    let words = queries.iter().filter_map(|query| match query {
        Query::Word(_, word) => Some(*word),
        _ => None,
    });
    let spellings = super::query::Word::spell(&words.collect(), [old, new]);

    queries.iter().all(|query| match *query {
        Query::Word(place, word) => {
            spellings.get(&word).is_none_or(|word| place.has(old, word) == place.has(new, word))
        }
        Query::LargerThan(size) => (old.len() > size) == (new.len() > size),
        Query::Probe(id) => {
            probes.iter().any(|probe| probe.id() == id && probe.answers_alike(versions, lookups))
        }
    })
}

#[cfg(all(test, feature = "system", feature = "tree-sitter"))]
mod tests;
