//! Finds the values of a client that differ between two revisions, and decides what may be shown of them.

use std::collections::BTreeMap;

use super::{
    ClientValues,
    value::{Key, RowValue, State, is_client_id},
};
use crate::{
    analysis::rows::ListedClient,
    base::source::FileSpan,
    kafka::{HIDDEN, KeyId, Value},
    model::effective::no_effect_reason,
};

/// A value that differs between two revisions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ChangedValue {
    pub(crate) name: String,
    /// `None` for a key of a framework or a plug-in.
    pub(crate) key: Option<KeyId>,
    /// The old and the new value.
    pub(crate) values: [ShownValue; 2],
    /// Whether a file or a framework sets the key in either revision.
    pub(crate) is_set: bool,
    /// Whether a value is unknown on one side, although the change edits the line of neither.
    pub(crate) is_only_in_doubt: bool,
    /// The lines that set the two values.
    pub(crate) lines: [Option<FileSpan>; 2],
}

/// One side of a change. Its texts have no secrets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ShownValue {
    Known(String),
    /// A text with a placeholder, and the value that the placeholder's default gives.
    Template {
        written: String,
        by_default: Option<String>,
    },
    /// Something that was not read decides the value.
    Unknown,
    /// The key is not set, and its default is not known.
    Default,
    /// The key of a plug-in is not set.
    Unset,
    NoSuchKey,
}

/// The values of a client in one revision.
struct Side<'a> {
    row: &'a ListedClient,
    values: &'a ClientValues,
}

impl ListedClient {
    /// Returns the values that differ in `now`, in the order of their keys. Returns `None` unless both rows have values.
    pub(crate) fn changed_values(&self, now: &Self) -> Option<Vec<ChangedValue>> {
        let sides = [
            Side { row: self, values: self.values.as_ref()? },
            Side { row: now, values: now.values.as_ref()? },
        ];
        let [old, new] = sides.each_ref().map(|side| &side.values.values);

        // Most clients keep all of their values, and so need no index.
        let is_kept = |(old, new): (&RowValue, &RowValue)| {
            (old.key.name(), old.is_overridden, old.is_set) == (new.key.name(), new.is_overridden, new.is_set)
                && old.equals(new)
        };
        if old.len() == new.len() && old.iter().zip(new).all(is_kept) {
            return Some(Vec::new());
        }

        let mut by_key = BTreeMap::<_, [Option<&RowValue>; 2]>::new();
        for (side, values) in [old, new].into_iter().enumerate() {
            for value in values {
                by_key.entry((value.key.id(), value.key.name())).or_default()[side] = Some(value);
            }
        }
        Some(by_key.into_values().filter_map(|values| change_of(values, &sides)).collect())
    }
}

