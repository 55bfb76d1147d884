//! Solves the queries of one client on each of its releases.

use super::args::{WindowArgs, WindowFormat};
use crate::{
    cli::CliError,
    engine::sizing::{CheckedWindow, Query, SizingError},
    txn_window::{
        advice::Solution,
        answer::{Answer, SolveError},
        inputs::InputName,
    },
};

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

/// Merges the releases that have the same solution.
pub(super) fn merge_releases(by_release: Vec<Solution>) -> Vec<Solution> {
    let mut solutions: Vec<Solution> = Vec::new();
    for mut solution in by_release {
        let is_same = |known: &&mut Solution| {
            known.requested.is_same_as(&solution.requested)
                && known.advice == solution.advice
                && known.pause_limits == solution.pause_limits
        };
        let Some(known) = solutions.iter_mut().find(is_same) else {
            solutions.push(solution);
            continue;
        };
        for answer in solution.answers_mut() {
            answer.clients = answer.clients.union(known.requested.clients);
        }
        *known = solution;
    }
    solutions
}

pub(super) fn query_error(query: &Query, error: SolveError) -> CliError {
    match (&query.pipeline, &query.request.pipeline) {
        // Without a pipeline, the request has the client's title.
        (None, Some(title)) => CliError::Unread(format!("{title}: {error}")),
        (located, _) => {
            SizingError::Answer { pipeline: located.as_ref().map(|own| own.pipeline.name.clone()), error }
                .into()
        }
    }
}
