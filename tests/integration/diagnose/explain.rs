//! `explain ERROR`, with messages recorded from real clients and brokers.

use std::{collections::BTreeMap, fs};

use serde_json::Value;

use super::{format_properties, json_str, read_fixture, recorded_rows, run_ackward};
use crate::{
    project::unwrapped,
    sample::{one_in, sample_size},
};

/// Returns the id of the symptom that `explain` selects for `error`.
fn symptom_id(error: &str) -> String {
    let output = run_ackward(&["explain", "-"], &[("-", error)]);
    output.out.split(':').next().unwrap().to_owned()
}

#[test]
fn recorded_runtime_errors_map_to_the_expected_symptom() {
    for row in recorded_rows("errors") {
        let error = json_str(&row["error"]);
        let expected = match json_str(&row["cause"]).split('/').next().unwrap() {
            "transaction-expired" if error.contains("InvalidTxnState") => "transaction-not-open",
            "second-instance" | "transaction-expired" => "producer-fenced",
            "timeout-above-maximum" => "transaction-timeout-rejected",
            "no-transactional-id" => "transactional-id-missing",
            "call-order" => "transaction-call-order",
            "above-buffer" if error.contains("Queue full") => "buffer-full",
            "above-client-limit" | "above-buffer" => "record-above-client-limit",
            "above-broker-limit" => "record-too-large",
            "missing-topic" => "topic-metadata-missing",
            "no-response" => "delivery-timed-out",
            "no-offset" => "no-committed-offset",
            "session-timeout" => "session-timeout-rejected",
            "slow-processing" => "poll-interval-exceeded",
            "different-assignors" => "assignors-differ",
            // The heartbeat thread may notice the other instance before the commit does.
            "same-instance-id" if error.contains("CommitFailed") => "poll-interval-exceeded",
            "same-instance-id" if error.contains("_FATAL") => "fatal-error",
            "same-instance-id" => "instance-id-shared",
            same => same,
        };
        assert_eq!(symptom_id(error), expected, "{error}");
    }
}

