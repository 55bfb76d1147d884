//! The sentences that describe a transaction window, shared by all output formats.

mod assessment;

pub use assessment::{
    constraints, describe_abort_rate, describe_longest_pause, describe_problem, headline, headroom,
    poll_interval_problem,
};
pub(crate) use assessment::{headline_of_solution, objection_to_solution, poll_constraint};

use crate::analysis::txn_window::{
    advice::Advice,
    answer::Answer,
    assessment::{Assessment, TimeoutProblem},
    headroom::Headroom,
    inputs::{InputName, KEY_LIMIT},
    interruption::Interruption,
    millis::{Millis, group_thousands},
    remedy::Remedy,
    vary::Crossing,
    window::{Bound, Verdict},
};

/// Describes the floor as the sum of the commit interval, commit latency and restart time.
#[must_use]
pub fn floor(answer: &Answer) -> String {
    let inputs = &answer.inputs;
    format!(
        "{} commit interval + {} commit + {} {}",
        inputs.commit_interval,
        inputs.commit_latency,
        inputs.restart,
        answer.word_for(InputName::Restart)
    )
}

/// Describes how the required timeout is calculated, and how it is rounded or which limits it exceeds.
#[must_use]
pub fn describe_required_timeout(answer: &Answer) -> String {
    describe_target(answer, Advice::of(answer))
}

/// Describes how the required timeout is calculated. Mentions the rounded value only if it is the advised
/// one.
pub(super) fn describe_target(answer: &Answer, advice: Advice) -> String {
    let window = &answer.window;
    let product = format!("floor × {}", answer.inputs.headroom);
    match (window.verdict, window.recommended.filter(|value| advice.timeout() == Some(*value))) {
        (Verdict::Fits, Some(value)) if value > window.required => {
            format!("{product}, rounded up to {value}")
        }
        (Verdict::Fits, _) => product,
        _ => format!("{product}, {}", excess(answer)),
    }
}

/// Describes by how much the required timeout exceeds each limit.
#[must_use]
pub fn excess(answer: &Answer) -> String {
    let exceeds = answer.window.exceeds;
    let mut parts = Vec::new();
    if let Some(over) = exceeds.broker_max {
        parts.push(format!("{over} above the broker's maximum"));
    }
    if let Some(over) = exceeds.visibility {
        parts.push(format!("a stall {over} above the visibility limit"));
    }
    if answer.window.exceeds_key_limit() {
        parts.push(format!("above the setting's maximum ({})", group_thousands(KEY_LIMIT.get())));
    }
    parts.join("; ")
}

/// Explains what the requested headroom needs if that is above the ceiling, and which limits it would exceed.
pub(super) fn describe_lost_headroom(answer: &Answer) -> String {
    let window = &answer.window;
    let headroom = answer.inputs.headroom;
    let stall = window
        .exceeds
        .visibility
        .map(|over| format!("which could block consumers {over} longer than they accept"));
    let broker = window.exceeds.broker_max.map(|over| format!("which is {over} above the broker's maximum"));
    let limits: Vec<String> = stall.into_iter().chain(broker).collect();
    let needs = format!("{headroom}× headroom needs {}", window.required);
    if limits.is_empty() { needs } else { format!("{needs}, {}", limits.join(" and ")) }
}

/// Describes which limit determines the ceiling, and mentions the other limit.
#[must_use]
pub fn ceiling(answer: &Answer) -> String {
    let inputs = &answer.inputs;
    match (inputs.visibility, answer.window.ceiling_from) {
        (Some(visibility), Bound::Visibility) => {
            format!(
                "{visibility} visibility − {} sweep (the broker allows {})",
                inputs.sweep, inputs.broker_max
            )
        }
        (Some(visibility), Bound::BrokerMax) => {
            format!(
                "the broker's maximum ({visibility} visibility − {} sweep would allow more)",
                inputs.sweep
            )
        }
        (None, _) => "the broker's maximum; no visibility limit was given".to_owned(),
    }
}

/// Returns the timeout's worst stall, with a description of the typical stall and the margin to the
/// visibility limit.
#[must_use]
pub fn stall(answer: &Answer) -> Option<(Millis, String)> {
    answer.timeout().map(|value| describe_stall(&Assessment::of(value, &answer.inputs)))
}

/// Assesses the advised timeout against the window, or the current timeout if there is no advice.
pub(super) fn assess_advised_timeout(answer: &Answer, advice: Advice) -> Option<Assessment> {
    advice
        .timeout()
        .map(|timeout| Assessment::of(timeout, &answer.inputs))
        .or_else(|| answer.judgement.clone())
}

pub(super) fn describe_stall(assessment: &Assessment) -> (Millis, String) {
    let left = match assessment.spare {
        Some(spare) if spare < Millis::ZERO => format!("; {} above the visibility limit", spare.abs()),
        Some(spare) => format!("; {spare} to spare"),
        None => String::new(),
    };
    (assessment.stall_worst, format!("at worst; {} typically{left}", assessment.stall_typical))
}

/// Describes whether the default timeout fits. Returns `None` if the checked timeout is the default or is
/// unknown.
#[must_use]
pub fn default_value(answer: &Answer) -> Option<String> {
    let default = answer.default_timeout;
    if answer.is_timeout_unknown()
        || answer.judgement.as_ref().is_some_and(|assessment| assessment.timeout == default)
    {
        return None;
    }

    let assessment = Assessment::of(default, &answer.inputs);
    let exceeds_broker_max =
        assessment.flaws.iter().any(|problem| matches!(problem, TimeoutProblem::AboveBrokerMax(_)));

    let what = if exceeds_broker_max {
        "is above the broker's maximum"
    } else if default < answer.window.floor {
        "is below the floor"
    } else if default > answer.window.ceiling {
        "is above the ceiling"
    } else if !assessment.enough_headroom {
        "has too little headroom"
    } else if answer.passes() {
        "also fits"
    } else {
        "has enough headroom"
    };
    Some(format!("the default of {default} {what}"))
}

