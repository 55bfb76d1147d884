//! `ackward txn-window`: sizes `transaction.timeout.ms`, or checks the value that a client has.

mod args;
mod gate;
mod hints;
mod output;
mod prompt;
mod save;
mod terminal_input;

use std::io::{self, IsTerminal};

use args::WindowFormat;
pub(super) use args::{InputArgs, WindowArgs};

use super::{CliError, Status, Terminal, reading, report_file::refuse_input};
use crate::{
    analysis::rule::ListedClient,
    engine::{
        lint::Notices,
        sizing::{self, Overview, Query, SizedClient, Sizing, Survey, ToSave},
    },
    render::{
        escaped,
        txn_window::{exactly_once, overview},
    },
    txn_window::{
        advice::Solution,
        answer::{Answer, SolveError},
        inputs::InputName,
        sources::Origin,
    },
};

pub(super) fn run(args: &WindowArgs, terminal: &mut Terminal) -> Result<Status, CliError> {
    if let Some(path) = args.output_file() {
        refuse_input(path, args.files.named_files().chain(&args.broker.broker))?;
    }
    let (mut sizing, profiles) = (build_sizing(args)?, &args.files.profile);
    if args.save {
        if sizing.repair_pipelines(terminal)? && sizing.is_empty() && !args.fix {
            return Ok(Status::Clean);
        }
        save::prepare(args, &mut sizing)?;
    }
    let has_directory = sizing.paths.iter().any(|path| path.is_dir());
    if has_directory || lacks_measured_inputs(args, &sizing) {
        if let Some(flag) = args.files.role_flag() {
            return Err(CliError::Unread(format!("--{flag} cannot be combined with a directory")));
        }
        let survey = sizing.survey(profiles, terminal)?;
        if has_directory || !survey.clients.is_empty() {
            return solve_discovered_clients(args, &sizing, survey, terminal);
        }
    }
    let mut pipelines = sizing.queries(profiles, terminal)?;
    if args.check && sizing.is_empty() && sizing.pipeline.is_none() {
        let fails = gate::cover_project(args, &sizing, &mut pipelines, terminal)?;
        let status = solve_all(args, &sizing, pipelines, terminal)?;
        return Ok(if fails { Status::Failed } else { status });
    }
    let has_pipeline = pipelines.iter().flatten().any(|query| query.request.pipeline.is_some());
    if sizing.is_empty()
        && !has_pipeline
        && should_offer_prompt(args)
        && gate::may_search_working_dir(&sizing)
    {
        let project = sizing.with_paths(vec![".".into()]);
        let survey = project.survey(profiles, terminal)?;
        if !survey.clients.is_empty() {
            return solve_discovered_clients(args, &project, survey, terminal);
        }
    }
    let lacks_client = args.check
        && !sizing.paths.is_empty()
        && args.inputs.timeout.is_none()
        && !pipelines.iter().flatten().any(Query::may_have_transactions);
    let status = solve_all(args, &sizing, pipelines, terminal)?;
    if lacks_client {
        terminal.flush()?;
        terminal.warning(gate::NO_CLIENT);
        return Ok(Status::Findings);
    }
    Ok(status)
}

fn build_sizing(args: &WindowArgs) -> Result<Sizing, CliError> {
    let (files, flags) = (&args.files, args.to_pipeline());
    let roles =
        [&flags.producer, &flags.consumer, &flags.streams, &flags.worker, &flags.connector, &flags.broker];
    let clients_on_stdin =
        roles.into_iter().flatten().chain(&files.paths).any(|path| reading::is_stdin(path));
    if clients_on_stdin && args.fix && !args.diff {
        return Err(CliError::Unread("--fix cannot write to standard input; use --diff".into()));
    }
    let reads_stdin = clients_on_stdin || files.latencies.as_deref().is_some_and(reading::is_stdin);
    Ok(Sizing {
        here: reading::current_dir(),
        paths: files.paths.clone(),
        given: reads_stdin.then(|| reading::read_stdin(None)).transpose()?,
        said: flags,
        pipeline: files.pipeline.clone(),
        config: files.project.config.clone(),
        isolated: files.project.isolated,
    })
}

/// Whether the command line has paths but no measurements or pipeline, so that no window can be computed.
fn lacks_measured_inputs(args: &WindowArgs, sizing: &Sizing) -> bool {
    let (inputs, files) = (&args.inputs, &args.files);
    let has_inputs = inputs.commit_latency.or(inputs.restart).is_some() || files.latencies.is_some();
    let has_pipeline = sizing.pipeline.is_some() || sizing.config.is_some() || files.role_flag().is_some();
    !(has_inputs || has_pipeline || sizing.paths.is_empty() || sizing.given.is_some()) && args.vary.is_empty()
}

