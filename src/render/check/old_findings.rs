//! Restores the findings that a comparison hides, for the systems that close every alert which a report lacks.

use std::collections::HashMap;

use super::merge::copy_with;
use crate::analysis::{
    report::{MAX_FINDINGS, Report},
    suppress::{Suppressed, SuppressedBy},
};

/// Returns the findings of a plain run, and those that the comparison adds. `exceptions` has those that a baseline accepts,
/// because the report marks them like the findings of the base revision.
pub(crate) fn with_old_findings(report: &Report, exceptions: &[Suppressed]) -> Report {
    let is_hidden = |suppressed: &&Suppressed| suppressed.by == SuppressedBy::Baseline;
    let mut accepted = HashMap::<_, usize>::new();
    for Suppressed { finding, .. } in exceptions.iter().filter(is_hidden) {
        *accepted.entry(finding.appearance()).or_default() += 1;
    }

    let mut findings = report.findings.clone();
    for Suppressed { finding, .. } in report.suppressed.iter().filter(is_hidden) {
        match accepted.get_mut(&finding.appearance()) {
            Some(count @ 1..) => *count -= 1,
            _ => findings.push(finding.clone()),
        }
    }

    let mut whole = copy_with(report, findings);
    whole.cap_findings(MAX_FINDINGS);
    whole
}
