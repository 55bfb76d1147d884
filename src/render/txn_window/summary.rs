//! The summary at the top of a report: the advised timeout, the window and the critical commit interval.

use anstyle::AnsiColor;

use super::messages;
use crate::{
    analysis::{
        finding::Severity,
        txn_window::{
            advice::{Advice, Solution},
            answer::Answer,
            assessment::{Assessment, TimeoutProblem},
            headroom::Headroom,
            inputs::{InputName, Inputs},
            interruption::Interruption,
            inverse::Extremes,
            millis::Millis,
            sources::Origin,
            window::{Bound, Verdict, Window},
        },
    },
    render::escaped,
};

/// One row of the summary: a result, an optional verdict and the reason.
#[derive(PartialEq)]
pub(super) struct SummaryRow {
    pub(super) statement: String,
    pub(super) verdict: Option<(String, AnsiColor)>,
    pub(super) reason: String,
}

impl SummaryRow {
    pub(super) fn new(statement: String, reason: impl Into<String>) -> Self {
        Self { statement, verdict: None, reason: reason.into() }
    }

    pub(super) fn with_verdict(self, verdict: impl Into<String>, colour: AnsiColor) -> Self {
        Self { verdict: Some((verdict.into(), colour)), ..self }
    }

    /// Formats the explanation as `verdict: reason`, styling the verdict with `emphasise`.
    pub(super) fn explanation(&self, emphasise: impl Fn(&str, AnsiColor) -> String) -> String {
        match &self.verdict {
            Some((verdict, colour)) if self.reason.is_empty() => emphasise(verdict, *colour),
            Some((verdict, colour)) => format!("{}: {}", emphasise(verdict, *colour), self.reason),
            None => self.reason.clone(),
        }
    }
}

/// Returns the rows of a report's summary. If no timeout fits, the first names the input to change.
pub(super) fn rows(solution: &Solution) -> Vec<SummaryRow> {
    let change = solution
        .answer()
        .input_to_change()
        .map(|change| SummaryRow::new("change an input first".into(), change));
    change.into_iter().chain(timeout_rows(solution)).collect()
}

/// Returns the rows for the advised timeout, the window and the critical commit interval, followed by each
/// current setting that must change.
pub(super) fn timeout_rows(solution: &Solution) -> Vec<SummaryRow> {
    let answer = solution.answer();

    let mut rows = vec![advice_row(solution)];
    rows.extend(window_rows(solution));
    rows.extend(current_row(solution, solution.advice));
    rows.extend(poll_interval_row(answer));
    rows
}

/// Returns the row with the advised timeout, or with the reason why there is none.
pub(super) fn advice_row(solution: &Solution) -> SummaryRow {
    let mut row = advised_timeout_row(solution);
    if let Some(limits) = &solution.pause_limits
        && solution.accepts_timeout()
        && solution.gives_up_sooner()
    {
        row.reason = format!("its limits allow a pause of only {}", limits.longest_pause);
    }
    row.reason.extend(solution.obstacle.as_deref().map(escaped));
    row
}

/// Returns the row about the current timeout, unless the advice is to keep it.
pub(super) fn current_row(solution: &Solution, advice: Advice) -> Option<SummaryRow> {
    if matches!(advice, Advice::Keep(_)) {
        return None;
    }
    let present = solution.answer().judgement.as_ref()?;
    Some(objection_row(present, solution))
}

/// Returns the rows that do not depend on the current timeout.
pub(super) fn window_rows(solution: &Solution) -> Vec<SummaryRow> {
    let answer = solution.answer();
    let [window, critical] = limit_rows(&answer.inputs, true, Some(answer.interruption));

    [Some(window), fitting_row(solution), Some(critical), broker_file_row(answer)]
        .into_iter()
        .flatten()
        .collect()
}

/// Returns a row if the consumer's poll interval is too short.
pub(super) fn poll_interval_row(answer: &Answer) -> Option<SummaryRow> {
    let [setting, verdict, instead] = messages::poll_interval_problem(answer)?;
    let reason = format!("{}; set {instead}", messages::poll_constraint(&answer.poll?).words);

    Some(SummaryRow::new(setting, reason).with_verdict(verdict, AnsiColor::Red))
}

