//! Renders the results of `upgrade` and `diff` as JSON.

mod schema;

use std::io::{self, Write};

pub use self::schema::UpgradeJson;
use self::schema::{
    AdoptJson, ChangesJson, EndJson, Ends, FileJson, FindingsJson, GuaranteeJson, KeyJson, NeedJson, PinJson,
    StartJson, StepJson, UnpinnableJson, ValueJson, WantedGuaranteeJson,
};
use super::report::{DiffReport, UpgradeReport};
use crate::{
    analysis::finding::Finding,
    analysis::report::{Report, Secrets, SecretsCache},
    base::version::{Version, VersionSet},
    engine::upgrade::{
        ClientDiff, ClientUpgrade, Comparison, GuaranteeChange, KeyChange, Pin, PinnedValue, Prerequisite,
        ProvidedOn, Step, Unpinnable, ValueChange, implied_setting,
    },
    model::effective::Effective,
    model::resolve::ClientRef,
    render::{
        LazySequence,
        check::json::finding_to_json,
        effective::{json::construction_json, redacted_value},
        write_json,
    },
};

/// Writes an upgrade report as one JSON object followed by a line feed.
pub(super) fn write<'a>(report: &'a UpgradeReport<'a>, out: &mut dyn Write) -> io::Result<()> {
    let mut secrets = SecretsCache::new(report.files);
    let files = report.clients.iter().map(|client| upgraded_client_json(report.files, client, &mut secrets));
    let ends = SideLabels::FromTo
        .label(report.ends.map(|end| end.map(|version| EndJson::Release(version.to_string()))));
    write_json(&UpgradeJson { version: 1, ends, files: LazySequence::new(files) }, out)
}

/// Writes the differences between two files as one JSON object followed by a line feed.
pub(super) fn write_diff<'a>(report: &'a DiffReport<'a>, out: &mut dyn Write) -> io::Result<()> {
    let mut secrets = SecretsCache::new(report.files);
    let ends = |index: usize| {
        let first = report.clients.first()?;
        Some(file_side_json(&first.given[index], first.on[index]))
    };
    let ends = SideLabels::LeftRight.label([ends(0), ends(1)]);
    let files = report.clients.iter().map(|client| compared_client_json(report.files, client, &mut secrets));
    write_json(&UpgradeJson { version: 1, ends, files: LazySequence::new(files) }, out)
}

fn file_side_json(client_ref: &ClientRef<'_>, release: Version) -> EndJson {
    EndJson::File { path: client_ref.configured.source().name().to_owned(), client: release.to_string() }
}

/// The JSON field names for the two sides of a comparison: `from` and `to`, or `left` and `right`.
#[derive(Clone, Copy)]
enum SideLabels {
    FromTo,
    LeftRight,
}

impl SideLabels {
    fn label<T>(self, [first, second]: [T; 2]) -> Ends<T> {
        match self {
            Self::FromTo => Ends::Moved { from: first, to: second },
            Self::LeftRight => Ends::Compared { left: first, right: second },
        }
    }
}

fn upgraded_client_json<'a>(
    report: &'a Report,
    client: &'a ClientUpgrade<'a>,
    secrets: &mut SecretsCache<'a>,
) -> FileJson<'a> {
    let client_ref = &client.given;
    let file_secrets = secrets.file(client.file);
    let both = [client_ref, client_ref];

    let steps = client.steps.iter().map(|step| {
        let Step { version, changes: at_step } = step;
        StepJson {
            client: version.to_string(),
            changes: changes_json(SideLabels::FromTo, both, at_step, file_secrets),
        }
    });
    let steps = steps.collect();

    let adopt = client.adopt.iter().map(|entry| client_ref.configured.entry(*entry));
    let adopt = adopt
        .map(|entry| AdoptJson { key: file_secrets.scrub(entry.raw_key()).into_owned(), line: entry.line })
        .collect();
    let changes = changes_json(SideLabels::FromTo, both, &client.changes, file_secrets);

    FileJson {
        path: client_ref.configured.source().name(),
        role: client_ref.role.name(),
        ends: SideLabels::FromTo
            .label([client.from, client.to].map(|version| EndJson::Release(version.to_string()))),
        changes,
        findings: findings_json(report, [&client.new, &client.gone], secrets),
        pins: client
            .pins
            .lines
            .iter()
            .zip(client.pins.key_value_pairs())
            .map(|(pin, (key, _))| pin_json(pin, client_ref.configured.name_of(&key)))
            .collect(),
        unpinnable: client.pins.unpinnable.iter().map(unpinnable_json).collect(),
        brokers: client.brokers.iter().map(requirement_json).collect(),
        java: client.java.as_ref().map(requirement_json),
        client_name: client_ref.inner.map(|inner| inner.qualified_name()),
        client_of: client_ref.inner.map(|inner| inner.of.to_owned()),
        name: client_ref.configured.layered().and_then(|client| client.name.as_deref()),
        service: &client_ref.configured.identity().service,
        id: client_ref.id(),
        profile: client_ref.configured.profile(),
        open: client.changes.open_reasons(),
        steps,
        wanted: client.granted.iter().map(wanted_guarantee_json).collect(),
        still_starts: client.still_starts.and_then(VersionSet::newest).map(|version| version.to_string()),
        adopt,
    }
}

