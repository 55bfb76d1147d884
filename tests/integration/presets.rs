//! Tests that presets are frozen: their rules stay in the catalogue, and severities never increase.

use std::collections::BTreeSet;

use ackward::{
    project::{Config, preset::Preset, selection::is_preview},
    rule::{rule, rules},
    source::Source,
};
use sha2::{Digest, Sha256};

use crate::project::Project;

#[test]
fn every_rule_of_a_preset_is_in_the_catalogue() {
    for preset in Preset::ALL {
        let ids: Vec<_> = preset.rules().map(|(id, _)| id).collect();
        assert!(ids.is_sorted() && !ids.is_empty(), "{}", preset.name);
        for id in ids {
            assert!(
                rule(id).is_some(),
                "{} holds {id}, which is gone: a preset is frozen, so the rule has to stay",
                preset.name
            );
        }
    }
}

#[test]
fn a_released_preset_never_changes() {
    for (name, expected) in [
        ("2026.1", 0x94d7_fc62_d7d5_54e4_u64),
        ("2026.2", 0x17cf_2640_981a_53e9),
        ("2026.3", 0x2dbc_c149_a3cf_1c7c),
        ("2026.4", 0xe557_d5bd_9be4_8b5a),
        ("2026.5", 0xafd9_12e9_d23c_7077),
        ("2026.6", 0x27f0_2587_32fc_497b),
        ("2027.1", 0x27f0_2587_32fc_497b),
        ("2027.2", 0x27f0_2587_32fc_497b),
        ("2027.3", 0xc958_2e07_36ea_e84b),
        ("2027.4", 0x6ea9_8b7e_7339_144f),
    ] {
        let mut hash = Sha256::new();
        for (id, severity) in Preset::named(name).unwrap().rules() {
            hash.update(format!("{id}\t{}\n", severity.name()));
        }
        assert_eq!(hash.finalize()[..8], expected.to_be_bytes(), "{name}");
    }
}

#[test]
#[ignore = "the release workflow runs it"]
fn all_presets_are_frozen_before_a_release() {
    for preset in Preset::ALL {
        let rules: Vec<_> =
            preset.rules().map(|(id, severity)| format!("{id}\t{}", severity.name())).collect();
        assert!(
            !preset.is_open(),
            "freeze presets/{}.txt with these lines:\n{}",
            preset.name,
            rules.join("\n")
        );
    }
}

#[test]
fn only_the_newest_preset_can_be_open() {
    let open = |preset: &&Preset| preset.is_open();
    assert!(Preset::ALL.iter().rev().skip(1).find(open).is_none());
    let names: BTreeSet<_> = Preset::ALL.iter().map(|preset| preset.name).collect();
    assert_eq!(names.len(), Preset::ALL.len());
    assert!(names.contains(Preset::DEFAULT.name));
}

#[test]
fn rules_outside_all_presets_are_in_preview() {
    let listed: BTreeSet<_> = Preset::ALL.iter().flat_map(Preset::rules).map(|(id, _)| id).collect();
    for rule in rules() {
        assert_eq!(is_preview(rule), !listed.contains(rule.id), "{}", rule.id);
    }
}

#[test]
fn config_schema_is_valid_and_agrees_with_the_parser() {
    let schema = serde_json::to_value(Config::schema()).unwrap();
    let validator = jsonschema::validator_for(&schema).unwrap();
    let good = [
        "",
        "client = \"3.9.1\"\ncomplete = true\npreset = \"2026.1\"\nselect = [\"all\"]\n[severity]\n\
         crc-check-off = \"info\"\n",
        "[[override]]\npaths = [\"a/*\"]\nrole = \"share-consumer\"\nfail-on = \"never\"\n",
        "[[pipeline]]\nname = \"x\"\nproducer = \"p\"\n[pipeline.transaction]\nrestart = \"3m\"\n\
         headroom = 1.5\n",
    ];
    let bad = [
        "clinet = \"3.9.1\"",
        "client = 3.9",
        "fail-on = \"warn\"",
        "[severity]\nx = \"fatal\"",
        "[[override]]\nrole = \"producer\"",
        "[[override]]\npaths = [\"a\"]\nrole = \"shared\"",
        "[[pipeline]]\nproducer = \"p\"",
    ];
    let as_json = |text: &str| serde_json::to_value(toml::from_str::<toml::Value>(text).unwrap()).unwrap();
    let parses = |text: &str| Config::parse(&Source::new("ackward.toml", text.into())).is_ok();
    for text in good {
        assert!(validator.is_valid(&as_json(text)), "the schema refuses\n{text}");
        assert!(parses(text), "the reader refuses\n{text}");
    }
    for text in bad {
        assert!(!validator.is_valid(&as_json(text)), "the schema takes\n{text}");
        assert!(!parses(text), "the reader takes\n{text}");
    }
}

#[test]
fn a_short_poll_interval_is_a_warning_only_from_2026_6() {
    let project = Project::with(&[(
        "consumer.properties",
        "bootstrap.servers=k:9092\ngroup.id=g\nmax.poll.interval.ms=5000\n",
    )]);
    for number in 1..=6 {
        project.write("ackward.toml", format!("preset = '2026.{number}'\n"));
        let report = project.json("check --client 3.9.1");
        assert_eq!(
            report["findings"][0]["severity"],
            if number == 6 { "warning" } else { "info" },
            "{number}"
        );
    }
}

#[test]
fn doubt_that_0_6_added_starts_with_its_preset() {
    let dead_letters = "spring.cloud.stream.bindings.a-in-0.destination=a\n\
                        spring.cloud.stream.kafka.streams.binder.application-id=a\n\
                        spring.cloud.stream.kafka.streams.binder.deserialization-exception-handler=sendToDlq\n";
    let connector = "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaConnect\nmetadata:\n  name: {{ .Release.Name }}\n\
                     spec:\n  bootstrapServers: k:9092\n---\napiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaConnector\n\
                     metadata:\n  name: sink\n  labels:\n    strimzi.io/cluster: {{ .Release.Name }}\n\
                     spec:\n  class: com.example.JdbcSinkConnector\n  config:\n    topics: a\n";
    for (name, text, reason) in [
        ("application.properties", dead_letters, "the Streams binder builds this producer"),
        ("templates/connect.yaml", connector, "a template names its worker"),
    ] {
        for preset in ["2026.5", "2026.6"] {
            let project = Project::with(&[(name, text), ("ackward.toml", &format!("preset = '{preset}'"))]);
            let run = project.run_line("--client 3.9.1 --require idempotent,manual-commit --format concise");
            assert_eq!(run.out.contains(reason), preset == "2026.6", "{preset}: {}", run.out);
        }
    }
}
