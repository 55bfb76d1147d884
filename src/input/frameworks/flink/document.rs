//! Converts a SQL script to an editable document with one entry per assignment.

use std::{ops::Range, sync::OnceLock};

use super::{
    lexer::tokenize,
    script::{SqlOption, SqlScript},
};
use crate::{
    base::source::{FileSpan, Source, Span},
    input::{
        client::{FileChange, Insertion},
        document::{
            Change, Comment, Document, Draft, Entry, Grammar, JoinedLines, NewEntry, ParsedEntry, Syntax,
        },
    },
};

pub(super) fn build_document(script: &SqlScript, source: &Source) -> Document {
    let mut draft = Draft::with_capacity(script.assignments.len());
    for SqlOption { key, value, key_span, value_span } in &script.assignments {
        let read = ParsedEntry::new(key, *key_span, value, *value_span).with_lines(source);
        draft.entry(source, read);
    }
    for &span in &script.comments {
        draft.comment(Comment { span, line: source.line_at(span.start) });
    }
    draft.finish(source.clone(), Box::new(SqlGrammar::default()))
}

/// The grammar of Flink SQL. It replaces string literals and adds comments, but never removes an option.
#[derive(Default)]
struct SqlGrammar {
    joined_lines: OnceLock<JoinedLines>,
}

impl SqlGrammar {
    fn joined_lines(&self, source: &Source) -> &JoinedLines {
        self.joined_lines.get_or_init(|| {
            // Replacing each byte that is not ASCII keeps the offsets in any encoding.
            let ascii = |byte: &u8| if byte.is_ascii() { char::from(*byte) } else { '_' };
            let text: String = source.bytes().iter().map(ascii).collect();
            JoinedLines::new(source, tokenize(&text).map(|token| token.span))
        })
    }
}

impl Grammar for SqlGrammar {
    fn syntax(&self) -> Syntax {
        Syntax::Properties
    }

    fn locate(&self, _: &Source, span: Span, _: Range<usize>) -> Span {
        span
    }

    fn with_value(&self, entry: Entry<'_>, value: &str) -> Option<Change> {
        Some(Change { span: entry.value_span, text: quote_literal(value) })
    }

    fn with_key(&self, entry: Entry<'_>, key: &str) -> Option<Change> {
        Some(Change { span: entry.key_span, text: quote_literal(key) })
    }

    fn with_comment(&self, document: &Document, target: Option<Entry<'_>>, text: &str) -> Option<Change> {
        let source = document.source();
        let entry = target.or_else(|| document.entries().next())?;
        self.joined_lines(source).insert_above(source, entry.line, &format!("-- {text}"))
    }

    fn first_joined_line(&self, source: &Source, line: usize) -> usize {
        self.joined_lines(source).run_start(line)
    }
}

/// Adds an option at the end of a table's `WITH` list.
pub(super) struct OptionInsertion {
    pub(super) prefix: &'static str,
    /// The location of the table's last option, or `None` if the table cannot be edited.
    pub(super) last_option: Option<FileSpan>,
}

impl Insertion for OptionInsertion {
    fn name(&self, key: &str) -> String {
        format!("{}{key}", self.prefix)
    }

    fn insert(&self, _: Option<Entry<'_>>, new: NewEntry<'_>) -> Option<FileChange> {
        let FileSpan { source, span } = self.last_option.as_ref()?;
        let before = source.bytes()[..span.start].rsplit(|byte| *byte == b'\n').next()?;
        let is_first_on_line = before.iter().all(|byte| b" \t".contains(byte));
        let space =
            if is_first_on_line { format!("\n{}", String::from_utf8_lossy(before)) } else { " ".into() };
        let text = format!(",{space}{} = {}", quote_literal(&self.name(new.key)), quote_literal(new.value));
        Some((source.clone(), Change { span: Span::at(span.end), text }))
    }
}

fn quote_literal(text: &str) -> String {
    format!("'{}'", text.replace('\'', "''"))
}
