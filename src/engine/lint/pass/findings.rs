//! Runs the rules on all loaded clients, and assigns each finding to the file that contains the value.

use std::{
    collections::{BTreeSet, HashMap, hash_map::Entry},
    path::Path,
    sync::Arc,
};

use super::partly_checked::find_partly_checked;
#[cfg(feature = "tree-sitter")]
use crate::engine::lint::load::settings_files;
use crate::{
    analysis::finding::{Edit, FileId, Finding, Related},
    analysis::report::{Causes, FindingFacts, Reach},
    analysis::rows::UNCOMMITTED_READS,
    analysis::rule::{Evaluation, Rule, Violation, rule, with_profile_suffix},
    analysis::suppress::{self, Suppressed},
    base::sort::sorted_unique,
    base::source::Span,
    engine::lint::{
        boundary::{BoundaryResults, compare_pipelines},
        load::{
            inventory::Inventory,
            loaded::{ClientId, Interest, LoadedFile},
            services,
        },
        parallel,
        request::lookup::{Lookup, Purpose},
        rules::{
            assumptions::Assumptions,
            context::{self, Context},
            failed_start::FailedStarts,
            gate::{check_requirements_and_gaps, has_requirements, window_gap_violation},
            groups::ClientGroup,
            project_text,
        },
        window::{WindowResults, WindowViolation},
    },
    input::assembly::Files,
    input::document::describe_environments,
    txn_window::inputs::BROKER_MAX_KEY,
};
use crate::{engine::lint::Detail, engine::lint::load::rendering::locations};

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

/// A rule violation and the client in which it was found.
struct ClientViolation {
    violation: Violation,
    client: ClientId,
    is_affected: bool,
    /// The other clients with the same finding.
    also_in: Vec<ClientId>,
    /// The locations in charts and overlays that hold the finding's values. Only values that may be shown are
    /// included.
    public: Vec<(FileId, Span)>,
    /// The reasons why a timeout does not fit its saved window.
    problems: BTreeSet<String>,
}

/// The results of all rules. The lists have one element for each loaded file, and file ids are their indices.
pub(crate) struct Collected {
    pub(crate) findings: Vec<FileFindings>,
    pub(crate) evaluations: Vec<Evaluation>,
    pub(crate) boundary: BoundaryResults,
}

