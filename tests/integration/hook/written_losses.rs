//! `--diff-base` compares the written answers too, and finds weak values in files that are not read.

use std::fs;

use super::HOOK;
use super::with_reason;
use crate::guarantees::spring_service;
use crate::project::{Project, Run};

const PROPERTIES: &str = "src/main/resources/application.properties";
const VAULT: &str = "spring.config.import=vault://\n";
const STRONG: &str = "spring.kafka.producer.acks=all\nspring.kafka.consumer.isolation-level=read_committed\n";
const LISTENER: &str =
    "@KafkaListener(topics = \"a\") void on(String value) {}\nKafkaTemplate<String, String> out;";

fn service(properties: &str, others: &[(&str, &str)]) -> Project {
    let project = spring_service("3.5.6", properties, LISTENER);
    project.write("src/main/java/App.java", "@SpringBootApplication class App {}\n");
    for (path, text) in others {
        project.write(path, text);
    }
    project.commit();
    project
}

/// Stages the changes, and returns the hook's lost guarantees as `path:line`. An empty text deletes its file.
fn losses(project: &Project, changes: &[(&str, &str)]) -> Vec<String> {
    for (path, text) in changes {
        if text.is_empty() {
            fs::remove_file(project.path().join(path)).unwrap();
        } else {
            project.write(path, text);
        }
    }
    project.git(&["add", "--all"]);
    let found = crate::guarantees::findings(project, "--tracked --diff-base HEAD", "guarantee-lost");
    found.iter().map(|finding| finding.rsplit(' ').next().unwrap().to_owned()).collect()
}

#[test]
fn a_new_outside_source_is_a_notice_that_quiet_keeps() {
    let project = service(STRONG, &[]);
    assert_eq!(project.run_line(&format!("{HOOK} --quiet")).err, "");
    assert_eq!(losses(&project, &[(PROPERTIES, &format!("{STRONG}{VAULT}"))]), [""; 0]);
    let run = project.run_line(&format!("{HOOK} --quiet"));
    assert!(
        run.status == 0 && run.out.is_empty() && run.err.contains("outside source"),
        "{}{}",
        run.out,
        run.err
    );
    project.run_line(&format!("{HOOK} --require idempotent")).assert_status(1);
}

#[test]
fn a_loss_below_an_outside_source_counts() {
    let project = service(&format!("{STRONG}{VAULT}"), &[]);
    let weak = format!("{}{VAULT}", STRONG.replace("read_committed", "read_uncommitted"));
    assert_eq!(losses(&project, &[(PROPERTIES, &weak)]), [format!("{PROPERTIES}:2")]);
}

#[test]
fn a_weak_value_is_a_loss_where_it_is_added() {
    for (path, before, added, line) in [
        ("Dockerfile", "FROM jre\n", "ENV SPRING_KAFKA_PRODUCER_ACKS=1\n", 2),
        (
            "helmfile.yaml",
            "releases:\n- name: orders\n  values:\n",
            "  - kafka: {isolation: read_uncommitted}\n",
            4,
        ),
        ("deploy/values-prod.yaml", "image: acme/orders\nenv:\n", "  SPRING_KAFKA_PRODUCER_ACKS: '0'\n", 3),
        (
            "run.tf",
            "# ackward: ignore-file[requirement-not-proved] reviewed\nKAFKA_BOOTSTRAP_SERVERS = \"k:1\"\n",
            "KAFKA_ACKS = 1\n",
            3,
        ),
    ] {
        let project = service(STRONG, &[(path, before)]);
        let weak = format!("{before}{added}");
        assert_eq!(losses(&project, &[(path, &weak)]), [format!("{path}:{line}")]);
        project.commit();
        assert_eq!(losses(&project, &[(path, &format!("# moved down\n{weak}"))]), [""; 0], "{path}");
    }
}

#[test]
fn a_weak_value_is_a_loss_for_a_client_whose_written_answer_is_unknown() {
    let source = |acks: &str| {
        format!(
            "import org.apache.kafka.clients.producer.*;\nclass B {{ Object open() {{ var p = new java.util.Properties();\n\
             p.put(\"acks\", \"{acks}\");\np.putAll(Lib.load()); return new KafkaProducer<>(p); }} }}\n"
        )
    };
    let project = service(STRONG, &[("src/main/java/B.java", &source("all"))]);
    assert!(
        losses(&project, &[("src/main/java/B.java", &source("1"))])
            .contains(&"src/main/java/B.java:3".into())
    );
}

#[test]
fn a_new_client_that_overrides_nothing_is_no_loss() {
    let compose = "services:\n  tolls:\n    image: acme/tolls\n    environment:\n      SPRING_KAFKA_PRODUCER_ACKS: '1'\n";
    let script = "const { Kafka } = require('kafkajs')\nnew Kafka().producer({ idempotent: false })\n";
    for added in
        [("compose.yaml", compose), ("tools/send.js", script), ("clicks/producer.properties", "acks=0\n")]
    {
        assert_eq!(losses(&service(STRONG, &[]), &[added]), [""; 0], "{added:?}");
    }
}

#[test]
fn weak_settings_that_leave_development_are_a_loss() {
    let (file, weak) =
        (|name| PROPERTIES.replace(".prop", &format!("-{name}.prop")), "spring.kafka.producer.acks=0\n");
    for (name, is_loss) in [("live", true), ("dev", false)] {
        let project = service(STRONG, &[(&file("local"), weak)]);
        assert_eq!(
            !losses(&project, &[(&file("local"), ""), (&file(name), weak)]).is_empty(),
            is_loss,
            "{name}"
        );
    }
}

