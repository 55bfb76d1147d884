//! Selects the `[[require]]` blocks that apply to a file, including those of enclosing projects.

use std::{collections::HashSet, path::Path, sync::Arc};

use super::{
    config::FailOn,
    error::ProjectError,
    layers::{Layer, Project},
    selection::Selection,
    settings::{RuleToggle, Settings, Sourced},
};
use crate::{
    analysis::{finding::Severity, rows::Requirement, rule::rule},
    base::{rule_id, sort::sorted_unique, source::normalize_path},
    input::document::ServiceName,
};

impl Project {
    /// Returns the requirements that apply to `file`.
    pub(crate) fn requirements(&self, file: &Path) -> Vec<Arc<Requirement>> {
        self.requirements_of(file, None)
    }

    /// Returns the requirements of this project and of those that bind it, whatever they select.
    pub(crate) fn all_requirements(&self) -> Vec<Arc<Requirement>> {
        self.binding_layers()
            .flat_map(|layer| &layer.requirements)
            .map(|(_, requirement)| Arc::clone(requirement))
            .collect()
    }

    /// Returns the requirements that apply to `file` and, if it is given, to `service`.
    pub(crate) fn requirements_of(
        &self,
        file: &Path,
        service: Option<ServiceName<'_>>,
    ) -> Vec<Arc<Requirement>> {
        // A nested file may also extend the enclosing one.
        let mut seen = HashSet::new();
        self.binding_layers()
            .filter(|layer| layer.has_requirements() && seen.insert(&layer.shown))
            .flat_map(|layer| {
                layer.requirements_for(
                    &normalize_path(self.here.join(file)),
                    service.map(|name| name.full),
                    &self.here,
                )
            })
            .filter(|requirement| service.is_none_or(|service| requirement.covers_service(service)))
            .collect()
    }

    /// Returns the outermost project that says `suppression-comments = false`. It binds nested ones as a requirement does.
    pub(crate) fn forbidding_comments(&self) -> Option<&Self> {
        let projects = [self].into_iter().chain(self.binding_ancestors());
        projects.filter(|project| project.layers.iter().any(|layer| layer.forbids_comments)).last()
    }

    pub(crate) fn allows_comments(&self) -> bool {
        self.forbidding_comments().is_none()
    }

    /// Returns the absolute paths of the baselines that apply. A project that forbids comments lends nested ones its baseline,
    /// because that is where their exceptions go.
    pub(crate) fn baselines(&self) -> impl Iterator<Item = &Path> {
        self.baseline().into_iter().chain(self.forbidding_comments().and_then(Self::baseline))
    }

    pub(crate) fn inherits_requirements(&self) -> bool {
        self.binding_ancestors().any(Self::has_requirements)
    }

    /// Returns the configuration files of this project and of the enclosing ones.
    pub(crate) fn enclosing_layers(&self) -> impl Iterator<Item = (&Self, &Layer)> {
        let projects =
            std::iter::successors(Some(self), |project| project.layers.first()?.enclosing.as_deref());
        projects.flat_map(|project| project.layers.iter().map(move |layer| (project, layer)))
    }

    /// Returns the profiles that the requirements of `file` name, or `None` if no file's requirements name any.
    pub(crate) fn required_profiles(&self, file: &Path) -> Option<Vec<String>> {
        if !self.enclosing_layers().any(|(_, layer)| layer.requires_profiles) {
            return None;
        }
        Some(self.requirements(file).iter().flat_map(|requirement| requirement.profiles.clone()).collect())
    }

