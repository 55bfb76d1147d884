//! The other commands lead to the solver, and to the cure for a timeout's failures.

use crate::project::{Project, unwrapped};

#[test]
fn explain_gives_the_cure() {
    for (question, cure) in [
        ("transaction.timeout.ms", "ackward txn-window"),
        ("read_committed consumers are blocked after the job was cancelled", "kafka-transactions.sh list"),
        ("ProducerFencedException", "raise max.poll.interval.ms"),
        (
            "Invalid transition attempted from state INITIALIZING to state ABORTING_TRANSACTION",
            "lower transaction.state.log.replication.factor",
        ),
    ] {
        let out = Project::new().run(&["explain", question]).completed().out;
        let out = unwrapped(&out);
        assert!(out.contains(cure) && !out.contains("remove transactional.id"), "{out}");
    }
}

#[test]
fn check_names_the_solver_until_a_window_is_saved_but_not_in_a_hook() {
    let project = Project::repository(&[("producer.properties", &super::ledger_producer(450_000))]);
    project.commit();
    let out = project.run_line("check").out;
    assert!(out.contains("(transactional)"), "{out}");
    assert!(
        out.contains(
            "The transaction timeout is 450 s; size it with `ackward txn-window producer.properties`.\n"
        ),
        "{out}"
    );
    let under_pre_commit = crate::project::Run::of(project.command(&["check"]).env("PRE_COMMIT", "1"), b"");
    for run in [under_pre_commit, project.run_line("--diff-base HEAD"), project.run_line("--quiet")] {
        assert!(run.status == 0 && !run.out.contains("txn-window"), "{}", run.out);
    }
    project.write("ackward.toml", super::LEDGER_PIPELINE);
    assert!(!project.run_line("check").out.contains("txn-window"));
    project.write("my jobs/job.sql", super::flink_job("", 900_000));
    project.write("my jobs/producer.properties", "transactional.id=b\nbootstrap.servers=b:9092");
    assert!(
        project
            .run_line("check")
            .out
            .contains("60 s to 900 s; size them with `ackward txn-window 'my jobs'`")
    );
}

#[test]
fn brokers_that_agree_supply_their_maximum() {
    let project = super::ledger(450_000);
    for id in 1..=2 {
        project.write(
            &format!("kafka/{id}/server.properties"),
            format!("broker.id={id}\nlog.dirs=/data\ntransaction.max.timeout.ms=300000\n"),
        );
    }
    assert_eq!(project.json("txn-window")["ceiling_ms"], 300_000);
}

#[test]
fn a_new_timeout_is_not_put_under_an_unrelated_condition() {
    let code = "import org.apache.kafka.clients.producer.KafkaProducer;\nclass A {\n static final boolean TLS = true;\n void run() {\n  \
                var p = new java.util.Properties();\n  p.put(\"transactional.id\", \"a\");\n  if (TLS) {\n    \
                p.put(\"security.protocol\", \"SSL\");\n  }\n  new KafkaProducer<>(p, k, v);\n }\n}\n";
    let project = Project::with(&[("A.java", code)]);
    project.run_line(&format!("txn-window A.java {} --fix", super::LEDGER)).completed();
    assert!(project.read("A.java").contains("\"450000\");\n  if (TLS)"), "{}", project.read("A.java"));
}
