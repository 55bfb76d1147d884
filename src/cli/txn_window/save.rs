//! Saves the inputs of sized clients, for `--save` and at the end of the prompt.

use std::collections::HashSet;

use super::{args::WindowArgs, output::require_own_timeouts};
use crate::{
    analysis::txn_window::{advice::Solution, inputs::InputName},
    base::{
        sort::{group_by_key, sorted_unique},
        text::pluralize,
        version::Family,
    },
    cli::{CliError, Terminal},
    engine::{
        notices::Notices,
        txn_window::{
            CheckedWindow, Failure, Query, SaveOutcome, SavedPipeline, Sizing, WindowCase, takes_precedence,
        },
    },
    kafka::key,
    render::{escaped, join_and},
};

const NO_CLIENT: &str = "nothing was saved: --save needs the file of a transactional client";

/// Adjusts the options for `--save`. `--pipeline` may name a pipeline that does not exist yet. If no file is named,
/// the working directory is searched for a transactional client.
pub(super) fn prepare(args: &WindowArgs, sizing: &mut Sizing) -> Result<(), CliError> {
    if sizing.given.is_some() {
        return Err(CliError::Unread(
            "--save needs files, because ackward.toml cannot name standard input".into(),
        ));
    }
    if !sizing.has_selected_pipeline()? {
        sizing.pipeline = None;
        if sizing.paths.is_empty() && args.files.role_flag().is_none() {
            sizing.paths.push(".".into());
        }
    }
    Ok(())
}

/// Fails if `--save` found no client, or several although the user named none.
pub(super) fn require_one_client(
    args: &WindowArgs,
    sizing: &Sizing,
    cases: &[WindowCase],
) -> Result<(), CliError> {
    let clients: Vec<_> = cases.iter().filter_map(|case| case.found.as_ref()).collect();
    if clients.is_empty() {
        return Err(CliError::Unread(NO_CLIENT.into()));
    }
    let ids = sorted_unique(clients.iter().map(|client| client.id()));
    if ids.len() > 1 && args.files.paths.is_empty() && sizing.pipeline.is_none() {
        let paths = sorted_unique(clients.iter().map(|client| &client.path));
        return Err(CliError::Unread(format!(
            "--save found several transactional clients, in {}; name a file, a directory or a --pipeline",
            join_and(&paths)
        )));
    }
    Ok(())
}

