//! Effective settings → text for people: whether it starts, what it guarantees, what it runs with.

use std::io::{self, Write};

use anstyle::{AnsiColor, Style};

use super::{
    ClientOfFile, EffectiveReport, Run, inner,
    profiles::{Base, is_variant_of},
    words::{open_layers, presumed, role_name, short_origin, start, value},
};
use crate::{
    kafka::{KeyId, Role, Value, family::property, key},
    model::effective::{Acknowledged, Effective, Guarantees, Origin, Reads, Setting, Verdict},
    render::{Look, escaped, table},
};

/// Writes a block for each client and run of releases. Keys that nobody touched are counted only,
/// unless `all` or the report's own keys ask for them. Without those, a further profile or code branch of a client shows only
/// its differences.
pub(super) fn write<'a, C>(
    report: EffectiveReport<'_, C>,
    all: bool,
    look: Look,
    out: &mut dyn Write,
) -> io::Result<()>
where
    C: Iterator<Item = ClientOfFile<'a>>,
{
    let is_condensed = !all && report.keys.is_none();
    let mut last_in_full: Vec<ClientOfFile<'a>> = Vec::new();
    let mut clients = report.clients.peekable();
    while let Some(client) = clients.next() {
        if !last_in_full.is_empty() {
            writeln!(out)?;
        }
        let is_framework = is_condensed && client.inner.is_some();
        let mut group = vec![client];
        while let Some(next) = clients.next_if(|next| is_framework && next.is_beside(&group[0])) {
            group.push(next);
        }
        let base = Some(&*last_in_full).filter(|base| is_condensed && is_variant_of(&group, base));
        if is_framework {
            inner::write(&group, base, look, out)?;
        } else {
            write_client(&group[0], base.map(|base| &base[0]), report.keys, all, look, out)?;
        }
        if base.is_none() {
            last_in_full = group;
        }
    }
    Ok(())
}

fn write_client<'a>(
    client: &ClientOfFile<'a>,
    base: Option<&ClientOfFile<'a>>,
    keys: Option<&[KeyId]>,
    all: bool,
    look: Look,
    out: &mut dyn Write,
) -> io::Result<()> {
    for (index, run) in client.runs.iter().enumerate() {
        if index > 0 {
            writeln!(out)?;
        }
        heading(client, run, look, out)?;
        let mut lines = guarantees(&run.effective);
        let (mut shown, mut rest) = (run.settings(keys), Vec::new());
        if let Some(base) = base.map(|client| Base { client, run: &client.runs[index] }) {
            let known = guarantees(&base.run.effective);
            lines.retain(|line| !known.contains(line));
            shown.retain(|setting| base.differs(client, run, setting));
            let caption = base.caption(client, !lines.is_empty() || !shown.is_empty());
            writeln!(out, "{}", look.fill(&caption, "  ", "  "))?;
        } else if !all && keys.is_none() {
            (shown, rest) = shown.into_iter().partition(|setting| is_notable(client, run, setting));
        }
        if base.is_none() || !lines.is_empty() || !shown.is_empty() {
            writeln!(out)?;
        }
        write_guarantees(lines, look, out)?;
        write_settings(client, run, &shown, &rest, look, out)?;
    }
    for text in open_layers(client).into_iter().chain(presumed(client)) {
        writeln!(out, "{}", look.fill(&text, " ", "  "))?;
    }
    Ok(())
}

fn heading(client: &ClientOfFile<'_>, run: &Run<'_>, look: Look, out: &mut dyn Write) -> io::Result<()> {
    let article = if matches!(client.role, Role::Admin) { "an" } else { "a" };
    let releases =
        if run.first == run.last { run.first.to_string() } else { format!("{} to {}", run.first, run.last) };
    let role = role_name(client.role);
    let name = if client.inner.is_some() { format!(", {}", client.name()) } else { String::new() };
    let text = format!(
        "{}{name}: {article} {role} on {}. {}",
        escaped(&client.title()),
        run.first.family().titled(releases),
        start(client, run)
    );
    let style = if look.color { Style::new().bold() } else { Style::new() };
    writeln!(out, "{style}{}{style:#}", look.fill(&text, "", "  "))
}

/// A line of the guarantees: what, the answer, and what decides it.
type Line = [String; 3];

/// Empty for a client that fails to start.
fn guarantees(effective: &Effective<'_>) -> Vec<Line> {
    match effective.role {
        _ if effective.construction().verdict == Verdict::Refuses => Vec::new(),
        Role::Producer => producer(effective),
        Role::Consumer | Role::ShareConsumer => consumer(effective),
        _ => Vec::new(),
    }
}

fn write_guarantees(lines: Vec<Line>, look: Look, out: &mut dyn Write) -> io::Result<()> {
    if lines.is_empty() {
        return Ok(());
    }
    let width =
        |column: usize| lines.iter().map(|line| line[column].chars().count()).max().unwrap_or_default();
    let (first, second) = (
        width(0),
        lines.iter().filter(|line| !line[2].is_empty()).map(|line| line[1].len()).max().unwrap_or(0),
    );
    let bold = if look.color { AnsiColor::Cyan.on_default() } else { Style::new() };
    for [what, answer, because] in lines {
        let lead = format!("  {what:first$}  {bold}{answer}{bold:#}");
        if because.is_empty() {
            writeln!(out, "{lead}")?;
            continue;
        }
        let lead = format!("{lead}{}  ", " ".repeat(second.saturating_sub(answer.len())));
        let indent = " ".repeat(first + second + 6);
        let wrapped = look.fill(&because, &indent, &indent);
        writeln!(out, "{lead}{}", wrapped.trim_start())?;
    }
    writeln!(out)
}

