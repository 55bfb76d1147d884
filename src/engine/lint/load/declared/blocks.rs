//! Selects the blocks and the clients that the requested files concern.

use std::{
    collections::{BTreeMap, BTreeSet, HashSet},
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    clients::ClientBuilder,
    warnings::{describe_empty_service, find_warnings, reject_unlisted_environments},
};
use crate::{
    engine::lint::{Error, Notices, load::assemble::Assemblies, parallel, request::lookup::Lookup},
    input::{
        assembly::{AssembledFile, Assembly, Files, merge_into},
        declared::{Ambiguity, DeclaredBlock, DeclaredClients, LoadOrder},
        reader::has_keys_beside_framework,
    },
    workspace::project::ProjectError,
};

/// Adds the declared clients that load one of `paths`, or that lie beside one. Returns the names of their files.
pub(crate) fn assemble_declared<'a>(
    paths: impl Iterator<Item = &'a Path> + Clone,
    found: &mut Assemblies,
    lookup: &Lookup,
    files: &Files,
    notices: &mut dyn Notices,
) -> Result<HashSet<String>, Error> {
    let mut directories: Vec<_> = paths.clone().filter_map(Path::parent).collect();
    directories.dedup_by_key(|directory| directory.as_os_str());
    let own = blocks_of(&directories, lookup);
    let later = lookup.current.as_deref().map(|now| blocks_of(&directories, now)).unwrap_or_default();
    if own.is_empty() && later.is_empty() {
        return Ok(HashSet::new());
    }
    let paths: HashSet<_> = paths.collect();
    let mut assemblies = Vec::new();
    // A base revision also uses the current blocks for the files that its own do not match, so declaring blocks nothing.
    for (block, is_later) in
        own.iter().map(|block| (block, false)).chain(later.iter().map(|block| (block, true)))
    {
        let mut declared =
            match DeclaredClients::of(block, &*lookup.file_system, |file| selected_profiles(file, lookup)) {
                Ok(declared) => declared,
                Err(_) if lookup.is_base_revision() => continue,
                Err(Ambiguity { path, reason }) => {
                    let message = format!("{} {reason}", files.name(&path));
                    return Err(ProjectError { place: block.origin.clone(), message }.into());
                }
            };
        if let Some(now) = &lookup.current {
            let edited = later
                .iter()
                .filter(|new| new.patterns == block.patterns)
                .min_by_key(|new| !new.continues(block))
                .unwrap_or(block);
            if let Ok(current) =
                DeclaredClients::of(edited, &*now.file_system, |file| selected_profiles(file, now))
            {
                declared.anticipate(&current, |path| files.name(path));
            }
        } else {
            reject_unlisted_environments(&declared, &own, lookup, files)?;
        }
        found.profiles.extend(declared.environments().cloned());
        let mut clients = declared.clients();
        for client in clients.iter_mut().filter(|_| is_later) {
            client
                .orders
                .retain(|order| order.own_files().any(|path| own.iter().all(|block| !block.matches(path))));
        }
        let orders = clients.iter().flat_map(|client| &client.orders);
        let requested = orders.filter(|order| order.paths().any(|path| paths.contains(path)));
        let near = requested
            .flat_map(LoadOrder::own_files)
            .filter_map(Path::parent)
            .chain(directories.iter().copied());
        let near: BTreeSet<PathBuf> = near.map(Path::to_owned).collect();
        clients.retain(|client| {
            client
                .orders
                .iter()
                .flat_map(LoadOrder::own_files)
                .filter_map(Path::parent)
                .any(|own| near.contains(own))
        });
        let is_of_framework = |path: &Path| is_only_for_framework(path, block, found, files);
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
            assemblies.push(assembly);
        }
    }
    let names =
        assemblies.iter().flat_map(|one| &one.claimed).map(|file| file.source().name().to_owned()).collect();
    replace_guessed_clients(found, assemblies, files);
    Ok(names)
}

/// Whether another reader has claimed a file, and leaves none of its keys for the clients of `block`.
fn is_only_for_framework(path: &Path, block: &DeclaredBlock, found: &Assemblies, files: &Files) -> bool {
    if !found.by_file.get(path).is_some_and(AssembledFile::is_claimed) {
        return false;
    }
    !block.prefixes.is_empty() || !has_keys_beside_framework(path, files)
}

/// Adds the declared clients. They receive the bare keys of their files, so those keys form no second client.
fn replace_guessed_clients(found: &mut Assemblies, declared: Vec<Assembly>, files: &Files) {
    for file in declared.iter().flat_map(|assembly| &assembly.claimed) {
        if let Some(assembled) = found.by_file.get_mut(&files.path(file.source())) {
            assembled.remove_guess_about_bare_keys();
        }
    }
    merge_into(&mut found.by_file, declared, files);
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
