//! No doubt hides one of the four main mistakes. Only the reasons on the closed list drop or lower their findings.

mod closed_list;
mod disguises;
mod empty_gates;
mod roles;

use crate::project::{Project, failing};

const BY_ACKS: &str = "idempotence-silently-off";
const BUG: &str = "idempotence-default-not-applied";
const AUTO_COMMIT: &str = "read-committed-with-auto-commit";
const QUESTION: &str = "client-release-unknown";

/// Returns the rules of the errors and warnings in a repository. An empty `release` names none.
fn failing_rules(release: &str, files: &[(&str, &str)]) -> Vec<String> {
    let project = Project::repository(files);
    if !release.is_empty() {
        project.write("ackward.toml", format!("client = '{release}'\n"));
    }
    rules_of(&project)
}

fn rules_of(project: &Project) -> Vec<String> {
    failing(project, "check").iter().map(|finding| finding.split(' ').next().unwrap().to_owned()).collect()
}

#[track_caller]
fn assert_reported(rule: &str, is_reported: bool, release: &str, files: &[(&str, &str)]) {
    let rules = failing_rules(release, files);
    assert_eq!(
        rules.iter().any(|other| other == rule),
        is_reported,
        "{rule} on {release}: {rules:?} for {files:?}"
    );
}

fn pom(release: &str) -> String {
    format!(
        "<project><groupId>shop</groupId><artifactId>orders</artifactId><version>1</version><dependencies><dependency>\
         <groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>{release}</version>\
         </dependency></dependencies></project>"
    )
}