/// Runs all rules, and adds the results of the pipelines and the saved windows.
pub(crate) fn collect(
    inventory: &Inventory,
    context: &Context,
    lookup: &Lookup,
    windows: &mut WindowResults,
) -> Collected {
    let (files, has_all_profiles) = (&inventory.files, lookup.profiles.is_none());
    let runs_rules = lookup.gate.purpose != Purpose::Standings;
    let groups = if runs_rules { ClientGroup::all(files, &inventory.links, context) } else { Vec::new() };
    let assumptions = Assumptions::new(inventory, &groups, context);
    let has_requirements = has_requirements(inventory, lookup);
    let from_clients = parallel::map((0..files.len()).collect(), |index| {
        let mut evaluation = Evaluation::default();
        let violations = if runs_rules { check_file(&files[index], index, context) } else { Vec::new() };
        let mut found = attribute_to_clients(violations, index, files);
        found.retain(|found| !assumptions.is_superseded(&found.violation.finding, found.client));
        correct_by_code(&mut found, &files[index], &inventory.cache, &assumptions);
        found.extend(attribute_to_clients(
            check_requirements_and_gaps(inventory, index, has_requirements, lookup, context, &mut evaluation),
            index,
            files,
        ));
        (found, evaluation)
    });
    let (from_clients, evaluations) = from_clients.into_iter().unzip();
    let from_groups = parallel::map(groups.iter().collect(), |group| {
        let mut found = check_group(group, files, context);
        for found in &mut found {
            assumptions.downgrade_if_handled_in_code(&mut found.violation);
        }
        found
    });
    let mut by_file: Vec<Vec<ClientViolation>> = files.iter().map(|_| Vec::new()).collect();
    let mut all = merge_deployed_defaults(from_clients, files);
    all.extend(from_groups.into_iter().flatten());
    let mut boundary = if runs_rules {
        compare_pipelines(inventory, context, lookup, &assumptions)
    } else {
        BoundaryResults::default()
    };
    add_pipeline_results(&mut all, &mut boundary);
    add_window_results(&mut all, windows, inventory, lookup);
    // An environment that a base revision only anticipates never ran, so it had no finding.
    all.retain(|found| {
        files[found.client.file].parts()[found.client.part]
            .declared()
            .is_none_or(|own| own.added_later_by().is_none())
    });
    for found in &mut all {
        relocate(&mut found.violation.finding, inventory);
        move_to_suppressing_file(&mut found.violation, found.client.file, files);
        move_to_override(&mut found.violation, found.client, inventory);
    }
    #[cfg(feature = "tree-sitter")]
    {
        let findings: Vec<_> = all.iter().map(|found| (found.client, &found.violation.finding)).collect();
        let mut is_superseded = settings_files::superseded_findings(&findings, inventory).into_iter();
        all.retain(|_| is_superseded.next() != Some(true));
    }
    if inventory.renders.is_enabled {
        all = parallel::map_heavy(merge_inherited_from_workers(all, inventory), |mut found| {
            found.public = locations::move_finding(&mut found.violation, found.client, inventory);
            found
        });
    }
    let public: Vec<_> = all.iter().flat_map(|found| found.public.iter().copied()).collect();
    let selected = all.iter().map(|found| (found.client, &found.violation.finding));
    let failed_starts = FailedStarts::of(
        selected.filter(|(_, finding)| files[finding.file.0].task.applied.selection.is_selected(finding)),
    );
    for found in all {
        by_file[found.violation.finding.file.0].push(found);
    }
    let dependents = inventory.dependents();
    let partly_checked = Arc::new(find_partly_checked(files, has_all_profiles));
    let findings = parallel::map(by_file.into_iter().enumerate().collect(), |(index, mut found)| {
        drop_unaffected_clients(&mut found, &files[index], lookup);
        let mut found = merge_duplicates(found, files);
        found.retain_mut(|ClientViolation { violation, client, also_in, .. }| {
            failed_starts.adjust(&mut violation.finding, *client, also_in)
        });
        for found in &mut found {
            found.mark_fix_unsafe_if_shared(files, &dependents);
            // Do this after merging, because a baseline has one entry for all such clients of a file.
            if rendered_environment(found.client, files).is_none() {
                found.violation.anchor_requirement(&files[found.client.file].parts()[found.client.part]);
            }
        }
        let mut findings =
            apply_file_settings(found, index, files, context, has_all_profiles, lookup.gate.detail);
        findings.evidence.partly_checked =
            (files[index].is_declared && !partly_checked.is_empty()).then(|| Arc::clone(&partly_checked));
        findings.evidence.public =
            public.iter().filter(|(file, _)| file.0 == index).map(|(_, span)| *span).collect();
        if inventory.renders.file(&files[index].document).is_some() {
            // A rendered file contains copies of the project's suppression comments. Its only remaining findings are
            // about those copies.
            return FileFindings::default();
        }
        findings
    });
    Collected { findings, evaluations, boundary }
}

/// Drops or lowers the findings of a file that the rest of its module contradicts.
fn correct_by_code(
    found: &mut Vec<ClientViolation>,
    file: &LoadedFile,
    cache: &Files,
    assumptions: &Assumptions<'_>,
) {
    found.retain_mut(|ClientViolation { violation, client, .. }| {
        project_text::stands_despite_lookups(violation, file, &file.parts()[client.part], cache)
    });
    for ClientViolation { violation, .. } in found {
        project_text::downgrade_if_login_is_supplied(violation, file, cache);
        assumptions.downgrade_if_handled_in_code(violation);
    }
}

/// Drops the findings in a declared file whose clients are only loaded beside the requested ones. A merged finding
/// would include those clients, and a baseline would accept it for them too.
fn drop_unaffected_clients(found: &mut Vec<ClientViolation>, file: &LoadedFile, lookup: &Lookup) {
    // A base revision needs all findings, because the change may make a client depend on a requested file.
    if file.is_declared && file.interest == Interest::Related && !lookup.is_base_revision() {
        found.retain(|found| found.is_affected);
    }
}

