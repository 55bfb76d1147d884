//! Finds the pipelines that have saved transaction inputs, and sizes the clients that those apply to.

use std::{
    collections::{BTreeMap, HashSet},
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    covered_clients::{candidates, covered_clients, stable_id},
    error::SizingError,
    participant::timeout_owner,
    pipeline::LocatedPipeline,
    query::Query,
    sizer::Sizer,
    verdict::CheckedWindow,
};
use crate::{
    analysis::rows::ListedClient,
    base::{sort::sorted_unique, source::slash_path, text::join_and},
    engine::lint::{
        Error, Lookup, NoNotices,
        load::{loaded::ClientId, moved_files::MissingFile},
        request::{file_request::FileRequest, pipelines::file_outside_checkout},
        rules::{
            deployed::{DeployedClient, DeployedClients},
            only_broker::defines_brokers,
        },
    },
    input::client::EvidenceLevel,
    workspace::git::display_path_in,
};

/// The `[pipeline.transaction]` tables of a run's projects, one for each writer.
#[derive(Default)]
pub(crate) struct SavedWindows(Vec<SavedWindow>);

struct SavedWindow {
    located: Arc<LocatedPipeline>,
    writer: PathBuf,
    /// Whether the run includes `ackward.toml`, or a file that the pipeline takes an input from.
    is_requested: bool,
    /// An input that a sparse checkout leaves out, so that the window cannot be checked.
    left_out: Option<String>,
}

/// A client with a query for each of its releases, oldest first.
pub(crate) struct SizedClient {
    pub(crate) listed: ListedClient,
    /// The client's place in the inventory, or `None` if only its pipeline says that the file is a client.
    pub(crate) id: Option<ClientId>,
    pub(crate) queries: Vec<Query>,
    /// See [`DeployedClient::merged`].
    pub(crate) merged: Vec<ClientId>,
}

/// A pipeline with its clients, or with the reason why it is invalid.
type SizedPipeline = (Arc<LocatedPipeline>, Result<Vec<SizedClient>, SizingError>);

impl SizedClient {
    pub(crate) fn judge(&self) -> CheckedWindow<'_> {
        CheckedWindow::judge(&self.queries)
    }

    pub(crate) fn newest(&self) -> &Query {
        self.queries.last().expect("a client is sized only if it has a release")
    }
}

impl SavedWindows {
    /// Returns the saved windows of a request's projects, and the window of the `selected` pipeline even if it has no
    /// saved inputs.
    pub(in crate::engine::lint) fn of(request: &FileRequest, selected: Option<&str>) -> Self {
        let lookup = &request.lookup;
        let projects = request.inputs.iter().map(|input| lookup.project_of(input));
        // A directory without any candidate file may still have an `ackward.toml`.
        let roots = lookup
            .roots
            .iter()
            .filter(|_| request.inputs.is_empty())
            .chain([&lookup.here])
            .map(|root| lookup.project(root));
        let mut seen = HashSet::new();
        let mut declared = BTreeMap::new();
        for project in projects.chain(roots).flatten().filter(|project| seen.insert(Arc::as_ptr(project))) {
            for (_, layer) in project.enclosing_layers() {
                declared
                    .entry(Arc::clone(&layer.shown))
                    .or_insert_with(|| LocatedPipeline::all_in(layer).collect::<Vec<_>>());
            }
        }
        let names_broker = std::cell::LazyCell::new(|| {
            request.inputs.iter().any(|input| input.named && defines_brokers(input, lookup))
        });
        let is_wanted = |located: &LocatedPipeline| {
            located.pipeline.transaction.is_some() || selected == Some(&located.name)
        };
        let saved = declared.into_values().flatten().filter(is_wanted);
        let windows = saved.flat_map(LocatedPipeline::split_by_writer).filter_map(|located| {
            let pipeline = &located.pipeline;
            let latencies = pipeline.transaction.as_ref().and_then(|saved| saved.latencies.as_deref());
            let files = pipeline.files().map(|(_, path)| path).chain(latencies);
            // After a rename, a hook names only the new path.
            let missing = MissingFile::all(pipeline, &located.directory, lookup).into_iter();
            let moved = missing
                .filter(|file| file.are_similar || lookup.gate.has_base)
                .flat_map(|file| file.candidates);
            let is_requested = files
                .map(|path| located.absolute(path))
                .chain(located.config_file())
                .chain(moved)
                .any(|path| request.covers(&path))
                || pipeline.broker.is_none() && *names_broker;
            SavedWindow::new(located, is_requested, lookup)
        });
        Self(windows.collect())
    }

