//! Selects the blocks and the clients that the requested files concern.

use std::{
    collections::{BTreeMap, BTreeSet, HashSet},
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    clients::ClientBuilder,
    shared_ids::report_shared_ids,
    warnings::{describe_empty_service, find_warnings, reject_unlisted_environments},
};
use crate::{
    engine::lint::{Error, Notices, load::assemble::Assemblies, parallel, request::lookup::Lookup},
    input::{
        assembly::{AssembledFile, Assembly, Files, merge_into},
        container::id_on_shared_brokers,
        declared::{Ambiguity, DeclaredBlock, DeclaredClients, DeclaredFiles, LoadOrder},
        reader::has_keys_beside_framework,
    },
    workspace::project::ProjectError,
};

/// Adds the declared clients that load one of `paths`, or that lie beside one. Returns the names of their files.
pub(crate) fn assemble_declared<'a>(
    paths: impl Iterator<Item = &'a Path> + Clone,
    assemblies: &mut Assemblies,
    lookup: &Lookup,
    files: &Files,
    notices: &mut dyn Notices,
) -> Result<HashSet<String>, Error> {
    let mut directories: Vec<_> = paths.clone().filter_map(Path::parent).collect();
    directories.dedup_by_key(|directory| directory.as_os_str());
    let blocks = blocks_of(&directories, lookup);
    // A base revision also uses the current blocks for the files that its own do not match. Adding a block therefore
    // does not stop a commit.
    let later_blocks = lookup.current.as_deref().map_or_default(|now| blocks_of(&directories, now));
    if blocks.is_empty() && later_blocks.is_empty() {
        return Ok(HashSet::new());
    }

    let paths: HashSet<_> = paths.collect();
    let mut declared_assemblies = Vec::new();
    let mut distant_clients = Vec::new();
    let later = later_blocks.iter().map(|block| (block, true));
    for (block, is_later) in blocks.iter().map(|block| (block, false)).chain(later) {
        // Find the block's files and environments.
        let mut declared = match declared_clients(block, lookup) {
            Ok(declared) => declared,
            Err(_) if lookup.is_base_revision() => continue,
            Err(Ambiguity { path, reason }) => {
                let message = format!("{} {reason}", files.name(&path));
                return Err(ProjectError { place: block.origin.clone(), message }.into());
            }
        };

        if !declared.lacks_files() {
            assemblies.matched_blocks.push(Arc::clone(block));
        }

        if let Some(now) = &lookup.current {
            let same_patterns = later_blocks.iter().filter(|new| new.patterns == block.patterns);
            let edited = same_patterns.min_by_key(|new| !new.continues(block)).unwrap_or(block);
            if let Ok(current) = declared_clients(edited, now) {
                declared.anticipate(&current, |path| files.name(path));
            }
        } else {
            reject_unlisted_environments(&declared, &blocks, lookup, files)?;
        }
        assemblies.profiles.extend(declared.environments().cloned());

        // Select the clients that this run concerns.
        let mut clients = declared.clients();
        if is_later {
            let is_unmatched = |path: &Path| blocks.iter().all(|block| !block.matches(path));
            for client in &mut clients {
                client.orders.retain(|order| order.own_files().any(is_unmatched));
            }
        }
        let distant = take_distant(&mut clients, &paths, &directories);
        let is_of_framework = |path: &Path| is_only_for_framework(path, block, assemblies, files);
        clients.retain(|client| !client.orders.iter().flat_map(LoadOrder::own_files).any(is_of_framework));

        if !lookup.is_base_revision() {
            for warning in find_warnings(&declared, &clients, lookup, files) {
                lookup.notify_once(&warning, |text| notices.warning(text));
            }
        }

        let builder = ClientBuilder { block, lookup, files, requested: &paths };
        for (assembly, client) in parallel::map(clients, |client| (builder.assemble(&client), client)) {
            let assembly = assembly?;
            if assembly.claimed.is_empty()
                && !lookup.is_base_revision()
                && let Some(warning) = describe_empty_service(&client, block, lookup, files)
            {
                lookup.notify_once(&warning, |text| notices.warning(text));
            }
            declared_assemblies.push(assembly);
        }

        // Any other service may have the transactional id of a requested one.
        let mut near = declared_assemblies.iter().flat_map(|assembly| &assembly.clients);
        if near.any(|client| id_on_shared_brokers(client).is_some()) {
            let assembled = parallel::map(distant, |client| builder.assemble(&client).ok());
            distant_clients.extend(assembled.into_iter().flatten().flat_map(|assembly| assembly.clients));
        }
    }

    let near = declared_assemblies.iter_mut().flat_map(|assembly| &mut assembly.clients);
    report_shared_ids(near.chain(&mut distant_clients).collect());

    let claimed = declared_assemblies.iter().flat_map(|assembly| &assembly.claimed);
    let names = claimed.map(|file| file.source().name().to_owned()).collect();
    replace_guessed_clients(assemblies, declared_assemblies, files);
    Ok(names)
}

