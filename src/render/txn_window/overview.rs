//! Renders an overview of each transactional client, based on its configuration files.

use std::io::{self, Write};

use anstyle::{AnsiColor, Style};

use super::{
    markdown::{self, write_notes, write_summary, write_table},
    repeats::merge_equal_windows,
    summary::{self, SummaryRow},
    text::{self, Page, Statement},
};
use crate::{
    analysis::{
        rows::ListedClient,
        txn_window::{driver::Driver, inputs::InputName, millis::Millis, note::Note, sources::Sources},
    },
    engine::txn_window::{Acceptance, Overview},
    render::{TextStyle, check::escape_markdown, escaped, join_and},
};

/// Formats a client's location, followed by its service, name and profile.
pub(crate) fn title(client: &ListedClient) -> String {
    client
        .title_with_environments()
        .map_or_else(|| client.location(), |title| format!("{} ({title})", client.location()))
}

pub(crate) fn write_text(
    overviews: &[Overview],
    verbose: bool,
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    if overviews.is_empty() {
        return writeln!(out, "No transactional client found.");
    }

    let solutions = overviews.iter().filter_map(|overview| overview.solution.as_ref());
    let solved = merge_equal_windows(solutions, verbose);
    for (index, solution) in solved.iter().enumerate() {
        if index > 0 {
            writeln!(out)?;
        }
        text::write(solution, verbose, style, out)?;
    }

    for (index, (window, titles)) in merge_unsolved(overviews).into_iter().enumerate() {
        if index + solved.len() > 0 {
            writeln!(out)?;
        }
        for title in titles {
            writeln!(out, "{}", escaped(&title))?;
        }
        window.write_text(style, out)?;
    }
    Ok(())
}

/// Whether a list shows the windows of two clients as one.
pub(crate) fn are_merged(first: &Overview, second: &Overview) -> bool {
    match (&first.solution, &second.solution) {
        (Some(first), Some(second)) => merge_equal_windows([first, second], false).len() == 1,
        (None, None) => UnsolvedWindow::of(first) == UnsolvedWindow::of(second),
        _ => false,
    }
}

/// Returns each distinct window without a solution, with the titles of its clients.
fn merge_unsolved(overviews: &[Overview]) -> Vec<(UnsolvedWindow<'_>, Vec<String>)> {
    let mut distinct: Vec<(UnsolvedWindow<'_>, Vec<String>)> = Vec::new();
    for overview in overviews.iter().filter(|overview| overview.solution.is_none()) {
        let window = UnsolvedWindow::of(overview);
        let title = title(&overview.client);
        match distinct.iter_mut().find(|(earlier, _)| *earlier == window) {
            Some((_, titles)) if titles.contains(&title) => {}
            Some((_, titles)) => titles.push(title),
            None => distinct.push((window, vec![title])),
        }
    }
    distinct
}

pub(crate) fn write_markdown(overviews: &[Overview], out: &mut dyn Write) -> io::Result<()> {
    if overviews.is_empty() {
        return writeln!(out, "No transactional client found.");
    }

    let solutions = overviews.iter().filter_map(|overview| overview.solution.as_ref());
    for solution in merge_equal_windows(solutions, false) {
        markdown::write(&solution, out)?;
        writeln!(out)?;
    }
    for (window, titles) in merge_unsolved(overviews) {
        writeln!(out, "## {}\n", escape_markdown(&titles.join("; ")))?;
        window.write_markdown(out)?;
    }
    Ok(())
}

/// The facts that a list shows of a window without a solution. Clients with equal ones share an entry.
#[derive(PartialEq)]
struct UnsolvedWindow<'a> {
    summary: Vec<SummaryRow>,
    details: Vec<Statement>,
    missing_inputs: Option<String>,
    notes: &'a [Note],
}

impl<'a> UnsolvedWindow<'a> {
    fn of(overview: &'a Overview) -> Self {
        Self {
            summary: summary_rows(overview),
            details: detail_rows(overview),
            missing_inputs: missing_inputs_hint(overview),
            notes: &overview.notes,
        }
    }

    fn write_text(self, style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
        let mut page = Page::new(style, out);
        page.write_unit_warnings(self.notes)?;
        page.write_summary(&self.summary)?;
        let escape = |Statement(name, figure, text)| Statement(name, figure, escaped(&text).into_owned());
        page.write_statements(&self.details.into_iter().map(escape).collect::<Vec<_>>())?;
        if let Some(missing) = &self.missing_inputs {
            page.fill("  ", "  ", missing, Style::new().dimmed())?;
        }
        page.write_other_notes(self.notes)
    }

    fn write_markdown(self, out: &mut dyn Write) -> io::Result<()> {
        write_summary(self.notes, &self.summary, out)?;
        let row = |Statement(name, figure, text)| vec![name.to_owned(), figure, escape_markdown(&text)];
        let rows: Vec<_> = self.details.into_iter().map(row).collect();
        write_table(&["", "value", "meaning"].map(str::to_owned), &rows, out)?;
        if let Some(missing) = self.missing_inputs {
            writeln!(out, "- {missing}")?;
        }
        write_notes(self.notes, out)?;
        writeln!(out)
    }
}

