//! The effect of a Quarkus application's code on its channels.

use super::guarantee_cells;
use crate::project::Project;

const INCOMING: &str = "mp.messaging.incoming.a.connector=smallrye-kafka\n";
const OUTGOING: &str = "mp.messaging.outgoing.a.connector=smallrye-kafka\n";
const REST: &str = "io.quarkus:quarkus-rest";
const EMITTER: &str = "@Channel(Names.FIRST) Emitter<String> out;";

fn application(properties: &str, members: &str) -> Project {
    let code = format!(
        "import org.eclipse.microprofile.reactive.messaging.*;\n\
         import io.smallrye.common.annotation.Identifier;\nclass A {{ {members} }}\n"
    );
    Project::with(&[
        ("build.gradle", "dependencies { implementation 'io.quarkus:quarkus-messaging-kafka' }\n"),
        ("src/main/resources/application.properties", &format!("quarkus.http.port=1\n{properties}")),
        ("src/main/java/A.java", &code),
        ("src/main/java/Names.java", "class Names { static final String FIRST = \"a\"; }\n"),
    ])
}

#[test]
fn acknowledgement_on_receipt_is_not_a_manual_commit() {
    let cell = |members: &str| guarantee_cells(&application(INCOMING, members), "", &["manual-commit"]);
    for (method, expected) in [
        ("T on(T t)", "yes"),
        ("@Acknowledgment(Strategy.PRE_PROCESSING) T on(T t)", "no"),
        ("Multi<T> on(Multi<T> t)", "no"),
        ("Multi<T> on(Multi<Message<T>> t)", "no"),
        ("Multi<Message<T>> on(Multi<Message<T>> t)", "yes"),
        ("Multi<T> on(T t)", "no"),
        ("@Acknowledgment(POST_PROCESSING) Multi<T> on(T t)", "yes"),
        ("Multi<Message<T>> on(Message<T> t)", "yes"),
        ("Flow.Processor<T, T> on()", "no"),
    ] {
        assert_eq!(cell(&format!("@Incoming(\"a\") @Outgoing(\"b\") {method} {{}}")), expected, "{method}");
    }
    assert_eq!(cell("@Channel(Names.FIRST) Multi<T> in;"), "no");
    assert_eq!(cell("@Channel(Library.NAME) Multi<T> in;"), "unknown");
    assert_eq!(cell("@Channel(\"a\") Multi<Message<T>> in;"), "yes");
}

#[test]
fn channel_with_one_end_is_attached_to_kafka() {
    let cells = |properties: &str, members: &str| {
        guarantee_cells(&application(properties, members), "", &["acks-all", "manual-commit"])
    };
    assert_eq!(cells("mp.messaging.outgoing.a.topic=t\n", EMITTER), "no");
    assert_eq!(cells("kafka.bootstrap.servers=k:1\n", EMITTER), "no");
    assert_eq!(cells("kafka.acks=all\n", EMITTER), "yes");
    assert_eq!(cells("mp.messaging.outgoing.a.enabled=false\n", EMITTER), "");
    assert_eq!(cells("quarkus.messaging.auto-connector-attachment=false\n", EMITTER), "");
    assert_eq!(cells(OUTGOING, "@Channel(\"b\") Emitter<T> b; @Incoming(\"b\") void on(T t) {}"), "no");
    let in_memory = OUTGOING.replace("kafka", "in-memory");
    assert_eq!(cells(&format!("kafka.bootstrap.servers=k:1\n{OUTGOING}%test.{in_memory}"), EMITTER), "no");
}

/// Returns an application whose build has Quarkus's plugin and one more dependency.
fn packaged(dependency: &str, properties: &str, members: &str) -> Project {
    let project = application(properties, members);
    let build = format!(
        "plugins {{ id 'io.quarkus' }}\ndependencies {{\n\
         implementation 'io.quarkus:quarkus-messaging-kafka'\nimplementation '{dependency}'\n}}\n"
    );
    project.write("build.gradle", &build);
    project
}

