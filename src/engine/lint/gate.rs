//! Applies requirements and `--fail-on-unchecked` to the loaded files, and lists their clients.

use std::{
    collections::BTreeSet,
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    context::Context,
    inventory::Inventory,
    loaded::{Interest, LoadedFile},
    lookup::Lookup,
    parallel,
    request::FileRequest,
    services,
    skipped::file_gaps,
    unread::{gaps_hiding_clients, gaps_outside_tests},
};
use crate::{
    analysis::{
        finding::{FileId, Finding},
        rule::{
            ListedClient, PartRequirements, Requirement, Violation, check_requirements,
            definition::{Argument, FileRule},
            engine_finding, list_clients, merge_branches,
            message::Details,
        },
    },
    base::sort::sorted_unique,
    base::spelling,
    base::{
        source::{Source, escaped, normalize_path},
        version::VersionSet,
    },
    input::{application::MAIN_RESOURCES, client::EvidenceLevel, document::Document},
};

/// Checks a file against its requirements. With `--fail-on-unchecked`, also reports each unchecked part as a
/// violation.
pub(super) fn check_requirements_and_gaps(
    file: &LoadedFile,
    index: usize,
    lookup: &Lookup,
    context: &Context,
) -> Vec<Violation> {
    if file.interest == Interest::Excluded {
        return Vec::new();
    }
    let (id, project) = (FileId(index), &file.task.applied.project);
    let mut requirements = project.requirements(Path::new(&file.task.input.shown));
    requirements.extend(lookup.gate.required.iter().map(Arc::clone));
    let fails_on_gaps = lookup.gate.fails_on_unchecked || project.fails_on_unchecked();
    let is_strict = project.has_strict_requirements();
    let for_part = |part: &Document| {
        let others = contributing_paths(part, is_strict, &lookup.here).into_iter();
        let added = others.filter_map(|path| Some(lookup.project(path.parent()?).ok()?.requirements(&path)));
        let (all, mut seen) = (requirements.iter().cloned().chain(added.flatten()), BTreeSet::new());
        let requirements: Vec<_> = all.filter(|one| seen.insert((one.origin.clone(), one.offset))).collect();
        let is_release_guessed =
            is_strict && !requirements.is_empty() && file.task.applied.is_release_guessed(part);
        PartRequirements { requirements, is_release_guessed }
    };
    let by_part: Vec<_> = file.parts().iter().map(for_part).collect();
    let has_requirements = by_part.iter().any(|part| !part.requirements.is_empty());
    if !has_requirements && !fails_on_gaps || is_test(file, context) {
        return Vec::new();
    }
    let mut findings: Vec<Finding> = Vec::new();
    for gap in gaps_hiding_clients(file) {
        let not_read = |requirement: &Arc<Requirement>| {
            requirement.unverified_finding(id, gap.span, gap.role, &gap.reason)
        };
        findings.extend(requirements.iter().filter_map(not_read));
    }
    for gap in gaps_outside_tests(file).into_iter().filter(|_| fails_on_gaps) {
        let details = Details::new([(Argument::Fault, gap.reason)]);
        findings.push(engine_finding(FileRule::NotChecked, id, gap.span, &details));
    }
    let clients = file.task.applied.releases_for(&file.document).clients;
    let observed = |finding| Violation {
        finding: Finding { clients, ..finding },
        evidence: EvidenceLevel::Observed,
        client: 0,
    };
    let mut violations: Vec<Violation> = findings.into_iter().map(observed).collect();
    if file.is_checked() && has_requirements {
        let target = context.target(&file.task, &file.rule_input(index), file.task.applied.clients);
        violations.extend(check_requirements(&target, &context.options(&file.task), &by_part));
    }
    violations
}

/// Returns the paths whose requirements apply to a client that is listed elsewhere: the module that its container
/// runs and, if `is_strict`, every file that contributes to it.
fn contributing_paths(part: &Document, is_strict: bool, working_dir: &Path) -> Vec<PathBuf> {
    let Some(client) = part.client() else { return Vec::new() };
    let names = client.sources().map(Source::name).filter(|name| is_strict && *name != part.source().name());
    let files = sorted_unique(names).into_iter().map(|name| normalize_path(working_dir.join(name)));
    files.chain(client.deployed_module.iter().map(|module| module.join(MAIN_RESOURCES))).collect()
}

fn is_test(file: &LoadedFile, context: &Context) -> bool {
    context.target(&file.task, &file.rule_input(0), VersionSet::NONE).is_test
}