/// Returns the row that says why the current timeout must change.
fn objection_row(present: &Assessment, solution: &Solution) -> SummaryRow {
    let answer = solution.answer();
    let colour = verdict_colour(solution);
    if let Some(reason) = describe_rejected_default(present, answer) {
        return current_timeout_row(present, reason).with_verdict("too long", colour);
    }

    let problems: Vec<String> =
        present.flaws.iter().map(|problem| messages::describe_problem(problem, answer)).collect();
    let reason = if let Some(numbers) = &solution.missing_units {
        escaped(numbers).into_owned()
    } else if !problems.is_empty() {
        problems.join("; ")
    } else if let Some(error) = answer.notes.iter().find(|note| note.severity == Severity::Error) {
        // The error follows in full, with its consequence.
        escaped(error.message.split(": ").next().unwrap_or_default()).into_owned()
    } else {
        describe_headroom(present.timeout, answer)
    };

    // The statement has the value already.
    let reason = reason.replace(&format!("{} is ", present.timeout), "");
    current_timeout_row(present, reason).with_verdict(messages::headline_of_solution(solution), colour)
}

/// Describes Flink's default of one hour if the broker rejects it. How long it would block consumers is then of no use.
fn describe_rejected_default(present: &Assessment, answer: &Answer) -> Option<String> {
    let is_default =
        matches!(answer.origin(InputName::Timeout), Some(Origin::Default(_) | Origin::Release(_)));
    let is_rejected =
        present.flaws.iter().any(|problem| matches!(problem, TimeoutProblem::AboveBrokerMax(_)));
    if !(answer.abort_loses_records() && is_default && is_rejected) {
        return None;
    }

    let default = if answer.is_maximum_assumed() { "default " } else { "" };
    Some(format!("Flink's default; above the broker's {default}maximum of {}", answer.inputs.broker_max))
}

/// Returns the summary rows when the commit interval is unknown. `answer` was solved with the shortest
/// possible interval.
#[cfg(feature = "system")]
pub(super) fn rows_without_interval(answer: &Answer) -> Vec<SummaryRow> {
    let value = SummaryRow::new(answer.timeout_key.into(), "");
    let timeout_row = if !answer.has_transactions {
        SummaryRow { reason: messages::constraints(answer).remove(0).words, ..value }
    } else if answer.window.verdict == Verdict::NoLegalValue {
        value.with_verdict(Verdict::NoLegalValue.description(), AnsiColor::Red)
    } else {
        SummaryRow { reason: "give --commit-interval to get a value".into(), ..value }
    };

    let mut rows = vec![timeout_row];
    rows.extend(limit_rows(&answer.inputs, false, Some(answer.interruption)));
    rows.extend(answer.judgement.as_ref().map(|present| {
        let inputs = Inputs { broker_max: present.timeout, ..answer.inputs };
        let requested = format!("the {}× headroom", inputs.headroom);
        if !present.is_in_window() {
            // Without any valid timeout, the current one can be too short and too long at once.
            let verdict = if answer.window.verdict == Verdict::NoLegalValue {
                "invalid like any other".into()
            } else {
                messages::headline(answer)
            };
            return current_timeout_row(present, String::new())
                .with_verdict(verdict + ", whatever the commit interval", AnsiColor::Red);
        }

        let reason = match Extremes::of(&inputs).commit_interval {
            Some(longest) => format!("keeps {requested} up to a commit interval of {longest}"),
            None => format!("lacks {requested} with any commit interval"),
        };
        current_timeout_row(present, reason)
    }));
    rows
}

