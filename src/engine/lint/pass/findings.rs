//! Runs the rules on all loaded clients, and assigns each finding to the file that contains the value.

use std::{
    collections::{HashMap, HashSet},
    sync::Arc,
};

use super::{
    file_findings::{FileFindings, apply_file_settings},
    partly_checked::find_partly_checked,
    places::{anchor_requirement, move_to_override, move_to_suppressing_file, relocate},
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
    engine::{
        lint::{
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
    let runs_rules = lookup.gate.purpose != Purpose::Standings;
    let groups = if runs_rules { ClientGroup::all(files, &inventory.links, context) } else { Vec::new() };
    let assumptions = Assumptions::new(inventory, &groups, context);

    let (mut violations, evaluations) = check_each_file(inventory, context, lookup, &assumptions, runs_rules);
    let from_groups =
        parallel::map(groups.iter().collect(), |group| check_group(group, files, context, &assumptions));
    violations.extend(from_groups.into_iter().flatten());

    // The results of pipelines and windows are added last, because they replace some findings of the other rules.
    let mut boundary = if runs_rules {
        compare_pipelines(inventory, context, lookup, &assumptions)
    } else {
        BoundaryResults::default()
    };
    add_pipeline_results(&mut violations, &mut boundary);
    add_window_results(&mut violations, windows, inventory, lookup);
    violations.retain(|violation| !is_only_anticipated(violation.client, files));

    // A finding belongs in the file that holds its value. Only there can it be merged with those of other clients.
    let violations = move_to_their_files(violations, inventory);
    let findings = merge_by_file(violations, inventory, context, lookup);
    Collected { findings, evaluations, boundary }
}

/// Checks the clients of each file against the rules and the requirements, in parallel.
fn check_each_file(
    inventory: &Inventory,
    context: &Context,
    lookup: &Lookup,
    assumptions: &Assumptions<'_>,
    runs_rules: bool,
) -> (Vec<ClientViolation>, Vec<Evaluation>) {
    let files = &inventory.files;
    let in_containers = ClientsInContainers::default();
    let has_requirements = has_requirements(inventory, lookup);

    let results = parallel::map((0..files.len()).collect(), |index| {
        let mut violations = if runs_rules { violations_of_file(index, files, context) } else { Vec::new() };
        correct_by_surroundings(&mut violations, &files[index], inventory, assumptions, &in_containers);

        let mut evaluation = Evaluation::default();
        let unmet =
            check_requirements_and_gaps(inventory, index, has_requirements, lookup, context, &mut evaluation);
        violations.extend(attribute_to_clients(unmet, index, files));
        (violations, evaluation)
    });

    let (by_file, evaluations) = results.into_iter().unzip();
    (merge_deployed_defaults(by_file, files), evaluations)
}

/// Runs the rules on the clients that are listed under one file.
fn violations_of_file(index: usize, files: &[LoadedFile], context: &Context) -> Vec<ClientViolation> {
    let file = &files[index];
    if !file.is_checked() {
        return Vec::new();
    }
    let violations = context.violations(&file.task, &file.rule_input(index), file.task.applied.clients);
    attribute_to_clients(violations, index, files)
}

fn attribute_to_clients(
    violations: Vec<Violation>,
    index: usize,
    files: &[LoadedFile],
) -> Vec<ClientViolation> {
    let attribute = |violation: Violation| {
        let part = violation.client;
        ClientViolation::new(violation, ClientId { file: index, part }, files[index].affected[part])
    };
    violations.into_iter().map(attribute).collect()
}

/// Drops or lowers the findings of a file that other files contradict, such as its module's code or a nearby broker.
fn correct_by_surroundings<'a>(
    violations: &mut Vec<ClientViolation>,
    file: &LoadedFile,
    inventory: &'a Inventory,
    assumptions: &Assumptions<'_>,
    in_containers: &ClientsInContainers<'a>,
) {
    let cache = &inventory.cache;
    violations.retain(|violation| !assumptions.is_superseded(violation.finding(), violation.client));
    violations.retain_mut(|ClientViolation { violation, client, .. }| {
        project_text::stands_despite_lookups(violation, file, file.part(*client), cache)
    });

    for ClientViolation { violation, client, .. } in &mut *violations {
        let part = file.part(*client);
        downgrade_if_protocol_is_deployed(violation, part, inventory, in_containers);
        downgrade_if_production_sets_key(violation, part, &inventory.files);
        project_text::downgrade_if_login_is_supplied(violation, file, cache);
        assumptions.downgrade_if_handled_in_code(violation);
    }
    violations.retain(|ClientViolation { violation, .. }| !violation.is_needless_question());
}

/// Runs the rules that compare the clients of a group.
fn check_group(
    group: &ClientGroup<'_>,
    files: &[LoadedFile],
    context: &Context,
    assumptions: &Assumptions<'_>,
) -> Vec<ClientViolation> {
    let clients = group.clients(files);
    let is_affected = clients.iter().any(|id| files[id.file].affected[id.part]);

    let mut violations = group.check(files, context);
    for violation in &mut violations {
        assumptions.downgrade_if_handled_in_code(violation);
    }

    let attribute = |violation: Violation| {
        let client = clients[violation.client];
        ClientViolation::new(violation, client, is_affected)
    };
    violations.into_iter().map(attribute).collect()
}

/// Adds the findings of the pipelines' readers. A reader may also have been compared with a writer in its own
/// application or directory. It then keeps that finding, unless the pipeline's is more severe.
fn add_pipeline_results(violations: &mut Vec<ClientViolation>, boundary: &mut BoundaryResults) {
    // A writer's timeout is not ignored if its transactional id comes from Flink or from code.
    violations.retain(|violation| {
        violation.finding().rule != rule_id::TRANSACTION_TIMEOUT_WITHOUT_TRANSACTIONAL_ID
            || !boundary.with_id_elsewhere.contains(&violation.client)
    });

    let mut from_pipelines = std::mem::take(&mut boundary.findings);
    violations.retain_mut(|ClientViolation { violation, client, is_affected, .. }| {
        if violation.finding.rule != rule_id::READ_UNCOMMITTED_BEHIND_TRANSACTIONS {
            return true;
        }
        let reader = *client;
        boundary.compared_readers.insert(reader);

        let Some(of_pipeline) = from_pipelines.get(&reader) else { return true };
        if of_pipeline.violation.finding.severity > violation.finding.severity {
            return false;
        }
        *is_affected |= of_pipeline.is_affected;
        add_reader_details(violation, &of_pipeline.violation);
        from_pipelines.remove(&reader);
        true
    });

    for (reader, remaining) in from_pipelines {
        violations.push(ClientViolation::new(remaining.violation, reader, remaining.is_affected));
    }
}

/// Adds the reader's line and the fix from a pipeline's finding. The `older` finding keeps its place, which may be the
/// producer's line, because comments and baselines refer to it.
fn add_reader_details(older: &mut Violation, of_pipeline: &Violation) {
    let finding = &mut older.finding;
    let Finding { file, span, fix, .. } = &of_pipeline.finding;

    let is_shown = |span: &Span| {
        (finding.file, finding.span) == (*file, Some(*span))
            || finding.related.iter().any(|related| (related.file, related.span) == (*file, *span))
    };
    if let Some(span) = *span
        && !is_shown(&span)
    {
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
    violations: &mut Vec<ClientViolation>,
    windows: &mut WindowResults,
    inventory: &Inventory,
    lookup: &Lookup,
) {
    // The default of the broker's maximum does not matter if the real one is known.
    violations.retain(|violation| {
        !windows.with_broker_max.contains(&violation.client)
            || rule(violation.finding().rule).and_then(Rule::assumed_broker_setting) != Some(BROKER_MAX_KEY)
    });
    // The long session of a window's input is for its pause, and the window checks the time for processing.
    violations.retain(|violation| {
        let Finding { rule, file, .. } = violation.finding();
        *rule != rule_id::SESSION_TIMEOUT_FOR_SLOW_PROCESSING
            || !windows.input_files.contains(inventory.files[file.0].document.source().name())
    });

    let is_affected = |client: &ClientId| inventory.files[client.file].affected[client.part];
    let reported: HashSet<_> =
        violations.iter().map(ClientViolation::finding).map(|finding| (finding.rule, finding.file)).collect();
    for WindowViolation { clients, violation, problems, only_cause } in windows.violations.drain(..) {
        if only_cause.is_some_and(|cause| reported.contains(&cause)) {
            continue;
        }

        // A window that is checked because of its other files, such as the broker's, affects every environment.
        let affects_all = !clients.iter().any(is_affected);
        violations.extend(clients.iter().map(|client| ClientViolation {
            problems: problems.clone(),
            ..ClientViolation::new(violation.clone(), *client, affects_all || is_affected(client))
        }));
    }

    for (client, gap) in &windows.gaps {
        if let Some(violation) = window_gap_violation(*client, gap, inventory, lookup) {
            violations.push(ClientViolation::new(violation, *client, true));
        }
    }
}

/// Whether a base revision has a client only to compare a new environment with. It never ran, so it had no finding.
fn is_only_anticipated(client: ClientId, files: &[LoadedFile]) -> bool {
    let declared = client.document(files).declared();
    declared.is_some_and(|declared| declared.added_later_by().is_some())
}

/// Moves each finding to the file that holds its value, its suppression comment or the override that causes it.
fn move_to_their_files(mut violations: Vec<ClientViolation>, inventory: &Inventory) -> Vec<ClientViolation> {
    for ClientViolation { violation, client, .. } in &mut violations {
        relocate(&mut violation.finding, inventory);
        move_to_suppressing_file(violation, *client, inventory);
        move_to_override(violation, *client, inventory);
    }

    // The findings of the clients in code are now in the settings files that they load, and may supersede those there.
    #[cfg(feature = "tree-sitter")]
    {
        let findings: Vec<_> = violations.iter().map(|moved| (moved.client, moved.finding())).collect();
        let mut is_superseded = settings_files::superseded_findings(&findings, inventory).into_iter();
        violations.retain(|_| is_superseded.next() != Some(true));
    }

    // A finding in a rendered manifest moves on to its chart or overlay.
    if inventory.renders.is_enabled {
        violations = parallel::map_heavy(merge_inherited_from_workers(violations, inventory), |mut moved| {
            moved.public = locations::move_finding(&mut moved.violation, moved.client, inventory);
            moved
        });
    }
    violations
}

/// Merges the violations in each loaded file into its reported and suppressed findings, in parallel.
fn merge_by_file(
    mut violations: Vec<ClientViolation>,
    inventory: &Inventory,
    context: &Context,
    lookup: &Lookup,
) -> Vec<FileFindings> {
    let files = &inventory.files;
    // A value may be shown even if the rule of its finding is not selected.
    let public: Vec<_> = violations.iter().flat_map(|violation| violation.public.iter().copied()).collect();
    violations.retain(|violation| violation.settings(files).is_selected(violation.finding()));
    // A client's failure to start may be in another file than the findings that it changes.
    let failed_starts =
        FailedStarts::of(violations.iter().map(|violation| (violation.client, violation.finding())));

    let mut by_file: Vec<Vec<ClientViolation>> = files.iter().map(|_| Vec::new()).collect();
    for violation in violations {
        by_file[violation.finding().file.0].push(violation);
    }

    let dependents = inventory.dependents();
    let partly_checked = Arc::new(find_partly_checked(files, lookup.profiles.as_deref()));
    parallel::map(by_file.into_iter().enumerate().collect(), |(index, mut violations)| {
        drop_unaffected_clients(&mut violations, &files[index], lookup);
        let mut merged = merge_duplicates(violations, files);
        adjust_to_all_clients(&mut merged, &failed_starts, files, &dependents);
        let mut findings = apply_file_settings(merged, index, files, context, lookup);

        // A rendered file contains copies of the project's suppression comments. Its only remaining findings are
        // about those copies.
        if inventory.renders.file(&files[index].document).is_some() {
            return FileFindings::default();
        }
        findings.evidence.partly_checked = (!partly_checked.is_empty()).then(|| Arc::clone(&partly_checked));
        findings.evidence.public =
            public.iter().filter(|(file, _)| file.0 == index).map(|(_, span)| *span).collect();
        findings
    })
}

/// Drops the findings in a declared file whose clients are only loaded beside the requested ones. A merged finding
/// would include those clients, and a baseline would accept it for them too.
fn drop_unaffected_clients(violations: &mut Vec<ClientViolation>, file: &LoadedFile, lookup: &Lookup) {
    // A base revision needs all findings, because the change may make a client depend on a requested file.
    if file.is_declared && file.interest == Interest::Related && !lookup.is_base_revision() {
        violations.retain(|violation| violation.is_affected);
    }
}

/// Makes the changes to merged findings that depend on all of their clients.
fn adjust_to_all_clients(
    merged: &mut Vec<ClientViolation>,
    failed_starts: &FailedStarts,
    files: &[LoadedFile],
    dependents: &HashMap<usize, Vec<usize>>,
) {
    merged.retain_mut(|ClientViolation { violation, client, also_in, .. }| {
        failed_starts.adjust(&mut violation.finding, *client, also_in)
    });

    for shared in merged {
        shared.add_remaining_steps(files, dependents);
        shared.mark_fix_unsafe_if_shared(files, dependents);
        // Do this after merging, because a baseline has one entry for all such clients of a file.
        if rendered_environment(shared.client, files).is_none() {
            anchor_requirement(&mut shared.violation, shared.client, files);
        }
    }
}
