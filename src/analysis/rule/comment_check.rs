//! Support for the rules about suppression comments, which `suppress` runs after all other rules.

use super::{
    definition::{KeyRef, KeyTest, NumericExpr, Predicate, Rule, SuppressionRule, rules},
    message::{Details, Rendered},
    nearest,
    options::Options,
    target::File,
};
use crate::{
    analysis::finding::Finding,
    base::source::Span,
    base::version::{Family, VersionSet},
};

/// The context for checking the suppression comments of one file.
#[derive(Clone, Copy)]
pub struct CommentCheck<'a> {
    /// The file whose comments are checked.
    pub file: &'a File<'a>,
    /// The client releases that the file is checked against.
    pub releases: VersionSet,
    /// The options of the run, including the enabled rules.
    pub options: &'a Options,
}

impl CommentCheck<'_> {
    /// Creates a finding of `rule` at `span`. Returns `None` if the rule is disabled.
    pub(crate) fn report(&self, rule: SuppressionRule, span: Span, details: &Details) -> Option<Finding> {
        let rule = Rule::of(rule);
        if !self.options.is_enabled(rule) {
            return None;
        }

        let severity = self.options.severities.iter().rfind(|(other, _)| other.id == rule.id);
        let non_java_part = self.file.clients().find(|part| part.client.family() != Family::Java);
        let releases = non_java_part.map_or(self.releases, |part| part.releases(self.releases, self.options));

        Some(Finding {
            severity: severity.map_or(rule.severity, |(_, severity)| *severity),
            roles: self.file.classification.roles(),
            releases,
            ..Rendered::of(rule, details, None).into_finding(
                rule,
                self.file.id,
                Some(self.file.parsed.source().at(span)),
            )
        })
    }

    /// Whether this run could have made `rule` fire in this file. False for rules that depend on other files
    /// or on the brokers, since they may fire in a run that has more information.
    pub fn could_fire(&self, rule: &'static Rule) -> bool {
        let mut releases = self.file.clients().map(|part| part.releases(self.releases, self.options));
        self.options.is_enabled(rule)
            && releases.any(|releases| rule.releases().overlaps(releases))
            && !needs_external_context(rule)
    }
}

/// Returns the rule id that is closest to `name`, if one is similar enough.
pub fn suggest_rule(name: &str) -> Option<&'static str> {
    nearest::closest_word(rules().iter().map(|rule| rule.id), name)
}

fn needs_external_context(rule: &Rule) -> bool {
    // The rules about requirements also depend on flags and on the base revision.
    if rule.needs_partner || rule.category == "requirements" {
        return true;
    }
    let requires = match &rule.predicate {
        Predicate::Require(key, test) => Some((key, test)),
        _ => None,
    };
    let mut tests = rule.when.iter().map(|(key, test)| (key, test)).chain(requires);
    tests.any(|(key, test)| is_external_key(*key) || test_has_external_key(test))
}

const fn is_external_key(key: KeyRef) -> bool {
    matches!(key, KeyRef::Of(..) | KeyRef::Broker(_) | KeyRef::DefaultBroker(_))
}

fn test_has_external_key(test: &KeyTest) -> bool {
    [test.at_least, test.at_most].into_iter().flatten().any(quantity_has_external_key)
}

fn quantity_has_external_key(quantity: NumericExpr) -> bool {
    match quantity {
        NumericExpr::Number(_) => false,
        NumericExpr::Key(key) => is_external_key(key),
        NumericExpr::Sum(parts) | NumericExpr::Max(parts) | NumericExpr::Min(parts) => {
            parts.iter().copied().any(quantity_has_external_key)
        }
    }
}
