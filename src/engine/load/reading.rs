//! Loads clients for commands that resolve their settings without linting them.

use std::sync::Arc;
#[cfg(feature = "system")]
use std::{collections::HashSet, path::PathBuf};

#[cfg(feature = "system")]
use super::{assumed::AssumedBlocks, file_cache::cache_for};
use super::{
    inventory::Inventory,
    loaded::Interest,
    oversized::{FILE_SIZE, may_have_settings},
    skipped::{not_checked_entries, report_limits},
};
use crate::{
    analysis::{finding::FileId, report::NotChecked},
    base::{
        version::VersionSet,
        vfs::{Disk, FileSystem},
    },
    engine::{
        error::Error,
        notices::{NoNotices, Notices},
        parallel,
        request::{
            documents::DocumentCache, file_request::FileRequest, files::Input, lookup::Lookup,
            options::RunOptions, scope::Scope, task::Task,
        },
    },
    input::client::ParsedFile,
    model::classify::Kind,
};

/// The requested files of a command that resolves clients instead of checking them, such as `effective`.
///
/// `prepare` finds the files and their settings, and `read` then loads them and assembles their clients.
pub struct Reading {
    /// The files, sorted by name.
    pub tasks: Vec<Arc<Task>>,
    /// Files that have been read already.
    pub documents: DocumentCache,
    /// Finds the settings that apply to a file.
    pub lookup: Lookup,
    /// Whether a path could not be followed or a file could not be read.
    pub failed: bool,
    /// Whether files were found and all of them are excluded.
    pub all_excluded: bool,
}

impl Reading {
    /// Finds the files of a scope on disk, omitting excluded ones.
    pub fn prepare(scope: &Scope, notices: &mut dyn Notices) -> Result<Self, Error> {
        Self::prepare_in(Arc::new(Disk), scope, notices)
    }

    /// Finds the files of a scope in the given file system.
    pub fn prepare_in(
        file_system: Arc<dyn FileSystem>,
        scope: &Scope,
        notices: &mut dyn Notices,
    ) -> Result<Self, Error> {
        let FileRequest { lookup, inputs, failed, all_excluded, .. } =
            FileRequest::new(file_system, scope, notices)?;
        let task = |input| Ok(Arc::new(Task { applied: lookup.settings_for(&input, notices)?, input }));
        let tasks = inputs.into_iter().map(task).collect::<Result<_, Error>>()?;
        Ok(Self { tasks, documents: DocumentCache::default(), lookup, failed, all_excluded })
    }

    /// Like [`Self::prepare`] and then [`Self::read`], but without finding the release of each unrelated file. That would
    /// resolve the build of every module.
    #[cfg(feature = "system")]
    pub(crate) fn prepare_and_read(
        scope: &Scope,
        notices: &mut dyn Notices,
    ) -> Result<(Self, Clients), Error> {
        let request = FileRequest::new(Arc::new(Disk), scope, notices)?;
        // A mistake in a policy is reported even if none of its files is loaded.
        for input in request.one_input_for_each_policy()? {
            request.lookup.settings_for(input, notices)?;
        }

        let FileRequest { lookup, inputs, failed, all_excluded, .. } = request;
        let mut reading =
            Self { tasks: Vec::new(), documents: DocumentCache::default(), lookup, failed, all_excluded };
        let clients = reading.read_inputs(inputs, notices);
        Ok((reading, clients))
    }

    /// Returns the blocks that the layout suggests for the prepared files. Reading them then adds no note about that.
    #[cfg(feature = "system")]
    pub(crate) fn take_assumed_blocks(&mut self) -> AssumedBlocks {
        let options = RunOptions { states_assumed_order: true, ..self.lookup.options().clone() };
        self.lookup = self.lookup.clone().with_options(options);

        let paths: Vec<_> = self.tasks.iter().map(|task| self.lookup.absolute(&task.input.shown)).collect();
        let files = cache_for(&self.lookup);
        AssumedBlocks::derive(paths.iter().map(PathBuf::as_path), &HashSet::new(), &self.lookup, &files)
    }

    /// Maps over the files in order, in parallel if there are many.
    pub fn map_tasks<T: Send>(&self, notices: &mut dyn Notices, work: impl Fn(&Task) -> T + Sync) -> Vec<T> {
        parallel::map_with_progress(self.tasks.iter().collect(), notices, |task| work(task))
    }

