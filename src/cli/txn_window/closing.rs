//! Ends the dialogue with the verdict on the files as they are now, and with the pause that the client really survives.

use super::{answers::Answers, proposal::Written, terminal_input::Prompter};
use crate::{
    base::sort::unique_in_order,
    cli::{CliError, Terminal},
    engine::{
        lint::Notices,
        sizing::{CheckedWindow, Query, WindowStatus},
    },
    render::{join_and, txn_window::overview},
    txn_window::{assessment::Assessment, millis::Millis},
};

/// A client that the window covers.
struct Covered {
    /// The words that name the client, with a leading space. Empty for the one that was sized.
    place: String,
    queries: Vec<Query>,
}

pub(super) fn report(
    answers: &Answers<'_>,
    written: &Written,
    prompter: &mut Prompter<'_>,
) -> Result<(), CliError> {
    let covered = if written.files.is_empty() {
        vec![Covered { place: String::new(), queries: vec![answers.query.clone()] }]
    } else {
        read_covered_clients(answers, written)?
    };
    let windows: Vec<_> =
        covered.iter().map(|client| (&*client.place, CheckedWindow::judge(&client.queries))).collect();

    if !written.files.is_empty() {
        prompter.say(&format!("Wrote {}. {}", join_and(&written.files), verdict(&windows)))?;
        if let Some(file) = answers.query.file_outside_pipeline() {
            prompter.terminal.warning(&format!(
                "that pipeline is for another file, so the window of {file} is not checked: save it without --pipeline"
            ));
        }
    }

    if answers.query.owner().is_some() {
        report_pause(&windows, prompter.terminal);
    }
    Ok(())
}

/// Reads the sized client again, and each profile, environment and loader that its saved window covers.
fn read_covered_clients(answers: &Answers<'_>, written: &Written) -> Result<Vec<Covered>, CliError> {
    let sized = &answers.query;
    let own = if sized.owner().is_some() { answers.read_files()? } else { vec![sized.clone()] };

    let mut covered = Vec::new();
    for query in own {
        let loader = query.owner().filter(|_| !sized.has_same_writer(&query));
        let place = loader.map(|loader| format!(" in {}", loader.input.shown)).unwrap_or_default();
        covered.push(Covered { place, queries: vec![answers.apply_to(query)] });
    }

    let Some(name) = written.pipeline.as_ref().or(sized.pipeline.as_ref().map(|located| &located.name))
    else {
        return Ok(covered);
    };
    for mut client in answers.sizing.saved_windows_of(&[sized])? {
        // If the typed inputs were not saved, the pipeline may still lack them.
        let newest = client.newest();
        if newest.pipeline.as_ref().is_none_or(|located| located.name != *name)
            || !newest.missing_inputs().is_empty()
        {
            continue;
        }

        client.queries.iter_mut().for_each(|query| answers.drop_declined_consumers(query));
        covered.push(Covered {
            place: format!(" at {}", overview::title(&client.listed)),
            queries: client.queries,
        });
    }
    Ok(covered)
}

fn verdict(windows: &[(&str, CheckedWindow<'_>)]) -> String {
    if let Some((place, window)) = windows.iter().find(|(_, window)| window.status.fails()) {
        let step = window.next_step().map(|step| format!("; {step}")).unwrap_or_default();
        return format!("The window does not fit yet{place}{step}.");
    }

    for (place, window) in windows {
        let doubt = match &window.status {
            WindowStatus::Fits | WindowStatus::Rejected => continue,
            WindowStatus::Uncertain(note) => note.line(),
            WindowStatus::Incomplete(error, _) | WindowStatus::Invalid(error) => error.to_string(),
        };
        return format!("The window is not confirmed{place}: {doubt}.");
    }

    if windows.is_empty() { "The window was not checked again.".into() } else { "The window fits.".into() }
}

/// Says how long a pause the clients survive, if that is less than the user asked for, and what is unknown about it.
fn report_pause(windows: &[(&str, CheckedWindow<'_>)], terminal: &mut Terminal) {
    let cut_short = windows.iter().filter_map(|(place, window)| Some((place, ShortenedPause::of(window)?)));
    if let Some((place, pause)) = cut_short.min_by_key(|(_, pause)| pause.longest) {
        let ShortenedPause { longest, requested, steps } = pause;
        terminal.note(&format!(
            "a transaction{place} survives a pause of at most {longest}, not {requested}; to change that, {}",
            steps.join("; also ")
        ));
    }

    let solutions = windows.iter().filter_map(|(_, window)| window.solutions.last());
    let doubts = solutions.filter_map(|solution| solution.unknown_limits.as_ref());
    for doubt in unique_in_order(doubts) {
        terminal.note(&doubt.message);
    }
}

/// A pause that the timeout or the client's limits cut short.
struct ShortenedPause {
    longest: Millis,
    requested: Millis,
    /// The changes that are all needed to survive the requested pause.
    steps: Vec<String>,
}

impl ShortenedPause {
    fn of(window: &CheckedWindow<'_>) -> Option<Self> {
        let solution = window.solutions.last()?;
        let inputs = &solution.answer().inputs;
        let mut pause = Self { longest: inputs.restart, requested: inputs.restart, steps: Vec::new() };

        if let Some(timeout) = solution.current_timeout() {
            let allowed = Assessment::of(timeout, inputs).survives.unwrap_or_default();
            if allowed < pause.requested {
                pause.longest = allowed;
                pause.steps.extend(window.next_step());
            }
        }
        if let Some(reached) = &solution.pause_limits {
            pause.longest = pause.longest.min(reached.longest_pause);
            pause.steps.push(reached.remedy());
        }
        (pause.longest < pause.requested).then_some(pause)
    }
}
