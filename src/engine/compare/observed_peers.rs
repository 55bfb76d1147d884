//! Lets a service's observed clients speak for the rows that only feed them, or that are only inferred.

use std::collections::HashMap;

use super::{guarantee_changes::ChangedClient, verdict::AnswerChange};
use crate::{
    analysis::rows::{ListedClient, ListedGuarantee},
    base::sort::group_by_key,
    input::client::EvidenceLevel,
    kafka::DeliveryGuarantee,
};

/// Limits the comparison of each row that `guarantees` does not list, and marks the inferred rows whose peers stay as
/// they were.
pub(super) fn defer_to_observed_peers(changed: &mut [ChangedClient], pairs: &[[&ListedClient; 2]]) {
    let observed =
        pairs.iter().filter(|[_, now]| now.evidence == EvidenceLevel::Observed && !now.is_redundant);
    let by_service = group_by_key(observed.map(|pair @ [_, now]| ((&now.identity.service, now.role), *pair)));
    let by_service: HashMap<_, _> = by_service.into_iter().collect();

    for ChangedClient { before, now, guarantees, kept_by_peers, .. } in changed {
        let peers = by_service.get(&(&now.identity.service, now.role)).map_or(&[][..], Vec::as_slice);
        let is_inferred = matches!(now.evidence, EvidenceLevel::Inferred(_));
        // An inferred row is no longer listed once its last delivery setting is deleted.
        if is_only_a_layer(now) && (before.is_redundant || !is_inferred) {
            guarantees
                .retain(|&guarantee| has_weak_value(now, guarantee) && may_hide_weak_value(peers, guarantee));
        }
        if is_inferred && !peers.is_empty() {
            kept_by_peers.extend(guarantees.iter().filter(|guarantee| {
                let mut answers =
                    peers.iter().map(|pair| pair.map(|row| row.has_guarantee_as_written(**guarantee)));
                answers.all(|[before, now]| now.is_some() && !AnswerChange { before, now }.is_worse())
            }));
        }
    }
}

/// Whether other rows describe the clients that get a row's settings. A default of Spring Boot that a factory replaces
/// is compared with that factory instead.
pub(super) const fn is_only_a_layer(row: &ListedClient) -> bool {
    row.is_redundant && row.replacement.is_none()
}

fn has_weak_value(row: &ListedClient, guarantee: DeliveryGuarantee) -> bool {
    row.cell(guarantee).and_then(ListedGuarantee::weak_value).is_some()
}

/// Whether a client may newly get a weak value although its own row does not show it.
fn may_hide_weak_value(peers: &[[&ListedClient; 2]], guarantee: DeliveryGuarantee) -> bool {
    let may_hold = |row: &ListedClient| {
        row.has_guarantee_as_written(guarantee) != Some(false)
            && !row.never_starts()
            && !has_weak_value(row, guarantee)
            && row.lines.weak.iter().all(|line| line.guarantee != guarantee)
    };
    peers.is_empty()
        || peers.iter().any(|[old, now]| {
            may_hold(old) && may_hold(now) && now.has_guarantee_as_written(guarantee).is_none()
        })
}
