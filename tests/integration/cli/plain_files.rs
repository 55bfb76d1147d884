//! Plain properties files: the summary of their clients, and the pairing of files in one directory.

use crate::project::{Project, unwrapped};

const TRANSACTIONAL: &str = "transactional.id=t\ntransaction.timeout.ms=450000";
const BROKER: &str = "node.id=1\nlog.dirs=/data\ntransaction.max.timeout.ms=300000\n";

/// Creates a project of properties files that all start with the same `bootstrap.servers`.
fn project_with_clients(files: &[(&str, &str)]) -> Project {
    let project = Project::repository(&[]);
    for (name, text) in files {
        project.write(&format!("{name}.properties"), format!("bootstrap.servers=b:9092\n{text}\n"));
    }
    project
}

/// Asserts the exit status, and that the output contains each of `texts`, ignoring line wrapping.
#[track_caller]
fn assert_prints(project: &Project, args: &str, status: i32, texts: &[&str]) {
    let run = project.run_line(args);
    let output = unwrapped(&(run.err + &run.out));
    assert!(
        run.status == status && texts.iter().all(|text| output.contains(text)),
        "{}: {output}",
        run.status
    );
}

fn findings(project: &Project, args: &str) -> Vec<String> {
    project.run_line(&format!("{args} --format json")).findings()
}

#[test]
fn a_release_range_warns_like_a_release_list() {
    let project = project_with_clients(&[("producer", "acks=all")]);
    for client in ["3.0.0..3.0.2", "3.0.0,3.9.1"] {
        assert_prints(
            &project,
            &format!("--client {client}"),
            1,
            &["retries can write duplicates (on 3.0.0)"],
        );
    }
    assert_prints(&project, "--client all", 1, &["warning[idempotence-default-not-applied]"]);
}

#[test]
fn one_fix_enables_idempotence_across_a_release_range() {
    for text in ["acks=1", "retries=0", "retries=0\nacks=0\nmax.in.flight.requests.per.connection=9"] {
        let project = project_with_clients(&[("orders", text)]);
        assert_prints(&project, "--client 3.0.0..4.4.0 --fix --unsafe-fixes", 0, &[]);
        assert_prints(
            &project,
            "--client 3.0.0..4.4.0 --require idempotent",
            0,
            &["1 producer (idempotent)"],
        );
    }
}

#[test]
fn an_unknown_value_keeps_other_findings_but_prevents_a_risky_fix() {
    let project = project_with_clients(&[("producer", "acks=${ACKS}\nretries=0")]);
    assert_eq!(
        findings(&project, "--client 3.9.1"),
        ["placeholder-not-checked:2", "idempotence-silently-off-by-retries:3"]
    );
    let report = project_with_clients(&[("producer", "acks=${ACKS}")]).json("--client 3.0.0");
    assert_eq!(report["findings"][0]["rule"], "idempotence-default-not-applied");
    assert!(report["findings"][0]["fix"].is_null());
}

#[test]
fn findings_are_not_merged_if_the_project_relies_on_their_rule_ids() {
    let project = project_with_clients(&[("producer", "acks=1\nretries=0")]);
    let both = ["idempotence-silently-off:2", "idempotence-silently-off-by-retries:3"];
    assert_eq!(findings(&project, ""), both[..1]);
    assert_eq!(findings(&project, "--ignore idempotence-silently-off"), both[1..]);
    project.write("ackward.toml", "severity.idempotence-silently-off-by-retries = 'error'");
    assert_eq!(findings(&project, ""), both);
}

#[test]
fn deliberate_non_idempotence_is_noted_and_can_be_made_a_warning() {
    for (text, args) in [("enable.idempotence=false", "--client 3.9.1"), ("acks=1", "--client 2.8.2")] {
        let project = project_with_clients(&[("producer", text)]);
        assert_prints(&project, args, 0, &["Retries can write duplicates", "--require idempotent"]);
        project.write("ackward.toml", "severity.retries-without-idempotence = 'warning'");
        assert_prints(&project, args, 1, &["duplicates and reorder records"]);
    }
}