/// Adds the findings of the pipelines' readers. A reader may also have been compared with a writer in its own
/// application or directory. It then keeps that finding, unless the pipeline's is more severe.
fn add_pipeline_results(all: &mut Vec<ClientViolation>, boundary: &mut BoundaryResults) {
    let mut from_pipelines = std::mem::take(&mut boundary.findings);
    all.retain_mut(|found| {
        if found.violation.finding.rule != UNCOMMITTED_READS {
            return true;
        }
        boundary.compared_readers.insert(found.client);
        let Some(other) = from_pipelines.get(&found.client) else { return true };
        if other.violation.finding.severity > found.violation.finding.severity {
            return false;
        }
        found.is_affected |= other.is_affected;
        from_pipelines.remove(&found.client);
        true
    });
    let remaining = from_pipelines.into_iter();
    all.extend(remaining.map(|(client, own)| ClientViolation::new(own.violation, client, own.is_affected)));
}

/// Adds the findings of the saved windows, and drops those that assume a broker maximum although it is known.
fn add_window_results(
    all: &mut Vec<ClientViolation>,
    windows: &mut WindowResults,
    inventory: &Inventory,
    lookup: &Lookup,
) {
    all.retain(|found| {
        !windows.with_broker_max.contains(&found.client)
            || rule(found.violation.finding.rule).and_then(Rule::assumed_broker_setting)
                != Some(BROKER_MAX_KEY)
    });
    let is_affected = |client: &ClientId| inventory.files[client.file].affected[client.part];
    for WindowViolation { clients, violation, problems } in windows.violations.drain(..) {
        // A window that is checked because of its other files, such as the broker's, affects every environment.
        let affects_all = !clients.iter().any(is_affected);
        all.extend(clients.iter().map(|client| ClientViolation {
            problems: problems.clone(),
            ..ClientViolation::new(violation.clone(), *client, affects_all || is_affected(client))
        }));
    }
    all.extend(windows.gaps.iter().filter_map(|(client, gap)| {
        let violation = window_gap_violation(*client, gap, inventory, lookup)?;
        Some(ClientViolation::new(violation, *client, true))
    }));
}

/// Merges the requirement findings about an unset key that occur both in a module and in a container that runs it.
/// The module's finding is kept.
fn merge_deployed_defaults(by_file: Vec<Vec<ClientViolation>>, files: &[LoadedFile]) -> Vec<ClientViolation> {
    let part = |found: &ClientViolation| &files[found.client.file].parts()[found.client.part];
    let key = |found: &ClientViolation| {
        let Violation { finding: Finding { message, keys, .. }, shortfall, .. } = &found.violation;
        (shortfall.as_ref().is_some_and(|shortfall| !shortfall.is_set) && !keys.is_empty()).then(|| {
            let part = part(found);
            (&part.identity().service, &part.identity().name, part.profile(None), message.clone())
        })
    };
    let (deployed, mut all): (Vec<_>, Vec<_>) = by_file.into_iter().flatten().partition(|found| {
        key(found).is_some() && part(found).client().is_some_and(|client| client.deployed_module.is_some())
    });
    let positions: HashMap<_, _> =
        all.iter().enumerate().filter_map(|(index, found)| Some((key(found)?, index))).collect();
    for found in deployed {
        match key(&found).and_then(|key| positions.get(&key)) {
            Some(index) => all[*index].merge(&found),
            None => all.push(found),
        }
    }
    all
}

/// Merges a rendered connector's requirement finding into that of its worker, whose line sets the value.
fn merge_inherited_from_workers(all: Vec<ClientViolation>, inventory: &Inventory) -> Vec<ClientViolation> {
    let (inherited, mut all): (Vec<_>, Vec<_>) = all.into_iter().partition(|found| {
        found.violation.shortfall.as_ref().is_some_and(|facts| facts.is_from_worker)
            && rendered_environment(found.client, &inventory.files).is_some()
    });
    for found in inherited {
        let is_cause = |other: &&mut ClientViolation| {
            let shortfalls = found.violation.shortfall.as_ref().zip(other.violation.shortfall.as_ref());
            shortfalls.is_some_and(|(own, other)| own.has_same_cause(other))
                && inventory.links.contains(&(found.client, other.client))
        };
        match all.iter_mut().find(is_cause) {
            Some(cause) => cause.merge(&found),
            None => all.push(found),
        }
    }
    all
}

/// Returns the name of the rendered environment that a read or unread client belongs to.
fn rendered_environment(client: ClientId, files: &[LoadedFile]) -> Option<&String> {
    let file = &files[client.file];
    let unread = || file.unread_clients.get()?.first()?.1.rendered.as_ref();
    Some(&file.parts()[client.part].identity().rendered.as_ref().or_else(unread)?.name)
}

