//! Where and how a fix adds a key to a client.

use crate::{
    base::source::Source,
    input::document::{Change, Document, Entry, NewEntry},
};

/// A change, with the file that it applies to.
pub type FileChange = (Source, Change);

/// Adds keys to a client's own file.
pub(crate) trait Insertion: Send + Sync {
    /// Returns the name under which the file must set a Kafka key.
    fn name(&self, key: &str) -> String;

    /// Returns the edit that adds a setting, or `None` if that cannot be done safely.
    ///
    /// `after` is the entry that the finding is about, in the parsed file that holds it.
    fn insert(&self, after: Option<Entry<'_>>, new: NewEntry<'_>) -> Option<FileChange>;
}

/// Adds keys under a prefix, using the grammar of a document.
pub(crate) struct PrefixedInsertion {
    pub(crate) document: Document,
    pub(crate) prefix: String,
}

impl Insertion for PrefixedInsertion {
    fn name(&self, key: &str) -> String {
        self.document.name_of(&format!("{}{key}", self.prefix))
    }

    fn insert(&self, after: Option<Entry<'_>>, new: NewEntry<'_>) -> Option<FileChange> {
        let after = after.filter(|entry| entry.document().id() == self.document.id());
        let key = format!("{}{}", self.prefix, new.key);
        let change = self.document.with_entry(after, NewEntry { key: &key, ..new })?;
        Some((self.document.source().clone(), change))
    }
}