    /// Returns the windows of pipelines that the user asked for, with or without saved inputs.
    pub(in crate::engine::lint) fn requested(pipelines: &[LocatedPipeline], lookup: &Lookup) -> Self {
        Self(pipelines.iter().filter_map(|located| SavedWindow::new(located.clone(), true, lookup)).collect())
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Keeps the windows whose writer's file passes a test.
    pub(super) fn filter(mut self, is_kept: impl Fn(&Path) -> bool) -> Self {
        self.0.retain(|window| is_kept(&window.writer));
        self
    }

    pub(in crate::engine::lint) fn writers(&self) -> impl Iterator<Item = &PathBuf> {
        self.0.iter().map(|window| &window.writer)
    }

    /// Returns the absolute paths of the files that the windows take clients and brokers from.
    pub(in crate::engine::lint) fn files(&self) -> Vec<PathBuf> {
        let files = self.0.iter().flat_map(|SavedWindow { located, .. }| {
            located.pipeline.files().map(|(_, path)| located.absolute(path))
        });
        files.collect()
    }

    /// Returns the writer of each window that a sparse checkout leaves unchecked, with the reason.
    pub(super) fn left_out(&self) -> impl Iterator<Item = (&Path, String)> {
        self.0.iter().filter_map(|window| {
            let name = &window.located.name;
            let file = window.left_out.as_ref()?;
            Some((
                &*window.writer,
                format!(
                    "the saved window of pipeline {name} needs {file}, which is outside the sparse checkout"
                ),
            ))
        })
    }

    /// Returns the files that a run must load, because one of their window's inputs was requested.
    pub(crate) fn requested_writers(&self) -> Vec<PathBuf> {
        let requested = self.0.iter().filter(|window| window.is_requested && window.left_out.is_none());
        sorted_unique(requested.map(|window| window.writer.clone()))
    }

    /// Sizes the clients that the requested files affect, and returns them by pipeline. `paths` are further files
    /// of each window.
    pub(crate) fn size(
        &self,
        sizer: &mut Sizer<'_>,
        producers: &DeployedClients,
        paths: &[PathBuf],
        is_wanted: impl Fn(&LocatedPipeline) -> bool,
    ) -> Vec<SizedPipeline> {
        let windows = self.0.iter().filter(|window| {
            let clients = || producers.reading(&window.writer).chain(producers.standing_for(&window.writer));
            (window.is_requested || clients().any(|client| client.is_affected))
                && window.left_out.is_none()
                && is_wanted(&window.located)
        });
        windows.map(|window| (Arc::clone(&window.located), window.size(sizer, producers, paths))).collect()
    }
}

impl SavedWindow {
    /// Returns `None` if the pipeline has no writer's file.
    fn new(located: LocatedPipeline, is_requested: bool, lookup: &Lookup) -> Option<Self> {
        let (_, writer) = located.writer()?;
        // Without saved inputs, the user has asked for this window, so a file that is left out is an error.
        let saved = Some(&located.pipeline).filter(|pipeline| pipeline.transaction.is_some());
        let left_out = saved.and_then(|pipeline| file_outside_checkout(pipeline, &located.directory, lookup));
        let left_out = left_out.map(slash_path);

        Some(Self { located: located.into(), writer, is_requested, left_out })
    }

    fn size(
        &self,
        sizer: &mut Sizer<'_>,
        producers: &DeployedClients,
        paths: &[PathBuf],
    ) -> Result<Vec<SizedClient>, SizingError> {
        let Self { located, writer, is_requested, .. } = self;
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
        if let Some(id) = &located.client_id {
            let candidates = candidates(located, producers);
            let known = sorted_unique(candidates.iter().map(|client| stable_id(&client.listed)));
            let has_id = |client: &DeployedClient| {
                stable_id(&client.listed) == client.listed.identity.without_location(id)
            };
            // `--profile` leaves out the clients of other profiles.
            if !candidates.into_iter().any(has_id) && sizer.lookup.profiles.is_none() {
                let others = known
                    .first()
                    .map(|first| {
                        format!("; it has {}, so write `id = {first:?}` or remove `id`", join_and(&known))
                    })
                    .unwrap_or_default();
                return Err(invalid(&format!("{shown} has no producer with the id {id}{others}")).into());
            }
        } else if clients.is_empty() && !located.may_only_feed {
            return Ok(Vec::from_iter(self.size_client(sizer, None, producers, paths)?));
        }

        clients.retain(|client| *is_requested || client.is_affected);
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
        let participants = sizer.participants(&self.located, paths, client, Some(loaded), &mut NoNotices)?;
        let Some(owner) = timeout_owner(&participants) else { return Ok(None) };
        let listed = client.map_or_else(
            || ListedClient {
                releases: owner.applied.clients,
                ..ListedClient::unresolved(
                    &owner.document,
                    None,
                    "it has no producer".into(),
                    EvidenceLevel::Observed,
                )
            },
            |client| client.listed.clone(),
        );

        let mut queries = sizer.queries(&self.located, participants, listed.releases, client)?;
        for query in &mut queries {
            query.is_covered = true;
        }

        let merged = client.map(|client| client.merged.clone()).unwrap_or_default();
        Ok((!queries.is_empty()).then(|| SizedClient {
            listed,
            id: client.map(|client| client.id),
            queries,
            merged,
        }))
    }
}
