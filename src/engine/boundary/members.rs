//! Lists the rows of the clients that each file of a pipeline stands for.

use std::{
    collections::{BTreeSet, HashMap},
    path::Path,
};

use super::rows::clients_of;
use crate::{
    analysis::{
        finding::{ClientId, FileId},
        rows::{ListedClient, merge_branches, rows_to_show},
    },
    engine::{
        load::{inventory::Inventory, loaded::LoadedFile, pipeline_members::ClientIndex, redundant_rows},
        parallel,
        request::pipelines::ResolvedPipeline,
        rules::{context::Context, gate::list_every_client},
    },
    input::client::EvidenceLevel,
    kafka::Role,
};

/// The files of a run's pipelines, each with the rows that it stands for.
pub(super) struct MemberFiles<'a> {
    inventory: &'a Inventory,
    by_path: HashMap<&'a Path, MemberFile<'a>>,
    rows: Vec<ListedClient>,
}

/// A file of a pipeline. It is not loaded if it could not be read.
struct MemberFile<'a> {
    loaded: Option<&'a LoadedFile>,
    /// The indices of its rows in [`MemberFiles::rows`].
    rows: BTreeSet<usize>,
}

impl<'a> MemberFiles<'a> {
    pub(super) fn new(inventory: &'a Inventory, context: &'a Context) -> Self {
        let index = ClientIndex::new(inventory);
        let pipelines = context.pipelines.resolved().iter();
        let paths: BTreeSet<&Path> =
            pipelines.flat_map(ResolvedPipeline::files).map(|(_, path)| path).collect();
        let selections: Vec<_> = paths.into_iter().map(|path| (path, index.select(path))).collect();

        let listing_files = selections.iter().flat_map(|(_, selection)| selection.listing_files());
        let rows = list_rows(listing_files.collect(), inventory, context);

        // A row is found through its clients. An unread row, which has no role, is found through its file.
        let mut by_client = HashMap::<ClientId, Vec<usize>>::new();
        let mut unread_by_file = HashMap::<FileId, Vec<usize>>::new();
        for (position, row) in rows.iter().enumerate() {
            for id in clients_of(row, inventory) {
                by_client.entry(id).or_default().push(position);
            }
            if row.role.is_none()
                && let Some(file) = inventory.id_named(&row.path)
            {
                unread_by_file.entry(file).or_default().push(position);
            }
        }

        let mut by_path = HashMap::new();
        for (path, selection) in selections {
            let read_rows = selection.clients.iter().filter_map(|id| by_client.get(id));
            let unread_rows = selection.with_gaps.iter().filter_map(|file| unread_by_file.get(file));
            let positions = read_rows.chain(unread_rows).flatten().copied().collect();
            by_path.insert(path, MemberFile { loaded: index.file(path), rows: positions });
        }
        Self { inventory, by_path, rows }
    }

    pub(super) fn file(&self, path: &Path) -> Option<&'a LoadedFile> {
        self.by_path.get(path)?.loaded
    }

    /// Returns the rows with `role` of a file that a pipeline lists under `key`, and the unread ones that may have that
    /// role. Clients in tests count only if the file has no others.
    pub(super) fn rows(&self, key: Role, path: &Path, role: Role) -> Vec<&ListedClient> {
        let positions = self.by_path.get(path).into_iter().flat_map(|member| &member.rows);
        let mut rows: Vec<_> = positions.map(|position| &self.rows[*position]).collect();
        rows.retain(|row| row.role.or(row.unread_role).is_none_or(|row_role| row_role == role));

        if key == Role::Streams {
            let files = &self.inventory.files;
            let is_streams =
                |id: ClientId| files[id.file].client(id).classification.roles().contains(&Role::Streams);
            rows.retain(|row| clients_of(row, self.inventory).any(is_streams));
        }
        if rows.iter().any(|row| row.evidence != EvidenceLevel::Test) {
            rows.retain(|row| row.evidence != EvidenceLevel::Test);
        }
        rows
    }
}

/// Lists the rows of some loaded files as a run over the whole project shows them.
fn list_rows(files: BTreeSet<FileId>, inventory: &Inventory, context: &Context) -> Vec<ListedClient> {
    let mut files: Vec<_> = files.into_iter().map(|index| &inventory.files[index]).collect();
    files.sort_by_key(|file| file.name());
    let rows = parallel::map(files, |file| merge_branches(list_every_client(file, context)));
    let mut rows = rows_to_show(redundant_rows::mark_as_in_directory(rows.concat(), inventory));
    rows.retain(|row| !row.is_outside_source && !row.is_anticipated());
    rows
}
