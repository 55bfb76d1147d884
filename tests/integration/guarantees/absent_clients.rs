//! A requirement says if it applied to no client, and does not pass over a workload that only has an address.

use crate::{hook::CLIENT, project::Project};

const REQUIRE: &str = "check --require idempotent";

#[test]
fn the_verdict_says_if_a_requirement_applied_to_no_client() {
    let consumer =
        ("consumer.properties", "bootstrap.servers=k:9092\ngroup.id=a\nenable.auto.commit=false\n");
    let project = Project::with(&[CLIENT, consumer]);
    let run = project.run_line("check --require idempotent,manual-commit");
    run.assert_status(0);
    assert!(
        run.out.ends_with("The requirement of the command line applied to no producer.\n"),
        "{}",
        run.out
    );
    project.write("ackward.toml", format!("{}[[require]]\nguarantees = ['acks-all']\n", CLIENT.1));
    assert!(
        project.run_line("check").out.contains("The requirement of ackward.toml:2 applied to no producer.")
    );
    project.write("producer.properties", "bootstrap.servers=k:9092\nacks=all\n");
    assert!(!project.run_line(REQUIRE).out.contains("applied to no"));
}

#[test]
fn a_workload_with_an_address_for_a_role_is_not_checked() {
    for (name, value, status) in [
        ("kafka.publisher.host", "hub", 1),
        ("KAFKA_EVENTS_URL", "hub:9092", 1),
        ("KAFKA_CONSOLE_HOST", "ui:8080", 2),
    ] {
        let manifest = format!(
            "apiVersion: v1\nkind: Pod\nmetadata:\n  name: mailer\nspec:\n  containers:\n    - name: mailer\n      image: acme/mailer:1\n      \
             env:\n        - name: {name}\n          value: {value}\n"
        );
        let project = Project::with(&[CLIENT, ("mailer.yaml", &manifest)]);
        project.run_line(REQUIRE).assert_status(status);
    }
}

#[test]
fn a_host_with_a_brokers_port_is_an_address_under_any_name_with_kafka() {
    for (line, status) in [
        ("KAFKA_LETTERS_BINDER_BROKER: 'bus.example.test:9093'", 1),
        ("KAFKA_TARGET: a:9092,b:9092", 1),
        ("KAFKA_METRICS: prometheus:9090", 2),
        ("KAFKA_PORTS: 9092:9092", 2),
    ] {
        let values = format!("app:\n  image: example/mailer:1\n  env:\n    {line}\n");
        let project = Project::repository(&[("mailer/values.yaml", &values)]);
        assert_eq!(project.run_line(REQUIRE).status, status, "{line}");
    }
}
