//! Writing a baseline keeps what people added to it.

use serde_json::{Value, json};

use super::{FILE, SAFE, WEAK, assert_has, output};
use crate::project::Project;

pub(super) const BASELINE: &str = "ackward-baseline.json";

pub(super) fn entry(fields: &Value) -> Value {
    let mut entry = json!({ "path": FILE, "rule": "idempotence-silently-off", "role": "producer", "keys": { "acks": "1", "enable.idempotence": null } });
    entry.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());
    entry
}

pub(super) fn project(entries: &[Value]) -> Project {
    let baseline = json!({ "version": 1, "owner": "platform", "findings": entries });
    Project::with(&[
        ("ackward.toml", "client = '3.9.1'\nbaseline = 'ackward-baseline.json'\n"),
        (FILE, WEAK),
        (BASELINE, &serde_json::to_string_pretty(&baseline).unwrap()),
    ])
}

pub(super) fn entries(project: &Project) -> Vec<Value> {
    let baseline: Value = serde_json::from_str(&project.read(BASELINE)).unwrap();
    assert_eq!((&baseline["version"], &baseline["owner"]), (&json!(1), &json!("platform")));
    baseline["findings"].as_array().unwrap().clone()
}

#[test]
fn every_way_to_write_keeps_every_field() {
    let kept = entry(&json!({ "reason": "metrics only", "until": "9999-01-31", "ticket": { "id": 7 } }));
    let project = project(std::slice::from_ref(&kept));
    project.commit();
    project.write("other/producer.properties", WEAK);
    for flags in
        ["--baseline ackward-baseline.json", "--diff-base HEAD", "--select duplicate-key", "other", ""]
    {
        project.run_line(&format!("check {flags} --write-baseline")).completed();
        assert!(entries(&project).contains(&kept), "{flags}: {:?}", entries(&project));
    }
    assert_eq!(entries(&project).len(), 2);
}

#[test]
fn an_entry_that_another_version_wrote_keeps_its_fields() {
    for fields in
        [json!({ "reason": "metrics only", "keys": { "acks": "1" } }), json!({ "keys": { "acks": "1" } })]
    {
        let project = project(&[entry(&fields)]);
        output(&project, "check --write-baseline --reason other", 0);
        assert_eq!(entries(&project), [entry(&fields)]);
    }
}

#[test]
fn equal_entries_keep_their_own_reasons() {
    let both = ["first", "second"].map(|reason| entry(&json!({ "reason": reason })));
    let project = project(&both);
    project.write("other/producer.properties", SAFE);
    output(&project, "check other --write-baseline", 0);
    assert_eq!(entries(&project), both);

    output(&project, "check --write-baseline", 0);
    assert_eq!(entries(&project), both[..1]);
}

#[test]
fn a_moved_file_keeps_its_date_and_another_value_does_not() {
    let project = project(&[entry(&json!({ "until": "9999-01-31", "keys": { "acks": "1" } }))]);
    project.commit();
    project.git(&["mv", FILE, "orders-producer.properties"]);
    output(&project, "check --diff-base HEAD --write-baseline", 0);
    assert_eq!(
        entries(&project),
        [entry(&json!({ "path": "orders-producer.properties", "until": "9999-01-31" }))]
    );

    project.write("orders-producer.properties", WEAK.replace("acks=1", "acks=0"));
    output(&project, "check --write-baseline", 0);
    assert!(entries(&project).iter().all(|entry| entry.get("until").is_none()));
}

#[test]
fn a_reason_goes_to_the_new_entries_only() {
    for base in [&[][..], &["--diff-base", "HEAD"]] {
        let project = project(&[entry(&json!({}))]);
        project.commit();
        project.write("new/producer.properties", WEAK);
        project
            .run(&[base, &["--write-baseline", "--reason", "until=9999-01-31 migrating"]].concat())
            .assert_status(0);

        let added =
            json!({ "path": "new/producer.properties", "reason": "migrating", "until": "9999-01-31" });
        assert_eq!(entries(&project), [entry(&added), entry(&json!({}))]);
        assert_has(&output(&project, "check --show-suppressed", 0), "(reason: migrating; until 9999-01-31)");
        assert_has(&output(&project, "guarantees --format markdown", 0), "migrating; until 9999-01-31");
        assert_has(
            &project.json("check --show-suppressed")["suppressed"].to_string(),
            r#""until":"9999-01-31""#,
        );
    }
}

