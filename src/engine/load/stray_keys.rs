//! Removes the consumer that a leftover `enable.auto.commit` makes of a file which code loads only for producers.

use super::loaded::{LoadedFile, layered_clients};
use crate::{
    input::{assembly::Files, code::FileReferences, layout::module_of},
    kafka::Role,
    model::classify::{classify_as, has_only_auto_commit},
};

pub(super) fn remove_stray_consumers(files: &mut [LoadedFile], cache: &Files) {
    for index in 0..files.len() {
        let file = &files[index];
        if file.standalone_role() == Some(Role::Shared)
            && file.task.applied.role.is_none()
            && has_only_auto_commit(file.parsed.whole())
            && is_only_for_producers(file, files, cache)
        {
            files[index].classification =
                classify_as(&file.parsed, Role::Producer, "code loads it only for a producer");
        }
    }
}

/// Whether all code that names a file was followed, and gives it to producers.
fn is_only_for_producers(file: &LoadedFile, files: &[LoadedFile], cache: &Files) -> bool {
    let name = file.parsed.source().name();
    let path = cache.path(file.parsed.source());
    let Some(module) = path.parent().and_then(|directory| module_of(directory, cache)) else { return false };
    let clients = layered_clients(files).map(|(_, client)| client);
    let loaders: Vec<_> =
        clients.filter(|client| client.sources().any(|source| source.name() == name)).collect();
    let code = || loaders.iter().flat_map(|client| client.sources());
    !loaders.is_empty()
        && loaders.iter().all(|client| client.role == Some(Role::Producer))
        && FileReferences::around(module, cache)
            .to(&path)
            .all(|reference| code().any(|source| cache.path(source) == reference.from))
}
