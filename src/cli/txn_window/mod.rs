//! `ackward txn-window`: sizes `transaction.timeout.ms`, or checks the value that a client has.

mod answers;
mod args;
mod choices;
mod closing;
mod confirmation;
mod fix;
mod gate;
mod hints;
mod output;
mod price;
mod prompt;
mod proposal;
mod replay;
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
use reports::Reports;
use solve::{apply_vary_and_save, require_solved, solve_without_interval, with_shared_timeouts};
use terminal_input::Prompter;

use super::{CliError, Status, Terminal, reading, report_file::refuse_input};
use crate::{
    engine::{
        notices::Notices,
        txn_window::{CaseOptions, Cases, CheckedWindow, Sizing, WindowCase, WindowStatus},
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

    match size_request(args, sizing, terminal) {
        // The usual message says that nothing was written.
        Err(CliError::Cancelled) if has_repaired => {
            terminal.note("cancelled; only the pipeline's paths were repaired");
            Ok(Status::Failed)
        }
        result => result,
    }
}

fn size_request(args: &WindowArgs, mut sizing: Sizing, terminal: &mut Terminal) -> Result<Status, CliError> {
    if let Some(flag) = args.files.role_flag()
        && sizing.names_directory()
    {
        return Err(CliError::Unread(format!("--{flag} cannot be combined with a directory")));
    }

    let mut cases = sizing.cases(args.case_options(), terminal)?;
    if cases.target.is_search() && sizing.paths.is_empty() {
        sizing.paths.push(".".into());
    }
    for case in &mut cases.windows {
        prepare_queries(args, case);
    }

    let has_unreadable_files = cases.target.is_search() && cases.has_unreadable_files;
    let status = size_cases(args, &sizing, cases, terminal)?;
    Ok(if has_unreadable_files { Status::Failed } else { status })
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
        input: None,
        pipeline: files.pipeline.clone(),
        config: files.project.config.clone(),
        isolated: files.project.isolated,
    })
}

/// Solves the windows that have all inputs. A client that a search found may lack some, and then gets an overview.
fn size_cases(
    args: &WindowArgs,
    sizing: &Sizing,
    mut cases: Cases,
    terminal: &mut Terminal,
) -> Result<Status, CliError> {
    let mut errors: Vec<CliError> = cases.failures.drain(..).map(Into::into).collect();
    let Cases { target, windows, undecided, .. } = &cases;
    let reports = Reports::of(*target, args);

    // One client that cannot be sized does not keep the others from being saved or fixed.
    let is_solved = |case: &WindowCase| case.judge().error().is_none();
    let edits_others = target.is_search() && (args.save || args.fix) && windows.iter().any(is_solved);
    if !errors.is_empty() && !edits_others {
        return Err(errors.remove(0));
    }
    gate::note_clients_without_window(args, &cases, terminal);

    let is_to_solve = |case: &&WindowCase| {
        if edits_others {
            return is_solved(case);
        }
        let query = case.newest();
        // A saved window asks for proof, so a gate does not pass over its missing inputs.
        let must_be_complete = case.found.is_none() || (args.check && query.pipeline.is_some());
        must_be_complete || query.missing_inputs().is_empty() || !args.vary.is_empty()
    };
    let (complete, incomplete): (Vec<_>, Vec<_>) = windows.iter().partition(is_to_solve);
    if should_prompt_for_client(args, reports, &complete, &incomplete) {
        return writers::prompt_for_client(args, sizing, windows, undecided, terminal);
    }
    if args.save && target.is_search() {
        save::require_one_client(args, sizing, windows)?;
    }

    let found_nothing = target.is_search() && windows.is_empty();
    let status = if !found_nothing && (args.needs_window() || incomplete.is_empty()) {
        let to_solve = if complete.is_empty() { &incomplete } else { &complete };
        let status = solve_all(args, sizing, to_solve, reports, terminal)?;
        // Print the complete clients' results first, then fail for each client that could not be sized.
        errors.extend(incomplete.iter().filter_map(|case| require_solved(case.judge()).err()));
        require_no_errors(errors, terminal)?;
        status
    } else {
        output::list_clients(args, windows, undecided, reports, terminal)?;
        if args.check {
            // These include the saved windows that lack an input.
            for case in &complete {
                require_solved(case.judge())?;
            }
        }
        let checked: Vec<_> = windows.iter().map(WindowCase::judge).collect();
        gate::exit_status(args, &checked, terminal)?
    };
    if found_nothing && sizing.has_measured_inputs()? {
        terminal.note("to size a timeout from the flags alone, leave out the path");
    }

    // `--fix` exits with 0 only if `--check` would.
    if !args.check && !args.fix {
        return Ok(status);
    }
    gate::report_unchecked(args, sizing, &cases, &incomplete, status, terminal)
}

