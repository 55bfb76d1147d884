//! Decodes text as its byte order mark says, and otherwise as UTF-8. Windows PowerShell 5 writes UTF-16.

use std::{
    borrow::Cow,
    io::Read,
    sync::{Arc, OnceLock},
};

use encoding_rs::{Encoding, UTF_8};
use encoding_rs_io::DecodeReaderBytesBuilder;

use super::{Probe, Source, SourceInner, Text, WatchedText};

/// Returns the text of a file without its byte order mark. Invalid bytes become replacement characters.
pub(crate) fn decode(bytes: &[u8]) -> Cow<'_, str> {
    UTF_8.decode(bytes).0
}

/// Like [`decode`], for a stream that may not fit into memory.
pub(crate) fn decode_stream(stream: impl Read) -> impl Read {
    DecodeReaderBytesBuilder::new().encoding(Some(UTF_8)).bom_override(true).strip_bom(true).build(stream)
}

/// Whether a file starts with a byte order mark of UTF-16.
pub(crate) fn is_utf16(bytes: &[u8]) -> bool {
    Encoding::for_bom(bytes).is_some_and(|(encoding, _)| encoding != UTF_8)
}

pub(crate) static IS_UTF16: Probe<bool> = Probe::new("is UTF-16", |source| is_utf16(source.bytes()));

pub(crate) static STARTS_WITH_NUL_BYTE: Probe<bool> = Probe::new("starts with a NUL byte", |source| {
    matches!(source.bytes(), [0, b'\t'..=b'~', ..] | [b'\t'..=b'~', 0, ..])
});

impl Source {
    pub(crate) fn is_utf16(&self) -> bool {
        self.probe(&IS_UTF16)
    }

    /// Converts a UTF-16 file to UTF-8, and returns any other file unchanged. A converted file cannot be
    /// written back.
    pub(crate) fn decode_utf16(self) -> Self {
        if !self.is_utf16() {
            return self;
        }

        let text = Text::Utf8 { text: decode(self.bytes()).into_owned(), with_line_feeds: OnceLock::new() };
        Self(Arc::new(SourceInner {
            name: self.name().into(),
            text: WatchedText::new(text, None),
            checkpoints: OnceLock::new(),
            line_numbers: Box::default(),
            utf16_original: Some(self),
        }))
    }

    /// Whether the first character comes with a NUL byte, as ASCII does in UTF-16 without a byte order mark.
    pub(crate) fn starts_with_nul_byte(&self) -> bool {
        self.probe(&STARTS_WITH_NUL_BYTE)
    }

    /// The file as it is on disk, if [`decode_utf16`](Self::decode_utf16) converted it.
    pub(crate) fn utf16_original(&self) -> Option<&Self> {
        self.0.utf16_original.as_ref()
    }
}
