//! Draws an SVG chart of the worst stall as one input varies, with the visibility and broker limits.

use std::fmt::Write as _;

use super::{
    draw::{Anchor, MARGIN, WIDTH, line, text},
    line::scale_rounded,
    messages,
};
use crate::analysis::txn_window::{
    answer::Answer,
    inputs::InputName,
    millis::Millis,
    quantity::Quantity,
    vary::{Row, Variation},
    window::Verdict,
};

const HEIGHT: i64 = 240;
const LEFT: i64 = MARGIN + 72;
const RIGHT: i64 = WIDTH - MARGIN - 8;

/// The candidate intervals between grid lines, in milliseconds.
const GRID_STEPS: [i64; 26] = [
    1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 30_000, 60_000, 120_000,
    300_000, 600_000, 1_200_000, 1_800_000, 3_600_000, 7_200_000, 14_400_000, 43_200_000, 86_400_000,
];

/// Draws the chart for one varied input below `top`. Returns the y coordinate of its bottom edge.
pub(super) fn draw(variation: &Variation, answer: &Answer, top: i64, out: &mut String) -> i64 {
    let [first, .., last] = variation.rows.as_slice() else { return top };
    let frame = PlotArea::of(variation, first.at.raw(), last.at.raw(), top + 24);
    let input_name = answer.word_for(variation.input);
    text(out, MARGIN, top, "strong", Anchor::Start, &format!("worst stall as the {input_name} changes"));

    frame.draw_bands(variation, out);
    frame.draw_grid(out);
    frame.draw_ticks(variation, input_name, out);

    frame.draw_polyline("curve", variation, |row| Some(row.stall), out);
    frame.draw_polyline("limit", variation, |row| row.inputs.visibility, out);
    frame.draw_polyline("broker", variation, |row| Some(stall_at_broker_max(row)), out);
    frame.label_limits(variation, out);
    for crossing in &variation.crossings {
        frame.draw_crossing(variation, crossing.at, out);
    }

    let mut bottom = frame.bottom + 40;
    for crossing in &variation.crossings {
        bottom += 18;
        let caption = messages::crossing(crossing, variation.input, answer.inputs.headroom);
        text(out, LEFT, bottom, "", Anchor::Start, &caption);
    }
    bottom
}

/// Returns the worst stall when the timeout equals the broker's maximum.
fn stall_at_broker_max(row: &Row) -> Millis {
    Millis::from_wide(row.inputs.broker_max.wide() + row.inputs.sweep.wide())
}

struct PlotArea {
    from: i64,
    to: i64,
    max_stall: i64,
    top: i64,
    bottom: i64,
}

impl PlotArea {
    fn of(variation: &Variation, from: i64, to: i64, top: i64) -> Self {
        let max_of = |pick: fn(&Row) -> Option<Millis>| {
            variation.rows.iter().filter_map(pick).map(Millis::get).max().unwrap_or(0)
        };
        let stall = max_of(|row| Some(row.stall)).max(max_of(|row| row.inputs.visibility));
        let broker = max_of(|row| Some(stall_at_broker_max(row)));
        // Include the broker's limit in the scale only if it is not far above everything else.
        let max_stall = if broker <= stall.saturating_mul(3) { stall.max(broker) } else { stall };
        Self {
            from,
            to,
            max_stall: max_stall.saturating_add(max_stall / 10).max(1),
            top,
            bottom: top + HEIGHT,
        }
    }

    fn x_position(&self, raw: i64) -> i64 {
        LEFT + scale_rounded(raw - self.from, self.to - self.from, RIGHT - LEFT)
    }

    fn y_position(&self, value: Millis) -> i64 {
        (self.bottom - scale_rounded(value.get(), self.max_stall, HEIGHT)).max(self.top)
    }

    fn is_in_range(&self, value: Millis) -> bool {
        value.get() <= self.max_stall
    }

    /// Shades the chart's background by verdict. Each band ends at the exact value where the verdict changes.
    fn draw_bands(&self, variation: &Variation, out: &mut String) {
        let mut edges = vec![self.from, self.to];
        let crossings = variation.crossings.iter().map(|crossing| crossing.at.raw());
        edges.extend(crossings.filter(|raw| (self.from..self.to).contains(raw)));
        edges.sort_unstable();
        edges.dedup();

        for edge in edges.windows(2) {
            let middle = edge[0] + (edge[1] - edge[0]) / 2;
            let verdict = variation.row_at(middle).window.verdict;
            let class = match verdict {
                Verdict::Fits => "good",
                Verdict::HeadroomLost => "warn",
                Verdict::NoLegalValue => "bad",
            };
            let name = verdict.description();

            let left = self.x_position(edge[0]);
            let width = self.x_position(edge[1]) - self.x_position(edge[0]);
            let _ = writeln!(
                out,
                "<rect class=\"band {class}\" x=\"{left}\" y=\"{}\" width=\"{width}\" height=\"{HEIGHT}\"/>",
                self.top
            );
            if width > 8 * i64::try_from(name.len()).unwrap_or(0) {
                text(out, left + width / 2, self.bottom - 8, class, Anchor::Middle, name);
            }
        }
    }

