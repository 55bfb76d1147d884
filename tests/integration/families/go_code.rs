//! Sarama, kafka-go and franz-go in source code, with every command.

use super::support::{combined_output, problems, rows};
use crate::project::Project;

const GO_MOD: &str = "module app
require (
    github.com/IBM/sarama v1.43.3
    github.com/segmentio/kafka-go v0.4.47 // indirect
    github.com/twmb/franz-go v1.18.1
)
";
const HEAD: &str = r#"package app; import ("time"; "github.com/IBM/sarama"; "github.com/segmentio/kafka-go"; "github.com/twmb/franz-go/pkg/kgo")"#;
const ACKS_ZERO: &str = "2 warning acks-zero-by-default";

/// Creates a Go module with one function, whose body starts on line 2.
fn go_project(body: &str) -> Project {
    let text = format!("{HEAD}; func Run(hosts []string, safe bool) {{\n{body}\n}}\n");
    Project::repository(&[("go.mod", GO_MOD), ("app.go", &text)])
}

#[track_caller]
fn assert_problems(body: &str, expected: &[&str]) {
    assert_eq!(problems(&go_project(body), ""), expected, "{body}");
}

/// Returns the library, release and answers of each producer, and then of each consumer.
fn guarantee_rows(project: &Project) -> Vec<String> {
    let text = project.run_line("guarantees --format csv").out;
    let mut rows: Vec<_> = csv::Reader::from_reader(text.as_bytes()).records().map(Result::unwrap).collect();
    rows.sort_by_key(|row| &row[3] != "producer");
    let format = |row: &csv::StringRecord| {
        let answers: Vec<_> = row.iter().skip(10).take(6).filter(|cell| !cell.is_empty()).collect();
        format!("{} {}{} {}", &row[5], &row[6], if &row[7] == "yes" { "?" } else { "" }, answers.join(" "))
    };
    rows.iter().map(format).collect()
}

#[test]
fn a_writer_without_required_acks_is_reported_unless_code_may_set_them() {
    assert_problems("w := &kafka.Writer{Topic: \"t\"}\nw.WriteMessages(ctx)", &[ACKS_ZERO]);
    assert_problems("w := kafka.Writer{Topic: \"t\"}\nw.Async = true\nw.WriteMessages(ctx)", &[ACKS_ZERO]);
    for empty_writer in ["var w kafka.Writer", "w := new(kafka.Writer)", "w := &kafka.Writer{}"] {
        assert_problems(
            &format!("{empty_writer}\nw.Addr = kafka.TCP(hosts...)\nw.WriteMessages(ctx)"),
            &[ACKS_ZERO],
        );
    }
    for correct in [
        "w := &kafka.Writer{RequiredAcks: kafka.RequireAll}",
        "w := &kafka.Writer{RequiredAcks: kafka.RequireNone}",
        "w := &kafka.Writer{RequiredAcks: kafka.RequiredAcks(settings.Acks)}",
        "w := &kafka.Writer{Topic: \"t\"}\nw.RequiredAcks = kafka.RequireOne",
        "w := &kafka.Writer{Topic: \"t\"}\nfor _, option := range options { option(w) }",
        "w := kafka.NewWriter(kafka.WriterConfig{Brokers: hosts})",
    ] {
        assert_problems(&format!("{correct}\nw.WriteMessages(ctx)"), &[]);
    }
}

#[test]
fn acks_zero_is_not_reported_if_another_package_sets_required_acks() {
    let writer = format!("{HEAD}\nfunc New() *kafka.Writer {{ return &kafka.Writer{{Topic: \"t\"}} }}\n");
    let files = [("go.mod", GO_MOD), ("app.go", &writer)];
    assert_eq!(problems(&Project::repository(&files), ""), [ACKS_ZERO]);
    let other = "package b\nimport \"github.com/segmentio/kafka-go\"\n\
                 func Harden(w *kafka.Writer) { w.RequiredAcks = kafka.RequireAll }\n";
    let project = Project::repository(&[files[0], files[1], ("b/b.go", other)]);
    assert_eq!(problems(&project, ""), [""; 0]);
    assert!(guarantee_rows(&project)[0].starts_with("kafka-go 0.4.47 unknown"));
}

#[test]
fn sarama_is_checked_when_the_client_is_constructed() {
    let config =
        "c := sarama.NewConfig(); c.Producer.Idempotent = true; c.Producer.RequiredAcks = sarama.WaitForAll";
    assert_problems(
        &format!("{config}\nsarama.NewAsyncProducer(hosts, c)"),
        &["2 error idempotence-above-one-in-flight"],
    );
    assert_problems(&format!("{config}\nc.Net.MaxOpenRequests = 1\nsarama.NewAsyncProducer(hosts, c)"), &[]);
    assert_problems(&format!("{config}\ntuning.Apply(c)\nsarama.NewAsyncProducer(hosts, c)"), &[]);
    assert_problems("sarama.NewSyncProducer(hosts, nil)", &[]);
    assert_problems(
        "sarama.NewSyncProducer(hosts, sarama.NewConfig())",
        &["2 error sync-producer-without-results"],
    );
}

#[test]
fn shopify_sarama_default_protocol_version_depends_on_the_release() {
    let code = "package app\nimport \"github.com/Shopify/sarama\"\n\
                func Run() { sarama.NewConsumerGroup(hosts, \"g\", sarama.NewConfig()) }\n";
    for (release, expected) in [("1.27.0", &["3 error protocol-version-too-old"][..]), ("1.38.1", &[])] {
        let module = format!("module app\nrequire github.com/Shopify/sarama v{release}\n");
        assert_eq!(problems(&Project::repository(&[("go.mod", &module), ("app.go", code)]), ""), expected);
    }
}