fn compared_client_json<'a>(
    report: &'a Report,
    client: &'a ClientDiff<'a>,
    secrets: &mut SecretsCache<'a>,
) -> FileJson<'a> {
    let [left, right] = [&client.given[0], &client.given[1]];
    let changes = changes_json(
        SideLabels::LeftRight,
        [left, right],
        &client.changes,
        &Secrets::of_client(right.configured),
    );

    FileJson {
        path: right.configured.source().name(),
        role: right.role.name(),
        ends: SideLabels::LeftRight
            .label([file_side_json(left, client.on[0]), file_side_json(right, client.on[1])]),
        changes,
        findings: findings_json(report, [&client.new, &client.gone], secrets),
        pins: Vec::new(),
        unpinnable: Vec::new(),
        brokers: Vec::new(),
        java: None,
        client_name: right.inner.map(|inner| inner.qualified_name()),
        client_of: right.inner.map(|inner| inner.of.to_owned()),
        name: right.configured.layered().and_then(|client| client.name.as_deref()),
        service: &right.configured.identity().service,
        id: right.id(),
        profile: right.configured.profile(),
        open: client.changes.open_reasons(),
        steps: Vec::new(),
        wanted: Vec::new(),
        still_starts: None,
        adopt: Vec::new(),
    }
}

fn findings_json<'a>(
    report: &'a Report,
    [new, gone]: [&'a [Finding]; 2],
    secrets: &mut SecretsCache<'a>,
) -> FindingsJson<'a> {
    let mut to_json = |findings: &'a [Finding]| {
        findings.iter().map(|finding| finding_to_json(report, finding, secrets)).collect()
    };
    FindingsJson { new: to_json(new), gone: to_json(gone) }
}

fn changes_json(
    labels: SideLabels,
    clients: [&ClientRef<'_>; 2],
    changes: &Comparison<'_>,
    file_secrets: &Secrets,
) -> ChangesJson {
    let start = |index: usize, end: &Option<Effective<'_>>| {
        end.as_ref().map(|end| construction_json(clients[index].configured, end))
    };
    ChangesJson {
        construction: StartJson {
            ends: labels.label([start(0, &changes.before), start(1, &changes.after)]),
            since: changes.start_since.map(|version| version.to_string()),
        },
        guarantees: changes
            .guarantees
            .iter()
            .map(|change| guarantee_change_json(labels, clients[1], change))
            .collect(),
        values: changes
            .values
            .iter()
            .map(|change| value_change_json(labels, clients[1], changes, change))
            .collect(),
        keys: changes.keys.iter().map(|change| key_change_json(clients[1], change, file_secrets)).collect(),
    }
}

fn guarantee_change_json(
    labels: SideLabels,
    client_ref: &ClientRef<'_>,
    change: &GuaranteeChange,
) -> GuaranteeJson {
    GuaranteeJson {
        name: change.guarantee.name(),
        ends: labels.label([change.from.into(), change.to.into()]),
        since: change.since.map(|version| version.to_string()),
        line: change.entry.map(|entry| client_ref.line(entry)),
        path: change.entry.and_then(|entry| path_if_in_other_file(client_ref, entry)),
        because: change.because,
    }
}

fn value_change_json(
    labels: SideLabels,
    client_ref: &ClientRef<'_>,
    changes: &Comparison<'_>,
    change: &ValueChange,
) -> ValueJson {
    let display_value = |end: &Option<Effective<'_>>| {
        end.as_ref()
            .and_then(|end| implied_setting(end, change.key))
            .and_then(|setting| redacted_value(&setting))
    };
    ValueJson {
        key: change.key.name(),
        ends: labels.label([display_value(&changes.before), display_value(&changes.after)]),
        since: change.since.map(|version| version.to_string()),
        written: change.entry.is_some(),
        line: change.entry.map(|entry| client_ref.line(entry)),
        path: change.entry.and_then(|entry| path_if_in_other_file(client_ref, entry)),
        because: change.because,
        idle: change.idle.map(|idle| idle.because),
    }
}

fn key_change_json(client_ref: &ClientRef<'_>, change: &KeyChange, file_secrets: &Secrets) -> KeyJson {
    let entry = client_ref.configured.entry(change.entry);
    KeyJson {
        key: file_secrets.scrub(entry.raw_key()).into_owned(),
        change: change.fate.name(),
        since: change.since.map(|version| version.to_string()),
        line: entry.line,
        path: path_if_in_other_file(client_ref, change.entry),
        because: file_secrets.scrub(&change.because).into_owned(),
        idle: change.is_idle.then_some("the client's behaviour is unchanged"),
    }
}

fn pin_json(pin: &Pin, key: String) -> PinJson {
    PinJson { key, value: pin.value.clone(), because: pin.because.clone() }
}

fn unpinnable_json(unpinnable: &Unpinnable) -> UnpinnableJson {
    let (key, name) = match unpinnable.what {
        PinnedValue::Value(key) => (Some(key.name()), None),
        PinnedValue::Guarantee(guarantee) => (None, Some(guarantee.name())),
    };
    UnpinnableJson { key, name, because: unpinnable.because.clone() }
}

fn requirement_json(need: &Prerequisite) -> NeedJson {
    NeedJson {
        need: need.need.clone(),
        since: need.since.map(|version| version.to_string()),
        because: need.because.clone(),
    }
}

fn wanted_guarantee_json(provided: &ProvidedOn) -> WantedGuaranteeJson {
    WantedGuaranteeJson {
        name: provided.wish.guarantee.name(),
        answer: provided.wish.answer.into(),
        client: provided.on.iter().next().map(|version| version.to_string()),
        clients: provided.on.iter().map(|version| version.to_string()).collect(),
    }
}

fn path_if_in_other_file(client_ref: &ClientRef<'_>, entry: usize) -> Option<String> {
    let name = client_ref.configured.entry(entry).source().name();
    (name != client_ref.configured.source().name()).then(|| name.to_owned())
}