fn check_file(file: &LoadedFile, index: usize, context: &Context) -> Vec<Violation> {
    if !file.is_checked() {
        return Vec::new();
    }
    context.check_clients(&file.task, &file.rule_input(index), file.task.applied.clients)
}

fn attribute_to_clients(
    violations: Vec<Violation>,
    index: usize,
    files: &[LoadedFile],
) -> Vec<ClientViolation> {
    let found = |violation: Violation| {
        let part = violation.client;
        ClientViolation::new(violation, ClientId { file: index, part }, files[index].affected[part])
    };
    violations.into_iter().map(found).collect()
}

fn check_group(group: &ClientGroup<'_>, files: &[LoadedFile], context: &Context) -> Vec<ClientViolation> {
    let clients = group.clients(files);
    let is_affected = clients.iter().any(|id| files[id.file].affected[id.part]);
    let found = |violation: Violation| {
        let client = clients[violation.client];
        ClientViolation::new(violation, client, is_affected)
    };
    group.check(files, context).into_iter().map(found).collect()
}

/// Moves a finding, its related locations and its edits from the client's file to the files that their spans
/// point into.
fn relocate(finding: &mut Finding, inventory: &Inventory) {
    let relocate = |file: &mut FileId, span: &mut Span| {
        let (source, local) = inventory.files[file.0].document.locate(*span);
        if local != *span {
            (*file, *span) =
                inventory.index_of(source).map_or((*file, *span), |index| (FileId(index), local));
        }
    };
    if let Some(span) = &mut finding.span {
        relocate(&mut finding.file, span);
    }
    for related in &mut finding.related {
        relocate(&mut related.file, &mut related.span);
    }
    for edit in finding.fix.iter_mut().flat_map(|fix| &mut fix.edits) {
        relocate(&mut edit.file, &mut edit.span);
    }
}

/// Moves a finding from a shared file to its client's own file, such as a profile, if a comment there
/// suppresses it.
fn move_to_suppressing_file(violation: &mut Violation, client_file: usize, files: &[LoadedFile]) {
    let Violation { finding, shortfall, .. } = violation;
    let (file, document) = (FileId(client_file), &files[client_file].document);
    if finding.file == file || document.comments().next().is_none() {
        return;
    }
    let span = finding.related.iter().find(|related| related.file == file).map(|related| related.span);
    let demands = |_: &Finding| shortfall.as_ref().map(|facts| facts.demands().to_vec()).unwrap_or_default();
    let (_, mut suppressed) = suppress::silence_with_demands(
        document,
        file,
        vec![Finding { file, span, ..finding.clone() }],
        &demands,
    );
    if let Some(moved) = suppressed.pop() {
        *finding = moved.finding;
    }
}

/// Moves a requirement's finding to the override that causes it, unless a comment suppresses it at the client or at
/// the override's gap. The client's line stays as a related place, where baselines find it.
fn move_to_override(violation: &mut Violation, client: ClientId, inventory: &Inventory) {
    let Some(facts) = &violation.shortfall else { return };
    let (Some(place), demands) = (facts.overriding.clone(), facts.demands().to_vec()) else { return };
    let Some(file) = inventory.index_named(&place.file).map(FileId) else { return };
    violation.anchor_requirement(&inventory.files[client.file].parts()[client.part]);
    let is_suppressed = |finding: &Finding| {
        let document = &inventory.files[finding.file.0].document;
        suppress::silence_with_demands(document, finding.file, vec![finding.clone()], &|_| demands.clone())
            .0
            .is_empty()
    };
    let finding = &mut violation.finding;
    if is_suppressed(finding) {
        return;
    }
    finding.related.push(Related {
        file: finding.file,
        span: finding.span.unwrap_or(Span::at(0)),
        message: "the client".into(),
    });
    (finding.file, finding.span, finding.label) = (file, place.gap, Some("may override the client".into()));
    if place.gap.is_none() || !is_suppressed(finding) {
        finding.span = Some(place.span);
    }
}

