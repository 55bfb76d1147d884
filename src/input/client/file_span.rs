//! A source location that identifies its file.

use crate::{
    base::source::{Source, Span},
    input::document::Entry,
};

/// A span together with the file that it refers to.
#[derive(Clone, Debug)]
pub(crate) struct FileSpan {
    pub(crate) source: Source,
    pub(crate) span: Span,
}

impl From<Entry<'_>> for FileSpan {
    fn from(entry: Entry<'_>) -> Self {
        Self { source: entry.source().clone(), span: entry.span() }
    }
}

impl FileSpan {
    pub(crate) fn line(&self) -> usize {
        self.source.line_at(self.span.start)
    }
}
