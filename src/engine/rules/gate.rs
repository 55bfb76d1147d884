//! Applies requirements and `--fail-on-unchecked` to the loaded files, and lists their clients.

use std::{
    collections::BTreeSet,
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    context::Context,
    nested_settings::{hidden_by_role, overruled_releases},
    undeclared_layers::ask_for_order,
};
use crate::{
    analysis::{
        finding::{ClientId, ClientKey, FileId, Finding},
        rows::{
            ClientRelease, ListedClient, PartRequirements, Requirement, RowDetail, assumed_guarantees,
            check_requirements, list_clients, merge_branches,
        },
        rule::{
            Evaluation, Proof,
            definition::{Argument, FileRule},
            engine_finding,
            message::Details,
        },
    },
    base::{
        source::normalize_path,
        version::{Family, VersionSet},
    },
    engine::{
        load::{
            identity_alone::identities_alone,
            inventory::Inventory,
            loaded::{Interest, LoadedFile},
            overridden::Overridden,
            redundant_rows,
            rendering::locations,
            unread::{gaps_outside_tests, required_unread_clients},
        },
        parallel,
        request::{
            applied::{ReleaseOrigin, ReleaseSelection, is_complete_for_requirements},
            lookup::Lookup,
            options::Purpose,
            rendering::renders::RenderedFile,
        },
    },
    input::{
        client::{Client, EvidenceLevel},
        document::{ClientIdentity, Gap, ServiceName},
        layout::{MAIN_RESOURCES, is_non_jvm_code},
    },
};

/// Checks a file against its requirements. With `--fail-on-unchecked`, also reports each unchecked part as a
/// finding. Both decide whether an assumed order of loading may pass.
pub(crate) fn check_requirements_and_gaps(
    inventory: &Inventory,
    id: FileId,
    has_requirements: bool,
    lookup: &Lookup,
    context: &Context,
    evaluation: &mut Evaluation,
) -> Vec<Finding> {
    let file = &inventory.files[id];
    let needs_standings = lookup.options().purpose != Purpose::Findings;
    let is_excluded = file.interest == Interest::Excluded;
    if is_excluded && !(needs_standings && file.has_clients()) {
        return Vec::new();
    }

    let is_guessed = |part: usize| file.task.applied.is_release_guessed(&file.parts()[part]);
    if needs_standings && file.is_checked() && (0..file.parts().len()).any(is_guessed) {
        let target = context.target(&file.task, &file.rule_input(id), file.task.applied.releases);
        evaluation.assumed = assumed_guarantees(&target, &context.options(&file.task), &is_guessed);
    }

    let fails_on_gaps = lookup.fails_on_unchecked(&file.task.applied.project);
    let questions = |by_part: &[PartRequirements]| -> Vec<_> {
        let parts = file.parsed.parts().iter().enumerate().filter(|_| file.is_checked());
        let asked = parts.filter_map(|(part, client)| {
            let mut requirements = by_part.get(part).into_iter().flat_map(|part| &part.requirements);
            let needs_proof = || {
                fails_on_gaps
                    || requirements
                        .any(|requirement| !requirement.is_unenforced && requirement.covers(client))
            };
            ask_for_order(ClientId { file: id, part }, inventory, needs_proof)
        });
        asked.collect()
    };
    if !(has_requirements || fails_on_gaps) || is_test(file, context) {
        return questions(&[]);
    }

    let mut by_part = Vec::new();
    if has_requirements && (is_excluded || file.is_checked()) {
        by_part.extend((0..file.parts().len()).map(|part| part_requirements(file, part, inventory, lookup)));
    }

    // Report the clients and gaps that cannot be checked.

    let place_of = |gap: &Gap| gap.span.map(|span| file.parsed.source().at(span));
    let mut findings = hidden_by_role(file, id);

    for (gap, identity) in required_unread_clients(file) {
        let not_read = |requirement: &Arc<Requirement>| {
            requirement.unverified_finding(id, place_of(gap), gap, Some(unread_key(file, gap)))
        };
        let requirements = select_requirements(file, file.parsed.whole(), identity, inventory, lookup);
        findings.extend(requirements.iter().filter_map(not_read));

        // The release of a client is known even if its settings are not.
        if !is_non_jvm_code(file.parsed.source().file_name())
            && let Some(release) = release_to_check(file, file.parsed.whole(), &requirements)
        {
            findings.extend(requirements.iter().filter_map(|requirement| {
                let releases = vec![unread_key(file, gap)];
                requirement.release_finding(&release, VersionSet::NONE, (id, place_of(gap)), releases)
            }));
        }
    }
    if fails_on_gaps {
        for gap in gaps_outside_tests(file) {
            let details = Details::new([(Argument::Fault, gap.reason.clone())]);
            findings.push(engine_finding(FileRule::NotChecked, id, place_of(&gap), &details));
        }
    }

    let releases = file.task.applied.releases_for_file(&file.parsed).releases;
    for finding in &mut findings {
        finding.releases = releases;
    }

    // Check the clients that were read.
    if by_part.iter().any(|part| !part.requirements.is_empty()) {
        let target = context.target(&file.task, &file.rule_input(id), file.task.applied.releases);
        let mut options = context.options(&file.task);
        let applied = &file.task.applied;
        options.complete &=
            is_complete_for_requirements(&applied.settings, &applied.project, Path::new(file.name()));
        findings.extend(check_requirements(&target, &options, &by_part, evaluation));
    }
    record_shortfalls(file, &findings, evaluation);
    findings.extend(questions(&by_part));
    if is_excluded { Vec::new() } else { findings }
}

