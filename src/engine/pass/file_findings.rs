//! Completes the merged findings in one file, and divides them into reported and suppressed ones.

use std::{
    cmp::Ordering,
    collections::{BTreeSet, HashMap},
};

use super::{
    declared_scope, duplicates::rendered_environment, finding_settings::FindingSettings,
    subjects::SubjectFinder,
};
use crate::{
    analysis::{
        finding::{AffectedClients, Appearance, Clause, FileId, Finding, Qualifier, Threshold},
        rule::add_profile,
        suppress::{self, Suppressed},
    },
    base::{rule_id, sort::sorted_unique, source::Span},
    engine::{
        load::{
            loaded::{Interest, LoadedFile},
            services,
        },
        notices::Detail,
        request::lookup::Lookup,
        rules::context::{self, Context},
    },
    input::{
        client::{Client, EvidenceLevel, ParsedFile},
        document::Gap,
    },
};

/// The findings in one file.
#[derive(Default)]
pub(crate) struct FileFindings {
    pub(crate) reported: Vec<Finding>,
    pub(crate) suppressed: Vec<Suppressed>,
    /// Findings for clients that do not depend on any requested file.
    pub(crate) unaffected: Vec<Finding>,
    /// The values in a chart or overlay that may be shown, because they become public settings.
    pub(crate) public_spans: Vec<Span>,
}

/// Applies the suppression comments of a file, and the configured severities, to the findings in it.
pub(super) fn apply_file_settings(
    mut found: Vec<Finding>,
    id: FileId,
    files: &[LoadedFile],
    context: &Context,
    lookup: &Lookup,
) -> FileFindings {
    let file = &files[id];
    if file.interest == Interest::Excluded {
        return FileFindings::default();
    }
    let applied = &file.task.applied;
    let is_requested = file.interest == Interest::Requested;
    let mut patch_gaps = if found.is_empty() { Vec::new() } else { file.parsed.gaps() };
    patch_gaps.retain(|gap| gap.digest.is_some());

    let mut subjects = SubjectFinder::default();
    for finding in &mut found {
        if lookup.options().detail == Detail::Full {
            let reason = explain_severity(finding, &finding.settings(files));
            finding.advice.clauses.extend(reason);
        }
        describe_clients(finding, file, files);
        let patches = patch_digests(finding, files, &patch_gaps);
        finding.reach.causes.patches = patches;
        if lookup.options().has_base {
            finding.subject = subjects.subject_of(finding, files).map(Box::new);
        }
        log::debug!("{}: {}: {:?}", file.name(), finding.rule, finding.evidence);
    }
    share_facts(&mut found);
    let settings_of_clients =
        if file.is_declared { apply_thresholds(&mut found, files) } else { HashMap::new() };

    let mut findings = FileFindings::default();
    let affected;
    (affected, findings.unaffected) =
        found.into_iter().partition(|finding| finding.is_affected || is_requested);

    // A comment is only known to be unused if all clients that read the file were checked.
    let is_fully_checked =
        is_requested && lookup.profiles.is_none() && (file.is_checked() || file.is_claimed);
    (findings.reported, findings.suppressed) = if is_fully_checked {
        let options = context.options(&file.task);
        suppress::apply(&file.rule_input(id), applied.releases, &options, affected)
    } else {
        suppress::silence(file.parsed.document(), id, affected)
    };

    // Severities come last, because the comments may have findings of their own.
    let suppressed = findings.suppressed.iter_mut().map(|suppressed| &mut suppressed.finding);
    for finding in findings.reported.iter_mut().chain(suppressed).chain(&mut findings.unaffected) {
        match settings_of_clients.get(&finding.appearance()) {
            Some(settings) => settings.adjust(finding),
            None => applied.selection.adjust(finding),
        }
    }
    findings
}

/// Records which clients have a finding in `file`, and names them in its message.
fn describe_clients(finding: &mut Finding, file: &LoadedFile, files: &[LoadedFile]) {
    let part = finding.client.client(files);
    let clients: Vec<&Client> = finding.client_ids().map(|id| id.client(files)).collect();
    let clients = clients.iter().copied();
    let environments = rendered_environments(finding, files);
    let scope = declared_scope::describe(clients.clone(), file.parsed.source().name());

    add_profile(finding, part);
    if !environments.is_empty() {
        finding.message.qualify(Qualifier::Environments(environments.clone()));
    }
    context::add_use_locations(finding, &file.parsed);
    if finding.shortfall.is_none()
        && finding.related.iter().any(|other| other.file != finding.file)
        && let Some(services) = services::describe_served(file.parsed.whole(), clients.clone())
    {
        finding.message.remark(services);
    }
    if let Some(scope) = &scope {
        finding.message.qualify(Qualifier::Scope(scope.clone()));
    }
    if let Some(shortfall) = &mut finding.shortfall {
        shortfall.qualify_client(part, &environments, scope);
    }

    let mut reach = AffectedClients::of(clients.clone());
    if is_about_client(finding, part, &file.parsed) {
        reach = reach.with_names(clients);
    }
    reach.causes = std::mem::take(&mut finding.reach.causes);
    finding.reach = reach.in_environments(environments, &finding.keys, part);
}

