//! What a reader finds, in the order of the file → a document.

use std::{borrow::Cow, sync::OnceLock};

use super::{
    record::{Apart, Lookups, Nested, Record, Remark, Separator, Stretch, narrow},
    seam::{Comment, Document, Grammar},
};
use crate::base::source::{Source, Span};

/// A document that is being read.
#[derive(Default)]
pub struct Draft {
    records: Vec<Record>,
    apart: Vec<(u32, Apart)>,
    remarks: Vec<Remark>,
    malformed: Option<Span>,
}

/// An entry as a reader finds it.
pub struct Read<'a> {
    /// The key, decoded.
    pub key: Cow<'a, str>,
    /// The value, decoded.
    pub value: Cow<'a, str>,
    /// Where the key stands.
    pub key_span: Span,
    /// Where the value stands; empty where there is none.
    pub value_span: Span,
    /// What stands between them.
    pub separator: Separator,
    /// The line on which the key begins, from 1.
    pub line: usize,
    /// The line on which the value ends, from 1.
    pub last_line: usize,
    /// Whether key or value holds half of a surrogate pair.
    pub has_lone_surrogate: bool,
    /// Where an escape is malformed.
    pub malformed: Option<Span>,
    /// What the file says in place of the key, if that is not the key itself.
    pub nested: Option<Nested>,
}

impl<'a> Read<'a> {
    /// A well-formed entry whose lines are not known yet.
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

    /// The same entry with the lines that its spans have in a file.
    pub(crate) fn with_lines(self, source: &Source) -> Self {
        let end = self.value_span.end.max(self.key_span.end);
        Self { line: source.line_at(self.key_span.start), last_line: source.line_at(end), ..self }
    }
}

impl Draft {
    /// A document of about so many entries.
    #[must_use]
    pub fn of_about(entries: usize) -> Self {
        Self { records: Vec::with_capacity(entries), ..Self::default() }
    }

    /// The next entry of the file.
    pub fn entry(&mut self, source: &Source, read: Read<'_>) {
        let apart = Apart {
            key: apart(source, read.key_span, read.key),
            value: apart(source, read.value_span, read.value),
            nested: read.nested,
        };
        let is_apart = apart.key.is_some() || apart.value.is_some() || apart.nested.is_some();
        if is_apart {
            self.apart.push((narrow(self.records.len()), apart));
        }
        self.malformed = self.malformed.or(read.malformed);
        self.records.push(Record {
            key: Stretch::of(read.key_span),
            value: Stretch::of(read.value_span),
            line: narrow(read.line),
            last_line: narrow(read.last_line),
            separator: read.separator,
            has_lone_surrogate: read.has_lone_surrogate,
            is_malformed: read.malformed.is_some(),
            is_apart,
        });
    }

    /// The next comment of the file.
    pub fn comment(&mut self, comment: Comment) {
        self.remarks.push(Remark { at: Stretch::of(comment.span), line: narrow(comment.line) });
    }

    /// All of it was read.
    #[must_use]
    pub fn finish(self, source: Source, grammar: Box<dyn Grammar>) -> Document {
        Document {
            source,
            records: self.records.into_boxed_slice(),
            apart: self.apart.into_boxed_slice(),
            remarks: self.remarks.into_boxed_slice(),
            malformed: self.malformed,
            meant: None,
            parts: Box::default(),
            place: None,
            gaps: Vec::new(),
            grammar: grammar.into(),
            source_map: None,
            backing: None,
            worker: None,
            shared: OnceLock::new(),
            lookups: Lookups::default(),
        }
    }
}

/// A text that is not the bytes at its place.
fn apart(source: &Source, span: Span, text: Cow<'_, str>) -> Option<Box<str>> {
    let is_there = source.bytes().get(span.start..span.end) == Some(text.as_bytes());
    (!is_there).then(|| text.into())
}
