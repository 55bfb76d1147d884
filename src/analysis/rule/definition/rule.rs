//! The `Rule` type and the generated table of all rules.

use super::{
    super::file_format::{Applies, Argument, GivesUp, PolicyFlag, RuleGroup, RuleStatus},
    natives::{ClientRule, FileRule, NativeRule, SuppressionRule},
    parts::{
        FixValue, GuaranteeRef, KeyRef, KeyTest, NumericExpr, Predicate, Recipe, RuleExample, RuleLiteral,
    },
    texts::{MessagePiece, MessageTemplate, RuleTexts, Variant},
};
use crate::{
    analysis::finding::{Finding, Outcome, Severity},
    analysis::rule::former_ids::FormerId,
    base::version::{Version, VersionSet},
    kafka::Role,
    model::effective::Reason,
};

#[allow(
    clippy::match_same_arms,
    clippy::unreadable_literal,
    clippy::wildcard_imports,
    reason = "written by the build script"
)]
mod tables {
    use super::*;
    use crate::{
        base::version::RELEASES,
        kafka::{KEY_COUNT, key},
    };
    include!(concat!(env!("OUT_DIR"), "/rules.rs"));
}

pub(super) use tables::{ALWAYS, RULES, TRIGGERED, WORDS};
use tables::{CLAIMS, SHOWN_EXAMPLES, rules_for_reason};

/// A lint rule: the problem that it detects, the conditions under which it fires, and its messages and fix.
///
/// The build script compiles each `rules/<category>/<id>.toml` into one element of a static table that is
/// sorted by id. A rule is identified by its address in that table, which is why rules are passed as
/// `&'static Rule`.
#[derive(Debug)]
pub struct Rule {
    /// The rule id, which is the stem of its file name, such as `idempotence-silently-off`.
    pub id: &'static str,
    /// A short heading that describes the problem.
    pub title: &'static str,
    /// The default severity of the rule's findings.
    pub severity: Severity,
    /// The maximum severity of the rule's findings.
    pub severest: Severity,
    /// The default severity if the file is the client's complete configuration.
    pub severity_if_complete: Severity,
    /// The default run-time consequence of the rule's findings.
    pub outcome: Outcome,
    /// The directory of the rule's file, such as `producer`. `group:producer` selects all its rules.
    pub category: &'static str,
    /// The rule's groups besides its category.
    pub(crate) groups: &'static [RuleGroup],
    pub(crate) status: RuleStatus,
    policy: &'static [PolicyFlag],
    /// The roles that the rule applies to.
    pub roles: &'static [Role],
    /// The Java client releases that the rule applies to.
    pub java_releases: VersionSet,
    /// The releases of other client libraries that the rule applies to.
    other_releases: VersionSet,
    /// Whether the rule applies to complete configurations, partial ones, or both.
    pub applies: Applies,
    /// The templates of the rule's findings.
    pub texts: RuleTexts,
    pub(crate) opt_out: Option<GivesUp>,
    /// The explanation of why the reported configuration is a problem.
    pub why: &'static str,
    /// The documents and measurements that support the explanation.
    pub sources: &'static [&'static str],
    /// The key that findings point at, if it is not the predicate's key.
    pub at: Option<KeyRef>,
    /// The preconditions, which must all pass for the rule to fire.
    pub when: &'static [(KeyRef, KeyTest)],
    /// The condition that makes the rule fire once `when` has passed.
    pub predicate: Predicate,
    /// Whether the native implementation compares a file with another file.
    pub(crate) needs_partner: bool,
    /// Whether the rule is limited to probable class name typos: environment-dependent start-up failures for
    /// a name that resembles a known class.
    pub only_misspelt: bool,
    /// The rules that supersede this one if they report its location or one of its related locations.
    pub yields_to: &'static [&'static str],
    /// Whether the rule explains why a value is parsed differently from how it looks. If the client rejects
    /// that value, the finding is merged into the start-up failure.
    pub explains_refusals: bool,
    /// The automatic fix, if the rule has one.
    pub fix: Option<Recipe>,
    /// Examples that the rule must report.
    pub bad: &'static [RuleExample],
    /// Examples that the rule must not report.
    pub good: &'static [RuleExample],
}

