//! Renders a transaction window for a terminal: the summary, the number line and the explanatory statements.

use std::io::{self, Write};

use anstyle::{AnsiColor, Style};

use super::{
    line, messages,
    summary::{self, SummaryRow},
    table,
};
use crate::{
    analysis::{
        finding::Severity,
        txn_window::{
            advice::{Advice, Solution},
            answer::Answer,
            inputs::InputName,
            latencies::Percentile,
            millis::group_thousands,
            note::Note,
            sources::{Candidate, Origin},
        },
    },
    render::{TextStyle, check::severity_style, escaped},
};

/// The separator between the titles of a merged window. Text output gives each title a line.
pub(super) const TITLE_SEPARATOR: &str = "; also ";

/// The maximum output width, because longer lines are harder to read.
const MAX_WIDTH: usize = 100;

const MARGIN: &str = "  ";

/// Writes the full text report, including the derivation.
pub fn text(answer: &Answer, style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
    write(&Solution::new(answer.clone(), None), true, style, out)
}

/// Writes the summary and the number line. Includes the derivation if `verbose` is set.
pub(crate) fn write(
    solution: &Solution,
    verbose: bool,
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    let answer = solution.answer();
    let advice = solution.advice;
    let mut page = Page::new(style, out);
    page.write_header(answer, &summary::rows(solution))?;
    page.write_number_line(answer, advice)?;
    page.write_statements(&detail_rows(solution, verbose))?;

    if (verbose || answer.judgement.is_none())
        && let Some(message) = messages::default_value(answer)
    {
        page.fill(MARGIN, MARGIN, &message, Style::new())?;
    }
    if solution.needs_type_for_limits {
        let message = "the client's own limits may allow a shorter pause; --for checks them";
        page.fill(MARGIN, MARGIN, message, Style::new())?;
    }

    page.write_constraints(answer, verbose)?;
    page.write_remedies(answer)?;
    if verbose {
        page.write_origins(answer)?;
    }

    for variation in &answer.variations {
        writeln!(page.out)?;
        for row in table::render(variation, answer, page.style.width) {
            writeln!(page.out, "{}", row.trim_end())?;
        }

        let input = (variation.input, answer.word_for(variation.input));
        for crossing in &variation.crossings {
            let message = messages::describe_crossing(crossing, input, answer.inputs.headroom);
            page.fill(MARGIN, MARGIN, &message, Style::new())?;
        }
    }

    if verbose {
        writeln!(page.out)?;
        page.fill(MARGIN, MARGIN, answer.restart_explanation(), Style::new().dimmed())?;
    } else if !answer.notes.iter().all(|note| note.is_unit_warning) {
        writeln!(page.out)?;
    }
    page.write_other_notes(&answer.notes)
}

/// Writes the partial report for a pipeline whose commit interval is unknown.
#[cfg(feature = "system")]
pub(crate) fn write_without_interval(
    answer: &Answer,
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    let mut page = Page::new(style, out);
    page.write_header(answer, &summary::rows_without_interval(answer))?;
    page.write_other_notes(&answer.notes)
}

