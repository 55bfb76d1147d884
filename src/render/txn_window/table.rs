//! The table for `--vary`, with a row for each value of the varied input.

use comfy_table::{CellAlignment, ColumnConstraint, ContentArrangement, LineStyle, Table, TableStyle, Width};

use crate::analysis::txn_window::{answer::Answer, millis::Millis, vary::Variation};

/// Returns the table's heading and rows, shared by all output formats.
#[must_use]
pub(super) fn cells(variation: &Variation, answer: &Answer) -> (Vec<String>, Vec<Vec<String>>) {
    let shows_visibility = variation.rows.iter().any(|row| row.spare.is_some());
    let exceeds_broker_max = variation.rows.iter().any(|row| row.excess().broker_max.is_some());
    let shows_broker_max = exceeds_broker_max || !shows_visibility;

    let mut heading = vec![
        answer.word_for(variation.input).to_owned(),
        format!("timeout ×{}", answer.inputs.headroom),
        "worst stall".to_owned(),
    ];
    if variation.input == crate::analysis::txn_window::inputs::InputName::Headroom {
        "timeout".clone_into(&mut heading[1]);
    }

    if shows_visibility {
        heading.push("vs visibility".to_owned());
    }
    if shows_broker_max {
        heading.push("vs broker max".to_owned());
    }
    heading.push("verdict".to_owned());

    let rows = variation
        .rows
        .iter()
        .map(|row| {
            let mut cells = vec![row.at.to_string(), row.window.required.to_string(), row.stall.to_string()];
            if shows_visibility {
                cells.push(row.spare.map_or_default(format_margin));
            }
            if shows_broker_max {
                cells.push(format_margin(Millis::from_wide(
                    row.inputs.broker_max.wide() - row.window.required.wide(),
                )));
            }
            cells.push(row.window.verdict.description().to_owned());
            cells
        })
        .collect();
    (heading, rows)
}

/// Formats the margin to a limit: `26 s under`, `at the limit` or `34 s over`.
fn format_margin(spare: Millis) -> String {
    match spare.get() {
        0 => "at the limit".to_owned(),
        1.. => format!("{spare} under"),
        _ => format!("{} over", spare.abs()),
    }
}

/// The minimum terminal width at which all table columns are shown.
const FULL_TABLE_WIDTH: usize = 76;

/// A table style whose only border is a line under the heading.
const RULED: TableStyle = TableStyle::new().header_separator(LineStyle::none().fill('─'));

/// Renders the table as lines of at most `width` columns, unless a word is too long to wrap.
#[must_use]
pub(super) fn render(variation: &Variation, answer: &Answer, width: usize) -> Vec<String> {
    let (mut heading, mut rows) = cells(variation, answer);
    if width < FULL_TABLE_WIDTH {
        // Keep the stall and visibility columns.
        let has_both_limits = heading.len() > 5;
        let is_dropped =
            |name: &str| name.starts_with("timeout") || (name == "vs broker max" && has_both_limits);
        let keep: Vec<bool> = heading.iter().map(|name| !is_dropped(name)).collect();
        for cells in std::iter::once(&mut heading).chain(&mut rows) {
            let mut keep = keep.iter();
            cells.retain(|_| keep.next().is_none_or(|keep| *keep));
        }
    }

    let columns = heading.len();
    let mut table = Table::new();
    table
        .load_style(RULED)
        .set_content_arrangement(ContentArrangement::Dynamic)
        .set_width(u16::try_from(width).unwrap_or(u16::MAX))
        .set_header(heading);
    for row in rows {
        table.add_row(row);
    }

    for column in 0..columns - 1 {
        if let Some(column) = table.column_mut(column) {
            column.set_cell_alignment(CellAlignment::Right);
        }
    }
    if let Some(verdict) = table.column_mut(columns - 1) {
        verdict.set_constraint(ColumnConstraint::LowerBoundary(Width::Fixed(16)));
    }
    table.lines().collect()
}
