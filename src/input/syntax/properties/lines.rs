//! Splits a properties file into logical lines: skips comments and blank lines, joins continuation lines and
//! separates each key from its value. Nothing is decoded here. Every significant character is ASCII, so the
//! same code reads ISO-8859-1 and UTF-8.
//!
//! Follows `Properties.LineReader.readLine` and `Properties.load0` in JDK 17, which join lines first and look
//! for the separator afterwards.

use memchr::{memchr, memchr2, memchr3};

use crate::{
    base::source::Span,
    input::document::{Comment, Separator},
};

/// One entry of a properties file, which may span several physical lines.
pub(super) struct LogicalLine {
    pub(super) key: Span,
    pub(super) value: Span,
    pub(super) separator: Separator,
    /// The one-based numbers of the entry's first and last physical lines.
    pub(super) first: usize,
    pub(super) last: usize,
    /// Whether the line contains an escape or continuation to decode.
    pub(super) has_backslash: bool,
}

pub(super) struct LogicalLines<'a> {
    bytes: &'a [u8],
    at: usize,
    line: usize,
}

impl<'a> LogicalLines<'a> {
    pub(super) fn new(bytes: &'a [u8]) -> Self {
        Self { bytes, at: 0, line: 1 }
    }

    /// Returns the next logical line, calling `comment` for each comment before it.
    pub(super) fn next(&mut self, mut comment: impl FnMut(Comment)) -> Option<LogicalLine> {
        loop {
            self.at = skip_whitespace(self.bytes, self.at);
            match *self.bytes.get(self.at)? {
                b'\n' | b'\r' => self.skip_line_end(),
                b'#' | b'!' => {
                    let start = self.at;
                    self.at = offset_or_end(self.bytes, start, memchr2(b'\n', b'\r', &self.bytes[start..]));
                    comment(Comment { span: Span::new(start, self.at), line: self.line });
                }
                // A lone backslash continues nothing: the next line starts afresh and may be a comment. It
                // yields an empty entry only at the end of the file.
                b'\\' if self.is_line_end_at(self.at + 1) => {
                    let at = self.at;
                    if at + 2 >= self.bytes.len() {
                        self.at = self.bytes.len();
                        return Some(LogicalLine {
                            key: Span::at(at),
                            value: Span::at(at),
                            separator: Separator::None,
                            first: self.line,
                            last: self.line,
                            has_backslash: false,
                        });
                    }
                    self.at += 1;
                    self.skip_line_end();
                }
                _ => return Some(self.read_logical_line()),
            }
        }
    }

    /// Reads the logical line that starts at the current position.
    fn read_logical_line(&mut self) -> LogicalLine {
        let start = self.at;
        let first = self.line;
        let mut end = start;
        let mut last = first;
        let mut has_backslash = false;
        loop {
            // Skip to the next backslash or the end of the physical line.
            let from = self.at;
            self.at = offset_or_end(self.bytes, from, memchr3(b'\\', b'\n', b'\r', &self.bytes[from..]));
            if self.at > from {
                end = self.at;
                last = self.line;
            }
            if self.bytes.get(self.at) != Some(&b'\\') {
                break;
            }

            has_backslash = true;
            if !self.is_line_end_at(self.at + 1) {
                // The backslash escapes the next byte.
                self.at += 2;
                end = self.at;
                last = self.line;
            } else if self.at + 2 >= self.bytes.len() {
                // The file ends, so there is no line to join.
                self.at = self.bytes.len();
                break;
            } else {
                // The entry continues after the indentation of the next line.
                self.at += 1;
                self.skip_line_end();
                self.at = skip_whitespace(self.bytes, self.at);
            }
        }

        let (key_end, separator, value_start) = split_key_value(self.bytes, start, end);
        LogicalLine {
            key: Span::new(start, key_end),
            value: Span::new(value_start, end),
            separator,
            first,
            last,
            has_backslash,
        }
    }

    /// Whether a line or the file ends at an offset.
    fn is_line_end_at(&self, at: usize) -> bool {
        self.bytes.get(at).is_none_or(|&byte| is_line_end(byte))
    }

