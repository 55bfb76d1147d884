//! Builds the windows that the command line or a pipeline describes.

use std::{path::PathBuf, sync::Arc};

use super::{cases::WindowCase, named_files::first_client, options::Sizing};
use crate::{
    base::text::join_and,
    engine::{
        check::queries::listing::Listing,
        load::release_notices::note_releases,
        notices::{NoNotices, Notices},
        window::{
            LocatedPipeline, Query, Selected, SelectedWindow, Selection, SizedClient, Sizer, SizingError,
            select, writers_left_out,
        },
    },
    kafka::Role,
};

impl Sizing {
    /// Builds the windows of the flags, the named files or the pipelines. `listing` has the clients of the named files.
    pub(super) fn described_windows(
        &self,
        listing: &Listing,
        profiles: &[String],
        sizer: &mut Sizer<'_>,
        notices: &mut dyn Notices,
    ) -> Result<Vec<WindowCase>, SizingError> {
        if self.has_only_values() {
            return Ok(vec![WindowCase::described(self.size_flags(sizer, notices)?)]);
        }

        let windows = self.size_files_and_pipelines(listing, profiles, sizer, notices)?;
        let clients = windows.iter().filter_map(|case| first_client(&case.queries.first()?.participants));
        note_releases(clients.map(|client| client.applied.default_releases()), notices);
        Ok(windows)
    }

    /// Returns the paths of the command line that may have a writer.
    pub(super) fn writer_paths(&self) -> Vec<PathBuf> {
        let flagged = self.flags.writers().map(|(_, path)| path.to_owned());
        self.paths.iter().cloned().chain(flagged).collect()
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
        listing: &Listing,
        profiles: &[String],
        sizer: &mut Sizer<'_>,
        notices: &mut dyn Notices,
    ) -> Result<Vec<WindowCase>, SizingError> {
        let saved = self.windows_of_named_files(listing, sizer, notices)?;
        if !saved.is_empty() {
            return Ok(saved);
        }

        let pipelines = self.pipelines(&sizer.lookup)?;
        if !pipelines.is_empty() {
            return self.size_pipelines(&pipelines, listing, profiles, sizer, notices);
        }

        let without_pipeline = Arc::new(LocatedPipeline::empty(&self.here));
        self.size_named_files(&without_pipeline, listing, sizer, notices)
    }

    /// Sizes the clients of the files on the command line that a saved window or the selected pipeline covers.
    fn windows_of_named_files(
        &self,
        listing: &Listing,
        sizer: &mut Sizer<'_>,
        notices: &mut dyn Notices,
    ) -> Result<Vec<WindowCase>, SizingError> {
        let absolute: Vec<PathBuf> = self.writer_paths().iter().map(|path| self.absolute(path)).collect();
        let selection = Selection {
            paths: &self.paths,
            writers_files: &absolute,
            pipeline: self.pipeline.as_deref(),
            ..Selection::default()
        };
        self.size_windows(&selection, listing, sizer, notices)
    }

    /// Whether the command line names a client that can write, and not only a consumer or a broker.
    fn names_writer(&self, listing: &Listing, sizer: &Sizer<'_>) -> Result<bool, SizingError> {
        if self.flags.writers().next().is_some() {
            return Ok(true);
        }
        if self.paths.is_empty() {
            return Ok(false);
        }

        let without_pipeline = LocatedPipeline::empty(&self.here);
        let named = sizer.load_participants(
            &without_pipeline,
            &self.paths,
            None,
            Some(&listing.producers),
            &mut NoNotices,
        )?;
        Ok(named.iter().any(|participant| !matches!(participant.role, Role::Consumer | Role::Broker)))
    }

    /// Sizes the clients that each pipeline covers, unless the command line names a writer in their place.
    fn size_pipelines(
        &self,
        pipelines: &[LocatedPipeline],
        of_named_files: &Listing,
        profiles: &[String],
        sizer: &mut Sizer<'_>,
        notices: &mut dyn Notices,
    ) -> Result<Vec<WindowCase>, SizingError> {
        let has_writer = |located: &LocatedPipeline| located.writer().is_some();
        let sizes_members = pipelines.iter().any(has_writer) && !self.names_writer(of_named_files, sizer)?;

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
                windows.extend(self.size_named_files(
                    &Arc::new(parts[0].clone()),
                    of_named_files,
                    sizer,
                    notices,
                )?);
            }
        }

        windows.sort_by_cached_key(|case| Some(case.queries.first()?.pipeline.as_ref()?.name.clone()));
        Ok(windows)
    }

    /// Sizes the clients of the selected windows. Several clients of one window are told apart by their titles.
    fn size_windows(
        &self,
        selection: &Selection<'_>,
        listing: &Listing,
        sizer: &mut Sizer<'_>,
        notices: &mut dyn Notices,
    ) -> Result<Vec<WindowCase>, SizingError> {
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
                by_client.push(WindowCase::described(queries));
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
