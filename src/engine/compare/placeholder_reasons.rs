//! A comment whose reason is the pasted word `REASON` is void in the change that adds it. A stored one keeps working.

use super::{loss_comments::expired_comments, old_files::OldFiles};
use crate::analysis::{
    report::Report,
    suppress::{self, REASON_PLACEHOLDER, Suppressed, SuppressedBy},
};

/// Reports the findings that only such a new comment suppresses. `bases` has the files of each base revision.
pub(super) fn void_new_placeholders(report: &mut Report, bases: &[OldFiles<'_>]) {
    let has_placeholder = |suppressed: &mut Suppressed| {
        suppressed.by == SuppressedBy::Comment && suppressed.reason.as_deref() == Some(REASON_PLACEHOLDER)
    };
    let findings = report.suppressed.extract_if(.., has_placeholder).map(|suppressed| suppressed.finding);
    let findings: Vec<_> = findings.collect();
    let by_file = report.group_by_file(findings.into_iter().map(|finding| (finding.file, finding)));
    if by_file.is_empty() {
        return;
    }

    let removed: Vec<_> = bases.iter().map(|base| base.removed_from(report)).collect();
    for (file, findings) in by_file {
        let parsed = &report.file(file).parsed;
        let mut new_comments = suppress::placeholder_comments(parsed.document());
        for (base, removed) in bases.iter().zip(&removed) {
            let stored = expired_comments(parsed.source(), new_comments.clone(), base, removed).comments;
            new_comments.retain(|comment| !stored.contains(comment));
        }

        let (reported, suppressed) =
            suppress::silence_except(parsed.document(), file, findings, &new_comments);
        report.suppressed.extend(suppressed);
        report.reinstate(reported, "if this is intended, replace REASON in its comment with your reason");
    }
    report.sort();
}
