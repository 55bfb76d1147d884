//! Source files and the conversion of byte offsets to text, lines and columns, independent of file format.

mod decoded;
pub(crate) mod encoding;
mod escape;
mod file_span;
mod key_index;
mod path;
pub(crate) mod query;
pub(crate) mod search;
mod span;
pub(crate) mod steps;
mod utf8;
pub(crate) mod watched;

use std::borrow::Cow;
use std::fmt;
use std::sync::{Arc, OnceLock};

pub use self::file_span::FileSpan;
use self::watched::{Decoded, Text, TextUse, WatchedText};
pub(crate) use self::{
    key_index::KeyIndex,
    query::Place,
    search::{KeyProbe, Probe},
};
pub use decoded::DecodedText;
pub(crate) use encoding::{decode, decode_stream, is_utf16};
pub use escape::{escaped, is_unsafe, push_escaped};
pub(crate) use path::{file_name, file_name_bytes, relative_path};
pub use path::{normalize_path, slash_path};
pub use span::{Position, Span};

/// The character encoding used to decode a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Encoding {
    /// The whole file is valid UTF-8 (so is plain ASCII).
    Utf8,
    /// ISO-8859-1, the fallback for invalid UTF-8: each byte is one code point.
    Latin1,
}

/// The contents of a file and its display name.
///
/// Spans are byte offsets into the contents, and a `Source` converts them to text, lines and columns. As in
/// Java, a line ends at LF, CR or CR LF. The line index is built on first use, so a file without findings
/// costs only its encoding check. Clones share the same data.
#[derive(Clone)]
pub struct Source(Arc<SourceInner>);

struct SourceInner {
    name: String,
    text: WatchedText,
    /// The line index, with one checkpoint every `STEP` bytes. It stays small even for a file of only line
    /// breaks, and keeps lookups fast for lines of any length.
    checkpoints: OnceLock<Vec<LineCheckpoint>>,
    /// For an excerpt, the original number of each line. Otherwise empty.
    line_numbers: Box<[usize]>,
    /// The file on disk, if the text was converted from UTF-16.
    utf16_original: Option<Source>,
}

/// Line and character counts for the text before an offset.
#[derive(Clone, Copy, Default)]
struct LineCheckpoint {
    /// The number of line breaks before the offset.
    line_ends: usize,
    /// The start of the line that contains the offset.
    line_start: usize,
    /// The number of UTF-8 continuation bytes before the offset.
    continuations: usize,
}

const STEP: usize = 1024;

impl Source {
    /// Creates a source from a file's raw bytes. `name` is the display path, with `/` separators.
    #[must_use]
    pub fn new(name: impl Into<String>, bytes: Vec<u8>) -> Self {
        Self::watched(name, bytes, None)
    }

    /// Like [`Self::new`], but notes in `usage` how the text is used.
    pub(crate) fn watched(name: impl Into<String>, bytes: Vec<u8>, usage: Option<Arc<TextUse>>) -> Self {
        let text = match String::from_utf8(bytes) {
            Ok(text) => Text::Utf8 { text, with_line_feeds: OnceLock::new() },
            Err(e) => Text::Latin1 { bytes: e.into_bytes(), decoded: OnceLock::new() },
        };
        Self(Arc::new(SourceInner {
            name: name.into(),
            text: WatchedText::new(text, usage),
            checkpoints: OnceLock::new(),
            line_numbers: Box::default(),
            utf16_original: None,
        }))
    }

    /// Creates a source from selected lines of a file and their original line numbers, in ascending order.
    pub(crate) fn excerpt(name: &str, text: String, line_numbers: Vec<usize>) -> Self {
        let text = Text::Utf8 { text, with_line_feeds: OnceLock::new() };
        Self(Arc::new(SourceInner {
            name: name.into(),
            text: WatchedText::new(text, None),
            checkpoints: OnceLock::new(),
            line_numbers: line_numbers.into(),
            utf16_original: None,
        }))
    }

    /// Returns the display path, with `/` separators.
    #[must_use]
    pub fn name(&self) -> &str {
        &self.0.name
    }

    /// Returns the last component of the display path.
    #[must_use]
    pub fn file_name(&self) -> &str {
        let name = &self.0.name;
        memchr::memrchr(b'/', name.as_bytes()).map_or(name, |slash| &name[slash + 1..])
    }

    /// The bytes as they are on disk.
    #[must_use]
    pub fn bytes(&self) -> &[u8] {
        self.0.text.get().bytes()
    }

    /// Returns the detected character encoding.
    #[must_use]
    pub fn encoding(&self) -> Encoding {
        match self.0.text.get() {
            Text::Utf8 { .. } => Encoding::Utf8,
            Text::Latin1 { .. } => Encoding::Latin1,
        }
    }

