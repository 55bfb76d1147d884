//! Advice describes the configuration at hand: the hook's comments, the output of `--fix`, baselines and `explain`.

use crate::project::{Project, unwrapped};

const CONSUMER: &str = "bootstrap.servers=k:9092\ngroup.id=g\nisolation.level=read_committed\n";

#[test]
fn a_suggested_class_is_of_the_kind_that_its_key_takes() {
    let package = "org.apache.kafka.common.serialization";
    for (line, expected) in [
        (
            "partitioner.class=sticky".into(),
            "name an existing class of the right kind, with its package".into(),
        ),
        (format!("key.serializer={package}.StringDeserialiser"), format!("use {package}.StringSerializer")),
    ] {
        let (line, expected): (String, String) = (line, expected);
        let project = Project::with(&[("producer.properties", &format!("acks=all\n{line}\n"))]);
        assert_eq!(project.json("--client 3.9.1")["findings"][0]["help"], expected);
    }
}

#[test]
fn only_a_producer_that_retries_is_said_to_write_duplicates() {
    let binder =
        "spring.cloud.stream.kafka.binder.brokers=k\nspring.cloud.stream.bindings.a-out-0.destination=a\n";
    for (name, text, duplicates) in [
        ("producer.properties", "acks=1\n", true),
        ("producer.properties", "acks=1\nretries=0\n", false),
        ("application.properties", binder, true),
    ] {
        let run = Project::with(&[(name, text)]).run_line("--client 3.9.1");
        assert_eq!(run.out.contains("etries can write duplicates"), duplicates, "{}", run.out);
    }
}

#[test]
fn a_baseline_covers_further_profiles_only_for_a_literal_outside_them() {
    let key = "spring.kafka.producer.acks";
    for (base, dev, status) in [("1", "", 0), ("${orders.acks}", "orders.acks=1", 1)] {
        let entry = serde_json::json!({
            "path": "application.properties", "rule": "idempotence-silently-off", "role": "producer",
            "keys": {key: base}, "profiles": ["dev"],
        });
        let project = Project::with(&[
            ("application.properties", &format!("{key}={base}\n")),
            ("application-dev.properties", dev),
            ("application-prod.properties", dev),
            ("baseline.json", &serde_json::json!({"version": 1, "findings": [entry]}).to_string()),
        ]);
        let run = project.run_line("--client 3.9.1 --baseline baseline.json");
        assert_eq!(run.status, status, "{base}: {}", run.out);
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

#[test]
fn a_line_that_the_streams_binder_copies_is_no_duplicate() {
    let text = "spring.kafka.security.protocol=SSL\nspring.cloud.stream.bindings.a-in-0.destination=a\n\
                spring.cloud.stream.kafka.streams.binder.application-id=a\n\
                spring.cloud.stream.kafka.streams.binder.configuration.compression.type=lz4\n";
    let run = Project::with(&[("application.properties", text)]).run_line("--client 3.9.1 --format concise");
    assert!(!run.completed().out.contains("duplicate-key"));
}

#[test]
fn the_question_about_exactly_once_starts_with_the_three_settings() {
    let project =
        Project::with(&[("consumer.properties", CONSUMER), ("producer.properties", "transactional.id=t\n")]);
    let out = unwrapped(&project.run(&["explain", "Do I have exactly-once?", ".", "--client", "3.9.1"]).out);
    let parts = [
        "producer.properties:1: transactional.id",
        "consumer.properties:3: isolation.level",
        "missing: consumer.properties",
        "sendOffsetsToTransaction",
    ];
    assert!(parts.iter().try_fold(&*out, |rest, part| Some(rest.split_once(part)?.1)).is_some(), "{out}");
    assert!(!out.contains("Streams") && !out.contains("Connect"), "{out}");
    assert!(project.run(&["explain", "what should I monitor?"]).out.starts_with("metrics:"));
}

#[test]
fn explain_speaks_only_of_the_clients_in_the_files() {
    let project = Project::with(&[
        (
            "streams/streams.properties",
            "application.id=a\nbootstrap.servers=k:9092\nprocessing.guarantee=exactly_once_v2\n",
        ),
        ("plain/producer.properties", "transactional.id=t\n"),
        ("spring/application.properties", "spring.kafka.producer.transaction-id-prefix=t-\n"),
    ]);
    let explain = |args: &[&str]| unwrapped(&project.run(&[&["explain"], args].concat()).out);
    for (query, advice, wanted, unwanted) in [
        ("ProducerFencedException", "its own stable transactional.id", "plain", "streams"),
        ("No transaction is in process", "@Transactional", "spring", "plain"),
    ] {
        assert!(explain(&[query]).contains(advice) && explain(&[query, wanted]).contains(advice), "{query}");
        assert!(!explain(&[query, unwanted]).contains(advice), "{query}");
        assert!(!explain(&[query, wanted]).contains("rules that find a cause"), "{query}");
    }
}

#[test]
fn client_accepts_the_versions_of_vendors() {
    let project = Project::with(&[("producer.properties", "acks=all\n")]);
    for (version, release) in [("7.9.1-ccs", "3.9."), ("8.0.0-ce", "4.0."), ("3.9.0.redhat-00005", "3.9.0")] {
        let report = project.json(&format!("--client {version}"));
        assert!(report["files"][0]["clients"][0].as_str().unwrap().starts_with(release), "{report}");
    }
}

#[test]
fn every_part_of_an_answer_sees_standard_input() {
    let producer = b"bootstrap.servers=k:9092\nacks=1\ntransactional.id=a\n";
    let run = Project::new().pipe(producer, &["explain", "do I have exactly-once?", "-"]);
    assert!(run.out.contains("transactional-without-idempotence"), "{}{}", run.out, run.err);
}
