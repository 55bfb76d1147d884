//! Maps spans and edits between an embedded properties file and the file that contains it.

use crate::{
    base::source::{Source, Span},
    input::{
        document::{Change, Document, EmbeddedDocument, EmbeddedText, Entry, SyntaxKind, SyntaxProblem},
        syntax::properties,
    },
};

/// A multi-line string, such as a ConfigMap value, parsed as a properties file.
///
/// Indentation, quoting and folding make offsets in the string differ from those in the outer file. This type
/// maps between them so that findings and fixes refer to the outer file. Quoted and folded strings are never
/// edited.
#[derive(Debug)]
pub(crate) struct Embedded {
    /// The embedded text, parsed as a standalone file.
    document: Document,
    lines: Vec<SegmentStart>,
    /// The end offset in the outer file, including the last line break.
    end: usize,
    /// The number of spaces before each line in the outer file.
    indent: usize,
    /// Whether the text is quoted or folded, so that its line breaks differ from the file's. Such text is
    /// never edited.
    is_quoted: bool,
}

/// The start of an embedded line or, in a quoted string, of an escape or a run of verbatim text.
#[derive(Clone, Copy, Debug)]
struct SegmentStart {
    /// The offset in the embedded text.
    inside: usize,
    /// The offset in the outer file, after the indentation.
    outside: usize,
    /// The number of spaces before the segment in the outer file.
    spaces: usize,
}

impl Embedded {
    /// Maps a literal block that is indented by `indent` spaces and whose first non-blank line begins at
    /// `start`. Returns `None` if `text` does not match the file line by line.
    #[must_use]
    pub(crate) fn of(file: &str, start: usize, indent: usize, mut text: String) -> Option<Self> {
        let mut lines = Vec::new();
        let mut at = 0;
        let mut rest = start;
        let mut has_begun = false;
        for line in text.split_inclusive('\n') {
            let bare = line.strip_suffix('\n').unwrap_or(line);
            has_begun |= !bare.is_empty();
            if !has_begun {
                // Leading blank lines have no content to map.
                lines.push(SegmentStart { inside: at, outside: start, spaces: indent });
                at += line.len();
                continue;
            }

            let raw = file.get(rest..)?;
            let spaces = raw.bytes().take(indent).take_while(|byte| *byte == b' ').count();
            // `start` already excludes the indentation of the first line.
            let begin = if rest == start { start } else { rest + spaces };
            let spaces = if rest == start { indent } else { spaces };
            if !file[begin..].starts_with(bare) {
                return None;
            }

            lines.push(SegmentStart { inside: at, outside: begin, spaces });
            at += line.len();
            let end = begin + bare.len();
            let line_feed = file[end..].bytes().take(2).position(|byte| byte == b'\n');
            rest = end + line_feed.map_or(0, |offset| offset + 1);
        }

        if text.ends_with('\n') && !file[..rest].ends_with('\n') {
            // The final line break is implied and does not appear in the file.
            text.pop();
        }
        let document = properties::read(Source::new("", text.into_bytes()));
        Some(Self { document, lines, end: rest, indent, is_quoted: false })
    }

    /// Maps the contents of a double-quoted YAML string at `span`. Returns `None` if the string is folded
    /// across lines.
    #[must_use]
    pub(crate) fn quoted(file: &str, span: Span, text: String) -> Option<Self> {
        let mut lines = Vec::new();
        let mut inside = 0;
        let mut outside = span.start;
        while outside < span.end {
            lines.push(SegmentStart { inside, outside, spaces: 0 });
            let raw = &file[outside..span.end];
            let plain = raw.find('\\').unwrap_or(raw.len());
            if plain > 0 {
                if !text[inside..].starts_with(&raw[..plain]) {
                    return None;
                }
                inside += plain;
                outside += plain;
                continue;
            }

            // An escape in the file is one character of the text.
            let digits = match raw.as_bytes().get(1)? {
                b'\n' | b'\r' => return None,
                b'x' => 2,
                b'u' => 4,
                b'U' => 8,
                _ => 0,
            };
            inside += text[inside..].chars().next()?.len_utf8();
            outside += 2 + digits;
        }
        if inside != text.len() {
            return None;
        }

        let document = properties::read(Source::new("", text.into_bytes()));
        Some(Self { document, lines, end: span.end, indent: 0, is_quoted: true })
    }

