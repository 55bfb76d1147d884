//! Edits entries of a properties file and fixes its syntax problems.

use std::ops::Range;

use super::{
    decode,
    line_endings::{line_ending, missing_final_newline, whole_lines},
    problems::{self, fix_problem},
    write::{escape_key, escape_value, unicode_escape},
};
use crate::{
    base::source::{BYTE_ORDER_MARK, Source, Span},
    input::document::{Change, Document, Entry, Grammar, NewEntry, Separator, Syntax, SyntaxProblem},
};

/// The grammar for editing `.properties` files.
pub(super) struct Properties;

impl Grammar for Properties {
    fn syntax(&self) -> Syntax {
        Syntax::Properties
    }

    fn locate(&self, source: &Source, span: Span, part: Range<usize>) -> Span {
        decode::locate(source, span, part)
    }

    fn with_value(&self, entry: Entry<'_>, value: &str) -> Option<Change> {
        // A bare key has no separator yet.
        let bare = entry.separator == Separator::None;
        let separator = if bare { "=" } else { "" };
        Some(Change { span: entry.value_span, text: format!("{separator}{}", escape_value(value)) })
    }

    fn with_key(&self, entry: Entry<'_>, key: &str) -> Option<Change> {
        Some(Change { span: entry.key_span, text: escape_key(key) })
    }

    fn without(&self, entry: Entry<'_>) -> Option<Change> {
        Some(Change { span: whole_lines(entry), text: String::new() })
    }

    fn with_entry(&self, document: &Document, after: Option<Entry<'_>>, new: NewEntry<'_>) -> Option<Change> {
        let bytes = document.source().bytes();
        // A last line that ends in a backslash would swallow the new entry.
        missing_final_newline(document.source())?;
        let line = format!("{}{}={}", new.comment(""), escape_key(new.key), escape_value(new.value));
        let offset = after.map_or(bytes.len(), |entry| whole_lines(entry).end);
        let newline = line_ending(bytes);
        let after_line_end = offset == 0 || matches!(bytes[offset - 1], b'\n' | b'\r');
        let text = if after_line_end { format!("{line}{newline}") } else { format!("{newline}{line}") };
        Some(Change { span: Span::at(offset), text })
    }

    fn with_comment(&self, document: &Document, about: Option<Entry<'_>>, text: &str) -> Option<Change> {
        let source = document.source();
        // Nothing may precede a byte order mark, and a `#` directly after one does not start a comment.
        let has_bom = source.bytes().starts_with(BYTE_ORDER_MARK);
        match about {
            Some(entry) if has_bom && entry.line == 1 => None,
            Some(entry) => {
                let line = source.line_span(entry.line).unwrap_or_default();
                let indent = source.text(Span::new(line.start, entry.key_span.start));
                Some(Change { span: Span::at(line.start), text: format!("{indent}# {text}\n") })
            }
            None if has_bom => {
                let before = missing_final_newline(source)?;
                Some(Change { span: Span::at(source.bytes().len()), text: format!("{before}# {text}\n") })
            }
            None => Some(Change { span: Span::at(0), text: format!("# {text}\n") }),
        }
    }

    fn escaped(&self, character: char) -> Option<String> {
        Some(unicode_escape(character))
    }

    fn problems(&self, document: &Document, is_key: &dyn Fn(&str) -> bool) -> Vec<SyntaxProblem> {
        problems::problems(document, is_key)
    }

    fn edits_for_problem(&self, document: &Document, problem: &SyntaxProblem) -> Vec<Change> {
        problem.entry.map_or_default(|index| fix_problem(document.entry(index), problem))
    }
}
