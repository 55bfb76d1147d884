//! Extracts the source lines to display for a finding, with secrets hidden, control characters escaped and
//! long lines truncated around the highlight.

use miette::{MietteError, MietteSpanContents, SourceCode, SourceSpan, SpanContents};
use textwrap::core::display_width;

use crate::{
    analysis::report::Redaction,
    base::source::{Encoding, Position, Span},
    base::text::is_name_char,
    kafka::HIDDEN,
    render::{escaped, is_unsafe, push_escaped},
};

/// The source lines around some spans of a file, prepared for display.
///
/// Redaction, escaping and truncation change offsets, so the excerpt has its own text and maps each span into
/// it. miette reads this text instead of the file, but line and column numbers still refer to the file.
#[derive(Debug)]
pub(super) struct Excerpt {
    name: String,
    text: String,
    lines: Vec<ExcerptLine>,
    highlights: Vec<Highlight>,
}

/// A line of the excerpt.
#[derive(Debug)]
struct ExcerptLine {
    /// The 1-based line number in the file.
    number: usize,
    /// The offset of the line in the excerpt's text.
    start: usize,
}

/// A highlighted range of the excerpt, with its position in the original file.
#[derive(Clone, Copy, Debug)]
pub(super) struct Highlight {
    /// The offset and length in the excerpt's text.
    pub span: (usize, usize),
    position: Position,
}

/// The width of the line number and frame, in columns.
const GUTTER_WIDTH: usize = 8;

/// The width of the connector between a highlight and its label, in columns.
const CONNECTOR_WIDTH: usize = 4;

impl Excerpt {
    /// Extracts the lines of `spans` and their adjacent lines, limited to `width` columns. Only the first
    /// line of a multi-line span is highlighted.
    pub(super) fn of(file: &Redaction, spans: &[Span], width: usize) -> Self {
        let source = &file.source;
        let room = width.saturating_sub(GUTTER_WIDTH).max(20);
        let mut numbers: Vec<usize> = Vec::new();
        for span in spans {
            let line = source.line_at(span.start);
            let neighbours = [line.checked_sub(1), Some(line), Some(line + 1)];
            numbers.extend(
                neighbours
                    .into_iter()
                    .flatten()
                    .filter(|near| *near == line || is_context(file, *near, room)),
            );
        }
        numbers.sort_unstable();
        numbers.dedup();

        let mut excerpt = Self {
            name: escaped(source.name()).into_owned(),
            text: String::new(),
            lines: Vec::new(),
            highlights: Vec::new(),
        };
        for number in numbers {
            let Some(line) = source.line_span(number) else { continue };
            let on_line: Vec<Span> =
                spans.iter().filter(|span| source.line_at(span.start) == number).copied().collect();
            excerpt.push_line(file, number, line, &on_line, room);
        }

        // Order the highlights like the input spans, not by line.
        let highlights = std::mem::take(&mut excerpt.highlights);
        let positions = spans.iter().map(|span| source.position(span.start));
        excerpt.highlights = positions
            .filter_map(|position| highlights.iter().find(|mark| mark.position == position).copied())
            .collect();
        excerpt
    }

    /// Returns the highlights, in the order of the input spans.
    pub(super) fn highlights(&self) -> &[Highlight] {
        &self.highlights
    }

    /// Whether redaction left nothing but punctuation.
    pub(super) fn is_all_hidden(&self) -> bool {
        self.text.contains(HIDDEN)
            && !self.text.split(HIDDEN).any(|rest| rest.contains(char::is_alphanumeric))
    }

    /// Whether two highlights are in the same group of consecutive lines.
    pub(super) fn are_in_same_group(&self, mark: &Highlight, other: &Highlight) -> bool {
        self.line_group(mark.span.0) == self.line_group(other.span.0)
    }

