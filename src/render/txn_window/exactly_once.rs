//! Renders the page on the requirements, costs and limits of exactly-once, using a pipeline's figures if
//! available.

use std::io::{self, Write};

use crate::{
    analysis::txn_window::{
        answer::Answer,
        assessment::Assessment,
        driver::Driver,
        inputs::{DEFAULT_BROKER_MAX, DEFAULT_SWEEP, DEFAULT_TIMEOUT},
        millis::Millis,
    },
    render::{TextStyle, write_topic},
};

pub(crate) const PAGE: &str = include_str!("exactly-once.txt");

/// The hint shown when the user supplies no figures.
const HINT: &str = "to use your own figures: ackward explain exactly-once --commit-interval 30s --commit-latency 12s \
     --pause 180s --visibility 480s";

/// Writes the exactly-once help page. Without `answer`, it uses Kafka's defaults and labels them as such.
pub fn exactly_once(answer: Option<&Answer>, style: TextStyle, out: &mut dyn Write) -> io::Result<()> {
    let subject = match answer {
        Some(Answer { pipeline: Some(name), .. }) => &format!("(pipeline {name})"),
        Some(_) => "this pipeline",
        None => "with Kafka's defaults",
    };
    let (sweep, broker_max) = answer.map_or((DEFAULT_SWEEP, DEFAULT_BROKER_MAX), |answer| {
        (answer.inputs.sweep, answer.inputs.broker_max)
    });
    let timeout = answer.map_or(Some(DEFAULT_TIMEOUT), Answer::timeout);
    let driver = answer.and_then(|answer| answer.driver);

    let restart_benefit =
        |driver: Driver| format!("{}: {}", driver.description(), driver.restart_explanation());
    let visibility_delay = |answer: &Answer| {
        Millis::from_wide(answer.inputs.commit_interval.wide() + answer.inputs.commit_latency.wide())
            .to_string()
    };

    // A line is omitted if its figure is unavailable.
    let figures = [
        ("{whom}", Some(subject.to_owned())),
        (
            "{stall}",
            Some(timeout.map_or_else(|| NO_STALL.to_owned(), |timeout| describe_stall(timeout, sweep))),
        ),
        ("{held}", answer.map(visibility_delay)),
        ("{spare}", answer.and_then(describe_stall_margin)),
        ("{broker_max}", Some(broker_max.to_string())),
        ("{restart}", driver.map(restart_benefit)),
        (
            "{latency}",
            Some(answer.map_or_else(String::new, |answer| format!(" of {}", answer.inputs.commit_latency))),
        ),
        ("{hint}", answer.is_none().then(|| HINT.to_owned())),
    ];

    let filled = |line: &str| {
        figures.iter().try_fold(line.to_owned(), |line, (name, figure)| match figure {
            Some(figure) => Some(line.replace(name, figure)),
            None => Some(line).filter(|line| !line.contains(name)),
        })
    };
    write_topic(&PAGE.lines().filter_map(filled).collect::<Vec<_>>().join("\n"), style, out)
}

const NO_STALL: &str = "these figures leave no valid timeout, so the stall is undefined; ackward txn-window suggests what to change";

fn describe_stall(timeout: Millis, sweep: Millis) -> String {
    let worst = Millis::from_wide(timeout.wide() + sweep.wide());
    let typical = Millis::from_wide(timeout.wide() + sweep.wide() / 2);
    format!(
        "an abandoned transaction blocks every read_committed consumer of its partitions for up to {worst} \
         ({timeout} timeout + {sweep} sweep), typically {typical}"
    )
}

fn describe_stall_margin(answer: &Answer) -> Option<String> {
    let assessment = Assessment::of(answer.timeout()?, &answer.inputs);
    Some(match (assessment.spare, answer.inputs.visibility) {
        (Some(spare), Some(visibility)) if spare >= Millis::ZERO => {
            format!("the worst stall leaves {spare} of the {visibility} visibility limit")
        }
        (Some(spare), Some(visibility)) => {
            format!("the worst stall exceeds the {visibility} visibility limit by {}", spare.abs())
        }
        _ => "no visibility limit was given (--visibility)".to_owned(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::txn_window::testing::example_request;

    fn page(answer: Option<&Answer>) -> String {
        let mut out = Vec::new();
        exactly_once(answer, TextStyle { color: false, width: 200 }, &mut out).unwrap();
        // Normalise whitespace, so that line wrapping does not matter.
        String::from_utf8(out).unwrap().split_whitespace().collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn page_uses_the_pipeline_figures() {
        let answer = Answer::of(example_request()).unwrap();
        let page = page(Some(&answer));
        for part in [
            "for up to 460 s (450 s timeout + 10 s sweep), typically 455 s",
            "up to 42 s after it was sent",
            "the worst stall leaves 20 s of the 480 s visibility limit",
            "the commit latency of 12 s",
            "LastStableOffsetLag",
        ] {
            assert!(page.contains(part), "{part}\n{page}");
        }
    }

    #[test]
    fn page_falls_back_to_kafka_defaults() {
        let page = page(None);
        assert!(page.contains("for up to 70 s (60 s timeout + 10 s sweep)"));
        assert!(page.contains("to use your own figures"));
    }
}
