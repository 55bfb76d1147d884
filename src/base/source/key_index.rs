//! Finds files by the keys that a probe found in them.

use std::sync::Arc;

use foldhash::HashMap;

use super::{search::Keys, watched::Lookups};

/// An index of files of one run. It notes each lookup, so that a change counts only if it adds or removes such a key.
pub(crate) struct KeyIndex<Id> {
    by_key: HashMap<u64, Vec<Id>>,
    lookups: Option<Arc<Lookups>>,
}

impl<Id> Default for KeyIndex<Id> {
    fn default() -> Self {
        Self { by_key: HashMap::default(), lookups: None }
    }
}

impl<Id: Copy> KeyIndex<Id> {
    pub(crate) fn insert(&mut self, keys: &Keys, file: Id) {
        if self.lookups.is_none() {
            self.lookups.clone_from(&keys.lookups);
        }
        for key in &keys.hashes {
            self.by_key.entry(*key).or_default().push(file);
        }
    }

    /// Returns the files that have `key`, in the order of their insertion.
    pub(crate) fn get(&self, key: &[u8]) -> &[Id] {
        self.by_key.get(&Lookups::note(self.lookups.as_deref(), key)).map_or(&[], Vec::as_slice)
    }
}
