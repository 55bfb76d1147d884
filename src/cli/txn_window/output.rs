//! Prints the results of `txn-window`, and applies `--fix` and `--diff`.

use std::{
    fs,
    io::{self, Write},
};

use super::{
    args::{WindowArgs, WindowFormat},
    reports::{Reports, without_repeats},
    solve::{merge_releases, query_error},
};
use crate::{
    analysis::{
        fix::{WriteGuard, create_new, finish_writes_on_signal, require_replaceable},
        rows::ListedClient,
        txn_window::{
            advice::{Advice, Solution},
            answer::Answer,
        },
    },
    base::source::Source,
    cli::{CliError, Status, Terminal, terminal::write_to_file},
    engine::{
        error::Error,
        notices::Notices,
        pass::fixed_file::replace,
        request::files,
        txn_window::{CheckedWindow, LimitEdit, Overview, Plan, Risk, Sizing, WindowCase},
    },
    input::reader,
    render::{
        TextStyle,
        check::write_patch,
        escaped,
        txn_window::{json, markdown, overview, repeats, svg, text},
    },
};

/// Writes to the `--output` file if there is one, and otherwise to standard output.
fn print(
    args: &WindowArgs,
    terminal: &mut Terminal,
    write: impl FnOnce(TextStyle, &mut dyn Write) -> io::Result<()>,
) -> Result<(), CliError> {
    let style = terminal.style;
    let Some(path) = args.output_file() else { return Ok(write(style, terminal.out())?) };
    write_to_file(path, false, |out| write(TextStyle { color: false, ..style }, out))
}

/// Prints the windows that `reports` selects, and then the partial answers. With `--diff`, prints only the notes.
pub(super) fn print_windows(
    args: &WindowArgs,
    windows: &[&CheckedWindow<'_>],
    without_interval: &[Answer],
    reports: Reports,
    terminal: &mut Terminal,
) -> Result<(), CliError> {
    let ordered = reports.order(windows.to_vec(), |window| &window.status);
    let reported = reports.limit(&ordered, args.format);
    let solutions: Vec<_> =
        reported.iter().flat_map(|window| merge_releases(window.solutions.clone())).collect();
    require_own_timeouts(args, &solutions)?;

    if args.diff {
        print_notes(&solutions, terminal);
        return Ok(());
    }
    let has_files = windows.iter().any(|window| window.newest().has_files());
    print_solutions(args, &solutions, without_interval, has_files, terminal)
}

/// `has_files` says whether the clients come from files, which decides the shape of JSON.
pub(super) fn print_solutions(
    args: &WindowArgs,
    solutions: &[Solution],
    without_interval: &[Answer],
    has_files: bool,
    terminal: &mut Terminal,
) -> Result<(), CliError> {
    print(args, terminal, |style, out| match args.format {
        WindowFormat::Json if has_files => json::write_for_files(solutions, out),
        WindowFormat::Json => json::write(solutions, out),
        WindowFormat::Svg => svg::write(solutions, out),
        WindowFormat::Text | WindowFormat::Markdown => {
            let merged = repeats::merge_equal_windows(solutions, args.verbose);
            let complete = merged.iter().map(|solution| (solution.answer(), Some(solution)));
            let partial = without_interval.iter().map(|answer| (answer, None));
            complete.chain(partial).enumerate().try_for_each(|(index, (answer, solution))| {
                if index > 0 {
                    writeln!(out)?;
                }
                match (args.format, solution) {
                    (WindowFormat::Markdown, Some(solution)) => markdown::write(solution, out),
                    (WindowFormat::Markdown, None) => markdown::write_without_interval(answer, out),
                    (_, Some(solution)) => text::write(solution, args.verbose, style, out),
                    (_, None) => text::write_without_interval(answer, style, out),
                }
            })
        }
    })
}

/// Prints only the notes of a report, for a run whose output is a diff.
fn print_notes(solutions: &[Solution], terminal: &mut Terminal) {
    for note in solutions.iter().flat_map(|solution| &solution.requested.notes) {
        terminal.note(&escaped(&note.line()));
        for line in note.listed_help().into_iter().flatten() {
            terminal.note(&escaped(line));
        }
    }
}

/// Prints each client's window or overview.
pub(super) fn list_clients(
    args: &WindowArgs,
    cases: &[WindowCase],
    undecided: &[ListedClient],
    reports: Reports,
    terminal: &mut Terminal,
) -> Result<(), CliError> {
    let mut overviews = Vec::new();
    for case in cases {
        let Some(listed) = &case.found else { continue };
        let query = case.newest();
        overviews
            .push((query, Overview::of(listed, &case.queries).map_err(|error| query_error(query, error))?));
    }

    let overviews = without_repeats(overviews, |overview| &overview.status);
    let ordered = reports.order(overviews, |overview| &overview.status);
    let reported = reports.limit(&ordered, args.format);

    if reports == Reports::WorstFirst && reported.first().is_some_and(|worst| worst.solution.is_some()) {
        let solutions: Vec<_> = reported.iter().filter_map(|overview| overview.solution.clone()).collect();
        return print_solutions(args, &solutions, &[], true, terminal);
    }
    print_overviews(args, reported, undecided, terminal)
}

fn print_overviews(
    args: &WindowArgs,
    overviews: &[Overview],
    undecided: &[ListedClient],
    terminal: &mut Terminal,
) -> Result<(), CliError> {
    print(args, terminal, |style, out| match args.format {
        WindowFormat::Json => {
            json::write_overviews(overviews, undecided.iter().map(ListedClient::location).collect(), out)
        }
        WindowFormat::Markdown => overview::write_markdown(overviews, out),
        WindowFormat::Text | WindowFormat::Svg => overview::write_text(overviews, args.verbose, style, out),
    })
}

/// Fails if an edit is requested, but the advice is not about the timeout in the client's files.
pub(super) fn require_own_timeouts(args: &WindowArgs, solutions: &[Solution]) -> Result<(), CliError> {
    let advises_on_given_timeout =
        |solution: &Solution| solution.has_given_timeout() && !matches!(solution.advice, Advice::Keep(_));
    if args.edits_timeout() && solutions.iter().any(advises_on_given_timeout) {
        return Err(CliError::Unread(
            "--fix and --diff need the client's own timeout, but another is given".into(),
        ));
    }
    Ok(())
}

/// Fails if one of the existing files cannot be replaced, so that none is changed.
pub(super) fn require_writable<'a>(
    names: impl Iterator<Item = &'a str>,
    sizing: &Sizing,
) -> Result<(), CliError> {
    for name in names {
        let path = sizing.here.join(name);
        if path.exists() {
            require_replaceable(&path).map_err(|error| Error::Replace { path: name.into(), error })?;
        }
    }
    Ok(())
}

