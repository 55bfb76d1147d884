//! Reports the paths, services and profiles in `ackward.toml` that select nothing in a run.

use std::{
    collections::{BTreeMap, HashSet},
    path::Path,
    sync::Arc,
};

use super::{
    context::Context,
    gate::{has_requirements, is_test, selecting_paths},
};
use crate::{
    analysis::{
        finding::{FileMap, Finding},
        report::{Report, ReportedFile},
        rule::{
            definition::{Argument, FileRule, Variant},
            engine_finding,
            message::Details,
        },
        suppress::silence,
    },
    base::{
        source::{escaped, normalize_path, slash_path},
        stage::is_production,
    },
    engine::{
        error::Error,
        load::{
            declared::lacks_files,
            identity_alone::identities_alone,
            inventory::Inventory,
            loaded::{Interest, LoadedFile},
            unread,
        },
        notices::NoNotices,
        request::{
            applied::FileSettings, file_request::FileRequest, files::named_input, lookup::Lookup, task::Task,
        },
    },
    input::{
        client::Client,
        document::{ServiceName, Syntax, unparsed_document},
    },
    kafka::Role,
    model::classify::Kind,
    workspace::{
        build_files::is_build_file,
        project::{
            Layer, Project, SettingSource,
            unmatched::{Candidates, SelectionRisk, ServiceProfiles, Unmatched},
        },
    },
};

/// Adds a finding for each empty selection that can hide a mistake, and returns warnings about the others.
/// Findings need a run over the whole project.
pub(crate) fn report(
    inventory: &Inventory,
    request: &FileRequest,
    context: &Context,
    report: &mut Report,
    tasks: &mut FileMap<Arc<Task>>,
) -> Result<Vec<String>, Error> {
    let lookup = &request.lookup;
    let (projects, candidates, profiles) = survey(inventory, request, context);

    // A named build file adds the project to the roots, but only its dependents to the run.
    let is_filtered = lookup.profiles.is_some()
        || !lookup.exclusions.is_empty()
        || lookup.roots.iter().any(|root| is_build_file(&slash_path(root)));

    let layers = projects.iter().filter_map(|project| project.layers.first());
    let roots = layers.filter(|layer| layer.config.root.as_ref().is_some_and(|root| root.value));
    let roots: Vec<_> = roots.filter_map(|layer| Some((layer, candidates.get(&layer.shown)?))).collect();

    let mut warnings = Vec::new();
    let mut seen = HashSet::new();
    let no_candidates = Candidates::default();
    for (project, layer) in projects.iter().flat_map(|project| project.enclosing_layers()) {
        let candidates = candidates.get(&layer.shown).unwrap_or(&no_candidates);
        // A file in another directory may be a policy that several repositories share.
        let is_own = layer.folder == project.layers[0].folder;
        if !seen.insert((&layer.shown, is_own)) {
            continue;
        }
        warnings.extend(lookup.profiles.iter().flat_map(|chosen| layer.skipped_profiles(chosen)));

        let is_complete = is_own && request.covers(&layer.folder);
        let is_enforced = is_complete && !is_filtered;
        let mut empty_selections =
            layer.unmatched_in_requirements(candidates, &profiles, &roots, is_complete, &lookup.here);
        if is_complete {
            empty_selections.extend(layer.unmatched_paths(&candidates.files, is_enforced, &lookup.here));
        }
        // `--config` may name a policy outside the project.
        let directory = &project.layers[0].folder;
        if request.covers(directory) || (!lookup.here.starts_with(directory) && request.covers(&lookup.here))
        {
            empty_selections.extend(unused_client_from(layer, inventory));
        }
        if is_enforced {
            // Assembling the declared clients has already warned of these.
            for unmatched in layer.unmatched_declarations(|block| {
                lacks_files(block, &inventory.matched_blocks, lookup, &inventory.cache)
            }) {
                add_finding(unmatched, layer, lookup, report, tasks)?;
            }
        }

        for unmatched in empty_selections {
            let is_finding = is_enforced && unmatched.effect != SelectionRisk::Harmless;
            // A comparison hides the finding if it is old or follows an accepted move, but a plain run still fails.
            if !is_finding
                || (unmatched.effect == SelectionRisk::MisreadsClients && lookup.options().has_base)
            {
                warnings.push(layer.error(unmatched.at, unmatched.message.clone()).to_string());
            }
            if is_finding {
                add_finding(unmatched, layer, lookup, report, tasks)?;
            }
        }
    }
    Ok(warnings)
}

/// Returns `client-from` of a layer, if it gives no client a release.
fn unused_client_from<'a>(layer: &'a Layer, inventory: &Inventory) -> Option<Unmatched<'a>> {
    let from = layer.client_from()?;
    let is_decided = |file: &LoadedFile| {
        let FileSettings { project, settings, .. } = &*file.task.applied;
        let takes_release = settings.replaced_client.is_some()
            && project
                .enclosing_layers()
                .find(|(_, other)| other.client_from().is_some())
                .is_some_and(|(_, nearest)| nearest.shown == layer.shown);
        // With `--client`, the file is not read.
        matches!(settings.client.by, SettingSource::Flag(_))
            || (takes_release && clients(file, inventory).next().is_some())
    };
    (!inventory.files.iter().any(is_decided)).then(|| Unmatched {
        at: &from.file,
        message: format!(
            "no client gets its release from `{}` and its key `{}`",
            escaped(&from.file.value),
            escaped(&from.key.value)
        ),
        effect: SelectionRisk::MisreadsClients,
    })
}

/// The projects of a run, the candidates of each configuration file, and the profiles of each service.
type Survey<'a> = (Vec<Arc<Project>>, BTreeMap<Arc<str>, Candidates<'a>>, ServiceProfiles<'a>);

