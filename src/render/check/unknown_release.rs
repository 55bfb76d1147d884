//! Shows one finding for all producers whose release is unknown, because one line answers them all.

use std::collections::HashSet;

use crate::{
    analysis::{
        finding::{Finding, Qualifier},
        report::Report,
        rule::definition::PolicyFlag,
    },
    base::text::pluralize,
    input::client::{EvidenceLevel, Inference},
    kafka::Role,
};

/// Whether [`show_once`] would change the report.
pub(super) fn is_repeated(report: &Report) -> bool {
    questions(report).nth(1).is_some() || count_producers(questions(report), report) > 1
}

/// Keeps the first of the most severe of these findings, and adds the number of producers to it. Those that also ask for the
/// library have another answer, so one of them stays too.
pub(super) fn show_once(report: &mut Report) {
    let asks_for_library =
        |finding: &&Finding| finding.evidence == EvidenceLevel::Inferred(Inference::UncertainLibrary);
    let groups: (Vec<_>, Vec<_>) = questions(report).partition(asks_for_library);
    let shown: Vec<_> = <[_; 2]>::from(groups).iter().filter_map(|group| merge(group, report)).collect();

    report.findings.retain(|finding| !is_question(finding));
    report.findings.extend(shown);
    report.sort();
}

fn merge(group: &[&Finding], report: &Report) -> Option<Finding> {
    let mut shown = group.iter().copied().rev().max_by_key(|finding| finding.severity)?.clone();
    if group.len() > 1 {
        // The first finding's profile or environments are not those of the others.
        shown.message.retain_qualifiers(|qualifier| matches!(qualifier, Qualifier::Remark(_)));
        // The summary must know that the question is also theirs.
        let clients = group.iter().flat_map(|finding| finding.client_ids());
        shown.also_in = clients.filter(|id| *id != shown.client).collect();
    }
    let count = count_producers(group.iter().copied(), report);
    if count > 1 {
        shown.message.remark(pluralize(count, "producer"));
    }
    Some(shown)
}

/// Counts producers by their ids, as the summary does, so the environments of one producer count once.
fn count_producers<'a>(findings: impl Iterator<Item = &'a Finding>, report: &Report) -> usize {
    let mut ids = HashSet::new();
    for finding in findings {
        for id in finding.client_ids().filter(|id| report.files.contains(id.file)) {
            let identity = report.file(id.file).parsed.clients()[id.part].identity();
            ids.insert((identity.id(Some(Role::Producer), None), finding.inner.is_empty()));
        }
    }
    ids.len()
}

fn questions(report: &Report) -> impl Iterator<Item = &Finding> {
    report.findings.iter().filter(|finding| is_question(finding))
}

/// Whether a finding asks to name the release. One about a move has no keys, and needs a step of its own.
pub(super) fn is_question(finding: &Finding) -> bool {
    PolicyFlag::AsksForRelease.applies_to(finding) && !finding.keys.is_empty()
}
