//! The search of `explain` through its own text.

use super::run_ackward;
use crate::project::unwrapped;

fn suggestions(query: &str) -> String {
    let run = run_ackward(&["explain", query], &[]);
    assert_eq!(run.status, 0, "{query}: {}", run.err);
    unwrapped(&run.out)
}

#[test]
fn a_question_without_a_match_gets_the_closest_entries_marked_as_such() {
    for (question, id) in [
        ("failing TLS handshkae", "tls-handshake-failed"),
        ("what triggers a rebalance of my listener", "group-rebalanced"),
        ("identical keys land in two partitions", "key-in-several-partitions"),
        ("our producer is very slow", "sends-slow"),
        ("offsets are not auto committed", "offsets-not-committed"),
        ("mysterious localhost for kafka producer", "wrong-broker-address"),
    ] {
        let out = suggestions(question);
        assert!(out.starts_with("No exact match") && out.contains(&format!(" {id}: ")), "{question}: {out}");
    }
}

#[test]
fn a_term_is_shown_with_the_passage_that_explains_it() {
    for (term, expected) in [
        ("sweep", "search for expired transactions"),
        ("at-least-once", "may be delivered twice"),
        ("KAFKA-13598", "3.0.0"),
        ("two-phase-commit", "two-phase"),
        ("ActiveTransactionOpenTimeMaxMs", "LastStableOffsetLag"),
        ("does idempotence survive a restart?", "session"),
        ("outside source", "Vault"),
        ("baseline", "accepted findings"),
        ("yes*", "assumed release"),
        ("policy", "all requirements"),
        ("LastOffset", "StartOffset"),
    ] {
        let out = suggestions(term);
        assert!(out.contains(expected), "{term}: {out}");
    }
}

#[test]
fn every_label_of_the_window_is_found() {
    let flags = "txn-window --commit-interval 30s --commit-latency 12s --restart 180s --visibility 480s --timeout 60s";
    let out = run_ackward(&flags.split(' ').collect::<Vec<_>>(), &[]).out;
    for label in [
        "window",
        "critical commit interval",
        "floor",
        "ceiling",
        "headroom",
        "visibility",
        "stall",
        "broker maximum",
    ] {
        assert!(out.contains(label) && suggestions(label).contains(label), "{label}");
    }
}

#[test]
fn a_name_whose_parts_only_occur_separately_is_unknown() {
    // Windows takes `...` for the working directory.
    for name in ["max.poll.timeout.ms", "at", if cfg!(windows) { ",,," } else { "..." }] {
        assert_eq!(run_ackward(&["explain", name], &[]).status, 2, "{name}");
    }
}

#[test]
fn an_invalid_argument_of_librdkafka_is_not_blamed_on_the_constructor() {
    // The first is the message of confluent-kafka 2.16.0 for `store_offsets` with the default settings.
    for error in [
        r#"KafkaError{code=_INVALID_ARG,val=-186,str="StoreOffsets failed: Local: Invalid argument or configuration"}"#,
        "KafkaException: Local: Invalid argument or configuration\n at Confluent.Kafka.Impl.SafeKafkaHandle.StoreOffsets()",
    ] {
        let out = suggestions(error);
        assert!(out.contains("enable.auto.offset.store") && !out.contains("could not be created"), "{out}");
    }
}

#[test]
fn a_name_that_a_passage_has_is_an_exact_match() {
    for (name, is_exact) in
        [("record-retry-rate", true), ("LastStableOffsetLag", true), ("record-retry", false)]
    {
        let out = suggestions(name);
        assert!(out.contains(name), "{out}");
        assert_eq!(out.contains("No exact match"), !is_exact, "{out}");
    }
}
