//! Finds the inputs that a client's files supply, and keeps saved inputs from hiding them.

use super::query::Query;
use crate::{
    analysis::{
        rule::BrokerFacts,
        txn_window::{
            inputs::{BROKER_MAX_KEY, DEFAULT_BROKER_MAX, InputName},
            note::Note,
            quantity::Quantity,
            sources::{Candidate, Origin},
        },
    },
    kafka::Role,
};

/// Records the values that the files supply. Each replaces a saved value that would hide it.
pub(super) fn apply(query: &mut Query, facts: &BrokerFacts) {
    query.supplied = supplied_values(query, facts);
    if query.owner().is_none() {
        return;
    }

    let request = &mut query.request;
    for (input, supplied) in &query.supplied {
        let saved =
            request.sources.get(*input).filter(|winner| matches!(winner.origin, Origin::Project { .. }));
        let Some(saved) = saved.map(|saved| saved.value) else { continue };

        let is_ignored = takes_precedence(*input, supplied.value, saved);
        if is_ignored {
            request.notes.push(Note::warning(format!(
                "the saved {} of {saved} is ignored, because it is {} from {}",
                input.description(),
                supplied.value,
                supplied.origin
            )));
        }

        // An equal value stays only to confirm one that unread settings may override.
        let is_redundant =
            saved == supplied.value && request.unread.iter().all(|(unread, _)| unread != input);
        if is_ignored || is_redundant {
            request.sources.replace(*input, supplied.value, supplied.origin.clone());
        }
    }
}

/// Whether a value from the files counts instead of a different saved one. The timeout always does, and another
/// input does if it leaves less room.
pub(crate) fn takes_precedence(input: InputName, supplied: Quantity, saved: Quantity) -> bool {
    let (Quantity::Time(supplied), Quantity::Time(saved)) = (supplied, saved) else { return false };
    if input == InputName::Timeout { supplied != saved } else { input.is_stricter(supplied, saved) }
}

/// Returns the values that the files set or measure, and the defaults of the keys that they do not set.
fn supplied_values(query: &Query, facts: &BrokerFacts) -> Vec<(InputName, Candidate)> {
    let has = |role| query.participants.iter().any(|participant| participant.role == role);
    // A worker that is not in view may replace its connector's defaults.
    let has_all_files = !has(Role::Connector) || has(Role::ConnectWorker);
    let is_supplied = |(input, candidate): &(InputName, &Candidate)| match candidate.origin {
        Origin::File { .. } | Origin::Measured(_) => true,
        // A broker's default comes from its release, which says nothing about its file.
        Origin::Release(_) => has_all_files && !matches!(input, InputName::BrokerMax | InputName::Sweep),
        _ => false,
    };

    let candidates = query.request.sources.candidates().filter(is_supplied);
    let mut supplied: Vec<_> = candidates.map(|(input, candidate)| (input, candidate.clone())).collect();
    // An input's candidates are in order of precedence, so this keeps the one that counts.
    supplied.dedup_by_key(|(input, _)| *input);

    if facts.whole_file && !facts.settings.contains_key(BROKER_MAX_KEY) {
        let origin = Origin::Release("the default, as the broker's file does not set it".into());
        supplied
            .push((InputName::BrokerMax, Candidate { value: Quantity::Time(DEFAULT_BROKER_MAX), origin }));
    }
    supplied
}
