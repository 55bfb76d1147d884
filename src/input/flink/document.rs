//! A SQL script as a document with one entry per assignment, and how fixes edit it.

use std::ops::Range;

use super::script::{Assignment, Script};
use crate::{
    document::{Change, Comment, Document, Draft, Entry, Grammar, Read, Syntax},
    source::{Source, Span},
};

pub(super) fn document_of(script: &Script, source: &Source) -> Document {
    let mut draft = Draft::of_about(script.assignments.len());
    for Assignment { key, value, key_span, value_span } in &script.assignments {
        let read = Read::new(key, *key_span, value, *value_span).with_lines(source);
        draft.entry(source, read);
    }
    for &span in &script.comments {
        draft.comment(Comment { span, line: source.line_at(span.start) });
    }
    draft.finish(source.clone(), Box::new(SqlGrammar))
}

/// Replaces string literals and adds comments. It never adds or removes an option.
struct SqlGrammar;

impl Grammar for SqlGrammar {
    fn syntax(&self) -> Syntax {
        Syntax::Properties
    }

    fn locate(&self, _: &Source, span: Span, _: Range<usize>) -> Span {
        span
    }

    fn with_value(&self, entry: Entry<'_>, value: &str) -> Option<Change> {
        Some(Change { span: entry.value_span, text: quoted(value) })
    }

    fn with_key(&self, entry: Entry<'_>, key: &str) -> Option<Change> {
        Some(Change { span: entry.key_span, text: quoted(key) })
    }

    fn with_comment(&self, document: &Document, about: Option<Entry<'_>>, text: &str) -> Option<Change> {
        let (source, entry) = (document.source(), about.or_else(|| document.entries().next())?);
        let start = source.line_span(entry.line)?.start;
        let before = source.text(Span::new(start, entry.key_span.start));
        let indent = &before[..before.len() - before.trim_start().len()];
        // After a quote, the line may start inside a string, and the comment would be about another option.
        (!before.contains('\'') && !text.contains(['\r', '\n']))
            .then(|| Change { span: Span::at(start), text: format!("{indent}-- {text}\n") })
    }
}

fn quoted(text: &str) -> String {
    format!("'{}'", text.replace('\'', "''"))
}
