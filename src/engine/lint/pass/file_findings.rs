//! Turns the violations in one file into its reported and suppressed findings.

use std::collections::HashMap;

use super::{
    finding_settings::FindingSettings,
    violations::{ClientViolation, rendered_environment},
};
use crate::{
    analysis::{
        finding::{FileId, Finding},
        report::{Causes, FindingFacts, FindingKey, Reach},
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
        request::lookup::GateOptions,
        rules::context::{self, Context},
    },
    input::document::{Document, describe_environments},
};

/// The findings in one file.
#[derive(Default)]
pub(crate) struct FileFindings {
    pub(crate) reported: Vec<Finding>,
    pub(crate) suppressed: Vec<Suppressed>,
    /// Findings for clients that do not depend on any requested file.
    pub(crate) unaffected: Vec<Finding>,
    pub(crate) evidence: FindingFacts,
    pub(crate) subjects: super::subjects::Subjects,
}

/// Returns the reason for a lowered severity. The project's own severities come last, and decide.
fn explain_severity(finding: &Finding, lowered: Option<&str>, settings: &FindingSettings) -> Option<Clause> {
    let mut adjusted = finding.clone();
    settings.adjust(&mut adjusted);
    let configured = (adjusted.severity < finding.severity).then_some("ackward.toml or its preset says so");

    let reason = configured.or(lowered).filter(|_| adjusted.severity <= finding.severity)?;
    Some(Clause::Note(format!("the severity is lowered because {reason}")))
}

/// Whether a finding is about the settings of `client`. A finding about a gap or the syntax of `file` is only filed
/// under its first client, whichever that is.
fn is_about_client(finding: &Finding, client: &Document, file: &Document) -> bool {
    let has_key =
        |document: &Document| finding.keys.iter().any(|key| document.last_by_raw_key(key).is_some());
    !finding.keys.is_empty() && (has_key(client) || !has_key(file))
}

/// Applies the suppression comments of a file, and the configured severities, to the findings in it.
pub(super) fn apply_file_settings(
    found: Vec<ClientViolation>,
    index: usize,
    files: &[LoadedFile],
    context: &Context,
    has_all_profiles: bool,
    gate: &GateOptions,
) -> FileFindings {
    let file = &files[index];
    if file.interest == Interest::Excluded {
        return FileFindings::default();
    }
    let applied = &file.task.applied;
    let is_requested = file.interest == Interest::Requested;
    let mut affected = Vec::with_capacity(found.len());
    let mut unaffected = Vec::new();
    let mut subjects = super::subjects::Subjects::default();
    let mut table = FindingFacts::default();
    let mut patch_gaps = if found.is_empty() { Vec::new() } else { file.document.gaps() };
    patch_gaps.retain(|gap| gap.digest.is_some());
    let mut settings_by_finding = HashMap::<_, FindingSettings>::new();
    for found in found {
        let settings = found.settings(files);
        let ClientViolation { violation, client, is_affected, also_in, problems, .. } = found;
        let Violation { finding, mut advice, evidence, shortfall, lowered, corrections, .. } = violation;
        let mut finding = with_profile_suffix(finding, &files[client.file].parts()[client.part]);
        let environments =
            also_in.iter().chain([&client]).map(|id| rendered_environment(*id, files).cloned());
        let environments = sorted_unique(environments.collect::<Option<Vec<_>>>().unwrap_or_default());
        if !environments.is_empty() {
            let names = describe_environments(&environments);
            let (start, end) = if finding.message.ends_with('?') { (" (", ")") } else { (", ", "") };
            finding.message = format!("{}{start}in {names}{end}", finding.message);
        }
        if gate.detail == Detail::Full {
            advice.clauses.extend(explain_severity(&finding, lowered, &settings));
        }
        table.advice().set(advice, &mut finding);
        context::add_use_locations(&mut finding, &file.document);
        let clients = also_in.iter().chain([&client]).map(|id| &files[id.file].parts()[id.part]);
        if shortfall.is_none() && finding.related.iter().any(|other| other.file != finding.file) {
            finding.message.extend(services::served_suffix(&file.document, clients.clone()));
        }
        let scope = super::declared_scope::describe(clients.clone(), file.document.source().name());
        finding.message.extend(scope.as_ref().map(|scope| format!(" ({scope})")));
        let gaps = patch_gaps.iter().filter(|gap| finding.keys.is_empty() && gap.span == finding.span);
        let unproved = clients.clone().filter(|_| finding.rule == rule_id::REQUIREMENT_NOT_PROVED);
        let patches =
            unproved.filter_map(|part| part.client()).flat_map(|client| client.patch_digests.clone());
        let patches = patches.chain(gaps.filter_map(|gap| gap.digest)).collect();
        let causes = Causes { patches, problems };
        if gate.has_base {
            subjects.insert(&finding, shortfall.as_deref(), &causes, client, &also_in, files);
            subjects.record_corrected_group(&finding, &corrections);
        }
        if let Some(mut shortfall) = shortfall {
            shortfall.is_strict = applied.project.has_strict_requirements();
            shortfall.qualify_client(&files[client.file].parts()[client.part], &environments, scope);
            table.insert_shortfall(&finding, *shortfall);
        }
        let part = &files[client.file].parts()[client.part];
        let named = clients.clone().filter(|_| is_about_client(&finding, part, &file.document));
        let reach = Reach::of(clients).with_names(named).with_causes(causes);
        let reach = reach.in_environments(environments, &finding.keys, part);
        log::debug!("{}: {}: {evidence:?}", file.task.input.shown, finding.rule);
        table.insert(&finding, evidence, reach);
        if file.is_declared {
            let key = FindingKey::of(&finding);
            let all = settings_by_finding.remove(&key).into_iter().fold(settings, FindingSettings::and);
            table.insert_threshold(&finding, all.threshold(&finding));
            settings_by_finding.insert(key, all);
        }
        if is_affected || is_requested { &mut affected } else { &mut unaffected }.push(finding);
    }
    let demands = |finding: &Finding| table.demands(finding);
    // A comment is only known to be unused if all clients that read the file were checked.
    let (mut reported, suppressed) =
        if is_requested && has_all_profiles && (file.is_checked() || file.is_claimed) {
            let input = file.rule_input(index);
            let options = context.options(&file.task);
            suppress::apply_with_demands(&input, applied.clients, &options, affected, &demands)
        } else {
            suppress::silence_with_demands(&file.document, FileId(index), affected, &demands)
        };
    for finding in reported.iter_mut().chain(&mut unaffected) {
        match settings_by_finding.get(&FindingKey::of(finding)) {
            Some(settings) => settings.adjust(finding),
            None => applied.selection.adjust(finding),
        }
    }
    FileFindings { reported, suppressed, unaffected, evidence: table, subjects }
}
