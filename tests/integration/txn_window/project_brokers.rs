//! The brokers that a project defines, if it has several nodes.

use super::{FITTING, LEDGER, LEDGER_PIPELINE, PRODUCER, all_text, run_in};
use crate::project::Project;

const LOW_MAXIMUM: &str = "transaction.max.timeout.ms=300000\n";

/// Creates a producer, and a node for each of the `(roles, lines)`.
fn with_nodes(nodes: &[(&str, &str)]) -> Project {
    let project = Project::repository(&[("producer.properties", PRODUCER)]);
    for (index, (roles, lines)) in nodes.iter().enumerate() {
        let text = format!("process.roles={roles}\nnode.id={index}\nlog.dirs=/data\n{lines}");
        project.write(&format!("ops/{index}/server.properties"), text);
    }
    project
}

#[test]
fn a_controller_does_not_cancel_the_maximum_of_the_broker() {
    for (roles, maximum) in [("controller", 300_000), ("broker,controller", 900_000)] {
        let files = with_nodes(&[("broker", LOW_MAXIMUM), (roles, "")]);
        let node = |name: &str, roles: &str| {
            format!(
                "  {name}:\n    image: apache/kafka:3.9.1\n    environment:\n      KAFKA_PROCESS_ROLES: {roles}\n"
            )
        };
        let compose = with_nodes(&[]);
        let services = node("a", roles) + &node("b", "broker");
        compose.write(
            "ops/compose.yaml",
            format!("services:\n{services}      KAFKA_TRANSACTION_MAX_TIMEOUT_MS: 300000\n"),
        );

        for project in [files, compose] {
            let answer = run_in(&project, &format!("producer.properties {FITTING} --format json")).json();
            assert_eq!(answer["inputs"]["broker_max_ms"], maximum, "{roles}");
        }
    }
}

#[test]
fn a_timeout_that_one_of_the_differing_brokers_rejects_is_an_unsafe_fix() {
    let lower = "transaction.max.timeout.ms=200000\n";
    let enough = "transaction.max.timeout.ms=450000\n";

    for (first, second, saved, rejecting) in [
        (LOW_MAXIMUM, "", "", &[0][..]),
        (LOW_MAXIMUM, lower, "", &[0, 1]),
        (enough, "", "", &[]),
        (LOW_MAXIMUM, "", "broker-max = '900s'\n", &[]),
    ] {
        for command in ["check", "txn-window"] {
            let project = with_nodes(&[("broker", first), ("broker", second)]);
            project.write("ackward.toml", format!("{LEDGER_PIPELINE}{saved}"));

            let text = all_text(&project.run_line(&format!("{command} --fix")));
            assert_eq!(
                project.read("producer.properties").contains("450000"),
                rejecting.is_empty(),
                "{text}"
            );
            for index in 0..2 {
                let place = format!("ops/{index}/server.properties:4 allows only");
                assert_eq!(text.contains(&place), rejecting.contains(&index), "{text}");
            }

            project.run_line(&format!("{command} --fix --unsafe-fixes"));
            let run = run_in(&project, "--check");
            assert_eq!((run.status, run.out.contains("would reject 450 s")), (0, !rejecting.is_empty()));
        }
    }
}

#[test]
fn the_lowest_maximum_of_the_brokers_bounds_a_session() {
    let maximum = |seconds: u32| format!("group.max.session.timeout.ms={seconds}000\n");

    for (first, second, expected) in [
        (String::new(), maximum(100), "no accepted session.timeout.ms is enough"),
        (maximum(600), maximum(205), "session.timeout.ms=205000"),
        (maximum(7200), String::new(), "session.timeout.ms=210000"),
    ] {
        let project = with_nodes(&[("broker", &first), ("broker", &second)]);

        let text = all_text(&run_in(&project, &format!("producer.properties --for loop {LEDGER}")));
        assert!(text.contains(expected), "{text}");
    }
}
