//! Renders the JSON output of `check`, version 1. The format is stable: fields are only ever added.

use std::{
    borrow::Cow,
    io::{self, Write},
};

use schemars::JsonSchema;
use serde::Serialize;

use super::{
    changes::json::{ChangeJson, NotComparedJson},
    display::{is_free_of_secrets, rule_url},
    sites::{ConstructionSite, construction_sites},
};
use crate::{
    analysis::{
        finding::{Finding, Fix, Severity},
        report::{Report, Review, Secrets, SecretsCache},
        suppress::{Suppressed, SuppressedBy},
    },
    base::{source::FileSpan, version::VersionSet},
    render::{LazySequence, write_json},
};

/// The output of `ackward check --format json`.
#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "Check")]
pub struct CheckJson<
    Files = Vec<CheckedFileJson<'static>>,
    Findings = Vec<FindingJson<'static>>,
    NotChecked = Vec<NotCheckedJson<'static>>,
> {
    /// The version of this format: 1.
    version: u32,
    /// The files that were checked.
    files: Files,
    /// The findings, sorted by path, line, column and rule.
    findings: Findings,
    /// Kafka settings that were not checked. A file can have several entries, and can also be in `files`.
    not_checked: NotChecked,
    /// The ways in which the gate lets more pass than the findings show. Omitted if there are none.
    #[serde(skip_serializing_if = "Option::is_none")]
    notices: Option<Vec<NoticeJson>>,
    /// The findings that comments and baseline files accept. Only with `--show-suppressed`.
    #[serde(skip_serializing_if = "Option::is_none")]
    suppressed: Option<Vec<SuppressedJson>>,
    /// The effective values that differ from the base, for each client. Only with `--diff-base`.
    #[serde(skip_serializing_if = "Option::is_none")]
    changes: Option<Vec<ChangeJson>>,
    /// The files with changed Kafka settings whose effect is not in `changes`. Only with `--diff-base`.
    #[serde(skip_serializing_if = "Option::is_none")]
    not_compared: Option<Vec<NotComparedJson>>,
    /// The totals.
    summary: SummaryJson,
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "Notice")]
struct NoticeJson {
    /// `exception-ended`, `gate-weakened`, `guarantee-in-doubt`, `guarantee-lost`, `id-changed`, `offset-reset`,
    /// `outside-source`, `requirement-ignored` or `weaker-line`.
    kind: &'static str,
    /// The configuration file, or the file of the client.
    path: String,
    message: String,
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "Suppressed")]
struct SuppressedJson {
    rule: &'static str,
    path: String,
    line: Option<usize>,
    message: String,
    /// `comment` or `baseline`.
    by: &'static str,
    /// The reason that the comment or the baseline's entry gives.
    reason: Option<String>,
    /// The last day of the exception in UTC, such as `2027-03-31`.
    until: Option<String>,
}

