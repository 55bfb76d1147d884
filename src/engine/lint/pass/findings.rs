//! Runs the rules on all loaded clients, and assigns each finding to the file that contains the value.

use std::{collections::HashSet, sync::Arc};

use super::{
    file_findings::{FileFindings, apply_file_settings},
    partly_checked::find_partly_checked,
    places::{move_to_override, move_to_suppressing_file, relocate},
    violations::{
        ClientViolation, merge_deployed_defaults, merge_duplicates, merge_inherited_from_workers,
        rendered_environment,
    },
};
#[cfg(feature = "tree-sitter")]
use crate::engine::lint::load::settings_files;
use crate::{
    analysis::finding::{Finding, Related},
    analysis::rule::{Evaluation, Rule, Violation, rule},
    base::{rule_id, source::Span},
    engine::lint::{
        boundary::{BoundaryResults, compare_pipelines},
        load::{
            inventory::Inventory,
            loaded::{ClientId, Interest, LoadedFile},
            rendering::locations,
        },
        parallel,
        request::lookup::{Lookup, Purpose},
        rules::{
            assumptions::Assumptions,
            context::Context,
            deployed_protocol::{ClientsInContainers, downgrade_if_protocol_is_deployed},
            failed_start::FailedStarts,
            gate::{check_requirements_and_gaps, has_requirements, window_gap_violation},
            groups::ClientGroup,
            production_profile::downgrade_if_production_sets_key,
            project_text,
        },
        window::{WindowResults, WindowViolation},
    },
    txn_window::inputs::BROKER_MAX_KEY,
};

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
    let files = &inventory.files;
    let has_all_profiles = lookup.profiles.is_none();
    let runs_rules = lookup.gate.purpose != Purpose::Standings;
    let groups = if runs_rules { ClientGroup::all(files, &inventory.links, context) } else { Vec::new() };
    let assumptions = Assumptions::new(inventory, &groups, context);
    let in_containers = ClientsInContainers::default();
    let has_requirements = has_requirements(inventory, lookup);
    let from_clients = parallel::map((0..files.len()).collect(), |index| {
        let mut evaluation = Evaluation::default();
        let violations = if runs_rules { check_file(&files[index], index, context) } else { Vec::new() };
        let mut found = attribute_to_clients(violations, index, files);
        found.retain(|found| !assumptions.is_superseded(&found.violation.finding, found.client));
        correct_by_code(&mut found, &files[index], inventory, &assumptions, &in_containers);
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
        move_to_suppressing_file(&mut found.violation, found.client, inventory);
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
    all.retain(|found| found.settings(files).is_selected(&found.violation.finding));
    let failed_starts = FailedStarts::of(all.iter().map(|found| (found.client, &found.violation.finding)));
    for found in all {
        by_file[found.violation.finding.file.0].push(found);
    }
    let dependents = inventory.dependents();
    let partly_checked = Arc::new(find_partly_checked(files, lookup.profiles.as_deref()));
    let findings = parallel::map(by_file.into_iter().enumerate().collect(), |(index, mut found)| {
        drop_unaffected_clients(&mut found, &files[index], lookup);
        let mut found = merge_duplicates(found, files);
        found.retain_mut(|ClientViolation { violation, client, also_in, .. }| {
            failed_starts.adjust(&mut violation.finding, *client, also_in)
        });
        for found in &mut found {
            found.add_remaining_steps(files, &dependents);
            found.mark_fix_unsafe_if_shared(files, &dependents);
            // Do this after merging, because a baseline has one entry for all such clients of a file.
            if rendered_environment(found.client, files).is_none() {
                found.violation.anchor_requirement(&files[found.client.file].parts()[found.client.part]);
            }
        }
        let mut findings = apply_file_settings(found, index, files, context, has_all_profiles, &lookup.gate);
        findings.evidence.partly_checked = (!partly_checked.is_empty()).then(|| Arc::clone(&partly_checked));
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
fn correct_by_code<'a>(
    found: &mut Vec<ClientViolation>,
    file: &LoadedFile,
    inventory: &'a Inventory,
    assumptions: &Assumptions<'_>,
    in_containers: &ClientsInContainers<'a>,
) {
    let cache = &inventory.cache;
    found.retain_mut(|ClientViolation { violation, client, .. }| {
        project_text::stands_despite_lookups(violation, file, &file.parts()[client.part], cache)
    });

    for ClientViolation { violation, client, .. } in found {
        let part = &file.parts()[client.part];
        downgrade_if_protocol_is_deployed(violation, part, inventory, in_containers);
        downgrade_if_production_sets_key(violation, part, &inventory.files);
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
/// application or directory. It then keeps that finding, unless the pipeline's is more severe. The timeout of a writer is
/// not called ignored.
fn add_pipeline_results(all: &mut Vec<ClientViolation>, boundary: &mut BoundaryResults) {
    all.retain(|found| {
        found.violation.finding.rule != rule_id::TRANSACTION_TIMEOUT_WITHOUT_TRANSACTIONAL_ID
            || !boundary.with_id_elsewhere.contains(&found.client)
    });

    let mut from_pipelines = std::mem::take(&mut boundary.findings);
    all.retain_mut(|found| {
        if found.violation.finding.rule != rule_id::READ_UNCOMMITTED_BEHIND_TRANSACTIONS {
            return true;
        }
        boundary.compared_readers.insert(found.client);
        let Some(other) = from_pipelines.get(&found.client) else { return true };
        if other.violation.finding.severity > found.violation.finding.severity {
            return false;
        }
        found.is_affected |= other.is_affected;
        add_reader_details(&mut found.violation, &other.violation);
        from_pipelines.remove(&found.client);
        true
    });
    let remaining = from_pipelines.into_iter();
    all.extend(remaining.map(|(client, own)| ClientViolation::new(own.violation, client, own.is_affected)));
}

/// Adds the reader's line and the fix from a pipeline's finding. The `older` finding keeps its place, which may be the
/// producer's line, because comments and baselines refer to it.
fn add_reader_details(older: &mut Violation, of_pipeline: &Violation) {
    let finding = &mut older.finding;
    let Finding { file, span, fix, .. } = &of_pipeline.finding;

    let is_shown = |span: &Span| {
        (finding.file, finding.span) == (*file, Some(*span))
            || finding.related.iter().any(|one| (one.file, one.span) == (*file, *span))
    };
    if let Some(span) = span.filter(|span| !is_shown(span)) {
        finding.related.push(Related { file: *file, span, message: "reads aborted records".into() });
    }

    if finding.fix.is_none() && fix.is_some() {
        finding.fix.clone_from(fix);
        older.replace_advice(of_pipeline.advice.clone());
        older.corrections.clone_from(&of_pipeline.corrections);
    }
}

/// Adds the findings of the saved windows, and drops those that the windows answer.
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
    // The long session of a window's input is for its pause, and the window checks the time for processing.
    all.retain(|found| {
        let Finding { rule, file, .. } = &found.violation.finding;
        *rule != rule_id::SESSION_TIMEOUT_FOR_SLOW_PROCESSING
            || !windows.input_files.contains(inventory.files[file.0].document.source().name())
    });

    let is_affected = |client: &ClientId| inventory.files[client.file].affected[client.part];
    let reported: HashSet<_> =
        all.iter().map(|found| (found.violation.finding.rule, found.violation.finding.file)).collect();
    for WindowViolation { clients, violation, problems, only_cause } in windows.violations.drain(..) {
        if only_cause.is_some_and(|cause| reported.contains(&cause)) {
            continue;
        }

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