fn fitting_row(solution: &Solution) -> Option<SummaryRow> {
    let answer = solution.answer();
    let [lowest, to] = solution.fitting_range()?;
    let from = if has_noisy_millis(lowest, answer.inputs.headroom) {
        Millis::seconds((lowest.get() + 999) / 1000).min(to)
    } else {
        lowest
    };

    let condition = if messages::poll_interval_problem(answer).is_some() {
        ", once the poll interval is raised"
    } else {
        ""
    };
    Some(SummaryRow::new(
        format!("fitting range: {from} to {to}"),
        format!("in the window, with {}× headroom{condition}", answer.inputs.headroom),
    ))
}

/// Returns a row that names the file setting the broker's maximum, if there is one.
fn broker_file_row(answer: &Answer) -> Option<SummaryRow> {
    let Origin::File { place, .. } = answer.origin(InputName::BrokerMax)? else { return None };
    Some(SummaryRow::new(format!("broker: {place}"), format!("allows up to {}", answer.inputs.broker_max)))
}

fn current_timeout_row(present: &Assessment, reason: String) -> SummaryRow {
    SummaryRow::new(format!("current timeout: {}", present.timeout), reason)
}

/// Returns the row with the advised timeout and the reason for it.
fn advised_timeout_row(solution: &Solution) -> SummaryRow {
    let answer = solution.answer();
    let key = answer.timeout_key;
    let row = |verb: &str, value: Millis| {
        SummaryRow::new(format!("{verb}{}", value.format_assignment(key)), describe_headroom(value, answer))
    };
    let row = match (solution.advice, &answer.judgement) {
        (Advice::Keep(value), Some(present)) if !present.passes() => {
            let mut row = row("", value);
            row.reason = row.reason.replacen("best available", "best available, and does not fit", 1);
            row
        }
        (Advice::Keep(value), _) => row("keep ", value),
        (Advice::Set(value), None) => row("", value),
        // The verdict is about the present value, which has its own row.
        (Advice::Set(value), Some(present)) => {
            let mut row = row("set ", value);
            if answer.window.verdict != Verdict::Fits {
                return row;
            }
            if value < present.timeout && value == answer.window.ceiling {
                row.reason = format!("the fitting value that is closest to the current {}", present.timeout);
            } else if answer.abort_loses_records() {
                row.reason += ": as long as possible, because Flink loses records if it is too short";
            }
            return row;
        }
        (Advice::None, _) if answer.is_timeout_unknown() => {
            let Window { required, ceiling, recommended, .. } = answer.window;
            let reason = if recommended.is_some() && answer.has_transactions {
                format!("keep it if it is from {} to {ceiling}", required.min(ceiling))
            } else {
                String::new()
            };
            SummaryRow::new(format!("{key}=?"), reason)
        }
        (Advice::None, _) => {
            let verdict = if answer.window.verdict == Verdict::NoLegalValue {
                Verdict::NoLegalValue.description()
            } else if answer.has_transactions {
                "no advice"
            } else {
                "will not work"
            };
            return SummaryRow::new(key.into(), "").with_verdict(verdict, AnsiColor::Red);
        }
    };
    row.with_verdict(messages::headline_of_solution(solution), verdict_colour(solution))
}

/// Describes a timeout as a multiple of the floor.
fn describe_headroom(timeout: Millis, answer: &Answer) -> String {
    let Window { floor, ceiling, required, recommended, .. } = answer.window;
    let requested = answer.inputs.headroom;
    if timeout == ceiling && ceiling < required {
        return format!("{timeout} is the best available; {}", messages::describe_lost_headroom(answer));
    }
    if timeout == required {
        return format!("{requested} × {floor}");
    }
    if timeout > required && Some(timeout) == recommended {
        return format!("{requested} × {floor}, rounded up");
    }
    let at_ceiling = if timeout == ceiling { "the ceiling, " } else { "" };
    // Far above the floor, decimals say nothing.
    if timeout >= required && floor > Millis::ZERO && timeout.wide() >= 10 * floor.wide() {
        return format!("{at_ceiling}{} times the floor", (timeout.wide() + floor.wide() / 2) / floor.wide());
    }
    let factor =
        Headroom::at_most(timeout.wide(), floor.wide()).map_or_default(|factor| factor.format_truncated(3));
    let shortfall =
        if timeout < required { format!("; {requested}× headroom needs {required}") } else { String::new() };
    format!("{at_ceiling}{factor} × {floor}{shortfall}")
}

