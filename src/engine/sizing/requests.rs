//! Builds the requests for each pipeline and release.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use super::options::Sizing;
use crate::{
    base::{source::normalize_path, text::join_and, version::VersionSet},
    engine::lint::{
        Listing, NoNotices, Notices, ReleaseSpec,
        files::InputSource,
        note_releases,
        window::{
            self, LocatedPipeline, Query, Selected, SelectedWindow, Selection, SizedClient, Sizer,
            SizingError, TransactionUse, select, writers_left_out,
        },
    },
    kafka::Role,
    txn_window::request::Request,
};

impl Sizing {
    /// Builds one list of requests for each client of a pipeline, or a single list if there is none. Each list has one
    /// request per release, oldest first.
    pub fn requests(&self, notices: &mut dyn Notices) -> Result<Vec<Vec<Request>>, SizingError> {
        self.requests_with_profiles(&[], notices)
    }

    /// Like `requests`, with these application profiles active.
    pub fn requests_with_profiles(
        &self,
        profiles: &[String],
        notices: &mut dyn Notices,
    ) -> Result<Vec<Vec<Request>>, SizingError> {
        let requests = |queries: Vec<Query>| queries.into_iter().map(|query| query.request).collect();
        Ok(self.queries(profiles, notices)?.into_iter().map(requests).collect())
    }

    /// Builds the queries for each pipeline and release: the requests plus the constraints from their files.
    pub(crate) fn queries(
        &self,
        profiles: &[String],
        notices: &mut dyn Notices,
    ) -> Result<Vec<Vec<Query>>, SizingError> {
        let mut sizer = self.sizer(profiles)?;
        let mut all = self.windows_of_named_files(&mut sizer, notices)?;
        let mut pipelines = if all.is_empty() { self.pipelines(&sizer.lookup)? } else { Vec::new() };
        if all.is_empty() && pipelines.is_empty() {
            pipelines.push(LocatedPipeline::empty(&self.here));
        }
        all.extend(self.size_pipelines(&pipelines, profiles, &mut sizer, notices)?);

        let clients = all
            .iter()
            .filter_map(|queries| queries.first()?.participants.iter().find(|one| one.role != Role::Broker));
        note_releases(clients.map(|client| client.applied.default_releases()), notices);
        Ok(all)
    }

    /// Sizes the clients of the files on the command line that a saved window or the selected pipeline covers.
    fn windows_of_named_files(
        &self,
        sizer: &mut Sizer<'_>,
        notices: &mut dyn Notices,
    ) -> Result<Vec<Vec<Query>>, SizingError> {
        let flagged = self.said.writers().map(|(_, path)| path.to_owned());
        let named: Vec<PathBuf> = self.paths.iter().cloned().chain(flagged).collect();
        if named.is_empty() {
            return Ok(Vec::new());
        }
        let Some(listing) = Listing::with_windows(&named, self.pipeline.as_deref(), &sizer.lookup, notices)?
        else {
            return Ok(Vec::new());
        };
        let named: Vec<PathBuf> = named.iter().map(|path| normalize_path(self.here.join(path))).collect();
        let selection = Selection {
            paths: &self.paths,
            writers_files: &named,
            pipeline: self.pipeline.as_deref(),
            ..Selection::default()
        };
        self.size_windows(&selection, &listing, sizer, notices)
    }

    /// Whether the command line names a client that can write, and not only a consumer or a broker.
    fn names_writer(&self, sizer: &Sizer<'_>) -> Result<bool, SizingError> {
        if self.said.writers().next().is_some() {
            return Ok(true);
        }
        if self.paths.is_empty() {
            return Ok(false);
        }

        let without_pipeline = LocatedPipeline::empty(&self.here);
        let named = sizer.participants(&without_pipeline, &self.paths, None, None, &mut NoNotices)?;
        Ok(named.iter().any(|one| !matches!(one.role, Role::Consumer | Role::Broker)))
    }

    /// Sizes the clients that each pipeline covers, unless the command line names a writer in their place.
    fn size_pipelines(
        &self,
        pipelines: &[LocatedPipeline],
        profiles: &[String],
        sizer: &mut Sizer<'_>,
        notices: &mut dyn Notices,
    ) -> Result<Vec<Vec<Query>>, SizingError> {
        let has_writer = |located: &LocatedPipeline| located.writer().is_some();
        let sizes_members = pipelines.iter().any(has_writer) && !self.names_writer(sizer)?;

        let mut all = Vec::new();
        if sizes_members {
            let directory = self.project_directory()?.unwrap_or_else(|| ".".into());
            let listing = Listing::of_pipelines(pipelines, &self.scope(vec![directory], profiles), notices)?;
            all = self.size_windows(
                &Selection { paths: &self.paths, ..Selection::default() },
                &listing,
                sizer,
                notices,
            )?;
        }
        for parts in pipelines.chunk_by(LocatedPipeline::is_same_as) {
            if !(sizes_members && has_writer(&parts[0])) {
                all.extend(self.size_named_files(&Arc::new(parts[0].clone()), sizer, notices)?);
            }
        }

        all.sort_by_cached_key(|queries| Some(queries.first()?.pipeline.as_ref()?.name.clone()));
        Ok(all)
    }

