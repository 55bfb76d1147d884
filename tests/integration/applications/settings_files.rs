//! Tests that settings which are not a client of their own have no row, but are still checked.

use super::{items, text};
use crate::project::Project;

const CODE: &str = "src/main/java/A.java";
const RESOURCE: &str = "src/main/resources/producer.properties";
const LOAD: &str = "p.load(new java.io.FileInputStream(\"./producer.properties\"));";
const LOAD_ANY: &str = "p.load(new java.io.FileInputStream(a[0]));";
const SERIALIZERS: &str = "p.put(\"key.serializer\", \"a.B\"); p.put(\"value.serializer\", \"a.B\");";

fn producer(statements: &str) -> String {
    format!(
        "import java.util.Properties;\nimport org.apache.kafka.clients.producer.KafkaProducer;\n\
         class A {{ public static void main(String[] a) {{ Properties p = new Properties();\n\
         p.put(\"bootstrap.servers\", \"k:9092\"); {statements} new KafkaProducer<>(p); }} }}"
    )
}

fn roles_in(project: &Project, scope: &str, path: &str) -> Vec<String> {
    let report = project.json(&format!("guarantees --client 3.9.1 {scope}"));
    let rows = items(&report["clients"]).iter().filter(|row| row["path"] == path);
    rows.map(|row| text(&row["role"]).to_owned()).collect()
}

#[test]
fn file_has_no_row_if_nothing_loads_it_or_it_only_feeds_a_listed_client() {
    let overridden = format!("{LOAD} p.put(\"acks\", \"1\");");
    for (path, setting, statements, rows) in [
        (RESOURCE, "acks=1", "", 0),
        (RESOURCE, "acks=1", LOAD_ANY, 1),
        ("src/main/resources/consumer.properties", "group.id=a", "", 1),
        ("deploy/producer.properties", "linger.ms=5", "", 1),
        ("deploy/producer.properties", "linger.ms=5", LOAD, 0),
        ("deploy/producer.properties", "acks=1", LOAD, 0),
        ("deploy/producer.properties", "acks=all", &overridden, 0),
        ("other/src/main/resources/producer.properties", "linger.ms=5", LOAD, 1),
    ] {
        let settings = format!("bootstrap.servers=k:9092\n{setting}\n");
        let project = Project::repository(&[(CODE, &producer(statements)), (path, &settings)]);
        assert_eq!(roles_in(&project, ".", path).len(), rows, "{path} {setting} {statements}");
        assert_eq!(roles_in(&project, ".", CODE), ["producer"]);
        assert_eq!(roles_in(&project, path, path).len(), 1);
    }
}

#[test]
fn file_without_a_row_is_still_checked() {
    let project =
        Project::repository(&[(CODE, &producer("")), (RESOURCE, "bootstrap.servers=k:9092\nacks=1\n")]);
    for scope in [".", RESOURCE] {
        let report = project.json(&format!("check --client 3.9.1 --require acks-all {scope}"));
        for rule in ["idempotence-silently-off", "requirement-not-met"] {
            assert!(items(&report["findings"]).iter().any(|found| found["rule"] == rule), "{rule}");
        }
    }
}

#[test]
fn loaded_file_and_its_code_are_one_client_with_one_finding() {
    let load = "p.load(A.class.getResourceAsStream(\"/producer.properties\"));";
    for (key, value, expected) in [
        ("linger.ms", "5", Some("idempotence-silently-off:2")),
        ("retries", "0", Some("idempotence-silently-off:2")),
        ("enable.idempotence", "true", Some("idempotence-without-acks-all:2")),
        ("acks", "all", None),
    ] {
        let code = producer(&format!("{load} p.put(\"{key}\", \"{value}\"); {SERIALIZERS}"));
        let project = Project::repository(&[(CODE, &code), (RESOURCE, "bootstrap.servers=k:9092\nacks=1\n")]);
        for scope in [".", CODE, RESOURCE] {
            let findings = project.run_line(&format!("{scope} --client 3.9.1 --format json")).findings();
            assert_eq!(findings, Vec::from_iter(expected), "{key} {scope}");
            assert!(
                project.run_line(&format!("{scope} --client 3.9.1")).out.contains(" 1 producer"),
                "{key} {scope}"
            );
        }
        let status = project.run_line("--client 3.9.1 --require idempotent").status;
        assert_eq!(status, i32::from(expected.is_some()), "{key}");
    }
}

