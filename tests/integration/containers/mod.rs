//! Compose projects, images, Kubernetes, Strimzi, and the formats that are checked but not edited.

mod compose;
mod differential;
mod formats;
mod generate;
mod images;
mod kubernetes;
mod workers;
mod workloads;

use std::collections::BTreeSet;

use serde_json::Value;

use crate::project::Project;

const CONFLUENT: &str = "confluentinc/cp-kafka-connect:7.6.0";
const NONE: [&str; 0] = [];

fn run_json(project: &Project, args: &[&str]) -> Value {
    project.run(&[args, &["--format", "json"]].concat()).json()
}

/// Returns the errors and warnings, each as `path:line rule`.
fn problems(project: &Project, args: &[&str]) -> Vec<String> {
    let report = run_json(project, args);
    let findings = report["findings"].as_array().unwrap().iter().filter(|found| found["severity"] != "info");
    findings
        .map(|found| format!("{}:{} {}", found["path"], found["line"], found["rule"]).replace('"', ""))
        .collect()
}

/// Asserts that checking the whole project, or any one of `paths`, gives the `expected` errors and warnings.
#[track_caller]
fn assert_findings(project: &Project, paths: &[&str], expected: &[&str]) {
    for path in ["."].iter().chain(paths) {
        assert_eq!(problems(project, &[path]), expected, "checking {path}");
    }
}

/// Returns the distinct effective values of `key` across all clients.
fn effective_values(project: &Project, key: &str) -> Vec<String> {
    let report = run_json(project, &["effective", ".", "--keys", key]);
    let files = report["files"].as_array().unwrap().iter();
    let values = files.filter_map(|file| file["clients"][0]["settings"][0]["value"].as_str());
    values.map(str::to_owned).collect::<BTreeSet<_>>().into_iter().collect()
}

/// Returns a Compose file with one service, whose variables start on line 5.
fn compose_service(image: &str, variables: &[&str]) -> String {
    format!(
        "services:\n  connect:\n    image: {image}\n    environment:\n      {}\n",
        variables.join("\n      ")
    )
}
