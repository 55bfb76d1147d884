//! Writes the report in the formats and to the destinations selected by `--format` and `--output`.

use std::{
    collections::HashMap,
    io::{self, Write},
};

use super::{CheckArgs, FormatSpec, acceptance::how_to_accept};
use crate::{
    analysis::{
        finding::{Finding, Outcome, Severity},
        report::Report,
        rows::ListedClient,
        rule::Rule,
    },
    base::{sort::group_by_key, source::escaped, text::shell_word, version::VersionSet},
    cli::{CliError, Terminal, terminal::write_to_file},
    engine::{notices::Notices, pass::run::Run, request::files::InputSource},
    input::client::EvidenceLevel,
    render::{
        TextStyle,
        check::{
            Format,
            exceptions::describe_exceptions,
            verdict::{AllowedSteps, RunVerdict},
            with_old_findings, write_changes, write_findings, write_for_code_scanning,
        },
        pluralize, table,
    },
};

/// Writes the report in every requested format.
///
/// With `--diff`, no report is written to standard output. When fixing standard input, the fixed text goes to
/// standard output and the report to standard error.
pub(super) fn write(
    args: &CheckArgs,
    targets: &[FormatSpec],
    run: &mut Run,
    terminal: &mut Terminal,
) -> Result<(), CliError> {
    if let Some(piped) = &run.piped {
        terminal.verbatim_out().write_all(piped.source().bytes())?;
    }
    for notice in run.details.review.shown_notices() {
        terminal.notice(&format!("{}: {}: {}", notice.path, notice.title(), notice.message));
    }

    // People are told only about the gaps that a change adds.
    let all_gaps = run.report.not_checked.clone();
    let noted_gaps = if args.comparison.diff_base.is_none() || args.verbose || run.incomplete {
        &all_gaps
    } else {
        &run.details.new_gaps
    };
    run.report.not_checked.clone_from(noted_gaps);
    emit_summary_notes(args, targets, run, terminal);

    for target in targets {
        run.report.not_checked.clone_from(if target.format.is_for_people() { noted_gaps } else { &all_gaps });
        let omitted = write_target(args, target, run, terminal)?;
        if omitted > 0 {
            terminal.warning(&format!(
                "SARIF omits {} over the limit of code scanning",
                pluralize(omitted, "finding")
            ));
        }
    }

    // Advice follows only a text report on standard output.
    let is_text = |target: &FormatSpec| target.file.is_none() && target.format == Format::Text;
    if targets.iter().any(is_text) && !args.fixes.diff && run.piped.is_none() {
        if args.quiet && args.comparison.diff_base.is_some() {
            write_assumption(args, run, terminal)?;
        }
        for line in how_to_accept(args, &terminal.arguments, run, run.details.baseline_step.as_ref()) {
            writeln!(terminal.out(), "{}", escaped(&line))?;
        }
    }
    Ok(())
}

/// Writes the text report of a run that has nothing to show. A file must not keep an earlier report.
pub(super) fn write_empty(targets: &[FormatSpec]) -> Result<(), CliError> {
    targets.iter().flat_map(|target| &target.file).try_for_each(|path| write_to_file(path, true, |_| Ok(())))
}

/// Prints the notes that stand in for a summary. If the terminal gets a summary, drops the notes that it would repeat.
fn emit_summary_notes(args: &CheckArgs, targets: &[FormatSpec], run: &Run, terminal: &mut Terminal) {
    let verdict = verdict(args, run, &run.report);
    if !shows_summary(args, targets) || run.report.files.is_empty() {
        for note in verdict.summarize(None).notes {
            terminal.note(&note);
        }
    } else if let Some(problem) = verdict.release_problem
        && verdict.assumed_release().is_some()
    {
        terminal.omit_notes(&problem.notes);
    }
}

