//! Ranks the entries for a query by their full text, with BM25 over stemmed words and pairs of adjacent words.

use std::collections::HashSet;

use super::{
    entries::{self, Entry},
    terms::{StemmedText, Term, Vocabulary},
};
use crate::analysis::symptom::Audience;

const MAX_RESULTS: usize = 3;
/// The number of times that an entry's name and title count.
const TITLE_WEIGHT: usize = 3;
/// The rest of a longer query is a stack trace, which would hide its first line.
const MAX_QUERY_CHARACTERS: usize = 500;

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
    let mut vocabulary = Vocabulary::default();
    let documents: Vec<_> = entries.iter().map(|entry| vocabulary.stem_text(&full_text(entry))).collect();

    let query: String = query.chars().take(MAX_QUERY_CHARACTERS).collect();
    let is_name = !query.contains(char::is_whitespace);
    let query = if is_name { query } else { vocabulary.correct_typos(&query) };
    let StemmedText { stems: wanted_stems, terms: wanted } = vocabulary.stem_text(&query);

    let scores = bm25_scores(&wanted, &documents).into_iter().enumerate().filter(|(_, score)| *score > 0.0);
    let mut scores: Vec<_> = scores.map(|(index, score)| (index, score * entries[index].weight)).collect();
    scores.sort_by(|(index, score), (other_index, other_score)| {
        other_score.total_cmp(score).then(index.cmp(other_index))
    });

    let has_most_words = |index: usize| {
        let entry_stems = &documents[index].stems;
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
            let passage_terms = vocabulary.stem_text(passage).terms;
            wanted.iter().filter(|term| passage_terms.contains(term)).count()
        });
        Hit { name, title: title.clone(), passage: passage.cloned(), has_most_words: has_most_words(index) }
    });
    hits.collect()
}

fn full_text(Entry { name, title, passages, keywords, .. }: &Entry) -> String {
    format!("{name}\n{title}\n").repeat(TITLE_WEIGHT) + &passages.join("\n") + "\n" + keywords
}

/// Scores each document with Okapi BM25, using Lucene's parameters. A document without a term of the query scores 0.
#[allow(clippy::cast_precision_loss, reason = "the counts are far below 2^24")]
fn bm25_scores(query: &[Term], documents: &[StemmedText]) -> Vec<f32> {
    const K1: f32 = 1.2;
    const B: f32 = 0.75;
    let total = documents.len() as f32;
    let mean_length = documents.iter().map(|document| document.terms.len()).sum::<usize>() as f32 / total;
    let mut scores = vec![0.0; documents.len()];
    for term in query {
        let matching = documents.iter().filter(|document| document.terms.contains(term)).count() as f32;
        let rarity = (1.0 + (total - matching + 0.5) / (matching + 0.5)).ln();
        for (score, document) in scores.iter_mut().zip(documents) {
            let count = document.terms.iter().filter(|candidate| *candidate == term).count() as f32;
            let length = document.terms.len() as f32 / mean_length;
            *score += rarity * (count * (K1 + 1.0) / (count + K1 * (1.0 - B + B * length)));
        }
    }
    scores
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    /// Returns the names, such as `at-least-once` or `KIP-98`, that no entry has.
    fn missing(names: &BTreeSet<String>) -> Vec<&String> {
        let mut vocabulary = Vocabulary::default();
        let mut stems = |text: &str| vocabulary.stem_text(text).stems;
        let texts: Vec<_> =
            entries::all(&Audience::default()).iter().map(|entry| stems(&full_text(entry))).collect();
        let mut is_found = |name: &str| {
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
            engine::{check::queries::compliance::PolicyStatus, simulate::Fault},
            kafka::{DeliveryGuarantee, Role},
        };
        let statuses = [
            PolicyStatus::MeetsAsWritten,
            PolicyStatus::Unproved,
            PolicyStatus::Excepted,
            PolicyStatus::NotEnforced,
        ];
        let outcomes = [Outcome::RefusesToStart, Outcome::SilentlyDifferent, Outcome::Ignored];
        let names = (DeliveryGuarantee::ALL.map(DeliveryGuarantee::name).into_iter())
            .chain(Role::ALL.iter().map(|role| role.name()))
            .chain(Fault::ALL.iter().map(|fault| fault.name()))
            .chain(statuses.map(PolicyStatus::name))
            .chain(outcomes.map(Outcome::name));
        assert_eq!(missing(&names.map(str::to_owned).collect()), Vec::<&String>::new());
    }
}
