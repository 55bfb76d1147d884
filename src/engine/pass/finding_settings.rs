//! Decides whether a finding is reported, its severity, and whether it fails the run.

use std::{path::Path, sync::Arc};

use crate::{
    analysis::{
        finding::{Finding, Severity},
        rule::Rule,
    },
    engine::request::{applied::FileSettings, task::Task},
    input::client::DeclaredClient,
    workspace::project::{Selection, SettingSource},
};

/// The settings that apply to one finding: those of its file, or those of each declared client that has it. Where they
/// differ, the strictest decides.
#[derive(Clone)]
pub(crate) struct FindingSettings(Vec<OwnerSettings>);

/// The settings of one file or declared client.
#[derive(Clone)]
struct OwnerSettings {
    applied: Arc<FileSettings>,
    /// Whether a nested project says `fail-on = "never"`, although it inherits requirements that fail the run.
    is_enforced: bool,
}

impl FindingSettings {
    pub(crate) fn of_file(file: &Task) -> Self {
        let path = Path::new(&file.input.shown);
        let is_enforced = never_fails(&file.applied) && file.applied.project.is_enforced_from_above(path);
        Self(vec![OwnerSettings { applied: Arc::clone(&file.applied), is_enforced }])
    }

    /// Returns the settings for a finding in `file` of the client that is listed under `listing`.
    pub(crate) fn of_client(declared: Option<&DeclaredClient>, listing: &Task, file: &Task) -> Self {
        let Some(declared) = declared else { return Self::of_file(file) };
        let project = listing.applied.project.declaring_project(&declared.block_directory);
        let general = project.general_settings();
        // An override for the finding's file, such as a shared one, applies unless the client sets the same.
        let mut settings = general.clone();
        settings.add_file(&file.applied.settings, &general);
        settings.add_file(&listing.applied.settings, &general);
        let applied = FileSettings {
            fail_on: settings.fail_on.value.min_severity(),
            selection: Selection::of(&settings),
            settings,
            ..FileSettings::clone(&listing.applied)
        };
        let mut paths = declared.sources().map(|source| Path::new(source.name()));
        let is_enforced = never_fails(&applied)
            && paths.any(|path| project.enforces_requirements_against(&applied.settings.fail_on.by, path));
        Self(vec![OwnerSettings { applied: Arc::new(applied), is_enforced }])
    }

    /// Adds the settings of further clients that have the finding.
    #[must_use]
    pub(crate) fn and(mut self, other: Self) -> Self {
        self.0.extend(other.0);
        self
    }

    pub(crate) fn is_selected(&self, finding: &Finding) -> bool {
        self.selecting(finding).next().is_some()
    }

    /// Gives a finding the highest of its configured severities.
    pub(crate) fn adjust(&self, finding: &mut Finding) {
        let original = finding.severity;
        let mut highest = None;
        for owner in self.deciding(finding) {
            finding.severity = original;
            owner.applied.selection.adjust(finding);
            highest = highest.max(Some(finding.severity));
        }
        finding.severity = highest.unwrap_or(original);
    }

    /// Returns the lowest severity with which a finding fails the run, or `None` if it never does.
    pub(crate) fn threshold(&self, finding: &Finding) -> Option<Severity> {
        if finding.policy.is_unenforced {
            return None;
        }
        self.deciding(finding).into_iter().filter_map(|owner| owner.threshold(finding)).min()
    }

    pub(crate) fn fails_on(&self, finding: &Finding) -> bool {
        self.threshold(finding).is_some_and(|threshold| finding.severity >= threshold)
    }

    fn selecting<'a>(&'a self, finding: &Finding) -> impl Iterator<Item = &'a OwnerSettings> {
        self.0.iter().filter(move |owner| owner.applied.selection.is_selected(finding))
    }

    /// Returns the owners that enable the finding's rule. If none does, the finding was reported regardless of that.
    fn deciding(&self, finding: &Finding) -> Vec<&OwnerSettings> {
        let selecting: Vec<_> = self.selecting(finding).collect();
        if selecting.is_empty() { self.0.iter().collect() } else { selecting }
    }
}

impl OwnerSettings {
    fn threshold(&self, finding: &Finding) -> Option<Severity> {
        let FileSettings { fail_on, selection, .. } = &*self.applied;
        if !Rule::reports_requirement(finding.rule) && !finding.withholds_proof {
            return *fail_on;
        }
        let threshold = fail_on.or(self.is_enforced.then_some(Severity::Error))?;
        let has_own_severity =
            selection.rules_with_severity_override().iter().any(|rule| rule.id == finding.rule);
        // A requirement's finding meets every threshold, unless its rule has a configured severity.
        Some(if has_own_severity { threshold } else { Severity::Info })
    }
}

/// Whether a configuration file, rather than a flag, says `fail-on = "never"`.
fn never_fails(applied: &FileSettings) -> bool {
    applied.fail_on.is_none() && matches!(applied.settings.fail_on.by, SettingSource::Line(..))
}
