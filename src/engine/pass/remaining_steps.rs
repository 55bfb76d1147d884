//! Finds the clients that a finding's advice concerns, and names the steps that it leaves to their user.

use std::collections::HashMap;

use crate::{
    analysis::{
        finding::{FileId, Finding},
        rule::{ClientPart, ConcernedClients},
    },
    base::sort::sorted_unique,
    engine::load::loaded::LoadedFile,
    input::document::Host,
};

impl Finding {
    /// Completes the help and the fix. This follows merging, so that a step is named if any of the clients needs it.
    pub(super) fn add_remaining_steps(
        &mut self,
        files: &[LoadedFile],
        dependents: &HashMap<FileId, Vec<FileId>>,
    ) {
        if self.corrections.is_empty() {
            return;
        }

        let clients = self.concerned_clients(files, dependents);
        self.withhold_fix_without_commits(&clients);
        self.name_remaining_steps(&clients);
    }

    fn concerned_clients<'a>(
        &self,
        files: &'a [LoadedFile],
        dependents: &HashMap<FileId, Vec<FileId>>,
    ) -> ConcernedClients<'a> {
        let with_finding = self.client_ids().map(|id| files[id.file].client_part(id)).collect();

        let corrected_files = match &self.fix {
            Some(fix) => sorted_unique(fix.edits.iter().map(|edit| edit.file)),
            None => vec![self.file],
        };
        let readers = corrected_files.into_iter().flat_map(|index| readers_of_file(index, files, dependents));
        // Each channel and each Flink source has its own way to commit, and its own line to correct.
        let others =
            readers.filter(|client| !matches!(client.part.host(), Some(Host::Quarkus | Host::Flink)));

        ConcernedClients { own: with_finding, others: others.collect() }
    }
}

/// Returns the clients outside tests that take settings from a file.
pub(super) fn readers_of_file<'a>(
    id: FileId,
    files: &'a [LoadedFile],
    dependents: &HashMap<FileId, Vec<FileId>>,
) -> Vec<ClientPart<'a>> {
    let name = files[id].parsed.source().name();
    let is_reader = |ClientPart { part, .. }: &ClientPart<'_>| {
        let reads_file =
            part.source().name() == name || part.entries().any(|entry| entry.source().name() == name);
        reads_file && part.layered().is_some_and(|client| !client.is_test)
    };

    let listings = dependents.get(&id).into_iter().flatten().copied().chain([id]);
    let documents = listings.map(|listing| &*files[listing].parsed);
    documents
        .flat_map(|file| file.parts().iter().map(move |part| ClientPart { part, file }))
        .filter(is_reader)
        .collect()
}
