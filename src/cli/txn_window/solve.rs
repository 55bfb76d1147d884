//! Prepares the queries of one client for the solver, and merges the answers for its releases.

use super::args::{WindowArgs, WindowFormat};
use crate::{
    analysis::txn_window::{
        advice::Solution,
        answer::{Answer, SolveError},
        inputs::InputName,
    },
    cli::CliError,
    engine::txn_window::{CheckedWindow, EditPlan, Query, SizingError},
};

/// Adds the ranges of `--vary` to a query. With `--save`, drops the saved values that the flags replace.
pub(super) fn apply_vary_and_save(args: &WindowArgs, query: &mut Query) {
    query.request.vary.clone_from(&args.vary);
    if args.save {
        query.request.sources.drop_replaced_saved_values();
    }
}

/// Solves the queries assuming the shortest commit interval. Returns an empty list unless the interval is the
/// only missing input and no flag requires it.
pub(super) fn solve_without_interval(
    args: &WindowArgs,
    window: &CheckedWindow<'_>,
) -> Result<Vec<Answer>, CliError> {
    let needs_interval =
        args.check || args.needs_window() || !args.vary.is_empty() || args.format == WindowFormat::Json;
    let lacks_only_interval = matches!(window.error(), Some(SolveError::Missing(inputs, _)) if *inputs == [InputName::CommitInterval]);
    if needs_interval || !lacks_only_interval {
        return Ok(Vec::new());
    }

    let mut queries = window.queries.to_vec();
    for query in &mut queries {
        query.request.sources.default_to_shortest_interval();
    }

    let solve = |query: &Query| query.solve_window().map_err(|error| query_error(query, error));
    let solutions = queries.iter().map(solve).collect::<Result<_, _>>()?;
    Ok(merge_releases(solutions).iter().map(|solution| solution.answer().clone()).collect())
}

/// Fails if an input of the window is missing or invalid.
pub(super) fn require_solved(window: CheckedWindow<'_>) -> Result<CheckedWindow<'_>, CliError> {
    match window.error() {
        Some(error) => Err(query_error(window.newest(), error.clone())),
        None => Ok(window),
    }
}

/// Returns new queries for each window whose edit has another value than its advice, with the index of that window.
pub(super) fn with_shared_timeouts(
    windows: &[CheckedWindow<'_>],
    plan: &EditPlan,
) -> Vec<(usize, Vec<Query>)> {
    let mut changed = Vec::new();
    for (index, window) in windows.iter().enumerate() {
        let Some(written) = plan.timeout_of(index) else { continue };
        if window.new_timeout().is_none_or(|advised| advised == written) {
            continue;
        }

        let mut queries = window.queries.to_vec();
        for query in &mut queries {
            query.shared_timeout = Some(written);
        }
        changed.push((index, queries));
    }
    changed
}

/// Merges the releases that have the same solution.
pub(super) fn merge_releases(by_release: Vec<Solution>) -> Vec<Solution> {
    let mut solutions: Vec<Solution> = Vec::new();
    for mut solution in by_release {
        let is_same = |earlier: &&mut Solution| {
            earlier.requested.is_same_as(&solution.requested)
                && earlier.advice == solution.advice
                && earlier.pause_limits == solution.pause_limits
        };
        let Some(earlier) = solutions.iter_mut().find(is_same) else {
            solutions.push(solution);
            continue;
        };

        for answer in solution.answers_mut() {
            answer.releases = answer.releases.union(earlier.requested.releases);
        }
        *earlier = solution;
    }
    solutions
}

pub(super) fn query_error(query: &Query, error: SolveError) -> CliError {
    match (&query.pipeline, &query.request.pipeline) {
        // Without a pipeline, the request has the client's title.
        (None, Some(title)) => CliError::Unread(format!("{title}: {error}")),
        (located, _) => {
            let pipeline = located.as_ref().map(|located| located.pipeline.name.clone());
            SizingError::Answer { pipeline, error }.into()
        }
    }
}