    fn draw_grid(&self, out: &mut String) {
        let step = GRID_STEPS
            .into_iter()
            .find(|step| self.max_stall / step <= 6)
            .unwrap_or(self.max_stall / 5)
            .max(1);
        let mut value = 0;
        while value <= self.max_stall {
            let y = self.y_position(Millis::new(value));
            line(out, "grid", (LEFT, y), (RIGHT, y));
            text(out, LEFT - 8, y + 4, "dim", Anchor::End, &Millis::new(value).to_string());
            value += step;
        }
    }

    fn draw_ticks(&self, variation: &Variation, word: &str, out: &mut String) {
        let every = variation.rows.len().div_ceil(8);
        for row in variation.rows.iter().step_by(every) {
            let x = self.x_position(row.at.raw());
            line(out, "axis", (x, self.bottom), (x, self.bottom + 5));
            text(out, x, self.bottom + 20, "dim", Anchor::Middle, &row.at.format_with_unit(9));
        }
        text(out, RIGHT, self.bottom + 38, "dim", Anchor::End, word);
    }

    fn draw_polyline(
        &self,
        class: &str,
        variation: &Variation,
        value: impl Fn(&Row) -> Option<Millis>,
        out: &mut String,
    ) {
        let points: Vec<String> = variation
            .rows
            .iter()
            .filter_map(|row| Some((row, value(row)?)))
            .filter(|(_, value)| self.is_in_range(*value))
            .map(|(row, value)| format!("{},{}", self.x_position(row.at.raw()), self.y_position(value)))
            .collect();
        if points.len() > 1 {
            let _ = writeln!(out, "<polyline class=\"{class}\" points=\"{}\"/>", points.join(" "));
        }
    }

    /// Labels each limit line at the end that is farther from the curve.
    fn label_limits(&self, variation: &Variation, out: &mut String) {
        let [first, .., last] = variation.rows.as_slice() else { return };
        let place = |limit: &dyn Fn(&Row) -> Option<Millis>| {
            let far = |row: &Row| limit(row).map(|limit| (limit.get() - row.stall.get()).abs());
            let at_end = far(last) > far(first);
            let value = limit(if at_end { last } else { first }).filter(|value| self.is_in_range(*value))?;
            let (x, anchor) = if at_end { (RIGHT - 6, Anchor::End) } else { (LEFT + 6, Anchor::Start) };
            Some((x, self.y_position(value) - 5, anchor))
        };

        let readers = place(&|row| row.inputs.visibility);
        if let Some((x, y, anchor)) = readers {
            let what = match first.inputs.visibility {
                Some(value) if variation.input != InputName::Visibility => {
                    format!("visibility limit {value}")
                }
                _ => "visibility limit".to_owned(),
            };
            text(out, x, y, "halo bad", anchor, &what);
        }

        let overlaps_readers = |y: i64| readers.is_some_and(|(_, other, _)| (other - y).abs() < 16);
        if let Some((x, y, anchor)) = place(&|row| Some(stall_at_broker_max(row)))
            && !overlaps_readers(y)
        {
            text(out, x, y, "halo dim", anchor, "broker maximum + sweep");
        }
    }

    fn draw_crossing(&self, variation: &Variation, at: Quantity, out: &mut String) {
        if !(self.from..=self.to).contains(&at.raw()) {
            return;
        }
        let row = variation.row_at(at.raw());
        let x = self.x_position(at.raw());
        let y = self.y_position(row.stall);
        line(out, "stem", (x, self.top), (x, self.bottom));
        if row.window.verdict == Verdict::Fits {
            let _ = writeln!(out, "<circle class=\"present\" cx=\"{x}\" cy=\"{y}\" r=\"5\"/>");
        }
        let label = at.format_with_unit(3);
        let (anchor, at) = if x < RIGHT - 60 { (Anchor::Start, x + 5) } else { (Anchor::End, x - 5) };
        text(out, at, self.bottom - 26, "halo strong", anchor, &label);
    }
}
