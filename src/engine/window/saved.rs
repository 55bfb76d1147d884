//! Finds the pipelines that have saved transaction inputs, and the files that they need.

use std::{
    collections::{BTreeMap, HashSet},
    path::{Path, PathBuf},
    sync::Arc,
};

use super::pipeline::LocatedPipeline;
use crate::{
    base::{sort::sorted_unique, source::slash_path},
    engine::{
        load::moved_files::MissingFile,
        request::{file_request::FileRequest, lookup::Lookup, pipelines::file_outside_checkout},
        rules::only_broker::defines_brokers,
    },
};

/// The `[pipeline.transaction]` tables of a run's projects, one for each writer.
#[derive(Default)]
pub(crate) struct SavedWindows(Vec<SavedWindow>);

pub(super) struct SavedWindow {
    pub(super) located: Arc<LocatedPipeline>,
    pub(super) writer: PathBuf,
    /// Whether the run includes `ackward.toml`, or a file that the pipeline takes an input from.
    pub(super) is_requested: bool,
    /// An input that a sparse checkout leaves out, so that the window cannot be checked.
    pub(super) left_out: Option<String>,
}

impl SavedWindows {
    /// Returns the saved windows of a request's projects, and the window of the `selected` pipeline even if it has no
    /// saved inputs.
    pub(in crate::engine) fn of(request: &FileRequest, selected: Option<&str>) -> Self {
        let lookup = &request.lookup;
        let is_wanted = |located: &LocatedPipeline| {
            located.pipeline.transaction.is_some() || selected == Some(&located.name)
        };
        let saved = declared_pipelines(request).filter(is_wanted);

        // This reads the named files, so it waits until a window needs the answer.
        let names_broker = std::cell::LazyCell::new(|| {
            request.inputs.iter().any(|input| input.named && defines_brokers(input, lookup))
        });
        let windows = saved.flat_map(LocatedPipeline::split_by_writer).filter_map(|located| {
            let may_use_named_broker = || located.pipeline.broker.is_none() && *names_broker;
            let is_requested = has_requested_file(&located, request) || may_use_named_broker();
            SavedWindow::new(located, is_requested, lookup)
        });
        Self(windows.collect())
    }

    /// Returns the windows of pipelines that the user asked for, with or without saved inputs.
    pub(in crate::engine) fn requested(pipelines: &[LocatedPipeline], lookup: &Lookup) -> Self {
        Self(pipelines.iter().filter_map(|located| SavedWindow::new(located.clone(), true, lookup)).collect())
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &SavedWindow> {
        self.0.iter()
    }

    /// Keeps the windows whose writer's file passes a test.
    pub(super) fn filter(mut self, is_kept: impl Fn(&Path) -> bool) -> Self {
        self.0.retain(|window| is_kept(&window.writer));
        self
    }

    pub(in crate::engine) fn writers(&self) -> impl Iterator<Item = &PathBuf> {
        self.0.iter().map(|window| &window.writer)
    }

    /// Returns the absolute paths of the files that the windows take clients and brokers from.
    pub(in crate::engine) fn files(&self) -> Vec<PathBuf> {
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
}

/// Returns the pipelines of a request's projects and of the enclosing ones, ordered by the path of their `ackward.toml`.
fn declared_pipelines(request: &FileRequest) -> impl Iterator<Item = LocatedPipeline> {
    let lookup = &request.lookup;
    let of_inputs = request.inputs.iter().map(|input| lookup.project_of(input));
    // A directory without any candidate file may still have an `ackward.toml`.
    let roots: &[PathBuf] = if request.inputs.is_empty() { &lookup.roots } else { &[] };
    let of_directories = roots.iter().chain([&lookup.here]).map(|root| lookup.project(root));

    let mut seen = HashSet::new();
    let mut declared = BTreeMap::new();
    for project in
        of_inputs.chain(of_directories).flatten().filter(|project| seen.insert(Arc::as_ptr(project)))
    {
        for (_, layer) in project.enclosing_layers() {
            declared
                .entry(Arc::clone(&layer.shown))
                .or_insert_with(|| LocatedPipeline::all_in(layer).collect::<Vec<_>>());
        }
    }
    declared.into_values().flatten()
}

/// Whether the request covers the pipeline's `ackward.toml`, or a file that the pipeline takes an input from.
fn has_requested_file(located: &LocatedPipeline, request: &FileRequest) -> bool {
    let lookup = &request.lookup;
    let pipeline = &located.pipeline;
    let latencies = pipeline.transaction.as_ref().and_then(|saved| saved.latencies.as_deref());
    let files = pipeline.files().map(|(_, path)| path).chain(latencies);

    // After a rename, a hook names only the new path.
    let missing = MissingFile::all(pipeline, &located.directory, lookup).into_iter();
    let moved =
        missing.filter(|file| file.are_similar || lookup.options().has_base).flat_map(|file| file.candidates);

    let mut paths = files.map(|path| located.absolute(path)).chain(located.config_file()).chain(moved);
    paths.any(|path| request.covers(&path))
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
}
