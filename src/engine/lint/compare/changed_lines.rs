//! Finds the lines that a change wrote or deleted. Spaces and quotes do not count.

use similar::{Algorithm, DiffTag, capture_diff_slices};

use super::old_files::OldFiles;
use crate::{
    base::{source::Source, stage::leaves_development},
    engine::lint::request::lookup::Lookup,
    input::client::FileSpan,
    workspace::git::display_path_in,
};

pub(super) struct ChangedLines<'a> {
    /// The base revision and, in a merge, the other parent.
    pub(super) bases: &'a [OldFiles<'a>],
    pub(super) lookup: &'a Lookup,
}

impl ChangedLines<'_> {
    /// Whether no base has a current line.
    pub(super) fn is_new(&self, at: &FileSpan) -> bool {
        self.bases
            .iter()
            .all(|base| base.source(at.source.name()).is_none_or(|old| missing_from(&old, at).is_some()))
    }

    /// Whether a current file differs from each base.
    pub(super) fn is_edited(&self, file: &Source) -> bool {
        self.bases.iter().all(|base| base.source(file.name()).is_none_or(|old| old.bytes() != file.bytes()))
    }

    /// Whether the file of a current line was named after a stage before production, and no longer is.
    pub(super) fn has_left_development(&self, at: &FileSpan) -> bool {
        let name = at.source.name();
        self.bases
            .iter()
            .all(|base| base.source(name).is_some_and(|old| leaves_development(old.name(), name)))
    }

    /// Whether an old line was edited or deleted, and not just moved within its file.
    pub(super) fn is_gone(&self, at: &FileSpan) -> bool {
        let old = lines(&at.source);
        let own = &old[at.line() - 1..last_line(at)];
        let count = |lines: &[Vec<u8>]| lines.windows(own.len()).filter(|window| *window == own).count();
        self.current(at).any(|now| now.is_none_or(|now| count(&lines(&now)) < count(&old)))
    }

    /// Returns the current file of a deleted line, and the number of the line that took its place.
    pub(super) fn successor(&self, at: &FileSpan) -> Option<(Source, usize)> {
        self.current(at).flatten().find_map(|now| missing_from(&now, at).map(|line| (now, line)))
    }

    /// Returns each file that took the place of an old line's file, or `None` for a deleted one.
    fn current(&self, at: &FileSpan) -> impl Iterator<Item = Option<Source>> {
        let files = &*self.lookup.file_system;
        self.bases[0].current_paths(at.source.name()).into_iter().map(move |path| {
            Some(Source::new(display_path_in(files, &path, &self.lookup.here), files.read(&path).ok()?))
        })
    }
}

/// Returns the line at which `other` would have the text of `at`, or `None` if it has that text.
fn missing_from(other: &Source, at: &FileSpan) -> Option<usize> {
    let edits = capture_diff_slices(Algorithm::Myers, &lines(&at.source), &lines(other));
    let mut changes = edits.iter().filter(|edit| matches!(edit.tag(), DiffTag::Delete | DiffTag::Replace));
    let change =
        changes.find(|edit| edit.old_range().start < last_line(at) && at.line() <= edit.old_range().end)?;
    Some(change.new_range().start + 1)
}

fn last_line(at: &FileSpan) -> usize {
    at.source.line_at(at.span.end.saturating_sub(1)).max(at.line())
}

fn lines(source: &Source) -> Vec<Vec<u8>> {
    let line = |number| {
        let text = source.line_span(number).map_or(&[][..], |span| &source.bytes()[span.start..span.end]);
        text.iter().copied().filter(|byte| !byte.is_ascii_whitespace() && !b"\"'".contains(byte)).collect()
    };
    (1..=source.line_at(source.bytes().len())).map(line).collect()
}
