//! Maps a file to its config repository, and to the applications that get it.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{contents, inferred, servers};
use crate::{
    base::sort::sorted_unique,
    input::{
        assembly::Files,
        frameworks::config_source::{ConfigRepository, EXTENSIONS, ResourceLayout, file_stem},
        layout::{MAIN_RESOURCES, SourceSet},
    },
};

/// Returns the config repository that serves a file.
pub(crate) fn config_repository_of(path: &Path, files: &Files) -> Option<Arc<ConfigRepository>> {
    if !contents::has_served_name(path) || !files.project().has_neighbours() {
        return None;
    }
    let directory = path.parent()?;
    let serves = |repository: &Arc<ConfigRepository>| repository.files.contains_key(path);
    if let Some(declared) = servers::declared_repository(path, files).filter(serves) {
        return Some(declared);
    }
    // Searching the project for servers is slow, so most files must be ruled out first.
    let source_set = SourceSet::main_or_test_above(directory, files);
    if let Some(set) = source_set {
        return servers::repository_of_server(&set.module.join(MAIN_RESOURCES), files).filter(serves);
    }
    let top = inferred::top_directory(directory, files);
    if top.is_none() && !is_spring_file_or_variant(path, files) {
        return None;
    }
    let named = servers::named_repositories(directory, files).into_iter().find(serves);
    named.or_else(|| inferred::repository(top.as_deref().unwrap_or(directory), files).filter(serves))
}

/// Whether a file has Spring properties, or may be the profile variant or the base of such a file, as
/// `orders-prod.yml` and `orders.yml` are of each other.
fn is_spring_file_or_variant(path: &Path, files: &Files) -> bool {
    let stem = file_stem(path);
    let mut bases = stem.match_indices('-').flat_map(|(end, _)| {
        EXTENSIONS.map(|extension| path.with_file_name(format!("{}.{extension}", &stem[..end])))
    });
    let is_listed = |base: &Path| {
        let entries = files.list(path.parent().unwrap_or(path));
        entries.binary_search_by(|entry| entry.path.file_name().cmp(&base.file_name())).is_ok()
    };

    let has_spring_variant = || {
        let entries = files.list(path.parent().unwrap_or(path));
        let start = format!("{stem}-");
        let later = &entries[entries.partition_point(|entry| entry.name() < &*start)..];
        let mut variants = later.iter().take_while(|entry| entry.name().starts_with(&start));
        variants.any(|entry| {
            contents::has_served_name(&entry.path) && contents::is_spring_file(&entry.path, files)
        })
    };

    contents::is_spring_file(path, files)
        || has_spring_variant()
        || bases.any(|base| is_listed(&base) && contents::is_spring_file(&base, files))
}

/// Returns the roots of the applications that get a file from a config server. `loads` confirms a root.
pub(in crate::input::frameworks::application) fn served_roots(
    path: &Path,
    files: &Files,
    loads: &dyn Fn(&Path) -> bool,
) -> Vec<PathBuf> {
    let Some(repository) = config_repository_of(path, files) else { return Vec::new() };
    let ConfigRepository { clients, applications, .. } = &*repository;
    let owner = repository.owner(path);
    let may_get =
        |name: &String| owner.is_none_or(|owner| owner == name || file_stem(path).starts_with(name));
    let modules = clients.iter().filter(|(_, names)| names.iter().any(may_get)).map(|(root, _)| root);
    let others = applications_that_may_get(path, &repository)
        .into_iter()
        .filter(|(name, _)| clients.iter().all(|(_, names)| !names.contains(name)))
        .map(|(_, root)| root);
    let mut roots: Vec<PathBuf> = modules.chain(others).filter(|root| loads(root)).cloned().collect();
    if roots.is_empty() {
        // The module never asks for this profile, but another deployment may.
        roots.extend(owner.and_then(|name| applications.get(name)).filter(|root| loads(root)).cloned());
    }
    roots
}

/// Returns the name and first file of each application that owns a file, or whose name starts the file's. A shared file
/// is for all of them.
fn applications_that_may_get<'a>(
    path: &Path,
    repository: &'a ConfigRepository,
) -> Vec<(&'a String, &'a PathBuf)> {
    let applications = &repository.applications;
    let stem = file_stem(path);
    let Some(owner) = repository.owner(path) else { return applications.iter().collect() };
    let names = (1..=stem.len()).filter_map(|end| stem.get(..end)).chain([owner.as_str()]);
    sorted_unique(names.filter_map(|name| applications.get_key_value(name)))
}

/// Adds the config repository of an application to its layout, if it has one.
pub(in crate::input::frameworks::application) fn attach_repository(
    layout: &mut ResourceLayout,
    files: &Files,
) {
    let Some(path) = &layout.single_file else {
        layout.repository = servers::repository_for_client(&layout.resources, files);
        return;
    };
    let Some(repository) = config_repository_of(path, files) else { return };
    layout.lacks_module = !files.project().is_complete(path);
    if let Some((name, _)) =
        applications_that_may_get(path, &repository).into_iter().find(|(_, first)| *first == path)
    {
        layout.served_name = Some(name.clone());
        layout.repository = Some(repository);
    }
}
