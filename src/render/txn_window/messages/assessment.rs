//! Messages about a checked timeout and the problems that prevent it from working.

use crate::analysis::txn_window::{
    advice::{Advice, Solution},
    answer::Answer,
    assessment::{Assessment, TimeoutProblem},
    driver::Driver,
    inputs::{InputName, KEY_LIMIT},
    millis::Millis,
    poll::PollGap,
};

/// Returns a short verdict on the checked timeout, or on the window if no timeout was checked. It is `fits` only if
/// `--check` passes.
#[must_use]
pub fn headline(answer: &Answer) -> String {
    objection(answer).unwrap_or_else(|| "fits".into())
}

/// Returns the reason why the timeout or the window does not fit, if there is one.
fn objection(answer: &Answer) -> Option<String> {
    let name = |problem: &TimeoutProblem| match problem {
        TimeoutProblem::AboveBrokerMax(_) if answer.is_maximum_assumed() => "above the default maximum",
        _ => problem.name(),
    };
    let present = answer.judgement.as_ref();
    if let Some(present) = present
        && !present.is_in_window()
    {
        return Some(present.flaws.iter().map(name).collect::<Vec<_>>().join(", "));
    }

    let reason = if !answer.transactions_work() {
        "will not work"
    } else if present.is_none() && answer.is_timeout_unknown() {
        "unknown"
    } else if present.is_some_and(|present| !present.passes()) {
        "too little headroom"
    } else if present.is_none() && !answer.fits() {
        answer.window.verdict.description()
    } else if !answer.passes() {
        "poll interval too short"
    } else if !answer.unread.is_empty() {
        "not confirmed"
    } else {
        return None;
    };
    Some(reason.into())
}

/// Like [`headline`], but also covers what the project and the client's files add to the answer.
pub(crate) fn headline_of_solution(solution: &Solution) -> String {
    objection_to_solution(solution).unwrap_or_else(|| "fits".into())
}

pub(crate) fn objection_to_solution(solution: &Solution) -> Option<String> {
    let answer = solution.answer();
    if solution.missing_units.is_some() {
        return Some("a saved input lacks its unit".into());
    }
    // `[[require]]` is the only other reason to advise against a timeout that passes.
    if answer.judgement.is_some() && answer.passes() && !matches!(solution.advice, Advice::Keep(_)) {
        return Some("fails the policy".into());
    }
    objection(answer).or_else(|| solution.gives_up_sooner().then(|| "the client gives up sooner".into()))
}

/// If `max.poll.interval.ms` is so short that the consumer leaves its group, returns the current setting, the
/// verdict and the recommended setting.
#[must_use]
pub fn poll_interval_problem(answer: &Answer) -> Option<[String; 3]> {
    let poll = answer.poll.filter(|poll| !poll.is_within_limit())?;
    let setting = |value: Millis| format!("max.poll.interval.ms={}", value.get());
    Some([setting(poll.allowed), "too short".to_owned(), setting(poll.recommended)])
}

/// A condition that must be met in addition to the timeout fitting the window.
#[derive(Debug, PartialEq, Eq)]
pub struct WindowConstraint {
    /// Whether the condition is met.
    pub holds: bool,
    /// A sentence that describes how the condition is met or violated.
    pub words: String,
}

/// Returns the conditions that must be met in addition to the timeout fitting the window.
#[must_use]
pub fn constraints(answer: &Answer) -> Vec<WindowConstraint> {
    let since = answer.driver.unwrap_or(Driver::Plain).first_transactional_release(answer.releases.family());
    // The producer of these releases has transactions, but Connect does not use them.
    let (owner, missing) = if answer.driver == Some(Driver::Connect) {
        ("Connect with ", "exactly-once source connectors")
    } else {
        ("", "transactions")
    };
    let too_old = (!answer.has_transactions).then(|| WindowConstraint {
        holds: false,
        words: format!(
            "{owner}{} does not support {missing} (added in {since})",
            answer.releases.format_with_library()
        ),
    });
    too_old.into_iter().chain(answer.poll.as_ref().map(poll_constraint)).collect()
}

pub(crate) fn poll_constraint(poll: &PollGap) -> WindowConstraint {
    let PollGap { allowed, taken, .. } = poll;
    let words = if poll.is_within_limit() {
        format!("the longest commit cycle, {taken}, is within max.poll.interval.ms of {allowed}")
    } else {
        format!(
            "up to {taken} can pass between polls, more than max.poll.interval.ms of {allowed}: the \
             consumer leaves its group while the transaction is open"
        )
    };
    WindowConstraint { holds: poll.is_within_limit(), words }
}

