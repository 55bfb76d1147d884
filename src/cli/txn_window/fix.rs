//! Ends a run with `--fix`, `--diff` or `--save`: writes the plan, gives its price, and judges the written files.

use super::{args::WindowArgs, output, price, reports, save, solve::apply_vary_and_save};
use crate::{
    base::sort::unique_in_order,
    cli::{CliError, Status, Terminal},
    engine::{
        notices::{NoNotices, Notices},
        txn_window::{CheckedWindow, Plan, Sizing, WindowCase},
    },
    render::escaped,
};

/// `plan` is `None` if the run only saves.
pub(super) fn finish(
    args: &WindowArgs,
    sizing: &Sizing,
    windows: &[CheckedWindow<'_>],
    plan: Option<&Plan>,
    terminal: &mut Terminal,
) -> Result<Status, CliError> {
    let Some(plan) = plan else {
        save::suggest_fix(args, sizing, windows, terminal)?;
        report_outcome(sizing, windows, terminal);
        return Ok(Status::Clean);
    };

    terminal.flush()?;
    let mut changed = Vec::new();
    let status = output::apply_plan(args, sizing, windows, plan, &mut changed, terminal)?;
    note_prices(windows, plan, terminal);
    if args.diff {
        return Ok(status);
    }

    let cases = if changed.is_empty() { Vec::new() } else { read_again(args, sizing)? };
    let mut judged_again: Vec<_> = cases.iter().map(WindowCase::judge).collect();
    judged_again.retain(|window| window.error().is_none());
    let windows = if changed.is_empty() { windows } else { &judged_again };

    // After a refused edit, "now passes" would claim a change that was not made.
    if args.save || status == Status::Clean {
        report_outcome(sizing, windows, terminal);
    }
    Ok(if windows.iter().all(|window| window.status.passes()) { status } else { Status::Findings })
}

/// Selects the run's windows from the files as they are now.
fn read_again(args: &WindowArgs, sizing: &Sizing) -> Result<Vec<WindowCase>, CliError> {
    let mut cases = sizing.cases(args.case_options(), &mut NoNotices)?.windows;
    for query in cases.iter_mut().flat_map(|case| &mut case.queries) {
        apply_vary_and_save(args, query);
    }
    Ok(cases)
}

/// Gives the price of each window that the plan edits.
fn note_prices(windows: &[CheckedWindow<'_>], plan: &Plan, terminal: &mut Terminal) {
    let mut prices = Vec::new();
    for (index, window) in windows.iter().enumerate() {
        let Some((query, solution)) = window.deciding() else { continue };
        let timeout = plan.timeouts.timeout_of(index);
        let mut limits = solution.reached_limits().into_iter();
        if timeout.is_some() || limits.any(|limit| plan.limits.edits_raising(limit, query).is_some()) {
            prices.push(price::describe(query, solution, timeout));
        }
    }

    for price in unique_in_order(prices) {
        terminal.note(&escaped(&price));
    }
}

fn report_outcome(sizing: &Sizing, windows: &[CheckedWindow<'_>], terminal: &mut Terminal) {
    let with_queries = windows.iter().map(|window| (window.newest(), window)).collect();
    let distinct = reports::without_repeats(with_queries, |window| &window.status);
    save::report_outcome(sizing, &distinct, terminal);
}
