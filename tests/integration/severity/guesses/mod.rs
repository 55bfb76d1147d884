//! A guess never proves a guarantee, and never silences or raises a warning.

mod false_findings;
mod frameworks;
mod law;

use crate::project::Project;

/// Returns a POM with the `elements` and the dependencies `group:artifact` or `group:artifact:version`.
fn pom(elements: &str, dependencies: &[&str]) -> String {
    let dependencies: String = dependencies
        .iter()
        .map(|one| format!("<dependency>{}</dependency>", coordinates(one)))
        .collect::<Vec<_>>()
        .concat();
    format!(
        "<project><artifactId>app</artifactId>{elements}<dependencies>\n{dependencies}\n</dependencies></project>"
    )
}

fn coordinates(text: &str) -> String {
    let elements = ["groupId", "artifactId", "version"].into_iter().zip(text.split(':'));
    elements.map(|(name, value)| format!("<{name}>{value}</{name}>\n")).collect::<Vec<_>>().concat()
}

/// Returns the answer of each row that has a `guarantee`: `yes`, `no` or `unknown`.
fn answers(project: &Project, guarantee: &str) -> Vec<&'static str> {
    let report = project.json("guarantees");
    let cells =
        report["clients"].as_array().unwrap().iter().filter_map(|row| row["guarantees"].get(guarantee));
    cells.map(|cell| cell.as_bool().map_or("unknown", |holds| if holds { "yes" } else { "no" })).collect()
}

/// Returns the severity of each finding of a rule.
fn severities(project: &Project, rule: &str) -> Vec<String> {
    let report = project.json("");
    let findings = report["findings"].as_array().unwrap().iter().filter(|one| one["rule"] == rule);
    findings.map(|one| one["severity"].as_str().unwrap().to_owned()).collect()
}
