//! The table of changed values shows only values with which a client ran.

use super::{
    CLIENT, DELETED, HOOK, staged,
    value_changes::{edited, table},
};

const FILE: &str = "producer.properties";

#[test]
fn a_new_environment_is_one_row() {
    let policy = |environments: &str| {
        format!(
            "{}[[properties]]\nenvironments = [{environments}]\n\
             files = ['clusters/{{env}}.properties', 'services/{{service}}/producer.properties']\n",
            CLIENT.1
        )
    };
    let (old, new) = (policy("'dev'"), policy("'dev', 'eu'"));
    let before = [
        ("ackward.toml", &*old),
        ("clusters/dev.properties", "bootstrap.servers=dev:9092\n"),
        ("services/orders/producer.properties", "acks=all\n"),
    ];
    let cluster = ("clusters/eu.properties", "bootstrap.servers=eu:9093\nsecurity.protocol=SSL\n");
    let project = staged(&before, &[("ackward.toml", &new), cluster]);
    assert_eq!(table(&project, ""), ["new environment 3.9.1: acks-all, idempotent, ordered orders in eu"]);

    project.commit();
    project.write("ackward.toml", &old);
    project.git(&["rm", "-q", cluster.0]);
    project.git(&["add", "."]);
    assert_eq!(table(&project, ""), ["removed environment orders in eu"]);
}

#[test]
fn a_profile_is_compared_only_if_it_existed() {
    let base = ("a/src/main/resources/application.properties", "spring.kafka.producer.acks=all\n");
    let path = "a/src/main/resources/application-eu.properties";
    let tuned = [(path, "spring.kafka.producer.batch-size=1\n")];

    let rows = table(&staged(&[CLIENT, base], &tuned), "");
    assert_eq!(rows, ["new environment 3.9.1: acks-all, idempotent, ordered a in eu"]);
    let rows = table(&staged(&[CLIENT, base, (path, "server.port=1\n")], &tuned), "");
    assert_eq!(rows, ["batch.size 16384 → 1 a in eu"]);
}

#[test]
fn a_client_that_does_not_start_has_no_values() {
    let (broken, working) = ("acks=1\nenable.idempotence=true", "acks=1");
    assert_eq!(table(&edited(working, broken), ""), ["producer now fails to start producer.properties"]);
    assert_eq!(
        table(&edited(broken, &format!("{broken}\nlinger.ms=9")), ""),
        ["producer still fails to start producer.properties", "linger.ms 0 → 9 producer.properties"]
    );
    assert_eq!(
        table(&edited(broken, working), ""),
        ["producer now starts 3.9.1: no known guarantee producer.properties"]
    );
    assert_eq!(table(&edited(broken, &format!("# old\n{broken}")), ""), [""; 0]);
}

#[test]
fn an_assumed_release_is_no_upgrade_and_brings_no_defaults() {
    let compose = |image: &str, batch: u32| {
        format!(
            "services:\n  connect:\n    image: {image}\n    environment:\n      CONNECT_BOOTSTRAP_SERVERS: k:9092\n      \
             CONNECT_GROUP_ID: connect\n      CONNECT_CONFIG_STORAGE_TOPIC: c\n      CONNECT_OFFSET_STORAGE_TOPIC: o\n      \
             CONNECT_STATUS_STORAGE_TOPIC: s\n      CONNECT_PRODUCER_BATCH_SIZE: {batch}\n"
        )
    };
    let (known, own) = (compose("confluentinc/cp-kafka-connect:7.5.3", 1), compose("shop/connect:12", 2));
    let project = staged(&[("compose.yaml", &known)], &[("compose.yaml", &own)]);
    assert_eq!(table(&project, ""), ["batch.size 1 → 2 connect"]);

    // Only the first default depends on the release.
    let project = staged(&[(FILE, "acks=all\n")], &[(FILE, "acks=all\nlinger.ms=5\nbatch.size=1\n")]);
    assert_eq!(
        table(&project, ""),
        ["batch.size 16384 → 1 producer.properties", "linger.ms default → 5 producer.properties"]
    );
}

#[test]
fn the_defaults_of_an_upgrade_are_those_that_upgrade_calls_a_change() {
    for (name, text) in [(FILE, "acks=all\n"), ("consumer.properties", "group.id=a\n")] {
        let text = format!("bootstrap.servers=k:9092\n{text}");
        for [from, to] in [["3.9.1", "4.0.0"], ["2.4.1", "3.9.1"]] {
            let [old, new] = [from, to].map(|release| format!("client = '{release}'\n"));
            let project = staged(&[("ackward.toml", &old), (name, &text)], &[("ackward.toml", &new)]);
            let listed = project.json(HOOK)["changes"][0]["settings"].take();
            let upgrade = project.json(&format!("upgrade {name} --from {from} --to {to}"));

            let settings = listed.as_array().unwrap();
            assert!(!settings.is_empty() || name != FILE);
            for setting in settings {
                let mut values = upgrade["files"][0]["values"].as_array().unwrap().iter();
                let value = values.find(|value| value["key"] == setting["key"]);
                assert!(value.is_some_and(|value| value["idle"].is_null()), "{setting}\n{upgrade}");
            }
        }
    }
}