/// Merges identical findings of several clients at one location. Keeps the most severe, preferring a client
/// without a profile.
fn merge_duplicates(mut all: Vec<ClientViolation>, files: &[LoadedFile]) -> Vec<ClientViolation> {
    if all.len() < 2 {
        return all;
    }
    all.sort_by_key(|found| {
        let (file, severity) =
            (&files[found.client.file], std::cmp::Reverse(found.violation.finding.severity));
        // Prefer the application's client to its container's, because its help text suits the application's
        // files.
        let directory = |index: usize| Path::new(&files[index].task.input.shown).parent();
        let is_remote = directory(found.client.file) != directory(found.violation.finding.file.0);
        (
            severity,
            found.violation.evidence,
            file.parts()[found.client.part].profile(None),
            is_remote,
            &file.task.input.shown,
        )
    });
    let mut merged: Vec<ClientViolation> = Vec::with_capacity(all.len());
    let mut positions: HashMap<_, usize> = HashMap::new();
    for found in all {
        let Finding { rule, span, message, .. } = &found.violation.finding;
        match positions.entry((*rule, *span, message.clone())) {
            Entry::Occupied(first) if found.is_duplicate_of(&merged[*first.get()]) => {
                let first = &mut merged[*first.get()];
                // The services that load a shared line may use different releases.
                if files[found.client.file].parts()[found.client.part].declared().is_some() {
                    let finding = &mut first.violation.finding;
                    finding.clients = finding.clients.union(found.violation.finding.clients);
                }
                first.merge(&found);
            }
            entry => {
                entry.or_insert(merged.len());
                merged.push(found);
            }
        }
    }
    merged
}

impl ClientViolation {
    fn new(violation: Violation, client: ClientId, is_affected: bool) -> Self {
        Self {
            violation,
            client,
            is_affected,
            also_in: Vec::new(),
            public: Vec::new(),
            problems: BTreeSet::new(),
        }
    }

    /// Whether this violation duplicates `first`. One client's findings for different roles or releases are
    /// not duplicates, even with the same message.
    fn is_duplicate_of(&self, first: &Self) -> bool {
        self.client != first.client
            || (&self.violation.finding.roles, self.violation.finding.clients, &self.violation.finding.inner)
                == (
                    &first.violation.finding.roles,
                    first.violation.finding.clients,
                    &first.violation.finding.inner,
                )
    }

    fn merge(&mut self, repeat: &Self) {
        self.is_affected |= repeat.is_affected;
        self.problems.extend(repeat.problems.iter().cloned());
        if let (Some(own), Some(other)) = (&mut self.violation.shortfall, &repeat.violation.shortfall) {
            own.clients.extend_from_slice(&other.clients);
        }
        self.also_in.extend(repeat.also_in.iter().chain([&repeat.client]));
    }

    /// Marks a fix as unsafe if it edits a setting shared with clients in another file that do not have this
    /// finding. For a declared client, so is any edit of a shared file.
    fn mark_fix_unsafe_if_shared(&mut self, files: &[LoadedFile], dependents: &HashMap<usize, Vec<usize>>) {
        let Some(fix) = self.violation.finding.fix.as_mut().filter(|fix| fix.safe) else { return };
        if let Some(declared) = files[self.client.file].parts()[self.client.part].declared() {
            fix.safe = fix.edits.iter().all(|edit| {
                let is_own =
                    declared.own_files().any(|own| own.name() == files[edit.file.0].document.source().name());
                let readers = dependents.get(&edit.file.0).into_iter().flatten().chain([&edit.file.0]);
                let mut clients = readers.flat_map(|&file| {
                    (0..files[file].document.parts().len()).map(move |part| ClientId { file, part })
                });
                is_own
                    && clients.all(|id| {
                        id == self.client
                            || self.also_in.contains(&id)
                            || declared.files.len() == 1 && id.file == self.client.file
                    })
            });
            return;
        }
        let reaches = |edit: &Edit, other: &LoadedFile| {
            let source = files[edit.file.0].document.source();
            let span = other.document.source_map().and_then(|map| map.global_span(source, edit.span));
            let mut entries =
                other.document.parts().iter().flat_map(crate::input::document::Document::entries);
            span.is_some_and(|span| {
                entries.any(|entry| entry.span().start < span.end && span.start < entry.span().end)
            })
        };
        fix.safe = !fix.edits.iter().any(|edit| {
            let readers = dependents.get(&edit.file.0).into_iter().flatten().chain([&edit.file.0]);
            let mut others = readers.filter(|file| {
                **file != self.client.file && self.also_in.iter().all(|other| other.file != **file)
            });
            others.any(|other| reaches(edit, &files[*other]))
        });
    }
}

