//! Loads the producers and the saved windows of a scope, for commands that size timeouts.

use std::path::PathBuf;

use crate::engine::lint::Scope;
use crate::{
    analysis::report::NotChecked,
    engine::lint::{
        Brokers, Context, Error, Lookup, NoNotices, Notices,
        load::{inventory::Inventory, reading::report_unreadable, skipped::report_limits},
        request::{file_request::FileRequest, files},
        rules::{deployed::DeployedClients, siblings::load_siblings},
        window::SavedWindows,
    },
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
        let request = FileRequest::new(std::sync::Arc::new(crate::base::vfs::Disk), scope, notices)?;
        Self::load(&request, SavedWindows::of(&request), brokers, notices)
    }

    /// Lists the producers of these files, or returns `None` if their projects have no saved window.
    pub(crate) fn with_saved_windows(
        paths: &[PathBuf],
        lookup: &Lookup,
        notices: &mut dyn Notices,
    ) -> Result<Option<Self>, Error> {
        let request = request_for(paths, lookup);
        let saved = SavedWindows::of(&request);
        (!saved.is_empty()).then(|| Self::load(&request, saved, &Brokers::default(), notices)).transpose()
    }

    /// Lists the producers of one file.
    pub(crate) fn of_file(path: PathBuf, lookup: &Lookup) -> Result<Self, Error> {
        let request = request_for(&[path], lookup);
        Self::load(&request, SavedWindows::default(), &Brokers::default(), &mut NoNotices)
    }

    fn load(
        request: &FileRequest,
        saved: SavedWindows,
        brokers: &Brokers,
        notices: &mut dyn Notices,
    ) -> Result<Self, Error> {
        let context = Context::new(request.inputs.iter(), &request.lookup, brokers)?;
        let inventory =
            Inventory::load(request, &saved.requested_writers(), notices, |inventory, notices| {
                load_siblings(inventory, request, notices)
            })?;
        let mut failed = request.failed;
        let mut gaps: Vec<NotChecked> = inventory
            .errors
            .iter()
            .filter_map(|(input, error)| report_unreadable(input, error, &mut failed, notices))
            .collect();
        for file in &inventory.files {
            gaps.extend(
                file.document.gaps().into_iter().map(|gap| NotChecked::new(&file.task.input.shown, gap)),
            );
        }
        failed |= report_limits(&gaps, notices);
        let named: Vec<_> =
            (0..inventory.files.len()).filter(|index| inventory.files[*index].task.input.named).collect();
        let producers = DeployedClients::of(&inventory, &context, &named, |_| true);
        Ok(Self { producers, saved, is_complete: !failed })
    }
}

fn request_for(paths: &[PathBuf], lookup: &Lookup) -> FileRequest {
    let mut inputs: Vec<_> = paths.iter().map(|path| files::named_input(path, &lookup.here)).collect();
    inputs.retain(|input| lookup.file_system.is_file(&input.path(&lookup.here)));
    inputs.sort_by(|a, b| a.shown.cmp(&b.shown));
    inputs.dedup();
    FileRequest::for_inputs(lookup.clone().with_roots(paths), inputs)
}