#[test]
fn a_new_exception_needs_a_reason_and_a_day_to_come() {
    let project = project(&[]);
    for reason in
        ["until=2020-01-31 late", "until=soon migrating", "until=9999-01-31", "until=9999-01-31 REASON"]
    {
        project.run(&["--write-baseline", "--reason", reason]).assert_status(2);
        project.run(&[&format!("--add-suppressions={reason}")]).assert_status(2);
    }
    output(&project, "check --reason why", 2);
    assert_eq!((entries(&project), project.read(FILE)), (vec![], WEAK.into()));
}

#[test]
fn the_reason_for_another_file_does_not_extend_a_moved_entry() {
    let project = project(&[entry(&json!({ "until": "9998-01-31", "reason": "first" }))]);
    project.commit();
    project.git(&["mv", FILE, "a-producer.properties"]);
    project.run(&["--write-baseline", "--reason", "until=9999-01-31 second"]).assert_status(0);
    let moved = json!({ "path": "a-producer.properties", "until": "9998-01-31", "reason": "first" });
    assert_eq!(entries(&project), [entry(&moved)]);
}

#[test]
fn only_the_successor_of_a_missing_file_takes_its_fields() {
    let first = json!({ "until": "9998-01-31", "reason": "first" });
    let old = format!("{WEAK}client.id=orders\n");
    let other = "bootstrap.servers=pay:9092\nacks=1\nclient.id=pay\n";
    let reasons = |files: &[(&str, &str)], is_committed: bool| {
        let project = project(&[entry(&first)]);
        project.write(FILE, &old);
        project.commit();
        std::fs::remove_file(project.path().join(FILE)).unwrap();
        for (path, text) in files {
            project.write(path, text);
        }
        if is_committed {
            project.commit();
        }
        project.run(&["--write-baseline", "--reason", "second"]).assert_status(0);
        entries(&project).iter().map(|entry| entry["reason"].as_str().unwrap().to_owned()).collect::<Vec<_>>()
    };

    for is_committed in [false, true] {
        assert_eq!(reasons(&[("pay/producer.properties", other)], is_committed), ["second"]);
        let copies = [("a/producer.properties", &*old), ("payments/producer.properties", &old)];
        assert_eq!(reasons(&copies, is_committed), ["first", "second"]);
    }
}

#[test]
fn an_old_file_is_no_successor() {
    let project = project(&[entry(&json!({ "reason": "first" }))]);
    project.write("a/producer.properties", WEAK);
    project.commit();
    project.git(&["rm", "-q", FILE]);
    output(&project, "check --write-baseline", 0);
    assert_eq!(entries(&project), [entry(&json!({ "path": "a/producer.properties" }))]);
}

#[test]
fn a_possible_move_keeps_its_date_unless_a_reason_is_given() {
    let longer = format!("{WEAK}# a\n# b\n# c\nlinger.ms=5\n");
    for is_known_to_git in [false, true] {
        for (flags, until) in [(&[][..], "9999-01-31"), (&["--reason", "until=9998-01-31 new"], "9998-01-31")]
        {
            let project = project(&[entry(&json!({ "until": "9999-01-31" }))]);
            if is_known_to_git {
                project.commit();
            }
            std::fs::remove_file(project.path().join(FILE)).unwrap();
            project.write("a/producer.properties", &longer);
            project.run(&[&["--write-baseline"], flags].concat()).assert_status(0);
            assert_eq!(entries(&project)[0]["until"], until);
        }
    }
}

#[test]
fn without_the_old_text_a_date_goes_to_the_path_with_the_same_end() {
    let project = project(&[entry(&json!({ "path": "orders/producer.properties", "until": "9999-01-31" }))]);
    std::fs::remove_file(project.path().join(FILE)).unwrap();
    project.write("pay/producer.properties", WEAK);
    project.write("services/orders/producer.properties", WEAK);
    output(&project, "check --write-baseline", 0);
    let has_date: Vec<_> = entries(&project).iter().map(|entry| entry.get("until").is_some()).collect();
    assert_eq!(has_date, [false, true]);
}
