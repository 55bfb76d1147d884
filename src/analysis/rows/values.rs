//! The effective values of a row, and their differences between two revisions.

use std::{borrow::Cow, collections::BTreeMap};

use crate::{
    input::client::ClientEntry,
    kafka::{Definition, HIDDEN, KeyId, Value, key, redacted},
    model::{
        effective::{Certainty, Setting},
        resolve::ResolvedClient,
    },
};

/// Every value that a client runs with. A value that differs between its releases or branches is unknown.
#[derive(Clone, Debug, Default)]
pub(crate) struct ClientValues(Vec<RowValue>);

#[derive(Clone, Debug)]
struct RowValue {
    definition: &'static Definition,
    state: State,
    /// Whether a line elsewhere in the repository may replace the value.
    is_overridden: bool,
    /// Whether a file or a framework sets the key.
    is_set: bool,
    /// Whether the value may have swallowed a comment or another line, and so any secret.
    may_hold_secret: bool,
    /// The path and line that set it.
    place: Option<Box<(String, usize)>>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum State {
    /// Most values are defaults, so those are not formatted until they differ.
    Default,
    Null,
    /// The value as Kafka prints it, except that a secret is not hidden.
    Known(Box<str>),
    Unknown,
}

/// A value that differs between two revisions. The texts have no secrets, and `None` is unknown.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ChangedValue {
    pub(crate) key: KeyId,
    pub(crate) from: Option<String>,
    pub(crate) to: Option<String>,
    /// Whether a file or a framework sets the key in either revision.
    pub(crate) is_set: bool,
    /// Whether the old and the new release have the key. If one does not, its value is `None`.
    pub(crate) has_key: [bool; 2],
    /// The path and line that set the new value.
    pub(crate) place: Option<(String, usize)>,
}

impl State {
    fn of(value: &Value<'_>) -> Self {
        match value {
            Value::Unknown => Self::Unknown,
            Value::Null => Self::Null,
            value => Self::Known(value.to_string().into()),
        }
    }
}

impl RowValue {
    fn of(setting: &Setting<'_>, client: &ResolvedClient<'_>) -> Self {
        let definition = setting.definition;
        let is_default = setting.by.is_none() && setting.value == definition.default.value();
        let is_written = client.effective.is_set(definition.key);
        let entry = client.entry(definition.key).filter(ClientEntry::has_text);
        Self {
            definition,
            state: if is_default { State::Default } else { State::of(&setting.value) },
            is_overridden: is_overridden(definition.key, client),
            // A framework generates the id of its clients.
            is_set: if is_client_id(definition.key) { is_written } else { setting.by.is_some() },
            may_hold_secret: entry.is_some_and(|entry| may_hold_other_text(entry, &setting.value)),
            place: entry.map(|entry| Box::new((entry.source().name().into(), entry.line))),
        }
    }

    fn value(&self) -> Cow<'_, State> {
        match &self.state {
            State::Default => Cow::Owned(State::of(&self.definition.default.value())),
            state => Cow::Borrowed(state),
        }
    }

    fn equals(&self, other: &Self) -> bool {
        (std::ptr::eq(self.definition, other.definition) && self.state == other.state)
            || self.value() == other.value()
    }

    fn display(&self) -> Option<String> {
        match &*self.value() {
            State::Known(_) if self.definition.is_secret() || self.may_hold_secret => Some(HIDDEN.into()),
            State::Known(text) => Some(redacted(self.definition.key.name(), text).into_owned()),
            State::Null => Some(Value::Null.to_string()),
            State::Default | State::Unknown => None,
        }
    }
}

/// Whether a line elsewhere in the repository, such as a Dockerfile's, may replace the written value of a key. A source
/// that may set any key does not count, or no written value of its clients would ever be listed.
fn is_overridden(key: KeyId, client: &ResolvedClient<'_>) -> bool {
    let mut overrides = client.configured.layered().into_iter().flat_map(|layered| &layered.overrides);
    overrides.any(|line| line.key == key.java_or_self().name())
        && client.effective.certainty(key) == Certainty::Overridable
}