fn survey<'a>(inventory: &'a Inventory, request: &FileRequest, context: &Context) -> Survey<'a> {
    let lookup = &request.lookup;
    let (mut projects, mut candidates, mut profiles) = Survey::default();
    projects.extend(lookup.roots.iter().filter_map(|root| lookup.project(root).ok()));

    // Each file is a candidate for the paths of the configuration files that enclose it.
    for input in request.inputs.iter().chain(inventory.files.iter().map(|file| &file.task.input)) {
        let Ok(project) = lookup.project_of(input) else { continue };
        if project.layers.is_empty() {
            continue;
        }
        for (_, layer) in project.enclosing_layers().filter(|(_, layer)| layer.selects_files()) {
            candidates
                .entry(Arc::clone(&layer.shown))
                .or_default()
                .files
                .push(normalize_path(input.path(&lookup.here)));
        }
        if projects.last().is_none_or(|last| !Arc::ptr_eq(last, &project)) {
            projects.push(project);
        }
    }

    // Only requirements select clients, services and profiles.
    if !has_requirements(inventory, lookup) && !projects.iter().any(|project| project.has_requirements()) {
        return (projects, candidates, profiles);
    }

    for file in
        inventory.files.iter().filter(|file| file.interest != Interest::Excluded && !is_test(file, context))
    {
        for (part, service) in clients(file, inventory) {
            let mentioned =
                part.layered().into_iter().flat_map(|client| client.application.profiles.mentioned());
            let identities = file.unread_clients.get().into_iter().flatten().map(|(_, identity)| identity);
            let rendered =
                identities.chain([part.identity()]).filter_map(|identity| identity.rendered.as_ref());

            // A requirement selects the environment `prod-eu` by any of its words.
            let declared = part.declared().and_then(|client| client.environments.first());
            let names = rendered.chain(declared).flat_map(|environment| &environment.alternatives);
            let words = names.flat_map(|name| name.split(['-', '_', '.']).chain([name.as_str()]));
            let service_profiles = profiles.entry(service.full).or_default();
            service_profiles.extend(mentioned.map(String::as_str).chain(words));
            let has_production = declared
                .is_some_and(|environment| environment.alternatives.iter().any(|name| is_production(name)));
            if has_production {
                service_profiles.extend(["prod", "production"]);
            }

            for path in selecting_paths(file, part, inventory, lookup) {
                let project = path.parent().and_then(|directory| lookup.project(directory).ok());
                for (_, layer) in project.iter().flat_map(|project| project.enclosing_layers()) {
                    candidates
                        .entry(Arc::clone(&layer.shown))
                        .or_default()
                        .clients
                        .push((path.clone(), service));
                }
            }
        }
    }
    (projects, candidates, profiles)
}

/// Returns the read and unread clients of a file, once for each name of their services.
fn clients<'a>(
    file: &'a LoadedFile,
    inventory: &'a Inventory,
) -> impl Iterator<Item = (&'a Client, ServiceName<'a>)> {
    let parts = file.classification.zip_clients(&file.parsed).filter(|(part, kind)| {
        file.has_clients()
            && kind.roles() != [Role::Broker]
            && part.layered().is_none_or(|client| !client.is_test)
    });
    let unread = unread::required_unread_clients(file)
        .map(|(_, identity)| (file.parsed.whole(), identity.service_name()));
    let read = parts.flat_map(|(part, _)| {
        let identities = [&**part.identity()].into_iter().chain(identities_alone(part, inventory));
        identities.map(move |identity| (part, identity.service_name()))
    });
    read.chain(unread)
}

/// Reports an empty selection at its line, and adds the configuration file to the report if it is not there yet.
fn add_finding(
    unmatched: Unmatched<'_>,
    layer: &Layer,
    lookup: &Lookup,
    report: &mut Report,
    tasks: &mut FileMap<Arc<Task>>,
) -> Result<(), Error> {
    let source = layer.contents();
    let input = named_input(Path::new(source.name()), &lookup.here);
    let applied = lookup.settings_for(&input, &mut NoNotices)?;
    let listed = tasks.with_ids().rfind(|(_, task)| task.input.shown == input.shown);
    let id = listed.map_or(tasks.next_id(), |(id, _)| id);

    let variant =
        if unmatched.effect == SelectionRisk::MissesClients { Variant::Selection } else { Variant::Block };
    let details = Details { variant: Some(variant), ..Details::new([(Argument::Fault, unmatched.message)]) };
    let mut finding = Finding {
        // Baselines tell the findings of one file apart by their keys.
        keys: vec![unmatched.at.value.clone()],
        releases: applied.releases,
        label: Some("selects nothing".into()),
        ..engine_finding(
            FileRule::RequirementNotProved,
            id,
            Some(source.at(unmatched.at.source_span())),
            &details,
        )
    };

    if !applied.selection.is_selected(&finding) {
        return Ok(());
    }
    applied.selection.adjust(&mut finding);

    let document = unparsed_document(source, Syntax::Properties);
    let (reported, suppressed) = silence(&document, id, vec![finding]);
    report.findings.extend(reported);
    report.suppressed.extend(suppressed);

    if !tasks.contains(id) {
        report.files.insert(
            id,
            ReportedFile {
                parsed: Arc::new(document.into()),
                role: Kind::NotKafka.name(),
                roles: Vec::new(),
                role_because: "it declares requirements".into(),
                releases: applied.releases,
                client_because: Arc::clone(&applied.client_because),
                allows_comments: applied.project.allows_comments(),
                public_spans: layer.selector_spans(),
            },
        );
        tasks.insert(id, Arc::new(Task { input, applied }));
    }
    Ok(())
}
