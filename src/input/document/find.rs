//! Looks up the entries of a document by key, offset or line.

use std::sync::OnceLock;

use super::{
    key_index::KeyIndex,
    types::{Document, Entry},
};
use crate::base::source::Span;

impl Document {
    /// Returns the last entry with this key, which is the one that takes effect.
    #[must_use]
    pub fn last(&self, key: &str) -> Option<Entry<'_>> {
        self.find_last(&self.parsed.lookups.by_key, |index| self.key(index), key)
    }

    /// Returns the last entry whose key is spelt `name` in the file.
    #[must_use]
    pub fn last_by_raw_key(&self, name: &str) -> Option<Entry<'_>> {
        self.find_last(&self.parsed.lookups.by_raw_key, |index| self.entry(index).raw_key(), name)
    }

    fn find_last<'a>(
        &'a self,
        names: &OnceLock<KeyIndex>,
        name_of: impl Fn(usize) -> &'a str,
        name: &str,
    ) -> Option<Entry<'a>> {
        let names = names.get_or_init(|| KeyIndex::new(self.parsed.records.len(), &name_of));
        names.last(name, name_of).map(|index| self.entry(index))
    }

    /// Returns the entry that contains `offset` or ends at it.
    #[must_use]
    pub fn entry_at(&self, offset: usize) -> Option<Entry<'_>> {
        crate::base::source::steps::count(1);
        let next = self.parsed.records.partition_point(|record| record.key.span().start <= offset);
        next.checked_sub(1).map(|index| self.entry(index)).filter(|entry| offset <= entry.span().end)
    }

    /// Returns the entry that covers a line.
    #[must_use]
    pub fn entry_on(&self, line: usize) -> Option<Entry<'_>> {
        let next = self.parsed.records.partition_point(|record| record.line as usize <= line);
        next.checked_sub(1).map(|index| self.entry(index)).filter(|entry| line <= entry.last_line)
    }

    /// Returns the spans that refer to the text at `span`, such as YAML aliases; see
    /// [`Grammar::uses`](super::Grammar::uses).
    #[must_use]
    pub fn uses(&self, span: Span) -> Vec<Span> {
        self.parsed.grammar.uses(span)
    }

    /// Returns the index of the entry directly below a comment, skipping any further comment lines.
    #[must_use]
    pub fn entry_below(&self, comment: usize) -> Option<usize> {
        let line = self.comment(comment).line;
        let next = self.parsed.records.partition_point(|record| record.line as usize <= line);
        let below = self.first_joined_line(self.parsed.records.get(next)?.line as usize);
        let between = self
            .parsed
            .comments
            .partition_point(|other| (other.line as usize) < below)
            .checked_sub(comment + 1)?;
        (line + 1 + between == below).then_some(next)
    }
}
