//! Turns the violations in one file into its reported and suppressed findings.

use std::{
    cmp::Ordering,
    collections::{BTreeSet, HashMap},
};

use super::{
    declared_scope,
    finding_settings::FindingSettings,
    subjects::Subjects,
    violations::{ClientViolation, rendered_environment},
};
use crate::{
    analysis::{
        finding::{FileId, Finding},
        report::{AffectedClients, Causes, FindingFacts, FindingKey},
        rule::{Clause, Violation, with_profile_suffix},
        suppress::{self, Suppressed},
    },
    base::rule_id,
    base::sort::sorted_unique,
    engine::lint::{
        Detail,
        load::{
            loaded::{Interest, LoadedFile},
            services,
        },
        request::lookup::Lookup,
        rules::context::{self, Context},
    },
    input::document::{Document, Gap, describe_environments},
};

/// The findings in one file.
#[derive(Default)]
pub(crate) struct FileFindings {
    pub(crate) reported: Vec<Finding>,
    pub(crate) suppressed: Vec<Suppressed>,
    /// Findings for clients that do not depend on any requested file.
    pub(crate) unaffected: Vec<Finding>,
    pub(crate) evidence: FindingFacts,
    pub(crate) subjects: Subjects,
}

/// Applies the suppression comments of a file, and the configured severities, to the findings in it.
pub(super) fn apply_file_settings(
    violations: Vec<ClientViolation>,
    index: usize,
    files: &[LoadedFile],
    context: &Context,
    lookup: &Lookup,
) -> FileFindings {
    let file = &files[index];
    if file.interest == Interest::Excluded {
        return FileFindings::default();
    }
    let applied = &file.task.applied;
    let is_requested = file.interest == Interest::Requested;
    let mut patch_gaps = if violations.is_empty() { Vec::new() } else { file.document.gaps() };
    patch_gaps.retain(|gap| gap.digest.is_some());

    let mut findings = FileFindings::default();
    let mut affected = Vec::with_capacity(violations.len());
    let mut settings_by_finding = HashMap::<_, FindingSettings>::new();
    for violation in violations {
        let settings = violation.settings(files);
        let is_affected = violation.is_affected || is_requested;
        let environments = rendered_environments(&violation, files);
        let ClientViolation { violation, client, also_in, problems, .. } = violation;
        let Violation { finding, mut advice, evidence, shortfall, lowered, corrections, .. } = violation;
        let part = client.document(files);
        let clients = also_in.iter().chain([&client]).map(|id| id.document(files));

        // Complete the message and the help.
        let mut finding = with_profile_suffix(finding, part);
        if !environments.is_empty() {
            let names = describe_environments(&environments);
            let (start, end) = if finding.message.ends_with('?') { (" (", ")") } else { (", ", "") };
            finding.message = format!("{}{start}in {names}{end}", finding.message);
        }
        if lookup.gate.detail == Detail::Full {
            advice.clauses.extend(explain_severity(&finding, lowered, &settings));
        }
        findings.evidence.advice().set(advice, &mut finding);

        context::add_use_locations(&mut finding, &file.document);
        if shortfall.is_none() && finding.related.iter().any(|other| other.file != finding.file) {
            finding.message.extend(services::served_suffix(&file.document, clients.clone()));
        }
        let scope = declared_scope::describe(clients.clone(), file.document.source().name());
        finding.message.extend(scope.as_ref().map(|scope| format!(" ({scope})")));

        // Record the facts of the finding. Its message must not change from here on, because it is part of their key.
        let causes = Causes { patches: patch_digests(&finding, clients.clone(), &patch_gaps), problems };
        if lookup.gate.has_base {
            findings.subjects.insert(&finding, shortfall.as_deref(), &causes, client, &also_in, files);
            findings.subjects.record_corrected_group(&finding, &corrections);
        }
        if let Some(mut shortfall) = shortfall {
            shortfall.qualify_client(part, &environments, scope);
            findings.evidence.insert_shortfall(&finding, *shortfall);
        }

        let mut reach = AffectedClients::of(clients.clone());
        if is_about_client(&finding, part, &file.document) {
            reach = reach.with_names(clients);
        }
        let reach = reach.with_causes(causes).in_environments(environments, &finding.keys, part);
        log::debug!("{}: {}: {evidence:?}", file.name(), finding.rule);
        findings.evidence.insert(&finding, evidence, reach);

        if file.is_declared {
            let key = FindingKey::of(&finding);
            let combined = settings_by_finding.remove(&key).into_iter().fold(settings, FindingSettings::and);
            findings.evidence.insert_threshold(&finding, combined.threshold(&finding));
            settings_by_finding.insert(key, combined);
        }
        let list = if is_affected { &mut affected } else { &mut findings.unaffected };
        list.push(finding);
    }

    let demands = |finding: &Finding| findings.evidence.demands(finding);
    // A comment is only known to be unused if all clients that read the file were checked.
    let is_fully_checked =
        is_requested && lookup.profiles.is_none() && (file.is_checked() || file.is_claimed);
    (findings.reported, findings.suppressed) = if is_fully_checked {
        let options = context.options(&file.task);
        suppress::apply_with_demands(&file.rule_input(index), applied.clients, &options, affected, &demands)
    } else {
        suppress::silence_with_demands(&file.document, FileId(index), affected, &demands)
    };

    // Severities come last, because the comments may have findings of their own.
    let suppressed = findings.suppressed.iter_mut().map(|suppressed| &mut suppressed.finding);
    for finding in findings.reported.iter_mut().chain(suppressed).chain(&mut findings.unaffected) {
        match settings_by_finding.get(&FindingKey::of(finding)) {
            Some(settings) => settings.adjust(finding),
            None => applied.selection.adjust(finding),
        }
    }
    findings
}

