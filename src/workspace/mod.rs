//! The project around the checked files: git, build files and `ackward.toml`.

pub mod build_files;
pub mod git;
pub mod project;
#[cfg(feature = "system")]
pub(crate) mod rendering;
