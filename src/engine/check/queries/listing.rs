//! Loads the producers and the saved windows of a scope, for commands that size timeouts.

use std::{collections::HashSet, path::PathBuf, sync::Arc};

use crate::{
    analysis::report::NotChecked,
    base::{sort::sorted_unique, vfs::Disk},
    engine::{
        error::Error,
        load::{inventory::Inventory, loaded::with_ids, reading::report_unreadable, skipped::report_limits},
        notices::{NoNotices, Notices},
        request::{
            brokers::Brokers, file_request::FileRequest, files, lookup::Lookup, options::RunOptions,
            scope::Scope,
        },
        rules::{context::Context, deployed::DeployedClients, siblings::load_siblings},
        window::{LocatedPipeline, SavedWindows},
    },
    kafka::Role,
};

/// The producers that some files configure, and the saved windows of their projects.
pub(crate) struct Listing {
    pub(crate) producers: DeployedClients,
    pub(crate) saved: SavedWindows,
    /// Whether every file could be read.
    pub(crate) is_complete: bool,
}

impl Listing {
    pub(crate) fn of_scope(
        scope: &Scope,
        brokers: &Brokers,
        notices: &mut dyn Notices,
    ) -> Result<Self, Error> {
        let request = FileRequest::new(Arc::new(Disk), scope, notices)?;
        Self::load(&request, SavedWindows::of(&request, None), brokers, notices)
    }

    /// Lists the producers for the windows of `pipelines`. As in `check`, the whole scope is read, because a start script
    /// or a manifest may override a timeout. Other pipelines and unreadable files are left to `check` to report.
    pub(crate) fn of_pipelines(
        pipelines: &[LocatedPipeline],
        scope: &Scope,
        notices: &mut dyn Notices,
    ) -> Result<Self, Error> {
        let request = FileRequest::new(Arc::new(Disk), scope, &mut NoNotices)?;
        let saved = SavedWindows::requested(pipelines, &request.lookup);
        let writers = request_for(&saved.requested_writers(), &request.lookup);
        let context = Context::new(writers.inputs.iter(), &request.lookup, &Brokers::default())?;

        let inventory = read(&request, &saved, &context, notices)?;
        let producers =
            DeployedClients::of(&inventory, &context, &[], &saved.files().iter().collect(), |_| true);
        Ok(Self { producers, saved, is_complete: inventory.errors.is_empty() })
    }

    /// Lists the producers of these files, with the saved windows of their projects and the `selected` pipeline.
    pub(crate) fn of_files(
        paths: &[PathBuf],
        selected: Option<&str>,
        lookup: &Lookup,
        notices: &mut dyn Notices,
    ) -> Result<Self, Error> {
        let request = request_for(paths, lookup);
        let saved =
            if paths.is_empty() { SavedWindows::default() } else { SavedWindows::of(&request, selected) };
        Self::load(&request, saved, &Brokers::default(), notices)
    }

    /// Lists the producers of a scope with the overrides of their timeouts, whether or not a window is saved.
    #[cfg(feature = "system")]
    pub(crate) fn with_overrides(scope: &Scope) -> Result<Self, Error> {
        let mut request = FileRequest::new(Arc::new(Disk), scope, &mut NoNotices)?;
        request.lookup =
            request.lookup.with_options(RunOptions { checks_timeout: true, ..RunOptions::default() });
        Self::load(&request, SavedWindows::default(), &Brokers::default(), &mut NoNotices)
    }

    fn load(
        request: &FileRequest,
        saved: SavedWindows,
        brokers: &Brokers,
        notices: &mut dyn Notices,
    ) -> Result<Self, Error> {
        let context = Context::new(request.inputs.iter(), &request.lookup, brokers)?;
        let inventory = read(request, &saved, &context, notices)?;

        let mut failed = request.failed;
        let mut gaps: Vec<NotChecked> = inventory
            .errors
            .iter()
            .filter_map(|(input, error)| report_unreadable(input, error, &mut failed, notices))
            .collect();
        for file in &inventory.files {
            gaps.extend(file.parsed.gaps().into_iter().map(|gap| NotChecked::new(file.name(), gap)));
        }
        failed |= report_limits(&gaps, notices);

        let named: Vec<_> =
            with_ids(&inventory.files).filter(|(_, file)| file.task.input.named).map(|(id, _)| id).collect();
        let producers =
            DeployedClients::of(&inventory, &context, &named, &saved.files().iter().collect(), |_| true);
        Ok(Self { producers, saved, is_complete: !failed })
    }
}

/// Loads the requested files, and the files of each window that they may concern.
fn read(
    request: &FileRequest,
    saved: &SavedWindows,
    context: &Context,
    notices: &mut dyn Notices,
) -> Result<Inventory, Error> {
    let members: HashSet<PathBuf> = context.pipelines.members().into_iter().collect();
    let writers = saved.requested_writers();
    let mut partners = writers.clone();
    partners.extend(saved.files().into_iter().filter(|path| members.contains(path)));

    Inventory::load(request, &sorted_unique(partners), notices, |inventory, notices| {
        // Code may add the transactional id, so any producer's file may take a poll interval from the file beside it.
        let producers =
            inventory.files.iter().filter(|file| file.role_in_any_library(0) == Some(Role::Producer));
        let mut sized: Vec<_> = producers.map(|file| inventory.cache.path(file.parsed.source())).collect();
        sized.extend_from_slice(&writers);

        load_siblings(inventory, request, &sized, &Vec::from_iter(saved.writers()), notices)
    })
}

fn request_for(paths: &[PathBuf], lookup: &Lookup) -> FileRequest {
    let mut inputs: Vec<_> = paths.iter().map(|path| files::named_input(path, &lookup.here)).collect();
    inputs.retain(|input| lookup.file_system.is_file(&input.path(&lookup.here)));
    inputs.sort_by(|a, b| a.shown.cmp(&b.shown));
    inputs.dedup();
    FileRequest::for_inputs(lookup.clone().with_roots(paths), inputs)
}
