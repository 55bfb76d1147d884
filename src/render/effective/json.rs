//! Version 1 of the JSON output of `ackward effective`. The format is stable: fields are only ever added.

use std::io::{self, Write};

use schemars::JsonSchema;
use serde::Serialize;

use super::{
    ClientOfFile, EffectiveReport, ReleaseRun,
    report::{bootstrap_hosts, redacted_declared_value, redacted_value, refusal_rule, value_reason},
};
use crate::{
    base::version::Family,
    input::client::{Client, LayerOrigin},
    kafka::{KeyId, Value},
    model::{
        effective::{Acknowledged, Certainty, Effective, GroupProtocol, Guarantees, Reads, Setting},
        resolve::{OverriddenValue, overridden_values},
    },
    render::{LazySequence, key_filter::KeyFilter, write_json},
};

/// The output of `ackward effective --format json`.
#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "Effective")]
pub struct EffectiveJson<F = Vec<EffectiveFileJson>> {
    /// The version of this format: 1.
    version: u32,
    /// One entry for each client of each file.
    files: F,
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "File")]
pub struct EffectiveFileJson {
    /// The path, with `/`, relative to where the command ran.
    path: String,
    /// The client's role.
    role: &'static str,
    /// The client library: `java`, `librdkafka`, `kafka-python` or `aiokafka`.
    family: &'static str,
    /// The name of a framework client, unique in the file.
    client_name: Option<String>,
    /// The client's owner: `worker`, `tasks`, `connector`, `streams main consumer`, a MirrorMaker 2 flow.
    client_of: Option<String>,
    /// A label that distinguishes the clients of a file: `channel orders`, `service connect`.
    name: Option<String>,
    /// The module, workload, connector or lone settings file that the client belongs to.
    #[serde(skip_serializing_if = "String::is_empty")]
    service: String,
    /// The client's id, as in `ackward guarantees`.
    #[serde(skip_serializing_if = "String::is_empty")]
    id: String,
    /// The active profiles, separated by commas.
    profile: Option<String>,
    /// The source of the client's settings, such as `spring` or `compose`.
    source: Option<&'static str>,
    /// Why the client may receive settings that were not read. Guarantees that these could change are null.
    open: Vec<String>,
    /// One element for each range of releases with the same results, oldest first.
    clients: Vec<ReleaseRunJson>,
    /// Releases on which the framework was not measured and is assumed to match adjacent releases.
    not_measured: Vec<String>,
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "Client")]
struct ReleaseRunJson {
    /// The first release of the range.
    client: String,
    /// The last release of the range.
    client_to: String,
    /// Whether the client starts.
    construction: ConstructionJson,
    /// The settings, by key.
    settings: Vec<SettingJson>,
    /// The client's guarantees, if it starts.
    guarantees: EffectiveGuaranteesJson,
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "Construction")]
pub(crate) struct ConstructionJson {
    /// `starts`, `refuses` or `depends`.
    outcome: &'static str,
    /// The simple class name of the innermost exception that gives the cause.
    exception: Option<&'static str>,
    /// Whether the exception is wrapped in a KafkaException.
    wrapped: Option<bool>,
    /// The responsible setting.
    key: Option<String>,
    /// The reason for the start-up failure.
    reason: Option<&'static str>,
    /// The rule that reports the failure.
    rule: Option<&'static str>,
    /// At least one of these hosts must resolve for the client to start; empty if none has to.
    if_resolves: Vec<String>,
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "Setting")]
struct SettingJson {
    /// The key.
    key: &'static str,
    /// The effective value, as Kafka prints it; null if it is unknown.
    value: Option<String>,
    /// `written`, `default`, `override`, `framework`, or `unknown` if settings that were not read may set it.
    origin: &'static str,
    /// The value in the client's start-up log, if it differs.
    declared: Option<String>,
    /// The line that sets the key.
    line: Option<usize>,
    /// Why the value differs from the explicit or default value.
    because: Option<&'static str>,
    /// The file that `line` is in.
    path: Option<String>,
    /// The key as it is spelled in that file.
    written: Option<String>,
    /// Whether settings that cannot be seen may replace the value.
    may_change: bool,
    /// If `origin` is `unknown`, the value that holds unless the settings that were not read set the key.
    #[serde(skip_serializing_if = "Option::is_none")]
    fallback: Option<String>,
    /// The values of lower layers, from the highest down.
    overrides: Vec<OverriddenJson>,
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "Overridden")]
struct OverriddenJson {
    /// The value as written; null if it is unknown.
    value: Option<String>,
    /// The file that sets the value; null if the framework does.
    path: Option<String>,
    /// The line in that file.
    line: Option<usize>,
}

impl From<OverriddenValue<'_>> for OverriddenJson {
    fn from(OverriddenValue { value, origin }: OverriddenValue<'_>) -> Self {
        let (path, line) = match origin {
            LayerOrigin::File(at) => (Some(at.source().name().to_owned()), Some(at.entry().line)),
            LayerOrigin::Framework(_) => (None, None),
        };
        Self { value: value.map(str::to_owned), path, line }
    }
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "Guarantees")]
struct EffectiveGuaranteesJson {
    /// Whether the broker discards duplicates from retries within a producer session.
    idempotent: Option<bool>,
    /// Whether the producer can run transactions.
    transactional: Option<bool>,
    /// Whether records are stored in the order in which they were sent, also after a retry.
    ordered: Option<bool>,
    /// `all`, `leader` or `nobody`.
    acknowledged_by: Option<&'static str>,
    /// Whether a retry after a lost acknowledgement can write a record twice.
    duplicates_on_retry: Option<bool>,
    /// Whether the consumer commits on its own timer.
    auto_commit: Option<bool>,
    /// `committed` or `uncommitted`.
    reads: Option<&'static str>,
    /// `classic` or `consumer`.
    group_protocol: Option<&'static str>,
}