#[test]
fn a_quarkus_application_without_channels_has_no_client() {
    const PATH: &str = "src/main/resources/application.properties";
    for shared in ["", "kafka.compression.type=lz4\n"] {
        let without = format!("kafka.bootstrap.servers=k:9092\nquarkus.http.port=8080\n{shared}");
        let with = format!("{without}mp.messaging.outgoing.orders.connector=smallrye-kafka\n");
        let base =
            |text| [CLIENT, ("pom.xml", "<project><artifactId>shop</artifactId></project>"), (PATH, text)];

        assert_eq!(table(&staged(&base(&with), &[(PATH, &without)]), "")[0], "removed producer shop");
        let project = staged(&base(&without), &[(PATH, &with)]);
        let run = project.run_line(HOOK);
        assert!(run.status == 0 && !run.out.contains("consumer"), "{}", run.out);
    }

    // A channel that only code declares would get this line.
    let project = staged(
        &[CLIENT],
        &[(PATH, "quarkus.http.port=8080\nkafka.bootstrap.servers=k:9092\nkafka.acks=1\n")],
    );
    assert!(project.run_line("check").out.contains("warning[idempotence-silently-off]"));
}

/// Returns a class whose method creates a consumer for each group.
fn consumers(groups: &[&str]) -> String {
    let consumer = |group: &&str| {
        format!(
            "    Properties {group} = new Properties();\n    {group}.put(\"bootstrap.servers\", \"k:9092\");\n    \
             {group}.put(\"group.id\", \"{group}\");\n    \
             new KafkaConsumer<>({group}, new StringDeserializer(), new StringDeserializer()).poll(null);\n"
        )
    };
    format!(
        "import java.util.Properties;\nimport org.apache.kafka.clients.consumer.KafkaConsumer;\n\
         class App {{\n  void main() {{\n{}  }}\n}}\n",
        groups.iter().map(consumer).collect::<String>()
    )
}

#[test]
fn a_client_in_code_keeps_its_id_if_another_is_inserted_above_it() {
    const PATH: &str = "app/src/main/java/App.java";
    let (one, two) = (consumers(&["orders"]), consumers(&["audit", "orders"]));
    for (before, after, row) in [(&one, &two, "new consumer"), (&two, &one, "removed consumer")] {
        let project = staged(&[CLIENT, (PATH, before)], &[(PATH, after)]);
        let rows = table(&project, "");
        assert!(rows.len() == 1 && rows[0].starts_with(row), "{rows:?}");
        assert!(!project.run_line(HOOK).err.contains("id changed"));
    }
}

#[test]
fn a_further_caller_of_a_call_is_no_new_client() {
    const PATH: &str = "app/src/main/java/App.java";
    let class = |callers: &str| {
        format!(
            "import java.util.Properties;\nimport org.apache.kafka.clients.producer.KafkaProducer;\nclass App {{\n\
             static KafkaProducer<String, String> create(Properties p) {{\n  return new KafkaProducer<>(p, null, null);\n}}\n\
             static Properties base() {{\n  Properties p = new Properties();\n  p.put(\"bootstrap.servers\", \"k:9092\");\n  return p;\n}}\n\
             void first() {{\n  create(base());\n}}\n{callers}}}\n"
        )
    };
    let (before, after) = (class(""), class("void second() {\n  create(base());\n}\n"));
    assert_eq!(table(&staged(&[CLIENT, (PATH, &before)], &[(PATH, &after)]), ""), [""; 0]);
}

#[test]
fn a_quarkus_container_may_have_channels_in_its_image() {
    let compose = "services:\n  a:\n    image: example/a:1\n    environment:\n      MP_MESSAGING_CONNECTOR_SMALLRYE_KAFKA_ACKS: 1\n";
    let run = staged(&[CLIENT], &[("compose.yaml", compose)]).run_line("check --require acks-all");
    assert!(run.status == 1 && run.out.contains("requirement-not-met"), "{}{}", run.out, run.err);
}

#[test]
fn a_client_that_fails_on_an_assumed_release_has_no_old_values() {
    let file = |lines: &str| format!("bootstrap.servers=k:9092\nenable.idempotence=true\n{lines}");
    let project = staged(&[(FILE, &file("acks=1\n"))], &[(FILE, &file("acks=all\n"))]);
    let rows = table(&project, "");
    let [start, others] = &rows[..] else { panic!("{rows:?}") };
    assert!(
        start.starts_with("producer now starts assumed") && others.starts_with("Not compared"),
        "{rows:?}"
    );
}