/// Returns the requirements for the part of `file` at `index`, with the facts that are needed to check them.
fn part_requirements(
    file: &LoadedFile,
    index: usize,
    inventory: &Inventory,
    lookup: &Lookup,
) -> PartRequirements {
    let part = &file.parts()[index];
    let applied = &file.task.applied;
    let mut requirements = select_requirements(file, part, part.identity(), inventory, lookup);

    // If the part only stands in for a client in code, the requirements that they share are checked on that client.
    if let Some(real) = file.real_client(index) {
        let real_file = &inventory.files[real.file];
        let real_part = real_file.part(real);
        let checked = select_requirements(real_file, real_part, real_part.identity(), inventory, lookup);
        requirements.retain(|requirement| {
            checked
                .iter()
                .all(|other| (&other.origin, other.offset) != (&requirement.origin, requirement.offset))
        });
    }

    let is_release_guessed = !requirements.is_empty() && applied.is_release_guessed(part);
    PartRequirements {
        release: release_to_check(file, part, &requirements),
        requirements,
        is_release_guessed,
        is_release_newer: is_release_guessed && applied.is_release_newer(part),
        is_mention: file.is_mention,
        overruled: overruled_releases(file, part, inventory, lookup),
    }
}

/// Returns what is known about the release of a Java client, if one of its `requirements` has a minimum.
fn release_to_check(
    file: &LoadedFile,
    part: &Client,
    requirements: &[Arc<Requirement>],
) -> Option<ClientRelease> {
    if part.family() != Family::Java
        || requirements.iter().all(|requirement| requirement.min_client.is_none())
    {
        return None;
    }
    let applied = &file.task.applied;
    let ReleaseSelection { releases, because, from } = applied.releases_for(part);
    Some(match from {
        ReleaseOrigin::Unclear if applied.is_release_newer(part) => ClientRelease::Newer,
        ReleaseOrigin::Nobody | ReleaseOrigin::Unclear => ClientRelease::Assumed,
        ReleaseOrigin::TooOld => ClientRelease::TooOld(because),
        // A partial version is checked as its newest patch, but may mean any.
        _ => {
            let patches = applied.partial.iter().filter(|patches| releases.contains(patches.read_as));
            ClientRelease::Among(patches.fold(releases, |all, patches| all.union(patches.others)), because)
        }
    })
}

/// Adds the demands that the clients of `file` fall short of to `evaluation`.
fn record_shortfalls(file: &LoadedFile, findings: &[Finding], evaluation: &mut Evaluation) {
    let is_excluded = file.interest == Interest::Excluded;
    for finding in findings {
        let proof = if finding.policy.is_unenforced { Proof::Unenforced } else { Proof::Missing };
        for client in finding.clients_falling_short() {
            evaluation
                .demands
                .extend(finding.demands().iter().map(|demand| (client.clone(), *demand, proof)));
            if is_excluded
                && proof == Proof::Missing
                && let ClientKey::Read { path, part, role, inner } = client
            {
                let id = file.parts()[*part].identity().id(Some(*role), inner.clone());
                evaluation.excluded.push((id, path.clone()));
            }
        }
    }
}

