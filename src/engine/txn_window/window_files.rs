//! Chooses the file and the `id` that a new pipeline names, so that its window covers the sized writers and no others.

use std::{
    collections::{BTreeMap, HashMap, HashSet},
    path::{Path, PathBuf},
    sync::Arc,
};

use super::options::Sizing;
use crate::{
    base::{sort::sorted_unique, vfs::Disk},
    engine::{
        check::queries::listing::Listing,
        load::reading::load_clients,
        notices::NoNotices,
        request::{files, ignore_rules::is_ignored_by_git},
        window::{
            LocatedPipeline, Participant, Query, SizingError, covered_clients, has_referrers, stable_id,
        },
    },
    input::client::{Client, ParsedFile},
    kafka::Role,
    model::classify::{classify, classify_as},
    workspace::{git::display_path, project::FILE_NAME},
};

/// The files that the windows of one run may name. All paths are absolute.
pub(super) struct WindowFiles<'a> {
    sizing: &'a Sizing,
    /// Whether the user chose an environment, so that the others must not get these inputs.
    has_profile: bool,
    /// The loaded files whose window would cover only writers that get a new one in this run.
    covering_only_sized: HashSet<PathBuf>,
    /// The source files whose window would also cover a writer that only refers to them.
    with_referrers: HashSet<PathBuf>,
    /// The files whose clients would take their role from a pipeline that names the file.
    by_role_file: HashMap<PathBuf, Vec<Arc<ParsedFile>>>,
}

impl<'a> WindowFiles<'a> {
    pub(super) fn new(
        sizing: &'a Sizing,
        clients: &[&Query],
        has_profile: bool,
    ) -> Result<Self, SizingError> {
        let mut window_files = Self {
            sizing,
            has_profile,
            covering_only_sized: HashSet::new(),
            with_referrers: HashSet::new(),
            by_role_file: HashMap::new(),
        };
        window_files.find_covered_writers(clients)?;
        window_files.load_possible_files(clients)?;
        Ok(window_files)
    }

    /// Finds out whom a window for a class, or for a file that it loads, would cover.
    fn find_covered_writers(&mut self, clients: &[&Query]) -> Result<(), SizingError> {
        let sizing = self.sizing;
        let unsaved = clients.iter().filter(|query| query.pipeline.is_none());
        let sized: HashSet<_> = unsaved.clone().filter_map(|query| query.client_id()).collect();
        let mut classes = HashSet::new();
        let mut loaded = BTreeMap::new();
        for writer in unsaved.filter_map(|query| query.writer()).filter(|writer| writer.is_in_main_code()) {
            classes.insert(sizing.absolute(writer.configured.source().name()));
            loaded
                .extend(writer.always_loaded_files().map(|file| (sizing.absolute(file.name()), writer.role)));
        }
        loaded.retain(|file, _| !is_ignored_by_git(file, &sizing.here, &Disk));
        if classes.is_empty() {
            return Ok(());
        }

        // The run has loaded only the clients of its own paths, and other writers may read these files.
        let paths = classes.iter().chain(loaded.keys()).map(|file| display_path(file, &sizing.here).into());
        let scope = sizing.scope(paths.collect(), &[]);
        let pipelines: Vec<_> =
            loaded.iter().map(|(file, role)| LocatedPipeline::of_writer(*role, file)).collect();
        let Listing { producers, .. } = Listing::of_pipelines(&pipelines, &scope, &mut NoNotices)?;

        for (file, located) in loaded.into_keys().zip(&pipelines) {
            let covered = covered_clients(located, &producers);
            if covered.iter().all(|client| sized.contains(&stable_id(&client.listed))) {
                self.covering_only_sized.insert(file);
            }
        }
        for client in producers.all.iter().filter(|client| classes.contains(&client.path)) {
            if has_referrers(client, &producers) {
                self.with_referrers.insert(client.path.clone());
            }
        }
        Ok(())
    }

