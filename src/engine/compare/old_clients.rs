//! Limits a finding to the clients for which it is new. The clients that load one line share its finding.

use std::{collections::HashSet, sync::Arc};

use super::changed_lines::ChangedLines;
use crate::{
    analysis::{
        finding::{AffectedClients, Clause, ClientId, Finding, Subject},
        report::Report,
    },
    base::{
        rule_id,
        sort::sorted_unique,
        text::{and_more, join_and},
    },
    engine::{edit::hidden_findings::HiddenFindings, pass::shared_edits::SHARED_LINE},
    input::document::ClientIdentity,
};

/// The reason for no fix if old clients lack a required key too. They need not share a line with the new one.
const SHARED_OMISSION: &str = "older clients lack it too; add it to the new client's own settings";

/// Takes the old clients of each finding out of the scope that a baseline records, and removes the advice that would
/// change or excuse them too.
pub(super) fn limit_to_new_clients(report: &mut Report, lines: &ChangedLines<'_>) {
    let mut findings = std::mem::take(&mut report.findings);
    for finding in &mut findings {
        remove_fix_of_old_finding(finding, lines);
        limit_scope(finding, report);
    }
    report.findings = findings;

    // Only the help of a loss dictates a comment.
    if report.findings.iter().any(|finding| finding.rule == rule_id::GUARANTEE_LOST) {
        let hidden = HiddenFindings::of(report);
        let shared: Vec<_> =
            report.findings.iter().map(|finding| hidden.are_excused_at_line(finding)).collect();
        for (finding, is_shared) in report.findings.iter_mut().zip(shared) {
            finding.advice.shares_line_with_old_finding = is_shared;
        }
    }
}

fn limit_scope(finding: &mut Finding, report: &Report) {
    let Some(subject) = finding.subject.as_deref_mut() else { return };
    // Such a finding is new for another reason, such as a second copy of its line.
    if subject.new_clients().next().is_none() {
        subject.had_mistake.clear();
    }
    if subject.had_mistake.is_empty() {
        return;
    }

    // A baseline must keep covering the clients that it accepted, even if their line is now another one.
    let clients = subject.ids.iter().copied().zip(&subject.clients);
    let (unaccepted, to_accept): (Vec<_>, Vec<_>) =
        clients.partition(|(_, client)| subject.unaccepted.contains(*client));
    if !unaccepted.is_empty() {
        subject.old_reach = Some(part_of(&finding.reach, unaccepted, report));
        finding.reach = part_of(&finding.reach, to_accept, report);
    }
    let limit = name_new_clients(subject);
    finding.advise(Clause::Caution(limit));
}

/// Removes a fix that would also end the finding of an old client. Only a trial shows which other clients a fix changes.
fn remove_fix_of_old_finding(finding: &mut Finding, lines: &ChangedLines<'_>) {
    if finding.fix.is_none() {
        return;
    }
    let fixes_new_lines = finding.fixed_lines().all(|line| line.is_some_and(|at| lines.is_new(at)));
    let Some(subject) = finding.subject.as_deref_mut() else { return };
    subject.fixes_new_lines = fixes_new_lines;

    let is_copy = fixes_new_lines && subject.new_clients().next().is_none();
    if !subject.had_mistake.is_empty() && !is_copy {
        let is_omission = subject.mistake.is_about_requirement() && subject.mistake.is_omission();
        finding.advise(Clause::NoFix(if is_omission { SHARED_OMISSION } else { SHARED_LINE }));
    }
}

/// Returns the note that tells the new clients from the old ones, which the message names too.
fn name_new_clients(subject: &Subject) -> String {
    const MAX_NAMED: usize = 3;

    let old_services: HashSet<_> = subject.old_clients().map(|(_, client)| &client.service).collect();
    let names = sorted_unique(subject.new_clients().map(|(_, client)| {
        if old_services.contains(&client.service) && !client.environments.is_empty() {
            format!("{} in {}", client.service, join_and(&client.environments))
        } else {
            client.service.clone()
        }
    }));
    let shown = &names[..names.len().min(MAX_NAMED)];
    format!("this finding is new only for {}{}", shown.join(", "), and_more(names.len() - shown.len()))
}

/// Returns the part of a finding's scope that some of its clients make up.
fn part_of(
    whole: &AffectedClients,
    clients: Vec<(ClientId, &Arc<ClientIdentity>)>,
    report: &Report,
) -> AffectedClients {
    let (ids, identities): (Vec<_>, Vec<_>) = clients.into_iter().unzip();
    let parts: Option<Vec<_>> = ids.into_iter().map(|id| report.client(id)).collect();
    let rendered = identities.iter().filter_map(|identity| Some(identity.rendered.as_ref()?.name.as_str()));
    whole.part_of(parts.as_deref(), rendered)
}
