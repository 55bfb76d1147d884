//! Finds the pipelines of `ackward.toml` that have transaction inputs, one for each writer.

use super::options::Sizing;
use crate::engine::{
    request::lookup::Lookup,
    window::{LocatedPipeline, SizingError},
};

impl Sizing {
    /// Whether the project has the pipeline that `--pipeline` names.
    pub(crate) fn has_selected_pipeline(&self) -> Result<bool, SizingError> {
        let project = self.sizer(&[])?.lookup.project(&self.here)?;
        let mut pipelines = project.layers.iter().flat_map(|layer| &layer.config.pipelines);
        Ok(pipelines.any(|pipeline| self.pipeline.as_ref() == Some(&pipeline.value.name)))
    }

    /// Whether `--config` or `--pipeline` asks for pipelines.
    pub(super) const fn requests_pipelines(&self) -> bool {
        self.config.is_some() || self.pipeline.is_some()
    }

    /// Returns the pipelines to solve, sorted by name. The nearest `ackward.toml` is used only if a pipeline
    /// is requested or there are no other inputs.
    pub(super) fn pipelines(&self, lookup: &Lookup) -> Result<Vec<LocatedPipeline>, SizingError> {
        let is_requested = self.requests_pipelines();
        if self.isolated || !(is_requested || self.is_empty()) {
            return Ok(Vec::new());
        }

        let project = lookup.project(&self.here)?;
        let Some(nearest) = project.layers.first() else {
            return if is_requested { Err(SizingError::NoProject) } else { Ok(Vec::new()) };
        };

        let mut pipelines: Vec<_> = project.layers.iter().flat_map(LocatedPipeline::all_in).collect();
        let declared_names: Vec<String> =
            pipelines.iter().map(|located| located.pipeline.name.clone()).collect();
        pipelines.retain(|located| match &self.pipeline {
            Some(name) => *name == located.pipeline.name,
            None => located.pipeline.transaction.is_some(),
        });
        if pipelines.is_empty() && is_requested {
            return Err(SizingError::NoPipeline {
                path: nearest.shown.to_string(),
                name: self.pipeline.clone(),
                known: declared_names,
            });
        }
        pipelines.sort_by(|a, b| a.pipeline.name.cmp(&b.pipeline.name));

        // A flag such as `--producer` names the writer in place of the pipeline's own.
        if self.flags.writers().next().is_some() {
            return Ok(pipelines);
        }
        Ok(pipelines.into_iter().flat_map(LocatedPipeline::split_by_writer).collect())
    }
}
