//! Removes from the helps the steps that a plain run accepts, but that a comparison reports as a loss.

use std::collections::HashMap;

use crate::{
    analysis::{
        finding::Finding,
        report::Report,
        rows::ListedClient,
        rule::{definition::GivesUp, rule},
    },
    input::{document::ClientIdentity, search::guarantee_key},
    kafka::{DeliveryGuarantee, KeyId},
};

/// Drops the opt-out from the help of each finding, if the hook would block the commit that follows it.
pub(super) fn remove_opt_outs(pairs: &[[&ListedClient; 2]], report: &mut Report) {
    let mut by_client = HashMap::<&ClientIdentity, Vec<_>>::new();
    for pair @ [_, now] in pairs {
        by_client.entry(&now.identity).or_default().push(*pair);
    }

    for finding in &mut report.findings {
        let Some(gives_up) = rule(finding.rule).and_then(|rule| rule.opt_out) else { continue };
        let Some(subject) = finding.subject.as_deref() else {
            continue;
        };
        let mut compared = subject.clients.iter().filter_map(|client| by_client.get(&**client)).flatten();
        if compared.any(|pair| would_be_a_loss(gives_up, finding, *pair)) {
            finding.advice.opt_out = None;
        }
    }
}

/// Whether an opt-out may leave a client with less than it had `before`.
fn would_be_a_loss(gives_up: GivesUp, finding: &Finding, [before, now]: [&ListedClient; 2]) -> bool {
    let may_have_had = |guarantee| before.has_guarantee_as_written(guarantee) != Some(false);
    let is_lost = |guarantee| {
        before.has_guarantee_as_written(guarantee) == Some(true)
            && now.has_guarantee_as_written(guarantee) != Some(true)
    };
    // A client that fails to start loses every guarantee. Removing a key that the base lacked only undoes that.
    let only_stops_client =
        |key| now.never_starts() && KeyId::named(key).is_some() && before.lines.setting(key).is_none();

    match gives_up {
        GivesUp::Idempotence => may_have_had(DeliveryGuarantee::Idempotent),
        GivesUp::Delivery => may_have_had(DeliveryGuarantee::AcksAll),
        // Removing a broken delivery setting ends its finding, but does not bring back what the working one gave.
        GivesUp::Setting => {
            finding.keys.iter().filter_map(|key| guarantee_key(key)).any(|key| !only_stops_client(key))
                && DeliveryGuarantee::ALL.into_iter().any(is_lost)
        }
    }
}