#[test]
fn a_default_that_violates_a_requirement_is_reported_on_line_1() {
    let project = project_with_clients(&[("producer", "linger.ms=5")]);
    assert_eq!(findings(&project, "--client 2.7.2 --require idempotent"), ["requirement-not-met:1"]);
}

#[test]
fn an_unknown_role_is_reported_with_the_idempotence_risk() {
    let project = project_with_clients(&[("kafka", "")]);
    let texts = ["role of kafka.properties is unknown", "a producer would not be idempotent on 3.0.0"];
    for format in ["text", "concise"] {
        assert_prints(&project, &format!("--client 3.0.0 --format {format}"), 0, &texts);
    }
}

#[test]
fn producer_and_consumer_are_paired_by_name_when_either_is_checked() {
    for (producer, consumer) in [
        ("orders-producer", "orders-consumer"),
        ("producer-prod", "consumer-prod"),
        ("PayProducer", "PayConsumer"),
    ] {
        let others = [
            ("0-producer", "enable.idempotence=true"),
            ("0-consumer", "group.id=a"),
            ("1-consumer", "group.id=b"),
        ];
        let project = project_with_clients(
            &[&others[..], &[(producer, TRANSACTIONAL), (consumer, "group.id=g")]].concat(),
        );
        let expected = project.json("")["findings"].take();
        let paths: Vec<_> =
            expected.as_array().unwrap().iter().map(|one| one["path"].as_str().unwrap()).collect();
        assert_eq!(paths, [&format!("{consumer}.properties"); 2]);
        for name in [producer, consumer] {
            assert_eq!(project.json(&format!("{name}.properties"))["findings"], expected);
        }
    }
}

#[test]
fn a_transactional_producer_without_a_paired_consumer_gets_a_note() {
    let project = project_with_clients(&[("orders-producer", TRANSACTIONAL), ("audit", "group.id=a")]);
    project.write("orders-consumer.properties", "bootstrap.servers=other:9092\ngroup.id=g\n");
    assert_prints(&project, "-v", 0, &["orders-producer.properties", "[[pipeline]]"]);
    assert_eq!(project.run_line("").err, "");
    project.write(
        "ackward.toml",
        "[[pipeline]]\nname = 'a'\nproducer = 'orders-producer.properties'\nconsumer = 'audit.properties'",
    );
    let run = project.run_line("--client 3.9.1");
    assert_eq!((run.status, &*run.err), (1, ""));
}

#[test]
fn a_sibling_broker_file_is_used_or_suggested() {
    let project = project_with_clients(&[
        ("producer", TRANSACTIONAL),
        ("a", "enable.idempotence=true"),
        ("b", "enable.idempotence=true"),
    ]);
    let used = ["warning[transaction-timeout-above-broker-maximum]", "server.properties", "--broker"];
    for listeners in ["", "listeners=PLAINTEXT://:9092", "advertised.listeners=PLAINTEXT://b:9092"] {
        project.write("server.properties", format!("{BROKER}{listeners}"));
        for path in [".", "producer.properties", "server.properties"] {
            assert_prints(&project, path, 1, &used);
        }
    }
    assert_prints(&project, "--broker-set transaction.max.timeout.ms=900000", 0, &[]);
    assert_prints(&project, "--broker-version 3.9.1", 1, &used);
    project.write("server.properties", format!("{BROKER}advertised.listeners=PLAINTEXT://other:9092"));
    // The only broker of a project supplies the maximum, as it does for `txn-window`.
    for path in [".", "producer.properties"] {
        assert_prints(&project, path, 1, &["assuming the broker in server.properties", "--broker"]);
    }
}

