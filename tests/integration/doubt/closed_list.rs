//! Each reason on the closed list, beside the doubt that resembles it and lowers nothing.

use super::{AUTO_COMMIT, BUG, BY_ACKS, QUESTION, assert_reported};
use crate::project::{Project, unwrapped};

const READER: &str = "bootstrap.servers=k:9092\ngroup.id=orders\nisolation.level=read_committed\n";

#[test]
fn an_own_switch_lowers_a_finding_only_if_its_value_may_cure_it() {
    const READS: &str = "kafka.group.id=orders\nkafka.isolation.level=read_committed";
    const SENDS: &str = "kafka.max.in.flight.requests.per.connection=10";
    const IN_FLIGHT: &str = "idempotence-silently-off-by-in-flight";
    for (rule, release, lines, switch, is_reported) in [
        (AUTO_COMMIT, "3.9.1", READS, "kafka.autoCommit=false", false),
        (AUTO_COMMIT, "3.9.1", READS, "kafka.autoCommit=${AUTO}", false),
        (AUTO_COMMIT, "3.9.1", READS, "kafka.auto-commit-enable=false", false),
        (AUTO_COMMIT, "3.9.1", READS, "kafka.autoCommit=true", true),
        (AUTO_COMMIT, "3.9.1", READS, "kafka.disableAutoCommit=true", false),
        (AUTO_COMMIT, "3.9.1", READS, "db.autoCommit=false", true),
        (AUTO_COMMIT, "3.9.1", READS, "kafka.autoCommit=false\nkafka.enable.auto.commit=true", true),
        (BY_ACKS, "3.9.1", "kafka.acks=1", "kafka.idempotence=false", false),
        (BY_ACKS, "3.9.1", "kafka.acks=1", "kafka.idempotence=true", true),
        (BUG, "3.0.0", "kafka.acks=all", "kafka.idempotence=true", false),
        (QUESTION, "", "kafka.acks=all", "kafka.idempotence=true", false),
        (IN_FLIGHT, "3.9.1", SENDS, "kafka.idempotence=false", true),
        ("reordering-possible", "2.8.2", SENDS, "kafka.idempotence=true", false),
        ("reordering-possible", "2.8.2", SENDS, "kafka.idempotence=false", true),
    ] {
        let text = format!("kafka.bootstrap.servers=k:9092\n{lines}\n{switch}\n");
        assert_reported(rule, is_reported, release, &[("app.properties", &text)]);
    }
}

#[test]
fn a_respelt_key_or_a_missing_group_under_a_prefix_lowers_nothing() {
    for group in ["kafka.group-id=orders\n", ""] {
        let text = format!("kafka.bootstrap.servers=k:9092\n{group}kafka.isolation.level=read_committed\n");
        assert_reported(AUTO_COMMIT, true, "3.9.1", &[("app.properties", &text)]);
    }
}

#[test]
fn only_a_map_in_the_file_of_a_framework_has_its_commits_done_by_it() {
    let map = "orders:\n  consumer:\n    bootstrap.servers: k:9092\n    group.id: a\n    isolation.level: read_committed\n";
    let with_auto_commit = format!("{map}    enable.auto.commit: true\n");
    for (name, text, is_reported) in [
        ("application.yml", map, false),
        ("application.yml", &with_auto_commit, true),
        ("orders.yml", map, true),
    ] {
        assert_reported(AUTO_COMMIT, is_reported, "3.9.1", &[(name, text)]);
    }
}

#[test]
fn an_outside_source_hides_no_main_check() {
    const VAULT: &str = "spring.config.import=vault://\nspring.kafka.bootstrap-servers=k:9092\n";
    for (rule, release, line) in [
        (BUG, "3.0.0", "spring.kafka.producer.acks=all"),
        (BUG, "3.0.0", "spring.kafka.producer.compression-type=lz4"),
        (
            "idempotence-above-five-in-flight",
            "4.0.0",
            "spring.kafka.producer.properties.max.in.flight.requests.per.connection=10",
        ),
    ] {
        let text = format!("{VAULT}{line}\n");
        let project = Project::repository(&[("application.properties", &text)]);
        let report = project.json(&format!("check --client {release}"));
        let finding = &report["findings"][0];
        assert_eq!((&finding["rule"], &finding["severity"]), (&rule.into(), &"warning".into()), "{line}");

        // The source may set a value that conflicts with the edit.
        project.run_line(&format!("check --client {release} --fix --unsafe-fixes"));
        assert_eq!(project.read("application.properties"), text);
    }
}

