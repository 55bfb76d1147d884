//! The components of a compiled rule: predicates, tests, fixes and examples.

use super::natives::NativeRule;
use crate::{
    analysis::finding::Severity,
    base::version::Version,
    kafka::{KeyId, Role},
    model::effective::Reason,
};

/// The condition under which a rule fires, once its `when` tests have passed.
#[derive(Clone, Copy, Debug)]
pub enum Predicate {
    /// Fires if the key fails the test.
    Require(KeyRef, KeyTest),
    /// Fires if one of these keys, which the client ignores, is set.
    Unread(&'static [KeyId]),
    /// Fires if the client fails to start.
    Refusal {
        /// The start-up failure reasons that the rule reports.
        reasons: &'static [Reason],
        /// The keys that the failure must be about. Empty means any key.
        keys: &'static [KeyId],
        /// The severity of a failure that depends on the environment, or `None` to not report it.
        depends: Option<Severity>,
    },
    /// The rule is implemented in Rust.
    Native(NativeRule),
}

/// A reference from a rule to a client setting, a broker setting or a guarantee.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum KeyRef {
    /// The effective value of a key of the checked client.
    Own(KeyId),
    /// The value that the file sets for a key of the checked client, even if the client uses a different one.
    Written(KeyId),
    /// A key of the client with this role, in the same file or a related one.
    Of(Role, KeyId),
    /// A broker setting, if its value is known.
    Broker(&'static str),
    /// The default of a broker setting, if its actual value is unknown.
    DefaultBroker(&'static str),
    /// Whether the checked client has a guarantee.
    Guarantee(GuaranteeRef),
}

/// A delivery property of a client that a rule can test as a boolean.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum GuaranteeRef {
    /// The producer is idempotent (`Guarantees::idempotent`).
    Idempotent,
    /// The producer is transactional (`Guarantees::transactional`).
    Transactional,
    /// The producer preserves the order of records (`Guarantees::ordered`).
    Ordered,
    /// A retry can write a record twice (`Guarantees::duplicates_on_retry`).
    DuplicatesOnRetry,
    /// The consumer commits offsets automatically (`Guarantees::auto_commit`).
    AutoCommit,
}

/// The constraints on one key. The test passes if every specified constraint is met.
#[derive(Clone, Copy, Debug)]
pub struct KeyTest {
    /// Whether the key must be set (`true`) or must not be set (`false`).
    pub written: Option<bool>,
    /// The value that the key must have.
    pub equals: Option<RuleLiteral>,
    /// The allowed values. Empty means any value.
    pub one_of: &'static [RuleLiteral],
    /// A value that the key must not have. A release that lacks the key also passes.
    pub differs: Option<RuleLiteral>,
    /// The allowed strings, compared with the trimmed text in the file. Empty means any string.
    pub text_one_of: &'static [&'static str],
    /// The inclusive lower bound of a numeric value.
    pub at_least: Option<NumericExpr>,
    /// The inclusive upper bound of a numeric value.
    pub at_most: Option<NumericExpr>,
}

/// A constant value in a rule.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "the names are self-explanatory")]
pub enum RuleLiteral {
    Boolean(bool),
    Number(i64),
    Text(&'static str),
}

/// A numeric expression: a constant, the value of a key, or a computation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "the names are self-explanatory")]
pub enum NumericExpr {
    Number(i64),
    Key(KeyRef),
    Sum(&'static [NumericExpr]),
    Max(&'static [NumericExpr]),
    Min(&'static [NumericExpr]),
}

/// The declarative fix of a rule: the keys to set, remove or rename.
#[derive(Clone, Copy, Debug)]
pub struct Recipe {
    /// Whether the fix leaves the client's behaviour unchanged, except for the reported problem.
    pub safe: bool,
    /// The keys to set, with their new values.
    pub set: &'static [(KeyId, FixValue)],
    /// The keys to remove.
    pub remove: &'static [KeyId],
    /// The keys to rename, as pairs of the old and the new key.
    pub rename: &'static [(KeyId, KeyId)],
}

/// The value that a fix assigns to a key.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "the names are self-explanatory")]
pub enum FixValue {
    Text(&'static str),
    Number(NumericExpr),
}

/// An example configuration that a rule must, or must not, report.
#[derive(Debug)]
pub struct RuleExample {
    /// A short description of the example.
    pub name: Option<&'static str>,
    /// The client release to check against. Defaults to the newest known release.
    pub client: Option<Version>,
    /// Whether the files are the clients' complete configuration.
    pub complete: bool,
    /// Whether the files are encoded as ISO-8859-1.
    pub latin1: bool,
    /// The role and the contents of each file.
    pub files: &'static [(Role, &'static str)],
    /// The known broker settings, in the syntax of a broker's configuration file.
    pub broker_facts: Option<&'static str>,
    /// The expected message.
    pub says: Option<&'static str>,
    /// The expected severity, if it differs from the rule's.
    pub severity: Option<Severity>,
    /// The expected contents of the first file after the fix.
    pub fixed: Option<&'static str>,
    /// The ids of other rules that report an error for this example.
    pub also: &'static [&'static str],
}

impl KeyRef {
    /// Returns the client key, or `None` for a broker setting or a guarantee.
    pub const fn key(self) -> Option<KeyId> {
        match self {
            Self::Own(key) | Self::Written(key) | Self::Of(_, key) => Some(key),
            Self::Broker(_) | Self::DefaultBroker(_) | Self::Guarantee(_) => None,
        }
    }
}

impl KeyTest {
    /// Returns the lower bound of the test, or else its upper bound.
    pub(in crate::analysis::rule) const fn bound(&self) -> Option<NumericExpr> {
        match self.at_least {
            Some(bound) => Some(bound),
            None => self.at_most,
        }
    }
}

impl NumericExpr {
    pub(in crate::analysis::rule) fn collect_keys(self, keys: &mut Vec<KeyId>) {
        match self {
            Self::Number(_) => {}
            Self::Key(key) => keys.extend(key.key()),
            Self::Sum(parts) | Self::Max(parts) | Self::Min(parts) => {
                for part in parts {
                    part.collect_keys(keys);
                }
            }
        }
    }
}
