//! A policy file, a baseline or a build file that a sparse checkout leaves out is read from git.

use super::undecided_entries::on_the_release_with_the_bug;
use crate::project::{Project, failing};

const WEAK: &str = "bootstrap.servers=k:9092\nacks=1\n";

#[test]
fn the_policy_and_the_baseline_apply_but_no_other_file_is_checked() {
    let project = Project::with(&[
        ("ackward.toml", "extends = 'policy/base.toml'\nbaseline = 'ci/known.json'\n"),
        ("policy/base.toml", "client = '3.0.0'\n"),
        ("ci/README.md", ""),
        ("orders/producer.properties", WEAK),
    ]);
    project.run_line("--write-baseline").assert_status(0);
    project.write("ci/producer.properties", WEAK);
    project.commit();
    project.git(&["sparse-checkout", "set", "--cone", "orders"]);

    for flags in [
        "--tracked",
        "--staged --diff-base HEAD",
        "--staged --baseline ci/known.json --config policy/base.toml",
    ] {
        assert_eq!(failing(&project, flags), [""; 0], "{flags}");
    }

    project.write("orders/events-producer.properties", "bootstrap.servers=k:9092\nacks=all\n");
    project.git(&["add", "orders"]);
    let findings = failing(&project, "--staged --diff-base HEAD");
    assert!(
        findings.len() == 1 && findings[0].starts_with("idempotence-default-not-applied"),
        "{findings:?}"
    );
}

#[test]
fn a_parent_pom_and_a_version_catalog_name_the_release() {
    let project = on_the_release_with_the_bug();
    project.write("settings.gradle", "include 'mail'\n");
    project
        .write("gradle/libs.versions.toml", "[libraries]\nkafka = 'org.apache.kafka:kafka-clients:3.0.0'\n");
    project.write("mail/build.gradle", "dependencies { implementation libs.kafka }\n");
    project.write("mail/src/main/resources/producer.properties", "bootstrap.servers=k:9092\nacks=all\n");
    project.commit();
    project.git(&["sparse-checkout", "set", "--cone", "mail", "orders"]);

    let findings = failing(&project, "--staged");
    let is_the_bug = |finding: &String| finding.starts_with("idempotence-default-not-applied");
    assert!(findings.len() == 2 && findings.iter().all(is_the_bug), "{findings:?}");
}
