//! Renders the answer of `explain` for each client: its risks, guarantees and settings.

use std::io::{self, Write};

use super::{TextStyle, symptom::write_section};
use crate::{
    analysis::{
        rows::ListedClient,
        symptom::{Exposure, Risk, Statement, Subject},
    },
    base::sort::group_by_key,
    base::text::spell_acks,
    input::client::EvidenceLevel,
    kafka::Role,
};

/// Writes each client's statements about `subjects`, with the most exposed clients first.
pub(crate) fn write(
    clients: &[(ListedClient, Vec<Statement>)],
    subjects: &[Subject],
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    let branches = clients.iter().map(|client| ((client.0.id(), &client.0.environments), client));
    let mut answers = Vec::new();
    for ((id, _), rows) in group_by_key(branches) {
        let unread: Vec<_> = rows.iter().flat_map(|(row, _)| unread_statements(row, subjects)).collect();
        let mut statements: Vec<_> =
            rows.iter().flat_map(|(_, statements)| statements).chain(&unread).collect();
        statements.sort_by_key(|statement| (statement.exposure, !statement.is_written));
        let Some(worst) = statements.iter().find(|statement| subjects.contains(&statement.subject)) else {
            continue;
        };

        let row = &rows[0].0;
        let rank = (worst.exposure, !worst.is_written, row.role != Some(Role::Producer));
        answers.push(((rank, id, format_release(row), format_lines(&statements, subjects)), row));
    }

    // The environments of a client share a section if they have the same answers.
    let mut printed = String::new();
    for ((_, _, release, lines), rows) in group_by_key(answers) {
        printed.push_str(&lines.concat());
        write_section(&format!("{} ({release})", format_name(&rows)), lines, style, out)?;
    }

    // Explain only the kinds of answer that were printed.
    let coverage = Risk::ALL.into_iter().filter_map(|risk| {
        let question = format!("can {}: ", <&str>::from(risk));
        printed.contains(&format!("{question}no")).then(|| question + risk.coverage())
    });
    if printed.contains(": yes*") || printed.contains(": no*") {
        writeln!(out, "\n* depends on a default of the assumed release; set it with --client.")?;
    }
    write_section("what a \"no\" covers", coverage, style, out)
}

/// Returns an unknown answer to each subject if the client was not read.
fn unread_statements(row: &ListedClient, subjects: &[Subject]) -> Vec<Statement> {
    let Some(reason) = &row.unread else { return Vec::new() };
    let applies = |subject: &&Subject| match (subject, row.unread_role) {
        (Subject::Guarantee(guarantee), Some(role)) => guarantee.role() == role,
        _ => true,
    };
    let unknown = |subject: &Subject| Statement {
        subject: *subject,
        exposure: Exposure::Unknown,
        location: row.location(),
        is_written: false,
        cites_default: false,
        text: reason.into(),
    };
    subjects.iter().filter(applies).map(unknown).collect()
}

/// Formats the statements about `subjects`, and one line for the other risks. The worst must come first.
fn format_lines(statements: &[&Statement], subjects: &[Subject]) -> Vec<String> {
    let about = |subject: Subject| statements.iter().filter(move |statement| statement.subject == subject);
    let mut lines = Vec::new();
    for subject in subjects {
        let mut shown: Vec<String> = Vec::new();
        let is_protected = about(*subject).all(|statement| statement.exposure >= Exposure::Assumed);
        for statement in about(*subject) {
            if !is_protected && statement.exposure >= Exposure::Assumed {
                continue;
            }

            let text = spell_acks(&statement.text);
            // A default that protects the client has no line.
            let is_default = statement.exposure == Exposure::Protected && !statement.is_written;
            let reason = if is_default || statement.location.is_empty() {
                text
            } else {
                format!("{}: {text}", statement.location)
            };

            if !shown.contains(&reason) && !lines.contains(&reason) {
                lines.push(match format_verdict(statement) {
                    Some(verdict) if shown.is_empty() && statement.cites_default => {
                        format!("{verdict} ({reason})")
                    }
                    Some(verdict) if shown.is_empty() => format!("{verdict}. {reason}"),
                    Some(_) => format!("also {reason}"),
                    None => reason.clone(),
                });
                shown.push(reason);
            }
        }
    }

    let other_risks = Risk::ALL.into_iter().map(Subject::Risk).filter(|risk| !subjects.contains(risk));
    let other_verdicts = other_risks.filter_map(|risk| format_verdict(about(risk).next()?));
    lines.extend(other_verdicts.reduce(|first, second| format!("{first}; {second}")));
    lines
}

fn format_verdict(statement: &Statement) -> Option<String> {
    let (question, exposed, [protected, assumed]) = match statement.subject {
        Subject::Risk(risk) => (format!("can {}", <&str>::from(risk)), "yes", ["no", "no*"]),
        Subject::Guarantee(guarantee) => (guarantee.name().into(), "no", ["yes", "yes*"]),
        Subject::Setting(_) => return None,
    };
    let answer = match statement.exposure {
        Exposure::Exposed => exposed,
        Exposure::Unknown => "unknown",
        Exposure::Assumed => assumed,
        Exposure::Protected => protected,
    };
    Some(format!("{question}: {answer}"))
}

/// Names the rows of one client, as in `orders: producer audit [dev, prod]`.
fn format_name(rows: &[&ListedClient]) -> String {
    let row = rows[0];
    let role = row.role.or(row.unread_role).map_or("client", Role::name);
    let mut words = vec![format!("{}: {role}", row.identity.service)];
    // The client of `producer.properties` is named after that file.
    words.extend(row.identity.full_name(row.inner.clone()).filter(|name| name != role));
    let environments: Vec<&str> = rows.iter().flat_map(|row| &row.environments).map(String::as_str).collect();
    if !matches!(environments[..], [] | ["default"]) {
        words.push(format!("[{}]", environments.join(", ")));
    }
    words.join(" ")
}

fn format_release(row: &ListedClient) -> String {
    if row.unread.is_some() {
        return "not checked".into();
    }
    let inferred = if matches!(row.evidence, EvidenceLevel::Inferred(_)) { "inferred, " } else { "" };
    let assumed = if row.is_release_assumed { "assuming " } else { "" };
    format!("{inferred}{assumed}{}", row.releases.format_with_library())
}
