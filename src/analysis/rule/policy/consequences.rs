//! Reports one mistake once, by dropping the findings that another one explains.

use std::collections::HashMap;

use super::{
    action::retain_findings,
    keys::{absent_keys, entry, tested_keys},
};
use crate::{
    analysis::{
        finding::{Finding, Outcome, Severity},
        rule::{definition::PolicyFlag, native::intended_key, options::Options},
    },
    base::rule_id,
    input::client::Client,
};

/// The rules for a producer that silently runs without idempotence, in priority order. Each also mentions the
/// causes that the later ones report.
const LOST_IDEMPOTENCE: [&str; 5] = [
    rule_id::IDEMPOTENCE_SILENTLY_OFF,
    rule_id::IDEMPOTENCE_SILENTLY_OFF_BY_RETRIES,
    rule_id::IDEMPOTENCE_SILENTLY_OFF_BY_IN_FLIGHT,
    rule_id::IDEMPOTENCE_DEFAULT_NOT_APPLIED,
    rule_id::REORDERING_POSSIBLE,
];

/// Reduces the findings about a producer's loss of idempotence to one. Findings of a rule whose severity the
/// user set are kept.
pub(super) fn merge_lost_idempotence(findings: &mut Vec<Finding>, options: &Options) {
    let rank = |finding: &Finding| {
        let position = LOST_IDEMPOTENCE.iter().position(|id| *id == finding.rule)?;
        if options.reports_in_snippets(finding) { None } else { Some(position) }
    };
    let ranked: Vec<(usize, Finding)> =
        findings.iter().filter_map(|finding| Some((rank(finding)?, finding.clone()))).collect();

    findings.retain_mut(|finding| {
        let Some(own_rank) = rank(finding) else { return true };
        for (_, main) in ranked.iter().filter(|(rank, _)| *rank < own_rank) {
            let mut places = main.related.iter().map(|related| &related.at).chain(&main.at);
            if main.severity >= finding.severity && places.any(|at| Some(at) == finding.at.as_ref()) {
                finding.releases = finding.releases.difference(main.releases);
            }
        }
        !finding.releases.is_empty()
    });
}

/// Drops the findings that renaming a misnamed key would resolve, unless they are more severe than the
/// finding for that key.
pub(super) fn drop_caused_by_misnamed_keys(findings: &mut Vec<Finding>, client: &Client) {
    if findings.len() < 2 {
        return;
    }
    let causes: HashMap<String, _> = findings
        .iter()
        .filter_map(|cause| Some((intended_key(cause)?, (severity_rank(cause), cause.releases))))
        .collect();
    if causes.is_empty() {
        return;
    }
    retain_findings(findings, |finding| {
        // A rule's conditions may hold whatever the key's value is, so only an info is dropped for them.
        let tested = tested_keys(finding)
            .filter(|key| finding.severity == Severity::Info && entry(client, key.name()).is_none());
        let tested = tested.filter_map(|key| causes.get(key.name()));
        PolicyFlag::Essential.applies_to(finding)
            || PolicyFlag::MisnamedKey.applies_to(finding)
            || !absent_keys(finding, client).filter_map(|key| causes.get(key)).chain(tested).any(
                |(cause, releases)| {
                    severity_rank(finding) <= *cause && finding.releases.difference(*releases).is_empty()
                },
            )
    });
}

/// Returns a sort key for a finding's severity. Start-up errors rank above other errors, so those cannot hide
/// them.
fn severity_rank(finding: &Finding) -> (Severity, bool) {
    (finding.severity, finding.severity == Severity::Error && finding.outcome == Outcome::RefusesToStart)
}
