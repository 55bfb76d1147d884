//! Renders the dialogue's plan: the window, each change with its file, the lines to paste, and the price.

use std::io::{self, Write};

use anstyle::Style;

use super::{messages, summary, text::Page};
use crate::{
    analysis::txn_window::{
        advice::{Advice, Solution},
        millis::Millis,
        note::Note,
        pause::PauseLimit,
        window::Verdict,
    },
    base::sort::unique_in_order,
    kafka::Role,
    render::{TextStyle, escaped},
};

const SAVED_INPUTS: &str = "these inputs, so that the hook checks the window";

/// The changes that the dialogue proposes.
pub(crate) struct PlanView {
    pub(crate) settings: Vec<SettingChange>,
    /// The file that gets the inputs.
    pub(crate) config_file: Option<String>,
    /// Whether one of the settings is the timeout, so that its row shows the current value.
    pub(crate) writes_timeout: bool,
    pub(crate) lines_to_paste: Vec<LineToPaste>,
    pub(crate) price: String,
}

/// A setting that the user has to write.
#[derive(PartialEq, Eq)]
pub(crate) struct LineToPaste {
    /// The file that takes the line, if it is known and has the line's syntax.
    file: Option<String>,
    /// Says where the line goes: in place of which line of the file, or else for which client.
    label: String,
    text: String,
}

impl LineToPaste {
    pub(crate) fn for_timeout(key: &str, timeout: Millis) -> Self {
        Self { file: None, label: Role::Producer.to_string(), text: timeout.format_assignment(key) }
    }

    /// Returns `None` for a limit that no line can raise.
    pub(crate) fn for_limit(limit: &PauseLimit) -> Option<Self> {
        limit.required?;
        let file = if limit.suits_file { limit.path.clone() } else { None };

        let place = match (&file, &limit.path, limit.line_number) {
            (Some(_), _, Some(line)) => format!("line {line}"),
            (Some(_), _, None) => "add".into(),
            (None, Some(path), Some(line)) => format!("{} at {path}:{line}", limit.client),
            (None, ..) => limit.client.to_string(),
        };
        Some(Self { file, label: place + &limit.condition(), text: limit.setting() })
    }
}

#[derive(PartialEq, Eq)]
pub(crate) struct SettingChange {
    pub(crate) file: String,
    pub(crate) key: String,
    pub(crate) old: Option<i64>,
    pub(crate) new: i64,
}

/// Writes the number line, the window, the plan and the solution's notes. The number line comes first, so that it is
/// what scrolls away.
pub(crate) fn write(
    solution: &Solution,
    plan: &PlanView,
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    let answer = solution.answer();
    let mut rows = summary::window_rows(solution);
    if !matches!(solution.advice, Advice::Set(_)) {
        rows.push(summary::advice_row(solution));
    }
    if !plan.writes_timeout {
        rows.extend(summary::current_row(solution, solution.advice));
    }
    rows.extend(summary::poll_interval_row(answer));

    let mut page = Page::new(style, out);
    page.write_number_line(answer, solution.advice)?;
    page.write_summary(&rows)?;
    page.write_constraints(answer, false)?;

    if answer.judgement.is_none()
        && let Some(message) = messages::default_value(answer)
    {
        page.fill("", "", &message, Style::new())?;
    }

    write_changes(plan, style, out)?;
    write_notes(&answer.notes, style, out)
}

/// Writes the number line and the window for inputs that leave no fitting timeout. `other_changes` are sentences about
/// the changes that would help, and that the dialogue cannot make.
pub(crate) fn write_without_fit(
    solution: &Solution,
    other_changes: &[String],
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    let answer = solution.answer();
    let mut rows = summary::window_rows(solution);
    rows.extend(summary::current_row(solution, Advice::None));
    rows.extend(summary::poll_interval_row(answer));

    let reason = match answer.window.verdict {
        Verdict::HeadroomLost => {
            format!(": {}× headroom needs {}", answer.inputs.headroom, answer.window.required)
        }
        Verdict::NoLegalValue | Verdict::Fits => String::new(),
    };
    let mut sentences = vec![format!("No timeout fits{reason}.")];
    sentences.extend_from_slice(other_changes);

    let mut page = Page::new(style, out);
    page.write_number_line(answer, Advice::None)?;
    page.write_summary(&rows)?;
    page.write_constraints(answer, false)?;
    page.fill("", "", &escaped(&sentences.join(" ")), Style::new())?;
    page.write_notes(answer.notes.iter())
}

