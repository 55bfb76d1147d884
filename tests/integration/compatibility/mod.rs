//! Baselines, suppression comments, rule ids and presets of released versions keep working.

mod releases;

use std::collections::BTreeSet;

use ackward::project::preset::Preset;
use rayon::prelude::*;
use serde_json::{Value, json};

use self::releases::{RELEASES, Release};
use crate::{
    project::Project,
    sample::{one_in, sample_size},
};

const BASELINE: &str = "ackward-baseline.json";

/// Gives the containers that run the module `orders` an unrelated image. From preset 2026.4 they
/// would be its environments, and have its clients instead of the recorded ones.
fn unlink_containers(project: &Project) {
    let (compose, workload) = ("3.9.1/required/compose.yaml", "3.9.1/required/k8s/orders.yaml");
    project.write(compose, project.read(compose).replace("build: orders", "build: other"));
    project.write("3.9.1/required/other/src/main/resources/banner.txt", "");
    project.write(workload, project.read(workload).replace("example/orders", "nginx"));
}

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

fn items<'a>(object: &'a Value, field: &str) -> impl Iterator<Item = &'a Value> + use<'a> {
    object[field].as_array().unwrap_or_else(|| panic!("no list `{field}`")).iter()
}

/// Runs `effective` and formats each client as a row of `clients.tsv`.
fn effective_clients(project: &Project) -> Vec<String> {
    let keys = "acks,enable.idempotence,enable.auto.commit,isolation.level";
    let text = |value: &Value| value.as_str().unwrap_or("?").to_owned();
    let mut rows = Vec::new();
    for file in items(&project.json(&format!("effective --keys {keys}")), "files") {
        for client in items(file, "clients") {
            let fields =
                [&file["path"], &file["role"], &client["client"], &client["construction"]["outcome"]];
            let settings =
                items(client, "settings").map(|one| format!("{}={}", text(&one["key"]), text(&one["value"])));
            let row = format!("{}\t{}", fields.map(text).join("\t"), settings.collect::<Vec<_>>().join(" "));
            rows.push(row.trim_end().to_owned());
        }
    }
    rows
}

#[test]
fn every_command_finds_the_recorded_clients_under_every_preset() {
    let (newest, older) = RELEASES.split_last().unwrap();
    let mut pairs: Vec<_> = older
        .iter()
        .flat_map(|release| [(release, release.preset), (release, Preset::DEFAULT.name)])
        .collect();
    pairs.extend(Preset::ALL.iter().map(|preset| (newest, preset.name)));

    // The sample is the oldest release under its preset.
    let sample: Vec<_> = one_in(pairs.len(), pairs).collect();
    sample.into_par_iter().for_each(|(release, preset)| assert_finds_recorded_clients(release, preset));
}

fn assert_finds_recorded_clients(release: &Release, preset: &str) {
    let commit = release.commit;
    // Corrected result: `role = "producer"` used to turn this file's incoming channel into a second producer.
    let recorded = release.fixture("clients.tsv").replace(
        "both-ways-0/producer.properties\tproducer\t3.9.1\tstarts\tacks=-1 enable.idempotence=true",
        "both-ways-0/producer.properties\tconsumer\t3.9.1\tstarts\tenable.auto.commit=false \
             isolation.level=read_uncommitted",
    );
    // Corrected result: an empty address counted as a failure to start, although a deployment may fill it in.
    let blank = [
        "without-address-0/producer.properties\tproducer\t3.9.1",
        "list-empty-0/producer.properties\tproducer\t4.2.0",
    ];
    let recorded = blank
        .iter()
        .fold(recorded, |text, row| text.replace(&format!("{row}\trefuses"), &format!("{row}\tdepends")));
    let project = release.unpack("project.json");
    let config = project.read("ackward.toml");
    let overrides = &config[config.find("[[").unwrap()..];
    project.write("ackward.toml", format!("preset = '{preset}'\n{overrides}"));
    if commit == "c000bdc" && preset >= "2026.4" {
        unlink_containers(&project);
    }
    let context = format!("{commit} under {preset}");
    // The first preset reads only the Java client and no source code, does not check Spring's conversion of values, and
    // does not link a Compose service to its module.
    let newer = ["\tlibrdkafka-", "/spring-value-invalid-", "/required/compose.yaml", "/src/main/java/"];
    let is_newer = |row: &str| newer.iter().any(|part| row.contains(part));
    // From version 0.4.0, two containers are environments of their module, which older presets do not link.
    let linked = ["/required/compose.yaml", "/required/k8s/orders.yaml"];
    let is_unlinked = |row: &str| {
        release.preset >= "2026.4" && preset < "2026.4" && linked.iter().any(|part| row.contains(part))
    };
    // Several prefixes in one file are clients only from preset 2027.1.
    let is_unread = |row: &str| preset < "2027.1" && row.contains("/several/kafka.properties");
    let is_compared =
        |row: &&str| (preset != "2026.1" || !is_newer(row)) && !is_unlinked(row) && !is_unread(row);
    let found = effective_clients(&project);
    let expected: Vec<_> = recorded.lines().filter(is_compared).collect();
    assert_eq!(
        found.iter().map(String::as_str).filter(is_compared).collect::<Vec<_>>(),
        expected,
        "{context}"
    );

    let paths = |report: &Value| -> BTreeSet<String> {
        items(report, "files").map(|file| file["path"].as_str().unwrap().to_owned()).collect()
    };
    let upgrade = project.json("upgrade --from 2.8.2 --to 3.0.0");
    let simulate = project.run(&["simulate", "--fault", "lost-ack"]).completed().out;
    let checked = paths(&project.json("check"));
    let upgraded = paths(&upgrade);
    for row in expected
        .iter()
        .filter(|row| row.contains("/producer.properties\tproducer\t") && !row.contains("\tlibrdkafka-"))
    {
        let path = row.split('\t').next().unwrap();
        assert!(
            checked.contains(path) && upgraded.contains(path) && simulate.contains(path),
            "{context}: {path}"
        );
    }
}