/// Returns the requirements for a part of `file`, or for one of its gaps, which has its own `identity`.
fn select_requirements(
    file: &LoadedFile,
    part: &Client,
    identity: &ClientIdentity,
    inventory: &Inventory,
    lookup: &Lookup,
) -> Vec<Arc<Requirement>> {
    // A failed render may hide any service, and so may a file that names several.
    let has_failed = identity.rendered.as_ref().is_some_and(|environment| environment.has_failed);
    let is_shared = part.layered().is_none() && file.named_modules.len() > 1;
    let service = (!has_failed && !is_shared).then_some(identity.service_name());

    let requirements_of = |path: &Path, service: Option<ServiceName<'_>>| {
        Some(lookup.project(path.parent()?).ok()?.requirements_of(path, service))
    };
    let paths = selecting_paths(file, part, inventory, lookup);

    let inherited = match Overridden::by(file, part, identity, &inventory.cache) {
        Overridden::Any => file.task.applied.project.all_requirements(),
        Overridden::Services(services) => services
            .iter()
            .filter_map(|(path, name)| requirements_of(path, Some(ServiceName::plain(name))))
            .flatten()
            .collect(),
    };
    let by_file_name = identities_alone(part, inventory).flat_map(|alone| {
        let selected = paths.iter().filter_map(|path| requirements_of(path, Some(alone.service_name())));
        selected.flatten().filter(|requirement| !requirement.services.is_empty())
    });
    let inherited =
        inherited.into_iter().chain(by_file_name).map(|requirement| Arc::new(requirement.for_any_service()));

    let selected = paths.iter().filter_map(|path| requirements_of(path, service)).flatten();
    let requirements = selected.chain(inherited).chain(lookup.options().required.clone());
    let mut seen = BTreeSet::new();
    requirements.filter(|requirement| seen.insert((requirement.origin.clone(), requirement.offset))).collect()
}

/// Reports a saved window that could not be checked, if `--fail-on-unchecked` applies to its client.
pub(crate) fn window_gap_finding(
    client: ClientId,
    gap: &Gap,
    inventory: &Inventory,
    lookup: &Lookup,
) -> Option<Finding> {
    let LoadedFile { task, parsed: file, .. } = &inventory.files[client.file];
    let details = Details::new([(Argument::Fault, gap.reason.clone())]);
    let finding = Finding {
        client,
        releases: task.applied.releases_for_file(file).releases,
        ..engine_finding(FileRule::NotChecked, client.file, None, &details)
    };
    lookup.fails_on_unchecked(&task.applied.project).then_some(finding)
}

fn unread_key(file: &LoadedFile, gap: &Gap) -> ClientKey {
    ClientKey::Unread { path: file.parsed.source().name().into(), span: gap.span, role: gap.role }
}

/// Whether the command line or the project of any loaded file has requirements.
pub(crate) fn has_requirements(inventory: &Inventory, lookup: &Lookup) -> bool {
    let mut projects = inventory.files.iter().map(|file| &file.task.applied.project);
    lookup.options().required.is_some()
        || projects
            .any(|project| project.enclosing_layers().any(|(enclosing, _)| enclosing.has_requirements()))
}

/// Returns the paths whose requirements apply to a part of `file`.
///
/// These are the file itself, the module that the part's container runs, and every file that contributes to the
/// client or calls the client's factory.
pub(super) fn selecting_paths(
    file: &LoadedFile,
    part: &Client,
    inventory: &Inventory,
    lookup: &Lookup,
) -> Vec<PathBuf> {
    let mut paths = vec![normalize_path(lookup.here.join(file.name()))];
    if part.layered().is_none() {
        paths.extend(file.named_modules.iter().map(|module| module.join(MAIN_RESOURCES)));
    }
    if let Some(rendered) = inventory.renders.of_client(part) {
        paths.extend(contributing_paths(rendered, inventory));
    }

    let Some(client) = part.layered() else { return paths };
    paths.extend(client.deployment.module.iter().map(|module| module.join(MAIN_RESOURCES)));
    paths.extend(
        client
            .sources()
            .filter_map(|source| inventory.renders.files.get(source.name())?.origin.clone())
            .collect::<BTreeSet<_>>(),
    );

    let mut seen = BTreeSet::from([part.source().name()]);
    paths.extend(
        client
            .sources()
            .filter(|source| seen.insert(source.name()))
            .map(|source| inventory.cache.path(source)),
    );
    #[cfg(feature = "tree-sitter")]
    if file.task.applied.project.has_requirements() || file.task.applied.project.inherits_requirements() {
        paths.extend(crate::input::code::factory_callers(client, &inventory.cache));
    }
    paths
}

