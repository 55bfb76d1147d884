//! The inventory of guarantees as text, Markdown and CSV.

use std::{
    io::{self, Write},
    path::Path,
};

use textwrap::core::display_width;

use super::cells::{distinct_clients, library_and_release};
use crate::{
    analysis::rule::{ListedClient, ListedGuarantee},
    base::{
        source::escaped,
        text::{pluralize, yes_no_unknown},
    },
    input::client::EvidenceLevel,
    kafka::Role,
    model::resolve::DeliveryGuarantee,
    render::{
        TextStyle,
        check::markdown::{escape_markdown, inline_code},
    },
};

/// The tables to print, as pairs of client role and heading.
const TABLES: [(Option<Role>, &str); 3] =
    [(Some(Role::Producer), "producer"), (Some(Role::Consumer), "consumer"), (None, "unread client")];

/// The minimum width of the first column in a narrow terminal.
const MIN_LABEL_WIDTH: usize = 16;

/// Writes one table for each role. Paths are too long for a column, so each is printed on its own line above
/// the file's clients.
pub(super) fn write_text(
    clients: &[ListedClient],
    verbose: bool,
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    for (role, heading) in TABLES {
        let rows: Vec<&ListedClient> = clients.iter().filter(|client| client.role == role).collect();
        if rows.is_empty() {
            continue;
        }
        let columns: Vec<DeliveryGuarantee> =
            role.into_iter().flat_map(DeliveryGuarantee::for_role).collect();
        let cells = |text: &dyn Fn(DeliveryGuarantee) -> &'static str| -> String {
            columns
                .iter()
                .flat_map(|one| ["  ".into(), format!("{:1$}", text(*one), one.name().len().max(7))])
                .collect()
        };
        let header = cells(&DeliveryGuarantee::name);
        let room = style.width.saturating_sub(header.len()).max(MIN_LABEL_WIDTH);
        let labels: Vec<String> = rows.iter().map(|client| escaped(&label(client)).into()).collect();
        let width = labels
            .iter()
            .map(|label| display_width(label) + 2)
            .max()
            .unwrap_or(0)
            .clamp(MIN_LABEL_WIDTH, room);
        writeln!(out, "{}", format!("{heading:width$}{header}").trim_end())?;
        for (index, (client, label)) in rows.iter().zip(&labels).enumerate() {
            if index == 0 || file_heading(rows[index - 1]) != file_heading(client) {
                writeln!(out, "{}", wrap_path(&escaped(&file_heading(client)), style.width))?;
            }
            let mut answers = Some(cells(&|one| yes_no_unknown(client.has_guarantee(one))));
            for line in (TextStyle { width, ..style }).fill(label, "  ", "    ").lines() {
                // A name that is wider than the column goes on a separate line.
                let padding = width.checked_sub(display_width(line));
                let answers = padding.and_then(|padding| Some(" ".repeat(padding) + &answers.take()?));
                writeln!(out, "{}", format!("{line}{}", answers.unwrap_or_default()).trim_end())?;
            }
            if let Some(answers) = answers.filter(|answers| !answers.is_empty()) {
                writeln!(out, "{:width$}{}", "", answers.trim_end())?;
            }
            for reason in explain_missing_guarantees(client).iter().filter(|_| verbose) {
                writeln!(out, "{}", style.fill(&escaped(reason), "    - ", "      "))?;
            }
        }
        writeln!(out)?;
    }
    writeln!(out, "{}", style.fill(&summary(clients), "", ""))
}

fn file_heading(client: &ListedClient) -> String {
    let service = Some(&client.identity.service).filter(|_| client.identity.is_service_named);
    service.map_or_else(|| client.path.clone(), |service| format!("{service}: {}", client.path))
}

/// Breaks a long path after a slash.
fn wrap_path(path: &str, width: usize) -> String {
    let (mut text, mut used) = (String::new(), 0);
    for part in path.split_inclusive('/') {
        if used > 0 && used + display_width(part) > width {
            text.push_str("\n ");
            used = 1;
        }
        text.push_str(part);
        used += display_width(part);
    }
    text
}