/// Writes the inputs of the windows for `--save`, unless the run is about to fail for another reason.
pub(super) fn write_for_flag(
    args: &WindowArgs,
    sizing: &Sizing,
    windows: &[CheckedWindow<'_>],
) -> Result<(Vec<SavedPipeline>, Vec<String>), CliError> {
    for window in windows {
        require_own_timeouts(args, &window.solutions)?;
    }
    require_client(windows)?;

    write(args, sizing, windows)
}

/// Says what [`write_for_flag`] wrote, or fails with its error.
pub(super) fn report_saving(
    outcome: Result<(Vec<SavedPipeline>, Vec<String>), CliError>,
    sizing: &Sizing,
    windows: &[CheckedWindow<'_>],
    terminal: &mut Terminal,
) -> Result<(), CliError> {
    for shortage in windows.iter().filter_map(|window| describe_shortage(window.deciding()?.1)) {
        terminal.warning(&shortage);
    }

    let (saved, warnings) = outcome?;
    for (path, names) in group_by_key(saved.iter().map(|pipeline| (&pipeline.path, &pipeline.name))) {
        let windows = if names.len() == 1 { "the window".into() } else { pluralize(names.len(), "window") };
        terminal.note(&format!("saved {windows} in {path}"));
    }
    for warning in &warnings {
        terminal.warning(&escaped(warning));
    }
    warn_of_unsaved_values(sizing, windows, terminal);
    Ok(())
}

pub(super) fn require_client(windows: &[CheckedWindow<'_>]) -> Result<(), CliError> {
    if windows.iter().all(|window| can_save(window.newest())) {
        return Ok(());
    }
    Err(CliError::Unread(NO_CLIENT.into()))
}

/// Writes the inputs of the windows to `ackward.toml`. Returns the pipelines, and a warning for each file that they leave out.
pub(super) fn write(
    args: &WindowArgs,
    sizing: &Sizing,
    windows: &[CheckedWindow<'_>],
) -> Result<(Vec<SavedPipeline>, Vec<String>), CliError> {
    let clients: Vec<_> = windows.iter().map(CheckedWindow::newest).collect();
    if let Some(numbers) = clients.iter().find_map(|query| query.missing_units()) {
        return Err(CliError::Unread(format!(
            "nothing was saved: first add a unit to {numbers} in [pipeline.transaction]"
        )));
    }
    match sizing.save(&clients, args.files.pipeline.as_deref(), !args.files.profile.is_empty())? {
        SaveOutcome::Done { result, warnings } => Ok((result, warnings)),
        SaveOutcome::Refused(reason) => Err(CliError::Unread(describe_refusal(&reason))),
    }
}

pub(super) fn describe_refusal(reason: &str) -> String {
    format!("the window is not saved: {reason}, so the hook and other clones could not read it")
}

/// Names the values that `check` will not get from the saved inputs.
pub(super) fn warn_of_unsaved_values(
    sizing: &Sizing,
    windows: &[CheckedWindow<'_>],
    terminal: &mut Terminal,
) {
    // A later run would assume the Java client, whose limits differ.
    if sizing.flags.client.is_some()
        && windows.iter().any(|window| window.newest().request.client.family() != Family::Java)
    {
        terminal.note(
            "--client is not saved; unless a build file names that library, set `client` in ackward.toml",
        );
    }
    if windows.iter().any(is_unconfirmed) {
        terminal.warning("`ackward check` cannot confirm the window, because the files leave a value unknown; set it there, or save it with its flag, such as --timeout");
    }

    for query in windows.iter().map(CheckedWindow::newest) {
        for (input, supplied) in &query.supplied {
            let Some(typed) = query.request.sources.get(*input) else { continue };
            if !typed.origin.is_override() || !takes_precedence(*input, supplied.value, typed.value) {
                continue;
            }

            let remedy = if *input == InputName::Timeout {
                "; `ackward txn-window --fix` writes the recommended one"
            } else {
                ""
            };
            // Another writer may need the value, which is then saved.
            let result = if windows.len() == 1 { "was not saved" } else { "does not apply to every client" };
            terminal.warning(&format!(
                "the {} of {} {result}, because it is {} from {}{remedy}",
                input.description(),
                typed.value,
                supplied.value,
                supplied.origin
            ));
        }
    }
}

/// Whether a value of the files may be replaced, and the saved inputs do not settle it.
fn is_unconfirmed(window: &CheckedWindow<'_>) -> bool {
    let query = window.newest();
    let is_contradicted = |input: InputName| {
        let typed = query.request.sources.get(input);
        query.supplied.iter().any(|(name, supplied)| {
            *name == input && typed.is_some_and(|typed| typed.value != supplied.value)
        })
    };

    query.request.unread.iter().any(|(input, _)| is_contradicted(*input))
        || window.solutions.iter().any(|solution| !solution.answer().unread.is_empty())
}

/// Names `--fix` after a run that only saved, if it would write something.
pub(super) fn suggest_fix(
    args: &WindowArgs,
    sizing: &Sizing,
    windows: &[CheckedWindow<'_>],
    terminal: &mut Terminal,
) -> Result<(), CliError> {
    let mut solutions = windows.iter().filter_map(CheckedWindow::deciding);
    let may_fit =
        solutions.any(|(_, solution)| solution.fitting_range().is_some() && !solution.has_given_timeout());

    if may_fit
        && !windows.iter().any(is_unconfirmed)
        && !sizing.plan(windows, args.plan_options())?.files().is_empty()
    {
        terminal.note("`ackward txn-window --fix` writes the recommended settings");
    }
    Ok(())
}

/// Returns what is left to do if the pause reaches a limit of any client.
fn step_for_pause(sized: &[(&Query, &Solution)]) -> Option<String> {
    let mut reached = sized.iter().find_map(|(_, solution)| solution.pause_limits.clone())?;
    if sized.len() > 1 {
        return Some("raise the limits that each client's warning lists".into());
    }
    // librdkafka's lines can include the timeout, which is written by now.
    reached.limits.retain(|limit| limit.id != key::TRANSACTION_TIMEOUT_MS);
    Some(reached.remedy())
}

/// Judges the saved windows of the written files again. Returns what is left to do if the pause reaches a limit that the
/// report did not show, such as that of another profile.
fn step_for_unreported_limit(sizing: &Sizing, sized: &[(&Query, &Solution)]) -> Option<String> {
    let shown = sized.iter().filter_map(|(_, solution)| solution.pause_limits.as_ref());
    let shown: HashSet<_> =
        shown.flat_map(|reached| &reached.limits).map(|limit| (limit.id, limit.current)).collect();
    let queries: Vec<_> = sized.iter().map(|(query, _)| *query).collect();

    for client in sizing.saved_windows_of(&queries).ok()? {
        let window = client.judge();
        let Some(reached) = window.solutions.last().and_then(|solution| solution.pause_limits.as_ref())
        else {
            continue;
        };
        if reached.limits.iter().any(|limit| !shown.contains(&(limit.id, limit.current))) {
            let place = client.listed.location();
            let longest = reached.longest_pause;
            return Some(format!(
                "raise the limits that `ackward txn-window` lists, which allow only {longest} at {place}"
            ));
        }
    }
    None
}

/// Returns the reason why a client may run with other values than those that were sized.
fn describe_doubt(windows: &[&CheckedWindow<'_>]) -> Option<String> {
    let mut solutions = windows.iter().filter_map(|window| window.deciding());
    if let Some((_, note)) = solutions.find_map(|(_, solution)| solution.answer().unread.first()) {
        return Some(note.line());
    }

    windows.iter().find_map(|window| window.describe_unsized_code())
}

/// Ends the output with whether a plain run now passes, or else with what to change.
pub(super) fn report_outcome(sizing: &Sizing, windows: &[&CheckedWindow<'_>], terminal: &mut Terminal) {
    let sized = &windows.iter().filter_map(|window| window.deciding()).collect::<Vec<_>>();
    let poll_interval =
        sized.iter().filter_map(|(_, solution)| solution.pause_limits.as_ref()?.poll_interval()).max();

    let rejected = windows.iter().find(|window| window.status.rejects_timeout());
    let mut text = match sizing.first_failure(poll_interval) {
        // Without saved inputs, a plain run does not check the window.
        Ok(None) if rejected.is_some() => {
            let step = rejected.and_then(|window| window.next_step()).map(|step| format!("; {step}"));
            format!("the window does not fit yet{}", step.unwrap_or_default())
        }
        Ok(None) => describe_passing_run(sizing, sized, describe_doubt(windows)),
        Ok(Some(Failure { step, others: 0 })) => format!("`ackward` does not pass yet; still to do: {step}"),
        Ok(Some(Failure { step, others })) => {
            format!(
                "`ackward` does not pass yet; still to do: {step}; it reports {} too",
                pluralize(others, "other finding")
            )
        }
        Err(error) => format!("`ackward` does not pass yet: {error}"),
    };

    if let Some(file) = sized.iter().find_map(|(query, _)| query.file_outside_pipeline()) {
        text = format!(
            "{text}; but that pipeline is for another file, so the window of {file} is not checked: save it without --pipeline"
        );
    }
    terminal.closing_note(&escaped(&text));
}

/// Says that a plain run passes, or why the window is not confirmed, and which limits are left to raise.
fn describe_passing_run(sizing: &Sizing, sized: &[(&Query, &Solution)], doubt: Option<String>) -> String {
    let steps: Vec<_> =
        step_for_pause(sized).into_iter().chain(step_for_unreported_limit(sizing, sized)).collect();
    let verdict = match doubt {
        Some(doubt) => format!("the window is not confirmed: {doubt}"),
        None => "`ackward` now passes".into(),
    };
    if steps.is_empty() {
        return verdict;
    }

    let steps = steps.join("; also ");
    format!("{verdict}, but the pause can still fail the transaction; to prevent that, {steps}")
}

/// Returns a warning if no timeout fits the inputs that are to be saved.
pub(super) fn describe_shortage(solution: &Solution) -> Option<String> {
    let answer = solution.answer();
    if !answer.needs_other_inputs() {
        return None;
    }

    Some(format!("{}, so `ackward check` fails once they are saved", answer.describe_shortage()))
}

pub(super) fn can_save(query: &Query) -> bool {
    query.pipeline.is_some() || query.may_have_transactions()
}
