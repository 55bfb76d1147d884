//! Renders a transaction window as Markdown for a design document: the inputs and their origins, the
//! step-by-step derivation, the verdict and the assumptions.

use std::io::{self, Write};

use super::{
    messages,
    summary::{self, SummaryRow},
    table,
};
use crate::{
    analysis::txn_window::{
        advice::{Advice, Solution},
        answer::Answer,
        inputs::InputName,
        millis::{Millis, group_thousands},
        note::Note,
        window::{Bound, Verdict},
    },
    render::check::escape_markdown,
};

/// Writes the Markdown report for one pipeline.
pub fn markdown(answer: &Answer, out: &mut dyn Write) -> io::Result<()> {
    write(&Solution::new(answer.clone(), None), out)
}

pub(crate) fn write(solution: &Solution, out: &mut dyn Write) -> io::Result<()> {
    let answer = solution.answer();
    let advice = solution.advice;
    write_header(answer, &summary::rows(solution), out)?;
    write_inputs(answer, out)?;
    write_derivation(answer, advice, out)?;
    write_assessment(answer, out)?;
    write_remedies(answer, out)?;

    for variation in &answer.variations {
        writeln!(out, "### What if the {} changes\n", answer.word_for(variation.input))?;
        let (heading, rows) = table::cells(variation, answer);
        write_table(&heading, &rows, out)?;

        let input = (variation.input, answer.word_for(variation.input));
        for crossing in &variation.crossings {
            writeln!(out, "- {}", messages::describe_crossing(crossing, input, answer.inputs.headroom))?;
        }
        writeln!(out)?;
    }

    write_assumptions(answer, out)
}

/// Writes the partial report for a pipeline whose commit interval is unknown.
#[cfg(feature = "system")]
pub(crate) fn write_without_interval(answer: &Answer, out: &mut dyn Write) -> io::Result<()> {
    write_header(answer, &summary::rows_without_interval(answer), out)?;
    writeln!(out, "### Assumptions\n\n- {}", answer.restart_explanation())?;
    write_notes(&answer.notes, out)
}

fn write_header(answer: &Answer, rows: &[SummaryRow], out: &mut dyn Write) -> io::Result<()> {
    let title =
        answer.pipeline.as_ref().map_or_else(String::new, |name| format!(" of {}", escape_markdown(name)));
    writeln!(out, "## transaction.timeout.ms{title}\n")?;
    write_summary(&answer.notes, rows, out)
}

/// Writes any warnings about assumed units, followed by the summary table.
pub(super) fn write_summary(notes: &[Note], rows: &[SummaryRow], out: &mut dyn Write) -> io::Result<()> {
    for note in notes.iter().filter(|note| note.is_unit_warning) {
        writeln!(out, "**Warning:** {}\n", escape_markdown(&note.line()))?;
    }
    let cells = |row: &SummaryRow| {
        vec![escape_markdown(&row.statement), row.explanation(|verdict, _| format!("**{verdict}**"))]
    };
    write_table(&["answer", "why"].map(str::to_owned), &rows.iter().map(cells).collect::<Vec<_>>(), out)
}

fn write_inputs(answer: &Answer, out: &mut dyn Write) -> io::Result<()> {
    let meaning = |input: InputName| {
        answer.driver.and_then(|driver| driver.meaning_of(input)).unwrap_or(input.help_text())
    };

    let heading = ["input", "", "value", "meaning", "from"].map(str::to_owned);
    let rows: Vec<Vec<String>> = answer
        .origins
        .iter()
        .map(|(input, candidate)| {
            let value = candidate.value.format_with_unit(9);
            let origin = escape_markdown(&candidate.origin.to_string());
            vec![
                answer.word_for(*input).to_owned(),
                formula_symbol(*input).to_owned(),
                value,
                meaning(*input).to_owned(),
                origin,
            ]
        })
        .collect();

    writeln!(out, "### Inputs\n")?;
    write_table(&heading, &rows, out)?;

    let on = format!("on {}", answer.releases.format_with_library());
    match answer.driver {
        Some(driver) => writeln!(out, "Effective values for {}, {on}.\n", driver.description())?,
        None => writeln!(out, "Effective values {on}.\n")?,
    }
    Ok(())
}

