//! Finds the git repository that contains a directory, and reads its history.

#[cfg(feature = "system")]
mod history;
#[cfg(feature = "system")]
mod listing;
#[cfg(feature = "system")]
mod objects;
pub(crate) mod repository;
#[cfg(feature = "system")]
mod snapshot;
#[cfg(feature = "system")]
mod work_tree;

#[cfg(feature = "system")]
pub(crate) use history::{Git, GitError};
#[cfg(feature = "system")]
pub(crate) use history::{existed_together, last_contents, tracked_files, unstaged_files};
pub(crate) use repository::{display_path, is_repository_root, repository};
pub(crate) use repository::{display_path_in, repository_root_in};
#[cfg(feature = "system")]
pub(crate) use snapshot::Snapshot;
#[cfg(feature = "system")]
pub(crate) use work_tree::{Head, Revision, WorkTree, paths_not_checked_out};
