//! Decides which application each file of a config repository is written for.
//!
//! The server does not know: it serves `orders-api.yml` to the application `orders-api`, and to `orders` under the
//! profile `api`. Unless the repository shows which is meant, the file is checked in both ways.

use std::{
    collections::{BTreeMap, BTreeSet},
    path::{Path, PathBuf},
    sync::Arc,
};

use super::contents;
use crate::{
    base::{source::file_name, stage::is_stage},
    input::{
        assembly::Files,
        frameworks::{
            application::{
                detect,
                mixed_files::{FileUse, Loading},
            },
            config_source::{
                ConfigFile, ConfigRepository, file_stem, is_application_file, profile_of, split_list,
            },
        },
    },
};

const USUAL_PROFILES: [&str; 6] = ["default", "docker", "k8s", "kubernetes", "live", "perf"];
/// The property prefixes that mark a file as an application's, in a repository that nothing names.
const APPLICATION_PREFIXES: [&str; 6] =
    ["spring.", "server.port", "eureka.", "management.", "logging.level.", "camel."];

pub(super) fn is_usual_profile(name: &str) -> bool {
    let name = name.trim_end_matches(|char: char| char.is_ascii_digit());
    let is_region = name.split_once('-').is_some_and(|(area, rest)| {
        area.len() == 2
            && ["central", "east", "north", "south", "west"].iter().any(|part| rest.starts_with(part))
    });
    is_region || USUAL_PROFILES.contains(&name) || is_stage(name)
}

/// The names that a repository's files use.
#[derive(Default)]
struct Names {
    stems: BTreeSet<String>,
    applications: BTreeSet<String>,
    profiles: BTreeSet<String>,
    /// The stems of the files that other files import.
    imported: BTreeSet<String>,
    placeholders: BTreeSet<String>,
}

impl Names {
    fn add(&mut self, path: &Path, file: &ConfigFile) {
        let stem = file_stem(path);
        self.stems.insert(stem.into());
        self.profiles.extend(profile_of(file_name(path)).map(str::to_owned));
        if path.parent().is_some_and(|directory| directory.ends_with(stem)) {
            self.applications.insert(stem.into());
        }

        for entry in file.document.entries() {
            let is = |prefix| entry.key.starts_with(prefix);
            if is("spring.application.name")
                && entry.known_value() == Some(stem)
                && !stem.rsplit('-').next().is_some_and(is_usual_profile)
            {
                self.applications.insert(stem.into());
            } else if is("spring.config.activate.on-profile") || is("spring.profiles") {
                self.profiles.extend(split_list(entry.marked_value()));
            } else if is("spring.config.import") {
                let parts =
                    entry.marked_value().split([',', ';', ':', '[']).map(|part| Path::new(part.trim()));
                self.imported.extend(
                    parts.filter(|part| contents::has_served_name(part)).map(|part| file_stem(part).into()),
                );
            }

            let references =
                entry.marked_value().split("${").skip(1).filter_map(|rest| rest.split([':', '}']).next());
            self.placeholders.extend(references.map(str::to_owned));
        }
    }

    /// Returns the application in a file's stem. `declared` is the name of the file's `[[service]]`.
    fn application<'s>(&self, stem: &'s str, declared: Option<&str>) -> &'s str {
        if self.applications.contains(stem) || declared == Some(stem) {
            return stem;
        }
        let mut splits = stem.match_indices('-').map(|(at, _)| (&stem[..at], &stem[at + 1..]));
        let split = splits.find(|(name, profile)| {
            declared == Some(name)
                || self.profiles.contains(*profile)
                || is_usual_profile(profile)
                || self.imported.contains(*name)
                || (self.stems.contains(*name) && profile.split('-').next().is_some_and(is_usual_profile))
        });
        split.map_or(stem, |(name, _)| name)
    }
}