const fn formula_symbol(input: InputName) -> &'static str {
    match input {
        InputName::CommitInterval => "Tc",
        InputName::CommitLatency => "L",
        InputName::Restart => "R",
        InputName::Visibility => "V",
        InputName::Headroom => "h",
        InputName::Timeout => "T",
        InputName::Sweep | InputName::BrokerMax | InputName::MaxPollInterval => "",
    }
}

fn write_derivation(answer: &Answer, advice: Advice, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "### Derivation\n")?;
    for (index, step) in derivation_steps(answer, advice).iter().enumerate() {
        writeln!(out, "{}. {step}", index + 1)?;
    }
    writeln!(out)
}

/// Returns an explanation of each step in the window calculation. The only Markdown syntax used is
/// `**bold**`.
pub(super) fn derivation_steps(answer: &Answer, advice: Advice) -> Vec<String> {
    let inputs = &answer.inputs;
    let window = &answer.window;
    let interval = inputs.commit_interval;
    let latency = inputs.commit_latency;
    let restart = inputs.restart;
    let headroom = inputs.headroom;

    let mut steps = vec![format!(
        "**Floor.** A transaction has to outlast its commit interval, the commit itself and the longest \
         pause: Tc + L + R = {interval} + {latency} + {restart} = **{}**. The {} is {} % of it, the \
         commit interval {} %, the commit {} %.",
        window.floor,
        answer.word_for(InputName::Restart),
        messages::percent(window.shares.restart),
        messages::percent(window.shares.commit_interval),
        messages::percent(window.shares.commit_latency),
    )];

    steps.push(match inputs.visibility {
        Some(visibility) => format!(
            "**Ceiling.** Consumers can wait {visibility}, and the broker may abort a transaction up to one \
             sweep after its timeout: V − sweep = {visibility} − {} = {}. The broker accepts at most {}. \
             The smaller of the two, **{}**, is the ceiling ({}).",
            inputs.sweep,
            Millis::from_wide(inputs.visibility_ceiling().unwrap_or_default()),
            inputs.broker_max,
            window.ceiling,
            if window.ceiling_from == Bound::Visibility {
                "set by the visibility limit"
            } else {
                "set by the broker"
            },
        ),
        None => format!(
            "**Ceiling.** No visibility limit was given, so only the broker bounds the timeout: **{}**.",
            window.ceiling
        ),
    });

    let rounding = match (window.verdict, window.recommended.filter(|value| advice.timeout() == Some(*value)))
    {
        (Verdict::Fits, Some(value)) if value > window.required && value == window.ceiling => {
            format!(
                " Rounding up would exceed the ceiling, so the ceiling is used: **{}**.",
                format_in_all_units(value)
            )
        }
        (Verdict::Fits, Some(value)) if value > window.required => {
            format!(" Rounded up: **{}**.", format_in_all_units(value))
        }
        (Verdict::Fits, _) => String::new(),
        _ => format!(" That is {}.", messages::excess(answer)),
    };
    steps.push(format!(
        "**Headroom.** h × floor = {headroom} × {} = **{}**.{rounding}",
        window.floor, window.required
    ));

    if let Some(assessment) = messages::assess_advised_timeout(answer, advice) {
        let value = assessment.timeout;
        let (stall, message) = messages::describe_stall(&assessment);
        steps.push(format!(
            "**Stall.** Consumers wait T + sweep = {value} + {} = **{stall}** {message}.",
            inputs.sweep
        ));
    }

    steps.push(critical_interval_step(answer));
    steps
}

/// Formats a duration in several units, such as `450 s = 450,000 ms = 7.5 min`.
fn format_in_all_units(value: Millis) -> String {
    let larger = value.in_larger_unit().map_or_default(|larger| format!(" = {larger}"));
    format!("{value} = {} ms{larger}", group_thousands(value.get()))
}

fn critical_interval_step(answer: &Answer) -> String {
    let inputs = &answer.inputs;
    let window = &answer.window;
    let headroom = inputs.headroom;
    let others = inputs.commit_latency.wide() + inputs.restart.wide();
    let reserved = Millis::from_wide(headroom.times(others));
    let left = Millis::from_wide(window.ceiling.wide() - reserved.wide());

    let how = format!(
        "ceiling ÷ h − L − R = {} ÷ {headroom} − {} − {}. Equivalently: {}, minus {headroom} × ({} + {}) = \
         {reserved}, leaves {left}",
        window.ceiling,
        inputs.commit_latency,
        inputs.restart,
        window.ceiling,
        inputs.commit_latency,
        inputs.restart
    );

    match answer.extremes.commit_interval {
        Some(critical) => {
            format!("**Critical commit interval.** {how}, divided by {headroom}: **{critical}**.")
        }
        None => format!("**Critical commit interval.** {how}: no commit interval would make it fit."),
    }
}