/// Writes one JSON object and a line feed.
pub(super) fn write<'a, C>(report: EffectiveReport<'_, C>, out: &mut dyn Write) -> io::Result<()>
where
    C: Iterator<Item = ClientOfFile<'a>>,
{
    let files = report.clients.map(|client| EffectiveFileJson {
        path: client.path().to_owned(),
        role: client.role.name(),
        family: client.configured.family().name(),
        client_name: client.inner.map(|_| client.name()),
        client_of: client.inner.map(|inner| inner.of.to_owned()),
        name: client.configured.layered().and_then(|client| client.name.clone()),
        service: client.configured.identity().service.clone(),
        id: client.configured.identity().id(Some(client.role), client.inner.map(|_| client.name())),
        profile: client.configured.profile().map(str::to_owned),
        source: client.configured.source_kind(),
        open: client.open_reasons().iter().map(|reason| (*reason).to_owned()).collect(),
        clients: client.runs.iter().map(|run| run_json(&client, run, report.keys)).collect(),
        not_measured: client.presumed.iter().map(|version| version.to_string()).collect(),
    });
    write_json(&EffectiveJson { version: 1, files: LazySequence::new(files) }, out)
}

fn run_json(client: &ClientOfFile<'_>, run: &ReleaseRun<'_>, keys: Option<&[KeyId]>) -> ReleaseRunJson {
    let filter = KeyFilter::new(client.configured);
    ReleaseRunJson {
        client: run.first.to_string(),
        client_to: run.last.to_string(),
        construction: construction_json(client.configured, &run.effective),
        settings: run
            .settings(keys)
            .into_iter()
            .map(|setting| setting_json(client, &run.effective, setting, &filter))
            .collect(),
        guarantees: guarantees_json(run.effective.guarantees),
    }
}

/// Builds the JSON for a client's start-up outcome, including the exception if it fails.
pub(crate) fn construction_json(client: &Client, effective: &Effective<'_>) -> ConstructionJson {
    let construction = effective.construction();
    let refusal = construction.refusal.as_ref();
    let thrown = refusal.filter(|refusal| !refusal.exception.is_empty());

    ConstructionJson {
        outcome: construction.verdict.name(),
        exception: thrown.map(|refusal| refusal.exception),
        wrapped: thrown.map(|refusal| refusal.wrapped),
        key: refusal.and_then(|refusal| KeyFilter::new(client).refusal_key(effective, refusal)),
        reason: refusal.map(|refusal| effective.refusal_reason(refusal)),
        rule: refusal.and_then(|refusal| refusal_rule(refusal, effective, client)).map(|rule| rule.id),
        if_resolves: if refusal.is_none() {
            bootstrap_hosts(effective).into_iter().map(str::to_owned).collect()
        } else {
            Vec::new()
        },
    }
}

fn setting_json(
    client: &ClientOfFile<'_>,
    effective: &Effective<'_>,
    setting: &Setting<'_>,
    filter: &KeyFilter<'_>,
) -> SettingJson {
    let key = setting.definition.key.name();
    let entry = setting.entry().map(|entry| client.configured.entry(entry));
    // In the other families, `null` is a string like any other.
    let shows_value = setting.value != Value::Null || client.configured.family() == Family::Java;
    let fallback = if setting.is_unread() { effective.provisional_setting(setting) } else { None };

    SettingJson {
        key,
        value: if shows_value { redacted_value(setting) } else { None },
        origin: if setting.is_unread() { "unknown" } else { setting.origin.name() },
        declared: redacted_declared_value(setting),
        line: setting.entry().map(|entry| client.line(entry)),
        because: value_reason(setting)
            .or_else(|| entry?.setting()?.declared_at.as_ref().map(|_| "declared in [[service]]")),
        path: entry.map(|entry| entry.source().name().to_owned()),
        written: entry.map(|entry| filter.redact_key(entry.raw_key())),
        may_change: effective.certainty(setting.definition.key) == Certainty::Overridable,
        fallback: fallback.and_then(redacted_value),
        overrides: overridden_values(client.configured, setting, effective.version)
            .into_iter()
            .map(Into::into)
            .collect(),
    }
}

fn guarantees_json(guarantees: Guarantees) -> EffectiveGuaranteesJson {
    EffectiveGuaranteesJson {
        idempotent: guarantees.idempotent,
        transactional: guarantees.transactional,
        ordered: guarantees.ordered,
        acknowledged_by: guarantees.acknowledged_by.map(Acknowledged::name),
        duplicates_on_retry: guarantees.duplicates_on_retry,
        auto_commit: guarantees.auto_commit,
        reads: guarantees.reads.map(Reads::name),
        group_protocol: guarantees.group_protocol.map(GroupProtocol::name),
    }
}