/// A row of the report: a name, a formatted value and an explanation.
#[derive(PartialEq)]
pub(super) struct Statement(pub &'static str, pub String, pub String);

/// Returns rows that describe the effects of the advised timeout, or of the current one if there is no
/// advice. Includes the derivation if `verbose` is set.
pub(super) fn detail_rows(solution: &Solution, verbose: bool) -> Vec<Statement> {
    let answer = solution.answer();
    let advice = solution.advice;
    let window = &answer.window;
    let present = answer.judgement.as_ref();

    let mut rows = Vec::new();
    if let Some(assessment) = messages::assess_advised_timeout(answer, advice) {
        let is_new = present.is_some_and(|present| present.timeout != assessment.timeout);
        let which = if is_new { " with the new timeout" } else { "" };
        // If the client's limits cut the pause short, their warning has the figure that counts.
        if (present.is_some() || answer.abort_loses_records()) && solution.pause_limits.is_none() {
            let pause = assessment.survives.map_or_else(|| "none".to_owned(), |pause| pause.to_string());
            let text = match assessment.survives {
                Some(_) if answer.abort_loses_records() => {
                    format!("the longest outage{which}; a longer one loses records")
                }
                Some(_) => {
                    format!("the longest pause that the broker allows{which}; the client may give up sooner")
                }
                None => messages::describe_longest_pause(&assessment, answer) + which,
            };
            rows.push(Statement("survives", pause, text));
        }

        let (stall, text) = messages::describe_stall(&assessment);
        let text = if is_new { format!("with the new timeout, {text}") } else { text };
        rows.push(Statement("stall", stall.to_string(), text));
    }
    if !verbose {
        return rows;
    }

    rows.push(Statement("floor", window.floor.to_string(), messages::floor(answer)));
    rows.push(Statement("target", window.required.to_string(), messages::describe_target(answer, advice)));
    rows.push(Statement("ceiling", window.ceiling.to_string(), messages::ceiling(answer)));

    if let Some(present) = present
        && !matches!(advice, Advice::Keep(_))
    {
        let fails = messages::describe_abort_rate(present, answer).map_or_default(|text| format!("; {text}"));
        let text = format!(
            "the broker keeps the transaction open for {}{fails}",
            messages::describe_longest_pause(present, answer)
        );
        rows.push(Statement("current", present.timeout.to_string(), text));
    }

    if let Some(sample) = &answer.sample {
        let at =
            |percentile: Percentile| format!("{} {}", percentile.name(), sample.latencies.at(percentile));
        let figures =
            [Percentile::P50, Percentile::P99, Percentile::P999, Percentile::Max].map(at).join(", ");
        let samples = group_thousands(i64::try_from(sample.latencies.samples()).unwrap_or(i64::MAX));
        let message =
            format!("{} of {samples} in {}: {figures}", sample.percentile.name(), escaped(&sample.path));
        rows.push(Statement("latency", sample.latencies.at(sample.percentile).to_string(), message));
    }
    rows
}

/// Writes the sections of the terminal report with a given width and colour setting.
pub(super) struct Page<'a> {
    out: &'a mut dyn Write,
    style: TextStyle,
}

impl<'a> Page<'a> {
    pub(super) fn new(style: TextStyle, out: &'a mut dyn Write) -> Self {
        Self { out, style: TextStyle { width: style.width.min(MAX_WIDTH), ..style } }
    }

    fn paint(&self, text: &str, style: Style) -> String {
        if self.style.color && style != Style::new() {
            format!("{style}{text}{style:#}")
        } else {
            text.to_owned()
        }
    }

    /// Writes wrapped text, prefixing the first line with `first` and later lines with `rest`.
    pub(super) fn fill(&mut self, first: &str, rest: &str, text: &str, style: Style) -> io::Result<()> {
        let painted = self.paint(text, style);
        writeln!(self.out, "{}", self.style.fill_prose(&painted, first, rest))
    }

    fn write_header(&mut self, answer: &Answer, rows: &[SummaryRow]) -> io::Result<()> {
        for title in answer.pipeline.iter().flat_map(|titles| titles.split(TITLE_SEPARATOR)) {
            self.fill("", "", &escaped(title), Style::new().bold())?;
        }
        self.write_unit_warnings(&answer.notes)?;
        self.write_summary(rows)
    }

    pub(super) fn write_summary(&mut self, rows: &[SummaryRow]) -> io::Result<()> {
        // The reason for a longer statement starts on the next line.
        const MAX_STATEMENT_WIDTH: usize = 46;
        let length = |row: &SummaryRow| row.statement.chars().count();
        let column =
            rows.iter().map(length).filter(|length| *length <= MAX_STATEMENT_WIDTH).max().unwrap_or(0) + 3;
        let indent = " ".repeat(if self.style.width < column + 30 { 4 } else { column });

        for row in rows {
            let text = row.explanation(|verdict, colour| self.paint(verdict, colour.on_default().bold()));
            let statement = escaped(&row.statement);
            if length(row) + 3 <= indent.len() {
                let start = self.paint(&statement, Style::new().bold()) + &indent[length(row)..];
                self.fill(&start, &indent, &text, Style::new())?;
            } else {
                writeln!(self.out, "{}", self.paint(&statement, Style::new().bold()))?;
                self.fill(&indent, &indent, &text, Style::new())?;
            }
        }
        Ok(())
    }