/// Computes the valid timeout range for each client that has all required inputs, and prints a settings
/// overview for the rest.
fn solve_discovered_clients(
    args: &WindowArgs,
    sizing: &Sizing,
    survey: Survey,
    terminal: &mut Terminal,
) -> Result<Status, CliError> {
    let Survey { mut clients, failures, undecided, is_complete } = survey;
    if let Some((_, error)) = failures.into_iter().next() {
        return Err(error.into());
    }
    gate::note_undecided(args, &undecided, terminal);
    for SizedClient { listed, queries, .. } in &mut clients {
        for query in queries {
            let name = query.pipeline.as_ref().map(|located| format!(", pipeline {}", located.name));
            query.request.pipeline = Some(overview::title(listed) + &name.unwrap_or_default());
        }
    }
    let has_inputs =
        |client: &&SizedClient| client.newest().missing_inputs().is_empty() || !args.vary.is_empty();
    let (complete, incomplete): (Vec<_>, Vec<_>) = clients.iter().partition(has_inputs);
    if args.save && (incomplete.is_empty() || !should_offer_prompt(args)) {
        save::require_one_client(args, sizing, &clients)?;
        incomplete.iter().try_for_each(|client| solve(client.newest()).map(drop))?;
        if clients.is_empty() {
            save::write(args, sizing, &[], terminal)?;
        }
    }
    let needs_window = args.fix || args.diff || args.format == WindowFormat::Svg;
    let status = if !clients.is_empty() && (needs_window || incomplete.is_empty()) {
        let queries = if complete.is_empty() { &incomplete } else { &complete };
        let status =
            solve_all(args, sizing, queries.iter().map(|client| client.queries.clone()).collect(), terminal)?;
        // Print the complete clients' results first, then fail for a client with missing inputs.
        incomplete.iter().try_for_each(|client| solve(client.newest()).map(drop))?;
        status
    } else {
        list_clients(args, sizing, &clients, &undecided, terminal)?
    };
    let unchecked =
        gate::Unchecked { incomplete: &incomplete, undecided: &undecided, has_clients: !clients.is_empty() };
    let status = if args.check { unchecked.report(status, args, sizing, terminal)? } else { status };
    Ok(if is_complete { status } else { Status::Failed })
}

/// Prints each client's window or overview, and offers to prompt for one client's missing inputs.
fn list_clients(
    args: &WindowArgs,
    sizing: &Sizing,
    clients: &[SizedClient],
    undecided: &[ListedClient],
    terminal: &mut Terminal,
) -> Result<Status, CliError> {
    let mut overviews = Vec::new();
    for client in clients {
        overviews.push(Overview::of(client).map_err(|error| query_error(client.newest(), error))?);
    }
    output::print_overviews(args, &overviews, undecided, terminal)?;
    if should_offer_prompt(args) && !clients.is_empty() {
        terminal.flush()?;
        if let Some(index) =
            prompt::choose_client(clients.iter().map(|client| overview::title(&client.listed)), terminal)?
        {
            let (chosen, mut query) = (&clients[index].listed, clients[index].newest().clone());
            let shares_file =
                |other: &SizedClient| other.listed.id() != chosen.id() && other.newest().reads(&chosen.path);
            if prompt::run_interactive(&mut query, false, args.verbose, terminal)?.is_some() {
                let client = ToSave { query: &query, is_one_of_several: clients.iter().any(shares_file) };
                save::offer(args, sizing, client, terminal)?;
            }
        }
    }
    if args.check && !overviews.iter().all(Overview::passes) {
        return Ok(Status::Findings);
    }
    gate::require_certainty(args, overviews.iter().filter_map(|overview| overview.solution.as_ref()))
}