    /// Loads every client configured by the requested files. Each client is returned as a part of its owning
    /// file.
    ///
    /// Requested files come first. Unreadable files and exceeded limits are reported.
    pub fn read(&mut self, notices: &mut dyn Notices) -> Vec<(Arc<Task>, Arc<ParsedFile>)> {
        let inputs = self.tasks.drain(..).map(|task| task.input.clone()).collect();
        self.read_inputs(inputs, notices)
    }

    fn read_inputs(&mut self, inputs: Vec<Input>, notices: &mut dyn Notices) -> Clients {
        let lookup = self.lookup.with_overlay(self.documents.sources());
        let loaded = load_clients(lookup, inputs, notices).map_err(|error| notices.error(&error));
        self.failed |= loaded.is_err();
        let (documents, errors) = loaded.unwrap_or_default();
        for (input, error) in errors {
            self.report_read_error(&input, &error, notices);
        }
        for (_, parsed) in &documents {
            self.failed |= report_limits(&not_checked_entries(parsed, VersionSet::ALL), notices);
        }
        documents
    }

    /// Reports a file that could not be read.
    pub fn report_read_error(&mut self, input: &Input, error: &Error, notices: &mut dyn Notices) {
        let exceeded = report_unreadable(input, error, &mut self.failed, notices);
        self.failed |= report_limits(exceeded.as_slice(), notices);
    }
}

/// The result of loading clients: the parsed files, and an error for each unreadable file.
type Loaded = (Clients, Vec<(Input, Error)>);
type Clients = Vec<(Arc<Task>, Arc<ParsedFile>)>;

/// Loads the clients that `inputs` contribute to. Requested files come first.
pub(crate) fn load_clients(
    lookup: Lookup,
    inputs: Vec<Input>,
    notices: &mut dyn Notices,
) -> Result<Loaded, Error> {
    load_requested(&FileRequest::for_inputs(lookup, inputs), notices)
}

/// Like [`load_clients`], with all other clients of their files, such as a branch in code that loads none of the `inputs`.
pub(crate) fn load_with_other_branches(lookup: Lookup, inputs: Vec<Input>) -> Result<Loaded, Error> {
    // Each environment's edit is tried in turn, so assembling them all for each would take quadratic time.
    let options = RunOptions { skips_other_environments: true, ..lookup.options().clone() };
    let lookup = lookup.with_options(options);
    load(&FileRequest::for_inputs(lookup, inputs), true, &mut NoNotices)
}

pub(crate) fn load_requested(request: &FileRequest, notices: &mut dyn Notices) -> Result<Loaded, Error> {
    load(request, false, notices)
}

fn load(request: &FileRequest, keeps_all_parts: bool, notices: &mut dyn Notices) -> Result<Loaded, Error> {
    let inventory = Inventory::load(request, &[], notices, |_, _| Ok(()))?;
    let dependents = inventory.dependents();

    let mut documents = Vec::new();
    for (id, file) in (0..).map(FileId).zip(inventory.files) {
        match file.interest {
            Interest::Requested => {
                let is_layer =
                    dependents.contains_key(&id) || (file.is_claimed && file.classification.is_checked());
                let is_layer_only = is_layer && !file.has_clients();
                let is_claimed_but_unrelated = file.is_claimed
                    && file.classification.kind == Kind::NotKafka
                    && file.parsed.gaps().is_empty()
                    && !file.task.input.named;

                if !is_layer_only && !is_claimed_but_unrelated {
                    documents.push((file.task, file.parsed));
                }
            }
            Interest::Related if file.has_affected_client() => {
                let parsed = if keeps_all_parts {
                    file.parsed
                } else {
                    Arc::new(file.parsed.with_selected_parts(|part| file.is_affected(part)))
                };
                documents.push((file.task, parsed));
            }
            Interest::Related | Interest::Excluded => {}
        }
    }
    Ok((documents, inventory.errors))
}

/// Reports a file that could not be read. An exceeded limit is returned for the caller to report.
pub(crate) fn report_unreadable(
    input: &Input,
    error: &Error,
    failed: &mut bool,
    notices: &mut dyn Notices,
) -> Option<NotChecked> {
    if !matches!(error, Error::TooLarge { .. }) {
        notices.error(error);
        *failed = true;
    } else if may_have_settings(input) {
        return Some(NotChecked::new(&input.shown, FILE_SIZE.exceeded()));
    } else {
        notices.note(&format!("{error}; skipped, no Kafka settings found in it"));
    }
    None
}
