//! Lines that look like a mistake or a client, until the rest of their file or module is read.

use super::{pom, severities};
use crate::project::Project;

const CLIENTS: &str = "org.apache.kafka:kafka-clients:3.9.1";

fn module(name: &str, settings: &str, classes: &[&str]) -> Project {
    let project = Project::repository(&[
        ("pom.xml", &pom("", &[CLIENTS])),
        (&format!("src/main/resources/{name}.properties"), settings),
    ]);
    for (index, code) in classes.iter().enumerate() {
        project.write(&format!("src/main/java/Class{index}.java"), code);
    }
    project
}

#[test]
fn replication_factor_is_for_streams_if_the_module_uses_it() {
    let settings = "bootstrap.servers=k:9092\nacks=all\nlinger.ms=5\nreplication.factor=3\n";
    for (code, rule, severity) in [
        ("class Totals { Object topology = new StreamsBuilder(); }", "streams-key-in-client", "info"),
        ("class Totals { /* No StreamsBuilder yet. */ }", "topic-key-in-client", "warning"),
    ] {
        let project = module("producer", settings, &[code]);
        assert_eq!(severities(&project, rule), [severity], "{code}");
    }
}

#[test]
fn a_constant_counts_where_a_getter_receives_it() {
    let names = "class Names { static final String BATCH = \"max.poll.record\"; }";
    for (user, expected) in [
        ("", "info"),
        ("int n = file.getProperty(Names.BATCH);", ""),
        ("int n = Settings.number(Names.BATCH);", "info"),
        ("void copy() { out.put(Names.BATCH, file.getProperty(Names.BATCH)); }", "warning"),
        ("static final String BATCH = \"size\"; int n = file.getProperty(BATCH);", "info"),
    ] {
        let settings = "bootstrap.servers=k:9092\ngroup.id=g\nmax.poll.record=5\n";
        let project = module("consumer", settings, &[names, &format!("class User {{ {user} }}")]);
        assert_eq!(severities(&project, "misspelt-key").concat(), expected, "{user}");
    }
}

#[test]
fn an_applications_own_name_for_a_key_is_below_the_clients_prefix() {
    let client = "kafka.consumer.bootstrap.servers=k:9092\nkafka.consumer.group.id=g\nkafka.consumer.isolation.level=read_committed\n";
    for (line, expected) in
        [("kafka.consumer.autoCommit=false", "info"), ("datasource.hikari.auto-commit=true", "warning")]
    {
        let project = module("app", &format!("{client}{line}\n"), &[]);
        assert_eq!(severities(&project, "read-committed-with-auto-commit"), [expected], "{line}");
    }
}

#[test]
fn a_registered_provider_may_support_an_unknown_tls_name() {
    for (line, expected, advises_removal) in
        [("security.providers=a.Creator", "info", false), ("security.providers=", "warning", true)]
    {
        let settings = format!(
            "bootstrap.servers=k:9093\nsecurity.protocol=SSL\nssl.keymanager.algorithm=Workload\n{line}\n"
        );
        let project = module("producer", &settings, &[]);
        assert_eq!(severities(&project, "tls-name-unknown"), [expected], "{line}");
        assert_eq!(
            project.json("")["findings"].to_string().contains("remove the setting"),
            advises_removal,
            "{line}"
        );
    }
}

#[test]
fn an_address_in_code_is_no_client_if_its_service_has_a_row() {
    let project = Project::repository(&[
        (
            "go.mod",
            "module example.com/a\ngo 1.22\nrequire github.com/confluentinc/confluent-kafka-go/v2 v2.12.0\n",
        ),
        (
            "settings/settings.go",
            "package settings\nfunc Load(v *viper.Viper) {\n\tv.SetDefault(\"kafka.bootstrap.servers\", \"k:9092\")\n}\n",
        ),
    ]);
    project.run_line("--require idempotent").assert_status(1);
    project.write(
        "inbox/inbox.go",
        "package inbox\nimport \"github.com/confluentinc/confluent-kafka-go/v2/kafka\"\n\
         func Open(brokers string) (*kafka.Consumer, error) {\n\
         \treturn kafka.NewConsumer(&kafka.ConfigMap{\"bootstrap.servers\": brokers, \"group.id\": \"g\"})\n}\n",
    );
    project.run_line("--require idempotent").assert_status(0);
}

#[test]
fn an_address_for_the_client_of_an_unknown_library_keeps_its_row() {
    let project = Project::repository(&[
        ("requirements.txt", "confluent-kafka==2.12.0\n"),
        (
            "inbox.py",
            "from confluent_kafka import Consumer\n\
             inbox = Consumer({'bootstrap.servers': 'k:9092', 'group.id': 'g', 'enable.auto.commit': False})\n",
        ),
    ]);
    for (class, status) in [("Dashboard", 0), ("AlertConsumer", 1)] {
        let code = format!(
            "from sky.alerts import {class}\nalerts = {class}({{'bootstrap.servers': 'sky:9092'}})\n"
        );
        project.write("alerts.py", &code);
        project.run_line("--require manual-commit").assert_status(status);
    }
}