#[test]
fn loaded_file_keeps_its_findings_if_other_code_may_use_it_unchanged() {
    let load = "p.load(A.class.getResourceAsStream(\"/producer.properties\"));";
    let code = producer(&format!("{load} p.put(\"acks\", \"all\"); {SERIALIZERS}"));
    let library = "class B { void run() { Library.start(\"producer.properties\"); } }";
    for other in [library, &producer(LOAD_ANY).replace("class A", "class B")] {
        let settings = "bootstrap.servers=k:9092\nacks=1\n";
        let project =
            Project::repository(&[(CODE, &code), ("src/main/java/B.java", other), (RESOURCE, settings)]);
        let findings = project.run_line("--client 3.9.1 --format json").findings();
        assert_eq!(findings, ["idempotence-silently-off:2"], "{other}");
    }
}

#[test]
fn hocon_block_has_no_row_if_it_may_feed_another_module_and_decides_nothing() {
    let path = "common/src/main/resources/reference.conf";
    for (setting, statements, has_rows) in
        [("", LOAD_ANY, false), ("acks = 1", LOAD_ANY, true), ("", "", true)]
    {
        let project = Project::repository(&[
            ("build.sbt", ""),
            ("app/src/main/java/A.java", &producer(statements)),
            (path, &format!("kafka.common {{\n bootstrap.servers = \"k:9092\"\n {setting}\n}}")),
        ]);
        assert_eq!(!roles_in(&project, ".", path).is_empty(), has_rows, "{setting} {statements}");
    }
}

#[test]
fn output_of_an_ide_is_skipped_only_beside_a_gradle_build() {
    for (build, rows) in [("build.gradle", 0), ("README", 1)] {
        let code = producer("");
        let project = Project::repository(&[(build, ""), (CODE, &code), ("bin/main/A.java", &code)]);
        assert_eq!(roles_in(&project, ".", "bin/main/A.java").len(), rows);
    }
}

#[test]
fn worker_does_not_repeat_its_connector() {
    let compose = "services:\n  connect:\n    image: confluentinc/cp-kafka-connect:7.9.0\n    environment:\n      \
        CONNECT_BOOTSTRAP_SERVERS: k:9092\n      CONNECT_GROUP_ID: g\n";
    let connector =
        r#"{"name": "s", "config": {"connector.class": "FileStreamSourceConnector", "topic": "t"}}"#;
    let project = Project::repository(&[("compose.yaml", compose), ("s.json", connector)]);
    assert_eq!(roles_in(&project, ".", "compose.yaml"), ["consumer"]);
    assert_eq!(roles_in(&project, ".", "s.json"), ["producer"]);
}

#[test]
fn file_that_the_configuration_names_feeds_a_go_client() {
    let code = "package main\nimport \"github.com/confluentinc/confluent-kafka-go/v2/kafka\"\n\
        func Start(config *kafka.ConfigMap) { kafka.NewConsumer(config) }\n";
    let path = "configs/kafka.properties";
    for (named, rows) in [(path, 0), ("other.properties", 1)] {
        let project = Project::repository(&[
            ("go.mod", "module shop\nrequire github.com/confluentinc/confluent-kafka-go/v2 v2.3.0\n"),
            ("main.go", code),
            ("configs/config.json", &format!(r#"{{"path": "{named}"}}"#)),
            (path, "bootstrap.servers=k:9092\ngroup.id=a\nauto.offset.reset=earliest\n"),
        ]);
        assert_eq!(items(&project.json("guarantees")["clients"]).len(), 1 + rows);
    }
}
