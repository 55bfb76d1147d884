//! Settings and constructions that are no client of their own get no row.

use super::{guarantee_cells, spring_service};
use crate::project::Project;

fn cells(project: &Project, guarantee: &str) -> String {
    guarantee_cells(project, "--client 3.9.1", &[guarantee])
}

fn java(body: &str) -> Project {
    let imports =
        "import java.util.*;\nimport java.util.function.*;\nimport org.apache.kafka.clients.consumer.*;\n";
    Project::with(&[("A.java", &format!("{imports}class A {{\n{body}\n}}\n"))])
}

#[test]
fn a_key_that_is_written_last_is_certain_wherever_its_map_came_from() {
    for (after, expected) in [
        ("", "yes"),
        ("source.refresh();", "unknown"),
        ("other.put(\"a.b\", 1);", "unknown"),
        ("Tuning.apply(own);", "unknown"),
    ] {
        let project = java(&format!(
            "Object open(Source source, Map<String, Object> other) {{ Map<String, Object> own = source.load();\n\
             own.put(\"isolation.level\", \"read_committed\"); {after}\nreturn new KafkaConsumer<>(own); }}"
        ));
        assert_eq!(cells(&project, "read-committed"), expected, "{after}");
    }
}

#[test]
fn a_constructor_reference_is_the_client_that_its_calls_create() {
    let class = "private final Function<Properties, Object> maker;\npublic A() { this(KafkaConsumer::new); }\n\
                 A(Function<Properties, Object> maker) { this.maker = maker; }\n\
                 Object open() { Properties p = new Properties(); p.put(\"enable.auto.commit\", \"false\"); return maker.apply(p); }";
    assert_eq!(cells(&java(class), "read-committed"), "no");
    let with_other_call = format!("{class}\nObject other(Properties given) {{ return maker.apply(given); }}");
    assert_eq!(cells(&java(&with_other_call), "read-committed"), "unknown");
}

#[test]
fn functions_with_one_caller_have_one_row_each() {
    let function =
        |name| format!("fun {name}(p: Properties = strong()) = KafkaProducer<String, String>(p)\n");
    let writers = format!(
        "import java.util.Properties\nimport org.apache.kafka.clients.producer.KafkaProducer\n\
         fun strong() = Properties().also {{ it[\"acks\"] = \"1\" }}\n{}{}",
        function("crews"),
        function("fuels")
    );
    let project =
        Project::with(&[("Writers.kt", &writers), ("Main.kt", "fun main() { crews(); fuels() }\n")]);
    assert_eq!(cells(&project, "acks-all"), "no, no");
}

#[test]
fn a_map_that_may_feed_a_listed_client_has_no_row_but_is_still_checked() {
    let project = Project::repository(&[
        ("requirements.txt", "confluent-kafka==2.10.1\n"),
        ("conf/settings.py", "BUS = {'bootstrap.servers': 'k:1', 'enable.auto.commit': False}\n"),
        (
            "intake/listen.py",
            "from confluent_kafka import Consumer\nfrom django.conf import settings\nc = Consumer(settings.BUS)\n",
        ),
    ]);
    assert_eq!(guarantee_cells(&project, "", &["manual-commit"]), "unknown");
    project.run_line("check --require manual-commit").assert_status(1);
}

#[test]
fn own_keys_and_parent_sections_are_no_clients() {
    for (own, expected) in [
        ("locks.kafka.topic.idempotent=${TOPIC}\n", "yes"),
        ("locks.kafka.idempotent=${ON:false}\n", "no, yes"),
        ("a.kafka.producer.linger-ms=5\na.kafka.producer.audit.acks=${ACKS:all}\n", "unknown, yes"),
    ] {
        let project = spring_service("3.5.6", &format!("spring.kafka.producer.acks=all\n{own}"), "");
        assert_eq!(cells(&project, "idempotent"), expected, "{own}");
    }
}

#[test]
fn a_listener_selects_its_factory_by_a_constant_of_another_file() {
    let wiring = "static final String STRICT = \"strict\";\n@Bean(STRICT) ConcurrentKafkaListenerContainerFactory<String, String> containers() {\n\
                  var made = new ConcurrentKafkaListenerContainerFactory<String, String>();\n\
                  made.setConsumerFactory(new DefaultKafkaConsumerFactory<>(Map.of(\"isolation.level\", \"read_committed\"))); return made; }";
    let project = spring_service("3.5.6", "spring.kafka.listener.concurrency=2\n", wiring);
    project.write(
        "src/main/java/App.java",
        "import org.springframework.kafka.annotation.KafkaListener;\n@SpringBootApplication class App {\n\
         @KafkaListener(topics = \"a\", containerFactory = A.STRICT) void on(String value) {} }\n",
    );
    assert_eq!(cells(&project, "read-committed"), "yes");
}

#[test]
fn a_channel_of_the_test_profile_of_quarkus_is_a_test() {
    for (profile, status) in [("test", 2), ("staging", 1)] {
        let settings =
            format!("quarkus.http.port=1\n%{profile}.mp.messaging.outgoing.feed.connector=smallrye-kafka\n");
        let project = Project::repository(&[("src/main/resources/application.properties", &settings)]);
        assert_eq!(project.run_line("check --client 3.9.1 --require idempotent").status, status, "{profile}");
    }
}

#[test]
fn the_profiles_of_a_served_application_are_its_environments_even_if_its_base_has_no_spring_key() {
    let project = Project::repository(&[
        ("tolls.yml", "server:\n  port: 7210\n"),
        ("tolls-local.yml", "spring.kafka.producer.acks: '1'\n"),
        ("tolls-prod.yml", "spring.kafka.producer.acks: all\n"),
    ]);
    let report = project.json("guarantees --client 3.9.1");
    let rows = report["clients"].as_array().unwrap().iter();
    assert_eq!(
        rows.map(|row| row["environments"].to_string()).collect::<Vec<_>>(),
        [r#"["local"]"#, r#"["prod"]"#]
    );
}

#[test]
fn test_fixtures_and_the_subprojects_of_sbt_are_no_clients() {
    let project = Project::repository(&[
        ("src/integrationTest/docker/gateway.yml", "producer:\n  bootstrap.servers: k:1\n  acks: '1'\n"),
        ("build.sbt", "lazy val root = project\n  .aggregate(kafka, core)\n"),
        ("project/Versions.scala", "object Versions\n"),
        ("producer.properties", "bootstrap.servers=k:1\nenable.idempotence=true\n"),
    ]);
    project.run_line("check --client 3.9.1 --require idempotent").assert_status(0);
}
