//! Compares the lines of two texts. Spaces, quotes and blank lines do not count.

use std::ops::Range;

use similar::{Algorithm, DiffOp, DiffTag, capture_diff_slices};

use super::source::{Source, Span};

pub(crate) struct LineDiff {
    own: Source,
    pub(crate) other: Source,
    /// The numbers and the texts of the lines of both files.
    lines: [(Vec<usize>, Vec<Vec<u8>>); 2],
    deletions: Vec<DiffOp>,
}

impl LineDiff {
    pub(crate) fn new(own: Source, other: Source) -> Self {
        let lines = [&own, &other].map(significant_lines);
        let mut deletions = capture_diff_slices(Algorithm::Myers, &lines[0].1, &lines[1].1);
        deletions.retain(|edit| matches!(edit.tag(), DiffTag::Delete | DiffTag::Replace));
        Self { own, other, lines, deletions }
    }

    /// Returns the line at which the other file would have the lines of `span`, or `None` if it has them.
    pub(crate) fn missing_at(&self, span: Span) -> Option<usize> {
        let own = self.lines_of(span);
        let edit = self
            .deletions
            .iter()
            .find(|edit| edit.old_range().start < own.end && own.start < edit.old_range().end)?;
        Some(self.lines[1].0.get(edit.new_range().start).map_or(self.other.line_count() + 1, |line| *line))
    }

    /// Whether the other file has the lines of `span` less often.
    pub(crate) fn is_rarer(&self, span: Span) -> bool {
        let own = &self.lines[0].1[self.lines_of(span)];
        let count =
            |side: usize| self.lines[side].1.windows(own.len()).filter(|window| *window == own).count();
        !own.is_empty() && count(1) < count(0)
    }

    fn lines_of(&self, span: Span) -> Range<usize> {
        let [first, last] =
            [span.start, span.end.saturating_sub(1).max(span.start)].map(|at| self.own.line_at(at));
        let numbers = &self.lines[0].0;
        numbers.partition_point(|line| *line < first)..numbers.partition_point(|line| *line <= last)
    }
}

fn significant_lines(source: &Source) -> (Vec<usize>, Vec<Vec<u8>>) {
    let line = |number| {
        let span = source.line_span(number)?;
        let mut text = source.bytes()[span.start..span.end].to_vec();
        text.retain(|byte| !byte.is_ascii_whitespace() && !b"\"'".contains(byte));
        (!text.is_empty()).then_some((number, text))
    };
    (1..=source.line_count()).filter_map(line).unzip()
}
