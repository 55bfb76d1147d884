//! Decides which parts of a layered file's path name its service and its environment.

use std::{
    collections::{BTreeSet, HashMap, HashSet},
    path::Path,
};

use crate::{
    base::{
        source::file_name,
        stage::{Stage, means_production},
    },
    input::layout::{StagedName, is_shared_name, role_of_defaults},
};

/// The names of some directories, from the top down.
pub(super) type Directories<'a> = Vec<&'a str>;

/// The directories that name the services and the environments of a project's layered files.
pub(super) struct DirectoryNames<'a> {
    root: &'a Path,
    environments: HashSet<&'a str>,
    /// The places whose subdirectories are services.
    service_parents: HashSet<Directories<'a>>,
    /// The names of directories that are in several of those places, and so do not identify a service.
    ambiguous: HashSet<&'a str>,
}

/// The values of the placeholders for one client.
#[derive(Clone, Copy)]
pub(super) struct Values<'a> {
    pub(super) service: Option<&'a str>,
    pub(super) name: Option<&'a str>,
    pub(super) environment: Option<&'a str>,
}

impl<'a> DirectoryNames<'a> {
    pub(super) fn of(root: &'a Path, files: &[&'a Path]) -> Self {
        let own_files: Vec<_> = files
            .iter()
            .filter(|file| role_of_defaults(file_name(file)).is_none())
            .filter(|file| !directories(file, root).into_iter().any(is_shared_name))
            .collect();
        let environments = find_environments(own_files.iter().map(|file| directories(file, root)));
        let mut names =
            Self { root, environments, service_parents: HashSet::new(), ambiguous: HashSet::new() };

        // A directory varies if the place of another file differs in nothing else.
        let places: HashSet<_> = own_files.iter().map(|file| names.place(file)).collect();
        let mut seen = HashSet::new();
        for place in &places {
            for index in 0..place.len() {
                if !seen.insert((&place[..index], &place[index + 1..])) {
                    names.service_parents.insert(place[..index].to_vec());
                }
            }
        }

        let mut parents = HashMap::new();
        for place in &places {
            for (index, name) in place.iter().enumerate() {
                let parent = &place[..index];
                if names.service_parents.contains(parent) && *parents.entry(name).or_insert(parent) != parent
                {
                    names.ambiguous.insert(name);
                }
            }
        }
        names
    }

    /// Returns the directories of a file, apart from those that are shared or name an environment.
    pub(super) fn place(&self, file: &'a Path) -> Directories<'a> {
        let mut place = directories(file, self.root);
        place.retain(|name| !is_shared_name(name) && !self.environments.contains(name));
        place
    }

    /// Returns the place of the directory that holds a file's service, and the service's name.
    pub(super) fn service(&self, file: &'a Path) -> Option<(Directories<'a>, &'a str)> {
        let mut place = self.place(file);
        while let Some(name) = place.pop() {
            if self.service_parents.contains(&place) && !self.ambiguous.contains(name) {
                return Some((place, name));
            }
        }
        None
    }

    /// Returns the environment of a file, if its path names exactly one.
    pub(super) fn environment(&self, file: &'a Path) -> Option<&'a str> {
        let in_directories =
            directories(file, self.root).into_iter().filter(|name| self.environments.contains(name));
        let names: BTreeSet<_> = in_directories.chain(StagedName::of(file_name(file)).stage).collect();
        if names.len() == 1 { names.first().copied() } else { None }
    }

    /// Returns a file's path from the root, with placeholders for the `values`.
    pub(super) fn pattern(&self, file: &'a Path, values: Values<'_>) -> String {
        let placeholder = |name: &'a str| {
            if values.environment == Some(name) {
                "{env}"
            } else if values.service == Some(name) {
                "{service}"
            } else {
                name
            }
        };
        let StagedName { stem, before, stage, after } = StagedName::of(file_name(file));
        let stem = values.name.map_or_else(|| stem.to_owned(), |name| stem.replacen(name, "{name}", 1));
        let name = [&*stem, before, stage.map_or("", placeholder), after].concat();

        let mut parts: Vec<_> = directories(file, self.root).into_iter().map(placeholder).collect();
        parts.push(&name);
        parts.join("/")
    }
}

fn directories<'a>(file: &'a Path, root: &Path) -> Directories<'a> {
    let below = file.parent().and_then(|directory| directory.strip_prefix(root).ok());
    below.into_iter().flatten().map(|name| name.to_str().unwrap_or_default()).collect()
}

/// Returns the names of the directories that are environments: those of a stage, and all that stand among stages. So `sit`
/// is one beside `dev` and `prod-eu`, but the service `local-delivery` is none beside `billing`.
fn find_environments<'a>(paths: impl Iterator<Item = Directories<'a>>) -> HashSet<&'a str> {
    let mut siblings = HashMap::<_, HashSet<_>>::new();
    for path in paths {
        for (index, name) in path.iter().enumerate() {
            siblings.entry(path[..index].to_vec()).or_default().insert(*name);
        }
    }

    let is_stage = |name: &&str| {
        let stem = name.trim_end_matches(|last: char| last.is_ascii_digit()).to_ascii_lowercase();
        stem == "live"
            || means_production(name) == Some(true)
            || Stage::of_exact_name(&stem) != Stage::Unnamed
    };
    let mut environments = HashSet::new();
    for names in siblings.into_values() {
        let staged =
            names.iter().filter(|name| is_stage(name) || Stage::of_any_word(name) != Stage::Unnamed).count();
        let are_stages = staged == names.len() || (staged > 1 && staged * 2 >= names.len());
        environments.extend(names.into_iter().filter(|name| are_stages || is_stage(name)));
    }
    environments
}