/// Writes the report to one file or stream, and returns the number of findings omitted because of a size limit.
fn write_target(
    args: &CheckArgs,
    target: &FormatSpec,
    run: &Run,
    terminal: &mut Terminal,
) -> Result<usize, CliError> {
    let style = terminal.style;
    let plain = TextStyle { color: false, ..style };
    if let Some(path) = &target.file {
        return write_to_file(path, true, |out| write_format(args, target, run, plain, out));
    }
    // Standard output has the patches.
    if args.fixes.diff {
        return Ok(0);
    }

    let (style, out) = match (run.piped.is_some(), target.format) {
        (true, Format::Github) => (plain, terminal.verbatim_err()),
        (true, _) => (plain, terminal.err()),
        (false, Format::Github) => (style, terminal.verbatim_out()),
        (false, _) => (style, terminal.out()),
    };
    Ok(write_format(args, target, run, style, out)?)
}

/// Says if a change is blocked on an assumed release. The summary would, but the hook hides it.
fn write_assumption(args: &CheckArgs, run: &Run, terminal: &mut Terminal) -> io::Result<()> {
    let blocking: Vec<_> = run.report.findings.iter().filter(|finding| run.is_failed_by(finding)).collect();
    let Some(line) = verdict(args, run, &run.report).assumption_behind(&blocking) else {
        return Ok(());
    };

    writeln!(terminal.out(), "{line}")
}

/// Whether the terminal gets a summary, so that standard error need not repeat it.
pub(super) fn shows_summary(args: &CheckArgs, targets: &[FormatSpec]) -> bool {
    targets.iter().any(|target| target.file.is_none() && prints_summary(args, target))
}

/// Whether the report in this format ends with a summary of the run.
pub(super) fn prints_summary(args: &CheckArgs, FormatSpec { format, file }: &FormatSpec) -> bool {
    let is_written = file.is_some() || !args.fixes.diff;
    let shows_statistics = args.statistics && !format.is_machine_readable();
    is_written && !args.quiet && (*format == Format::Text || shows_statistics)
}

