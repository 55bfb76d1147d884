//! Adds a key to one client of an application without changing it under other profiles.

use std::{collections::HashMap, sync::Arc};

use super::{file::join_path, names::variable_name, property::PropertySource};
use crate::{
    base::sort::Sort,
    base::source::Source,
    input::client::Insertion,
    input::document::{Change, Entry, NewEntry},
};

/// A property that sets a key in some environment.
pub(super) struct Assignment {
    pub(super) written: String,
    pub(super) rank: usize,
    pub(super) sources: Arc<[Arc<PropertySource>]>,
}

/// The assignments to each key of one client, under all profiles.
pub(super) type Assignments = HashMap<String, Vec<Assignment>>;

/// Adds keys to a map in one property source.
pub(super) struct PropertyInsertion {
    pub(super) target: Arc<PropertySource>,
    pub(super) map: Vec<String>,
    /// Whether each part of a key must be a YAML map of its own.
    pub(super) nests_keys: bool,
    /// Whether a key with dots must be in brackets.
    pub(super) needs_brackets: bool,
    pub(super) assignments: Arc<Assignments>,
}

impl PropertyInsertion {
    fn path(&self, key: &str) -> Vec<String> {
        let key: Vec<String> = if self.needs_brackets && key.contains('.') {
            vec![format!("[{key}]")]
        } else {
            key.split(|char| char == '.' && self.nests_keys).map(str::to_owned).collect()
        };
        self.target.name_prefix.iter().chain(&self.map).cloned().chain(key).collect()
    }

    /// Whether the new property could override one that another profile sets.
    fn shadows(&self, key: &str) -> bool {
        let name = format!("{}.{key}", self.map.join("."));
        self.assignments.get(key).into_iter().flatten().any(|other| {
            let rank = other.sources.iter().position(|source| Arc::ptr_eq(source, &self.target));
            rank.is_some_and(|rank| rank > other.rank || !other.written.ends_with(&name))
        })
    }
}

impl Insertion for PropertyInsertion {
    fn name(&self, key: &str) -> String {
        join_path(&self.path(key))
    }

    fn insert(&self, after: Option<Entry<'_>>, new: NewEntry<'_>) -> Option<(Source, Change)> {
        let file = self.target.file.as_ref().filter(|_| !self.shadows(new.key))?;
        let mut neighbours: Vec<usize> =
            self.target.properties().map(|property| property.location.entry().index).collect();
        neighbours.order_by(Ord::cmp);
        let is_neighbour = |entry: &Entry<'_>| {
            std::ptr::eq(entry.document(), Arc::as_ptr(&file.document.shared()))
                && neighbours.contains(&entry.index)
        };
        let after = after.filter(is_neighbour).map(|entry| entry.index);
        Some((file.document.source().clone(), file.insert(&neighbours, after, &self.path(new.key), new)?))
    }
}

/// Adds keys to a map as environment variables.
pub(super) struct VariableInsertion {
    pub(super) variables: Option<Arc<dyn Insertion>>,
    pub(super) map: Vec<String>,
}

impl Insertion for VariableInsertion {
    fn name(&self, key: &str) -> String {
        variable_name(&format!("{}.{key}", self.map.join(".")))
    }

    fn insert(&self, after: Option<Entry<'_>>, new: NewEntry<'_>) -> Option<(Source, Change)> {
        self.variables.as_ref()?.insert(after, NewEntry { key: &self.name(new.key), ..new })
    }
}
