//! Renders the explanation of an error message, and its possible causes in the user's files.

use std::{
    collections::{BTreeMap, HashSet},
    io::{self, Write},
};

use super::{TextStyle, check::Format, write_topic};
use crate::{
    analysis::report::{Report, Secrets},
    analysis::rule::{self, ListedClient},
    analysis::symptom::{Diagnosis, ErrorCode, Exposure, Symptom},
    base::sort::sorted_unique,
    base::source::escaped,
    base::text::pluralize,
    base::version::{Family, VersionSet},
    input::document::Document,
    kafka::is_public_setting,
};

/// The maximum number of lines in each of the "unknown guarantees" and "ruled out" sections.
const MAX_OTHER_CLIENTS: usize = 8;

/// Writes what happened, the causes and the fix. `others` are further symptoms in the same input.
pub(crate) fn write(
    symptom: &Symptom,
    others: &[Diagnosis],
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    write_topic(&format!("{}: {}", symptom.id, symptom.title), style, out)?;
    write_section("what happened", [&symptom.what], style, out)?;
    write_section("causes in the configuration", &symptom.causes, style, out)?;
    write_section("configuration is not the only possible cause", &symptom.other_causes, style, out)?;
    write_section("what to change", [&symptom.fix], style, out)?;
    let rules = symptom.rules.iter().filter_map(|id| rule::definition::rule(id));
    write_section(
        "rules that find a cause (ackward explain RULE)",
        rules.map(|rule| format!("{} ({})", rule.id, format_releases_by_family(rule.clients))),
        style,
        out,
    )?;
    write_section("error codes", symptom.error_codes().map(format_error_code), style, out)?;
    let others = others.iter().map(|other| format!("{}: {}", other.symptom.id, other.symptom.title));
    write_section("also recognized (ackward explain NAME)", others, style, out)
}

/// Describes a Kafka error code that no client setting is known to cause.
pub(crate) fn write_code(code: &ErrorCode, style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
    write_topic(&format_error_code(code), style, out)?;
    write_section("what happened", code.messages().take(1), style, out)?;
    writeln!(out, "\nackward knows no client setting that causes this error.")
}

/// Writes the findings and missing guarantees that could cause a symptom. If there are none, falls back to
/// listing related settings.
pub(crate) fn write_findings(
    diagnosis: &Diagnosis,
    report: &Report,
    clients: &[ListedClient],
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    let (mut causes, mut unknown, mut safe) = (BTreeMap::<_, Vec<_>>::new(), Vec::new(), Vec::new());
    for exposure in clients.iter().flat_map(|client| diagnosis.symptom.exposures(client)) {
        let guarantee = exposure.listed.guarantee;
        let (lines, verdict) = match (exposure.is_exposed, exposure.listed.answer.holds) {
            (Some(true), _) => (causes.entry((guarantee, exposure.risk)).or_default(), String::new()),
            (Some(false), Some(false)) => (&mut safe, "never retries: ".into()),
            (None, Some(false)) => (&mut unknown, "not idempotent, and may retry: ".into()),
            (Some(false), _) => (&mut safe, format!("{}: ", guarantee.name())),
            (None, _) => (&mut unknown, format!("{}: ", guarantee.name())),
        };
        lines.push(format_deciding_setting(&exposure, &verdict));
    }
    let unread = |client: &ListedClient| Some(format!("{}: {}", client.location(), client.unread.as_ref()?));
    unknown.extend(clients.iter().filter_map(unread));

    if !report.findings.is_empty() {
        write_topic("\ncauses in these files\n\n", style, out)?;
        Format::Text.write(report, style, out)?;
    } else if causes.is_empty() {
        let verdict = if !unknown.is_empty() {
            "These files may explain it: some guarantees are unknown."
        } else if report.files.is_empty() {
            "These files do not explain it: they contain no configuration that ackward can check."
        } else {
            "These files do not explain it: no rule finds a cause in them."
        };
        write_topic(&format!("\n{verdict}"), style, out)?;
        if unknown.is_empty() && safe.is_empty() {
            write_section(
                "review the settings that influence it",
                related_settings(diagnosis, report),
                style,
                out,
            )?;
        }
    }
    for ((_, risk), lines) in causes {
        write_section(&format!("possible cause: {risk}"), truncate_lines(lines, usize::MAX), style, out)?;
    }
    write_section("unknown guarantees", truncate_lines(unknown, MAX_OTHER_CLIENTS), style, out)?;
    write_section("ruled out", truncate_lines(safe, MAX_OTHER_CLIENTS), style, out)?;
    let gaps = sorted_unique(report.not_checked.iter().map(|file| &file.path));
    write_section("not checked in full", gaps.iter().filter(|_| report.findings.is_empty()), style, out)
}

