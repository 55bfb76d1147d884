//! One effective value of a row, with the line that sets it.

use std::borrow::Cow;

use crate::{
    base::{hash::stable_hash, source::FileSpan},
    input::{client::ClientEntry, document::UNKNOWN, layout::is_source_code},
    kafka::{Definition, KeyId, Value, is_public_setting, key, secret_parts},
    model::{
        effective::{Certainty, SetBy, Setting, ValueOrigin, is_placeholder},
        resolve::ResolvedClient,
    },
};

/// The length above which only the hash of a value is kept. Every client of a shared line has a copy.
const MAX_VALUE_BYTES: usize = 8 << 10;

#[derive(Clone, Debug)]
pub(super) struct RowValue {
    pub(super) key: Key,
    pub(super) state: State,
    pub(super) origin: ValueOrigin,
    /// Whether a line elsewhere in the repository may replace the value.
    pub(super) is_overridden: bool,
    /// Whether a file or a framework sets the key.
    pub(super) is_set: bool,
    pub(super) line: Option<Box<Line>>,
}

#[derive(Clone, Debug)]
pub(super) enum Key {
    OfClient(&'static Definition),
    /// A key of the client's framework, or of a plug-in such as a serializer.
    Other(Cow<'static, str>),
}

/// The line that sets a value.
#[derive(Clone, Debug)]
pub(super) struct Line {
    /// `None` if the user cannot open the file.
    pub(super) at: Option<FileSpan>,
    /// The value as it is written, if a placeholder decides it.
    pub(super) template: Option<Box<str>>,
    /// Whether the value may have swallowed a comment or another line, and so any secret.
    pub(super) may_hold_other_text: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum State {
    /// Most values are defaults, so those of a client's keys are not formatted until they differ.
    Default,
    Null,
    /// The value as Kafka prints it, except that a secret is not hidden.
    Known(Box<str>),
    Long {
        bytes: usize,
        hash: u64,
    },
    Unknown,
}

impl State {
    pub(super) fn of(value: &Value<'_>) -> Self {
        match value {
            Value::Unknown => Self::Unknown,
            Value::Null => Self::Null,
            value => Self::of_text(&value.to_string()),
        }
    }

    fn of_text(text: &str) -> Self {
        if text.len() > MAX_VALUE_BYTES {
            return Self::Long { bytes: text.len(), hash: stable_hash(text) };
        }
        Self::Known(text.into())
    }
}

impl Key {
    pub(super) fn name(&self) -> &str {
        match self {
            Self::OfClient(definition) => definition.key.name(),
            Self::Other(name) => name,
        }
    }

    pub(super) const fn id(&self) -> Option<KeyId> {
        match self {
            Self::OfClient(definition) => Some(definition.key),
            Self::Other(_) => None,
        }
    }
}

impl Line {
    pub(super) fn of(entry: ClientEntry<'_>, value: &Value<'_>) -> Option<Box<Self>> {
        if !entry.has_text() {
            return None;
        }
        let template = template_of(entry).filter(|text| text.len() <= MAX_VALUE_BYTES).map(Into::into);
        let may_hold_other_text = may_hold_other_text(entry, value);
        Some(Box::new(Self { at: Some(entry.location()), template, may_hold_other_text }))
    }
}

impl RowValue {
    pub(super) fn of(setting: &Setting<'_>, client: &ResolvedClient<'_>) -> Self {
        let definition = setting.definition;
        let is_default = setting.by.is_none() && setting.value == definition.default.value();
        let is_written = client.effective.is_set(definition.key);

        let mut line = client.entry(definition.key).and_then(|entry| Line::of(entry, &setting.value));
        // The text of a value that a framework derives from another line is not that line's.
        if let (Some(line), Some(SetBy::Framework { .. })) = (&mut line, setting.by) {
            line.template = None;
        }
        Self {
            key: Key::OfClient(definition),
            state: if is_default { State::Default } else { State::of(&setting.value) },
            origin: setting.origin,
            is_overridden: is_overridden(definition.key, client),
            // A framework generates the id of its clients.
            is_set: if is_client_id(definition.key) { is_written } else { setting.by.is_some() },
            line,
        }
    }

    pub(super) fn value(&self) -> Cow<'_, State> {
        match (&self.state, &self.key) {
            (State::Default, Key::OfClient(definition)) => Cow::Owned(State::of(&definition.default.value())),
            (state, _) => Cow::Borrowed(state),
        }
    }

    pub(super) fn template(&self) -> Option<&str> {
        self.line.as_ref()?.template.as_deref()
    }

    pub(super) fn equals(&self, other: &Self) -> bool {
        let has_same_definition = matches!(
            (&self.key, &other.key),
            (Key::OfClient(left), Key::OfClient(right)) if std::ptr::eq(*left, *right)
        );
        let has_same_value =
            (has_same_definition && self.state == other.state) || self.value() == other.value();
        has_same_value && self.template() == other.template()
    }

    /// Whether the value is a secret, or is not known to be free of one.
    pub(super) fn may_be_secret(&self) -> bool {
        let name = self.key.name();
        let text = if let State::Known(text) = &self.state { Some(&**text) } else { None };
        let mut texts = text.into_iter().chain(self.template()).filter(|text| text.parse::<bool>().is_err());
        self.line.as_ref().is_some_and(|line| line.may_hold_other_text)
            || texts.any(|text| !is_public_setting(name, text) || !secret_parts(name, text).is_empty())
    }
}

/// Returns the text of an entry whose value depends on a variable that the repository does not define.
fn template_of(entry: ClientEntry<'_>) -> Option<&str> {
    let value = entry.marked_value();
    let provenance = entry.setting().and_then(|setting| setting.provenance.as_ref());
    // The text would not show a change of the properties that it refers to.
    let has_only_variables = provenance
        .is_some_and(|provenance| !provenance.unset_names.is_empty() && provenance.defined_names.is_empty());

    let is_written_out =
        !is_source_code(entry.source().file_name()) && (has_only_variables || value == UNKNOWN);
    let text = if is_written_out { entry.written().marked_value() } else { value };
    (text != UNKNOWN && is_placeholder(text)).then(|| text.trim())
}

/// Whether a line elsewhere in the repository, such as a Dockerfile's, may replace the written value of a key. A source
/// that may set any key does not count, or no written value of its clients would ever be listed.
fn is_overridden(key: KeyId, client: &ResolvedClient<'_>) -> bool {
    let mut overrides = client.configured.layered().into_iter().flat_map(|layered| &layered.overrides);
    overrides.any(|line| line.key == key.java_or_self().name())
        && client.effective.certainty(key) == Certainty::Overridable
}

pub(super) fn is_client_id(key: KeyId) -> bool {
    key.java_or_self() == key::CLIENT_ID
}

/// Whether an entry has a trailing comment, or a line that a stray backslash or quote joined to it. Lists often have
/// several lines.
fn may_hold_other_text(entry: ClientEntry<'_>, value: &Value<'_>) -> bool {
    let is_joined = || match value.as_list() {
        Some(items) => items.iter().any(|item| item.contains(['=', ' '])),
        None => value.as_text().is_some() || *value == Value::Unknown,
    };
    let is_continued = entry.last_line > entry.line && !is_source_code(entry.source().file_name());
    entry.marked_value().contains('#') || (is_continued && is_joined())
}
