//! Finds the names that a patch, a replacement or a values file touches, without applying it.

use std::{collections::BTreeSet, sync::Arc};

use super::{kustomization::is_listed, strict_yaml::Tree};
use crate::input::search::words;

/// The fields of a resource that give no setting to a client.
const UNRELATED_FIELDS: &str = "affinity apiVersion kind livenessProbe metadata nodeSelector ports readinessProbe \
    resources securityContext startupProbe tolerations";
/// The kinds in which Kustomize merges lists by name. It replaces the lists of a custom resource.
const WORKLOADS: &str = "CronJob DaemonSet Deployment Job Pod ReplicaSet StatefulSet";

/// One step of a kustomization.
pub(super) enum Edit {
    /// A strategic merge patch.
    Merge(Arc<Tree>),
    /// An operation of a JSON patch, or a replacement.
    Field {
        path: Vec<String>,
        operation: String,
        value: Option<Arc<Tree>>,
    },
    /// The entries of a generator, which are merged into the old ones or replace them.
    Generate {
        entries: String,
        replaces: bool,
    },
    /// A new name or tag for the image with this name.
    Image(String),
    Unreadable,
}

/// The keys, variables and words that an edit adds, changes or removes.
#[derive(Default)]
pub(super) struct Touched(pub(super) BTreeSet<String>);

impl Edit {
    /// Reads an operation of a JSON patch.
    pub(super) fn from_operation(node: &Tree) -> Vec<Self> {
        let operation = node.string("op");
        if operation == "test" {
            return Vec::new();
        }

        let pointers = node.all("path").chain(node.all("from"));
        let edit = |pointer: &Arc<Tree>| Self::Field {
            path: pointer
                .text
                .split('/')
                .skip(1)
                .map(|part| part.replace("~1", "/").replace("~0", "~"))
                .collect(),
            operation: operation.into(),
            value: node.all("value").next_back().cloned(),
        };
        pointers.map(edit).collect()
    }

    /// Reads the field path of a replacement, such as `env.[name=ACKS].value`.
    pub(super) fn from_field_path(text: &str) -> Self {
        let mut is_in_brackets = false;
        let mut previous = ' ';
        let parts = text.trim_start_matches('.').split(|c| {
            is_in_brackets = c == '[' || (is_in_brackets && c != ']');
            std::mem::replace(&mut previous, c) != '\\' && c == '.' && !is_in_brackets
        });
        let path = parts.map(|part| part.replace(['[', ']', '\\'], "")).collect();
        Self::Field { path, operation: "replace".into(), value: None }
    }

    /// Returns the value of an operation on a path such as `…/env/0/value`.
    pub(super) fn variable_value(&self) -> Option<String> {
        let Self::Field { path, value: Some(value), .. } = self else { return None };
        matches!(&path[..], [.., list, _, field] if list == "env" && field == "value")
            .then(|| value.text.clone())
    }

    /// Whether the edit may move the items of the list with this key.
    pub(super) fn reorders(&self, list: &str) -> bool {
        match self {
            Self::Merge(patch) => {
                let mut has_list = false;
                patch.walk(&mut |key, _| has_list |= key == list);
                has_list
            }
            Self::Field { path, operation, .. } => {
                operation != "replace" && matches!(&path[..], [.., key, index] if key == list && index != "-")
            }
            Self::Generate { .. } | Self::Image(_) | Self::Unreadable => false,
        }
    }
}

impl Touched {
    pub(super) fn add_text(&mut self, text: &str) {
        let lines = text.lines().filter(|line| !line.trim_start().starts_with('#'));
        self.0.extend(
            lines.flat_map(words).filter(|word| !matches!(*word, "name" | "value")).map(str::to_owned),
        );
    }

    fn add_tree(&mut self, tree: &Tree) {
        let mut add = |key: &str, node: &Tree| {
            self.add_text(key);
            // Other scalars are plain values.
            if key == "name"
                || node.text.contains(['=', '\n', '{'])
                || node.text.starts_with('-')
                || node.text.contains(".properties")
            {
                self.add_text(&node.text);
            }
        };
        add("", tree);
        tree.walk(&mut add);
    }