    pub(super) fn write_number_line(&mut self, answer: &Answer, advice: Advice) -> io::Result<()> {
        let cells = line::draw_with_advice(answer, advice, self.style.width.saturating_sub(2 * MARGIN.len()));
        writeln!(self.out)?;
        for row in &cells {
            let end = row.iter().rposition(|(character, _)| *character != ' ').map_or(0, |last| last + 1);
            let mut text = MARGIN.to_owned();
            for run in row[..end].chunk_by(|(_, style), (_, next_style)| style == next_style) {
                let characters: String = run.iter().map(|(character, _)| *character).collect();
                text.push_str(&self.paint(&characters, run[0].1));
            }
            writeln!(self.out, "{text}")?;
        }
        if cells.is_empty() { Ok(()) } else { writeln!(self.out) }
    }

    /// Writes `start` followed by the wrapped `message`. In a narrow terminal, the message goes on the next
    /// line.
    fn write_row(&mut self, start: &str, message: &str, style: Style) -> io::Result<()> {
        let hanging = start.chars().count();
        if self.style.width < hanging + 30 {
            writeln!(self.out, "{}", start.trim_end())?;
            return self.fill("    ", "    ", message, style);
        }
        self.fill(start, &" ".repeat(hanging), message, style)
    }

    pub(super) fn write_statements(&mut self, rows: &[Statement]) -> io::Result<()> {
        let names = rows.iter().map(|Statement(name, ..)| name.len()).max().unwrap_or(0) + 2;
        let figures =
            rows.iter().map(|Statement(_, figure, _)| figure.chars().count()).max().unwrap_or(0) + 3;
        for Statement(name, figure, message) in rows {
            self.write_row(&format!("{MARGIN}{name:<names$}{figure:<figures$}"), message, Style::new())?;
        }
        Ok(())
    }

    pub(super) fn write_constraints(&mut self, answer: &Answer, verbose: bool) -> io::Result<()> {
        // A poll interval that is too short is in the summary.
        for constraint in messages::constraints(answer).iter().filter(|constraint| {
            if constraint.holds {
                verbose
            } else {
                answer.poll.is_none_or(|poll| **constraint != messages::poll_constraint(&poll))
            }
        }) {
            let style = if constraint.holds { Style::new() } else { AnsiColor::Red.on_default() };
            self.fill(MARGIN, "    ", &constraint.words, style)?;
        }
        Ok(())
    }

    fn write_remedies(&mut self, answer: &Answer) -> io::Result<()> {
        if let Some(message) = messages::no_cheap_remedy_note(answer) {
            writeln!(self.out)?;
            self.fill(MARGIN, MARGIN, message, Style::new())?;
        }

        // The summary has the cheapest change.
        let others = answer.remedies.get(1..).unwrap_or_default();
        if !others.is_empty() {
            writeln!(self.out)?;
            self.fill(
                MARGIN,
                MARGIN,
                "other changes that make it fit, cheapest first:",
                Style::new().bold(),
            )?;
        }
        for remedy in others {
            self.fill("  - ", "    ", &messages::describe_remedy(remedy, answer), Style::new())?;
        }
        Ok(())
    }

    /// Writes the origin of each input, unless all of them are flags, prompt replies or defaults and no
    /// application type is set.
    fn write_origins(&mut self, answer: &Answer) -> io::Result<()> {
        let typed = |origin: &Origin| matches!(origin, Origin::Flag(_) | Origin::Prompt | Origin::Default(_));
        if answer.driver.is_none() && answer.origins.iter().all(|(_, candidate)| typed(&candidate.origin)) {
            return Ok(());
        }

        writeln!(self.out)?;
        let on = format!("on {}:", answer.releases.format_with_library());
        let intro =
            answer.driver.map_or_else(|| on.clone(), |driver| format!("for {}, {on}", driver.description()));
        self.fill(MARGIN, MARGIN, &intro, Style::new())?;

        let row = |(input, candidate): &(InputName, Candidate)| {
            (
                answer.word_for(*input),
                candidate.value.format_with_unit(9),
                escaped(&candidate.origin.to_string()).into_owned(),
            )
        };
        let rows: Vec<(&str, String, String)> = answer.origins.iter().map(row).collect();

        let figures = rows.iter().map(|(_, figure, _)| figure.chars().count()).max().unwrap_or(0) + 3;
        for (input, figure, origin) in rows {
            self.write_row(
                &format!("{MARGIN}{input:<23}{figure:<figures$}"),
                &origin,
                Style::new().dimmed(),
            )?;
        }
        Ok(())
    }

