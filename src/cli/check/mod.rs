//! `ackward check`: reports problems in configuration files.

mod acceptance;
mod args;
mod auto_base;
mod baseline;
mod broker;
mod fix;
mod format;
mod output;
mod targets;

use std::mem;

pub(super) use args::CheckArgs;
pub(super) use baseline::BaselineArgs;
pub(super) use broker::BrokerArgs;
pub(super) use fix::FixArgs;
pub(super) use format::FormatSpec;

use super::{
    CliError, Status, Terminal, ineffective,
    progress::render_progress,
    reading::{self, ReadingArgs},
    settings,
};
use crate::{
    analysis::{
        fix::finish_writes_on_signal,
        report::{MAX_FINDINGS, Report},
        rows::Requirement,
    },
    base::text::pluralize,
    engine::{
        check::entry::Check,
        notices::{Detail, Notices},
        pass::run::Run,
        request::{
            options::{Purpose, RunOptions},
            scope::Overrides,
        },
    },
    input::{assembly::unchanged, document::Host},
    render::check::Format,
    workspace::{git::Git, rendering::Renderer},
};

/// Checks the files and writes the findings.
pub(super) fn run(args: &mut CheckArgs, terminal: &mut Terminal) -> Result<Status, CliError> {
    terminal.quiet = args.quiet;
    if args.fixes.unsafe_fixes && !args.fixes.fix && !args.fixes.diff {
        terminal.warning("--unsafe-fixes is ignored: it needs --fix or --diff");
    }
    let overrides = overrides(args);
    overrides.check_names(terminal)?;
    if let Some(file) = &args.show_settings {
        return settings::run(&args.reading, overrides, file, &args.comparison, terminal);
    }

    // Reject invalid arguments before any file is checked or edited.
    let targets = targets::resolve(args)?;
    args.comparison.resolve_base(terminal)?;
    if writes_during_check(args) {
        finish_writes_on_signal();
    }
    let files = files_to_read(args);
    let check = build_check(args, &files, overrides)?;
    verify_pushed_commit(&check, terminal)?;

    if check.diff_base.is_some() {
        unchanged::enable();
    }
    let earlier_messages = terminal.message_count();
    let Some((mut run, record)) = check.run_unless_skipped(run_options(args, &targets), terminal)? else {
        output::write_empty(&targets)?;
        return Ok(Status::Clean);
    };

    withhold_piped_log(&mut run, terminal);
    // Report the fixes before the cap, so that their counts include every finding. Statistics need them all too.
    fix::report_fixes(&args.fixes, &run, terminal)?;
    if !args.statistics {
        cap_findings(&mut run.report, terminal);
    }
    warn_of_ineffective_input(&run.report, &files, terminal);

    run.report.links = terminal.links.then(|| check.scope.here.clone());
    run.details.review.lists_exceptions = args.show_suppressed;
    for notice in &mut run.details.review.notices {
        notice.is_hidden &= !args.verbose;
    }
    output::write(args, &targets, &mut run, terminal)?;
    if args.comparison.staged {
        acceptance::note_unstaged_changes(&run, &check.scope.here, terminal)?;
    }

    let status = exit_status(&run);
    // A message about an untouched file must appear on the next commit too, and a new finding may get one then.
    let is_silent = terminal.message_count() == earlier_messages && run.report.findings.is_empty();
    if let Some(record) = &record
        && status == Status::Clean
        && is_silent
    {
        record.keep();
    }
    // The process is about to exit, so skip freeing the memory of thousands of files.
    mem::forget((run, record));
    Ok(status)
}

/// Whether the check itself may write files, before any report is written.
fn writes_during_check(args: &CheckArgs) -> bool {
    args.render
        || args.fixes.fix
        || args.fixes.add_suppressions.is_some()
        || args.comparison.write_baseline.is_some()
}

/// Returns the input options, including a path to check that was parsed as the value of `--write-baseline`.
fn files_to_read(args: &CheckArgs) -> ReadingArgs {
    let mut files = args.reading.clone();
    files.paths.extend(args.comparison.misparsed_input_path().map(Into::into));
    files
}

/// Converts the arguments to the library's options, reading standard input if they name it.
fn build_check(args: &CheckArgs, files: &ReadingArgs, overrides: Overrides) -> Result<Check, CliError> {
    let brokers = args.broker.read(files)?;
    Ok(Check {
        scope: reading::build_scope(files, overrides)?,
        brokers,
        fixes: (&args.fixes).into(),
        add_suppressions: args.fixes.add_suppressions.clone(),
        diff_base: args.comparison.diff_base.clone(),
        baselines: (&args.comparison).into(),
    })
}

