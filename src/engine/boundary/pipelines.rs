//! Compares the readers of each pipeline with its writers, from their rows.

use std::collections::{BTreeMap, HashMap, HashSet};

use super::{
    environments::Environments,
    findings::ReaderFindings,
    members::MemberFiles,
    rows::{Writer, WriterTest, clients_of, has_boundary_rule},
    warnings,
};
use crate::{
    analysis::{
        finding::{ClientId, Finding},
        rows::{ListedClient, ListedGuarantee},
    },
    engine::{
        load::{
            inventory::Inventory,
            loaded::{Interest, LoadedFile},
        },
        request::{
            lookup::Lookup,
            pipelines::{PipelineDeclaration, ResolvedPipeline},
        },
        rules::{assumptions::Assumptions, context::Context},
    },
    kafka::{DeliveryGuarantee::ReadCommitted, Role},
};

/// The results of comparing the clients of a run's pipelines.
#[derive(Default)]
pub(crate) struct BoundaryResults {
    pub(crate) findings: BTreeMap<ClientId, Finding>,
    /// The warnings about the files and readers that could not be compared.
    pub(crate) warnings: Vec<String>,
    /// The notes for `-v`, about the pipelines that may have a writer.
    pub(crate) notes: Vec<String>,
    /// A pipeline of each client that has one, by the client's id.
    pub(crate) members: HashMap<String, PipelineDeclaration>,
    /// The readers that a pipeline or another rule compared with a writer.
    pub(crate) compared_readers: HashSet<ClientId>,
    /// The producers with a saved window whose transactional id comes from Flink or from code.
    pub(crate) with_id_elsewhere: HashSet<ClientId>,
    /// The ids of the writers that a pipeline compared with a consumer of another service.
    pub(super) paired_writers: HashSet<String>,
}

/// Compares the clients of each pipeline that the run has loaded.
pub(crate) fn compare_pipelines(
    inventory: &Inventory,
    context: &Context,
    lookup: &Lookup,
    assumptions: &Assumptions<'_>,
) -> BoundaryResults {
    let mut results = BoundaryResults::default();
    if context.pipelines.resolved().is_empty() {
        return results;
    }
    let members = MemberFiles::new(inventory, context);
    let writer_test = WriterTest::new(inventory);
    let mut findings = ReaderFindings::new(inventory, context, assumptions, &writer_test);
    for pipeline in context.pipelines.resolved() {
        let clients = PipelineClients::of(pipeline, &members, &writer_test, inventory);
        let ids = clients.producers.iter().chain(&clients.readers).map(|row| row.id());
        results.members.extend(ids.map(|id| (id, pipeline.declaration.clone())));
        if let Some(file) = file_of_sized_producer(pipeline, &members) {
            results.with_id_elsewhere.extend(clients.with_id_elsewhere(file, inventory));
        }

        let unknown_readers = clients.compare(inventory, &mut findings, &mut results);
        if !clients.is_affected {
            continue;
        }
        results.warnings.extend(warnings::describe_files_without_clients(pipeline, &members, lookup));
        results.warnings.extend(warnings::describe_unknown_readers(pipeline, &unknown_readers));
        if clients.writers.is_empty() && !clients.readers.is_empty() {
            clients.report_unknown_writer(pipeline, inventory, &mut results);
        }
    }
    BoundaryResults { findings: findings.finish(), ..results }
}

/// The rows that the files of one pipeline stand for, sorted by path.
struct PipelineClients<'a> {
    producers: Vec<&'a ListedClient>,
    /// The producers that use transactions.
    writers: Vec<Writer<'a>>,
    readers: Vec<&'a ListedClient>,
    /// Whether one of the pipeline's files was requested, or a requested file affects one of its clients.
    is_affected: bool,
}