    pub(super) fn write_unit_warnings(&mut self, notes: &[Note]) -> io::Result<()> {
        self.write_notes(notes.iter().filter(|note| note.is_unit_warning))
    }

    /// Writes all notes except unit warnings, which appear above the summary.
    pub(super) fn write_other_notes(&mut self, notes: &[Note]) -> io::Result<()> {
        self.write_notes(notes.iter().filter(|note| !note.is_unit_warning))
    }

    /// Writes a label and its setting. A wrapped setting could not be pasted, so a long one gets a row of its own.
    fn write_listed_line(&mut self, line: &str) -> io::Result<()> {
        let is_too_wide = MARGIN.len() + line.chars().count() > self.style.width;

        if is_too_wide && let Some((label, setting)) = line.split_once(": ") {
            return writeln!(self.out, "{MARGIN}{label}:\n{MARGIN}{MARGIN}{}", setting.trim_start());
        }
        writeln!(self.out, "{MARGIN}{line}")
    }

    pub(super) fn write_notes<'n>(&mut self, notes: impl Iterator<Item = &'n Note>) -> io::Result<()> {
        for note in notes {
            let style = severity_style(note.severity, self.style);
            let word = if note.severity == Severity::Info { "note" } else { note.severity.name() };
            let rule = note.rule.map_or_default(|rule| format!(" [{rule}]"));
            self.fill(
                "",
                MARGIN,
                &format!("{style}{word}{style:#}: {}{rule}", escaped(&note.line())),
                Style::new(),
            )?;
            if let Some(mut lines) = note.listed_help() {
                lines.try_for_each(|line| self.write_listed_line(&escaped(line)))?;
            } else if let Some(help) = note.help_without_timeout() {
                self.fill(MARGIN, MARGIN, &format!("help: {}", escaped(help)), Style::new())?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::txn_window::{driver::Driver, testing::example_request_with, vary::parse_range};

    fn render_text(changes: &[(InputName, i64)], driver: Option<Driver>, style: TextStyle) -> String {
        let mut request = example_request_with(changes);
        request.driver = driver;
        request.vary =
            vec![parse_range("restart=60s..720s/60s").unwrap(), parse_range("headroom=1..3/0.5").unwrap()];
        let mut out = Vec::new();
        text(&Answer::of(request).unwrap(), style, &mut out).unwrap();
        String::from_utf8(out).unwrap()
    }

    #[test]
    fn no_line_is_wider_than_the_page() {
        for width in [40, 60, 80, 100] {
            for changes in [
                &[][..],
                &[(InputName::Restart, 720)],
                &[(InputName::Timeout, 60)],
                &[(InputName::Timeout, 3_600)],
            ] {
                for driver in [None, Some(Driver::Streams), Some(Driver::Flink)] {
                    let page = render_text(changes, driver, TextStyle { color: false, width });
                    for line in page.lines() {
                        // A setting stays whole, so that it can be copied.
                        let last = line.rsplit(' ').next().unwrap_or_default();
                        let is_word = last.len() == line.trim_start().len() || last.contains('=');
                        assert!(line.chars().count() <= width || is_word, "{width}: {line}");
                        assert_eq!(line, line.trim_end());
                    }
                }
            }
        }
    }

    #[test]
    fn coloured_output_matches_plain_text() {
        let plain = render_text(&[(InputName::Timeout, 60)], None, TextStyle { color: false, width: 80 });
        let coloured = render_text(&[(InputName::Timeout, 60)], None, TextStyle { color: true, width: 80 });
        assert!(coloured.contains("\u{1b}[31mtoo short"));
        assert_eq!(anstream::adapter::strip_str(&coloured).to_string(), plain);
    }
}
