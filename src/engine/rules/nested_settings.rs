//! Prevents a nested `ackward.toml` from meeting an inherited requirement just by setting `role`, `client` or
//! `complete`.

use std::{path::Path, sync::Arc};

use crate::{
    analysis::{
        finding::{Advice, FileId, Finding},
        rows::Requirement,
    },
    base::{
        source::{FileSpan, Source, normalize_path},
        version::{Family, VersionSet},
    },
    engine::{
        load::{inventory::Inventory, loaded::LoadedFile},
        notices::NoNotices,
        request::{
            applied::{FileSettings, ReleaseOrigin},
            lookup::Lookup,
            release_clues::ReleaseClues,
            release_spec::ReleaseSpec,
        },
    },
    input::{
        client::Client,
        document::{Gap, GapKind},
    },
    model::classify::{classify, classify_as},
    workspace::{
        build_files::bindings::release_of,
        project::{Project, SettingSource, Settings},
    },
};

/// Reports each inherited requirement that no longer checks a client because of a nested `role`.
pub(super) fn hidden_by_role(file: &LoadedFile, id: FileId) -> Vec<Finding> {
    let applied = &file.task.applied;
    let path = Path::new(file.name());
    let role = &applied.settings.role;
    let Some(outer) = applied.project.requiring_ancestor(path) else { return Vec::new() };
    let expected = outer.settings(path).role.value;
    if expected == role.value || matches!(role.by, SettingSource::Flag(_)) {
        return Vec::new();
    }

    let parsed = &*file.parsed;
    let before = expected.map_or_else(|| classify(parsed), |role| classify_as(parsed, role, "")).roles();
    let now = file.classification.roles();
    let first = parsed.document().entries().next().map(FileSpan::from);
    let requirements = outer.requirements_of(path, Some(file.parts()[0].identity().service_name()));

    let hidden = requirements.iter().filter_map(|requirement| {
        let lost = *before.iter().find(|role| requirement.stops_checking(**role, &now))?;
        let reason = format!("{} changes its role from `{lost}`", applied.project.layers[0].shown);
        let finding = requirement.unverified_finding(id, first.clone(), &Gap { role: Some(lost), ..Gap::new(GapKind::ROLE, "changed roles", reason) }, None)?;
        let help = "give the file the same `role` in the nested ackward.toml and in the one that has the requirement";
        Some(Finding { advice: Advice::new(help), ..finding })
    });
    hidden.collect()
}

/// Handles a nested `ackward.toml` whose `client` setting replaces a client's known releases. Returns the releases
/// that the client would have without that setting, and the requirements that it inherits.
pub(super) fn overruled_releases(
    file: &LoadedFile,
    part: &Client,
    inventory: &Inventory,
    lookup: &Lookup,
) -> Option<(VersionSet, Vec<Arc<Requirement>>)> {
    let applied = &file.task.applied;
    let SettingSource::Line(..) = applied.settings.client.by else { return None };
    let (path, project) = find_nested_project(file, part, lookup)?;
    let outer = project.requiring_ancestor(path)?;
    let mut inherited = outer.settings(path);
    if !inherited.is_client_exact {
        let identity = part.identity();
        let service = identity.is_service_named.then(|| identity.service_name().short);
        inherited.set_service_release(lookup.service_release(outer, &[path], service).ok()?);
    }
    let spec = Some(inherited.client).filter(|spec| spec.value != applied.settings.client.value)?;

    let built = if part.family() == Family::Java {
        let clues = ReleaseClues::default();
        let of_build = lookup.decide_release(
            &Settings::default(),
            outer,
            applied.built_file(path),
            &clues,
            &mut NoNotices,
        );
        let mut without_client = FileSettings::clone(applied);
        without_client.set_release(of_build.ok()?);
        let selection = without_client.releases_for(part);
        match selection.from {
            ReleaseOrigin::Nobody | ReleaseOrigin::Unclear => None,
            ReleaseOrigin::TooOld => Some(VersionSet::ALL),
            _ => Some(selection.releases),
        }
    } else {
        let path = inventory.cache.path(file.parsed.source());
        release_of(part.layered()?.library, applied.built_file(&path).parent()?, &inventory.cache)
            .map(|selected| selected.release.releases)
    };

    let declared = || Some(ReleaseSpec::parse(&spec.value).ok().filter(|spec| !spec.assumed)?.set);
    let releases = built.or_else(declared)?.of_family(part.family());
    (!releases.overlaps(applied.releases_for(part).releases)).then(|| (releases, outer.requirements(path)))
}

/// Returns the last own file of a client that inherits requirements, with its project.
fn find_nested_project<'a>(
    file: &'a LoadedFile,
    part: &'a Client,
    lookup: &Lookup,
) -> Option<(&'a Path, Arc<Project>)> {
    let declared = part.declared().into_iter().flat_map(|client| client.own_files().rev());
    let names = [file.name()].into_iter().chain(declared.map(Source::name));
    names.map(Path::new).find_map(|path| {
        let project = lookup.project(normalize_path(lookup.here.join(path)).parent()?).ok()?;
        project.requiring_ancestor(path)?;
        Some((path, project))
    })
}
