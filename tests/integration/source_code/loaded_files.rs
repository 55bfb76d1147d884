//! The findings of a properties file that code loads.

use serde_json::Value;

use crate::{
    hook::CLIENT,
    poms::pom,
    project::{Project, SERIALIZER, failing},
};

const WEAK: &str = "bootstrap.servers=k:9092\nacks=1\n";
const WARNING: &str = "idempotence-silently-off producer.properties:2";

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

/// Returns the effective value of `key` in the producer that `Dues` creates, and the text that shows it.
fn value_in_code(project: &Project, key: &str) -> (Value, String) {
    let report = project.json(&format!("effective src/main/java/Dues.java --keys {key}"));
    let text = project.run_line(&format!("effective src/main/java/Dues.java --keys {key}")).out;

    (report["files"][0]["clients"][0]["settings"][0]["value"].clone(), text)
}

const OWN_FILE: &str = "src/main/resources/own.properties";
const LOAD_OWN: &str =
    "var own = new Properties(); own.load(Dues.class.getResourceAsStream(\"/own.properties\"));";
const DEFAULTS_OF_ANY_KEY: [&str; 4] = [
    "settings.put(\"KEY\", Integer.parseInt(settings.getProperty(\"KEY\", \"450000\").trim()));",
    "settings.put(\"KEY\", settings.getProperty(\"KEY\", \"450000\"));",
    "settings.putIfAbsent(\"KEY\", \"450000\");",
    "if (!settings.containsKey(\"KEY\")) settings.put(\"KEY\", \"450000\");",
];

#[test]
fn a_default_in_code_is_below_the_file_for_every_key() {
    for default in DEFAULTS_OF_ANY_KEY {
        for key in ["transaction.timeout.ms", "max.block.ms"] {
            let statement = default.replace("KEY", key);

            let (value, text) = value_in_code(&loading_module(&format!("{key}=5000\n"), &statement), key);
            assert_eq!(value, "5000", "{statement}");
            assert!(text.contains("producer.properties:1") && !text.contains("Dues.java:6"), "{text}");

            let (value, _) = value_in_code(&loading_module("acks=all\n", &statement), key);
            assert_eq!(value, "450000", "{statement}");
        }
    }
}

#[test]
fn a_file_decides_a_kafka_key_under_a_prefix_but_no_key_of_the_application() {
    for (key, is_known) in
        [("kafka.max.block.ms", true), ("block.millis", false), ("cache.max.block.ms", false)]
    {
        let statement =
            format!("{LOAD_OWN} settings.put(\"max.block.ms\", own.getProperty(\"{key}\", \"9\"));");
        let project = loading_module("acks=all\n", &statement);
        project.write(OWN_FILE, format!("{key}=5000\n"));

        assert_eq!(value_in_code(&project, "max.block.ms").0 == "5000", is_known, "{key}");
    }
}

#[test]
fn a_switch_or_a_missing_secret_in_the_committed_file_hides_no_client() {
    for guard in [
        "if (!Boolean.parseBoolean(own.getProperty(\"kafka.enabled\", \"false\"))) return null;",
        "if (!settings.containsKey(\"sasl.jaas.config\")) throw new IllegalStateException();",
    ] {
        let statement = format!("{LOAD_OWN} {guard} settings.put(\"acks\", \"1\");");
        let project = loading_module("bootstrap.servers=k:9092\nenable.idempotence=true\n", &statement);
        project.write(OWN_FILE, "kafka.enabled=false\n");

        assert_eq!(failing(&project, "check"), ["idempotence-without-acks-all Dues.java:6"], "{guard}");
    }
}

#[test]
fn a_default_in_code_is_unknown_if_its_file_cannot_be_read() {
    const FILE: &str = "src/main/resources/producer.properties";
    let key = "transaction.timeout.ms";

    for default in DEFAULTS_OF_ANY_KEY {
        let statement = default.replace("KEY", key);
        let missing = loading_module("", &statement);
        std::fs::remove_file(missing.path().join(FILE)).unwrap();
        let malformed = loading_module("client.id=\\u12\n", &statement);

        for project in [missing, malformed] {
            assert_ne!(value_in_code(&project, key).0, "450000", "{statement}");
        }
    }
}

#[test]
fn a_finding_does_not_show_the_line_that_a_secret_is_copied_from() {
    let statement =
        format!("{LOAD_OWN} settings.put(\"sasl.jaas.config\", own.getProperty(\"kafka.client.id\", \"\"));");
    let project = loading_module("bootstrap.servers=k:9092\nsecurity.protocol=SASL_SSL\n", &statement);
    project.write(OWN_FILE, "kafka.client.id=hunter2\n");

    let run = project.run_line("check -v");
    assert!(run.out.contains("jaas-config") && !run.out.contains("hunter2"), "{}", run.out);
}

#[test]
fn the_default_of_another_source_replaces_the_files_value() {
    let project = loading_module(WEAK, "settings.put(\"acks\", System.getProperty(\"acks\", \"all\"));");

    assert_eq!(failing(&project, "check"), [""; 0]);
}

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

/// Returns a module whose code loads a file from a path that is only known at run time, and then runs `statements`.
fn module_with_run_time_path(settings: &str, statements: &str) -> Project {
    let code = format!(
        "import org.apache.kafka.clients.consumer.*;\nimport org.apache.kafka.streams.*;\n\
         public class Dues {{ public Object open(java.nio.file.Path path, boolean flag) throws Exception {{\n\
         var all = new java.util.Properties();\nall.load(java.nio.file.Files.newInputStream(path));\n{statements}\n}} }}\n"
    );
    Project::repository(&[
        ("pom.xml", &pom("kafka-streams")),
        ("conf/dues.properties", &format!("bootstrap.servers=k:9092\n{settings}\n")),
        ("src/main/java/Dues.java", &code),
    ])
}

#[test]
fn a_weak_default_in_code_does_not_lower_the_finding_of_a_file() {
    for write in [
        "all.putIfAbsent(KEY, VALUE);",
        "if (!all.containsKey(KEY)) all.put(KEY, VALUE);",
        "all.put(KEY, all.getProperty(KEY, VALUE));",
        "all.put(KEY, all.getOrDefault(KEY, VALUE));",
        "all.put(KEY, flag ? \"true\" : VALUE);",
    ] {
        for (value, is_warning) in [
            ("\"true\"", true),
            ("\"false\"", false),
            ("System.getenv(\"AUTO\")", false),
            ("System.getProperty(\"auto\", \"true\")", false),
        ] {
            let write = write.replace("KEY", "\"enable.auto.commit\"").replace("VALUE", value);
            let project = module_with_run_time_path(
                "group.id=dues\nisolation.level=read_committed",
                &format!("{write}\nreturn new KafkaConsumer<>(all, keys, values);"),
            );

            let warning = "read-committed-with-auto-commit dues.properties:3".to_owned();
            assert_eq!(failing(&project, "check").contains(&warning), is_warning, "{write}");
        }
    }
}

#[test]
fn exactly_once_in_code_lowers_the_default_bug_of_a_streams_file() {
    for (mode, is_warning) in [("exactly_once_v2", false), ("at_least_once", true)] {
        let statements = format!(
            "all.put(\"processing.guarantee\", \"{mode}\");\nreturn new KafkaStreams(Graph.build(), all);"
        );
        let project = module_with_run_time_path("application.id=dues", &statements);

        let found = failing(&project, "check --client 3.0.0 --select idempotence-default-not-applied");
        assert_eq!(!found.is_empty(), is_warning, "{mode}: {found:?}");
    }
}
