//! Settings that are not known to be a whole, real client get no guarantee from a default.

use super::guarantee_cells;
use crate::project::{PRODUCER, Project, failing};

const MAP: &str = "kafka_relay:\n  producer_properties:\n    linger.ms: 40\n    batch.size: 32768\n";
const INI: &str = "[other]\na=b\n[producer]\nbootstrap.servers=kafka:9092\nbuffer.memory=1000000\n";
const PREFIXED: &str = "relay.kafka.bootstrap.servers=kafka:9092\nrelay.kafka.linger.ms=5\n";

#[test]
fn only_written_settings_prove_a_guarantee_of_a_fragment() {
    for (name, text, flags, expected) in [
        ("relay.yaml", MAP.to_owned(), "", "unknown/unknown"),
        ("relay.yaml", format!("{MAP}    acks: all\n"), "", "yes/unknown"),
        ("relay.yaml", format!("{MAP}    acks: 1\n"), "", "no/no"),
        ("relay.yaml", format!("{MAP}    enable.idempotence: true\n"), "", "yes/yes"),
        ("relay.conf", format!("[other]\na=b\n[producer]\n{PRODUCER}"), "--complete", "yes/yes"),
        ("relay.conf", INI.into(), "", "unknown/unknown"),
        ("relay.properties", PREFIXED.into(), "", "unknown/unknown"),
        (
            "producer.properties",
            "metadata.broker.list=kafka:9092\nproducer.type=sync\n".into(),
            "",
            "unknown/unknown",
        ),
        ("producer.properties", "linger.ms=5\n".into(), "", "yes/yes"),
    ] {
        let project = Project::with(&[(name, &text)]);
        let cells =
            guarantee_cells(&project, &format!("--client 3.9.1 {flags}"), &["acks-all", "idempotent"]);
        assert_eq!(cells, expected, "{name} {flags}\n{text}");
    }
}

#[test]
fn help_names_the_line_that_proves_the_guarantee() {
    let report = Project::with(&[("relay.yaml", MAP)]).json("check --client 3.9.1 --require idempotent");
    let help = report["findings"][0]["help"].as_str().unwrap();
    assert!(help.starts_with("set enable.idempotence=true in this section"), "{help}");
}

#[test]
fn a_finding_about_a_section_is_at_its_first_key_unless_a_comment_covers_the_first_line() {
    let section =
        "http.retries=3\ndebug=true\nkafka.bootstrap.servers=k:9092\nkafka.acks=all\nkafka.linger.ms=20\n";
    let command = "check --client 3.9.1 --require idempotent";

    let project = Project::with(&[("base.properties", section)]);
    assert_eq!(failing(&project, command), ["requirement-not-proved base.properties:3"]);

    project.write(
        "base.properties",
        format!("# ackward: ignore[requirement-not-proved] set in code\n{section}"),
    );
    assert_eq!(failing(&project, command), [""; 0]);
}
