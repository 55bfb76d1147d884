//! Helpers for running the binary on one file.

use serde_json::Value;

use crate::project::Project;

pub(crate) const WORKER: &str =
    "bootstrap.servers=b:9092\ngroup.id=c\nconfig.storage.topic=a\noffset.storage.topic=b\n";
pub(crate) const STREAMS: &str = "application.id=a\nbootstrap.servers=b:9092\n";

/// Runs ackward on one file and returns its standard output.
pub(crate) fn run(name: &str, text: &str, args: &str) -> String {
    Project::with(&[(name, text)]).run_line(&format!("{args} {name}")).out
}

pub(crate) fn json(name: &str, text: &str, args: &str) -> Value {
    serde_json::from_str(&run(name, text, &format!("{args} --format json"))).expect("JSON")
}

/// Returns each finding as `line severity rule`.
pub(crate) fn findings(name: &str, text: &str, client: &str) -> Vec<String> {
    let report = json(name, text, &format!("--client {client}"));
    let brief = |finding: &Value| {
        format!("{} {} {}", finding["line"], finding["severity"], finding["rule"]).replace('"', "")
    };
    report["findings"].as_array().expect("a list").iter().map(brief).collect()
}
