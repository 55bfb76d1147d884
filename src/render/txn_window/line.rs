//! Draws the number line that shows the floor, default, recommendation, ceiling, broker maximum and checked
//! timeout, scaled to the available width.

use anstyle::{AnsiColor, Style};

use super::labels::Label;
use crate::analysis::txn_window::{advice::Advice, answer::Answer, millis::Millis};

/// The meaning of a point on the number line. If two marks fall on the same column, the greater one is drawn.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Mark {
    /// The broker's maximum transaction timeout.
    BrokerMax,
    /// The default timeout.
    Default,
    /// The upper end of the window.
    Ceiling,
    /// The lower end of the window.
    Floor,
    /// The recommended timeout.
    Recommended,
    /// The current timeout, which is being checked.
    Present,
}

impl Mark {
    /// Returns the label shown below the number line.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::BrokerMax => "broker maximum",
            Self::Default => "default",
            Self::Ceiling => "ceiling",
            Self::Floor => "floor",
            Self::Recommended => "recommended",
            Self::Present => "current",
        }
    }

    const fn glyph(self) -> char {
        match self {
            Self::BrokerMax => '┤',
            Self::Default => '┼',
            Self::Ceiling => '┫',
            Self::Floor => '┣',
            Self::Recommended => '◆',
            Self::Present => '●',
        }
    }
}

pub(super) const BEST_AVAILABLE: &str = "best available";

/// A value on the number line, with all the marks that have that value.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Point {
    /// The timeout at this point.
    pub value: Millis,
    /// The marks at this point, most important first.
    pub marks: Vec<Mark>,
}

impl Point {
    /// Returns the point's label, such as `ceiling = broker maximum`.
    #[must_use]
    pub fn name(&self) -> String {
        let names: Vec<&str> = self.marks.iter().map(|mark| mark.name()).collect();
        names.join(" = ")
    }

    /// Returns the names of the marks. An advised timeout that does not fit is only the best available.
    pub(super) fn names_in(&self, answer: &Answer) -> Vec<&'static str> {
        let is_best = |mark: &Mark| *mark == Mark::Recommended && self.value < answer.window.required;
        self.marks.iter().map(|mark| if is_best(mark) { BEST_AVAILABLE } else { mark.name() }).collect()
    }
}

/// Returns the points of the number line in ascending order, merging equal values and omitting negative ones.
#[must_use]
pub fn points(answer: &Answer) -> Vec<Point> {
    points_with_advice(answer, Advice::of(answer))
}

pub(super) fn points_with_advice(answer: &Answer, advice: Advice) -> Vec<Point> {
    let window = &answer.window;
    let mut marked = vec![
        (window.floor, Mark::Floor),
        (window.ceiling, Mark::Ceiling),
        (answer.default_timeout, Mark::Default),
        (answer.inputs.broker_max, Mark::BrokerMax),
    ];
    if let Advice::Set(value) = advice {
        marked.push((value, Mark::Recommended));
    }
    marked.extend(answer.judgement.as_ref().map(|assessment| (assessment.timeout, Mark::Present)));

    marked.retain(|(value, mark)| {
        *value >= Millis::ZERO && !(*mark == Mark::Default && answer.is_timeout_unknown())
    });
    marked.sort_by_key(|(value, mark)| (*value, std::cmp::Reverse(*mark)));

    let mut points: Vec<Point> = Vec::new();
    for (value, mark) in marked {
        match points.last_mut().filter(|point| point.value == value) {
            Some(point) => point.marks.push(mark),
            None => points.push(Point { value, marks: vec![mark] }),
        }
    }
    points
}

/// Maps values to positions in `0..=length`, with an axis break before the last point if it is far from the
/// others.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Scale {
    length: i64,
    full: i64,
    /// The axis break, if any, as `(largest value, start position)`.
    pub broken: Option<(Millis, i64)>,
}

impl Scale {
    /// Creates a scale that spreads the ascending `values` over `length`.
    #[must_use]
    pub fn of(values: &[Millis], length: i64) -> Self {
        let last = values.last().map_or(1, |value| value.get()).max(1);
        let before =
            values.iter().rev().map(|value| value.get()).find(|value| *value < last).unwrap_or(last).max(1);
        if last / 3 <= before {
            return Self { length, full: last, broken: None };
        }
        let full = before.saturating_add(before / 3).max(1);
        let from = scale_rounded(before, full, length);
        Self { length, full, broken: Some((Millis::new(last), from)) }
    }

    /// Returns the position of `value` on the axis.
    #[must_use]
    pub fn at(&self, value: Millis) -> i64 {
        match self.broken {
            Some((last, _)) if value >= last => self.length,
            _ => scale_rounded(value.get(), self.full, self.length).min(self.length),
        }
    }
}

/// Returns `value * length / full`, rounded to the nearest integer.
pub(super) fn scale_rounded(value: i64, full: i64, length: i64) -> i64 {
    let value = i128::from(value);
    let full = i128::from(full.max(1));
    let length = i128::from(length);
    i64::try_from((2 * value * length + full).div_euclid(2 * full)).unwrap_or(0)
}

/// One character of the diagram and its style.
type StyledChar = (char, Style);

