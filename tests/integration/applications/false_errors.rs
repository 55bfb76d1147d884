//! Correct projects that must not fail a run.

use crate::project::Project;

#[track_caller]
fn assert_passes(files: &[(&str, &str)], flags: &str) {
    let run = Project::repository(files).run_line(&format!("check --format concise {flags}"));
    assert_eq!(run.status, 0, "{}{}", run.out, run.err);
}

#[test]
fn framework_supplies_the_serializers_of_a_complete_file() {
    for settings in [
        "spring.kafka.bootstrap-servers=kafka:9092\n",
        "spring.cloud.stream.kafka.binder.brokers=kafka:9092\n",
        "mp.messaging.incoming.a.connector=smallrye-kafka\nkafka.bootstrap.servers=kafka:9092\n",
        "micronaut.application.name=a\nkafka.bootstrap.servers=kafka:9092\n",
    ] {
        assert_passes(&[("application.properties", settings)], "--complete --client 3.9.1");
    }
    let plain = Project::with(&[("producer.properties", "bootstrap.servers=kafka:9092\nacks=all\n")]);
    assert!(plain.run_line("check --complete --format concise").out.contains("required-key-missing"));
}

#[test]
fn complete_does_not_cover_what_an_operator_or_a_chart_adds() {
    for (name, text) in [
        (
            "connector.yaml",
            "apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaConnector\nmetadata:\n  name: a\nspec:\n  \
             class: com.example.Sink\n  config:\n    topics: a\n",
        ),
        (
            "values.yaml",
            "connect:\n  env:\n    CONNECT_BOOTSTRAP_SERVERS: kafka:9092\n    CONNECT_OFFSET_STORAGE_TOPIC: offsets\n",
        ),
        (
            "templates/config.yaml",
            "kind: ConfigMap\nmetadata:\n  name: {{ .Release.Name }}\ndata:\n  application.properties: |\n    \
             spring.kafka.bootstrap-servers={{ .Values.brokers }}\n    spring.kafka.producer.acks=all\n",
        ),
    ] {
        assert_passes(&[(name, text)], "--complete --client 3.9.1");
    }
}

#[test]
fn empty_default_of_a_secret_is_not_a_failure() {
    let settings = "spring.kafka.bootstrap-servers=kafka:9092\nspring.kafka.producer.acks=all\n\
                    spring.kafka.properties.security.protocol=SASL_SSL\nspring.kafka.properties.sasl.mechanism=PLAIN\n\
                    spring.kafka.properties.sasl.jaas.config=${JAAS:}\n";
    assert_passes(&[("application.properties", settings)], "--client 3.9.1 --require idempotent");
}

#[test]
fn other_microprofile_servers_are_unread_and_not_quarkus() {
    for (name, text) in [
        (
            "application.yaml",
            "mp.messaging:\n  connector:\n    helidon-kafka:\n      bootstrap.servers: kafka:9092\n  \
             outgoing:\n    a:\n      connector: helidon-kafka\n",
        ),
        ("META-INF/microprofile-config.properties", "mp.messaging.outgoing.a.connector=liberty-kafka\n"),
    ] {
        let files = [(&*format!("src/main/resources/{name}"), text)];
        assert_passes(&files, "--require read-committed");
        let run = Project::repository(&files).run_line("check --format concise --require acks-all");
        assert!(run.out.contains("was not checked") && !run.out.contains("Quarkus"), "{name}: {}", run.out);
    }
}

#[test]
fn map_that_reaches_no_client_is_not_one() {
    let code = "import java.util.*;\nclass Relay {\n  private final Map<String, Object> counters;\n  \
                Relay(Map<String, Object> counters) { this.counters = counters; }\n  \
                static Relay start() {\n    Map<String, Object> all = new HashMap<>();\n    \
                all.put(\"acks\", 0); all.put(\"batch.size\", 0.0);\n    return new Relay(all);\n  }\n}\n";
    assert_passes(&[("Relay.java", code)], "");
}

#[test]
fn hocon_file_below_an_overlay_holds_defaults() {
    let base = (
        "src/main/resources/base.conf",
        "feed.producer {\n  bootstrap.servers = \"kafka:9092\"\n  acks = 1\n}\n",
    );
    let overlay = "feed.producer.acks = all\n";
    assert_passes(&[base, ("src/main/resources/policy.conf", overlay)], "");
    // A stage's file does not change the other stages.
    let staged = Project::repository(&[base, ("src/main/resources/dev.conf", overlay)]);
    staged.run_line("check").assert_status(1);

    // An overlay with another weak value cures nothing.
    let weak = Project::repository(&[base, ("src/main/resources/policy.conf", "feed.producer.acks = 0\n")]);
    assert!(weak.run_line("check").out.contains("warning[idempotence-silently-off]"));
}

#[test]
fn ini_file_with_pythons_serializers_is_not_java() {
    let text = "[archive]\nbucket=a\n[consumer]\nbootstrap.servers=kafka:9092\ngroup.id=a\n\
                key.deserializer=StringDeserializer\nvalue.deserializer=DoubleDeserializer\n";
    assert_passes(&[("dev.conf", text)], "--isolated");
}

#[test]
fn pin_is_found_through_the_dockerfile() {
    let code = "import kafka\nproducer = kafka.KafkaProducer(bootstrap_servers='k:1', acks='all', buffer_memory=1024)\n";
    let files = [
        ("Dockerfile", "FROM python\nRUN pip install -r /app/conf/pip/requirements.txt\n"),
        ("conf/pip/requirements.txt", "kafka-python==2.2.15\n"),
        ("exporter/out.py", code),
    ];
    assert_passes(&files, "");
    assert!(Project::repository(&files).run_line("check -v").err.contains("conf/pip/requirements.txt:1"));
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
fn dev_services_supply_the_registry_only_in_development_and_with_their_extension() {
    let channel = "kafka.bootstrap.servers=k:9092\n%dev.kafka.bootstrap.servers=localhost:9092\n\
                   mp.messaging.outgoing.dues.connector=smallrye-kafka\n\
                   mp.messaging.outgoing.dues.value.serializer=io.confluent.kafka.serializers.KafkaAvroSerializer\n";
    let url = "%prod.kafka.schema.registry.url=https://schemas.test\n";

    for (extension, lines, status) in [
        ("quarkus-confluent-registry-avro", url.to_owned(), 0),
        ("quarkus-confluent-registry-avro", String::new(), 1),
        ("quarkus-confluent-registry-avro", format!("{url}quarkus.devservices.enabled=false\n"), 1),
        ("quarkus-messaging-kafka", url.to_owned(), 1),
    ] {
        let project = Project::repository(&[
            ("pom.xml", &crate::poms::pom(extension).replace("org.apache.kafka", "io.quarkus")),
            ("src/main/resources/application.properties", &format!("{channel}{lines}")),
        ]);
        project.run_line("check --client 3.9.1 --select serializer-setting-missing").assert_status(status);
    }
}
