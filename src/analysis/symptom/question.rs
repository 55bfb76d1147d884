//! Matches questions in ordinary sentences, such as "why do I get duplicates?".

use std::{collections::HashMap, sync::LazyLock};

/// Filler words that are ignored when matching a question.
const FILLERS: &str = "a able am an any apache are be been being can do does did get gets getting got has have having \
    how i im is it its kafka keep keeps many me my occasionally of our please randomly see seeing seem \
    seems silently sometimes still the there these this us was we were what why will";
const NEGATIONS: &str =
    "arent cannot cant couldnt didnt doesnt dont isnt never no not unable wasnt without wont";
/// Words that start another clause. A phrase does not continue past them.
const CLAUSE_STARTS: &str = ". after although because before but if since so though unless until when while";
/// Words that a phrase may name, but that tell nothing about the subject of a text.
const PARTICLES: &str = "about and as at by for from in into on or s t that to use using via with you your";
const RECORDS: &str = "data event events message messages msg msgs record records";
/// Words after which "message" does not mean a Kafka record, as in "error message".
const LOG_KINDS: &str = "commit debug error exception log warning";
/// Words before which "message" is only a qualifier, as in "message headers".
const RECORD_PARTS: &str =
    "attribute class converter dir directory field fields header headers key keys schema timestamp type";
const CONSUMERS: &str =
    "consumer|consumers|consumergroup|kafkaconsumer|listener|listeners|kafkalistener|reader|subscriber";
const PRODUCERS: &str =
    "producer|producers|kafkaproducer|asyncproducer|kafkatemplate*|producer.send|writer|kafkasink";
/// The word classes that a phrase can name.
const CLASSES: [(&str, &str); 7] = [
    ("CONSUMER", CONSUMERS),
    ("PRODUCER", PRODUCERS),
    (
        "READ",
        "consume|consumes|consumed|consuming|read|reads|reading|receiv*|reciev*|fetch*|poll*|processe*|processing",
    ),
    (
        "WRITE",
        "send|sends|sending|sent|produce|produces|produced|producing|publish*|write|writes|writing|written",
    ),
    (
        "LOSE",
        "lose|loses|losing|loose|looses|loosing|lost|miss|misses|missed|missing|drops|dropping|skips|skipping",
    ),
    ("RESTART", "restart*|redeploy*|reboot*|startup|deploy|deployment"),
    (
        "SETTING",
        "setting|settings|property|properties|config|configs|configuration*|application.y*|application.prop*",
    ),
];
const NOT: &str = "not";
const GAP: &str = "..";
/// The maximum number of words that a [`GAP`] skips.
const MAX_GAP: usize = 4;
/// The maximum length of a question. Longer input mentions too many things to identify its topic.
const MAX_WORDS: usize = 60;

/// A user's question as lower-case words, with filler words removed and synonyms unified.
pub(super) struct Question {
    words: Vec<String>,
    is_prose: bool,
}

impl Question {
    pub(super) fn new(text: &str) -> Self {
        let is_prose = is_prose(text);
        let text = text.chars().take(2000).collect::<String>().to_lowercase();
        let text =
            (text + " ").replace(['\'', '’'], "").replace("in order to ", "to ").replace(" re-", " re");
        let text = [". ", "?", "!", ";"].iter().fold(text, |text, end| text.replace(end, " . "));
        let tokens = text.split(|character: char| !character.is_alphanumeric() && !"_.".contains(character));

        let mut words: Vec<String> = Vec::new();
        for token in tokens.filter(|token| !token.is_empty() && !contains_word(FILLERS, token)) {
            let is_log_message = words.last().is_some_and(|last| contains_word(LOG_KINDS, last));
            if contains_word(RECORD_PARTS, token) {
                words.pop_if(|last| last == "RECORD");
            }
            let word = if contains_word(NEGATIONS, token) {
                NOT
            } else if contains_word(RECORDS, token) && !is_log_message {
                "RECORD"
            } else {
                token
            };
            words.push(word.into());
        }
        words.pop_if(|last| last == ".");
        Self { words, is_prose }
    }

