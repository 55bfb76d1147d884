//! The dead-letter producer of a sink connector is a client.

use crate::single_file::{WORKER, findings, run};

#[test]
fn requirements_apply_to_the_dead_letter_producer_of_a_sink() {
    for (topic, acks, is_unmet) in [("dead", "0", true), ("dead", "all", false), ("", "0", false)] {
        let text = format!(
            "name=a\nconnector.class=FileStreamSink\ntopics=t\nerrors.tolerance=all\n\
             errors.deadletterqueue.topic.name={topic}\nproducer.override.acks={acks}\n"
        );
        let found = findings("sink.properties", &text, "3.9.1 --require acks-all");
        assert_eq!(found.contains(&"6 error requirement-not-met".into()), is_unmet, "{found:?}");
        let rows = run("sink.properties", &text, "guarantees --format csv");
        assert_eq!(rows.contains("dead-letter-producer"), !topic.is_empty(), "{rows}");
    }
    assert!(!run("worker.properties", WORKER, "guarantees --format csv").contains("dead-letter"));
}
