//! `explain ERROR`, `simulate` and start-up logs, checked against recordings of real clients and brokers.
#![allow(clippy::print_stdout, reason = "the replay prints its totals")]

mod answers;
mod explain;
mod logs;
mod replay;
mod search;
mod simulate;
mod with_files;

use std::fs;

use serde_json::Value;

use crate::project::{Project, Run};

/// Runs the binary in a directory containing `files`, and asserts that they are unchanged. The file named `-`
/// is sent to standard input.
fn run_ackward(args: &[&str], files: &[(&str, &str)]) -> Run {
    let project = Project::with(files);
    let input = files.iter().find(|(name, _)| *name == "-").map_or("", |(_, text)| text);
    let run = project.pipe(input.as_bytes(), args);
    for (name, text) in files {
        assert!(project.read(name) == *text, "{name} was edited");
    }
    run
}

fn read_fixture(path: &str) -> String {
    fs::read_to_string(format!("{}/fixtures/{path}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

/// Returns the rows that `tests/harness/brokers` recorded for `scenario`.
fn recorded_rows(scenario: &str) -> Vec<Value> {
    let recording: Value = serde_json::from_str(&read_fixture(&format!("brokers/{scenario}.json"))).unwrap();
    json_array(&recording["rows"]).to_vec()
}

fn json_array(array: &Value) -> &[Value] {
    array.as_array().unwrap()
}

fn json_str(string: &Value) -> &str {
    string.as_str().unwrap()
}

/// Formats a JSON object as a properties file.
fn format_properties(config: &Value) -> String {
    config.as_object().unwrap().iter().flat_map(|(key, value)| [key, "=", json_str(value), "\n"]).collect()
}
