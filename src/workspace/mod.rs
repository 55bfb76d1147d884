//! The project around the checked files: git, build files and `ackward.toml`.

pub mod build_files;
pub(crate) mod git;
pub mod project;
pub(crate) mod rendering;
