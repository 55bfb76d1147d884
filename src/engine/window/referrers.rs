//! Keeps a source file that has a writer of its own from selecting the clients that only refer to it.
//!
//! Such a client is affected by the file, for example through a constant. But it is not the writer that the user named.
//! A saved window without an `id` still covers it, because earlier versions saved one window for both. Editing it is unsafe.

use std::path::Path;

use super::{participant::only_refers_to, transactional::writes};
use crate::{
    base::source::file_name,
    engine::rules::deployed::{DeployedClient, DeployedClients},
    input::{client::EvidenceLevel, reader::is_source_code},
};

/// Whether naming the file at an absolute path selects a client.
pub(super) fn is_selected_by(client: &DeployedClient, path: &Path, producers: &DeployedClients) -> bool {
    client.reads(path) && !is_referrer(client, path, producers)
}

/// Whether the requested files select a client that they affect.
pub(super) fn is_selected_by_request(client: &DeployedClient, producers: &DeployedClients) -> bool {
    // Without a requested file of its own, the client is affected through its build file, worker or consumer.
    let requested = &client.requested_files;
    requested.is_empty() || requested.iter().any(|path| !is_referrer(client, path, producers))
}

/// Whether writers outside tests refer to a client's source file, so that a window for that file would cover them too.
pub(crate) fn has_referrers(client: &DeployedClient, producers: &DeployedClients) -> bool {
    let (_, configured) = &client.config;
    let file = configured.source();
    let is_referring_writer = |other: &DeployedClient| {
        let (_, other_document) = &other.config;
        only_refers_to(other_document, file) && other.listed.evidence != EvidenceLevel::Test && writes(other)
    };

    is_source_code(file.file_name()) && producers.reading(&client.path).any(is_referring_writer)
}

/// Whether a client only refers to the source file at an absolute path, and that file has a writer of its own.
pub(super) fn is_referrer(client: &DeployedClient, path: &Path, producers: &DeployedClients) -> bool {
    if !is_source_code(file_name(path)) {
        return false;
    }

    let Some(writer) = producers.reading(path).find(|other| other.path == path && writes(other)) else {
        return false;
    };
    let (_, client_document) = &client.config;
    let (_, writer_document) = &writer.config;
    only_refers_to(client_document, writer_document.source())
}