impl SuppressedJson {
    fn of(
        report: &Report,
        Suppressed { finding, by, reason, until }: &Suppressed,
        secrets: &Secrets,
    ) -> Self {
        Self {
            rule: finding.rule,
            path: report.file(finding.file).source().name().into(),
            line: report.position(finding).map(|position| position.line),
            message: secrets.scrub(&finding.message.to_string()).into_owned(),
            by: if *by == SuppressedBy::Comment { "comment" } else { "baseline" },
            reason: reason.as_deref().map(|reason| secrets.scrub(reason).into_owned()),
            until: until.map(|day| day.to_string()),
        }
    }
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "NotChecked")]
pub struct NotCheckedJson<'a> {
    /// The path, as in `files`.
    path: &'a str,
    /// The cause: `source-code`, `template`, `unknown-value`, …. With `limit`, the exit status is 2.
    kind: &'a str,
    /// Why the settings were not checked.
    because: &'a str,
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "File")]
pub struct CheckedFileJson<'a> {
    /// The path, with `/`, relative to where the command ran.
    path: &'a str,
    /// The kind of component that the file configures.
    role: &'a str,
    /// Why the file has that role.
    role_because: &'a str,
    /// The format in which the settings are embedded, if any: `compose`, `configmap`, `strimzi`, ….
    #[serde(skip_serializing_if = "Option::is_none")]
    source: Option<&'a str>,
    /// The library of the first client: `java`, `librdkafka`, `kafka-python` or `aiokafka`.
    family: &'static str,
    /// The releases that the file was checked against, oldest first.
    clients: Vec<String>,
    /// Why these releases were chosen.
    client_because: &'a str,
    /// Where a source file creates clients.
    #[serde(skip_serializing_if = "Option::is_none")]
    construction_sites: Option<Vec<ConstructionSite>>,
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "Finding")]
pub struct FindingJson<'a> {
    /// The id of the rule.
    rule: &'a str,
    /// `error`, `warning` or `info`.
    severity: &'a str,
    /// The consequence: `refuses-to-start`, `fails-later`, `silently-different`, `weaker-guarantee`,
    /// `ignored` or `hygiene`.
    outcome: &'a str,
    /// The strength of the evidence: `observed`, `inferred` or `test`. It limits the severity. Only `check`
    /// reports it.
    #[serde(skip_serializing_if = "Option::is_none")]
    evidence: Option<&'static str>,
    /// Why the evidence is `inferred` rather than `observed`.
    #[serde(skip_serializing_if = "Option::is_none")]
    evidence_because: Option<&'static str>,
    /// The file.
    path: &'a str,
    /// The line, from 1; null if the finding is about a missing key.
    line: Option<usize>,
    /// The column in characters, from 1.
    column: Option<usize>,
    /// The line on which the finding ends.
    end_line: Option<usize>,
    /// The end column (exclusive).
    end_column: Option<usize>,
    /// The affected keys, as written in the file.
    keys: Vec<Cow<'a, str>>,
    /// The role of the affected client; `shared` if there are several.
    role: &'a str,
    /// The roles of all affected clients.
    roles: Vec<&'static str>,
    /// The affected framework client, as in `effective`: `tasks`, `streams main consumer`,
    /// `us-east->us-west`; a list if there are several. Omitted for findings about the file itself.
    #[serde(skip_serializing_if = "Option::is_none")]
    client_of: Option<ClientOfJson<'a>>,
    /// The format in which the setting is embedded, as in `files`.
    #[serde(skip_serializing_if = "Option::is_none")]
    source: Option<&'static str>,
    /// The application profile that the finding is limited to, such as `prod`.
    #[serde(skip_serializing_if = "Option::is_none")]
    profile: Option<&'a str>,
    /// The library of the affected client.
    family: &'static str,
    /// The affected releases, oldest first.
    clients: Vec<String>,
    /// A one-line description of the problem.
    message: String,
    /// How to fix the problem.
    help: Option<String>,
    /// The URL of the rule's documentation.
    url: Option<String>,
    /// Related locations.
    related: Vec<RelatedJson<'a>>,
    /// The fix; null if there is none or it would reveal a secret.
    fix: Option<FixJson<'a>>,
}

/// A single value or a list.
#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "ClientOf")]
#[serde(untagged)]
enum ClientOfJson<'a> {
    One(&'a str),
    Several(Vec<&'a str>),
}

impl<'a> ClientOfJson<'a> {
    fn of(finding: &'a Finding) -> Option<Self> {
        let mut owners: Vec<&str> = Vec::new();
        for client in &finding.inner {
            if !owners.contains(&client.of.as_str()) {
                owners.push(&client.of);
            }
        }
        match owners[..] {
            [] => None,
            [only] => Some(Self::One(only)),
            _ => Some(Self::Several(owners)),
        }
    }
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "Related")]
struct RelatedJson<'a> {
    /// The file.
    path: &'a str,
    /// The line, from 1.
    line: usize,
    /// The column in characters, from 1.
    column: usize,
    /// A description of the location.
    message: Cow<'a, str>,
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "Fix")]
struct FixJson<'a> {
    /// Whether the fix leaves the client's other behaviour unchanged.
    safe: bool,
    /// A description of the fix.
    title: String,
    /// The edits.
    edits: Vec<EditJson<'a>>,
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "Edit")]
struct EditJson<'a> {
    /// The file.
    path: &'a str,
    /// The start byte offset, from 0.
    start: usize,
    /// The end byte offset (exclusive); equal to `start` for an insertion.
    end: usize,
    /// The replacement text.
    text: &'a str,
}

#[derive(Serialize, JsonSchema, Debug)]
#[schemars(rename = "Summary")]
struct SummaryJson {
    files: usize,
    errors: usize,
    warnings: usize,
    infos: usize,
    /// The number of entries in `not_checked`.
    not_checked: usize,
    /// The number of findings that comments and baseline files accept. Omitted if there are none.
    #[serde(skip_serializing_if = "Option::is_none")]
    suppressed: Option<usize>,
}

