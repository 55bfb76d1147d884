//! Runs the rule examples that are whole projects (`files` and `args`) through the binary.

use std::{collections::BTreeMap, fs};

use ackward::rule::{Rule, rules};
use serde::Deserialize;
use serde_json::Value;

use crate::project::{Project, Run};

#[derive(Deserialize)]
struct Examples {
    bad: Vec<Example>,
    good: Vec<Example>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Example {
    files: BTreeMap<String, String>,
    committed: BTreeMap<String, String>,
    args: Vec<String>,
    says: Option<String>,
    severity: Option<String>,
    /// The expected contents of the example's only client file after fixing.
    fixed: Option<String>,
}

fn project_examples(rule: &Rule) -> Examples {
    let text = fs::read_to_string(format!("rules/{}/{}.toml", rule.category, rule.id)).unwrap();
    let mut examples: Examples = toml::from_str(&text).unwrap();
    examples.bad.retain(|example| !example.files.is_empty());
    examples.good.retain(|example| !example.files.is_empty());
    examples
}

/// Returns the messages expected by the rule's bad project examples.
pub(super) fn expected_messages(rule: &Rule) -> impl Iterator<Item = String> {
    project_examples(rule).bad.into_iter().filter_map(|example| example.says)
}

pub(super) fn has_fix_example(rule: &Rule) -> bool {
    project_examples(rule).bad.iter().any(|example| example.fixed.is_some())
}

fn first_finding(rule: &Rule, project: &Example) -> Option<Value> {
    let directory = Project::new();
    if !project.committed.is_empty() {
        project.committed.iter().for_each(|(path, text)| directory.write(path, text));
        directory.commit();
    }
    for (path, text) in &project.files {
        directory.write(path, text);
    }
    let mut command = directory.command(&["check", "--preview", "--format", "json", "--fail-on", "never"]);
    let run = Run::of(command.args(&project.args), b"");
    assert_eq!(run.status, 0, "{}: {}", rule.id, run.err);
    if let Some((fixed, path)) =
        project.fixed.as_ref().zip(project.files.keys().find(|path| *path != "ackward.toml"))
    {
        Run::of(command.args(["--fix", "--unsafe-fixes"]), b"");
        assert_eq!(directory.read(path), *fixed, "{}", rule.id);
    }
    let report = run.json();
    assert_ne!(report["summary"]["files"], 0, "{}: no file of {:?} was checked", rule.id, project.files);
    report["findings"].as_array().unwrap().iter().find(|finding| finding["rule"] == rule.id).cloned()
}

#[test]
fn bad_projects_are_reported_and_good_ones_are_not() {
    let mut failures = Vec::new();
    for rule in rules() {
        let Examples { bad, good } = project_examples(rule);
        for (index, project) in bad.iter().enumerate() {
            let finding = first_finding(rule, project).unwrap_or_default();
            let severity = project.severity.as_deref().unwrap_or(rule.severity.name());
            if finding["severity"] != severity
                || project.says.as_ref().is_some_and(|message| finding["message"] != *message)
            {
                failures.push(format!("{}, bad project {index}: {finding}", rule.id));
            }
        }
        for (index, project) in good.iter().enumerate() {
            let finding = first_finding(rule, project);
            failures.extend(finding.map(|finding| format!("{}, good project {index}: {finding}", rule.id)));
        }
    }
    assert!(failures.is_empty(), "\n{}", failures.join("\n"));
}
