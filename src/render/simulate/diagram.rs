//! Draws events as a sequence diagram for a terminal.

use std::collections::BTreeSet;

use crate::engine::simulate::{Actor, Event};

const WIDTH: usize = 80;
/// The number of columns before the first lifeline and after the last.
const MARGIN: usize = 6;
const MAX_SPACING: usize = 48;

/// Returns the participants in `events`, in the diagram's left-to-right order.
pub(super) fn actors(events: &[Event]) -> BTreeSet<Actor> {
    events.iter().flat_map(|event| [Some(event.from), event.to]).flatten().collect()
}

/// Draws the sequence diagram as lines of at most 80 columns.
pub(super) fn draw(events: &[Event]) -> Vec<String> {
    let actors = actors(events);
    let spacing = ((WIDTH - 2 * MARGIN) / (actors.len().max(2) - 1)).min(MAX_SPACING);
    let column = |actor: Actor| MARGIN + spacing * actors.range(..actor).count();

    let mut heading = DiagramRow([' '; WIDTH]);
    let mut lifelines = DiagramRow([' '; WIDTH]);
    for actor in &actors {
        heading.write_centered(column(*actor), &actor.to_string());
        lifelines.write_centered(column(*actor), "│");
    }

    let mut rows = vec![heading];
    for event in events {
        let from = column(event.from);
        let mut row = lifelines;
        if let Some(to) = event.to.map(column) {
            let label = format!(" {}{} ", event.label(), if event.lost { " (lost)" } else { "" });
            row.draw_arrow(from, to, event.lost);

            let fits_on_arrow = label.len() + 4 <= from.abs_diff(to);
            if fits_on_arrow {
                row.write_centered((from + to).div_ceil(2), &label);
            } else {
                let mut above = lifelines;
                above.write(from.min(to) + 1, &label);
                rows.push(above);
            }
        } else {
            row.write_centered(from, &format!("[{}]", event.label()));
        }
        rows.push(row);
    }

    rows.iter().map(|row| String::from_iter(row.0).trim_end().to_owned()).collect()
}

#[derive(Clone, Copy)]
struct DiagramRow([char; WIDTH]);

impl DiagramRow {
    /// Writes text at a column, or further left if it would not fit.
    fn write(&mut self, column: usize, text: &str) {
        let start = column.min(WIDTH.saturating_sub(text.chars().count()));
        for (cell, character) in self.0[start..].iter_mut().zip(text.chars()) {
            *cell = character;
        }
    }

    fn write_centered(&mut self, column: usize, text: &str) {
        self.write(column.saturating_sub(text.chars().count() / 2).max(2), text);
    }

    fn draw_arrow(&mut self, from: usize, to: usize, lost: bool) {
        self.0[from.min(to) + 1..from.max(to)].fill('─');
        let (tail, tip, head) = if from < to { ('├', to - 1, '>') } else { ('┤', to + 1, '<') };
        self.0[from] = tail;
        self.0[tip] = if lost { 'x' } else { head };
    }
}
