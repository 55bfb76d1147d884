//! The clients that a Micronaut application has apart from its annotated classes.

use super::guarantee_cells;
use crate::project::Project;

fn producers(properties: &str, class: &str) -> String {
    let project = Project::with(&[
        (
            "src/main/resources/application.properties",
            &format!("micronaut.application.name=shop\n{properties}\n"),
        ),
        (
            "src/main/java/A.java",
            &format!("import io.micronaut.configuration.kafka.annotation.*;\n{class}\n"),
        ),
    ]);
    guarantee_cells(&project, "--client 3.9.1", &["acks-all"])
}

#[test]
fn injected_producer_and_topology_are_clients() {
    for (member, expected) in [
        ("", ""),
        ("A(@KafkaClient(\"a\") Producer<K, V> producer) {}", "yes"),
        ("KStream<K, V> s(ConfiguredStreamBuilder b) { return b.stream(\"t\"); }", "yes"),
        ("void s(ConfiguredStreamBuilder b) { Library.tune(b.getConfiguration()); }", "unknown"),
    ] {
        let class = format!("@KafkaListener class A {{ {member} }}");
        assert_eq!(producers("kafka.bootstrap.servers=k:1", &class), expected, "{member}");
    }
}

#[test]
fn properties_of_the_application_under_kafka_are_not_a_client() {
    assert_eq!(producers("kafka.brokers=k:1", "class A {}"), "");
    assert_eq!(producers("kafka.bootstrap.servers=k:1", "class A {}"), "yes");
}
