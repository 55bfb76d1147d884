//! Tests of `ackward guarantees`, which lists the guarantees of each client.

use serde_json::{Value, json};

use super::{JAVA, PRODUCER, application_yml};
use crate::project::Project;

fn listed_clients(files: &[(&str, &str)], flags: &str) -> Vec<Value> {
    Project::repository(files).json(&format!("guarantees {flags}"))["clients"].as_array().unwrap().clone()
}

#[test]
fn guarantees_depend_on_the_release_and_are_unknown_if_releases_differ() {
    for (release, idempotent) in [
        ("2.8.2", json!(false)),
        ("3.0.0", json!(false)),
        ("3.9.1", json!(true)),
        ("3.0.0,3.9.1", json!(null)),
    ] {
        let found = listed_clients(&[("producer.properties", PRODUCER)], &format!("--client {release}"));
        assert_eq!(found.len(), 1);
        assert_eq!(found[0]["guarantees"]["idempotent"], idempotent, "{release}");
        assert_eq!(found[0]["guarantees"].as_object().unwrap().len(), 4);
    }
}

#[test]
fn a_missing_group_id_does_not_prove_manual_commit() {
    let python = |entries: &str| {
        format!("from confluent_kafka import Consumer\nConsumer({{'group.id': 'g', {entries}}})\n")
    };
    for (name, text, expected) in [
        ("consumer.properties", "bootstrap.servers=k:1\ngroup.id=g\n".into(), json!(false)),
        ("consumer.properties", "bootstrap.servers=k:1\nenable.auto.commit=false\n".into(), json!(true)),
        ("consumer.properties", "bootstrap.servers=k:1\nmax.poll.records=5\n".into(), json!(null)),
        ("app.py", python(""), json!(false)),
        ("app.py", python("'enable.auto.offset.store': False"), json!(true)),
    ] {
        assert_eq!(
            listed_clients(&[(name, &text)], "")[0]["guarantees"]["manual-commit"],
            expected,
            "{text}"
        );
    }
}

#[test]
fn equal_profiles_share_a_row() {
    let text = application_yml("all", &[("dev", "1"), ("prod", "-1"), ("qa | test", "0")]);
    let rows: Vec<Value> = listed_clients(&[("application.yml", &text)], "--client 3.9.1")
        .iter()
        .map(|client| json!([client["profiles"], client["guarantees"]["acks-all"]]))
        .collect();
    assert_eq!(rows, [json!([["default", "prod"], true]), json!([["dev", "qa", "test"], false])]);
}

#[test]
fn incomplete_clients_are_unknown_and_test_clients_are_listed_on_request() {
    let files = [
        ("src/main/java/A.java", &*JAVA.replace("BODY", "p.putAll(extra);")),
        ("src/test/resources/producer.properties", PRODUCER),
        ("templates/producer.properties.j2", "bootstrap.servers={{ b }}\n{% if x %}\nacks=1\n{% endif %}\n"),
    ];
    let found = listed_clients(&files, "");
    assert_eq!(found.len(), 2, "{found:?}");
    for client in &found {
        assert!(client["guarantees"].as_object().unwrap().values().all(Value::is_null), "{client}");
    }
    assert_eq!(
        listed_clients(&files, "--tests").iter().filter(|client| client["evidence"] == "test").count(),
        1
    );
}

#[test]
fn every_format_escapes_values_and_the_table_fits_80_columns() {
    let name = if cfg!(unix) { "=cmd|<b>" } else { "=cmd" };
    let path = format!("{}{name}.properties", "a-long-directory-name/".repeat(6));
    let text = "bootstrap.servers=k:1\ngroup.id==HYPERLINK(1)\nssl.key.password=SECRET\n";
    let project =
        Project::repository(&[(&path, text), ("=producer.properties", "bootstrap.servers=k:1\nacks=1\n")]);
    let output = |format: &str| project.run(&["guarantees", "-v", "--format", format]).completed().out;
    let table = output("text");
    assert!(table.lines().all(|line| line.chars().count() <= 80), "{table}");
    assert!(table.contains("acks-all, idempotent, ordered: acks=1 (line 2)"), "{table}");
    let csv = output("csv");
    let cells: Vec<_> = csv::Reader::from_reader(csv.as_bytes()).records().map(Result::unwrap).collect();
    assert!(
        cells.iter().flatten().all(|cell| !cell.starts_with('=')) && csv.contains("'=HYPERLINK"),
        "{csv}"
    );
    assert!(!output("markdown").contains("<b>") && !output("html").contains("<b>"));
    assert!(
        ["text", "csv", "markdown", "html", "json"].iter().all(|format| !output(format).contains("SECRET"))
    );
    let schema = project.run(&["schema", "guarantees"]).json();
    jsonschema::validate(&schema, &serde_json::from_str(&output("json")).unwrap()).unwrap();
}

#[test]
fn a_client_that_fails_to_start_has_no_guarantee() {
    let text = format!("{PRODUCER}enable.idempotence=true\nacks=1\n");
    let found = listed_clients(&[("producer.properties", &text)], "--client 3.9.1");
    assert!(found[0]["guarantees"].as_object().unwrap().values().all(|holds| holds != true), "{found:?}");
}
