//! The reasons why a window fails, each with the possible input that causes it.

use super::{misfit::Misfit, participant::Participant};
use crate::{
    analysis::txn_window::{advice::Solution, inputs::InputName, sources::Origin},
    base::{
        sort::unique_in_order,
        text::{join_and, shell_word},
    },
};

/// One reason why a window fails.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct Problem {
    /// The name that a baseline has for it.
    pub(crate) name: String,
    /// The file of the consumer that has it, if that is only a possible input.
    pub(crate) possible_input: Option<String>,
}

impl Problem {
    /// Returns the reasons why `--check` rejects a timeout. `consumer` is the one whose poll interval bounds the window.
    pub(super) fn of_timeout(solution: &Solution, consumer: Option<&Participant>) -> Vec<Self> {
        let is_given = solution.answer().origin(InputName::MaxPollInterval).is_some_and(Origin::is_override);
        let possible = consumer.filter(|consumer| consumer.is_only_possible && !is_given);

        let describe = |Misfit { name, .. }| Self {
            name: name.into(),
            possible_input: match possible {
                Some(consumer) if name == Misfit::POLL_INTERVAL => Some(consumer.own_file().into()),
                _ => None,
            },
        };
        Misfit::all(solution).into_iter().map(describe).collect()
    }

    /// Returns the limits that the pause of a solution is known to reach.
    pub(super) fn of_limits(solution: &Solution) -> Vec<Self> {
        let limits = solution.pause_limits.iter().flat_map(|reached| &reached.limits);
        let certain = limits.filter(|limit| limit.is_certain);
        certain
            .map(|limit| Self { name: limit.key.clone(), possible_input: limit.possible_input.clone() })
            .collect()
    }

    /// Says how to settle the input, if a possible one causes any of the `problems`. A saved window's `pipeline` keeps the answer.
    pub(super) fn ask_for_input(problems: &[Self], pipeline: Option<&str>) -> Option<String> {
        let files = unique_in_order(problems.iter().filter_map(|problem| problem.possible_input.as_ref()));
        if files.is_empty() {
            return None;
        }

        let files = join_and(&files);
        let step = match pipeline.map(shell_word) {
            Some(name) => format!(
                "`ackward txn-window --pipeline {name} --save --consumer FILE`, or use `--for plain` there"
            ),
            None => "--consumer, or give --for plain".into(),
        };
        Some(format!("{files} may be the input; name the input with {step} if there is none"))
    }
}
