//! Renders findings as a SARIF 2.1.0 log, for code scanning and editors.

use std::{
    io::{self, Write},
    path::Path,
};

use serde::Serialize;
use serde_json::{Value, json};

use super::{
    display::{DisplayFinding, DisplayFix, REPOSITORY_URL, path_to_uri, rule_url, source_path},
    fingerprint::fingerprints,
    json::release_names,
};
use crate::{
    analysis::finding::{Finding, Severity},
    analysis::report::{NotChecked, Report, SecretsCache},
    analysis::rule,
    analysis::suppress::{Suppressed, SuppressedBy},
    base::sort::sorted_unique,
    base::source::{Position, Span},
    base::text::to_sentence,
    render::{LazySequence, escaped, write_json},
};

#[derive(Serialize)]
struct Log<Results> {
    #[serde(rename = "$schema")]
    schema: &'static str,
    version: &'static str,
    runs: [SarifRun<Results>; 1],
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct SarifRun<Results> {
    tool: Value,
    invocations: Value,
    column_kind: &'static str,
    original_uri_base_ids: Value,
    results: Results,
}

/// The base id for relative URIs.
const ROOT: &str = "%SRCROOT%";

/// Writes a log of one run, with a descriptor for each rule that fired and a result for each finding,
/// including suppressed ones.
pub(super) fn write(report: &Report, out: &mut dyn Write) -> io::Result<()> {
    let reported = report.findings.iter().map(|finding| (finding, None));
    let suppressed = report.suppressed.iter().map(|suppressed| (&suppressed.finding, Some(suppressed)));
    write_log(report, reported.chain(suppressed).zip(fingerprints(report)).collect(), out)
}

/// Writes a SARIF log for GitHub code scanning, which ignores `suppressions` and keeps at most 5,000 results
/// per run. Drops the least severe findings beyond that limit, and returns how many were dropped.
#[cfg(feature = "system")]
pub(crate) fn write_for_code_scanning(report: &Report, out: &mut dyn Write) -> io::Result<usize> {
    const MAX_RESULTS: usize = 5000;
    let mut findings: Vec<_> =
        report.findings.iter().map(|finding| (finding, None)).zip(fingerprints(report)).collect();
    findings.sort_by_key(|((finding, _), _)| std::cmp::Reverse(finding.severity));
    findings.truncate(MAX_RESULTS);
    write_log(report, findings, out)?;
    Ok(report.findings.len().saturating_sub(MAX_RESULTS))
}

/// A finding with its suppression, if any, and its fingerprint.
type Fingerprinted<'a> = ((&'a Finding, Option<&'a Suppressed>), String);

fn write_log(report: &Report, findings: Vec<Fingerprinted<'_>>, out: &mut dyn Write) -> io::Result<()> {
    let rules = sorted_unique(findings.iter().map(|((finding, _), _)| finding.rule));
    let has_suppressed = findings.iter().any(|((_, suppressed), _)| suppressed.is_some());

    let mut secrets = SecretsCache::new(report);
    let results = findings.into_iter().map(|((finding, suppressed), fingerprint)| {
        let shown = DisplayFinding::of(report, finding, &mut secrets);
        let mut result = finding_to_sarif(report, &shown);
        result["ruleIndex"] = rules.partition_point(|rule| *rule < finding.rule).into();
        result["partialFingerprints"] = json!({ "ackward/v1": fingerprint });
        // Within a run, either all results have a `suppressions` property or none does.
        if has_suppressed {
            result["suppressions"] = suppressed.map(suppression).into_iter().collect();
        }
        result
    });

    let log = Log {
        schema: "https://json.schemastore.org/sarif-2.1.0.json",
        version: "2.1.0",
        runs: [SarifRun {
            results: LazySequence::new(results),
            tool: json!({ "driver": tool_driver(&rules.iter().map(|id| rule_descriptor(id)).collect::<Vec<_>>()) }),
            invocations: json!([invocation(report)]),
            column_kind: "unicodeCodePoints",
            original_uri_base_ids: json!({
                ROOT: { "description": { "text": "The root of the repository." } }
            }),
        }],
    };
    write_json(&log, out)
}

/// Builds the SARIF invocation, which records whether the run was complete and has a notification for
/// everything that was not checked.
fn invocation(report: &Report) -> Value {
    let mut invocation =
        json!({ "executionSuccessful": !report.not_checked.iter().any(NotChecked::is_limit) });
    let notification = |entry: &NotChecked| {
        let text = format!("not checked: {}: {}", entry.path, entry.because);
        json!({ "level": if entry.is_limit() { "error" } else { "note" }, "message": { "text": text } })
    };
    if !report.not_checked.is_empty() {
        invocation["toolExecutionNotifications"] = report.not_checked.iter().map(notification).collect();
    }
    invocation
}

fn finding_to_sarif(report: &Report, shown: &DisplayFinding<'_>) -> Value {
    let finding = shown.finding;
    let help = shown.help.as_ref().map_or_default(|help| format!("\n\n{help}"));
    let mut result = json!({
        "ruleId": finding.rule,
        "level": level(finding.severity),
        "message": { "text": format!("{}{help}", shown.message) },
        "locations": [location(&shown.path, shown.start.zip(shown.end))],
        "properties": {
            "outcome": finding.outcome.name(),
            "role": finding.role().name(),
            "keys": shown.keys,
            "clients": release_names(finding.releases),
        },
    });

    if !shown.related.is_empty() {
        let place = |(id, place): (usize, &super::display::DisplayLocation)| {
            let mut location = location(&place.path, Some((place.start, place.end)));
            location["id"] = id.into();
            location["message"] = json!({ "text": place.message });
            location
        };
        result["relatedLocations"] = shown.related.iter().enumerate().map(place).collect();
    }
    if let Some(fix) = &shown.fix {
        result["fixes"] = json!([fix_to_sarif(report, fix)]);
    }
    result
}

/// Builds a SARIF location. Code scanning requires a line, so a finding without a region uses line 1.
fn location(path: &str, region: Option<(Position, Position)>) -> Value {
    let artifact = if Path::new(path).has_root() {
        json!({ "uri": path_to_uri(path) })
    } else {
        json!({ "uri": path_to_uri(path), "uriBaseId": ROOT })
    };
    let region = region.map_or_else(|| json!({ "startLine": 1 }), |(start, end)| region_to_sarif(start, end));
    json!({ "physicalLocation": { "artifactLocation": artifact, "region": region } })
}

fn region_to_sarif(start: Position, end: Position) -> Value {
    json!({
        "startLine": start.line, "startColumn": start.column,
        "endLine": end.line, "endColumn": end.column
    })
}

fn fix_to_sarif(report: &Report, shown: &DisplayFix<'_>) -> Value {
    let replacements = shown.fix.edits.iter().map(|edit| {
        let source = report.file(edit.file).source();
        let place = |Span { start, end }| region_to_sarif(source.position(start), source.position(end));
        let replacement =
            json!({ "deletedRegion": place(edit.at.span), "insertedContent": { "text": edit.text } });
        (edit.file, replacement)
    });

    let changes: Vec<Value> = report
        .group_by_file(replacements)
        .into_iter()
        .map(|(file, replacements)| {
            let place = location(&source_path(report, report.file(file).source()), None);
            let artifact = &place["physicalLocation"]["artifactLocation"];
            json!({ "artifactLocation": artifact, "replacements": replacements })
        })
        .collect();

    let properties = json!({ "safe": shown.fix.safe });
    json!({ "description": { "text": shown.title }, "artifactChanges": changes, "properties": properties })
}

fn suppression(suppressed: &Suppressed) -> Value {
    let mut value = json!({ "status": "accepted", "kind": match suppressed.by {
        SuppressedBy::Comment => "inSource",
        SuppressedBy::Baseline => "external",
    } });
    if let Some(reason) = &suppressed.reason {
        value["justification"] = escaped(reason).into();
    }
    if let Some(day) = suppressed.until {
        value["properties"] = json!({ "until": day.to_string() });
    }
    value
}

const fn level(severity: Severity) -> &'static str {
    match severity {
        Severity::Error => "error",
        Severity::Warning => "warning",
        Severity::Info => "note",
    }
}

