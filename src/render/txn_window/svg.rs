//! Renders a transaction window as SVG: the number line, the explanatory statements, and a chart for each
//! varied input. The file is self-contained and follows the viewer's light or dark colour scheme.

use std::{
    fmt::Write as _,
    io::{self, Write},
};

use anstyle::Style;

use super::{
    chart,
    draw::{Anchor, MARGIN, WIDTH, line, text},
    labels::{Label, arrange},
    line::{Mark, Scale, points_with_advice},
    messages, summary,
};
use crate::{
    analysis::{
        finding::Severity,
        txn_window::{
            advice::{Advice, Solution},
            answer::Answer,
            millis::Millis,
            window::Verdict,
        },
    },
    render::escape_xml,
};

/// The number of characters that fit on a line after a statement's name.
const WRAP_WIDTH: usize = 96;

/// An upper bound on the average character width of the 13-unit system font, so that labels positioned by
/// character count do not overlap.
const CHAR_WIDTH: i64 = 8;

/// An upper bound on the average character width of the 16-unit bold title font.
const TITLE_CHAR_WIDTH: i64 = 10;

const STYLE: &str = "\
:root { --paper: #ffffff; --ink: #1f2328; --dim: #59636e; --faint: #d1d9e0;
  --good: #1a7f37; --warn: #9a6700; --bad: #cf222e; --present: #0969da; }
