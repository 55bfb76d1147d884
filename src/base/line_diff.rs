//! Compares the lines of two texts. Spaces, quotes and blank lines do not count.

use std::{collections::HashSet, ops::Range};

use similar::{Algorithm, DiffOp, DiffTag, capture_diff_slices};

use super::source::{Source, Span};

pub(crate) struct LineDiff {
    source: Source,
    pub(crate) other: Source,
    lines: SignificantLines,
    other_lines: SignificantLines,
    deletions: Vec<DiffOp>,
}

/// The lines of a file that count. Both lists have the same order.
struct SignificantLines {
    numbers: Vec<usize>,
    texts: Vec<Vec<u8>>,
}

/// The lines of a text in no order, to compare it with many others.
pub(crate) struct LineSet(HashSet<Vec<u8>>);

impl LineSet {
    pub(crate) fn of(source: &Source) -> Self {
        Self(significant_lines(source).texts.into_iter().collect())
    }

    /// Returns the percentage of these lines that `other` has too.
    pub(crate) fn percent_in(&self, other: &Self) -> usize {
        100 * self.0.intersection(&other.0).count() / self.0.len().max(1)
    }
}

impl LineDiff {
    pub(crate) fn new(source: Source, other: Source) -> Self {
        let lines = significant_lines(&source);
        let other_lines = significant_lines(&other);
        let mut deletions = capture_diff_slices(Algorithm::Myers, &lines.texts, &other_lines.texts);
        deletions.retain(|edit| matches!(edit.tag(), DiffTag::Delete | DiffTag::Replace));
        Self { source, other, lines, other_lines, deletions }
    }

    /// Returns the line at which the other file would have the lines of `span`, or `None` if it has them.
    pub(crate) fn missing_at(&self, span: Span) -> Option<usize> {
        let indices = self.lines_of(span);
        let edit = self
            .deletions
            .iter()
            .find(|edit| edit.old_range().start < indices.end && indices.start < edit.old_range().end)?;
        let line = self.other_lines.numbers.get(edit.new_range().start);
        Some(line.map_or(self.other.line_count() + 1, |line| *line))
    }

    /// Whether the other file has the lines of `span` less often.
    pub(crate) fn is_rarer(&self, span: Span) -> bool {
        let passage = &self.lines.texts[self.lines_of(span)];
        let count_in = |lines: &SignificantLines| {
            lines.texts.windows(passage.len()).filter(|window| *window == passage).count()
        };
        !passage.is_empty() && count_in(&self.other_lines) < count_in(&self.lines)
    }

    fn lines_of(&self, span: Span) -> Range<usize> {
        let first = self.source.line_at(span.start);
        let last = self.source.line_at(span.end.saturating_sub(1).max(span.start));
        let numbers = &self.lines.numbers;
        numbers.partition_point(|line| *line < first)..numbers.partition_point(|line| *line <= last)
    }
}

fn significant_lines(source: &Source) -> SignificantLines {
    let line = |number| {
        let span = source.line_span(number)?;
        let mut text = source.bytes()[span.start..span.end].to_vec();
        text.retain(|byte| !byte.is_ascii_whitespace() && !b"\"'".contains(byte));
        (!text.is_empty()).then_some((number, text))
    };
    let (numbers, texts) = (1..=source.line_count()).filter_map(line).unzip();
    SignificantLines { numbers, texts }
}
