//! A list with one item for each of some files of a run.

use std::ops::{Index, IndexMut};

use super::clients::FileId;

/// Items in the order in which they were added, each under the id of its file.
///
/// A run loads more files than it reports, so the ids in a report need not be consecutive.
#[derive(Clone, Debug)]
pub struct FileMap<T> {
    items: Vec<(FileId, T)>,
    /// The position of each id in `items`.
    positions: Vec<Option<usize>>,
}

impl<T> FileMap<T> {
    /// Creates an empty map in which [`Self::push`] gives out none of the ids below `count`.
    pub(crate) fn reserving(count: usize) -> Self {
        Self { items: Vec::new(), positions: vec![None; count] }
    }

    /// Adds an item under a new id, and returns that.
    pub fn push(&mut self, item: T) -> FileId {
        let id = self.next_id();
        self.insert(id, item);
        id
    }

    pub(crate) const fn next_id(&self) -> FileId {
        FileId(self.positions.len())
    }

    pub(crate) fn insert(&mut self, id: FileId, item: T) {
        self.positions.resize(self.positions.len().max(id.0 + 1), None);
        self.positions[id.0] = Some(self.items.len());
        self.items.push((id, item));
    }

    /// Returns the place of a file in the order of the items, or `None` if it has no item.
    pub(crate) fn position(&self, id: FileId) -> Option<usize> {
        *self.positions.get(id.0)?
    }

    pub(crate) fn contains(&self, id: FileId) -> bool {
        self.position(id).is_some()
    }

    /// Iterates over the items.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> + Clone {
        self.items.iter().map(|(_, item)| item)
    }

    pub(crate) fn iter_mut(&mut self) -> impl Iterator<Item = &mut T> {
        self.items.iter_mut().map(|(_, item)| item)
    }

    /// Iterates over the items with their ids.
    pub fn with_ids(&self) -> impl DoubleEndedIterator<Item = (FileId, &T)> + Clone {
        self.items.iter().map(|(id, item)| (*id, item))
    }

    /// Returns the number of items.
    pub const fn len(&self) -> usize {
        self.items.len()
    }

    /// Whether the map has no item.
    pub const fn is_empty(&self) -> bool {
        self.items.is_empty()
    }
}

impl<T> Default for FileMap<T> {
    fn default() -> Self {
        Self::reserving(0)
    }
}

/// Gives the items the ids from 0 on.
impl<T> FromIterator<T> for FileMap<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        let mut map = Self::default();
        for item in items {
            map.push(item);
        }
        map
    }
}

impl<T> Index<FileId> for FileMap<T> {
    type Output = T;

    fn index(&self, id: FileId) -> &T {
        &self.items[self.position(id).expect("the id of a file in the map")].1
    }
}

impl<T> IndexMut<FileId> for FileMap<T> {
    fn index_mut(&mut self, id: FileId) -> &mut T {
        let position = self.position(id).expect("the id of a file in the map");
        &mut self.items[position].1
    }
}
