//! Chooses the clients that a run sizes, and the saved window of each. Every command takes its clients from here.

use std::{collections::HashSet, path::PathBuf, sync::Arc};

use super::{
    covered_clients::{candidates, covered_clients, file_and_only_loader, has_id, stable_id},
    error::SizingError,
    loaded_files::{is_merely_a_layer, loading_writers},
    participant::timeout_owner,
    pipeline::LocatedPipeline,
    query::Query,
    referrers::{has_referrers, is_referrer, is_selected_by, is_selected_by_request},
    saved::{SavedWindow, SavedWindows},
    sizer::Sizer,
    transactional::{TransactionUse, participants},
    verdict::CheckedWindow,
};
use crate::{
    analysis::{finding::ClientId, rows::ListedClient},
    base::{sort::sorted_unique, text::join_and},
    engine::{
        error::Error,
        load::moved_files::MissingFile,
        notices::NoNotices,
        rules::deployed::{DeployedClient, DeployedClients},
    },
    input::client::EvidenceLevel,
    kafka::Role,
    workspace::git::display_path_in,
};

/// The windows that the user asked for. By default, that is every saved window that the requested files affect.
#[derive(Default)]
pub(crate) struct Selection<'a> {
    /// The files of the command line, which take part in each window.
    pub(crate) paths: &'a [PathBuf],
    /// If there are any, only the windows of the writers that read one of these absolute paths.
    pub(crate) writers_files: &'a [PathBuf],
    pub(crate) pipeline: Option<&'a str>,
    /// Whether to add the transactional clients that have no saved window.
    pub(crate) includes_unsaved: bool,
}

#[derive(Default)]
pub(crate) struct Selected {
    pub(crate) windows: Vec<SelectedWindow>,
    /// The other transactional clients, each with a query only for its newest release.
    pub(crate) unsaved: Vec<SizedClient>,
    /// The clients that could not be read fully enough to determine whether they are transactional.
    pub(crate) undecided: Vec<ListedClient>,
    /// The undecided clients whose files mention a transactional id.
    pub(crate) possible: Vec<SizedClient>,
}

/// A pipeline with the clients that it covers, or with the reason why it is invalid.
pub(crate) struct SelectedWindow {
    pub(crate) located: Arc<LocatedPipeline>,
    pub(crate) clients: Result<Vec<SizedClient>, SizingError>,
}

/// A client with a query for each of its releases, oldest first.
pub(crate) struct SizedClient {
    pub(crate) listed: ListedClient,
    /// The client's place in the inventory, or `None` if only its pipeline says that the file is a client.
    pub(crate) id: Option<ClientId>,
    pub(crate) queries: Vec<Query>,
    /// See [`DeployedClient::merged`].
    pub(crate) merged: Vec<ClientId>,
    /// See [`DeployedClient::loaded_files`].
    pub(crate) loaded_files: Vec<ClientId>,
    /// Whether a new window without an `id` would also cover writers that only refer to the client's source file.
    pub(crate) has_referrers: bool,
}

impl SizedClient {
    fn new(listed: ListedClient, client: Option<&DeployedClient>, queries: Vec<Query>) -> Self {
        let merged = client.map_or_default(|client| client.merged.clone());
        let loaded_files = client.map_or_default(|client| client.loaded_files.clone());
        let id = client.map(|client| client.id);

        Self { listed, id, queries, merged, loaded_files, has_referrers: false }
    }

    pub(crate) fn judge(&self) -> CheckedWindow<'_> {
        CheckedWindow::judge(&self.queries)
    }

    pub(crate) fn newest(&self) -> &Query {
        self.queries.last().expect("a client is sized only if it has a release")
    }
}

pub(crate) fn select(
    selection: &Selection<'_>,
    saved: &SavedWindows,
    producers: &DeployedClients,
    sizer: &mut Sizer<'_>,
) -> Result<Selected, SizingError> {
    let mut selected = Selected::default();
    for window in saved.iter().filter(|window| selection.includes(window, producers)) {
        let clients = window.size(sizer, producers, selection.paths);
        selected.windows.push(SelectedWindow { located: Arc::clone(&window.located), clients });
    }

    // `--pipeline` selects only its clients, if it has any under the paths.
    if selection.includes_unsaved
        && (selection.pipeline.is_none() || selected.saved_clients().next().is_none())
    {
        selected.add_unsaved(producers, sizer)?;
    }
    Ok(selected)
}

