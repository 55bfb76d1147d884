//! Finds the pipelines that have saved transaction inputs, and sizes the clients that those apply to.

use std::{
    collections::{BTreeMap, HashSet},
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{
    error::SizingError, participant::timeout_owner, pipeline::LocatedPipeline, query::Query, sizer::Sizer,
    transactional::is_transactional,
};
use crate::{
    analysis::rows::ListedClient,
    base::{sort::sorted_unique, source::slash_path, text::join_and},
    engine::lint::{
        Error, NoNotices,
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
    pub(crate) fn newest(&self) -> &Query {
        self.queries.last().expect("a client is sized only if it has a release")
    }
}

impl SavedWindows {
    pub(in crate::engine::lint) fn of(request: &FileRequest) -> Self {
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
        let saved = declared.into_values().flatten().filter(|located| located.pipeline.transaction.is_some());
        let windows = saved.flat_map(LocatedPipeline::split_by_writer).filter_map(|located| {
            let pipeline = &located.pipeline;
            let (_, writer) = located.writer()?;
            let latencies = pipeline.transaction.as_ref()?.latencies.as_deref();
            let files = pipeline.files().map(|(_, path)| path).chain(latencies);
            let left_out = file_outside_checkout(pipeline, &located.directory, lookup).map(slash_path);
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
            Some(SavedWindow { located: located.into(), writer, is_requested, left_out })
        });
        Self(windows.collect())
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Keeps the windows whose writer's file passes a test.
    pub(super) fn filter(mut self, is_kept: impl Fn(&Path) -> bool) -> Self {
        self.0.retain(|window| is_kept(&window.writer));
        self
    }

    pub(super) fn writers(&self) -> impl Iterator<Item = &PathBuf> {
        self.0.iter().map(|window| &window.writer)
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
            (window.is_requested || producers.reading(&window.writer).any(|client| client.is_affected))
                && window.left_out.is_none()
                && is_wanted(&window.located)
        });
        windows.map(|window| (Arc::clone(&window.located), window.size(sizer, producers, paths))).collect()
    }
}

impl SavedWindow {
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
        let mut clients: Vec<_> =
            producers.reading(writer).filter(|client| client.listed.role.is_some()).collect();
        // Read alone, the file of another environment would lack its other layers.
        if producers.is_outside_profiles(writer, &sizer.lookup) {
            return Ok(Vec::new());
        }
        if let Some(id) = &located.client_id {
            let known = sorted_unique(clients.iter().map(|client| stable_id(&client.listed)));
            clients.retain(|client| stable_id(&client.listed) == client.listed.identity.without_location(id));
            // `--profile` leaves out the clients of other profiles.
            if clients.is_empty() && sizer.lookup.profiles.is_none() {
                let others = known
                    .first()
                    .map(|first| {
                        format!("; it has {}, so write `id = {first:?}` or remove `id`", join_and(&known))
                    })
                    .unwrap_or_default();
                return Err(invalid(&format!("{shown} has no producer with the id {id}{others}")).into());
            }
        } else if clients.is_empty() && !located.may_only_feed {
            return Ok(Vec::from_iter(self.size_client(sizer, None, paths)?));
        }
        let mut clients = most_likely_transactional(clients, !located.may_only_feed);
        clients.retain(|client| *is_requested || client.is_affected);
        let results = clients.into_iter().map(|client| self.size_client(sizer, Some(client), paths));
        results.filter_map(Result::transpose).collect()
    }

    /// Sizes a client on each of its releases. Without `client`, the writer's file is read in its pipeline role.
    fn size_client(
        &self,
        sizer: &mut Sizer<'_>,
        client: Option<&DeployedClient>,
        paths: &[PathBuf],
    ) -> Result<Option<SizedClient>, SizingError> {
        let participants = sizer.participants(&self.located, paths, client, &mut NoNotices)?;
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
        let queries = sizer.queries(&self.located, participants, listed.releases, client)?;
        let merged = client.map(|client| client.merged.clone()).unwrap_or_default();
        Ok((!queries.is_empty()).then(|| SizedClient {
            listed,
            id: client.map(|client| client.id),
            queries,
            merged,
        }))
    }
}

/// Keeps the transactional clients outside tests.
///
/// If there are none and `presumes_one` is set, keeps the clients that may be transactional. If there are none of
/// those either, keeps the first client, because code often adds the transactional id.
fn most_likely_transactional(clients: Vec<&DeployedClient>, presumes_one: bool) -> Vec<&DeployedClient> {
    let rank = |client: &DeployedClient| {
        let answer = is_transactional(client);
        (client.listed.evidence != EvidenceLevel::Test, answer == Some(true), answer.is_none())
    };
    let ranked: Vec<_> = clients.into_iter().map(|client| (rank(client), client)).collect();
    let Some(best) = ranked.iter().map(|(rank, _)| *rank).max() else { return Vec::new() };
    let limit = match best {
        (_, false, _) if !presumes_one => 0,
        (_, false, false) => 1,
        _ => usize::MAX,
    };
    ranked.into_iter().filter(|(rank, _)| *rank == best).map(|(_, client)| client).take(limit).collect()
}

fn stable_id(client: &ListedClient) -> String {
    client.identity.without_location(&client.id())
}