/// Adds the reason for a lowered severity to a finding's help. The project's own severities come last, and decide.
fn explain_severity(finding: &mut Finding, lowered: Option<&str>, file: &LoadedFile) {
    let mut adjusted = finding.clone();
    file.task.applied.selection.adjust(&mut adjusted);
    let configured = (adjusted.severity < finding.severity).then_some("ackward.toml or its preset says so");
    if let Some(reason) = configured.or(lowered).filter(|_| adjusted.severity <= finding.severity) {
        finding.add_help(&format!("the severity is lowered because {reason}"));
    }
}

/// Applies a file's rule selection, suppression comments and severities to the findings in it.
fn apply_file_settings(
    found: Vec<ClientViolation>,
    index: usize,
    files: &[LoadedFile],
    context: &Context,
    has_all_profiles: bool,
    detail: Detail,
) -> FileFindings {
    let file = &files[index];
    if file.interest == Interest::Excluded {
        return FileFindings::default();
    }
    let (applied, is_requested) = (&file.task.applied, file.interest == Interest::Requested);
    let (mut affected, mut unaffected) = (Vec::with_capacity(found.len()), Vec::new());
    let mut subjects = super::subjects::Subjects::default();
    let mut table = FindingFacts::default();
    let mut patch_gaps = if found.is_empty() { Vec::new() } else { file.document.gaps() };
    patch_gaps.retain(|gap| gap.digest.is_some());
    for ClientViolation { violation, client, is_affected, also_in, problems, .. } in found {
        let Violation { finding, evidence, shortfall, lowered, .. } = violation;
        if applied.selection.is_selected(&finding) {
            let mut finding = with_profile_suffix(finding, &files[client.file].parts()[client.part]);
            let environments =
                also_in.iter().chain([&client]).map(|id| rendered_environment(*id, files).cloned());
            let environments = sorted_unique(environments.collect::<Option<Vec<_>>>().unwrap_or_default());
            if !environments.is_empty() {
                let names = describe_environments(&environments);
                let (start, end) = if finding.message.ends_with('?') { (" (", ")") } else { (", ", "") };
                finding.message = format!("{}{start}in {names}{end}", finding.message);
            }
            if detail == Detail::Full {
                explain_severity(&mut finding, lowered, file);
            }
            context::add_use_locations(&mut finding, &file.document);
            let clients = also_in.iter().chain([&client]).map(|id| &files[id.file].parts()[id.part]);
            if shortfall.is_none() && finding.related.iter().any(|other| other.file != finding.file) {
                finding.message.extend(services::served_suffix(&file.document, clients.clone()));
            }
            let scope = super::declared_scope::describe(clients.clone(), file.document.source().name());
            finding.message.extend(scope.as_ref().map(|scope| format!(" ({scope})")));
            let gaps = patch_gaps.iter().filter(|gap| finding.keys.is_empty() && gap.span == finding.span);
            let unproved = clients.clone().filter(|_| finding.rule == "requirement-not-proved");
            let patches =
                unproved.filter_map(|part| part.client()).flat_map(|client| client.patch_digests.clone());
            let patches = patches.chain(gaps.filter_map(|gap| gap.digest)).collect();
            let causes = Causes { patches, problems };
            subjects.insert(&finding, shortfall.as_deref(), &causes, client, &also_in, files);
            if let Some(mut shortfall) = shortfall {
                shortfall.is_strict = applied.project.has_strict_requirements();
                shortfall.qualify_client(&files[client.file].parts()[client.part], &environments, scope);
                table.insert_shortfall(&finding, *shortfall);
            }
            let part = &files[client.file].parts()[client.part];
            let reach =
                Reach::of(clients).with_causes(causes).in_environments(environments, &finding.keys, part);
            log::debug!("{}: {}: {evidence:?}", file.task.input.shown, finding.rule);
            table.insert(&finding, evidence, reach);
            if is_affected || is_requested { &mut affected } else { &mut unaffected }.push(finding);
        }
    }
    let demands = |finding: &Finding| table.demands(finding);
    // A comment is only known to be unused if all clients that read the file were checked.
    let (mut reported, suppressed) =
        if is_requested && has_all_profiles && (file.is_checked() || file.is_claimed) {
            let (input, options) = (file.rule_input(index), context.options(&file.task));
            suppress::apply_with_demands(&input, applied.clients, &options, affected, &demands)
        } else {
            suppress::silence_with_demands(&file.document, FileId(index), affected, &demands)
        };
    reported.iter_mut().chain(&mut unaffected).for_each(|finding| applied.selection.adjust(finding));
    FileFindings { reported, suppressed, unaffected, evidence: table, subjects }
}
