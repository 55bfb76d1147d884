//! Tests the rules for misplaced binding settings and for `Acknowledgment` parameters.

use std::{collections::BTreeMap, fs, path::Path};

use serde::Deserialize;
use serde_json::{Value, json};

use super::{items, text};
use crate::{
    project::Project,
    sample::{one_in, sample_size},
};

const ACK: &str = "acknowledgment-without-manual-mode";
const BINDING: &str = "binding-setting-misplaced";
const PROPERTIES: &str = "src/main/resources/application.properties";
const LISTENER: &str = "src/main/java/unset/Listeners.java";

/// An application in `fixtures/wiring/mistakes`.
#[derive(Deserialize)]
struct Recording {
    name: String,
    error: Option<String>,
    ignored: BTreeMap<String, String>,
    variables: BTreeMap<String, String>,
    files: BTreeMap<String, String>,
}

impl Recording {
    fn all(version: &str) -> Vec<Self> {
        let path = Path::new(env!("CARGO_MANIFEST_DIR"))
            .join(format!("fixtures/wiring/mistakes/spring-{version}.jsonl"));
        fs::read_to_string(path).unwrap().lines().map(|line| serde_json::from_str(line).unwrap()).collect()
    }

    fn project(&self) -> Project {
        let project = Project::new();
        for (path, contents) in &self.files {
            project.write(path, contents);
        }
        if !self.variables.is_empty() {
            let compose =
                format!("services:\n  shop:\n    build: .\n    environment: {}\n", json!(self.variables));
            project.write("compose.yaml", compose);
            project.write("Dockerfile", "FROM eclipse-temurin:17\nCOPY target/shop.jar shop.jar\n");
        }
        project
    }
}

fn recorded_project(name: &str) -> Project {
    Recording::all("3.5.7").iter().find(|one| one.name == name).unwrap().project()
}

fn findings(project: &Project, rule: &str, arguments: &str) -> Vec<Value> {
    let report = project.json(&format!("check {arguments}"));
    items(&report["findings"]).iter().filter(|finding| finding["rule"] == rule).cloned().collect()
}

#[test]
fn findings_match_the_running_applications() {
    // These fail only on some releases, so the rule leaves them alone.
    let undecided = ["non_null", "future", "customizer"];
    for (offset, version) in ["2.7.18", "3.5.7", "4.0.10"].into_iter().enumerate() {
        for recording in one_in(4, Recording::all(version).into_iter().skip(sample_size(offset, 0))) {
            let (project, name) = (recording.project(), &*recording.name);
            let fails = recording.error.is_some() && !undecided.contains(&name);
            assert_eq!(findings(&project, ACK, ".").len(), usize::from(fails), "{name} on {version}");
            let found = findings(&project, BINDING, ".");
            assert_eq!(found.len(), recording.ignored.len(), "{name} on {version}");
            for finding in found {
                let correct = &recording.ignored[text(&finding["keys"][0])];
                let without_step = text(&finding["help"]).split("; ").next();
                assert_eq!(without_step, Some(&*format!("move it to {correct}, or remove it")));
            }
        }
    }
}

#[test]
fn a_mode_that_is_not_proved_is_not_reported() {
    let library =
        "<dependency><groupId>com.shop</groupId><artifactId>base</artifactId></dependency></dependencies>";
    for (path, old, new) in [
        (LISTENER, "topics =", "ackMode = \"MANUAL\", topics ="),
        (LISTENER, "topics =", "containerFactory = \"other\", topics ="),
        (LISTENER, "Acknowledgment done", "@Nullable Acknowledgment done"),
        (LISTENER, "Acknowledgment done", "Optional<Acknowledgment> done"),
        (LISTENER, "@KafkaListener", "@RetryableTopic @KafkaListener"),
        (LISTENER, "@Component", ""),
        (LISTENER, "@Component", "@Component @Profile(\"manual\")"),
        (LISTENER, "@Component", "@Component @PropertySource(\"file:/etc/shop.properties\")"),
        (PROPERTIES, "\n", "\nspring.kafka.listener.ack-mode=${MODE:batch}\n"),
        (PROPERTIES, "\n", "\nspring.config.import=configserver:\n"),
        ("pom.xml", "</dependencies>", library),
        ("pom.xml", "<parent><groupId>org.springframework.boot", "<parent><groupId>com.shop"),
    ] {
        let project = recorded_project("unset");
        project.write(path, project.read(path).replacen(old, new, 1));
        assert!(findings(&project, ACK, ".").is_empty(), "{new}");
    }
    assert!(findings(&recorded_project("variable"), ACK, "src/main/java/variable/Listeners.java").is_empty());
}

