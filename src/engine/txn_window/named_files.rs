//! Sizes the files on the command line, if no search and no saved window selects their writers.

use std::{path::Path, sync::Arc};

use super::{cases::WindowCase, options::Sizing};
use crate::{
    base::{source::normalize_path, version::VersionSet},
    engine::{
        check::queries::listing::Listing,
        notices::{NoNotices, Notices},
        request::{files::InputSource, release_spec::ReleaseSpec},
        window::{
            self, LocatedPipeline, Participant, Query, Sizer, SizingError, TransactionUse, is_merely_a_layer,
        },
    },
    kafka::Role,
};

impl Sizing {
    /// Sizes the files on the command line, if there are any. `located` supplies the other files and inputs.
    pub(super) fn size_named_files(
        &self,
        located: &Arc<LocatedPipeline>,
        listing: &Listing,
        sizer: &mut Sizer<'_>,
        notices: &mut dyn Notices,
    ) -> Result<Vec<WindowCase>, SizingError> {
        let participants =
            sizer.load_participants(located, &self.paths, None, Some(&listing.producers), notices)?;
        if let Some(writer) = participants.iter().find(|participant| participant.is_declared_writer()) {
            let windows = self.size_readers(located, listing, Path::new(&writer.input.shown), sizer)?;
            if !windows.is_empty() {
                return Ok(windows);
            }
        }

        let Some(writer) = participants.iter().find(|participant| participant.needs_loaders_sized()) else {
            return self.size_participants(located, listing, participants, sizer, notices);
        };
        let loaders = self.size_readers(located, listing, Path::new(&writer.input.shown), sizer)?;

        // The user asked about the file, so a further loader with an uncertain timeout is a warning and not a failure.
        let is_picked = |query: &Query| query.writer().is_some_and(|loader| loader.is_same_branch(writer));
        let (mut windows, uncertain): (Vec<_>, Vec<_>) = loaders.into_iter().partition(|case| {
            case.queries.iter().all(|query| !query.has_uncertain_timeout() || is_picked(query))
        });

        // The dialogue asks for the inputs of only one writer.
        if windows.len() > 1
            && windows.iter().flat_map(|case| &case.queries).any(|query| !query.missing_inputs().is_empty())
        {
            let file = &writer.input.shown;
            notices.note(&format!(
                "{file}: using one of its {} writers; name another by its class",
                windows.len()
            ));
            windows.clear();
        }
        if windows.is_empty() {
            windows = self.size_participants(located, listing, participants, sizer, notices)?;
        }

        let place = uncertain.iter().flat_map(|case| &case.queries).find_map(Query::place_of_timeout_in_code);
        for query in windows.iter_mut().flat_map(|case| &mut case.queries) {
            query.unsized_code_place.clone_from(&place);
        }
        Ok(windows)
    }

    /// Sizes one window, for the one writer among the `participants`.
    fn size_participants(
        &self,
        located: &Arc<LocatedPipeline>,
        listing: &Listing,
        mut participants: Vec<Participant>,
        sizer: &mut Sizer<'_>,
        notices: &mut dyn Notices,
    ) -> Result<Vec<WindowCase>, SizingError> {
        let releases = match first_client(&participants) {
            Some(client) => client.applied.releases,
            None => self.requested_or_newest_releases(located, notices)?,
        };
        let is_producer_on_disk = |participant: &&Participant| {
            participant.role == Role::Producer && matches!(participant.input.place, InputSource::Disk(_))
        };
        let Some(producer) = participants.iter().find(is_producer_on_disk).cloned() else {
            return Ok(vec![WindowCase::described(sizer.queries_by_release(
                located,
                participants,
                releases,
                None,
            )?)]);
        };

        // The listed client supplies the broker and the consumer that were not named.
        let client = listing
            .producers
            .all
            .iter()
            .find(|client| window::participants(client)[0].key() == producer.key());

        // A consumer does not belong to the producer merely because they share a file.
        let has_consumer = self.flags.consumer.is_some()
            || located.pipeline.consumer.is_some()
            || located.saved_input().is_some();
        if !has_consumer && client.is_some() {
            participants.retain(|other| other.role != Role::Consumer || other.input != producer.input);
        }
        Ok(vec![WindowCase::described(sizer.queries_by_release(located, participants, releases, client)?)])
    }

    /// Sizes each client that loads `file`. If none is known to be transactional, code may add the id to any.
    fn size_readers(
        &self,
        located: &Arc<LocatedPipeline>,
        listing: &Listing,
        file: &Path,
        sizer: &mut Sizer<'_>,
    ) -> Result<Vec<WindowCase>, SizingError> {
        let path = normalize_path(self.here.join(file));
        let clients = listing.producers.reading(&path).filter(|client| {
            client.listed.unread.is_none() && !is_merely_a_layer(client, &listing.producers)
        });
        let (transactional, others): (Vec<_>, Vec<_>) =
            clients.partition(|client| TransactionUse::of(client) == TransactionUse::Configured);
        let clients = if transactional.is_empty() { others } else { transactional };

        let mut windows = Vec::new();
        for &client in &clients {
            let participants = sizer.load_participants(
                located,
                &self.paths,
                Some(client),
                Some(&listing.producers),
                &mut NoNotices,
            )?;
            let mut queries =
                sizer.queries_by_release(located, participants, client.listed.releases, Some(client))?;

            if clients.len() > 1 {
                let in_code = client.listed.call.as_ref().map(|_| client.listed.location());
                for query in &mut queries {
                    query.request.pipeline =
                        in_code.clone().or_else(|| client.listed.title_with_environments());
                }
            }
            windows.push(WindowCase::described(queries));
        }
        Ok(windows)
    }

    pub(super) fn requested_or_newest_releases(
        &self,
        located: &LocatedPipeline,
        notices: &mut dyn Notices,
    ) -> Result<VersionSet, SizingError> {
        let spec = self.flags.client.as_ref().or(located.pipeline.client.as_ref());
        let releases = match spec {
            Some(spec) => ReleaseSpec::parse(spec)?,
            None => ReleaseSpec::newest_known(),
        };

        for note in &releases.notes {
            notices.note(note);
        }
        Ok(releases.set)
    }
}

pub(super) fn first_client(participants: &[Participant]) -> Option<&Participant> {
    participants.iter().find(|participant| participant.role != Role::Broker)
}