/// Returns the rows for the window and the critical commit interval. If `has_interval` is false, `inputs`
/// contains the shortest possible interval.
pub(super) fn limit_rows(inputs: &Inputs, has_interval: bool, kind: Option<Interruption>) -> [SummaryRow; 2] {
    [window_row(inputs, has_interval), critical_interval_row(inputs, has_interval, kind)]
}

fn window_row(inputs: &Inputs, has_interval: bool) -> SummaryRow {
    let Window { floor, ceiling, ceiling_from, .. } = Window::of(inputs);
    let (interval, lowest) = if has_interval {
        (inputs.commit_interval.to_string(), floor.to_string())
    } else {
        ("interval".into(), format!("interval + {}", latency_and_restart(inputs)))
    };

    let sum = format!("{interval} + {} + {}", inputs.commit_latency, inputs.restart);
    let sum = if sum.contains("ms") { sum } else { sum.replace(" s +", " +") };
    let bound = match (ceiling_from, inputs.visibility) {
        (Bound::Visibility, Some(limit)) => format!("visibility {limit} − sweep {}", inputs.sweep),
        _ => "the broker's maximum".into(),
    };

    if floor <= ceiling {
        return SummaryRow::new(format!("window: {lowest} to {ceiling}"), format!("{sum}; {bound}"));
    }
    if ceiling <= Millis::ZERO {
        return SummaryRow::new("window: none".into(), format!("{bound} leaves no time for a transaction"));
    }
    let reason = format!("the floor of {lowest} ({sum}) is above the ceiling of {ceiling} ({bound})");
    SummaryRow::new("window: none".into(), reason)
}

fn critical_interval_row(inputs: &Inputs, has_interval: bool, kind: Option<Interruption>) -> SummaryRow {
    let headroom = inputs.headroom;
    let Some(critical) = Extremes::of(inputs).commit_interval else {
        let fixed = latency_and_restart(inputs);
        let needed = Millis::from_wide(headroom.times(fixed.wide()));
        let reason = format!(
            "commit latency and {} alone need {headroom} × {fixed} = {needed}, which leaves no time below the ceiling",
            InputName::Restart.word(kind)
        );
        return SummaryRow::new("critical commit interval: none".into(), reason);
    };
    let over = Millis::from_wide(inputs.commit_interval.wide() - critical.wide());
    let excess =
        if has_interval && over > Millis::ZERO { format!("yours is {over} over ") } else { String::new() };
    let reason = format!("{excess}the longest that keeps the {headroom}× headroom");

    // The interval is rounded down, but not to below the present one if that is short enough.
    let rounded = Millis::seconds(critical.get() / 1000).max(inputs.commit_interval);
    let shown = if has_noisy_millis(critical, headroom) { rounded.min(critical) } else { critical };
    SummaryRow::new(format!("critical commit interval: {shown}"), reason)
}

/// Whether the milliseconds of a derived time say nothing, because it is long and a headroom such as 1.306 causes them.
fn has_noisy_millis(time: Millis, headroom: Headroom) -> bool {
    time >= Millis::seconds(10) && headroom.billionths() % Headroom::ONE.billionths() != 0
}

fn latency_and_restart(inputs: &Inputs) -> Millis {
    Millis::from_wide(inputs.commit_latency.wide() + inputs.restart.wide())
}

fn verdict_colour(solution: &Solution) -> AnsiColor {
    let answer = solution.answer();
    if answer.transactions_work() && answer.is_timeout_unknown() {
        return AnsiColor::Yellow;
    }
    if messages::objection_to_solution(solution).is_none() {
        return AnsiColor::Green;
    }

    let is_in_window = answer
        .judgement
        .as_ref()
        .map_or(answer.window.verdict == Verdict::HeadroomLost, Assessment::is_in_window);
    if is_in_window && answer.transactions_work() { AnsiColor::Yellow } else { AnsiColor::Red }
}
