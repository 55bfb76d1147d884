//! Reads a template, patch or values file line by line, so that a comment can suppress a finding on any line.

use std::ops::Range;

use super::{
    change::Change,
    draft::{Draft, ParsedEntry},
    embedded_json::starts_like_json,
    joined_lines::JoinedLines,
    types::{Comment, Document, Entry, Grammar, Syntax},
};
use crate::base::source::{Source, Span};

/// The ends of the keys whose literal blocks have `#` comments of their own.
const BLOCKS_WITH_COMMENTS: [&str; 4] = ["patch", ".properties", ".yaml", ".yml"];

/// Returns a document with one entry for each line. A variable's `name` and `value` lines are one entry.
pub(crate) fn read_by_line(source: &Source) -> Document {
    let mut draft = Draft::default();
    let mut entries = Vec::<ParsedEntry<'_>>::new();
    let mut joined = Vec::new();
    // The offset and the column of the key whose value may continue on the next line.
    let mut open_value: Option<(usize, usize)> = None;
    for (line, span) in source.lines() {
        let Some(text) = source.borrowed_text(span).filter(|text| !text.trim().is_empty()) else { continue };
        let indent = text.len() - text.trim_start().len();

        let comment = if text[indent..].starts_with('#') { Some(indent) } else { trailing_comment(text) };
        if let Some(start) = comment {
            draft.comment(Comment { span: Span::new(span.start + start, span.end), line });
        }

        let code = text[..comment.unwrap_or(text.len())].trim_end();
        if code.is_empty() {
            continue;
        }
        let entry = split_line(code, span.start);

        // Record the lines that continue a value, because no comment can be inserted between them.
        if code.ends_with('\\')
            && let Some(next) = source.line_span(line + 1)
        {
            joined.push(span.cover(next));
        }
        if let Some((start, _)) = open_value.filter(|(_, column)| indent > *column) {
            joined.push(Span::new(start, span.end));
        } else if code[indent..].starts_with("- |") || code[indent..].starts_with("- >") {
            open_value = Some((span.start, indent));
        } else if !code[indent..].starts_with("{{") {
            let rest = &source.bytes()[span.end..];
            open_value =
                may_continue(&entry, rest).then_some((span.start, entry.key_span.start - span.start));
        }

        entries.push(entry);
        if let [.., name, value] = &mut entries[..]
            && (&*name.key, &*value.key) == ("name", "value")
        {
            *name =
                ParsedEntry::new(name.value.clone(), name.value_span, value.value.clone(), value.value_span);
            entries.pop();
        }
    }

    for entry in entries {
        draft.entry(source, entry.with_lines(source));
    }
    draft.finish(source.clone(), Box::new(Lines(JoinedLines::new(source, joined.into_iter()))))
}

fn trailing_comment(line: &str) -> Option<usize> {
    line.find(" # ackward").map(|space| space + 1)
}

/// Splits `key: value` or `key=value`. Any other line has an empty key and value.
fn split_line(code: &str, offset: usize) -> ParsedEntry<'_> {
    let item = code.trim_start_matches([' ', '\t', '-', '"', '\'']);
    let is_name = |key: &str| key.chars().all(|c| c.is_ascii_alphanumeric() || "._-/".contains(c));
    let pair =
        item.split_once([':', '=']).map(|(key, value)| (key.trim_end_matches([' ', '"', '\'']), value));
    let (key, value) = pair.filter(|(key, _)| is_name(key)).unwrap_or_default();
    let end = offset + code.len();
    let value = value.trim_start();
    let key_span = Span::new(end - item.len(), end - item.len() + key.len());
    ParsedEntry::new(key, key_span, value.trim_matches(['"', '\'']), Span::new(end - value.len(), end))
}

/// Whether the indented lines below an entry are text in which a comment would change the value.
fn may_continue(ParsedEntry { key, value, .. }: &ParsedEntry<'_>, below: &[u8]) -> bool {
    let has_comments = value.starts_with('|')
        && BLOCKS_WITH_COMMENTS.iter().any(|end| key.ends_with(end))
        && !starts_like_json(below);
    let is_anchor = value.starts_with('&') && !value.contains(' ');
    !(value.is_empty() || value.starts_with('#') || is_anchor || has_comments)
}

/// The grammar of a file that was read by line. Its only edit is a new comment.
struct Lines(JoinedLines);

impl Grammar for Lines {
    fn syntax(&self) -> Syntax {
        Syntax::Yaml
    }

    fn locate(&self, _: &Source, span: Span, _: Range<usize>) -> Span {
        span
    }

    fn with_comment(&self, document: &Document, target: Option<Entry<'_>>, text: &str) -> Option<Change> {
        let source = document.source();
        let line = self.0.run_start(target.map_or(1, |entry| entry.line));
        let extension = source.file_name().rsplit('.').next()?;
        let span = source.line_span(line)?;

        // A template action can remove the line break before or after the comment.
        let is_safe = ["yaml", "yml", "properties", "env", "Kustomization"].contains(&extension)
            && !source.text(span).trim_start().starts_with(['{', '\u{feff}'])
            && !source.text(Span::new(0, span.start)).trim_end().ends_with("-}}")
            && !text.contains("{{");
        if !is_safe {
            return None;
        }

        self.0.insert_above(source, line, &format!("# {text}"))
    }

    fn first_joined_line(&self, _: &Source, line: usize) -> usize {
        self.0.run_start(line)
    }

    fn entry_of(&self, document: &Document, comment: usize) -> Option<usize> {
        let same_line = document.entry_on(document.comment(comment).line);
        same_line.map(|entry| entry.index).or_else(|| document.entry_below(comment))
    }
}
