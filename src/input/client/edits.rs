//! Edits the entries of a client. Each edit goes to the grammar of the file that contains the entry.

use std::sync::Arc;

use super::{
    entry::ClientEntry,
    insertion::{FileChange, Insertion, PrefixedInsertion},
    types::{Client, Settings},
};
use crate::{
    base::source::Span,
    input::document::{Change, Entry, NewEntry},
};

impl Client {
    /// Returns the name under which the client's file must set a Kafka key.
    #[must_use]
    pub fn name_of(&self, key: &str) -> String {
        match &self.settings {
            Settings::Plain(document) => document.name_of(key),
            Settings::Layered(flattened) => {
                let insertion = flattened.layered.insertion.as_ref();
                insertion.map_or_else(|| key.into(), |insertion| insertion.name(key))
            }
        }
    }

    /// Returns the edit that inserts an entry, after the specified one if possible.
    #[must_use]
    pub fn with_entry(&self, after: Option<ClientEntry<'_>>, new: NewEntry<'_>) -> Option<FileChange> {
        self.insert(after.map(|entry| entry.written()), new)
    }

    fn insert(&self, after: Option<Entry<'_>>, new: NewEntry<'_>) -> Option<FileChange> {
        match &self.settings {
            Settings::Plain(document) => Some((document.source().clone(), document.with_entry(after, new)?)),
            // The new key could replace a value that cannot be seen.
            Settings::Layered(flattened) if flattened.layered.may_override(new.key) => None,
            Settings::Layered(flattened) => flattened.layered.insertion.as_ref()?.insert(after, new),
        }
    }

    /// Returns the insertion for a client that is made of this client's keys under `prefix`.
    pub(crate) fn insertion_under(&self, prefix: String) -> Arc<dyn Insertion> {
        match &self.settings {
            Settings::Plain(document) => Arc::new(PrefixedInsertion { document: document.clone(), prefix }),
            Settings::Layered(_) => Arc::new(InsertionThroughClient { client: self.clone(), prefix }),
        }
    }

    /// Returns the escape sequence for a character that the encoding of the client's file cannot represent.
    #[must_use]
    pub fn escaped(&self, character: char) -> Option<String> {
        self.document().escaped(character)
    }
}

impl ClientEntry<'_> {
    /// Returns the edit that replaces the value, or `None` if that cannot be done reliably.
    #[must_use]
    pub fn with_value(&self, value: &str) -> Option<FileChange> {
        if self.setting_location().is_some_and(|at| !at.editable.value) {
            return None;
        }
        Some((self.source().clone(), self.written().with_value(value)?))
    }

    /// Returns the edit that replaces the key, and keeps any prefix that the file gives it.
    #[must_use]
    pub fn with_key(&self, key: &str) -> Option<FileChange> {
        if self.setting_location().is_some_and(|at| !at.editable.key) {
            return None;
        }

        let written = self.written();
        let change = if written.key == self.key {
            written.with_key(key)?
        } else {
            let start =
                written.key_span.start + self.source().borrowed_text(written.key_span)?.rfind(self.key)?;
            Change { span: Span::new(start, start + self.key.len()), text: key.into() }
        };
        Some((self.source().clone(), change))
    }

    /// Returns the edit that removes the entry, unless an overridden value would come back.
    #[must_use]
    pub fn removal_edit(&self) -> Option<FileChange> {
        if self.setting_location().is_some_and(|at| !at.editable.removal || at.overridden.is_some()) {
            return None;
        }
        Some((self.source().clone(), self.written().removal_edit()?))
    }
}

/// Adds keys under a prefix, wherever a layered client would add them.
struct InsertionThroughClient {
    client: Client,
    prefix: String,
}

impl Insertion for InsertionThroughClient {
    fn name(&self, key: &str) -> String {
        self.client.name_of(&format!("{}{key}", self.prefix))
    }

    fn insert(&self, after: Option<Entry<'_>>, new: NewEntry<'_>) -> Option<FileChange> {
        // Stacked files get a new key at the end of the last one, so that it overrides all of their lines.
        let after = if self.client.is_whole_file() { None } else { after };
        let key = format!("{}{}", self.prefix, new.key);
        self.client.insert(after, NewEntry { key: &key, ..new })
    }
}