    /// Loads every file that a new pipeline may name. A load for each would search the project each time.
    fn load_possible_files(&mut self, clients: &[&Query]) -> Result<(), SizingError> {
        let sizing = self.sizing;
        let own_files = clients.iter().filter_map(|query| query.writer()).map(|writer| self.own_file(writer));
        let paths = sorted_unique(own_files.chain(self.covering_only_sized.iter().cloned()));
        let inputs = paths
            .iter()
            .map(|path| files::named_input(display_path(path, &sizing.here).as_ref(), &sizing.here));
        let (loaded, _) = load_clients(sizing.sizer(&[])?.lookup, inputs.collect(), &mut NoNotices)?;

        for (task, file) in loaded {
            // A declared client is loaded under the file of its environment, but takes the role of its base file.
            let declared = file.clients().iter().filter_map(Client::declared);
            let layers = declared.flat_map(|client| &client.files).map(|layer| layer.file.name());
            for name in sorted_unique(layers.chain([&*task.input.shown])) {
                self.by_role_file.entry(sizing.absolute(name)).or_default().push(Arc::clone(&file));
            }
        }
        Ok(())
    }

    /// Returns the files that a pipeline could name for the writer of `query`, the best first.
    pub(super) fn candidates(&self, query: &Query) -> Vec<PathBuf> {
        let Some(writer) = query.writer() else { return vec![self.sizing.here.join(FILE_NAME)] };
        let own_file = self.own_file(writer);
        let loaded = writer.always_loaded_files().rev().map(|file| self.sizing.absolute(file.name()));

        let mut before_own = Vec::new();
        let mut after_own = Vec::new();
        for file in loaded.filter(|file| self.covering_only_sized.contains(file)) {
            // A file outlives the classes that load it, and their ids.
            if self.role_would_change(writer, &file) {
                after_own.push(file);
            } else {
                before_own.push(file);
            }
        }
        [before_own, vec![own_file], after_own].concat()
    }

    /// Returns the `id` that keeps a window for `file` from covering others than the writer of `query`, if it needs one.
    /// `is_listed` says that a pipeline already names the file, and so has given it its role.
    pub(super) fn id(&self, query: &Query, file: &Path, is_listed: bool) -> Option<String> {
        let writer = query.writer()?;
        if writer.is_in_main_code() && self.covering_only_sized.contains(file) {
            return None;
        }

        let covers_others = query.is_one_of_several || self.with_referrers.contains(file);
        let needs_id = covers_others || (!is_listed && self.role_would_change(writer, file));
        if needs_id { query.client_id() } else { None }
    }

    /// Returns the file that a writer is listed under. For a declared client, it is the first own file among the requested
    /// paths, which covers the most environments.
    fn own_file(&self, writer: &Participant) -> PathBuf {
        if !self.has_profile
            && let Some(client) = writer.configured.declared()
        {
            let mut own_files = client.own_files().map(|file| self.sizing.absolute(file.name()));
            if let Some(file) = own_files.find(|file| self.requested().any(|path| file.starts_with(path))) {
                return file;
            }
        }
        self.sizing.absolute(writer.configured.source().name())
    }

    /// Returns the paths of the command line that may have a writer.
    fn requested(&self) -> impl Iterator<Item = PathBuf> {
        self.sizing.writer_paths().into_iter().map(|path| self.sizing.absolute(path))
    }

    /// Whether listing `file` under the writer's role would change the results of `check`. The role can change which
    /// clients are found in the file, or how certain they are. A pipeline with an `id` avoids this, because it sets
    /// no roles.
    fn role_would_change(&self, writer: &Participant, file: &Path) -> bool {
        let sizing = self.sizing;
        if sizing.flags.writers().any(|(_, path)| sizing.absolute(path) == file) {
            return false;
        }

        let is_inferred = |part: &Client| part.layered().is_some_and(|client| client.inference.is_some());
        let changes = |parsed: &ParsedFile| {
            let detected = classify(parsed);
            detected.roles() != classify_as(parsed, writer.role, "").roles()
                || detected.is_prefixed
                || parsed.parts().iter().any(is_inferred)
        };

        let mut affected = self.by_role_file.get(file).into_iter().flatten();
        writer.role == Role::MirrorMaker || affected.any(|parsed| changes(parsed))
    }
}
