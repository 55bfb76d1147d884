//! The findings of before and of now → those that are worse now.

use std::{collections::BTreeMap, mem::take};

use super::{
    Reach, Report,
    baseline::{Base, Known, known},
};
use crate::{
    analysis::finding::{Finding, Severity},
    analysis::suppress::{By, Suppressed},
    base::sort::grouped,
};

/// Moves the findings that were there before, and were at least as bad, to the suppressed ones; says how
/// many. A finding is known again as a baseline knows it. `renames` leads from the old paths to the new ones.
pub fn keep_worse(
    before: (&Report, &Base),
    renames: &BTreeMap<String, String>,
    now: (&mut Report, &Base),
) -> usize {
    let mut left = Vec::new();
    for (mut known, finding) in known(before.0, before.1).into_iter().zip(&before.0.findings) {
        let (new_path, reach) = (renames.get(known.path()).cloned(), take(&mut known.reach));
        left.push((known.moved_to(new_path), (finding.severity, reach)));
    }
    let mut left = grouped(left);
    // The mildest one that is bad enough comes last, so that the worse ones remain for other findings.
    for (_, earlier) in &mut left {
        earlier.sort_by(|a, b| b.cmp(a));
    }
    let (report, base) = now;
    let functions = report.functions();
    let mut is_known = |(mut known, finding): (Known, &Finding)| {
        let reach = take(&mut known.reach);
        let at = left.binary_search_by(|(earlier, _)| earlier.cmp(&known)).ok()?;
        let earlier = &mut left[at].1;
        let covers = |(severity, old): &(Severity, Reach)| {
            *severity >= finding.severity && old.covers(&reach, &functions)
        };
        earlier.iter().rposition(covers).map(|index| earlier.remove(index))
    };
    let covered: Vec<bool> =
        known(report, base).into_iter().zip(&report.findings).map(|pair| is_known(pair).is_some()).collect();
    let (mut kept, before) = (Vec::new(), report.suppressed.len());
    for (finding, is_covered) in take(&mut report.findings).into_iter().zip(covered) {
        if is_covered {
            report.suppressed.push(Suppressed { finding, by: By::Baseline, reason: None });
        } else {
            kept.push(finding);
        }
    }
    report.findings = kept;
    report.suppressed.len() - before
}