@media (prefers-color-scheme: dark) {
  :root { --paper: #0d1117; --ink: #f0f6fc; --dim: #9198a1; --faint: #3d444d;
    --good: #3fb950; --warn: #d29922; --bad: #f85149; --present: #4493f8; }
}
text { font: 13px system-ui, 'Segoe UI', 'Helvetica Neue', Arial, sans-serif; fill: var(--ink); }
.paper { fill: var(--paper); } .title { font-size: 16px; font-weight: 600; } .dim { fill: var(--dim); }
.strong { font-weight: 600; }
.good { fill: var(--good); } .warn { fill: var(--warn); } .bad { fill: var(--bad); }
.present { fill: var(--present); }
.axis { stroke: var(--dim); stroke-width: 1.5; } .grid { stroke: var(--faint); stroke-width: 1; }
.stem { stroke: var(--faint); stroke-width: 1; }
.broken { stroke: var(--dim); stroke-width: 1.5; stroke-dasharray: 2 4; }
.window { stroke: var(--good); stroke-width: 6; }
.gap { stroke: var(--bad); stroke-width: 3; stroke-dasharray: 3 4; }
.tick { stroke: var(--ink); stroke-width: 2; }
.curve { stroke: var(--present); stroke-width: 2.5; fill: none; }
.limit { stroke: var(--bad); stroke-width: 1.5; fill: none; }
.broker { stroke: var(--dim); stroke-width: 1.5; stroke-dasharray: 6 4; fill: none; }
.band { opacity: 0.12; }
.halo { paint-order: stroke; stroke: var(--paper); stroke-width: 3px; stroke-linejoin: round; }
";

/// Writes an SVG image with one diagram per pipeline, stacked vertically.
pub fn svg(answers: &[Answer], out: &mut dyn Write) -> io::Result<()> {
    write(&answers.iter().map(|answer| Solution::new(answer.clone(), None)).collect::<Vec<_>>(), out)
}

pub(crate) fn write(solutions: &[Solution], out: &mut dyn Write) -> io::Result<()> {
    let mut body = String::new();
    let mut top = 0;
    for solution in solutions {
        let (figure, height) = draw_figure(solution);
        let _ = writeln!(body, "<g transform=\"translate(0 {top})\">\n{figure}</g>");
        top += height;
    }

    let title: Vec<String> = solutions.iter().map(alt_text).collect();
    writeln!(
        out,
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {WIDTH} {top}\" width=\"{WIDTH}\" \
         height=\"{top}\" role=\"img\">\n\
         <title>{}</title>\n<style>\n{STYLE}</style>\n\
         <rect class=\"paper\" width=\"{WIDTH}\" height=\"{top}\"/>\n{body}</svg>",
        escape_xml(&title.join("; "))
    )
}

/// Returns the figure's text alternative for screen readers.
fn alt_text(solution: &Solution) -> String {
    let answer = solution.answer();
    let advice = solution.advice;
    let mut parts = vec![format!("{}: {}", heading(answer), messages::headline_of_solution(solution))];
    parts.extend(
        points_with_advice(answer, advice)
            .iter()
            .map(|point| format!("{} {}", point.names_in(answer).join(" = "), point.value)),
    );
    parts.join(", ")
}

fn heading(answer: &Answer) -> String {
    let key = answer.timeout_key;
    let pipeline = answer.pipeline.as_ref().map_or_default(|name| format!("{name}: "));
    let value = answer.timeout().map_or_default(|value| format!(" = {}", value.get()));
    format!("{pipeline}{key}{value}")
}

/// Draws the figure for one pipeline. Returns its SVG markup and its height.
fn draw_figure(solution: &Solution) -> (String, i64) {
    let answer = solution.answer();
    let advice = solution.advice;
    let mut out = String::new();
    let heading = heading(answer);
    let headline = messages::headline_of_solution(solution);
    let class = if messages::objection_to_solution(solution).is_none() {
        "good"
    } else if answer.window.verdict == Verdict::NoLegalValue
        || answer.judgement.as_ref().is_some_and(|assessment| !assessment.is_in_window())
    {
        "bad"
    } else {
        "warn"
    };

    text(&mut out, MARGIN, 36, "title", Anchor::Start, &heading);
    let characters = heading.chars().count() + headline.chars().count() + 2;
    let fits_one_line =
        i64::try_from(characters).unwrap_or(i64::MAX).saturating_mul(TITLE_CHAR_WIDTH) <= WIDTH - 2 * MARGIN;
    let (x, y, anchor) =
        if fits_one_line { (WIDTH - MARGIN, 36, Anchor::End) } else { (MARGIN, 60, Anchor::Start) };
    text(&mut out, x, y, &format!("title {class}"), anchor, &headline);

    let mut bottom = draw_number_line(answer, advice, y + 20, &mut out);
    for (name, message) in detail_rows(answer, advice) {
        for (index, message) in textwrap::wrap(&message, WRAP_WIDTH).into_iter().enumerate() {
            bottom += 20;
            if index == 0 {
                text(&mut out, MARGIN, bottom, "dim", Anchor::Start, name);
            }
            text(&mut out, MARGIN + 64, bottom, "", Anchor::Start, &message);
        }
    }

    for variation in &answer.variations {
        bottom = chart::draw(variation, answer, bottom + 32, &mut out);
    }
    (out, bottom + 24)
}

fn detail_rows(answer: &Answer, advice: Advice) -> Vec<(&'static str, String)> {
    let window = &answer.window;
    let mut rows: Vec<(&'static str, String)> = Vec::new();
    if let Some(assessment) = &answer.judgement {
        for problem in &assessment.flaws {
            rows.push((problem.name(), messages::describe_problem(problem, answer)));
        }
        rows.extend(messages::headroom(assessment, answer).map(|message| ("margin", message)));
    }

    rows.push(("floor", format!("{}: {}", window.floor, messages::floor(answer))));
    rows.push(("target", format!("{}: {}", window.required, messages::describe_target(answer, advice))));
    rows.push(("ceiling", format!("{}: {}", window.ceiling, messages::ceiling(answer))));

    if let Some(assessment) = messages::assess_advised_timeout(answer, advice) {
        let (stall, text) = messages::describe_stall(&assessment);
        let which = if Some(assessment.timeout) == answer.timeout() {
            String::new()
        } else {
            format!("with {}, ", assessment.timeout)
        };
        rows.push(("stall", format!("{which}{stall} {text}")));
        if let Some(outage) = assessment.survives
            && answer.abort_loses_records()
        {
            rows.push(("survives", format!("{which}an outage of {outage}; a longer one loses records")));
        }
    }

    let [_, critical] = summary::limit_rows(&answer.inputs, true, Some(answer.interruption));
    rows.push(("interval", format!("{}, {}", critical.statement, critical.reason)));

    let unmet = messages::constraints(answer).into_iter().filter(|constraint| !constraint.holds);
    rows.extend(unmet.map(|constraint| ("not met", constraint.words)));
    rows.extend(messages::poll_interval_problem(answer).map(|[_, _, instead]| ("set", instead)));
    let errors = answer.notes.iter().filter(|note| note.severity == Severity::Error);
    rows.extend(errors.map(|note| ("error", note.line())));
    rows.extend(messages::describe_shortfall(answer).map(|message| ("window", message)));
    rows.extend(answer.remedies.iter().map(|remedy| ("fix", messages::describe_remedy(remedy, answer))));
    rows
}

/// Draws the number line below `top`. Returns the y coordinate of its bottom edge.
fn draw_number_line(answer: &Answer, advice: Advice, top: i64, out: &mut String) -> i64 {
    let points = points_with_advice(answer, advice);
    let values: Vec<Millis> = points.iter().map(|point| point.value).collect();
    let scale = Scale::of(&values, WIDTH - 2 * MARGIN);
    let x = |value: Millis| MARGIN + scale.at(value);

    let columns = usize::try_from((WIDTH - 2 * MARGIN) / CHAR_WIDTH).unwrap_or(1);
    let labels: Vec<Label> = points
        .iter()
        .map(|point| Label {
            at: usize::try_from(scale.at(point.value) / CHAR_WIDTH).unwrap_or(0).min(columns - 1),
            above: point.value.to_string(),
            below: point.names_in(answer).join(" = "),
            style: Style::new(),
        })
        .collect();

    let places = arrange(&labels, columns);
    let rows = places.iter().map(|place| place.row + 1).max().unwrap_or(1);
    let depth = i64::try_from(rows).unwrap_or(1) * 18;
    let axis = top + depth + 16;

    let end = scale.broken.map_or(WIDTH - MARGIN, |(_, from)| MARGIN + from);
    line(out, "axis", (MARGIN, axis), (end, axis));
    if scale.broken.is_some() {
        line(out, "broken", (end, axis), (WIDTH - MARGIN, axis));
    }

    let floor = x(answer.window.floor);
    let ceiling = x(answer.window.ceiling.max(Millis::ZERO));
    let class = if answer.window.floor <= answer.window.ceiling { "window" } else { "gap" };
    line(out, class, (floor.min(ceiling), axis), (floor.max(ceiling), axis));

    for ((point, label), place) in points.iter().zip(&labels).zip(&places) {
        let at = x(point.value);
        let away = i64::try_from(place.row).unwrap_or(0) * 18;
        if place.row > 0 {
            line(out, "stem", (at, axis - 12 - away), (at, axis + 12 + away));
        }

        let class = css_class(point.marks[0]);
        let middle = |from: usize, text: &str| {
            let half = i64::try_from(2 * from + text.chars().count()).unwrap_or(0) * CHAR_WIDTH / 2;
            MARGIN + half
        };
        text(out, middle(place.above, &label.above), axis - 14 - away, class, Anchor::Middle, &label.above);
        text(out, middle(place.below, &label.below), axis + 24 + away, class, Anchor::Middle, &label.below);

        match point.marks[0] {
            Mark::Recommended => {
                let _ = writeln!(out, "<path class=\"good\" d=\"M{at} {}l8 8l-8 8l-8 -8z\"/>", axis - 8);
            }
            Mark::Present => {
                let _ = writeln!(out, "<circle class=\"present\" cx=\"{at}\" cy=\"{axis}\" r=\"7\"/>");
            }
            _ => line(out, "tick", (at, axis - 7), (at, axis + 7)),
        }
    }
    axis + 24 + depth
}

const fn css_class(mark: Mark) -> &'static str {
    match mark {
        Mark::BrokerMax | Mark::Default => "dim",
        Mark::Floor | Mark::Ceiling => "",
        Mark::Recommended => "good strong",
        Mark::Present => "present strong",
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::txn_window::{
        inputs::InputName, sources::Origin, testing::example_request, vary::parse_range,
    };

    fn render_svg(vary: &[&str]) -> String {
        let mut request = example_request();
        request.pipeline = Some("a <b> & c".into());
        request.vary = vary.iter().map(|text| parse_range(text).unwrap()).collect();
        let mut out = Vec::new();
        svg(&[Answer::of(request).unwrap()], &mut out).unwrap();
        String::from_utf8(out).unwrap()
    }

    #[test]
    fn shows_every_point_and_escapes_names() {
        let figure = render_svg(&[]);
        for part in [
            "450 s",
            "recommended",
            "broker maximum",
            "470 s",
            ">interval</text>",
            "critical commit interval: 43 s",
            "a &lt;b&gt; &amp; c",
            "prefers-color-scheme: dark",
        ] {
            assert!(figure.contains(part), "{part}");
        }
        assert!(!figure.contains("<b>"));
    }

    #[test]
    fn long_title_moves_the_verdict_to_a_new_line() {
        let title = |pipeline: Option<&str>| {
            let mut request = example_request();
            request.pipeline = pipeline.map(str::to_owned);
            request.sources.offer_time(InputName::Timeout, Millis::seconds(300), Origin::Prompt);
            let mut out = Vec::new();
            svg(&[Answer::of(request).unwrap()], &mut out).unwrap();
            let figure = String::from_utf8(out).unwrap();
            figure.lines().find(|line| line.contains(">too little headroom")).unwrap().to_owned()
        };
        let long = "ledger of all the payouts";
        assert!(title(Some(long)).starts_with("<text x=\"24\" y=\"60\""), "{}", title(Some(long)));
        assert!(title(None).starts_with("<text x=\"736\" y=\"36\""), "{}", title(None));
    }

    #[test]
    fn varied_input_draws_a_curve_with_crossings() {
        let figure = render_svg(&["restart=60s..720s/60s"]);
        assert!(figure.contains("class=\"curve\""));
        assert!(figure.contains("193 s") && figure.contains("428 s"));
    }
}
