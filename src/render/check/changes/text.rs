//! The table of changed values for a terminal.

use std::io::{self, Write};

use textwrap::core::display_width;

use super::{ChangeRow, Detail, MAX_SHOWN, MAX_VALUE_CHARS, introduce_uncompared, rows, shorten::shorten};
use crate::{
    analysis::report::{UncomparedFile, ValueChanges},
    base::text::{and_more, pluralize},
    render::{TextStyle, escaped},
};

const INDENT: &str = "  ";
const CONTINUATION: &str = "      ";
const ARROW: &str = " → ";
/// One long key or pair of values must not push the columns of all rows to the right.
const MAX_ALIGNED_CHARS: usize = 30;

/// Writes the table, unless no setting changes.
pub(crate) fn write_changes(
    changes: &ValueChanges,
    is_verbose: bool,
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    let mut rows = rows(&changes.clients);
    if rows.is_empty() && changes.not_compared.is_empty() {
        return Ok(());
    }
    let omitted = if is_verbose { 0 } else { rows.len().saturating_sub(MAX_SHOWN) };
    rows.truncate(rows.len() - omitted);

    let cells: Vec<_> = rows.iter().map(|row| cells_of(row, is_verbose, style.width)).collect();
    let widths = [0, 1].map(|column| {
        let widths = cells.iter().map(|cells| display_width(&cells[column]));
        widths.filter(|width| *width <= MAX_ALIGNED_CHARS).max().unwrap_or(0)
    });

    writeln!(out, "Changed values")?;
    for cells in &cells {
        write_row(cells, widths, style, out)?;
    }
    if omitted > 0 {
        writeln!(out, "{INDENT}… and {}; use -v", pluralize(omitted, "more row"))?;
    }
    if !changes.not_compared.is_empty() {
        let sentence = describe_uncompared(&changes.not_compared, is_verbose);
        writeln!(out, "{}", style.fill(&escaped(&sentence), INDENT, CONTINUATION))?;
    }
    writeln!(out)
}

fn cells_of(row: &ChangeRow, is_verbose: bool, width: usize) -> [String; 3] {
    let detail = match &row.detail {
        Detail::Prose(words) => words.clone(),
        Detail::Values(values) => {
            // Both values fit on a line of their own, each between two ellipses. A short one leaves its room to the other.
            let room = width.saturating_sub(CONTINUATION.len() + display_width(ARROW) + 4);
            let shortest = values.iter().map(|value| value.chars().count()).min().unwrap_or(0);
            shorten(values, (room / 2).max(room.saturating_sub(shortest)).min(MAX_VALUE_CHARS)).join(ARROW)
        }
    };
    let place = match &row.places[..] {
        [first, others @ ..] if is_verbose => format!(" ({first}{})", and_more(others.len())),
        _ => String::new(),
    };
    [&row.subject, &detail, &format!("{}{place}", row.clients)].map(|cell| escaped(cell).into_owned())
}

/// Writes the cells side by side as far as they fit, and the others below.
fn write_row(
    [subject, detail, clients]: &[String; 3],
    [subject_width, detail_width]: [usize; 2],
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    let mut line = format!("{INDENT}{subject:subject_width$}");
    for (cell, width) in [(detail, detail_width), (clients, 0)] {
        if display_width(&line) + INDENT.len() + display_width(cell) <= style.width {
            line = format!("{line}{INDENT}{cell:width$}");
        } else if !cell.is_empty() {
            writeln!(out, "{}", line.trim_end())?;
            line = style.fill(cell, CONTINUATION, CONTINUATION);
        }
    }
    writeln!(out, "{}", line.trim_end())
}

fn describe_uncompared(files: &[UncomparedFile], is_verbose: bool) -> String {
    let named = if is_verbose { files } else { &files[..files.len().min(MAX_SHOWN)] };
    let name = |file: &UncomparedFile| match file.lines.first() {
        Some(line) => format!("{}:{line}", file.path),
        None => file.path.clone(),
    };
    let places: Vec<_> = named.iter().map(name).collect();
    format!("{}: {}{}", introduce_uncompared(files), places.join(", "), and_more(files.len() - named.len()))
}