/// Refuses to pass a push on files other than those of the pushed commit.
fn verify_pushed_commit(check: &Check, terminal: &mut Terminal) -> Result<(), CliError> {
    if std::env::var_os("PRE_COMMIT_REMOTE_NAME").is_none() {
        return Ok(());
    }
    let Ok(pushed) = std::env::var("PRE_COMMIT_TO_REF") else {
        terminal
            .notice("this push has no base, so its commits were not compared; run plain `ackward` on them");
        return Ok(());
    };
    if Git::at(&check.scope.here).is_ok_and(|git| git.has_staged(&pushed)) {
        return Ok(());
    }
    Err(CliError::Unread("the pre-push stage supports only the commit that is checked out; check out the pushed branch, with no staged changes".into()))
}

fn run_options(args: &CheckArgs, targets: &[FormatSpec]) -> RunOptions {
    // Several named files may hold a writer and a reader that nothing compares.
    let may_note_unpaired_files = args.reading.paths.len() > 1 && !args.quiet;
    let output_needs_clients = targets
        .iter()
        .any(|target| target.format == Format::Markdown || output::prints_summary(args, target));
    // JSON always has the list, so that programs can rely on it.
    let shows_changes = |target: &FormatSpec| match target.format {
        Format::Json => true,
        Format::Markdown => !args.quiet,
        _ => output::prints_summary(args, target),
    };

    RunOptions {
        lists_changes: args.comparison.diff_base.is_some() && targets.iter().any(shows_changes),
        shows_only_new_problems: shows_only_new_problems(args, targets),
        required: Requirement::of_flag(&args.require, &args.reading.profile, args.as_written),
        before_push: args.comparison.before_push.clone(),
        purpose: Purpose::Findings,
        fails_on_unchecked: args.fail_on_unchecked,
        tracked_only: args.comparison.ignores_untracked(),
        reads_index: args.comparison.staged,
        renderer: args.render.then(|| Renderer::with_progress(render_progress(args.quiet)).into()),
        finds_deciding_lines: args.comparison.diff_base.is_some(),
        terms_of_new_entries: args.comparison.reason.clone().unwrap_or_default(),
        ignores_baseline: args.comparison.no_baseline,
        lists_clients: may_note_unpaired_files || output_needs_clients,
        names_assumed_release: !args.verbose && output::shows_summary(args, targets),
        states_assumed_order: output::shows_summary(args, targets),
        detail: if args.verbose { Detail::Full } else { Detail::Brief },
        ..RunOptions::default()
    }
}

/// Whether a comparison prints and writes nothing but new warnings, errors and notices, as the hook does.
fn shows_only_new_problems(args: &CheckArgs, targets: &[FormatSpec]) -> bool {
    let shows_more = args.show_info || args.show_suppressed || args.statistics || !args.select.is_empty();
    args.quiet
        && targets.iter().all(|target| target.format == Format::Text)
        && !shows_more
        && !args.fixes.diff
        && args.comparison.before_push.is_none()
        && !writes_during_check(args)
}

fn overrides(args: &CheckArgs) -> Overrides {
    Overrides {
        preview: args.preview,
        select: args.select.clone(),
        ignore: args.ignore.clone(),
        fail_on: args.fail_on,
        ..Overrides::from(&args.reading)
    }
}

/// Keeps `--fix` from printing a log that it read from standard input.
fn withhold_piped_log(run: &mut Run, terminal: &mut Terminal) {
    if run.piped.as_ref().is_some_and(|piped| piped.host() == Some(Host::Log)) {
        run.piped = None;
        terminal.note("standard input is a log, so it is neither fixed nor printed");
    }
}

/// Drops the findings over the limit, and warns if there are any.
fn cap_findings(report: &mut Report, terminal: &mut Terminal) {
    let omitted = report.cap_findings(MAX_FINDINGS);
    if omitted > 0 {
        let omitted = pluralize(omitted, "more finding");
        terminal.warning(&format!("{omitted} omitted: the limit is {MAX_FINDINGS} for each rule and file"));
    }
}

/// Warns of suppression comments and configuration files that ackward does not read.
fn warn_of_ineffective_input(report: &Report, files: &ReadingArgs, terminal: &mut Terminal) {
    let mut warnings = ineffective::in_comments(report);
    if files.project.config.is_none() {
        warnings.extend(ineffective::in_subdirectories(report, &files.paths));
    }
    for warning in warnings {
        terminal.warning(&warning);
    }
}

fn exit_status(run: &Run) -> Status {
    if run.incomplete {
        Status::Failed
    } else if run.fails() {
        Status::Findings
    } else {
        Status::Clean
    }
}