    /// Returns the number of columns available for a label, which is attached to the middle of its highlight.
    pub(super) fn room_for_label(&self, mark: &Highlight, width: usize) -> usize {
        let (start, length) = mark.span;
        let line = self.text[..start].rfind('\n').map_or(0, |end| end + 1);
        let before =
            display_width(&self.text[line..start]) + display_width(&self.text[start..start + length]) / 2;
        width.saturating_sub(GUTTER_WIDTH + before + CONNECTOR_WIDTH)
    }

    /// Whether the highlighted text equals `text`, ignoring separators. Used to detect labels that only
    /// repeat the source.
    pub(super) fn highlight_matches(&self, mark: &Highlight, text: &str) -> bool {
        fn strip_separators(text: &str) -> impl Iterator<Item = char> {
            text.chars().filter(|char| !matches!(char, '=' | ':' | ' ' | '\t'))
        }
        let (start, length) = mark.span;
        strip_separators(&self.text[start..start + length]).eq(strip_separators(text))
    }

    fn push_line(&mut self, file: &Redaction, number: usize, line: Span, marked: &[Span], room: usize) {
        let start = self.text.len();
        self.lines.push(ExcerptLine { number, start });

        let cells = split_into_cells(file, line, marked.first().copied(), room);
        let visible = extend_to_whole_names(&cells, visible_range(&cells, marked.first().copied(), room));
        let cut_before = visible.start > 0 || cells.first().is_some_and(|cell| cell.from > line.start);
        let cut_after = visible.end < cells.len() || cells.last().is_some_and(|cell| cell.to < line.end);

        if cut_before {
            self.text.push('…');
        }
        let mut offsets = Vec::new();
        for cell in &cells[visible] {
            offsets.push((cell.from, cell.to, self.text.len()));
            self.text.push_str(&cell.text);
        }
        let end = self.text.len();
        if cut_after {
            self.text.push('…');
        }
        self.text.push('\n');

        // Translate each span from offsets in the file to offsets in the excerpt.
        for mark in marked {
            let from = offsets.iter().find(|(_, to, _)| *to > mark.start).map_or(end, |(_, _, at)| *at);
            let to = offsets.iter().find(|(from, _, _)| *from >= mark.end).map_or(end, |(_, _, at)| *at);
            let to = if mark.is_empty() { from } else { to.max(from) };
            // End the highlight at the output width, even if a name extends beyond it.
            let to = if to - start > room {
                offset_at_width(&self.text[start..to], room).map_or(to, |last| start + last).max(from)
            } else {
                to
            };
            self.highlights
                .push(Highlight { span: (from, to - from), position: file.source.position(mark.start) });
        }
    }

    /// Returns the first and last index of the group of consecutive lines that contains `offset`.
    fn line_group(&self, offset: usize) -> (usize, usize) {
        let current = self.lines.partition_point(|line| line.start <= offset).saturating_sub(1);
        let joined = |index: usize| self.lines[index].number + 1 == self.lines[index + 1].number;
        let first = (0..current).rev().take_while(|index| joined(*index)).last().unwrap_or(current);
        let last = (current..self.lines.len() - 1)
            .take_while(|index| joined(*index))
            .last()
            .map_or(current, |index| index + 1);
        (first, last)
    }
}

/// Supplies miette with whole groups of consecutive lines, numbered as in the original file.
impl SourceCode for Excerpt {
    fn read_span<'a>(
        &'a self,
        span: &SourceSpan,
        context_before: usize,
        _: usize,
    ) -> Result<Box<dyn SpanContents<'a> + 'a>, MietteError> {
        let (first, last) = self.line_group(span.offset());
        if self.line_group(span.offset() + span.len().saturating_sub(1)) != (first, last) {
            return Err(MietteError::OutOfBounds);
        }

        let start = self.lines[first].start;
        let end = self.lines.get(last + 1).map_or(self.text.len(), |line| line.start);
        let data = &self.text.as_bytes()[start..end];

        // miette requests no context when it looks up a position, and context when it fetches the lines to
        // display.
        let mark = self
            .highlights
            .iter()
            .find(|mark| context_before == 0 && mark.span == (span.offset(), span.len()));
        let (line, column) = mark.map_or((self.lines[first].number - 1, 0), |mark| {
            (mark.position.line - 1, mark.position.column - 1)
        });

        let contents = MietteSpanContents::new_named(
            self.name.clone(),
            data,
            (start, end - start).into(),
            line,
            column,
            last - first + 1,
        );
        Ok(Box::new(contents))
    }
}