/// Makes the facts equal among findings that look the same, because they are one mistake on other releases or in other
/// roles. The last finding's facts win, unless they are the defaults, and the clients of all are kept.
fn share_facts(findings: &mut [Finding]) {
    let mut by_appearance = HashMap::<_, Vec<usize>>::new();
    for (index, finding) in findings.iter().enumerate() {
        by_appearance.entry(finding.appearance()).or_default().push(index);
    }

    for indices in by_appearance.into_values().filter(|indices| indices.len() > 1) {
        let mut shared = findings[indices[0]].clone();
        for other in indices[1..].iter().map(|index| &findings[*index]) {
            if let Some(mut shortfall) = other.shortfall.clone() {
                shortfall.clients.extend_from_slice(shared.clients_falling_short());
                shared.shortfall = Some(shortfall);
            }
            if let Some((subject, other)) = shared.subject.as_mut().zip(other.subject.as_ref()) {
                subject.clients.extend_from_slice(&other.clients);
                subject.ids.extend_from_slice(&other.ids);
            }
            if other.evidence != EvidenceLevel::Observed || other.reach != AffectedClients::default() {
                shared.evidence = other.evidence;
                shared.reach = other.reach.clone();
            }
        }

        for index in indices {
            let finding = &mut findings[index];
            finding.evidence = shared.evidence;
            finding.reach = shared.reach.clone();
            finding.shortfall.clone_from(&shared.shortfall);
            finding.subject.clone_from(&shared.subject);
        }
    }
}

/// Gives each finding of declared clients the strictest threshold of those clients, and returns their settings.
fn apply_thresholds(findings: &mut [Finding], files: &[LoadedFile]) -> HashMap<Appearance, FindingSettings> {
    let mut strictest = HashMap::new();
    for finding in &*findings {
        let earlier = strictest.remove(&finding.appearance());
        strictest.insert(
            finding.appearance(),
            earlier.into_iter().fold(finding.settings(files), FindingSettings::and),
        );
    }
    for finding in findings {
        finding.threshold = Threshold::OfClients(strictest[&finding.appearance()].threshold(finding));
    }
    strictest
}

/// Returns the rendered environments of a finding's clients, or none if any of the clients is not rendered.
fn rendered_environments(finding: &Finding, files: &[LoadedFile]) -> Vec<String> {
    let names: Option<Vec<_>> =
        finding.client_ids().map(|id| rendered_environment(id, files).cloned()).collect();
    sorted_unique(names.unwrap_or_default())
}

/// Returns the reason for a lowered severity. The project's own severities come last, and decide.
fn explain_severity(finding: &Finding, settings: &FindingSettings) -> Option<Clause> {
    let mut adjusted = finding.clone();
    settings.adjust(&mut adjusted);

    let reason = match adjusted.severity.cmp(&finding.severity) {
        Ordering::Less => "ackward.toml says so",
        Ordering::Equal => finding.lowered?,
        Ordering::Greater => return None,
    };
    Some(Clause::Note(format!("the severity is lowered because {reason}")))
}

/// Returns the digests of the unapplied patches and overrides that cause a finding.
fn patch_digests(finding: &Finding, files: &[LoadedFile], patch_gaps: &[Gap]) -> BTreeSet<u16> {
    let mut digests = BTreeSet::<u16>::new();
    if finding.rule == rule_id::REQUIREMENT_NOT_PROVED {
        digests.extend(
            finding
                .client_ids()
                .filter_map(|id| id.client(files).layered())
                .flat_map(|client| &client.deployment.patch_digests),
        );
    }
    if finding.keys.is_empty() {
        digests
            .extend(patch_gaps.iter().filter(|gap| gap.span == finding.span()).filter_map(|gap| gap.digest));
    }
    digests
}

/// Whether a finding is about the settings of `client`. A finding about a gap or the syntax of `file` is only filed
/// under its first client, whichever that is.
fn is_about_client(finding: &Finding, client: &Client, file: &ParsedFile) -> bool {
    let has_key =
        |configured: &Client| finding.keys.iter().any(|key| configured.last_by_raw_key(key).is_some());
    !finding.keys.is_empty() && (has_key(client) || !has_key(file.whole()))
}
