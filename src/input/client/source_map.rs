//! Maps several files into one offset space, so that a span can point into any of them.

use crate::base::source::{Source, Span};

/// A virtual concatenation of files, so that one span type can point into any of them. The first file starts
/// at offset 0, so its spans need no translation.
#[derive(Debug)]
pub(crate) struct SourceMap {
    /// Each file with its first offset, in ascending order. Never empty.
    files: Vec<(usize, Source)>,
}

impl SourceMap {
    pub(crate) fn new(first: Source) -> Self {
        Self { files: vec![(0, first)] }
    }

    /// Appends a file unless it is already there.
    pub(crate) fn add(&mut self, source: &Source) {
        if self.start_of(source).is_none() {
            // The extra byte separates the end of one file from the start of the next.
            let start = self.files.last().map_or(0, |(start, last)| start + last.bytes().len() + 1);
            self.files.push((start, source.clone()));
        }
    }

    /// Translates a span within `source` to the offsets shared by all files.
    pub(crate) fn global_span(&self, source: &Source, span: Span) -> Option<Span> {
        self.start_of(source).map(|start| Span::new(start + span.start, start + span.end))
    }

    /// Returns the file in which a global span starts, and the span within that file.
    pub(crate) fn local_span(&self, span: Span) -> (&Source, Span) {
        let (start, source) = &self.files[self.files.partition_point(|(start, _)| *start <= span.start) - 1];
        let within = |offset: usize| offset.saturating_sub(*start).min(source.bytes().len());
        (source, Span::new(within(span.start), within(span.end)))
    }

    pub(crate) fn sources(&self) -> impl Iterator<Item = &Source> {
        self.files.iter().map(|(_, source)| source)
    }

    fn start_of(&self, source: &Source) -> Option<usize> {
        self.files.iter().find(|(_, known)| known.name() == source.name()).map(|(start, _)| *start)
    }
}
