//! Effective values and the release strip, as the web page shows them.

use std::collections::BTreeSet;

use serde::Serialize;

use super::{ClientOfFile, Run, text::is_notable, words};
use crate::{
    base::version::VersionSet,
    kafka::{Role, key},
    model::effective::Verdict,
    render::escaped,
};

/// The effective values of one client on one release.
#[derive(Serialize)]
pub(crate) struct ClientValues {
    title: String,
    release: String,
    /// Whether the client starts, and any caveats.
    summary: Vec<String>,
    settings: Vec<SettingRow>,
}

#[derive(Serialize)]
struct SettingRow {
    key: &'static str,
    value: String,
    origin: String,
    notable: bool,
}

impl ClientValues {
    /// The values on the client's newest release.
    pub(crate) fn of(client: &ClientOfFile<'_>) -> Option<Self> {
        let run = client.runs.last()?;
        let summary = [Some(words::start(client, run)), words::open_layers(client), words::presumed(client)];
        let rows = run.settings(None).into_iter().map(|setting| SettingRow {
            key: setting.definition.key.name(),
            value: words::value(setting).split(",\n").map(escaped).collect::<Vec<_>>().join(",\n"),
            origin: words::origin(client, &run.effective, setting),
            notable: is_notable(client, run, setting),
        });
        Some(Self {
            title: title(client),
            release: run.last.family().titled(run.last),
            summary: summary.into_iter().flatten().collect(),
            settings: rows.collect(),
        })
    }
}

/// The status of one client on each release.
#[derive(Serialize)]
pub(crate) struct ReleaseStrip {
    title: String,
    caveats: BTreeSet<String>,
    ranges: Vec<ReleaseRange>,
}

/// Consecutive releases with the same status for the same reason.
#[derive(Serialize)]
struct ReleaseRange {
    releases: Vec<String>,
    status: Status,
    reason: String,
}

#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
enum Status {
    Idempotent,
    NotIdempotent,
    /// Only for clients other than producers.
    Starts,
    FailsToStart,
    Unknown,
}

impl ReleaseStrip {
    /// The strip for the releases on which the client was resolved.
    pub(crate) fn of(client: &ClientOfFile<'_>) -> Self {
        let mut ranges: Vec<ReleaseRange> = Vec::new();
        for run in &client.runs {
            let status = status(client, run);
            let reason = reason(client, run, status);
            let releases = VersionSet::range(run.first, run.last).iter().map(|release| release.to_string());
            match ranges.last_mut() {
                Some(last) if last.status == status && last.reason == reason => {
                    last.releases.extend(releases);
                }
                _ => ranges.push(ReleaseRange { releases: releases.collect(), status, reason }),
            }
        }
        let conditional =
            client.runs.iter().filter(|run| run.effective.construction().verdict == Verdict::Depends);
        let caveats =
            conditional.map(|run| words::start(client, run)).chain(words::presumed(client)).collect();
        Self { title: title(client), caveats, ranges }
    }
}

fn title(client: &ClientOfFile<'_>) -> String {
    client
        .document
        .label()
        .map_or_else(|| client.name(), |label| format!("{} ({})", client.name(), escaped(&label)))
}

fn status(client: &ClientOfFile<'_>, run: &Run<'_>) -> Status {
    match (run.effective.construction().verdict, client.role, run.effective.guarantees.idempotent) {
        (Verdict::Refuses, ..) => Status::FailsToStart,
        (_, Role::Producer, Some(true)) => Status::Idempotent,
        (_, Role::Producer, Some(false)) => Status::NotIdempotent,
        (Verdict::Starts, role, _) if role != Role::Producer => Status::Starts,
        _ => Status::Unknown,
    }
}

fn reason(client: &ClientOfFile<'_>, run: &Run<'_>, status: Status) -> String {
    match status {
        Status::Starts | Status::FailsToStart => words::start(client, run),
        Status::Idempotent | Status::NotIdempotent => idempotence_origin(client, run),
        Status::Unknown => match client.open_reasons() {
            [] => "The outcome is only known at run time.".to_owned(),
            reasons => format!("Values may differ at run time: {}.", reasons.join("; ")),
        },
    }
}

fn idempotence_origin(client: &ClientOfFile<'_>, run: &Run<'_>) -> String {
    let key = key::ENABLE_IDEMPOTENCE.counterpart(run.last.family());
    let Some(setting) = key.and_then(|key| run.effective.setting(key)) else {
        return "Idempotence is not supported.".to_owned();
    };
    let origin = words::origin(client, &run.effective, setting);
    format!("{}={} ({origin}).", setting.definition.key.name(), words::value(setting))
}
