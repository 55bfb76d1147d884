//! The clients that a requirement's profiles, paths and services select, and selections that are empty.

use super::{findings, pom};
use crate::project::Project;

const REQUIRE: &str = "[[require]]\nguarantees = ['idempotent']\n";
const OFF: &str = "bootstrap.servers=k:1\nenable.idempotence=false\n";
const ON: &str = "bootstrap.servers=k:1\nenable.idempotence=true\n";
const BASE: &str = "pay/src/main/resources/application.properties";
const DEV: &str = "pay/src/main/resources/application-dev.properties";
const LIVE: &str = "pay/src/main/resources/application-live.properties";
const CODE: &str = "pay/src/main/java/App.java";
const WEAK: &str = "spring.kafka.producer.acks=1\n";
const STRONG: &str = "spring.kafka.producer.acks=all\n";

fn project(config: &str, files: &[(&str, &str)]) -> Project {
    Project::repository(&[&[("ackward.toml", config), ("pay/pom.xml", &pom("3.9.1"))], files].concat())
}

fn unmet(selection: &str, files: &[(&str, &str)]) -> usize {
    let found = findings(&project(&format!("{REQUIRE}{selection}"), files), "", "requirement");
    assert!(found.iter().all(|one| one.contains("not-met")), "{found:?}");
    found.len()
}

fn deployment(name: &str, value: &str) -> String {
    format!(
        "apiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: pay}}\nspec:\n  template:\n    spec:\n      \
         containers:\n      - name: pay\n        image: pay\n        env:\n        - name: {name}\n          value: '{value}'\n"
    )
}

fn factory(annotation: &str, acks: &str) -> String {
    format!(
        "import java.util.*; import org.springframework.kafka.core.*;\n\
         import org.springframework.beans.factory.annotation.Value;\n@Configuration class App {{\n\
         @Bean {annotation} ProducerFactory<String, String> factory(@Value(\"${{app.acks}}\") String acks) {{\n\
         return new DefaultKafkaProducerFactory<>(Map.of(\"bootstrap.servers\", \"k:1\", \"acks\", {acks})); }} }}\n"
    )
}

#[test]
fn a_profile_that_no_file_mentions_is_evaluated() {
    let channel = "mp.messaging.outgoing.a";
    let not_dev = "#---\nspring.config.activate.on-profile=!dev\n";
    for (base, dev, expected) in [
        (format!("spring.profiles.active=dev\n{WEAK}"), STRONG, 1),
        (format!("spring.profiles.default=dev\n{WEAK}"), STRONG, 1),
        (format!("spring.profiles.active=dev\n{STRONG}"), WEAK, 0),
        (format!("{STRONG}{not_dev}{WEAK}"), "", 1),
        (format!("{WEAK}{not_dev}{STRONG}"), "", 0),
        (format!("{channel}.connector=smallrye-kafka\n%prod,dev,test.{channel}.acks=all\n"), "", 1),
        ("micronaut.application.name=a\nkafka.producers.a.acks=1\n".into(), "kafka.producers.a.acks=all", 1),
    ] {
        assert_eq!(unmet("profiles = ['live']", &[(BASE, &base), (DEV, dev)]), expected, "{base}");
    }
}

#[test]
fn a_development_profile_does_not_hide_a_base_setting() {
    for (profile, file, expected) in [("dev", DEV, 1), ("live", LIVE, 0)] {
        let project =
            project("", &[(BASE, &format!("spring.profiles.active={profile}\n{WEAK}")), (file, STRONG)]);
        assert_eq!(findings(&project, "", "idempotence-silently-off").len(), expected);
    }
}

