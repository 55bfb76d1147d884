//! Runs the rules on all loaded clients, and assigns each finding to the file that contains the value.

use std::collections::{HashMap, HashSet};

use super::{
    duplicates::{
        merge_deployed_defaults, merge_duplicates, merge_inherited_from_workers, rendered_environment,
    },
    file_findings::{FileFindings, apply_file_settings},
    places::{
        anchor_requirement, move_to_override, move_to_service_with_bug, move_to_suppressing_file, relocate,
    },
};
#[cfg(feature = "tree-sitter")]
use crate::engine::load::settings_files;
use crate::{
    analysis::{
        finding::{ClientId, FileId, Finding, Related},
        rule::{DowngradeReason, Evaluation, Rule, definition::PolicyFlag, retain_findings, rule},
        txn_window::inputs::BROKER_MAX_KEY,
    },
    base::{rule_id, source::FileSpan},
    engine::{
        boundary::{BoundaryResults, compare_pipelines},
        load::{
            inventory::Inventory,
            library_of_file::has_only_other_library,
            loaded::{Interest, LoadedFile},
            rendering::locations,
        },
        parallel,
        request::{lookup::Lookup, options::Purpose},
        rules::{
            assumptions::Assumptions,
            context::Context,
            deployed_protocol::{ClientsInContainers, downgrade_if_protocol_is_deployed},
            failed_start::FailedStarts,
            gate::{check_requirements_and_gaps, has_requirements, window_gap_finding},
            groups::ClientGroup,
            production_profile::downgrade_if_production_sets_key,
            project_text,
        },
        window::{WindowFinding, WindowResults},
    },
    input::client::{EvidenceLevel, Inference},
};

/// The results of all rules. The lists have one element for each loaded file.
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
    let runs_rules = lookup.options().purpose != Purpose::Standings;
    let groups = if runs_rules { ClientGroup::all(files, &inventory.links, context) } else { Vec::new() };
    let assumptions = Assumptions::new(inventory, &groups, context);

    let (mut findings, evaluations) = check_each_file(inventory, context, lookup, &assumptions, runs_rules);
    let from_groups =
        parallel::map(groups.iter().collect(), |group| check_group(group, files, context, &assumptions));
    findings.extend(from_groups.into_iter().flatten());

    // The results of pipelines and windows are added last, because they replace some findings of the other rules.
    let mut boundary = if runs_rules {
        compare_pipelines(inventory, context, lookup, &assumptions)
    } else {
        BoundaryResults::default()
    };
    add_pipeline_results(&mut findings, &mut boundary);
    add_window_results(&mut findings, windows, inventory, lookup);
    findings.retain(|finding| !is_only_anticipated(finding.client, files));

    // A finding belongs in the file that holds its value. Only there can it be merged with those of other clients.
    let findings = move_to_their_files(findings, inventory);
    let findings = merge_by_file(findings, inventory, context, lookup);
    Collected { findings, evaluations, boundary }
}

/// Checks the clients of each file against the rules and the requirements, in parallel.
fn check_each_file(
    inventory: &Inventory,
    context: &Context,
    lookup: &Lookup,
    assumptions: &Assumptions<'_>,
    runs_rules: bool,
) -> (Vec<Finding>, Vec<Evaluation>) {
    let files = &inventory.files;
    let in_containers = ClientsInContainers::default();
    let has_requirements = has_requirements(inventory, lookup);

    let results = parallel::map((0..files.len()).collect(), |index| {
        let mut findings =
            if runs_rules { findings_of_file(FileId(index), files, context) } else { Vec::new() };
        correct_by_surroundings(&mut findings, &files[index], inventory, lookup, assumptions, &in_containers);

        let mut evaluation = Evaluation::default();
        let unmet = check_requirements_and_gaps(
            inventory,
            FileId(index),
            has_requirements,
            lookup,
            context,
            &mut evaluation,
        );
        findings.extend(with_affected(unmet, &files[index]));
        (findings, evaluation)
    });

    let (by_file, evaluations) = results.into_iter().unzip();
    (merge_deployed_defaults(by_file, files), evaluations)
}

/// Runs the rules on the clients that are listed under one file.
fn findings_of_file(id: FileId, files: &[LoadedFile], context: &Context) -> Vec<Finding> {
    let file = &files[id];
    let input = &file.rule_input(id);
    let releases = file.task.applied.releases;
    let mut findings = Vec::new();
    if file.is_checked() {
        findings = context.run_rules(&file.task, input, releases);
    } else {
        context.add_mistakes_as_java(&file.task, input, releases, &mut findings);
    }
    with_affected(findings, file)
}

/// Records in each finding of `file` whether a requested file affects its client.
fn with_affected(mut findings: Vec<Finding>, file: &LoadedFile) -> Vec<Finding> {
    for finding in &mut findings {
        finding.is_affected = file.is_affected(finding.client.part);
    }
    findings
}