impl Selection<'_> {
    fn includes(&self, window: &SavedWindow, producers: &DeployedClients) -> bool {
        let SavedWindow { located, writer, .. } = window;
        if window.left_out.is_some() || self.pipeline.is_some_and(|name| name != located.name) {
            return false;
        }

        // `check` follows every reference to a file. A search for writers must not give its flags to one that only refers to it.
        let is_selected = |client: &DeployedClient| {
            window.is_concerned(client)
                && (!self.includes_unsaved || is_selected_by_request(client, producers))
        };
        let mut clients = producers.reading(writer).chain(producers.standing_for(writer));
        if !window.is_requested && !clients.any(is_selected) {
            return false;
        }
        if self.writers_files.is_empty() || self.writers_files.contains(writer) {
            return true;
        }

        let mut clients = producers.reading(writer).chain(covered_clients(located, producers));
        clients.any(|client| self.writers_files.iter().any(|path| is_selected_by(client, path, producers)))
    }
}

impl Selected {
    fn saved_clients(&self) -> impl Iterator<Item = &SizedClient> {
        self.windows.iter().flat_map(|window| window.clients.iter().flatten())
    }

    fn add_unsaved(&mut self, producers: &DeployedClients, sizer: &mut Sizer<'_>) -> Result<(), SizingError> {
        let mut covered: HashSet<_> = self.saved_clients().filter_map(|client| client.id).collect();
        for window in &self.windows {
            covered.extend(file_and_only_loader(&window.located, producers).iter().map(|client| client.id));
            if window.clients.is_err() {
                covered.extend(window.readers(producers).map(|client| client.id));
            }
        }

        // As with a linked worker, the tasks of a pipeline's worker are listed under its connector.
        let in_pipelines = self.saved_clients().flat_map(|client| &client.newest().participants);
        let workers: HashSet<_> = in_pipelines
            .filter(|participant| participant.role == Role::ConnectWorker)
            .map(|worker| worker.input.shown.clone())
            .collect();

        let no_pipeline = Arc::new(LocatedPipeline::empty(&sizer.lookup.here));
        for client in &producers.all {
            let listed = &client.listed;
            let has_window = listed.role.is_some() && covered.contains(&client.id);
            let is_pipeline_worker =
                client.roles.contains(&Role::ConnectWorker) && workers.contains(&listed.path);
            let is_covered = has_window || is_pipeline_worker;
            let is_selected = client.is_affected && is_selected_by_request(client, producers);
            if is_covered || !is_selected || listed.evidence == EvidenceLevel::Test {
                continue;
            }

            let loaders = loading_writers(client, producers);
            let has_sized_loaders =
                !loaders.is_empty() && loaders.iter().all(|loader| covered.contains(&loader.id));
            if has_sized_loaders || is_merely_a_layer(client, producers) {
                continue;
            }

            let mut size = || -> Result<_, SizingError> {
                let releases = listed.releases.newest().into_iter().collect();
                let queries =
                    sizer.queries_by_release(&no_pipeline, participants(client), releases, Some(client))?;
                let unsaved = SizedClient::new(listed.clone(), Some(client), queries);
                Ok(SizedClient { has_referrers: has_referrers(client, producers), ..unsaved })
            };
            match TransactionUse::of(client) {
                TransactionUse::Configured => self.unsaved.push(size()?),
                TransactionUse::Mentioned => {
                    self.possible.extend(size().ok());
                    self.undecided.push(listed.clone());
                }
                TransactionUse::Possible => self.undecided.push(listed.clone()),
                TransactionUse::RuledOut => {}
            }
        }
        Ok(())
    }
}