/// Explains why a timeout is outside the window. The client's resulting behaviour is reported separately by
/// lint rules.
#[must_use]
pub fn describe_problem(problem: &TimeoutProblem, answer: &Answer) -> String {
    let inputs = &answer.inputs;
    let value = answer.timeout().unwrap_or_default();

    match problem {
        TimeoutProblem::NotPositive => format!("{} ms is not positive", value.get()),
        TimeoutProblem::BeyondKey => {
            format!("{} ms exceeds the setting's maximum ({})", value.get(), KEY_LIMIT.get())
        }
        TimeoutProblem::AboveBrokerMax(over) => {
            let which = if answer.is_maximum_assumed() { "default" } else { "maximum" };
            format!("{value} is {over} above the broker's {which} of {}", inputs.broker_max)
        }
        TimeoutProblem::BelowFloor(under) => {
            let loss = if answer.abort_loses_records() { ", and Flink then loses its records" } else { "" };
            format!(
                "{value} is {under} below the floor of {}: the broker may abort a healthy transaction{loss}",
                answer.window.floor
            )
        }
        TimeoutProblem::StallTooLong(over) => {
            let stall = Millis::from_wide(value.wide() + inputs.sweep.wide());
            format!("{value} can block consumers for {stall}, {over} above the visibility limit")
        }
    }
}

/// Describes a timeout's headroom compared with the requested headroom.
#[must_use]
pub fn headroom(assessment: &Assessment, answer: &Answer) -> Option<String> {
    let actual = assessment.headroom?;
    let requested = answer.inputs.headroom;
    Some(if assessment.enough_headroom {
        format!("×{} of the floor (×{requested} requested)", actual.format_truncated(3))
    } else {
        let missing = Millis::from_wide(answer.window.required.wide() - assessment.timeout.wide());
        format!("×{} of the floor instead of ×{requested}: {missing} too short", actual.format_truncated(3))
    })
}

/// Describes the longest pause that a transaction survives with this timeout.
#[must_use]
pub fn describe_longest_pause(assessment: &Assessment, answer: &Answer) -> String {
    match assessment.survives {
        Some(pause) => {
            format!(
                "a pause of at most {pause} (the {} allowance is {})",
                answer.word_for(InputName::Restart),
                answer.inputs.restart
            )
        }
        None => format!("no pause: the work alone takes {}", commit_cycle_time(answer)),
    }
}

/// Describes how often transactions are aborted if the timeout is below the floor.
#[must_use]
pub fn describe_abort_rate(assessment: &Assessment, answer: &Answer) -> Option<String> {
    let overrun = assessment.overrun?;
    let sweep = answer.inputs.sweep;
    let how_often = match overrun.aborted {
        1_000 => "all".to_owned(),
        0 => "fewer than 1 in 1,000".to_owned(),
        thousandths => format!("about {} %", format_percentage(thousandths)),
    };

    let by = overrun.by;
    let word = answer.word_for(InputName::Restart);
    let which = if overrun.without_pause {
        format!(
            "the slowest transaction exceeds the timeout even without a pause ({}), and by {by} with a full \
             {word}",
            commit_cycle_time(answer)
        )
    } else {
        format!(
            "a transaction exceeds the timeout by {by} with a full {word}, but not without a pause ({})",
            commit_cycle_time(answer)
        )
    };

    Some(format!(
        "{which}. The sweep (every {sweep}) aborts {how_often} of the transactions that are this late"
    ))
}

fn commit_cycle_time(answer: &Answer) -> Millis {
    Millis::from_wide(answer.inputs.commit_interval.wide() + answer.inputs.commit_latency.wide())
}

/// Formats thousandths as a percentage, with one decimal place if needed.
fn format_percentage(thousandths: u16) -> String {
    match thousandths % 10 {
        0 => (thousandths / 10).to_string(),
        rest => format!("{}.{rest}", thousandths / 10),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::txn_window::{note::Note, testing::solve_example};

    #[test]
    fn headline_distinguishes_config_errors_from_timeout_problems() {
        let headline_with_error = |changes: &[(InputName, i64)]| {
            let mut answer = solve_example(changes);
            answer.add_notes([Note::error("refused")]);
            headline(&answer)
        };
        assert_eq!(headline_with_error(&[]), "will not work");
        assert_eq!(headline_with_error(&[(InputName::Timeout, 450)]), "will not work");
        assert_eq!(
            headline_with_error(&[(InputName::Timeout, 1_524)]),
            "above the default maximum, too long"
        );
    }

    #[test]
    fn short_poll_interval_gets_a_recommendation() {
        assert_eq!(poll_interval_problem(&solve_example(&[(InputName::MaxPollInterval, 42)])), None);
        let problem = poll_interval_problem(&solve_example(&[(InputName::MaxPollInterval, 41)])).unwrap();
        assert_eq!(problem, ["max.poll.interval.ms=41000", "too short", "max.poll.interval.ms=90000"]);
    }

    #[test]
    fn describes_a_timeout_below_the_floor() {
        let answer = solve_example(&[(InputName::Timeout, 60)]);
        let assessment = answer.judgement.as_ref().unwrap();
        assert_eq!(headline(&answer), "too short");
        assert!(
            describe_problem(&assessment.flaws[0], &answer)
                .starts_with("60 s is 162 s below the floor of 222 s")
        );
        assert!(describe_abort_rate(assessment, &answer).unwrap().contains("aborts all of the transactions"));
        assert!(describe_longest_pause(assessment, &answer).starts_with("a pause of at most 18 s"));
        assert_eq!(
            headroom(assessment, &answer).unwrap(),
            "×0.27 of the floor instead of ×2: 384 s too short"
        );
    }
}