/// The wrong and the corrected example in a rule's documentation.
#[derive(Debug)]
pub(crate) struct ShownExample {
    /// The arguments of `ackward check` for both examples.
    pub args: &'static str,
    /// The role or path of each file, and its contents.
    pub wrong: &'static [(&'static str, &'static str)],
    pub severity: Severity,
    pub message: &'static str,
    pub help: &'static str,
    /// The files that the correction changes.
    pub corrected: &'static [(&'static str, &'static str)],
}

/// Returns all rules, sorted by id.
pub fn rules() -> &'static [Rule] {
    &RULES
}

/// Looks up a rule by id. The id of a removed rule resolves to its closest successor.
pub fn rule(id: &str) -> Option<&'static Rule> {
    let current = RULES.binary_search_by(|rule| rule.id.cmp(id)).ok().map(|index| &RULES[index]);
    current.or_else(|| rule(FormerId::find(id)?.successors.first()?))
}

impl From<FileRule> for &'static Rule {
    fn from(rule: FileRule) -> Self {
        Rule::of(rule)
    }
}

impl PolicyFlag {
    /// Whether the rule of a finding has this flag.
    pub(crate) fn applies_to(self, finding: &Finding) -> bool {
        rule(finding.rule).is_some_and(|rule| self.is_set_on(rule))
    }

    pub(crate) fn is_set_on(self, rule: &Rule) -> bool {
        rule.policy.contains(&self)
    }
}

impl Rule {
    /// Returns the rule's index in [`rules`], computed from its address.
    pub(super) fn index(&self) -> usize {
        std::ptr::from_ref(self).addr().wrapping_sub(RULES.as_ptr().addr()) / size_of::<Self>()
    }

    /// Returns the documented example. It has its own table, which a build without documentation omits.
    pub(crate) fn shown_example(&self) -> Option<&'static ShownExample> {
        SHOWN_EXAMPLES[self.index()].as_ref()
    }

    /// Returns the names of the rule's groups, as used in `group:` selectors. The category comes first.
    pub fn group_names(&self) -> impl Iterator<Item = &'static str> + use<> {
        std::iter::once(self.category).chain(self.groups.iter().map(|group| group.name()))
    }

    /// Whether the rule is implemented in Rust.
    pub fn is_native(&self) -> bool {
        matches!(self.predicate, Predicate::Native(_))
    }

    /// Whether a rule id is that of a requirement's finding.
    pub(crate) fn reports_requirement(id: &str) -> bool {
        [super::FileRule::RequirementNotMet, super::FileRule::RequirementNotProved]
            .into_iter()
            .any(|rule| Self::of(rule).id == id)
    }

    /// Returns the rule for a native rule identifier.
    pub(crate) fn of(native: impl Into<NativeRule>) -> &'static Self {
        &RULES[native.into().index()]
    }

    /// Returns the rules that report a refusal reason. Rules limited to certain keys or conditions come
    /// first.
    pub(in crate::analysis::rule) fn for_reason(reason: Reason) -> impl Iterator<Item = &'static Self> {
        rules_for_reason(reason).iter().map(|index| &RULES[usize::from(*index)])
    }

    /// Returns the rule that reports resolver problems of this `kind`.
    pub(in crate::analysis::rule) fn for_problem_kind(kind: &str) -> Option<&'static Self> {
        CLAIMS.iter().find(|(claimed, _)| *claimed == kind).map(|(_, index)| &RULES[*index])
    }

    /// Returns the broker setting whose default the rule assumes if the brokers are unknown.
    pub const fn assumed_broker_setting(&self) -> Option<&'static str> {
        match self.predicate {
            Predicate::Require(_, test) => match test.bound() {
                Some(NumericExpr::Key(KeyRef::DefaultBroker(limit))) => Some(limit),
                _ => None,
            },
            _ => None,
        }
    }

    /// Whether the rule applies to a client with this role and release.
    pub fn applies_to(&self, role: Role, version: Version) -> bool {
        self.roles.contains(&role) && self.releases().contains(version)
    }

    /// Returns the releases that the rule applies to, across all client libraries. [`Rule::java_releases`] lists
    /// only Java releases.
    pub fn releases(&self) -> VersionSet {
        self.java_releases.union(self.other_releases)
    }
}
