//! Which guarantees can be proved from values in source code.

use super::{JAVA, findings, guarantee_cells};
use crate::project::Project;

const RELEASE: &str = "--client 3.9.1";

#[test]
fn a_java_producer_is_transactional_only_if_its_id_cannot_be_null() {
    for (map, id, expected) in [
        ("HashMap<>", r#"System.getenv("ID")"#, "unknown/yes"),
        ("HashMap<>", "null", "unknown/yes"),
        ("HashMap<>", "optional", "unknown/yes"),
        ("HashMap<>", "injected", "yes/yes"),
        ("HashMap<>", r#""a-" + System.getenv("ID")"#, "yes/yes"),
        ("HashMap<>", r#"Objects.requireNonNull(System.getenv("ID"))"#, "yes/yes"),
        ("HashMap<>", r#"System.getenv().getOrDefault("ID", "a")"#, "yes/yes"),
        ("Properties", r#"System.getenv("ID")"#, "yes/yes"),
    ] {
        let fields = r#"class A { @Value("${id}") String injected; @Value("${id:#{null}}") String optional;"#;
        let text = JAVA.replace("Properties p = new Properties", &format!("var p = new {map}"));
        let text =
            text.replace("class A {", fields).replace("BODY", &format!("p.put(\"transactional.id\", {id});"));
        let project = Project::repository(&[("A.java", &text)]);
        assert_eq!(
            guarantee_cells(&project, RELEASE, &["transactional", "idempotent"]),
            expected,
            "{map} {id}"
        );
    }
}

#[test]
fn guarantees_are_unknown_if_a_python_transactional_id_may_be_none() {
    for (before, id, expected) in [
        ("", "os.getenv('ID')", "unknown/unknown/unknown"),
        ("", "given", "unknown/unknown/unknown"),
        ("", "settings.ID", "unknown/unknown/unknown"),
        ("", "given, enable_idempotence=True", "unknown/yes/yes"),
        ("", "None", "no/no/no"),
        ("", "os.environ['ID']", "yes/yes/yes"),
        ("", "os.getenv('ID', 'a')", "yes/yes/yes"),
        ("", "given or 'a'", "yes/yes/yes"),
        ("", "f'a-{given}'", "yes/yes/yes"),
        ("", "'a-%s' % given", "yes/yes/yes"),
        ("if not given: raise ValueError()", "given", "yes/yes/yes"),
    ] {
        let text = format!(
            "import os, settings, aiokafka\ndef make(given=None):\n    {before}\n    \
             return aiokafka.AIOKafkaProducer(bootstrap_servers='k:1', transactional_id={id})\n"
        );
        let project = Project::repository(&[("app.py", &text)]);
        assert_eq!(
            guarantee_cells(&project, "", &["transactional", "idempotent", "acks-all"]),
            expected,
            "{text}"
        );
    }
}

fn go_project(library: &str, declarations: &str, body: &str) -> Project {
    let text = format!(
        "package main\nimport \"github.com/{library}\"\n{declarations}\nfunc open(text []byte) any {{\n{body}\n}}\n"
    );
    Project::repository(&[("main.go", &text)])
}

#[test]
fn transactions_are_unknown_if_a_go_transactional_id_may_be_empty() {
    for (id, expected) in [(r#"os.Getenv("ID")"#, "unknown"), (r#"fmt.Sprintf("a-%s", text)"#, "yes")] {
        let body = format!("return kafka.NewProducer(&kafka.ConfigMap{{\"transactional.id\": {id}}})");
        let project = go_project("confluentinc/confluent-kafka-go/v2/kafka", "", &body);
        assert_eq!(guarantee_cells(&project, "", &["transactional"]), expected, "{id}");
    }
}

#[test]
fn a_go_value_is_unknown_after_a_method_call_that_may_mutate_it() {
    for (declarations, before, after, expected) in [
        ("", "acks := kafka.RequireAll; acks.UnmarshalText(text)", "", "unknown"),
        ("", "acks := kafka.RequireAll; register(acks.UnmarshalText)", "", "unknown"),
        ("", "acks := kafka.RequireAll", "w.RequiredAcks.UnmarshalText(text)", "unknown"),
        ("var acks = kafka.RequireAll", "acks.UnmarshalText(text)", "", "unknown"),
        ("var acks = kafka.RequireAll\nfunc load(b []byte) { acks.UnmarshalText(b) }", "", "", "unknown"),
        ("", "acks := kafka.RequireAll; println(acks.String())", "", "yes"),
        ("", "acks := kafka.RequireAll", "acks.UnmarshalText(text)", "yes"),
    ] {
        let body = format!("{before}\nw := &kafka.Writer{{RequiredAcks: acks}}\n{after}\nreturn w");
        assert_eq!(
            guarantee_cells(&go_project("segmentio/kafka-go", declarations, &body), "", &["acks-all"]),
            expected,
            "{declarations} {body}"
        );
    }
}

#[test]
fn capping_the_protocol_below_0_11_disables_idempotence_and_read_committed() {
    let consumer = r#"kgo.ConsumeTopics("t"), kgo.FetchIsolationLevel(kgo.ReadCommitted()),"#;
    for (versions, expected) in [
        ("kversion.V0_10_2()", "no"),
        ("kversion.V0_11_0()", "yes"),
        ("kversion.Stable()", "yes"),
        ("pick(text)", "unknown"),
    ] {
        for options in ["", consumer] {
            let body = format!("return kgo.NewClient({options} kgo.MaxVersions({versions}))");
            let project = go_project("twmb/franz-go/pkg/kgo", "", &body);
            assert_eq!(guarantee_cells(&project, "", &["idempotent", "read-committed"]), expected, "{body}");
        }
    }
}

#[test]
fn a_fallback_value_is_reported_only_if_a_caller_omits_the_key() {
    for default in [r#"p.putIfAbsent("acks", "1");"#, r#"if (!p.containsKey("acks")) p.put("acks", "1");"#] {
        let callee = format!(
            "import java.util.*;\nimport org.apache.kafka.clients.producer.KafkaProducer;\nclass B {{\n\
             static Object open(Properties p, Codec a, Codec b) {{ {default} return new KafkaProducer<>(p, a, b); }} }}"
        );
        for (body, expected, warnings) in [(r#"p.put("acks", "all");"#, "yes", 0), ("", "no", 1)] {
            let user = JAVA.replace("BODY", body).replace("new KafkaProducer<>", "B.open");
            let project = Project::repository(&[("A.java", &user), ("B.java", &callee)]);
            assert_eq!(guarantee_cells(&project, RELEASE, &["acks-all"]), expected, "{default} {body}");
            assert_eq!(findings(&project, RELEASE, "idempotence").len(), warnings, "{default} {body}");
        }
    }
}

#[test]
fn a_deserializer_is_recognised_by_its_supertypes_before_its_name() {
    let code = JAVA
        .replace("producer.Kafka", "consumer.Kafka")
        .replace("KafkaProducer", "KafkaConsumer")
        .replace("codec, codec", "codec, null")
        .replace("BODY", r#"p.put("value.deserializer", "demo.NoteSerializer");"#);
    let properties = "spring.kafka.consumer.value-deserializer=demo.NoteSerializer\n";
    for user in [("src/main/java/A.java", &*code), ("src/main/resources/application.properties", properties)]
    {
        for (parents, is_reported) in [
            ("implements Serializer<A>, Deserializer<A>", false),
            ("extends Base", false),
            ("implements Serializer<A>", true),
        ] {
            let project = Project::repository(&[
                user,
                (
                    "src/main/java/demo/NoteSerializer.java",
                    &format!("package demo;\nclass NoteSerializer {parents} {{}}"),
                ),
                ("src/main/java/demo/Base.java", "package demo;\nclass Base implements Deserializer<A> {}"),
            ]);
            let out = project.run_line("--client 3.9.1 --format concise").out;
            assert_eq!(out.contains("does not look like"), is_reported, "{parents}: {out}");
        }
    }
}

#[test]
fn a_plugin_key_in_kafka_properties_leaves_the_guarantees_certain() {
    let properties = "spring.kafka.bootstrap-servers=k:1\nspring.kafka.producer.acks=1\n\
                      spring.kafka.producer.value-serializer=io.confluent.kafka.serializers.KafkaAvroSerializer\n";
    for (key, expected) in [("\"schema.registry.url\"", "no"), ("\"acks\"", "unknown"), ("text", "unknown")] {
        let code = format!(
            "import org.springframework.boot.autoconfigure.kafka.KafkaProperties;\n\
             class A {{ A(KafkaProperties boot, String text) {{ boot.getProperties().put({key}, text); }} }}"
        );
        let project = Project::repository(&[
            ("src/main/java/A.java", &code),
            ("src/main/resources/application.properties", properties),
        ]);
        assert_eq!(guarantee_cells(&project, RELEASE, &["acks-all"]), expected, "{key}");
        assert_eq!(findings(&project, RELEASE, "serializer"), [""; 0], "{key}");
    }
}

#[test]
fn a_kotlin_import_wins_over_a_class_of_the_same_file() {
    let code = r#"package ledger
import org.apache.kafka.clients.producer.KafkaProducer
class KafkaProducer {
    fun open() = KafkaProducer(mapOf("bootstrap.servers" to "k:1", "acks" to "all"), keys, values)
}
"#;
    let project = Project::repository(&[("Sender.kt", code)]);
    assert_eq!(guarantee_cells(&project, RELEASE, &["acks-all", "idempotent"]), "yes/yes");
}
