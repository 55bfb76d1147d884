//! Turns texts into the terms that the search compares: stemmed words, and pairs of adjacent ones.

use foldhash::HashMap;
use rust_stemmers::{Algorithm, Stemmer};

use crate::analysis::symptom::{search_form, to_dotted};

/// A shorter word is too often one edit away from an unrelated one.
const MIN_CORRECTED_LENGTH: usize = 7;

/// The stem of a word, as its number in a `Vocabulary`.
pub(super) type Stem = usize;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Term {
    Word(Stem),
    /// Two words that are adjacent within a line.
    Pair(Stem, Stem),
}

/// A text without its filler words.
#[derive(Default)]
pub(super) struct StemmedText {
    pub stems: Vec<Stem>,
    pub terms: Vec<Term>,
}

/// The words of all texts so far. The entries repeat few words many times, so each is stemmed only once.
#[derive(Default)]
pub(super) struct Vocabulary {
    /// A filler word has no stem.
    words: HashMap<String, Option<Stem>>,
    stems: HashMap<String, Stem>,
}

impl Vocabulary {
    /// Stems a text, and adds its words to the vocabulary.
    pub(super) fn stem_text(&mut self, text: &str) -> StemmedText {
        let mut stemmed = StemmedText::default();
        for line in text.lines() {
            let stems: Vec<_> =
                words(&separate_words(line)).filter_map(|word| self.stem_word(word)).collect();
            stemmed.terms.extend(stems.iter().copied().map(Term::Word));
            stemmed.terms.extend(stems.array_windows().map(|&[first, second]| Term::Pair(first, second)));
            stemmed.stems.extend(stems);
        }
        stemmed
    }

    /// Replaces each word that the vocabulary lacks with one that is a single edit away.
    pub(super) fn correct_typos(&self, query: &str) -> String {
        words(&separate_words(query)).map(|word| self.correct_word(word)).collect::<Vec<_>>().join(" ")
    }

    fn correct_word<'a>(&'a self, word: &'a str) -> &'a str {
        if word.len() < MIN_CORRECTED_LENGTH || self.words.contains_key(word) {
            return word;
        }
        let known = self.words.keys().map(String::as_str);
        known.filter(|other| strsim::osa_distance(word, other) == 1).min().unwrap_or(word)
    }

    fn stem_word(&mut self, word: &str) -> Option<Stem> {
        if let Some(stem) = self.words.get(word) {
            return *stem;
        }

        let stem = search_form(word).map(|form| {
            let next = self.stems.len();
            *self.stems.entry(Stemmer::create(Algorithm::English).stem(form).into_owned()).or_insert(next)
        });
        self.words.insert(word.to_owned(), stem);
        stem
    }
}

/// Returns a text in lower case, with a separator between the words of names such as `maxPollRecords`.
fn separate_words(text: &str) -> String {
    to_dotted(&text.replace(['\'', '’'], ""))
}

fn words(separated: &str) -> impl Iterator<Item = &str> {
    separated.split(|character: char| !character.is_ascii_alphanumeric()).filter(|word| !word.is_empty())
}
