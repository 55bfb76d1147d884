//! Checks the inputs and the advised timeout against a Flink job's checkpoint and restart settings.

use super::participant::Participant;
use crate::{
    analysis::txn_window::{
        advice::Solution,
        assessment::Assessment,
        driver::Driver,
        inputs::{DEFAULT_BROKER_MAX, InputName},
        millis::Millis,
        note::Note,
        request::Request,
        sources::Origin,
    },
    input::client::{ExactlyOnceSink, JobLimits, Period},
};

fn flink_job_limits(owner: Option<&Participant>) -> Option<&JobLimits> {
    Some(&ExactlyOnceSink::of(&owner?.configured)?.limits)
}

/// Returns the duration and origin of a Flink option, if its value is known.
pub(super) fn known_duration(period: &Period) -> Option<(Millis, Origin)> {
    let place = format!("{}:{}", period.at.source.name(), period.at.line());
    Some((Millis::new(period.millis?), Origin::File { place, key: period.name.clone() }))
}

/// Returns the smallest value of `input` that covers a Flink job's worst case. Returns `None` if any required
/// input is missing.
pub(super) fn lower_bound(
    input: InputName,
    request: &Request,
    owner: Option<&Participant>,
) -> Option<(Millis, Origin)> {
    if request.driver != Some(Driver::Flink) || !request.sources.get(input)?.origin.is_explicit() {
        return None;
    }
    let inputs = request.sources.inputs().ok()?;

    match input {
        // One checkpoint runs at a time, and the pause starts when it ends.
        InputName::CommitInterval => {
            let min_pause =
                flink_job_limits(owner).and_then(|limits| known_duration(limits.min_pause.as_ref()?));
            let (pause, text) = match min_pause {
                Some((pause, origin)) => (pause, format!("the commit latency plus the pause at {origin}")),
                None => (Millis::ZERO, "the commit latency, as checkpoints do not overlap".into()),
            };
            Some((Millis::from_wide(inputs.commit_latency.wide() + pause.wide()), Origin::Measured(text)))
        }
        InputName::Restart => {
            let limits = flink_job_limits(owner)?;
            if let Some(delay) = &limits.longest_restart_delay {
                return known_duration(delay);
            }
            let [lowest_default, _] = limits.default_backoff;
            Some((Millis::new(lowest_default), Origin::Release("Flink's default max-backoff".into())))
        }
        _ => None,
    }
}

fn survivable_outage(solution: &Solution, timeout: Millis) -> Millis {
    Assessment::of(timeout, &solution.answer().inputs).survives.unwrap_or_default()
}

/// Compares the longest survivable outage before and after the timeout is lowered.
fn price_of_lowering(solution: &Solution) -> Option<String> {
    let new = solution.advice.timeout()?;
    let current = solution.current_timeout()?;

    let answer = solution.answer();
    let today = survivable_outage(solution, current);
    let after = format!("with {new}, the job survives an outage of {}", survivable_outage(solution, new));
    if current <= answer.inputs.broker_max {
        return Some(format!("{after} instead of {today}; a longer one loses records"));
    }

    // A job whose timeout the broker rejects does not start, so it survives nothing today.
    let price = format!("{after}; a longer one loses records");
    if answer.origin(InputName::BrokerMax).is_some_and(Origin::is_explicit) {
        return Some(price);
    }
    Some(format!("{price}; if your broker allows the current {current}, it survives {today} today"))
}

/// Returns a warning with the price of lowering the timeout.
pub(super) fn lowered_timeout_warning(solution: &Solution) -> Option<Note> {
    let message = price_of_lowering(solution)?;
    let help = "raise the ceiling if you can; --fix lowers a Flink timeout only with --unsafe-fixes";
    Some(Note { help: Some(help.into()), ..Note::warning(message) })
}

/// Returns a warning if the advised timeout exceeds the default broker maximum and only the configured broker
/// limits it. That broker may be a development one, with a higher maximum than production.
pub(super) fn raised_timeout_warning(solution: &Solution) -> Option<Note> {
    let answer = solution.answer();
    let new = solution.advice.timeout()?;
    let is_beyond_default = new > DEFAULT_BROKER_MAX && solution.current_timeout()? <= DEFAULT_BROKER_MAX;
    (is_beyond_default && answer.abort_loses_records() && answer.inputs.visibility.is_none()).then(|| {
        Note::warning(format!(
            "a broker with the default maximum of {DEFAULT_BROKER_MAX} rejects {new}, and consumers can stall that long; \
             give --visibility, and --broker-max if production has other brokers"
        ))
    })
}

/// Returns a warning if the job's Flink release is unknown and the advised timeout is too short for some
/// release's default restart back-off.
pub(super) fn uncovered_backoff_warning(solution: &Solution, owner: Option<&Participant>) -> Option<Note> {
    let [_, highest_default] = flink_job_limits(owner)?.default_backoff;
    let backoff = Millis::new(highest_default);
    (survivable_outage(solution, solution.advice.timeout()?) < backoff).then(|| {
        Note::warning(format!(
            "depending on Flink's release, the default restart delay grows to {backoff}, which loses records with \
             this timeout; include it in --restart"
        ))
    })
}
