//! `ackward txn-window`: sizes `transaction.timeout.ms`, or checks the value that a client has.

mod answers;
mod args;
mod choices;
mod closing;
mod confirmation;
mod gate;
mod hints;
mod mode;
mod output;
mod price;
mod prompt;
mod proposal;
mod reports;
mod save;
mod session;
mod solve;
mod terminal_input;
mod writers;

use std::collections::HashMap;

use answers::Answers;
use args::WindowFormat;
pub(super) use args::{InputArgs, WindowArgs};
use mode::{discover_clients, is_interactive, search_working_dir, should_offer_prompt};
use reports::Reports;
use solve::{apply_vary_and_save, require_solved, solve_without_interval, with_shared_timeouts};
use terminal_input::Prompter;

use super::{CliError, Status, Terminal, reading, report_file::refuse_input};
use crate::{
    engine::{
        lint::Notices,
        window::command::{CheckedWindow, EditPlan, Query, SizedClient, Sizing, Survey, WindowStatus},
    },
    render::txn_window::{exactly_once, overview},
};

pub(super) fn run(args: &WindowArgs, terminal: &mut Terminal) -> Result<Status, CliError> {
    if let Some(path) = args.output_file() {
        refuse_input(path, args.files.named_files().chain(&args.broker.broker))?;
    }

    let mut sizing = build_sizing(args)?;

    // The repair comes first, because it can remove paths from `sizing`.
    let has_repaired = args.save && sizing.repair_pipelines(terminal)?;
    if has_repaired && sizing.is_empty() && !args.fix {
        return Ok(Status::Clean);
    }
    if args.save {
        save::prepare(args, &mut sizing)?;
    }

    match size_request(args, &sizing, terminal) {
        // The usual message says that nothing was written.
        Err(CliError::Cancelled) if has_repaired => {
            terminal.note("cancelled; only the pipeline's paths were repaired");
            Ok(Status::Failed)
        }
        result => result,
    }
}

/// Chooses the source of the windows: the paths, the project, or the flags.
fn size_request(args: &WindowArgs, sizing: &Sizing, terminal: &mut Terminal) -> Result<Status, CliError> {
    if !sizing.paths.is_empty() {
        return size_paths(args, sizing, terminal);
    }
    if sizing.is_empty() {
        return size_project(args, sizing, terminal);
    }

    let requested = sizing.queries(&args.files.profile, terminal)?;
    solve_all(args, sizing, requested, Reports::Each, terminal)
}

/// Sizes the clients that a search of the paths finds, or else the named files.
fn size_paths(args: &WindowArgs, sizing: &Sizing, terminal: &mut Terminal) -> Result<Status, CliError> {
    if let Some((survey, reports)) = discover_clients(args, sizing, terminal)? {
        return solve_discovered_clients(args, sizing, survey, reports, terminal);
    }

    let requested = sizing.queries(&args.files.profile, terminal)?;
    // A gate on paths without a transactional client must not pass.
    let lacks_client = args.check
        && args.inputs.timeout.is_none()
        && !requested.iter().flatten().any(Query::may_have_transactions);

    let status = solve_all(args, sizing, requested, Reports::Each, terminal)?;
    if lacks_client {
        terminal.flush()?;
        terminal.warning(gate::NO_CLIENT);
        return Ok(Status::Findings);
    }
    Ok(status)
}

/// Sizes the pipelines of `ackward.toml`, for a run without files or input values. If there is none, an interactive run
/// searches the working directory.
fn size_project(args: &WindowArgs, sizing: &Sizing, terminal: &mut Terminal) -> Result<Status, CliError> {
    let mut requested = sizing.queries(&args.files.profile, terminal)?;
    if let Some((project, survey)) = search_working_dir(args, sizing, &requested, terminal)? {
        return solve_discovered_clients(args, &project, survey, Reports::Each, terminal);
    }

    let mut fails_unchecked = false;
    if args.check && sizing.pipeline.is_none() {
        fails_unchecked = gate::cover_project(args, sizing, &mut requested, terminal)?;
    }

    let status = solve_all(args, sizing, requested, Reports::Each, terminal)?;
    Ok(if fails_unchecked { Status::Failed } else { status })
}

fn build_sizing(args: &WindowArgs) -> Result<Sizing, CliError> {
    let files = &args.files;
    let flags = args.to_pipeline();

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
        flags,
        pipeline: files.pipeline.clone(),
        config: files.project.config.clone(),
        isolated: files.project.isolated,
    })
}

