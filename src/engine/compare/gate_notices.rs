//! Finds the files whose policy a change weakens, those whose requirements are ignored, and the exceptions that have ended.

use std::{
    collections::{BTreeSet, HashMap, HashSet},
    path::Path,
};

use super::base_pass::BasePass;
use crate::{
    analysis::{
        finding::{Finding, Severity},
        report::{GateNotice, Report},
        rows::ListedClient,
        rule::{Rule, rule},
    },
    base::{
        rule_id,
        sort::{group_by_key, sorted_unique},
        source::normalize_path,
        text::pluralize,
    },
    engine::{
        pass::run::{Pass, Run},
        request::{applied::FileSettings, file_request::FileRequest},
    },
    input::document::ServiceName,
    workspace::project::{GovernedFile, Project},
};

/// Maps the old name of each renamed file to its current one, both as reports spell them.
pub(crate) type RenamedFiles = HashMap<String, String>;

/// A statement about a file, as `((responsible configuration file, text), file name)`.
pub(crate) type FileStatement = ((String, String), String);

/// Returns the services whose guarantees each file decides.
pub(super) fn services_by_file<'a>(
    clients: impl IntoIterator<Item = &'a ListedClient>,
) -> HashMap<&'a str, BTreeSet<ServiceName<'a>>> {
    let mut services: HashMap<_, BTreeSet<_>> = HashMap::new();
    for client in clients {
        let deciding = client.guarantees.iter().filter_map(|listed| Some(&listed.location.as_ref()?.0));
        for path in deciding.chain([&client.path]) {
            services.entry(path.as_str()).or_default().insert(client.identity.service_name());
        }
    }
    services
}

/// Returns the names of the checked and the unchecked files of a report.
pub(super) fn kafka_files(report: &Report) -> impl Iterator<Item = &str> {
    let unchecked = report.not_checked.iter().map(|gap| gap.path.as_str());
    report.files.iter().map(|file| file.source().name()).chain(unchecked)
}

/// Compares the old and current policy of each file with Kafka settings, and of each added file that is excluded.
pub(super) fn weakenings(
    base: &BasePass,
    renamed: &RenamedFiles,
    request: &FileRequest,
    pass: &Pass,
) -> BTreeSet<FileStatement> {
    let old_lookup = &base.request.lookup;
    let lookup = &request.lookup;
    let absolute = |name: &str| normalize_path(lookup.here.join(name));
    let old_names: HashMap<&str, &str> = renamed.iter().map(|(old, new)| (&**new, &**old)).collect();

    let kept = kafka_files(&base.pass.run.report).map(|name| renamed.get(name).map_or(name, String::as_str));
    let excluded = request.excluded.iter().map(String::as_str);
    let added = excluded
        .filter(|name| !old_names.contains_key(name) && !old_lookup.file_system.is_file(&absolute(name)));

    let [old_services, services] = [&base.pass.clients, &pass.clients].map(services_by_file);
    let [old_roles, roles] = [&base.pass, pass].map(|pass| -> HashMap<_, _> {
        pass.run.report.files.iter().map(|file| (file.source().name(), &file.roles[..])).collect()
    });
    let old_assumed = files_with_assumed_release(&base.pass.clients);
    let assumed = files_with_assumed_release(&pass.clients);

    let defaults = Project {
        layers: Vec::new(),
        top: lookup.here.clone(),
        here: lookup.here.clone(),
        notices: Vec::new(),
    };

    let mut statements = BTreeSet::new();
    for name in sorted_unique(kafka_files(&pass.run.report).chain(kept).chain(added)) {
        let old_name = old_names.get(name).copied().unwrap_or(name);
        let old_path = absolute(old_name);
        let path = absolute(name);
        let projects = [(old_lookup, &old_path), (lookup, &path)]
            .map(|(lookup, path)| lookup.project(path.parent()?).ok());
        let [Some(old_project), Some(project)] = &projects else { continue };
        let Some(layer) = project.layers.first().or(old_project.layers.first()) else { continue };
        if !lookup.file_system.is_file(&path) {
            continue;
        }

        // A base without `ackward.toml` was checked with the current one, but its own policy was the default.
        let old_project = if base.had_no_config { &defaults } else { &**old_project };
        for (old_service, service) in pair_services(old_services.get(name), services.get(name)) {
            let before = GovernedFile {
                project: old_project,
                path: &old_path,
                service: old_service,
                roles: old_roles.get(old_name).copied().unwrap_or_default(),
                is_release_assumed: old_assumed.contains(old_name),
            };
            let now = GovernedFile {
                project,
                path: &path,
                service,
                roles: roles.get(name).copied().unwrap_or_default(),
                is_release_assumed: assumed.contains(name),
            };
            for text in now.weakenings_since(before) {
                statements.insert(((layer.shown.to_string(), text), name.to_owned()));
            }
        }
    }
    statements
}