#[test]
fn beans_are_checked_under_the_required_profile() {
    for (base, other, expected) in [
        ("spring.profiles.active=dev\napp.acks=1", (DEV, "app.acks=all"), 1),
        ("spring.profiles.active=dev\napp.acks=1", (DEV, "other=1"), 1),
        ("spring.profiles.active=dev\napp.acks=all", (DEV, "app.acks=1"), 0),
        ("app.acks=1", (LIVE, "app.acks=all"), 0),
    ] {
        let files = [(BASE, base), other, (CODE, &factory("", "acks"))];
        assert_eq!(unmet("profiles = ['live']\npaths = ['*.java']", &files), expected, "{base} {other:?}");
    }
    for (profile, expected) in
        [("dev", 0), ("stg", 0), ("sandbox", 0), ("!prod", 0), ("!dev", 1), ("!stg", 1)]
    {
        let code = factory(&format!("@Profile(\"{profile}\")"), "\"1\"");
        assert_eq!(unmet("profiles = ['prod']", &[(BASE, STRONG), (CODE, &code)]), expected, "{profile}");
    }
}

#[test]
fn a_container_is_checked_with_its_module() {
    for (base, name, value, expected) in [
        ("spring.kafka.producer.acks=${LEDGER_ACKS:all}", "LEDGER_ACKS", "1", 1),
        (STRONG, "SPRING_KAFKA_BOOTSTRAP_SERVERS", "k:1", 0),
    ] {
        assert_eq!(
            unmet("profiles = ['prod']", &[(BASE, base), ("ops/pay.yaml", &deployment(name, value))]),
            expected
        );
    }
    let manifest = deployment("SPRING_PROFILES_ACTIVE", "dev");
    assert_eq!(unmet("profiles = ['live']", &[(BASE, WEAK), (LIVE, STRONG), ("ops/pay.yaml", &manifest)]), 0);
    let broken = deployment("SPRING_KAFKA_PRODUCER_ACKS", "all") + "  x: [";
    let project =
        project(&format!("{REQUIRE}paths = ['pay/**']"), &[(BASE, STRONG), ("ops/pay.yaml", &broken)]);
    assert_eq!(findings(&project, "", "requirement-not-proved").len(), 1);
}

#[test]
fn an_unmet_default_is_reported_once() {
    let manifest = deployment("SPRING_KAFKA_BOOTSTRAP_SERVERS", "k:1");
    let project = project("", &[(BASE, "spring.kafka.consumer.group-id=a"), ("ops/pay.yaml", &manifest)]);
    for path in [".", "ops/pay.yaml"] {
        assert_eq!(findings(&project, &format!("--require read-committed {path}"), "requirement").len(), 1);
    }
}

#[test]
fn a_listener_without_properties_has_the_defaults_or_is_unread() {
    for (annotation, rule) in
        [("@SpringBootApplication", "requirement-not-met"), ("", "requirement-not-proved")]
    {
        let code = format!(
            "import org.springframework.kafka.annotation.*;\n\
             {annotation} class App {{ @KafkaListener(topics = \"a\") void on(String record) {{}} }}"
        );
        assert_eq!(findings(&project("", &[(CODE, &code)]), "--require read-committed", rule).len(), 1);
    }
}

#[test]
fn paths_select_the_factories_that_their_files_call() {
    let python = "from confluent_kafka import Producer\ndef make():\n    return Producer({'bootstrap.servers': 'k:1'})\n\
                  def metrics():\n    return Producer({'bootstrap.servers': 'k:2'})\n";
    let java = "package common;\nimport java.util.*; import org.apache.kafka.clients.producer.*;\npublic class Clients {\n\
                public static Object make() { return new KafkaProducer<>(Map.of(\"acks\", \"1\")); } }";
    let go = "package common\nimport \"github.com/IBM/sarama\"\nfunc Make() { sarama.NewAsyncProducer(nil, sarama.NewConfig()) }\n";
    for files in [
        [("common/clients.py", python), ("pay/app.py", "from common.clients import make\nmake()\n")],
        [
            ("common/src/main/java/common/Clients.java", java),
            (CODE, "import common.Clients;\nclass App { Object p = Clients.make(); }"),
        ],
        [
            ("common/clients.go", go),
            ("pay/app.go", "package main\nimport \"shop/common\"\nfunc main() { common.Make() }\n"),
        ],
    ] {
        assert_eq!(unmet("paths = ['pay/**']", &files), 1, "{files:?}");
    }
}

