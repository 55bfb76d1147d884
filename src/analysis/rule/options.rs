//! The options of a check.

use std::borrow::Cow;

use super::{
    certainty::ReleaseCertainty,
    definition::{Applies, Rule, RuleSet, rule},
    facts::BrokerFacts,
};
use crate::{
    analysis::finding::{Finding, Severity},
    input::client::Client,
    model::resolve::is_complete,
};

/// The options that control which rules run, at what severity, and what they may assume about the files and
/// the brokers.
#[derive(Clone, Debug)]
pub struct Options {
    /// Whether the files are the clients' whole configuration.
    pub complete: bool,
    /// The known broker settings and release.
    pub facts: BrokerFacts,
    /// The enabled rules.
    pub rules: RuleSet,
    /// Per-rule severity overrides, which take precedence over the rules' defaults and the finding policy.
    pub severities: Vec<(&'static Rule, Severity)>,
    /// The rules whose severity the user set explicitly. These report a missing key even if the file is only
    /// a snippet.
    pub insisted: RuleSet,
    /// How certain the requested releases are, and whether a part's own release counts.
    pub certainty: ReleaseCertainty,
}

impl Default for Options {
    /// Enables every rule, treats files as fragments and assumes nothing about the brokers.
    fn default() -> Self {
        Self {
            complete: false,
            facts: BrokerFacts::default(),
            rules: RuleSet::ALL,
            severities: Vec::new(),
            insisted: RuleSet::NONE,
            certainty: ReleaseCertainty::default(),
        }
    }
}

impl Options {
    /// Returns the options for one client, with `complete` set only if its whole configuration is known.
    pub(super) fn for_client(&self, client: &Client) -> Cow<'_, Self> {
        match is_complete(client, self.complete) {
            complete if complete == self.complete => Cow::Borrowed(self),
            complete => Cow::Owned(Self { complete, ..self.clone() }),
        }
    }

    /// Whether a finding is reported even if it depends on a key that is missing from a snippet.
    pub(super) fn reports_in_snippets(&self, finding: &Finding) -> bool {
        rule(finding.rule).is_some_and(|rule| self.insisted.contains(rule))
    }

    /// Whether a rule is enabled and applies to files of this completeness.
    pub fn is_enabled(&self, rule: &'static Rule) -> bool {
        let applies = match rule.applies {
            Applies::Everywhere => true,
            Applies::Complete => self.complete,
            Applies::Fragment => !self.complete,
        };
        applies && self.rules.contains(rule)
    }
}