/// Replaces a file, or creates it with its directory if the plan adds it.
pub(super) fn write_edit(before: &Source, after: &Source, sizing: &Sizing) -> Result<(), Error> {
    let name = after.name();
    let path = sizing.here.join(name);
    if !before.bytes().is_empty() || path.exists() {
        return replace(&files::named_input(name.as_ref(), &sizing.here), before, after);
    }

    fs::create_dir_all(path.parent().unwrap_or(&sizing.here))
        .map_err(|error| Error::Write { path: name.into(), error })?;
    create_new(&path, after.bytes()).map_err(|error| Error::Replace { path: name.into(), error })
}

/// Writes a plan to the files, or prints its diff. Returns a failing status if one of the `windows` is left without its
/// timeout. Adds each written file to `changed`.
pub(super) fn apply_plan(
    args: &WindowArgs,
    sizing: &Sizing,
    windows: &[CheckedWindow<'_>],
    plan: &Plan,
    changed: &mut Vec<String>,
    terminal: &mut Terminal,
) -> Result<Status, CliError> {
    let Plan { timeouts, limits } = plan;
    let mut status = if timeouts.refusals.is_empty() { Status::Clean } else { Status::Findings };
    for (index, window) in windows.iter().enumerate() {
        let title = window.newest().request.pipeline.as_ref();
        let name = title.map_or_default(|name| format!(" for {}", escaped(name)));
        if let Some(risks) = timeouts.withheld.get(&index) {
            let reason = escaped(&Risk::describe(risks)).into_owned();
            terminal.warning(&format!(
                "the timeout{name} was not changed, because {reason}; --unsafe-fixes changes it"
            ));
            status = Status::Findings;
        } else if window.deciding().is_some_and(|(_, solution)| solution.advice == Advice::None) {
            terminal.warning(&format!("no timeout can be recommended{name}"));
            status = Status::Findings;
        }
    }

    let edited = plan.files();
    if !args.diff {
        require_writable(edited.keys().map(String::as_str), sizing)?;
    }

    // A signal waits until the whole plan is written and reported.
    finish_writes_on_signal();
    let _guard = WriteGuard::acquire();
    for (name, [before, after]) in &edited {
        if args.diff {
            let before = reader::read(before.clone());
            let after = reader::read(after.clone());
            let style = terminal.style;
            if let Some(note) = write_patch(&before, &after, style, terminal.verbatim_out())? {
                terminal.note(&note);
            }
            continue;
        }

        write_edit(before, after, sizing)?;
        changed.push(name.clone());

        let of_timeouts = timeouts.written.iter().filter(|setting| setting.file == *name);
        let mut lines: Vec<_> =
            of_timeouts.map(|setting| (setting.line, setting.assignment.clone())).collect();
        lines.extend(
            limits.edits.iter().filter(|edit| edit.after.name() == name).flat_map(LimitEdit::written_lines),
        );
        lines.sort();
        for (line, setting) in lines {
            terminal.note(&escaped(&format!("{name}:{line}: set {setting}")));
        }
    }

    for refusal in &plan.refusals() {
        terminal.warning(&escaped(refusal));
    }
    Ok(status)
}
