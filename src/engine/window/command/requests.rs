//! Builds the requests for each pipeline and release.

use std::{path::PathBuf, sync::Arc};

use super::{named_files::first_client, options::Sizing};
use crate::{
    base::{source::normalize_path, text::join_and},
    engine::{
        lint::{Listing, NoNotices, Notices, note_releases},
        window::{
            LocatedPipeline, Query, Selected, SelectedWindow, Selection, SizedClient, Sizer, SizingError,
            select, writers_left_out,
        },
    },
    kafka::Role,
};

impl Sizing {
    /// Builds the queries for each pipeline and release: the requests plus the constraints from their files.
    pub(crate) fn queries(
        &self,
        profiles: &[String],
        notices: &mut dyn Notices,
    ) -> Result<Vec<Vec<Query>>, SizingError> {
        let mut sizer = self.sizer(profiles)?;
        if self.has_only_values() {
            return Ok(vec![self.size_flags(&mut sizer, notices)?]);
        }

        let windows = self.size_files_and_pipelines(profiles, &mut sizer, notices)?;
        let clients = windows.iter().filter_map(|queries| first_client(&queries.first()?.participants));
        note_releases(clients.map(|client| client.applied.default_releases()), notices);
        Ok(windows)
    }

    /// Whether the flags give input values, and name neither a file nor a pipeline. `--config` requests the pipelines of
    /// its file, so it counts as naming them.
    fn has_only_values(&self) -> bool {
        let names_file = !self.paths.is_empty() || self.flags.files().next().is_some();
        !self.is_empty() && !names_file && !self.requests_pipelines()
    }

    /// Builds the queries of the one window that the flags describe. It has no client.
    fn size_flags(
        &self,
        sizer: &mut Sizer<'_>,
        notices: &mut dyn Notices,
    ) -> Result<Vec<Query>, SizingError> {
        let without_pipeline = Arc::new(LocatedPipeline::empty(&self.here));
        let releases = self.requested_or_newest_releases(&without_pipeline, notices)?;
        sizer.queries_by_release(&without_pipeline, Vec::new(), releases, None)
    }

    /// Sizes the saved windows of the named files, or else the pipelines, or else the named files without a pipeline.
    fn size_files_and_pipelines(
        &self,
        profiles: &[String],
        sizer: &mut Sizer<'_>,
        notices: &mut dyn Notices,
    ) -> Result<Vec<Vec<Query>>, SizingError> {
        let saved = self.windows_of_named_files(sizer, notices)?;
        if !saved.is_empty() {
            return Ok(saved);
        }

        let pipelines = self.pipelines(&sizer.lookup)?;
        if !pipelines.is_empty() {
            return self.size_pipelines(&pipelines, profiles, sizer, notices);
        }

        let without_pipeline = Arc::new(LocatedPipeline::empty(&self.here));
        self.size_named_files(&without_pipeline, sizer, notices)
    }

    /// Sizes the clients of the files on the command line that a saved window or the selected pipeline covers.
    fn windows_of_named_files(
        &self,
        sizer: &mut Sizer<'_>,
        notices: &mut dyn Notices,
    ) -> Result<Vec<Vec<Query>>, SizingError> {
        let flagged = self.flags.writers().map(|(_, path)| path.to_owned());
        let named: Vec<PathBuf> = self.paths.iter().cloned().chain(flagged).collect();
        if named.is_empty() {
            return Ok(Vec::new());
        }

        let Some(listing) = Listing::with_windows(&named, self.pipeline.as_deref(), &sizer.lookup, notices)?
        else {
            return Ok(Vec::new());
        };

        let absolute: Vec<PathBuf> = named.iter().map(|path| normalize_path(self.here.join(path))).collect();
        let selection = Selection {
            paths: &self.paths,
            writers_files: &absolute,
            pipeline: self.pipeline.as_deref(),
            ..Selection::default()
        };
        self.size_windows(&selection, &listing, sizer, notices)
    }

    /// Whether the command line names a client that can write, and not only a consumer or a broker.
    fn names_writer(&self, sizer: &Sizer<'_>) -> Result<bool, SizingError> {
        if self.flags.writers().next().is_some() {
            return Ok(true);
        }
        if self.paths.is_empty() {
            return Ok(false);
        }

        let without_pipeline = LocatedPipeline::empty(&self.here);
        let named = sizer.load_participants(&without_pipeline, &self.paths, None, None, &mut NoNotices)?;
        Ok(named.iter().any(|participant| !matches!(participant.role, Role::Consumer | Role::Broker)))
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

        let mut windows = Vec::new();
        if sizes_members {
            let directory = self.project_directory()?.unwrap_or_else(|| ".".into());
            let listing = Listing::of_pipelines(pipelines, &self.scope(vec![directory], profiles), notices)?;
            let selection = Selection { paths: &self.paths, ..Selection::default() };
            windows = self.size_windows(&selection, &listing, sizer, notices)?;
        }

        // Each other pipeline is sized once, even if it was split by writer.
        for parts in pipelines.chunk_by(LocatedPipeline::is_same_as) {
            let is_sized = sizes_members && has_writer(&parts[0]);
            if !is_sized {
                windows.extend(self.size_named_files(&Arc::new(parts[0].clone()), sizer, notices)?);
            }
        }

        windows.sort_by_cached_key(|queries| Some(queries.first()?.pipeline.as_ref()?.name.clone()));
        Ok(windows)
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
        for parts in pipelines.chunk_by(|a, b| a.is_same_as(b)) {
            note_writers_left_out(&parts[0].name, &writers_left_out(parts, &listing.producers), notices);
        }

        let mut by_client = Vec::new();
        for SelectedWindow { located, clients } in windows {
            let clients = clients?;
            if let Some((_, writer)) = located.writer()
                && listing.producers.is_outside_profiles(&writer, &sizer.lookup)
            {
                let cause = "not sized, because --profile leaves out its environment";
                if !self.paths.is_empty() || self.flags.writers().next().is_some() {
                    return Err(SizingError::Lint(located.error(cause).into()));
                }
                notices.warning(&format!("pipeline {}: {cause}", located.name));
            }

            let has_several = clients.len() > 1;
            for SizedClient { listed, mut queries, .. } in clients {
                if has_several {
                    let title = listed.title_with_environments().unwrap_or_else(|| listed.location());
                    for query in &mut queries {
                        query.request.pipeline = Some(format!("{} ({title})", located.name));
                    }
                }
                by_client.push(queries);
            }
        }
        Ok(by_client)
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
