//! The state shared by the syntax checks.

use crate::{
    base::source::Span,
    input::document::{Document, SyntaxKind, SyntaxProblem},
};

/// The state shared by the syntax checks: the file, the current entry and the problems found so far.
pub(super) struct SyntaxSearch<'a> {
    pub(super) document: &'a Document,
    pub(super) is_key: &'a dyn Fn(&str) -> bool,
    pub(super) index: usize,
    /// The exclusive end index of the stray entries produced by a broken line continuation.
    pub(super) fragments_end: usize,
    /// Whether the current line is inside an unresolved merge conflict.
    pub(super) in_conflict: bool,
    pub(super) found: Vec<SyntaxProblem>,
}

impl<'a> SyntaxSearch<'a> {
    pub(super) fn add(&mut self, kind: SyntaxKind, span: Span) {
        self.found.push(SyntaxProblem { kind, span, entry: Some(self.index) });
    }

    pub(super) fn bytes(&self, span: Span) -> &'a [u8] {
        &self.document.source().bytes()[span.start..span.end]
    }
}
