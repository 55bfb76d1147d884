//! Resolves the `ackward.toml` pipelines that contain requested files, and their broker settings.

use std::{
    collections::{BTreeMap, HashSet},
    path::{Path, PathBuf},
    sync::Arc,
};

use super::{brokers::Brokers, files::Input, lookup::Lookup};
use crate::{
    analysis::rule::BrokerFacts,
    base::source::normalize_path,
    engine::error::Error,
    input::{deployments::declared::DeclaredBlock, layout::SourceSet},
    kafka::Role,
    workspace::project::{Pipeline, Spanned},
};

/// The `ackward.toml` pipelines whose client or broker files include a requested file.
#[derive(Debug, Default)]
pub struct Pipelines {
    all: Vec<ResolvedPipeline>,
}

/// The name and place of a pipeline, for notices about it.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) struct PipelineDeclaration {
    /// The display path of its `ackward.toml`.
    pub(crate) config_path: Arc<str>,
    pub(crate) name: String,
    pub(crate) has_saved_window: bool,
}

#[derive(Debug)]
pub(crate) struct ResolvedPipeline {
    pub(crate) declaration: PipelineDeclaration,
    /// The paths of the pipeline's client files.
    members: Vec<PathBuf>,
    /// The role under which the pipeline lists each member.
    roles: Vec<Role>,
    /// The `[[properties]]` blocks that match a member.
    blocks: Vec<Arc<DeclaredBlock>>,
    facts: Option<BrokerFacts>,
    is_broker_requested: bool,
}

impl ResolvedPipeline {
    /// Returns the role and the absolute path of each client file.
    pub(crate) fn files(&self) -> impl Iterator<Item = (Role, &Path)> {
        self.roles.iter().copied().zip(self.members.iter().map(PathBuf::as_path))
    }
}

impl Pipelines {
    /// `missing_file` returns the error for a pipeline in a directory, if one of its files does not exist.
    pub(crate) fn of<'a>(
        inputs: impl Iterator<Item = &'a Input>,
        lookup: &Lookup,
        missing_file: impl Fn(&Pipeline, &Path) -> Option<String>,
    ) -> Result<Self, Error> {
        let mut projects = BTreeMap::new();
        let mut requested = HashSet::new();
        for input in inputs {
            let project = lookup.project_of(input)?;
            if project.layers.iter().any(|layer| !layer.config.pipelines.is_empty()) {
                requested.insert(absolute_path(input, &lookup.here));
                projects.insert(Arc::clone(&project.layers[0].shown), project);
            }
        }
        let requested_modules: HashSet<_> = requested.iter().filter_map(|path| module_of(path)).collect();

        let mut seen = HashSet::new();
        let mut resolved = Vec::new();
        let layers = projects.values().flat_map(|project| &project.layers);
        for layer in layers.filter(|layer| seen.insert(&layer.shown)) {
            for pipeline in &layer.config.pipelines {
                let members: Vec<PathBuf> = pipeline
                    .value
                    .members()
                    .map(|(_, path)| normalize_path(layer.folder.join(path)))
                    .collect();
                let brokers = pipeline_brokers(pipeline, &layer.folder);
                let blocks = layer
                    .properties
                    .iter()
                    .filter(|block| members.iter().any(|member| block.matches(member)));
                let blocks: Vec<_> = blocks.cloned().collect();

                let is_broker_requested = brokers.file.as_ref().is_some_and(|file| requested.contains(file));
                let may_load_requested =
                    blocks.iter().any(|block| requested.iter().any(|path| block.matches(path)));
                let is_requested = is_broker_requested
                    || may_load_requested
                    || members.iter().any(|member| requested.contains(member));

                // Another file of a member's module, such as a factory, may configure one of the pipeline's clients.
                let is_in_requested_module = |member: &PathBuf| {
                    module_of(member).is_some_and(|module| requested_modules.contains(module))
                };
                let is_complete =
                    || pipeline.value.files().all(|(_, path)| exists(&layer.folder, path, lookup));
                let is_relevant =
                    is_requested || (members.iter().any(is_in_requested_module) && is_complete());
                if !is_relevant || file_outside_checkout(&pipeline.value, &layer.folder, lookup).is_some() {
                    continue;
                }

                let invalid = |cause| {
                    Error::from(layer.error(pipeline, format!("pipeline {}: {cause}", pipeline.value.name)))
                };
                if let Some(cause) = missing_file(&pipeline.value, &layer.folder) {
                    return Err(invalid(cause));
                }
                let origin = format!("{}:{}", layer.shown, layer.line(pipeline));
                let facts =
                    brokers.load_facts(&origin, lookup).map_err(|error| invalid(error.to_string()))?;

                resolved.push(ResolvedPipeline {
                    declaration: PipelineDeclaration {
                        config_path: Arc::clone(&layer.shown),
                        name: pipeline.value.name.clone(),
                        has_saved_window: pipeline.value.transaction.is_some(),
                    },
                    members,
                    roles: pipeline.value.members().map(|(role, _)| role).collect(),
                    blocks,
                    facts,
                    is_broker_requested,
                });
            }
        }
        Ok(Self { all: resolved })
    }

    /// Returns the broker settings from the last pipeline that contains `input` and specifies any.
    pub fn broker_facts(&self, input: &Input, working_dir: &Path) -> Option<&BrokerFacts> {
        if self.all.is_empty() {
            return None;
        }
        let file = absolute_path(input, working_dir);
        self.all
            .iter()
            .rev()
            .filter(|pipeline| {
                pipeline.facts.is_some()
                    && pipeline.members.iter().any(|member| {
                        *member == file || pipeline.blocks.iter().any(|block| block.loads_with(&file, member))
                    })
            })
            .find_map(|pipeline| pipeline.facts.as_ref())
    }

    /// Returns each pipeline's member files and broker settings.
    pub fn groups(&self) -> impl Iterator<Item = (&[PathBuf], Option<&BrokerFacts>)> {
        self.all.iter().map(|pipeline| (pipeline.members.as_slice(), pipeline.facts.as_ref()))
    }

    pub(crate) fn resolved(&self) -> &[ResolvedPipeline] {
        &self.all
    }

    pub(crate) fn members(&self) -> Vec<PathBuf> {
        self.all.iter().flat_map(|pipeline| &pipeline.members).cloned().collect()
    }

    /// Whether `client` belongs to a pipeline whose broker configuration is among the requested files.
    pub(crate) fn has_requested_broker(&self, client: &PathBuf) -> bool {
        self.all.iter().any(|pipeline| pipeline.is_broker_requested && pipeline.members.contains(client))
    }
}

