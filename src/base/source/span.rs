//! Locations in a file, as byte ranges or as lines and columns.

use std::fmt;

/// A half-open range of byte offsets into a file as it is on disk.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Span {
    /// Offset of the first byte.
    pub start: usize,
    /// Offset just past the last byte.
    pub end: usize,
}

impl Span {
    /// Returns the span of a byte range within this span. The range is cut off at its end.
    pub(crate) fn part(self, range: std::ops::Range<usize>) -> Self {
        let [start, end] = [range.start, range.end].map(|at| self.start + at.min(self.len()));
        Self::new(start, end.max(start))
    }

    /// Sorts spans and joins those that overlap.
    pub(crate) fn merge_overlapping(spans: &mut Vec<Self>) {
        spans.sort_unstable();
        spans.dedup_by(|next, previous| {
            let overlaps = next.start < previous.end;
            if overlaps {
                *previous = previous.cover(*next);
            }
            overlaps
        });
    }

    /// Creates the span `start..end`.
    #[must_use]
    pub const fn new(start: usize, end: usize) -> Self {
        Self { start, end }
    }

    /// Creates an empty span at `offset`.
    #[must_use]
    pub const fn at(offset: usize) -> Self {
        Self::new(offset, offset)
    }

    /// Length in bytes.
    #[must_use]
    pub const fn len(self) -> usize {
        self.end - self.start
    }

    /// Whether the span has zero length.
    #[must_use]
    pub const fn is_empty(self) -> bool {
        self.start == self.end
    }

    /// Whether the span contains the byte at `offset`.
    #[must_use]
    pub const fn contains(self, offset: usize) -> bool {
        self.start <= offset && offset < self.end
    }

    /// Returns the smallest span that covers both spans.
    #[must_use]
    pub fn cover(self, other: Self) -> Self {
        Self::new(self.start.min(other.start), self.end.max(other.end))
    }
}

/// A 1-based line and column. Columns count characters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Position {
    /// The 1-based line number.
    pub line: usize,
    /// The 1-based column, in characters.
    pub column: usize,
}

impl fmt::Display for Position {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.line, self.column)
    }
}