/// Writes one row for each change, the lines to paste, and the price.
pub(crate) fn write_changes(plan: &PlanView, style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
    let rows = change_rows(plan);
    if !rows.is_empty() || !plan.lines_to_paste.is_empty() {
        writeln!(out)?;
    }

    write_rows(&rows, style, out)?;
    write_lines_to_paste(&plan.lines_to_paste, style, out)?;

    if plan.price.is_empty() {
        return Ok(());
    }
    writeln!(out)?;
    Page::new(style, out).fill("", "", &plan.price, Style::new())
}

/// Writes the changes beside their files. If one column of files is too wide, each file gets its own width, or else a row
/// of its own.
fn write_rows(rows: &[(String, String)], style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
    let files = rows.iter().map(|(file, _)| width(file)).max().unwrap_or(0);
    let is_too_wide = rows.iter().any(|(_, change)| files + 2 + width(change) > style.width);

    for of_file in rows.chunk_by(|(file, _), (next_file, _)| file == next_file) {
        let file = of_file[0].0.as_str();
        let changes: Vec<_> = of_file.iter().map(|(_, change)| change).collect();

        let column = if is_too_wide { width(file) } else { files };
        if changes.iter().all(|change| column + 2 + width(change) <= style.width) {
            for (index, change) in changes.iter().enumerate() {
                writeln!(out, "{:<column$}  {change}", if index == 0 { file } else { "" })?;
            }
        } else {
            writeln!(out, "{file}")?;
            changes.iter().try_for_each(|change| writeln!(out, "  {change}"))?;
        }
    }
    Ok(())
}

/// Writes the lines by file. A setting ends its row and is never wrapped, so that it can be copied.
pub(crate) fn write_lines_to_paste(
    lines: &[LineToPaste],
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    for file in unique_in_order(lines.iter().map(|line| &line.file)) {
        let lines = unique_in_order(lines.iter().filter(|line| line.file == *file));
        let place = file.as_ref().map_or_default(|file| format!(" yourself in {}", escaped(file)));
        Page::new(style, out).fill("", "", &format!("Set these lines{place}:"), Style::new())?;

        let labels = lines.iter().map(|line| width(&line.label)).max().unwrap_or(0);
        for LineToPaste { label, text, .. } in lines {
            let [label, text] = [label, text].map(|part| escaped(part));
            let layouts = [format!("  {label:<labels$}  {text}"), format!("  {label}  {text}")];
            match layouts.into_iter().find(|row| width(row) <= style.width) {
                Some(row) => writeln!(out, "{row}")?,
                None => writeln!(out, "  {label}\n{text}")?,
            }
        }
    }
    Ok(())
}

pub(crate) fn write_notes(notes: &[Note], style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
    Page::new(style, out).write_notes(notes.iter())
}

/// Returns each change with its file. The values are in columns.
fn change_rows(plan: &PlanView) -> Vec<(String, String)> {
    let old_value = |change: &SettingChange| change.old.map_or_else(|| "?".into(), |old| old.to_string());
    let keys = plan.settings.iter().map(|change| width(&change.key)).max().unwrap_or(0);
    let values = plan.settings.iter().map(|change| old_value(change).len()).max().unwrap_or(0);

    let mut rows = Vec::new();
    for change in &plan.settings {
        let text =
            format!("{:<keys$}  {:>values$} → {}", escaped(&change.key), old_value(change), change.new);
        rows.push((escaped(&change.file).into_owned(), text));
    }
    if let Some(file) = &plan.config_file {
        rows.push((escaped(file).into_owned(), SAVED_INPUTS.into()));
    }
    rows
}

fn width(text: &str) -> usize {
    text.chars().count()
}
