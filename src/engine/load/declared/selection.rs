//! Assembles the declared clients that the requested files concern.

use std::{
    collections::HashSet,
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    blocks::{FoundBlock, find_blocks},
    clients::ClientBuilder,
    shared_ids::report_shared_ids,
    warnings::{describe_empty_service, find_warnings},
};
use crate::{
    engine::{
        error::Error,
        load::{assemble::Assemblies, assumed::AssumedBlocks},
        notices::Notices,
        parallel,
        request::lookup::Lookup,
    },
    input::{
        assembly::{AssembledFile, Assembly, Files, merge_into},
        deployments::{
            container::id_on_shared_brokers,
            declared::{DeclaredBlock, DeclaredFiles, LoadOrder},
        },
        reader::has_keys_beside_framework,
    },
};

/// A client with its block.
struct Candidate {
    block: Arc<DeclaredBlock>,
    client: DeclaredFiles,
    /// Whether the user wrote the block for this revision, and so can correct it.
    is_written: bool,
}

/// Adds the declared clients that load one of `paths`, or that lie beside one. Returns the names of their files, and
/// the blocks that were assumed.
pub(crate) fn assemble_declared<'a>(
    paths: impl Iterator<Item = &'a Path> + Clone,
    assemblies: &mut Assemblies,
    lookup: &Lookup,
    files: &Files,
    notices: &mut dyn Notices,
) -> Result<(HashSet<String>, AssumedBlocks), Error> {
    let mut directories: Vec<_> = paths.clone().filter_map(Path::parent).collect();
    directories.dedup_by_key(|directory| directory.as_os_str());
    let (blocks, assumed) = find_blocks(paths.clone(), &directories, assemblies, lookup, files)?;
    if blocks.is_empty() {
        return Ok((HashSet::new(), assumed));
    }

    // Select the clients that this run concerns.
    let requested: HashSet<_> = paths.collect();
    let mut by_block: Vec<_> = blocks.iter().map(FoundBlock::clients).collect();
    let near = near_directories(by_block.iter().flatten(), &requested, &directories);
    let mut selected = Vec::new();
    let mut distant = Vec::new();
    for (found, clients) in blocks.iter().zip(&mut by_block) {
        let block = &found.declared.block;
        let is_written = found.is_own && !lookup.is_base_revision();
        let candidate = |client| Candidate { block: Arc::clone(block), client, is_written };
        let is_near = |path: &Path| path.parent().is_some_and(|directory| near.contains(directory));
        distant.extend(clients.extract_if(.., |client| !own_files(client).any(is_near)).map(candidate));

        clients.retain(|client| {
            !own_files(client).any(|path| is_only_for_framework(path, block, assemblies, files))
        });
        if is_written {
            for warning in find_warnings(&found.declared, clients, lookup, files) {
                lookup.notify_once(&warning, |text| notices.warning(text));
            }
        }
        selected.extend(clients.drain(..).map(candidate));
    }

    let build = |Candidate { block, client, .. }: &Candidate| {
        ClientBuilder { block, lookup, files, requested: &requested }.assemble(client)
    };
    let mut declared = Vec::new();
    for (assembly, candidate) in parallel::map(selected, |candidate| (build(&candidate), candidate)) {
        let assembly = assembly?;
        if assembly.claimed.is_empty()
            && candidate.is_written
            && let Some(warning) = describe_empty_service(&candidate.client, &candidate.block, lookup, files)
        {
            lookup.notify_once(&warning, |text| notices.warning(text));
        }
        declared.push(assembly);
    }

    // Any other service may have the transactional id of a requested one.
    let mut distant_clients = Vec::new();
    if declared
        .iter()
        .flat_map(|assembly| &assembly.clients)
        .any(|client| id_on_shared_brokers(client).is_some())
    {
        let assembled = parallel::map(distant, |candidate| build(&candidate).ok());
        distant_clients.extend(assembled.into_iter().flatten().flat_map(|assembly| assembly.clients));
    }
    let near_clients = declared.iter_mut().flat_map(|assembly| &mut assembly.clients);
    report_shared_ids(near_clients.chain(&mut distant_clients).collect());

    let claimed = declared.iter().flat_map(|assembly| &assembly.claimed);
    let names = claimed.map(|file| file.source().name().to_owned()).collect();
    replace_guessed_clients(assemblies, declared, files);
    Ok((names, assumed))
}

fn own_files(client: &DeclaredFiles) -> impl Iterator<Item = &Path> {
    client.orders.iter().flat_map(LoadOrder::own_files)
}

/// Returns `directories`, and those of the own files that are loaded together with a `requested` one.
fn near_directories<'a>(
    clients: impl Iterator<Item = &'a DeclaredFiles>,
    requested: &HashSet<&Path>,
    directories: &[&'a Path],
) -> HashSet<PathBuf> {
    let orders = clients.flat_map(|client| &client.orders);
    let with_requested = orders.filter(|order| order.paths().any(|path| requested.contains(path)));
    let beside = with_requested.flat_map(LoadOrder::own_files).filter_map(Path::parent);
    beside.chain(directories.iter().copied()).map(Path::to_owned).collect()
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
