//! A requirement passes exactly if it is proved for every client in its scope.

use super::{PRODUCER, findings};
use crate::project::Project;

const REQUIRE: &str = "[[require]]\nguarantees = ['idempotent']\n";
const OFF: &str = "bootstrap.servers=k:1\nenable.idempotence=false\n";

fn status(config: &str, files: &[(&str, &str)]) -> i32 {
    Project::repository(&[&[("ackward.toml", config)], files].concat()).run_line("check").status
}

#[test]
fn requirements_reach_below_a_nested_configuration() {
    for (nested, expected) in [("", 1), ("extends = '../ackward.toml'", 1), ("root = true", 0)] {
        let root = format!("{REQUIRE}paths = ['./pay/**']\n");
        let files =
            [("ackward.toml", &*root), ("pay/ackward.toml", nested), ("pay/producer.properties", OFF)];
        assert_eq!(findings(&Project::repository(&files), "pay", "requirement").len(), expected, "{nested}");
    }
}

#[test]
fn paths_match_any_file_that_contributes_to_a_client() {
    let files = [
        ("application.properties", "spring.kafka.producer.acks=all\nspring.kafka.producer.retries=9\n"),
        ("application-prod.properties", "spring.kafka.producer.properties.enable.idempotence=false\n"),
    ];
    for (path, expected) in [("application.properties", 1), ("other/**", 0)] {
        let project = Project::repository(&files);
        project.write("ackward.toml", format!("client = '3.9.1'\n{REQUIRE}paths = ['{path}']\n"));
        assert_eq!(findings(&project, "", "requirement-not-met").len(), expected);
    }
}

#[test]
fn many_blocks_select_the_same_clients_as_one() {
    let blocks: Vec<_> = (0..40).map(|number| format!("{REQUIRE}paths = ['./s{number}/**']\n")).collect();
    let config = blocks.concat() + REQUIRE;
    let project = Project::repository(&[("ackward.toml", &config), ("s7/producer.properties", OFF)]);
    assert_eq!(findings(&project, "-v", "requirement-not-met").len(), 2);
    assert_eq!(findings(&project, "-v", "requirement-not-proved").len(), 39);
}

#[test]
fn a_default_of_a_guessed_release_proves_nothing() {
    for (config, line, expected) in [
        ("", "", 1),
        ("", "acks=all", 1),
        ("", "enable.idempotence=true", 0),
        ("", "transactional.id=pay", 0),
        ("client = '3.9.1'", "", 0),
    ] {
        let config = format!("{config}\n[[require]]\nguarantees = ['acks-all', 'idempotent', 'ordered']\n");
        assert_eq!(
            status(&config, &[("producer.properties", &format!("{PRODUCER}{line}\n"))]),
            expected,
            "{config}{line}"
        );
    }
}

#[test]
fn an_unproved_requirement_fails_unless_its_own_severity_is_set() {
    for (config, expected) in [
        ("fail-on = 'error'", 1),
        ("fail-on = 'error'\nseverity = { requirement-not-proved = 'warning' }", 0),
        ("fail-on = 'never'", 0),
    ] {
        let files = [("producer.properties", "bootstrap.servers=k:1\nacks=${ACKS}\n")];
        assert_eq!(status(&format!("{config}\n{REQUIRE}"), &files), expected, "{config}");
    }
}

#[test]
fn values_are_compared_by_their_meaning() {
    for (client, setting, expected) in [
        ("Consumer({'group.id': 'g', 'auto.offset.reset': 'earliest'", "'auto.offset.reset' = 'earliest'", 0),
        ("Consumer({'group.id': 'g', 'auto.offset.reset': 'end'", "'auto.offset.reset' = 'earliest'", 1),
        ("Producer({'message.timeout.ms': 0", "'delivery.timeout.ms' = { min = 1000 }", 0),
        ("Producer({'message.timeout.ms': 0", "'delivery.timeout.ms' = { max = 1000 }", 1),
    ] {
        let code = format!(
            "from confluent_kafka import Consumer, Producer\n{client}, 'bootstrap.servers': 'k:1'}})\n"
        );
        assert_eq!(
            status(&format!("[[require]]\nsettings = {{ {setting} }}"), &[("a.py", &code)]),
            expected,
            "{code}"
        );
    }
}

#[test]
fn an_unread_client_is_held_only_to_the_demands_of_its_role() {
    let code = "from arroyo.backends.kafka import KafkaConsumer\nc = KafkaConsumer(load())\n";
    let project = Project::repository(&[("a.py", code)]);
    project.run_line("check --require idempotent").assert_status(0);
    let run = project.run_line("check --require idempotent,read-committed");
    assert!(run.status == 1 && !run.out.contains("`idempotent`"), "{}", run.out);
    // No client was read, so neither stream names an assumed release.
    let summary = "No client was checked. Found 1 warning in 1 file.\n\
                   The requirement of the command line applied to no producer.\n\
                   1 file was not checked. Use -v for details.\n\
                   If a file is never deployed, add it to `exclude` in ackward.toml.\n";
    assert_eq!((run.out.rsplit("\n\n").next(), &*run.err), (Some(summary), ""));
}

#[test]
fn exceptions_are_counted_and_can_be_listed() {
    let text = OFF.replace("enable", "# ackward: ignore[requirement-not-met] metrics only\nenable");
    let project = Project::repository(&[("ackward.toml", REQUIRE), ("producer.properties", &text)]);
    assert!(project.run_line("check").out.contains("1 finding was suppressed"));
    assert!(project.run_line("check --format markdown").out.contains("1 finding suppressed"));
    let listed = project.run_line("check --show-suppressed").out;
    assert!(
        listed.contains(":3:1: suppressed[requirement-not-met]") && listed.contains("(reason: metrics only)")
    );
}
