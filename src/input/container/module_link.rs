//! The link from a container to a module of the repository.

use std::path::PathBuf;

/// The Maven or Gradle module that a container is built from.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) struct ModuleLink {
    pub(crate) path: PathBuf,
    /// Whether the container runs the module's application, and only its variables add to the module's files.
    pub(crate) is_certain: bool,
}
