//! The editor's workspace: its open buffers, layered over the files on disk.

use std::{
    collections::BTreeMap,
    path::{Path, PathBuf},
    sync::Arc,
};

use gen_lsp_types::{Location, Range, Uri};

use super::{
    buffer::Buffer,
    positions::{self, BYTE_ORDER_MARK},
    uri,
};
use crate::{
    base::source::{Source, Span, normalize_path},
    base::vfs::{Disk, Memory},
    input::assembly::{EditorTexts, KeptModules},
    workspace::project::spelling::PathSpeller,
};

#[derive(Default)]
pub(super) struct Workspace {
    pub(super) roots: Vec<PathBuf>,
    /// The open buffers, indexed by [`Buffer::key`].
    pub(super) buffers: BTreeMap<PathBuf, Buffer>,
    /// The path of the baseline file, relative to each workspace root.
    pub(super) baseline: Option<PathBuf>,
    pub(super) kept_modules: Arc<KeptModules>,
}

impl Workspace {
    /// Returns the key that identifies a document however its URI is spelt. Only local files have an absolute key.
    pub(super) fn key(&self, uri: &Uri) -> PathBuf {
        // An open document keeps its key, even if its file has been renamed or deleted since.
        if let Some(buffer) = self.buffers.values().find(|buffer| buffer.uri == *uri) {
            return buffer.key.clone();
        }
        let Some(path) = uri::to_path(uri) else { return format!("uri:{uri}").into() };
        if self.roots.iter().any(|root| path.starts_with(root)) {
            return path;
        }
        let inside = |root: &PathBuf| {
            Some(PathSpeller::new(root).respell(&path, root)).filter(|key| key.starts_with(root))
        };
        self.roots.iter().find_map(inside).unwrap_or(path)
    }

    /// Returns the open document with this key, if any.
    pub(super) fn document(&self, key: &Path) -> Option<OpenDocument<'_>> {
        let buffer = self.buffers.get(key)?;
        let roots = self.roots.iter().map(PathBuf::as_path);
        let innermost = roots.filter(|root| key.starts_with(root) && key != *root).max();
        Some(OpenDocument { workspace: self, buffer, root: innermost.or(buffer.path.parent())? })
    }

    /// Returns a document's URI and version. An open document keeps the URI sent by the editor; a closed one
    /// has no version.
    pub(super) fn uri_and_version(&self, key: &Path) -> (Uri, Option<i32>) {
        let open = self.buffers.get(key).map(|buffer| (buffer.uri.clone(), Some(buffer.version)));
        open.unwrap_or_else(|| (uri::from_path(key), None))
    }
}

/// An open editor buffer, together with the workspace needed to check it.
#[derive(Clone, Copy)]
pub(super) struct OpenDocument<'a> {
    pub(super) workspace: &'a Workspace,
    pub(super) buffer: &'a Buffer,
    /// The directory in which `ackward check` would run. The engine names files relative to it.
    pub(super) root: &'a Path,
}

impl OpenDocument<'_> {
    /// Returns the file system for checking the document, with `text` as its contents. Other files are
    /// visible only if the document is a local file.
    pub(super) fn file_system(self, text: &str) -> Memory {
        let mut files = Memory::default();
        if self.buffer.is_local_file() {
            files = Memory::over(Arc::new(Disk));
            for buffer in self.workspace.buffers.values().filter(|buffer| buffer.is_local_file()) {
                files.insert(&buffer.path, buffer.encode(&buffer.text));
            }
        }
        files.insert(&self.buffer.path, self.buffer.encode(text));
        files
    }

    /// Returns the texts that a check of the document may reuse. One that is not a local file sees no other files.
    pub(super) fn kept_texts(self) -> Arc<EditorTexts> {
        let Workspace { buffers, kept_modules, .. } = self.workspace;
        let kept = if self.buffer.is_local_file() { Arc::clone(kept_modules) } else { Arc::default() };
        Arc::new(EditorTexts::new(kept, buffers.values().map(|buffer| buffer.path.clone()).collect()))
    }

    pub(super) fn baseline(self) -> Option<PathBuf> {
        if !self.buffer.is_local_file() {
            return None;
        }
        let path = self.workspace.baseline.as_ref()?;
        Some(normalize_path(self.root.join(path)))
    }

    /// Converts a file name reported by the engine to a document key.
    pub(super) fn document_key(self, name: &str) -> PathBuf {
        if self.buffer.is_local_file() {
            normalize_path(self.root.join(name))
        } else {
            self.buffer.key.clone()
        }
    }

    pub(super) fn is_same_file(self, source: &Source) -> bool {
        self.document_key(source.name()) == self.buffer.key
    }

    pub(super) fn range(self, source: &Source, span: Span) -> Range {
        let buffer = self.workspace.buffers.get(&self.document_key(source.name()));
        positions::span_to_range(
            source,
            span,
            buffer.is_some_and(|buffer| buffer.text.starts_with(BYTE_ORDER_MARK)),
        )
    }

    pub(super) fn location(self, source: &Source, span: Span) -> Location {
        Location {
            uri: self.workspace.uri_and_version(&self.document_key(source.name())).0,
            range: self.range(source, span),
        }
    }
}
