//! Says so if a finding comes from a change of release. Such a finding is at a line that the change did not touch.

use std::collections::HashMap;

use super::changed_lines::ChangedLines;
use crate::{
    analysis::{finding::Finding, report::Report, rows::ListedClient},
    engine::lint::pass::run::Pass,
    input::client::FileSpan,
};

/// Describes how the release of a client changed, with the build file or the assumption behind the new one.
pub(super) fn describe_release_change(before: &ListedClient, now: &ListedClient) -> Option<String> {
    if before.releases == now.releases || now.releases.is_empty() {
        return None;
    }
    Some(format!("{} ({})", describe_replacement(before, now), now.release_reason))
}

/// Says which releases replace which, as in `3.9.1 replaces 3.0.0`.
pub(super) fn describe_replacement(before: &ListedClient, now: &ListedClient) -> String {
    let assumed = if now.is_release_assumed { "the assumed " } else { "" };
    let [old, new] = [before, now].map(|row| row.releases.format_with_library());
    format!("{assumed}{new} replaces {old}")
}

/// Returns the description of each change of release, by the index of each finding that it may have caused.
pub(super) fn findings_of_new_releases(
    pairs: &[[&ListedClient; 2]],
    lines: &ChangedLines<'_>,
    pass: &Pass,
) -> Vec<(usize, String)> {
    let was_read = pairs.iter().filter(|[before, _]| !before.releases.is_empty());
    let changes: HashMap<_, _> = was_read
        .filter_map(|[before, now]| Some((&now.identity, describe_release_change(before, now)?)))
        .collect();

    let report = &pass.run.report;
    let change_behind = |finding: &Finding| {
        let subject = pass.subjects.get(&finding.file)?.get(finding)?;
        let change = subject.clients.iter().find_map(|client| changes.get(client))?;
        (!has_new_line(finding, report, lines)).then(|| change.clone())
    };
    let findings = report.findings.iter().enumerate();
    findings.filter_map(|(index, finding)| Some((index, change_behind(finding)?))).collect()
}

fn has_new_line(finding: &Finding, report: &Report, lines: &ChangedLines<'_>) -> bool {
    let related = finding.related.iter().map(|related| (related.file, related.span));
    let mut places = related.chain(finding.span.map(|span| (finding.file, span)));

    places.any(|(file, span)| lines.is_new(&FileSpan { source: report.file(file).source().clone(), span }))
}
