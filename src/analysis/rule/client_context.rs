//! The context in which a rule checks one client, and the evaluation of rule conditions.

use std::borrow::Cow;

use super::{
    definition::{GuaranteeRef, KeyRef, KeyTest, NumericExpr, RuleLiteral},
    facts::BrokerFacts,
    input::RuleInput,
};
use crate::{
    base::version::{Family, Version},
    input::client::ClientEntry,
    kafka::{KeyId, Role, Value, equals_ignoring_case, family::property, java_trim, key},
    model::{
        effective::{Effective, SetBy, Setting},
        framework::FrameworkClient,
    },
};

/// A client's effective configuration on one release, together with its file.
#[derive(Clone, Copy)]
pub(super) struct ClientState<'a> {
    pub(super) file: &'a RuleInput<'a>,
    pub(super) effective: &'a Effective<'a>,
}

/// The data available to a rule while it checks one client on one release: the resolved client, the partner
/// client for rules that compare two, and the known broker settings.
///
/// Look-ups return `None` for unknown values, so an unknown value neither passes nor fails a condition.
#[derive(Clone, Copy)]
pub(super) struct ClientContext<'a> {
    pub(super) own: ClientState<'a>,
    /// The partner client, for a rule that compares two clients.
    pub(super) other: Option<ClientState<'a>>,
    /// The framework's description of the checked client, if a framework creates it.
    pub(super) inner: Option<&'a FrameworkClient<'a>>,
    pub(super) facts: &'a BrokerFacts,
}

impl<'a> ClientContext<'a> {
    /// Whether the value of `key` passes `test`. Returns `None` if a required value is unknown.
    pub(super) fn passes(&self, key: KeyRef, test: &KeyTest) -> Option<bool> {
        if let Some(expected) = test.written
            && self.is_set(key)? != expected
        {
            return Some(false);
        }
        if !test.text_one_of.is_empty() && !test.text_one_of.contains(&java_trim(self.raw_value(key)?)) {
            return Some(false);
        }
        if let Some(literal) = test.differs
            && self.key_exists(key)
            && equals_literal(self.value(key)?.as_ref(), literal)?
        {
            return Some(false);
        }

        // The remaining tests need a known value.
        if test.equals.is_none() && test.one_of.is_empty() && test.bound().is_none() {
            return Some(true);
        }
        let value = self.value(key)?;

        let mut holds = true;
        if let Some(literal) = test.equals {
            holds &= equals_literal(&value, literal)?;
        }
        if !test.one_of.is_empty() {
            let mut is_listed = false;
            for literal in test.one_of {
                is_listed |= equals_literal(&value, *literal)?;
            }
            holds &= is_listed;
        }

        if let Some(min) = test.at_least {
            holds &= value.as_number()? >= self.evaluate_quantity(min)?;
        }
        if let Some(max) = test.at_most {
            holds &= value.as_number()? <= self.evaluate_quantity(max)?;
        }
        Some(holds)
    }