/// Solves the timeout queries of all pipelines. Each pipeline has one query per release.
fn solve_all(
    args: &WindowArgs,
    sizing: &Sizing,
    pipelines: Vec<Vec<Query>>,
    terminal: &mut Terminal,
) -> Result<Status, CliError> {
    let (mut solutions, mut advice, mut is_printed) = (Vec::new(), Vec::new(), args.diff);
    let (mut partial, mut unsaved, is_only) = (Vec::new(), Vec::new(), pipelines.len() == 1);
    for mut queries in pipelines {
        for query in &mut queries {
            query.request.vary.clone_from(&args.vary);
            if args.save {
                query.request.sources.drop_replaced_saved_values();
            }
        }
        let Some(newest) = queries.last() else { continue };
        let is_incomplete = || matches!(newest.solve(), Err(SolveError::Missing(..) | SolveError::Unread(_)));
        let without_interval = solve_without_interval(args, &queries)?;
        let solved = if is_interactive(args) && is_only && is_incomplete() {
            is_printed |= prints_text(args);
            if prints_text(args) {
                output::print_solutions(args, &[], &without_interval, terminal)?;
                terminal.flush()?;
            }
            let (mut query, asks_all) = (newest.clone(), sizing.is_empty() && newest.pipeline.is_none());
            let Some(solution) = prompt::run_interactive(&mut query, asks_all, args.verbose, terminal)?
            else {
                return Ok(if should_offer_prompt(args) && !args.save {
                    Status::Clean
                } else {
                    Status::Failed
                });
            };
            save::offer(args, sizing, ToSave { query: &query, is_one_of_several: false }, terminal)?;
            vec![solution]
        } else if without_interval.is_empty() {
            unsaved.extend(args.save.then(|| newest.clone()));
            solve_by_release(&queries, Query::solve)?
        } else {
            partial.extend(without_interval);
            continue;
        };
        let has_typed_timeout =
            |one: &Solution| one.requested.origin(InputName::Timeout).is_some_and(Origin::is_override);
        if (args.fix || args.diff) && solved.iter().any(has_typed_timeout) {
            return Err(CliError::Unread(
                "--fix and --diff need the client's own timeout, but another is given".into(),
            ));
        }
        let longest = solved.iter().max_by_key(|one| one.advice.length());
        advice.extend(longest.map(|longest| (newest.clone(), longest.clone())));
        solutions.extend(solved);
    }
    if !is_printed {
        output::print_solutions(args, &solutions, &partial, terminal)?;
    }
    if !unsaved.is_empty() {
        let clients: Vec<_> =
            unsaved.iter().map(|query| ToSave { query, is_one_of_several: false }).collect();
        save::write(args, sizing, &clients, terminal)?;
    }
    if args.fix || args.diff {
        for note in solutions.iter().flat_map(|solution| &solution.requested.notes).filter(|_| args.diff) {
            terminal.note(&escaped(&note.line()));
        }
        terminal.flush()?;
        return output::apply_advice(args, sizing, &advice, terminal);
    }
    if args.check && !solutions.iter().all(Solution::passes) {
        return Ok(Status::Findings);
    }
    gate::require_certainty(args, solutions.iter())
}

/// Solves the queries assuming the shortest commit interval. Returns an empty list unless the interval is the
/// only missing input and no flag requires it.
fn solve_without_interval(args: &WindowArgs, queries: &[Query]) -> Result<Vec<Answer>, sizing::SizingError> {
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
fn solve_by_release(
    queries: &[Query],
    solve: fn(&Query) -> Result<Solution, SolveError>,
) -> Result<Vec<Solution>, sizing::SizingError> {
    let mut solutions: Vec<Solution> = Vec::new();
    for query in queries {
        let mut solution = solve(query).map_err(|error| query_error(query, error))?;
        let is_same = |known: &&mut Solution| {
            known.requested.is_same_as(&solution.requested) && known.advice == solution.advice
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

fn solve(query: &Query) -> Result<Solution, sizing::SizingError> {
    query.solve().map_err(|error| query_error(query, error))
}

fn query_error(query: &Query, error: SolveError) -> sizing::SizingError {
    sizing::SizingError::Answer { pipeline: query.request.pipeline.clone(), error }
}

/// Whether the user can be prompted: the session is on a terminal and `--check` is off.
fn is_interactive(args: &WindowArgs) -> bool {
    !args.check && io::stdin().is_terminal() && io::stderr().is_terminal()
}

/// Whether to offer the interactive prompt, which requires that no other output or edit was requested.
fn should_offer_prompt(args: &WindowArgs) -> bool {
    is_interactive(args) && prints_text(args) && !args.fix && !args.diff && args.vary.is_empty()
}

fn prints_text(args: &WindowArgs) -> bool {
    args.format == WindowFormat::Text && args.output_file().is_none()
}

/// The name of the `explain` page on exactly-once delivery.
pub(super) const EXACTLY_ONCE: &str = "exactly-once";

/// Explains the cost of exactly-once delivery. The figures come from `inputs`, or else the project's
/// pipelines, or else Kafka's defaults.
pub(super) fn explain_exactly_once(inputs: &InputArgs, terminal: &mut Terminal) -> Result<Status, CliError> {
    let style = terminal.look;
    let flags = WindowArgs { inputs: inputs.clone(), ..WindowArgs::default() }.to_pipeline();
    let sizing = Sizing { here: reading::current_dir(), said: flags, ..Sizing::default() };
    let queries = sizing.queries(&[], terminal)?.into_iter().filter_map(|mut queries| queries.pop());
    for (index, query) in queries.enumerate() {
        if sizing.is_empty() && query.request.pipeline.is_none() {
            exactly_once::exactly_once(None, style, terminal.out())?;
            break;
        }
        if index > 0 {
            writeln!(terminal.out())?;
        }
        exactly_once::exactly_once(Some(solve(&query)?.answer()), style, terminal.out())?;
    }
    Ok(Status::Clean)
}