    /// Maps a folded string at `span`, whose lines were trimmed and joined. Returns `None` if a line does not
    /// appear verbatim in `text`.
    #[must_use]
    pub(crate) fn folded(file: &str, span: Span, text: String) -> Option<Self> {
        let mut lines = Vec::new();
        let mut inside = 0;
        let mut outside = span.start;
        for raw in file[span.start..span.end].split_inclusive('\n') {
            let bare = raw.trim();
            let spaces = raw.len() - raw.trim_start().len();
            if !bare.is_empty() {
                // Folding turns a line break into a space or drops one of several, and keeps extra
                // indentation.
                inside += text[inside..].len() - text[inside..].trim_start().len();
                if !text[inside..].starts_with(bare) {
                    return None;
                }
                lines.push(SegmentStart { inside, outside: outside + spaces, spaces: 0 });
                inside += bare.len();
            }
            outside += raw.len();
        }
        if !text[inside..].trim().is_empty() {
            return None;
        }

        let document = properties::read(Source::new("", text.into_bytes()));
        Some(Self { document, lines, end: span.end, indent: 0, is_quoted: true })
    }

    /// Reports lines that look like settings but were folded into the previous value, at most one per entry.
    fn folded_entry_problems(&self, is_key: &dyn Fn(&str) -> bool) -> Vec<SyntaxProblem> {
        let text = self.text();
        let lines = if self.is_quoted { &self.lines[..] } else { &[] };
        let problem = |line: &SegmentStart| {
            let rest = &text[line.inside..];
            let end = rest.find([' ', '\n']).unwrap_or(rest.len());
            let (key, _) = rest[..end].split_once(['=', ':']).filter(|(key, _)| is_key(key))?;
            let entry = self.document.entry_at(line.inside)?;
            let is_within = entry.key_span.start < line.inside && text[..line.inside].ends_with(' ');
            let span = self.outer_span(Span::new(line.inside, line.inside + end));
            let kind = SyntaxKind::FoldedEntry { key: key.to_owned() };
            is_within.then_some(SyntaxProblem { kind, span, entry: Some(entry.index) })
        };
        let mut problems: Vec<SyntaxProblem> = lines.iter().filter_map(problem).collect();
        problems.dedup_by_key(|problem| problem.entry);
        problems
    }

    /// Returns the embedded text, parsed as a standalone file.
    #[must_use]
    pub(crate) fn document(&self) -> &Document {
        &self.document
    }

    /// Returns the whole embedded text.
    #[must_use]
    pub(crate) fn text(&self) -> &str {
        let source = self.document.source();
        source.borrowed_text(Span::new(0, source.bytes().len())).unwrap_or_default()
    }

    /// Whether each embedded line is also a separate line of the outer file.
    #[must_use]
    pub(crate) const fn has_own_lines(&self) -> bool {
        !self.is_quoted
    }

    /// Returns the span of the embedded text in the outer file.
    #[must_use]
    pub(crate) fn span(&self) -> Span {
        Span::new(self.lines.first().map_or(self.end, |line| line.outside), self.end)
    }

    /// Maps a span of the embedded text to the outer file.
    #[must_use]
    pub(crate) fn outer_span(&self, span: Span) -> Span {
        let start = self.outer_offset(span.start);
        // Map the last byte, so that the span does not extend into the next line's indentation.
        let end = if span.is_empty() { start } else { self.outer_offset(span.end - 1) + 1 };
        Span::new(start, end)
    }

