//! The files that a Spring Cloud Config server serves, and the applications that they belong to.

use std::{
    collections::{BTreeMap, BTreeSet},
    path::{Path, PathBuf},
};

use crate::input::client::SettingLocation;

/// The directories that a config server searches, and the files in them.
#[derive(Default)]
pub(crate) struct ConfigRepository {
    pub(crate) directory: PathBuf,
    pub(crate) locations: Vec<SearchLocation>,
    /// Each file, with the application that it is written for. Shared and imported files have none.
    pub(crate) files: BTreeMap<PathBuf, Option<String>>,
    /// The first file of each application.
    pub(crate) applications: BTreeMap<String, PathBuf>,
    /// The names that are certainly applications, and not profiles of an application with a shorter name.
    pub(crate) certain_names: BTreeSet<String>,
    /// The resource directory of each module that uses the server, with the names that it asks for.
    pub(crate) clients: Vec<(PathBuf, Vec<String>)>,
    /// Why the server may send other properties than these files have, as the end of "the config server …".
    pub(crate) doubt: Option<&'static str>,
    pub(crate) overrides: Vec<ServerOverride>,
}

/// A property that a config server sends to every application, above all of its files.
#[derive(Clone)]
pub(crate) struct ServerOverride {
    pub(crate) name: String,
    pub(crate) text: String,
    pub(crate) location: SettingLocation,
}

/// A directory that matches a search path, with the values of that path's placeholders.
#[derive(Clone, Debug, Default)]
pub(crate) struct SearchLocation {
    pub(crate) directory: PathBuf,
    /// The position of the search path. Later ones take precedence.
    pub(crate) order: usize,
    pub(crate) application: Option<String>,
    pub(crate) profile: Option<String>,
}

/// The applications and the profile that a served file is for.
#[derive(Clone)]
pub(crate) struct ServedScope {
    /// Whether other applications may get the file too.
    pub(crate) is_shared: bool,
    pub(crate) profile: Option<String>,
}

impl ConfigRepository {
    /// Returns the locations that the server searches for a request, from the lowest priority to the highest.
    pub(crate) fn search(&self, names: &[String], profiles: &[String]) -> Vec<&SearchLocation> {
        let position = |value: Option<&String>, requested: &[String]| {
            value.map_or(Some(0), |value| requested.iter().position(|name| name == value))
        };
        let matching = self.locations.iter().enumerate().filter_map(|(index, at)| {
            let name = position(at.application.as_ref(), names)?;
            Some(((at.order, position(at.profile.as_ref(), profiles)?, name, index), at))
        });
        let mut seen = BTreeSet::new();
        matching.collect::<BTreeMap<_, _>>().into_values().filter(|at| seen.insert(&at.directory)).collect()
    }

    /// Returns the profiles for which the applications `names` have a file or a directory. A file that needs two
    /// profiles gives an expression.
    pub(crate) fn profiles(&self, names: &[String]) -> BTreeSet<String> {
        let mut profiles = BTreeSet::new();
        let is_searched =
            |at: &&SearchLocation| at.application.as_ref().is_none_or(|name| names.contains(name));
        for location in self.locations.iter().filter(is_searched) {
            // Only files that start with one of the names matter, unless the directory itself is for a profile.
            let shared_prefix = if location.profile.is_some() { "" } else { "application" };
            let prefixes = names.iter().map(String::as_str).chain([shared_prefix]);
            let below = prefixes.flat_map(|prefix| {
                self.files.range(location.directory.join(prefix)..).take_while(move |(path, _)| {
                    path.strip_prefix(&location.directory)
                        .is_ok_and(|rest| rest.to_string_lossy().starts_with(prefix))
                })
            });

            for (path, owner) in below {
                let is_foreign =
                    |owner: &String| !names.contains(owner) && self.certain_names.contains(owner);
                if path.parent() == Some(&location.directory) && !owner.as_ref().is_some_and(is_foreign) {
                    profiles.extend(location.profile.clone());
                    profiles.extend(profile_in_name(path, names).map(|of_file| match &location.profile {
                        Some(of_directory) if of_directory != of_file => {
                            format!("{of_directory} & {of_file}")
                        }
                        _ => of_file.to_owned(),
                    }));
                }
            }
        }
        profiles
    }

    /// Describes a file that was loaded for the applications `names`.
    pub(crate) fn scope(&self, path: &Path, names: &[String]) -> ServedScope {
        let of_directory =
            || self.locations.iter().find(|at| path.parent() == Some(&at.directory))?.profile.clone();
        ServedScope {
            is_shared: self.is_shared(path),
            profile: profile_in_name(path, names).map(str::to_owned).or_else(of_directory),
        }
    }

    pub(crate) fn owner(&self, path: &Path) -> Option<&String> {
        self.files.get(path)?.as_ref()
    }

    /// Whether more than one service may get a file.
    pub(crate) fn is_shared(&self, path: &Path) -> bool {
        self.owner(path)
            .is_none_or(|name| self.clients.iter().filter(|(_, names)| names.contains(name)).count() > 1)
    }
}

/// Returns a file's name without its extension.
pub(crate) fn file_stem(path: &Path) -> &str {
    path.file_stem().and_then(|stem| stem.to_str()).unwrap_or_default()
}

fn profile_in_name<'p>(path: &'p Path, names: &[String]) -> Option<&'p str> {
    let stem = Some(file_stem(path)).filter(|stem| names.iter().all(|name| name != stem))?;
    let suffixes = names.iter().filter_map(|name| stem.strip_prefix(name)?.strip_prefix('-'));
    suffixes.min_by_key(|suffix| suffix.len()).or_else(|| stem.strip_prefix("application-"))
}
