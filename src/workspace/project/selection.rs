//! Determines the enabled rules and their severities from a file's settings.

use std::collections::HashSet;

use super::{
    config::Config, error::ProjectError, layers::Layer, nearest, settings::Settings, spanned::Spanned,
};
use crate::{
    analysis::finding::{Finding, Severity},
    analysis::rule::{Rule, RuleSet, definition::RuleStatus, former_ids::FormerId, rule, rules},
    base::rule_id,
};

/// The rules enabled for a file, and the severities of their findings.
///
/// A selection starts from the stable rules or from `select`, then enables and disables rules in order. An explicit
/// severity overrides the rule's default. Ids of removed rules still apply to
/// the corresponding findings of their successors.
#[derive(Clone, Debug)]
pub struct Selection {
    /// The rules to run.
    pub rules: RuleSet,
    /// The configured severity overrides, by rule id.
    severities: Vec<(&'static str, Severity)>,
    /// The enabled rules, excluding those enabled only through the id of a removed rule.
    by_current_id: RuleSet,
    /// The ids of removed rules, and whether each is enabled. Such an id matches only a subset of the
    /// findings of the rules that replaced it.
    by_former_id: Vec<(&'static FormerId, bool)>,
    former_severities: Vec<(&'static FormerId, Severity)>,
}

impl Selection {
    /// Computes the selection from a file's settings.
    pub fn of(settings: &Settings) -> Self {
        let is_available = |rule: &&Rule| rule.status == RuleStatus::Stable || settings.preview.value;
        let available: RuleSet = rules().iter().filter(is_available).collect();

        let mut selected = if settings.select.is_some() { RuleSet::NONE } else { available };
        // These rules report checks that the user enabled elsewhere, or what may hide any finding, so every selection includes them.
        selected.add(
            [
                rule_id::REQUIREMENT_NOT_MET,
                rule_id::REQUIREMENT_NOT_PROVED,
                rule_id::NOT_CHECKED,
                rule_id::LAYERS_UNDECLARED,
            ]
            .into_iter()
            .filter_map(rule)
            .collect(),
        );

        let mut by_former_id = Vec::new();
        let chosen = settings.select.iter().flatten().map(|name| (&name.value, true));
        for (name, enable) in chosen.chain(settings.steps.iter().map(|step| (&step.rule.value, step.applies)))
        {
            if let Some(former) = FormerId::find(name) {
                by_former_id.push((former, enable));
                continue;
            }
            match RuleSet::named(name) {
                Some(named) if !enable => selected.remove(named),
                // A rule in preview can be enabled by its id, but not through a group.
                Some(named) if RuleSet::is_group_selector(name) => selected.add(named.and(available)),
                Some(named) => selected.add(named),
                None => {}
            }
        }

        let named = settings
            .severity
            .iter()
            .filter(|(name, _)| FormerId::find(name).is_none())
            .filter_map(|(name, level)| Some((RuleSet::named(name)?, level.value)));
        let mut named: Vec<(RuleSet, Severity)> = named.collect();
        // A rule's severity takes precedence over its group's.
        named.sort_by_key(|(rules, _)| rules.iter().count());
        let severities =
            named.iter().flat_map(|(rules, level)| rules.iter().map(|rule| (rule.id, *level))).collect();
        let former_severities = settings
            .severity
            .iter()
            .filter_map(|(name, level)| Some((FormerId::find(name)?, level.value)))
            .collect();

        let enabled = by_former_id.iter().filter(|(_, enable)| *enable);
        let mut rules: RuleSet =
            enabled.flat_map(|(former, _)| former.successors).filter_map(|id| rule(id)).collect();
        rules.add(selected);
        Self { rules, severities, by_current_id: selected, by_former_id, former_severities }
    }

    /// Whether the finding's rule is enabled. A matching id of a removed rule takes precedence over the
    /// current id.
    pub(crate) fn is_selected(&self, finding: &Finding) -> bool {
        match self.by_former_id.iter().rfind(|(former, _)| former.covers(finding)) {
            Some((_, enable)) => *enable,
            None => rule(finding.rule).is_none_or(|rule| self.by_current_id.contains(rule)),
        }
    }

    /// Applies the configured severity to a finding.
    pub fn adjust(&self, finding: &mut Finding) {
        if finding.policy.is_unenforced {
            finding.severity = Severity::Info;
        } else if let Some((_, severity)) = self.severities.iter().find(|(id, _)| *id == finding.rule) {
            finding.severity = *severity;
        } else if let Some((_, severity)) =
            self.former_severities.iter().find(|(former, _)| former.covers(finding))
        {
            finding.severity = *severity;
        }
    }

    pub(super) fn configured_severity(&self, rule: &Rule) -> Option<Severity> {
        self.severities.iter().find(|(id, _)| *id == rule.id).map(|(_, severity)| *severity)
    }

    /// Returns the rules that have a severity override.
    pub fn rules_with_severity_override(&self) -> RuleSet {
        self.severities.iter().filter_map(|(id, _)| rule(id)).collect()
    }
}

/// Returns the error message for an unknown rule name, with a suggestion if there is one.
pub fn unknown_rule(name: &str) -> String {
    let groups: Vec<String> = RuleSet::names().collect();
    let names = rules().iter().map(|rule| rule.id).chain(groups.iter().map(String::as_str));
    let suggestion = nearest::closest_name(name, names).map_or_else(
        || "`ackward rules` lists them".to_owned(),
        |suggestion| format!("did you mean `{suggestion}`?"),
    );
    format!("unknown rule `{name}`; {suggestion}")
}

impl Layer {
    /// Validates the names of pipelines and rules, and returns any warnings.
    ///
    /// An unknown rule in `select` is an error. One in `ignore` or `severity` is only a warning, because it
    /// may belong to another version of ackward.
    pub(super) fn check_names(&self) -> Result<Vec<String>, ProjectError> {
        let Config { select, ignore, severity, overrides, pipelines, .. } = &self.config;
        let mut names = HashSet::new();
        if let Some(duplicate) = pipelines.iter().find(|pipeline| !names.insert(&pipeline.value.name)) {
            return Err(self.error(duplicate, format!("duplicate pipeline `{}`", duplicate.value.name)));
        }

        let is_unknown = |name: &&Spanned<String>| RuleSet::named(&name.value).is_none();
        let override_blocks = || overrides.iter().map(|block| &block.value);
        let mut selected = select.iter().flatten().chain(override_blocks().flat_map(|block| &block.select));
        if let Some(name) = selected.find(is_unknown) {
            return Err(self.error(name, unknown_rule(&name.value)));
        }

        let mut others: Vec<_> = ignore.iter().chain(severity.keys()).collect();
        for block in override_blocks() {
            others.extend(block.ignore.iter().chain(block.severity.keys()));
        }
        Ok(others
            .into_iter()
            .filter(is_unknown)
            .map(|name| self.error(name, unknown_rule(&name.value)).to_string())
            .collect())
    }
}