    /// Evaluates a numeric expression, using saturating addition. Returns `None` if a referenced key has no
    /// numeric value.
    pub(super) fn evaluate_quantity(&self, quantity: NumericExpr) -> Option<i64> {
        let combine = |parts: &'static [NumericExpr], fold: fn(i64, i64) -> i64| {
            let mut parts = parts.iter().map(|part| self.evaluate_quantity(*part));
            let first = parts.next()??;
            parts.try_fold(first, |result, part| Some(fold(result, part?)))
        };
        match quantity {
            NumericExpr::Number(number) => Some(number),
            NumericExpr::Key(key) => self.value(key)?.as_number(),
            NumericExpr::Sum(parts) => combine(parts, i64::saturating_add),
            NumericExpr::Max(parts) => combine(parts, i64::max),
            NumericExpr::Min(parts) => combine(parts, i64::min),
        }
    }

    /// Returns the value of `key`, or `None` if the release lacks the key or the value is unknown.
    pub(super) fn value(&self, key: KeyRef) -> Option<Cow<'a, Value<'a>>> {
        match key {
            KeyRef::Own(_) | KeyRef::Of(..) => {
                let setting = self.setting(key)?.1;
                (setting.value != Value::Unknown).then_some(Cow::Borrowed(&setting.value))
            }
            KeyRef::Written(_) => {
                let kind = self.setting(key)?.1.definition.kind;
                Value::parse(kind, self.raw_value(key)?).ok().map(Cow::Owned)
            }
            KeyRef::Broker(name) => self.facts.value(name).map(Cow::Owned),
            KeyRef::DefaultBroker(name) => {
                // Only a Java client's release says something about its brokers'.
                let release = self.own.effective.version;
                let is_other = release.family() != Family::Java;
                self.facts
                    .default_where_unknown(name, if is_other { Version::NEWEST } else { release })
                    .map(Cow::Owned)
            }
            KeyRef::Guarantee(guarantee) => {
                let guarantees = &self.own.effective.guarantees;
                let holds = match guarantee {
                    GuaranteeRef::Idempotent => guarantees.idempotent,
                    GuaranteeRef::Transactional => guarantees.transactional,
                    GuaranteeRef::Ordered => guarantees.ordered,
                    GuaranteeRef::DuplicatesOnRetry => guarantees.duplicates_on_retry,
                    // If the application stores offsets itself, librdkafka only commits processed records.
                    GuaranteeRef::AutoCommit => {
                        match self.own.effective.value(property::ENABLE_AUTO_OFFSET_STORE) {
                            None | Some(Value::Boolean(true)) => guarantees.auto_commit,
                            Some(stores) => stores.as_bool(),
                        }
                    }
                };
                holds.map(|holds| Cow::Owned(Value::Boolean(holds)))
            }
        }
    }

    /// Returns the checked client's value for `key`, if it is a known string.
    pub(super) fn string(&self, key: KeyId) -> Option<&'a str> {
        self.own.effective.value(key)?.as_text()
    }

    /// Returns the checked client's value for `key`, if it is a known number.
    pub(super) fn number(&self, key: KeyId) -> Option<i64> {
        self.own.effective.value(key)?.as_number()
    }

    /// The addresses in `bootstrap.servers`. Empty if they are unknown.
    pub(super) fn bootstrap_addresses(&self) -> &'a [&'a str] {
        self.own.effective.value(key::BOOTSTRAP_SERVERS).and_then(Value::as_list).unwrap_or_default()
    }

    /// Resolves a key reference to the client it refers to and that client's effective setting.
    pub(super) fn setting(&self, key: KeyRef) -> Option<(ClientState<'a>, &'a Setting<'a>)> {
        let (client, key) = match key {
            KeyRef::Own(key) | KeyRef::Written(key) => (self.own, key),
            KeyRef::Of(role, key) => (self.client_with_role(role)?, key),
            _ => return None,
        };
        client.effective.setting(key).map(|setting| (client, setting))
    }

    /// Returns the client and the file entry that supply the value of `key`. For a derived `group.id`, for
    /// example, this is the `application.id` entry.
    pub(super) fn entry(&self, key: KeyRef) -> Option<(ClientState<'a>, ClientEntry<'a>)> {
        let (client, setting) = self.setting(key)?;
        Some((client, client.file.client.entry(setting.entry()?)))
    }

    /// Returns the key as spelt in the file, or its canonical Kafka name if it is not set.
    pub(super) fn key_name(&self, key: KeyRef) -> Option<&'a str> {
        let id = self.setting(key).map(|(_, setting)| setting.definition.key).or(key.key());
        self.entry(key).map(|(_, entry)| entry.key).or(id.map(KeyId::name))
    }

    /// Whether the file or a framework sets the key.
    fn is_set(&self, key: KeyRef) -> Option<bool> {
        let is_set = |effective: &Effective<'_>, key| {
            effective.setting(key).is_some_and(|setting| setting.by.is_some())
        };
        match key {
            KeyRef::Own(key::TRANSACTIONAL_ID)
                if !is_set(self.own.effective, key::TRANSACTIONAL_ID)
                    && self.worker_may_set_transactional_id() =>
            {
                None
            }
            KeyRef::Own(key) | KeyRef::Written(key) => Some(is_set(self.own.effective, key)),
            KeyRef::Of(role, key) => Some(is_set(self.client_with_role(role)?.effective, key)),
            KeyRef::Broker(name) | KeyRef::DefaultBroker(name) => {
                Some(self.facts.settings.contains_key(name))
            }
            KeyRef::Guarantee(_) => None,
        }
    }

    /// Whether this is a connector whose worker may give its tasks a `transactional.id`.
    fn worker_may_set_transactional_id(&self) -> bool {
        self.own.file.role == Role::Connector
            && self.own.file.client.worker().is_none_or(|worker| {
                let support = worker.last("exactly.once.source.support");
                support.is_some_and(|entry| {
                    entry.literal().is_none_or(|text| equals_ignoring_case(java_trim(text), "enabled"))
                })
            })
    }

    /// Whether the key is set by the framework that creates the client, rather than by the user.
    pub(super) fn is_set_by_framework(&self, key: KeyRef) -> bool {
        self.setting(key).is_some_and(|(_, setting)| matches!(setting.by, Some(SetBy::Framework { .. })))
    }

    /// Returns the unparsed value of `key`, if the file sets it explicitly.
    pub(super) fn raw_value(&self, key: KeyRef) -> Option<&'a str> {
        let (client, setting) = self.setting(key)?;
        let Some(SetBy::Entry(entry)) = setting.by else { return None };
        Some(client.file.client.entry(entry).marked_value())
    }

    /// Whether `key` exists in the client's release. Always true for broker settings and guarantees.
    fn key_exists(&self, key: KeyRef) -> bool {
        key.key().is_none() || self.setting(key).is_some()
    }

    /// Returns the checked client or its partner, whichever has `role`.
    fn client_with_role(&self, role: Role) -> Option<ClientState<'a>> {
        [Some(self.own), self.other].into_iter().flatten().find(|client| client.effective.role == role)
    }

    /// Evaluates the numeric bound of `test`, if it has one.
    pub(super) fn bound(&self, test: &KeyTest) -> Option<i64> {
        self.evaluate_quantity(test.bound()?)
    }
}

/// Whether a value equals a literal, ignoring case. `None` if their types differ.
fn equals_literal(value: &Value<'_>, literal: RuleLiteral) -> Option<bool> {
    match (value, literal) {
        (Value::Boolean(value), RuleLiteral::Boolean(literal)) => Some(*value == literal),
        (Value::Number(value), RuleLiteral::Number(literal)) => Some(*value == literal),
        (Value::Text(value), RuleLiteral::Text(literal)) => Some(equals_ignoring_case(value, literal)),
        (Value::Null, _) => Some(false),
        _ => None,
    }
}
