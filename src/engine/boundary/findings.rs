//! Collects the findings of the pipelines' readers, one for each mistake.

use std::collections::{BTreeMap, HashMap};

use super::rows::{Writer, WriterTest, clients_of};
use crate::{
    analysis::{
        finding::{Clause, ClientId, Finding, Related},
        rows::{ListedClient, report_uncommitted_reads},
    },
    engine::{
        load::inventory::Inventory,
        rules::{assumptions::Assumptions, context::Context},
    },
    input::{
        client::{ClientEntry, EvidenceLevel},
        document::Host,
    },
    kafka::{DeliveryGuarantee::ReadCommitted, key},
};

pub(super) struct ReaderFindings<'a> {
    inventory: &'a Inventory,
    context: &'a Context,
    assumptions: &'a Assumptions<'a>,
    writer_test: &'a WriterTest<'a>,
    by_client: BTreeMap<ClientId, Finding>,
    /// The readers that do not set the key, by the id that they have in all environments.
    with_default: HashMap<String, Vec<ClientId>>,
}

impl<'a> ReaderFindings<'a> {
    pub(super) fn new(
        inventory: &'a Inventory,
        context: &'a Context,
        assumptions: &'a Assumptions<'a>,
        writer_test: &'a WriterTest<'a>,
    ) -> Self {
        Self {
            inventory,
            context,
            assumptions,
            writer_test,
            by_client: BTreeMap::new(),
            with_default: HashMap::new(),
        }
    }

    /// Reports a reader, unless another writer or pipeline has done so.
    pub(super) fn add(&mut self, reader: &ListedClient, writer: Writer<'_>, is_affected: bool) {
        let Some(id) = clients_of(reader, self.inventory).next() else { return };
        if let Some(reported) = self.by_client.get_mut(&id) {
            reported.is_affected |= is_affected;
            return;
        }

        let file = &self.inventory.files[id.file];
        let mut target =
            self.context.target(&file.task, &file.rule_input(id.file), file.task.applied.releases);
        target.is_test |= writer.row.evidence == EvidenceLevel::Test;
        let options = self.context.options(&file.task);
        let Some(mut finding) = report_uncommitted_reads(&target, &options, reader, self.describe(writer))
        else {
            return;
        };

        self.point_to_writer(&mut finding, writer);
        if writer.is_by_window {
            let way_out = "if that producer no longer uses transactions, remove its saved window instead";
            finding.advise(Clause::Note(way_out.into()));
        }
        self.assumptions.downgrade_if_handled_in_code(&mut finding);
        self.by_client.insert(id, Finding { client: id, is_affected, ..finding });

        let has_line = reader.cell(ReadCommitted).is_some_and(|cell| cell.as_written().location.is_some());
        if !has_line && !reader.identity.is_declared {
            self.with_default.entry(reader.id()).or_default().push(id);
        }
    }

    fn describe(&self, writer: Writer<'_>) -> &'static str {
        let client = writer.id.client(&self.inventory.files);
        if writer.is_by_window {
            "a producer with a saved transaction window"
        } else if writer.row.inner.is_some() || client.host() == Some(Host::Flink) {
            "an application that writes in transactions"
        } else {
            "a producer with a transactional.id"
        }
    }

    /// Adds the line that makes the writer transactional, or else the writer's own place, as a related location.
    fn point_to_writer(&self, finding: &mut Finding, writer: Writer<'_>) {
        let configured = writer.id.client(&self.inventory.files);
        let participants = self.writer_test.participants(writer.id);
        let index = writer.row.releases.newest().and_then(|release| {
            participants[0].resolve(release, |_, client| Some(client.entry(key::TRANSACTIONAL_ID)?.index))?
        });
        let entry = index.map(|index| configured.entry(index)).filter(ClientEntry::has_text);
        // The baseline entry of a plain pair has the keys of both clients.
        if configured.is_whole_file() && writer.row.inner.is_none() {
            finding.keys.extend(entry.map(|entry| entry.key.into()));
        }
        let file = writer.id.file;
        let at =
            entry.map(|entry| entry.location()).or_else(|| Some(configured.source().at(writer.row.span?)));
        let message =
            if writer.is_by_window { "this producer has a saved window" } else { "writes in transactions" };
        finding.related.extend(at.map(|at| Related { file, at, message: message.into() }));
    }

    pub(super) fn finish(mut self) -> BTreeMap<ClientId, Finding> {
        self.move_defaults_to_base_environment();
        self.keep_one_for_loaded_files();
        self.by_client
    }

    /// Gives the profiles and containers of a reader the finding of its base settings, so that they are merged. One
    /// line there fixes them all.
    fn move_defaults_to_base_environment(&mut self) {
        let is_base = |id: &&ClientId| {
            let part = id.client(&self.inventory.files);
            part.profile().is_none() && part.identity().container.is_none()
        };
        for clients in self.with_default.values() {
            let Some(base) = clients.iter().find(is_base) else { continue };
            let shared = self.by_client[base].clone();
            for id in clients.iter().filter(|id| !is_base(id)) {
                if let Some(in_variant) = self.by_client.get_mut(id) {
                    *in_variant =
                        Finding { client: *id, is_affected: in_variant.is_affected, ..shared.clone() };
                }
            }
        }
    }

    /// Removes one of the two findings if a plain file is a reader, and so is the client in code that loads it. The more
    /// severe one stays, and that of the file if they are equal.
    fn keep_one_for_loaded_files(&mut self) {
        let files = &self.inventory.files;
        let mut repeats = Vec::new();
        for (id, in_code) in &self.by_client {
            let part = id.client(files);
            let Some(client) = part.layered().filter(|client| client.code.call.is_some()) else { continue };
            let layers = client.layers.iter().filter_map(|layer| layer.document.as_ref());
            let loaded_files = layers.filter_map(|layer| self.inventory.id_of(layer.source()));

            for file in loaded_files.filter(|file| files[*file].plain_role(0).is_some()) {
                let loaded = ClientId { file, part: 0 };
                let Some(in_file) = self.by_client.get(&loaded) else { continue };
                let is_file_kept = in_file.severity >= in_code.severity;
                repeats.push(if is_file_kept { *id } else { loaded });
            }
        }

        for id in repeats {
            self.by_client.remove(&id);
        }
    }
}
