//! Opens the repository for `--tracked` and `--staged`.

use std::path::Path;

use crate::{engine::lint::Error, workspace::git::WorkTree};

/// Opens the repository around `here`. With `reads_index`, its current files are the staged ones.
pub(crate) fn open_work_tree(here: &Path, reads_index: bool) -> Result<WorkTree, Error> {
    let work_tree = WorkTree::at(here)?;
    Ok(if reads_index { work_tree.into_staged()? } else { work_tree })
}
