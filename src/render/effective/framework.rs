//! Renders the clients that a framework creates from one file: which of them start, and which settings each
//! receives.

use std::io::{self, Write};

use anstyle::Style;

use super::{
    ClientOfFile, ReleaseRun,
    messages::{self, StartSentence},
    profiles::ComparisonBase,
};
use crate::{
    kafka::KeyId,
    kafka::key,
    model::effective::{SetBy, StartupVerdict},
    model::framework::Ignored,
    render::{TextStyle, escaped, key_filter::KeyFilter, pluralize},
};

/// A group of clients with identical output, printed under one heading.
struct ClientGroupBlock {
    names: Vec<String>,
    /// The start-up status. `None` if the clients start, or if all clients of the file have the same status.
    start: Option<StartSentence>,
    rows: Vec<ExplicitSettingRow>,
}

/// A table row: the key, its value, and either the line that sets it or the reason the client does not
/// receive it.
type ExplicitSettingRow = [String; 3];

/// Writes the file's explicit settings and the clients that receive them, omitting settings that the
/// framework supplies. If `base` has the same clients under another profile, writes only the differences.
pub(super) fn write<'a>(
    clients: &[ClientOfFile<'a>],
    base: Option<&[ClientOfFile<'a>]>,
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    let Some(first) = clients.first() else { return Ok(()) };
    let runs = || clients.iter().flat_map(|client| client.runs.iter().map(move |run| (client, run)));
    let starts: Vec<_> = runs().map(|(client, run)| start_warning(client, run)).collect();
    let all_start_alike = starts.iter().all(|start| *start == starts[0]);

    let releases = runs().fold(None, |span, (_, run)| match span {
        None => Some((run.first, run.last)),
        Some((from, to)) => Some((run.first.min(from), run.last.max(to))),
    });
    let Some((from, to)) = releases else { return Ok(()) };

    let bases = base
        .into_iter()
        .flatten()
        .flat_map(|client| client.runs.iter().map(move |run| ComparisonBase { client, run }));
    let bases: Vec<ComparisonBase<'_, 'a>> = bases.collect();

    let mut blocks: Vec<ClientGroupBlock> = Vec::new();
    for (index, ((client, run), start)) in runs().zip(&starts).enumerate() {
        let on = if run.first == run.last {
            run.first.to_string()
        } else {
            format!("{} to {}", run.first, run.last)
        };
        let name = client.inner.map_or_else(|| client.name(), |inner| inner.name.to_owned());
        let name = if client.runs.len() == 1 { name } else { format!("{name} ({on})") };

        let start = if all_start_alike { None } else { start.clone() };
        let rows = setting_rows(client, run, bases.get(index).copied());
        let has_same_start =
            |base: &ComparisonBase<'_, '_>| self::start_warning(base.client, base.run) == starts[index];
        if rows.is_empty() && bases.get(index).is_some_and(has_same_start) {
            continue;
        }

        match blocks.iter_mut().find(|block| (&block.start, &block.rows) == (&start, &rows)) {
            Some(block) => block.names.push(name),
            None => blocks.push(ClientGroupBlock { names: vec![name], start, rows }),
        }
    }

    let releases = if from == to { from.to_string() } else { format!("{from} to {to}") };
    let summary = match &starts[0] {
        _ if !all_start_alike => summarize_differing_starts(clients).to_owned(),
        Some(warning) => warning.for_clients(clients.len()),
        None => "All of them start.".to_owned(),
    };
    let of =
        first.inner.and_then(|inner| inner.among).map_or_default(|name| format!(" for {}", escaped(name)));
    let counted = pluralize(clients.len(), "client");
    let title = format!("{}: {counted}{of} on kafka-clients {releases}. {summary}", escaped(&first.title()));

    let bold = if style.color { Style::new().bold() } else { Style::new() };
    writeln!(out, "{bold}{}{bold:#}\n", style.fill(&title, "", "  "))?;
    if let Some(base) = bases.first() {
        writeln!(out, "{}", style.fill(&base.caption(first, !blocks.is_empty()), " ", "  "))?;
    }

    write_blocks(blocks, starts.len(), style, out)?;
    writeln!(out)?;
    for text in messages::uncertainty_note(first).into_iter().chain(messages::unmeasured_note(first)) {
        writeln!(out, "{}", style.fill(&text, " ", "  "))?;
    }
    writeln!(out, " (use --all to show the other settings)")
}

/// Returns a sentence about clients whose start-up status is not the same.
fn summarize_differing_starts(clients: &[ClientOfFile<'_>]) -> &'static str {
    let mut runs = clients.iter().flat_map(|client| &client.runs);
    if runs.any(|run| run.effective.construction().verdict == StartupVerdict::Refuses) {
        "Not all of them start."
    } else {
        "Some of them may not start."
    }
}

/// Writes the rows that every client has, and then the other rows of each block. `run_count` is the number of release
/// ranges of all clients, including those without a block.
fn write_blocks(
    blocks: Vec<ClientGroupBlock>,
    run_count: usize,
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    let has_every_client = blocks.iter().map(|block| block.names.len()).sum::<usize>() == run_count;
    let shared_rows: Vec<ExplicitSettingRow> = match blocks.as_slice() {
        [first, rest @ ..] if has_every_client && !rest.is_empty() => first
            .rows
            .iter()
            .filter(|row| rest.iter().all(|block| block.rows.contains(row)))
            .cloned()
            .collect(),
        _ => Vec::new(),
    };
    if !shared_rows.is_empty() {
        write_block("every client", &shared_rows, style, out)?;
    }

    for mut block in blocks {
        block.rows.retain(|row| !shared_rows.contains(row));
        if block.rows.is_empty() && block.start.is_none() && !shared_rows.is_empty() {
            continue;
        }
        let start = match &block.start {
            Some(warning) => format!(". {}", warning.for_clients(block.names.len())),
            None => String::new(),
        };
        write_block(&format!("{}{start}", block.names.join(", ")), &block.rows, style, out)?;
    }
    Ok(())
}

/// Writes a heading followed by aligned rows.
fn write_block(
    heading: &str,
    rows: &[ExplicitSettingRow],
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    writeln!(out, "{}", style.fill(heading, " ", "   "))?;
    let width =
        |column: usize| rows.iter().map(|row| row[column].chars().count()).max().unwrap_or_default().min(38);
    let keys = width(0);
    let values = width(1);
    for [key, value, from] in rows {
        let indent = " ".repeat(keys + values + 8);
        let lead = format!("    {key:keys$}  {value:values$}  ");
        let rest = style.fill(from, &indent, &indent);
        writeln!(out, "{}", format!("{lead}{}", rest.trim_start()).trim_end())?;
    }
    Ok(())
}

/// Describes why the client may fail to start. Returns `None` if it is certain to start.
fn start_warning(client: &ClientOfFile<'_>, run: &ReleaseRun<'_>) -> Option<StartSentence> {
    if run.effective.construction().verdict == StartupVerdict::Starts {
        None
    } else {
        Some(messages::start_sentence(client, run))
    }
}

fn setting_rows<'a>(
    client: &ClientOfFile<'a>,
    run: &ReleaseRun<'a>,
    base: Option<ComparisonBase<'_, 'a>>,
) -> Vec<ExplicitSettingRow> {
    let settings = run.settings(None).into_iter().filter(|setting| match base {
        Some(base) => base.differs(client, run, setting),
        None => {
            matches!(setting.by, Some(SetBy::Entry(_))) || is_streams_delivery(client, setting.definition.key)
        }
    });
    let settings = settings.map(|setting| {
        let value = escaped(&messages::format_value(setting).replace('\n', " ")).into_owned();
        [
            setting.definition.key.name().to_owned(),
            value,
            messages::short_origin(client, &run.effective, setting),
        ]
    });

    let filter = KeyFilter::new(client.configured);
    let ignored = client.ignored.iter().map(|Ignored { entry, because }| {
        let key = escaped(&filter.redact_key(client.configured.entry(*entry).key)).into_owned();
        [key, "not set".into(), format!("{}: {because}", client.configured.entry(*entry).describe())]
    });
    settings.chain(ignored).collect()
}

/// Whether a key decides how a Streams application delivers its own records.
fn is_streams_delivery(client: &ClientOfFile<'_>, key: KeyId) -> bool {
    const KEYS: [KeyId; 5] = [
        key::ACKS,
        key::ENABLE_IDEMPOTENCE,
        key::TRANSACTION_TIMEOUT_MS,
        key::ISOLATION_LEVEL,
        key::ENABLE_AUTO_COMMIT,
    ];
    KEYS.contains(&key)
        && client.inner.is_some_and(|inner| {
            inner.of.starts_with("streams") && ["producer", "main-consumer"].contains(&inner.name)
        })
}
