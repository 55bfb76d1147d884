//! The context in which a rule checks one client, and the tests of the rule language.

use std::borrow::Cow;

use super::{
    definition::{Guarantee, KeyRef, Literal, Quantity, Test},
    facts::BrokerFacts,
    input::RuleInput,
};
use crate::{
    input::document::Entry,
    kafka::{KeyId, Role, Value, equals_ignoring_case, family::property, java_trim, key},
    model::effective::{By, Effective, Setting},
    model::framework::Inner,
};

/// A client of a file, resolved on one release.
#[derive(Clone, Copy)]
pub(super) struct ClientState<'a> {
    pub(super) file: &'a RuleInput<'a>,
    pub(super) effective: &'a Effective<'a>,
}

/// The client that a rule checks, with its partner and its brokers.
#[derive(Clone, Copy)]
pub(super) struct ClientContext<'a> {
    pub(super) own: ClientState<'a>,
    /// The partner, for a rule about two clients.
    pub(super) other: Option<ClientState<'a>>,
    /// The framework's description of `own`, if a framework creates it.
    pub(super) inner: Option<&'a Inner<'a>>,
    pub(super) facts: &'a BrokerFacts,
}

impl<'a> ClientContext<'a> {
    /// Whether a test holds. `None` if a value is unknown.
    pub(super) fn holds(&self, key: KeyRef, test: &Test) -> Option<bool> {
        if let Some(wanted) = test.written
            && self.is_written(key)? != wanted
        {
            return Some(false);
        }
        if !test.text_one_of.is_empty() && !test.text_one_of.contains(&java_trim(self.text(key)?)) {
            return Some(false);
        }
        if let Some(literal) = test.differs
            && self.exists(key)
            && equals(self.value(key)?.as_ref(), literal)?
        {
            return Some(false);
        }
        if test.equals.is_none() && test.one_of.is_empty() && test.bound().is_none() {
            return Some(true);
        }
        let value = self.value(key)?;
        let mut holds = true;
        if let Some(literal) = test.equals {
            holds &= equals(&value, literal)?;
        }
        if !test.one_of.is_empty() {
            let mut any = false;
            for literal in test.one_of {
                any |= equals(&value, *literal)?;
            }
            holds &= any;
        }
        if let Some(least) = test.at_least {
            holds &= value.as_number()? >= self.quantity(least)?;
        }
        if let Some(most) = test.at_most {
            holds &= value.as_number()? <= self.quantity(most)?;
        }
        Some(holds)
    }

