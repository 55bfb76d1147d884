//! One mistake is one finding for people, and one comment suppresses it.

use super::{application_yml, findings};
use crate::project::Project;

const FILE: &str = "producer.properties";
const REQUIRE: &str = "[[require]]\nguarantees = ['idempotent', 'ordered']\n";

/// Creates a repository in which `lines` replace a committed `acks=all`.
fn changed(config: &str, lines: &str) -> Project {
    let config = format!("client = '3.9.1'\n{config}");
    let project = Project::with(&[("ackward.toml", &config), (FILE, "bootstrap.servers=k:1\nacks=all\n")]);
    project.commit();
    project.write(FILE, format!("bootstrap.servers=k:1\n{lines}\n"));
    project
}

fn output(project: &Project, format: &str) -> String {
    project.run_line(&format!("check --diff-base HEAD --format {format}")).out
}

#[test]
fn people_see_one_finding_and_programs_see_all() {
    let project = changed(REQUIRE, "acks=1");
    assert_eq!(
        output(&project, "concise"),
        "producer.properties:2:1: error[requirement-not-met] the producer lost `acks-all`, `idempotent` and \
         `ordered`: acks=1; ackward.toml:2 requires `idempotent` and `ordered` (also guarantee-lost, \
         idempotence-silently-off)\n"
    );
    for format in ["text", "markdown", "github"] {
        let out = output(&project, format);
        assert_eq!(out.matches("set acks=all").count(), 1, "{out}");
        assert!(!out.contains("warning") && !out.contains("idempotence=false"), "{out}");
        assert!(format == "github" || out.contains(" 1 error"), "{out}");
    }
    assert_eq!(findings(&project, "--diff-base HEAD", "").len(), 4);
}

#[test]
fn only_findings_with_one_cause_are_merged() {
    let unset = "[[require]]\nguarantees = ['transactional']\nsettings = { 'security.protocol' = 'SSL' }\n";
    for (config, lines, expected) in [
        ("", "acks=1", 1),
        (REQUIRE, "acks=all\nenable.idempotence=false", 1),
        // The second finding lists the placeholders of the whole file.
        (REQUIRE, "acks=${ACKS}", 2),
        ("[[require]]\nsettings = { acks = 'all' }\n", "acks=1", 1),
        // The duplicate is the cause of the loss only if it is the weak line.
        (REQUIRE, "acks=all\nacks=1", 1),
        (REQUIRE, "acks=1\nlinger.ms=1\nlinger.ms=2", 2),
    ] {
        let out = output(&changed(config, lines), "concise");
        assert_eq!(out.lines().count(), expected, "{out}");
    }
    assert_eq!(changed(unset, "acks=all").run_line("check --format concise").out.lines().count(), 2);
}

#[test]
fn a_removed_setting_is_one_finding_that_keeps_the_advice_to_commit() {
    let consumer = "bootstrap.servers=k:1\ngroup.id=a\nisolation.level=read_committed\n";
    let project = Project::with(&[("consumer.properties", &format!("{consumer}enable.auto.commit=false\n"))]);
    project.commit();
    project.write("consumer.properties", consumer);
    let out = output(&project, "github --client 3.9.1 --require manual-commit");
    assert!(out.lines().count() == 1 && out.contains("commitSync"), "{out}");
}

#[test]
fn the_finding_names_the_service_and_an_edit_in_the_files_spelling() {
    let yml = |acks| application_yml(acks, &[]) + "spring.application.name: pay\n";
    let project = Project::with(&[("application.yml", &yml("all"))]);
    project.commit();
    project.write("application.yml", yml("1"));
    for flags in ["--require idempotent", "--diff-base HEAD", "--require idempotent --diff-base HEAD"] {
        let out = project.run_line(&format!("check --client 3.9.1 --format github {flags}")).out;
        assert!(out.lines().count() == 1 && out.contains("service pay"), "{out}");
        assert!(out.contains("help: set spring.kafka.producer.acks=all"), "{out}");
    }
}

#[test]
fn one_generated_comment_accepts_the_change_but_no_later_demand() {
    let project = changed(REQUIRE, "acks=1");
    project.run_line("check --diff-base HEAD --add-suppressions=metrics").assert_status(0);
    assert_eq!(
        project.read(FILE),
        "bootstrap.servers=k:1\n# ackward: ignore[guarantee-lost, idempotence-silently-off, \
         requirement-not-met:idempotent, requirement-not-met:ordered] metrics\nacks=1\n"
    );
    for flags in ["-v", "--diff-base HEAD"] {
        assert_eq!(findings(&project, flags, ""), [""; 0]);
    }
    project.run_line("check --require acks-all").assert_status(1);
}

#[test]
fn a_comment_covers_only_what_it_names() {
    let config = "[[require]]\nguarantees = ['idempotent']\nsettings = { acks = 'all' }\n";
    for (item, unmet, unknown) in [
        ("requirement-not-met", 0, 0),
        ("requirement-not-met:idempotent", 1, 0),
        ("requirement-not-met: acks", 1, 0),
        ("requirement-not-proved:idempotent", 2, 0),
        ("requirement-not-met:idempotnt", 2, 1),
        ("requirement-not-met:", 2, 1),
        ("guarantee-lost:idempotent", 2, 1),
    ] {
        let project = changed(config, &format!("# ackward: ignore[{item}] metrics\nacks=1"));
        let all = findings(&project, "--diff-base HEAD", "").join("\n");
        let counts =
            ["not-met", "unknown-rule", "guarantee-lost", "silently-off"].map(|id| all.matches(id).count());
        assert_eq!(counts, [unmet, unknown, 1, 1], "{item}");
    }
}

#[test]
fn a_finding_about_several_demands_needs_each_of_them() {
    let project =
        Project::with(&[("client.properties", "bootstrap.servers=k:1\nrequest.timeout.ms=20000\n")]);
    project.run_line("check --require idempotent,ordered --add-suppressions=admin").assert_status(0);
    project.run_line("check --require idempotent,acks-all").assert_status(1);
}

#[test]
fn an_unread_file_has_no_snippet_and_stays_not_checked() {
    let code = "import { Kafka } from 'kafkajs';\n\nconst kafka = new Kafka({ brokers: ['k:1'] });\n\
                export const producer = kafka.producer();\n";
    let out = Project::with(&[("send.ts", code)]).run_line("check --require idempotent").out;
    assert!(out.contains("──▶ send.ts:4:") && out.contains("1 file was not checked"), "{out}");
    assert!(!out.contains("[hidden]") && !out.contains("checked against"), "{out}");
}

#[test]
fn a_broker_gets_no_advice_about_the_client_release() {
    for tag in ["7.6.0", "latest"] {
        let compose = format!(
            "services:\n  kafka:\n    image: confluentinc/cp-kafka:{tag}\n    environment:\n      \
             KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092\n"
        );
        let err = Project::with(&[("compose.yml", &compose)]).run_line("check -v").err;
        assert!(!err.contains("--client"), "{err}");
        assert_eq!(err.contains("release of a broker"), tag == "latest", "{err}");
    }
}
