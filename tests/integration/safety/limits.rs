//! If a size limit leaves Kafka settings unread, the run reports the limit and fails.

use std::{fs, path::Path};

use super::{INVALID, check, field_values};
use crate::{project::Project, sample::one_in};

#[test]
fn an_oversized_file_fails_the_run_only_if_it_has_settings() {
    let project = Project::with(&[("data.json", "[1]"), ("producer.properties", INVALID)]);
    for name in ["data.json", "producer.properties"] {
        fs::File::options()
            .write(true)
            .open(project.path().join(name))
            .unwrap()
            .set_len((16 << 20) + 1)
            .unwrap();
    }
    assert_eq!(check(&project, &["data.json"]).status, 0);
    let run = check(&project, &["--exclude", "data.json"]);
    run.assert_status(2);
    assert_eq!(field_values(&run, "not_checked", "kind"), ["limit"]);
    assert!(run.err.contains("16 MiB"), "{}", run.err);
}

#[test]
fn too_many_settings_lines_or_list_elements_fail_the_run() {
    for (unit, count) in [("\nacks=1", 100_000), ("\n", 1_000_001), (",b", 100_001)] {
        let text = format!("bootstrap.servers=b{}", unit.repeat(count));
        let run = check(&Project::with(&[("producer.properties", &text)]), &[]);
        assert_eq!(run.status, 2, "{unit:?}");
        assert_eq!(field_values(&run, "not_checked", "kind"), ["limit"]);
    }
}

#[test]
fn every_reader_reports_its_limits() {
    let table = "CREATE TABLE t WITH ('connector' = 'kafka');";
    let files = [
        ("a/application.yml", "spring.kafka.producer.acks: 7\nx: ", "[", 200),
        ("b/application.conf", "kafka.bootstrap.servers = b\nx = [", "1,", 140_000),
        ("c/app.py", "from confluent_kafka import Producer\nProducer({})\n", " ", 1 << 20),
        ("d/job.sql", "", table, 10_001),
        ("e/register.sh", "curl -d '{\"connector.class\": \"a.Sink\"}'", " ", 1 << 20),
    ];
    for (name, start, unit, count) in files {
        let run = check(&Project::with(&[(name, &(start.to_owned() + &unit.repeat(count)))]), &[]);
        assert_eq!(run.status, 2, "{name}: {}", run.err);
        assert!(field_values(&run, "not_checked", "kind").contains(&"limit".to_owned()), "{name}");
    }
}

#[test]
fn findings_are_capped_after_the_baseline() {
    let known = "linger.ms=1\n".repeat(1101);
    let project = Project::with(&[("producer.properties", &known)]);
    let run = check(&project, &[]);
    assert_eq!(run.findings().len(), 1000);
    assert!(run.err.contains("100 more findings omitted"), "{}", run.err);
    check(&project, &["--write-baseline", "known.json"]);
    project.write("producer.properties", (known + "retries=1\nretries=2\n").as_bytes());
    let run = check(&project, &["producer.properties", "--baseline", "known.json"]);
    assert_eq!(field_values(&run, "findings", "rule"), ["duplicate-key"]);
}

#[test]
fn the_manual_has_the_current_value_of_each_limit_that_it_lists() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut limits = Vec::new();
    for file in ignore::Walk::new(root.join("src")) {
        let text = fs::read_to_string(file.unwrap().path()).unwrap_or_default();
        for arguments in text.split("Limit::new(").skip(1) {
            let (max, rest) = arguments.split_once(',').unwrap();
            limits.push(format!("- {} {}", max.trim().replace('_', ""), rest.split('"').nth(1).unwrap()));
        }
    }

    let page = fs::read_to_string(root.join("docs/reference/limits.md")).unwrap().replace(',', "");
    let (on_input, _) = page.split_once("## Analysis").unwrap();
    let rows: Vec<_> = on_input.lines().filter(|line| line.starts_with("- ")).collect();
    assert!(!rows.is_empty());
    for row in rows {
        assert!(limits.iter().any(|limit| limit == row), "{row}");
    }
}

#[test]
fn large_source_code_fails_the_run_only_if_it_imports_a_client_library() {
    let cases = [
        ("A.java", "// KafkaSource, see org.apache.kafka.clients\nclass BigtableTableAdminClient {}", 0),
        (
            "A.java",
            "/**\n * import org.apache.kafka.A;\n */\nclass A { String bootstrapServers; KafkaSink s; }",
            0,
        ),
        ("A.kt", "val name = \"org.apache.kafka.clients.producer.KafkaProducer\"", 0),
        ("a.py", "\"\"\"Reads\nfrom kafka topics\n\"\"\"\nimport kafka_pb2", 0),
        ("a.go", "package a\n// Like confluent-kafka-go.\nconst name = \"confluent-kafka-go\"", 0),
        ("A.java", "package a; import org.apache.kafka.clients.producer.KafkaProducer;", 2),
        ("A.scala", "val p = new org.apache.kafka.clients.producer.KafkaProducer(props)", 2),
        ("a.py", "def send():\n    from kafka.producer import KafkaProducer", 2),
        ("a.py", "import os, aiokafka as client", 2),
        ("a.go", "import (\n\tck \"github.com/confluentinc/confluent-kafka-go/v2/kafka\"\n)", 2),
    ];
    for (name, text, status) in cases {
        let project = Project::with(&[(name, &format!("{text}\n{}", " ".repeat(1 << 20)))]);
        assert_eq!(check(&project, &[]).status, status, "{text}");
    }
    for (name, text, status) in one_in(5, cases) {
        let project = Project::with(&[(name, &format!("{text}\n{}", " ".repeat(1 << 20)))]);
        let file = fs::File::options().write(true).open(project.path().join(name)).unwrap();
        file.set_len((16 << 20) + 1).unwrap();
        assert_eq!(check(&project, &[]).status, status, "over 16 MiB: {text}");
    }
    let lines = format!("class A {{ String bootstrapServers; }}{}", "\n".repeat(1_000_001));
    assert_eq!(check(&Project::with(&[("A.java", &lines)]), &[]).status, 0);
}