    /// Evaluates a quantity. Sums saturate. `None` if one of its keys has no number.
    pub(super) fn quantity(&self, quantity: Quantity) -> Option<i64> {
        let all = |parts: &'static [Quantity], fold: fn(i64, i64) -> i64| {
            let mut parts = parts.iter().map(|part| self.quantity(*part));
            let first = parts.next()??;
            parts.try_fold(first, |result, part| Some(fold(result, part?)))
        };
        match quantity {
            Quantity::Number(number) => Some(number),
            Quantity::Key(key) => self.value(key)?.as_number(),
            Quantity::Sum(parts) => all(parts, i64::saturating_add),
            Quantity::Max(parts) => all(parts, i64::max),
            Quantity::Min(parts) => all(parts, i64::min),
        }
    }

    /// The value. `None` if the release lacks the key or the value is unknown.
    pub(super) fn value(&self, key: KeyRef) -> Option<Cow<'a, Value<'a>>> {
        match key {
            KeyRef::Own(_) | KeyRef::Of(..) => {
                let setting = self.setting(key)?.1;
                (setting.value != Value::Unknown).then_some(Cow::Borrowed(&setting.value))
            }
            KeyRef::Written(_) => {
                let kind = self.setting(key)?.1.definition.kind;
                Value::parse(kind, self.text(key)?).ok().map(Cow::Owned)
            }
            KeyRef::Broker(name) => self.facts.value(name).map(Cow::Owned),
            KeyRef::DefaultBroker(name) => {
                self.facts.default_where_unknown(name, self.own.effective.version).map(Cow::Owned)
            }
            KeyRef::Guarantee(guarantee) => {
                let guarantees = &self.own.effective.guarantees;
                let holds = match guarantee {
                    Guarantee::Idempotent => guarantees.idempotent,
                    Guarantee::Transactional => guarantees.transactional,
                    Guarantee::Ordered => guarantees.ordered,
                    Guarantee::DuplicatesOnRetry => guarantees.duplicates_on_retry,
                    // If the application stores offsets itself, librdkafka only commits processed records.
                    Guarantee::AutoCommit => {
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

    /// The client's own value for a key, if it is a known string.
    pub(super) fn string(&self, key: KeyId) -> Option<&'a str> {
        self.own.effective.value(key)?.as_text()
    }

    /// The client's own value for a key, if it is a known number.
    pub(super) fn number(&self, key: KeyId) -> Option<i64> {
        self.own.effective.value(key)?.as_number()
    }

    /// The addresses in `bootstrap.servers`. Empty if they are unknown.
    pub(super) fn addresses(&self) -> &'a [&'a str] {
        self.own.effective.value(key::BOOTSTRAP_SERVERS).and_then(Value::as_list).unwrap_or_default()
    }

    /// The setting of a key, and the client that has it.
    pub(super) fn setting(&self, key: KeyRef) -> Option<(ClientState<'a>, &'a Setting<'a>)> {
        let (party, key) = match key {
            KeyRef::Own(key) | KeyRef::Written(key) => (self.own, key),
            KeyRef::Of(role, key) => (self.party(role)?, key),
            _ => return None,
        };
        party.effective.setting(key).map(|setting| (party, setting))
    }

    /// The entry that a key's value comes from, such as `application.id` for a derived `group.id`.
    pub(super) fn entry(&self, key: KeyRef) -> Option<(ClientState<'a>, Entry<'a>)> {
        let (party, setting) = self.setting(key)?;
        Some((party, party.file.document.entry(setting.entry()?)))
    }

    /// The key's name in the file, or Kafka's name if it is not set.
    pub(super) fn name(&self, key: KeyRef) -> Option<&'a str> {
        let own = self.setting(key).map(|(_, setting)| setting.definition.key).or(key.key());
        self.entry(key).map(|(_, entry)| entry.key).or(own.map(KeyId::name))
    }

    /// Whether the file or a framework sets the key.
    fn is_written(&self, key: KeyRef) -> Option<bool> {
        let is_given = |effective: &Effective<'_>, key| {
            effective.setting(key).is_some_and(|setting| setting.by.is_some())
        };
        match key {
            KeyRef::Own(key::TRANSACTIONAL_ID)
                if !is_given(self.own.effective, key::TRANSACTIONAL_ID) && self.worker_may_set_id() =>
            {
                None
            }
            KeyRef::Own(key) | KeyRef::Written(key) => Some(is_given(self.own.effective, key)),
            KeyRef::Of(role, key) => Some(is_given(self.party(role)?.effective, key)),
            KeyRef::Broker(name) | KeyRef::DefaultBroker(name) => {
                Some(self.facts.settings.contains_key(name))
            }
            KeyRef::Guarantee(_) => None,
        }
    }

    /// Whether this is a connector whose worker may give its tasks a `transactional.id`.
    fn worker_may_set_id(&self) -> bool {
        self.own.file.role == Role::Connector
            && self.own.file.document.worker().is_none_or(|worker| {
                let support = worker.last("exactly.once.source.support");
                support.is_some_and(|entry| {
                    entry.literal().is_none_or(|text| equals_ignoring_case(java_trim(text), "enabled"))
                })
            })
    }

    /// Whether the framework that makes the client sets the key, so that its value is not the user's.
    pub(super) fn is_by_framework(&self, key: KeyRef) -> bool {
        self.setting(key).is_some_and(|(_, setting)| matches!(setting.by, Some(By::Framework { .. })))
    }

    /// The text of the entry that sets a key.
    pub(super) fn text(&self, key: KeyRef) -> Option<&'a str> {
        let (party, setting) = self.setting(key)?;
        let Some(By::Entry(entry)) = setting.by else { return None };
        Some(party.file.document.entry(entry).value)
    }

    /// Whether the release has the key.
    fn exists(&self, key: KeyRef) -> bool {
        key.key().is_none() || self.setting(key).is_some()
    }

    /// The own client or its partner, whichever has the role.
    fn party(&self, role: Role) -> Option<ClientState<'a>> {
        [Some(self.own), self.other].into_iter().flatten().find(|party| party.effective.role == role)
    }

    /// The number that a test compares with.
    pub(super) fn bound(&self, test: &Test) -> Option<i64> {
        self.quantity(test.bound()?)
    }
}

/// Whether a value equals a literal, ignoring case. `None` if their types differ.
fn equals(value: &Value<'_>, literal: Literal) -> Option<bool> {
    match (value, literal) {
        (Value::Boolean(value), Literal::Boolean(literal)) => Some(*value == literal),
        (Value::Number(value), Literal::Number(literal)) => Some(*value == literal),
        (Value::Text(value), Literal::Text(literal)) => Some(equals_ignoring_case(value, literal)),
        (Value::Null, _) => Some(false),
        _ => None,
    }
}
