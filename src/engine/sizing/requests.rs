//! Builds the requests for each pipeline and release.

use std::{
    collections::HashSet,
    path::{Path, PathBuf},
    sync::Arc,
};

use super::options::Sizing;
use crate::{
    base::{sort::sorted_unique, source::normalize_path, text::join_and, version::VersionSet},
    engine::lint::{
        Listing, NoNotices, Notices, ReleaseSpec,
        files::InputSource,
        note_releases,
        window::{
            self, LocatedPipeline, Query, SizedClient, Sizer, SizingError, covered_clients, writers_of,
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
        let is_named = |located: &LocatedPipeline| {
            let Some((_, writer)) = located.writer() else { return false };
            let mut clients =
                listing.producers.reading(&writer).chain(covered_clients(located, &listing.producers));
            named.contains(&writer) || clients.any(|client| named.iter().any(|path| client.reads(path)))
        };
        let is_selected =
            |located: &LocatedPipeline| self.pipeline.as_ref().is_none_or(|name| *name == located.name);
        self.size_windows(&listing, sizer, notices, |located| is_selected(located) && is_named(located))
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
        let has_members = |located: &LocatedPipeline| located.writer().is_some();
        let listing = if pipelines.iter().any(has_members) && !self.names_writer(sizer)? {
            let directory = self.project_directory()?.unwrap_or_else(|| ".".into());
            Some(Listing::of_pipelines(pipelines, &self.scope(vec![directory], profiles), notices)?)
        } else {
            None
        };

        let mut all = Vec::new();
        for parts in pipelines.chunk_by(LocatedPipeline::is_same_as) {
            let located = &parts[0];
            all.extend(match listing.as_ref().filter(|_| has_members(located)) {
                Some(listing) => {
                    self.size_windows(listing, sizer, notices, |other| other.is_same_as(located))?
                }
                None => self.size_named_files(&Arc::new(located.clone()), sizer, notices)?,
            });
        }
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
            clients.partition(|client| window::is_transactional(client) == Some(true));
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

    /// Sizes the clients of the wanted windows. Several clients of one window are told apart by their titles.
    fn size_windows(
        &self,
        listing: &Listing,
        sizer: &mut Sizer<'_>,
        notices: &mut dyn Notices,
        is_wanted: impl Fn(&LocatedPipeline) -> bool,
    ) -> Result<Vec<Vec<Query>>, SizingError> {
        let windows = listing.saved.size(sizer, &listing.producers, &self.paths, is_wanted);
        let pipelines: Vec<_> = windows.iter().map(|(located, _)| &**located).collect();
        for parts in pipelines.chunk_by(|one, other| one.is_same_as(other)) {
            note_writers_left_out(parts, listing, notices);
        }

        let mut all = Vec::new();
        for (located, clients) in windows {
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

/// Names the writers that the files of one pipeline stand for, and that its window does not cover.
fn note_writers_left_out(parts: &[&LocatedPipeline], listing: &Listing, notices: &mut dyn Notices) {
    let covered = parts.iter().flat_map(|part| covered_clients(part, &listing.producers));
    let covered: HashSet<_> = covered.map(|client| client.listed.id()).collect();
    let writers = parts.iter().flat_map(|part| writers_of(part, &listing.producers));
    let left_out = writers.filter(|client| !covered.contains(&client.listed.id()));

    let places = sorted_unique(left_out.map(|client| client.listed.location()));
    let (noun, pronoun) = match places.len() {
        0 => return,
        1 => ("writer", "it"),
        _ => ("writers", "them"),
    };
    notices.note(&format!(
        "pipeline {}: its window leaves out the {noun} at {}; `ackward txn-window .` sizes {pronoun}",
        parts[0].name,
        join_and(&places)
    ));
}
