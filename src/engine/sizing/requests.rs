//! Builds the requests for each pipeline and release.

use std::sync::Arc;

use super::options::Sizing;
use crate::{
    base::version::VersionSet,
    engine::lint::{
        FileSettings, Notices, ReleaseSpec, note_releases,
        window::{LocatedPipeline, Query, SizingError},
    },
    kafka::Role,
    txn_window::request::Request,
};

impl Sizing {
    /// Builds one list of requests for each pipeline, or a single list if there is none. Each list has one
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
        let mut pipelines = self.pipelines(&sizer.lookup)?;
        if pipelines.is_empty() {
            pipelines.push(LocatedPipeline::empty(&self.here));
        }
        let (mut applied, mut queries) = (Vec::<Arc<FileSettings>>::new(), Vec::new());
        for located in &pipelines {
            let participants = sizer.participants(located, &self.paths, notices)?;
            let client = participants.iter().find(|one| one.role != Role::Broker);
            applied.extend(client.map(|client| Arc::clone(&client.applied)));
            let releases = match client {
                Some(client) => client.applied.clients,
                None => self.requested_or_newest_releases(located, notices)?,
            };
            let facts = sizer.broker_facts(located, &participants)?;
            queries.push(sizer.queries(located, participants, releases, facts)?);
        }
        note_releases(applied.iter().map(|applied| applied.default_releases()), notices);
        Ok(queries)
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