/// Computes the valid timeout range for each client that has all required inputs, and prints a settings
/// overview for the rest.
fn solve_discovered_clients(
    args: &WindowArgs,
    sizing: &Sizing,
    survey: Survey,
    reports: Reports,
    terminal: &mut Terminal,
) -> Result<Status, CliError> {
    let Survey { mut clients, failures, undecided, is_complete, .. } = survey;

    let mut errors: Vec<CliError> = failures.into_iter().map(|(_, error)| error.into()).collect();
    // One client that cannot be sized does not keep the others from being saved or fixed.
    let is_solved = |client: &SizedClient| client.judge().error().is_none();
    let edits_others = (args.save || args.fix) && clients.iter().any(is_solved);
    if !errors.is_empty() && !edits_others {
        return Err(errors.remove(0));
    }
    gate::note_undecided(args, &undecided, terminal);
    title_queries(&mut clients);

    let has_inputs = |client: &&SizedClient| {
        if edits_others {
            is_solved(client)
        } else {
            client.newest().missing_inputs().is_empty() || !args.vary.is_empty()
        }
    };
    let (complete, incomplete): (Vec<_>, Vec<_>) = clients.iter().partition(has_inputs);
    if should_prompt_for_client(args, reports, &complete, &incomplete) {
        let status = writers::prompt_for_client(args, sizing, &clients, &undecided, terminal)?;
        return Ok(if is_complete { status } else { Status::Failed });
    }
    if args.save {
        save::require_one_client(args, sizing, &clients)?;
    }

    // A search lists the clients that lack inputs, while a run without a path or with `--pipeline` exits with 2 for them.
    let status = if !clients.is_empty() && (args.needs_window() || incomplete.is_empty()) {
        let queries = if complete.is_empty() { &incomplete } else { &complete };
        let queries = queries.iter().map(|client| client.queries.clone()).collect();
        let status = solve_all(args, sizing, queries, reports, terminal)?;
        // Print the complete clients' results first, then fail for each client that could not be sized.
        errors.extend(incomplete.iter().filter_map(|client| require_solved(client.judge()).err()));
        require_no_errors(errors, terminal)?;
        status
    } else {
        output::list_clients(args, &clients, &undecided, reports, terminal)?;
        let windows: Vec<_> = clients.iter().map(SizedClient::judge).collect();
        gate::exit_status(args, sizing, &windows, terminal)?
    };
    if clients.is_empty() && sizing.has_measured_inputs()? {
        terminal.note("to size a timeout from the flags alone, leave out the path");
    }

    let unchecked =
        gate::Unchecked { incomplete: &incomplete, undecided: &undecided, has_clients: !clients.is_empty() };
    let status = if args.check { unchecked.report(status, args, sizing, terminal)? } else { status };
    Ok(if is_complete { status } else { Status::Failed })
}

/// Gives each query the title of its client, followed by the name of its pipeline if it has one.
///
/// JSON reports this title in the `pipeline` field, and JSON fields keep their meaning between versions.
fn title_queries(clients: &mut [SizedClient]) {
    for SizedClient { listed, queries, .. } in clients {
        for query in queries {
            let name = query.pipeline.as_ref().map(|located| format!(", pipeline {}", located.name));
            query.request.pipeline = Some(overview::title(listed) + &name.unwrap_or_default());
        }
    }
}

/// Whether to ask for the inputs of a discovered client. The `incomplete` clients lack some.
fn should_prompt_for_client(
    args: &WindowArgs,
    reports: Reports,
    complete: &[&SizedClient],
    incomplete: &[&SizedClient],
) -> bool {
    if incomplete.is_empty() {
        return false;
    }
    // `--fix` edits the clients that have their inputs without asking about the others.
    if should_offer_prompt(args) && (!args.fix || complete.is_empty()) {
        return true;
    }

    // An edit or a chart needs a window, and there is no other result to fall back on.
    let has_one_result = complete.len() + incomplete.len() == 1 || reports == Reports::WorstFirst;
    has_one_result && is_interactive(args) && (args.edits_timeout() || args.format == WindowFormat::Svg)
}

/// Fails with the last of the `errors`, after printing the earlier ones.
fn require_no_errors(mut errors: Vec<CliError>, terminal: &mut Terminal) -> Result<(), CliError> {
    let Some(last) = errors.pop() else { return Ok(()) };
    for error in &errors {
        terminal.print_error(error);
    }
    Err(last)
}