/// Whether a block lacks its files. Those that the run has `matched` need no second search.
pub(crate) fn lacks_files(
    block: &Arc<DeclaredBlock>,
    matched: &[Arc<DeclaredBlock>],
    lookup: &Lookup,
) -> bool {
    !matched.iter().any(|other| Arc::ptr_eq(other, block))
        && declared_clients(block, lookup).is_ok_and(|declared| declared.lacks_files())
}

/// Finds the files and environments of a block in the revision of `lookup`.
fn declared_clients(block: &Arc<DeclaredBlock>, lookup: &Lookup) -> Result<DeclaredClients, Ambiguity> {
    DeclaredClients::of(block, &*lookup.file_system, |file| selected_profiles(file, lookup))
}

/// Keeps the clients with an own file in one of `directories`, or beside an own file that is loaded together with a
/// `requested` one. Returns the others.
fn take_distant(
    clients: &mut Vec<DeclaredFiles>,
    requested: &HashSet<&Path>,
    directories: &[&Path],
) -> Vec<DeclaredFiles> {
    let orders = clients.iter().flat_map(|client| &client.orders);
    let with_requested = orders.filter(|order| order.paths().any(|path| requested.contains(path)));
    let beside = with_requested.flat_map(LoadOrder::own_files).filter_map(Path::parent);
    let near: BTreeSet<PathBuf> = beside.chain(directories.iter().copied()).map(Path::to_owned).collect();

    let is_distant = |client: &mut DeclaredFiles| {
        let own_files = client.orders.iter().flat_map(LoadOrder::own_files);
        !own_files.filter_map(Path::parent).any(|directory| near.contains(directory))
    };
    clients.extract_if(.., is_distant).collect()
}

/// Whether another reader has claimed a file, and leaves none of its keys for the clients of `block`.
fn is_only_for_framework(path: &Path, block: &DeclaredBlock, assemblies: &Assemblies, files: &Files) -> bool {
    if !assemblies.by_file.get(path).is_some_and(AssembledFile::is_claimed) {
        return false;
    }
    !block.prefixes.is_empty() || !has_keys_beside_framework(path, files)
}

/// Adds the declared clients. They receive the bare keys of their files, so those keys form no second client.
fn replace_guessed_clients(assemblies: &mut Assemblies, declared: Vec<Assembly>, files: &Files) {
    for file in declared.iter().flat_map(|assembly| &assembly.claimed) {
        if let Some(assembled) = assemblies.by_file.get_mut(&files.path(file.source())) {
            assembled.remove_guess_about_bare_keys();
        }
    }
    merge_into(&mut assemblies.by_file, declared, files);
}

fn blocks_of(directories: &[&Path], lookup: &Lookup) -> Vec<Arc<DeclaredBlock>> {
    let mut blocks = BTreeMap::new();
    for project in directories.iter().filter_map(|directory| lookup.project(directory).ok()) {
        blocks.extend(
            project
                .properties_blocks()
                .map(|block| ((block.origin.clone(), block.offset), Arc::clone(block))),
        );
    }
    blocks.into_values().collect()
}

/// Returns the profiles that `--profile` or a requirement of the file names.
fn selected_profiles(file: &Path, lookup: &Lookup) -> Vec<String> {
    let required =
        file.parent().and_then(|directory| lookup.project(directory).ok()?.required_profiles(file));
    required.into_iter().chain(lookup.profiles.clone()).flatten().collect()
}