    fn skip_line_end(&mut self) {
        self.at = after_line_end(self.bytes, self.at);
        self.line += 1;
    }
}

/// Marks the bytes that end a run of literal characters in a key. A lookup table is used because every byte
/// of every key is tested.
static ENDS_PLAIN: [bool; 256] = {
    let mut ends = [false; 256];
    let mut index = 0;
    while index < END_BYTES.len() {
        ends[END_BYTES[index] as usize] = true;
        index += 1;
    }
    ends
};

const END_BYTES: &[u8] = b" \t\x0c=:\\";

/// Splits a logical line. Returns the end of the key, the separator and the start of the value.
fn split_key_value(bytes: &[u8], start: usize, end: usize) -> (usize, Separator, usize) {
    // The key ends at the first `=`, `:` or whitespace that is not escaped.
    let mut at = start;
    let mut key_end = start;
    let mut separator = loop {
        let rest = &bytes[at..end];
        let plain = rest.iter().position(|&byte| ENDS_PLAIN[usize::from(byte)]);
        let plain = plain.unwrap_or(rest.len());
        if plain > 0 {
            at += plain;
            key_end = at;
        }
        match bytes[..end].get(at) {
            None => return (key_end, Separator::None, end),
            Some(b'=') => break Separator::Equals,
            Some(b':') => break Separator::Colon,
            Some(b'\\') => {
                let joined = skip_continuations(bytes, at);
                if joined == at {
                    at += 2;
                    key_end = at;
                } else {
                    at = joined.min(end);
                }
            }
            Some(_) => break Separator::Blank,
        }
    };

    // Skip the whitespace before the value. If whitespace ended the key, one `=` or `:` may still follow.
    loop {
        at = skip_continuations(bytes, at + 1);
        match bytes[..end].get(at) {
            Some(&byte) if is_whitespace(byte) => {}
            Some(b'=') if separator == Separator::Blank => separator = Separator::Equals,
            Some(b':') if separator == Separator::Blank => separator = Separator::Colon,
            Some(_) => return (key_end, separator, at),
            None => return (key_end, separator, end),
        }
    }
}

/// Finds the next line-continuation backslash at or after `from`, which must not be inside an escape.
pub(super) fn find_continuation(bytes: &[u8], mut from: usize) -> Option<usize> {
    loop {
        let at = offset_or_end(bytes, from, memchr(b'\\', bytes.get(from..)?));
        match bytes.get(at + 1) {
            None => return None,
            Some(&byte) if is_line_end(byte) => return Some(at),
            Some(_) => from = at + 2,
        }
    }
}

/// Skips consecutive line continuations at `at`, including the indentation after each.
pub(super) fn skip_continuations(bytes: &[u8], mut at: usize) -> usize {
    while bytes.get(at) == Some(&b'\\') && bytes.get(at + 1).is_some_and(|&byte| is_line_end(byte)) {
        at = skip_whitespace(bytes, after_line_end(bytes, at + 1));
    }
    at
}

fn skip_whitespace(bytes: &[u8], at: usize) -> usize {
    offset_or_end(bytes, at, bytes[at..].iter().position(|&byte| !is_whitespace(byte)))
}

/// Returns the offset after the LF, CR or CRLF at `at`.
fn after_line_end(bytes: &[u8], at: usize) -> usize {
    at + if bytes[at..].starts_with(b"\r\n") { 2 } else { 1 }
}

/// Converts a match position relative to `from` into an absolute offset, or returns the end of `bytes` if
/// there was no match.
fn offset_or_end(bytes: &[u8], from: usize, position: Option<usize>) -> usize {
    position.map_or(bytes.len(), |position| from + position)
}

/// Whether `Properties.load` treats the byte as whitespace: only space, tab and form feed.
pub(super) fn is_whitespace(byte: u8) -> bool {
    matches!(byte, b' ' | b'\t' | b'\x0c')
}

pub(super) fn is_line_end(byte: u8) -> bool {
    matches!(byte, b'\n' | b'\r')
}
