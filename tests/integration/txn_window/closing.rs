//! The dialogue's closing lines.

use super::{
    prompt::{LIMITS, PLAN, SAVE, accept_defaults, converse},
    prompt_limits::{CONSUMER, INPUTS, PAUSE, PRODUCER, reply},
};
use crate::project::{Project, unwrapped};

const SPRING: &str =
    "spring.kafka.bootstrap-servers=k:9092\nspring.kafka.producer.transaction-id-prefix=tx-\n";

fn after_last_question(output: &str) -> &str {
    output.rsplit_once("[yes]").or(output.rsplit_once("[no]")).unwrap().1
}

#[test]
fn the_window_does_not_fit_while_limits_remain_to_be_pasted() {
    let project = Project::repository(&[("src/main/resources/application.properties", SPRING)]);

    let output = accept_defaults(&project, &format!(". {INPUTS}"), "3m");
    let closing = after_last_question(&output);
    assert!(closing.contains("The timeout fits, but the client gives up sooner"), "{output}");
    assert!(closing.contains("set the lines above") && !output.contains("The window fits"), "{output}");
    assert_eq!(output.matches("max.block.ms=210000").count(), 1, "{output}");
}

#[test]
fn declined_limits_become_lines_to_paste() {
    let project = Project::repository(&[("producer.properties", PRODUCER)]);

    let (_, output) = reply(&project, "producer.properties --for plain", &[(LIMITS, "no"), (SAVE, "no")]);
    assert!(
        output.contains("Set these lines yourself in producer.properties: add max.block.ms=210000"),
        "{output}"
    );
    assert!(!output.contains("The window fits"), "{output}");
}

#[test]
fn the_findings_of_the_sized_clients_are_named_with_their_help() {
    let automatic = CONSUMER.replace("enable.auto.commit=false", "bootstrap.servers=k:9092");
    let accepted = String::from(
        "bootstrap.servers=k:9092\ngroup.id=till\n# ackward: ignore[read-committed-with-auto-commit] reviewed\nisolation.level=read_committed\n",
    );

    for (consumer, is_input, answer, is_named) in [
        (&automatic, "yes", "yes", true),
        (&automatic, "yes", "no", true),
        (&automatic, "no", "yes", false),
        (&accepted, "yes", "yes", false),
    ] {
        let project =
            Project::repository(&[("producer.properties", PRODUCER), ("consumer.properties", consumer)]);
        let replies = [("offsets of", is_input), PAUSE, (PLAN, answer)];

        let (_, output) = converse(&project, &format!("producer.properties --for loop {INPUTS}"), &replies);
        assert_eq!(unwrapped(&output).contains("enable.auto.commit=false"), is_named, "{output}");
    }
}

#[test]
fn another_client_of_the_same_file_is_not_named() {
    let code = "import java.util.Properties;\nimport org.apache.kafka.clients.producer.*;\nclass Till { void run() {\n\
        Properties a = new Properties();\na.put(\"bootstrap.servers\", \"k:9092\");\na.put(\"transactional.id\", \"till\");\n\
        var till = new KafkaProducer<>(a, k, v);\n\
        Properties b = new Properties();\nb.put(\"bootstrap.servers\", \"k:9092\");\nb.put(\"acks\", \"1\");\n\
        var mailer = new KafkaProducer<>(b, k, v);\n} }\n";
    let of_other_role = format!("{SPRING}spring.kafka.consumer.properties.fetch.min.bytes=many\n");

    for (path, text, rule) in [
        ("src/main/java/Till.java", code, "idempotence-silently-off"),
        ("src/main/resources/application.properties", &of_other_role, "fetch.min.bytes"),
    ] {
        let project = Project::repository(&[(path, text), ("ackward.toml", "client = '3.9.1'\n")]);
        assert!(project.run_line("check").out.contains(rule));

        let output = accept_defaults(&project, &format!(". --for plain {INPUTS}"), "3m");
        assert!(output.contains("Wrote ") && !output.contains(rule), "{output}");
    }
}

#[test]
fn the_session_of_the_plan_gets_no_finding_while_its_window_is_saved() {
    let project = Project::repository(&[
        ("producer.properties", PRODUCER),
        ("consumer.properties", &format!("bootstrap.servers=k:9092\n{CONSUMER}")),
    ]);
    let is_reported =
        || project.run_line("check --format json").out.contains("session-timeout-for-slow-processing");

    accept_defaults(&project, &format!("producer.properties --for loop {INPUTS}"), "3m");
    assert!(project.read("consumer.properties").contains("session.timeout.ms=210000") && !is_reported());

    project.write("ackward.toml", "");
    assert!(is_reported());
}

#[test]
fn enter_writes_nothing_for_a_producer_that_fails_to_start() {
    let text = format!("{PRODUCER}enable.idempotence=false\n");
    let project = Project::repository(&[("producer.properties", &text)]);

    let output = accept_defaults(&project, &format!("producer.properties --for plain {INPUTS}"), "3m");
    assert_eq!(output.matches("error: ").count(), 1, "{output}");
    assert!(project.read("producer.properties") == text && !output.contains("although"), "{output}");
}

#[test]
fn a_session_that_the_broker_sets_remains_with_any_plan() {
    let consumer = format!("bootstrap.servers=k:9092\n{CONSUMER}group.protocol=consumer\n");
    let project =
        Project::repository(&[("producer.properties", PRODUCER), ("consumer.properties", &consumer)]);

    let output = accept_defaults(&project, &format!("producer.properties --for loop {INPUTS}"), "3m");
    assert!(output.contains("Even with this plan, a pause above 25 s"), "{output}");
    assert!(!output.contains("With only the timeout") && !output.contains("The window fits"), "{output}");
}

#[test]
fn the_lines_to_paste_are_no_remedy_for_a_session_that_the_broker_sets() {
    let text = format!(
        "{SPRING}spring.kafka.consumer.group-id=till\nspring.kafka.consumer.properties.group.protocol=consumer\n"
    );
    let project = Project::repository(&[("src/main/resources/application.properties", &text)]);

    let output = accept_defaults(&project, &format!(". --for spring {INPUTS}"), "3m");
    assert!(output.contains("do not change that alone") && !output.contains("To change that"), "{output}");
}