/// Returns the label that identifies a client within its file, such as `binding orders, kafka 3.9.1 [prod]`.
fn label(client: &ListedClient) -> String {
    let class =
        Path::new(&client.path).file_stem().map(|stem| format!("{}.", stem.display())).unwrap_or_default();
    let name = client.name.as_ref().map(|name| name.strip_prefix(&class).unwrap_or(name).to_owned());
    let name = name.or_else(|| client.line.map(|line| format!("line {line}")));
    let library = format_release(client).map(|release| release.replace("kafka-clients", "kafka"));
    let unread = client
        .unread
        .iter()
        .map(|reason| format!("{}: {reason}", client.unread_role.map_or("unknown", Role::name)));
    let identity: Vec<String> = name.into_iter().chain(library).chain(unread).collect();
    let profiles = format_profiles(client).map(|profiles| format!(" [{profiles}]")).unwrap_or_default();
    let evidence = Some(client.evidence).filter(|evidence| *evidence != EvidenceLevel::Observed);
    identity.join(", ")
        + &profiles
        + &evidence.map(|evidence| format!(" ({})", evidence.name())).unwrap_or_default()
}

fn format_release(client: &ListedClient) -> Option<String> {
    let mark = if client.is_release_assumed { "?" } else { "" };
    library_and_release(client.releases).map(|(library, release)| format!("{library} {release}{mark}"))
}

fn format_profiles(client: &ListedClient) -> Option<String> {
    let names = if client.is_deployment && client.identity.rendered.is_none() {
        &client.profiles
    } else {
        &client.environments
    };
    Some(names.join(", ")).filter(|profiles| !matches!(profiles.as_str(), "" | "default"))
}

/// Explains why the client's guarantees are missing or unknown, with one message per distinct cause.
fn explain_missing_guarantees(client: &ListedClient) -> Vec<String> {
    let mut causes: Vec<(String, Vec<&str>)> = Vec::new();
    for listed in client.guarantees.iter().filter(|listed| listed.answer.holds != Some(true)) {
        let (cause, name) = (format_cause(listed, client), listed.guarantee.name());
        match causes.iter_mut().find(|(known, _)| *known == cause) {
            Some((_, names)) => names.push(name),
            None => causes.push((cause, vec![name])),
        }
    }
    causes.into_iter().map(|(cause, names)| format!("{}: {cause}", names.join(", "))).collect()
}

fn format_cause(listed: &ListedGuarantee, client: &ListedClient) -> String {
    let reason = &listed.answer.because;
    match &listed.location {
        Some((path, _, line)) if *path == client.path => format!("{reason} (line {line})"),
        Some((path, _, line)) => format!("{reason} ({path}:{line})"),
        None => reason.clone(),
    }
}

/// Returns the summary line, such as `3 producers, 1 idempotent; 2 consumers.`
fn summary(clients: &[ListedClient]) -> String {
    if clients.is_empty() {
        return "No producer or consumer was found.".into();
    }
    let clients = distinct_clients(clients);
    let counts = TABLES.iter().filter_map(|(role, noun)| {
        let rows = || clients.iter().filter(|client| client.role == *role);
        let idempotent =
            rows().filter(|client| client.has_guarantee(DeliveryGuarantee::Idempotent) == Some(true)).count();
        let detail =
            if *role == Some(Role::Producer) { format!(", {idempotent} idempotent") } else { String::new() };
        (rows().count() > 0).then(|| pluralize(rows().count(), noun) + &detail)
    });
    let assumed = clients.iter().any(|client| client.is_release_assumed);
    let note = if assumed { " A release marked ? is assumed; set it with --client." } else { "" };
    format!("{}.{note}", counts.collect::<Vec<_>>().join("; "))
}

