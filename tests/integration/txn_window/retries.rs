//! A finite number of retries is a limit on a pause.

use serde_json::Value;

use super::{LEDGER, PRODUCER, all_text, run_in};
use crate::project::Project;

const LIMITS: &str = "transaction.timeout.ms=450000\ndelivery.timeout.ms=400000\n";

fn producer(client: &str, lines: &str) -> Project {
    let blocking = if client.starts_with("librdkafka") { "" } else { "max.block.ms=210000\n" };
    Project::repository(&[
        ("ackward.toml", &format!("client = '{client}'\n")),
        ("producer.properties", &format!("{PRODUCER}{LIMITS}{blocking}{lines}")),
    ])
}

fn sizing() -> String {
    format!("producer.properties --for plain {LEDGER}")
}

fn limit_of_retries(project: &Project) -> Option<Value> {
    let report = project.json(&format!("txn-window {}", sizing()));
    let limits = report["answers"][0]["pause_limits"]["limits"].as_array()?;
    limits.iter().find(|limit| limit["key"].as_str().unwrap().ends_with("retries")).cloned()
}

#[test]
fn retries_last_at_least_as_long_on_a_real_broker_as_the_limit_says() {
    let recorded = std::fs::read_to_string("fixtures/window/retries.tsv").unwrap();
    let rows = recorded.lines().skip(1).map(|line| line.split('\t').collect::<Vec<_>>());
    let failed: Vec<_> = rows.filter(|row| row[7] == "failed").collect();
    assert_eq!(failed.len(), 107);

    for row in failed {
        let client = if row[0] == "java" { row[1].to_owned() } else { format!("{}-{}", row[0], row[1]) };
        let settings = ["retries", "retry.backoff.ms", "retry.backoff.max.ms"].into_iter().zip(&row[4..7]);
        let lines: Vec<_> = settings
            .filter(|(_, value)| **value != "-")
            .map(|(key, value)| format!("{key}={value}\n"))
            .collect();

        let limit =
            limit_of_retries(&producer(&client, &lines.concat())).unwrap_or_else(|| panic!("{row:?}"));
        let [predicted, lasted] = [limit["current_ms"].as_i64().unwrap(), row[8].parse().unwrap()];
        // The jitter and the first request make a trial last longer, and so does a wait that librdkafka does not skip.
        assert!(predicted <= lasted && lasted <= predicted * 2 + 2_000, "{predicted} for {row:?}");
    }
}

#[test]
fn only_too_few_retries_fail_a_pause() {
    for (client, lines, status) in [
        ("3.9.1", "", 0),
        ("3.9.1", "retries=3\n", 1),
        ("3.9.1", "retries=250\n", 1),
        ("3.9.1", "retries=260\n", 0),
        ("3.9.1", "retries=2147483647\nretry.backoff.ms=0\n", 0),
        ("3.6.2", "retries=260\n", 1),
        ("3.6.2", "retries=260\nretry.backoff.ms=1000\n", 0),
        ("librdkafka-1.5.0", "", 0),
        ("librdkafka-2.6.1", "message.send.max.retries=3\n", 1),
        ("librdkafka-2.6.1", "retries=10000000\n", 0),
    ] {
        let project = producer(client, lines);
        let run = run_in(&project, &format!("{} --check", sizing()));
        assert_eq!(run.status, status, "{client} {lines}: {}", all_text(&run));

        run_in(&project, &format!("{} --check", sizing().replace("pause", "restart"))).assert_status(0);
    }
}

#[test]
fn an_unknown_number_or_wait_is_named_and_fails_nothing() {
    for (lines, text) in [
        ("retries=${RETRIES}\n", "retries is unknown"),
        ("retries=3\nretry.backoff.ms=${WAIT}\n", "retries=3 in"),
    ] {
        let run = run_in(&producer("3.9.1", lines), &format!("{} --check", sizing()));
        assert!(run.status == 0 && all_text(&run).contains(text), "{}", all_text(&run));
    }
}

#[test]
fn the_fix_writes_the_most_retries_that_the_release_accepts() {
    for (client, most) in
        [("3.9.1", 2_147_483_647), ("librdkafka-2.6.1", 2_147_483_647), ("librdkafka-1.5.0", 10_000_000)]
    {
        let project = producer(client, "retries=3\n");
        let run = run_in(&project, &format!("{} --fix", sizing()));

        assert!(run.status == 0 && !all_text(&run).contains("can block"), "{}", all_text(&run));
        assert!(project.read("producer.properties").ends_with(&format!("\nretries={most}\n")), "{client}");
    }
}

#[test]
fn json_keeps_the_number_of_retries_apart_from_the_times() {
    let limit = limit_of_retries(&producer("3.9.1", "retries=3\n")).unwrap();
    assert_eq!(limit["retries"], serde_json::json!({"current": 3, "required": 2_147_483_647}));
    assert_eq!([&limit["current_ms"], &limit["required_ms"]], [&Value::from(560), &Value::Null]);
}
