//! Says so if a finding comes from a change of release. Such a finding is at a line that the change did not touch.

use std::collections::HashMap;

use super::changed_lines::ChangedLines;
use crate::{
    analysis::{finding::Finding, rows::ListedClient, rule::File},
    base::version::VersionSet,
    engine::{
        pass::run::{Pass, Run},
        rules::context::{ClientFindings, Context},
    },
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

/// Returns the description of a change of release, by the index of each finding that it causes.
pub(super) fn findings_of_new_releases(
    pairs: &[[&ListedClient; 2]],
    lines: &ChangedLines<'_>,
    pass: &Pass,
    context: &Context,
) -> Vec<(usize, String)> {
    let was_read = pairs.iter().filter(|[before, _]| !before.releases.is_empty());
    let changes: HashMap<_, _> = was_read
        .filter_map(|pair @ [before, now]| {
            Some((&now.identity, (*pair, describe_release_change(before, now)?)))
        })
        .collect();

    let report = &pass.run.report;
    let mut trials = ReleaseTrials { run: &pass.run, context, results: HashMap::new() };
    let mut caused = Vec::new();
    for (index, finding) in report.findings.iter().enumerate() {
        let subject = finding.subject.as_deref();
        let mut clients = subject.into_iter().flat_map(|subject| &subject.clients);
        let Some(([before, now], change)) = clients.find_map(|client| changes.get(client)) else { continue };
        if has_new_line(finding, lines) {
            continue;
        }

        // If the settings changed too, only a check of them on both releases tells the cause.
        if before.settings_hash == now.settings_hash
            || (trials.reports(finding, now, now.releases) && !trials.reports(finding, now, before.releases))
        {
            caused.push((index, change.clone()));
        }
    }
    caused
}

/// Checks the current files on other releases, each at most once.
struct ReleaseTrials<'a> {
    run: &'a Run,
    context: &'a Context,
    results: HashMap<(&'a str, VersionSet), Option<ClientFindings>>,
}

impl<'a> ReleaseTrials<'a> {
    /// Whether the rule of `finding` reports a client on these releases.
    fn reports(&mut self, finding: &Finding, client: &'a ListedClient, releases: VersionSet) -> bool {
        let Self { run, context, results } = self;
        let findings = results.entry((&client.path, releases)).or_insert_with(|| {
            let (id, task) = run.tasks.with_ids().find(|(_, task)| task.input.shown == client.path)?;
            let parsed = &run.report.files[id].parsed;
            let file = File { id, parsed, classification: &task.classify(parsed) };
            Some(context.findings_by_client(task, &file, releases))
        });
        findings.as_ref().is_some_and(|findings| findings.has_rule(client.part, finding.rule))
    }
}

fn has_new_line(finding: &Finding, lines: &ChangedLines<'_>) -> bool {
    finding.related.iter().map(|related| &related.at).chain(&finding.at).any(|at| lines.is_new(at))
}
