//! A pipeline of `ackward.toml` with the place that declares it.

use std::path::{Path, PathBuf};

use crate::{
    base::source::slash_path,
    workspace::project::{Layer, Pipeline},
};

/// A pipeline with the file that declares it.
pub(crate) struct LocatedPipeline {
    /// The path of the declaring `ackward.toml`, or `None` for the placeholder used when there is no
    /// pipeline.
    pub(crate) config_path: Option<String>,
    /// The directory that the pipeline's paths are relative to.
    pub(crate) directory: PathBuf,
    pub(crate) pipeline: Pipeline,
}

impl LocatedPipeline {
    pub(crate) fn in_layer(layer: &Layer, pipeline: &Pipeline) -> Self {
        Self {
            config_path: Some(layer.shown.to_string()),
            directory: layer.folder.clone(),
            pipeline: pipeline.clone(),
        }
    }

    pub(crate) fn empty(working_dir: &Path) -> Self {
        Self { config_path: None, directory: working_dir.to_owned(), pipeline: Pipeline::default() }
    }
}

pub(crate) fn split_by_producer(
    LocatedPipeline { config_path, directory, mut pipeline }: LocatedPipeline,
) -> Vec<LocatedPipeline> {
    if let (None, [only]) = (&pipeline.consumer, pipeline.consumers.as_slice()) {
        pipeline.consumer = Some(only.clone());
    }
    let producers: Vec<PathBuf> = pipeline.producer.iter().chain(&pipeline.producers).cloned().collect();
    if producers.is_empty() {
        return vec![LocatedPipeline { config_path, directory, pipeline }];
    }
    let for_producer = |producer: &PathBuf| {
        let name = match producers.len() {
            1 => pipeline.name.clone(),
            _ => format!("{} ({})", pipeline.name, slash_path(producer)),
        };
        let pipeline = Pipeline { name, producer: Some(producer.clone()), ..pipeline.clone() };
        LocatedPipeline { config_path: config_path.clone(), directory: directory.clone(), pipeline }
    };
    producers.iter().map(for_producer).collect()
}