#[test]
fn an_included_file_counts_only_if_it_is_seen_to_cure_the_mistake() {
    let text = format!("include=base.properties\n{READER}");
    assert_reported(AUTO_COMMIT, true, "3.9.1", &[("consumer.properties", &text)]);
    for (line, is_reported) in
        [("enable.auto.commit=false", false), ("enable.auto.commit=true", true), ("fetch.min.bytes=5", true)]
    {
        let files = [("consumer.properties", &*text), ("base.properties", line)];
        let project = Project::repository(&files);
        let out = project.run_line("check consumer.properties --client 3.9.1").out;
        assert_eq!(out.contains(AUTO_COMMIT), is_reported, "{line}: {out}");
    }
}

#[test]
fn a_client_that_nothing_creates_has_no_default_to_ask_about() {
    let consumer = "spring.kafka.bootstrap-servers=k:9092\nspring.kafka.consumer.group-id=orders\n";
    let shared = "kafka.bootstrap.servers=k:9092\nkafka.linger.ms=5\n\
                  kafka.a.acks=all\nkafka.a.enable.idempotence=true\nkafka.b.acks=all\nkafka.b.enable.idempotence=true\n";
    for file in [("application.properties", consumer), ("app.properties", shared)] {
        assert_reported(QUESTION, false, "", &[file]);
        assert_reported(BUG, false, "3.0.0", &[file]);
    }
}

#[test]
fn a_producer_under_a_prefix_is_asked_for_its_release_unless_only_another_library_is_named() {
    let file = ("app.properties", "kafka.producer.bootstrap.servers=k:9092\nkafka.producer.acks=all\n");
    let python = ("requirements.txt", "kafka-python==2.0.2\n");
    assert_reported(QUESTION, true, "", &[file]);
    assert_reported(QUESTION, false, "librdkafka-2.6.1", &[file]);
    assert_reported(QUESTION, false, "", &[file, python]);

    // A JVM module, or a class of the Java client, outweighs that dependency.
    assert_reported(
        QUESTION,
        true,
        "",
        &[file, python, ("pom.xml", "<project><artifactId>a</artifactId></project>")],
    );
    let plain = format!("bootstrap.servers=k:9092\nkey.serializer={}\n", crate::project::SERIALIZER);
    assert_reported(QUESTION, true, "", &[("producer.properties", &plain), python]);
}

#[test]
fn a_test_directory_is_an_environment_if_another_stage_has_the_same_file() {
    const STRONG: &str = "bootstrap.servers=k:9092\nacks=all\n";
    for (neighbour, is_reported) in [
        ("staging/orders/producer.properties", true),
        ("live/orders/producer.properties", true),
        ("staging/billing/producer.properties", false),
        ("examples/orders/producer.properties", false),
        ("load-test/orders/producer.properties", false),
    ] {
        let files =
            [("test/orders/producer.properties", "bootstrap.servers=k:9092\nacks=1\n"), (neighbour, STRONG)];
        assert_reported(BY_ACKS, is_reported, "3.9.1", &files);
    }
}

#[test]
fn the_summary_calls_an_unknown_auto_commit_unknown() {
    for (lines, is_unknown) in [
        (format!("{READER}enable.auto.commit=${{AUTO}}\n"), true),
        (format!("{READER}enable.auto.commit=false\n"), false),
        ("bootstrap.servers=k:9092\ngroup.id=orders\nenable.auto.commit=${AUTO}\n".into(), false),
    ] {
        let out =
            Project::repository(&[("consumer.properties", &lines)]).run_line("check --client 3.9.1").out;
        assert_eq!(unwrapped(&out).contains("1 consumer (with unknown auto-commit)"), is_unknown, "{out}");
    }
}