fn write_assessment(answer: &Answer, out: &mut dyn Write) -> io::Result<()> {
    let Some(assessment) = &answer.judgement else { return Ok(()) };
    writeln!(out, "### The value {} ms\n", group_thousands(assessment.timeout.get()))?;
    writeln!(out, "- survives {}", messages::describe_longest_pause(assessment, answer))?;
    if let Some(message) = messages::describe_abort_rate(assessment, answer) {
        writeln!(out, "- {message}")?;
    }
    writeln!(out)
}

fn write_remedies(answer: &Answer, out: &mut dyn Write) -> io::Result<()> {
    if answer.window.verdict == Verdict::Fits {
        return Ok(());
    }
    writeln!(out, "### Changes that make it fit, cheapest first\n")?;
    if let Some(message) = messages::no_cheap_remedy_note(answer) {
        writeln!(out, "{}.\n", capitalise(message))?;
    }
    for (index, remedy) in answer.remedies.iter().enumerate() {
        writeln!(out, "{}. {}", index + 1, messages::describe_remedy(remedy, answer))?;
    }
    writeln!(out)
}

fn write_assumptions(answer: &Answer, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "### Assumptions\n")?;
    writeln!(out, "- {}", answer.restart_explanation())?;
    for constraint in
        messages::constraints(answer).iter().filter(|constraint| constraint.holds || !answer.has_transactions)
    {
        writeln!(out, "- {}", constraint.words)?;
    }
    if let Some(message) = messages::default_value(answer) {
        writeln!(out, "- {message}")?;
    }
    write_notes(&answer.notes, out)
}

/// Writes the notes as a list, except for unit warnings, which appear above the summary.
pub(super) fn write_notes(notes: &[Note], out: &mut dyn Write) -> io::Result<()> {
    for note in notes.iter().filter(|note| !note.is_unit_warning) {
        let lines: Vec<_> = note.lines_with_help().iter().map(|line| escape_markdown(line)).collect();
        writeln!(out, "- {}", lines.join("\n  - "))?;
    }
    Ok(())
}

pub(super) fn write_table(heading: &[String], rows: &[Vec<String>], out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "| {} |", heading.join(" | "))?;
    writeln!(out, "|{}", "---|".repeat(heading.len()))?;
    for row in rows {
        writeln!(out, "| {} |", row.join(" | "))?;
    }
    writeln!(out)
}

fn capitalise(sentence: &str) -> String {
    let mut characters = sentence.chars();
    characters.next().map_or_else(String::new, |first| first.to_uppercase().chain(characters).collect())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::txn_window::testing::solve_example;

    fn render_markdown(changes: &[(InputName, i64)]) -> String {
        let mut out = Vec::new();
        markdown(&solve_example(changes), &mut out).unwrap();
        String::from_utf8(out).unwrap()
    }

    #[test]
    fn derivation_shows_each_calculation_step() {
        let page = render_markdown(&[]);
        for step in [
            "| transaction.timeout.ms=450000 | **fits**: 2 × 222 s, rounded up |",
            "Tc + L + R = 30 s + 12 s + 180 s = **222 s**",
            "V − sweep = 480 s − 10 s = 470 s. The broker accepts at most 900 s. The smaller of the two, \
             **470 s**",
            "h × floor = 2 × 222 s = **444 s**. Rounded up: **450 s = 450,000 ms = 7.5 min**",
            "T + sweep = 450 s + 10 s = **460 s** at worst; 455 s typically; 20 s to spare",
            "470 s, minus 2 × (12 s + 180 s) = 384 s, leaves 86 s, divided by 2: **43 s**",
        ] {
            assert!(page.contains(step), "{step}\n\n{page}");
        }
    }

    #[test]
    fn lists_remedies_when_no_value_fits() {
        let page = render_markdown(&[(InputName::Restart, 720)]);
        assert!(page.contains("**no valid timeout**"));
        assert!(page.contains(
            "1. shorten the pause from 720 s to 193 s (--pause 193s)\n2. raise the visibility limit to 1,534 s"
        ));
        assert!(page.contains("no commit interval would make it fit"));
    }
}
