//! A set of files that is searched many times.

use std::{
    path::{Path, PathBuf},
    sync::{
        OnceLock,
        atomic::{AtomicUsize, Ordering},
    },
};

use super::files::Files;
use crate::base::{
    source::{KeyIndex, KeyProbe, Source},
    text::is_key_char,
};

/// Larger files are read again for each search, to save memory.
const MAX_KEPT_BYTES: usize = 1 << 16;
/// Building the index costs about as much as this many searches without it.
const SEARCHES_BEFORE_INDEX: usize = 32;

type Ending = [u8; 4];

pub(crate) static WORD_ENDINGS: KeyProbe = KeyProbe {
    name: "word endings",
    for_each_key: |source, add| {
        for ending in source.bytes().split(|byte| !is_key_char(char::from(*byte))).filter_map(ending_of) {
            add(&ending);
        }
    },
};

pub(crate) struct IndexedTexts {
    texts: Vec<(PathBuf, Option<Source>)>,
    searches: AtomicUsize,
    /// The indices of the texts that have a word with each ending.
    by_ending: OnceLock<KeyIndex<usize>>,
}

impl IndexedTexts {
    pub(crate) fn new(sources: impl Iterator<Item = Source>, files: &Files) -> Self {
        let keep = |source: Source| {
            let is_small = source.size_in_cache() < MAX_KEPT_BYTES;
            (files.path(&source), is_small.then_some(source))
        };
        Self { texts: sources.map(keep).collect(), searches: AtomicUsize::new(0), by_ending: OnceLock::new() }
    }

    pub(crate) fn all(&self, files: &Files) -> impl Iterator<Item = Source> {
        (0..self.texts.len()).filter_map(|index| self.get(index, files))
    }

    /// Returns at least the files in which a word ends like `word`, ignoring case and separators.
    pub(crate) fn with_word_ending(&self, word: &str, files: &Files) -> impl Iterator<Item = Source> {
        self.paths_with_word_ending(word, files).map(|(_, source)| source)
    }

    /// Like [`Self::with_word_ending`], with the path of each file.
    pub(crate) fn paths_with_word_ending(
        &self,
        word: &str,
        files: &Files,
    ) -> impl Iterator<Item = (&Path, Source)> {
        let is_worth_indexing = self.searches.fetch_add(1, Ordering::Relaxed) >= SEARCHES_BEFORE_INDEX;
        let indices = match ending_of(word.as_bytes()) {
            Some(ending) if is_worth_indexing => {
                self.by_ending.get_or_init(|| self.index(files)).get(&ending).to_vec()
            }
            _ => (0..self.texts.len()).collect(),
        };
        indices.into_iter().filter_map(|index| Some((&*self.texts[index].0, self.get(index, files)?)))
    }

    pub(super) fn paths(&self) -> impl Iterator<Item = &Path> {
        self.texts.iter().map(|(path, _)| &**path)
    }

    fn get(&self, index: usize, files: &Files) -> Option<Source> {
        let (path, kept) = &self.texts[index];
        kept.clone().or_else(|| files.scan(path).ok())
    }

    fn index(&self, files: &Files) -> KeyIndex<usize> {
        let mut by_ending = KeyIndex::default();
        for (index, source) in
            (0..self.texts.len()).filter_map(|index| Some((index, self.get(index, files)?)))
        {
            by_ending.insert(&source.keys(&WORD_ENDINGS), index);
        }
        by_ending
    }
}

fn ending_of(word: &[u8]) -> Option<Ending> {
    let mut letters =
        word.iter().rev().filter(|byte| byte.is_ascii_alphanumeric()).map(u8::to_ascii_lowercase);
    Some([letters.next()?, letters.next()?, letters.next()?, letters.next()?])
}