#[test]
fn recorded_start_up_failures_are_traced_to_their_configuration() {
    let mut wrong = Vec::new();
    for line in one_in(5, read_fixture("errors/start-up.jsonl").lines()) {
        let row: Value = serde_json::from_str(line).unwrap();
        let role =
            json_str(row.get("role").unwrap_or(&row["framework"])).replace("distributed", "connect-worker");
        let flags = ["c.properties", "--complete", "--client", json_str(&row["release"]), "--role", &role];
        let files = [("c.properties", &*format_properties(&row["config"]))];
        let output = run_ackward(&[&["explain", json_str(&row["error"])], &flags[..]].concat(), &files);
        // These messages do not identify the cause.
        let is_vague = ["NullPointerException", "ClassCastException: class java.lang.String"]
            .iter()
            .any(|part| json_str(&row["error"]).contains(part));
        let is_match = output.status == 0 && !output.out.starts_with("No exact match");
        let is_recognized = is_match && !output.out.starts_with("client-not-created");
        // No rule can detect a missing file or class.
        let is_traced = || {
            output.out.contains("causes in these files")
                || json_str(&row["error"]).contains("com.fasterxml.jackson")
                || !run_ackward(&[&flags[..], &["--format=json"]].concat(), &files)
                    .out
                    .contains("refuses-to-start")
        };
        if !(is_recognized || is_vague) || is_match && !is_traced() {
            wrong.push(format!("{:?}: {} {}", output.out.split(':').next(), row["error"], row["config"]));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn recorded_failures_of_librdkafka_and_the_python_clients_are_recognized() {
    let rows: Vec<Value> = read_fixture("families/recorded.jsonl")
        .lines()
        .map(|line| serde_json::from_str(line).unwrap())
        .collect();
    let kinds = read_fixture("families/errors.tsv");
    let example = |kind: &str| {
        rows.iter()
            .filter_map(|row| row["error"].as_str())
            .find(|error| error.contains(kind.split('\t').next().unwrap()))
    };
    let (known, unknown): (Vec<_>, Vec<_>) = one_in(7, kinds.lines().filter_map(example))
        .partition(|error| !matches!(&*symptom_id(error), "" | "client-not-created" | "argument-rejected"));
    assert!(known.len() > sample_size(5, 40) && unknown.is_empty(), "{unknown:#?}");
}

#[test]
fn explain_accepts_exception_names_error_codes_and_keywords() {
    for (query, expected) in [
        ("InvalidTxnTimeoutException", "transaction-timeout-rejected"),
        ("RD_KAFKA_RESP_ERR_INVALID_TRANSACTION_TIMEOUT", "transaction-timeout-rejected"),
        ("error code 50", "transaction-timeout-rejected"),
        ("-192", "delivery-timed-out"),
        ("Local_MsgTimedOut", "delivery-timed-out"),
        ("kafka.errors.CommitFailedError", "poll-interval-exceeded"),
        ("Must set acks to all in order\n  to use the idempotent producer", "idempotence-needs-acks"),
        ("duplicate messages", "duplicates"),
        ("read_committed", "read-committed"),
        ("why do I see messages of aborted transactions?", "read-committed"),
        ("we are seeing aborted records", "read-committed"),
        ("Flink", "flink"),
        ("The KafkaConnect \"orders\" is invalid: spec.groupId: Required value", "strimzi-resource-rejected"),
        ("Value for property kafka.acks resolved as null", "micronaut-configuration-failed"),
        ("TopicExistsException", "36 TOPIC_ALREADY_EXISTS"),
    ] {
        assert!(run_ackward(&["explain", query], &[]).out.starts_with(expected), "{query}");
    }
}

#[test]
fn explain_recognizes_framework_and_coordinator_log_lines() {
    for (line, expected) in [
        (
            "Transaction T has been open for 9 ms. This is close to or even exceeding the transaction timeout",
            "transaction-expired",
        ),
        (
            "INFO Completed rollback of ongoing transaction for transactionalId a-1 due to timeout",
            "transaction-expired",
        ),
        (
            "Unable to commit recovered transaction (a-1) because it's in an invalid state.",
            "flink-commit-failed",
        ),
        ("Unable to commit transaction (a-1) because its producer is already fenced.", "flink-commit-failed"),
        ("Using EXACTLY_ONCE semantic, but checkpointing is not enabled.", "flink-checkpoints-disabled"),
        ("Detected that the thread is being fenced.", "streams-task-migrated"),
        ("Preparing to rebalance group g (reason: Adding new member m)", "group-rebalanced"),
        (
            "Preparing to rebalance group g (reason: removing member m on heartbeat expiration)",
            "session-expired",
        ),
        (
            "Preparing to rebalance group g (reason: client reason: consumer poll timeout has expired.)",
            "poll-interval-exceeded",
        ),
        ("SRMSG18231: The record 7 from topic-partition 'a-0' has waited", "record-not-acknowledged"),
        ("Error deserializing key/value for partition a-0", "record-unreadable"),
        (
            "Error deserializing key/value for partition a-0\nCaused by: The class 'a.B' is not in the trusted packages",
            "json-type-rejected",
        ),
        ("[27] Rebalance In Progress: the coordinator has begun rebalancing", "group-rebalanced"),
        ("Failed to send data to Kafka: Expiring 3 record(s) for a-0", "delivery-timed-out"),
        (
            "kafka: invalid configuration (Idempotent producer requires Net.MaxOpenRequests to be 1)",
            "idempotence-limits-in-flight",
        ),
        (
            "kafka: invalid configuration (Idempotent producer requires Version >= V0_11_0_0)",
            "broker-too-old",
        ),
    ] {
        assert_eq!(symptom_id(line), expected, "{line}");
    }
}

#[test]
fn explain_matches_plain_english_questions() {
    for (question, expected) in [
        ("why do I get duplicates?", "duplicates"),
        ("Kafka: the same message is consumed twice", "duplicates"),
        ("We're sometimes losing messages with acks=1.", "lost-records"),
        ("no duplicate records, but some events are missing", "lost-records"),
        ("messages arrive out of order after a retry", "reordered-records"),
        ("consumer lag never reaches zero on a transactional topic", "lag-of-markers"),
        ("transaction timed out", "transaction-expired"),
        ("My consumer doesn’t receive any messages", "nothing-received"),
        ("My consumer does not receive all messages", "lost-records"),
        ("consumer rebalance causes duplicates", "duplicates"),
        ("Why does my group keep rebalancing?", "group-rebalanced"),
        ("consumer reads from the beginning after every restart", "offsets-not-resumed"),
        ("max.transaction.timeout.ms", "transaction-timeout-rejected"),
    ] {
        assert_eq!(symptom_id(question), expected, "{question}");
    }
}

#[test]
fn an_ambiguous_query_gets_only_a_suggestion() {
    for query in [
        "packets lost",
        "messages are slow when the connection is lost",
        "messages are not lost",
        "order service crashes",
        "I see the error message twice",
        "ERROR duplicate record in table orders",
        "build aborted",
    ] {
        let output = run_ackward(&["explain", query], &[]);
        let is_suggestion = output.out.starts_with("No exact match")
            || output.status == 2 && output.err.contains("did you mean");
        assert!(is_suggestion, "{query}: {}{}", output.out, output.err);
    }
}

#[test]
fn prefers_the_root_cause_to_wrappers_and_earlier_warnings() {
    let trace = "WARN The configuration 'x' was supplied but isn't a known config.\n\
        org.apache.kafka.common.KafkaException: Cannot execute transactional method because we are in an error state\n\
        \tat org.apache.kafka.ProducerFencedException.wrap(Unknown Source)\n\
        Caused by: org.apache.kafka.common.errors.ClusterAuthorizationException: Cluster authorization failed.\n";
    assert_eq!(symptom_id(trace), "cluster-access-denied");
    assert_eq!(symptom_id(&serde_json::json!({ "stack_trace": trace }).to_string()), "cluster-access-denied");
}

#[test]
fn explain_reports_only_the_setting_named_in_the_error() {
    let error = "Invalid value 5s for configuration linger.ms: Not a number of type LONG";
    let explain = |file| {
        run_ackward(
            &["explain", error, "."],
            &[("producer.properties", file), ("ackward.toml", "ignore = [\"value-not-a-number\"]")],
        )
        .out
    };
    let found = explain("retries=x\nlinger.ms=5s\n");
    assert!(found.contains("producer.properties:2") && !found.contains("producer.properties:1"), "{found}");
    assert!(explain("retries=x\n").contains("No finding is linked"));
}

#[test]
fn unknown_input_fails_with_suggestions_and_is_not_echoed() {
    let output = run_ackward(&["explain", "ProducerFencdException"], &[]);
    assert!(output.status == 2 && output.err.contains("ProducerFencedException"), "{}", output.err);
    for query in [
        "",
        "java.util.concurrent.TimeoutException",
        "FATAL SSL connection lost: password=SECRET",
        "password=SECRET",
    ] {
        let output = run_ackward(&["explain", query], &[]);
        assert!(output.status == 2 && !output.err.contains("SECRET"), "{query}: {}", output.out);
    }
}

#[test]
fn symptoms_are_complete_and_their_links_resolve() {
    let directory = concat!(env!("CARGO_MANIFEST_DIR"), "/src/analysis/symptom");
    let codes = fs::read_to_string(format!("{directory}/codes.tsv")).unwrap();
    let data: String = fs::read_dir(format!("{directory}/data"))
        .unwrap()
        .map(|file| fs::read_to_string(file.unwrap().path()).unwrap())
        .collect();
    let symptoms: BTreeMap<String, Value> = toml::from_str(&data).unwrap();
    let rules = run_ackward(&["rules", "--format=json"], &[]).out;
    let is_rule = |id: &str| rules.contains(&format!("\"{id}\""));
    let listed = run_ackward(&["explain", "errors"], &[]).out;
    for (id, symptom) in &symptoms {
        let list = |field: &str| symptom[field].as_array().into_iter().flatten().map(json_str);
        assert!(listed.contains(id) && !is_rule(id), "{id} cannot be looked up");
        assert!(
            ["title", "what", "fix"].iter().all(|field| symptom[field].is_string()),
            "{id} is incomplete"
        );
        assert_eq!(list("rules").find(|rule| !is_rule(rule)), None);
        assert_eq!(list("codes").find(|code| !codes.contains(&format!("\t{code}\t"))), None);
    }
}

#[test]
fn lost_records_are_explained_with_the_default_error_handler_of_spring() {
    let project = crate::project::Project::with(&[(
        "application.properties",
        "spring.kafka.consumer.group-id=g\nspring.kafka.listener.ack-mode=manual\n",
    )]);
    for question in [
        "lost records",
        "offsets-committed-unasked",
        "why is the offset committed in MANUAL AckMode when my listener throws?",
    ] {
        for arguments in [&["explain", question][..], &["explain", question, "."]] {
            let text = unwrapped(&project.run(arguments).out);
            assert!(text.contains("default error handler"), "{arguments:?}: {text}");
        }
    }
}

#[test]
fn a_transactional_call_of_librdkafka_that_times_out_is_not_a_lost_connection() {
    for (text, expected) in [
        ("Transactional API operation (commit_transaction) timed out", "transaction-call-may-need-abort"),
        ("Transactional API operation (init_transactions) timed out", "transaction-init-timed-out"),
        ("Timed out waiting for operation to finish, retry call to resume", "transaction-call-timed-out"),
        ("Transactional operation timed out", "transaction-call-may-need-abort"),
        ("Failed to flush all outstanding messages within the API timeout", "transaction-call-timed-out"),
        (
            "Failed to flush all outstanding messages within the transaction timeout",
            "transaction-call-timed-out",
        ),
    ] {
        let error = format!("{text} (_TIMED_OUT)");
        assert_eq!(symptom_id(&error), expected, "{error}");
    }
}
