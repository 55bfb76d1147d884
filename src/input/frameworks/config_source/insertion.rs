//! Inserts a setting for one of an application's clients without affecting other profiles.

use std::{collections::HashMap, sync::Arc};

use super::{file::join_path, names::variable_name, property::PropertySource};
use crate::input::{
    client::{FileChange, Insertion},
    document::{Entry, NewEntry},
};

/// An assignment to a client key under one set of profiles.
pub(super) struct KeyAssignment {
    pub(super) raw_key: String,
    pub(super) rank: usize,
    pub(super) is_profile_specific: bool,
    pub(super) sources: Arc<[Arc<PropertySource>]>,
}

/// The assignments to each key of one client, under all profiles.
pub(super) type Assignments = HashMap<String, Vec<KeyAssignment>>;

/// Adds keys to a map in one property source.
pub(super) struct PropertyInsertion {
    pub(super) target: Arc<PropertySource>,
    /// Whether the target is read only under some profiles, in which case it may override shared properties.
    pub(super) is_profile_specific: bool,
    pub(super) map: Vec<String>,
    /// Whether dotted keys must be written as nested YAML maps.
    pub(super) nests_keys: bool,
    /// Whether a key with dots must be in brackets.
    pub(super) needs_brackets: bool,
    pub(super) assignments: Arc<Assignments>,
}

impl PropertyInsertion {
    fn path(&self, map: &[String], key: &str) -> Vec<String> {
        let key: Vec<String> = if self.needs_brackets && key.contains('.') {
            vec![format!("[{key}]")]
        } else {
            key.split(|char| char == '.' && self.nests_keys).map(str::to_owned).collect()
        };
        self.target.name_prefix.iter().chain(map).cloned().chain(key).collect()
    }

    /// Returns the property path with which a profile can override an inherited `key`. Reuses the inherited
    /// property's name, since another name might not take precedence.
    fn overriding_path(&self, key: &str) -> Option<Vec<String>> {
        let is_loaded =
            |other: &&KeyAssignment| other.sources.iter().any(|source| Arc::ptr_eq(source, &self.target));
        let inherited = self.assignments.get(key)?.iter().rfind(is_loaded)?;
        if !self.is_profile_specific || inherited.is_profile_specific || inherited.raw_key.contains('[') {
            return None;
        }
        let name = &inherited.raw_key;
        let in_map = name.strip_suffix(key).and_then(|map| Some((map.strip_suffix('.')?, key)));
        let (map, key) = in_map.or_else(|| name.rsplit_once('.'))?;
        Some(self.path(&map.split('.').map(str::to_owned).collect::<Vec<_>>(), key))
    }

    /// Whether inserting `key` could override a property set by another profile.
    fn may_shadow_other_profile(&self, key: &str) -> bool {
        let name = format!("{}.{key}", self.map.join("."));
        self.assignments.get(key).into_iter().flatten().any(|other| {
            let rank = other.sources.iter().position(|source| Arc::ptr_eq(source, &self.target));
            let may_override = self.is_profile_specific && !other.is_profile_specific;
            rank.is_some_and(
                |rank| if rank > other.rank { !may_override } else { !other.raw_key.ends_with(&name) },
            )
        })
    }
}

impl Insertion for PropertyInsertion {
    fn name(&self, key: &str) -> String {
        join_path(&self.path(&self.map, key))
    }

    fn insert(&self, after: Option<Entry<'_>>, new: NewEntry<'_>) -> Option<FileChange> {
        let file = self.target.file.as_ref()?;
        if self.may_shadow_other_profile(new.key) {
            return None;
        }

        let mut neighbours: Vec<usize> =
            self.target.properties().map(|property| property.location.entry().index).collect();
        neighbours.sort_unstable();
        let is_neighbour = |entry: &Entry<'_>| {
            entry.document().id() == file.document.id() && neighbours.contains(&entry.index)
        };
        let after = after.filter(is_neighbour).map(|entry| entry.index);
        let path = self.overriding_path(new.key).unwrap_or_else(|| self.path(&self.map, new.key));
        Some((file.document.source().clone(), file.insert(&neighbours, after, &path, new)?))
    }
}

/// Inserts client settings as environment variables.
pub(super) struct VariableInsertion {
    pub(super) variables: Option<Arc<dyn Insertion>>,
    pub(super) map: Vec<String>,
}

impl Insertion for VariableInsertion {
    fn name(&self, key: &str) -> String {
        variable_name(&format!("{}.{key}", self.map.join(".")))
    }

    fn insert(&self, after: Option<Entry<'_>>, new: NewEntry<'_>) -> Option<FileChange> {
        self.variables.as_ref()?.insert(after, NewEntry { key: &self.name(new.key), ..new })
    }
}
