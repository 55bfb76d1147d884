//! Finds the pipelines of `ackward.toml` that have transaction inputs, one for each writer.

use super::options::Sizing;
use crate::engine::lint::{
    Lookup,
    window::{LocatedPipeline, SizingError},
};

impl Sizing {
    /// Whether the project has the pipeline that `--pipeline` names.
    #[cfg(feature = "system")]
    pub(crate) fn has_selected_pipeline(&self) -> Result<bool, SizingError> {
        let project = self.sizer(&[])?.lookup.project(&self.here)?;
        let mut all = project.layers.iter().flat_map(|layer| &layer.config.pipelines);
        Ok(all.any(|pipeline| self.pipeline.as_ref() == Some(&pipeline.value.name)))
    }

    /// Returns the pipelines to solve, sorted by name. The nearest `ackward.toml` is used only if a pipeline
    /// is requested or there are no other inputs.
    pub(super) fn pipelines(&self, lookup: &Lookup) -> Result<Vec<LocatedPipeline>, SizingError> {
        let is_requested = self.config.is_some() || self.pipeline.is_some();
        if self.isolated || !(is_requested || self.is_empty()) {
            return Ok(Vec::new());
        }
        let project = lookup.project(&self.here)?;
        let Some(nearest) = project.layers.first() else {
            return if is_requested { Err(SizingError::NoProject) } else { Ok(Vec::new()) };
        };
        let mut all: Vec<LocatedPipeline> = project.layers.iter().flat_map(LocatedPipeline::all_in).collect();
        let known: Vec<String> = all.iter().map(|located| located.pipeline.name.clone()).collect();
        all.retain(|located| {
            self.pipeline
                .as_ref()
                .map_or(located.pipeline.transaction.is_some(), |name| *name == located.pipeline.name)
        });
        if all.is_empty() && is_requested {
            return Err(SizingError::NoPipeline {
                path: nearest.shown.to_string(),
                name: self.pipeline.clone(),
                known,
            });
        }
        all.sort_by(|one, other| one.pipeline.name.cmp(&other.pipeline.name));
        let should_split = self.said.writers().next().is_none();
        Ok(all
            .into_iter()
            .flat_map(|located| if should_split { located.split_by_writer() } else { vec![located] })
            .collect())
    }
}