fn tool_driver(rules: &[Value]) -> Value {
    let mut driver = json!({
        "name": env!("CARGO_PKG_NAME"),
        "version": env!("CARGO_PKG_VERSION"),
        "semanticVersion": env!("CARGO_PKG_VERSION"),
        "rules": rules,
    });
    if let Some(home) = REPOSITORY_URL {
        driver["informationUri"] = home.into();
    }
    driver
}

/// Builds the SARIF descriptor of a rule.
fn rule_descriptor(id: &str) -> Value {
    let Some(rule) = rule::rule(id) else { return json!({ "id": id }) };
    let why = paragraphs(rule.why);
    let sources: Vec<String> = rule.sources.iter().map(|source| format!("* {source}")).collect();
    let more = format!("`ackward explain {id}` shows examples.");

    let mut descriptor = json!({
        "id": id,
        "name": to_pascal_case(id),
        "shortDescription": { "text": to_sentence(rule.title) },
        "fullDescription": { "text": truncate_description(why.first().map_or(rule.title, String::as_str)) },
        "help": {
            "text": format!("{}\n\n{more}", why.join("\n\n")),
            "markdown": format!("{}\n\nSources:\n\n{}\n\n{more}", why.join("\n\n"), sources.join("\n")),
        },
        "defaultConfiguration": { "level": level(rule.severity) },
        "properties": {
            "tags": ["kafka", "configuration", rule.outcome.name()],
            "precision": "very-high",
            "problem.severity": match rule.severity {
                Severity::Error => "error",
                Severity::Warning => "warning",
                Severity::Info => "recommendation",
            },
        },
    });

    if let Some(url) = rule_url(id) {
        descriptor["helpUri"] = url.into();
    }
    descriptor
}

/// Splits text into paragraphs, and joins each into one line.
fn paragraphs(text: &str) -> Vec<String> {
    text.split("\n\n")
        .map(|paragraph| paragraph.split_whitespace().collect::<Vec<_>>().join(" "))
        .filter(|text| !text.is_empty())
        .collect()
}

/// Truncates a description to the length that code scanning accepts.
fn truncate_description(text: &str) -> String {
    const MAX_CHARS: usize = 1000;
    if text.chars().count() <= MAX_CHARS {
        text.to_owned()
    } else {
        text.chars().take(MAX_CHARS - 1).chain(['…']).collect()
    }
}

/// Converts a rule id such as `idempotence-silently-off` to `IdempotenceSilentlyOff`.
fn to_pascal_case(id: &str) -> String {
    let word = |word: &str| word[..1].to_uppercase() + &word[1..];
    id.split('-').filter(|part| !part.is_empty()).map(word).collect()
}
