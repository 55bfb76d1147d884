//! Handles a file that either the Java client or librdkafka may read.

use crate::{
    analysis::{
        finding::{Clause, Finding, Severity},
        rule::{
            bare_finding,
            definition::{PolicyFlag, Variant},
            message::Details,
            rule,
        },
    },
    base::{rule_id, version::Family},
    input::client::{EvidenceLevel, Inference},
    kafka::{KeyId, Role, key},
};

/// Reports a main check that the Java client would fail, and that `findings` lacks. A consumer's mistake is one with either
/// library. A producer's may not be, so the finding asks for the library.
pub(super) fn add_hidden_mistake(findings: &mut Vec<Finding>, as_java: Vec<Finding>) {
    let is_hidden = |mistake: &Finding| {
        PolicyFlag::MainCheck.applies_to(mistake)
            && mistake.severity > Severity::Info
            && findings.iter().all(|reported| reported.rule != mistake.rule)
    };
    let Some(mistake) = as_java.into_iter().find(is_hidden) else { return };
    let evidence = EvidenceLevel::Inferred(Inference::UncertainLibrary);
    if !mistake.roles.contains(&Role::Producer) {
        return findings.push(Finding { evidence, fix: None, ..mistake });
    }

    let Some(question) = rule(rule_id::CLIENT_RELEASE_UNKNOWN) else { return };
    let details = Details { variant: Some(Variant::Library), ..Details::default() };
    findings.push(Finding {
        roles: mistake.roles,
        // The question stays the same one for the hook and for baselines, whichever line causes it.
        keys: vec![key::ENABLE_IDEMPOTENCE.name().into()],
        releases: mistake.releases,
        client: mistake.client,
        evidence,
        ..bare_finding(question, mistake.file, mistake.at, &details)
    });
}

/// Removes the fix of each finding about a key that librdkafka accepts, and says how to name that library.
pub(super) fn allow_for_librdkafka(findings: &mut [Finding]) {
    const NOTE: &str =
        "if librdkafka reads this file, set `client = \"librdkafka-latest\"` for it in an [[override]]";
    for finding in findings {
        let is_accepted = |key: &String| KeyId::named_in(Family::Librdkafka, key).is_some();
        if finding.keys.first().is_some_and(is_accepted) {
            finding.fix = None;
            finding.advise(Clause::Note(NOTE.into()));
        }
    }
}
