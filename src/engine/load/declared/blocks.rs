//! Finds the written and the assumed blocks of a run, and matches each against the files.

use std::{
    collections::{BTreeMap, HashSet},
    path::{Path, PathBuf},
    sync::Arc,
};

use super::warnings::reject_unlisted_environments;
use crate::{
    engine::{
        error::Error,
        load::{assemble::Assemblies, assumed::AssumedBlocks, file_cache::cache_for},
        request::lookup::Lookup,
    },
    input::{
        assembly::Files,
        deployments::declared::{Ambiguity, DeclaredBlock, DeclaredClients, DeclaredFiles},
    },
    workspace::project::ProjectError,
};

/// A block with its files and environments.
pub(super) struct FoundBlock {
    pub(super) declared: DeclaredClients,
    /// Whether this revision's `ackward.toml` has the block.
    pub(super) is_own: bool,
    /// The files that it must leave to the blocks which that file has.
    taken: Arc<HashSet<PathBuf>>,
}

impl FoundBlock {
    pub(super) fn clients(&self) -> Vec<DeclaredFiles> {
        let mut clients = self.declared.clients();
        for client in &mut clients {
            client.orders.retain(|order| order.own_files().any(|path| !self.taken.contains(path)));
        }
        clients
    }
}

/// Returns the blocks that may concern `paths`, which are in `directories`, and the assumed ones among them.
pub(super) fn find_blocks<'a>(
    paths: impl Iterator<Item = &'a Path>,
    directories: &[&Path],
    assemblies: &mut Assemblies,
    lookup: &Lookup,
    files: &Files,
) -> Result<(Vec<FoundBlock>, AssumedBlocks), Error> {
    let written = blocks_of(directories, lookup);
    let current = lookup.current.as_deref().map(|now| (now, cache_for(now)));
    let later = current.as_ref().map_or_default(|(now, _)| blocks_of(directories, now));

    // A base revision also gets the environments that `edited` has now, so that their guarantees can be compared.
    let resolve = |block: &Arc<DeclaredBlock>, edited: &Arc<DeclaredBlock>| {
        let mut declared = declared_clients(block, lookup, files)?;
        if let Some(Ok(now)) = current.as_ref().map(|(now, files)| declared_clients(edited, now, files)) {
            declared.anticipate(&now, |path| files.name(path));
        }
        Ok(declared)
    };

    let mut found = Vec::new();
    for block in &written {
        let same_patterns = later.iter().filter(|new| new.patterns == block.patterns);
        let declared =
            match resolve(block, same_patterns.min_by_key(|new| !new.continues(block)).unwrap_or(block)) {
                Ok(declared) => declared,
                Err(_) if lookup.is_base_revision() => continue,
                Err(Ambiguity { path, reason }) => {
                    let message = format!("{} {reason}", files.name(&path));
                    return Err(ProjectError { place: block.origin.clone(), message }.into());
                }
            };

        if !lookup.is_base_revision() {
            reject_unlisted_environments(&declared, &written, lookup, files)?;
        }
        if !declared.lacks_files() {
            assemblies.matched_blocks.push(Arc::clone(block));
        }
        found.push(FoundBlock { declared, is_own: true, taken: Arc::default() });
    }

    // A base revision also uses the current blocks for the files that its own do not match. Adding a block therefore
    // does not stop a commit.
    let taken: Arc<HashSet<_>> =
        Arc::new(found.iter().flat_map(|block| block.declared.files()).cloned().collect());
    let assumed = AssumedBlocks::derive(paths, &taken, lookup, files);
    let others = later.iter().chain(assumed.blocks.iter().map(|derived| &derived.block));
    for declared in others.filter_map(|block| resolve(block, block).ok()) {
        found.push(FoundBlock { declared, is_own: false, taken: Arc::clone(&taken) });
    }

    assemblies.profiles.extend(found.iter().flat_map(|block| block.declared.environments()).cloned());
    Ok((found, assumed))
}

/// Whether a block lacks its files. Those that the run has `matched` need no second search.
pub(crate) fn lacks_files(
    block: &Arc<DeclaredBlock>,
    matched: &[Arc<DeclaredBlock>],
    lookup: &Lookup,
    files: &Files,
) -> bool {
    !matched.iter().any(|other| Arc::ptr_eq(other, block))
        && declared_clients(block, lookup, files).is_ok_and(|declared| declared.lacks_files())
}

/// Finds the files and environments of a block in the revision of `lookup`.
fn declared_clients(
    block: &Arc<DeclaredBlock>,
    lookup: &Lookup,
    files: &Files,
) -> Result<DeclaredClients, Ambiguity> {
    DeclaredClients::of(block, files, |file| selected_profiles(file, lookup))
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
