//! Inserts an entry after an existing one, in the same style: a map member, a `NAME=value` list item, or a
//! `name: …` and `value: …` pair.

use super::scalar::{enclosing_quote, escape_string, format_scalar};
use crate::{
    base::{source::Span, text::is_digits},
    input::document::{Change, Entry, NewEntry},
};

/// The position and style of an existing entry after which a new one can be inserted.
pub(super) struct Neighbour {
    /// The start of the line after the entry, or the end of the file.
    end: usize,
    /// Whether the entry's last line has a line ending.
    has_newline: bool,
    /// The indentation of the entry's first line.
    indent: String,
    form: EntryStyle,
}

/// The YAML syntax used for an entry.
enum EntryStyle {
    /// A map member such as `acks: all`. `has_plain_numbers` is true if nearby numbers are unquoted.
    Member { has_plain_numbers: bool },
    /// A list item such as `- ACKS=all`, and the quote character around it, if any.
    Assignment { quote: &'static str },
    /// A `- name: ACKS` line followed by a `value: "all"` line.
    Pair,
}

impl Neighbour {
    /// Determines the position and style of an entry. Returns `None` if it shares its lines with other
    /// content or its style is unsupported.
    pub(super) fn of(entry: Entry<'_>) -> Option<Self> {
        let source = entry.source();
        let name = source.text(entry.key_span);
        if name != entry.raw_key() && name != entry.key {
            return None;
        }

        let next = source.line_span(entry.last_line + 1);
        let (end, has_newline) = next.map_or((source.bytes().len(), false), |next| (next.start, true));

        let text = |start, end| source.text(Span::new(start, end)).into_owned();
        let line = source.line_span(entry.line)?;
        let before = text(line.start, entry.key_span.start);
        let between = text(entry.key_span.end, entry.value_span.start.max(entry.key_span.end));
        let indent = before[..before.len() - before.trim_start().len()].to_owned();

        let form = match before.trim_start() {
            "- " if between == "=" => EntryStyle::Assignment { quote: "" },
            "- \"" if between == "=" => EntryStyle::Assignment { quote: "\"" },
            "- '" if between == "=" => EntryStyle::Assignment { quote: "'" },
            "- name: " | "- name: \"" | "- name: '" if is_value_on_next_line(&between, &indent) => {
                EntryStyle::Pair
            }
            _ => {
                let (_, indent) = exclusive_lines(entry)?;
                let form = EntryStyle::Member { has_plain_numbers: has_plain_numbers(entry) };
                return Some(Self { end, has_newline, indent, form });
            }
        };
        Some(Self { end, has_newline, indent, form })
    }

    /// Returns the edit that inserts `new` after this entry, under the key `name`.
    pub(super) fn insert_after(&self, name: &str, new: NewEntry<'_>) -> Option<Change> {
        let Self { end, has_newline, indent, form } = self;
        let line = match form {
            EntryStyle::Member { has_plain_numbers } => {
                let name = format_scalar(name, false);
                format!("{name}: {}", format_scalar(new.value, *has_plain_numbers))
            }
            EntryStyle::Assignment { quote } => {
                let is_safe = new.value.bytes().all(|byte| {
                    byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'-' | b'_' | b'/' | b',')
                });
                is_safe.then(|| format!("- {quote}{name}={}{quote}", new.value))?
            }
            EntryStyle::Pair => format!("- name: {name}\n{indent}  value: \"{}\"", escape_string(new.value)),
        };

        let text = format!("{}{indent}{line}", new.comment(indent));
        let text = if *has_newline { text + "\n" } else { format!("\n{text}") };
        Some(Change { span: Span::at(*end), text })
    }
}

/// Whether the last numeric value at or before `entry` is unquoted.
fn has_plain_numbers(entry: Entry<'_>) -> bool {
    let source = entry.source();
    let is_number = |other: &Entry<'_>| is_digits(&source.text(other.value_span));
    let last = entry.document().entries().rfind(|other| other.line <= entry.line && is_number(other));
    last.is_some_and(|number| enclosing_quote(source, number.value_span).is_none())
}

/// Whether `between`, the text between a name and its value, is a line break followed by an indented
/// `value: `.
fn is_value_on_next_line(between: &str, indent: &str) -> bool {
    let between = between.trim_start_matches(['"', '\'']);
    let below = between.strip_prefix("\r\n").or_else(|| between.strip_prefix('\n'));
    let below =
        below.and_then(|below| below.strip_prefix(indent)).and_then(|below| below.strip_prefix("  value: "));
    below.is_some_and(|quote| matches!(quote, "" | "\"" | "'"))
}

/// Returns the span of an entry's lines and its indentation, or `None` if it shares those lines with other
/// content.
pub(super) fn exclusive_lines(entry: Entry<'_>) -> Option<(Span, String)> {
    let source = entry.source();
    let first = source.line_span(entry.line)?;
    let last = source.line_span(entry.last_line)?;
    let before = source.text(Span::new(first.start, entry.key_span.start)).into_owned();
    let after = source.text(Span::new(entry.value_span.end.min(last.end), last.end));
    let between = source.text(Span::new(entry.key_span.end, entry.value_span.start.max(entry.key_span.end)));
    let after = after.trim_start_matches(['"', '\'']).trim();
    let indent = before.trim_end_matches(['"', '\'']);
    let is_alone =
        indent.trim().is_empty() && (after.is_empty() || after.starts_with('#')) && !between.contains('&');
    let end = source.line_span(entry.last_line + 1).map_or(source.bytes().len(), |next| next.start);
    is_alone.then(|| (Span::new(first.start, end), indent.to_owned()))
}
