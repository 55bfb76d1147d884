//! Compares the transaction timeout of a Flink sink with the limits of its job.

use crate::{
    analysis::rule::{
        client_context::ClientContext, definition::Argument, message::display_key, report::ClientProblem,
    },
    input::client::{ExactlyOnceSink, Period},
    kafka::key,
};

/// Reports a transaction timeout that expires before even the fastest checkpoint completes.
pub(super) fn check_interval(cx: &ClientContext<'_>) -> Option<ClientProblem> {
    let interval = ExactlyOnceSink::of(cx.own.file.client)?.limits.active_interval()?;
    (1..=interval.millis?).contains(&transaction_timeout(cx)?).then(|| timeout_problem(interval))?
}

/// Reports a transaction timeout that covers the checkpoint interval, but expires while the job waits for its
/// first restart.
pub(super) fn check_restart(cx: &ClientContext<'_>) -> Option<ClientProblem> {
    let limits = &ExactlyOnceSink::of(cx.own.file.client)?.limits;
    let interval = limits.active_interval().and_then(|interval| interval.millis).unwrap_or(0);
    let delay = limits.restart_delay.as_ref()?;
    let remaining = transaction_timeout(cx)?.checked_sub(interval)?;
    (1..=delay.millis?).contains(&remaining).then(|| timeout_problem(delay))?
}

fn transaction_timeout(cx: &ClientContext<'_>) -> Option<i64> {
    cx.own.effective.setting(key::TRANSACTION_TIMEOUT_MS)?.value.as_number()
}

fn timeout_problem(limit: &Period) -> Option<ClientProblem> {
    ClientProblem::new([key::TRANSACTION_TIMEOUT_MS])
        .arg(Argument::Limit, limit.millis?)
        .arg(Argument::Path, display_key(limit.at.source.file_name()))
        .arg(Argument::Line, limit.at.line())
        .into()
}
