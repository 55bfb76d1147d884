//! Runs the assemblers on every unit that a set of files contributes to.

use std::{
    collections::{BTreeMap, BTreeSet, HashSet},
    path::PathBuf,
};

use super::parallel;
use crate::{
    assembly::{Assembled, Assembly, Files, Link, merge},
    reader::ASSEMBLERS,
};

/// The index of an assembler, and one of its roots.
type Unit = (usize, PathBuf);

/// What all assemblers found.
pub(super) struct Assemblies {
    pub(super) by_file: BTreeMap<PathBuf, Assembled>,
    pub(super) links: Vec<Link>,
    /// The profiles of all applications.
    pub(super) profiles: BTreeSet<String>,
}

pub(super) fn assemble(paths: &[PathBuf], files: &Files) -> Assemblies {
    let mut assemblies = BTreeMap::new();
    add_units(units_of(paths.iter().collect(), files), files, &mut assemblies);
    let nested = assemblies.keys().flat_map(|(index, root)| {
        ASSEMBLERS[*index].nested_roots(root, files).into_iter().map(|root| (*index, root))
    });
    add_units(nested.collect(), files, &mut assemblies);
    // A file that lists clients, or that a link points to, may also belong to units of other assemblers.
    let reached = assemblies.values().flat_map(|assembly| {
        let linked = assembly.links.iter().flat_map(|link| [&link.connector.source, &link.worker.source]);
        assembly.clients.iter().map(|client| &client.file).chain(linked).chain(&assembly.borrowed)
    });
    let mut reached: HashSet<PathBuf> = reached.map(|source| files.path(source)).collect();
    for path in paths {
        if reached.is_empty() {
            break;
        }
        reached.remove(path);
    }
    add_units(units_of(reached.iter().collect(), files), files, &mut assemblies);
    let links = assemblies.values_mut().flat_map(|assembly| std::mem::take(&mut assembly.links)).collect();
    let profiles =
        assemblies.values_mut().flat_map(|assembly| std::mem::take(&mut assembly.profiles)).collect();
    Assemblies { by_file: merge(assemblies.into_values().collect(), files), links, profiles }
}

fn units_of(paths: Vec<&PathBuf>, files: &Files) -> Vec<Unit> {
    let of_file = |path: &PathBuf| -> Vec<Unit> {
        let roots = ASSEMBLERS.iter().map(|assembler| assembler.roots(path, files)).enumerate();
        roots.flat_map(|(index, roots)| roots.into_iter().map(move |root| (index, root))).collect()
    };
    parallel::map(paths, of_file).into_iter().flatten().collect()
}

fn add_units(mut units: Vec<Unit>, files: &Files, assemblies: &mut BTreeMap<Unit, Assembly>) {
    units.dedup();
    let new: BTreeSet<Unit> = units.into_iter().filter(|unit| !assemblies.contains_key(unit)).collect();
    assemblies.extend(parallel::map_heavy(new.into_iter().collect(), |(index, root)| {
        let assembly = ASSEMBLERS[index].assemble(&root, files);
        ((index, root), assembly)
    }));
}
