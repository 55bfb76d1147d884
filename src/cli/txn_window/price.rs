//! Says what the dialogue's plan costs, and what happens without its limits.

use super::proposal::Proposal;
use crate::{
    base::version::Family,
    kafka::{Role, key},
    txn_window::{advice::Advice, assessment::Assessment, driver::Driver, pause::PauseLimit},
};

/// Returns the price of the written and the pasted lines, as one paragraph.
pub(super) fn describe(proposal: &Proposal<'_>) -> String {
    let Proposal { solution, timeouts, .. } = proposal;
    let answer = solution.answer();

    let mut sentences = Vec::new();
    if let Some(timeout) =
        timeouts.first_timeout().or(solution.advice.timeout()).or(solution.current_timeout())
    {
        let Assessment { stall_worst, survives, .. } = Assessment::of(timeout, &answer.inputs);
        sentences.push(format!("After a crash, consumers stall for up to {stall_worst}."));

        // A warning has the price of a lower timeout.
        if answer.abort_loses_records() && !solution.lowers_timeout() {
            sentences.push(format!("An outage above {} loses records.", survives.unwrap_or_default()));
        }
    }

    let limits = proposal.reached_limits();
    sentences.extend(price_of_limits(proposal, &limits));
    sentences.extend(without_limits(proposal, &limits));
    sentences.extend(limits.iter().filter(|limit| limit.required.is_none()).map(describe_remaining));
    sentences.extend(solution.pause_limits.iter().flat_map(|reached| reached.caveats.clone()));
    if solution.needs_type_for_limits {
        sentences
            .push("The client's own limits may allow a shorter pause; give the application's type.".into());
    }
    sentences.join(" ")
}

/// Describes a limit that no line can raise.
fn describe_remaining(limit: &PauseLimit) -> String {
    format!(
        "The {}'s limit of {} remains, and allows a pause of {}: {}.",
        limit.client,
        limit.current,
        limit.longest_pause.unwrap_or_default(),
        limit.setting()
    )
}

fn price_of_limits(proposal: &Proposal<'_>, limits: &[PauseLimit]) -> Vec<String> {
    let request = &proposal.answers.query.request;
    let longest = |is_wanted: fn(&PauseLimit) -> bool| {
        limits.iter().filter(|limit| is_wanted(limit)).filter_map(|limit| limit.required).max()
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

fn without_limits(proposal: &Proposal<'_>, limits: &[PauseLimit]) -> Option<String> {
    limits.iter().find(|limit| limit.required.is_some())?;

    let longest = proposal.solution.pause_limits.as_ref()?.longest_pause;
    let condition = match proposal.solution.advice {
        Advice::Set(_) => "With only the timeout",
        Advice::Keep(_) | Advice::None => "Without these limits",
    };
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
