//! A pipeline of `ackward.toml` with the place that declares it.

use std::{
    collections::HashSet,
    path::{Path, PathBuf},
    sync::Arc,
};

use crate::{
    base::source::{normalize_path, slash_path},
    kafka::Role,
    workspace::project::{Layer, Pipeline, ProjectError, pipeline::InputConsumer},
};

/// A pipeline with the file that declares it.
#[derive(Clone, Default)]
pub(crate) struct LocatedPipeline {
    /// The display path of the declaring `ackward.toml`, or `None` for the placeholder used when there is no
    /// pipeline.
    pub(crate) config_path: Option<String>,
    line: usize,
    /// The directory that the pipeline's paths are relative to.
    pub(crate) directory: PathBuf,
    /// The pipeline. If it was split, its name ends with the path of this part's writer.
    pub(crate) pipeline: Pipeline,
    /// The name in `ackward.toml`.
    pub(crate) name: String,
    /// The clients that the saved windows of the same `ackward.toml` name.
    pub(super) named_clients: Arc<NamedClients>,
    /// Whether the pipeline also has a framework, which this writer may only feed. It is then not presumed to use
    /// transactions.
    pub(super) may_only_feed: bool,
}

#[derive(Default)]
pub(super) struct NamedClients {
    pub(super) ids: HashSet<String>,
    /// The absolute paths of the writers' files.
    pub(super) files: HashSet<PathBuf>,
}

impl NamedClients {
    fn of(layer: &Layer) -> Self {
        let mut named = Self::default();
        for pipeline in layer.config.pipelines.iter().filter(|pipeline| pipeline.value.transaction.is_some())
        {
            named.ids.extend(pipeline.value.id.clone());
            named
                .files
                .extend(pipeline.value.writers().map(|(_, path)| normalize_path(layer.folder.join(path))));
        }
        named
    }
}

impl LocatedPipeline {
    pub(crate) fn all_in(layer: &Layer) -> impl Iterator<Item = Self> {
        let named_clients = Arc::new(NamedClients::of(layer));
        layer.config.pipelines.iter().map(move |pipeline| Self {
            named_clients: Arc::clone(&named_clients),
            config_path: Some(layer.shown.to_string()),
            line: layer.line(pipeline),
            directory: layer.folder.clone(),
            pipeline: pipeline.value.clone(),
            name: pipeline.value.name.clone(),
            may_only_feed: false,
        })
    }

    pub(crate) fn empty(working_dir: &Path) -> Self {
        Self { directory: working_dir.to_owned(), ..Self::default() }
    }

    /// Returns a pipeline that is not declared anywhere, and has only the writer's file at an absolute path.
    #[cfg(feature = "system")]
    pub(crate) fn of_writer(role: Role, file: &Path) -> Self {
        Self { pipeline: Self::default().with_only_writer(role, file), ..Self::default() }
    }

    /// Whether both are the same pipeline, or parts of it.
    pub(crate) fn is_same_as(&self, other: &Self) -> bool {
        (&self.config_path, &self.name) == (&other.config_path, &other.name)
    }

    pub(crate) fn absolute(&self, path: &Path) -> PathBuf {
        normalize_path(self.directory.join(path))
    }

    /// Returns the absolute path of the declaring file.
    pub(crate) fn config_file(&self) -> Option<PathBuf> {
        Some(self.directory.join(Path::new(self.config_path.as_ref()?).file_name()?))
    }

    /// Returns the role and the absolute path of the first file whose clients write in transactions.
    pub(crate) fn writer(&self) -> Option<(Role, PathBuf)> {
        self.pipeline.writers().next().map(|(role, path)| (role, self.absolute(path)))
    }

    pub(crate) fn saved_input(&self) -> Option<&InputConsumer> {
        self.pipeline.transaction.as_ref()?.input.as_ref()
    }

    /// Whether the saved window is for a loop or a listener, and does not name its input.
    pub(super) fn must_find_consumer(&self) -> bool {
        let is_loop = match self.pipeline.transaction.as_ref().and_then(|saved| saved.driver) {
            Some(driver) => driver.has_input(),
            None => self.pipeline.consumer.is_some(),
        };
        is_loop && self.saved_input().is_none()
    }

    pub(crate) fn error(&self, cause: &str) -> ProjectError {
        let place = format!("{}:{}", self.config_path.as_deref().unwrap_or_default(), self.line);
        ProjectError { place, message: format!("pipeline {}: {cause}", self.name) }
    }

    /// Returns a copy of the pipeline for each of its writers, without the other writers.
    pub(crate) fn split_by_writer(mut self) -> Vec<Self> {
        if let (None, [only]) = (&self.pipeline.consumer, self.pipeline.consumers.as_slice()) {
            self.pipeline.consumer = Some(only.clone());
        }

        let writers: Vec<(Role, &Path)> = self.pipeline.writers().collect();
        // Frameworks come first, so a writer of another role may only feed one.
        let Some(&(main_role, _)) = writers.first() else { return vec![self] };
        let main_writers = writers.iter().filter(|(role, _)| *role == main_role).count();

        let for_writer = |&(role, path): &(Role, &Path)| {
            let mut pipeline = self.with_only_writer(role, path);
            let keeps_name = role == main_role && main_writers == 1;
            pipeline.name =
                if keeps_name { self.name.clone() } else { format!("{} ({})", self.name, slash_path(path)) };
            Self { pipeline, may_only_feed: role != main_role, ..self.clone() }
        };
        writers.iter().map(for_writer).collect()
    }

    /// Returns the pipeline with `path` as its only writer. A connector keeps its worker.
    fn with_only_writer(&self, role: Role, path: &Path) -> Pipeline {
        let only_as = |wanted: Role| (role == wanted).then(|| path.to_owned());
        let is_connect = matches!(role, Role::Connector | Role::ConnectWorker);
        Pipeline {
            producer: only_as(Role::Producer),
            producers: Vec::new(),
            streams: only_as(Role::Streams),
            connector: only_as(Role::Connector),
            worker: if is_connect { self.pipeline.worker.clone() } else { None },
            ..self.pipeline.clone()
        }
    }
}
