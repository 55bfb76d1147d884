//! Adds what a push to a branch makes worse to that branch's comparison with the default one.
//!
//! The default branch may lack a client of this branch, so only the commit before the push shows that client's losses.

use std::collections::HashSet;

use crate::{
    analysis::{finding::Finding, report::Report, suppress::SuppressedBy},
    base::{rule_id, source::Span},
    engine::pass::run::Pass,
};

/// Adds the findings that fail `since_push` to `pass`. Both are comparisons of the same files.
pub(crate) fn add_failures(since_push: &Pass, pass: &mut Pass) {
    let theirs = &since_push.run.report;
    let report = &pass.run.report;
    let reported: HashSet<_> = report.findings.iter().map(|finding| place(finding, report)).collect();
    // A comment for a loss of an earlier push is still needed in the comparison with the default branch.
    let is_added = |finding: &&Finding| {
        since_push.run.is_failed_by(finding)
            && finding.rule != rule_id::SUPPRESSION_UNUSED
            && !reported.contains(&place(finding, theirs))
    };
    let added: Vec<_> = theirs.findings.iter().filter(is_added).collect();
    let places: HashSet<_> = added.iter().map(|finding| place(finding, theirs)).collect();

    pass.run.details.new_since_push = added.len();
    for finding in &added {
        pass.list_unread_file(theirs.file(finding.file).source().name());
    }

    let report = &mut pass.run.report;
    let mut suppressed = std::mem::take(&mut report.suppressed);
    suppressed
        .retain(|old| old.by != SuppressedBy::Baseline || !places.contains(&place(&old.finding, report)));
    report.suppressed = suppressed;

    for finding in added {
        let mut finding = finding.clone();
        finding.add_note("this finding is new since the commit before this push");
        report.findings.push(finding);
    }
    report.sort();
}

fn place(finding: &Finding, report: &Report) -> (String, &'static str, Option<Span>) {
    (report.file(finding.file).source().name().into(), finding.rule, finding.span())
}
