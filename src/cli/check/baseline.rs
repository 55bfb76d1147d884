//! The baseline options: `--diff-base`, `--baseline` and `--write-baseline`.

use std::path::{Path, PathBuf};

use clap::{Args, ValueHint};

use super::auto_base::{self, Bases};
use crate::{
    analysis::suppress::Terms,
    cli::{CliError, Terminal, reading::current_dir},
    engine::compare::baseline::Baselines,
};

// Options that hide existing findings.
#[derive(Args, Debug, Default)]
#[command(next_help_heading = "Hook, CI and baselines")]
pub struct BaselineArgs {
    /// Report only findings that are new or worse since the merge base with REV; auto takes REV from the CI job
    #[arg(long, value_name = "REV")]
    pub diff_base: Option<String>,

    /// A second base that `auto` stands for.
    #[arg(skip)]
    pub(super) before_push: Option<String>,

    /// Ignore files that are not tracked by git
    #[arg(long)]
    pub(crate) tracked: bool,

    /// Check the files as git would commit them; implies --tracked
    #[arg(long, conflicts_with_all = ["fix", "add_suppressions", "write_baseline"])]
    pub(crate) staged: bool,

    /// Report only findings that are not in this baseline [default: `baseline` in ackward.toml]
    #[arg(long, value_name = "FILE", value_hint = ValueHint::FilePath)]
    pub baseline: Option<PathBuf>,

    /// Also report the findings in the baseline of ackward.toml
    #[arg(long, conflicts_with_all = ["baseline", "write_baseline"])]
    pub(crate) no_baseline: bool,

    /// Save the findings as a baseline [default: that of ackward.toml, or ackward-baseline.json]; with
    /// --baseline, only remove fixed findings from it
    #[arg(long, value_name = "FILE.json", value_hint = ValueHint::FilePath)]
    #[allow(clippy::option_option, reason = "the flag with or without a value")]
    pub write_baseline: Option<Option<PathBuf>>,

    /// Give the entries that --write-baseline adds this reason, which may start with until=YYYY-MM-DD
    #[arg(long, value_name = "TEXT", value_parser = super::fix::parse_terms)]
    #[arg(requires = "write_baseline", conflicts_with = "baseline")]
    pub(crate) reason: Option<Terms>,
}

impl BaselineArgs {
    pub(crate) const fn ignores_untracked(&self) -> bool {
        self.tracked || self.staged
    }

    /// Replaces `diff_base` with the revision that it stands for, or removes it if the event of a CI job has no base.
    pub(super) fn resolve_base(&mut self, terminal: &mut Terminal) -> Result<(), CliError> {
        match self.diff_base.as_deref() {
            Some("auto") => {
                let Bases { base, before_push } = auto_base::find(&current_dir(), terminal)?;
                (self.diff_base, self.before_push) = (base, before_push);
            }
            // The changes of `pre-commit run --from-ref` are committed, so `HEAD` has them.
            Some("HEAD") => {
                if let Ok(from) = std::env::var("PRE_COMMIT_FROM_REF")
                    && !from.is_empty()
                {
                    self.diff_base = Some(from);
                }
            }
            _ => {}
        }
        Ok(())
    }

    /// Returns the value of `--write-baseline` if it is really a path to check: a directory, or a file
    /// without a `.json` extension.
    pub fn misparsed_input_path(&self) -> Option<&Path> {
        let path = self.write_baseline.as_ref()?.as_deref()?;
        (path.extension().is_none_or(|extension| extension != "json") || path.is_dir()).then_some(path)
    }

    /// Returns the output file passed to `--write-baseline`, if any.
    fn output_path(&self) -> Option<PathBuf> {
        if self.misparsed_input_path().is_some() {
            return None;
        }
        self.write_baseline.clone().flatten()
    }
}

impl From<&BaselineArgs> for Baselines {
    fn from(args: &BaselineArgs) -> Self {
        Self {
            known: args.baseline.clone(),
            write: args.write_baseline.is_some(),
            target: args.output_path(),
        }
    }
}