#[test]
fn unused_channel_keeps_its_row_if_unseen_code_may_use_it() {
    let properties = INCOMING.replace(".a.", ".b.");
    for (dependency, member, expected) in [
        (REST, "", ""),
        ("com.example:listeners:1", "", "yes"),
        (REST, "@Incoming(Library.NAME) void on(T t) {}", "yes"),
        (REST, "@Inject KafkaClientService clients;", "yes"),
    ] {
        let project = packaged(dependency, &properties, &format!("{EMITTER} {member}"));
        assert_eq!(guarantee_cells(&project, "", &["manual-commit"]), expected, "{dependency} {member}");
    }
}

#[test]
fn application_without_kafka_properties_has_its_channels() {
    let project = packaged(REST, "", EMITTER);
    assert_eq!(guarantee_cells(&project, "", &["acks-all"]), "no");
    project.write(
        "src/main/resources/META-INF/microprofile-config.properties",
        "mp.messaging.outgoing.a.acks=all\n",
    );
    assert_eq!(guarantee_cells(&project, "", &["acks-all"]), "yes");
}

#[test]
fn customizer_makes_the_keys_that_it_may_write_unknown() {
    for (body, expected) in [
        ("m.put(\"client.rack\", rack()); return m;", "yes"),
        ("m.put(\"acks\", \"1\"); return m;", "unknown"),
        ("m.put(key(), \"1\"); return m;", "unknown"),
        ("Library.tune(m); return m;", "unknown"),
        ("return Map.of(\"client.rack\", \"r\");", "unknown"),
    ] {
        let members = format!(
            "static class C implements ClientCustomizer<Map<String, Object>> {{ \
             public Map<String, Object> customize(String n, Config c, Map<String, Object> m) {{ {body} }} }}"
        );
        let project = application(&format!("{OUTGOING}mp.messaging.outgoing.a.acks=all\n"), &members);
        assert_eq!(guarantee_cells(&project, "", &["acks-all"]), expected, "{body}");
    }
}

#[test]
fn map_bean_changes_only_the_keys_that_it_names() {
    let filled =
        |start: &str| format!("Map<String, Object> m = {start}; m.put(\"client.rack\", rack()); return m;");
    for (bean, body, expected) in [
        ("a", filled("new HashMap<>()"), "yes"),
        ("a", filled("new HashMap<>(load())"), "unknown"),
        ("a", filled("new HashMap<>() {{ putAll(load()); }}"), "unknown"),
        ("default-kafka-broker", filled("new HashMap<>()"), "unknown"),
    ] {
        let members = format!("@Identifier(\"{bean}\") Map<String, Object> settings() {{ {body} }}");
        let project = application(&format!("{OUTGOING}kafka.acks=all\n"), &members);
        assert_eq!(guarantee_cells(&project, "", &["acks-all"]), expected, "{bean} {body}");
    }
}

#[test]
fn dead_letter_producer_of_an_unknown_release_is_unknown() {
    let properties = format!("{INCOMING}mp.messaging.incoming.a.failure-strategy=dead-letter-queue\n");
    assert_eq!(guarantee_cells(&application(&properties, ""), "", &["acks-all"]), "unknown");
}

#[test]
fn map_bean_overrides_global_settings_only() {
    for (properties, bean, expected) in [
        ("kafka.acks=all", "a", "unknown"),
        ("kafka.acks=all", "b", "yes"),
        ("kafka.acks=all\nmp.messaging.outgoing.a.kafka-configuration=b", "b", "unknown"),
        ("kafka.acks=1\nmp.messaging.outgoing.a.acks=all", "a", "yes"),
    ] {
        let members =
            format!("@Produces @Identifier(\"{bean}\") Map<String, Object> m() {{ return load(); }}");
        let project = application(&format!("{OUTGOING}{properties}\n"), &members);
        assert_eq!(guarantee_cells(&project, "", &["acks-all"]), expected, "{properties} {bean}");
    }
}
