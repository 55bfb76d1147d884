//! Finds the lines that a change wrote or deleted. Spaces and quotes do not count.

use std::{cell::RefCell, collections::HashMap, rc::Rc};

use super::old_files::OldFiles;
use crate::{
    base::{
        line_diff::LineDiff,
        source::{FileSpan, Source},
        stage::leaves_development,
    },
    engine::request::lookup::Lookup,
    workspace::git::display_path_in,
};

pub(super) struct ChangedLines<'a> {
    /// The base revision and, in a merge, the other parent.
    pub(super) bases: &'a [OldFiles<'a>],
    pub(super) lookup: &'a Lookup,
    /// The comparisons of each text, by its address and by whether it is old. A file can have hundreds of clients.
    pub(super) diffs: RefCell<HashMap<(*const u8, bool), Diffs>>,
}

/// A file's comparison with each of its counterparts, or `None` where it has none.
type Diffs = Rc<[Option<LineDiff>]>;

impl ChangedLines<'_> {
    /// Returns the files of the commit that the change is compared with. A merge has its other parent as a further base.
    pub(super) fn base(&self) -> &OldFiles<'_> {
        &self.bases[0]
    }

    /// Whether no base has a current line.
    pub(super) fn is_new(&self, at: &FileSpan) -> bool {
        let diffs =
            self.compare(&at.source, false, self.bases.iter().map(|base| base.source(at.source.name())));
        diffs.iter().flatten().all(|diff| diff.missing_at(at.span).is_some())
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
        self.current(at).iter().any(|diff| diff.as_ref().is_none_or(|diff| diff.is_rarer(at.span)))
    }

    /// Returns the current file of a deleted line, and the number of the line that took its place.
    pub(super) fn successor(&self, at: &FileSpan) -> Option<(Source, usize)> {
        self.current(at)
            .iter()
            .flatten()
            .find_map(|diff| Some((diff.other.clone(), diff.missing_at(at.span)?)))
    }

    /// Compares the file of an old line with each file that took its place.
    fn current(&self, at: &FileSpan) -> Diffs {
        let files = &*self.lookup.file_system;
        let others = self.bases[0].current_paths(at.source.name()).into_iter().map(|path| {
            Some(Source::new(display_path_in(files, &path, &self.lookup.here), files.read(&path).ok()?))
        });
        self.compare(&at.source, true, others)
    }

    fn compare(&self, source: &Source, is_old: bool, others: impl Iterator<Item = Option<Source>>) -> Diffs {
        let diffs = || others.map(|other| Some(LineDiff::new(source.clone(), other?))).collect();
        self.diffs.borrow_mut().entry((source.bytes().as_ptr(), is_old)).or_insert_with(diffs).clone()
    }
}
