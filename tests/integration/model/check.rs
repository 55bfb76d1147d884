//! Findings, fixes, suppressions and baselines of clients that span several files.

use super::support::{output, problems};
use crate::project::Project;

const BASE: &str = "application.properties";
const PROD: &str = "application-prod.properties";
const NOTHING: [&str; 0] = [];

/// Creates a project whose base file has a value that is invalid only with the `prod` profile.
fn project_with_conflict() -> Project {
    Project::repository(&[
        ("ackward.toml", "client = '2.8.2'\n"),
        (
            BASE,
            "spring.kafka.producer.acks=1\nspring.kafka.producer.properties.max.in.flight.requests.per.connection=1\n",
        ),
        (PROD, "spring.kafka.producer.properties.enable.idempotence=true\n"),
    ])
}

#[test]
fn a_finding_is_reported_in_the_file_that_sets_the_value() {
    let project = project_with_conflict();
    for path in [".", BASE, PROD] {
        assert_eq!(
            problems(&project, path),
            ["application.properties:1 idempotence-without-acks-all"],
            "{path}"
        );
    }
    assert_eq!(problems(&project, "--profile dev"), NOTHING);
}

#[test]
fn checking_a_profile_file_ignores_other_profiles() {
    let project = Project::repository(&[
        ("ackward.toml", "client = '3.9.1'"),
        (BASE, "spring.kafka.producer.acks=all\n"),
        (PROD, "spring.kafka.producer.retries=3\n"),
        ("application-dev.properties", "spring.kafka.producer.acks=7\n"),
    ]);
    assert_eq!(problems(&project, PROD), NOTHING);
    assert_eq!(problems(&project, BASE).len(), 1);
}

#[test]
fn a_fix_edits_only_requested_files() {
    let project = project_with_conflict();
    let valid = project.read(BASE);
    output(&project, "--fix --unsafe-fixes");
    assert_eq!(project.read(BASE), valid, "only one profile has the mistake");
    let before = valid + &project.read(PROD);
    project.write(BASE, &before);
    output(&project, &format!("--fix --unsafe-fixes {PROD}"));
    output(&project, "--fix");
    assert_eq!(project.read(BASE), before);
    output(&project, "--fix --unsafe-fixes");
    assert_eq!(project.read(BASE), before.replace("acks=1", "acks=all"));
}

#[test]
fn a_suppression_works_from_every_file_of_the_client() {
    let project = project_with_conflict();
    output(&project, "--add-suppressions=known --fail-on info");
    for path in [".", BASE, PROD] {
        assert_eq!(project.json(&format!("check {path}"))["findings"], serde_json::json!([]), "{path}");
    }
}

#[test]
fn shrinking_a_baseline_from_one_file_keeps_the_entries_of_other_clients() {
    let project = project_with_conflict();
    project.write(BASE, &(project.read(BASE) + "spring.kafka.producer.properties.linger.ms=x\n"));
    project.write(PROD, &(project.read(PROD) + "spring.kafka.producer.properties.linger.ms=5\n"));
    assert_eq!((problems(&project, ".").len(), problems(&project, PROD).len()), (2, 1));
    output(&project, "--write-baseline");
    assert_eq!(
        problems(&project, &format!("{PROD} --baseline ackward-baseline.json --write-baseline")),
        NOTHING
    );
    assert_eq!(problems(&project, "--baseline ackward-baseline.json"), NOTHING);
}

#[test]
fn an_excluded_file_gets_no_findings_but_still_contributes() {
    let project = Project::repository(&[
        (
            BASE,
            "spring.kafka.producer.properties.enable.idempotence=true\nspring.kafka.producer.properties.lingr.ms=1\n",
        ),
        (PROD, "spring.kafka.producer.acks=1\n"),
    ]);
    assert_eq!(
        problems(&project, &format!("--exclude {BASE}")),
        ["application-prod.properties:1 idempotence-without-acks-all"]
    );
}

#[test]
fn a_missing_or_circular_import_is_reported_and_causes_no_error() {
    let settings = "spring.kafka.producer.acks=1\nspring.kafka.producer.properties.enable.idempotence=true\n";
    let project =
        Project::repository(&[(BASE, &format!("spring.config.import=file:kafka.properties\n{settings}"))]);
    let report = project.json("check");
    assert_eq!((&report["summary"]["errors"], &report["not_checked"][0]["path"]), (&0.into(), &BASE.into()));
    project.write(
        "kafka.properties",
        format!("spring.config.import=file:{BASE}\nspring.kafka.producer.acks=all\n"),
    );
    assert_eq!(project.json("check")["summary"]["errors"], 0);
}

#[test]
fn checking_a_build_or_project_file_checks_the_clients_in_its_directory() {
    let gradle = "dependencies { implementation 'org.apache.kafka:kafka-clients:3.9.1' }\n";
    let producer = "bootstrap.servers=b:9092\nacks=1\n";
    let project = Project::repository(&[
        ("ackward.toml", ""),
        ("a/build.gradle", gradle),
        ("a/gradle/libs.versions.toml", ""),
        ("a/src/producer.properties", producer),
        ("b/producer.properties", producer),
    ]);
    for path in ["a/build.gradle", "a/gradle/libs.versions.toml"] {
        assert_eq!(problems(&project, path), ["a/src/producer.properties:2 idempotence-silently-off"]);
    }
    assert_eq!(problems(&project, "ackward.toml"), problems(&project, "."));
}

#[test]
fn producer_and_consumer_are_paired_only_if_they_share_brokers_and_are_unique() {
    let consumer = |brokers| format!("bootstrap.servers={brokers}\ngroup.id=g\nenable.auto.commit=false\n");
    let project =
        Project::repository(&[("p.properties", "bootstrap.servers=a:9092,b:9092\ntransactional.id=t\n")]);
    let counts = || {
        [".", "p.properties", "c.properties", "c.properties p.properties"]
            .map(|paths| problems(&project, paths).len())
    };
    project.write("c.properties", consumer("other:9092"));
    assert_eq!(counts(), [0; 4]);
    project.write("c.properties", consumer("b:9092, a:9092"));
    assert_eq!(counts(), [1; 4]);
    project.write("d.properties", consumer("a:9092,b:9092"));
    assert_eq!(counts(), [0; 4]);
}
