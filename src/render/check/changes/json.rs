//! The changed values in JSON.

use schemars::JsonSchema;
use serde::Serialize;

use crate::{
    analysis::{
        report::{ChangeStatus, ClientChange, UncomparedFile},
        rows::{ChangedValue, ShownValue},
    },
    kafka::Role,
};

/// The changes of one client in a group of its environments.
#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "Change")]
pub(in crate::render::check) struct ChangeJson {
    service: String,
    /// The client's id, as in `guarantees`.
    id: String,
    /// `unknown` if no setting shows the role.
    role: &'static str,
    environments: Vec<String>,
    /// `changed`, `added` or `removed`.
    status: &'static str,
    /// Whether only `environments` are added or removed, and the client stays in others.
    only_environments: bool,
    release: ReleaseChangeJson,
    /// Whether the client is certain to fail to start.
    fails_to_start: FailureChangeJson,
    /// The guarantees that a client has as written, if it is added or starts again.
    guarantees: Vec<&'static str>,
    /// The effective values that differ. Empty for a client that runs in only one revision.
    settings: Vec<SettingChangeJson>,
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "ReleaseChange")]
struct ReleaseChangeJson {
    /// The releases at the base; null for an added client, and for one without a role.
    from: Option<String>,
    /// The current releases; null for a removed client, and for one without a role.
    to: Option<String>,
    /// True if `from` is only assumed, and otherwise omitted.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    from_assumed: bool,
    /// The same for `to`.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    to_assumed: bool,
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "FailureChange")]
struct FailureChangeJson {
    from: bool,
    to: bool,
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "SettingChange")]
struct SettingChangeJson {
    /// A key of the client, its framework or a plug-in.
    key: String,
    /// The value at the base, as in `effective`; null if it is unknown, or the client lacks the key. A value of more than
    /// 8 KiB is replaced by its length, as in `[9000 bytes]`.
    from: Option<String>,
    /// The current value, in the same form.
    to: Option<String>,
    /// The text at the base, if a placeholder decides the value.
    #[serde(skip_serializing_if = "Option::is_none")]
    from_written: Option<String>,
    /// The current text, if a placeholder decides the value.
    #[serde(skip_serializing_if = "Option::is_none")]
    to_written: Option<String>,
    /// The file that sets the current value, if one does.
    path: Option<String>,
    /// The line in that file.
    line: Option<usize>,
}

/// A file with changed Kafka settings whose effect is not in `changes`.
#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "NotCompared")]
pub(in crate::render::check) struct NotComparedJson {
    path: String,
    /// The current lines of those settings. A deleted setting has none.
    lines: Vec<usize>,
}

impl From<&ClientChange> for ChangeJson {
    fn from(change: &ClientChange) -> Self {
        let [from, to] = change.releases.map(|releases| (!releases.is_empty()).then(|| releases.to_string()));
        let [from_assumed, to_assumed] = change.is_release_assumed;
        let (status, only_environments) = match change.status {
            ChangeStatus::Added => ("added", false),
            ChangeStatus::AddedEnvironment => ("added", true),
            ChangeStatus::Changed => ("changed", false),
            ChangeStatus::Removed => ("removed", false),
            ChangeStatus::RemovedEnvironment => ("removed", true),
        };

        Self {
            service: change.service.clone(),
            id: change.id.clone(),
            role: change.role.map_or("unknown", Role::name),
            environments: change.environments.clone(),
            status,
            only_environments,
            release: ReleaseChangeJson { from, to, from_assumed, to_assumed },
            fails_to_start: FailureChangeJson {
                from: change.fails_to_start[0],
                to: change.fails_to_start[1],
            },
            guarantees: change.guarantees.clone(),
            settings: change.settings.iter().map(Into::into).collect(),
        }
    }
}

impl From<&ChangedValue> for SettingChangeJson {
    fn from(setting: &ChangedValue) -> Self {
        let [(from, from_written), (to, to_written)] = setting.values.clone().map(|value| match value {
            ShownValue::Known(text) => (Some(text), None),
            ShownValue::Template { written, by_default } => (by_default, Some(written)),
            ShownValue::Unknown | ShownValue::Default | ShownValue::Unset | ShownValue::NoSuchKey => {
                (None, None)
            }
        });
        let (path, line) =
            setting.lines[1].as_ref().map(|at| (at.source.name().to_owned(), at.line())).unzip();
        Self { key: setting.name.clone(), from, to, from_written, to_written, path, line }
    }
}

impl From<&UncomparedFile> for NotComparedJson {
    fn from(file: &UncomparedFile) -> Self {
        Self { path: file.path.clone(), lines: file.lines.clone() }
    }
}
