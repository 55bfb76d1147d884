//! Reads checkpoint durations, checkpoint intervals and restart times from a Flink JobManager's statistics or
//! log.

use std::collections::BTreeSet;

use serde_json::Value;

use super::values::Measurements;
use crate::analysis::txn_window::{
    driver::Driver,
    latencies::{Latencies, LatencyError},
    millis::Millis,
    note::Note,
};

const COMPLETED: &str = "Completed checkpoint ";

fn build_measurements(
    durations: Vec<i64>,
    intervals: &[i64],
    restarts: &[i64],
) -> Result<Measurements, LatencyError> {
    let durations: Vec<Millis> =
        durations.into_iter().filter(|millis| *millis >= 0).map(Millis::new).collect();
    let longest = |times: &[i64]| times.iter().copied().max().filter(|millis| *millis > 0).map(Millis::new);
    Ok(Measurements {
        latencies: Latencies::of(durations).map_err(|_| LatencyError::new("has no completed checkpoint"))?,
        longest_interval: longest(intervals),
        longest_restart: longest(restarts),
        driver: Some(Driver::Flink),
        warnings: Vec::new(),
    })
}

/// Reads the response to `GET /jobs/ID/checkpoints`.
pub(super) fn read_statistics(json: &Value) -> Result<Measurements, LatencyError> {
    let completed = json["history"]
        .as_array()
        .into_iter()
        .flatten()
        .filter(|checkpoint| checkpoint["status"] == "COMPLETED");
    let times = |checkpoint: &Value| {
        Some((checkpoint["trigger_timestamp"].as_i64()?, checkpoint["end_to_end_duration"].as_i64()?))
    };
    let mut checkpoints: Vec<(i64, i64)> = completed.filter_map(times).collect();
    checkpoints.sort_unstable();
    let restored_at = json["latest"]["restored"]["restore_timestamp"].as_i64();
    // Only the last restore has a timestamp, so any earlier gap may also be a restore.
    let had_earlier_restore = json["counts"]["restored"].as_i64() > Some(1);
    let mut intervals = Vec::new();
    let mut restarts = Vec::new();
    for pair in checkpoints.windows(2) {
        let [(start, duration), (next, _)] = [pair[0], pair[1]];
        match restored_at {
            Some(at) if (start..=next).contains(&at) => {
                restarts.push(next.saturating_sub(start).saturating_sub(duration));
            }
            Some(at) if next < at && had_earlier_restore => {}
            _ => intervals.push(next.saturating_sub(start)),
        }
    }
    let mut durations: Vec<i64> = checkpoints.iter().map(|(_, duration)| *duration).collect();
    // The history has only the latest checkpoints. The summary covers all.
    let slowest = json["summary"]["end_to_end_duration"]["max"].as_i64();
    durations
        .extend(slowest.filter(|slowest| durations.iter().max().is_some_and(|longest| longest < slowest)));
    build_measurements(durations, &intervals, &restarts)
}

pub(super) fn is_log(text: &str) -> bool {
    [COMPLETED, "Triggering checkpoint ", " switched from state "].iter().any(|marker| text.contains(marker))
}

/// Reads a JobManager's log. A restart lasts from RESTARTING until the last task runs again.
pub(super) fn read_log(text: &str) -> Result<Measurements, LatencyError> {
    let mut durations = Vec::new();
    let mut intervals = Vec::new();
    let mut restarts = Vec::new();
    let mut jobs = BTreeSet::new();
    let mut previous_start = None;
    let mut failed_at = None;

    for line in text.lines() {
        let time = parse_timestamp(line);
        if let Some((_, rest)) = line.split_once(COMPLETED) {
            let duration =
                number_after(rest, "checkpointDuration=").or_else(|| number_after(rest, " bytes in "));
            let Some(duration) = duration else { continue };
            let duration = duration.saturating_add(number_after(rest, "finalizationTime=").unwrap_or(0));
            let start = time.map(|end| end.saturating_sub(duration));
            if let (Some(start), Some(previous)) = (start, previous_start) {
                intervals.push(start.saturating_sub(previous));
            }
            durations.push(duration);
            jobs.extend(rest.split_once(" for job ").and_then(|(_, job)| job.split(' ').next()));
            previous_start = start;
            failed_at = None;
        } else if line.contains(" switched from state ") && line.contains(" to RESTARTING") {
            // A job that fails again before its next checkpoint may still have the same transaction open.
            previous_start = None;
            failed_at = failed_at.or(time);
        } else if line.contains(" switched from ") && line.contains(" to RUNNING") {
            if let (Some(time), Some(failed_at)) = (time, failed_at) {
                restarts.push(time - failed_at);
            }
            if line.contains(" from state ") {
                previous_start = None;
            }
        }
    }

    if jobs.len() > 1 {
        let problem =
            format!("has checkpoints of {} jobs; keep the lines of one, for example with grep", jobs.len());
        return Err(LatencyError::new(problem));
    }

    let mut measured = build_measurements(durations, &intervals, &restarts)?;
    if text.contains(" to RESTARTING") && measured.longest_restart.is_none() {
        measured
            .warnings
            .push(Note::warning("the job restarted, but the log does not show how long that took"));
    }
    Ok(measured)
}

fn number_after(text: &str, label: &str) -> Option<i64> {
    text.split_once(label)?.1.split(' ').next()?.parse().ok()
}

/// Parses the first timestamp in a line (`2026-01-31 12:00:00,123`) as milliseconds since an arbitrary epoch.
fn parse_timestamp(line: &str) -> Option<i64> {
    const FORM: &[u8] = b"0000-00-00 00:00:00";
    let fits = |(byte, form): (&u8, &u8)| {
        if *form == b'0' { byte.is_ascii_digit() } else { byte == form || *byte == b'T' }
    };
    let start = line.as_bytes().windows(FORM.len()).position(|text| text.iter().zip(FORM).all(fits))?;
    let field =
        |offset: usize, length: usize| line.get(start + offset..start + offset + length)?.parse::<i64>().ok();
    // Count years from March, so that a leap day is the last day of its year.
    let year = field(0, 4)? - i64::from(field(5, 2)? < 3);
    let month = (field(5, 2)? + 9) % 12;
    let days = year * 365 + year / 4 - year / 100 + year / 400 + (month * 153 + 2) / 5 + field(8, 2)?;
    let seconds = ((days * 24 + field(11, 2)?) * 60 + field(14, 2)?) * 60 + field(17, 2)?;
    Some(seconds * 1_000 + field(20, 3).unwrap_or(0))
}
