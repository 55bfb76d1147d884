//! The `effective`, `upgrade`, `diff`, `txn-window` and `explain` commands with non-Java clients.

use serde_json::{Value, json};

use super::support::{combined_output, rows};
use crate::project::Project;

fn producer_project(text: &str) -> Project {
    Project::repository(&[("producer.properties", text)])
}

fn effective_clients(text: &str, arguments: &str) -> Value {
    producer_project(text).json(&format!("effective producer.properties --role producer --complete {arguments}"))["files"][0]["clients"].clone()
}

#[test]
fn effective_uses_canonical_names_and_final_values() {
    let keys = "--keys request.required.acks,queue.buffering.max.ms,message.timeout.ms,group.id,batch.size";
    let runs = effective_clients(
        "topic.acks=ALL\ntransactional.id=t\ntransaction.timeout.ms=0x1000\n",
        &format!("--client librdkafka-1.4.2..2.6.1 {keys}"),
    );
    assert_eq!(
        rows(&runs, &["client", "client_to"]),
        ["librdkafka-1.4.2 librdkafka-1.4.2", "librdkafka-1.5.0 librdkafka-2.6.1"]
    );
    assert_eq!(
        rows(&runs[0]["settings"], &["key", "value"]),
        [
            "group.id null",
            "message.timeout.ms 4096",
            "queue.buffering.max.ms 0.5",
            "request.required.acks -1"
        ]
    );
    assert_eq!(runs[0]["guarantees"]["idempotent"], true);
}

#[test]
fn effective_reports_the_first_failure() {
    for (text, expected) in [
        ("acks=leader\nacks=1\nnonsense=1", "refuses not-a-number acks null"),
        ("key.serializer=x", "refuses unknown-key key.serializer null"),
        (
            "linger.ms=9\ndelivery.timeout.ms=9",
            "refuses message-timeout-not-above-linger message.timeout.ms null",
        ),
        ("linger.ms=300000", "starts null null null"),
        ("", "starts null null null"),
        ("security.protocol=sasl_ssl", "depends build-option sasl.mechanisms null"),
    ] {
        let construction = json!([effective_clients(text, "--client librdkafka-2.6.1")[0]["construction"]]);
        assert_eq!(rows(&construction, &["outcome", "reason", "key", "exception"]), [expected]);
    }
}

#[test]
fn upgrade_finds_and_pins_a_default_that_breaks_the_client() {
    let project = Project::repository(&[(
        "consumer.properties",
        "bootstrap.servers=k\ngroup.id=g\nmax.poll.interval.ms=30000\n",
    )]);
    let command = "upgrade --from librdkafka-1.6.1 --to librdkafka-2.6.1";
    project.run_line(command).assert_status(1);
    assert!(combined_output(&project, command).contains("librdkafka-1.7.0"));
    project.run_line(&format!("{command} --pin --fix"));
    assert!(project.read("consumer.properties").contains("session.timeout.ms=10000"));
    project.run_line(command).assert_status(0);
}

#[test]
fn diff_compares_the_java_client_with_librdkafka() {
    let ported = |text| {
        combined_output(
            &producer_project(text),
            "diff producer.properties --from 3.9.1 --to librdkafka-2.6.1",
        )
    };
    let text = ported("bootstrap.servers=k:9092\nacks=all\n");
    assert!(text.contains("idempotent yes no") && text.contains("consistent_random"), "{text}");
    let consumers = Project::repository(&[
        ("consumer.properties", "bootstrap.servers=k:9092\ngroup.id=g\nauto.offset.reset=earliest\n"),
        ("rdkafka.conf", "bootstrap.servers=k:9092\ngroup.id=g\nauto.offset.reset=beginning\n"),
    ]);
    let text = combined_output(&consumers, "diff consumer.properties rdkafka.conf");
    assert!(
        text.contains("read_uncommitted read_committed") && !text.contains("auto.offset.reset"),
        "{text}"
    );
}

#[test]
fn txn_window_shows_derived_and_conflicting_timeouts() {
    let window = |text: &str, release| {
        let arguments =
            "txn-window producer.properties --commit-interval 30s --commit-latency 12s --restart 3m";
        combined_output(
            &producer_project(&format!("bootstrap.servers=k\ntransactional.id=t\n{text}")),
            &format!("{arguments} --client librdkafka-{release}"),
        )
    };
    assert!(window("", "2.6.1").contains("message.timeout.ms=450000 and socket.timeout.ms=449900"));
    assert!(window("message.timeout.ms=500000", "2.6.1").contains("rejects message.timeout.ms=500000"));
    assert!(window("", "1.3.0").contains("does not support transactions"));
}

#[test]
fn explain_accepts_properties_aliases_and_keywords() {
    let project = Project::repository(&[]);
    for (key, expected) in [
        ("linger.ms", "queue.buffering.max.ms"),
        ("message.timeout.ms", "delivery.timeout.ms"),
        ("enable_idempotence", "aiokafka"),
    ] {
        assert!(combined_output(&project, &format!("explain {key}")).contains(expected), "{key}");
    }
}
