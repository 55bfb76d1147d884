//! Finds the files that a configuration repository may load before a plain client file.
//!
//! Nothing in a file says that it is a layer, so only names and places can show it. `docs/check-a-config-repository.md`
//! has the rules.

use std::{
    collections::BTreeSet,
    path::{Path, PathBuf},
};

use super::modules::module_of;
use crate::{
    base::{source::file_name, stage::Stage},
    input::assembly::Files,
};

const SHARED_DIRECTORIES: [&str; 4] = ["base", "common", "defaults", "shared"];

/// A file that may be loaded before another.
pub(crate) struct PossibleBase {
    pub(crate) path: PathBuf,
    pub(crate) is_shared: bool,
}

/// A directory's place in the order of loading: shared directories come first, and each kind from the top down.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Level {
    is_own: bool,
    depth: usize,
    directory: PathBuf,
}

/// Returns the possible bases of a file below `root`, in the order of loading.
pub(crate) fn possible_bases(file: &Path, root: &Path, files: &Files) -> Vec<PossibleBase> {
    struct Levels(Vec<Level>);
    let Some(directory) = file.parent().filter(|directory| directory.starts_with(root)) else {
        return Vec::new();
    };

    let name = file_name(file);
    let names: Vec<String> = without_stage_suffix(name).into_iter().chain([name.to_owned()]).collect();
    let levels = files.cached(directory, || Levels(levels_up_to(directory, root, files)));

    let mut bases = Vec::new();
    for level in &levels.0 {
        for path in names.iter().map(|name| level.directory.join(name)) {
            if path != file && files.file_system().is_file(&path) {
                bases.push(PossibleBase { path, is_shared: !level.is_own });
            }
        }
    }
    bases
}

/// Returns `producer.properties` for `producer-prod.properties` or `producer.prod-eu.properties`.
fn without_stage_suffix(name: &str) -> Option<String> {
    const SEPARATORS: [char; 3] = ['-', '_', '.'];
    let (stem, extension) = name.rsplit_once('.')?;
    let starts_with_stage = |rest: &str| {
        rest.split(SEPARATORS).next().is_some_and(|word| Stage::of_any_word(word) != Stage::Unnamed)
    };

    let (start, _) = stem.match_indices(SEPARATORS).find(|(at, _)| starts_with_stage(&stem[at + 1..]))?;
    Some(format!("{}.{extension}", &stem[..start]))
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

    let level = |directory: PathBuf| Level {
        is_own: !is_in_shared_directory(&directory, root, files),
        depth: directory.components().count(),
        directory,
    };
    let last = level(directory.into());
    let mut levels: Vec<Level> = directories.into_iter().map(level).filter(|other| *other <= last).collect();
    levels.sort();
    levels
}

/// Adds a shared directory with those of its subdirectories that have `own_names`. The others are for other services.
fn add_shared(directory: PathBuf, own_names: &[&str], directories: &mut BTreeSet<PathBuf>, files: &Files) {
    if !files.file_system().is_directory(&directory) || is_module(&directory, files) {
        return;
    }

    for name in own_names {
        // Each name counts once, so a link to a parent directory ends the search.
        let others: Vec<&str> = own_names.iter().copied().filter(|other| other != name).collect();
        add_shared(directory.join(name), &others, directories, files);
    }
    directories.insert(directory);
}

fn is_in_shared_directory(directory: &Path, root: &Path, files: &Files) -> bool {
    let mut ancestors = directory.ancestors().take_while(|above| *above != root);
    ancestors.any(|above| SHARED_DIRECTORIES.contains(&file_name(above)) && !is_module(above, files))
}

fn is_module(directory: &Path, files: &Files) -> bool {
    module_of(directory, files) == Some(directory)
}
