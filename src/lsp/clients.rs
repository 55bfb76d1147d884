//! The Kafka clients that an open document contributes to, as `ackward effective` finds them.

use std::{io, path::Path, sync::Arc};

use super::workspace::OpenDocument;
use crate::{
    base::{
        source::slash_path,
        vfs::{DirEntry, FileKind, FileSystem, Memory},
    },
    engine::{
        check::single_file::SingleFile,
        notices::NoNotices,
        request::{
            applied::{FileSettings, ReleaseSelection},
            task::Task,
        },
    },
    input::{client::ParsedFile, reader::is_source_code},
    model::resolve::ClientConfig,
    workspace::build_files::is_build_file,
};

pub(super) struct DocumentClients {
    /// The project settings that apply to the document.
    pub(super) project_settings: Arc<FileSettings>,
    files: Vec<(Arc<Task>, Arc<ParsedFile>)>,
}

impl DocumentClients {
    /// Loads the document's clients. Returns `None` if the document is excluded or on an error, which is
    /// reported separately as a diagnostic.
    pub(super) fn load(document: OpenDocument<'_>) -> Option<Self> {
        Self::load_from(Arc::new(document.file_system(&document.buffer.text)), document)
    }

    /// Loads clients from configuration files only, with `text` as the document's contents. Source code is
    /// skipped because it is slowest to analyse and can rule out a client that the user is about to
    /// configure.
    pub(super) fn load_without_code(document: OpenDocument<'_>, text: &str) -> Option<Self> {
        Self::load_from(Arc::new(WithoutCode(document.file_system(text))), document)
    }

    fn load_from(files: Arc<dyn FileSystem>, document: OpenDocument<'_>) -> Option<Self> {
        let file = SingleFile::new(files, document.root, &document.buffer.path, &mut NoNotices).ok()?;
        Some(Self { project_settings: file.settings()?, files: file.clients()? })
    }

    /// Returns the configuration of each client or framework, with its releases.
    pub(super) fn configs(&self) -> impl Iterator<Item = (ClientConfig<'_>, ReleaseSelection)> {
        self.files.iter().flat_map(|(task, document)| {
            ClientConfig::all(document, &task.classify(document), task.applied.complete).into_iter().map(
                |config| {
                    let releases = task.applied.releases_for(config.client);
                    (config, releases)
                },
            )
        })
    }
}

/// A file system that omits source files from directory listings.
#[derive(Debug)]
struct WithoutCode(Memory);

impl FileSystem for WithoutCode {
    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.0.read(path)
    }

    fn list(&self, directory: &Path) -> io::Result<Vec<DirEntry>> {
        let mut entries = self.0.list(directory)?;
        entries.retain(|entry| !is_source_code(entry.name()) || is_build_file(&slash_path(&entry.path)));
        Ok(entries)
    }

    fn kind(&self, path: &Path) -> Option<FileKind> {
        self.0.kind(path)
    }
}
