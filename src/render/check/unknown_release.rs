//! Shows one finding for all producers whose release is unknown, because one line answers them all.

use crate::{
    analysis::{finding::Finding, report::Report, rule::definition::PolicyFlag},
    base::text::pluralize,
};

/// Whether [`show_once`] would change the report.
pub(super) fn is_repeated(report: &Report) -> bool {
    count_producers(report) > 1
}

/// Keeps the first of the most severe of these findings, and adds the number of producers to it.
pub(super) fn show_once(report: &mut Report) {
    let Some(mut shown) = questions(report).rev().max_by_key(|finding| finding.severity).cloned() else {
        return;
    };
    shown.message.remark(pluralize(count_producers(report), "producer"));

    report.findings.retain(|finding| !is_question(finding));
    report.findings.push(shown);
    report.sort();
}

fn count_producers(report: &Report) -> usize {
    questions(report).map(|finding| finding.reach.count()).sum()
}

fn questions(report: &Report) -> impl DoubleEndedIterator<Item = &Finding> {
    report.findings.iter().filter(|finding| is_question(finding))
}

/// Whether a finding asks to name the release. One about a move has no keys, and needs a step of its own.
pub(super) fn is_question(finding: &Finding) -> bool {
    PolicyFlag::AsksForRelease.applies_to(finding) && !finding.keys.is_empty()
}
