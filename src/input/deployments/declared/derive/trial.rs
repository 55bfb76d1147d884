//! Checks that a candidate block gives each client the expected files, and takes in no other file.

use std::{
    collections::{HashMap, HashSet},
    path::{Path, PathBuf},
    sync::Arc,
};

use super::layout::{Layout, LoadedLast, MergedLayers};
use crate::{
    base::stage::means_production,
    input::deployments::declared::{
        DeclaredBlock, DeclaredClients, DeclaredFiles, LoadOrder, has_key, is_kafka_key,
    },
    kafka::Role,
};

/// The expectations for one group of fragments.
pub(super) struct Trial<'a> {
    pub(super) layouts: &'a [&'a Layout],
    pub(super) layers: &'a MergedLayers<'a>,
    /// For each file of the group, the number of the group's topmost files that are loaded with it.
    pub(super) users: HashMap<&'a Path, usize>,
    /// The same for the whole project.
    pub(super) all_users: &'a HashMap<&'a Path, usize>,
}

/// The clients of a block that is right.
#[derive(Default)]
pub(super) struct Outcome {
    /// The files that they load last, each with the index of the revision.
    pub(super) last_files: HashSet<(usize, PathBuf)>,
    /// The number of further clients that the group needs.
    pub(super) missing: usize,
}

impl Trial<'_> {
    /// Returns `None` if the block is wrong for any revision.
    pub(super) fn run(&self, block: &Arc<DeclaredBlock>) -> Option<Outcome> {
        let mut outcome = Outcome::default();
        for (revision, layout) in self.layouts.iter().enumerate() {
            let declared = DeclaredClients::of(block, &layout.revision, |_| Vec::new()).ok()?;
            if !self.matches_only_group(&declared, layout) {
                return None;
            }

            let has_production = declared.environments().any(|name| means_production(name) == Some(true));
            for client in declared.clients() {
                let is_right = |order| self.is_expected(order, layout, has_production);
                if !self.is_one_client(&client) || !client.orders.iter().all(is_right) {
                    return None;
                }
                let last_files = client.orders.iter().filter_map(|order| order.paths().last());
                outcome.last_files.extend(last_files.map(|path| (revision, path.to_owned())));
            }

            let is_missing = |path: &&&Path| {
                layout.layers.get(**path).is_some_and(|file| file.loaded_last == LoadedLast::Always)
                    && !outcome.last_files.contains(&(revision, path.to_path_buf()))
            };
            outcome.missing += self.users.keys().filter(is_missing).count();
        }
        Some(outcome)
    }

    /// Whether the block matches no other file, and would get neither a warning nor an error if it were written.
    fn matches_only_group(&self, declared: &DeclaredClients, layout: &Layout) -> bool {
        let matched = &declared.matched;
        declared.files().all(|path| self.users.contains_key(&**path))
            && matched.unclear.is_empty()
            && !matched.unlisted.iter().any(|(path, _)| has_key(path, &layout.revision, is_kafka_key))
    }

    /// Whether the own files of a client belong to no other group, and do not mix producers and consumers.
    fn is_one_client(&self, client: &DeclaredFiles) -> bool {
        let own_files = || client.orders.iter().flat_map(LoadOrder::own_files);
        let has_role = |role| own_files().any(|path| self.layers.0[path].role == Some(role));
        own_files().all(|path| self.users[path] == self.all_users[path])
            && !(has_role(Role::Producer) && has_role(Role::Consumer))
    }

    /// Whether a client loads exactly the bases of its last file, and may end with that file.
    fn is_expected(&self, order: &LoadOrder, layout: &Layout, has_production: bool) -> bool {
        let Some(last) = order.paths().last() else { return false };
        // A file that is layered only in another revision runs alone in this one.
        let may_be_last = match layout.layers.get(last).map_or(LoadedLast::Always, |file| file.loaded_last) {
            LoadedLast::Never => false,
            // Without a file for production, the other files are what production loads.
            LoadedLast::Possibly => !has_production || !order.is_default(),
            LoadedLast::Always => true,
        };
        let expected = self.layers.stack(last).filter(|path| layout.revision.file_system().is_file(path));
        may_be_last && order.paths().eq(expected)
    }
}