/// Returns the rendered environments of a violation's clients, or none if any of the clients is not rendered.
fn rendered_environments(violation: &ClientViolation, files: &[LoadedFile]) -> Vec<String> {
    let clients = violation.also_in.iter().chain([&violation.client]);
    let names: Option<Vec<_>> = clients.map(|id| rendered_environment(*id, files).cloned()).collect();
    sorted_unique(names.unwrap_or_default())
}

/// Returns the reason for a lowered severity. The project's own severities come last, and decide.
fn explain_severity(finding: &Finding, lowered: Option<&str>, settings: &FindingSettings) -> Option<Clause> {
    let mut adjusted = finding.clone();
    settings.adjust(&mut adjusted);

    let reason = match adjusted.severity.cmp(&finding.severity) {
        Ordering::Less => "ackward.toml says so",
        Ordering::Equal => lowered?,
        Ordering::Greater => return None,
    };
    Some(Clause::Note(format!("the severity is lowered because {reason}")))
}

/// Returns the digests of the unapplied patches and overrides that cause a finding.
fn patch_digests<'a>(
    finding: &Finding,
    clients: impl Iterator<Item = &'a Document>,
    patch_gaps: &[Gap],
) -> BTreeSet<u16> {
    let mut digests = BTreeSet::<u16>::new();
    if finding.rule == rule_id::REQUIREMENT_NOT_PROVED {
        digests.extend(clients.filter_map(Document::client).flat_map(|client| &client.patch_digests));
    }
    if finding.keys.is_empty() {
        digests.extend(patch_gaps.iter().filter(|gap| gap.span == finding.span).filter_map(|gap| gap.digest));
    }
    digests
}

/// Whether a finding is about the settings of `client`. A finding about a gap or the syntax of `file` is only filed
/// under its first client, whichever that is.
fn is_about_client(finding: &Finding, client: &Document, file: &Document) -> bool {
    let has_key =
        |document: &Document| finding.keys.iter().any(|key| document.last_by_raw_key(key).is_some());
    !finding.keys.is_empty() && (has_key(client) || !has_key(file))
}