/// Writes the report in one format, and returns the number of findings omitted because of a size limit.
fn write_format(
    args: &CheckArgs,
    target: &FormatSpec,
    run: &Run,
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<usize> {
    let format = target.format;
    // Statistics count the findings of each rule, so they need them unmerged.
    let shows_statistics = args.statistics && !format.is_machine_readable();
    let closes_missing_alerts = format == Format::Gitlab || (format == Format::Sarif && args.code_scanning);
    let adapted = if closes_missing_alerts && args.comparison.diff_base.is_some() {
        Some(with_old_findings(&run.report, &run.details.review.exceptions))
    } else if shows_statistics {
        None
    } else {
        format.merged(&run.report)
    };
    let report = adapted.as_ref().unwrap_or(&run.report);
    let verdict = verdict(args, run, report);

    match format {
        Format::Text | Format::Concise if args.statistics => write_statistics(args, report, style, out)?,
        Format::Text => write_findings(report, &verdict.displayed, style, out)?,
        Format::Sarif if args.code_scanning => return write_for_code_scanning(report, out),
        _ => format.write_with_review(report, &run.details.review, style, out)?,
    }

    if args.show_suppressed && matches!(format, Format::Text | Format::Concise) {
        for line in describe_exceptions(report, &run.details.review.exceptions) {
            writeln!(out, "{line}")?;
        }
    }
    if prints_summary(args, target) {
        if let Some(changes) = &run.details.review.changes {
            write_changes(changes, args.verbose, style, out)?;
        }
        for line in verdict.summarize(Some(style)).lines {
            writeln!(out, "{line}")?;
        }
    }
    Ok(0)
}

/// Returns the releases on which clients outside tests fail to start, by the name of the file with the cause.
fn failing_releases_by_file(clients: &[ListedClient]) -> HashMap<&str, VersionSet> {
    let mut by_file = HashMap::new();
    for client in clients {
        if client.failing_on.is_empty() || client.is_redundant || client.evidence == EvidenceLevel::Test {
            continue;
        }

        let name = client.failing_line.as_ref().map_or(client.path.as_str(), |at| at.source.name());
        let releases = by_file.entry(name).or_insert(VersionSet::NONE);
        *releases = releases.union(client.failing_on);
    }
    by_file
}

/// Collects what the summary depends on. `report` is that of `run`, possibly with merged findings.
fn verdict<'a>(args: &CheckArgs, run: &'a Run, report: &'a Report) -> RunVerdict<'a> {
    let failing = failing_releases_by_file(&run.details.clients);
    let stops_client = |finding: &Finding| {
        let releases = failing.get(report.file(finding.file).source().name());
        finding.outcome == Outcome::RefusesToStart
            && releases.is_some_and(|releases| releases.overlaps(finding.releases))
    };

    // Infos are shown if the user named their file or rule, if they announce a requirement, if they fail the run, or if
    // they explain why the summary says that a client fails to start.
    let shows_all = args.show_info || args.verbose || args.statistics || !args.select.is_empty();
    let is_shown = |finding: &&Finding| {
        let task = &run.tasks[finding.file];
        shows_all
            || finding.severity != Severity::Info
            || task.input.named
            || finding.policy.is_unenforced
            || run.is_failed_by(finding)
            || stops_client(finding)
    };

    let fails_requirement =
        |finding: &Finding| Rule::reports_requirement(finding.rule) && finding.shortfall.is_some();
    let release = args.reading.release.client.as_ref().map(|spec| format!(" --client {}", shell_word(spec)));

    RunVerdict {
        report,
        clients: &run.details.clients,
        displayed: report.findings.iter().filter(is_shown).collect(),
        met_as_written: run.details.met_as_written,
        unapplied: &run.details.unapplied,
        readers_at_risk: if args.quiet { None } else { run.details.readers_at_risk.as_ref() },
        assumed: run.details.assumed,
        release_problem: run.details.release_problem.as_ref(),
        assumed_order: run.details.assumed_order.as_ref(),
        is_incomplete: run.incomplete,
        is_verbose: args.verbose,
        steps: AllowedSteps {
            // After --fix or --diff, a separate note already reports the remaining fixes.
            fix: !args.fixes.fix && !args.fixes.diff,
            keep_base: args.comparison.diff_base.is_some(),
            // In a comparison, excluding a file would hide its change.
            exclude: args.comparison.diff_base.is_none() && run.report.findings.iter().any(fails_requirement),
            sizing: may_suggest_sizing(args, run).then(|| release.unwrap_or_default()),
        },
    }
}

/// Whether to name `txn-window`. A hook would repeat that on every commit, and standard input has no path to name.
fn may_suggest_sizing(args: &CheckArgs, run: &Run) -> bool {
    let is_hook = args.comparison.diff_base.is_some()
        || ["PRE_COMMIT", "GIT_INDEX_FILE"].iter().any(|name| std::env::var_os(name).is_some());
    !is_hook && run.tasks.iter().all(|task| matches!(task.input.place, InputSource::Disk(_)))
}

/// Writes the number of findings per rule, most frequent first.
fn write_statistics(
    args: &CheckArgs,
    report: &Report,
    style: TextStyle,
    out: &mut dyn Write,
) -> io::Result<()> {
    let by_rule = group_by_key(report.findings.iter().map(|finding| ((finding.rule, finding.severity), ())));
    let mut counts: Vec<_> = by_rule.into_iter().map(|(rule, findings)| (rule, findings.len())).collect();
    counts.sort_by_key(|((rule, _), count)| (std::cmp::Reverse(*count), *rule));

    if !counts.is_empty() {
        let rows = counts
            .into_iter()
            .map(|((rule, severity), count)| [rule.into(), severity.name().into(), count.to_string()]);
        writeln!(out, "{}", table(style, ["rule", "severity", "findings"], rows))?;
        if !args.quiet {
            writeln!(out)?;
        }
    }
    Ok(())
}