#[test]
fn settings_that_no_longer_apply_do_not_stand_in_for_the_running_client() {
    let local = PROPERTIES.replace(".prop", "-local.prop");
    assert!(!losses(&service(STRONG, &[]), &[(PROPERTIES, ""), (&local, STRONG)]).is_empty());
    let project = service(
        "spring.config.import=classpath:kafka.properties\n",
        &[("src/main/resources/kafka.properties", STRONG)],
    );
    assert!(!losses(&project, &[(PROPERTIES, "server.port=80\n")]).is_empty());
}

#[test]
fn the_comment_in_the_help_excuses_only_its_own_change() {
    let [strong, weak] =
        ["all", "0"].map(|acks| format!("FROM jre\nENV SPRING_KAFKA_PRODUCER_ACKS={acks}\n"));
    let project = service(STRONG, &[("Dockerfile", &strong)]);
    assert_eq!(losses(&project, &[("Dockerfile", &weak)]).len(), 1);
    let report = project.json(HOOK);
    let comment = with_reason(report["findings"][0]["help"].as_str().unwrap().split('`').nth(1).unwrap());
    for (text, count) in [(&weak, 0), (&strong, 0), (&weak, 1)] {
        assert_eq!(
            losses(&project, &[("Dockerfile", &text.replace("ENV", &format!("{comment}\nENV")))]).len(),
            count
        );
        if count == 0 {
            project.commit();
        }
    }
    assert_eq!(
        crate::guarantees::findings(&project, "--diff-base HEAD", "suppression-"),
        ["info suppression-unused Dockerfile:2"]
    );
    assert_eq!(
        losses(
            &project,
            &[("Dockerfile", ""), ("app.Dockerfile", &weak.replace("ENV", &format!("{comment}\nENV")))]
        )
        .len(),
        1
    );
    assert_eq!(
        losses(&project, &[("app.Dockerfile", &weak.replace("ENV", &format!("{comment} again\nENV")))]),
        [""; 0]
    );
}

#[test]
fn accepting_written_answers_weakens_the_gate() {
    let policy = "[[require]]\nguarantees = [\"idempotent\"]\n";
    let project = service(STRONG, &[("ackward.toml", policy)]);
    project.write("ackward.toml", format!("{policy}as-written = true\n"));
    assert_eq!(project.json(HOOK)["notices"][0]["kind"], "gate-weakened");
}

#[test]
fn under_pre_commit_the_base_of_its_range_replaces_head() {
    let project = service(STRONG, &[]);
    project.write(PROPERTIES, STRONG.replace("all", "1"));
    project.commit();
    for (from, status) in [("", 0), ("HEAD~1", 1)] {
        let mut command = project.command(&HOOK.split(' ').collect::<Vec<_>>());
        assert_eq!(Run::of(command.env("PRE_COMMIT_FROM_REF", from), b"").status, status);
    }
}

#[test]
fn under_pre_commit_the_printed_command_accepts_the_committed_change() {
    for base in ["--diff-base HEAD", "--diff-base=HEAD"] {
        let project = service(STRONG, &[]);
        project.write(PROPERTIES, STRONG.replace("all", "1"));
        project.commit();
        let push = || {
            let mut command =
                project.command(&format!("check {base} --quiet").split(' ').collect::<Vec<_>>());
            Run::of(command.env("PRE_COMMIT_FROM_REF", "HEAD~1"), b"")
        };

        let blocked = push().out;
        let command = blocked.lines().find_map(|line| line.strip_prefix("  ackward ")).unwrap();
        project.run_line(&with_reason(command).replace('\'', ""));
        assert_eq!(push().status, 0, "{blocked}");
    }
}

#[test]
fn the_comment_in_the_help_names_every_rule_that_reports_the_line() {
    let (project, weak) = (service(STRONG, &[]), STRONG.replace("all", "1"));
    project.write(PROPERTIES, &weak);
    let gate = format!("{HOOK} --require idempotent");
    let help = project.run_line(&gate).out;
    let comment = help.lines().map(str::trim).find(|line| line.starts_with("# ackward")).unwrap();
    let comment = with_reason(comment);
    project.write(PROPERTIES, format!("{comment}\n{weak}"));
    assert_eq!(project.run_line(&gate).status, 0, "{comment}");
}

#[test]
fn activating_a_weak_profile_in_the_application_is_a_loss() {
    let local = PROPERTIES.replace(".prop", "-local.prop");
    for (line, count) in [("spring.kafka.producer.acks=0\n", 1), ("spring.kafka.producer.client-id=a\n", 0)] {
        let project = service(STRONG, &[(&local, line)]);
        let found = losses(&project, &[(PROPERTIES, &format!("{STRONG}spring.profiles.active=local\n"))]);
        assert_eq!(found.len().min(1), count, "{line}");
    }
}

#[test]
fn a_weak_value_that_moves_to_another_release_is_a_loss() {
    let releases = |[orders, metrics]: [&str; 2]| {
        format!(
            "releases:\n- name: orders\n  set:\n    KAFKA_ACKS: {orders}\n- name: metrics\n  set:\n    KAFKA_ACKS: {metrics}\n"
        )
    };
    let project = service(STRONG, &[("helmfile.yaml", &releases(["all", "0"]))]);
    assert_eq!(losses(&project, &[("helmfile.yaml", &releases(["0", "all"]))]), ["helmfile.yaml:4"]);
    let task = r#"{"environment": [{"value": "0", "name": "KAFKA_ACKS"}, {"value": "all", "name": "B"}]}"#;
    assert_eq!(losses(&service(STRONG, &[]), &[("task.json", task)]), ["task.json:1"]);
}
