//! Presents the document of an embedded file as a section of the file that contains it.

use std::{ops::Range, sync::Arc};

use super::{
    change::{Change, EmbeddedText, NewEntry},
    draft::{Draft, ParsedEntry},
    gap::Gap,
    problem::SyntaxProblem,
    record::Nested,
    types::{Document, Entry, Grammar, Syntax},
};
use crate::base::source::{Source, Span};

/// Converts the document of an embedded file to one whose spans refer to the outer file.
#[must_use]
pub fn embed(source: &Source, inner: Document, text: Arc<dyn EmbeddedText>) -> Document {
    let mut draft = Draft::with_capacity(inner.entries().len());
    for entry in inner.entries() {
        let key_span = text.outside(entry.key_span);
        let value_span = text.outside(entry.value_span);
        let raw_key = (entry.raw_key() != entry.key).then(|| entry.raw_key().into());

        draft.entry(
            source,
            ParsedEntry {
                key: entry.key.into(),
                value: entry.marked_value().into(),
                key_span,
                value_span,
                separator: entry.separator,
                line: source.line_at(key_span.start),
                last_line: source.line_at(value_span.end.max(key_span.end)),
                has_lone_surrogate: entry.has_lone_surrogate,
                malformed: entry.is_malformed.then_some(value_span),
                nested: raw_key.map(|raw_key| Nested { written: raw_key, parents: Box::default() }),
            },
        );
    }

    let map_gap = |gap: Gap| Gap { span: gap.span.map(|span| text.outside(span)), ..gap };
    let gaps = inner.gaps.iter().cloned().map(map_gap).collect();
    let document = draft.finish(source.clone(), Box::new(EmbeddedGrammar { document: inner, text }));
    Document { gaps, ..document }
}

/// A view of an embedded document that translates its spans, problems and edits to and from the outer file.
#[derive(Clone, Copy)]
pub struct EmbeddedDocument<'a> {
    /// The embedded text, parsed as a standalone file.
    pub document: &'a Document,
    /// The mapping between the embedded text and the outer file.
    pub text: &'a dyn EmbeddedText,
}

impl<'a> EmbeddedDocument<'a> {
    /// Returns the embedded entry that corresponds to an entry of the outer file.
    #[must_use]
    pub fn entry(&self, outer: Entry<'_>) -> Option<Entry<'a>> {
        let inside = self.text.inside(outer.key_span);
        self.document.entry_at(inside.start).filter(|inner| inner.key_span == inside)
    }

    /// Maps a range of a decoded key or value to the outer file, like [`Entry::value_part`].
    #[must_use]
    pub fn locate(&self, span: Span, part: Range<usize>) -> Option<Span> {
        let inside = self.text.inside(span);
        let entry = self.document.entry_at(inside.start)?;
        let part_span = if entry.key_span == inside {
            entry.key_part(part)
        } else if entry.value_span == inside {
            entry.value_part(part)
        } else {
            return None;
        };
        Some(self.text.outside(part_span))
    }

    /// Returns the syntax problems of the embedded text, with spans in the outer file.
    pub fn problems(&self, is_key: &dyn Fn(&str) -> bool) -> Vec<SyntaxProblem> {
        let problems = self.document.problems(is_key).into_iter();
        problems.map(|problem| SyntaxProblem { span: self.text.outside(problem.span), ..problem }).collect()
    }

    /// Returns the edits to the outer file that fix a syntax problem.
    #[must_use]
    pub fn fixes_for(&self, problem: &SyntaxProblem) -> Vec<Change> {
        let inner = SyntaxProblem { span: self.text.inside(problem.span), ..problem.clone() };
        let changes = self.document.fixes_for(&inner).into_iter();
        changes.map(|change| self.text.outer_change(change)).collect::<Option<_>>().unwrap_or_default()
    }
}

/// A grammar that delegates to an embedded document. The outer document must have exactly the same entries.
struct EmbeddedGrammar {
    document: Document,
    text: Arc<dyn EmbeddedText>,
}

impl EmbeddedGrammar {
    fn mapped_document(&self) -> EmbeddedDocument<'_> {
        EmbeddedDocument { document: &self.document, text: &*self.text }
    }

    fn inner_entry(&self, outer: Entry<'_>) -> Entry<'_> {
        self.document.entry(outer.index)
    }

    fn map_change(&self, change: Option<Change>) -> Option<Change> {
        change.and_then(|change| self.text.outer_change(change))
    }
}

impl Grammar for EmbeddedGrammar {
    fn syntax(&self) -> Syntax {
        self.document.syntax()
    }

    fn locate(&self, _: &Source, span: Span, part: Range<usize>) -> Span {
        self.mapped_document().locate(span, part).unwrap_or(span)
    }

    fn with_value(&self, entry: Entry<'_>, value: &str) -> Option<Change> {
        self.map_change(self.inner_entry(entry).with_value(value))
    }

    fn with_key(&self, entry: Entry<'_>, key: &str) -> Option<Change> {
        self.map_change(self.inner_entry(entry).with_key(key))
    }

    fn without(&self, entry: Entry<'_>) -> Option<Change> {
        self.map_change(self.inner_entry(entry).removal_edit())
    }

    fn name(&self, key: &str) -> String {
        self.document.name_of(key)
    }

    fn with_entry(&self, _: &Document, after: Option<Entry<'_>>, new: NewEntry<'_>) -> Option<Change> {
        self.map_change(self.document.with_entry(after.map(|entry| self.inner_entry(entry)), new))
    }

    fn with_comment(&self, _: &Document, target: Option<Entry<'_>>, text: &str) -> Option<Change> {
        self.map_change(self.document.with_comment(target.map(|entry| self.inner_entry(entry)), text))
    }

    fn problems(&self, _: &Document, is_key: &dyn Fn(&str) -> bool) -> Vec<SyntaxProblem> {
        self.mapped_document().problems(is_key)
    }

    fn edits_for_problem(&self, _: &Document, problem: &SyntaxProblem) -> Vec<Change> {
        self.mapped_document().fixes_for(problem)
    }
}