    fn outer_offset(&self, inside: usize) -> usize {
        let line = self
            .lines
            .partition_point(|line| line.inside <= inside)
            .checked_sub(1)
            .map(|line| self.lines[line]);
        line.map_or(self.end, |line| line.outside + inside - line.inside)
    }

    /// Maps the start of an embedded line to the outer file, before the indentation. The offset after the
    /// last line maps to the end of the block.
    fn line_start(&self, inside: usize) -> Option<usize> {
        let line = self.lines.binary_search_by_key(&inside, |line| line.inside).ok();
        let text = self.text();
        let is_end = inside == text.len() && (text.ends_with('\n') || text.is_empty());
        line.map(|line| self.lines[line].outside - self.lines[line].spaces).or(is_end.then_some(self.end))
    }

    /// Maps a span of the outer file to the embedded text.
    fn inner_span(&self, span: Span) -> Span {
        let offset = |outside: usize| {
            let line = self.lines.partition_point(|line| line.outside <= outside).checked_sub(1);
            line.map_or(0, |line| self.lines[line].inside + outside - self.lines[line].outside)
        };
        let start = offset(span.start);
        Span::new(start, if span.is_empty() { start } else { offset(span.end - 1) + 1 })
    }

    /// Returns the embedded document together with its mapping to the outer file.
    #[must_use]
    pub(crate) fn mapped_document(&self) -> EmbeddedDocument<'_> {
        EmbeddedDocument { document: &self.document, text: self }
    }

    /// Calls `change` on the embedded counterpart of an outer entry, and maps the edit to the outer file.
    pub(crate) fn edit_entry(
        &self,
        entry: Entry<'_>,
        change: impl FnOnce(Entry<'_>) -> Option<Change>,
    ) -> Option<Change> {
        self.mapped_document().entry(entry).and_then(change).and_then(|change| self.change(change))
    }

    /// Maps an edit of the embedded text to the outer file. Returns `None` if the text is quoted or folded.
    #[must_use]
    pub(crate) fn change(&self, change: Change) -> Option<Change> {
        if self.is_quoted {
            return None;
        }
        let Change { span, text } = change;
        let indent = " ".repeat(self.indent);
        let is_deletion = text.is_empty() && !span.is_empty();
        let is_whole_lines = text.ends_with('\n') || is_deletion;
        Some(match (self.line_start(span.start), self.line_start(span.end)) {
            (Some(start), Some(end)) if is_whole_lines => {
                Change { span: Span::new(start, end), text: indent_lines(&text, &indent) }
            }
            // The last line has no trailing line break, so remove the one before it.
            (Some(_), None) if text.is_empty() && span.end == self.text().len() && span.start > 0 => Change {
                span: Span::new(self.outer_offset(span.start - 1), self.outer_offset(span.end)),
                text,
            },
            _ => {
                let span = Span::new(self.outer_offset(span.start), self.outer_offset(span.end));
                Change { span, text: text.replace('\n', &format!("\n{indent}")) }
            }
        })
    }

    /// Returns the syntax problems of the embedded text, with spans in the outer file.
    pub(crate) fn problems(&self, is_key: &dyn Fn(&str) -> bool) -> Vec<SyntaxProblem> {
        let problems = self.mapped_document().problems(is_key).into_iter();
        problems.chain(self.folded_entry_problems(is_key)).collect()
    }
}

impl EmbeddedText for Embedded {
    fn text(&self) -> &str {
        self.text()
    }

    fn outside(&self, span: Span) -> Span {
        self.outer_span(span)
    }

    fn inside(&self, span: Span) -> Span {
        self.inner_span(span)
    }

    fn outer_change(&self, change: Change) -> Option<Change> {
        self.change(change)
    }
}

fn indent_lines(text: &str, indent: &str) -> String {
    let lines: Vec<String> = text.split_inclusive('\n').map(|line| format!("{indent}{line}")).collect();
    lines.concat()
}
