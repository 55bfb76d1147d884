//! The options that edit files (`--fix`, `--unsafe-fixes`, `--diff`, `--add-suppressions`) and the summary of
//! their edits.

use clap::Args;

use crate::{
    analysis::finding::Finding,
    analysis::fix::FixLevel,
    analysis::suppress::DEFAULT_REASON,
    cli::{CliError, Terminal},
    engine::lint::{FixOptions, FixedFile, Notices, Run},
    render::{check::write_patch, pluralize},
};

// Options that edit the checked files.
#[derive(Args, Debug, Default)]
#[command(next_help_heading = "Fixes")]
pub struct FixArgs {
    /// Apply safe fixes
    #[arg(long)]
    pub fix: bool,

    /// With --fix or --diff, include fixes that may change the client's behaviour
    #[arg(long)]
    pub unsafe_fixes: bool,

    /// Print the fixes as a diff instead of applying them
    #[arg(long)]
    pub diff: bool,

    /// Add a suppression comment with this reason for each finding
    #[arg(long, value_name = "REASON", num_args = 0..=1, require_equals = true)]
    #[arg(default_missing_value = DEFAULT_REASON, conflicts_with_all = ["fix", "diff"])]
    pub add_suppressions: Option<String>,
}

impl From<&FixArgs> for FixOptions {
    fn from(args: &FixArgs) -> Self {
        let level = if args.unsafe_fixes { FixLevel::All } else { FixLevel::Safe };
        Self { which: (args.fix || args.diff).then_some(level), only_shows: args.diff }
    }
}

/// Prints a summary of the fixes, and with `--diff` their patches.
pub(super) fn report_fixes(args: &FixArgs, run: &Run, terminal: &mut Terminal) -> Result<(), CliError> {
    let fixed = &run.mended;
    for FixedFile { before, after, circular, .. } in fixed {
        if !circular.is_empty() {
            let rules = circular.join(", ");
            terminal.warning(&format!(
                "{}: the fixes of {rules} undo each other, so none was applied",
                before.source().name()
            ));
        }
        if args.diff {
            let style = terminal.look;
            if let Some(note) = write_patch(before, after, style, terminal.verbatim_out())? {
                terminal.note(&note);
            }
        }
    }
    let count: usize = fixed.iter().map(|fixed| fixed.fixes).sum();
    let touched = fixed.iter().filter(|fixed| fixed.fixes > 0).count();
    let has_unsafe = |finding: &&Finding| finding.fix.as_ref().is_some_and(|fix| !fix.safe);
    let more = run.report.findings.iter().filter(has_unsafe).count();
    if count > 0 {
        let would = if args.diff { "would be " } else { "" };
        terminal.note(&format!(
            "{} {would}fixed in {}",
            pluralize(count, "finding"),
            pluralize(touched, "file")
        ));
    } else if args.diff {
        terminal.note(if more > 0 && !args.unsafe_fixes { "no safe fix" } else { "nothing to fix" });
    }
    if more > 0 && (args.fix || args.diff) && !args.unsafe_fixes {
        terminal.note(&format!("--unsafe-fixes would fix {}", pluralize(more, "remaining finding")));
    }
    Ok(())
}
