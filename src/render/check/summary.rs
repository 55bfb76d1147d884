//! The summary line of a run: the number of findings, the releases checked, and anything omitted.

use std::collections::{BTreeSet, HashSet};

use super::exceptions::count_suppressed;
use crate::{
    analysis::{
        finding::{Finding, Severity},
        report::{Report, ReportedFile},
        suppress::SuppressedBy,
    },
    base::version::VersionSet,
    input::document::GapKind,
    render::{format_releases, join_and, pluralize},
};

/// Formats the summary line, such as `2 errors and 1 warning in 2 of 5 files, checked against kafka-clients
/// 3.9.1`.
pub fn summary(report: &Report) -> String {
    let has_known = report.suppressed.iter().any(|finding| finding.by == SuppressedBy::Baseline);
    let mut clauses = vec![findings_clause(report, has_known) + &release_clause(report)];
    clauses.extend(omission_clauses(report));
    clauses.join("; ")
}

/// Counts the findings that a baseline covers.
pub(super) fn count_existing(report: &Report) -> usize {
    report.suppressed.iter().filter(|finding| finding.by == SuppressedBy::Baseline).count()
}

/// Counts the existing findings, the suppressed ones and the files that were not fully checked.
pub(super) fn omission_clauses(report: &Report) -> Vec<String> {
    let mut clauses = Vec::new();
    let existing = count_existing(report);
    if existing > 0 {
        clauses.push(format!("{} not shown", pluralize(existing, "existing finding")));
    }
    let suppressed = count_suppressed(report);
    if suppressed > 0 {
        clauses.push(format!("{} suppressed", pluralize(suppressed, "finding")));
    }
    for (files, state, kinds) in summarize_gaps(report) {
        clauses.push(format!("{} {state}: {kinds}", pluralize(files, "file")));
    }
    clauses
}

fn findings_clause(report: &Report, has_known: bool) -> String {
    let counts = format_counts(report.findings.iter());
    let files = pluralize(report.files.len(), "file");
    match report.findings.iter().map(|finding| finding.file).collect::<HashSet<_>>().len() {
        0 if has_known => format!("no new findings in {files}"),
        0 if !report.suppressed.is_empty() => format!("no open findings in {files}"),
        0 => format!("nothing to report in {files}"),
        affected if affected == report.files.len() => format!("{counts} in {files}"),
        affected => format!("{counts} in {affected} of {files}"),
    }
}

/// Formats the number of findings by severity, such as `2 errors and 1 warning`.
pub(super) fn format_counts<'a>(findings: impl Iterator<Item = &'a Finding>) -> String {
    let severities: Vec<Severity> = findings.map(|finding| finding.severity).collect();
    let counts = [Severity::Error, Severity::Warning, Severity::Info].into_iter().filter_map(|severity| {
        let count = severities.iter().filter(|other| **other == severity).count();
        (count > 0).then(|| pluralize(count, severity.name()))
    });
    join_and(&counts.collect::<Vec<_>>())
}

/// Returns the report's files, except unread ones that are listed only because a finding points at them.
fn checked_files(report: &Report) -> impl Iterator<Item = &ReportedFile> {
    let too_old = report.not_checked.iter().filter(|gap| gap.kind == GapKind::OLD_CLIENT);
    let too_old: HashSet<&str> = too_old.map(|gap| gap.path.as_str()).collect();
    report.files.iter().filter(move |file| !file.roles.is_empty() && !too_old.contains(file.source().name()))
}

/// Returns the `checked against …` clause, or an empty string if the files have different releases.
pub(super) fn release_clause(report: &Report) -> String {
    let first = checked_files(report).next().map(|file| file.releases);
    match first.filter(|first| checked_files(report).all(|file| file.releases == *first)) {
        Some(set) if set == VersionSet::ALL => format!(", checked against all {} known releases", set.len()),
        Some(set) if set != set.intersection(VersionSet::ALL) => {
            format!(", checked against {}", set.format_with_library())
        }
        Some(set) => format!(", checked against kafka-clients {}", format_releases(set, VersionSet::ALL)),
        None => String::new(),
    }
}

/// Summarises the unchecked files and the partly checked files. Each item has the number of files, a label
/// for that state, and the kinds of gap.
pub(super) fn summarize_gaps(report: &Report) -> impl Iterator<Item = (usize, &'static str, String)> {
    let checked: HashSet<&str> = checked_files(report).map(|file| file.source().name()).collect();
    [(false, "not checked"), (true, "partly checked")].into_iter().filter_map(move |(is_checked, state)| {
        let entries = report.not_checked.iter().filter(|entry| checked.contains(&*entry.path) == is_checked);
        let (paths, titles): (HashSet<_>, BTreeSet<_>) =
            entries.map(|entry| (&entry.path, entry.title)).unzip();
        (!paths.is_empty()).then(|| (paths.len(), state, join_and(&Vec::from_iter(titles))))
    })
}
