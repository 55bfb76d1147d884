//! A finding needs a client that runs, and that really has the mistake.

use super::{BOOT_POM, failing, pom};
use crate::{hook::CLIENT, project::Project};

#[test]
fn a_line_is_ignored_only_if_no_client_of_its_file_reads_it() {
    let class = |name: &str, creation: &str| {
        format!(
            "import java.util.*;\nimport org.apache.kafka.clients.admin.*;\nimport org.apache.kafka.clients.producer.*;\n\
             import org.apache.kafka.streams.*;\nclass {name} {{ Object open() throws Exception {{\nvar all = new Properties();\n\
             all.load({name}.class.getResourceAsStream(\"/depot.properties\"));\n{creation}\n}} }}\n"
        )
    };
    let streams = "all.put(\"application.id\", \"tally\");\nreturn new KafkaStreams(Graph.build(), all);";

    for other in ["return Admin.create(all);", "return new KafkaProducer<>(all, keys, values);"] {
        let project = Project::repository(&[
            ("pom.xml", &pom("kafka-streams")),
            ("src/main/resources/depot.properties", "bootstrap.servers=k:9092\nreplication.factor=3\n"),
            ("src/main/java/Other.java", &class("Other", other)),
        ]);
        assert_eq!(failing(&project, "check"), ["topic-key-in-client depot.properties:2"], "{other}");

        project.write("src/main/java/Tally.java", class("Tally", streams));
        assert_eq!(project.json("check")["findings"], serde_json::json!([]), "{other}");
    }
}

/// Returns a Deployment of the image `dues`, whose container ends with `rest`.
fn workload(name: &str, rest: &str) -> String {
    format!(
        "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: {name}\nspec:\n  template:\n    spec:\n      \
         containers:\n        - name: app\n          image: acme/dues:1\n          {rest}\n"
    )
}

fn workload_with(name: &str, variables: &[(&str, &str)]) -> String {
    let items: Vec<_> =
        variables.iter().map(|(name, value)| format!("{{ name: {name}, value: {value} }}")).collect();
    workload(name, &format!("env: [{}]", items.join(", ")))
}

#[test]
fn unused_sasl_settings_are_an_info_if_each_production_workload_sets_the_protocol() {
    let login = "spring.kafka.bootstrap-servers=k:9092\nspring.kafka.producer.acks=all\n\
                 spring.kafka.properties.security.protocol=${BUS_PROTOCOL:PLAINTEXT}\n\
                 spring.kafka.properties.sasl.mechanism=PLAIN\n\
                 spring.kafka.properties.sasl.jaas.config=${BUS_LOGIN}\n";
    let secure = ("BUS_PROTOCOL", "SASL_SSL");
    let profile = |name| ("SPRING_PROFILES_ACTIVE", name);
    let with_protocol = ("deploy/eu.yaml", workload_with("eu", &[secure]));
    let without = |path| (path, workload_with("us", &[("TZ", "UTC")]));
    let compose = |variable| {
        ("compose.yaml", format!("services:\n  dues:\n    build: .\n    environment:\n      - {variable}\n"))
    };

    for (file, deployment, is_excused) in [
        ("application", vec![], false),
        ("application", vec![with_protocol.clone()], true),
        ("application", vec![with_protocol.clone(), without("deploy/us.yaml")], false),
        ("application", vec![with_protocol.clone(), compose("TZ=UTC")], true),
        ("application", vec![compose("BUS_PROTOCOL=SASL_SSL")], false),
        ("application", vec![("deploy/dev/eu.yaml", workload_with("eu", &[secure]))], false),
        ("application", vec![("deploy/eu.yaml", workload_with("eu", &[("BUS_PROTOCOL", "SSL")]))], false),
        (
            "application",
            vec![("deploy/eu.yaml", workload("eu", "envFrom: [{ secretRef: { name: bus } }]"))],
            false,
        ),
        (
            "application-prod-eu",
            vec![("deploy/eu.yaml", workload_with("eu", &[secure, profile("prod-eu")]))],
            true,
        ),
        (
            "application-prod-us",
            vec![("deploy/eu.yaml", workload_with("eu", &[secure, profile("prod-eu")]))],
            false,
        ),
    ] {
        let project = Project::repository(&[
            ("pom.xml", BOOT_POM),
            ("Dockerfile", "FROM eclipse-temurin:21\n"),
            ("src/main/resources/application.properties", "spring.application.name=dues\n"),
        ]);
        project.write(&format!("src/main/resources/{file}.properties"), login);
        for (path, text) in &deployment {
            project.write(path, text);
        }

        let findings = failing(&project, "check --select sasl-settings-unread");
        assert_eq!(findings.is_empty(), is_excused, "{file} with {deployment:?}: {findings:?}");
    }
}

#[test]
fn a_name_in_a_config_map_is_no_misspelt_key_if_it_becomes_a_variable() {
    let settings = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: bus\ndata:\n  bootstrap_servers: kafka:9092\n  \
                    max.poll.records: \"50\"\n  session.timeout.ms: \"30000\"\n";
    let project = Project::repository(&[CLIENT, ("deploy/bus.yaml", settings)]);
    assert_eq!(failing(&project, "check"), ["key-in-other-style bus.yaml:6"]);

    project.write("deploy/dues.yaml", workload("dues", "envFrom: [{ configMapRef: { name: bus } }]"));
    assert_eq!(failing(&project, "check"), [""; 0]);
}

#[test]
fn a_setting_without_a_client_fails_only_the_requirements_of_its_role() {
    let options =
        |name| format!("from kit import options\nKAFKA = [options.Choice(\"{name}\", help=\"for Kafka\")]\n");

    for (setting, guarantee, status) in [
        ("isolation.level", "idempotent", 0),
        ("isolation.level", "read-committed", 1),
        ("enable.idempotence", "idempotent", 1),
        ("enable.idempotence", "read-committed", 0),
    ] {
        let project = Project::repository(&[("ferry/kafka_choices.py", &options(setting))]);

        assert_eq!(
            project.run_line(&format!("check --require {guarantee}")).status,
            status,
            "{setting}, {guarantee}"
        );
    }
}