    /// Returns the settings that any requirement or saved window depends on, apart from those that decide guarantees.
    pub(crate) fn checked_keys(&self) -> Vec<&'static str> {
        let keys = self.enclosing_layers().flat_map(|(_, layer)| &layer.checked_keys);
        sorted_unique(keys.copied())
    }

    /// Returns the outermost enclosing project that has a requirement for `file` and does not exclude it.
    pub(crate) fn requiring_ancestor(&self, file: &Path) -> Option<&Self> {
        self.binding_ancestors()
            .filter(|outer| !outer.requirements(file).is_empty() && outer.exclusion(file).is_none())
            .last()
    }

    /// Whether a nested `[[service]]` would exempt a file from an inherited requirement by renaming its service. For
    /// example, the requirement names the service `orders`, and the nested block declares the file as `shop`.
    pub(crate) fn renames_required_service(
        &self,
        file: &Path,
        declared: &str,
        own_name: impl Fn() -> Option<String>,
    ) -> bool {
        self.binding_ancestors().filter(|outer| outer.service_name(file) != Some(declared)).any(|outer| {
            own_name().is_some_and(|name| {
                outer
                    .requirements_of(file, Some(ServiceName::plain(&name)))
                    .iter()
                    .any(|requirement| !requirement.covers_service(ServiceName::plain(declared)))
            })
        })
    }

    /// Whether an enclosing project has requirements for `file`, and its `fail-on` lets them fail the run.
    pub(crate) fn is_enforced_from_above(&self, file: &Path) -> bool {
        self.requiring_ancestor(file).is_some_and(|outer| outer.settings(file).fail_on.value != FailOn::Never)
    }

    /// Restores the enclosing project's settings for the requirement rules, because only the project that defines a
    /// requirement may grant exceptions to it.
    ///
    /// If only the nested project excludes `file`, the file is still checked, but only against the requirements.
    pub(super) fn protect_inherited_requirements(&self, file: &Path, settings: &mut Settings) {
        let Some(outer) = self.requiring_ancestor(file).map(|outer| outer.settings(file)) else { return };
        let toggle = |id: &str, applies| RuleToggle { rule: Sourced::default(id.into()), applies };
        if self.exclusion(file).is_some() {
            settings.select = Some(Vec::new());
            settings.steps = vec![toggle(rule_id::NOT_CHECKED, false)];
        }

        let nested = Selection::of(settings);
        let enabled = Selection::of(&outer).rules;
        for rule in
            [rule_id::REQUIREMENT_NOT_MET, rule_id::REQUIREMENT_NOT_PROVED, rule_id::LAYERS_UNDECLARED]
                .into_iter()
                .filter_map(rule)
        {
            if nested.rules.contains(rule) != enabled.contains(rule) {
                settings.steps.push(toggle(rule.id, enabled.contains(rule)));
            }
            if let Some(level) = outer.severity.get(rule.id) {
                settings.severity.insert(rule.id.into(), level.clone());
            } else if nested.rules_with_severity_override().contains(rule) {
                settings.severity.insert(rule.id.into(), Sourced::default(Severity::Error));
            }
        }
    }

    /// Fails if a `[[properties]]` block could weaken an inherited requirement, for example by naming another service.
    pub(super) fn reject_nested_blocks(&self) -> Result<(), ProjectError> {
        let Some(outer) = self.binding_ancestors().filter(|outer| outer.has_requirements()).last() else {
            return Ok(());
        };
        let mut blocks = self.layers.iter().flat_map(|layer| &layer.properties);
        let nested =
            blocks.find(|block| outer.properties_blocks().all(|inherited| inherited.origin != block.origin));
        let Some(nested) = nested else { return Ok(()) };

        let message = format!(
            "[[properties]] could weaken an inherited requirement; move it to {}",
            outer.layers[0].shown
        );
        Err(ProjectError { place: nested.origin.clone(), message })
    }

    /// Returns the configuration files whose requirements apply in this project.
    fn binding_layers(&self) -> impl Iterator<Item = &Layer> {
        [self].into_iter().chain(self.binding_ancestors()).flat_map(|project| &project.layers)
    }

    /// Returns the enclosing projects whose requirements reach into this one.
    pub(super) fn binding_ancestors(&self) -> impl Iterator<Item = &Self> {
        let projects =
            std::iter::successors(Some(self), |project| project.layers.first()?.enclosing.as_deref());
        projects.skip(1)
    }
}