    /// Adds what a strategic merge patch changes. Deleting a whole resource weakens no client.
    pub(super) fn add_patch(&mut self, patch: &Tree, old: &Tree) {
        if patch.string("$patch") != "delete" {
            self.add_merge(patch, Some(old), is_listed(old.string("kind"), WORKLOADS));
        }
    }

    /// Adds what merging `new` into `old` changes, and returns whether there is anything.
    pub(super) fn add_merge(&mut self, new: &Tree, old: Option<&Tree>, merges_lists: bool) -> bool {
        if old.is_some_and(|old| is_equal(new, old)) {
            return false;
        }

        // A map is merged key by key.
        let mut is_changed = false;
        if !new.members.is_empty() && new.get("$patch").is_none() {
            for (key, value) in new.fields().filter(|(key, _)| !is_listed(key, UNRELATED_FIELDS)) {
                if self.add_merge(value, old.and_then(|old| old.get(key)), merges_lists) {
                    is_changed = true;
                    self.add_text(key);
                    self.add_text(new.string("name"));
                }
            }
            return is_changed;
        }

        // A list may be merged by the names of its items.
        let is_list = !new.is_scalar() && new.members.is_empty();
        if merges_lists && is_list && new.items.iter().all(|item| !item.name().is_empty()) {
            for item in &new.items {
                let old = old.and_then(|old| old.items.iter().find(|old| old.name() == item.name()));
                is_changed |= self.add_merge(item, old.map(|old| &**old), true);
            }
            return is_changed;
        }

        // Anything else replaces the old value.
        if let Some(old) = old {
            self.add_tree(old);
        }
        self.add_tree(new);
        true
    }

    /// Adds what an operation on `path` changes in `root`. An index may mean any item of a reordered list.
    pub(super) fn add_field(
        &mut self,
        root: &Tree,
        path: &[String],
        inserts: bool,
        value: Option<&Tree>,
        is_reordered: &dyn Fn(&str) -> bool,
    ) {
        if path.iter().any(|part| is_listed(part, UNRELATED_FIELDS)) {
            return;
        }

        let mut nodes = vec![root];
        let mut list = "";
        for (position, part) in path.iter().enumerate() {
            self.add_text(part);
            let index = part.parse::<usize>().ok();
            let is_any = index.map_or_else(|| part == "*" || part.starts_with('-'), |_| is_reordered(list));
            let is_new_item = inserts && position + 1 == path.len();
            let selects = |(at, item): &(usize, &Arc<Tree>)| {
                // The value of a selector is a regular expression.
                let has_field = |(key, text): (&str, &str)| {
                    is_pattern(text) || key.is_empty() || item.string(key).contains(text)
                };
                !is_new_item && (is_any || index == Some(*at) || part.split_once('=').is_some_and(has_field))
            };

            let items = nodes.iter().flat_map(|node| node.items.iter().enumerate().filter(selects));
            nodes = items
                .map(|(_, item)| &**item)
                .chain(nodes.iter().filter_map(|node| node.get(part)))
                .collect();
            for node in &nodes {
                self.add_text(node.string("name"));
            }
            list = part;
        }

        for tree in nodes.into_iter().chain(value) {
            self.add_tree(tree);
        }
        if list == "name"
            && let Some(name) = value
        {
            self.add_text(&name.text);
        }
    }
}

pub(super) fn is_pattern(text: &str) -> bool {
    text.contains(['*', '+', '?', '|', '(', '[', '^', '$', '\\'])
}

fn is_equal(a: &Tree, b: &Tree) -> bool {
    (&a.text, a.items.len(), a.members.len()) == (&b.text, b.items.len(), b.members.len())
        && a.items.iter().zip(&b.items).all(|(a, b)| is_equal(a, b))
        && a.fields().zip(b.fields()).all(|(a, b)| a.0 == b.0 && is_equal(a.1, b.1))
}
