//! Tells the author of a blocked change how to accept its findings, and which files they may have forgotten to stage.

use std::path::Path;

use super::args::CheckArgs;
use crate::{
    analysis::{
        finding::Outcome,
        report::{BaselineStep, DEFAULT_FILE},
        suppress::REASON_PLACEHOLDER,
    },
    base::{
        sort::sorted_unique,
        source::{normalize_path, slash_path},
        text::{join_and, shell_word},
    },
    cli::Terminal,
    engine::{edit::suppressions::take_comments, error::Error, pass::run::Run},
    workspace::git::unstaged_files,
};

/// The flags that cannot be combined with `--add-suppressions`.
const FIXING_FLAGS: [&str; 2] = ["--fix", "--unsafe-fixes"];

/// Returns the closing lines of a comparison that fails. A command has a line of its own, so that it can be pasted.
/// `typed` has the arguments of the run, which a hook hides.
pub(super) fn how_to_accept(
    args: &CheckArgs,
    typed: &[String],
    run: &Run,
    baseline_step: Option<&BaselineStep>,
) -> Vec<String> {
    let blocking: Vec<_> = run.report.findings.iter().filter(|finding| run.is_failed_by(finding)).collect();
    if args.comparison.diff_base.is_none()
        || args.fixes.add_suppressions.is_some()
        || run.incomplete
        || blocking.is_empty()
    {
        return Vec::new();
    }

    // Each comparison that fails needs a command with its own base.
    let since_push = run.details.new_since_push;
    let mut bases = Vec::new();
    if blocking.len() > since_push {
        bases.extend(&args.comparison.diff_base);
    }
    if since_push > 0 {
        bases.extend(&args.comparison.before_push);
    }
    let runs: Vec<_> = bases.into_iter().map(|base| for_work_tree(with_base(typed, base))).collect();

    // A failure to start is never intended, so only a wrong finding should be suppressed.
    let condition = if blocking.iter().any(|finding| finding.outcome == Outcome::RefusesToStart) {
        "If this finding is wrong"
    } else {
        "If this is intended"
    };
    if let Some(step) = baseline_step {
        return describe_baseline_step(step, condition, &runs);
    }

    // The help asks to edit that comment. The command would add a second one.
    if blocking.iter().any(|finding| finding.advice.void_comment.is_some()) {
        return Vec::new();
    }

    if !take_comments(&run.report, &blocking) {
        let rules = join_and(&sorted_unique(blocking.iter().map(|finding| finding.rule)));
        return vec![format!(
            "{condition}, ignore {rules} for these files with an [[override]] in ackward.toml."
        )];
    }

    let flag = format!("--add-suppressions=\"{REASON_PLACEHOLDER}\"");
    let commands = runs.iter().map(|typed| command_with(typed, &FIXING_FLAGS, &[], &flag));
    [format!("{condition}, run this and stage its comments:")].into_iter().chain(commands).collect()
}

fn describe_baseline_step(step: &BaselineStep, condition: &str, runs: &[Vec<String>]) -> Vec<String> {
    let (lead, path) = match step {
        BaselineStep::Renew(path) => {
            (format!("To accept these old findings again, run this and stage {}:", slash_path(path)), path)
        }
        BaselineStep::Extend(path) => {
            (format!("{condition}, run this and stage {}:", slash_path(path)), path)
        }
        BaselineStep::Create { path, policy } => {
            let key = format!("`baseline = \"{DEFAULT_FILE}\"`");
            (format!("{condition}, add {key} at the top of {policy}, run this, and stage both files:"), path)
        }
    };
    [lead].into_iter().chain(runs.iter().map(|typed| write_baseline_command(typed, path))).collect()
}

/// Names the files that have a blocking finding and unstaged changes, because the user may have corrected them already.
pub(super) fn note_unstaged_changes(run: &Run, here: &Path, terminal: &mut Terminal) -> Result<(), Error> {
    let blocking = run.report.findings.iter().filter(|finding| run.is_failed_by(finding));
    let names = sorted_unique(blocking.map(|finding| run.report.file(finding.file).source().name()));
    if names.is_empty() {
        return Ok(());
    }

    let unstaged = unstaged_files(here)?;
    for name in names {
        if unstaged.contains(&normalize_path(here.join(name))) {
            terminal.notice(&format!(
                "{name} has unstaged changes, which were not checked; if they are the correction, stage them"
            ));
        }
    }
    Ok(())
}

/// Replaces `--staged` with `--tracked`, because a command that writes files has to read them from the work tree.
fn for_work_tree(mut words: Vec<String>) -> Vec<String> {
    let Some(index) = words.iter().position(|word| word == "--staged") else { return words };

    if words.iter().any(|word| word == "--tracked") {
        words.remove(index);
    } else {
        words[index] = "--tracked".into();
    }
    words
}

/// Puts the revision that was compared into the `typed` arguments, because the base of pre-commit or of a CI job is
/// unknown in a shell.
fn with_base(typed: &[String], base: &str) -> Vec<String> {
    let mut words = typed.to_vec();
    if let Some(flag) = words.iter().position(|word| word == "--diff-base") {
        words[flag + 1] = base.into();
    } else if let Some(word) = words.iter_mut().find(|word| word.starts_with("--diff-base=")) {
        *word = format!("--diff-base={base}");
    }
    words
}

/// Returns the command that adds the blocking findings to a baseline. It keeps `--diff-base` and `--tracked`, without
/// which it would also accept findings that this run does not show.
fn write_baseline_command(typed: &[String], baseline: &Path) -> String {
    let flags = [&FIXING_FLAGS[..], &["--quiet", "-q"]].concat();
    let added = format!("--write-baseline={}", shell_word(&slash_path(baseline)));

    // With `--baseline`, the command would only remove entries.
    command_with(typed, &flags, &["--baseline"], &added)
}

/// Returns the indented command line with `added`, and without `flags` and the `options` that take a value.
fn command_with(typed: &[String], flags: &[&str], options: &[&str], added: &str) -> String {
    // After `--`, every word is a path, so `added` must come before it.
    let end_of_options = typed.iter().position(|word| word == "--").unwrap_or(typed.len());
    let (arguments, paths) = typed.split_at(end_of_options);

    let mut arguments = arguments.iter();
    let mut words = Vec::new();
    while let Some(word) = arguments.next() {
        if options.contains(&word.as_str()) {
            // Skip its value too.
            arguments.next();
        } else if !flags.contains(&word.as_str())
            && word.split_once('=').is_none_or(|(name, _)| !options.contains(&name))
        {
            words.push(shell_word(word));
        }
    }

    words.push(added.into());
    words.extend(paths.iter().map(|word| shell_word(word)));
    format!("  ackward {}", words.join(" "))
}
