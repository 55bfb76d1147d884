//! The boundary between a service that writes in transactions and one that reads its records.

mod advice;
mod law;
mod members;
mod one_application;
mod pipelines;
mod saved_writers;
mod summary;

use serde_json::Value;

use crate::project::Run;

const RULE: &str = "read-uncommitted-behind-transactions";

/// The words of the summary's sentence about readers at risk.
const AT_RISK: &str = "read aborted records too";

/// Returns the findings of the rule in a run's JSON.
fn boundary_findings(run: &Run) -> Vec<Value> {
    let report = run.json();
    report["findings"].as_array().unwrap().iter().filter(|finding| finding["rule"] == RULE).cloned().collect()
}

/// Returns both streams of a run, with wrapped lines joined.
fn printed(run: &Run) -> String {
    format!("{}{}", run.out, run.err).replace("\n  ", " ")
}
