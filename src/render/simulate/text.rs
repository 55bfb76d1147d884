//! Renders a simulation for a terminal.

use std::io::{self, Write};

use anstyle::Style;

use super::diagram;
use crate::{
    engine::simulate::{DecidingSetting, DeliveryOutcome, FaultRun, LogEntry, Simulation},
    render::{TextStyle, escaped, table},
};

/// Writes each run in full: its sequence diagram, the resulting log and the deciding settings.
pub fn write_text(simulation: &Simulation, style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
    for (index, run) in simulation.runs.iter().enumerate() {
        write_title(run, index, style, out)?;
        writeln!(
            out,
            "{}\n",
            style.fill(&format!("{}: {}", run.fault.name(), run.fault.description()), "", "  ")
        )?;
        if !run.events.is_empty() {
            writeln!(out, "{}\n", diagram::draw(&run.events).join("\n"))?;
            let heading = ["offset", "record", "pid", "epoch", "seq", "transaction"];
            writeln!(out, "{}\n", table(style, heading, run.log.iter().map(log_row)))?;
        }
        write_conclusions(run, style, out)?;
    }
    Ok(())
}

/// Writes a table of faults and outcomes for each producer and release.
pub fn write_table(simulation: &Simulation, style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
    for (index, runs) in simulation.runs.chunk_by(|run, next| title(run) == title(next)).enumerate() {
        write_title(&runs[0], index, style, out)?;
        writeln!(out)?;
        if runs.iter().all(|run| run.outcome == DeliveryOutcome::FailsToStart) {
            write_conclusions(&runs[0], style, out)?;
        } else {
            writeln!(out, "{}", table(style, ["fault", "copies", "outcome for record A"], fault_rows(runs)))?;
        }
    }
    Ok(())
}

pub(super) fn title(run: &FaultRun) -> String {
    let name = run.title.as_ref().map_or_default(|name| format!(" ({name})"));
    format!("{}{name} on {}", run.path, run.client)
}

/// Returns the summary shown below a run's diagram, as `(label, text)` pairs.
pub(super) fn conclusions(run: &FaultRun) -> Vec<(&'static str, String)> {
    let mut lines = vec![("outcome", run.summary.clone())];
    if run.copies.is_some() {
        let records: Vec<String> = run.visible.iter().map(char::to_string).collect();
        let records = if records.is_empty() { "nothing".to_owned() } else { records.join(", ") };
        lines.push(("visible", format!("{records} (read_committed)")));
    }
    lines.extend(run.consumer.clone().map(|consumer| ("consumer", consumer)));
    lines.extend(run.decided_by.iter().map(|cause| ("decided by", describe_setting(cause))));
    lines.extend(
        run.variations
            .iter()
            .map(|other| ("variation", format!("if {}: {}", other.condition, other.summary))),
    );
    lines.extend(run.assumptions.iter().map(|assumption| ("assumes", assumption.clone())));
    lines
}

fn write_title(run: &FaultRun, index: usize, style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
    let bold = if style.color { Style::new().bold() } else { Style::new() };
    let gap = if index == 0 { "" } else { "\n" };
    writeln!(out, "{gap}{bold}{}{bold:#}", style.fill(&escaped(&title(run)), "", "  "))
}

fn write_conclusions(run: &FaultRun, style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
    for (label, text) in conclusions(run) {
        writeln!(out, "{}", style.fill_prose(&escaped(&text), &format!("{label:<12}"), &" ".repeat(12)))?;
    }
    Ok(())
}

fn describe_setting(cause: &DecidingSetting) -> String {
    let DecidingSetting { key, value, path, line, note } = cause;
    let place = path.as_ref().zip(*line).map_or_default(|(path, line)| format!("{path}:{line}: "));
    let value = value.as_ref().map_or_default(|value| format!("={value}"));
    let note = note.as_ref().map_or_default(|note| format!(" ({note})"));
    format!("{place}{key}{value}{note}")
}

/// Returns a row for each fault, or one row if they all have the same outcome.
fn fault_rows(runs: &[FaultRun]) -> Vec<[String; 3]> {
    let mut rows: Vec<_> = runs.iter().map(fault_row).collect();
    if rows.len() > 1 && rows.iter().all(|row| row[1..] == rows[0][1..]) {
        rows.truncate(1);
        rows[0][0] = "every fault".into();
    }
    rows
}

fn fault_row(run: &FaultRun) -> [String; 3] {
    let consumer = run.consumer.as_ref().map_or_default(|consumer| format!(" (with {consumer})"));
    let mut outcome = format!("{}{consumer}", run.summary);
    outcome
        .extend(run.worse_variations().map(|other| format!("\nif {}: {}", other.condition, other.summary)));
    [run.fault.name().to_owned(), format_cell(run.copies), outcome]
}

fn log_row(entry: &LogEntry) -> [String; 6] {
    [
        entry.offset.to_string(),
        entry.record.map_or_else(|| "marker".to_owned(), String::from),
        format_cell(entry.session.map(|session| session.producer_id)),
        format_cell(entry.session.map(|session| session.epoch)),
        format_cell(entry.sequence),
        format_cell(entry.transaction),
    ]
}

fn format_cell(value: Option<impl ToString>) -> String {
    value.map_or_else(|| "-".to_owned(), |value| value.to_string())
}
