//! `--format` and `--output` → where which form of the findings goes.

use std::{
    fs::{self, File},
    io::{self, BufWriter, Write},
    path::Path,
};

use super::{CheckArgs, FormatSpec};
use crate::{
    analysis::finding::{Finding, Severity},
    analysis::report::Report,
    base::sort::grouped,
    cli::{Error, Terminal},
    engine::lint::{GateResult, Notices, Run},
    render::{
        Look,
        check::{
            Format,
            verdict::{Verdict, gap_note, unknown_roles},
            write_findings, write_for_code_scanning,
        },
        counted,
        guarantees::write_changes,
        table,
    },
};

/// Writes the report in every form that was asked for. Where standard output has other uses (the diff, or the
/// mended text of standard input), findings go to standard error, or with a diff nowhere.
pub(super) fn write(
    args: &CheckArgs,
    targets: &[FormatSpec],
    run: &Run,
    result: &GateResult,
    terminal: &mut Terminal,
) -> Result<(), Error> {
    if let Some(piped) = &run.piped {
        terminal.out().write_all(piped.source().bytes())?;
    }
    let (look, plain) = (terminal.look, Look { color: false, ..terminal.look });
    let shows_gaps = |target: &FormatSpec| {
        target.file.is_none() && has_verdict(args, target) && !run.report.files.is_empty()
    };
    if !args.verbose
        && !targets.iter().any(shows_gaps)
        && let Some(note) = gap_note(&run.report)
    {
        terminal.note(&note);
    }
    if let Some(text) = unknown_roles(&run.report).filter(|_| !targets.iter().any(shows_gaps)) {
        terminal.note(&format!("the {text}"));
    }
    for target in targets {
        let omitted = match &target.file {
            Some(path) => to_file(path, |out| one(args, target, run, result, plain, out))?,
            None if args.mend.diff => 0,
            None if run.piped.is_some() => one(args, target, run, result, plain, terminal.err())?,
            None => one(args, target, run, result, look, terminal.out())?,
        };
        if omitted > 0 {
            terminal.warning(&format!(
                "SARIF omits {} over the limit of code scanning",
                counted(omitted, "finding")
            ));
        }
    }
    Ok(())
}

/// Whether a report ends with the verdict.
pub(super) fn has_verdict(args: &CheckArgs, FormatSpec { format, file }: &FormatSpec) -> bool {
    let is_written = file.is_some() || !args.mend.diff;
    is_written && !args.quiet && (*format == Format::Text || args.statistics && !format.is_for_programs())
}

/// Writes one format, and returns the number of findings that it had no room for.
fn one(
    args: &CheckArgs,
    target: &FormatSpec,
    run: &Run,
    result: &GateResult,
    look: Look,
    out: &mut dyn Write,
) -> io::Result<usize> {
    let (report, format) = (&run.report, target.format);
    // Infos are shown if the user asked for their file or rule, or if they fail the run.
    let shows_all = args.show_info || args.verbose || args.statistics || !args.select.is_empty();
    let is_shown = |finding: &&Finding| {
        let task = &run.tasks[finding.file.0];
        shows_all
            || finding.severity != Severity::Info
            || task.input.named
            || task.applied.fail_on == Some(Severity::Info)
    };
    let shown: Vec<&Finding> = report.findings.iter().filter(is_shown).collect();
    match format {
        Format::Text | Format::Concise if args.statistics => statistics(args, report, look, out)?,
        Format::Text => write_findings(report, &shown, look, out)?,
        Format::Sarif if args.code_scanning => return write_for_code_scanning(report, out),
        _ => format.write(report, look, out)?,
    }
    if format == Format::Markdown {
        write_changes(&result.changed, out)?;
    }
    if has_verdict(args, target) && !(report.files.is_empty() && report.not_checked.is_empty()) {
        let verdict = Verdict {
            report,
            clients: &result.clients,
            shown,
            fails: run.fails(),
            is_incomplete: run.incomplete,
            is_verbose: args.verbose,
        };
        // After --fix or --diff, a note says what else could be fixed.
        let fixable = verdict.fixable().filter(|_| !args.mend.fix && !args.mend.diff);
        for paragraph in verdict.paragraphs().into_iter().chain(fixable) {
            writeln!(out, "{}", look.fill(&paragraph, "", "  "))?;
        }
    }
    Ok(0)
}

/// How often each rule fired, the most frequent first.
fn statistics(args: &CheckArgs, report: &Report, look: Look, out: &mut dyn Write) -> io::Result<()> {
    let by_rule = grouped(report.findings.iter().map(|finding| ((finding.rule, finding.severity), ())));
    let mut counts: Vec<_> = by_rule.into_iter().map(|(rule, findings)| (rule, findings.len())).collect();
    counts.sort_by_key(|((rule, _), count)| (std::cmp::Reverse(*count), *rule));
    if !counts.is_empty() {
        let rows = counts
            .into_iter()
            .map(|((rule, severity), count)| [rule.into(), severity.name().into(), count.to_string()]);
        writeln!(out, "{}", table(look, ["rule", "severity", "findings"], rows))?;
        if !args.quiet {
            writeln!(out)?;
        }
    }
    Ok(())
}

fn to_file<T>(path: &Path, write: impl FnOnce(&mut dyn Write) -> io::Result<T>) -> Result<T, Error> {
    let done = path.parent().map_or(Ok(()), fs::create_dir_all).and_then(|()| {
        let mut out = BufWriter::new(File::create(path)?);
        let written = write(&mut out)?;
        out.flush().map(|()| written)
    });
    done.map_err(|error| Error::Write { path: path.into(), error })
}
