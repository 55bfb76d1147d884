//! Finds line boundaries and line endings for edits to a properties file.

use crate::{
    base::source::{Source, Span},
    input::document::Entry,
};

/// Returns the span of all lines of an entry, including the final line ending.
pub(super) fn whole_lines(entry: Entry<'_>) -> Span {
    let source = entry.source();
    // Fast path: one line is found from its offset, without a search by line number.
    if entry.line == entry.last_line {
        return source.whole_line(entry.key_span.start);
    }
    let first = source.line_span(entry.line).map_or(entry.key_span.start, |line| line.start);
    let end = source.line_span(entry.last_line + 1).map_or(source.bytes().len(), |line| line.start);
    Span::new(first, end.max(entry.value_span.end))
}

/// Returns the file's line ending, as used by its first line.
pub(super) fn line_ending(bytes: &[u8]) -> &'static str {
    match bytes.iter().position(|byte| matches!(byte, b'\n' | b'\r')) {
        Some(at) if bytes[at] == b'\n' => "\n",
        Some(at) if bytes.get(at + 1) == Some(&b'\n') => "\r\n",
        Some(_) => "\r",
        None => "\n",
    }
}

/// Returns the text to append so that a new line can start at the end of the file. Returns `None` if the last
/// line ends in a backslash.
pub(super) fn missing_final_newline(source: &Source) -> Option<&'static str> {
    let bytes = source.bytes();
    let lines = bytes.strip_suffix(b"\n").unwrap_or(bytes);
    let lines = lines.strip_suffix(b"\r").unwrap_or(lines);
    if lines.ends_with(b"\\") {
        return None;
    }

    let has_final_newline = lines.len() < bytes.len();
    Some(if has_final_newline { "" } else { "\n" })
}
