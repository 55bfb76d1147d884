//! Decides what a command line of `txn-window` is about: the clients that a search finds, or the requested windows.

use std::{
    io::{self, IsTerminal},
    path::Path,
};

use super::{
    args::{WindowArgs, WindowFormat},
    reports::Reports,
};
use crate::{
    base::source::{file_name, normalize_path},
    cli::{CliError, Terminal},
    engine::{
        lint::NoNotices,
        window::command::{Query, SizedClient, Sizing, Survey},
    },
    kafka::Role,
};

/// Searches the working directory, for a run without files or input values. Returns `None` if the run has a pipeline or
/// cannot prompt, or if the directory has no transactional client.
pub(super) fn search_working_dir(
    args: &WindowArgs,
    sizing: &Sizing,
    requested: &[Vec<Query>],
    terminal: &mut Terminal,
) -> Result<Option<(Sizing, Survey)>, CliError> {
    let has_pipeline = requested.iter().flatten().any(|query| query.request.pipeline.is_some());
    if has_pipeline || !should_offer_prompt(args) || !sizing.may_search_working_dir() {
        return Ok(None);
    }

    let project = sizing.with_paths(vec![".".into()]);
    let survey = project.survey(&args.files.profile, terminal)?;
    Ok((!survey.clients.is_empty()).then_some((project, survey)))
}

/// Searches the named paths for clients. Returns `None` if the command line describes its windows itself.
pub(super) fn discover_clients(
    args: &WindowArgs,
    sizing: &Sizing,
    terminal: &mut Terminal,
) -> Result<Option<(Survey, Reports)>, CliError> {
    let profiles = &args.files.profile;
    let has_directory = sizing.paths.iter().any(|path| path.is_dir());
    if has_directory || lacks_measured_inputs(args, sizing) {
        if let Some(flag) = args.files.role_flag() {
            return Err(CliError::Unread(format!("--{flag} cannot be combined with a directory")));
        }

        let mut survey = sizing.survey(profiles, terminal)?;
        // A gate does not pass or fail on a client that may have no transactions.
        if has_directory && survey.clients.is_empty() && !args.check {
            survey.clients.append(&mut survey.possible);
        }
        if has_directory || !survey.clients.is_empty() {
            return Ok(Some((survey, Reports::Each)));
        }
    }
    if !stands_for_other_clients(args, sizing) {
        return Ok(None);
    }

    let has_one_result = matches!(args.format, WindowFormat::Json | WindowFormat::Svg) && !args.fix;
    let reports = if has_one_result { Reports::WorstFirst } else { Reports::Each };
    Ok(Some((sizing.survey(profiles, terminal)?, reports)))
}

/// Whether the paths come without measurements or a pipeline, so that no window can be computed.
fn lacks_measured_inputs(args: &WindowArgs, sizing: &Sizing) -> bool {
    let inputs = &args.inputs;
    let files = &args.files;
    let has_inputs = inputs.commit_latency.or(inputs.restart).is_some() || files.latencies.is_some();
    let has_pipeline = sizing.pipeline.is_some() || sizing.config.is_some() || files.role_flag().is_some();
    !has_inputs && !has_pipeline && sizing.given.is_none() && args.vary.is_empty()
}

/// Whether several transactional clients without saved inputs read the one named file, or code creates its client.
fn stands_for_other_clients(args: &WindowArgs, sizing: &Sizing) -> bool {
    let [path] = &sizing.paths[..] else { return false };
    if sizing.pipeline.is_some()
        || sizing.config.is_some()
        || sizing.given.is_some()
        || args.files.role_flag().is_some()
        || !path.is_file()
    {
        return false;
    }

    let Ok(Survey { clients, failures, .. }) = sizing.survey(&args.files.profile, &mut NoNotices) else {
        return false;
    };

    let named = normalize_path(sizing.here.join(path));
    let has_unsaved = clients.iter().any(|client| client.newest().pipeline.is_none());
    let is_sized_separately = |query: &Query| {
        let Some(writer) = query.writer() else { return false };
        // The saved window of one environment or class must not hide the others that load the file.
        if writer.document.declared().is_some() || has_window_for_another_file(query, &named) {
            return has_unsaved;
        }
        let is_loaded_streams = writer.role == Role::Streams && query.involves_code();
        query.pipeline.is_none() && (writer.role == Role::Producer || is_loaded_streams)
    };
    if !failures.is_empty() || !clients.iter().all(|client| is_sized_separately(client.newest())) {
        return false;
    }

    let is_elsewhere = |client: &SizedClient| !path.ends_with(file_name(client.listed.path.as_ref()));
    clients.len() > 1 || clients.iter().any(|client| client.has_referrers || is_elsewhere(client))
}

/// Whether a writer in code has a saved window that is not for the file at the absolute path `named`.
fn has_window_for_another_file(query: &Query, named: &Path) -> bool {
    let Some((_, file)) = query.pipeline.as_ref().and_then(|located| located.writer()) else { return false };
    query.involves_code() && file != named
}

/// Whether the user can be prompted: the session is on a terminal and `--check` is off.
pub(super) fn is_interactive(args: &WindowArgs) -> bool {
    !args.check && io::stdin().is_terminal() && io::stderr().is_terminal()
}

/// Whether to offer the interactive prompt, which requires that no other output was requested.
pub(super) fn should_offer_prompt(args: &WindowArgs) -> bool {
    is_interactive(args) && args.prints_text() && !args.diff && args.vary.is_empty()
}