#[test]
fn a_parameter_is_reported_from_any_file_and_can_be_suppressed() {
    let project = recorded_project("unset");
    for path in [".", LISTENER, PROPERTIES] {
        let found = findings(&project, ACK, path);
        assert_eq!((text(&found[0]["path"]), text(&found[0]["severity"])), (LISTENER, "warning"));
    }
    project.run(&["check", "--add-suppressions=set at deployment"]);
    assert!(project.read(LISTENER).contains(ACK));
    assert!(findings(&project, ACK, ".").is_empty());
}

#[test]
fn a_yaml_block_is_one_finding_and_shows_no_secret() {
    let yaml = "spring.cloud.stream.kafka.bindings:\n  orders-in-0:\n    configuration:\n      \
                ssl.key.password: SECRET\n      isolation.level: read_committed\n";
    let project = Project::with(&[("application.yml", yaml)]);
    let found = findings(&project, BINDING, ".");
    assert_eq!((found.len(), &found[0]["line"], items(&found[0]["keys"]).len()), (1, &json!(4), 2));
    assert!(!project.run(&["check"]).out.contains("SECRET"));
}

#[test]
fn a_binding_property_that_is_used_or_repeated_is_not_reported() {
    let key = "spring.cloud.stream.bindings.d-in-0.concurrency";
    for (path, addition) in [
        (PROPERTIES, format!("shop.threads=${{{key}}}")),
        (PROPERTIES, "spring.cloud.stream.bindings.d-in-0.consumer.concurrency=3".into()),
        (
            "src/main/java/misplaced/Functions.java",
            format!("class Pool {{ @Value(\"${{{key}}}\") int size; }}"),
        ),
    ] {
        let project = recorded_project("misplaced");
        project.write(path, project.read(path) + &addition);
        assert!(
            findings(&project, BINDING, ".").iter().all(|finding| finding["keys"][0] != key),
            "{addition}"
        );
    }
}

#[test]
fn a_block_under_default_or_a_misnamed_map_is_reported() {
    let binder = "spring.cloud.stream.kafka.binder.brokers=broker\n";
    for (other, written, correct) in [
        (binder, "default.bindings.a-in-0.group", "bindings.a-in-0.group"),
        (binder, "default.bindings.consumer.concurrency", "default.consumer.concurrency"),
        ("", "default.kafka.binder.required-acks", "kafka.binder.required-acks"),
        ("", "default.kafka.producer.buffer-size", "kafka.default.producer.buffer-size"),
        (
            "",
            "kafka.bindings.a-in-0.consumer.properties.max.poll.records",
            "kafka.bindings.a-in-0.consumer.configuration.max.poll.records",
        ),
    ] {
        let project = Project::with(&[(PROPERTIES, &format!("{other}spring.cloud.stream.{written}=1\n"))]);
        let found = findings(&project, BINDING, ".");
        let help: Vec<_> = found.iter().map(|finding| text(&finding["help"])).collect();
        assert_eq!(help, [format!("move it to spring.cloud.stream.{correct}, or remove it")]);
    }
}

#[test]
fn a_mode_may_be_set_at_launch_but_not_by_the_configurer() {
    let factory = "@Configuration class Containers {
        @Bean ConcurrentKafkaListenerContainerFactory<Object, Object> kafkaListenerContainerFactory(
                ConcurrentKafkaListenerContainerFactoryConfigurer boot, ConsumerFactory<Object, Object> consumers) {
            var factory = new ConcurrentKafkaListenerContainerFactory<Object, Object>();
            boot.configure(factory, consumers);
            return factory;
        }
    }";
    for (path, contents, count) in [
        ("Dockerfile", "FROM shop\nENV SPRING_KAFKA_LISTENER_ACK_MODE=manual\n", 0),
        ("Dockerfile", "FROM shop\n# ENV SPRING_KAFKA_LISTENER_ACK_MODE=manual\n", 1),
        ("scripts/run.sh", "java -jar shop.jar --spring.kafka.listener.ack-mode=manual\n", 0),
        ("src/main/java/unset/Containers.java", factory, 1),
    ] {
        let project = recorded_project("unset");
        project.write(path, contents);
        assert_eq!(findings(&project, ACK, ".").len(), count, "{contents}");
    }
}
