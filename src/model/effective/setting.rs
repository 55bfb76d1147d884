//! Types for a single setting, before and after resolution.

use crate::{
    input::document::Because,
    kafka::{Definition, Value},
};

/// An unparsed setting as it is passed to one client, with any prefix stripped.
///
/// A list of these is the input to resolution. Duplicates keep their order, so the last one wins.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RawSetting<'a> {
    /// The key, without any prefix.
    pub key: &'a str,
    /// The value, untrimmed.
    pub value: &'a str,
    /// The entry or framework that supplies the setting.
    pub by: SetBy,
}

impl<'a> RawSetting<'a> {
    /// Creates a setting that comes from an entry in the file.
    pub const fn from_entry(key: &'a str, value: &'a str, entry: usize) -> Self {
        Self { key, value, by: SetBy::Entry(entry) }
    }
}

/// The source that supplies a setting to a client.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum SetBy {
    /// An entry in the file, identified by an index that the caller chooses.
    Entry(usize),
    /// The framework that creates the client.
    Framework {
        /// A short explanation of why the framework sets this value.
        because: Because,
        /// The entry that the value is derived from, if any, such as `application.id` for `group.id`.
        of: Option<usize>,
    },
}

impl SetBy {
    /// The entry that the value comes from.
    pub const fn entry(self) -> Option<usize> {
        match self {
            Self::Entry(entry) => Some(entry),
            Self::Framework { of, .. } => of,
        }
    }
}

/// A key with its effective value and the origin of that value.
///
/// The effective value can differ from both the configured value and the one in the start-up log, because
/// clients override some settings during construction.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Setting<'a> {
    /// The key's definition in this release.
    pub definition: &'static Definition,
    /// The value that the client object really runs with.
    pub value: Value<'a>,
    /// The value that the client's configuration reports at start-up, if it differs from the effective value.
    pub declared: Option<Value<'a>>,
    /// The origin of the effective value.
    pub origin: ValueOrigin,
    /// The entry or framework that sets the key, even if the client overrides its value.
    pub by: Option<SetBy>,
    /// A note on why the value differs from the configured value or default, or on its practical effect.
    pub because: Option<Because>,
}

/// The origin of an effective value.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, strum::IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
#[non_exhaustive]
pub enum ValueOrigin {
    /// The value is explicitly set in the file.
    Written,
    /// The value is set by the framework that creates the client.
    Framework,
    /// The release's default.
    Default,
    /// The client overrides the configured value or the default.
    Override,
}

impl ValueOrigin {
    /// Returns the name used in JSON output.
    pub fn name(self) -> &'static str {
        self.into()
    }
}

impl Setting<'_> {
    /// Makes the value unknown, because the broker has one for the whole group (KIP-848). The log still has the client's value.
    pub(crate) fn leave_to_broker(&mut self) {
        let client_value = std::mem::replace(&mut self.value, Value::Unknown);
        self.declared = (client_value != Value::Unknown).then_some(client_value);
        self.origin = ValueOrigin::Override;
        self.because = Some(Because::ControlledByBroker);
    }

    pub(crate) fn is_controlled_by_broker(&self) -> bool {
        self.because == Some(Because::ControlledByBroker)
    }

    /// Returns the number that the client runs with, if its group protocol is classic.
    pub(crate) fn number_under_classic_protocol(&self) -> Option<i64> {
        if self.is_controlled_by_broker() {
            self.declared.as_ref()?.as_number()
        } else {
            self.value.as_number()
        }
    }

    /// Whether the value is unknown because the client was only partly read.
    pub(crate) fn is_unread(&self) -> bool {
        self.because == Some(Because::NotRead)
    }

    /// Returns the index of the entry that supplies this setting, even if the client overrides its value.
    pub fn entry(&self) -> Option<usize> {
        self.by.and_then(SetBy::entry)
    }

    /// Formats the effective value for display, with `[hidden]` for a password.
    pub fn display_value(&self) -> String {
        display_value(self.definition, &self.value)
    }

    /// Formats the declared value for display, with `[hidden]` for a password.
    pub fn display_declared(&self) -> Option<String> {
        self.declared.as_ref().map(|value| display_value(self.definition, value))
    }
}

fn display_value(definition: &Definition, value: &Value<'_>) -> String {
    match value {
        Value::Text(_) if definition.is_secret() => "[hidden]".into(),
        value => value.to_string(),
    }
}
