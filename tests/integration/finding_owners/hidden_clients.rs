//! Other lines, and code that only supplies a default, do not hide the mistake of a client in a properties file.

use super::{BOOT_POM, SERIALIZER, failing, pom};
use crate::{hook::CLIENT, project::Project};

const WEAK: &str = "bootstrap.servers=k:9092\nacks=1\n";
const WARNING: &str = "idempotence-silently-off producer.properties:2";

#[test]
fn a_frameworks_key_does_not_hide_the_bare_keys_and_is_not_called_ignored() {
    for line in [
        "spring.kafka.consumer.group-id=parcels",
        "spring.kafka.producer.acks=all",
        "spring.kafka.properties.bootstrap.servers=k:9092",
        "mp.messaging.outgoing.parcels.topic=parcels",
        "quarkus.kafka.health.enabled=true",
    ] {
        let project = Project::repository(&[CLIENT, ("producer.properties", &format!("{WEAK}{line}\n"))]);

        assert_eq!(failing(&project, "check"), [WARNING], "{line}");
        assert_eq!(failing(&project, "check producer.properties"), [WARNING], "{line}");
    }
}

#[test]
fn a_file_without_an_address_keeps_its_bare_keys_if_it_is_named_for_a_role() {
    for line in ["spring.kafka.consumer.group-id=parcels", "mp.messaging.outgoing.parcels.topic=parcels"] {
        let text = format!("linger.ms=5\nacks=1\n{line}\n");
        let project = Project::repository(&[CLIENT, ("producer.properties", &text)]);

        assert_eq!(failing(&project, "check"), [WARNING], "{line}");
    }
}

#[test]
fn the_bare_keys_do_not_hide_a_frameworks_weak_value() {
    let channel =
        "mp.messaging.outgoing.parcels.connector=smallrye-kafka\nmp.messaging.outgoing.parcels.acks=1";
    for lines in ["spring.kafka.producer.acks=1", channel] {
        let text = format!("bootstrap.servers=k:9092\nacks=all\n{lines}\n");
        let project = Project::repository(&[CLIENT, ("kafka.properties", &text)]);

        project
            .run_line("check --require acks-all --select requirement-not-met,requirement-not-proved")
            .assert_status(1);
    }
}

#[test]
fn bare_keys_that_only_fill_placeholders_are_no_client() {
    let text = "bootstrap.servers=k:9092\nacks=1\nspring.kafka.producer.properties.level=${acks}\n";
    let project = Project::repository(&[CLIENT, ("shared.properties", text)]);

    assert_eq!(failing(&project, "check"), [""; 0]);
}

#[test]
fn bare_keys_in_an_imported_file_fail_a_requirement_only_if_they_are_weak() {
    for (acks, status) in [("all", 0), ("1", 1)] {
        let imported = format!("bootstrap.servers=k:9092\nacks={acks}\nspring.kafka.producer.acks=all\n");
        let project = Project::repository(&[
            ("pom.xml", BOOT_POM),
            (
                "src/main/resources/application.properties",
                "spring.config.import=classpath:kafka.properties\n",
            ),
            ("src/main/resources/kafka.properties", &imported),
        ]);

        project.run_line("check --require acks-all").assert_status(status);
    }
}

/// Returns a module whose code loads `producer.properties`, runs `statement`, and creates a producer.
fn loading_module(file: &str, statement: &str) -> Project {
    let code = format!(
        "import java.util.*;\nimport org.apache.kafka.clients.producer.*;\nclass Dues {{ Object open() throws Exception {{\n\
         var settings = new Properties();\nsettings.load(Dues.class.getResourceAsStream(\"/producer.properties\"));\n\
         {statement}\nreturn new KafkaProducer<>(settings, keys, values);\n}} }}\n"
    );
    Project::repository(&[
        ("pom.xml", &pom("kafka-clients")),
        ("src/main/resources/producer.properties", file),
        ("src/main/java/Dues.java", &code),
    ])
}

#[test]
fn a_prefix_with_both_serializers_is_a_client_unless_code_passes_the_whole_file() {
    let text = format!(
        "bootstrap.servers=k:9092\nkafka.acks=1\nkafka.key.serializer={SERIALIZER}\nkafka.value.serializer={SERIALIZER}\n"
    );
    let ignored = ["prefixed-key-ignored producer.properties:2"];

    let alone = Project::repository(&[CLIENT, ("producer.properties", &text)]);
    assert_eq!(failing(&alone, "check"), [WARNING]);

    let loaded = loading_module(&text, "");
    assert_eq!(failing(&loaded, "check"), ignored);
    assert_eq!(failing(&loaded, "check src/main/resources/producer.properties"), ignored);

    alone.write("producer.properties", text.replace("kafka.value.serializer", "own.format"));
    assert_eq!(failing(&alone, "check"), ignored);
}

#[test]
fn a_default_in_code_applies_only_if_the_file_lacks_the_key() {
    for default in [
        "settings.put(\"acks\", settings.getProperty(\"acks\", \"VALUE\"));",
        "settings.put(\"acks\", settings.getOrDefault(\"acks\", \"VALUE\"));",
        "settings.putIfAbsent(\"acks\", \"VALUE\");",
        "if (!settings.containsKey(\"acks\")) settings.put(\"acks\", \"VALUE\");",
    ] {
        let findings =
            |file, value| failing(&loading_module(file, &default.replace("VALUE", value)), "check");
        let address = "bootstrap.servers=k:9092\n";

        assert_eq!(findings(WEAK, "all"), [WARNING], "{default}");
        assert_eq!(findings(address, "1"), ["idempotence-silently-off Dues.java:6"], "{default}");
        assert_eq!(findings(address, "all"), [""; 0], "{default}");
        assert_eq!(findings("bootstrap.servers=k:9092\nacks=all\n", "1"), [""; 0], "{default}");
    }
}

#[test]
fn the_default_of_another_source_replaces_the_files_value() {
    let project = loading_module(WEAK, "settings.put(\"acks\", System.getProperty(\"acks\", \"all\"));");

    assert_eq!(failing(&project, "check"), [""; 0]);
}