#[test]
fn a_consumer_file_that_sets_acks_is_not_a_producer() {
    let project = project_with_clients(&[("consumer", "session.timeout.ms=45000\nacks=all")]);
    assert_prints(&project, "--client 3.0.0", 0, &["in 1 consumer on"]);
    project.write("producer.properties", format!("bootstrap.servers=b:9092\n{TRANSACTIONAL}"));
    assert_prints(&project, "--client 3.0.0", 1, &["read-uncommitted-behind-transactions"]);
}

#[test]
fn every_command_says_that_a_producer_fails_to_start() {
    let project = project_with_clients(&[("producer", "acks=1\nmax.in.flight.requests.per.connection=6")]);
    assert_eq!(findings(&project, "--client 4.4.0"), ["idempotence-above-five-in-flight:3"]);
    assert_prints(&project, "--client 4.4.0", 1, &["the producer fails to start", "Checked 1 producer on"]);
    assert_prints(
        &project,
        "--client 3.9.2,4.4.0",
        1,
        &["idempotence, as does", "the producer fails to start"],
    );
    for (flags, state) in [
        ("--client 4.4.0", "1 producer (fails to start)"),
        ("--client 3.9.2,4.4.0", "(fails to start on 4.4.0)"),
        ("", "(fails to start on the assumed release)"),
    ] {
        let out = project.run_line(&format!("{flags} --ignore idempotence-above-five-in-flight")).out;
        assert!(crate::project::unwrapped(&out).contains(state), "{out}");
    }
    assert!(project.run_line("guarantees --client 4.4.0 --format csv").out.contains(",not-in-scope,,yes,"));
    for format in ["text", "markdown", "html"] {
        assert_prints(
            &project,
            &format!("guarantees --client 4.4.0 --format {format}"),
            0,
            &["fails to start"],
        );
    }
}

#[test]
fn an_unrelated_failure_does_not_hide_a_weaker_guarantee() {
    let project = project_with_clients(&[("producer", "acks=1\nlinger.ms=soon")]);
    assert_prints(&project, "--client 3.9.1", 1, &["if the producer starts, acks=1 disables idempotence"]);
}

#[test]
fn without_a_release_a_finding_says_what_happens_on_each() {
    let project = project_with_clients(&[("producer", "max.in.flight.requests.per.connection=6")]);
    let both = "connection=6 prevents start-up on 4.4.0; on 3.9.2, it disables idempotence";
    assert_prints(&project, "--fail-on error", 0, &[both]);
    let project = project_with_clients(&[("producer", "transactional.id=t\nacks=1")]);
    assert_prints(&project, "--fail-on error", 1, &["error[transactional-without-idempotence]"]);
}

#[test]
fn a_passing_run_says_that_a_consumer_commits_automatically() {
    let project = project_with_clients(&[("consumer", "group.id=g")]);
    let note = ["1 consumer (auto-commit)"];
    assert_prints(&project, "--client 3.9.1", 0, &note);
    assert_prints(&project, "--client 3.9.1 --require manual-commit", 1, &[]);
    let project = project_with_clients(&[("consumer", "group.id=g\nenable.auto.commit=false")]);
    assert_prints(&project, "--client 3.9.1", 0, &["1 consumer on kafka-clients 3.9.1."]);
}

#[test]
fn a_row_that_fails_to_start_names_the_line_that_stops_it() {
    let project =
        project_with_clients(&[("producer", "linger.ms=5\nmax.in.flight.requests.per.connection=6")]);
    assert_prints(&project, "guarantees --client 4.4.0", 0, &["producer.properties:3: fails to start"]);
}

#[test]
fn a_failure_on_the_assumed_release_does_not_hide_a_main_check() {
    let project = project_with_clients(&[("producer", "acks=1\nmax.in.flight.requests.per.connection=6")]);
    let cause = "warning[idempotence-above-five-in-flight]";
    assert_prints(&project, "--fail-on error", 0, &[cause, "warning[idempotence-silently-off]"]);
}
