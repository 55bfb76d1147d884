//! Sources of settings outside the project, each of which leaves the guarantees unknown.

use super::{guarantee_cells, spring_service};

const ACKS: &str = "spring.kafka.bootstrap-servers=kafka:9092\nspring.kafka.producer.acks=all\n";

#[test]
fn property_source_of_a_framework_may_replace_any_value() {
    const QUARKUS: &str =
        "mp.messaging.outgoing.a.connector=smallrye-kafka\nmp.messaging.outgoing.a.acks=all\n";
    const MICRONAUT: &str = "micronaut.application.name=a\nkafka.producers.default.acks=all\n";
    for (application, file, lines, expected) in [
        (ACKS, "bootstrap", "spring.application.name=orders", "yes"),
        (ACKS, "bootstrap", "spring.cloud.nacos.config.server-addr=nacos:8848", "unknown"),
        (ACKS, "bootstrap", "spring.cloud.nacos.discovery.server-addr=nacos:8848", "yes"),
        (ACKS, "bootstrap", "spring.cloud.consul.host=consul", "unknown"),
        (
            ACKS,
            "bootstrap",
            "spring.cloud.consul.host=consul\nspring.cloud.consul.config.enabled=false",
            "yes",
        ),
        (ACKS, "bootstrap", "spring.cloud.kubernetes.config.name=orders", "unknown"),
        (ACKS, "bootstrap", "spring.cloud.kubernetes.enabled=${IN_CLUSTER:false}", "unknown"),
        (ACKS, "bootstrap", "spring.cloud.kubernetes.enabled=false", "yes"),
        (ACKS, "bootstrap", "spring.cloud.vault.uri=https://vault", "unknown"),
        (ACKS, "application", "spring.cloud.vault.uri=https://vault", "yes"),
        (ACKS, "application", "spring.cloud.kubernetes.config.name=orders", "unknown"),
        (QUARKUS, "application", "quarkus.kubernetes-config.enabled=true", "unknown"),
        (QUARKUS, "application", "quarkus.kubernetes-config.enabled=false", "yes"),
        (QUARKUS, "application", "quarkus.messaging.outgoing.a.acks=1", "unknown"),
        (MICRONAUT, "bootstrap", "micronaut.config-client.enabled=true", "unknown"),
        (MICRONAUT, "bootstrap", "micronaut.config-client.enabled=false", "yes"),
    ] {
        let project = spring_service("3.5.6", application, "");
        let text =
            if file == "application" { format!("{application}{lines}\n") } else { format!("{lines}\n") };
        project.write(&format!("src/main/resources/{file}.properties"), text);
        assert_eq!(guarantee_cells(&project, "", &["acks-all"]), expected, "{lines}");
    }
}

#[test]
fn container_may_supply_properties_that_the_project_lacks() {
    const OPTIONS: &str = "valueFrom: {configMapKeyRef: {name: jvm, key: options}}";
    for (fields, is_proved) in [
        ("env: [{name: JAVA_TOOL_OPTIONS, value: -Xmx1g}]".to_owned(), true),
        ("env: [{name: JAVA_TOOL_OPTIONS, value: -Xmx$(MEMORY)}]".into(), true),
        (format!("env: [{{name: JAVA_TOOL_OPTIONS, {OPTIONS}}}]"), false),
        (format!("env: [{{name: JAVA_OPTS, {OPTIONS}}}]"), false),
        (format!("env: [{{name: BANNER_OPTIONS, {OPTIONS}}}]"), true),
        ("args: [--spring.profiles.include=fast]".into(), false),
        ("volumeMounts: [{name: a, mountPath: /app/config/kafka}]".into(), false),
        ("volumeMounts: [{name: a, mountPath: /app/config/trust.jks}]".into(), true),
        ("volumeMounts: [{name: a, mountPath: /app/data/kafka}]".into(), true),
    ] {
        let project = spring_service("3.5.6", ACKS, "");
        let workload = format!(
            "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: orders\nspec:\n  template:\n    spec:\n      \
             containers:\n        - name: orders\n          image: acme/orders:1\n          {fields}\n"
        );
        project.write("k8s/orders.yaml", workload);
        let run = project.run_line("check --require acks-all --format concise");
        assert_eq!(!run.out.contains("requirement-not-proved"), is_proved, "{fields}: {}", run.out);
        assert_eq!(run.status == 0, is_proved, "{fields}");
    }
}

#[test]
fn misspelt_name_is_a_warning_below_an_outside_source() {
    for (line, rule) in [
        ("spring.kafka.producer.ack=all", "key-unknown-to-spring"),
        ("spring.kafka.consumer.session-timeout-ms=60000", "key-unknown-to-spring"),
        ("spring.kafka.consumer.properties.max.pool.records=5", "misspelt-key"),
    ] {
        let import = "spring.config.import=optional:configserver:http://config.example.test";
        let project = spring_service("3.5.6", &format!("{import}\n{ACKS}{line}\n"), "");
        let run = project.run_line("check --format concise");
        assert!(run.out.contains(&format!("warning[{rule}]")), "{line}: {}", run.out);
    }
}
