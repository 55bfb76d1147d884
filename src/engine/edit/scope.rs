//! Decides which findings the fixes of a run may touch: only those that it reports.
//!
//! A report has the findings that a base revision or a baseline hides among its suppressed ones.

use std::{borrow::Cow, collections::HashSet};

use crate::{
    analysis::{finding::Finding, report::Report},
    base::{rule_id, source::FileSpan},
};

/// A finding's file, rule and keys, which the edits of other lines leave alone.
type FindingKey<'a> = (&'a str, &'static str, &'a [String]);

/// The limits of the fixes of one run.
pub(super) struct FixScope<'a> {
    reported: &'a Report,
    /// The findings of the rules before any edit, including the hidden ones.
    pub(super) before: Cow<'a, Report>,
    hidden: HashSet<FindingKey<'a>>,
    /// Without a base, any finding that a fix uncovers may be fixed too.
    pub(super) has_base: bool,
}

impl<'a> FixScope<'a> {
    /// The base revision and the baselines were applied to `reported`.
    pub(super) fn of(reported: &'a Report, has_base: bool) -> Self {
        let hidden: HashSet<_> = reported.hidden().map(|finding| finding_key(finding, reported)).collect();

        let mut before = Cow::Borrowed(reported);
        if has_base || !hidden.is_empty() {
            let findings = &mut before.to_mut().findings;
            // A later pass has no losses, so it would seem to have ended them.
            findings.retain(|finding| finding.rule != rule_id::GUARANTEE_LOST);
            findings.extend(reported.hidden().cloned());
        }
        Self { reported, before, hidden, has_base }
    }

    /// Removes all fixes but those of the `chosen` findings from a later pass, which knows no base.
    ///
    /// A finding at a line that a fix wrote is this run's own, as when a misspelt key turns out to have a weak value. Its
    /// fix must stay in that file.
    pub(super) fn limit_fixes(
        &self,
        report: &mut Report,
        chosen: &[&Finding],
        is_rewritten: impl Fn(&FileSpan) -> bool,
    ) {
        let chosen: HashSet<_> = chosen.iter().map(|finding| finding_key(finding, self.reported)).collect();
        let is_in_scope = |finding: &Finding| {
            let Some(fix) = &finding.fix else { return false };
            let key = finding_key(finding, report);
            let is_uncovered =
                |at: &FileSpan| fix.edits.iter().all(|edit| edit.at.is_in(&at.source)) && is_rewritten(at);
            let is_reported =
                || !self.has_base || chosen.contains(&key) || finding.at.as_ref().is_some_and(is_uncovered);
            !self.hidden.contains(&key) && is_reported()
        };
        let in_scope: Vec<_> = report.findings.iter().map(is_in_scope).collect();
        for (finding, is_in_scope) in report.findings.iter_mut().zip(in_scope) {
            if !is_in_scope {
                finding.fix = None;
            }
        }
    }
}

fn finding_key<'a>(finding: &'a Finding, report: &'a Report) -> FindingKey<'a> {
    (report.file(finding.file).source().name(), finding.rule, &finding.keys)
}
