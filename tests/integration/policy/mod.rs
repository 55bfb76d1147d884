//! A team's policy: the release from a service's own file, requirements in its words, and exceptions that end.

mod baseline_fields;
mod ending_exceptions;
mod guide;
mod required_checks;
mod service_release;

use crate::project::Project;

const FILE: &str = "producer.properties";
const SAFE: &str = "bootstrap.servers=kafka:9092\nacks=all\n";
const WEAK: &str = "bootstrap.servers=kafka:9092\nacks=1\n";
const QUIET_HOOK: &str = "check --staged --diff-base HEAD --quiet";

/// Asserts the exit status of a command, and returns both of its streams without line breaks.
#[track_caller]
fn output(project: &Project, line: &str, status: i32) -> String {
    let run = project.run_line(line);
    run.assert_status(status);
    crate::project::unwrapped(&(run.out + &run.err))
}

#[track_caller]
fn assert_has(text: &str, part: &str) {
    assert!(text.contains(part), "{part:?} is not in:\n{text}");
}
