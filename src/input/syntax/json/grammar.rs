//! Edits entries of a JSON file. Comments cannot be inserted, because JSON has none.

use std::ops::Range;

use crate::{
    base::source::{Source, Span},
    input::{
        document::{Change, Document, Entry, Grammar, NewEntry, Syntax, SyntaxProblem},
        syntax::grammar_context::GrammarContext,
    },
};

/// The JSON grammar, with the context of the file that it edits.
pub(crate) struct Json {
    pub(crate) about: GrammarContext,
}

impl Grammar for Json {
    fn syntax(&self) -> Syntax {
        Syntax::Json
    }

    fn locate(&self, source: &Source, span: Span, part: Range<usize>) -> Span {
        let raw = source.text(span);
        let mut start = None;
        let mut end = raw.len();
        let mut decoded = 0;
        for (at, length) in character_offsets(&raw) {
            if decoded >= part.end {
                end = at;
                break;
            }
            decoded += length;
            if decoded > part.start {
                start.get_or_insert(at);
            }
        }

        let start = start.unwrap_or(end);
        Span::new(span.start + start, span.start + end.max(start))
    }

    fn with_value(&self, entry: Entry<'_>, value: &str) -> Option<Change> {
        let is_quoted = is_quoted(entry.source(), entry.value_span)?;
        let stays_bare = !is_quoted
            && serde_json::from_str::<serde_json::Value>(value).is_ok_and(|value| !value.is_string());
        let text = if stays_bare { value.to_owned() } else { escape_string(value) };
        let text = if is_quoted || stays_bare { text } else { format!("\"{text}\"") };
        Some(Change { span: entry.value_span, text })
    }

    fn with_key(&self, entry: Entry<'_>, key: &str) -> Option<Change> {
        // The member's name may be only the last segment of the flattened key.
        let source = entry.source();
        (is_quoted(source, entry.key_span)? && source.text(entry.key_span) == escape_string(entry.key))
            .then(|| Change { span: entry.key_span, text: escape_string(key) })
    }

    fn without(&self, entry: Entry<'_>) -> Option<Change> {
        let source = entry.source();
        let member = member_span(entry)?;
        let bytes = source.bytes();
        let after = bytes[member.end..]
            .iter()
            .position(|byte| !byte.is_ascii_whitespace())
            .map(|at| member.end + at)?;
        let before = bytes[..member.start].iter().rposition(|byte| !byte.is_ascii_whitespace())?;
        let span = match (bytes[before], bytes[after]) {
            (b'{' | b',', b',') => Span::new(before + 1, after + 1),
            (b',', b'}') => Span::new(before, member.end),
            (b'{', b'}') => Span::new(before + 1, member.end),
            _ => return None,
        };
        Some(Change { span, text: String::new() })
    }

    fn with_entry(
        &self,
        document: &Document,
        after: Option<Entry<'_>>,
        NewEntry { key, value, .. }: NewEntry<'_>,
    ) -> Option<Change> {
        let neighbour = after.or_else(|| self.about.last(document))?;
        let member = member_span(neighbour)?;
        let bytes = document.source().bytes();
        let before = bytes[..member.start].iter().rposition(|byte| !byte.is_ascii_whitespace())?;
        let text = |start, end| document.source().text(Span::new(start, end)).into_owned();
        let indent = text(before + 1, member.start);
        let colon = text(neighbour.key_span.end + 1, neighbour.value_span.start);
        let colon = colon.trim_end_matches('"');
        Some(Change {
            span: Span::at(member.end),
            text: format!(",{indent}\"{}\"{colon}\"{}\"", escape_string(key), escape_string(value)),
        })
    }

    /// Returns the `\uXXXX` escape of a character, as a surrogate pair if necessary.
    fn escaped(&self, character: char) -> Option<String> {
        let units = &mut [0; 2];
        let escapes: Vec<String> =
            character.encode_utf16(units).iter().map(|unit| format!("\\u{unit:04x}")).collect();
        Some(escapes.concat())
    }

    fn problems(&self, _: &Document, _: &dyn Fn(&str) -> bool) -> Vec<SyntaxProblem> {
        self.about.problems.clone()
    }
}

/// Escapes `text` for use in a JSON string, without adding the quotes.
pub(crate) fn escape_string(text: &str) -> String {
    let quoted = serde_json::Value::from(text).to_string();
    quoted[1..quoted.len() - 1].to_owned()
}

/// Whether `span` is enclosed in quotes. Returns `None` if there is a quote on one side only.
fn is_quoted(source: &Source, span: Span) -> Option<bool> {
    let bytes = source.bytes();
    let before = span.start.checked_sub(1).is_some_and(|at| bytes[at] == b'"');
    let after = bytes.get(span.end) == Some(&b'"');
    (before == after).then_some(before)
}

/// Returns the span of an entry's key and value, including their quotes.
fn member_span(entry: Entry<'_>) -> Option<Span> {
    let quotes = usize::from(is_quoted(entry.source(), entry.value_span)?);
    is_quoted(entry.source(), entry.key_span)?
        .then(|| Span::new(entry.key_span.start - 1, entry.value_span.end + quotes))
}

/// Iterates over the characters of a raw JSON string, yielding the offset of each and its length in bytes
/// once unescaped.
fn character_offsets(raw: &str) -> impl Iterator<Item = (usize, usize)> {
    let mut at = 0;
    std::iter::from_fn(move || {
        let rest = &raw[at..];
        let first = rest.chars().next()?;

        let unit =
            |at: usize| rest.get(at + 2..at + 6).and_then(|digits| u16::from_str_radix(digits, 16).ok());
        let (raw_length, length) = match (first, rest.as_bytes().get(1)) {
            ('\\', Some(b'u')) => match unit(0) {
                Some(0xd800..=0xdbff) => (12, 4),
                Some(unit) => (6, char::from_u32(unit.into()).map_or(3, char::len_utf8)),
                None => (1, 1),
            },
            ('\\', Some(byte)) if byte.is_ascii() => (2, 1),
            _ => (first.len_utf8(), first.len_utf8()),
        };

        let start = at;
        at = (at + raw_length..raw.len()).find(|at| raw.is_char_boundary(*at)).unwrap_or(raw.len());
        Some((start, length))
    })
}
