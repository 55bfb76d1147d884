//! Combines the settings of a declared client's files into those of the client.

use std::path::Path;

use super::{
    config::FailOn,
    layers::Project,
    settings::{RuleToggle, SettingSource, Settings, Sourced},
};

impl Project {
    /// Returns the project that declares a block in `directory`, which is this one or an enclosing one.
    pub(crate) fn declaring_project(&self, directory: &Path) -> &Self {
        let projects = self.enclosing_layers().map(|(project, _)| project);
        projects.filter(|project| project.layers[0].folder.starts_with(directory)).last().unwrap_or(self)
    }

    /// Returns the settings of one own file of a declared client. A nested project cannot give the client a role, or
    /// make it complete, against the project whose requirements it inherits.
    pub(crate) fn settings_of_own_file(&self, file: &Path) -> Settings {
        let settings = self.settings(file);
        let Some(outer) = self.requiring_ancestor(file) else { return settings };
        let Settings { role, complete, .. } = outer.settings(file);
        Settings { role, complete, ..settings }
    }

    /// Whether the requirements of `file` fail the run although `source` says `fail-on = "never"`. Only the project
    /// that has a requirement may disable it.
    pub(crate) fn enforces_requirements_against(&self, source: &SettingSource, file: &Path) -> bool {
        if self.is_enforced_from_above(file) {
            return true;
        }
        let SettingSource::Line(name, _) = source else { return false };
        if self.layers.iter().any(|layer| layer.shown == *name) {
            return false;
        }
        !self.requirements(file).is_empty() && self.settings(file).fail_on.value != FailOn::Never
    }
}

impl Settings {
    /// Adds what an override, a pipeline or a nested project sets for one file. `general` has the settings that apply
    /// to all files, which must not replace those of an earlier file.
    pub(crate) fn add_file(&mut self, file: &Self, general: &Self) {
        if is_specific(&file.client, &general.client) && (file.is_client_exact || !self.is_client_exact) {
            self.client.clone_from(&file.client);
            self.is_client_exact = file.is_client_exact;
        }
        take_if_specific(&mut self.role, &file.role, &general.role);
        take_if_specific(&mut self.complete, &file.complete, &general.complete);
        take_if_specific(&mut self.fail_on, &file.fail_on, &general.fail_on);
        take_if_specific(&mut self.preview, &file.preview, &general.preview);
        self.add_rules(file, general);
        let severities =
            file.severity.iter().filter(|(rule, level)| general.severity.get(*rule) != Some(level));
        self.severity.extend(severities.map(|(rule, level)| (rule.clone(), level.clone())));
        for pipeline in &file.pipelines {
            if !self.pipelines.contains(pipeline) {
                self.pipelines.push(pipeline.clone());
            }
        }
    }

    fn add_rules(&mut self, file: &Self, general: &Self) {
        // A list of rules starts the selection afresh.
        if file.select.is_some() && file.select != general.select && file.select != self.select {
            self.select.clone_from(&file.select);
            self.steps.clear();
        }

        for step in &file.steps {
            let is_same = |earlier: &RuleToggle| earlier.rule == step.rule && earlier.applies == step.applies;
            if !self.steps.iter().any(is_same) {
                self.steps.push(step.clone());
            }
        }
    }
}

fn is_specific<T>(file: &Sourced<T>, general: &Sourced<T>) -> bool {
    file.by != SettingSource::Default && file.by != general.by
}

fn take_if_specific<T: Clone>(setting: &mut Sourced<T>, file: &Sourced<T>, general: &Sourced<T>) {
    if is_specific(file, general) {
        setting.clone_from(file);
    }
}