impl<'a> PipelineClients<'a> {
    fn of(
        pipeline: &ResolvedPipeline,
        members: &'a MemberFiles<'_>,
        writer_test: &WriterTest<'_>,
        inventory: &Inventory,
    ) -> Self {
        let rows_under = |keys: &[Role], role: Role| {
            let files = pipeline.files().filter(|(key, _)| keys.contains(key));
            let mut rows: Vec<_> = files.flat_map(|(key, path)| members.rows(key, path, role)).collect();
            rows.sort_by_key(|row| &row.path);
            rows
        };
        let producers = rows_under(
            &[Role::Producer, Role::Streams, Role::Connector, Role::ConnectWorker],
            Role::Producer,
        );
        let readers = rows_under(&[Role::Consumer, Role::Streams], Role::Consumer);

        let mut files = pipeline.files().filter_map(|(_, path)| members.file(path));
        let mut clients = producers.iter().chain(&readers).flat_map(|row| clients_of(row, inventory));
        let is_affected = files.any(|file| file.interest == Interest::Requested)
            || clients.any(|id| inventory.files[id.file].is_affected(id.part));
        drop(clients);

        let mut writers: Vec<_> = producers.iter().filter_map(|row| writer_test.find_in(row)).collect();
        if writers.is_empty()
            && let Some(file) = file_of_sized_producer(pipeline, members)
        {
            writers = writer_test.find_by_window(file, &producers);
        }
        Self { producers, writers, readers, is_affected }
    }

    /// Returns the clients of the sized `file` that are writers, or that code makes one.
    fn with_id_elsewhere(&self, file: &LoadedFile, inventory: &Inventory) -> Vec<ClientId> {
        let by_window = self.writers.iter().filter(|writer| writer.is_by_window);
        let mut clients: Vec<_> = by_window.flat_map(|writer| clients_of(writer.row, inventory)).collect();

        if file.plain_role(0).is_some() && self.writers.iter().any(|writer| writer.row.call.is_some()) {
            clients.extend(inventory.id_of(file.parsed.source()).map(|file| ClientId { file, part: 0 }));
        }
        clients
    }

    /// Compares each reader with the writers, and returns those whose answer is unknown.
    fn compare(
        &self,
        inventory: &Inventory,
        findings: &mut ReaderFindings<'_>,
        results: &mut BoundaryResults,
    ) -> Vec<&'a ListedClient> {
        let environments = Environments::of(&self.producers, &self.readers);
        let mut unknown = Vec::new();
        for &reader in &self.readers {
            let Some(file) = inventory.named(&reader.path) else { continue };
            let mut writers = self.writers.clone();
            writers.retain(|writer| {
                !writer.shares_framework_with(reader, inventory) && environments.meet(writer.row, reader)
            });
            let Some(&first) = writers.first() else { continue };

            let Some(reads_committed) = reader.has_guarantee_as_written(ReadCommitted) else {
                if has_boundary_rule(file) {
                    unknown.push(reader);
                }
                continue;
            };

            writers.retain(|writer| writer.row.identity.service != reader.identity.service);
            results.paired_writers.extend(writers.iter().map(|writer| writer.row.id()));
            results.compared_readers.extend(clients_of(reader, inventory));
            if !reads_committed {
                findings.add(reader, first, self.is_affected);
            }
        }
        unknown
    }

    /// Warns if the files leave it open whether there is a writer, and a reader may get its aborted records. Doubt that
    /// only comes from outside the repository, such as from a Secret, is a note for `-v`.
    fn report_unknown_writer(
        &self,
        pipeline: &ResolvedPipeline,
        inventory: &Inventory,
        results: &mut BoundaryResults,
    ) {
        let is_at_risk = |reader: &&ListedClient| {
            reader.has_guarantee_as_written(ReadCommitted) != Some(true)
                && inventory.named(&reader.path).is_some_and(has_boundary_rule)
        };
        let describe = |kind: fn(&ListedGuarantee) -> &ListedGuarantee| {
            warnings::describe_unknown_producer(pipeline, &self.producers, kind)
        };

        if let Some(warning) = describe(ListedGuarantee::as_written)
            && self.readers.iter().any(is_at_risk)
        {
            results.warnings.push(warning);
        } else {
            results.notes.extend(describe(|cell| cell));
        }
    }
}

/// Returns the `producer` of a pipeline with a saved window. Beside Streams or Connect, it may only feed the framework.
fn file_of_sized_producer<'a>(
    pipeline: &ResolvedPipeline,
    members: &MemberFiles<'a>,
) -> Option<&'a LoadedFile> {
    let has_framework =
        pipeline.files().any(|(key, _)| matches!(key, Role::Streams | Role::Connector | Role::ConnectWorker));
    if has_framework || !pipeline.declaration.has_saved_window {
        return None;
    }

    let (_, path) = pipeline.files().find(|(key, _)| *key == Role::Producer)?;
    members.file(path)
}
