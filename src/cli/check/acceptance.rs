//! Tells the author of a blocked change how to accept its findings.

use std::path::Path;

use super::args::CheckArgs;
use crate::{
    analysis::finding::{Finding, Outcome},
    base::{
        sort::sorted_unique,
        source::slash_path,
        text::{join_and, shell_word},
    },
    engine::lint::Run,
};

/// The flags that cannot be combined with `--add-suppressions`.
const FIXING_FLAGS: [&str; 2] = ["--fix", "--unsafe-fixes"];

/// Returns the closing lines of a comparison that fails. A command has a line of its own, so that it can be pasted.
/// `typed` has the arguments of the run, which a hook hides.
pub(super) fn how_to_accept(
    args: &CheckArgs,
    typed: &[String],
    run: &Run,
    stale: Option<&Path>,
) -> Vec<String> {
    let blocking: Vec<_> = run.report.findings.iter().filter(|finding| run.is_failed_by(finding)).collect();
    if args.known.diff_base.is_none()
        || args.mend.add_suppressions.is_some()
        || run.incomplete
        || blocking.is_empty()
    {
        return Vec::new();
    }

    let typed = &with_compared_base(args, typed);
    if let Some(stale) = stale {
        let lead = format!("To accept these old findings again, run this and stage {}:", slash_path(stale));
        return vec![lead, write_baseline_command(typed, stale)];
    }

    // A failure to start is never intended, so only a wrong finding should be suppressed.
    let condition = if blocking.iter().any(|finding| finding.outcome == Outcome::RefusesToStart) {
        "If this finding is wrong"
    } else {
        "If this is intended"
    };
    let takes_comment = |finding: &&Finding| {
        !run.report.suppression_edits(finding.file, std::slice::from_ref(finding), "REASON").is_empty()
    };
    if !blocking.iter().all(takes_comment) {
        let rules = join_and(&sorted_unique(blocking.iter().map(|finding| finding.rule)));
        return vec![format!(
            "{condition}, ignore {rules} for these files with an [[override]] in ackward.toml."
        )];
    }

    let command = command_with(typed, &FIXING_FLAGS, &[], "--add-suppressions=\"REASON\"");
    vec![format!("{condition}, run this and stage its comments:"), command]
}

/// Puts the revision that was compared into the `typed` arguments, because pre-commit's base is unknown in a shell.
fn with_compared_base(args: &CheckArgs, typed: &[String]) -> Vec<String> {
    let mut words = typed.to_vec();
    let Some(base) = args.known.compared_base() else { return words };

    if let Some(flag) = words.iter().position(|word| word == "--diff-base") {
        words[flag + 1] = base;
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
