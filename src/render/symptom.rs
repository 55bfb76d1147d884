//! Renders the explanation of an error message, and its possible causes in the user's files.

use std::io::{self, Write};

use super::{TextStyle, check::Format, write_topic};
use crate::{
    analysis::{
        finding::Finding,
        report::{Report, Secrets},
        symptom::{Audience, Diagnosis, ErrorCode, Symptom, is_spelling_of},
    },
    base::{
        sort::sorted_unique,
        source::escaped,
        version::{Family, VersionSet},
    },
    input::client::Client,
    kafka::{DeliveryGuarantee, KeyId, is_public_setting},
};

pub(crate) fn write_title(symptom: &Symptom, style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
    write_topic(&format!("{}: {}", symptom.id, symptom.title), style, out)
}

/// Defines a guarantee, with its limits.
pub(crate) fn write_guarantee(
    guarantee: DeliveryGuarantee,
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    let title = format!("{}: a guarantee of {}s", guarantee.name(), guarantee.role());
    write_topic(&format!("{title}\n- {}\n- {}", guarantee.definition(), guarantee.limits()), style, out)
}

/// Writes what happened, the causes and the fix. `others` are further symptoms in the same input. `audience` is
/// `None` without files, and the rules that find a cause are then listed too.
pub(crate) fn write(
    symptom: &Symptom,
    others: &[Diagnosis],
    audience: Option<&Audience>,
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    let everyone = Audience::default();
    let readers = audience.unwrap_or(&everyone);
    let steps = readers.remaining_steps(&symptom.effects);
    let remedy = [vec![symptom.fix.clone()], steps].concat();
    for (heading, texts) in [
        ("what happened", std::slice::from_ref(&symptom.what)),
        ("causes in the configuration", &symptom.causes),
        ("configuration is not the only possible cause", symptom.other_causes.as_slice()),
        ("what to change", &remedy),
    ] {
        let selected = texts.iter().map(|text| readers.select(text));
        write_section(heading, selected.filter(|text| !text.is_empty()), style, out)?;
    }

    if audience.is_none() {
        let rules = symptom.linked_rules().map(|rule| {
            let releases = format_releases_by_family(rule.java_releases);
            if releases.is_empty() { rule.id.into() } else { format!("{} ({releases})", rule.id) }
        });
        write_section("rules that find a cause (ackward explain RULE)", rules, style, out)?;
    }

    write_section("error codes", symptom.error_codes().map(format_error_code), style, out)?;
    let others = others.iter().map(|other| format!("{}: {}", other.symptom.id, other.symptom.title));
    write_section("also recognised (ackward explain NAME)", others, style, out)
}

/// Describes a Kafka error code that no client setting is known to cause.
pub(crate) fn write_code(code: &ErrorCode, style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
    write_topic(&format_error_code(code), style, out)?;
    write_section("what happened", code.messages().take(1), style, out)?;
    writeln!(out, "\nackward knows no client setting that causes this error.")
}

/// Writes the findings that can cause a symptom or that concern a setting, or says that there are none.
pub(crate) fn write_findings(
    report: &Report,
    are_causes: bool,
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    if !report.findings.is_empty() {
        let kind = if are_causes { "possible causes" } else { "findings" };
        write_topic(&format!("\n{kind} in these files\n\n"), style, out)?;
        return Format::Text.write(report, style, out);
    }
    let verdict = if report.files.is_empty() {
        "\nNo configuration in these files could be checked."
    } else {
        "\nNo finding is linked to this question, but a valid setting can still be the cause."
    };
    write_topic(verdict, style, out)
}

/// Writes the warnings and errors of the files, for a question that matches no entry.
pub(crate) fn write_unlinked_findings(
    report: &Report,
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    if !report.findings.is_empty() {
        writeln!(out, "\nNo rule links the following findings to the question.")?;
    } else if !report.files.is_empty() {
        return writeln!(out, "\nThe checked files have no warning or error.");
    }
    write_findings(report, false, style, out)
}

/// Lists the findings that are not linked to a question, so that an answer never suggests that the files have none.
pub(crate) fn write_other_findings(
    findings: &[Finding],
    report: &Report,
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    const MAX_LISTED: usize = 5;
    let lines = sorted_unique(findings.iter().map(|finding| {
        let line = report.position(finding).map(|position| position.line);
        (report.file(finding.file).source().name(), line, finding.rule)
    }));
    let listed = lines.iter().take(MAX_LISTED).map(|(path, line, rule)| match line {
        Some(line) => format!("{path}:{line}: {rule}"),
        None => format!("{path}: {rule}"),
    });
    let rest = (lines.len() > MAX_LISTED).then(|| format!("and {} more", lines.len() - MAX_LISTED));
    write_section("other findings in these files (ackward check)", listed.chain(rest), style, out)
}

/// Translates the settings of a symptom, which have the Java client's names, for the other libraries in the files.
pub(crate) fn write_library_names(
    symptom: &Symptom,
    report: &Report,
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    let parts = report.files.iter().flat_map(|file| file.parsed.parts());
    let families: Vec<_> = parts.map(Client::family).collect();
    let lines =
        Family::ALL.iter().filter(|family| family.is_go() && families.contains(family)).flat_map(|family| {
            symptom.settings.iter().filter_map(move |name| {
                let counterpart = KeyId::named(name)?.counterpart(*family)?.name();
                (counterpart != name).then(|| format!("{name} is {counterpart} in {family}"))
            })
        });
    write_section("the names in your library", lines, style, out)
}

/// Lists the files that may hold a cause that was not seen.
pub(crate) fn write_gaps(report: &Report, style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
    let gaps = sorted_unique(report.not_checked.iter().map(|file| &file.path));
    write_section("not checked", gaps, style, out)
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

/// Returns the location and text of each line that sets one of `names`, whether or not a client reads it.
pub(crate) fn written_settings(names: &[String], report: &Report) -> Vec<(String, String)> {
    let mut lines = Vec::new();
    for parsed in report.files.iter().map(|file| &*file.parsed) {
        let secrets = Secrets::of(parsed);
        for entry in parsed.parts().iter().chain([parsed.whole()]).flat_map(Client::entries) {
            let matches = |key: &&String| is_spelling_of(entry.key, key);
            let Some(key) = names.iter().find(matches) else {
                continue;
            };

            let is_plain = entry.known_value().is_some_and(|value| is_public_setting(entry.key, value));
            let setting =
                if is_plain { format!("{key}={}", secrets.clean(entry.marked_value())) } else { key.clone() };
            lines.push((entry.source().name(), entry.line, key, setting));
        }
    }

    lines.sort_by_key(|(path, line, key, _)| (*path, *line, *key));
    lines.dedup_by_key(|(path, line, key, _)| (*path, *line, *key));
    lines.into_iter().map(|(path, line, _, setting)| (format!("{path}:{line}"), setting)).collect()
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