#[test]
fn an_unrelated_package_named_kafka_is_ignored() {
    let code = "package app\nimport \"example.com/app/kafka\"\nvar w = &kafka.Writer{Topic: \"t\"}\n";
    let report = Project::repository(&[("go.mod", GO_MOD), ("app.go", code)]).json("check");
    assert_eq!(rows(&report["files"], &["path"]), [""; 0]);
}

#[test]
fn the_java_rule_for_read_committed_does_not_apply() {
    assert_problems(
        "c := sarama.NewConfig(); c.Consumer.IsolationLevel = sarama.ReadCommitted
         sarama.NewConsumerGroup(hosts, \"g\", c)
         kgo.NewClient(kgo.ConsumerGroup(\"g\"), kgo.FetchIsolationLevel(kgo.ReadCommitted()))",
        &[],
    );
}

#[test]
fn guarantees_depend_on_the_library() {
    let project = go_project(
        "sarama.NewAsyncProducer(hosts, sarama.NewConfig())
         kafka.NewWriter(kafka.WriterConfig{Brokers: hosts})
         options := []kgo.Opt{kgo.SeedBrokers(hosts...)}
         kgo.NewClient(append(options, kgo.TransactionalID(\"t\"))...)
         r := kafka.NewReader(kafka.ReaderConfig{GroupID: \"g\", IsolationLevel: kafka.ReadCommitted})
         r.ReadMessage(ctx)",
    );
    assert_eq!(
        guarantee_rows(&project),
        [
            "sarama 1.43.3 no no unknown no",
            "kafka-go 0.4.47 yes no yes no",
            "franz-go 1.18.1 yes yes yes yes",
            "kafka-go 0.4.47 no no"
        ]
    );
    let unmet = problems(&project, "--require idempotent");
    assert_eq!(
        unmet.iter().filter(|finding| finding.ends_with("requirement-not-met")).count(),
        2,
        "{unmet:?}"
    );
}

#[test]
fn unresolved_client_options_make_guarantees_unknown() {
    let project = go_project("kgo.NewClient(append(extra.Options(), kgo.SeedBrokers(hosts...))...)");
    assert_eq!(guarantee_rows(&project)[0], "franz-go 1.18.1 unknown unknown unknown unknown");
}

#[test]
fn commands_use_the_setting_names_of_the_go_library() {
    let project =
        go_project("kgo.NewClient(kgo.TransactionalID(\"t\"), kgo.TransactionTimeout(20 * time.Second))");
    for (command, expected) in [
        ("effective app.go", "TransactionTimeout 20000 line 2"),
        ("txn-window app.go --commit-interval 30s", "TransactionTimeout=20000*time.Millisecond too short"),
        ("simulate app.go", "the old producer is fenced"),
        ("explain TransactionTimeout", "40000"),
    ] {
        let text = combined_output(&project, command);
        assert!(text.contains(expected), "{command}: {text}");
    }
    let sarama = go_project("sarama.NewAsyncProducer(hosts, sarama.NewConfig())");
    let text = combined_output(&sarama, "diff app.go --from sarama-1.38.1 --to sarama-1.43.3");
    assert!(text.contains("Version 1.0.0.0 2.1.0.0"), "{text}");
    assert!(combined_output(&sarama, "simulate app.go").contains("not modelled"));
}

#[test]
fn clients_in_unsupported_languages_never_meet_a_requirement() {
    for (name, code) in [
        (
            "app.js",
            "const { Kafka } = require('kafkajs')\nconst p = new Kafka({}).producer({ idempotent: true })\n",
        ),
        ("App.cs", "using Confluent.Kafka;\nvar p = new ProducerBuilder<int, int>(config).Build();\n"),
        (
            "app.rs",
            "use rdkafka::producer::FutureProducer;\nfn f() { let p: FutureProducer = config.create().unwrap(); }\n",
        ),
    ] {
        let project = Project::repository(&[(name, code)]);
        let text = combined_output(&project, "guarantees");
        assert!(text.contains(name) && text.contains("1 client not checked"), "{text}");
        assert_eq!(project.run_line("check --require idempotent").status, 1, "{name}");
    }
}

#[test]
fn manual_commit_is_unknown_if_a_reader_escapes_to_another_package() {
    let code = format!(
        "{HEAD}\nfunc Run() {{ r := kafka.NewReader(kafka.ReaderConfig{{GroupID: \"g\"}}); r.FetchMessage(ctx); util.Drain(r) }}\n"
    );
    let other = "package util\nimport \"github.com/segmentio/kafka-go\"\nfunc Drain(r *kafka.Reader) { r.ReadMessage(ctx) }\n";
    let project = Project::repository(&[("go.mod", GO_MOD), ("app.go", &code), ("util/util.go", other)]);
    assert_eq!(guarantee_rows(&project), ["kafka-go 0.4.47 no unknown"]);
}

#[test]
fn the_release_of_a_fork_is_a_guess() {
    let module = format!("{GO_MOD}replace github.com/IBM/sarama => github.com/elastic/sarama v1.19.1\n");
    let code = format!("{HEAD}\nfunc Run() {{ sarama.NewAsyncProducer(hosts, sarama.NewConfig()) }}\n");
    let rows = guarantee_rows(&Project::repository(&[("go.mod", &module), ("app.go", &code)]));
    assert!(rows[0].starts_with("sarama 1.62.0?"), "{rows:?}");
}