/// Writes one JSON object and a line feed.
pub(super) fn write(report: &Report, review: &Review, out: &mut dyn Write) -> io::Result<()> {
    let mut secrets = SecretsCache::new(report);
    let exceptions = review
        .exceptions
        .iter()
        .map(|exception| SuppressedJson::of(report, exception, secrets.file(exception.finding.file)));
    let suppressed = review.lists_exceptions.then(|| exceptions.collect());
    let notices = review.notices.iter().map(|notice| NoticeJson {
        kind: notice.kind,
        path: notice.path.clone(),
        message: notice.message.clone(),
    });

    let files = report.files.iter().map(|file| CheckedFileJson {
        path: file.source().name(),
        role: file.role,
        role_because: &file.role_because,
        source: file.parsed.source_kind(None),
        family: file.releases.family().name(),
        clients: release_names(file.releases),
        client_because: &file.client_because,
        construction_sites: construction_sites(&file.parsed),
    });

    let findings = report.findings.iter().map(|finding| {
        let evidence = finding.evidence;
        FindingJson {
            evidence: Some(evidence.name()),
            evidence_because: evidence.reason(),
            ..finding_to_json(report, finding, &mut secrets)
        }
    });

    let summary = SummaryJson {
        files: report.files.len(),
        errors: report.count(Severity::Error),
        warnings: report.count(Severity::Warning),
        infos: report.count(Severity::Info),
        not_checked: report.not_checked.len(),
        suppressed: Some(review.exceptions.len()).filter(|count| *count > 0),
    };
    let not_checked = report.not_checked.iter().map(|file| NotCheckedJson {
        path: &file.path,
        kind: file.kind.name(),
        because: &file.because,
    });

    let json = CheckJson {
        version: 1,
        files: LazySequence::new(files),
        findings: LazySequence::new(findings),
        not_checked: LazySequence::new(not_checked),
        notices: (!review.notices.is_empty()).then(|| notices.collect()),
        suppressed,
        changes: review.changes.as_ref().map(|changes| changes.clients.iter().map(Into::into).collect()),
        not_compared: review
            .changes
            .as_ref()
            .map(|changes| changes.not_compared.iter().map(Into::into).collect()),
        summary,
    };
    write_json(&json, out)
}

/// Converts a finding to its JSON form, with secrets hidden.
pub(crate) fn finding_to_json<'a>(
    report: &'a Report,
    finding: &'a Finding,
    secrets: &mut SecretsCache<'a>,
) -> FindingJson<'a> {
    // `upgrade` and `diff` list a finding under its client's file, even if it points into another.
    let file = &report.file(finding.file).parsed;
    let source = finding.at.as_ref().map_or(file.source(), |at| &at.source);
    let span = finding.span();
    let start = span.map(|span| source.position(span.start));
    let end = span.map(|span| source.position(span.end));

    let is_local = |fix: &&Fix| fix.edits.iter().all(|edit| edit.at.is_in(report.file(edit.file).source()));
    let shown_fix = finding.fix.as_ref().filter(is_local).filter(|fix| is_free_of_secrets(fix, secrets));

    let hidden = secrets.file(finding.file);
    let related = finding.related.iter().map(|other| {
        let FileSpan { source, span } = &other.at;
        let position = source.position(span.start);
        let message = hidden.scrub(&other.message);
        RelatedJson { path: source.name(), line: position.line, column: position.column, message }
    });

    FindingJson {
        rule: finding.rule,
        severity: finding.severity.name(),
        outcome: finding.outcome.name(),
        evidence: None,
        evidence_because: None,
        path: source.name(),
        line: start.map(|position| position.line),
        column: start.map(|position| position.column),
        end_line: end.map(|position| position.line),
        end_column: end.map(|position| position.column),
        keys: finding.keys.iter().map(|key| hidden.scrub(key)).collect(),
        role: finding.role().name(),
        roles: finding.roles.iter().map(|role| role.name()).collect(),
        client_of: ClientOfJson::of(finding),
        source: file.source_kind(finding.at.as_ref()),
        profile: file.profile(finding.at.as_ref()),
        family: finding.releases.family().name(),
        clients: release_names(finding.releases),
        message: hidden.scrub(&finding.message.to_string()).into_owned(),
        help: finding.help().as_deref().map(|help| hidden.scrub(help).into_owned()),
        url: rule_url(finding.rule),
        related: related.collect(),
        fix: shown_fix.map(|fix| fix_to_json(report, fix, hidden)),
    }
}

fn fix_to_json<'a>(report: &'a Report, fix: &'a Fix, secrets: &Secrets) -> FixJson<'a> {
    FixJson {
        safe: fix.safe,
        title: secrets.scrub(&fix.title()).into_owned(),
        edits: fix
            .edits
            .iter()
            .map(|edit| EditJson {
                path: report.file(edit.file).source().name(),
                start: edit.at.span.start,
                end: edit.at.span.end,
                text: &edit.text,
            })
            .collect(),
    }
}

/// Lists the releases as strings for JSON output, oldest first.
pub(super) fn release_names(set: VersionSet) -> Vec<String> {
    set.iter().map(|version| version.to_string()).collect()
}
