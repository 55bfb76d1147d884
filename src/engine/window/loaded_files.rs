//! Decides whether a plain file has a window of its own, or is only a layer of the writers in code that load it.

use super::{
    participant::{Participant, TimeoutSource},
    transactional::{TransactionUse, participants_of},
};
use crate::{
    engine::rules::deployed::{DeployedClient, DeployedClients},
    kafka::key,
    model::effective::Certainty,
};

/// Whether the writers that load a plain file stand for it, so that it is not a further client.
pub(crate) fn is_merely_a_layer(file: &DeployedClient, producers: &DeployedClients) -> bool {
    let writers = loading_writers(file, producers);
    let has_plain_user =
        writers.iter().any(|writer| main_participant(writer).timeout_source() == TimeoutSource::Files);
    // If every loader replaces the timeout, only the file's own window checks the value that a further reader gets.
    if file.has_unseen_reader && !has_plain_user {
        return false;
    }

    !writers.is_empty() && !writers.iter().any(|writer| may_use_timeout_of_file(writer, file, has_plain_user))
}

/// Returns the writers in code that load a plain file. It is empty if a further loader may or may not be a writer.
pub(super) fn loading_writers<'a>(
    file: &DeployedClient,
    producers: &'a DeployedClients,
) -> Vec<&'a DeployedClient> {
    if file.loaders.is_empty() {
        return Vec::new();
    }
    let role = main_participant(file).role;

    let mut writers = Vec::new();
    for client in producers.reading(&file.path) {
        if !file.configured().is_loaded_by(client.configured()) || main_participant(client).role != role {
            continue;
        }
        match TransactionUse::of(client) {
            TransactionUse::Configured => writers.push(client),
            TransactionUse::RuledOut => {}
            TransactionUse::Mentioned | TransactionUse::Possible => return Vec::new(),
        }
    }
    writers
}

/// Whether a writer may run with the timeout of its `file`, although its own is uncertain. Only the file's window can then
/// check and fix that value. `has_plain_user` says that some writer or branch leaves the value alone, so that its window checks it.
fn may_use_timeout_of_file(writer: &DeployedClient, file: &DeployedClient, has_plain_user: bool) -> bool {
    let Some(release) = writer.listed.releases.newest() else { return true };
    let writer = main_participant(writer);

    match writer.timeout_source() {
        TimeoutSource::Code => return false,
        // An unknown value may come from the file, as in `parseInt(getProperty(key))`.
        TimeoutSource::UnknownInCode => {
            return !has_plain_user && main_participant(file).timeout_entry(release).is_some();
        }
        TimeoutSource::Files => {}
    }

    let certainty =
        writer.resolve(release, |_, client| client.effective.certainty(key::TRANSACTION_TIMEOUT_MS));
    certainty == Some(Certainty::Overridable)
}

fn main_participant(client: &DeployedClient) -> Participant {
    participants_of(&client.roles, &client.config, None).remove(0)
}
