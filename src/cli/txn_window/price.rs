//! Says what the dialogue's plan costs, and what happens without its limits.

use super::proposal::Proposal;
use crate::{
    base::version::Family,
    kafka::{Role, key},
    txn_window::{assessment::Assessment, driver::Driver, pause::PauseLimit},
};

/// Returns the price as one paragraph. It is empty if the plan changes no client.
pub(super) fn describe(proposal: &Proposal<'_>) -> String {
    let Proposal { solution, timeouts, limits, .. } = proposal;
    let answer = solution.answer();
    if timeouts.written.is_empty() && limits.edits.is_empty() {
        return String::new();
    }

    let mut sentences = Vec::new();
    if let Some(timeout) = timeouts.first_timeout().or(solution.current_timeout()) {
        let Assessment { stall_worst, survives, .. } = Assessment::of(timeout, &answer.inputs);
        sentences.push(format!("After a crash, consumers stall for up to {stall_worst}."));

        // A warning has the price of a lower timeout.
        if answer.abort_loses_records() && !solution.lowers_timeout() {
            sentences.push(format!("An outage above {} loses records.", survives.unwrap_or_default()));
        }
    }

    sentences.extend(price_of_limits(proposal));
    sentences.extend(without_limits(proposal));
    sentences.join(" ")
}

fn price_of_limits(proposal: &Proposal<'_>) -> Vec<String> {
    let request = &proposal.answers.query.request;
    let longest = |is_wanted: fn(&PauseLimit) -> bool| {
        let limits = proposal.limits.edits.iter().flat_map(|edit| &edit.limits);
        limits.filter(|limit| is_wanted(limit)).filter_map(|limit| limit.required).max()
    };

    let mut sentences = Vec::new();
    if let Some(time) = longest(|limit| limit.client == Role::Producer) {
        let call = if request.client.family() == Family::Java { "send()" } else { "a flush" };
        sentences.push(format!("In an outage, {call} and the commit can block for {time}."));
    }
    if let Some(time) = longest(|limit| limit.id == key::SESSION_TIMEOUT_MS) {
        sentences.push(format!("A consumer that stops without close() keeps its partitions for {time}."));
        if request.driver == Some(Driver::Streams) {
            sentences.push(
                "Every deployment waits that long, unless each instance has a stable group.instance.id."
                    .into(),
            );
        }
    }
    if let Some(time) = longest(|limit| limit.id == key::MAX_POLL_INTERVAL_MS) {
        sentences.push(format!("A stuck consumer keeps its partitions for {time}."));
    }
    sentences
}

fn without_limits(proposal: &Proposal<'_>) -> Option<String> {
    if proposal.limits.edits.is_empty() {
        return None;
    }

    let longest = proposal.solution.pause_limits.as_ref()?.longest_pause;
    let condition =
        if proposal.timeouts.written.is_empty() { "Without these limits" } else { "With only the timeout" };
    let result = match proposal.solution.answer().driver {
        Some(Driver::Loop | Driver::Spring) => "a batch, which must then be processed again",
        Some(Driver::Streams) => {
            "a transaction. Streams reprocesses it, so leaving the limits is a fair choice"
        }
        Some(_) => "a transaction",
        None => "a transaction. A consumer's session may allow even less; give the application's type",
    };
    Some(format!("{condition}, a pause above {longest} can abort {result}."))
}