    /// Sizes the files on the command line, or only the flags. `located` supplies the other inputs.
    fn size_named_files(
        &self,
        located: &Arc<LocatedPipeline>,
        sizer: &mut Sizer<'_>,
        notices: &mut dyn Notices,
    ) -> Result<Vec<Vec<Query>>, SizingError> {
        let mut participants = sizer.participants(located, &self.paths, None, None, notices)?;
        if let Some(writer) = participants.iter().find(|one| one.is_declared_writer()) {
            let all = self.size_environments(located, Path::new(&writer.input.shown), sizer)?;
            if !all.is_empty() {
                return Ok(all);
            }
        }
        let releases = match participants.iter().find(|one| one.role != Role::Broker) {
            Some(client) => client.applied.clients,
            None => self.requested_or_newest_releases(located, notices)?,
        };
        let producer = participants
            .iter()
            .find(|one| one.role == Role::Producer && matches!(one.input.place, InputSource::Disk(_)))
            .cloned();
        let Some(producer) = producer else {
            return Ok(vec![sizer.queries(located, participants, releases, None)?]);
        };
        let listing = Listing::of_file(producer.input.shown.clone().into(), &sizer.lookup)?;
        let client = listing
            .producers
            .all
            .iter()
            .find(|client| window::participants(client)[0].key() == producer.key());
        // A consumer does not belong to the producer merely because they share a file.
        if self.said.consumer.is_none() && located.pipeline.consumer.is_none() && client.is_some() {
            participants.retain(|one| one.role != Role::Consumer || one.input != producer.input);
        }
        Ok(vec![sizer.queries(located, participants, releases, client)?])
    }

    /// Sizes each declared client that loads `file`. If none is known to be transactional, code may add the id to any.
    fn size_environments(
        &self,
        located: &Arc<LocatedPipeline>,
        file: &Path,
        sizer: &mut Sizer<'_>,
    ) -> Result<Vec<Vec<Query>>, SizingError> {
        let listing = Listing::of_file(file.into(), &sizer.lookup)?;
        let path = normalize_path(self.here.join(file));
        let clients = listing.producers.reading(&path).filter(|client| client.listed.unread.is_none());
        let (known, others): (Vec<_>, Vec<_>) =
            clients.partition(|client| TransactionUse::of(client) == TransactionUse::Configured);
        let clients = if known.is_empty() { others } else { known };
        let mut all = Vec::new();
        for &client in &clients {
            let participants =
                sizer.participants(located, &self.paths, Some(client), None, &mut NoNotices)?;
            let mut queries = sizer.queries(located, participants, client.listed.releases, Some(client))?;
            for query in queries.iter_mut().filter(|_| clients.len() > 1) {
                query.request.pipeline = client.listed.title_with_environments();
            }
            all.push(queries);
        }
        Ok(all)
    }

    /// Sizes the clients of the selected windows. Several clients of one window are told apart by their titles.
    fn size_windows(
        &self,
        selection: &Selection<'_>,
        listing: &Listing,
        sizer: &mut Sizer<'_>,
        notices: &mut dyn Notices,
    ) -> Result<Vec<Vec<Query>>, SizingError> {
        let Selected { windows, .. } = select(selection, &listing.saved, &listing.producers, sizer)?;
        let pipelines: Vec<_> = windows.iter().map(|window| &*window.located).collect();
        for parts in pipelines.chunk_by(|one, other| one.is_same_as(other)) {
            note_writers_left_out(&parts[0].name, &writers_left_out(parts, &listing.producers), notices);
        }

        let mut all = Vec::new();
        for SelectedWindow { located, clients } in windows {
            let clients = clients?;
            if let Some((_, writer)) = located.writer()
                && listing.producers.is_outside_profiles(&writer, &sizer.lookup)
            {
                let cause = "not sized, because --profile leaves out its environment";
                if !self.paths.is_empty() || self.said.writers().next().is_some() {
                    return Err(SizingError::Lint(located.error(cause).into()));
                }
                notices.warning(&format!("pipeline {}: {cause}", located.name));
            }
            let has_several = clients.len() > 1;
            for SizedClient { listed, mut queries, .. } in clients {
                let title = listed.title_with_environments().unwrap_or_else(|| listed.location());
                for query in queries.iter_mut().filter(|_| has_several) {
                    query.request.pipeline = Some(format!("{} ({title})", located.name));
                }
                all.push(queries);
            }
        }
        Ok(all)
    }

    fn requested_or_newest_releases(
        &self,
        located: &LocatedPipeline,
        notices: &mut dyn Notices,
    ) -> Result<VersionSet, SizingError> {
        let spec = self.said.client.as_ref().or(located.pipeline.client.as_ref());
        let clients =
            spec.map_or_else(|| Ok(ReleaseSpec::newest_known()), |spec| ReleaseSpec::parse(spec))?;
        clients.notes.iter().for_each(|note| notices.note(note));
        Ok(clients.set)
    }
}

fn note_writers_left_out(pipeline: &str, places: &[String], notices: &mut dyn Notices) {
    let (noun, pronoun) = match places.len() {
        0 => return,
        1 => ("writer", "it"),
        _ => ("writers", "them"),
    };
    notices.note(&format!(
        "pipeline {pipeline}: its window leaves out the {noun} at {}; `ackward txn-window .` sizes {pronoun}",
        join_and(places)
    ));
}
