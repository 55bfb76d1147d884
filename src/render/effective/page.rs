//! Builds the web page's table of effective values and its per-release status strip.

use std::collections::BTreeSet;

use serde::Serialize;

use super::{ClientOfFile, ReleaseRun, messages, text::is_notable};
use crate::{
    base::version::VersionSet,
    kafka::{Role, key},
    model::effective::StartupVerdict,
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
    /// Collects the client's effective values on its newest release.
    pub(crate) fn of(client: &ClientOfFile<'_>) -> Option<Self> {
        let run = client.runs.last()?;
        let summary = [
            Some(messages::start_summary(client, run)),
            messages::uncertainty_note(client),
            messages::unmeasured_note(client),
        ];
        let rows = run.settings(None).into_iter().map(|setting| SettingRow {
            key: setting.definition.key.name(),
            value: messages::format_value(setting).split(",\n").map(escaped).collect::<Vec<_>>().join(",\n"),
            origin: messages::origin(client, &run.effective, setting),
            notable: is_notable(client, run, setting),
        });

        Some(Self {
            title: title(client),
            release: run.last.family().format_with_library(run.last),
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
    status: ReleaseStatus,
    reason: String,
}

#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
enum ReleaseStatus {
    Idempotent,
    NotIdempotent,
    /// The client starts. Used only for clients other than producers.
    Starts,
    FailsToStart,
    Unknown,
}

impl ReleaseStrip {
    /// Builds the client's status strip, merging consecutive releases that have the same status and reason.
    pub(crate) fn of(client: &ClientOfFile<'_>) -> Self {
        let mut ranges: Vec<ReleaseRange> = Vec::new();
        for run in &client.runs {
            let status = release_status(client, run);
            let reason = explain_status(client, run, status);
            let releases = VersionSet::range(run.first, run.last).iter().map(|release| release.to_string());
            match ranges.last_mut() {
                Some(last) if last.status == status && last.reason == reason => {
                    last.releases.extend(releases);
                }
                _ => ranges.push(ReleaseRange { releases: releases.collect(), status, reason }),
            }
        }

        let conditional =
            client.runs.iter().filter(|run| run.effective.construction().verdict == StartupVerdict::Depends);
        let caveats = conditional
            .map(|run| messages::start_summary(client, run))
            .chain(messages::unmeasured_note(client))
            .collect();
        Self { title: title(client), caveats, ranges }
    }
}

fn title(client: &ClientOfFile<'_>) -> String {
    client
        .configured
        .label()
        .map_or_else(|| client.name(), |label| format!("{} ({})", client.name(), escaped(&label)))
}

fn release_status(client: &ClientOfFile<'_>, run: &ReleaseRun<'_>) -> ReleaseStatus {
    match (run.effective.construction().verdict, client.role, run.effective.guarantees.idempotent) {
        (StartupVerdict::Refuses, ..) => ReleaseStatus::FailsToStart,
        (_, Role::Producer, Some(true)) => ReleaseStatus::Idempotent,
        (_, Role::Producer, Some(false)) => ReleaseStatus::NotIdempotent,
        (StartupVerdict::Starts, role, _) if role != Role::Producer => ReleaseStatus::Starts,
        _ => ReleaseStatus::Unknown,
    }
}

fn explain_status(client: &ClientOfFile<'_>, run: &ReleaseRun<'_>, status: ReleaseStatus) -> String {
    match status {
        ReleaseStatus::Starts | ReleaseStatus::FailsToStart => messages::start_summary(client, run),
        ReleaseStatus::Idempotent | ReleaseStatus::NotIdempotent => describe_idempotence_setting(client, run),
        ReleaseStatus::Unknown => match client.open_reasons() {
            [] => "The outcome is only known at run time.".to_owned(),
            reasons => format!("Values may differ at run time: {}.", reasons.join("; ")),
        },
    }
}

fn describe_idempotence_setting(client: &ClientOfFile<'_>, run: &ReleaseRun<'_>) -> String {
    let key = key::ENABLE_IDEMPOTENCE.counterpart(run.last.family());
    let Some(setting) = key.and_then(|key| run.effective.setting(key)) else {
        return "Idempotence is not supported.".to_owned();
    };
    let origin = messages::origin(client, &run.effective, setting);
    format!("{}={} ({origin}).", setting.definition.key.name(), messages::format_value(setting))
}
