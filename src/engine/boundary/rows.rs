//! Connects a row to its client in the inventory, and decides whether that client writes in transactions.

use std::{collections::HashMap, sync::Arc};

use crate::{
    analysis::{
        finding::{ClientId, ClientKey},
        rows::ListedClient,
        rule::rule,
    },
    base::rule_id,
    engine::{
        load::{inventory::Inventory, loaded::LoadedFile},
        window::{Participant, is_writer, participants_of},
    },
    kafka::DeliveryGuarantee,
};

/// Returns the clients that a row stands for. It has several if it merges the branches or callers of a construction.
pub(super) fn clients_of<'a>(
    row: &'a ListedClient,
    inventory: &'a Inventory,
) -> impl Iterator<Item = ClientId> + 'a {
    row.keys.iter().filter_map(|key| match key {
        ClientKey::Read { path, part, .. } | ClientKey::Undecided { path, part } => {
            Some(ClientId { file: inventory.id_named(path)?, part: *part })
        }
        ClientKey::Unread { .. } => None,
    })
}

/// A row whose client writes in transactions.
#[derive(Clone, Copy)]
pub(super) struct Writer<'a> {
    pub(super) row: &'a ListedClient,
    pub(super) id: ClientId,
    /// Whether only a saved window says that it uses transactions.
    pub(super) is_by_window: bool,
}

impl Writer<'_> {
    /// Whether `reader` belongs to the same Streams application or Connect worker, and so does not read this output.
    pub(super) fn shares_framework_with(self, reader: &ListedClient, inventory: &Inventory) -> bool {
        reader.inner.is_some() && clients_of(reader, inventory).any(|id| id == self.id)
    }
}

/// Whether the settings of a file enable the rule that compares readers with writers.
pub(super) fn has_boundary_rule(file: &LoadedFile) -> bool {
    rule(rule_id::READ_UNCOMMITTED_BEHIND_TRANSACTIONS)
        .is_some_and(|rule| file.task.applied.selection.rules.contains(rule))
}

/// Decides which rows are writers, by the same test as `txn-window`.
pub(super) struct WriterTest<'a> {
    inventory: &'a Inventory,
    workers: HashMap<ClientId, ClientId>,
}

impl<'a> WriterTest<'a> {
    pub(super) fn new(inventory: &'a Inventory) -> Self {
        Self { inventory, workers: inventory.links.iter().rev().copied().collect() }
    }

    /// Returns `row` as a writer if its files or code write a transactional id or enable exactly-once. Its
    /// `transactional` may still be unknown.
    pub(super) fn find_in<'r>(&self, row: &'r ListedClient) -> Option<Writer<'r>> {
        let id = clients_of(row, self.inventory).find(|id| self.is_writer(*id, row))?;
        Some(Writer { row, id, is_by_window: false })
    }

    /// Returns the `producers` of a plain properties `file` that are writers because that file has a saved window.
    pub(super) fn find_by_window<'r>(
        &self,
        file: &LoadedFile,
        producers: &[&'r ListedClient],
    ) -> Vec<Writer<'r>> {
        let source = file.parsed.source();
        let has_no_id =
            |row: &ListedClient| row.has_guarantee(DeliveryGuarantee::Transactional) == Some(false);
        let in_code: Vec<_> = producers.iter().filter(|row| row.call.is_some()).collect();
        if !in_code.is_empty() && in_code.iter().all(|row| has_no_id(row)) {
            return Vec::new();
        }

        let mut writers = Vec::new();
        for &row in producers {
            let Some(id) = clients_of(row, self.inventory).next() else { continue };
            let producer = &self.participants(id)[0];
            let is_of_plain_file = match producer.configured.layered() {
                Some(client) if row.call.is_some() => !has_no_id(row) && client.loads(source.name()),
                _ => producer.has_plain_files(),
            };
            if is_of_plain_file && producer.may_get_transactional_id() {
                writers.push(Writer { row, id, is_by_window: true });
            }
        }
        writers
    }

    fn is_writer(&self, id: ClientId, row: &ListedClient) -> bool {
        is_writer(row, id.client(&self.inventory.files), || self.participants(id))
    }

    /// Returns the producer or its framework, and then the worker of a connector.
    pub(super) fn participants(&self, id: ClientId) -> Vec<Participant> {
        let files = &self.inventory.files;
        let config = |id: ClientId| (Arc::clone(&files[id.file].task), id.client(files).clone());
        let worker = self.workers.get(&id).copied().map(config);
        participants_of(&files[id.file].client(id).classification.roles(), &config(id), worker.as_ref())
    }
}
