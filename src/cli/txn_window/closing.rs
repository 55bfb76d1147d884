//! Ends the dialogue with the verdict on the files as they are now, the lines that remain to be set, and the errors and
//! warnings of the sized clients.

use std::path::Path;

use super::{
    answers::Answers,
    proposal::{Proposal, Written},
    terminal_input::Prompter,
};
use crate::{
    analysis::txn_window::{assessment::Assessment, interruption::Interruption, millis::Millis, note::Note},
    base::{sort::unique_in_order, source::file_name},
    cli::CliError,
    engine::{
        notices::Notices,
        txn_window::{CheckedWindow, Preview, Query, WindowStatus},
    },
    render::{
        join_and,
        txn_window::{
            overview,
            plan::{self, LineToPaste},
        },
    },
};

/// A client that the window covers.
struct Covered {
    /// The words that name the client, with a leading space. Empty for the one that was sized.
    place: String,
    queries: Vec<Query>,
}

/// Returns whether `--check` would pass the files as they are now.
pub(super) fn report(
    proposal: &Proposal<'_>,
    written: &Written,
    prompter: &mut Prompter<'_>,
) -> Result<bool, CliError> {
    let answers = proposal.answers;
    if written.files.is_empty() {
        return report_without_writes(proposal, prompter);
    }

    let covered = read_covered_clients(answers, written)?;
    let windows: Vec<_> =
        covered.iter().map(|client| (&*client.place, CheckedWindow::judge(&client.queries))).collect();
    let solutions = windows.iter().filter_map(|(_, window)| window.solutions.last());

    // Limits are of no use before the timeout fits.
    let fitting = solutions.clone().filter(|solution| solution.fits_with(None));
    let limits =
        fitting.filter_map(|solution| solution.pause_limits.as_ref()).flat_map(|reached| &reached.limits);
    let is_enough = limits.clone().all(|limit| limit.required.is_some())
        && windows.iter().all(|(_, window)| !window.status.rejects_timeout());
    let mut lines: Vec<_> = limits.filter_map(LineToPaste::for_limit).collect();

    let mut sentences = vec![format!("Wrote {}.", name_files(&written.files)), verdict(&windows)];
    let shown = proposal.lines_to_paste();
    if !lines.is_empty() && lines.iter().all(|line| shown.contains(line)) {
        let step = if is_enough {
            "To change that, set the lines above."
        } else {
            "The lines above do not change that alone."
        };
        sentences.push(step.into());
        lines.clear();
    }
    let fails_check = |window: &CheckedWindow<'_>| {
        matches!(window.status, WindowStatus::CutShort) && window.newest().is_covered
    };
    if windows.iter().any(|(_, window)| fails_check(window)) {
        sentences.push("`ackward check` fails until the limits allow the pause.".into());
    }
    prompter.say(&sentences.join(" "))?;

    let style = prompter.terminal.error_style();
    plan::write_lines_to_paste(&lines, style, prompter.terminal.err())?;

    if let Some(file) = answers.query.file_outside_pipeline() {
        prompter.terminal.warning(&format!(
            "that pipeline is for another file, so the window of {file} is not checked: save it without --pipeline"
        ));
    }

    let mut notes = findings(answers, covered.iter().filter_map(|client| client.queries.last()))?;
    if !notes.is_empty() {
        prompter.say("These problems remain in the clients' files:")?;
    }
    notes.extend(unique_in_order(solutions.filter_map(|solution| solution.unknown_limits.clone())));
    plan::write_notes(&notes, style, prompter.terminal.err())?;
    Ok(windows.iter().all(|(_, window)| window.status.passes()))
}

/// Names the written files. The plan above has their paths, so long ones are cut to their names if those differ.
fn name_files(paths: &[String]) -> String {
    const MAX_CHARS: usize = 120;
    let names = unique_in_order(paths.iter().map(|path| file_name(Path::new(path))));

    let full = join_and(paths);
    if full.chars().count() > MAX_CHARS && names.len() == paths.len() { join_and(&names) } else { full }
}

/// Adds only what the screen above does not say.
fn report_without_writes(proposal: &Proposal<'_>, prompter: &mut Prompter<'_>) -> Result<bool, CliError> {
    let Proposal { answers, solution, .. } = *proposal;
    if answers.query.owner().is_none() {
        return Ok(true);
    }

    let windows = [("", CheckedWindow::judge(std::slice::from_ref(&answers.query)))];
    let mut sentences = vec!["Nothing was written.".to_owned()];
    if !windows[0].1.status.rejects_timeout() {
        sentences.push(verdict(&windows));
    } else if !solution.answer().needs_other_inputs()
        && let Some(pause) = shortened_pause(&windows)
    {
        sentences.push(format!("With the files as they are, {pause}."));
    }
    prompter.say(&sentences.join(" "))?;

    let is_shown = |note: &Note| {
        solution.answer().notes.iter().any(|shown| (shown.rule, &shown.place) == (note.rule, &note.place))
    };
    let mut notes = findings(answers, [&answers.query].into_iter())?;
    notes.retain(|note| !is_shown(note));

    let style = prompter.terminal.error_style();
    plan::write_notes(&notes, style, prompter.terminal.err())?;
    Ok(windows.iter().all(|(_, window)| window.status.passes()))
}

