//! Marks the rows of settings that are not a client of their own.
//!
//! A row is marked only if other rows of the same list describe the real clients. A requirement still checks its
//! settings unless it checks the real client, so that leaving a row out cannot make a check pass.

use std::collections::HashMap;

use super::{inventory::Inventory, loaded::LoadedFile};
use crate::{
    analysis::{
        finding::{ClientId, FileId},
        rows::ListedClient,
    },
    input::client::EvidenceLevel,
};

/// Marks a row as redundant if other rows describe its real clients. The rows of a file that the user named are not
/// marked, unless a listed client is known to load that file.
pub(crate) fn mark(rows: Vec<ListedClient>, inventory: &Inventory) -> Vec<ListedClient> {
    mark_unless_named(rows, inventory, |file| file.task.input.named)
}

/// Like [`mark`], as if no file had been named.
pub(crate) fn mark_as_in_directory(rows: Vec<ListedClient>, inventory: &Inventory) -> Vec<ListedClient> {
    mark_unless_named(rows, inventory, |_| false)
}

fn mark_unless_named(
    rows: Vec<ListedClient>,
    inventory: &Inventory,
    is_named: fn(&LoadedFile) -> bool,
) -> Vec<ListedClient> {
    let by_path: HashMap<&str, usize> =
        inventory.files.iter().map(|file| file.parsed.source().name()).zip(0..).collect();
    let id_of =
        |row: &ListedClient| Some(ClientId { file: FileId(*by_path.get(&*row.path)?), part: row.part });
    let real = rows.iter().filter(|row| row.role.is_some() && row.evidence != EvidenceLevel::Test);
    let real: Vec<_> = real.filter_map(|row| Some((id_of(row)?, row))).collect();

    let workers: HashMap<ClientId, ClientId> = inventory.links.iter().copied().collect();
    let mut connectors = HashMap::<ClientId, Vec<&ListedClient>>::new();
    for (worker, row) in real.iter().filter_map(|(id, row)| Some((*workers.get(id)?, *row))) {
        connectors.entry(worker).or_default().push(row);
    }

    #[cfg(feature = "tree-sitter")]
    let in_code = super::settings_files::ClientsInCode::new(&real, inventory);
    let is_redundant = |row: &ListedClient| {
        let Some(id) = id_of(row) else { return false };
        if inventory.files[id.file].real_client(id.part).is_some() {
            return true;
        }
        let is_named = is_named(&inventory.files[id.file]);
        #[cfg(feature = "tree-sitter")]
        if (!is_named || in_code.load(row)) && in_code.account_for(id, row) {
            return true;
        }
        !is_named && connectors.get(&id).into_iter().flatten().any(|connector| repeats(row, connector))
    };

    let replacement = |row: &ListedClient| {
        row.application.as_ref()?;
        let stand_in = id_of(row)?;
        let factory = inventory.files[stand_in.file].real_client(stand_in.part)?;
        real.iter().find(|(id, _)| *id == factory).map(|(_, row)| Box::new((*row).clone()))
    };

    let marks: Vec<_> = rows.iter().map(|row| (is_redundant(row), replacement(row))).collect();
    let marked = rows.into_iter().zip(marks);
    marked
        .map(|(row, (is_redundant, replacement))| ListedClient { is_redundant, replacement, ..row })
        .collect()
}

/// Whether a worker's row describes the same task client as a connector's row, with the same guarantees.
fn repeats(worker: &ListedClient, connector: &ListedClient) -> bool {
    (worker.role, &worker.inner) == (connector.role, &connector.inner)
        && worker.has_same_guarantees(connector)
}
