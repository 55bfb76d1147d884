//! `effective`, `diff`, `upgrade` and `txn-window` use the same assembled clients as `check`.

use serde_json::{Value, json};

use super::support::{SINK, output};
use crate::project::Project;

const BASE: &str = "application.properties";
const PROD: &str = "application-prod.properties";
const PRODUCER: &str = "spring.kafka.producer.properties";

fn find_producer(report: &Value) -> &Value {
    report["files"].as_array().unwrap().iter().find(|file| file["role"] == "producer").unwrap()
}

#[test]
fn effective_shows_where_a_value_is_set_and_what_it_overrides() {
    let project = Project::repository(&[
        (BASE, &format!("{PRODUCER}.acks=1\n{PRODUCER}.linger.ms=20\n{PRODUCER}.ssl.key.password=SECRET\n")),
        (PROD, &format!("{PRODUCER}.linger.ms=50\n{PRODUCER}.ssl.key.password=other\n")),
        ("application-fast.properties", &format!("{PRODUCER}.linger.ms=1\n")),
    ]);
    let report = project.json("effective --profile fast,prod --keys acks,linger.ms");
    let settings = &find_producer(&report)["clients"][0]["settings"];
    assert_eq!(find_producer(&report)["profile"], "fast,prod");
    assert_eq!(json!([settings[0]["path"], settings[0]["line"]]), json!([BASE, 1]));
    assert_eq!(json!([settings[1]["path"], settings[1]["value"]]), json!([PROD, "50"]));
    let lower = json!([
        {"value": "1", "path": "application-fast.properties", "line": 1},
        {"value": "20", "path": BASE, "line": 2},
    ]);
    assert_eq!(settings[1]["overrides"], lower);
    let text = output(&project, &format!("effective {PROD}"));
    assert!(text.contains("(profile prod)") && text.contains("application.properties:1"), "{text}");
    assert!(!(text + &output(&project, "effective --format json")).contains("SECRET"));
}

#[test]
fn effective_omits_guarantees_that_unread_settings_could_change() {
    let project = Project::repository(&[(
        BASE,
        &format!("spring.config.import=configserver:http://c\n{PRODUCER}.linger.ms=5\n"),
    )]);
    let report = project.json("effective --keys acks");
    let client = &find_producer(&report)["clients"][0];
    assert_eq!(
        json!([client["guarantees"]["idempotent"], client["settings"][0]["may_change"]]),
        json!([null, true])
    );
    let before = project.read(BASE);
    output(&project, "upgrade --from 3.9.1 --pin --fix");
    assert_eq!(project.read(BASE), before);
}

#[test]
fn every_command_uses_the_worker_release_for_connect_files() {
    let project = Project::repository(&[
        (
            "compose.yaml",
            "services:\n  c:\n    image: confluentinc/cp-kafka-connect:7.6.0\n    env_file: c.env\n",
        ),
        ("c.env", "CONNECT_BOOTSTRAP_SERVERS=b:9092\nCONNECT_GROUP_ID=g\nCONNECT_PRODUCER_ACKS=1\n"),
        ("sink.json", SINK),
    ]);
    for path in ["c.env", "sink.json"] {
        let first = |command: &str| project.json(&format!("{command} {path}"))["files"][0].clone();
        let releases = json!([
            first("check")["clients"][0],
            first("effective")["clients"][0]["client"],
            first("upgrade")["from"]
        ]);
        assert_eq!(releases, json!(["3.6.0", "3.6.0", "3.6.0"]), "{path}");
    }
}

#[test]
fn pinning_preserves_the_values_of_every_profile() {
    let values = |project: &Project, release: &str| {
        ["none", "prod,dev", "dev,prod"].map(|profiles| {
            let report =
                project.json(&format!("effective --client {release} --profile {profiles} --keys linger.ms"));
            find_producer(&report)["clients"][0]["settings"][0]["value"].clone()
        })
    };
    let dev = "application-dev.properties";
    for (file, prefix) in [
        (BASE, PRODUCER),
        (BASE, "spring.kafka.properties"),
        (PROD, PRODUCER),
        (PROD, "spring.kafka.properties"),
    ] {
        for paths in [".", dev] {
            let project = Project::repository(
                &[BASE, PROD, dev].map(|name| (name, "spring.kafka.producer.acks=all\n")),
            );
            project.write(file, format!("{}{prefix}.linger.ms=20\n", project.read(file)));
            let before = values(&project, "3.9.1");
            output(&project, &format!("upgrade --from 3.9.1 --to 4.0.0 --pin --fix {paths}"));
            assert_eq!(values(&project, "3.9.1"), before, "{prefix} in {file}, upgrading {paths}");
            if (prefix, paths) == (PRODUCER, ".") {
                assert_eq!(values(&project, "4.0.0"), before, "{prefix} in {file}");
            }
        }
    }
}

#[test]
fn adopt_keeps_a_default_that_overrides_another_value() {
    let line = format!("{PRODUCER}.linger.ms=5\n");
    let project = Project::repository(&[(BASE, &format!("{PRODUCER}.linger.ms=20\n")), (PROD, &line)]);
    output(&project, "upgrade --from 3.9.1 --to 4.0.0 --adopt --fix");
    assert_eq!(project.read(PROD), line);
}

#[test]
fn diff_of_profiles_includes_inherited_settings() {
    let project = Project::repository(&[
        (BASE, &format!("{PRODUCER}.linger.ms=20\n{PRODUCER}.batch.size=100\n")),
        (PROD, &format!("{PRODUCER}.linger.ms=50\n")),
    ]);
    let report = project.json(&format!("diff {BASE} {PROD}"));
    let changed: Vec<&Value> =
        find_producer(&report)["values"].as_array().unwrap().iter().map(|one| &one["key"]).collect();
    assert_eq!(changed, ["linger.ms"]);
}

#[test]
fn txn_window_takes_the_timeout_from_the_layer_that_sets_it() {
    let project = Project::repository(&[
        (
            BASE,
            &format!(
                "spring.kafka.producer.transaction-id-prefix=t-\n{PRODUCER}.transaction.timeout.ms=90000\n"
            ),
        ),
        (PROD, &format!("{PRODUCER}.linger.ms=50\n")),
        ("application-slow.properties", &format!("{PRODUCER}.transaction.timeout.ms=300000\n")),
    ]);
    for (args, timeout) in
        [(BASE, 90_000), (PROD, 90_000), ("application.properties --profile slow", 300_000)]
    {
        let report = project
            .json(&format!("txn-window {args} --commit-interval 1s --commit-latency 1s --restart 10s"));
        assert_eq!(report["inputs"]["timeout_ms"], timeout, "{args}");
    }
}
