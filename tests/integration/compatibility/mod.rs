//! Baselines, suppression comments, rule ids and `ackward.toml` files of released versions keep working.

mod releases;

use serde_json::json;

use self::releases::RELEASES;
use crate::project::Project;

const BASELINE: &str = "ackward-baseline.json";

/// Returns each warning and error as `path rule`.
fn failures(project: &Project, args: &[&str]) -> Vec<String> {
    let report = project.run(&[args, &["--format", "json"]].concat()).completed().json();
    assert_ne!(report["summary"]["files"], 0);
    let findings = report["findings"].as_array().expect("a list").iter();
    findings
        .filter(|finding| finding["severity"] != "info")
        .map(|finding| format!("{} {}", finding["path"], finding["rule"]).replace('"', ""))
        .collect()
}

#[test]
fn released_baselines_cover_unchanged_files() {
    for release in &RELEASES {
        let project = release.unpack("project.json");
        project.write(BASELINE, release.fixture(BASELINE));
        assert_eq!(failures(&project, &["--baseline", BASELINE]), release.missed, "{}", release.commit);
    }
}

#[test]
fn released_suppressions_cover_unchanged_files() {
    for release in &RELEASES {
        // This project leaves out the files that take no comment, so the override of a release may match nothing.
        let mut found = failures(&release.unpack("suppressed.json"), &[]);
        found.retain(|finding| finding != "ackward.toml requirement-not-proved");
        assert_eq!(found, release.missed, "{}", release.commit);
    }
}

#[test]
fn a_baseline_of_another_version_covers_only_the_recorded_value() {
    let entry = json!({"path": "p.properties", "rule": "idempotence-silently-off", "role": "producer", "keys": {"acks": "1"}, "new": 1});
    let baseline = json!({"version": 1, "findings": [entry], "new": 1}).to_string();
    for (text, reported) in [("acks=1", 0), ("acks=0", 1), ("acks=1\nacks=0", 2)] {
        let project = Project::with(&[(BASELINE, &baseline), ("p.properties", text)]);
        assert_eq!(failures(&project, &["--baseline", BASELINE]).len(), reported, "{text}");
    }
}

#[test]
fn one_baseline_entry_covers_a_mistake_that_is_an_error_on_one_release_and_a_warning_on_another() {
    let (key, class) = ("default.key.serde", "org.apache.kafka.common.serialization.StringSerializer");
    let entry = json!({"path": "s.properties", "rule": "streams-class-unusable", "role": "streams", "keys": {key: class}});
    let settings = format!("bootstrap.servers=a:9092,b:9092\napplication.id=a\n{key}={class}\n");
    let project = Project::with(&[
        ("ackward.toml", "client = '2.8.2,3.9.1'"),
        ("s.properties", &settings),
        (BASELINE, &json!({"version": 1, "findings": [entry]}).to_string()),
    ]);
    assert_eq!(failures(&project, &[]), ["s.properties streams-class-unusable"; 2]);
    assert_eq!(failures(&project, &["--baseline", BASELINE]), [""; 0]);

    project.write("s.properties", format!("{settings}default.value.serde={class}\n"));
    assert_eq!(failures(&project, &["--baseline", BASELINE]), ["s.properties streams-class-unusable"; 2]);
}

#[test]
fn removed_rule_id_matches_only_its_original_findings() {
    let project = Project::with(&[
        ("producer.properties", "acks=2"),
        ("worker.properties", "group.id=c\nconfig.storage.topic=t\nproducer.acks=2"),
    ]);
    assert_eq!(
        failures(&project, &["--select", "client-value-refused"]),
        ["worker.properties value-not-accepted"]
    );
    let plain = ["producer.properties value-not-accepted"];
    assert_eq!(failures(&project, &["--ignore", "client-value-refused"]), plain);
    let others = "connect-task-refuses,connect-value-refused,list-empty,streams-exactly-once-contradicted";
    assert_eq!(failures(&project, &["--select", others]), [""; 0]);
    project.write("ackward.toml", "severity.client-value-refused = 'info'");
    assert_eq!(failures(&project, &[]), plain);
}

/// Version 0.1 reported a conflict between a profile and its base file in the profile's file.
#[test]
fn finding_that_moved_to_the_base_file_stays_suppressed() {
    let (profile, rule) = ("application-p.properties", "idempotence-without-acks-all");
    let key = "spring.kafka.producer.properties.enable.idempotence";
    let entry =
        json!({"path": profile, "rule": rule, "role": "producer", "keys": {"acks": null, key: "true"}});
    let project = Project::with(&[
        ("application.properties", "spring.kafka.producer.acks=1"),
        (profile, &format!("{key}=true")),
        (BASELINE, &json!({"version": 1, "findings": [entry]}).to_string()),
    ]);
    assert_eq!(failures(&project, &["--select", rule]).len(), 1);
    assert_eq!(failures(&project, &["--select", rule, "--baseline", BASELINE]), [""; 0]);
    project.write(profile, format!("# ackward: ignore[{rule}] accepted\n{key}=true"));
    assert_eq!(failures(&project, &["--select", rule]), [""; 0]);
}