/// Returns the names of the files with a client whose release is assumed.
fn files_with_assumed_release(clients: &[ListedClient]) -> HashSet<&str> {
    clients.iter().filter(|client| client.is_release_assumed).map(ListedClient::original_path).collect()
}

/// Pairs each current service of a file with its old name.
fn pair_services<'a>(
    before: Option<&BTreeSet<ServiceName<'a>>>,
    now: Option<&BTreeSet<ServiceName<'a>>>,
) -> Vec<(Option<ServiceName<'a>>, Option<ServiceName<'a>>)> {
    // If only one revision has services for the file, they stand for both.
    let (Some(before), Some(now)) = (before.or(now), now.or(before)) else { return vec![(None, None)] };

    let mut gone = before.difference(now);
    now.iter()
        .map(|name| (Some(*before.get(name).or_else(|| gone.next()).unwrap_or(name)), Some(*name)))
        .collect()
}

/// Returns the files that have a requirement although a rule that enforces it is disabled.
pub(super) fn ignored_requirements(request: &FileRequest, pass: &Pass) -> BTreeSet<FileStatement> {
    let mut statements = BTreeSet::new();
    for task in pass.run.tasks.iter() {
        for rule in disabled_requirement_rules(&task.applied) {
            let project = &task.applied.project;
            let name = &task.input.shown;
            if request.lookup.options().required.is_some()
                || !project.requirements(Path::new(name)).is_empty()
            {
                let config = project.layers.first().map_or(name.as_str(), |layer| &layer.shown);
                statements.insert(((config.to_owned(), format!("`{}` is disabled", rule.id)), name.clone()));
            }
        }
    }
    statements
}

/// Returns the rules that report a requirement and do not run on a file.
fn disabled_requirement_rules(applied: &FileSettings) -> impl Iterator<Item = &'static Rule> {
    let rules = [rule_id::REQUIREMENT_NOT_MET, rule_id::REQUIREMENT_NOT_PROVED].into_iter().filter_map(rule);
    rules.filter(|rule| !applied.selection.rules.contains(rule))
}

/// Names each exception that has ended while its finding is hidden as old. A plain run now reports that finding.
pub(super) fn ended_exceptions(run: &Run) -> Vec<GateNotice> {
    let matters = |finding: &&Finding| finding.severity > Severity::Info || run.is_failed_by(finding);
    let notices = run.report.hidden().filter_map(|finding| {
        let end = finding.policy.ended_exception.as_ref().filter(|_| matters(&finding))?;
        let line = run.report.position(finding).map_or_default(|at| format!(" on line {}", at.line));
        let message = format!("a plain run reports `{}`{line}, because {end}", finding.rule);
        Some(GateNotice::new("exception-ended", run.report.file(finding.file).source().name(), message))
    });
    sorted_unique(notices)
}

/// Merges the statements that differ only in the file name into one notice.
pub(super) fn summarize(
    kind: &'static str,
    statements: BTreeSet<FileStatement>,
) -> impl Iterator<Item = GateNotice> {
    group_by_key(statements).into_iter().map(move |((path, text), files)| {
        let others = match files.len() - 1 {
            0 => String::new(),
            count => format!(" and {}", pluralize(count, "more file")),
        };
        GateNotice::new(kind, &path, format!("{text} for {}{others}", files[0]))
    })
}
