//! The trait that a reader implements to assemble clients from several files.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use super::files::Files;
use crate::{
    base::source::{FileSpan, Source},
    input::{
        client::{LayeredClient, ParsedFile},
        document::Gap,
    },
};

/// Assembles the clients of one kind of unit, such as an application, a Compose project or a module.
///
/// `assemble` does not receive the files that the user requested. A client therefore gets the same findings
/// from every file whose `roots` include its unit.
pub(crate) trait Assembler: Sync {
    /// Returns the roots of the units that a file may contribute to. Called for every file of a run, so it
    /// must be cheap.
    fn roots(&self, path: &Path, files: &Files) -> Vec<PathBuf>;

    /// Returns the additional units whose clients are listed under a root. They are skipped if the root was
    /// only reached through another unit, so that one module does not load all the others in its Compose
    /// project.
    fn nested_roots(&self, _root: &Path, _files: &Files) -> Vec<PathBuf> {
        Vec::new()
    }

    /// Assembles the clients of one unit. Called once for each root, possibly in parallel.
    fn assemble(&self, root: &Path, files: &Files) -> Assembly;
}

/// The result of assembling one unit: its clients, and the files and gaps that belong to it.
#[derive(Default)]
pub(crate) struct Assembly {
    /// The unit's clients. Their `metadata.brokers` are indices among the brokers that have the same `file`.
    pub(crate) clients: Vec<LayeredClient>,
    /// Files that are not to be checked on their own. Each replaces the file as it was parsed alone, and only its
    /// parts are checked.
    pub(crate) claimed: Vec<Arc<ParsedFile>>,
    /// Files that this unit's clients read but that belong to other units.
    pub(crate) borrowed: Vec<Source>,
    /// The profiles that the unit's files define.
    pub(crate) profiles: Vec<String>,
    pub(crate) links: Vec<WorkerLink>,
    /// The gaps that do not belong to a single client, each with its file.
    pub(crate) gaps: Vec<(Source, Gap)>,
}

/// A connector and the worker that runs it, each identified by a span that overlaps one of its entries.
#[derive(Clone, Debug)]
pub(crate) struct WorkerLink {
    pub(crate) connector: FileSpan,
    pub(crate) worker: FileSpan,
}