/// Whether a line is shown as context: it is not blank, and nothing in it would be masked.
fn is_context(file: &Redaction, number: usize, room: usize) -> bool {
    let is_blank = |line: Span| file.source.bytes()[line.start..line.end].trim_ascii().is_empty();
    let line = file.source.line_span(number);
    line.is_some_and(|line| !is_blank(line) && file.is_safe_context(displayable_span(file, line, None, room)))
}

/// Returns the part of a line that may be displayed. For a long line, this is the part near `mark`.
fn displayable_span(file: &Redaction, line: Span, mark: Option<Span>, room: usize) -> Span {
    let center = mark.map_or(line.start, |mark| mark.start).clamp(line.start, line.end);
    file.source.whole_characters(Span::new(
        center.saturating_sub(4 * room).max(line.start),
        line.end.min(center + 8 * room),
    ))
}

/// The smallest unit of truncation: one character of the file, or a whole secret.
struct Cell {
    from: usize,
    to: usize,
    text: String,
    width: usize,
}

/// Splits the displayable part of a line into cells. For a long line, this is the part near `mark`.
fn split_into_cells(file: &Redaction, line: Span, mark: Option<Span>, room: usize) -> Vec<Cell> {
    let source = &file.source;
    let near = displayable_span(file, line, mark, room);
    let mut hidden = file.hidden_within(near).into_iter().peekable();

    let mut cells: Vec<Cell> = Vec::new();
    let mut offset = near.start;
    for char in source.text(near).chars() {
        let length = if source.encoding() == Encoding::Latin1 { 1 } else { char.len_utf8() };
        let from = offset;
        let to = offset + length;
        offset = to;

        while hidden.peek().is_some_and(|secret| secret.end <= from) {
            hidden.next();
        }
        match hidden.peek() {
            Some(secret) if secret.start < to => match cells.last_mut() {
                Some(cell) if cell.from >= secret.start && cell.text == HIDDEN => cell.to = to,
                _ => cells.push(Cell { from, to, text: HIDDEN.into(), width: HIDDEN.len() }),
            },
            _ => cells.push(char_cell(from, to, char)),
        }
    }
    cells
}

fn char_cell(from: usize, to: usize, char: char) -> Cell {
    let mut text = String::new();
    let width = match char {
        '\t' => {
            text.push(' ');
            1
        }
        char => {
            push_escaped(&mut text, char);
            if is_unsafe(char) { text.len() } else { textwrap::core::display_width(&text) }
        }
    };
    Cell { from, to, text, width }
}

/// Returns the range of cells that fits in `room` columns. It starts at the first cell unless that would hide
/// `mark`.
fn visible_range(cells: &[Cell], mark: Option<Span>, room: usize) -> std::ops::Range<usize> {
    let width = |cells: &[Cell]| cells.iter().map(|cell| cell.width).sum::<usize>();
    if width(cells) <= room {
        return 0..cells.len();
    }
    let marked = mark.map_or(0, |mark| cells.iter().take_while(|cell| cell.to <= mark.start).count());
    let mut first = 0;
    if width(&cells[..marked]) > room / 2 {
        first = marked;
        let mut before = 0;
        while first > 0 && before + cells[first - 1].width <= room / 4 {
            first -= 1;
            before += cells[first].width;
        }
    }
    // Reserve two columns for the ellipses at either end.
    let mut used = 2;
    let fits = cells[first..].iter().take_while(|cell| {
        used += cell.width;
        used <= room
    });
    first..first + fits.count()
}