/// Fills in the files of a repository from its locations. Unless it `is_named`, files that show no sign of Spring
/// are left out.
pub(super) fn add_files(repository: &mut ConfigRepository, is_named: bool, files: &Files) {
    let paths = repository.locations.iter().flat_map(|at| contents::candidates(&at.directory, files));
    let load = |path: PathBuf| contents::load_with_client_keys(&path, files).map(|file| (path, file));
    let is_served = |file: &ConfigFile, placeholders: &BTreeSet<String>| {
        let is_read = |key: &str| placeholders.contains(key);
        match FileUse::of(&file.as_client(), Loading::Seen(&is_read)) {
            FileUse::Framework | FileUse::MaybeBoth => true,
            FileUse::Both => is_named,
            FileUse::PlainClient => false,
        }
    };

    // Most files of plain clients need not be parsed.
    let (unparsed, others): (Vec<_>, Vec<_>) = paths
        .map(|path| (contents::first_client_key(&path, files), path))
        .partition(|(key, _)| key.is_some());
    let (mut plain, mut loaded): (BTreeMap<PathBuf, Arc<ConfigFile>>, _) = others
        .into_iter()
        .filter_map(|(_, path)| load(path))
        .partition(|(_, file)| !is_served(file, &BTreeSet::new()));

    let mut names = Names::default();
    names.profiles.extend(files.project().profiles().into_iter().flatten().cloned());
    names.applications.extend(repository.clients.iter().flat_map(|(_, names)| names.clone()));
    names.applications.extend(repository.locations.iter().filter_map(|at| at.application.clone()));
    names.profiles.extend(repository.locations.iter().filter_map(|at| at.profile.clone()));
    for (path, file) in &loaded {
        names.add(path, file);
        names.profiles.extend(files.project().required_profiles(path).into_iter().flatten());
    }

    // A key such as `acks` may only be the value of another file's placeholder.
    for (key, path) in unparsed {
        if key.is_some_and(|key| names.placeholders.contains(key.name())) {
            plain.extend(load(path));
        }
    }
    loaded.extend(plain.into_iter().filter(|(_, file)| is_served(file, &names.placeholders)));

    // Give each file its owner, and mark the applications that show a sign of Spring.
    let mut marked = BTreeSet::new();
    for (path, file) in &loaded {
        let stem = file_stem(path);
        let declared = files.project().declared_service(path);
        let declared = declared.as_ref().map(|service| service.name.as_str());
        let directory =
            path.parent().map(file_name).filter(|name| names.stems.contains(*name) && stem.starts_with(name));
        let name = names.application(stem, declared.or(directory));
        let is_shared = is_application_file(file_name(path))
            && (stem == "application" || !names.applications.contains(name) || name == "application");
        let owner = Some(name).filter(|name| !is_shared && !names.imported.contains(*name));

        if is_named
            || detect::has_prefix(file, &APPLICATION_PREFIXES)
            || file.document.entries().any(|entry| names.placeholders.contains(entry.key))
        {
            marked.insert(name);
        }
        repository
            .certain_names
            .extend(owner.filter(|name| *name != stem || declared == Some(stem)).map(str::to_owned));
        repository.files.insert(path.clone(), owner.map(str::to_owned));
    }

    // The file of an unmarked `orders-api` goes to a marked `orders`. Without such a base, the file is left out.
    repository.files.retain(|_, owner| {
        let Some(name) = owner.as_ref().filter(|name| !marked.contains(name.as_str())) else { return true };
        *owner = name
            .rmatch_indices('-')
            .map(|(at, _)| &name[..at])
            .find(|base| marked.contains(base))
            .map(str::to_owned);
        owner.is_some()
    });
    repository.certain_names.extend(names.applications);
}

/// Gives the `application` files in one application's directory to that application, and lists the applications.
pub(super) fn add_applications(repository: &mut ConfigRepository) {
    for (path, owner) in &mut repository.files {
        if owner.is_none() && is_application_file(file_name(path)) {
            let mut locations = repository.locations.iter().filter(|at| path.parent() == Some(&at.directory));
            *owner = locations
                .next()
                .filter(|first| locations.all(|other| other.application == first.application))
                .and_then(|first| first.application.clone());
        }
        if let Some(name) = owner {
            let first = repository.applications.entry(name.clone()).or_insert_with(|| path.clone());
            if file_stem(path).len() < file_stem(first).len() {
                first.clone_from(path);
            }
        }
    }
}
