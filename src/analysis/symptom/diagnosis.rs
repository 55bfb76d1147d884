//! Finds the symptoms in a query or a stack trace, with the root cause first.

use std::{cmp::Reverse, collections::HashSet};

use super::{
    catalog::{Symptom, symptoms},
    codes::ErrorCode,
    pattern::{Pattern, error_names, is_spelling_of, normalize, spaced_names, stem},
    question::{Question, is_prose},
};
use crate::{
    analysis::{
        finding::{Finding, Outcome, Severity},
        rule::definition::PolicyFlag,
    },
    kafka::Role,
};

/// A symptom recognised in a query or log.
pub(crate) struct Diagnosis {
    pub symptom: &'static Symptom,
    /// The configuration key mentioned in the error message, if any.
    pub key: Option<String>,
}

impl Diagnosis {
    /// Whether a finding is a possible cause of the symptom.
    pub(crate) fn is_explained_by(&self, finding: &Finding) -> bool {
        let is_linked = self.symptom.rules.iter().any(|rule| rule == finding.rule);
        let stops_client = finding.outcome == Outcome::RefusesToStart;
        let is_about = |key: &String| finding.keys.iter().any(|raw_key| is_spelling_of(raw_key, key));
        if let Some(key) = &self.key {
            return is_about(key) && (is_linked || stops_client || finding.severity == Severity::Error);
        }

        // The user tried to set a relevant setting, and it has no effect.
        let is_ineffective = matches!(finding.outcome, Outcome::Ignored | Outcome::SilentlyDifferent)
            && finding.severity != Severity::Info;
        let is_general_cause = (self.symptom.any_ignored_setting && is_ineffective)
            || (self.symptom.any_start_failure && stops_client);
        if is_linked || is_general_cause {
            return true;
        }

        let has_matching_outcome = is_ineffective || (stops_client && self.symptom.prevents_start());
        has_matching_outcome && self.symptom.settings.iter().any(is_about)
    }

    /// Whether a finding does not cause the symptom, but lets the retry that follows it duplicate or reorder records.
    pub(crate) fn is_worsened_by(&self, finding: &Finding) -> bool {
        let flags = [PolicyFlag::MainCheck, PolicyFlag::RetriesDuplicate];
        self.symptom.resends_batch
            && finding.roles.contains(&Role::Producer)
            && finding.outcome != Outcome::RefusesToStart
            && flags.into_iter().any(|flag| flag.applies_to(finding))
    }
}

/// Finds the symptoms in a query or log, best match first.
pub(crate) fn diagnose(text: &str) -> Vec<Diagnosis> {
    let number = ErrorCode::find_by_number(text).map(|code| code.number);
    let is_named = |symptom: &&Symptom| {
        symptom.id == text.trim() || symptom.error_codes().any(|code| Some(code.number) == number)
    };
    let without_key = |symptom| Diagnosis { symptom, key: None };
    if let Some(symptom) = symptoms().iter().find(is_named) {
        return vec![without_key(symptom)];
    }

    let errors = match_errors(text);
    if errors.is_empty() { match_question(text).into_iter().map(without_key).collect() } else { errors }
}

/// Finds the symptoms described by a natural-language question, longest matching phrase first. In a tie,
/// effects on records are listed before their causes.
fn match_question(text: &str) -> Vec<&'static Symptom> {
    let question = Question::new(text);
    let names = if is_prose(text) { spaced_names(text) } else { HashSet::new() };
    let strength = |symptom: &Symptom| {
        let is_whole_question = symptom.words.iter().any(|word| question.equals_term(word));
        let is_named = || !symptom.fallback && symptom.all_names().any(|name| names.contains(&stem(name)));
        if is_whole_question || is_named() {
            return Some(usize::MAX);
        }
        if symptom.unless.iter().any(|phrase| question.match_phrase(phrase).is_some()) {
            return None;
        }
        symptom.phrases.iter().filter_map(|phrase| question.match_phrase(phrase)).max()
    };

    let mut matches: Vec<_> =
        symptoms().iter().filter_map(|symptom| Some((strength(symptom)?, symptom))).collect();
    matches.sort_by_key(|(strength, symptom)| (Reverse(*strength), symptom.risk.is_none()));
    matches.into_iter().map(|(_, symptom)| symptom).collect()
}