fn findings<'a>(
    answers: &Answers<'_>,
    queries: impl Iterator<Item = &'a Query>,
) -> Result<Vec<Note>, CliError> {
    let queries: Vec<_> = queries.filter(|query| query.owner().is_some()).collect();
    if queries.is_empty() {
        return Ok(Vec::new());
    }

    Ok(Preview::new(&answers.sizing, &queries, &[]).findings_of(&queries)?)
}

/// Reads the sized client again, and each profile, environment and loader that its saved window covers.
fn read_covered_clients(answers: &Answers<'_>, written: &Written) -> Result<Vec<Covered>, CliError> {
    let sized = &answers.query;
    let queries = if sized.owner().is_some() { answers.read_files()? } else { vec![sized.clone()] };

    let mut covered = Vec::new();
    for query in queries {
        let place = match query.owner() {
            Some(loader) if !sized.has_same_writer(&query) => format!(" in {}", loader.input.shown),
            _ => String::new(),
        };
        covered.push(Covered { place, queries: vec![answers.apply_to(query)] });
    }

    let Some(name) = written.pipeline.as_ref().or(sized.pipeline.as_ref().map(|located| &located.name))
    else {
        return Ok(covered);
    };
    for client in answers.sizing.saved_windows_of(&[sized])? {
        // If the typed inputs were not saved, the pipeline may still lack them.
        let newest = client.newest();
        if newest.pipeline.as_ref().is_none_or(|located| located.name != *name)
            || !newest.missing_inputs().is_empty()
        {
            continue;
        }

        covered.push(Covered {
            place: format!(" at {}", overview::title(&client.listed)),
            queries: client.queries,
        });
    }
    Ok(covered)
}

fn verdict(windows: &[(&str, CheckedWindow<'_>)]) -> String {
    if let Some((place, window)) = windows.iter().find(|(_, window)| window.status.rejects_timeout()) {
        let step = window.next_step().map_or_default(|step| format!("; {step}"));
        return format!("The window does not fit yet{place}{step}.");
    }

    let pause = shortened_pause(windows);
    if let Some(doubt) = describe_doubt(windows) {
        let pause = pause.map_or_default(|pause| format!(" Also, {pause}."));
        return format!("{doubt}{pause}");
    }

    match pause {
        Some(pause) => format!("The timeout fits, but the client gives up sooner: {pause}."),
        None if windows.is_empty() => "The window was not checked again.".into(),
        None => "The window fits.".into(),
    }
}

/// Says why a client may run with other values than those that fit.
fn describe_doubt(windows: &[(&str, CheckedWindow<'_>)]) -> Option<String> {
    for (place, window) in windows {
        let doubt = match &window.status {
            WindowStatus::Fits | WindowStatus::CutShort | WindowStatus::Rejected => continue,
            WindowStatus::Uncertain(note) => note.line(),
            WindowStatus::Incomplete(error, _) | WindowStatus::Invalid(error) => error.to_string(),
        };
        return Some(format!("The window is not confirmed{place}: {doubt}."));
    }

    let doubt = windows.iter().find_map(|(_, window)| window.describe_unsized_code());
    doubt.map(|doubt| format!("The window is not confirmed: {doubt}."))
}

/// Says how long a pause the clients survive, if that is less than the user asked for.
fn shortened_pause(windows: &[(&str, CheckedWindow<'_>)]) -> Option<String> {
    let mut shortest: Option<(Millis, String)> = None;
    for (place, window) in windows {
        let Some(solution) = window.solutions.last() else { continue };
        let inputs = &solution.answer().inputs;

        let by_timeout = solution
            .current_timeout()
            .map(|timeout| Assessment::of(timeout, inputs).survives.unwrap_or_default());
        let by_limits = solution.pause_limits.as_ref().map(|reached| reached.longest_pause);
        let Some(longest) = by_timeout.into_iter().chain(by_limits).min() else { continue };

        if longest < inputs.restart && shortest.as_ref().is_none_or(|(so_far, _)| longest < *so_far) {
            let asked = inputs.restart;
            let text = match solution.answer().interruption {
                Interruption::Pause => {
                    format!("a transaction{place} survives a pause of at most {longest}, not {asked}")
                }
                Interruption::Restart => {
                    format!("the timeout{place} covers a restart of at most {longest}, not {asked}")
                }
            };
            shortest = Some((longest, text));
        }
    }
    shortest.map(|(_, text)| text)
}
