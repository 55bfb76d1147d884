//! Tests that reasons and help name what the user can change.

use crate::project::{Project, unwrapped};

const BINDINGS: &str = "spring.cloud.stream.kafka.binder.brokers=kafka\n\
                        spring.cloud.stream.bindings.orders-out-0.destination=orders\n\
                        spring.cloud.stream.bindings.orders-in-0.destination=carts\n";

/// Runs a command on one file, and returns all of its output as one line.
fn output(name: &str, text: &str, command: &str) -> String {
    let run = Project::with(&[(name, text)]).run_line(command);
    unwrapped(&(run.out + &run.err))
}

#[test]
fn an_injected_processing_guarantee_is_named_and_is_no_failure() {
    let code = r#"import org.apache.kafka.streams.KafkaStreams;
        class App { void start(Topology topology, String guarantee) {
            Properties props = new Properties();
            props.put("application.id", "shop");
            props.put("bootstrap.servers", "kafka:9092");
            props.put("processing.guarantee", guarantee);
            new KafkaStreams(topology, props);
        } }"#;
    let text = output("App.java", code, "guarantees -v --client 3.9.1");
    assert!(text.contains("transactional.id is unknown (it depends on processing.guarantee)"), "{text}");
    assert!(!text.contains("fails to start"), "{text}");
}

#[test]
fn a_pass_names_the_cause_of_duplicates() {
    let text = output("application.properties", BINDINGS, "--client 3.9.1");
    assert!(text.starts_with("No findings") && text.contains("in 1 producer (with acks=1)"), "{text}");
}

#[test]
fn help_for_a_replication_factor_names_the_variable() {
    let compose = "services:\n  kafka:\n    image: confluentinc/cp-kafka:7.6.0\n    environment:\n      \
                   KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092\n";
    let text = output("compose.yaml", compose, "check");
    assert!(text.contains("help: set KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR to 1"), "{text}");
}

#[test]
fn init_counts_a_shared_file_once() {
    let project = Project::with(&[("application.properties", BINDINGS)]);
    assert!(project.run(&["init"]).err.contains("1 client configuration found"));
}

#[test]
fn effective_prints_a_requested_class_in_full() {
    let class = "org.apache.kafka.common.serialization.StringSerializer";
    for (flags, expected) in [("", "…StringSerializer"), (" --all", class), (" --keys key.serializer", class)]
    {
        let command = format!("effective producer.properties{flags}");
        let text = output("producer.properties", &format!("key.serializer={class}"), &command);
        assert!(text.contains(expected), "{text}");
    }
}

#[test]
fn simulate_prints_an_outcome_of_every_fault_once() {
    let settings = "transactional.id=pay-0\ntransaction.timeout.ms=3600000\n";
    let text = output("producer.properties", settings, "simulate producer.properties");
    assert_eq!(text.matches("depends on the brokers").count(), 1, "{text}");
}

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