fn is_client_id(key: KeyId) -> bool {
    key.java_or_self() == key::CLIENT_ID
}

/// Whether an entry has a trailing comment, or a line that a stray backslash or quote joined to it. Lists often have
/// several lines.
fn may_hold_other_text(entry: ClientEntry<'_>, value: &Value<'_>) -> bool {
    let is_joined = || match value.as_list() {
        Some(items) => items.iter().any(|item| item.contains(['=', ' '])),
        None => value.as_text().is_some(),
    };
    entry.marked_value().contains('#') || (entry.last_line > entry.line && is_joined())
}

impl ClientValues {
    pub(super) fn of(client: &ResolvedClient<'_>) -> Self {
        let settings = client.effective.used_settings().filter(|setting| !setting.definition.internal);
        Self(settings.map(|setting| RowValue::of(setting, client)).collect())
    }

    /// Forgets the lines in the files for which `is_generated` holds, because the user cannot open those.
    pub(crate) fn forget_lines_in(&mut self, is_generated: impl Fn(&str) -> bool) {
        for value in &mut self.0 {
            value.place.take_if(|place| is_generated(&place.0));
        }
    }

    /// Keeps only what is also true of `other`.
    pub(super) fn merge(&mut self, other: &Self) {
        let mut others = other.by_key();
        for value in &mut self.0 {
            if let Some(other) = others.remove(&value.definition.key) {
                value.is_set |= other.is_set;
                value.is_overridden |= other.is_overridden;
                value.may_hold_secret |= other.may_hold_secret;
                if !value.equals(other) {
                    value.state = State::Unknown;
                }
            }
        }
        self.0.extend(others.into_values().cloned());
    }

    fn by_key(&self) -> BTreeMap<KeyId, &RowValue> {
        self.0.iter().map(|value| (value.definition.key, value)).collect()
    }

    /// Returns the values that differ in `now`, in the order of their keys.
    pub(crate) fn changes_in(&self, now: &Self) -> Vec<ChangedValue> {
        // Most clients keep all of their values, and so need no index.
        let is_kept = |(old, new): (&RowValue, &RowValue)| {
            (old.definition.key, old.is_overridden) == (new.definition.key, new.is_overridden)
                && old.equals(new)
        };
        if self.0.len() == now.0.len() && self.0.iter().zip(&now.0).all(is_kept) {
            return Vec::new();
        }

        let mut sides = BTreeMap::<_, [Option<&RowValue>; 2]>::new();
        for (side, values) in [self, now].into_iter().enumerate() {
            for value in &values.0 {
                sides.entry(value.definition.key).or_default()[side] = Some(value);
            }
        }
        sides.into_iter().filter_map(|(key, [old, new])| change_of(key, old, new)).collect()
    }
}

/// Compares one key. A side is `None` if its release lacks the key.
fn change_of(key: KeyId, old: Option<&RowValue>, new: Option<&RowValue>) -> Option<ChangedValue> {
    // An override that comes or goes decides the value on its side. Below a lasting one, an edit is still worth listing.
    let [old, new] = [(old, new), (new, old)].map(|(value, other)| {
        let value = value?.clone();
        let is_decided_by_override = value.is_overridden && !other.is_some_and(|other| other.is_overridden);
        Some(if is_decided_by_override { RowValue { state: State::Unknown, ..value } } else { value })
    });
    let [old, new] = [old.as_ref(), new.as_ref()];

    let is_set = old.into_iter().chain(new).any(|value| value.is_set);
    let differs = match old.zip(new) {
        // Unless it is set, a client generates its id from other settings.
        Some((old, new)) => !old.equals(new) && (is_set || !is_client_id(key)),
        None => is_set,
    };
    if !differs {
        return None;
    }

    let from = old.and_then(RowValue::display);
    let to = new.and_then(RowValue::display);
    let place = new.and_then(|new| new.place.as_deref().cloned());
    let has_key = [old.is_some(), new.is_some()];
    (from.is_some() || to.is_some()).then_some(ChangedValue { key, from, to, is_set, has_key, place })
}
