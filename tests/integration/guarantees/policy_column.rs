//! Tests of the policy column and totals of `ackward guarantees`, and of their agreement with `check`.

use std::collections::BTreeSet;

use serde_json::Value;

use super::{JAVA, PRODUCER, application_yml, pom};
use crate::project::Project;

const POLICY: &str = "[[require]]\nguarantees = ['idempotent']\n";
const WEAK: &str = "bootstrap.servers=kafka:9092\nacks=1\n";
const KAFKAJS: &str =
    "import { Kafka } from 'kafkajs';\nconst p = new Kafka({ brokers: ['k:1'] }).producer();\n";

fn items(list: &Value) -> &[Value] {
    list.as_array().unwrap()
}

/// Returns the policy of each row, after asserting that the list has exactly the requirement findings of `check`.
fn statuses(project: &Project, flags: &str) -> String {
    let [list, check] = ["guarantees", "check"].map(|name| project.json(format!("{name} {flags}").trim()));
    let in_rows = items(&list["clients"]).iter().flat_map(|row| items(&row["policy_findings"]));
    let listed = in_rows.chain(items(&list["other_policy_findings"]));
    let checked = items(&check["findings"])
        .iter()
        .filter(|one| one["rule"].as_str().unwrap().starts_with("requirement-"));
    assert_eq!(
        listed.map(|one| (one["message"].as_str(), one["policy"] == "fails")).collect::<BTreeSet<_>>(),
        checked.map(|one| (one["message"].as_str(), one["rule"] == "requirement-not-met")).collect()
    );
    items(&list["clients"]).iter().map(|row| row["policy"].as_str().unwrap()).collect::<Vec<_>>().join(" ")
}

#[test]
fn only_a_proved_client_meets_the_policy() {
    let excepted = WEAK.replace("acks", "# ackward: ignore[requirement-not-met] metrics\nacks");
    let settings = format!(
        "client = '3.9.1'\n{POLICY}[[override]]\npaths = ['f/**']\nignore = ['requirement-not-met']\n"
    );
    let project = Project::repository(&[
        ("ackward.toml", &settings),
        ("a/producer.properties", PRODUCER),
        ("b/producer.properties", WEAK),
        ("c/A.java", &JAVA.replace("BODY", "p.putAll(extra);")),
        ("d/send.js", KAFKAJS),
        ("e/producer.properties", &excepted),
        ("f/producer.properties", WEAK),
        ("g/consumer.properties", "bootstrap.servers=k:1\ngroup.id=g\n"),
    ]);
    assert_eq!(statuses(&project, ""), "meets fails unproved unproved excepted excepted not-in-scope");
    let run = project.run_line("guarantees --failing");
    assert!(
        run.out.contains("1 of 6 producers meet the policy (1 failing, 2 not proved, 2 excepted)."),
        "{}",
        run.out
    );
    assert_eq!((run.status, items(&project.json("guarantees --failing")["clients"]).len()), (0, 3));

    project.write("ackward.toml", format!("baseline = 'known.json'\n{settings}"));
    let run = project.run_line("guarantees");
    assert!(run.status == 0 && run.err.contains("the baseline was not applied"), "{}", run.err);
    project.run_line("check --write-baseline");
    assert_eq!(statuses(&project, ""), "meets excepted excepted excepted excepted excepted not-in-scope");
    let page = project.run_line("guarantees --format markdown").out;
    assert!(
        page.contains("1 of 6 producers") && page.contains("in the baseline") && page.contains("in baseline")
    );
}

#[test]
fn an_assumed_yes_is_marked_and_proves_nothing() {
    let written = format!("{PRODUCER}enable.idempotence=true\n");
    let project =
        Project::repository(&[("a/producer.properties", PRODUCER), ("b/producer.properties", &written)]);
    assert_eq!(statuses(&project, "--require idempotent"), "unproved meets");
    let text = project.run_line("guarantees").out;
    let is_marked = |name| text.lines().any(|line| line.starts_with(name) && line.contains("yes*"));
    assert!(is_marked("a/") && !is_marked("b/"), "{text}");
}