#[test]
fn commands_read_and_edit_a_directory_under_every_preset() {
    for preset in one_in(3, Preset::ALL) {
        let project = Project::with(&[
            ("ackward.toml", &format!("preset = '{}'\nclient = '3.9.1'", preset.name)),
            ("a/producer.properties", "bootstrap.servers=b:9092\n"),
            ("b/producer.properties", "bootstrap.servers=b:9092\nacks='1'\ntransaction.timeout.ms=5000\n"),
            (".hidden/producer.properties", "acks=1\n"),
        ]);
        let files = |command| items(&project.json(command), "files").count();
        let expected = if preset.name == "2026.1" { 2 } else { 3 };
        assert_eq!([files("check"), files("effective")], [expected; 2], "{}", preset.name);

        let simulation = project.json("simulate a --fault lost-ack --client 2.8.2");
        assert_eq!(simulation["runs"][0]["copies"], 2, "{}", preset.name);

        // The second fix is only found after the first.
        project.run(&["b", "--fix", "--unsafe-fixes"]).completed();
        assert!(project.read("b/producer.properties").contains("acks=all\n"), "{}", preset.name);
        project.run(&["upgrade", "a", "--from", "2.8.2", "--to", "3.9.1", "--pin", "--fix"]).completed();
        assert!(project.read("a/producer.properties").contains("acks=1\n"), "{}", preset.name);
        let diff = project.run(&["diff", "a/producer.properties", "b/producer.properties"]).completed().out;
        assert!(diff.contains("enable.idempotence"), "{}: {diff}", preset.name);
    }
}

#[test]
fn released_baselines_cover_unchanged_files() {
    for release in one_in(RELEASES.len() - 1, &RELEASES) {
        let project = release.unpack("project.json");
        project.write(BASELINE, release.fixture(BASELINE));
        assert_eq!(failures(&project, &["--baseline", BASELINE]), release.missed, "{}", release.commit);
    }
}

#[test]
fn the_released_baseline_of_plain_pairs_covers_them_under_the_newest_preset() {
    let release = &Release::since("20151c2")[0];
    let project = release.unpack("project.json");
    project.write("ackward.toml", project.read("ackward.toml").replace("2027.3", Preset::DEFAULT.name));
    project.write(BASELINE, release.fixture(BASELINE));
    let uncovered = failures(&project, &["3.9.1/pairs"]);
    assert_eq!(
        uncovered.iter().filter(|line| line.ends_with("read-uncommitted-behind-transactions")).count(),
        3
    );
    assert_eq!(failures(&project, &["3.9.1/pairs", "--baseline", BASELINE]), [""; 0]);
}

#[test]
fn released_suppressions_cover_unchanged_files() {
    for release in one_in(RELEASES.len(), &RELEASES) {
        assert_eq!(failures(&release.unpack("suppressed.json"), &[]), release.missed, "{}", release.commit);
    }
}

/// Asserts that `now` has every field of `released`, with the same value. Reasons may be reworded.
fn assert_extends(now: &Value, released: &Value, path: &str) {
    match released {
        Value::Object(fields) => {
            for (name, value) in fields {
                let path = format!("{path}.{name}");
                assert_extends(now.get(name).expect(&path), value, &path);
            }
        }
        // Corrected result: a pause beyond the client's own limits used to get no note.
        Value::Array(_) if path.ends_with("notes") => {
            let [now, released] = [now, released].map(|notes| {
                let mut notes = notes.as_array().unwrap().clone();
                notes.retain(|note| !note["message"].as_str().unwrap().starts_with("the client's limits"));
                Value::from(notes)
            });
            assert_extends(&now, &released, &format!("{path}[..]"));
        }
        Value::Array(items) => {
            assert_eq!(now.as_array().map(Vec::len), Some(items.len()), "{path}");
            for (index, item) in items.iter().enumerate() {
                assert_extends(&now[index], item, &format!("{path}[{index}]"));
            }
        }
        // Corrected result: the longest pause left too little time to reconnect.
        Value::Number(old) if path.ends_with("longest_pause_ms") => {
            assert!(now.is_u64() && now.as_u64() <= old.as_u64(), "{path}");
        }
        Value::String(_) if path.ends_with("because") => assert!(now.is_string(), "{path}"),
        _ => assert_eq!(now, released, "{path}"),
    }
}

