//! `ackward txn-window`: sizes `transaction.timeout.ms`, or checks the value that a client has.

mod args;
mod output;
mod prompt;

use std::io::{self, IsTerminal};

use args::Format;
pub(super) use args::{Args, InputArgs};

use super::{Error, Status, Terminal, reading};
use crate::{
    engine::{
        lint::Notices,
        sizing::{self, Overview, Query, Sizing, Survey},
    },
    render::{
        counted, escaped, list,
        txn_window::{exactly_once, overview},
    },
    txn_window::{
        advice::{Advice, Solution},
        answer::{Answer, Unanswered},
        inputs::InputName,
        sources::Origin,
    },
};

pub(super) fn run(args: &Args, terminal: &mut Terminal) -> Result<Status, Error> {
    let (sizing, profiles) = (sizing(args)?, &args.files.profile);
    let has_directory = sizing.paths.iter().any(|path| path.is_dir());
    if has_directory || lacks_measured_inputs(args, &sizing) {
        if let Some(flag) = args.files.role_flag() {
            return Err(Error::Unread(format!("--{flag} cannot be combined with a directory")));
        }
        let survey = sizing.survey(profiles, terminal)?;
        if has_directory || !survey.clients.is_empty() {
            return run_survey(args, &sizing, survey, terminal);
        }
    }
    let pipelines = sizing.queries(profiles, terminal)?;
    solve_all(args, &sizing, pipelines, terminal)
}

fn sizing(args: &Args) -> Result<Sizing, Error> {
    let (files, flags) = (&args.files, args.said());
    let roles =
        [&flags.producer, &flags.consumer, &flags.streams, &flags.worker, &flags.connector, &flags.broker];
    let clients_on_stdin =
        roles.into_iter().flatten().chain(&files.paths).any(|path| reading::is_stdin(path));
    if clients_on_stdin && args.fix && !args.diff {
        return Err(Error::Unread("--fix cannot write to standard input; use --diff".into()));
    }
    let reads_stdin = clients_on_stdin || files.latencies.as_deref().is_some_and(reading::is_stdin);
    Ok(Sizing {
        here: reading::here(),
        paths: files.paths.clone(),
        given: reads_stdin.then(|| reading::stdin(None)).transpose()?,
        said: flags,
        pipeline: files.pipeline.clone(),
        config: files.project.config.clone(),
        isolated: files.project.isolated,
    })
}

/// Whether only files are given, so that no window can be computed.
fn lacks_measured_inputs(args: &Args, sizing: &Sizing) -> bool {
    let (inputs, files) = (&args.inputs, &args.files);
    let has_inputs = inputs.commit_latency.or(inputs.restart).is_some() || files.latencies.is_some();
    let has_pipeline = sizing.pipeline.is_some() || sizing.config.is_some() || files.role_flag().is_some();
    !(has_inputs || has_pipeline || sizing.paths.is_empty() || sizing.given.is_some()) && args.vary.is_empty()
}

/// Solves every client's window if the inputs suffice. Otherwise prints what the files say.
fn run_survey(
    args: &Args,
    sizing: &Sizing,
    survey: Survey,
    terminal: &mut Terminal,
) -> Result<Status, Error> {
    let Survey { mut clients, undecided, is_complete } = survey;
    if !undecided.is_empty() {
        let shown = if args.verbose { undecided.len() } else { 3 };
        let mut places: Vec<String> = undecided.iter().take(shown).map(overview::place).collect();
        places.extend((undecided.len() > shown).then(|| "more (-v lists all)".into()));
        let count = counted(undecided.len(), "client");
        terminal
            .note(&format!("{count} not fully read, and may be transactional: {}", escaped(&list(&places))));
    }
    let has_inputs =
        |query: &Query| InputName::FLOOR.iter().all(|input| query.request.sources.get(*input).is_some());
    let needs_window = args.fix || args.diff || args.format == Format::Svg || !args.vary.is_empty();
    let status =
        if !clients.is_empty() && (needs_window || clients.iter().all(|(_, query)| has_inputs(query))) {
            for (client, query) in &mut clients {
                query.request.pipeline = Some(overview::title(client));
            }
            solve_all(args, sizing, clients.into_iter().map(|(_, query)| vec![query]).collect(), terminal)?
        } else {
            let overviews: Vec<_> =
                clients.iter().map(|(client, query)| Overview::of(client.clone(), query)).collect();
            output::print_overviews(args, &overviews, &undecided, terminal)?;
            if is_interactive(args) && prints_text(args) && !clients.is_empty() {
                terminal.flush()?;
                if let Some(index) =
                    prompt::choose_client(overviews.iter().map(|one| overview::title(&one.client)))?
                {
                    prompt::converse(clients.swap_remove(index).1, false, args.verbose, terminal)?;
                }
            }
            let fails = args.check && overviews.iter().any(|overview| overview.proved_problem().is_some());
            if fails { Status::Findings } else { Status::Clean }
        };
    Ok(if is_complete { status } else { Status::Failed })
}

