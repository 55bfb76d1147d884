//! The repository around a folder: where it begins, and what its history holds.

#[cfg(feature = "system")]
mod history;
mod repository;
#[cfg(feature = "system")]
mod tracked;

#[cfg(feature = "system")]
pub(crate) use history::tracked_files;
#[cfg(feature = "system")]
pub use history::{Blob, Git, GitError};
pub use repository::{is_top, repository, shown};
pub(crate) use repository::{repository_in, shown_in};
#[cfg(feature = "system")]
pub(crate) use tracked::TrackedFiles;
