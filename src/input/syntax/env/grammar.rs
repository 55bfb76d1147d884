//! Edits `.env` files. Keys are variable names, so they are never renamed.

use std::ops::Range;

use crate::{
    base::source::{Source, Span},
    input::{
        document::{Change, Document, Entry, Grammar, NewEntry, Syntax},
        syntax::grammar_context::GrammarContext,
    },
};

/// The grammar of a `.env` file or systemd unit.
pub(super) struct EnvFileGrammar {
    pub(super) context: GrammarContext,
}

impl Grammar for EnvFileGrammar {
    fn syntax(&self) -> Syntax {
        Syntax::Environment
    }

    /// Returns the whole span, because offsets within escaped text are not tracked.
    fn locate(&self, _: &Source, span: Span, _: Range<usize>) -> Span {
        span
    }

    fn with_value(&self, entry: Entry<'_>, value: &str) -> Option<Change> {
        let is_literal = !entry.source().text(entry.value_span).contains('$');
        (is_literal && is_safe_unquoted(value))
            .then(|| Change { span: entry.value_span, text: value.to_owned() })
    }

    fn name(&self, key: &str) -> String {
        self.context.name(key).unwrap_or_else(|| key.to_owned())
    }

    /// Inserts a variable with the same prefix as its neighbour: `export`, `Environment=` or none.
    fn with_entry(&self, document: &Document, after: Option<Entry<'_>>, new: NewEntry<'_>) -> Option<Change> {
        let is_name = |name: &String| {
            name.bytes().all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit() || byte == b'_')
        };
        let name = self.context.name(new.key).filter(is_name)?;
        let neighbour = after.or_else(|| self.context.last(document))?;

        let source = document.source();
        let line = source.line_span(neighbour.line)?;
        let before = source.text(Span::new(line.start, neighbour.key_span.start));
        let before = before.trim_end_matches(['"', '\'']);
        let starts_line = matches!(before.trim(), "" | "export" | "Environment=");

        let next = source.line_span(neighbour.last_line + 1);
        let text = format!("{}{before}{name}={}", new.comment(""), new.value);
        let (end, text) = next.map_or_else(
            || (source.bytes().len(), format!("\n{text}")),
            |next| (next.start, format!("{text}\n")),
        );
        (starts_line && is_safe_unquoted(new.value)).then(|| Change { span: Span::at(end), text })
    }

    fn without(&self, entry: Entry<'_>) -> Option<Change> {
        let source = entry.source();
        let line = source.line_span(entry.line)?;
        let end = source.line_span(entry.last_line + 1).map_or(source.bytes().len(), |next| next.start);
        Some(Change { span: Span::new(line.start, end), text: String::new() })
    }

    fn with_comment(&self, document: &Document, target: Option<Entry<'_>>, text: &str) -> Option<Change> {
        let start = target.map_or(Some(0), |entry| Some(document.source().line_span(entry.line)?.start))?;
        Some(Change { span: Span::at(start), text: format!("# {text}\n") })
    }
}

/// Whether a value needs no quotes.
fn is_safe_unquoted(value: &str) -> bool {
    let is_plain =
        |byte: u8| byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'-' | b'_' | b'/' | b',' | b':');
    value.bytes().all(is_plain)
}