#[test]
fn a_client_counts_once_and_only_in_the_required_environments() {
    let settings = application_yml("all", &[("dev", "1"), ("prod", "all")]);
    let policy = format!("{POLICY}profiles = ['prod']\n");
    let project = Project::repository(&[
        ("application.yml", &settings),
        ("ackward.toml", &policy),
        ("pom.xml", &pom("3.9.1")),
    ]);
    for (flags, headline) in [("", "1 of 1 producer meets"), (" --require acks-all", "0 of 1 producer meets")]
    {
        assert_eq!(statuses(&project, flags.trim()).contains("fails"), !flags.is_empty());
        assert!(project.run_line(&format!("guarantees{flags}")).out.contains(headline));
    }
}

#[test]
fn one_finding_fails_every_client_that_shares_its_line() {
    let settings = "spring.kafka.bootstrap-servers=k:1\nspring.kafka.security.protocol=PLAINTEXT\n\
                    spring.kafka.producer.acks=all\nspring.kafka.consumer.group-id=g\n";
    let project = Project::repository(&[
        ("application.properties", settings),
        ("application-dev.properties", "spring.kafka.producer.acks=1\n"),
        ("ackward.toml", "client = '3.9.1'\n[[require]]\nsettings = { 'security.protocol' = 'SSL' }\n"),
    ]);
    assert_eq!(statuses(&project, ""), "fails fails fails");
}

#[test]
fn a_selection_without_clients_shows_in_every_format_for_people() {
    let policy = format!("client = '3.9.1'\n{POLICY}{POLICY}paths = ['tolls/**']\n");
    let project = Project::repository(&[("producer.properties", PRODUCER), ("ackward.toml", &policy)]);
    assert_eq!(statuses(&project, ""), "meets");
    for format in ["text", "markdown", "html"] {
        let out = project.run(&["guarantees", "--failing", "--format", format]).out;
        assert!(out.contains("ackward.toml:6") && out.contains("also has 1 finding"), "{out}");
    }
}

#[test]
#[cfg(unix)]
fn a_failed_render_is_unproved() {
    let project = Project::repository(&[
        ("ackward.toml", POLICY),
        ("chart/Chart.yaml", "apiVersion: v2\nname: orders\nversion: 1.0.0\n"),
        ("chart/templates/a.yaml", super::TEMPLATE),
    ]);
    let programs = Project::with(&[("helm", "#!/bin/sh\nexit 1\n")]);
    let executable = std::os::unix::fs::PermissionsExt::from_mode(0o755);
    std::fs::set_permissions(programs.path().join("helm"), executable).unwrap();
    let mut command = project.command(&["guarantees", "--render", "--format=markdown"]);
    let out = crate::project::Run::of(command.env("PATH", programs.path()), b"").out;
    assert!(out.contains("**not proved**") && out.contains("helm"), "{out}");
}

#[test]
fn twenty_one_services_fit_in_sixty_lines() {
    let names = "account audit billing cart catalog checkout customer delivery fraud inventory invoice ledger \
                 loyalty notification order payment pricing recommendation search shipping warehouse";
    let project = Project::repository(&[("ackward.toml", POLICY)]);
    for name in names.split(' ') {
        let write = |path: &str, text: &str| project.write(&format!("services/{name}-service/{path}"), text);
        let acks = if name.starts_with('p') { "1" } else { "all" };
        let code = JAVA.replace("class A", "class KafkaConfig").replace("create", "producerFactory");
        write("pom.xml", &pom("3.9.1"));
        write(
            "src/main/java/KafkaConfig.java",
            &code.replace("BODY", &format!("p.put(\"acks\", \"{acks}\");")),
        );
        write(
            "src/main/java/Events.java",
            "import org.springframework.kafka.annotation.KafkaListener;\nclass Events { @KafkaListener(topics = \"t\") void on(String event) {} }\n",
        );
        write("src/main/resources/application.yml", "spring.kafka.consumer.group-id: g\n");
        write("src/main/resources/application-prod.yml", "spring.kafka.bootstrap-servers: k:1\n");
    }
    let text = project.run_line("guarantees").out;
    assert!(text.lines().count() <= 60 && text.lines().all(|line| line.chars().count() <= 80), "{text}");
    assert!(names.split(' ').all(|name| text.matches(&format!("\n{name}-service ")).count() == 2), "{text}");
    for expected in ["producerFactory", "kafka-clients 3.9.1", "19 of 21 producers meet the policy"] {
        assert!(text.contains(expected), "{text}");
    }
    assert!(project.run_line("guarantees --color always").out.contains("\u{1b}[31mfails"));
}