/// Drops or lowers the findings of a file that other files contradict, such as its module's code or a nearby broker.
fn correct_by_surroundings<'a>(
    findings: &mut Vec<Finding>,
    file: &LoadedFile,
    inventory: &'a Inventory,
    lookup: &Lookup,
    assumptions: &Assumptions<'_>,
    in_containers: &ClientsInContainers<'a>,
) {
    let cache = &inventory.cache;
    retain_findings(findings, |finding| !assumptions.is_superseded(finding, finding.client));
    retain_findings(findings, |finding| {
        project_text::stands_despite_lookups(finding, file, file.part(finding.client), cache)
    });

    for finding in &mut *findings {
        let part = file.part(finding.client);
        downgrade_if_protocol_is_deployed(finding, part, inventory, in_containers);
        downgrade_if_production_sets_key(finding, part, &inventory.files);
        project_text::downgrade_if_login_is_supplied(finding, file, cache);
        project_text::downgrade_if_code_is_absent(finding, part, cache);
        assumptions.downgrade_if_handled_in_code(finding);
        // Only Java's own keys and code outweigh a project that names another library.
        if PolicyFlag::AsksForRelease.applies_to(finding)
            && matches!(finding.evidence, EvidenceLevel::Inferred(inference) if inference != Inference::OpenLayer)
            && has_only_other_library(file, lookup, cache)
        {
            finding.downgrade(DowngradeReason::OtherLibrary);
        }
    }
    findings.retain(|finding| !finding.is_needless_question());
}

/// Runs the rules that compare the clients of a group.
fn check_group(
    group: &ClientGroup<'_>,
    files: &[LoadedFile],
    context: &Context,
    assumptions: &Assumptions<'_>,
) -> Vec<Finding> {
    let clients = group.clients(files);
    let is_affected = clients.iter().any(|id| files[id.file].is_affected(id.part));

    let mut findings = group.check(files, context);
    for finding in &mut findings {
        assumptions.downgrade_if_handled_in_code(finding);
        finding.is_affected = is_affected;
    }
    findings
}

/// Adds the findings of the pipelines' readers. A reader may also have been compared with a writer in its own
/// application or directory. It then keeps that finding, unless the pipeline's is more severe.
fn add_pipeline_results(findings: &mut Vec<Finding>, boundary: &mut BoundaryResults) {
    // A writer's timeout is not ignored if its transactional id comes from Flink or from code.
    findings.retain(|finding| {
        finding.rule != rule_id::TRANSACTION_TIMEOUT_WITHOUT_TRANSACTIONAL_ID
            || !boundary.with_id_elsewhere.contains(&finding.client)
    });

    let mut from_pipelines = std::mem::take(&mut boundary.findings);
    findings.retain_mut(|finding| {
        if finding.rule != rule_id::READ_UNCOMMITTED_BEHIND_TRANSACTIONS {
            return true;
        }
        let reader = finding.client;
        boundary.compared_readers.insert(reader);

        let Some(of_pipeline) = from_pipelines.get(&reader) else { return true };
        if of_pipeline.severity > finding.severity {
            return false;
        }
        finding.is_affected |= of_pipeline.is_affected;
        add_reader_details(finding, of_pipeline);
        from_pipelines.remove(&reader);
        true
    });

    findings.extend(from_pipelines.into_values());
}

/// Adds the reader's line and the fix from a pipeline's finding. The older `finding` keeps its place, which may be the
/// producer's line, because comments and baselines refer to it.
fn add_reader_details(finding: &mut Finding, of_pipeline: &Finding) {
    let Finding { file, at, fix, .. } = of_pipeline;

    let is_shown = |at: &FileSpan| {
        (finding.file, finding.at.as_ref()) == (*file, Some(at))
            || finding.related.iter().any(|related| (related.file, &related.at) == (*file, at))
    };
    if let Some(at) = at
        && !is_shown(at)
    {
        finding.related.push(Related {
            file: *file,
            at: at.clone(),
            message: "reads aborted records".into(),
        });
    }

    if finding.fix.is_none() && fix.is_some() {
        finding.fix.clone_from(fix);
        finding.advice.clone_from(&of_pipeline.advice);
        finding.corrections.clone_from(&of_pipeline.corrections);
    }
}

/// Adds the findings of the saved windows, and drops those that the windows answer.
fn add_window_results(
    findings: &mut Vec<Finding>,
    windows: &mut WindowResults,
    inventory: &Inventory,
    lookup: &Lookup,
) {
    // The default of the broker's maximum does not matter if the real one is known.
    findings.retain(|finding| {
        !windows.with_broker_max.contains(&finding.client)
            || rule(finding.rule).and_then(Rule::assumed_broker_setting) != Some(BROKER_MAX_KEY)
    });
    // The long session of a window's input is for its pause, and the window checks the time for processing.
    findings.retain(|finding| {
        let Finding { rule, file, .. } = finding;
        *rule != rule_id::SESSION_TIMEOUT_FOR_SLOW_PROCESSING
            || !windows.input_files.contains(inventory.files[*file].parsed.source().name())
    });

    let is_affected = |client: &ClientId| inventory.files[client.file].is_affected(client.part);
    let reported: HashSet<_> = findings.iter().map(|finding| (finding.rule, finding.file)).collect();
    for WindowFinding { clients, finding, only_cause } in windows.findings.drain(..) {
        if only_cause.is_some_and(|cause| reported.contains(&cause)) {
            continue;
        }

        // A window that is checked because of its other files, such as the broker's, affects every environment.
        let affects_all = !clients.iter().any(is_affected);
        findings.extend(clients.iter().map(|client| Finding {
            client: *client,
            is_affected: affects_all || is_affected(client),
            ..finding.clone()
        }));
    }

    for (client, gap) in &windows.gaps {
        findings.extend(window_gap_finding(*client, gap, inventory, lookup));
    }
}

