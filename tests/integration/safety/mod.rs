//! Properties that CI users rely on: secrets are never printed, and unread settings never pass silently.

mod comments;
mod coverage;
mod fuzzing;
#[path = "../../harness/fuzz/harness.rs"]
#[allow(unreachable_pub, reason = "it is also the library of the fuzz crate")]
mod harness;
mod limits;
mod output;
mod secrets;

use std::process::Command;

use crate::project::{Project, Run};

/// A producer configuration with exactly one error.
pub(crate) const INVALID: &str = "bootstrap.servers=b:9092\nacks=7\n";

/// Runs `check` with JSON output.
pub(crate) fn check(project: &Project, args: &[&str]) -> Run {
    project.run(&[&["--client", "3.9.1", "--format", "json"], args].concat())
}

/// Returns one field of every element of a list in the JSON report.
fn field_values(run: &Run, list: &str, field: &str) -> Vec<String> {
    run.json()[list].as_array().unwrap().iter().map(|row| row[field].as_str().unwrap().to_owned()).collect()
}

pub(crate) fn run_git(project: &Project, args: &[&str]) {
    let output = Command::new("git")
        .args(["-c", "core.autocrlf=false"])
        .args(args)
        .current_dir(project.path())
        .output()
        .unwrap();
    assert!(output.status.success(), "git {args:?}: {}", String::from_utf8_lossy(&output.stderr));
}