#[test]
fn services_select_clients() {
    let files = [(BASE, STRONG), ("logs/application.properties", WEAK)];
    assert_eq!([unmet("services = ['pay']", &files), unmet("services = ['logs']", &files)], [0, 1]);
    let others = format!("{REQUIRE}services = ['pay']\n").repeat(20);
    assert_eq!(unmet(&format!("services = ['logs']\n{others}"), &files), 1);
}

#[test]
fn an_empty_selection_fails_a_run_over_the_whole_project() {
    let files = [(BASE, STRONG), (LIVE, STRONG), ("src/test/resources/producer.properties", ON)];
    for (selection, line) in [
        ("paths = ['pay/**', 'payments/**']", 3),
        ("paths = ['/src/**']", 3),
        ("services = ['pya']", 3),
        ("profiles = ['LIVE']", 3),
        ("profiles = ['liv']", 3),
        ("profiles = ['lvie']", 3),
        ("[[service]]\nname = 'pay'\npaths = ['pay/**', 'ops/**']", 5),
    ] {
        let project = project(&format!("{REQUIRE}{selection}"), &files);
        assert_eq!(
            findings(&project, "", "requirement"),
            [format!("warning requirement-not-proved ackward.toml:{line}")],
            "{selection}"
        );
        let statuses = ["--fail-on error", "pay", "pay/pom.xml", "--exclude pay"]
            .map(|flags| project.run_line(flags).status);
        assert_eq!(statuses, [1, 0, 0, 0], "{selection}");
    }
    let run = project("[[override]]\npaths = ['pay/**', 'old/**']", &files).run_line("check");
    assert_eq!((run.status, run.err.matches("matches no file").count()), (0, 1));
}

#[test]
fn a_rename_that_empties_a_selection_is_new() {
    let project = project(&format!("{REQUIRE}paths = ['gone/**', 'a/**']"), &[("a/producer.properties", ON)]);
    project.commit();
    project.run_line("check --diff-base HEAD").assert_status(0);
    project.git(&["mv", "a", "b"]);
    assert_eq!(findings(&project, "--tracked --diff-base HEAD", "requirement").len(), 1);
}

#[test]
fn only_the_requiring_project_can_make_exceptions() {
    for line in [
        "ignore = ['all']",
        "exclude = ['*.properties']",
        "severity = { requirement-not-met = 'info' }",
        "fail-on = 'never'",
    ] {
        let files = [("pay/ackward.toml", line), ("pay/producer.properties", OFF)];
        let statuses =
            ["", line].map(|root| project(&format!("{root}\n{REQUIRE}"), &files).run_line("check").status);
        assert_eq!(statuses, [1, 0], "{line}");
    }
}

#[test]
fn a_console_or_a_consumer_is_not_an_unread_producer() {
    let console = "services:\n  ui:\n    image: provectuslabs/kafka-ui\n    environment:\n      KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: k:1\n";
    let script = "const { Kafka } = require('kafkajs'); new Kafka({})";
    for (name, text, expected) in [
        ("compose.yml", console.into(), 0),
        (
            "compose.yml",
            format!("{console}  app:\n    image: app\n    environment:\n      KAFKA_BROKERS: k:1\n"),
            1,
        ),
        ("a.js", format!("{script}.consumer()"), 0),
        ("a.js", format!("{script}.producer()"), 1),
    ] {
        assert_eq!(project(REQUIRE, &[(name, &text)]).run_line("check").status, expected, "{text}");
    }
}

#[test]
fn a_setting_without_a_client_fails_only_the_requirements_of_its_role() {
    let options =
        |name| format!("from kit import options\nKAFKA = [options.Choice(\"{name}\", help=\"for Kafka\")]\n");

    for (setting, guarantee, status) in [
        ("isolation.level", "idempotent", 0),
        ("isolation.level", "read-committed", 1),
        ("enable.idempotence", "idempotent", 1),
        ("enable.idempotence", "read-committed", 0),
    ] {
        let project = Project::repository(&[("ferry/kafka_choices.py", &options(setting))]);

        assert_eq!(
            project.run_line(&format!("check --require {guarantee}")).status,
            status,
            "{setting}, {guarantee}"
        );
    }
}
