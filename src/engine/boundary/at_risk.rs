//! Finds the consumers that read aborted records by default, in a run that also has a writer.

use std::{
    borrow::Cow,
    collections::{BTreeMap, HashSet},
    sync::Arc,
};

use super::{
    environments::Environments,
    pipelines::BoundaryResults,
    rows::{Writer, WriterTest, clients_of, has_boundary_rule},
};
use crate::{
    analysis::{
        finding::{ClientId, RemainingStep},
        rows::{ListedClient, ListedGuarantee, Requirement, borrowed_rows_to_show},
        rule::{ConcernedClients, rejects_override},
    },
    base::{
        sort::{group_by_key, sorted_unique},
        stage::Stage,
    },
    engine::{load::inventory::Inventory, request::lookup::Lookup},
    input::{
        client::{EvidenceLevel, RiskyChange},
        layout::is_source_code,
    },
    kafka::{
        DeliveryGuarantee::{ManualCommit, ReadCommitted, Transactional},
        Role, key,
    },
};

/// The writers and readers that nothing compared. The risk is real only if they share a topic, which is not known.
pub(crate) struct ReadersAtRisk {
    /// The services or files that have a writer, sorted.
    pub(crate) writers: Vec<String>,
    /// Whether each of those is proved to use transactions.
    pub(crate) are_writers_proved: bool,
    /// The services or files that have a reader, sorted.
    pub(crate) readers: Vec<ReaderAtRisk>,
}

pub(crate) struct ReaderAtRisk {
    pub(crate) service: String,
    /// The file and line of each of its readers.
    pub(crate) places: Vec<String>,
    pub(crate) commits_automatically: bool,
    /// The steps that remain once auto-commit is off.
    pub(crate) steps: Vec<RemainingStep>,
    /// The prefix without which Connect ignores a consumer's key, as the summary words it. `None` for any other reader.
    pub(crate) connect_prefix: Option<&'static str>,
}

impl ReadersAtRisk {
    /// Looks through the `rows` of a run. Returns `None` if they have no such writer, or no such reader.
    pub(crate) fn find(
        rows: &[ListedClient],
        boundary: &BoundaryResults,
        inventory: &Inventory,
        lookup: &Lookup,
    ) -> Option<Self> {
        let is_listed = |row: &&ListedClient| !row.is_redundant && row.evidence != EvidenceLevel::Test;
        if !rows.iter().filter(is_listed).any(lacks_read_committed_by_default) {
            return None;
        }

        let writer_test = WriterTest::new(inventory);
        let mut writers: Vec<_> =
            rows.iter().filter(is_listed).filter_map(|row| writer_test.find_in(row)).collect();
        writers.retain(|writer| !boundary.paired_writers.contains(&writer.row.id()));
        if writers.is_empty() || requires_read_committed(inventory, lookup) {
            return None;
        }

        // Keep only the readers and the writers that may have a partner.
        let shown = borrowed_rows_to_show(rows.iter().filter(is_listed).map(Cow::Borrowed));
        let mut readers = uncompared_readers(&shown, boundary, inventory);
        let with_role = |role| rows.iter().filter(|row| row.role == Some(role)).collect::<Vec<_>>();
        let environments = Environments::of(&with_role(Role::Producer), &with_role(Role::Consumer));
        let may_read = |reader: &ListedClient, writer: &Writer<'_>| {
            !writer.shares_framework_with(reader, inventory)
                && environments.meet(writer.row, reader)
                && !are_for_other_stages(writer.row, reader)
        };
        readers.retain(|reader| writers.iter().any(|writer| may_read(reader, writer)));
        writers.retain(|writer| readers.iter().any(|reader| may_read(reader, writer)));
        if readers.is_empty() {
            return None;
        }

        let proved = any_by_service(writers.iter().map(|writer| writer.row), |row| {
            row.has_guarantee(Transactional) == Some(true)
        });
        let by_service = group_by_key(readers.iter().map(|row| (&row.identity.service, *row)));
        Some(Self {
            are_writers_proved: proved.values().all(|is_proved| *is_proved),
            writers: proved.into_keys().collect(),
            readers: by_service
                .iter()
                .map(|(service, rows)| ReaderAtRisk::of(service, rows, inventory))
                .collect(),
        })
    }
}