/// Solves the `requested` windows, prints them, and makes the edits that the flags ask for. Each window has one query
/// per release.
fn solve_all(
    args: &WindowArgs,
    sizing: &Sizing,
    mut requested: Vec<Vec<Query>>,
    reports: Reports,
    terminal: &mut Terminal,
) -> Result<Status, CliError> {
    requested.retain(|queries| !queries.is_empty());
    for query in requested.iter_mut().flatten() {
        apply_vary_and_save(args, query);
    }
    let checked: Vec<_> = requested.iter().map(|queries| CheckedWindow::judge(queries)).collect();

    if let [only] = &checked[..]
        && matches!(only.status, WindowStatus::Incomplete(..))
        && is_interactive(args)
    {
        return prompt_for_inputs(args, sizing, only, terminal);
    }

    // A window that lacks only its commit interval may get a partial answer. Any other unsolved one is an error.
    let mut windows = Vec::new();
    let mut partial = Vec::new();
    for window in checked {
        let without_interval = solve_without_interval(args, &window)?;
        if without_interval.is_empty() {
            windows.push(require_solved(window)?);
        }
        partial.extend(without_interval);
    }

    // The report has to advise what is written, and the plan depends on the saved inputs. So both come before it.
    let mut saved = None;
    if args.save && !windows.is_empty() {
        saved = Some(save::write_for_flag(args, sizing, &windows));
    }
    let mut plan = None;
    if args.edits_timeout() {
        plan = Some(sizing.plan_timeouts(&windows, args.plan_options())?);
    }

    let shared = plan.as_ref().map(|plan| with_shared_timeouts(&windows, plan)).unwrap_or_default();
    let judged_again: HashMap<_, _> =
        shared.iter().map(|(index, queries)| (*index, CheckedWindow::judge(queries))).collect();

    let shown = windows.iter().enumerate().map(|(index, window)| judged_again.get(&index).unwrap_or(window));
    let with_queries = shown.map(|window| (window.newest(), window)).collect();
    let distinct = reports::without_repeats(with_queries, |window| &window.status);
    output::print_windows(args, &distinct, &partial, reports, terminal)?;

    if let Some(saved) = saved {
        save::report_saving(saved, sizing, &windows, terminal)?;
    }
    if args.edits_files() {
        return finish_edits(args, sizing, &windows, &distinct, plan.as_ref(), terminal);
    }
    gate::exit_status(args, sizing, &windows, terminal)
}

/// Prints the partial answer of an incomplete window, if it has one, and starts the dialogue.
fn prompt_for_inputs(
    args: &WindowArgs,
    sizing: &Sizing,
    window: &CheckedWindow<'_>,
    terminal: &mut Terminal,
) -> Result<Status, CliError> {
    if args.prints_text() {
        let partial = solve_without_interval(args, window)?;
        output::print_solutions(args, &[], &partial, window.newest().has_files(), terminal)?;
    }

    let answers = Answers::new(args, sizing, window.newest().clone(), None);
    session::run(answers, &mut Prompter::new(terminal)?)?.ok_or(CliError::Cancelled)
}

/// Writes the timeouts, if a flag asked for a `plan`. The closing line is about the `distinct` windows, which have a report.
fn finish_edits(
    args: &WindowArgs,
    sizing: &Sizing,
    windows: &[CheckedWindow<'_>],
    distinct: &[&CheckedWindow<'_>],
    plan: Option<&EditPlan>,
    terminal: &mut Terminal,
) -> Result<Status, CliError> {
    let mut status = Status::Clean;
    if let Some(plan) = plan {
        terminal.flush()?;
        status = output::apply_plan(args, sizing, windows, plan, &mut Vec::new(), terminal)?;
    } else {
        save::suggest_fix(args, sizing, windows, terminal)?;
    }

    // After a refused edit, "now passes" would claim a change that was not made.
    if !args.diff && (args.save || status == Status::Clean) {
        save::report_outcome(sizing, distinct, terminal);
    }
    Ok(status)
}

/// The name of the `explain` page on exactly-once delivery.
pub(super) const EXACTLY_ONCE: &str = "exactly-once";

/// Explains the cost of exactly-once delivery. The figures come from `inputs`, or else the project's
/// pipelines, or else Kafka's defaults.
pub(super) fn explain_exactly_once(inputs: &InputArgs, terminal: &mut Terminal) -> Result<Status, CliError> {
    let style = terminal.style;
    let flags = WindowArgs { inputs: inputs.clone(), ..WindowArgs::default() }.to_pipeline();
    let sizing = Sizing { here: reading::current_dir(), flags, ..Sizing::default() };

    let queries = sizing.queries(&[], terminal)?.into_iter().filter_map(|mut queries| queries.pop());
    for (index, query) in queries.enumerate() {
        if sizing.is_empty() && query.request.pipeline.is_none() {
            exactly_once::exactly_once(None, style, terminal.out())?;
            break;
        }
        if index > 0 {
            writeln!(terminal.out())?;
        }
        let window = require_solved(CheckedWindow::judge(std::slice::from_ref(&query)))?;
        exactly_once::exactly_once(Some(window.solutions[0].answer()), style, terminal.out())?;
    }
    Ok(Status::Clean)
}
