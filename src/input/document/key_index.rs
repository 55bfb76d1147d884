//! A hash index that finds the last entry with a key in constant time.

use std::hash::BuildHasher;

// Tests count the probes, so they need a fixed seed.
#[cfg(test)]
use foldhash::quality::FixedState as RandomState;
#[cfg(not(test))]
use foldhash::quality::RandomState;

/// An open-addressing hash table from each key to its last entry. It stores indices instead of copies of the
/// keys, because ten thousand files may be in memory at once.
pub(crate) struct KeyIndex {
    hasher: RandomState,
    /// Each slot is an entry's index plus one, or 0 if empty. There are at least twice as many slots as
    /// entries.
    slots: Box<[u32]>,
}

impl KeyIndex {
    /// Indexes the entries `0..entries` by the names that `name_of` returns.
    pub(crate) fn new<'a>(entries: usize, name_of: impl Fn(usize) -> &'a str) -> Self {
        let slots = vec![0; (2 * entries).next_power_of_two()].into();
        let mut names = Self { hasher: RandomState::default(), slots };
        for index in 0..entries {
            let slot = names.find_slot(name_of(index), &name_of);
            names.slots[slot] = u32::try_from(index + 1).unwrap_or(u32::MAX);
        }
        names
    }

    /// Returns the index of the last entry with this name.
    pub(crate) fn last<'a>(&self, name: &str, name_of: impl Fn(usize) -> &'a str) -> Option<usize> {
        (self.slots[self.find_slot(name, name_of)] as usize).checked_sub(1)
    }

    /// Returns the slot that contains `name`, or the empty slot where it belongs.
    fn find_slot<'a>(&self, name: &str, name_of: impl Fn(usize) -> &'a str) -> usize {
        let mask = self.slots.len() - 1;
        let mut slot = usize::try_from(self.hasher.hash_one(name) & mask as u64).unwrap_or_default();
        while let Some(index) = (self.slots[slot] as usize).checked_sub(1) {
            crate::base::source::steps::count(1);
            if name_of(index) == name {
                break;
            }
            slot = (slot + 1) & mask;
        }
        slot
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lookup_returns_the_last_entry_with_a_name() {
        let all: Vec<String> = (0..100).map(|number| format!("k{}", number % 40)).collect();
        let names = KeyIndex::new(all.len(), |index| &all[index]);
        for name in 0..50 {
            let last = all.iter().rposition(|other| *other == format!("k{name}"));
            assert_eq!(names.last(&format!("k{name}"), |index| &all[index]), last);
        }
        assert_eq!(KeyIndex::new(0, |_| "").last("k", |_| ""), None);
    }
}
