//! Helpers that run the binary and condense its output for assertions.

use serde_json::Value;

use crate::project::{Project, Run, unwrapped};

/// Runs the binary and returns its standard output and standard error as one line.
pub(crate) fn combined_output(project: &Project, arguments: &str) -> String {
    let Run { out, err, .. } = project.run_line(arguments);
    unwrapped(&(out + &err))
}

/// Returns the warnings and errors of `check`, each as `line severity rule`.
pub(crate) fn problems(project: &Project, arguments: &str) -> Vec<String> {
    let all = rows(&project.json(&format!("check {arguments}"))["findings"], &["line", "severity", "rule"]);
    all.into_iter().filter(|finding| !finding.contains(" info ")).collect()
}

/// Returns one string for each object in `array`: the values of `fields`, separated by spaces.
pub(crate) fn rows(array: &Value, fields: &[&str]) -> Vec<String> {
    let row =
        |object: &Value| fields.iter().map(|field| object[field].to_string()).collect::<Vec<_>>().join(" ");
    array.as_array().unwrap().iter().map(|object| row(object).replace(['"', '[', ']'], "")).collect()
}

/// Asserts that the file is checked and has the `expected` warnings and errors.
#[track_caller]
pub(crate) fn assert_findings(name: &str, text: &str, arguments: &str, expected: &[&str]) {
    let project = Project::repository(&[(name, text)]);
    assert_eq!(problems(&project, arguments), expected, "{text}");
    if expected.is_empty() {
        assert_eq!(project.json(&format!("check {arguments}"))["summary"]["files"], 1, "{text}");
    }
}
