//! The inputs and warnings that each format of measurements supplies.

use serde_json::{Value, json};

use super::Measurements;
use crate::analysis::txn_window::{latencies::Percentile, millis::Millis};

const CHECKPOINT: &str = "Completed checkpoint 1 for job a (10 bytes in 250 ms).";
const JOB_FAILS: &str = "Job x (a) switched from state RUNNING to RESTARTING.";
const JOB_RUNS: &str = "Job x (a) switched from state RESTARTING to RUNNING.";
const TASK_RUNS: &str = "Sink (1/1) (b) switched from INITIALIZING to RUNNING.";

fn read(text: &str) -> Measurements {
    Measurements::read(text, None, None).unwrap()
}

/// Formats a JobManager log from messages and the second at which each was written.
fn log(messages: &[(u8, &str)]) -> String {
    let lines: Vec<String> = messages
        .iter()
        .map(|(second, message)| format!("2024-02-28 12:00:{second:02},000 INFO - {message}"))
        .collect();
    lines.join("\n")
}

/// Builds the statistics of checkpoints that start at these seconds and complete in 250 ms.
fn statistics(starts: &[i64]) -> Value {
    let history: Vec<Value> = starts
        .iter()
        .map(|start| json!({ "status": "COMPLETED", "trigger_timestamp": start * 1_000, "end_to_end_duration": 250 }))
        .collect();
    json!({ "history": history })
}

#[test]
fn only_five_or_more_rising_values_get_a_warning_about_a_running_total() {
    for (values, warns) in
        [("1 2 2 4 5", true), ("1 2 3 4", false), ("1 3 2 4 5", false), ("3 3 3 3 3", false)]
    {
        let measured = read(&format!("commit_ms\n{}", values.replace(' ', "\n")));
        assert_eq!(
            measured
                .warnings
                .iter()
                .map(|note| note.message.as_str())
                .collect::<String>()
                .contains("running total"),
            warns,
            "{values}"
        );
    }
}

#[test]
fn the_partial_result_of_a_failed_prometheus_query_is_rejected() {
    for (status, problem) in
        [("success", None), ("error", Some("is the result of a Prometheus query that failed"))]
    {
        let response = json!({ "status": status, "data": { "result": [{ "value": [0, "12000"] }] } });
        let error = Measurements::read(&response.to_string(), None, None).err();
        assert_eq!(error.map(|error| error.problem).as_deref(), problem);
    }
}

#[test]
fn a_failed_checkpoint_has_no_latency_and_does_not_end_an_interval() {
    let mut response = statistics(&[0, 10, 20]);
    response["history"][1]["status"] = json!("FAILED");

    let measured = read(&response.to_string());

    assert_eq!(measured.latencies.samples(), 2);
    assert_eq!(measured.longest_interval, Some(Millis::seconds(20)));
}

#[test]
fn a_gap_before_the_last_restore_is_an_interval_only_if_there_was_no_other_restore() {
    for (restores, seconds) in [(1, 30), (2, 10)] {
        let mut response = statistics(&[0, 30, 90, 100]);
        response["latest"] = json!({ "restored": { "restore_timestamp": 80_000 } });
        response["counts"] = json!({ "restored": restores });

        let measured = read(&response.to_string());

        assert_eq!(measured.longest_interval, Some(Millis::seconds(seconds)), "{restores}");
        assert_eq!(measured.longest_restart, Some(Millis::new(59_750)), "{restores}");
    }
}

#[test]
fn the_slowest_checkpoint_of_the_summary_is_added_only_if_the_history_lacks_it() {
    for (slowest, samples) in [(250, 2), (251, 3)] {
        let mut response = statistics(&[0, 10]);
        response["summary"] = json!({ "end_to_end_duration": { "max": slowest } });

        let latencies = read(&response.to_string()).latencies;

        assert_eq!(latencies.samples(), samples, "{slowest}");
        assert_eq!(latencies.at(Percentile::Max), Millis::new(slowest));
    }
}

#[test]
fn a_clock_that_was_set_back_supplies_no_negative_duration() {
    let negative = CHECKPOINT.replace("250", "-900");

    let measured = read(&log(&[(30, CHECKPOINT), (20, negative.as_str())]));

    assert_eq!(measured.latencies.samples(), 1);
    assert_eq!(measured.longest_interval, None);
}

#[test]
fn a_restart_is_measured_from_the_failure_of_the_job_until_its_last_task_runs() {
    let measured = read(&log(&[
        (0, CHECKPOINT),
        (1, "Source reader set its connection to RESTARTING"),
        (10, JOB_FAILS),
        (15, JOB_RUNS),
        (18, TASK_RUNS),
        (30, "Source reader set its connection to RUNNING"),
        (40, "Sink (1/1) (b) switched from RUNNING to FINISHED."),
    ]));

    assert_eq!(measured.longest_restart, Some(Millis::seconds(8)));
}

#[test]
fn the_time_across_the_start_of_a_job_is_not_an_interval() {
    for (message, seconds) in [("Job x (a) switched from state CREATED to RUNNING.", 5), (TASK_RUNS, 40)] {
        let measured = read(&log(&[(0, CHECKPOINT), (30, message), (40, CHECKPOINT), (45, CHECKPOINT)]));
        assert_eq!(measured.longest_interval, Some(Millis::seconds(seconds)), "{message}");
    }
}

#[test]
fn only_a_restart_whose_end_is_not_in_the_log_gets_a_warning() {
    let messages = [(0, CHECKPOINT), (10, JOB_FAILS), (15, JOB_RUNS)];

    for (lines, warning) in
        [(1, ""), (2, "the job restarted, but the log does not show how long that took"), (3, "")]
    {
        assert_eq!(
            read(&log(&messages[..lines]))
                .warnings
                .iter()
                .map(|note| note.message.as_str())
                .collect::<String>(),
            warning,
            "{lines}"
        );
    }
}

#[test]
fn a_log_may_have_iso_8601_timestamps() {
    let text = format!(
        "2024-02-28T12:00:00.000Z INFO - {CHECKPOINT}\n2024-02-28T12:00:05.500Z INFO - {CHECKPOINT}\n"
    );

    assert_eq!(read(&text).longest_interval, Some(Millis::new(5_500)));
}
