//! Finds every transactional client under the requested paths.

use std::{path::Path, sync::Arc};

use super::options::Sizing;
use crate::{
    analysis::{rows::ListedClient, txn_window::inputs::InputName},
    base::{
        source::normalize_path,
        version::{Version, VersionSet},
    },
    engine::{
        check::queries::listing::Listing,
        load::release_notices::note_releases,
        notices::Notices,
        request::brokers::Brokers,
        window::{LocatedPipeline, Query, Selected, Selection, SizedClient, Sizer, SizingError, select},
    },
};

/// The transactional clients found under the requested paths.
pub(super) struct Survey {
    /// The transactional clients, once for each of their saved windows. A client without one has a query only for
    /// its newest release.
    pub(crate) clients: Vec<SizedClient>,
    /// The saved windows that could not be applied, with the clients of their files.
    pub(crate) failures: Vec<(Vec<ListedClient>, SizingError)>,
    /// The clients that could not be read fully enough to determine whether they are transactional.
    pub(crate) undecided: Vec<ListedClient>,
    /// The undecided clients whose files mention a transactional id.
    pub(crate) possible: Vec<SizedClient>,
    /// Whether every file could be read.
    pub(crate) is_complete: bool,
}

impl Survey {
    pub(super) fn note_releases(&self, notices: &mut dyn Notices) {
        let applied = self.clients.iter().map(|client| &client.newest().participants[0].applied);
        note_releases(applied.map(|applied| applied.default_releases()), notices);
    }
}

impl Sizing {
    /// Whether the project that `path` belongs to sets `fail-on-unchecked`.
    pub(crate) fn fails_on_unchecked(&self, path: &Path) -> Result<bool, SizingError> {
        let path = normalize_path(self.here.join(path));
        let directory = if path.is_dir() { path.as_path() } else { path.parent().unwrap_or(&path) };
        let project = self.sizer(&[])?.lookup.project(directory)?;
        Ok(project.fails_on_unchecked())
    }

    /// Whether the user supplied the inputs that client files cannot provide: the commit latency and the
    /// restart time.
    pub(crate) fn has_measured_inputs(&self) -> Result<bool, SizingError> {
        let pipeline = Arc::new(LocatedPipeline::empty(&self.here));
        let releases = VersionSet::one(Version::NEWEST);
        let queries = self.sizer(&[])?.queries_by_release(&pipeline, Vec::new(), releases, None)?;
        Ok(queries.iter().flat_map(Query::missing_inputs).all(|input| input == InputName::CommitInterval))
    }

    pub(super) fn survey(
        &self,
        profiles: &[String],
        notices: &mut dyn Notices,
    ) -> Result<Survey, SizingError> {
        let flags = &self.flags;
        let scope = self.scope(self.paths.clone(), profiles);
        let brokers = Brokers {
            given: None,
            file: flags.broker.clone(),
            settings: flags.broker_set.iter().map(|(key, value)| (key.clone(), value.0.clone())).collect(),
            version: flags.broker_version.clone(),
        };
        self.survey_listing(&Listing::of_scope(&scope, &brokers, notices)?, &mut self.sizer(profiles)?)
    }

    pub(super) fn survey_listing(
        &self,
        listing: &Listing,
        sizer: &mut Sizer<'_>,
    ) -> Result<Survey, SizingError> {
        let Listing { ref producers, ref saved, is_complete } = *listing;
        let selection =
            Selection { pipeline: self.pipeline.as_deref(), includes_unsaved: true, ..Selection::default() };
        let Selected { windows, unsaved, undecided, possible } = select(&selection, saved, producers, sizer)?;

        let mut survey =
            Survey { clients: Vec::new(), failures: Vec::new(), undecided, possible, is_complete };
        for window in windows {
            let readers = window.readers(producers).map(|client| client.listed.clone());
            match window.clients {
                Ok(clients) => survey.clients.extend(clients),
                Err(error) => survey.failures.push((readers.collect(), error)),
            }
        }
        survey.clients.extend(unsaved);

        survey.clients.sort_by(|a, b| (&a.listed.path, a.listed.part).cmp(&(&b.listed.path, b.listed.part)));
        Ok(survey)
    }
}