/// Formats the setting or default that determines a client's guarantee, such as
/// `app.yml:4: acks=1 [binding orders, kafka-clients 3.9.1]`.
fn format_deciding_setting(Exposure { client, listed, .. }: &Exposure<'_>, verdict: &str) -> String {
    let place = listed
        .location
        .as_ref()
        .map_or_else(|| client.location(), |(path, _, line)| format!("{path}:{line}"));
    let is_elsewhere = listed.location.as_ref().is_some_and(|(path, ..)| *path != client.path);
    let assumed = if client.is_release_assumed { "assuming " } else { "" };
    let details: Vec<String> = [
        client.title(),
        is_elsewhere.then(|| format!("used by {}", client.location())),
        Some(format!("{assumed}{}", client.releases.format_with_library())),
    ]
    .into_iter()
    .flatten()
    .collect();
    format!("{place}: {verdict}{} [{}]", listed.answer.because, details.join(", "))
}

/// Removes duplicates and keeps at most `max_lines` lines, followed by a count of the rest.
fn truncate_lines(mut lines: Vec<String>, max_lines: usize) -> Vec<String> {
    let mut seen = HashSet::new();
    lines.retain(|line| seen.insert(line.clone()));
    if lines.len() > max_lines {
        let others = pluralize(lines.drain(max_lines..).count(), "more line");
        lines.push(format!("{others}; `ackward guarantees -v` lists every client"));
    }
    lines
}

/// Writes a heading and a list, unless the list is empty.
pub(crate) fn write_section(
    heading: &str,
    items: impl IntoIterator<Item = impl AsRef<str>>,
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    let items: Vec<String> = items.into_iter().map(|item| format!("- {}", escaped(item.as_ref()))).collect();
    if items.is_empty() {
        Ok(())
    } else {
        write_topic(&format!("\n{heading}\n{}", items.join("\n")), style, out)
    }
}

fn related_settings(diagnosis: &Diagnosis, report: &Report) -> Vec<String> {
    let mut lines = Vec::new();
    for document in report.files.iter().map(|file| &*file.document) {
        let secrets = Secrets::of(document);
        for entry in document.parts().iter().chain([document]).flat_map(Document::entries) {
            let matches = |key: &&String| Diagnosis::is_spelling_of(entry.key, key);
            let Some(key) = diagnosis.symptom.settings.iter().chain(&diagnosis.key).find(matches) else {
                continue;
            };
            let is_plain = entry.known_value().is_some_and(|value| is_public_setting(entry.key, value));
            let setting =
                if is_plain { format!("{key}={}", secrets.clean(entry.value)) } else { key.clone() };
            lines.push((entry.source().name(), entry.line, key, setting));
        }
    }
    lines.sort_by_key(|(path, line, key, _)| (*path, *line, *key));
    lines.dedup_by_key(|(path, line, key, _)| (*path, *line, *key));
    lines.iter().map(|(path, line, _, setting)| format!("{path}:{line}: {setting}")).collect()
}

fn format_error_code(code: &ErrorCode) -> String {
    let origin = if code.exception.is_empty() { "librdkafka" } else { code.exception };
    format!("{} {} ({origin})", code.number, code.name())
}

fn format_releases_by_family(set: VersionSet) -> String {
    let families = Family::ALL.iter().filter(|family| !set.of_family(**family).is_empty());
    let describe = |family: &Family| match set.of_family(*family) {
        releases if releases == VersionSet::all_of(*family) => family.to_string(),
        releases if *family == Family::Java => format!("{family} {releases}"),
        releases => releases.to_string(),
    };
    families.map(describe).collect::<Vec<_>>().join("; ")
}
