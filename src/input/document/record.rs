//! Compact storage for entries and comments, because ten thousand files may be in memory at once.

use std::sync::OnceLock;

use super::key_index::KeyIndex;
use crate::base::source::Span;

/// The separator between a key and its value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Separator {
    /// `=` with optional whitespace. Also used for any syntax that has only one separator.
    Equals,
    /// `:` with optional whitespace, in a syntax that allows other separators too.
    Colon,
    /// Whitespace only.
    Blank,
    /// No separator: the entry is only a key.
    None,
}

/// The original spelling and nesting of a key that was flattened or translated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Nested {
    /// The key as it is spelt in the file.
    pub written: Box<str>,
    /// The spans of the parent keys, outermost first.
    pub parents: Box<[Span]>,
}

/// A [`Span`] with 32-bit offsets, which halves its size. The file size limit is far below [`MAX_OFFSET`].
#[derive(Clone, Copy)]
pub(super) struct CompactSpan {
    start: u32,
    end: u32,
}

/// The largest offset that a document can represent. Readers ignore any text after it.
pub const MAX_OFFSET: usize = u32::MAX as usize - 1;

/// The stored form of an entry. Its key and value are the source bytes at their spans, unless it has decoded
/// text.
#[derive(Clone, Copy)]
pub(super) struct Record {
    pub(super) key: CompactSpan,
    pub(super) value: CompactSpan,
    pub(super) line: u32,
    pub(super) last_line: u32,
    pub(super) separator: Separator,
    pub(super) has_lone_surrogate: bool,
    pub(super) is_malformed: bool,
    /// Whether the entry has a [`DecodedEntry`].
    pub(super) has_decoded: bool,
}

/// The key, value and nesting of an entry, stored only if they differ from the source bytes.
#[derive(Clone, Default)]
pub(super) struct DecodedEntry {
    pub(super) key: Option<Box<str>>,
    pub(super) value: Option<Box<str>>,
    pub(super) nested: Option<Nested>,
}

/// The stored form of a comment.
#[derive(Clone, Copy)]
pub(super) struct CommentRecord {
    pub(super) at: CompactSpan,
    pub(super) line: u32,
}

impl CompactSpan {
    pub(super) fn of(span: Span) -> Self {
        Self { start: saturating_u32(span.start), end: saturating_u32(span.end) }
    }

    pub(super) const fn span(self) -> Span {
        Span::new(self.start as usize, self.end as usize)
    }
}

/// The indexes of a document, each built on first use.
#[derive(Default)]
pub(super) struct Lookups {
    /// The last entry of each key.
    pub(super) by_key: OnceLock<KeyIndex>,
    /// The last entry for each key as it is spelt in the file.
    pub(super) by_raw_key: OnceLock<KeyIndex>,
}

/// Converts an offset or line number to `u32`. No file is large enough for this to saturate.
pub(super) fn saturating_u32(number: usize) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}
