//! Every command reports the same guarantees for a client, and only guarantees that no unread setting could
//! change.

use std::collections::HashMap;

use proptest::{collection::vec, prelude::*, sample::select, test_runner::RngSeed};
use serde_json::Value;

use crate::{lsp::editor::Editor, project::Project, sample::sample_size};

const SETTINGS: [(&str, &str); 11] = [
    ("acks", "all"),
    ("acks", "1"),
    ("acks", "0"),
    ("enable.idempotence", "true"),
    ("enable.idempotence", "false"),
    ("retries", "0"),
    ("retries", "3"),
    ("max.in.flight.requests.per.connection", "1"),
    ("max.in.flight.requests.per.connection", "10"),
    ("transactional.id", "orders"),
    ("transaction.timeout.ms", "90000"),
];

const RELEASES: [&str; 2] = ["2.8.2", "3.9.1"];

type Settings = Vec<(&'static str, &'static str)>;

/// A Java producer that merges an unknown map between two groups of settings.
#[derive(Debug)]
struct Producer {
    before_merge: Settings,
    after_merge: Settings,
    /// Concrete values that a caller could pass as the unknown map.
    arguments: Vec<Settings>,
}

fn arbitrary_producers() -> impl Strategy<Value = Vec<Producer>> {
    let settings = |max_len| vec(select(&SETTINGS[..]), 0..=max_len);
    let producer = (settings(2), settings(3), vec(settings(3), 4))
        .prop_map(|(before_merge, after_merge, arguments)| Producer { before_merge, after_merge, arguments });
    vec(producer, sample_size(8, 40))
}

fn java_source(name: &str, producer: &Producer, argument: Option<&Settings>) -> String {
    let put = |settings: &Settings| -> String {
        settings.iter().flat_map(|(key, value)| ["p.put(\"", key, "\", \"", value, "\");\n"]).collect()
    };
    format!(
        "import java.util.*;\nimport org.apache.kafka.clients.producer.KafkaProducer;\n\
         class {name} {{ Object create(Map<String, Object> extra, Codec codec) {{\nProperties p = new Properties();\n\
         p.put(\"bootstrap.servers\", \"localhost:9092\");\n{}{}{}return new KafkaProducer<>(p, codec, codec); }} }}\n",
        put(&producer.before_merge),
        argument.map_or_else(|| "p.putAll(extra);\n".to_owned(), put),
        put(&producer.after_merge)
    )
}

fn index_by_path(items: &Value) -> HashMap<String, Value> {
    let items = items.as_array().unwrap().iter();
    items.map(|item| (item["path"].as_str().unwrap().to_owned(), item.clone())).collect()
}

/// Returns the guarantee changes that `upgrade` or `diff` reports for `client`. `ends` names the JSON fields
/// of the old and new values.
fn guarantee_changes(client: &Value, ends: [&str; 2]) -> Vec<(String, Value, Value)> {
    let changes = client["guarantees"].as_array().unwrap().iter();
    let mut changes: Vec<_> = changes
        .map(|one| (one["name"].as_str().unwrap().to_owned(), one[ends[0]].clone(), one[ends[1]].clone()))
        .collect();
    changes.sort_by_key(|(name, ..)| name.clone());
    changes
}

proptest! {
    #![proptest_config(ProptestConfig { cases: sample_size(1, 2), rng_seed: RngSeed::Fixed(1), failure_persistence: None, max_shrink_iters: 0, ..ProptestConfig::default() })]

    #[test]
    fn commands_agree_on_guarantees_that_hold_for_any_unread_settings(producers in arbitrary_producers()) {
        let project = Project::repository(&[]);
        for (index, producer) in producers.iter().enumerate() {
            project.write(&format!("open/P{index}.java"), java_source(&format!("P{index}"), producer, None));
            for (call, argument) in producer.arguments.iter().enumerate() {
                let name = format!("P{index}x{call}");
                project.write(&format!("closed/{name}.java"), java_source(&name, producer, Some(argument)));
            }
        }
        let [old, new] = RELEASES;
        let effective = RELEASES.map(|release| index_by_path(&project.json(&format!("effective --client {release} --keys acks"))["files"]));
        let upgrade = index_by_path(&project.json(&format!("upgrade open --from {old} --to {new}"))["files"]);
        let diff = index_by_path(&project.json(&format!("diff open --from {old} --to {new}"))["files"]);
        let simulate = index_by_path(&project.json(&format!("simulate open --client {new} --fault lost-ack"))["runs"]);
        project.write("ackward.toml", format!("client = \"{new}\"\n"));
        let mut editor = Editor::new(project.path());
        for (index, producer) in producers.iter().enumerate() {
            let path = format!("open/P{index}.java");
            let text = java_source(&format!("P{index}"), producer, None);
            if let Some(key) = text.rfind("\"acks\"") {
                let cursor = editor.open_at_cursor(&path, &[&text[..=key], &text[key + 1..]].join("§"));
                let hover = editor.request_at("hover", &path, &cursor)["contents"]["value"].to_string();
                let value = &effective[1][&path]["clients"][0]["settings"][0]["value"];
                let shown = value.as_str().map_or("unknown".into(), |value| format!("`{value}`"));
                prop_assert!(hover.contains(&format!(": {shown} (")), "{} for {:?}", hover, producer);
            }
            let [before, after] = [0, 1].map(|side| effective[side][&path]["clients"][0]["guarantees"].as_object().unwrap());
            for (files, stated) in effective.iter().zip([before, after]) {
                let outcome = &files[&path]["clients"][0]["construction"]["outcome"];
                prop_assert_ne!(outcome, "starts");
                for call in 0..producer.arguments.len() {
                    let real = &files[&format!("closed/P{index}x{call}.java")]["clients"][0];
                    if real["construction"]["outcome"] != "refuses" {
                        prop_assert_ne!(outcome, "refuses", "{:?}", producer);
                        for (name, value) in stated.iter().filter(|(_, value)| !value.is_null()) {
                            prop_assert_eq!(value, &real["guarantees"][name], "{} of {:?}", name, producer);
                        }
                    }
                }
            }
            if producer.after_merge.is_empty() {
                prop_assert!(after.values().all(Value::is_null), "{:?}", producer);
            }
            let mut expected: Vec<_> = before
                .iter()
                .map(|(name, value)| (name.clone(), value.clone(), after[name].clone()))
                .filter(|(_, from, to)| from != to && !from.is_null() && !to.is_null())
                .collect();
            expected.sort_by_key(|(name, ..)| name.clone());
            prop_assert_eq!(&guarantee_changes(&upgrade[&path], ["from", "to"]), &expected, "{:?}", producer);
            prop_assert_eq!(&guarantee_changes(&diff[&path], ["left", "right"]), &expected, "{:?}", producer);
            prop_assert_eq!(&upgrade[&path]["open"], &effective[1][&path]["open"]);
            if let Some(copies) = simulate[&path]["copies"].as_u64() {
                prop_assert_eq!(&after["duplicates_on_retry"], &Value::Bool(copies > 1), "{:?}", producer);
            }
        }
    }
}

