//! Finds the files that a configuration repository may load before a plain client file.
//!
//! Nothing in a file says that it is a layer, so only names and places can show it. `docs/reference/config-repositories.md`
//! has the rules.

use std::{
    collections::BTreeSet,
    path::{Path, PathBuf},
};

use super::{file_type::stage_suffix, modules::module_of};
use crate::{
    base::{
        source::file_name,
        stage::{Stage, words},
        vfs::FileKind,
    },
    input::assembly::Files,
    kafka::Role,
};

const SHARED_DIRECTORIES: [&str; 4] = ["base", "common", "defaults", "shared"];

/// A file's place in the order of loading. The first field that differs decides.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct LoadRank {
    level: Level,
    has_stage: bool,
}

/// A directory's place in the order of loading: shared directories come first, and each kind from the top down.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Level {
    is_own: bool,
    depth: usize,
    directory: PathBuf,
}

impl LoadRank {
    /// Ranks a file below `root`. A defaults file comes before all others.
    pub(crate) fn of(file: &Path, root: &Path, files: &Files) -> Self {
        let name = file_name(file);
        let level = match role_of_defaults(name) {
            Some(_) => Level { is_own: false, depth: 0, directory: file.with_file_name("") },
            None => Level::of(file.parent().unwrap_or(file).into(), root, files),
        };
        Self { level, has_stage: StagedName::of(name).stage.is_some() }
    }

    /// Whether the file is a defaults file, or in a shared directory.
    pub(crate) const fn is_shared(&self) -> bool {
        !self.level.is_own
    }
}

impl Level {
    fn of(directory: PathBuf, root: &Path, files: &Files) -> Self {
        let mut ancestors = directory.ancestors().take_while(|above| *above != root);
        let is_shared = ancestors.any(|above| is_shared_name(file_name(above)) && !is_module(above, files));
        Self { is_own: !is_shared, depth: directory.components().count(), directory }
    }
}

/// A file name that may have a stage, as `producer-prod.properties` and `producer.properties.prod` do.
pub(crate) struct StagedName<'a> {
    pub(crate) stem: &'a str,
    /// The text between the stem and the stage.
    pub(crate) before: &'a str,
    pub(crate) stage: Option<&'a str>,
    pub(crate) after: &'a str,
}

impl<'a> StagedName<'a> {
    pub(crate) fn of(name: &'a str) -> Self {
        const SEPARATORS: [char; 3] = ['-', '_', '.'];
        let extension_in = |name: &str| name.rfind('.').unwrap_or(name.len());

        if let Some(stage) = stage_suffix(name)
            && let Some(start) = name.rfind(stage)
        {
            let (stem, before) = name[..start].split_at(extension_in(&name[..start - 1]));
            return Self { stem, before, stage: Some(stage), after: &name[start + stage.len()..] };
        }

        let (stem, after) = name.split_at(extension_in(name));
        let starts_with_stage = |rest: &str| {
            rest.split(SEPARATORS).next().is_some_and(|word| Stage::of_any_word(word) != Stage::Unnamed)
        };
        match stem.match_indices(SEPARATORS).find(|(at, _)| starts_with_stage(&stem[at + 1..])) {
            Some((at, before)) => Self { stem: &stem[..at], before, stage: Some(&stem[at + 1..]), after },
            None => Self { stem, before: "", stage: None, after },
        }
    }

    fn without_stage(&self) -> Option<String> {
        self.stage?;
        Some([self.stem, &self.before[..self.before.len() - 1], self.after].concat())
    }
}

pub(crate) fn is_shared_name(directory_name: &str) -> bool {
    SHARED_DIRECTORIES.contains(&directory_name)
}

/// Returns the role of a file whose name is only that role and a word for defaults, such as `consumer-defaults.properties`.
pub(crate) fn role_of_defaults(name: &str) -> Option<Role> {
    let words: Vec<_> = words(name.rsplit_once('.')?.0).collect();
    let has_word_for_defaults = words.iter().any(|word| word == "default" || is_shared_name(word));
    let role = [Role::Producer, Role::Consumer, Role::Streams, Role::Admin]
        .into_iter()
        .find(|role| words.iter().any(|word| word == role.name()));
    role.filter(|_| has_word_for_defaults && words.len() == 2)
}

/// Returns the files whose names and places allow them to be bases of a file, in the order of loading. `root` must
/// be that of the file's own project.
pub(crate) fn possible_bases(file: &Path, root: &Path, files: &Files) -> Vec<PathBuf> {
    struct Levels(Vec<Level>);
    let Some(directory) = file.parent().filter(|directory| directory.starts_with(root)) else {
        return Vec::new();
    };

    let name = file_name(file);
    let names: Vec<_> = StagedName::of(name).without_stage().into_iter().chain([name.to_owned()]).collect();
    let levels = files.cached(directory, || Levels(levels_up_to(directory, root, files)));
    let paths = levels.0.iter().flat_map(|level| names.iter().map(|name| level.directory.join(name)));
    paths.filter(|path| path != file && is_listed(path, FileKind::File, files)).collect()
}

/// Returns the directory below which are all files that have `file` among their [`possible_bases`].
pub(crate) fn reach_of_base<'a>(file: &'a Path, root: &Path) -> &'a Path {
    let shared =
        file.ancestors().take_while(|above| *above != root).filter(|above| is_shared_name(file_name(above)));
    shared.last().unwrap_or(file).parent().unwrap_or(file)
}

/// Returns the directories that are loaded before `directory`, followed by that one.
fn levels_up_to(directory: &Path, root: &Path, files: &Files) -> Vec<Level> {
    let ancestors: Vec<&Path> = directory.ancestors().take_while(|above| above.starts_with(root)).collect();
    let own_names: Vec<&str> =
        ancestors.iter().filter(|above| **above != root).map(|above| file_name(above)).collect();

    let mut directories: BTreeSet<PathBuf> = ancestors.iter().map(|above| above.to_path_buf()).collect();
    for above in &ancestors {
        for shared in SHARED_DIRECTORIES {
            add_shared(above.join(shared), &own_names, &mut directories, files);
        }
    }

    let level = |directory| Level::of(directory, root, files);
    let last = level(directory.into());
    let mut levels: Vec<Level> = directories.into_iter().map(level).filter(|other| *other <= last).collect();
    levels.sort();
    levels
}

/// Adds a shared directory with those of its subdirectories that have `own_names`. The others are for other services.
fn add_shared(directory: PathBuf, own_names: &[&str], directories: &mut BTreeSet<PathBuf>, files: &Files) {
    if !is_listed(&directory, FileKind::Directory, files) || is_module(&directory, files) {
        return;
    }

    for name in own_names {
        // Each name counts once, so a link to a parent directory ends the search.
        let others: Vec<&str> = own_names.iter().copied().filter(|other| other != name).collect();
        add_shared(directory.join(name), &others, directories, files);
    }
    directories.insert(directory);
}

/// Looks a path up in the listing of its directory, which is faster than asking the file system for each one.
fn is_listed(path: &Path, kind: FileKind, files: &Files) -> bool {
    let entries = files.list(path.parent().unwrap_or(path));
    let found = entries.binary_search_by(|entry| entry.path.file_name().cmp(&path.file_name()));
    // A listing does not say what a link leads to.
    found.is_ok_and(|index| entries[index].kind == kind || files.file_system().kind(path) == Some(kind))
}

fn is_module(directory: &Path, files: &Files) -> bool {
    module_of(directory, files) == Some(directory)
}
