//! Ranks the entries for a query by their full text, with BM25 over stemmed words and pairs of adjacent words.

use std::collections::{BTreeSet, HashSet};

use rust_stemmers::{Algorithm, Stemmer};

use super::entries::{self, Entry};
use crate::analysis::symptom::{Audience, search_form, to_dotted};

const MAX_RESULTS: usize = 3;
/// The number of times that an entry's name and title count.
const TITLE_WEIGHT: usize = 3;
/// The rest of a longer query is a stack trace, which would hide its first line.
const MAX_QUERY_CHARACTERS: usize = 500;
/// A shorter word is too often one edit away from an unrelated one.
const MIN_CORRECTED_LENGTH: usize = 7;

/// An entry that resembles a query.
pub(super) struct Hit {
    pub name: &'static str,
    pub title: String,
    /// The passage that has the most of the query's terms.
    pub passage: Option<String>,
    /// Whether the entry has more than half of the words of the query, or all of a name.
    pub has_most_words: bool,
}

/// Returns the entries that best match a query, except those in `shown`. A query without spaces is a name, which an entry
/// must have as a whole.
pub(super) fn rank(query: &str, shown: &[&str], audience: &Audience) -> Vec<Hit> {
    let entries = entries::all(audience);
    let texts: Vec<_> = entries.iter().map(full_text).collect();

    let query: String = query.chars().take(MAX_QUERY_CHARACTERS).collect();
    let is_name = !query.contains(char::is_whitespace);
    let query = if is_name { query } else { correct_typos(&query, &texts) };
    let wanted = terms(&query);
    let wanted_stems = stems(&query);

    let documents: Vec<_> = texts.iter().map(|text| terms(text)).collect();
    let scores = bm25_scores(&wanted, &documents).into_iter().enumerate().filter(|(_, score)| *score > 0.0);
    let mut scores: Vec<_> = scores.map(|(index, score)| (index, score * entries[index].weight)).collect();
    scores.sort_by(|(index, score), (other_index, other_score)| {
        other_score.total_cmp(score).then(index.cmp(other_index))
    });

    let has_most_words = |index: usize| {
        let entry_stems = stems(&texts[index]);
        if is_name {
            entry_stems.windows(wanted_stems.len()).any(|run| run == wanted_stems)
        } else {
            wanted_stems.iter().filter(|stem| entry_stems.contains(stem)).count() * 2 > wanted_stems.len()
        }
    };
    let mut names: HashSet<_> = shown.iter().copied().collect();
    let best = scores.into_iter().map(|(index, _)| index);
    let best =
        best.filter(|index| (!is_name || has_most_words(*index)) && names.insert(entries[*index].name));

    let hits = best.take(MAX_RESULTS).map(|index| {
        let Entry { name, title, passages, .. } = &entries[index];
        let passage = passages.iter().rev().max_by_key(|passage| {
            let passage_terms = terms(passage);
            wanted.iter().filter(|term| passage_terms.contains(term)).count()
        });
        Hit { name, title: title.clone(), passage: passage.cloned(), has_most_words: has_most_words(index) }
    });
    hits.collect()
}

fn full_text(Entry { name, title, passages, keywords, .. }: &Entry) -> String {
    format!("{name}\n{title}\n").repeat(TITLE_WEIGHT) + &passages.join("\n") + "\n" + keywords
}

/// Replaces each word that no text has with one that is a single edit away.
fn correct_typos(query: &str, texts: &[String]) -> String {
    let vocabulary: BTreeSet<_> = texts.iter().flat_map(|text| words(text)).collect();
    let correct = |word: String| {
        if word.len() < MIN_CORRECTED_LENGTH || vocabulary.contains(&word) {
            return word;
        }
        vocabulary.iter().find(|other| strsim::osa_distance(&word, other) == 1).cloned().unwrap_or(word)
    };
    words(query).into_iter().map(correct).collect::<Vec<_>>().join(" ")
}

/// Splits text into lower-case words, also within names such as `maxPollRecords`.
fn words(text: &str) -> Vec<String> {
    let dotted = to_dotted(&text.replace(['\'', '’'], ""));
    let words = dotted.split(|character: char| !character.is_ascii_alphanumeric());
    words.filter(|word| !word.is_empty()).map(str::to_owned).collect()
}