    /// Whether the question consists only of `term`.
    pub(super) fn equals_term(&self, term: &str) -> bool {
        self.words == Self::new(term).words
    }

    /// Returns the number of terms in `phrase`, if the question is prose and contains the phrase without
    /// negating it.
    pub(super) fn match_phrase(&self, phrase: &str) -> Option<usize> {
        phrase.split(" & ").map(|sequence| self.match_sequence(sequence)).sum()
    }

    fn match_sequence(&self, sequence: &str) -> Option<usize> {
        let terms: Vec<&str> = sequence.split(' ').collect();
        let is_negated =
            |start: usize| self.words[start.saturating_sub(2)..start].iter().any(|word| word == NOT);
        let is_match = |start: usize| !is_negated(start) && starts_with(&self.words[start..], &terms);
        (self.is_prose && (0..self.words.len()).any(is_match))
            .then(|| terms.iter().filter(|term| **term != GAP).count())
    }
}

/// Returns the form of a lower-case word that a search compares, or `None` for a filler word.
pub(crate) fn search_form(word: &str) -> Option<&str> {
    static FORMS: LazyLock<HashMap<&str, Option<&str>>> = LazyLock::new(|| {
        let fillers = [FILLERS, CLAUSE_STARTS, PARTICLES].into_iter().flat_map(|list| list.split(' '));
        let synonyms = RECORDS.split(' ').map(|word| (word, Some("record")));
        let roles = [("consumer", CONSUMERS), ("producer", PRODUCERS)].into_iter();
        let roles = roles.flat_map(|(role, words)| words.split('|').map(move |word| (word, Some(role))));
        fillers.map(|word| (word, None)).chain(synonyms).chain(roles).collect()
    });
    FORMS.get(word).copied().unwrap_or(Some(word))
}

/// Whether `text` has several words, and one of them is a Kafka term.
pub(crate) fn is_about_kafka(text: &str) -> bool {
    const TERMS: &str = "CONSUMER|PRODUCER|SETTING|RECORD|consum*|produce*|broker*|topic*|partition*|offset*|transaction*|stream*|connector*";
    text.contains(' ')
        && (text.to_lowercase().contains("kafka")
            || Question::new(text).words.iter().any(|word| matches_term(word, TERMS)))
}

fn starts_with(words: &[String], terms: &[&str]) -> bool {
    match terms {
        [] => true,
        [GAP, rest @ ..] => {
            let skippable = words
                .iter()
                .take(MAX_GAP)
                .take_while(|word| *word != NOT && !contains_word(CLAUSE_STARTS, word));
            (0..=skippable.count()).any(|skipped| starts_with(&words[skipped..], rest))
        }
        [term, rest @ ..] => words
            .split_first()
            .is_some_and(|(word, others)| matches_term(word, term) && starts_with(others, rest)),
    }
}

fn matches_term(word: &str, term: &str) -> bool {
    term.split('|').any(|form| match CLASSES.iter().find(|(name, _)| *name == form) {
        Some((_, forms)) => matches_term(word, forms),
        None => form.strip_suffix('*').map_or(word == form, |stem| word.starts_with(stem)),
    })
}

/// Whether `text` is a short question or title. It may have tags such as `[Bug]`.
pub(crate) fn is_prose(text: &str) -> bool {
    let is_tag = |rest: &str| {
        rest.split_once(']').is_some_and(|(tag, _)| {
            tag.chars().all(|character| character.is_alphabetic() || " -/".contains(character))
        })
    };
    text.split_whitespace().count() <= MAX_WORDS && !is_log_line(text) && text.split('[').skip(1).all(is_tag)
}

/// Whether `text` looks like log output, in which words have a narrower meaning than in a question.
fn is_log_line(text: &str) -> bool {
    let marks = ["ERROR", "FATAL", "WARN", "INFO", "DEBUG", "Exception", "Error:", "error:", "level=", "{"];
    marks.iter().any(|mark| text.replace(" Exception ", " ").contains(mark)) || text.starts_with("Failed to")
}

fn contains_word(list: &str, word: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}