/// Applies `--vary` and `--save` to the queries. A client that a search found gets its title, and that of its pipeline.
fn prepare_queries(args: &WindowArgs, WindowCase { found, queries }: &mut WindowCase) {
    for query in queries {
        apply_vary_and_save(args, query);
        if let Some(listed) = found {
            let name = query.pipeline.as_ref().map(|located| format!(", pipeline {}", located.name));
            query.request.pipeline = Some(overview::title(listed) + &name.unwrap_or_default());
        }
    }
}

/// Whether to ask for the inputs of a discovered client. The `incomplete` clients lack some.
fn should_prompt_for_client(
    args: &WindowArgs,
    reports: Reports,
    complete: &[&WindowCase],
    incomplete: &[&WindowCase],
) -> bool {
    if incomplete.is_empty() {
        return false;
    }
    // `--fix` edits the clients that have their inputs without asking about the others.
    if args.offers_dialogue() && (!args.fix || complete.is_empty()) {
        return true;
    }

    // An edit or a chart needs a window, and there is no other result to fall back on.
    let has_one_result = complete.len() + incomplete.len() == 1 || reports == Reports::WorstFirst;
    has_one_result && args.is_interactive() && (args.edits_timeout() || args.format == WindowFormat::Svg)
}

/// Fails with the last of the `errors`, after printing the earlier ones.
fn require_no_errors(mut errors: Vec<CliError>, terminal: &mut Terminal) -> Result<(), CliError> {
    let Some(last) = errors.pop() else { return Ok(()) };
    for error in &errors {
        terminal.print_error(error);
    }
    Err(last)
}

/// Solves the windows, prints them, and makes the edits that the flags ask for.
fn solve_all(
    args: &WindowArgs,
    sizing: &Sizing,
    cases: &[&WindowCase],
    reports: Reports,
    terminal: &mut Terminal,
) -> Result<Status, CliError> {
    let checked: Vec<_> = cases.iter().map(|case| case.judge()).collect();

    if let [only] = &checked[..]
        && matches!(only.status, WindowStatus::Incomplete(..))
        && args.is_interactive()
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
        plan = Some(sizing.plan(&windows, args.plan_options())?);
    }

    let shared = plan.as_ref().map_or_default(|plan| with_shared_timeouts(&windows, &plan.timeouts));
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
        return fix::finish(args, sizing, &windows, plan.as_ref(), terminal);
    }
    gate::exit_status(args, &windows, terminal)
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

/// The name of the `explain` page on exactly-once delivery.
pub(super) const EXACTLY_ONCE: &str = "exactly-once";

/// Explains the cost of exactly-once delivery. The figures come from `inputs`, or else the project's
/// pipelines, or else Kafka's defaults.
pub(super) fn explain_exactly_once(inputs: &InputArgs, terminal: &mut Terminal) -> Result<Status, CliError> {
    let style = terminal.style;
    let flags = WindowArgs { inputs: inputs.clone(), ..WindowArgs::default() }.to_pipeline();
    let sizing = Sizing { here: reading::current_dir(), flags, ..Sizing::default() };

    let cases = sizing.cases(CaseOptions::default(), terminal)?;
    let queries = cases.windows.iter().map(WindowCase::newest);
    for (index, query) in queries.enumerate() {
        if sizing.is_empty() && query.request.pipeline.is_none() {
            exactly_once::exactly_once(None, style, terminal.out())?;
            break;
        }
        if index > 0 {
            writeln!(terminal.out())?;
        }
        let window = require_solved(CheckedWindow::judge(std::slice::from_ref(query)))?;
        exactly_once::exactly_once(Some(window.solutions[0].answer()), style, terminal.out())?;
    }
    Ok(Status::Clean)
}
