//! Handles files with `[section]` headers. `java.util.Properties` merges the sections, but an INI reader
//! keeps them separate.

use std::ops::Range;

use super::grammar::Properties;
use crate::{
    base::source::{BYTE_ORDER_MARK, Source, Span},
    input::document::{Change, Document, Entry, Grammar, Syntax, SyntaxProblem},
};

/// Returns the section name if `line` is a section header. INI readers accept nested brackets, and any text
/// after them.
pub(crate) fn section_name(source: &Source, line: Span) -> Option<&str> {
    let line = source.borrowed_text(line)?.trim_start_matches('\u{feff}').strip_prefix('[')?;
    let (name, rest) = line.split_once(']')?;
    // Spring writes map keys in brackets too: `[a.b]=c`.
    (!rest.trim_start().starts_with(['=', ':', '.'])).then_some(name.trim_start_matches('['))
}

/// Whether one of the entries of a flat file is a section header.
pub(crate) fn has_sections<'a>(mut entries: impl Iterator<Item = Entry<'a>>) -> bool {
    entries.any(|entry| section_name(entry.source(), entry.span()).is_some())
}

/// Whether any line starts with a bracket, even one that Java would join to the line before it.
pub(super) fn may_have_sections(bytes: &[u8]) -> bool {
    let bytes = bytes.strip_prefix(BYTE_ORDER_MARK).unwrap_or(bytes);
    memchr::memchr_iter(b'[', bytes).any(|at| {
        bytes[..at]
            .iter()
            .rfind(|byte| !matches!(byte, b' ' | b'\t'))
            .is_none_or(|byte| matches!(byte, b'\n' | b'\r'))
    })
}

/// The grammar of a file with INI sections. It only supports inserting comments, because the effect of other
/// edits depends on which parser reads the file.
pub(super) struct IniGrammar;

impl Grammar for IniGrammar {
    fn syntax(&self) -> Syntax {
        Syntax::Properties
    }

    fn locate(&self, source: &Source, span: Span, part: Range<usize>) -> Span {
        Properties.locate(source, span, part)
    }

    fn with_comment(&self, document: &Document, about: Option<Entry<'_>>, text: &str) -> Option<Change> {
        Properties.with_comment(document, about, text)
    }

    fn problems(&self, document: &Document, is_key: &dyn Fn(&str) -> bool) -> Vec<SyntaxProblem> {
        Properties.problems(document, is_key)
    }
}
