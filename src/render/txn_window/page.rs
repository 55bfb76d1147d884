//! The data from which the web page draws a transaction window. All times are in milliseconds.

use anstyle::AnsiColor;
use serde::Serialize;

use super::{
    command::command,
    line::{Scale, points},
    markdown::derivation_steps,
    messages,
    summary::{self, SummaryRow},
    text::{Statement, detail_rows},
};
use crate::analysis::txn_window::{
    advice::{Advice, Solution},
    answer::Answer,
    assessment::Assessment,
    inputs::InputName,
    millis::Millis,
    note::Note,
    vary::Variation,
    window::{Bound, Verdict},
};

/// The messages and chart data that the web page shows for a transaction window.
#[derive(Serialize)]
pub(crate) struct WindowView {
    headlines: Vec<Headline>,
    line: NumberLine,
    /// The report's rows, each with a name, a value and an explanation.
    statements: Vec<[String; 3]>,
    /// The notes, as pairs of severity and message.
    remarks: Vec<(&'static str, String)>,
    fixes: Vec<String>,
    chart: StallChart,
    derivation: Vec<String>,
    command: String,
}

impl WindowView {
    pub(crate) fn of(answer: &Answer) -> Self {
        let row = |Statement(name, figure, text)| [name.to_owned(), figure, text];
        let advice = Advice::of(answer);
        let solution = Solution::new(answer.clone(), None);
        let summary = summary::timeout_rows(&solution);
        let details = detail_rows(&solution, false).into_iter().map(row);
        let poll_fix =
            messages::poll_interval_problem(answer).map(|[_, _, setting]| format!("set {setting}"));

        Self {
            headlines: headlines(&summary, answer),
            line: number_line(answer),
            statements: summary_tiles(&summary, advice).chain(details).collect(),
            remarks: note_rows(answer),
            fixes: poll_fix
                .into_iter()
                .chain(answer.remedies.iter().map(|fix| messages::describe_remedy(fix, answer)))
                .collect(),
            chart: stall_chart(answer),
            derivation: derivation_steps(answer, advice),
            command: command(answer),
        }
    }
}

#[derive(Serialize)]
struct Headline {
    setting: String,
    verdict: String,
    tone: &'static str,
}

/// Returns a headline for the recommended timeout and for each other summary row that has a verdict.
fn headlines(summary: &[SummaryRow], answer: &Answer) -> Vec<Headline> {
    let headline = |(index, row): (usize, &SummaryRow)| {
        let word =
            if answer.window.verdict == Verdict::Fits { "recommended" } else { super::line::BEST_AVAILABLE };
        let advised = (index == 0).then(|| (word.into(), AnsiColor::Yellow));
        let (verdict, colour) = row.verdict.clone().or(advised)?;
        let tone = match colour {
            AnsiColor::Green => "good",
            AnsiColor::Yellow => "warning",
            _ => "error",
        };
        Some(Headline { setting: row.statement.clone(), verdict, tone })
    };
    summary.iter().enumerate().filter_map(headline).collect()
}

/// Returns the page's summary tiles as `[name, value, reason]`: one for the recommended timeout, and one for each
/// summary row that has a value.
fn summary_tiles(summary: &[SummaryRow], advice: Advice) -> impl Iterator<Item = [String; 3]> {
    let value = advice
        .timeout()
        .zip(summary.first())
        .map(|(value, row)| ["value".into(), value.to_string(), row.reason.clone()]);
    value.into_iter().chain(summary.iter().filter_map(|row| {
        let (name, figure) = row.statement.split_once(": ")?;
        Some([name, figure, &row.reason].map(str::to_owned))
    }))
}

fn note_rows(answer: &Answer) -> Vec<(&'static str, String)> {
    let mut notes = answer.notes.clone();
    notes.extend(messages::constraints(answer).into_iter().map(|constraint| {
        if constraint.holds { Note::info(constraint.words) } else { Note::error(constraint.words) }
    }));
    notes.extend(messages::default_value(answer).map(Note::info));
    notes.push(Note::info(answer.restart_explanation()));
    notes.sort_by_key(|note| std::cmp::Reverse(note.severity));
    let row = |note: &Note| (note.severity.name(), note.lines_with_help().join("\n"));
    notes.iter().map(row).collect()
}

/// The number line of the transaction window. Positions run from 0 to `length`.
#[derive(Serialize)]
struct NumberLine {
    length: i64,
    floor: i64,
    ceiling: i64,
    is_empty: bool,
    /// The position after which the line is not to scale.
    break_at: Option<i64>,
    marks: Vec<LineMark>,
}

#[derive(Serialize)]
struct LineMark {
    at: i64,
    value: String,
    names: Vec<&'static str>,
}

fn number_line(answer: &Answer) -> NumberLine {
    const LENGTH: i64 = 10_000;
    let points = points(answer);
    let scale = Scale::of(&points.iter().map(|point| point.value).collect::<Vec<_>>(), LENGTH);
    let marks = points.iter().map(|point| LineMark {
        at: scale.at(point.value),
        value: point.value.to_string(),
        names: point.names_in(answer),
    });

    NumberLine {
        length: LENGTH,
        floor: scale.at(answer.window.floor),
        ceiling: scale.at(answer.window.ceiling.max(Millis::ZERO)),
        is_empty: answer.window.verdict == Verdict::NoLegalValue,
        break_at: scale.broken.map(|(_, at)| at),
        marks: marks.collect(),
    }
}

/// A chart of the consumer stall at the requested headroom, as a function of the commit interval.
#[derive(Serialize)]
struct StallChart {
    curve: Vec<StallPoint>,
    current: StallPoint,
    critical: Option<StallPoint>,
    /// The consumer stall when the timeout equals the ceiling.
    limit: Millis,
    limit_label: String,
}

#[derive(Serialize)]
struct StallPoint {
    interval: Millis,
    stall: Millis,
    label: String,
}

fn stall_chart(answer: &Answer) -> StallChart {
    const SEGMENTS: i64 = 20;
    let current = answer.inputs.commit_interval;
    let critical = answer.extremes.commit_interval;
    let sweep = Variation {
        input: InputName::CommitInterval,
        base: answer.inputs,
        rows: Vec::new(),
        crossings: Vec::new(),
    };
    let point = |interval: Millis| StallPoint {
        interval,
        stall: sweep.row_at(interval.get()).stall,
        label: interval.to_string(),
    };
    // The later of the two marks is in the middle.
    let step = current.max(critical.unwrap_or(current)).max(Millis::seconds(1)).get() / (SEGMENTS / 2);
    let limit = Assessment::of(answer.window.ceiling, &answer.inputs).stall_worst;
    StallChart {
        curve: (0..=SEGMENTS).map(|index| point(Millis::new(step.saturating_mul(index)))).collect(),
        current: point(current),
        critical: critical.map(point),
        limit,
        limit_label: match answer.window.ceiling_from {
            Bound::Visibility => format!("visibility limit {limit}"),
            Bound::BrokerMax => format!("broker maximum + sweep {limit}"),
        },
    }
}
