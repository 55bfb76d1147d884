//! Renders the explanation of an error, and what the user's files have to do with it.

use std::{
    collections::{BTreeMap, HashSet},
    io::{self, Write},
};

use super::{Look, check::Format, topic};
use crate::{
    analysis::report::{Report, Secrets},
    analysis::rule::{self, ListedClient},
    analysis::symptom::{Diagnosis, ErrorCode, Exposure, Symptom},
    base::sort::sorted_unique,
    base::source::escaped,
    base::spoken::counted,
    base::version::{Family, VersionSet},
    input::document::Document,
    kafka::is_public_setting,
};

/// The most lines about clients that are not a cause.
const MAX_OTHER_CLIENTS: usize = 8;

/// Writes what happened, the causes and the fix. `others` are further symptoms in the same input.
pub(crate) fn write(
    symptom: &Symptom,
    others: &[Diagnosis],
    look: Look,
    out: &mut dyn Write,
) -> io::Result<()> {
    topic(&format!("{}: {}", symptom.id, symptom.title), look, out)?;
    section("what happened", [&symptom.what], look, out)?;
    section("causes in the configuration", &symptom.causes, look, out)?;
    section("configuration is not the only possible cause", &symptom.other_causes, look, out)?;
    section("what to change", [&symptom.fix], look, out)?;
    let rules = symptom.rules.iter().filter_map(|id| rule::definition::rule(id));
    section(
        "rules that find a cause (ackward explain RULE)",
        rules.map(|rule| format!("{} ({})", rule.id, releases(rule.clients))),
        look,
        out,
    )?;
    section("error codes", symptom.error_codes().map(describe), look, out)?;
    let others = others.iter().map(|other| format!("{}: {}", other.symptom.id, other.symptom.title));
    section("also recognized (ackward explain NAME)", others, look, out)
}

/// Writes an error code that has no symptom.
pub(crate) fn write_code(code: &ErrorCode, look: Look, out: &mut dyn Write) -> io::Result<()> {
    topic(&describe(code), look, out)?;
    section("what happened", code.messages().take(1), look, out)?;
    writeln!(out, "\nackward knows no client setting that causes this error.")
}

/// Writes the findings and the missing guarantees that explain a symptom, or else the lines that influence it.
pub(crate) fn write_findings(
    diagnosis: &Diagnosis,
    report: &Report,
    clients: &[ListedClient],
    look: Look,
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
        lines.push(deciding_line(&exposure, &verdict));
    }
    let unread = |client: &ListedClient| Some(format!("{}: {}", site(client), client.unread.as_ref()?));
    unknown.extend(clients.iter().filter_map(unread));

    if !report.findings.is_empty() {
        topic("\ncauses in these files\n\n", look, out)?;
        Format::Text.write(report, look, out)?;
    } else if causes.is_empty() {
        let verdict = if !unknown.is_empty() {
            "These files may explain it: some guarantees are unknown."
        } else if report.files.is_empty() {
            "These files do not explain it: they contain no configuration that ackward can check."
        } else {
            "These files do not explain it: no rule finds a cause in them."
        };
        topic(&format!("\n{verdict}"), look, out)?;
        if unknown.is_empty() && safe.is_empty() {
            section("review the settings that influence it", related_settings(diagnosis, report), look, out)?;
        }
    }
    for ((_, risk), lines) in causes {
        section(&format!("possible cause: {risk}"), shortened(lines, usize::MAX), look, out)?;
    }
    section("unknown guarantees", shortened(unknown, MAX_OTHER_CLIENTS), look, out)?;
    section("ruled out", shortened(safe, MAX_OTHER_CLIENTS), look, out)?;
    let gaps = sorted_unique(report.not_checked.iter().map(|file| &file.path));
    section("not checked in full", gaps.iter().filter(|_| report.findings.is_empty()), look, out)
}

/// The line or default that decides a client's guarantee: `app.yml:4: acks=1 [binding orders, kafka-clients 3.9.1]`.
fn deciding_line(Exposure { client, listed, .. }: &Exposure<'_>, verdict: &str) -> String {
    let place =
        listed.place.as_ref().map_or_else(|| site(client), |(path, _, line)| format!("{path}:{line}"));
    let is_elsewhere = listed.place.as_ref().is_some_and(|(path, ..)| *path != client.path);
    let assumed = if client.is_release_assumed { "assuming " } else { "" };
    let details: Vec<String> = [
        client.name.clone(),
        is_elsewhere.then(|| format!("used by {}", site(client))),
        (!client.profile.is_empty()).then(|| format!("profile {}", client.profile)),
        Some(format!("{assumed}{}", client.releases.titled())),
    ]
    .into_iter()
    .flatten()
    .collect();
    format!("{place}: {verdict}{} [{}]", listed.answer.because, details.join(", "))
}

fn site(client: &ListedClient) -> String {
    client.line.map_or_else(|| client.path.clone(), |line| format!("{}:{line}", client.path))
}

/// The first distinct lines, and the number of the others.
fn shortened(mut lines: Vec<String>, most: usize) -> Vec<String> {
    let mut seen = HashSet::new();
    lines.retain(|line| seen.insert(line.clone()));
    if lines.len() > most {
        let others = counted(lines.drain(most..).count(), "more line");
        lines.push(format!("{others}; `ackward guarantees -v` lists every client"));
    }
    lines
}

/// Writes a heading and a list, unless the list is empty.
pub(crate) fn section(
    heading: &str,
    items: impl IntoIterator<Item = impl AsRef<str>>,
    look: Look,
    out: &mut dyn Write,
) -> io::Result<()> {
    let items: Vec<String> = items.into_iter().map(|item| format!("- {}", escaped(item.as_ref()))).collect();
    if items.is_empty() { Ok(()) } else { topic(&format!("\n{heading}\n{}", items.join("\n")), look, out) }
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

fn describe(code: &ErrorCode) -> String {
    let origin = if code.exception.is_empty() { "librdkafka" } else { code.exception };
    format!("{} {} ({origin})", code.number, code.name())
}

fn releases(set: VersionSet) -> String {
    let families = Family::ALL.iter().filter(|family| !set.of_family(**family).is_empty());
    let describe = |family: &Family| match set.of_family(*family) {
        releases if releases == VersionSet::all_of(*family) => family.to_string(),
        releases if *family == Family::Java => format!("{family} {releases}"),
        releases => releases.to_string(),
    };
    families.map(describe).collect::<Vec<_>>().join("; ")
}