/// Returns a warning for each requirement glob that matches no client file, and each service glob that matches no
/// file. Projects that are only partly checked are skipped.
pub(super) fn unmatched_globs(inventory: &Inventory, request: &FileRequest) -> Vec<String> {
    let lookup = &request.lookup;
    let files = || inventory.files.iter().filter(|file| file.has_clients() || !file_gaps(file).is_empty());
    let root_projects = lookup.roots.iter().filter_map(|root| lookup.project(root).ok());
    let mut projects: Vec<_> = inventory
        .files
        .iter()
        .map(|file| Arc::clone(&file.task.applied.project))
        .chain(root_projects)
        .collect();
    projects.retain(|project| project.has_requirements() || project.has_services());
    projects.sort_by(|a, b| a.layers[0].shown.cmp(&b.layers[0].shown));
    projects.dedup_by(|a, b| a.layers[0].shown == b.layers[0].shown);
    projects.retain(|project| lookup.roots.iter().any(|root| project.layers[0].folder.starts_with(root)));
    let unmatched = projects.iter().flat_map(|project| {
        let contributors = files()
            .flat_map(LoadedFile::parts)
            .flat_map(|part| contributing_paths(part, project.has_strict_requirements(), &lookup.here));
        let paths = sorted_unique(
            files().map(|file| normalize_path(file.task.input.path(&lookup.here))).chain(contributors),
        );
        let inputs = request.inputs.iter().filter(|_| project.has_services());
        let all: Vec<_> = inputs.map(|input| normalize_path(input.path(&lookup.here))).collect();
        project.layers[0].unmatched_globs(&paths, &all, &lookup.here)
    });
    unmatched.collect()
}

/// Returns a warning for each profile in a requirement that does not exist but resembles an existing one.
pub(super) fn misspelt_profiles(inventory: &Inventory) -> BTreeSet<String> {
    let clients = inventory.files.iter().flat_map(|file| file.document.parts()).filter_map(Document::client);
    let known = sorted_unique(clients.flat_map(|client| client.profiles.known.iter()));
    let files = inventory.files.iter().filter(|file| !known.is_empty() && file.has_clients());
    let requirements =
        files.flat_map(|file| file.task.applied.project.requirements(Path::new(&file.task.input.shown)));
    let mut messages = BTreeSet::new();
    for requirement in requirements {
        for name in requirement.profiles.iter().filter(|name| known.binary_search(name).is_err()) {
            let similar = known.iter().find(|known| spelling::distance(name, known) * 4 <= name.len());
            messages.extend(similar.map(|similar| {
                let (origin, name, similar) = (escaped(&requirement.origin), escaped(name), escaped(similar));
                format!("{origin}: no application has the profile `{name}`; did you mean `{similar}`?")
            }));
        }
    }
    messages
}

/// Attaches a requirement finding about an unset key to the client's first setting, so that it can be shown
/// in a pull request.
pub(super) fn attach_to_first_setting(finding: &mut Finding, client: &Document) {
    if finding.span.is_none() && finding.rule.starts_with("requirement-") && !finding.keys.is_empty() {
        let spans = client.entries().map(|entry| entry.span()).filter(|span| !span.is_empty());
        finding.span = spans
            .filter(|span| client.locate(*span).0.name() == client.source().name())
            .min_by_key(|span| span.start);
        finding.label = Some(format!("{} is not set", finding.keys[0]).into());
    }
}

/// Lists the clients that the requested files affect, including unreadable ones, sorted by path.
pub(super) fn list_all_clients(inventory: &Inventory, context: &Context) -> Vec<ListedClient> {
    let files = inventory.files.iter().filter(|file| file.interest != Interest::Excluded);
    let mut files: Vec<&LoadedFile> = files.filter(|file| file.affected.contains(&true)).collect();
    files.sort_by_key(|file| &file.task.input.shown);
    services::identify(inventory);
    let rows = parallel::map(files, |file| merge_branches(list_file_clients(file, context)));
    let rows = rows.into_iter().flatten().collect();
    #[cfg(feature = "system")]
    let rows = super::redundant_rows::mark(rows, inventory);
    rows
}

pub(super) fn list_file_clients(file: &LoadedFile, context: &Context) -> Vec<ListedClient> {
    let target = context.target(&file.task, &file.rule_input(0), file.task.applied.clients);
    let mut clients = Vec::new();
    if file.is_checked() {
        clients = list_clients(&target, &context.options(&file.task));
        for client in &mut clients {
            let (applied, part) = (&file.task.applied, &file.parts()[client.part]);
            client.is_release_assumed = applied.is_release_guessed(part);
            client.release_reason = applied.releases_for(part).because;
        }
        clients.retain(|client| file.affected[client.part]);
    }
    let evidence = if target.is_test { EvidenceLevel::Test } else { EvidenceLevel::Observed };
    clients.extend(file.unread_clients.get().into_iter().flatten().map(|(gap, identity)| ListedClient {
        identity: Arc::clone(identity),
        environments: identity.environments.clone(),
        unread_role: gap.role,
        ..ListedClient::unresolved(&file.document, gap.span, gap.reason.clone(), evidence)
    }));
    clients
}
