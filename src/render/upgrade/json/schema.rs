//! Version 1 of the JSON output of `upgrade` and `diff`. The format is stable: fields are only ever added.

use schemars::JsonSchema;
use serde::Serialize;

use crate::{
    engine::upgrade::GuaranteeValue,
    render::{check::json::FindingJson, effective::json::ConstructionJson},
};

/// The output of `ackward upgrade --format json` and `ackward diff --format json`.
#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "Upgrade")]
pub struct UpgradeJson<F = Vec<FileJson<'static>>> {
    /// The version of this format: 1.
    pub(super) version: u32,
    /// The releases; null if they differ between files, each of which lists its own.
    #[serde(flatten)]
    pub(super) ends: Ends<Option<EndJson>>,
    /// One entry for each client of each file.
    pub(super) files: F,
}

/// The two sides of a comparison.
#[derive(Serialize, JsonSchema, Debug)]
#[serde(untagged)]
pub(super) enum Ends<T> {
    /// The output of `upgrade`.
    Moved { from: T, to: T },
    /// The output of `diff`.
    Compared { left: T, right: T },
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "End")]
#[serde(untagged)]
pub(super) enum EndJson {
    /// A release.
    Release(String),
    /// A file and its client release.
    File { path: String, client: String },
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "File")]
pub struct FileJson<'a> {
    /// The path, with `/`, relative to the working directory; for `diff`, the right file.
    pub(super) path: &'a str,
    /// The client's role.
    pub(super) role: &'static str,
    /// The releases of this file.
    #[serde(flatten)]
    pub(super) ends: Ends<EndJson>,
    #[serde(flatten)]
    pub(super) changes: ChangesJson,
    /// New and resolved findings.
    pub(super) findings: FindingsJson<'a>,
    /// The settings that preserve the current behaviour.
    pub(super) pins: Vec<PinJson>,
    /// Changes that cannot be pinned.
    pub(super) unpinnable: Vec<UnpinnableJson>,
    /// New requirements on the brokers.
    pub(super) brokers: Vec<NeedJson>,
    /// The minimum Java version, if it increases.
    pub(super) java: Option<NeedJson>,
    /// The name of a framework client, unique in the file.
    pub(super) client_name: Option<String>,
    /// The client's owner, as in `effective`; null for a plain client.
    pub(super) client_of: Option<String>,
    /// A label that distinguishes the clients of a file: `channel orders`.
    pub(super) name: Option<&'a str>,
    /// The module, workload, connector or lone settings file that the client belongs to.
    pub(super) service: &'a str,
    /// The client's id, as in `ackward guarantees`.
    pub(super) id: String,
    /// The active profiles, separated by commas.
    pub(super) profile: Option<&'a str>,
    /// Why the client was only partly read. Values and guarantees that are not listed may then differ too.
    pub(super) open: Vec<&'a str>,
    /// The releases along the upgrade path at which something changes, with `--path`.
    pub(super) steps: Vec<StepJson>,
    /// The releases that provide the guarantees requested with `--want`.
    pub(super) wanted: Vec<WantedGuaranteeJson>,
    /// The newest release that accepts the file unchanged, with `--still-starts`.
    pub(super) still_starts: Option<String>,
    /// Settings that equal the new default, with `--adopt`.
    pub(super) adopt: Vec<AdoptJson>,
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "Changes")]
pub(super) struct ChangesJson {
    /// Whether the client starts.
    pub(super) construction: StartJson,
    /// The guarantees that change.
    pub(super) guarantees: Vec<GuaranteeJson>,
    /// The effective values that change.
    pub(super) values: Vec<ValueJson>,
    /// Explicit settings that are interpreted differently.
    pub(super) keys: Vec<KeyJson>,
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "Start")]
pub(super) struct StartJson {
    /// The start-up outcomes, as in `effective`; null if the release has no such client.
    #[serde(flatten)]
    pub(super) ends: Ends<Option<ConstructionJson>>,
    /// The release from which the final outcome applies continuously; null if it is unchanged.
    pub(super) since: Option<String>,
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "GuaranteeChange")]
pub(super) struct GuaranteeJson {
    /// The name, as in `effective`.
    pub(super) name: &'static str,
    /// The guarantee's values, as in `effective`.
    #[serde(flatten)]
    pub(super) ends: Ends<AnswerJson>,
    /// The release from which the final value applies continuously.
    pub(super) since: Option<String>,
    /// The line that determines the guarantee.
    pub(super) line: Option<usize>,
    /// The file that the line is in, if it is not the client's own.
    pub(super) path: Option<String>,
    /// The reason for the guarantee's value.
    pub(super) because: &'static str,
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "Answer")]
#[serde(untagged)]
pub(super) enum AnswerJson {
    Is(bool),
    Word(&'static str),
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "ValueChange")]
pub(super) struct ValueJson {
    /// The key.
    pub(super) key: &'static str,
    /// The values, as in `effective`; for a release that predates the key, the value its behaviour implies.
    #[serde(flatten)]
    pub(super) ends: Ends<Option<String>>,
    /// The release from which the final value applies continuously.
    pub(super) since: Option<String>,
    /// Whether the file sets the key.
    pub(super) written: bool,
    /// The line that sets the key.
    pub(super) line: Option<usize>,
    /// The file that the line is in, if it is not the client's own.
    pub(super) path: Option<String>,
    /// The impact of the change.
    pub(super) because: &'static str,
    /// Why the change has no effect on this file, if it has none.
    pub(super) idle: Option<&'static str>,
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "KeyChange")]
pub(super) struct KeyJson {
    /// The key, as spelled in the file.
    pub(super) key: String,
    /// `removed`, `deprecated`, `ignored`, `new` or `renamed`.
    pub(super) change: &'static str,
    /// The release from which the change applies continuously.
    pub(super) since: Option<String>,
    /// The line that sets the key.
    pub(super) line: usize,
    /// The file that the line is in, if it is not the client's own.
    pub(super) path: Option<String>,
    /// An explanation of the change.
    pub(super) because: String,
    /// Why the change has no effect on this file, if it has none.
    pub(super) idle: Option<&'static str>,
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "FindingChanges")]
pub(super) struct FindingsJson<'a> {
    /// New findings, as in `check`.
    pub(super) new: Vec<FindingJson<'a>>,
    /// Resolved findings.
    pub(super) gone: Vec<FindingJson<'a>>,
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "Pin")]
pub(super) struct PinJson {
    /// The key, spelled as this file requires.
    pub(super) key: String,
    /// The value to write.
    pub(super) value: String,
    /// Why the line is needed.
    pub(super) because: String,
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "Unpinnable")]
pub(super) struct UnpinnableJson {
    /// The key, if the change is to a setting.
    pub(super) key: Option<&'static str>,
    /// The guarantee's name, if the change is to a guarantee.
    pub(super) name: Option<&'static str>,
    /// Why the change cannot be pinned.
    pub(super) because: String,
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "Need")]
pub(super) struct NeedJson {
    /// The requirement.
    pub(super) need: String,
    /// The client release from which the requirement applies continuously.
    pub(super) since: Option<String>,
    /// The consequence if the requirement is not met.
    pub(super) because: String,
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "Step")]
pub(super) struct StepJson {
    /// The release.
    pub(super) client: String,
    #[serde(flatten)]
    pub(super) changes: ChangesJson,
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "Granted")]
pub(super) struct WantedGuaranteeJson {
    /// The guarantee.
    pub(super) name: &'static str,
    /// The requested value.
    pub(super) answer: AnswerJson,
    /// The earliest release that provides the guarantee; null if none does.
    pub(super) client: Option<String>,
    /// All releases that provide the guarantee, oldest first.
    pub(super) clients: Vec<String>,
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "Adopt")]
pub(super) struct AdoptJson {
    /// The key, as spelled in the file.
    pub(super) key: String,
    /// The line that sets the key.
    pub(super) line: usize,
}

impl From<GuaranteeValue> for AnswerJson {
    fn from(answer: GuaranteeValue) -> Self {
        match answer {
            GuaranteeValue::Is(yes) => Self::Is(yes),
            GuaranteeValue::Word(word) => Self::Word(word),
        }
    }
}