/// Whether a base revision has a client only to compare a new environment with. It never ran, so it had no finding.
fn is_only_anticipated(client: ClientId, files: &[LoadedFile]) -> bool {
    let declared = client.client(files).declared();
    declared.is_some_and(|declared| declared.added_later_by().is_some())
}

/// Moves each finding to the file that holds its value, its suppression comment or the override that causes it.
fn move_to_their_files(mut findings: Vec<Finding>, inventory: &Inventory) -> Vec<Finding> {
    for finding in &mut findings {
        relocate(finding, inventory);
        move_to_suppressing_file(finding, inventory);
        move_to_override(finding, inventory);
        move_to_service_with_bug(finding, inventory);
    }

    // The findings of the clients in code are now in the settings files that they load, and may supersede those there.
    #[cfg(feature = "tree-sitter")]
    {
        let by_client: Vec<_> = findings.iter().map(|moved| (moved.client, moved)).collect();
        let mut is_superseded = settings_files::superseded_findings(&by_client, inventory).into_iter();
        findings.retain(|_| is_superseded.next() != Some(true));
    }

    // A finding in a rendered manifest moves on to its chart or overlay.
    if inventory.renders.is_enabled {
        findings = parallel::map_heavy(merge_inherited_from_workers(findings, inventory), |mut moved| {
            let client = moved.client;
            moved.public_values = locations::move_finding(&mut moved, client, inventory);
            moved
        });
    }
    findings
}

/// Merges equal findings, and applies each file's comments and settings to them, in parallel.
fn merge_by_file(
    mut findings: Vec<Finding>,
    inventory: &Inventory,
    context: &Context,
    lookup: &Lookup,
) -> Vec<FileFindings> {
    let files = &inventory.files;
    // A value may be shown even if the rule of its finding is not selected.
    let public: Vec<_> = findings.iter().flat_map(|finding| finding.public_values.iter().copied()).collect();
    findings.retain(|finding| finding.settings(files).is_selected(finding));
    // A client's failure to start may be in another file than the findings that it changes.
    let failed_starts = FailedStarts::of(&findings);

    let mut by_file: Vec<Vec<Finding>> = files.iter().map(|_| Vec::new()).collect();
    for finding in findings {
        by_file[finding.file.0].push(finding);
    }

    let dependents = inventory.dependents();
    parallel::map(by_file.into_iter().enumerate().collect(), |(index, mut findings)| {
        drop_unaffected_clients(&mut findings, &files[index], lookup);
        let mut merged = merge_duplicates(findings, files);
        adjust_to_all_clients(&mut merged, &failed_starts, files, &dependents);
        let mut findings = apply_file_settings(merged, FileId(index), files, context, lookup);

        // A rendered file contains copies of the project's suppression comments. Its only remaining findings are
        // about those copies.
        if inventory.renders.file(files[index].parsed.source()).is_some() {
            return FileFindings::default();
        }
        findings.public_spans =
            public.iter().filter(|(file, _)| file.0 == index).map(|(_, span)| *span).collect();
        findings
    })
}

/// Drops the findings in a declared file whose clients are only loaded beside the requested ones. A merged finding
/// would include those clients, and a baseline would accept it for them too.
fn drop_unaffected_clients(findings: &mut Vec<Finding>, file: &LoadedFile, lookup: &Lookup) {
    // A base revision needs all findings, because the change may make a client depend on a requested file.
    if file.is_declared && file.interest == Interest::Related && !lookup.is_base_revision() {
        findings.retain(|finding| finding.is_affected);
    }
}

/// Makes the changes to merged findings that depend on all of their clients.
fn adjust_to_all_clients(
    merged: &mut Vec<Finding>,
    failed_starts: &FailedStarts,
    files: &[LoadedFile],
    dependents: &HashMap<FileId, Vec<FileId>>,
) {
    merged.retain_mut(|finding| failed_starts.adjust(finding));

    for shared in merged {
        shared.add_remaining_steps(files, dependents);
        shared.mark_fix_unsafe_if_shared(files, dependents);
        // Do this after merging, because a baseline has one entry for all such clients of a file.
        if rendered_environment(shared.client, files).is_none() {
            anchor_requirement(shared, files);
        }
    }
}
