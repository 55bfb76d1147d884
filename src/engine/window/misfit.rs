//! Describes why `--check` rejects a client's timeout, and what to change.

use crate::{
    analysis::{
        finding::Severity,
        txn_window::{
            advice::Solution, answer::Answer, assessment::TimeoutProblem, inputs::InputName, millis::Millis,
            sources::Origin, window::Verdict,
        },
    },
    base::text::shell_word,
};

/// One reason why `--check` rejects a solution.
pub(super) struct Misfit {
    /// The reason's name in baselines. A finding is new if it gains one.
    pub(super) name: &'static str,
    pub(super) description: String,
}

impl Misfit {
    pub(super) const WILL_NOT_WORK: &str = "will-not-work";
    pub(super) const POLL_INTERVAL: &str = "poll-interval";

    /// Returns the reasons, the most direct first. There is at least one unless the solution passes.
    pub(super) fn all(solution: &Solution) -> Vec<Self> {
        if let Some(numbers) = &solution.missing_units {
            return vec![Self {
                name: "missing-unit",
                description: format!("the unit of {numbers} is missing"),
            }];
        }

        let answer = solution.answer();
        let window = &answer.window;
        let mut misfits = Vec::new();
        let mut add = |name, description| misfits.push(Self { name, description });

        if window.verdict == Verdict::NoLegalValue {
            add(
                "no-value",
                format!("the floor of {} is above the ceiling of {}", window.floor, window.ceiling),
            );
        }

        for problem in answer.judgement.iter().flat_map(|present| &present.flaws) {
            match problem {
                TimeoutProblem::NotPositive | TimeoutProblem::BeyondKey => {
                    add("invalid", "it is invalid".into());
                }
                TimeoutProblem::AboveBrokerMax(by) => {
                    let which = if answer.is_maximum_assumed() { "default " } else { "" };
                    add("above-broker-max", format!("it is {by} above the broker's {which}maximum"));
                }
                TimeoutProblem::BelowFloor(by) => add("below-floor", format!("it is {by} below the floor")),
                TimeoutProblem::StallTooLong(by) => {
                    add("stall-too-long", format!("its stall is {by} above the visibility limit"));
                }
            }
        }

        let has_headroom = match &answer.judgement {
            Some(present) => present.enough_headroom,
            None => window.verdict == Verdict::Fits,
        };
        if !has_headroom {
            add("headroom", format!("{}× headroom needs {}", answer.inputs.headroom, window.required));
        }

        if let Some(poll) = answer.poll.filter(|poll| !poll.is_within_limit()) {
            let taken = poll.taken;
            let allowed = poll.allowed;
            add(
                Self::POLL_INTERVAL,
                format!("a commit cycle of {taken} exceeds max.poll.interval.ms ({allowed})"),
            );
        }

        if !answer.transactions_work() {
            let error = answer.notes.iter().find(|note| note.severity == Severity::Error);
            let no_support = || format!("{} has no transactions", answer.releases.format_with_library());
            add(Self::WILL_NOT_WORK, error.map_or_else(no_support, |note| note.message.clone()));
        }
        if solution.breaks_requirement {
            add("requirement", "[[require]] does not allow it".into());
        }
        misfits
    }
}

/// Names the present timeout, as in `the default timeout of 60 s`.
pub(super) fn describe_timeout(answer: &Answer) -> String {
    match (&answer.judgement, answer.origin(InputName::Timeout)) {
        (Some(present), Some(Origin::Release(_))) => format!("the default timeout of {}", present.timeout),
        (Some(present), _) => format!("the timeout of {}", present.timeout),
        (None, _) => "the timeout".into(),
    }
}

pub(super) fn describe_window(solution: &Solution) -> String {
    if solution.missing_units.is_some() {
        return "which is unknown".into();
    }

    let answer = solution.answer();
    if answer.window.verdict == Verdict::NoLegalValue {
        return "which is empty".into();
    }

    let floor = answer.window.floor;
    let ceiling = answer.window.ceiling;
    if answer.judgement.as_ref().is_some_and(|present| (floor..=ceiling).contains(&present.timeout)) {
        format!("although it is inside {floor} to {ceiling}")
    } else {
        format!("which is {floor} to {ceiling}")
    }
}

/// Returns the help for a rejected solution. `advised` is the value to set, which may suit further releases.
pub(super) fn describe_remedy(solution: &Solution, advised: Option<Millis>, pipeline: &str) -> String {
    let answer = solution.answer();
    let name = shell_word(pipeline);

    if let Some(remedy) = answer.remedies.first() {
        return format!(
            "{}, because {}; then run `ackward txn-window --pipeline {name} {} --save --fix`",
            remedy.change(&answer.inputs, answer.interruption),
            answer.describe_shortage(),
            remedy.flags(answer.interruption)
        );
    }
    if !answer.has_transactions {
        return "upgrade the client to a release with transactions".into();
    }
    if let Some(obstacle) = &solution.obstacle {
        return obstacle.clone();
    }

    let mut steps = steps_to_fit(solution, advised);
    // With no value to change, only the errors that stop the transactions are left.
    if steps.is_empty() {
        let errors = answer.notes.iter().filter(|note| note.severity == Severity::Error);
        steps.extend(errors.map(|note| note.help.as_ref().unwrap_or(&note.message).clone()));
    }
    steps.join("; ")
}

/// Returns the changes to the timeout and the poll interval, in the files and in the pipeline.
fn steps_to_fit(solution: &Solution, advised: Option<Millis>) -> Vec<String> {
    let answer = solution.answer();
    let mut steps = Vec::new();

    if solution.fitting_range().is_none() {
        steps.push(format!(
            "allow {} in [[require]], and set it",
            answer.window.required.format_assignment("transaction.timeout.ms")
        ));
    } else if let Some(timeout) = advised {
        steps.push(format!("set {}", timeout.format_assignment(answer.timeout_key)));
        if answer.origin(InputName::Timeout).is_some_and(Origin::is_override) {
            steps.push(format!("save `timeout = \"{}\"` in the pipeline", timeout.as_flag()));
        }
    }

    if let Some(poll) = answer.poll.filter(|poll| !poll.is_within_limit()) {
        let place =
            solution.input_file.as_ref().map_or_default(|file| format!(" for the consumer in {file}"));
        steps.push(format!("set max.poll.interval.ms={}{place}", poll.recommended.get()));
        let origin = answer.origin(InputName::MaxPollInterval);
        if matches!(origin, Some(Origin::Project { .. } | Origin::Default(_))) {
            steps.push(format!(
                "save `max-poll-interval = \"{}\"` in the pipeline",
                poll.recommended.as_flag()
            ));
        }
    }
    steps
}
