//! Builds a document from the entries and comments that a reader finds.

use std::{borrow::Cow, sync::Arc};

use super::{
    record::{CommentRecord, CompactSpan, DecodedEntry, Lookups, Nested, Record, Separator, saturating_u32},
    types::{Comment, Document, Grammar, Parsed},
};
use crate::base::source::{Source, Span};

/// A builder for a document.
///
/// Add entries and comments in file order, because lookups by offset and line use binary search. Keys and
/// values are copied only if they differ from the source text.
#[derive(Default)]
pub struct Draft {
    records: Vec<Record>,
    decoded: Vec<(u32, DecodedEntry)>,
    comments: Vec<CommentRecord>,
    malformed: Option<Span>,
}

/// An entry that a reader has parsed, before it is stored in a document.
pub struct ParsedEntry<'a> {
    /// The decoded key.
    pub key: Cow<'a, str>,
    /// The decoded value.
    pub value: Cow<'a, str>,
    /// The span of the key.
    pub key_span: Span,
    /// The span of the value, which is empty if there is no value.
    pub value_span: Span,
    /// The separator between the key and the value.
    pub separator: Separator,
    /// The 1-based line on which the key starts.
    pub line: usize,
    /// The 1-based line on which the value ends.
    pub last_line: usize,
    /// Whether the key or value contains an unpaired surrogate.
    pub has_lone_surrogate: bool,
    /// The span of a malformed escape, if any.
    pub malformed: Option<Span>,
    /// The key's spelling and nesting in the file, if that differs from `key`.
    pub nested: Option<Nested>,
}

impl<'a> ParsedEntry<'a> {
    /// Creates a well-formed entry without line numbers.
    pub(crate) fn new(
        key: impl Into<Cow<'a, str>>,
        key_span: Span,
        value: impl Into<Cow<'a, str>>,
        value_span: Span,
    ) -> Self {
        Self {
            key: key.into(),
            value: value.into(),
            key_span,
            value_span,
            separator: Separator::Equals,
            line: 0,
            last_line: 0,
            has_lone_surrogate: false,
            malformed: None,
            nested: None,
        }
    }

    /// Fills in the line numbers from the entry's spans in `source`.
    pub(crate) fn with_lines(self, source: &Source) -> Self {
        let end = self.value_span.end.max(self.key_span.end);
        Self { line: source.line_at(self.key_span.start), last_line: source.line_at(end), ..self }
    }
}

impl Draft {
    /// Creates a builder with room for the specified number of entries.
    #[must_use]
    pub fn with_capacity(entries: usize) -> Self {
        Self { records: Vec::with_capacity(entries), ..Self::default() }
    }

    /// Appends the next entry of the file.
    pub fn entry(&mut self, source: &Source, parsed: ParsedEntry<'_>) {
        let decoded = DecodedEntry {
            key: copy_if_different(source, parsed.key_span, parsed.key),
            value: copy_if_different(source, parsed.value_span, parsed.value),
            nested: parsed.nested,
        };
        let has_decoded = decoded.key.is_some() || decoded.value.is_some() || decoded.nested.is_some();
        if has_decoded {
            self.decoded.push((saturating_u32(self.records.len()), decoded));
        }

        self.malformed = self.malformed.or(parsed.malformed);
        self.records.push(Record {
            key: CompactSpan::of(parsed.key_span),
            value: CompactSpan::of(parsed.value_span),
            line: saturating_u32(parsed.line),
            last_line: saturating_u32(parsed.last_line),
            separator: parsed.separator,
            has_lone_surrogate: parsed.has_lone_surrogate,
            is_malformed: parsed.malformed.is_some(),
            has_decoded,
        });
    }

    /// Appends the next comment of the file.
    pub fn comment(&mut self, comment: Comment) {
        self.comments
            .push(CommentRecord { at: CompactSpan::of(comment.span), line: saturating_u32(comment.line) });
    }

    /// Builds the document from the entries and comments added so far.
    #[must_use]
    pub fn finish(self, source: Source, grammar: Box<dyn Grammar>) -> Document {
        let parsed = Parsed {
            source,
            records: self.records.into_boxed_slice(),
            decoded: self.decoded.into_boxed_slice(),
            comments: self.comments.into_boxed_slice(),
            malformed: self.malformed,
            grammar,
            lookups: Lookups::default(),
        };
        Document { parsed: Arc::new(parsed), utf16: None, gaps: Arc::default() }
    }
}

/// Returns an owned copy of `text` if it differs from the source bytes at `span`.
fn copy_if_different(source: &Source, span: Span, text: Cow<'_, str>) -> Option<Box<str>> {
    let is_verbatim = source.bytes().get(span.start..span.end) == Some(text.as_bytes());
    (!is_verbatim).then(|| text.into())
}