/// Describes the longest commit interval that still fits.
#[must_use]
pub fn critical_interval(answer: &Answer) -> Option<String> {
    let interval = answer.extremes.commit_interval?;
    (answer.window.verdict == Verdict::Fits)
        .then(|| format!("critical commit interval: {interval} (a longer one no longer fits)"))
}

/// Explains why no timeout has the requested headroom. Returns `None` if one does.
#[must_use]
pub fn describe_shortfall(answer: &Answer) -> Option<String> {
    let window = &answer.window;
    match window.verdict {
        Verdict::Fits => None,
        Verdict::HeadroomLost => {
            let largest =
                window.largest_headroom.map_or_else(String::new, |headroom| headroom.format_truncated(3));
            Some(format!(
                "{} to {} is valid, but lacks the requested headroom: at most ×{largest} is available",
                window.floor, window.ceiling
            ))
        }
        Verdict::NoLegalValue => {
            let gap = Millis::from_wide(window.floor.wide() - window.ceiling.wide());
            Some(format!(
                "no valid timeout: the floor of {} is {gap} above the ceiling of {}",
                window.floor, window.ceiling
            ))
        }
    }
}

/// Formats a remedy as an instruction, such as `shorten the pause from 720 s to 193 s`.
#[must_use]
pub fn describe_remedy(remedy: &Remedy, answer: &Answer) -> String {
    remedy.describe(&answer.inputs, answer.interruption)
}

/// Returns the note that precedes the remedies if neither a shorter commit interval nor a shorter restart is
/// enough.
#[must_use]
pub fn no_cheap_remedy_note(answer: &Answer) -> Option<&'static str> {
    let cheap =
        answer.remedies.iter().any(|remedy| matches!(remedy, Remedy::CommitInterval(_) | Remedy::Restart(_)));
    (answer.window.verdict != Verdict::Fits && !cheap).then_some(match answer.interruption {
        Interruption::Restart => "shortening only the commit interval or only the restart is not enough",
        Interruption::Pause => "shortening only the commit interval or only the pause is not enough",
    })
}

/// Describes the value of a varied input at which the verdict changes.
#[must_use]
pub fn crossing(crossing: &Crossing, input: InputName, base: Headroom) -> String {
    describe_crossing(crossing, (input, input.description()), base)
}

/// Like [`crossing`], with the word for the input.
pub(super) fn describe_crossing(
    crossing: &Crossing,
    (input, word): (InputName, &str),
    base: Headroom,
) -> String {
    let verdict = match crossing.verdict {
        Verdict::Fits if input == InputName::Headroom => "fits".to_owned(),
        Verdict::Fits => format!("fits with headroom ×{base}"),
        Verdict::HeadroomLost | Verdict::NoLegalValue => "has a valid value".to_owned(),
    };
    let at = crossing.at.format_with_unit(6);
    let to = if crossing.more_is_worse { "up to" } else { "from" };
    format!("{verdict} {to} a {word} of exactly {at}")
}

/// Converts thousandths to a rounded whole percentage.
#[must_use]
pub const fn percent(thousandths: u16) -> u16 {
    (thousandths + 5) / 10
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::txn_window::testing::solve_example;

    #[test]
    fn describes_a_window_that_fits() {
        let answer = solve_example(&[]);
        assert_eq!(headline(&answer), "fits");
        assert_eq!(floor(&answer), "30 s commit interval + 12 s commit + 180 s pause");
        assert_eq!(describe_required_timeout(&answer), "floor × 2, rounded up to 450 s");
        assert_eq!(ceiling(&answer), "480 s visibility − 10 s sweep (the broker allows 900 s)");
        assert_eq!(
            stall(&answer),
            Some((Millis::seconds(460), "at worst; 455 s typically; 20 s to spare".into()))
        );
        assert_eq!(
            critical_interval(&answer).unwrap(),
            "critical commit interval: 43 s (a longer one no longer fits)"
        );
        assert_eq!(default_value(&answer).unwrap(), "the default of 60 s is below the floor");
    }

    #[test]
    fn describes_windows_with_overlong_restarts() {
        let lost_headroom = solve_example(&[(InputName::Restart, 360)]);
        assert_eq!(
            describe_required_timeout(&lost_headroom),
            "floor × 2, a stall 334 s above the visibility limit"
        );
        assert_eq!(
            describe_shortfall(&lost_headroom).unwrap(),
            "402 s to 470 s is valid, but lacks the requested headroom: at most ×1.169 is available"
        );
        let none = solve_example(&[(InputName::Restart, 720)]);
        assert_eq!(headline(&none), "no valid timeout");
        assert_eq!(
            excess(&none),
            "624 s above the broker's maximum; a stall 1,054 s above the visibility limit"
        );
        assert_eq!(
            describe_shortfall(&none).unwrap(),
            "no valid timeout: the floor of 762 s is 292 s above the ceiling of 470 s"
        );
        assert_eq!(
            describe_remedy(&none.remedies[0], &none),
            "shorten the pause from 720 s to 193 s (--pause 193s)"
        );
        assert!(
            describe_remedy(&none.remedies[1], &none)
                .contains("to 1524000, which requires a rolling restart")
        );
    }
}