/// Returns the summary rows: the current timeout and, if enough inputs are known, the window and the critical
/// commit interval.
fn summary_rows(overview: &Overview) -> Vec<SummaryRow> {
    let colour = if overview.status.proved_problem().is_some() { AnsiColor::Red } else { AnsiColor::Yellow };
    let mut rows =
        vec![SummaryRow::new(timeout_setting(overview), "").with_verdict(verdict(overview), colour)];

    let mut sources = Sources::default();
    for (input, candidate) in &overview.inputs {
        sources.offer(*input, candidate.value, candidate.origin.clone());
    }
    sources.default_to_shortest_interval();

    if let Some(inputs) = sources.inputs().ok().filter(|inputs| inputs.validate().is_ok()) {
        let has_interval = !overview.missing.contains(&InputName::CommitInterval);
        rows.extend(summary::limit_rows(&inputs, has_interval, overview.interruption));
    }
    rows
}

/// Returns the window, the critical commit interval and any advised change, each with its explanation.
pub(crate) fn window_statements(overview: &Overview) -> Vec<(String, String)> {
    let rows = match &overview.solution {
        Some(solution) => summary::rows(solution).split_off(usize::from(solution.accepts_timeout())),
        None => summary_rows(overview).split_off(1),
    };
    rows.iter().map(|row| (row.statement.clone(), row.explanation(|verdict, _| verdict.into()))).collect()
}

fn timeout_setting(overview: &Overview) -> String {
    let key = overview.timeout_key;
    // A Quarkus profile spells the key with its prefix, as in `%dev.`, which the title already shows.
    let key = key.strip_prefix('%').and_then(|rest| rest.split_once('.')).map_or(key, |(_, key)| key);
    overview.timeout.map_or_else(|| format!("{key}=?"), |timeout| timeout.format_assignment(key))
}

pub(crate) fn verdict(overview: &Overview) -> &'static str {
    if let Some(problem) = overview.status.proved_problem() {
        return problem.label();
    }
    if overview.timeout.is_none() {
        return "unknown";
    }

    match overview.acceptance {
        Acceptance::AboveDefault => "above the default maximum",
        _ => "needs more inputs",
    }
}

fn detail_rows(overview: &Overview) -> Vec<Statement> {
    let (Some(timeout), Some(stall)) = (overview.timeout, overview.stall) else {
        return vec![Statement("timeout", "unknown".into(), "the files do not determine it".into())];
    };

    // The title names the client's file, and repeating it would keep equal overviews apart.
    let own_file = format!(": not set in {}", overview.client.path);
    let origin =
        |input| overview.origin(input).map_or_default(|origin| origin.to_string().replace(&own_file, ""));

    let maximum = overview.broker_max;
    let source = origin(InputName::BrokerMax);
    let (accepts, limit) = match overview.acceptance {
        Acceptance::Accepted => ("accepts", format!("its maximum is {maximum}: {source}")),
        Acceptance::Rejected => ("rejects", format!("its maximum is {maximum}: {source}")),
        Acceptance::WithinDefault => ("unknown", format!("assumed to allow up to {maximum}, the default")),
        Acceptance::AboveDefault => {
            ("unknown", format!("allows only {maximum} by default, so it must have a higher maximum"))
        }
        Acceptance::Unknown => ("unknown", "its maximum is set at run time".into()),
    };
    let mut rows = vec![
        Statement("timeout", timeout.to_string(), origin(InputName::Timeout)),
        Statement("broker", accepts.into(), limit),
    ];

    if overview.inputs.iter().any(|(name, _)| *name == InputName::CommitInterval) {
        rows.push(longest_pause_statement(overview));
    }
    if let Some((restart, origin)) = &overview.shortest_restart {
        let name = InputName::Restart.key(overview.interruption);
        rows.push(Statement(name, restart.to_string(), format!("at least: {origin}")));
    }

    let consumers = "at worst for read_committed consumers: the timeout and one sweep";
    rows.push(Statement("stall", stall.to_string(), consumers.into()));
    rows
}

fn longest_pause_statement(overview: &Overview) -> Statement {
    let (what, loss) = if overview.driver == Some(Driver::Flink) {
        ("an outage", "; a longer one loses records")
    } else {
        ("a pause", "")
    };
    let part = |input: InputName| match overview.inputs.iter().find(|(name, _)| *name == input) {
        Some((_, candidate)) => {
            format!("the {} ({})", input.word(overview.interruption), candidate.value)
        }
        None => format!("the {}", input.word(overview.interruption)),
    };
    let work = join_and(&[InputName::CommitInterval, InputName::CommitLatency].map(part));

    match overview.survives_at_most.filter(|pause| *pause > Millis::ZERO) {
        Some(pause) => Statement(
            "survives",
            pause.to_string(),
            format!("at most, as {what}: the timeout minus {work}{loss}"),
        ),
        None => Statement("survives", "none".into(), format!("the timeout does not cover {work}")),
    }
}

fn missing_inputs_hint(overview: &Overview) -> Option<String> {
    let flags: Vec<String> = overview.missing.iter().map(|input| input.flag(overview.interruption)).collect();
    (!flags.is_empty()).then(|| format!("to complete the window, give {}", join_and(&flags)))
}
