//! Compares two reports and keeps only the findings that are new or more severe.

use std::{collections::BTreeMap, mem::take};

use super::{
    Report,
    baseline::{Baseline, BaselineRoot, Known, baseline_entries},
    client_names::ClientNames,
};
use crate::{
    analysis::finding::{AffectedClients, Finding, Severity},
    base::sort::group_by_key,
};

/// Suppresses the findings of `now` that `before` already had with at least the same severity, and returns
/// their number. Findings are matched as in a baseline. `renames` maps old paths to new ones.
pub fn retain_regressions(
    before: (&Report, &BaselineRoot),
    renames: &BTreeMap<String, String>,
    now: (&mut Report, &BaselineRoot),
) -> usize {
    let (report, root) = now;
    let matches = match_in_place((before.0, before.1, renames), (report, root, &BTreeMap::new()));
    Baseline::suppress(report, &matches.iter().map(Option::is_some).collect::<Vec<_>>());
    matches.iter().flatten().count()
}

/// A report with its root, and the current paths of its renamed files.
type Revision<'a> = (&'a Report, &'a BaselineRoot, &'a BTreeMap<String, String>);

fn renamed_entries((report, root, renames): Revision<'_>) -> impl Iterator<Item = (Known, &Finding)> {
    let entries = baseline_entries(report, root).into_iter().map(move |entry| {
        let path = renames.get(entry.path()).cloned();
        entry.with_path(path)
    });
    entries.zip(&report.findings)
}

/// Returns, for each finding of `now`, the index of the finding in the same file of `before` that covers it.
pub(crate) fn match_in_place(before: Revision<'_>, now: Revision<'_>) -> Vec<Option<usize>> {
    let unmatched = renamed_entries(before).enumerate().map(|(index, (mut entry, finding))| {
        let reach = take(&mut entry.reach);
        (entry, (finding.severity, reach, index))
    });
    let mut unmatched = group_by_key(unmatched);
    // Sort by descending severity, so that the least severe match is used and the others remain for other
    // findings.
    for (_, earlier) in &mut unmatched {
        earlier.sort_by(|a, b| b.cmp(a));
    }
    let names = ClientNames::of(now.0);
    let mut take_match =
        |entry: &Known, reach: &AffectedClients, finding: &Finding, needs_same_clients: bool| {
            let at = unmatched.binary_search_by(|(earlier, _)| earlier.cmp(entry)).ok()?;
            let earlier = &mut unmatched[at].1;
            let covers = |(severity, old, index): &(Severity, AffectedClients, usize)| {
                *severity >= finding.severity
                    && (!needs_same_clients || has_same_clients(&before.0.findings[*index], finding))
                    && old.covers(reach, names.in_use(finding.file))
            };
            // A narrow finding must not use up the match of a wider one.
            let equal = earlier.iter().rposition(|old| old.1 == *reach && covers(old));
            equal.or_else(|| earlier.iter().rposition(covers)).map(|index| earlier.remove(index).2)
        };

    let current: Vec<_> =
        renamed_entries(now).map(|(mut entry, finding)| (take(&mut entry.reach), entry, finding)).collect();
    let mut matches = vec![None; current.len()];
    // A client keeps its own old finding, even if another client above it in the file now has an equal one.
    for needs_same_clients in [true, false] {
        for (matched, (reach, entry, finding)) in
            matches.iter_mut().zip(&current).filter(|(matched, _)| matched.is_none())
        {
            *matched = take_match(entry, reach, finding, needs_same_clients);
        }
    }
    matches
}

fn has_same_clients(a: &Finding, b: &Finding) -> bool {
    a.subject.as_ref().zip(b.subject.as_ref()).is_some_and(|(a, b)| a.clients == b.clients)
}