#[test]
fn commands_agree_on_templates() {
    for (lines, is_conditional) in [
        ("{% if fast %}\nacks=1\n{% else %}\nacks=all\n{% endif %}", true),
        ("{{- if .Values.safe }}\nacks=all\n{{- end }}", true),
        ("<% if @safe %>\nenable.idempotence=true\n<% end %>", true),
        ("%{ if safe }\nacks=all\n%{ endif }", true),
        ("client.id={{ name }}\nacks=all", false),
    ] {
        let project =
            Project::repository(&[("producer.properties", &format!("bootstrap.servers=k:1\n{lines}\n"))]);
        let expected = if is_conditional { Value::Null } else { Value::Bool(true) };
        for report in [
            &project.json("guarantees --client 3.9.1"),
            &project.json("effective --client 3.9.1")["files"][0],
        ] {
            assert_eq!(report["clients"][0]["guarantees"]["idempotent"], expected, "{lines}");
        }
        for command in ["upgrade", "diff"] {
            let report = project.json(&format!("{command} . --from 2.8.2 --to 3.9.1"));
            assert_eq!(report["files"][0]["guarantees"][0].is_null(), is_conditional, "{command} {lines}");
        }
        let simulation = project.json("simulate --client 3.9.1 --fault lost-ack");
        assert_eq!(simulation["runs"][0]["copies"].is_null(), is_conditional, "{lines}");
    }
}

#[test]
fn no_command_shows_a_default_for_a_partly_read_client() {
    let producer = Producer {
        before_merge: vec![("transactional.id", "a")],
        after_merge: Vec::new(),
        arguments: Vec::new(),
    };
    let project = Project::repository(&[("P.java", &java_source("P", &producer, None))]);
    let window = "txn-window P.java --commit-interval 30s --commit-latency 30s --restart 30s";
    for (line, expected, forbidden) in [
        ("effective --client 3.9.1", "more are unknown", "It starts"),
        ("effective --client 3.9.1 --keys retries", "retries  ?", "2147483647"),
        ("upgrade --from 2.8.2 --to 3.9.1", "only partly read", "no longer"),
        ("diff P.java --from 2.8.2 --to 3.9.1", "other settings", "the same values"),
        ("simulate --client 3.9.1", "depends on the run-time value", "once"),
        (window, "cannot be read", "default"),
    ] {
        let out = project.run_line(line).completed().out;
        assert!(out.contains(expected) && !out.contains(forbidden), "{line}:\n{out}");
    }
    project.run_line(&format!("{window} --check")).assert_status(2);
}

#[test]
fn upgrade_edits_an_inferred_client_only_if_its_file_is_named() {
    let settings = "app.kafka.bootstrap.servers=kafka:9092\napp.kafka.acks=all\napp.kafka.batch.size=1000\n";
    let project = Project::repository(&[("app.properties", settings)]);
    let upgrade = |path| project.run_line(&format!("upgrade {path} --from 3.9.1 --to 4.0.0 --pin --diff"));
    let directory = upgrade(".");
    assert!(
        directory.out.is_empty() && directory.err.contains("name the file to edit it"),
        "{}",
        directory.err
    );
    assert!(upgrade("app.properties").out.contains("+app.kafka.linger.ms=0"));
}

#[test]
fn sasl_settings_unused_in_only_one_profile_are_reported_as_info() {
    let base = "spring.kafka.producer.bootstrap-servers=kafka:9092\nspring.kafka.security.protocol=SASL_SSL\n\
                spring.kafka.properties.sasl.mechanism=SCRAM-SHA-512\n\
                spring.kafka.properties.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule \
                required username=\"app\" password=\"${PASSWORD}\";\n";
    let severities = |files: &[(&str, &str)]| {
        let report = Project::repository(files).json("check --client 3.9.1 --select sasl-settings-unread");
        report["findings"]
            .as_array()
            .unwrap()
            .iter()
            .map(|found| found["severity"].clone())
            .collect::<Vec<_>>()
    };
    let local = ("application-local.properties", "spring.kafka.security.protocol=PLAINTEXT\n");
    assert_eq!(severities(&[("application.properties", base), local]), ["info"]);
    assert_eq!(severities(&[("application.properties", &base.replace("SASL_SSL", "SSL"))]), ["warning"]);
}