/// Solves the queries of each pipeline, one for each of its releases.
fn solve_all(
    args: &Args,
    sizing: &Sizing,
    pipelines: Vec<Vec<Query>>,
    terminal: &mut Terminal,
) -> Result<Status, Error> {
    let (mut solutions, mut advice, mut is_printed) = (Vec::new(), Vec::new(), args.diff);
    let mut partial = Vec::new();
    for mut queries in pipelines {
        for query in &mut queries {
            query.request.vary.clone_from(&args.vary);
        }
        let Some(newest) = queries.last() else { continue };
        let is_incomplete = || matches!(newest.solve(), Err(Unanswered::Missing(..) | Unanswered::Unread(_)));
        let without_interval = solve_without_interval(args, &queries)?;
        let solved = if is_interactive(args) && newest.request.pipeline.is_none() && is_incomplete() {
            is_printed |= prints_text(args);
            if prints_text(args) {
                output::print_solutions(args, &[], &without_interval, terminal)?;
                terminal.flush()?;
            }
            vec![prompt::converse(newest.clone(), sizing.is_empty(), args.verbose, terminal)?]
        } else if without_interval.is_empty() {
            by_release(&queries)?
        } else {
            partial.extend(without_interval);
            continue;
        };
        let has_typed_timeout =
            |one: &Solution| one.asked.origin(InputName::Timeout).is_some_and(Origin::is_typed);
        if (args.fix || args.diff) && solved.iter().any(has_typed_timeout) {
            return Err(Error::Unread(
                "--fix and --diff need the client's own timeout, but another is given".into(),
            ));
        }
        // One value has to suit every release.
        let longest = solved.iter().map(|one| one.advice).max_by_key(|advice| match advice {
            Advice::Keep(_) => 0,
            Advice::Set(timeout) => timeout.get(),
            Advice::None => i64::MAX,
        });
        advice.extend(longest.map(|longest| (newest.clone(), longest)));
        solutions.extend(solved);
    }
    if !is_printed {
        output::print_solutions(args, &solutions, &partial, terminal)?;
    }
    if args.fix || args.diff {
        for note in solutions.iter().flat_map(|solution| &solution.asked.notes).filter(|_| args.diff) {
            terminal.note(&escaped(&note.line()));
        }
        terminal.flush()?;
        return output::apply_advice(args, sizing, &advice, terminal);
    }
    let answers = || solutions.iter().map(Solution::answer).filter(|_| args.check);
    if answers().any(|answer| !answer.passes()) {
        return Ok(Status::Findings);
    }
    answers()
        .find_map(|answer| answer.unread.first())
        .map_or(Ok(Status::Clean), |(_, place)| Err(Error::Unread(place.line())))
}

/// The answers for the shortest commit interval. Empty unless only that input is missing and no flag needs it.
fn solve_without_interval(args: &Args, queries: &[Query]) -> Result<Vec<Answer>, sizing::Error> {
    let needs_interval = args.check
        || args.fix
        || args.diff
        || !args.vary.is_empty()
        || matches!(args.format, Format::Json | Format::Svg);
    let lacks_only_interval = |query: &Query| {
        let answer = Answer::of(query.request.clone());
        matches!(answer, Err(Unanswered::Missing(inputs, _)) if inputs == [InputName::CommitInterval])
    };
    if needs_interval || !queries.iter().all(lacks_only_interval) {
        return Ok(Vec::new());
    }
    let mut queries = queries.to_vec();
    for query in &mut queries {
        query.request.sources.offer_shortest_interval();
    }
    Ok(by_release(&queries)?.into_iter().map(Solution::without_advice).collect())
}

/// The solutions, one for all releases on which it is the same.
fn by_release(queries: &[Query]) -> Result<Vec<Solution>, sizing::Error> {
    let mut solutions: Vec<Solution> = Vec::new();
    for query in queries {
        let mut solution = solve(query)?;
        let is_same = |known: &&mut Solution| {
            known.asked.is_same_as(&solution.asked) && known.advice == solution.advice
        };
        let Some(known) = solutions.iter_mut().find(is_same) else {
            solutions.push(solution);
            continue;
        };
        for answer in solution.raised.iter_mut().chain([&mut solution.asked]) {
            answer.clients = answer.clients.union(known.asked.clients);
        }
        *known = solution;
    }
    Ok(solutions)
}

fn solve(query: &Query) -> Result<Solution, sizing::Error> {
    query.solve().map_err(|error| sizing::Error::Answer { pipeline: query.request.pipeline.clone(), error })
}

/// Whether somebody can answer a prompt. A gate never asks.
fn is_interactive(args: &Args) -> bool {
    !args.check && io::stdin().is_terminal() && io::stderr().is_terminal()
}

fn prints_text(args: &Args) -> bool {
    args.format == Format::Text && args.output.is_none()
}

/// What `explain` takes for the page on exactly-once.
pub(super) const EXACTLY_ONCE: &str = "exactly-once";

/// Says what exactly-once costs: in the figures of these inputs, else of the project's pipelines, else of
/// Kafka's defaults.
pub(super) fn explain(inputs: &InputArgs, terminal: &mut Terminal) -> Result<Status, Error> {
    let look = terminal.look;
    let said = Args { inputs: inputs.clone(), ..Args::default() }.said();
    let sizing = Sizing { here: reading::here(), said, ..Sizing::default() };
    let queries = sizing.queries(&[], terminal)?.into_iter().filter_map(|mut queries| queries.pop());
    for (index, query) in queries.enumerate() {
        if sizing.is_empty() && query.request.pipeline.is_none() {
            exactly_once::exactly_once(None, look, terminal.out())?;
            break;
        }
        if index > 0 {
            writeln!(terminal.out())?;
        }
        exactly_once::exactly_once(Some(solve(&query)?.answer()), look, terminal.out())?;
    }
    Ok(Status::Clean)
}
