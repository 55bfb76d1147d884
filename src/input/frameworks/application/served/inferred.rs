//! Recognises a config repository that no server names, and infers its search paths from its directories.

use std::{
    collections::{BTreeMap, BTreeSet},
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{contents, names};
use crate::{
    base::source::file_name,
    input::{
        assembly::Files,
        frameworks::{
            application::mixed_files::has_only_bare_address,
            config_source::{ConfigRepository, SearchLocation, is_application_file},
        },
        layout::{MAIN_SOURCES, is_hidden, subdirectories},
    },
    kafka::DeliveryUse,
};

/// The endings of the files that make their directory a program, a chart or an overlay.
const OTHER_USES: [&str; 5] = [".java", ".kt", "Chart.yaml", "kustomization.yaml", "kustomization.yml"];
/// The usual names of a directory that the server searches for every application.
const SHARED_DIRECTORIES: [&str; 7] =
    ["application", "base", "common", "commons", "defaults", "global", "shared"];
/// The usual names of a file that configures a single client. Such a name is not evidence of an application.
const CLIENT_FILES: [&str; 4] =
    ["admin.properties", "consumer.properties", "producer.properties", "streams.properties"];

/// Returns the highest directory of the project, at or above `directory`, that has a shared `application` file.
pub(super) fn top_directory(directory: &Path, files: &Files) -> Option<PathBuf> {
    struct Top(Option<PathBuf>);

    let find = || {
        let is_inside =
            |parent: &&Path| files.project().root(directory).is_some_and(|root| parent.starts_with(root));
        let above = files
            .ancestors(directory)
            .nth(1)
            .filter(is_inside)
            .and_then(|parent| top_directory(parent, files));

        let has_shared_file = || {
            files.list(directory).iter().any(|entry| {
                is_application_file(entry.name())
                    && contents::has_served_name(&entry.path)
                    && contents::load(&entry.path, files).is_some()
            })
        };
        Top(above.or_else(|| has_shared_file().then(|| directory.into())))
    };
    files.cached(directory, find).0.clone()
}

/// Returns the repository at `directory`, if that is outside any module and has files for a named application.
pub(super) fn repository(directory: &Path, files: &Files) -> Option<Arc<ConfigRepository>> {
    struct Inferred(Option<Arc<ConfigRepository>>);

    let infer = || {
        let root = files.project().root(directory).unwrap_or_else(|| directory.into());
        let mut above = files.ancestors(directory).take_while(|above| above.starts_with(&root));
        if has_other_use(directory, files) || above.any(|above| has_sources(above, files)) {
            return None;
        }

        let mut repository = ConfigRepository { directory: directory.into(), ..ConfigRepository::default() };
        repository
            .locations
            .push(SearchLocation { directory: directory.into(), ..SearchLocation::default() });
        if top_directory(directory, files).is_some() {
            add_directories(directory, 1, files, &mut repository.locations);
        }
        names::add_files(&mut repository, false, files);
        repository.locations = bind_locations(&repository);

        if repository.files.keys().all(|path| CLIENT_FILES.contains(&file_name(path))) {
            return None;
        }

        names::add_applications(&mut repository);
        if repository.applications.is_empty() && repository.locations.iter().any(|at| at.profile.is_some()) {
            repository.applications.insert("application".into(), repository.files.keys().next()?.clone());
        }
        let is_spring = repository.files.keys().any(|path| suggests_config_server(path, files));
        if !is_spring || repository.applications.is_empty() {
            return None;
        }

        repository.doubt = if has_rival_directories(&repository.locations) {
            Some("may search the directories in any order (set `search-paths` in `[config-server]`)")
        } else {
            has_shared_directory(directory, &root, files)
                .then_some("may also search a shared directory (set `search-paths` in `[config-server]`)")
        };
        Some(Arc::new(repository))
    };
    files.cached(directory, || Inferred(infer())).0.clone()
}

/// Whether a file is a reason to guess that its directory is served. A line of Spring in a plain client's file is none.
fn suggests_config_server(path: &Path, files: &Files) -> bool {
    contents::is_spring_file(path, files)
        && contents::load(path, files).is_some_and(|file| !has_only_bare_address(&file.as_client()))
}

/// Whether a directory such as `shared`, in or near `directory`, has an `application` file with a delivery setting.
fn has_shared_directory(directory: &Path, root: &Path, files: &Files) -> bool {
    let is_about_delivery = |key: &str| key.contains("kafka") && DeliveryUse::Code.is_suggested_by(key);
    let parents = files.ancestors(directory).take(3).take_while(|above| above.starts_with(root));
    parents
        .flat_map(|parent| SHARED_DIRECTORIES.map(|name| parent.join(name)))
        .filter(|shared| {
            shared != directory && files.file_system().is_directory(shared) && !has_other_use(shared, files)
        })
        .flat_map(|shared| contents::candidates(&shared, files))
        .filter(|path| is_application_file(file_name(path)))
        .filter_map(|path| contents::load(&path, files))
        .any(|file| file.document.entries().any(|entry| is_about_delivery(&entry.key.to_lowercase())))
}

fn has_sources(directory: &Path, files: &Files) -> bool {
    files.file_system().is_directory(&directory.join(MAIN_SOURCES))
}

fn has_other_use(directory: &Path, files: &Files) -> bool {
    has_sources(directory, files)
        || files.list(directory).iter().any(|entry| OTHER_USES.iter().any(|end| entry.name().ends_with(end)))
}

fn add_directories(parent: &Path, depth: usize, files: &Files, locations: &mut Vec<SearchLocation>) {
    for directory in subdirectories(parent, files) {
        if is_hidden(&directory) || has_other_use(&directory, files) {
            continue;
        }

        let is_served = |path: &PathBuf| {
            contents::is_spring_file(path, files) || file_name(path).starts_with(file_name(&directory))
        };
        if contents::candidates(&directory, files).iter().any(is_served) {
            locations.push(SearchLocation {
                directory: directory.clone(),
                order: depth,
                ..SearchLocation::default()
            });
        }
        add_directories(&directory, depth + 1, files, locations);
    }
}

/// Restricts each subdirectory to the applications and the profile that its name and its files suggest.
fn bind_locations(repository: &ConfigRepository) -> Vec<SearchLocation> {
    let mut owners = BTreeMap::<&Path, BTreeSet<&str>>::new();
    for (path, owner) in &repository.files {
        owners.entry(path.parent().unwrap_or(path)).or_default().extend(owner.as_deref());
    }

    // The directory of a profile comes after all others.
    let deepest = repository.locations.iter().map(|location| location.order).max().unwrap_or_default();
    let mut bound = Vec::new();
    for location in &repository.locations {
        let directory = &*location.directory;
        let Some(owners_here) = owners.get(directory) else { continue };

        let relative = directory.strip_prefix(&repository.directory).unwrap_or(directory);
        // Spring Boot itself reads `config/application.yml`, so `config` is not the name of an application or a
        // profile.
        let parts = relative.iter().filter_map(|part| part.to_str()).filter(|part| *part != "config");
        let (stages, others): (Vec<&str>, Vec<&str>) = parts.partition(|part| names::is_usual_profile(part));
        let profile = stages.last().map(|stage| (*stage).to_owned());
        let order = location.order + if profile.is_some() { deepest } else { 0 };
        let Some(&last) = others.last() else {
            bound.push(SearchLocation { order, profile, ..location.clone() });
            continue;
        };

        let below = owners.range(directory..).take_while(|(other, _)| other.starts_with(directory));
        let mut applications: BTreeSet<&str> = below.flat_map(|(_, names)| names).copied().collect();
        if applications.is_empty() {
            applications.insert(last);
        }
        for name in applications {
            // `eu/orders.yml` and `us/orders.yml` are alternatives.
            let is_variant = owners_here.contains(name)
                && owners.iter().any(|(other, names)| {
                    names.contains(name)
                        && !other.starts_with(directory)
                        && (last != name || other.ends_with(name))
                });
            let variant =
                others.iter().rfind(|part| is_variant && **part != name).map(|part| (*part).to_owned());
            let profile = profile.clone().or(variant);
            bound.push(SearchLocation {
                directory: directory.into(),
                order,
                application: Some(name.into()),
                profile,
            });
        }
    }
    bound
}

/// Whether an application has two directories for one profile, and neither is inside the other.
fn has_rival_directories(locations: &[SearchLocation]) -> bool {
    let mut last = BTreeMap::new();
    locations.iter().any(|at| {
        last.insert((&at.application, &at.profile), &at.directory)
            .is_some_and(|other| !at.directory.starts_with(other))
    })
}
