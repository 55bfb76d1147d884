//! Assembles clients from groups of related files, such as the files of one application.

use std::{
    collections::{BTreeMap, BTreeSet},
    ffi::OsString,
    path::{Path, PathBuf},
    sync::Arc,
};

use foldhash::HashSet;

use crate::{
    base::sort::sorted_unique,
    engine::parallel,
    input::{
        assembly::{AssembledFile, Assembly, Files, WorkerLink, merge},
        client::{LayerSetting, LayeredClient},
        deployments::declared::DeclaredBlock,
        reader::ASSEMBLERS,
        search::only_configures_tests,
    },
};

/// Identifies a unit, such as an application, by its assembler's index and its root path.
pub(crate) type AssemblyUnit = (usize, PathBuf);

/// The merged output of all assemblers.
pub(crate) struct Assemblies {
    pub(crate) by_file: BTreeMap<PathBuf, AssembledFile>,
    pub(crate) links: Vec<WorkerLink>,
    /// The profiles of all applications.
    pub(crate) profiles: BTreeSet<String>,
    /// The `[[properties]]` blocks that were seen to have their files.
    pub(crate) matched_blocks: Vec<Arc<DeclaredBlock>>,
}

/// Assembles the clients in `units` and in any nested or referenced units. `paths` are the requested files,
/// whose units must already be in `units`.
pub(crate) fn assemble<'a>(
    units: Vec<AssemblyUnit>,
    paths: impl Iterator<Item = &'a Path>,
    files: &Files,
) -> Assemblies {
    let mut assemblies = BTreeMap::new();
    add_units(units, files, &mut assemblies);

    let nested = assemblies.keys().flat_map(|(index, root)| {
        ASSEMBLERS[*index].nested_roots(root, files).into_iter().map(|root| (*index, root))
    });
    add_units(nested.collect(), files, &mut assemblies);

    // A file that lists clients, or that a link points to, may also belong to units of other assemblers.
    let reached = assemblies.values().flat_map(|assembly| {
        let linked = assembly.links.iter().flat_map(|link| [&link.connector.source, &link.worker.source]);
        assembly.clients.iter().map(|client| &client.file).chain(linked).chain(&assembly.borrowed)
    });
    let mut reached: HashSet<OsString> = reached.map(|source| files.path(source).into()).collect();

    // The units of the requested files are already assembled.
    for path in paths {
        if reached.is_empty() {
            break;
        }
        reached.remove(path.as_os_str());
    }
    let further =
        parallel::map(reached.into_iter().collect(), |path| assembly_units_for(Path::new(&path), files));
    add_units(further.concat(), files, &mut assemblies);

    let links = assemblies.values_mut().flat_map(|assembly| std::mem::take(&mut assembly.links)).collect();
    let profiles =
        assemblies.values_mut().flat_map(|assembly| std::mem::take(&mut assembly.profiles)).collect();
    Assemblies {
        by_file: merge(assemblies.into_values().collect(), files),
        links,
        profiles,
        matched_blocks: Vec::new(),
    }
}

/// Returns the assembly units, such as applications, that a file may belong to.
pub(super) fn assembly_units_for(path: &Path, files: &Files) -> Vec<AssemblyUnit> {
    let roots = ASSEMBLERS.iter().map(|assembler| assembler.roots(path, files)).enumerate();
    roots.flat_map(|(index, roots)| roots.into_iter().map(move |root| (index, root))).collect()
}

fn add_units(mut units: Vec<AssemblyUnit>, files: &Files, assemblies: &mut BTreeMap<AssemblyUnit, Assembly>) {
    // Every file of a module has the same units, and sorting paths is much slower than hashing them.
    let mut seen = HashSet::default();
    units.retain(|(index, root)| seen.insert((*index, root.as_os_str().to_owned())));

    let new = sorted_unique(units.into_iter().filter(|unit| !assemblies.contains_key(unit)));
    assemblies.extend(parallel::map_heavy(new, |(index, root)| {
        let mut assembly = ASSEMBLERS[index].assemble(&root, files);
        crate::input::overlays::mark_overlaid_clients(&mut assembly, files);
        for client in &mut assembly.clients {
            super::outside_sources::verify(client, files);
            client.is_test |= client.application.lacks_own_files && is_in_test_step(client);
        }
        ((index, root), assembly)
    }));
}

fn is_in_test_step(client: &LayeredClient) -> bool {
    let first = client.settings().find_map(LayerSetting::location);
    first.is_some_and(|at| only_configures_tests(at.source(), at.value_span.start))
}