    /// Returns the text of a span. An end that is past the file or inside a character is moved back to a
    /// character boundary.
    #[must_use]
    pub fn text(&self, span: Span) -> Cow<'_, str> {
        match self.0.text.get() {
            Text::Utf8 { text, .. } => {
                let Span { start, end } = self.whole_characters(span);
                Cow::Borrowed(&text[start..end])
            }
            Text::Latin1 { bytes, .. } => {
                let end = span.end.min(bytes.len());
                let bytes = &bytes[span.start.min(end)..end];
                match std::str::from_utf8(bytes) {
                    Ok(text) if text.is_ascii() => Cow::Borrowed(text),
                    _ => Cow::Owned(decode_latin1(bytes)),
                }
            }
        }
    }

    /// Moves both ends of a span back to a character boundary or the end of the file.
    #[must_use]
    pub fn whole_characters(&self, span: Span) -> Span {
        let Text::Utf8 { text, .. } = self.0.text.get() else { return span };
        let start = char_boundary(text, span.start);
        Span::new(start, char_boundary(text, span.end).max(start))
    }

    /// Returns the text of a span, if it can be borrowed without decoding.
    #[must_use]
    #[inline]
    pub fn borrowed_text(&self, span: Span) -> Option<&str> {
        if let Text::Utf8 { text, .. } = self.0.text.get()
            && let Some(text) = text.get(span.start..span.end)
        {
            return Some(text);
        }
        match self.text(span) {
            Cow::Borrowed(text) => Some(text),
            Cow::Owned(_) => None,
        }
    }

    /// Returns the number of lines, which is the number of line breaks plus one.
    #[must_use]
    pub fn line_count(&self) -> usize {
        self.line_at(self.bytes().len())
    }

    /// Returns the 1-based line number of the byte at `offset`. A line break belongs to the line that it
    /// ends, and an offset past the end of the file belongs to the last line.
    #[must_use]
    pub fn line_at(&self, offset: usize) -> usize {
        let bytes = self.bytes();
        let offset = offset.min(bytes.len());
        let checkpoint = offset / STEP;
        let index =
            self.checkpoints()[checkpoint].line_ends + count_line_ends(bytes, checkpoint * STEP, offset);
        self.line_number(index)
    }

    /// Returns the span of a line without its line break, or `None` if the line does not exist.
    #[must_use]
    pub fn line_span(&self, line: usize) -> Option<Span> {
        let bytes = self.bytes();
        let index = match &*self.0.line_numbers {
            [] => line.checked_sub(1)?,
            numbers => numbers.binary_search(&line).ok()?,
        };
        let start = if index == 0 { 0 } else { self.line_end(index - 1)? + 1 };
        Some(span_before_break(bytes, start, self.line_end(index)))
    }

    /// Returns the number and the span of each line. This reads the file once, whereas each call of `line_span` searches
    /// from a checkpoint.
    pub(crate) fn lines(&self) -> impl Iterator<Item = (usize, Span)> {
        let bytes = self.bytes();
        let ends = line_ends(bytes, 0, bytes.len()).map(Some).chain([None]);
        let mut start = 0;
        ends.enumerate().map(move |(index, end)| {
            let span = span_before_break(bytes, start, end);
            start = end.map_or(bytes.len(), |end| end + 1);
            (self.line_number(index), span)
        })
    }

    /// Returns the number of the line with this 0-based index. An excerpt keeps the numbers of its file.
    fn line_number(&self, index: usize) -> usize {
        self.0.line_numbers.get(index).map_or(index + 1, |number| *number)
    }

    /// Returns the span of the line that contains `offset`, including its line break.
    #[must_use]
    pub fn whole_line(&self, offset: usize) -> Span {
        let offset = offset.min(self.bytes().len());
        Span::new(self.line_start(offset), self.next_line(offset))
    }

    /// Returns the start of the line that contains `offset`.
    fn line_start(&self, offset: usize) -> usize {
        let checkpoint = offset / STEP;
        line_start(self.bytes(), offset, self.checkpoints()[checkpoint].line_start, checkpoint * STEP)
    }

    /// Returns the start of the line after `offset`, or the end of the file.
    fn next_line(&self, offset: usize) -> usize {
        let bytes = self.bytes();
        let next = offset / STEP + 1;
        let near = line_ends(bytes, offset, bytes.len().min(next * STEP)).next();
        let far = || {
            // Use the checkpoints to skip to the end of a long line.
            let checkpoints = self.checkpoints().get(next..)?;
            let before = checkpoints.first()?.line_ends;
            let checkpoint =
                next + checkpoints.partition_point(|checkpoint| checkpoint.line_ends == before) - 1;
            line_ends(bytes, checkpoint * STEP, bytes.len()).next()
        };
        near.or_else(far).map_or(bytes.len(), |end| end + 1)
    }

    /// Returns the offset of the last byte of the line break with this 0-based index.
    fn line_end(&self, index: usize) -> Option<usize> {
        let checkpoints = self.checkpoints();
        let checkpoint = checkpoints.partition_point(|checkpoint| checkpoint.line_ends <= index) - 1;
        line_ends(self.bytes(), checkpoint * STEP, self.bytes().len())
            .nth(index - checkpoints[checkpoint].line_ends)
    }

    /// Returns the line and column of an offset. A byte inside a character counts as that character. As in
    /// editors, a leading byte order mark does not take up a column.
    #[must_use]
    pub fn position(&self, offset: usize) -> Position {
        let bytes = self.bytes();
        let offset = offset.min(bytes.len());
        let line = self.line_at(offset);
        let start = self.line_start(offset);

        let column = 1 + match self.0.text.get() {
            Text::Latin1 { .. } => offset - start,
            Text::Utf8 { text, .. } => {
                let continuations = if offset - start < STEP {
                    count_continuations(&bytes[start..offset])
                } else {
                    self.continuations_before(offset) - self.continuations_before(start)
                };
                let characters = offset - start - continuations;
                let is_inside_character = !text.is_char_boundary(offset);
                let follows_bom = line == 1 && bytes[start..offset].starts_with(BYTE_ORDER_MARK);
                characters - usize::from(is_inside_character) - usize::from(follows_bom)
            }
        };
        Position { line, column }
    }

    /// Whether the file is pure ASCII.
    #[must_use]
    pub fn is_ascii(&self) -> bool {
        self.encoding() == Encoding::Utf8 && self.continuations_before(self.bytes().len()) == 0
    }

    /// Counts the UTF-8 continuation bytes before `offset`.
    fn continuations_before(&self, offset: usize) -> usize {
        let checkpoint = offset / STEP;
        self.checkpoints()[checkpoint].continuations
            + count_continuations(&self.bytes()[checkpoint * STEP..offset])
    }

    fn checkpoints(&self) -> &[LineCheckpoint] {
        self.0.checkpoints.get_or_init(|| {
            let bytes = self.bytes();
            let mut checkpoint = LineCheckpoint::default();
            let steps = (0..=bytes.len()).step_by(STEP).map(|at| {
                let from = at.saturating_sub(STEP);
                checkpoint.line_ends += count_line_ends(bytes, from, at);
                checkpoint.line_start = line_start(bytes, at, checkpoint.line_start, from);
                checkpoint.continuations += count_continuations(&bytes[from..at]);
                checkpoint
            });
            steps.collect()
        })
    }
}

