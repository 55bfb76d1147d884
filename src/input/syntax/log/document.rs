//! Builds the document of a condensed log.
//!
//! Its source holds the logged settings at their original lines and columns, and nothing else, so no other text
//! of the log can reach a report.

use std::ops::Range;

use super::{
    clients,
    digest::{DUMP_BYTES, DUMPS, Digest, Exceeded, LINE_BYTES, LoggedSetting},
};
use crate::{
    base::source::{Source, Span},
    input::{
        client::{ParsedFile, attach},
        document::{Document, Draft, Grammar, ParsedEntry, Syntax},
    },
};

/// Parses the output of [`condense`](super::condense) into a `ParsedFile`. Returns `None` for any other input.
pub(crate) fn read(source: &Source) -> Option<ParsedFile> {
    let digest = Digest::decode(source.bytes())?;

    // Lines of several dumps may interleave, and the document needs its entries in file order.
    let dumps = digest.dumps.iter().enumerate();
    let mut settings: Vec<_> = dumps
        .flat_map(|(index, dump)| clients::relevant_settings(dump).map(move |setting| (index, setting)))
        .collect();
    settings.sort_by_key(|(_, setting)| (setting.line, setting.column));
    let document = build_document(source.name(), settings.iter().map(|(_, setting)| *setting));

    // Build one client from the entries of each dump.
    let mut entries = vec![Vec::new(); digest.dumps.len()];
    for ((dump, _), entry) in settings.iter().zip(document.entries()) {
        entries[*dump].push(entry);
    }
    let clients = digest
        .dumps
        .iter()
        .zip(&entries)
        .map(|(dump, entries)| clients::build(dump, entries, &digest, document.source()))
        .collect();

    let gap = digest.exceeded.map(|limit| match limit {
        Exceeded::Dumps => DUMPS.exceeded(),
        Exceeded::DumpBytes => DUMP_BYTES.exceeded(),
        Exceeded::LineBytes => LINE_BYTES.exceeded(),
    });
    Some(attach(document, clients).with_gaps(gap))
}

fn build_document<'a>(name: &str, settings: impl Iterator<Item = &'a LoggedSetting>) -> Document {
    let mut text = String::new();
    let mut lines = Vec::new();
    let mut entries = Vec::new();
    let mut width = 0;
    for LoggedSetting { key, value, line, column } in settings {
        if lines.last() != Some(line) {
            if !lines.is_empty() {
                text.push('\n');
            }
            lines.push(*line);
            width = 0;
        }

        let start = text.len();
        let mut append = |piece: &str| {
            text.push_str(&piece.replace(['\r', '\n'], " "));
            Span::new(text.len() - piece.len(), text.len())
        };
        append(&" ".repeat(column.saturating_sub(width)));
        let key_span = append(key);
        append(if value.is_some() { " = " } else { "" });
        let value_span = append(value.as_deref().unwrap_or_default());
        width += text[start..].chars().count();

        entries.push(ParsedEntry {
            line: *line,
            last_line: *line,
            ..ParsedEntry::new(key, key_span, value.as_deref().unwrap_or(clients::HIDDEN), value_span)
        });
    }

    let source = Source::excerpt(name, text, lines);
    let mut draft = Draft::with_capacity(entries.len());
    for entry in entries {
        draft.entry(&source, entry);
    }
    draft.finish(source, Box::new(LogGrammar))
}

/// A grammar that offers no edits.
struct LogGrammar;

impl Grammar for LogGrammar {
    fn syntax(&self) -> Syntax {
        Syntax::Properties
    }

    fn locate(&self, _: &Source, span: Span, _: Range<usize>) -> Span {
        span
    }
}