fn stems(text: &str) -> Vec<String> {
    let stemmer = Stemmer::create(Algorithm::English);
    words(text).iter().filter_map(|word| Some(stemmer.stem(search_form(word)?).into_owned())).collect()
}

/// Returns the stems of a text, and the pairs of stems that are adjacent within a line.
fn terms(text: &str) -> Vec<String> {
    let of_line = |line| {
        let stems = stems(line);
        let pairs: Vec<_> = stems.windows(2).map(|pair| pair.join(" ")).collect();
        stems.into_iter().chain(pairs)
    };
    text.lines().flat_map(of_line).collect()
}

/// Scores each document with Okapi BM25, using Lucene's parameters. A document without a term of the query scores 0.
#[allow(clippy::cast_precision_loss, reason = "the counts are far below 2^24")]
fn bm25_scores(query: &[String], documents: &[Vec<String>]) -> Vec<f32> {
    const K1: f32 = 1.2;
    const B: f32 = 0.75;
    let total = documents.len() as f32;
    let mean_length = documents.iter().map(Vec::len).sum::<usize>() as f32 / total;
    let mut scores = vec![0.0; documents.len()];
    for term in query {
        let matching = documents.iter().filter(|document| document.contains(term)).count() as f32;
        let rarity = (1.0 + (total - matching + 0.5) / (matching + 0.5)).ln();
        for (score, document) in scores.iter_mut().zip(documents) {
            let count = document.iter().filter(|candidate| *candidate == term).count() as f32;
            let length = document.len() as f32 / mean_length;
            *score += rarity * (count * (K1 + 1.0) / (count + K1 * (1.0 - B + B * length)));
        }
    }
    scores
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the names, such as `at-least-once` or `KIP-98`, that no entry has.
    fn missing(names: &BTreeSet<String>) -> Vec<&String> {
        let texts: Vec<_> =
            entries::all(&Audience::default()).iter().map(|entry| stems(&full_text(entry))).collect();
        let is_found = |name: &str| {
            let wanted = stems(name);
            texts.iter().any(|own| own.windows(wanted.len()).any(|run| run == wanted))
        };
        names.iter().filter(|name| !is_found(name)).collect()
    }

    #[test]
    fn every_ticket_that_a_message_cites_is_found() {
        let root = std::path::Path::new(env!("CARGO_MANIFEST_DIR"));
        let files =
            ["src", "rules"].into_iter().flat_map(|directory| ignore::Walk::new(root.join(directory)));
        let mut tickets = BTreeSet::new();
        for text in files.filter_map(|entry| std::fs::read_to_string(entry.unwrap().path()).ok()) {
            let lines = text.lines().filter(|line| !line.trim_start().starts_with(['/', '#']));
            let names =
                lines.flat_map(|line| line.split(|next: char| !next.is_alphanumeric() && next != '-'));
            let is_ticket = |name: &&str| {
                name.split_once('-').is_some_and(|(project, number)| {
                    ["FLINK", "KAFKA", "KIP"].contains(&project) && number.parse::<u32>().is_ok()
                })
            };
            tickets.extend(names.filter(is_ticket).map(str::to_owned));
        }
        assert!(tickets.contains("KAFKA-13598"));
        assert_eq!(missing(&tickets), Vec::<&String>::new());
    }

    #[test]
    fn every_name_that_the_reports_use_is_found() {
        use crate::{
            analysis::finding::Outcome,
            engine::{lint::PolicyStatus, simulate::Fault},
            kafka::{DeliveryGuarantee, Role},
        };
        let statuses = [PolicyStatus::MeetsAsWritten, PolicyStatus::Unproved, PolicyStatus::Excepted];
        let outcomes = [Outcome::RefusesToStart, Outcome::SilentlyDifferent, Outcome::Ignored];
        let names = (DeliveryGuarantee::ALL.map(DeliveryGuarantee::name).into_iter())
            .chain(Role::ALL.iter().map(|role| role.name()))
            .chain(Fault::ALL.iter().map(|fault| fault.name()))
            .chain(statuses.map(PolicyStatus::name))
            .chain(outcomes.map(Outcome::name));
        assert_eq!(missing(&names.map(str::to_owned).collect()), Vec::<&String>::new());
    }
}