/// Draws the number line in `width` columns, with values above the axis and names below. Returns no rows if
/// the longest name does not fit.
#[must_use]
pub fn draw(answer: &Answer, width: usize) -> Vec<Vec<StyledChar>> {
    draw_with_advice(answer, Advice::of(answer), width)
}

pub(super) fn draw_with_advice(answer: &Answer, advice: Advice, width: usize) -> Vec<Vec<StyledChar>> {
    let points = points_with_advice(answer, advice);
    let longest =
        points.iter().map(|point| point.names_in(answer).join(" = ").chars().count()).max().unwrap_or(0);
    if width <= longest.max(24) {
        return Vec::new();
    }

    let values: Vec<Millis> = points.iter().map(|point| point.value).collect();
    let scale = Scale::of(&values, i64::try_from(width - 1).unwrap_or(i64::MAX));
    let column = |value: Millis| usize::try_from(scale.at(value)).unwrap_or(0);

    let mut axis = vec![('─', dim_style()); width];
    axis[0] = ('├', dim_style());
    if let Some((_, from)) = scale.broken {
        let from = usize::try_from(from).unwrap_or(0) + 1;
        axis[from..].fill(('╌', dim_style()));
        let middle = usize::midpoint(from, width);
        axis[middle - 1..=middle].fill(('╱', dim_style()));
    }

    let floor = column(answer.window.floor);
    let ceiling = column(answer.window.ceiling.max(Millis::ZERO));
    if answer.window.floor <= answer.window.ceiling {
        axis[floor..=ceiling].fill(('━', success_style()));
    } else {
        axis[ceiling..=floor].fill(('┄', error_style()));
    }

    let labels: Vec<Label> = points
        .iter()
        .map(|point| Label {
            at: column(point.value),
            above: point.value.to_string(),
            below: point.names_in(answer).join(" = "),
            style: mark_style(point.marks[0]),
        })
        .collect();

    // Draw the most important marks last.
    let mut glyphs: Vec<(Mark, usize)> =
        points.iter().map(|point| (point.marks[0], column(point.value))).collect();
    glyphs.sort_unstable();
    for (mark, at) in glyphs {
        axis[at] = (mark.glyph(), mark_style(mark));
    }
    add_labels(axis, &labels)
}

fn dim_style() -> Style {
    Style::new().dimmed()
}

fn success_style() -> Style {
    AnsiColor::Green.on_default()
}

fn error_style() -> Style {
    AnsiColor::Red.on_default()
}

fn mark_style(mark: Mark) -> Style {
    match mark {
        Mark::BrokerMax | Mark::Default => dim_style(),
        Mark::Floor | Mark::Ceiling => Style::new(),
        Mark::Recommended => success_style().bold(),
        Mark::Present => AnsiColor::Cyan.on_default().bold(),
    }
}

/// Adds values above the axis and names below it, with a stem to each label that is not next to the axis.
fn add_labels(axis: Vec<StyledChar>, labels: &[Label]) -> Vec<Vec<StyledChar>> {
    let width = axis.len();
    let places = super::labels::arrange(labels, width);
    if places.len() < labels.len() {
        return Vec::new();
    }

    let rows = places.iter().map(|place| place.row + 1).max().unwrap_or(0);
    let blank = vec![(' ', Style::new()); width];
    let mut above = vec![blank.clone(); rows];
    let mut below = vec![blank; rows];

    for (label, place) in labels.iter().zip(&places) {
        for (side, text, from) in
            [(&mut above, &label.above, place.above), (&mut below, &label.below, place.below)]
        {
            for line in &mut side[..place.row] {
                line[label.at] = ('│', dim_style());
            }
            for (cell, character) in side[place.row][from..].iter_mut().zip(text.chars()) {
                *cell = (character, label.style);
            }
        }
    }
    above.into_iter().rev().chain([axis]).chain(below).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::txn_window::{inputs::InputName, testing::solve_example};

    fn render_lines(changes: &[(InputName, i64)], width: usize) -> Vec<String> {
        let lines = draw(&solve_example(changes), width);
        lines
            .iter()
            .map(|line| {
                line.iter().map(|(character, _)| *character).collect::<String>().trim_end().to_owned()
            })
            .collect()
    }

    #[test]
    fn draws_the_example_in_76_columns() {
        assert_eq!(
            render_lines(&[], 76),
            [
                "   60 s          222 s           450 s  470 s                          900 s",
                "├────┼─────────────┣━━━━━━━━━━━━━━━━━━◆┫───────────────────────────────────┤",
                "  default        floor     recommended  ceiling               broker maximum",
            ]
        );
    }

    #[test]
    fn distant_maximum_adds_an_axis_break() {
        let lines = render_lines(&[(InputName::BrokerMax, 86_400)], 60);
        let axis = lines.iter().find(|line| line.starts_with('├')).unwrap();
        assert!(axis.contains("╱╱") && axis.ends_with('┤'), "{axis}");
    }

    #[test]
    fn output_never_exceeds_the_width() {
        for changes in [
            &[][..],
            &[(InputName::Restart, 720)],
            &[(InputName::Timeout, 0)],
            &[(InputName::Timeout, 3_000_000)],
            &[(InputName::Visibility, 5)],
        ] {
            for width in (0..130).step_by(3) {
                for line in render_lines(changes, width) {
                    assert!(line.chars().count() <= width, "{width}: {line}");
                }
            }
        }
    }
}
