//! Says what a plan costs, and what happens without its limits.

use crate::{
    analysis::txn_window::{
        advice::{Advice, Solution},
        assessment::Assessment,
        driver::Driver,
        millis::Millis,
        pause::PauseLimit,
    },
    base::version::Family,
    engine::txn_window::Query,
    kafka::{Role, key},
};

/// Returns the price of the written and the pasted lines, as one paragraph. `written` is the plan's timeout.
pub(super) fn describe(query: &Query, solution: &Solution, written: Option<Millis>) -> String {
    let limits = solution.reached_limits();

    let mut sentences = price_of_timeout(solution, written);
    sentences.extend(price_of_limits(query, &limits));
    sentences.extend(price_of_pause(solution, &limits));
    sentences.extend(solution.pause_limits.iter().flat_map(|reached| reached.caveats.clone()));
    if solution.needs_type_for_limits {
        sentences.push("The client's own limits may allow a shorter pause; --for checks them.".into());
    }
    sentences.join(" ")
}

pub(super) fn price_of_timeout(solution: &Solution, written: Option<Millis>) -> Vec<String> {
    let answer = solution.answer();
    let Some(timeout) = written.or(solution.advice.timeout()).or(solution.current_timeout()) else {
        return Vec::new();
    };

    let Assessment { stall_worst, survives, .. } = Assessment::of(timeout, &answer.inputs);
    let mut sentences = vec![format!("After a crash, consumers stall for up to {stall_worst}.")];
    // A warning has the price of a lower timeout.
    if answer.abort_loses_records() && !solution.lowers_timeout() {
        sentences.push(format!("An outage above {} loses records.", survives.unwrap_or_default()));
    }
    sentences
}

fn price_of_limits(query: &Query, limits: &[&PauseLimit]) -> Vec<String> {
    let request = &query.request;
    let longest = |is_wanted: fn(&PauseLimit) -> bool| {
        limits.iter().filter(|limit| is_wanted(limit)).filter_map(|limit| limit.required).max()
    };

    let mut sentences = Vec::new();
    if let Some(time) = longest(|limit| limit.client == Role::Producer && limit.retries.is_none()) {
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

/// Says which pause can abort a transaction without the limits, and which can even with them.
fn price_of_pause(solution: &Solution, limits: &[&PauseLimit]) -> Vec<String> {
    let Some(reached) = &solution.pause_limits else { return Vec::new() };
    let driver = solution.answer().driver;
    let result = match driver {
        Some(Driver::Loop | Driver::Spring) => "a batch, which must then be processed again",
        _ => "a transaction",
    };

    let remaining =
        limits.iter().filter(|limit| limit.required.is_none()).min_by_key(|limit| limit.longest_pause);
    let longest = reached.longest_pause;

    let mut sentences = Vec::new();
    if remaining.is_none_or(|limit| limit.longest_pause > Some(longest)) {
        let condition = match solution.advice {
            Advice::Set(_) => "With only the timeout",
            Advice::Keep(_) | Advice::None => "Without these limits",
        };
        sentences.push(format!("{condition}, a pause above {longest} can abort {result}."));
    }

    if let Some(limit) = remaining {
        let longest = limit.longest_pause.unwrap_or(longest);
        sentences.push(format!("Even with this plan, a pause above {longest} can abort {result}."));
        sentences.push(format!(
            "The {}'s limit of {} remains: {}.",
            limit.client,
            limit.current,
            limit.setting()
        ));
    }

    match driver {
        Some(Driver::Streams) => {
            sentences.push("Streams reprocesses it, so a shorter pause is a fair choice.".into());
        }
        None => sentences
            .push("A consumer's session may allow even less; run again with the application's type.".into()),
        Some(_) => {}
    }
    sentences
}