fn write_row(cells: impl IntoIterator<Item = String>, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "| {} |", cells.into_iter().collect::<Vec<_>>().join(" | "))
}

fn write_heading(names: &[&str], out: &mut dyn Write) -> io::Result<()> {
    write_row(names.iter().map(|name| (*name).to_owned()), out)?;
    writeln!(out, "|{}", "---|".repeat(names.len()))
}

pub(super) fn write_markdown(clients: &[ListedClient], verbose: bool, out: &mut dyn Write) -> io::Result<()> {
    for (role, heading) in TABLES.into_iter().filter(|(role, _)| clients.iter().any(|one| one.role == *role))
    {
        let columns: Vec<DeliveryGuarantee> =
            role.into_iter().flat_map(DeliveryGuarantee::for_role).collect();
        let has_reasons = verbose || role.is_none();
        let names = [heading, "service", "name", "profiles", "library"]
            .into_iter()
            .chain(columns.iter().map(|one| one.name()));
        write_heading(&names.chain(has_reasons.then_some("because")).collect::<Vec<_>>(), out)?;
        for client in clients.iter().filter(|client| client.role == role) {
            let texts = [
                Some(client.identity.service.clone()),
                client.name.clone(),
                format_profiles(client),
                format_release(client),
            ];
            let reasons: Vec<String> = explain_missing_guarantees(client)
                .iter()
                .chain(&client.unread)
                .map(|text| escape_markdown(text))
                .collect();
            let cells = [inline_code(&client.location())]
                .into_iter()
                .chain(texts.map(|text| escape_markdown(&text.unwrap_or_default())))
                .chain(columns.iter().map(|one| yes_no_unknown(client.has_guarantee(*one)).into()))
                .chain(has_reasons.then(|| reasons.join("<br>")));
            write_row(cells, out)?;
        }
        writeln!(out)?;
    }
    writeln!(out, "{}", escape_markdown(&summary(clients)))
}

pub(super) fn write_csv(clients: &[ListedClient], out: &mut dyn Write) -> io::Result<()> {
    let mut csv = csv::Writer::from_writer(out);
    let names = [
        "path",
        "line",
        "name",
        "role",
        "profiles",
        "library",
        "release",
        "release-assumed",
        "evidence",
        "group",
    ];
    csv.write_record(names.into_iter().chain(DeliveryGuarantee::ALL.map(DeliveryGuarantee::name)).chain([
        "because",
        "service",
        "id",
        "environments",
    ]))?;
    for client in clients {
        let (library, release) = library_and_release(client.releases).unzip();
        let identity = [
            Some(client.path.clone()),
            client.line.map(|line| line.to_string()),
            client.name.clone(),
            client.role.or(client.unread_role).map(|role| role.name().into()),
            Some(client.profiles.join(", ")),
            library,
            release,
            Some(yes_no_unknown(Some(client.is_release_assumed)).into()),
            Some(client.evidence.name().into()),
            client.group.clone(),
        ];
        let applies =
            |one: DeliveryGuarantee| client.role.or(client.unread_role).is_none_or(|role| role == one.role());
        let answers = DeliveryGuarantee::ALL
            .map(|one| applies(one).then(|| yes_no_unknown(client.has_guarantee(one)).into()));
        let reason = client.unread.clone().unwrap_or_else(|| explain_missing_guarantees(client).join("; "));
        let cells = identity.into_iter().chain(answers).chain(
            [reason, client.identity.service.clone(), client.id(), client.environments.join(", ")].map(Some),
        );
        csv.write_record(cells.map(|cell| escape_formula(&cell.unwrap_or_default())))?;
    }
    csv.flush()
}

/// Prefixes a cell with an apostrophe if a spreadsheet would otherwise evaluate it as a formula.
fn escape_formula(cell: &str) -> String {
    let cell = escaped(cell);
    if cell.trim_start().starts_with(['=', '+', '-', '@']) { format!("'{cell}") } else { cell.into() }
}
