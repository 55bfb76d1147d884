//! Builds the requests for each pipeline and release.

use std::{
    path::{Path, PathBuf},
    sync::Arc,
};

use super::options::Sizing;
use crate::{
    base::{source::normalize_path, version::VersionSet},
    engine::lint::{
        Listing, NoNotices, Notices, ReleaseSpec,
        files::InputSource,
        note_releases,
        window::{self, LocatedPipeline, Query, SizedClient, Sizer, SizingError, is_same_client},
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
        let mut all = self.saved_for_named_files(&mut sizer, notices)?;
        let mut pipelines = if all.is_empty() { self.pipelines(&sizer.lookup)? } else { Vec::new() };
        if all.is_empty() && pipelines.is_empty() {
            pipelines.push(LocatedPipeline::empty(&self.here));
        }
        for located in pipelines {
            all.extend(self.pipeline_queries(&Arc::new(located), &mut sizer, notices)?);
        }
        let clients = all
            .iter()
            .filter_map(|queries| queries.first()?.participants.iter().find(|one| one.role != Role::Broker));
        note_releases(clients.map(|client| client.applied.default_releases()), notices);
        Ok(all)
    }

    /// Sizes the clients of the files on the command line with their saved inputs, if they have any.
    fn saved_for_named_files(
        &self,
        sizer: &mut Sizer<'_>,
        notices: &mut dyn Notices,
    ) -> Result<Vec<Vec<Query>>, SizingError> {
        let flagged = self.said.writers().map(|(_, path)| path.to_owned());
        let named: Vec<PathBuf> = self.paths.iter().cloned().chain(flagged).collect();
        if named.is_empty() {
            return Ok(Vec::new());
        }
        let Some(listing) = Listing::with_saved_windows(&named, &sizer.lookup, notices)? else {
            return Ok(Vec::new());
        };
        let named: Vec<PathBuf> = named.iter().map(|path| normalize_path(self.here.join(path))).collect();
        let is_named = |(_, writer): (Role, PathBuf)| {
            let mut clients = listing.producers.reading(&writer);
            named.contains(&writer) || clients.any(|client| named.iter().any(|path| client.reads(path)))
        };
        let is_selected =
            |located: &LocatedPipeline| self.pipeline.as_ref().is_none_or(|name| *name == located.name);
        self.size_saved(&listing, sizer, notices, |located| {
            is_selected(located) && located.writer().is_some_and(is_named)
        })
    }

    fn names_writer(&self) -> bool {
        !self.paths.is_empty() || self.said.writers().next().is_some()
    }

    /// Sizes each client of a pipeline. Files on the command line replace the pipeline's files of the same role.
    fn pipeline_queries(
        &self,
        located: &Arc<LocatedPipeline>,
        sizer: &mut Sizer<'_>,
        notices: &mut dyn Notices,
    ) -> Result<Vec<Vec<Query>>, SizingError> {
        if let Some((_, writer)) =
            located.writer().filter(|_| located.pipeline.transaction.is_some() && !self.names_writer())
            && let Some(listing) = Listing::with_saved_windows(&[writer], &sizer.lookup, notices)?
        {
            return self.size_saved(&listing, sizer, notices, |other| {
                (&other.config_path, &other.pipeline.name) == (&located.config_path, &located.pipeline.name)
            });
        }
        let mut participants = sizer.participants(located, &self.paths, None, notices)?;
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
            .find(|client| is_same_client(&window::participants(client)[0], &producer));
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
            clients.partition(|client| window::is_transactional(client) == Some(true));
        let clients = if known.is_empty() { others } else { known };
        let mut all = Vec::new();
        for &client in &clients {
            let participants = sizer.participants(located, &self.paths, Some(client), &mut NoNotices)?;
            let mut queries = sizer.queries(located, participants, client.listed.releases, Some(client))?;
            for query in queries.iter_mut().filter(|_| clients.len() > 1) {
                query.request.pipeline = client.listed.title_with_environments();
            }
            all.push(queries);
        }
        Ok(all)
    }

    /// Sizes the clients of the wanted windows. Several clients of one window are told apart by their titles.
    fn size_saved(
        &self,
        listing: &Listing,
        sizer: &mut Sizer<'_>,
        notices: &mut dyn Notices,
        is_wanted: impl Fn(&LocatedPipeline) -> bool,
    ) -> Result<Vec<Vec<Query>>, SizingError> {
        let mut all = Vec::new();
        for (located, clients) in listing.saved.size(sizer, &listing.producers, &self.paths, is_wanted) {
            let clients = clients?;
            if let Some((_, writer)) = located.writer()
                && listing.producers.is_outside_profiles(&writer, &sizer.lookup)
            {
                let cause = "not sized, because --profile leaves out its environment";
                if self.names_writer() {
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