fn producer(effective: &Effective<'_>) -> Vec<Line> {
    let Guarantees { idempotent, transactional, ordered, acknowledged_by, duplicates_on_retry, .. } =
        effective.guarantees;
    let mut lines = Vec::new();
    let mut add = |what: &str, answer: Option<&str>, because: String| {
        lines.push([what.into(), answer.unwrap_or("?").into(), answer.map(|_| because).unwrap_or_default()]);
    };
    let idempotence = effective.setting(key::ENABLE_IDEMPOTENCE);
    let off = || idempotence.and_then(|setting| setting.because).unwrap_or("no idempotence").to_owned();
    let because = match (duplicates_on_retry, idempotent) {
        (Some(true), _) => off(),
        (Some(false), Some(true)) => "idempotence discards duplicates".into(),
        (Some(false), _) if acknowledged_by == Some(Acknowledged::Nobody) => "no acknowledgements".into(),
        (Some(false), _) if written(effective, key::RETRIES) => "no retries".into(),
        _ => String::new(),
    };
    add("duplicates on retry", duplicates_on_retry.map(yes_no), because);
    let in_flight = effective
        .value(key::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION)
        .map(ToString::to_string)
        .unwrap_or_default();
    let because = match (ordered, idempotent) {
        (Some(true), Some(true)) => "idempotence preserves it".into(),
        (Some(true), _) => String::new(),
        _ => format!("{in_flight} requests in flight, no idempotence"),
    };
    add("order within a partition", ordered.map(yes_no), because);
    let by = acknowledged_by.map(|by| match by {
        Acknowledged::All => "all in-sync replicas",
        Acknowledged::Leader => "the leader",
        Acknowledged::Nobody => "nobody",
    });
    add("acknowledged by", by, String::new());
    let because = match transactional {
        Some(true) if effective.version.family().is_go() => {
            "with transactions, read_committed consumers, and no auto-commit on the input"
        }
        _ if effective.version.family().is_go() => "no transactional id",
        Some(true) => {
            "with initTransactions(), read_committed consumers, and enable.auto.commit=false on the input"
        }
        _ => "no transactional.id",
    };
    add("exactly once", transactional.map(yes_no), because.into());
    lines
}

fn consumer(effective: &Effective<'_>) -> Vec<Line> {
    let Guarantees { auto_commit, reads, .. } = effective.guarantees;
    let mut lines = Vec::new();
    if let Some(commits) = auto_commit {
        let interval =
            effective.value(key::AUTO_COMMIT_INTERVAL_MS).map(ToString::to_string).unwrap_or_default();
        let why_not = effective
            .setting(key::ENABLE_AUTO_COMMIT)
            .and_then(|setting| setting.because)
            .unwrap_or_default();
        let is_stored_by_hand =
            effective.value(property::ENABLE_AUTO_OFFSET_STORE).and_then(Value::as_bool) == Some(false);
        let because = if commits && is_stored_by_hand {
            format!("every {interval} ms, only offsets that the application has stored")
        } else if commits {
            format!("every {interval} ms, regardless of processing")
        } else {
            why_not.to_owned()
        };
        lines.push(["auto-commit".into(), yes_no(commits).into(), because]);
    } else if effective.role == Role::Consumer {
        lines.push(["auto-commit".into(), "?".into(), String::new()]);
    }
    if let Some(reads) = reads {
        let what = match reads {
            Reads::Committed => "read_committed",
            Reads::Uncommitted => "read_uncommitted",
        };
        lines.push(["isolation".into(), what.into(), String::new()]);
    } else if effective.role == Role::Consumer {
        lines.push(["isolation".into(), "?".into(), String::new()]);
    }
    lines
}

fn yes_no(yes: bool) -> &'static str {
    if yes { "yes" } else { "no" }
}

fn written(effective: &Effective<'_>, key: KeyId) -> bool {
    effective.is_written(key)
}

/// Keys that are shown also at their defaults, since the guarantees hang on them.
const TELLING: [KeyId; 8] = [
    key::ACKS,
    key::ENABLE_IDEMPOTENCE,
    key::RETRIES,
    key::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION,
    key::TRANSACTIONAL_ID,
    key::ENABLE_AUTO_COMMIT,
    key::ISOLATION_LEVEL,
    key::AUTO_OFFSET_RESET,
];

/// Whether a setting is shown without `--all`.
pub(super) fn is_notable(client: &ClientOfFile<'_>, run: &Run<'_>, setting: &Setting<'_>) -> bool {
    setting.origin != Origin::Default
        || setting.by.is_some()
        || setting.because.is_some() && !setting.is_unread()
        || setting.definition.key.java_or_self() == key::TRANSACTION_TIMEOUT_MS
            && run.effective.guarantees.transactional == Some(true)
        || TELLING.contains(&setting.definition.key.java_or_self())
            && client.role.client().is_none_or(|client| setting.definition.is_used_by(client))
}

fn write_settings(
    client: &ClientOfFile<'_>,
    run: &Run<'_>,
    shown: &[&Setting<'_>],
    rest: &[&Setting<'_>],
    look: Look,
    out: &mut dyn Write,
) -> io::Result<()> {
    let rows = shown.iter().map(|setting| {
        [
            setting.definition.key.name().to_owned(),
            value(setting),
            short_origin(client, &run.effective, setting),
        ]
    });
    if rows.len() > 0 {
        writeln!(out, "{}", table(look, ["key", "value", "from"], rows))?;
    }
    if !rest.is_empty() {
        let state =
            if rest.iter().any(|setting| setting.is_unread()) { "are unknown" } else { "at their defaults" };
        writeln!(out, " ({} more {state}: --all)", rest.len())?;
    }
    Ok(())
}