/// Extends a range so that names and addresses at either end are not cut, unless they are implausibly long.
fn extend_to_whole_names(cells: &[Cell], visible: std::ops::Range<usize>) -> std::ops::Range<usize> {
    /// The maximum number of characters by which a name may exceed the output width.
    const MAX_OVERFLOW: usize = 120;
    let is_name_cell = |cell: &&Cell| cell.text != HIDDEN && cell.text.chars().all(is_name_char);
    let before = cells[..visible.start].iter().rev().take_while(is_name_cell).count();
    let after = cells[visible.end..].iter().take_while(is_name_cell).count();
    let start =
        if before > MAX_OVERFLOW || visible.is_empty() { visible.start } else { visible.start - before };
    let end = if after > MAX_OVERFLOW || visible.is_empty() { visible.end } else { visible.end + after };
    start..end
}

/// Returns the end offset of the last character that fits in `columns`.
fn offset_at_width(text: &str, columns: usize) -> Option<usize> {
    let mut width = 0;
    let ends = text.char_indices().map(|(at, char)| (at + char.len_utf8(), char));
    let within = ends.take_while(|(_, char)| {
        width += display_width(char.encode_utf8(&mut [0; 4]));
        width <= columns
    });
    within.last().map(|(end, _)| end)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{base::source::Source, input::reader};

    fn excerpt(text: &str, spans: &[Span], width: usize) -> Excerpt {
        let file = reader::read(Source::new("a.properties", text.as_bytes().to_vec()));
        Excerpt::of(&Redaction::of(&file), spans, width)
    }

    #[test]
    fn context_omits_empty_lines_and_secrets() {
        let result = excerpt("ssl.key.password=hunter2\nacks=1\n\nlinger.ms=5\n", &[Span::new(25, 31)], 80);
        assert_eq!(result.text, "acks=1\n");
        assert_eq!(result.highlights[0].span, (0, 6));
        assert_eq!(result.highlights[0].position, Position { line: 2, column: 1 });
    }

    #[test]
    fn long_line_is_truncated_around_the_highlight() {
        let text = format!("client.id={}\u{1b}{}", "x".repeat(1000), "y".repeat(1000));
        let start = excerpt(&text, &[Span::new(0, 1)], 80);
        assert!(start.text.starts_with("client.id=xxx") && start.text.ends_with("x…\n"), "{}", start.text);
        assert!(start.text.chars().count() <= 74);
        let middle = excerpt(&text, &[Span::new(1010, 1011)], 80);
        assert!(
            middle.text.starts_with("…xxx")
                && middle.text.contains("\\u001byyy")
                && middle.text.ends_with("y…\n")
        );
        let (at, length) = middle.highlights[0].span;
        assert_eq!(&middle.text[at..at + length], "\\u001b");
    }

    #[test]
    fn long_class_name_is_kept_but_its_highlight_is_clipped() {
        let class = "software.amazon.msk.auth.iam.IAMClientCallbackHandler";
        let text = format!("sasl.client.callback.handler.class={class}  # and so on, and so on\n");
        let result = excerpt(&text, &[Span::new(0, 88)], 60);
        assert!(result.text.ends_with(&format!("{class}…\n")), "{}", result.text);
        assert_eq!(result.highlights[0].span, (0, 52));
    }

    #[test]
    fn distant_spans_form_separate_groups() {
        let text = &"acks=1\n".repeat(6);
        let result = excerpt(text, &[Span::new(35, 36), Span::new(0, 1)], 80);
        assert_eq!(result.lines.iter().map(|line| line.number).collect::<Vec<_>>(), [1, 2, 5, 6]);
        assert_eq!(result.highlights.iter().map(|mark| mark.position.line).collect::<Vec<_>>(), [6, 1]);
        assert_eq!((result.line_group(0), result.line_group(result.lines[2].start)), ((0, 1), (2, 3)));
    }

    #[test]
    fn highlight_comparison_ignores_separators() {
        let text = "linger.ms = 1\n";
        let result = excerpt(text, &[Span::new(0, 13)], 80);
        assert!(result.highlight_matches(&result.highlights[0], "linger.ms=1"));
        assert!(!result.highlight_matches(&result.highlights[0], "linger.ms=2"));
    }
}