impl ReaderAtRisk {
    fn of(service: &str, rows: &[&ListedClient], inventory: &Inventory) -> Self {
        let files = &inventory.files;
        let automatic: Vec<_> = rows.iter().filter(|row| commits_automatically(row)).collect();
        let steps = automatic.iter().flat_map(|row| clients_of(row, inventory)).flat_map(|id| {
            ConcernedClients::only(files[id.file].client_part(id)).steps_after(RiskyChange::AutoCommitOff)
        });

        let connect_prefix = rows.iter().find_map(|row| connect_prefix(row, inventory));

        Self {
            service: service.into(),
            places: sorted_unique(rows.iter().map(|row| row.location())),
            commits_automatically: !automatic.is_empty(),
            steps: steps.collect(),
            connect_prefix,
        }
    }
}

fn connect_prefix(row: &ListedClient, inventory: &Inventory) -> Option<&'static str> {
    let forbids =
        |worker| row.releases.iter().any(|release| rejects_override(worker, key::ISOLATION_LEVEL, release));

    clients_of(row, inventory).find_map(|id| {
        let file = &inventory.files[id.file];
        match file.client(id).classification.kind.role()? {
            Role::Connector if file.part(id).worker().is_some_and(forbids) => {
                Some("`consumer.` on the worker")
            }
            Role::Connector => Some("`consumer.override.`"),
            Role::ConnectWorker => Some("`consumer.`"),
            _ => None,
        }
    })
}

/// Whether one client's settings file is for production, and the other's for an earlier stage with its own cluster.
fn are_for_other_stages(writer: &ListedClient, reader: &ListedClient) -> bool {
    // A package may be called `dev`.
    let stage = |row: &ListedClient| {
        if is_source_code(&row.path) { Stage::Unnamed } else { Stage::preferring_production(&row.path) }
    };
    let stages = [stage(writer), stage(reader)];
    stages.contains(&Stage::Production) && stages.contains(&Stage::BeforeProduction)
}

/// Returns the readers at risk that no rule compared with a writer, in any of their environments.
fn uncompared_readers<'a>(
    rows: &'a [Cow<'_, ListedClient>],
    boundary: &BoundaryResults,
    inventory: &Inventory,
) -> Vec<&'a ListedClient> {
    let is_compared = |row: &&ListedClient| {
        row.cell(ReadCommitted).is_some()
            && clients_of(row, inventory).any(|id| boundary.compared_readers.contains(&id))
    };
    let rows = rows.iter().map(Cow::as_ref);
    let compared: HashSet<_> = rows.clone().filter(is_compared).map(ListedClient::id).collect();

    let has_rule = |id: ClientId| has_boundary_rule(&inventory.files[id.file]);
    let readers = rows.filter(|row| lacks_read_committed_by_default(row));
    readers.filter(|row| !compared.contains(&row.id()) && clients_of(row, inventory).any(has_rule)).collect()
}

/// Whether a consumer has `read_uncommitted` although no line asks for it. A written value states an intent.
fn lacks_read_committed_by_default(row: &ListedClient) -> bool {
    let Some(cell) = row.cell(ReadCommitted).map(ListedGuarantee::as_written) else { return false };
    let has_setting = cell.answer.value.is_some();
    let is_written = cell.location.as_ref().is_some_and(|(_, span, _)| !span.is_empty());
    cell.answer.holds == Some(false) && has_setting && !is_written
}

/// Whether `enable.auto.commit` is on, or will be once code supplies a group.
fn commits_automatically(row: &ListedClient) -> bool {
    let Some(answer) = row.cell(ManualCommit).map(|cell| &cell.as_written().answer) else { return false };
    answer.holds != Some(true) && answer.setting().is_some_and(|(name, _)| name == key::ENABLE_AUTO_COMMIT)
}

/// Whether the team has said which consumers need `read-committed`.
fn requires_read_committed(inventory: &Inventory, lookup: &Lookup) -> bool {
    let asks = |requirement: &Arc<Requirement>| requirement.guarantees.contains(&ReadCommitted);
    let mut seen = HashSet::new();
    let projects = inventory.files.iter().map(|file| &file.task.applied.project);
    let mut projects = projects.filter(|project| seen.insert(Arc::as_ptr(project)));
    lookup.options().required.iter().any(asks)
        || projects.any(|project| project.all_requirements().iter().any(asks))
}

/// Returns for the service of each row whether any of its rows passes a test.
fn any_by_service<'a>(
    rows: impl Iterator<Item = &'a ListedClient>,
    test: impl Fn(&ListedClient) -> bool,
) -> BTreeMap<String, bool> {
    let mut services = BTreeMap::<String, bool>::new();
    for row in rows {
        *services.entry(row.identity.service.clone()).or_default() |= test(row);
    }
    services
}
