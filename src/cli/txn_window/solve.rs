//! Solves the queries of one client on each of its releases.

use super::args::{WindowArgs, WindowFormat};
use crate::{
    cli::CliError,
    engine::sizing::{Query, SizingError},
    txn_window::{
        advice::Solution,
        answer::{Answer, SolveError},
        inputs::InputName,
    },
};

/// Solves the queries assuming the shortest commit interval. Returns an empty list unless the interval is the
/// only missing input and no flag requires it.
pub(super) fn solve_without_interval(args: &WindowArgs, queries: &[Query]) -> Result<Vec<Answer>, CliError> {
    let needs_interval = args.check
        || args.save
        || args.fix
        || args.diff
        || !args.vary.is_empty()
        || matches!(args.format, WindowFormat::Json | WindowFormat::Svg);
    let lacks_only_interval = |query: &Query| {
        let answer = Answer::of(query.request.clone());
        matches!(answer, Err(SolveError::Missing(inputs, _)) if inputs == [InputName::CommitInterval])
    };
    if needs_interval || !queries.iter().all(lacks_only_interval) {
        return Ok(Vec::new());
    }
    let mut queries = queries.to_vec();
    for query in &mut queries {
        query.request.sources.default_to_shortest_interval();
    }
    Ok(solve_by_release(&queries, Query::solve_window)?
        .iter()
        .map(|solution| solution.answer().clone())
        .collect())
}

/// Solves each query, and merges the releases that have the same solution.
pub(super) fn solve_by_release(
    queries: &[Query],
    solve: fn(&Query) -> Result<Solution, SolveError>,
) -> Result<Vec<Solution>, CliError> {
    let mut solutions: Vec<Solution> = Vec::new();
    for query in queries {
        let mut solution = solve(query).map_err(|error| query_error(query, error))?;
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
    Ok(solutions)
}

pub(super) fn solve(query: &Query) -> Result<Solution, CliError> {
    query.solve().map_err(|error| query_error(query, error))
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
