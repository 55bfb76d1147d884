//! Files with `[section]` headers. `java.util.Properties` merges the sections, but an INI reader keeps them apart.

use std::ops::Range;

use super::grammar::Properties;
use crate::{
    document::{Change, Document, Entry, Grammar, Syntax, SyntaxProblem},
    source::{Source, Span},
};

/// The name in a line that is a section header.
pub(crate) fn section_name(source: &Source, line: Span) -> Option<&str> {
    source.bytes().get(line.start).filter(|first| **first == b'[')?;
    let (name, rest) = source.borrowed(line)?[1..].split_once(']')?;
    // Spring writes map keys in brackets too: `[a.b]=c`.
    matches!(rest.trim_start().chars().next(), None | Some('#' | ';')).then_some(name)
}

/// Whether a flat file has a section header.
pub(crate) fn has_sections(document: &Document) -> bool {
    document.entries().any(|entry| section_name(document.source(), entry.span()).is_some())
}

/// The grammar of a file with sections. It only adds comments: the effect of any other edit depends on the reader.
pub(super) struct Sectioned;

impl Grammar for Sectioned {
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