impl SelectedWindow {
    /// Returns the clients that read the writer's file.
    pub(crate) fn readers<'a>(
        &self,
        producers: &'a DeployedClients,
    ) -> impl Iterator<Item = &'a DeployedClient> + use<'a> {
        self.located.writer().into_iter().flat_map(|(_, path)| producers.reading(&path))
    }
}

impl SavedWindow {
    /// Whether the run includes a file that this window takes a value of `client` from.
    fn is_concerned(&self, client: &DeployedClient) -> bool {
        let has_affected_input = client.has_affected_consumer && self.located.must_find_consumer();
        self.is_requested || client.is_affected || has_affected_input
    }

    /// Sizes the clients that this window covers and that the run concerns.
    fn size(
        &self,
        sizer: &mut Sizer<'_>,
        producers: &DeployedClients,
        paths: &[PathBuf],
    ) -> Result<Vec<SizedClient>, SizingError> {
        let Self { located, writer, .. } = self;
        let invalid = |cause: &str| Error::from(located.error(cause));
        let shown = display_path_in(&*sizer.lookup.file_system, writer, &sizer.lookup.here);

        if let Some(cause) =
            MissingFile::error(&located.pipeline, &located.name, &located.directory, &sizer.lookup)
        {
            return Err(invalid(&cause).into());
        }
        // Read alone, the file of another environment would lack its other layers.
        if producers.is_outside_profiles(writer, &sizer.lookup) {
            return Ok(Vec::new());
        }

        let mut clients = covered_clients(located, producers);
        if let Some(id) = &located.pipeline.id {
            let mut candidates = candidates(located, producers);
            // `--profile` leaves out the clients of other profiles.
            if !candidates.iter().any(|client| has_id(client, id)) && sizer.lookup.profiles.is_none() {
                candidates.retain(|client| !client.reads(writer) || !is_referrer(client, writer, producers));
                let hint = suggest_id(&candidates);
                return Err(invalid(&format!("{shown} has no producer with the id {id}{hint}")).into());
            }
        } else if clients.is_empty() && !located.may_only_feed {
            return Ok(Vec::from_iter(self.size_client(sizer, None, producers, paths)?));
        }

        clients.retain(|client| self.is_concerned(client));
        let results =
            clients.into_iter().map(|client| self.size_client(sizer, Some(client), producers, paths));
        results.filter_map(Result::transpose).collect()
    }

    /// Sizes a client on each of its releases. Without `client`, the writer's file is read in its pipeline role.
    fn size_client(
        &self,
        sizer: &mut Sizer<'_>,
        client: Option<&DeployedClient>,
        loaded: &DeployedClients,
        paths: &[PathBuf],
    ) -> Result<Option<SizedClient>, SizingError> {
        let participants =
            sizer.load_participants(&self.located, paths, client, Some(loaded), &mut NoNotices)?;
        let Some(owner) = timeout_owner(&participants) else { return Ok(None) };
        let listed = match client {
            Some(client) => client.listed.clone(),
            None => ListedClient {
                releases: owner.applied.releases,
                ..ListedClient::unresolved(
                    &owner.configured,
                    None,
                    "it has no producer".into(),
                    EvidenceLevel::Observed,
                )
            },
        };

        let mut queries = sizer.queries_by_release(&self.located, participants, listed.releases, client)?;
        let is_chosen = self.located.pipeline.id.is_some();
        let only_refers = client
            .is_some_and(|client| client.reads(&self.writer) && is_referrer(client, &self.writer, loaded));
        for query in &mut queries {
            query.is_covered = true;
            query.is_referrer = only_refers && !is_chosen;
        }

        Ok((!queries.is_empty()).then(|| SizedClient::new(listed, client, queries)))
    }
}

/// Returns the end of the error about an unknown `id`, which lists the ids of the `candidates`.
fn suggest_id(candidates: &[&DeployedClient]) -> String {
    let ids = sorted_unique(candidates.iter().map(|client| stable_id(&client.listed)));
    let Some(first) = ids.first() else { return String::new() };
    format!("; it has {}, so write `id = {first:?}` or remove `id`", join_and(&ids))
}
