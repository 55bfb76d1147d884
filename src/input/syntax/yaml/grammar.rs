//! Edits entries of a YAML file, matching the quoting and indentation of neighbouring entries. Flow maps,
//! folded scalars and anchored nodes are left unchanged.

use std::{ops::Range, sync::Arc};

use super::{
    neighbour::{Neighbour, exclusive_lines},
    scalar::{enclosing_quote, escape_string, is_plain, parses_as_string},
};
use crate::{
    base::source::{Source, Span},
    input::{
        document::{
            Change, Document, EmbeddedText, Entry, Grammar, NewEntry, Syntax, SyntaxProblem, starts_like_json,
        },
        syntax::{grammar_context::GrammarContext, tree::Embedded},
    },
};

/// The grammar for editing one YAML document. Edits inside an embedded properties file are delegated to that
/// file's grammar.
pub(crate) struct Yaml {
    pub(crate) about: GrammarContext,
    /// The embedded properties files, in source order.
    pub(crate) embedded: Arc<[Arc<Embedded>]>,
    /// Pairs of an anchored node's span and the span of an alias that refers to it.
    pub(crate) alias_uses: Arc<[(Span, Span)]>,
}

impl Yaml {
    /// Returns the embedded properties file that contains `span`.
    fn embedded_at(&self, span: Span) -> Option<&Embedded> {
        let index = self.embedded.partition_point(|text| text.span().start <= span.start).checked_sub(1)?;
        Some(&*self.embedded[index]).filter(|text| span.end <= text.span().end)
    }
}

impl Grammar for Yaml {
    fn syntax(&self) -> Syntax {
        if self.about.text.is_some() { Syntax::Properties } else { Syntax::Yaml }
    }

    fn locate(&self, source: &Source, span: Span, part: Range<usize>) -> Span {
        let text = self.embedded_at(span).and_then(|text| text.mapped_document().locate(span, part));
        // For a folded or escaped scalar, report the whole span.
        text.unwrap_or_else(|| Span::new(span.start, span.end.min(source.bytes().len())))
    }

    fn with_value(&self, entry: Entry<'_>, value: &str) -> Option<Change> {
        if let Some(text) = self.embedded_at(entry.key_span) {
            return text.edit_entry(entry, |inner| inner.with_value(value));
        }
        let source = entry.source();
        // The quotes in `"NAME=value"` enclose both the name and the value.
        let is_assigned = source.bytes().get(entry.key_span.end..entry.value_span.start) == Some(b"=");
        let text = match enclosing_quote(source, if is_assigned { entry.span() } else { entry.value_span }) {
            Some('"') => escape_string(value),
            Some(_) => value.replace('\'', "''"),
            None if entry.line != entry.last_line || value.contains('\n') => return None,
            None if is_assigned => is_plain(value).then(|| value.to_owned())?,
            // Quote the value unless it keeps its YAML type: a number stays bare only if it replaces a
            // non-string.
            None if is_plain(value)
                && parses_as_string(value) == parses_as_string(&source.text(entry.value_span)) =>
            {
                value.to_owned()
            }
            None => format!("\"{}\"", escape_string(value)),
        };
        Some(Change { span: entry.value_span, text })
    }

    fn with_key(&self, entry: Entry<'_>, key: &str) -> Option<Change> {
        if let Some(text) = self.embedded_at(entry.key_span) {
            return text.edit_entry(entry, |inner| inner.with_key(key));
        }
        let is_as_written = entry.source().text(entry.key_span) == entry.key;
        (is_as_written && is_plain(key)).then(|| Change { span: entry.key_span, text: key.to_owned() })
    }

    fn without(&self, entry: Entry<'_>) -> Option<Change> {
        if let Some(text) = self.embedded_at(entry.key_span) {
            return text.edit_entry(entry, |inner| inner.removal_edit());
        }
        let (line, indent) = exclusive_lines(entry)?;
        // Removing a map's only entry would turn the map into null.
        let source = entry.source();
        let is_sibling = |other: usize| {
            let text = source.line_span(other).map(|span| source.text(span));
            text.is_some_and(|text| {
                text.strip_prefix(&*indent).is_some_and(|rest| !rest.starts_with([' ', '#', '-']))
            })
        };
        (is_sibling(entry.line - 1) || is_sibling(entry.last_line + 1))
            .then(|| Change { span: line, text: String::new() })
    }