#[test]
fn guarantees_output_only_adds_json_fields_and_trailing_csv_columns() {
    /// The released and the present wording of one reason.
    const REWORDED: [&str; 2] = [
        "default true, not applied by 3.0.0 and 3.1.0 (KAFKA-13598); the",
        "3.0.0 and 3.1.0 ignore their own default of true (KAFKA-13598), although the",
    ];
    /// The reasons that were released as "other settings decide it".
    const NAMED: [&str; 3] = ["acks=0 rules it out", "acks=1 rules it out", "retries=0 rules it out"];
    /// The reason of the service `vault`, which is now the line of an override.
    const OVERRIDDEN: [&str; 2] = [
        "acks-all: acks may be set elsewhere (an outside source may load a file of the repository); see producer.properties:1 (line 2); \
         idempotent, ordered: enable.idempotence may be set elsewhere (an outside source may load a file of the repository); see producer.properties:1",
        "acks-all, idempotent, ordered: producer.properties may override acks; see producer.properties:1 \
         (3.9.1/key-unknown-to-spring-1/producer.properties:1)",
    ];
    // A file with only an address has a row only if it is named.
    let command = "guarantees 3.9.1/required 3.9.1/required/plain/kafka.properties 3.1.0";
    let releases = Release::since("c000bdc");
    for release in one_in(releases.len() - 1, releases) {
        let commit = release.commit;
        let project = release.unpack("project.json");
        let recorded = |name| {
            release.fixture(name).replace(REWORDED[0], REWORDED[1]).replace(OVERRIDDEN[0], OVERRIDDEN[1])
        };
        let (config, csv) = (project.read("ackward.toml"), recorded("guarantees.csv"));
        let mut json: Value = serde_json::from_str(&recorded("guarantees.json")).unwrap();
        let rows = json["clients"].as_array_mut().unwrap().iter_mut();
        for row in rows.filter(|row| row["service"] == "vault") {
            row.as_object_mut()
                .unwrap()
                .retain(|name, _| !["decided_by", "policy_findings"].contains(&&**name));
        }
        for preset in [release.preset, Preset::DEFAULT.name].into_iter().skip(sample_size(1, 0)) {
            project.write("ackward.toml", config.replace(release.preset, preset));
            if commit == "c000bdc" && preset != release.preset {
                unlink_containers(&project);
            }
            assert_extends(&project.json(command), &json, &format!("{commit} under {preset}"));
            let now = project.run_line(&format!("{command} --format csv")).completed().out;
            let now = NAMED.iter().fold(now, |text, reason| text.replace(reason, "other settings decide it"));
            assert_eq!(now.lines().count(), csv.lines().count(), "{commit} under {preset}");
            for (now, released) in now.lines().zip(csv.lines()) {
                assert!(
                    format!("{now},").starts_with(&format!("{released},")),
                    "{preset}:\n{now}\n{released}"
                );
            }
        }
    }
}

#[test]
fn a_released_pipeline_gives_the_same_window() {
    for release in one_in(RELEASES.len(), Release::since("a7bde36").iter().rev()) {
        let commit = release.commit;
        let pipeline = match commit {
            "a7bde36" => "ledger",
            "e1573ed" => "till",
            "931d6af" => "relay",
            "ba2e02c" => "refunds",
            _ => "payments",
        };
        let released = serde_json::from_str(&release.fixture("txn-window.json")).unwrap();
        let project = release.unpack("project.json");
        assert_extends(
            &project.json(&format!("txn-window --pipeline {pipeline} --check")),
            &released,
            commit,
        );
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

#[test]
fn a_pinned_preset_gets_no_new_rule_and_no_raised_severity() {
    let streams = "application.id=a\nbootstrap.servers=b:9092\nprocessing.guarantee=exactly_once_v2\n\
                   main.consumer.isolation.level=read_uncommitted";
    let project = Project::with(&[
        ("ackward.toml", "client = '3.0.0'"),
        ("p.properties", "acks=all"),
        ("s.properties", streams),
    ]);
    let new_rule = "s.properties exactly-once-reads-uncommitted";
    assert_eq!(failures(&project, &[]), ["p.properties idempotence-default-not-applied", new_rule]);
    assert_eq!(failures(&project, &["--select", "group:streams"]), [new_rule]);

    project.write("ackward.toml", "client = '3.0.0'\npreset = '2026.1'");
    for args in [&[][..], &["--select", "all"], &["--select", "group:streams"], &["--preview"]] {
        assert_eq!(failures(&project, args), [""; 0], "{args:?}");
    }
    assert_eq!(failures(&project, &["--select", "exactly-once-reads-uncommitted"]), [new_rule]);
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