/// Returns the files of a chart or overlay that may contribute to a rendered file. For a failed render, these
/// include the files of each service that it mentions, because it may deploy that service.
fn contributing_paths(file: &RenderedFile, inventory: &Inventory) -> Vec<PathBuf> {
    let mut paths = file.render.inputs.clone();
    paths.retain(|path| !file.unrelated.iter().any(|other| path.starts_with(other)));
    paths.push(file.manifest().into());
    if file.environment.has_failed {
        let text: String = file.render.texts().map(|(_, text)| text).collect();
        let words: BTreeSet<_> = text.split(|c: char| !c.is_alphanumeric() && !"-_".contains(c)).collect();
        let is_mentioned = |part: &Client| {
            let name = part.identity().service_name().short;
            part.identity().rendered.is_none() && !name.is_empty() && words.contains(name)
        };
        let mentioned = inventory.files.iter().filter(|other| other.parts().iter().any(is_mentioned));
        paths.extend(mentioned.map(|other| inventory.cache.path(other.parsed.source())));
    }
    paths
}

pub(crate) fn is_test(file: &LoadedFile, context: &Context) -> bool {
    context.target(&file.task, &file.rule_input(FileId(0)), VersionSet::NONE).is_test
}

/// Lists the clients that the requested files affect, including unreadable ones, sorted by path.
pub(crate) fn list_all_clients(
    inventory: &Inventory,
    context: &Context,
    detail: RowDetail,
) -> Vec<ListedClient> {
    let files = inventory.files.iter().filter(|file| file.interest != Interest::Excluded);
    let mut files: Vec<&LoadedFile> = files.filter(|file| file.has_affected_client()).collect();
    files.sort_by_key(|file| file.name());
    let rows = parallel::map(files, |file| merge_branches(list_file_clients(file, context, detail)));
    let rows = rows.into_iter().flatten().collect();
    let rows = redundant_rows::mark(rows, inventory);
    if inventory.renders.is_enabled {
        return parallel::map_heavy(rows, |row| locations::move_row(row, inventory));
    }
    rows
}

/// Lists the clients of a file that the requested files affect, and its unreadable ones.
pub(crate) fn list_file_clients(
    file: &LoadedFile,
    context: &Context,
    detail: RowDetail,
) -> Vec<ListedClient> {
    list_parts(file, context, detail, |part| file.is_affected(part))
}

/// Lists all clients of a file. The rows are full, because sizing a timeout reads their `lines`.
pub(crate) fn list_every_client(file: &LoadedFile, context: &Context) -> Vec<ListedClient> {
    list_parts(file, context, RowDetail::Full, |_| true)
}

fn list_parts(
    file: &LoadedFile,
    context: &Context,
    detail: RowDetail,
    is_listed: impl Fn(usize) -> bool,
) -> Vec<ListedClient> {
    let target = context.target(&file.task, &file.rule_input(FileId(0)), file.task.applied.releases);
    let mut clients = Vec::new();
    if file.is_checked() {
        clients = list_clients(&target, &context.options(&file.task), detail);
        for client in &mut clients {
            let applied = &file.task.applied;
            let part = &file.parts()[client.part];
            client.is_release_assumed = applied.is_release_guessed(part);
            client.is_release_in_doubt = applied.certainty.in_doubt_for(part).overlaps(client.releases);
            client.is_release_newer = applied.is_release_newer(part);
            client.project_facts.is_complete = applied.complete && part.layered().is_some();
            // Without this rule, saved windows are not looked up.
            client.needs_window &=
                applied.selection.rules.contains(FileRule::TransactionTimeoutDoesNotFit.into());
            client.release_reason = applied.releases_for(part).because;
        }
        clients.retain(|client| is_listed(client.part) && !(file.is_mention && client.role.is_none()));
    }
    let evidence = if target.is_test { EvidenceLevel::Test } else { EvidenceLevel::Observed };
    clients.extend(file.unread_clients.get().into_iter().flatten().map(|(gap, identity)| ListedClient {
        identity: Arc::clone(identity),
        environments: identity.environments.clone(),
        unread_role: gap.role,
        is_outside_source: gap.is_outside,
        keys: vec![unread_key(file, gap)],
        ..ListedClient::unresolved(file.parsed.whole(), gap.span, gap.reason.clone(), evidence)
    }));
    clients
}
