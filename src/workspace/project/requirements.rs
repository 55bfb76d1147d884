//! Selects the `[[require]]` blocks that apply to a file, including those of enclosing projects.

use std::{collections::HashSet, path::Path, sync::Arc};

use super::discover::Project;
use crate::{analysis::rule::Requirement, base::source::normalize_path};

impl Project {
    /// Returns the requirements that apply to `file`.
    pub(crate) fn requirements(&self, file: &Path) -> Vec<Arc<Requirement>> {
        let layers = [self].into_iter().chain(self.binding_ancestors()).flat_map(|project| &project.layers);
        // A nested file may also extend the enclosing one.
        let mut seen = HashSet::new();
        layers
            .filter(|layer| layer.has_requirements() && seen.insert(&layer.shown))
            .flat_map(|layer| layer.requirements_for(&normalize_path(self.here.join(file)), &self.here))
            .collect()
    }

    /// Whether a requirement passes only with proof. A nested file cannot avoid that with an older preset.
    pub(crate) fn has_strict_requirements(&self) -> bool {
        self.has_strict_preset() || self.binding_ancestors().any(Self::has_requirements)
    }

    /// Returns the enclosing projects whose requirements reach into this one.
    fn binding_ancestors(&self) -> impl Iterator<Item = &Self> {
        let all = std::iter::successors(Some(self), |project| project.layers.first()?.enclosing.as_deref());
        all.skip(1).filter(|project| project.has_strict_preset())
    }
}