/// Returns a file of a pipeline that a sparse checkout leaves out. Such a pipeline is not checked.
pub(crate) fn file_outside_checkout<'p>(
    pipeline: &'p Pipeline,
    directory: &Path,
    lookup: &Lookup,
) -> Option<&'p Path> {
    #[cfg(feature = "system")]
    use crate::workspace::git::paths_not_checked_out;
    #[cfg(not(feature = "system"))]
    let paths_not_checked_out = |_: &Path| HashSet::<PathBuf>::new();

    let latencies = pipeline.transaction.as_ref().and_then(|saved| saved.latencies.as_deref());
    let files = pipeline.files().map(|(_, path)| path).chain(latencies);
    let mut missing = files.filter(|path| !exists(directory, path, lookup));
    missing.find(|path| paths_not_checked_out(directory).contains(&normalize_path(directory.join(path))))
}

/// Whether a pipeline's `path`, which is relative to `directory`, is a file.
pub(crate) fn exists(directory: &Path, path: &Path, lookup: &Lookup) -> bool {
    lookup.file_system.is_file(&normalize_path(directory.join(path)))
}

/// Returns the JVM module whose code or resources contain `file`.
fn module_of(file: &Path) -> Option<&Path> {
    Some(SourceSet::containing(file.parent()?)?.module)
}

/// Returns the absolute form of a file's display path.
pub(crate) fn absolute_path(input: &Input, working_dir: &Path) -> PathBuf {
    normalize_path(working_dir.join(&input.shown))
}

fn pipeline_brokers(pipeline: &Spanned<Pipeline>, directory: &Path) -> Brokers {
    let Pipeline { broker, broker_version, broker_set, .. } = &pipeline.value;
    Brokers {
        given: None,
        file: broker.as_ref().map(|path| normalize_path(directory.join(path))),
        settings: broker_set.iter().map(|(key, value)| (key.clone(), value.0.clone())).collect(),
        version: broker_version.clone(),
    }
}
