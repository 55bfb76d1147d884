//! Chooses the clients that a pipeline's window covers. They are the same with and without saved inputs.

use std::collections::HashSet;

use super::{
    loaded_files::is_merely_a_layer,
    participant::sets_timeout_in_code,
    pipeline::LocatedPipeline,
    transactional::{TransactionUse, may_write, writes},
};
use crate::{
    analysis::rows::ListedClient,
    base::sort::sorted_unique,
    engine::rules::deployed::{DeployedClient, DeployedClients},
    input::client::EvidenceLevel,
    kafka::Role,
};

/// Returns the clients that the window of a pipeline with one writer's file covers.
pub(crate) fn covered_clients<'a>(
    located: &LocatedPipeline,
    producers: &'a DeployedClients,
) -> Vec<&'a DeployedClient> {
    let mut candidates = candidates(located, producers);
    if let Some(id) = &located.pipeline.id {
        // A file and its only loader are one writer, so it is sized once, where its timeout is set.
        let loader = only_loader(located, &candidates);
        if loader.iter().any(|branch| sets_timeout_in_code(branch.configured())) {
            return loader;
        }
        candidates.retain(|client| has_id(client, id));
    } else {
        candidates.retain(|client| !is_merely_a_layer(client, producers));
    }
    if candidates.iter().any(|client| client.listed.evidence != EvidenceLevel::Test) {
        candidates.retain(|client| client.listed.evidence != EvidenceLevel::Test);
    }

    let Some((_, file)) = located.writer() else { return Vec::new() };
    let (readers, others): (Vec<_>, Vec<_>) = candidates.into_iter().partition(|client| client.reads(&file));
    let readers_where =
        |test: fn(&DeployedClient) -> bool| readers.iter().copied().filter(move |client| test(client));
    if readers.iter().any(|client| TransactionUse::of(client) == TransactionUse::Configured) {
        return readers_where(writes).collect();
    }
    if located.may_only_feed {
        return others;
    }
    // A writer that is only mentioned in code must not take the window from the producers beside it.
    if readers.iter().any(|client| writes(client)) {
        return readers_where(may_write).collect();
    }

    let covered: Vec<_> = others.into_iter().chain(readers_where(may_write)).collect();
    // Code or the deployment often adds the transactional id.
    if covered.is_empty() { readers.into_iter().take(1).collect() } else { covered }
}

/// Returns the file that the pipeline's `id` names and its only loader, if it has one. The window sizes one of them for both.
pub(super) fn file_and_only_loader<'a>(
    located: &LocatedPipeline,
    producers: &'a DeployedClients,
) -> Vec<&'a DeployedClient> {
    let Some(id) = &located.pipeline.id else { return Vec::new() };
    let candidates = candidates(located, producers);

    let mut both = only_loader(located, &candidates);
    if !both.is_empty() {
        both.extend(candidates.into_iter().filter(|client| has_id(client, id)));
    }
    both
}

/// Returns the branches of the only writer in code that loads the file which the pipeline's `id` names. It is empty if there
/// are several, or if another saved window names that writer.
fn only_loader<'a>(located: &LocatedPipeline, candidates: &[&'a DeployedClient]) -> Vec<&'a DeployedClient> {
    let Some(id) = &located.pipeline.id else { return Vec::new() };
    let Some(file) = candidates.iter().find(|client| has_id(client, id)) else { return Vec::new() };

    let mut loaders = candidates.to_vec();
    loaders.retain(|client| {
        file.configured().is_loaded_by(client.configured()) && TransactionUse::of(client).is_possible()
    });
    let Some(first) = loaders.first() else { return Vec::new() };

    let first_id = stable_id(&first.listed);
    let named = &located.named_clients;
    let is_named = named.ids.contains(&first_id) || named.files.contains(&first.path);
    if is_named || loaders.iter().any(|other| stable_id(&other.listed) != first_id) {
        return Vec::new();
    }
    loaders
}

pub(super) fn has_id(client: &DeployedClient, id: &str) -> bool {
    stable_id(&client.listed) == client.listed.identity.without_location(id)
        || client.ids_alone.iter().any(|alone| alone == id)
}

/// Returns the places of the writers outside tests that the files of one pipeline stand for, and that its window does not cover.
pub(crate) fn writers_left_out(parts: &[&LocatedPipeline], producers: &DeployedClients) -> Vec<String> {
    let mut writers = Vec::new();
    let mut covered = HashSet::new();
    for part in parts {
        let sized = covered_clients(part, producers).into_iter().chain(file_and_only_loader(part, producers));
        covered.extend(sized.map(|client| client.listed.id()));
        writers.extend(candidates(part, producers));
    }

    writers.retain(|client| {
        client.listed.evidence != EvidenceLevel::Test
            && !covered.contains(&client.listed.id())
            && writes(client)
            && !is_merely_a_layer(client, producers)
    });
    sorted_unique(writers.iter().map(|client| client.listed.location()))
}

/// Returns the producers that read the pipeline's file, and then the further writers that it stands for.
pub(super) fn candidates<'a>(
    located: &LocatedPipeline,
    producers: &'a DeployedClients,
) -> Vec<&'a DeployedClient> {
    let Some((role, file)) = located.writer() else { return Vec::new() };
    let has_role = |client: &DeployedClient| role != Role::Streams || client.roles.contains(&Role::Streams);
    let others = producers
        .standing_for(&file)
        .filter(|client| !client.reads(&file) && has_role(client) && writes(client));

    producers.reading(&file).chain(others).filter(|client| client.listed.role.is_some()).collect()
}

/// Returns a client's id as a pipeline's `id` names it.
pub(crate) fn stable_id(client: &ListedClient) -> String {
    client.identity.without_location(&client.id())
}
