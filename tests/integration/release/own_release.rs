//! The finding about the default of 3.0.0, if only some declared services are on that release.

use serde_json::json;

use super::BUG;
use crate::project::{Project, failing};

const SHARED: &str = "bootstrap.servers=kafka:9092\nlinger.ms=5\n";

/// Returns a repository in which two of three services have a release of their own.
fn services(release: &str) -> Project {
    let policy = format!(
        "client = '{release}'\n[[properties]]\nfiles = ['common/{{name}}.properties', 'apps/{{service}}/{{name}}.properties']\n\
         [[override]]\npaths = ['apps/fees/**', 'apps/refunds/**']\nclient = '3.0.0'\n"
    );
    let project = Project::repository(&[("ackward.toml", &policy), ("common/producer.properties", SHARED)]);
    for name in ["fees", "orders", "refunds"] {
        project.write(&format!("apps/{name}/producer.properties"), format!("client.id={name}\n"));
    }
    project
}

#[test]
fn the_finding_is_in_the_shared_file_only_if_that_has_the_release_too() {
    let paths = |release| {
        let report = services(release).json("check");
        let findings = report["findings"].as_array().unwrap().iter().filter(|finding| finding["rule"] == BUG);
        findings.map(|finding| finding["path"].as_str().unwrap().to_owned()).collect::<Vec<_>>()
    };
    assert_eq!(paths("3.9.1"), ["apps/fees/producer.properties", "apps/refunds/producer.properties"]);
    assert_eq!(paths("3.0.0"), ["common/producer.properties"]);
}

/// Version 0.12.0 reported one finding at the shared line.
#[test]
fn a_comment_or_an_entry_for_the_shared_line_still_covers_both_services() {
    let project = services("3.9.1");
    let entry = json!({
        "path": "common/producer.properties",
        "rule": BUG,
        "role": "producer",
        "keys": {"enable.idempotence": null},
        "declared": ["fees/producer in default", "refunds/producer in default"],
        "declared_everywhere": ["fees/producer", "refunds/producer"],
    });
    project.write("baseline.json", json!({"version": 1, "findings": [entry]}).to_string());
    assert_eq!(failing(&project, "check --baseline baseline.json"), [""; 0]);

    let comment = format!("# ackward: ignore[{BUG}] accepted\nlinger.ms");
    project.write("common/producer.properties", SHARED.replace("linger.ms", &comment));
    assert_eq!(failing(&project, "check"), [""; 0]);
}
