//! Words the part of the summary that names the consumers which may read aborted records.

use crate::{
    base::{
        sort::sorted_unique,
        text::{join_or, to_sentence},
    },
    engine::boundary::ReadersAtRisk,
    render::{escaped, join_and},
};

/// The maximum number of writers, and of readers, that are named without `-v`.
const MAX_NAMED: usize = 3;

/// The risk and the steps that end it. It is conditional, because topics are not linked to clients.
pub(super) struct RiskStatement {
    risk: String,
    /// The steps with their condition, without the leading "if".
    steps: String,
    /// The steps that remain for the readers once they have those settings.
    remaining: Vec<String>,
    /// The list of the readers' places, under `-v`.
    places: Option<String>,
}

impl RiskStatement {
    pub(super) fn of(at_risk: &ReadersAtRisk, is_verbose: bool) -> Self {
        let limit = if is_verbose { usize::MAX } else { MAX_NAMED };
        let has_one_writer = at_risk.writers.len() == 1;
        let verb = match (at_risk.are_writers_proved, has_one_writer) {
            (false, _) => "may write",
            (true, true) => "writes",
            (true, false) => "write",
        };
        let writers = list_names(at_risk.writers.iter(), limit);
        let readers = list_names(at_risk.readers.iter().map(|reader| &reader.service), limit);
        let topics = if has_one_writer { "its topics" } else { "those topics" };

        // The advice is also for the readers that are only counted.
        let all_readers = || at_risk.readers.iter();
        let prefixes = sorted_unique(all_readers().filter_map(|reader| reader.connect_prefix));
        let prefix = if prefixes.is_empty() {
            String::new()
        } else {
            format!(" (in Connect, under {})", join_or(&prefixes))
        };
        let commits = all_readers().any(|reader| reader.commits_automatically);
        let auto_commit = if commits { " and enable.auto.commit=false" } else { "" };
        let places: Vec<_> = all_readers().flat_map(|reader| &reader.places).collect();

        Self {
            places: is_verbose.then(|| list_names(places.into_iter(), limit)),
            risk: format!(
                "{writers} {verb} in transactions, but consumers in {readers} read aborted records too"
            ),
            steps: format!(
                "they read {topics}, set isolation.level=read_committed{prefix}{auto_commit}, or pair them in a [[pipeline]]"
            ),
            remaining: sorted_unique(
                all_readers().flat_map(|reader| &reader.steps).map(|step| step.short_clause()),
            ),
        }
    }

    pub(super) fn sentences(&self) -> Vec<String> {
        let advice = [format!("{}.", self.risk), format!("If {}.", self.steps)];
        let places = self.places.iter().map(|places| format!("Those consumers are at {places}."));

        advice.into_iter().chain(self.remaining.iter().map(|step| to_sentence(step))).chain(places).collect()
    }

    /// Returns the statement as one note, for a format without a summary.
    pub(super) fn as_note(&self) -> String {
        let advice = format!("{}; if {}", self.risk, self.steps);
        let with_steps = self.remaining.iter().fold(advice, |text, step| format!("{text}; {step}"));

        self.places.iter().fold(with_steps, |text, places| format!("{text}; those consumers are at {places}"))
    }
}

/// Lists up to `limit` names, and counts the others.
fn list_names<'a>(names: impl ExactSizeIterator<Item = &'a String>, limit: usize) -> String {
    let others = names.len().saturating_sub(limit);
    let mut shown: Vec<_> = names.take(limit).map(|name| escaped(name).to_string()).collect();
    if others > 0 {
        shown.push(format!("{others} more"));
    }
    join_and(&shown)
}
