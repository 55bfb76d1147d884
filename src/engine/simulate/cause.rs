//! The settings that determine the outcome of a simulation.

use schemars::JsonSchema;
use serde::Serialize;

use crate::{
    input::document::Because,
    kafka::{KeyId, Value},
    model::{
        effective::{Certainty, ValueOrigin},
        resolve::ResolvedClient,
    },
};

/// A setting that determines an outcome.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, JsonSchema)]
#[schemars(rename = "Cause")]
pub(crate) struct DecidingSetting {
    pub key: String,
    /// The effective value. Null if it is unset, unknown or free text.
    pub value: Option<String>,
    /// The file that sets the key. Null if there is none.
    pub path: Option<String>,
    pub line: Option<usize>,
    pub note: Option<String>,
}

impl DecidingSetting {
    pub(super) fn of(client: &ResolvedClient<'_>, key: KeyId) -> Self {
        let setting = client.effective.setting(key);
        let entry = client.entry(key);
        let is_certain = client.effective.certainty(key) == Certainty::Certain;
        let note = match setting {
            None => Some("this release has no such setting"),
            Some(_) if !is_certain => Some("not known from the files"),
            Some(setting) if setting.value == Value::Null => Some("not set"),
            Some(setting) => setting
                .because
                .map(Because::text)
                .or((setting.origin == ValueOrigin::Default).then_some("default")),
        };
        // Free text is left out: a broken line can put a secret into any string setting.
        let value =
            setting.filter(|setting| is_certain && !setting.definition.is_secret()).and_then(|setting| {
                match &setting.value {
                    Value::Boolean(_) | Value::Number(_) => Some(setting.display_value()),
                    Value::Text(text) if text.parse::<i8>().is_ok() => Some(setting.display_value()),
                    _ => None,
                }
            });
        Self {
            key: setting.map_or(key, |setting| setting.definition.key).name().to_owned(),
            value,
            path: entry.map(|entry| entry.source().name().to_owned()),
            line: entry.map(|entry| entry.line),
            note: note.map(str::to_owned),
        }
    }
}
