//! Renders the dialogue's plan: the window, each change with its file, and the price.

use std::io::{self, Write};

use anstyle::Style;

use super::{summary, text::Page};
use crate::{
    render::{TextStyle, escaped},
    txn_window::{advice::Solution, millis::Millis},
};

/// The changes that the dialogue proposes.
pub(crate) struct PlanView {
    pub(crate) settings: Vec<SettingChange>,
    /// The file that gets the inputs.
    pub(crate) config_file: Option<String>,
    /// Whether one of the settings makes the timeout fit, so that the advice needs no row of its own.
    pub(crate) makes_timeout_fit: bool,
    pub(crate) price: String,
}

#[derive(PartialEq, Eq)]
pub(crate) struct SettingChange {
    pub(crate) file: String,
    pub(crate) key: String,
    pub(crate) old: Option<Millis>,
    pub(crate) new: Millis,
}

/// Writes the window, the plan and the solution's notes.
pub(crate) fn write(
    solution: &Solution,
    plan: &PlanView,
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    let answer = solution.answer();
    let rows = if plan.makes_timeout_fit {
        summary::window_rows(solution).into_iter().chain(summary::poll_interval_row(answer)).collect()
    } else {
        summary::rows(solution)
    };

    let mut page = Page::new(style, out);
    page.write_unit_warnings(&answer.notes)?;
    page.write_summary(&rows)?;
    page.write_number_line(answer, solution.advice)?;
    page.write_constraints_and_remedies(answer, false)?;
    if !answer.mends.is_empty() {
        writeln!(out)?;
    }

    write_changes(plan, style, out)?;
    Page::new(style, out).write_other_notes(&answer.notes)
}

/// Writes one row for each change, and then the price. A file gets a row of its own if the rows would be too long.
pub(crate) fn write_changes(plan: &PlanView, style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
    let rows = change_rows(plan);
    let files = rows.iter().map(|(file, _)| width(file)).max().unwrap_or(0);
    let is_too_wide = rows.iter().any(|(_, change)| files + 2 + width(change) > style.width);

    let mut previous = None;
    for (file, change) in &rows {
        let is_first = previous.replace(file) != Some(file);
        match (is_too_wide, is_first) {
            (true, true) => writeln!(out, "{file}\n  {change}")?,
            (true, false) => writeln!(out, "  {change}")?,
            (false, true) => writeln!(out, "{file:<files$}  {change}")?,
            (false, false) => writeln!(out, "{:<files$}  {change}", "")?,
        }
    }

    if plan.price.is_empty() {
        return Ok(());
    }
    writeln!(out)?;
    Page::new(style, out).fill("", "", &plan.price, Style::new())
}

/// Returns each change with its file. The values are in columns.
fn change_rows(plan: &PlanView) -> Vec<(String, String)> {
    let old_value =
        |change: &SettingChange| change.old.map_or_else(|| "?".into(), |old| old.get().to_string());
    let keys = plan.settings.iter().map(|change| width(&change.key)).max().unwrap_or(0);
    let values = plan.settings.iter().map(|change| old_value(change).len()).max().unwrap_or(0);

    let mut rows = Vec::new();
    for change in &plan.settings {
        let text =
            format!("{:<keys$}  {:>values$} → {}", escaped(&change.key), old_value(change), change.new.get());
        rows.push((escaped(&change.file).into_owned(), text));
    }
    if let Some(file) = &plan.config_file {
        rows.push((escaped(file).into_owned(), "these inputs, so that the hook checks the window".into()));
    }
    rows
}

fn width(text: &str) -> usize {
    text.chars().count()
}