#[test]
fn a_given_role_does_not_hide_a_consumer() {
    let spring = "spring.kafka.consumer.group-id=g\nspring.kafka.consumer.enable-auto-commit=true\n";
    let both = format!("{spring}spring.kafka.producer.acks=all\n");
    let quarkus =
        "mp.messaging.incoming.a.connector=smallrye-kafka\nmp.messaging.incoming.a.enable.auto.commit=true\n";
    let code =
        "from confluent_kafka import Consumer\nc = Consumer({'bootstrap.servers': 'k:1', 'group.id': 'g'})\n";
    let sections = "[producer]\nbootstrap.servers=k:1\nqueue.buffering.max.ms=5\n\
                    [consumer]\nbootstrap.servers=k:1\ngroup.id=g\nenable.auto.commit=true\n";
    let config_map = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata:\n  producer.properties: |\n    \
                      bootstrap.servers=k:1\n    acks=all\n  consumer.properties: |\n    bootstrap.servers=k:1\n    \
                      group.id=g\n    enable.auto.commit=true\n";
    let applications = [spring, &both, quarkus].map(|text| ("application.properties", text));
    for (name, text) in
        applications.into_iter().chain([("a.py", code), ("kafka.ini", sections), ("map.yaml", config_map)])
    {
        let project = Project::repository(&[(name, text)]);
        let expected = statuses(&project, "--require manual-commit");
        assert!(expected.contains("fails"), "{text}");
        assert_eq!(statuses(&project, "--require manual-commit --role producer"), expected, "{text}");
        for settings in [
            format!("[[pipeline]]\nname = 'p'\nproducer = '{name}'\n"),
            format!("[[override]]\npaths = ['{name}']\nrole = 'producer'\n"),
        ] {
            project.write("ackward.toml", &settings);
            assert_eq!(statuses(&project, "--require manual-commit"), expected, "{settings}{text}");
        }
    }
}

#[test]
fn a_client_that_falls_short_in_an_excluded_file_is_excepted() {
    let compose = "services:\n  a:\n    build: .\n    environment:\n      SPRING_KAFKA_PRODUCER_ACKS: ";
    for (name, start) in [
        ("src/main/resources/application-prod.yml", "spring.kafka.producer.acks: "),
        ("compose.yml", compose),
    ] {
        for (acks, expected) in [("1", "excepted"), ("'${ACKS}'", "excepted"), ("all", "meets")] {
            let project = Project::repository(&[
                ("ackward.toml", &format!("exclude = ['{name}']\n{POLICY}")),
                ("pom.xml", &pom("3.9.1")),
                ("src/main/resources/application.yml", &application_yml("all", &[])),
                (name, &format!("{start}{acks}\n")),
            ]);
            assert_eq!(statuses(&project, ""), expected, "{name}: {acks}");
            let page = project.run_line("guarantees --format markdown").out;
            assert_eq!(page.contains(&format!("excluded file<br>`{name}`")), acks != "all", "{page}");
        }
    }
}

#[test]
fn a_narrow_table_drops_repeated_words_first() {
    let service = "payment-authorization-reconciliation-worker";
    let code =
        "from confluent_kafka import Consumer\ndef receive():\n    consumer = Consumer({'group.id': 'g'})\n";
    let project = Project::repository(&[
        (&format!("{service}/application.yml"), &application_yml("all", &[])),
        ("b/requirements.txt", "confluent-kafka==2.6.1\n"),
        ("b/internal/application/messaging/receivers/orders.py", code),
    ]);
    let text = project.run_line("guarantees --require acks-all").out;
    assert!(text.contains(service) && text.contains("read-committed manual-commit"), "{text}");
    assert!(project.run_line("guarantees -v").out.contains("  - client: internal/"));
}