/// Omits the contents, which may include secrets.
impl fmt::Debug for Source {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Source")
            .field("name", &self.0.name)
            .field("bytes", &self.bytes().len())
            .field("encoding", &self.encoding())
            .finish_non_exhaustive()
    }
}

/// The bytes of a byte order mark in UTF-8.
pub const BYTE_ORDER_MARK: &[u8] = "\u{feff}".as_bytes();

/// Returns the closest character boundary at or before `offset`.
fn char_boundary(text: &str, offset: usize) -> usize {
    let offset = offset.min(text.len());
    (0..=offset).rev().find(|&at| text.is_char_boundary(at)).unwrap_or(0)
}

fn count_continuations(bytes: &[u8]) -> usize {
    bytes.iter().filter(|byte| **byte & 0xc0 == 0x80).count()
}

fn decode_latin1(bytes: &[u8]) -> String {
    bytes.iter().map(|&byte| char::from(byte)).collect()
}

/// Returns the offsets in `from..to` that are the last byte of a line break.
fn line_ends(bytes: &[u8], from: usize, to: usize) -> impl Iterator<Item = usize> {
    let breaks = memchr::memchr2_iter(b'\n', b'\r', &bytes[from..to]).map(move |at| from + at);
    breaks.filter(move |at| bytes[*at] == b'\n' || bytes.get(at + 1) != Some(&b'\n'))
}

/// Returns the span of the line that begins at `start`. `end` is the last byte of its line break, which the last line lacks.
fn span_before_break(bytes: &[u8], start: usize, end: Option<usize>) -> Span {
    let Some(end) = end else { return Span::new(start, bytes.len()) };
    let is_crlf = end > start && bytes[end] == b'\n' && bytes[end - 1] == b'\r';
    Span::new(start, end - usize::from(is_crlf))
}

/// Counts the line breaks whose last byte is in `from..to`.
fn count_line_ends(bytes: &[u8], from: usize, to: usize) -> usize {
    steps::count(1 + (to - from) / STEP);
    let part = &bytes[from..to];
    let lone = memchr::memchr_iter(b'\r', part).filter(|at| bytes.get(from + at + 1) != Some(&b'\n'));
    memchr::memchr_iter(b'\n', part).count() + lone.count()
}

/// Returns the start of the line that contains `offset`, searching back as far as `from`. `earlier_start` is
/// the start of the line that contains `from`.
fn line_start(bytes: &[u8], offset: usize, earlier_start: usize, from: usize) -> usize {
    // A line feed that is part of CR LF belongs to the line that the carriage return ends.
    let inside = offset > 0 && bytes[offset - 1] == b'\r' && bytes.get(offset) == Some(&b'\n');
    let end = (offset - usize::from(inside)).max(from);
    steps::count(1 + (end - from) / STEP);
    memchr::memrchr2(b'\n', b'\r', &bytes[from..end]).map_or(earlier_start, |at| from + at + 1)
}

#[cfg(test)]
mod tests;
