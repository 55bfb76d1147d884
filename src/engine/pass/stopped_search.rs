//! Reports that the search for the files around a client reached its limit.

use std::io;

use crate::{
    analysis::report::NotChecked,
    engine::{
        error::Error, load::inventory::Inventory, request::lookup::Lookup, rules::gate::has_requirements,
    },
    input::{
        document::{Gap, GapKind},
        layout::MAX_DIRECTORIES_ELSEWHERE,
    },
};

/// Returns a gap if the search stopped early. Fails instead if the run must prove something, because a file that was
/// not found may override a client's settings.
pub(super) fn report(inventory: &Inventory, lookup: &Lookup) -> Result<Option<NotChecked>, Error> {
    let Some(file) = inventory.files.iter().find(|file| file.has_clients()) else { return Ok(None) };
    if !inventory.cache.has_stopped_search() {
        return Ok(None);
    }

    let reason = format!(
        "the search for files that may override it stopped after {MAX_DIRECTORIES_ELSEWHERE} directories; check the \
         project's whole directory, or make that a git repository"
    );
    if lookup.fails_on_unchecked(&file.task.applied.project) || has_requirements(inventory, lookup) {
        return Err(Error::Read { path: file.name().into(), error: io::Error::other(reason) });
    }
    Ok(Some(NotChecked::new(file.name(), Gap::new(GapKind::SEARCH, "stopped searches", reason))))
}
