//! `ackward txn-window` as a user runs it: answers, gates, files, bad input, and the prompt.

mod answers;
mod bad_input;
mod files;
#[cfg(unix)]
mod prompt;

use crate::project::{Project, Run};

/// The ledger of the figures.
const LEDGER: &str = "--commit-interval 30s --commit-latency 12s --restart 180s --visibility 480s";

/// Runs the command in an empty directory. Spaces separate the flags.
fn run(flags: &str) -> Run {
    run_in(&Project::new(), &format!("--isolated {flags}"))
}

fn run_in(project: &Project, flags: &str) -> Run {
    project.run_line(&format!("txn-window {flags}"))
}
