//! Doing what the help for `requirement-not-proved` says removes the finding.

use super::{JAVA, TEMPLATE, spring_service};
use crate::project::Project;

const GATE: &str = "check --client 3.9.1 --require idempotent";

/// Returns the message and the help of the only unproved requirement.
#[track_caller]
fn unproved(project: &Project) -> (String, String) {
    let report = project.json(GATE);
    let findings = report["findings"].as_array().unwrap().iter();
    let found: Vec<_> = findings.filter(|finding| finding["rule"] == "requirement-not-proved").collect();
    assert_eq!(found.len(), 1, "{report:#}");
    let text = |field: &str| found[0][field].as_str().unwrap().to_owned();
    (text("message"), text("help"))
}

#[track_caller]
fn assert_passes(project: &Project) {
    let run = project.run_line(GATE);
    assert_eq!(run.status, 0, "{}{}", run.out, run.err);
}

#[test]
fn a_value_that_is_set_at_run_time_is_set_literally() {
    let project = Project::with(&[("producer.properties", "bootstrap.servers=k:1\nacks=${ACKS}\n")]);
    assert_eq!(unproved(&project).1, "set acks=all");
    project.write("producer.properties", "bootstrap.servers=k:1\nacks=all\n");
    assert_passes(&project);
}

#[test]
fn a_key_is_set_above_the_settings_that_were_not_read() {
    let manifest = |extra: &str| {
        format!(
            "services:\n  a:\n    image: x/a\n    environment:\n      SPRING_KAFKA_PRODUCER_CLIENT_ID: a\n{extra}"
        )
    };
    let project = Project::with(&[("compose.yaml", &manifest(""))]);
    let help = unproved(&project).1;
    assert!(
        help.contains("ENABLE_IDEMPOTENCE=true and SPRING_KAFKA_PRODUCER_PROPERTIES_ACKS=all in this file"),
        "{help}"
    );
    project.write(
        "compose.yaml",
        manifest("      SPRING_KAFKA_PRODUCER_PROPERTIES_ENABLE_IDEMPOTENCE: 'true'\n      SPRING_KAFKA_PRODUCER_PROPERTIES_ACKS: all\n"),
    );
    assert_passes(&project);
}

#[test]
fn code_sets_the_key_in_a_copy_of_its_map() {
    let copy =
        "Properties own = new Properties(); own.putAll(p); own.put(\"enable.idempotence\", true); p = own;";
    for body in
        ["p.putAll(extra);", "p.put(\"enable.idempotence\", true); codec.tune(p);", "p.put(codec.name(), 1);"]
    {
        let project = Project::with(&[("A.java", &JAVA.replace("BODY", body))]);
        let (message, help) = unproved(&project);
        assert!(
            message.contains("see A.java:6") && help.contains("copy its settings to a new map"),
            "{message}\n{help}"
        );
        project.write("A.java", JAVA.replace("BODY", &format!("{body} {copy}")));
        assert_passes(&project);
    }
}

#[test]
fn a_client_that_fails_to_start_is_fixed_first() {
    let project =
        Project::with(&[("producer.properties", "bootstrap.servers=k:1\nacks=all\nlinger.ms=soon\n")]);
    assert_eq!(unproved(&project).1, "fix the error that keeps the client from starting");
    project.write("producer.properties", "bootstrap.servers=k:1\nacks=all\nlinger.ms=5\n");
    assert_passes(&project);
}

#[test]
fn a_template_of_a_chart_is_rendered() {
    let project = Project::with(&[("a/Chart.yaml", "name: a\n"), ("a/templates/a.yaml", TEMPLATE)]);
    assert_eq!(unproved(&project).1, "pass --render");
}

#[test]
fn what_no_edit_can_prove_is_accepted_in_a_baseline() {
    let passed_on = JAVA
        .replace("BODY", "p.put(\"enable.idempotence\", true);")
        .replace("new KafkaProducer<>(", "codec.open(");
    let served = "spring.config.import=classpath:shared.yml\nspring.kafka.producer.properties.enable.idempotence=true\n";
    for project in [
        Project::with(&[("A.java", &passed_on)]),
        spring_service("3.5.6", served, ""),
        Project::with(&[("A.kt", "import io.acme.kafka.FastProducer\nval out = FastProducer()\n")]),
        Project::with(&[("task.json", r#"{"environment": [{"name": "KAFKA_ACKS", "value": "1"}]}"#)]),
        Project::with(&[("app.yaml", TEMPLATE)]),
    ] {
        let help = unproved(&project).1;
        assert!(help.contains("review the client") && help.contains("--write-baseline"), "{help}");
        project.run_line(&format!("{GATE} --write-baseline"));
        project.write("ackward.toml", "baseline = \"ackward-baseline.json\"\n");
        assert_passes(&project);
    }
}

#[test]
fn a_default_below_an_outside_source_is_set_and_then_accepted_as_written() {
    let properties = "spring.config.import=vault://\nspring.kafka.consumer.group-id=a\n";
    let gate = "check --require read-committed";
    let help = spring_service("3.5.6", properties, "").json(gate)["findings"][0]["help"].to_string();
    assert!(help.contains("read_committed; then add `as-written = true`"), "{help}");
    let fixed = spring_service(
        "3.5.6",
        &format!("{properties}spring.kafka.consumer.isolation-level=read_committed\n"),
        "",
    );
    fixed.run_line(&format!("{gate} --as-written")).assert_status(0);
}

#[test]
fn an_unproved_transactional_names_the_key_of_the_framework() {
    let compose = "services:\n  shop:\n    image: example/shop:1.0\n    environment:\n      SPRING_KAFKA_PRODUCER_ACKS: all\n";
    let report = Project::with(&[("compose.yaml", compose)]).json("--client 3.9.1 --require transactional");

    assert!(report["findings"][0]["help"].to_string().contains("transaction-id-prefix"), "{report}");
}
