//! Reports what `--check` could not check, and decides whether that fails the run.

use std::{collections::HashSet, path::Path};

use super::args::WindowArgs;
use crate::{
    analysis::rows::ListedClient,
    base::text::shell_word,
    cli::{CliError, Status, Terminal},
    engine::{
        lint::{NoNotices, Notices},
        window::command::{CheckedWindow, Query, SizedClient, Sizing, Survey, WindowStatus},
    },
    render::{escaped, join_and, pluralize, txn_window::overview},
    txn_window::driver::Driver,
};

pub(super) const NO_CLIENT: &str = "the window was not checked: no transactional client was found";

/// The discovered clients whose transaction timeout could not be checked.
pub(super) struct Unchecked<'a> {
    /// The transactional clients with missing inputs for the timeout calculation.
    pub(super) incomplete: &'a [&'a SizedClient],
    /// The clients that may be transactional.
    pub(super) undecided: &'a [ListedClient],
    pub(super) has_clients: bool,
}

impl Unchecked<'_> {
    /// Warns about the unchecked clients and returns the final status. `status` is the result for the checked
    /// clients.
    pub(super) fn report(
        &self,
        status: Status,
        args: &WindowArgs,
        sizing: &Sizing,
        terminal: &mut Terminal,
    ) -> Result<Status, CliError> {
        terminal.flush()?;

        let mut paths: Vec<&Path> = self.undecided.iter().map(|client| client.path.as_ref()).collect();
        for client in self.incomplete {
            warn_of_missing_inputs(client, terminal);
            paths.push(client.listed.path.as_ref());
        }

        if !self.has_clients {
            terminal.warning(NO_CLIENT);
            if sizing.has_measured_inputs()? {
                return Ok(Status::Findings);
            }
            paths.extend(sizing.paths.iter().map(Path::new));
        }
        Ok(if fails_on_unchecked(args, sizing, &paths)? { Status::Failed } else { status })
    }
}

fn warn_of_missing_inputs(client: &SizedClient, terminal: &mut Terminal) {
    let query = client.newest();
    let flags: Vec<String> =
        query.missing_inputs().iter().map(|input| Driver::flag_for(query.request.driver, *input)).collect();

    let title = overview::title(&client.listed);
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

/// Completes a `--check` without paths, which starts from the pipelines of the nearest `ackward.toml`. Adds the saved
/// windows of the project's other files to `pipelines`, and warns of each transactional client without one.
/// Returns whether such a client fails the run.
pub(super) fn cover_project(
    args: &WindowArgs,
    sizing: &Sizing,
    pipelines: &mut Vec<Vec<Query>>,
    terminal: &mut Terminal,
) -> Result<bool, CliError> {
    let here = || sizing.may_search_working_dir().then(|| ".".into());
    let Some(directory) = sizing.project_directory()?.or_else(here) else { return Ok(false) };
    let Survey { clients, failures, undecided, is_complete, .. } =
        sizing.with_paths(vec![directory]).survey(&args.files.profile, &mut NoNotices)?;
    if let Some((_, error)) = failures.into_iter().next() {
        return Err(error.into());
    }

    let (saved, unsaved): (Vec<_>, Vec<_>) =
        clients.into_iter().partition(|client| client.newest().pipeline.is_some());
    add_saved_windows(pipelines, saved);

    note_undecided(args, &undecided, terminal);
    for SizedClient { listed, .. } in &unsaved {
        terminal.warning(&format!(
            "{}: the window was not checked, because no inputs are saved; see `ackward txn-window {}`",
            overview::title(listed),
            shell_word(&listed.path)
        ));
    }

    let mut unchecked: Vec<&Path> = unsaved
        .iter()
        .map(|client| &client.listed)
        .chain(&undecided)
        .map(|client| client.path.as_ref())
        .collect();
    if !is_complete {
        terminal.warning(
            "some files could not be read, and may have transactional clients; `ackward check` names them",
        );
        unchecked.push(".".as_ref());
    }
    fails_on_unchecked(args, sizing, &unchecked)
}

/// Adds the `saved` windows of each `ackward.toml` that `pipelines` has none of.
fn add_saved_windows(pipelines: &mut Vec<Vec<Query>>, saved: Vec<SizedClient>) {
    let config_of = |query: &Query| query.pipeline.as_ref()?.config_file();
    let covered_configs: HashSet<_> = pipelines.iter().flatten().filter_map(config_of).collect();
    // Without a pipeline, the list holds only a window without inputs, which would be an error.
    if covered_configs.is_empty() && !saved.is_empty() {
        pipelines.clear();
    }

    let others = saved
        .into_iter()
        .filter(|client| config_of(client.newest()).is_none_or(|path| !covered_configs.contains(&path)));
    pipelines.extend(others.map(|client| client.queries));
}

pub(super) fn note_undecided(args: &WindowArgs, undecided: &[ListedClient], terminal: &mut Terminal) {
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
    sizing: &Sizing,
    windows: &[CheckedWindow<'_>],
    terminal: &mut Terminal,
) -> Result<Status, CliError> {
    if !args.check {
        return Ok(Status::Clean);
    }
    if windows.iter().any(|window| window.status.fails()) {
        return Ok(Status::Findings);
    }

    for window in windows {
        if let WindowStatus::Uncertain(note) = &window.status {
            return Err(CliError::Unread(note.line()));
        }
    }

    warn_of_override(sizing, windows, terminal)?;
    Ok(Status::Clean)
}

/// Names a line outside the sized files that may replace a timeout. It fails nothing, because production may not use it.
fn warn_of_override(
    sizing: &Sizing,
    windows: &[CheckedWindow<'_>],
    terminal: &mut Terminal,
) -> Result<(), CliError> {
    let sized: Vec<_> = windows.iter().filter_map(CheckedWindow::deciding).collect();
    let warning = match sizing.describe_timeout_override(&sized) {
        Ok(None) => return Ok(()),
        Ok(Some(doubt)) => format!("the window is not confirmed: {doubt}"),
        Err(error) => format!("overrides of the timeout were not checked: {error}"),
    };

    terminal.flush()?;
    terminal.warning(&escaped(&warning));
    Ok(())
}