    fn name(&self, key: &str) -> String {
        self.about.name(key).unwrap_or_else(|| key.to_owned())
    }

    fn with_entry(&self, document: &Document, after: Option<Entry<'_>>, new: NewEntry<'_>) -> Option<Change> {
        if let Some(text) = &self.about.text {
            let after = after.and_then(|entry| text.mapped_document().entry(entry));
            return text.document().with_entry(after, new).and_then(|change| text.change(change));
        }
        Neighbour::of(after.or_else(|| self.about.last(document))?)?
            .insert_after(&self.about.name(new.key)?, new)
    }

    fn with_comment(&self, document: &Document, about: Option<Entry<'_>>, text: &str) -> Option<Change> {
        let source = document.source();
        let Some(entry) = about else {
            return Some(Change { span: Span::at(0), text: format!("# {text}\n") });
        };
        let number = self.first_joined_line(source, entry.line);
        let line = source.line_span(number)?;
        let indent: String = source.text(line).chars().take_while(|c| *c == ' ').collect();
        // The line may start inside the scalar of an earlier entry.
        let ends_above =
            |above: Entry<'_>| source.bytes()[..above.value_span.end].trim_ascii_end().len() <= line.start;
        let is_free = document.entry_on(number.saturating_sub(1)).is_none_or(ends_above);
        is_free.then(|| Change { span: Span::at(line.start), text: format!("{indent}# {text}\n") })
    }

    /// Returns the line on which the logical line containing `line` starts. A quoted or folded embedded file,
    /// or embedded JSON, counts as part of the line with its opening quote, `>` or `|`.
    fn first_joined_line(&self, source: &Source, line: usize) -> usize {
        let Some(span) = source.line_span(line) else { return line };
        let before = &self.embedded[..self.embedded.partition_point(|text| text.span().start <= span.end)];
        let is_joined = |text: &Embedded| !text.has_own_lines() || starts_like_json(text.text().as_bytes());
        let text = before.last().filter(|text| is_joined(text) && span.start < text.span().end);
        text.map_or(line, |text| {
            source.line_at(source.bytes()[..text.span().start].trim_ascii_end().len().saturating_sub(1))
        })
    }

    fn problems(&self, document: &Document, is_key: &dyn Fn(&str) -> bool) -> Vec<SyntaxProblem> {
        let mut problems = self.about.problems.clone();
        if let Some(text) = &self.about.text {
            // This document has exactly the entries of the embedded file.
            debug_assert_eq!(document.entries().len(), text.document().entries().len());
            problems.extend(text.problems(is_key));
        }
        problems
    }

    fn edits_for_problem(&self, _: &Document, problem: &SyntaxProblem) -> Vec<Change> {
        self.about.text.as_ref().map_or_default(|text| text.mapped_document().fixes_for(problem))
    }

    fn inset(&self) -> Option<Arc<dyn EmbeddedText>> {
        self.about.text.clone().map(|text| -> Arc<dyn EmbeddedText> { text })
    }

    fn uses(&self, span: Span) -> Vec<Span> {
        let contains_span = |whole: &Span| whole.start <= span.start && span.end <= whole.end;
        self.alias_uses.iter().filter(|(whole, _)| contains_span(whole)).map(|(_, alias)| *alias).collect()
    }

    /// Returns the index of the entry on the comment's line, falling back to the entry below the comment.
    fn entry_of(&self, document: &Document, comment: usize) -> Option<usize> {
        let location = document.comment(comment);
        let same_line = document
            .entry_on(location.line)
            .filter(|entry| entry.line == location.line && self.embedded_at(location.span).is_none());
        same_line.map(|entry| entry.index).or_else(|| document.entry_below(comment))
    }
}