/// Compares one key. A value is `None` if its release lacks the key, or if it is a plug-in's and is not set.
fn change_of(values: [Option<&RowValue>; 2], sides: &[Side<'_>; 2]) -> Option<ChangedValue> {
    let [old, new] = values;
    let key = &old.or(new)?.key;
    let is_set = values.iter().flatten().any(|value| value.is_set);
    let is_written = values.iter().flatten().any(|value| value.line.is_some());

    // Rows without a common role, or with a guessed release, differ in their defaults for no real reason.
    let [before, now] = sides.each_ref().map(|side| side.row);
    let is_release_guessed = before.is_release_assumed != now.is_release_assumed
        || (now.is_release_assumed && before.releases != now.releases);
    // A file without a role may not reach any client that has the defaults of a release.
    let lacks_defaults = now.role.is_none() && sides[0].values.release != sides[1].values.release;
    let has_other_keys = is_release_guessed || lacks_defaults || before.role != now.role;
    let is_one_sided = key.id().is_some() && (old.is_none() || new.is_none());
    if has_other_keys && (!is_written || is_one_sided) {
        return None;
    }

    let is_hidden = values.iter().flatten().any(|value| value.may_be_secret());
    let shown = [0, 1].map(|index| sides[index].show(key, values[index], values[1 - index]));
    let is_different = match old.zip(new) {
        _ if is_set => {
            shown[0] != shown[1] || old.zip(new).is_some_and(|(old, new)| is_other_long_value(old, new))
        }
        Some((old, new)) => shown[0] != shown[1] && has_effect([old, new], sides),
        None => false,
    };
    let tells_nothing =
        shown.iter().all(|value| matches!(value, ShownValue::Unknown | ShownValue::NoSuchKey));
    if !is_different || tells_nothing {
        return None;
    }

    Some(ChangedValue {
        name: key.name().into(),
        key: key.id(),
        values: if is_hidden { shown.map(ShownValue::hidden) } else { shown },
        is_set,
        is_only_in_doubt: false,
        lines: values.map(|value| value?.line.as_ref()?.at.clone()),
    })
}

fn is_other_long_value(old: &RowValue, new: &RowValue) -> bool {
    matches!(old.state, State::Long { .. }) && old.state != new.state
}

/// Whether a change of a value that nothing sets matters to the client. `upgrade` asks the same question.
fn has_effect(values: [&RowValue; 2], sides: &[Side<'_>; 2]) -> bool {
    let Some(key) = values[0].key.id() else { return true };
    let defaults = values.map(|value| match (&value.key, &value.state) {
        (Key::OfClient(definition), State::Default) => definition.default.value(),
        _ => Value::Unknown,
    });
    let features = sides.each_ref().map(|side| &side.values.features);
    // Unless it is set, a client generates its id from other settings.
    !is_client_id(key)
        && no_effect_reason(key, features, defaults.each_ref(), values.map(|value| value.origin)).is_none()
}

impl Side<'_> {
    /// Returns this side's `value` with its secrets. `other` is that of the other side.
    fn show(&self, key: &Key, value: Option<&RowValue>, other: Option<&RowValue>) -> ShownValue {
        // Code names a plug-in's key by a constant of that plug-in, which no table has.
        let may_set_other_keys = self.values.is_open || (self.row.call.is_some() && value.is_none());
        if key.id().is_none() && may_set_other_keys && !value.is_some_and(|value| value.is_set) {
            return ShownValue::Unknown;
        }
        let Some(value) = value else {
            return if key.id().is_some() { ShownValue::NoSuchKey } else { ShownValue::Unset };
        };
        // An override that comes or goes decides the value on its side. Below a lasting one, an edit is still worth listing.
        if value.is_overridden && !other.is_some_and(|other| other.is_overridden) {
            return ShownValue::Unknown;
        }
        if value.state == State::Default && self.row.is_release_assumed && has_several_defaults(&value.key) {
            return ShownValue::Default;
        }

        let text = match &*value.value() {
            State::Known(text) => Some(text.to_string()),
            State::Null => Some(Value::Null.to_string()),
            State::Long { bytes, .. } => Some(format!("[{bytes} bytes]")),
            State::Default | State::Unknown => None,
        };
        match (value.template(), text) {
            (Some(written), by_default) => ShownValue::Template { written: written.into(), by_default },
            (None, Some(text)) => ShownValue::Known(text),
            // Each role of a file without one may have its own default.
            (None, None) if self.row.role.is_none() && !value.is_set => ShownValue::Default,
            (None, None) => ShownValue::Unknown,
        }
    }
}

/// Whether the default of a key depends on the release.
fn has_several_defaults(key: &Key) -> bool {
    let Key::OfClient(definition) = key else { return false };
    definition.key.definitions(definition.client).iter().any(|other| other.default != definition.default)
}

impl ShownValue {
    fn hidden(self) -> Self {
        match self {
            // The absence of a value is no secret.
            Self::Known(text) if text == Value::Null.to_string() => Self::Known(text),
            Self::Known(_) | Self::Template { .. } => Self::Known(HIDDEN.into()),
            other => other,
        }
    }
}