/// The sort key for symptom matches. Fields are declared in order of priority.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    is_specific: bool,
    is_error: bool,
    is_message: bool,
    /// The depth of the match in the stack trace's `Caused by` chain.
    depth: usize,
}

fn match_errors(text: &str) -> Vec<Diagnosis> {
    let text = text
        .replace("\\n", "\n")
        .replace("\\t", " ")
        .replace("nested exception is", "Caused by")
        .replace("Caused by", "\nCaused by");
    let lines: Vec<&str> =
        text.lines().map(str::trim).filter(|line| !(line.starts_with("at ") && line.contains('('))).collect();
    let joined = lines.join(" ");
    let matcher = Matcher::for_text(&joined);

    let mut ranked = Vec::new();
    let mut depth = 0;
    for line in lines {
        depth = if line.starts_with("Caused by") { depth + 1 } else { 0 };
        ranked.extend(matcher.best_match(line, depth));
    }
    // A pasted message may be wrapped over several lines.
    if !ranked.iter().any(|(rank, _)| rank.is_specific && rank.is_message) {
        ranked.extend(matcher.best_match(&joined, 0));
    }

    // Each symptom is listed once. An error that only wraps others is listed only if it is the best match.
    ranked.sort_by_key(|(rank, _)| Reverse(*rank));
    let mut seen = HashSet::new();
    ranked.retain(|(rank, diagnosis)| {
        (rank.is_specific || seen.is_empty()) && seen.insert(&diagnosis.symptom.id)
    });
    ranked.into_iter().map(|(_, diagnosis)| diagnosis).collect()
}

/// Matches log lines against known errors, trying only the patterns and names that occur somewhere in the
/// input.
struct Matcher {
    messages: Vec<(&'static Symptom, Pattern)>,
    names: Vec<(&'static Symptom, String)>,
}

impl Matcher {
    fn for_text(text: &str) -> Self {
        let normalized = normalize(text);
        let names = error_names(text);
        let mut matcher = Self { messages: Vec::new(), names: Vec::new() };
        for symptom in symptoms() {
            let patterns = symptom
                .all_messages()
                .map(Pattern::new)
                .filter(|pattern| pattern.find(&normalized).is_some());
            matcher.messages.extend(patterns.map(|pattern| (symptom, pattern)));
            matcher.names.extend(
                symptom.all_names().map(stem).filter(|name| names.contains(name)).map(|name| (symptom, name)),
            );
        }
        matcher
    }

    fn best_match(&self, line: &str, depth: usize) -> Option<(Rank, Diagnosis)> {
        let normalized = normalize(line);
        let names = error_names(line);
        let is_error = !["INFO", "DEBUG", "WARN"].iter().any(|level| line.contains(level));
        let rank = |symptom: &Symptom, is_message| Rank {
            is_specific: !symptom.fallback,
            is_error,
            is_message,
            depth,
        };

        let by_message = self.messages.iter().filter_map(|(symptom, pattern)| {
            Some((rank(symptom, true), pattern.length(), *symptom, pattern.find(&normalized)?.key))
        });
        let by_name = self
            .names
            .iter()
            .filter(|(_, name)| names.contains(name))
            .map(|(symptom, name)| (rank(symptom, false), name.len(), *symptom, None));

        let (rank, _, symptom, key) =
            by_message.chain(by_name).max_by_key(|(rank, length, _, key)| (*rank, *length, key.is_some()))?;
        Some((rank, Diagnosis { symptom, key: key.map(str::to_owned) }))
    }
}