#[test]
fn a_renamed_client_has_no_old_values_in_an_environment_that_lacked_it() {
    let file = |channel: &str, in_ci: &str| {
        format!(
            "kafka.bootstrap.servers=k:9092\n%prod.kafka.client.id=a\n%ci.kafka.bootstrap.servers=ci:9092\n\
             mp.messaging.incoming.{channel}.connector=smallrye-kafka\n\
             %ci.mp.messaging.incoming.{channel}.connector={in_ci}\n"
        )
    };
    let path = "src/main/resources/application.properties";
    let project = staged(
        &[CLIENT, (path, &file("spans", "smallrye-in-memory"))],
        &[(path, &file("entities", "smallrye-kafka"))],
    );
    let rows = table(&project, "");
    assert!(rows.iter().any(|row| row.starts_with("new environment")), "{rows:?}");
    assert!(!rows.iter().any(|row| row.contains("ci:9092")), "{rows:?}");
}

#[test]
fn a_file_without_a_role_gets_no_defaults_from_an_upgrade() {
    let file = ("kafka.properties", "bootstrap.servers=k:9092\n");
    let project = staged(&[("ackward.toml", "client = '2.8.2'\n"), file], &[CLIENT]);
    assert_eq!(table(&project, ""), [""; 0]);
}

/// Returns a class that creates a producer from the map that `start` gives, with more `statements`.
fn class(name: &str, start: &str, statements: &str) -> String {
    format!(
        "import org.apache.kafka.clients.producer.*;\nclass {name} {{ Object open() {{\n\
         var p = new java.util.Properties();\n{statements}\nreturn new KafkaProducer<>({start}, a, b); }} }}\n"
    )
}

#[test]
fn clients_in_code_that_share_only_their_role_are_not_compared() {
    let put = |key: &str, value: &str| format!("p.put(\"{key}\", \"{value}\");\n");
    let old = put("bootstrap.servers", "k:9092") + &put("linger.ms", "5");
    let new =
        put("bootstrap.servers", "other:9092") + &put("batch.size", "7") + &"// another job\n".repeat(20);
    let before = [CLIENT, ("src/main/java/Mail.java", &class("Mail", "p", &old))];
    let project = staged(
        &before,
        &[("src/main/java/Mail.java", DELETED), ("src/main/java/Audit.java", &class("Audit", "p", &new))],
    );
    let rows = table(&project, "");
    assert!(rows.len() == 2 && rows.iter().all(|row| row.contains(" producer ")), "{rows:?}");

    let project =
        staged(&before, &[("src/main/java/Mail.java", &class("Mail", "p", &new).replace("open", "start"))]);
    assert!(table(&project, "").iter().any(|row| row.starts_with("batch.size 16384 → 7")));
}

#[test]
fn a_call_that_gets_other_unread_settings_is_not_compared() {
    let path = "src/main/java/Mail.java";
    let before = [CLIENT, (path, &class("Mail", "Library.local()", ""))];
    let project = staged(&before, &[(path, &class("Mail", "Library.cloud()", ""))]);
    assert_eq!(table(&project, ""), [format!("Not compared: changed Kafka settings in 1 file: {path}:5")]);
    assert_eq!(table(&staged(&before, &[(path, &class("Mail", "Library.local()", "// note"))]), ""), [""; 0]);
}

#[test]
fn code_may_set_the_key_of_a_serializer_by_its_constant() {
    let path = "src/main/java/Mail.java";
    let code = |key: &str| {
        class("Mail", "p", &format!("p.put(\"bootstrap.servers\", \"k:9092\");\np.put({key}, \"http://r\");"))
    };
    let constant = "io.confluent.kafka.serializers.KafkaAvroSerializerConfig.SCHEMA_REGISTRY_URL_CONFIG";
    let project = staged(&[CLIENT, (path, &code("\"schema.registry.url\""))], &[(path, &code(constant))]);
    assert!(!table(&project, "").concat().contains("unset"));
}

#[test]
fn a_default_consumer_without_a_listener_is_only_new_settings() {
    let path = "src/main/resources/application.properties";
    let producer = "spring.kafka.producer.acks=all\n";
    let both = format!("{producer}spring.kafka.consumer.group-id=a\n");
    let listener = "import org.springframework.kafka.annotation.KafkaListener;\n\
                    class Reader { @KafkaListener(topics = \"t\") void read(String text) {} }\n";
    let before =
        [CLIENT, ("pom.xml", "<project><artifactId>orders</artifactId></project>\n"), (path, producer)];
    for (code, row) in
        [("class Reader {}\n", "new consumer settings 3.9.1"), (listener, "new consumer 3.9.1")]
    {
        let rows = table(&staged(&before, &[(path, &both), ("src/main/java/Reader.java", code)]), "");
        assert!(rows[0].starts_with(row), "{rows:?}");
    }
}
