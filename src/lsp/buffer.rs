//! A document that is open in the editor.

use std::path::PathBuf;

use gen_lsp_types::{TextDocumentContentChangeEvent as Change, TextDocumentItem, Uri};

use super::{
    positions::{BYTE_ORDER_MARK, position_to_offset},
    uri,
};
use crate::{
    base::source::Source,
    base::vfs::{Disk, FileSystem},
};

pub(super) struct Buffer {
    pub(super) uri: Uri,
    /// The document key, which identifies the buffer. See `Workspace::key`.
    pub(super) key: PathBuf,
    /// The buffer's path in the lint engine's virtual file system.
    pub(super) path: PathBuf,
    pub(super) version: i32,
    pub(super) text: String,
    encoding: SavedEncoding,
}

/// The encoding of the saved file. Editors send decoded text, but rules check the bytes that a client reads.
#[derive(Clone, Copy)]
enum SavedEncoding {
    Utf8,
    Utf8WithByteOrderMark,
    Latin1,
}

impl Buffer {
    pub(super) fn new(
        key: PathBuf,
        TextDocumentItem { uri, language_id, version, text }: TextDocumentItem,
    ) -> Self {
        let path = Some(key.clone())
            .filter(|key| key.is_absolute())
            .unwrap_or_else(|| PathBuf::from("/").join(uri::file_name(&uri, language_id.as_str())));
        let mut buffer = Self { key, uri, path, version, text, encoding: SavedEncoding::Utf8 };
        buffer.detect_encoding();
        buffer
    }

    pub(super) fn is_local_file(&self) -> bool {
        self.key.is_absolute()
    }

    fn saved_bytes(&self) -> Option<Vec<u8>> {
        self.is_local_file().then(|| Disk.read(&self.path).ok())?
    }

    pub(super) fn detect_encoding(&mut self) {
        self.encoding = match self.saved_bytes().map(String::from_utf8) {
            Some(Ok(text)) if text.starts_with(BYTE_ORDER_MARK) => SavedEncoding::Utf8WithByteOrderMark,
            // Exclude UTF-16, which contains NUL bytes.
            Some(Err(error)) if !error.as_bytes().contains(&0) => SavedEncoding::Latin1,
            _ => SavedEncoding::Utf8,
        };
    }

    /// Encodes `text` as the editor would when saving this buffer.
    pub(super) fn encode(&self, text: &str) -> Vec<u8> {
        let encoded = match self.encoding {
            SavedEncoding::Utf8WithByteOrderMark if !text.starts_with(BYTE_ORDER_MARK) => {
                Some(format!("{BYTE_ORDER_MARK}{text}").into_bytes())
            }
            SavedEncoding::Latin1 => text.chars().map(|char| u8::try_from(char).ok()).collect(),
            _ => None,
        };
        encoded.unwrap_or_else(|| text.into())
    }

    /// The editor's text, indexed by line.
    pub(super) fn source(&self) -> Source {
        Source::new(
            self.path.file_name().unwrap_or_default().to_string_lossy(),
            self.text.clone().into_bytes(),
        )
    }

    pub(super) fn apply_change(&mut self, change: Change) {
        match change {
            Change::TextDocumentContentChangeWholeDocument(whole) => self.text = whole.text,
            Change::TextDocumentContentChangePartial(part) => {
                let source = self.source();
                let start = position_to_offset(&source, part.range.start);
                let end = position_to_offset(&source, part.range.end);
                self.text.replace_range(start..end.max(start), &part.text);
            }
        }
    }
}
