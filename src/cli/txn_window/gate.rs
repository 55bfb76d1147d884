//! Reports what `--check` could not check, and decides whether that fails the run.

use std::path::Path;

use super::args::WindowArgs;
use crate::{
    analysis::rows::ListedClient,
    base::text::shell_word,
    cli::{CliError, Status, Terminal},
    engine::{
        notices::Notices,
        txn_window::{Cases, CheckedWindow, Query, Sizing, Target, WindowCase, WindowStatus},
    },
    render::{escaped, join_and, pluralize, txn_window::overview},
};

const NO_CLIENT: &str = "the window was not checked: no transactional client was found";

/// Warns of the windows that `--check` could not check. Returns the exit status, which is `status` unless they change it.
pub(super) fn report_unchecked(
    args: &WindowArgs,
    sizing: &Sizing,
    cases: &Cases,
    incomplete: &[&WindowCase],
    status: Status,
    terminal: &mut Terminal,
) -> Result<Status, CliError> {
    terminal.flush()?;

    let mut unchecked: Vec<_> = cases.unsaved.iter().chain(&cases.undecided).collect();
    for case in incomplete {
        let Some(listed) = &case.found else { continue };
        warn_of_missing_inputs(listed, case.newest(), terminal);
        unchecked.push(listed);
    }
    let mut paths: Vec<&Path> = unchecked.iter().map(|client| client.path.as_ref()).collect();
    if cases.has_unreadable_files {
        paths.push(".".as_ref());
    }

    // A gate that judged nothing must not pass.
    if lacks_client(args, cases) {
        return Err(CliError::Unread(NO_CLIENT.into()));
    }
    if incomplete.len() == cases.windows.len() && status == Status::Clean {
        return Err(CliError::Unread(
            "no window was checked; give its inputs, or save them with --save".into(),
        ));
    }
    Ok(if fails_on_unchecked(args, sizing, &paths)? { Status::Failed } else { status })
}

fn lacks_client(args: &WindowArgs, cases: &Cases) -> bool {
    let mut queries = cases.windows.iter().flat_map(|case| &case.queries);
    match cases.target {
        Target::Flags | Target::Pipelines => false,
        Target::Files => args.inputs.timeout.is_none() && !queries.any(Query::may_have_transactions),
        Target::Search | Target::Readers => cases.windows.is_empty(),
    }
}

fn warn_of_missing_inputs(client: &ListedClient, query: &Query, terminal: &mut Terminal) {
    let flags: Vec<String> =
        query.missing_inputs().iter().map(|input| input.flag(query.request.interruption())).collect();

    let title = overview::title(client);
    terminal.warning(&format!("{}: the window was not checked; give {}", escaped(&title), join_and(&flags)));
}

/// Whether an unchecked client at one of the `paths` fails the run.
fn fails_on_unchecked(args: &WindowArgs, sizing: &Sizing, paths: &[&Path]) -> Result<bool, CliError> {
    for path in paths {
        if sizing.fails_on_unchecked(path)? || args.fail_on_unchecked {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Names the clients that have, or may have, transactions but get no window in this run.
pub(super) fn note_clients_without_window(args: &WindowArgs, cases: &Cases, terminal: &mut Terminal) {
    note_undecided(args, &cases.undecided, terminal);
    for listed in &cases.unsaved {
        terminal.warning(&format!(
            "{}: the window was not checked, because no inputs are saved; see `ackward txn-window {}`",
            overview::title(listed),
            shell_word(&listed.path)
        ));
    }

    // A search has reported each such file.
    if cases.has_unreadable_files && !cases.target.is_search() {
        terminal.warning(
            "some files could not be read, and may have transactional clients; `ackward check` names them",
        );
    }
}

fn note_undecided(args: &WindowArgs, undecided: &[ListedClient], terminal: &mut Terminal) {
    if undecided.is_empty() {
        return;
    }

    let shown = if args.verbose { undecided.len() } else { 3 };
    let mut places: Vec<String> = undecided.iter().take(shown).map(ListedClient::location).collect();
    if undecided.len() > shown {
        places.push("more (-v lists all)".into());
    }

    let count = pluralize(undecided.len(), "client");
    let places = join_and(&places);
    terminal.note(&format!("{count} not fully read, and may be transactional: {}", escaped(&places)));
}

/// Returns the exit status for the windows. Only `--check` fails on a verdict.
pub(super) fn exit_status(
    args: &WindowArgs,
    windows: &[CheckedWindow<'_>],
    terminal: &mut Terminal,
) -> Result<Status, CliError> {
    if !args.check {
        return Ok(Status::Clean);
    }

    if windows.iter().any(|window| window.status.rejects_timeout()) {
        return Ok(Status::Findings);
    }
    for window in windows {
        if let WindowStatus::Uncertain(note) = &window.status {
            return Err(CliError::Unread(note.line()));
        }
    }
    if windows.iter().any(|window| window.status.fails()) {
        return Ok(Status::Findings);
    }

    // This fails nothing, because production may not take that branch.
    if let Some(doubt) = windows.iter().find_map(CheckedWindow::describe_unsized_code) {
        terminal.flush()?;
        terminal.warning(&escaped(&format!("the window is not confirmed: {doubt}")));
    }
    Ok(Status::Clean)
}
