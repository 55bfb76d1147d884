//! The options that edit files (`--fix`, `--unsafe-fixes`, `--diff`, `--add-suppressions`) and the summary of
//! their edits.

use clap::Args;

use crate::{
    analysis::{
        finding::Finding,
        fix::FixLevel,
        suppress::{REASON_PLACEHOLDER, Terms},
    },
    cli::{CliError, Terminal},
    engine::{
        notices::Notices,
        pass::{
            fixed_file::{FixOptions, FixedFile},
            run::Run,
        },
    },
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

    /// Add a suppression comment with this reason for each finding that fails the run
    #[arg(long, value_name = "REASON", require_equals = true)]
    #[arg(conflicts_with_all = ["fix", "diff"], value_parser = parse_reason)]
    pub add_suppressions: Option<String>,
}

fn parse_reason(text: &str) -> Result<String, &'static str> {
    parse_terms(text).map(|_| text.into())
}

/// Parses the reason for a new exception.
pub(super) fn parse_terms(text: &str) -> Result<Terms, &'static str> {
    let terms = Terms::parse(text).or(Err("`until=` needs a date such as 2027-03-31"))?;
    match terms.reason.as_deref() {
        None => Err("give the reason why the findings are acceptable"),
        Some(REASON_PLACEHOLDER) => Err("replace it with the reason why the findings are acceptable"),
        Some(_) if terms.has_ended() => Err("that day has passed"),
        Some(_) => Ok(terms),
    }
}

impl From<&FixArgs> for FixOptions {
    fn from(args: &FixArgs) -> Self {
        let level = if args.unsafe_fixes { FixLevel::All } else { FixLevel::Safe };
        Self { which: (args.fix || args.diff).then_some(level), only_shows: args.diff }
    }
}

/// Prints a summary of the fixes, and with `--diff` their patches.
pub(super) fn report_fixes(args: &FixArgs, run: &Run, terminal: &mut Terminal) -> Result<(), CliError> {
    for FixedFile { before, after, circular, .. } in &run.fixed {
        if !circular.is_empty() {
            let rules = circular.join(", ");
            terminal.warning(&format!(
                "{}: the fixes of {rules} undo each other, so none was applied",
                before.source().name()
            ));
        }
        if args.diff {
            let style = terminal.style;
            if let Some(note) = write_patch(before, after, style, terminal.verbatim_out())? {
                terminal.note(&note);
            }
        }
    }

    report_counts(args, run, terminal);
    Ok(())
}

/// Prints how many findings were fixed, and how many more `--unsafe-fixes` would fix.
fn report_counts(args: &FixArgs, run: &Run, terminal: &mut Terminal) {
    let fixed_findings: usize = run.fixed.iter().map(|file| file.fixes).sum();
    let fixed_files = run.fixed.iter().filter(|file| file.fixes > 0).count();
    let has_unsafe_fix = |finding: &&Finding| finding.fix.as_ref().is_some_and(|fix| !fix.safe);
    let remaining = run.report.findings.iter().filter(has_unsafe_fix).count();
    let has_skipped_fixes = remaining > 0 && !args.unsafe_fixes;

    if fixed_findings > 0 {
        let would = if args.diff { "would be " } else { "" };
        terminal.note(&format!(
            "{} {would}fixed in {}",
            pluralize(fixed_findings, "finding"),
            pluralize(fixed_files, "file")
        ));
    } else if args.diff {
        terminal.note(if has_skipped_fixes { "no safe fix" } else { "nothing to fix" });
    }

    if has_skipped_fixes && (args.fix || args.diff) {
        // The remaining findings would push an earlier note off the screen.
        terminal
            .closing_note(&format!("--unsafe-fixes would fix {}", pluralize(remaining, "remaining finding")));
    }
}
