//! Chooses the clients that a pipeline's window covers. They are the same with and without saved inputs.

use std::collections::HashSet;

use super::{
    pipeline::LocatedPipeline,
    transactional::{TransactionUse, is_writer, participants},
};
use crate::{
    analysis::rows::ListedClient,
    base::sort::sorted_unique,
    engine::lint::rules::deployed::{DeployedClient, DeployedClients},
    input::client::EvidenceLevel,
    kafka::{Role, key},
};

/// Returns the clients that the window of a pipeline with one writer's file covers.
pub(super) fn covered_clients<'a>(
    located: &LocatedPipeline,
    producers: &'a DeployedClients,
) -> Vec<&'a DeployedClient> {
    let mut candidates = candidates(located, producers);
    if let Some(id) = &located.client_id {
        candidates.retain(|client| stable_id(&client.listed) == client.listed.identity.without_location(id));
    }
    if candidates.iter().any(|client| client.listed.evidence != EvidenceLevel::Test) {
        candidates.retain(|client| client.listed.evidence != EvidenceLevel::Test);
    }

    let Some((_, file)) = located.writer() else { return Vec::new() };
    let (own, others): (Vec<_>, Vec<_>) = candidates.into_iter().partition(|client| client.reads(&file));
    let own_where =
        |test: fn(&DeployedClient) -> bool| own.iter().copied().filter(move |client| test(client));
    if own.iter().any(|client| TransactionUse::of(client) == TransactionUse::Configured) {
        return own_where(writes).collect();
    }
    if located.may_only_feed {
        return others;
    }
    // A writer that is only mentioned in code must not take the window from the producers beside it.
    if own.iter().any(|client| writes(client)) {
        return own_where(may_write).collect();
    }

    let covered: Vec<_> = others.into_iter().chain(own_where(may_write)).collect();
    // Code or the deployment often adds the transactional id.
    if covered.is_empty() { own.into_iter().take(1).collect() } else { covered }
}

/// Returns the places of the writers outside tests that the files of one pipeline stand for, and that its window does not cover.
pub(crate) fn writers_left_out(parts: &[&LocatedPipeline], producers: &DeployedClients) -> Vec<String> {
    let covered = parts.iter().flat_map(|part| covered_clients(part, producers));
    let covered: HashSet<_> = covered.map(|client| client.listed.id()).collect();

    let mut all: Vec<_> = parts.iter().flat_map(|part| candidates(part, producers)).collect();
    all.retain(|client| {
        client.listed.evidence != EvidenceLevel::Test
            && !covered.contains(&client.listed.id())
            && writes(client)
    });
    sorted_unique(all.iter().map(|client| client.listed.location()))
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
pub(super) fn stable_id(client: &ListedClient) -> String {
    client.identity.without_location(&client.id())
}

fn writes(client: &DeployedClient) -> bool {
    let (_, document) = &client.config;
    TransactionUse::of(client) == TransactionUse::Configured
        || is_writer(&client.listed, document, || participants(client))
}

/// Whether anything suggests that a producer without a known transactional id uses transactions.
fn may_write(client: &DeployedClient) -> bool {
    matches!(TransactionUse::of(client), TransactionUse::Mentioned | TransactionUse::Possible)
        || client.is_seen_in_transactions
        || client.listed.lines.setting(key::TRANSACTION_TIMEOUT_MS.name()).is_some()
}
