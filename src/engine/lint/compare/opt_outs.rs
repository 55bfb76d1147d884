//! Removes from the helps the steps that a plain run accepts, but that a comparison reports as a loss.

use std::collections::HashMap;

use crate::{
    analysis::{
        finding::{FileId, Finding},
        rows::ListedClient,
    },
    engine::lint::pass::subjects::Subjects,
    input::{document::ClientIdentity, evidence::guarantee_key},
    kafka::DeliveryGuarantee,
};

/// The end of a help whose last alternative gives up a guarantee.
const OPT_OUT: &str = " if this is intended";

/// Cuts the help of a finding to its first alternative, which never gives up a guarantee, if another one may.
pub(super) fn remove_opt_outs(
    pairs: &[[&ListedClient; 2]],
    subjects: &HashMap<FileId, Subjects>,
    findings: &mut [Finding],
) {
    let mut by_client = HashMap::<&ClientIdentity, Vec<_>>::new();
    for pair @ [_, now] in pairs {
        by_client.entry(&now.identity).or_default().push(*pair);
    }
    for finding in findings {
        let Some((remedy, others)) = finding.help.as_deref().and_then(|help| help.split_once(", or ")) else {
            continue;
        };
        let Some(subject) = subjects.get(&finding.file).and_then(|all| all.get(finding)) else { continue };
        let mut compared = subject.clients.iter().filter_map(|client| by_client.get(&**client)).flatten();
        if compared.any(|pair| would_be_a_loss(others, finding, *pair)) {
            finding.help = Some(remedy.to_owned().into());
        }
    }
}

/// Whether following one of the `alternatives` may leave a client with less than it had `before`.
fn would_be_a_loss(alternatives: &str, finding: &Finding, [before, now]: [&ListedClient; 2]) -> bool {
    if alternatives.contains(OPT_OUT) {
        let is_of_idempotence = finding.rule.starts_with("idempoten");
        let given_up =
            if is_of_idempotence { DeliveryGuarantee::Idempotent } else { DeliveryGuarantee::AcksAll };
        return before.has_guarantee_as_written(given_up) != Some(false);
    }
    // Removing a broken delivery setting ends its finding, but does not bring back what the working one gave.
    let holds = |row: &ListedClient, guarantee| row.has_guarantee_as_written(guarantee) == Some(true);
    alternatives.contains("remove")
        && finding.keys.iter().any(|key| guarantee_key(key).is_some())
        && DeliveryGuarantee::ALL
            .into_iter()
            .any(|guarantee| holds(before, guarantee) && !holds(now, guarantee))
}
