//! A span that identifies its file.

use std::{
    borrow::Cow,
    hash::{Hash, Hasher},
};

use super::{Source, span::Span};

/// A span together with the file that it refers to. Two are equal if their spans and their files' names are.
#[derive(Clone, Debug)]
pub struct FileSpan {
    /// The file.
    pub source: Source,
    /// The byte range in that file.
    pub span: Span,
}

impl Source {
    /// Returns the place of `span` in this file.
    #[must_use]
    pub fn at(&self, span: Span) -> FileSpan {
        FileSpan { source: self.clone(), span }
    }
}

impl FileSpan {
    /// Returns the 1-based line on which the span starts.
    #[must_use]
    pub fn line(&self) -> usize {
        self.source.line_at(self.span.start)
    }

    pub(crate) fn text(&self) -> Cow<'_, str> {
        self.source.text(self.span)
    }

    pub(crate) fn is_in(&self, source: &Source) -> bool {
        self.source.name() == source.name()
    }
}

impl PartialEq for FileSpan {
    fn eq(&self, other: &Self) -> bool {
        self.span == other.span && self.is_in(&other.source)
    }
}

impl Eq for FileSpan {}

/// Few files share a span, so hashing the name too would only take time.
impl Hash for FileSpan {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.span.hash(state);
    }
}
