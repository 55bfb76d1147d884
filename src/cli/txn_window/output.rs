//! Prints the results of `txn-window`, and applies `--fix` and `--diff`.

use std::io::{self, Write};

use similar::{ChangeTag, TextDiff};

use super::args::{WindowArgs, WindowFormat};
use crate::{
    analysis::{fix::finish_writes_on_signal, rows::ListedClient},
    base::{sort::sorted_unique, source::Source},
    cli::{CliError, Status, Terminal, terminal::write_to_file},
    engine::{
        lint::{Notices, files, replace},
        sizing::{Overview, Query, Sizing, write_timeouts},
    },
    input::reader,
    render::{
        TextStyle,
        check::write_patch,
        escaped,
        txn_window::{json, markdown, overview, repeats, svg, text},
    },
    txn_window::{
        advice::{Advice, Solution},
        answer::Answer,
        millis::Millis,
    },
};

/// Writes to the `--output` file if there is one, and otherwise to standard output.
fn print(
    args: &WindowArgs,
    terminal: &mut Terminal,
    write: impl FnOnce(TextStyle, &mut dyn Write) -> io::Result<()>,
) -> Result<(), CliError> {
    let style = terminal.look;
    let Some(path) = args.output_file() else { return Ok(write(style, terminal.out())?) };
    write_to_file(path, false, |out| write(TextStyle { color: false, ..style }, out))
}

pub(super) fn print_solutions(
    args: &WindowArgs,
    solutions: &[Solution],
    without_interval: &[Answer],
    terminal: &mut Terminal,
) -> Result<(), CliError> {
    print(args, terminal, |style, out| match args.format {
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

pub(super) fn print_overviews(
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
    if (args.fix || args.diff)
        && solutions.iter().any(|one| one.has_given_timeout() && !matches!(one.advice, Advice::Keep(_)))
    {
        return Err(CliError::Unread(
            "--fix and --diff need the client's own timeout, but another is given".into(),
        ));
    }
    Ok(())
}

/// Writes each advised timeout to its configuration, or prints the diff. Returns a failing status if a
/// timeout cannot be written safely, unless the user `accepts_risk`. Adds each written file to `changed`.
pub(super) fn apply_advice(
    args: &WindowArgs,
    sizing: &Sizing,
    solved: &[(Query, Solution)],
    accepts_risk: bool,
    changed: &mut Vec<String>,
    terminal: &mut Terminal,
) -> Result<Status, CliError> {
    let mut status = Status::Clean;
    let mut timeouts: Vec<(&Query, Millis)> = Vec::new();
    for (query, solution) in solved {
        let name =
            query.request.pipeline.as_ref().map(|name| format!(" for {}", escaped(name))).unwrap_or_default();
        match solution.advice {
            Advice::Keep(_) => {}
            Advice::Set(timeout) => match query.unsafe_fix_reason(solution).filter(|_| !accepts_risk) {
                Some(risk) => {
                    terminal.warning(&format!(
                        "the timeout{name} was not changed, because {risk}; --unsafe-fixes changes it"
                    ));
                    status = Status::Findings;
                }
                None => timeouts.push((query, timeout)),
            },
            Advice::None => {
                terminal.warning(&format!("no timeout can be recommended{name}"));
                status = Status::Findings;
            }
        }
    }
    let edits = write_timeouts(sizing, &args.files.profile, &timeouts)?;
    finish_writes_on_signal();
    for (name, [before, after]) in &edits.files {
        if args.diff {
            let [before, after] = [before, after].map(|source| reader::read(source.clone()));
            let style = terminal.look;
            write_patch(&before, &after, style, terminal.verbatim_out())?.inspect(|note| terminal.note(note));
        } else {
            replace(&files::named_input(name.as_ref(), &sizing.here), before, after)?;
            changed.push(name.clone());
            for (line, setting) in written_lines([before, after], &timeouts, solved) {
                terminal.note(&escaped(&format!("{name}:{line}: set {setting}")));
            }
        }
    }
    for failure in &edits.failures {
        terminal.warning(&escaped(failure));
        status = Status::Findings;
    }
    Ok(status)
}

/// Returns the number of each line that an edit wrote, with the setting that it has.
fn written_lines(
    [before, after]: [&Source; 2],
    timeouts: &[(&Query, Millis)],
    solved: &[(Query, Solution)],
) -> Vec<(usize, String)> {
    let [before, after] = [before, after].map(|source| String::from_utf8_lossy(source.bytes()));
    let diff = TextDiff::from_lines(&*before, &*after);
    let added: Vec<_> = diff.iter_all_changes().filter(|change| change.tag() == ChangeTag::Insert).collect();
    let settings = solved.iter().filter_map(|(query, solution)| {
        let (_, timeout) = timeouts.iter().find(|(own, _)| std::ptr::eq(*own, query))?;
        Some((timeout.get().to_string(), timeout.format_assignment(solution.answer().timeout_key)))
    });
    let lines = settings.flat_map(|(digits, setting)| {
        let own = added.iter().filter(move |line| line.value().contains(&digits));
        // Profiles may spell the key differently, so the spelling that the line has comes first.
        own.filter_map(move |line| {
            Some((line.new_index()? + 1, !line.value().contains(&setting), setting.clone()))
        })
    });
    let mut lines = sorted_unique(lines);
    lines.dedup_by_key(|(line, ..)| *line);
    lines.into_iter().map(|(line, _, setting)| (line, setting)).collect()
}
