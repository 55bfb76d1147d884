//! Loops that follow the advice on committing offsets were killed on a real broker. This ties that recording to the
//! present advice.

use std::{collections::BTreeMap, fs};

use ackward::version::Version;
use serde::Deserialize;

use crate::project::{Project, unwrapped};

/// The cases that ran the printed loop unchanged.
const PRINTED: [&str; 3] = ["transactional", "classic-protocol", "consumer-protocol"];

#[derive(Deserialize)]
struct Recording {
    case: String,
    client: String,
    code: Option<String>,
    #[serde(default)]
    before: BTreeMap<String, String>,
    #[serde(default)]
    after: BTreeMap<String, String>,
    trials: Vec<Trial>,
}

#[derive(Deserialize)]
struct Trial {
    fault: String,
    stopped_by: Option<String>,
    #[serde(default)]
    closed: bool,
    lost: u32,
    repeated: u32,
}

fn recordings(case: &str) -> Vec<Recording> {
    let text = fs::read_to_string("fixtures/brokers/loops.jsonl").unwrap();
    let mut all: Vec<Recording> = text.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    all.retain(|one| one.case == case && !one.trials.is_empty());
    assert!(!all.is_empty(), "{case} is not recorded");
    all
}

#[test]
fn the_loop_that_explain_prints_loses_and_repeats_nothing() {
    let page = Project::new().run_line("explain read-committed-with-auto-commit").out;
    let recorded: Vec<_> = PRINTED.into_iter().flat_map(recordings).collect();
    let clients: Vec<_> = recorded.iter().map(|one| &*one.client).collect();
    let newest = &*Version::NEWEST.to_string();
    assert_eq!(clients, ["3.0.0", newest, "4.1.1", newest, "4.1.1", newest]);

    for Recording { client, code, trials, .. } in recorded {
        assert!(
            page.contains(&code.unwrap().trim_end().replace('\n', "\n    ")),
            "record the new loop:\n{page}"
        );
        assert!(trials.iter().all(|trial| trial.lost + trial.repeated == 0), "{client}");
        assert!(trials.iter().all(|trial| trial.closed == trial.stopped_by.is_some()), "{client}");
    }
    for condition in ["auto.offset.reset=earliest", "go back or stop", "Kafka transaction manager"] {
        assert!(unwrapped(&page).contains(condition), "{page}");
    }
}

#[test]
fn each_change_of_the_group_was_tried_three_times_and_no_rebalance_ended_the_loop() {
    for Recording { case, client, trials, .. } in PRINTED.into_iter().skip(1).flat_map(recordings) {
        for fault in ["stopped", "stopped-then-alone", "other-joins", "other-leaves"] {
            let own: Vec<_> = trials.iter().filter(|trial| trial.fault == fault).collect();
            let may_end = fault.starts_with("stopped");

            assert_eq!(own.len(), 3, "{fault} in {case} on {client}");
            assert!(may_end || own.iter().all(|trial| trial.stopped_by.is_none()), "{case} on {client}");
        }
    }
}

#[test]
fn a_loop_that_ignores_the_other_instance_repeats_records() {
    for Recording { client, trials, .. } in recordings("late-metadata") {
        assert!(trials.iter().all(|trial| trial.repeated > 0), "{client}");
    }

    assert!(recordings("back-to-batch").iter().any(|one| one.trials[0].repeated > 0));
}

#[test]
fn fixed_files_lose_nothing_if_the_code_follows_the_help() {
    for recording in PRINTED.into_iter().chain(["plain", "listener"]).flat_map(recordings) {
        let Recording { case, client, before, after, trials, .. } = recording;
        let project = Project::new();
        let mut args = vec!["--isolated", "--client", &client, "--fix", "--unsafe-fixes"];
        for (name, text) in &before {
            project.write(name, text);
            args.push(name);
        }

        project.run(&args).assert_status(0);
        for (name, text) in after {
            assert_eq!(project.read(&name), text, "{case} on {client}");
        }
        assert!(trials.iter().all(|trial| trial.lost == 0), "{case} on {client}");
    }
}

#[test]
fn code_that_ignores_a_condition_of_the_advice_loses_records() {
    let controls = [
        "commit-sync-first",
        "no-going-back",
        "no-earliest",
        "plain-no-wait",
        "plain-only-flush",
        "listener-commit-sync",
    ];

    for Recording { case, client, trials, .. } in controls.into_iter().flat_map(recordings) {
        assert!(trials.iter().any(|trial| trial.lost > 0), "{case} on {client}");
    }
}

#[test]
fn copied_offsets_repeat_records_unless_the_consumer_was_stopped() {
    for Trial { fault, lost, repeated, .. } in &recordings("copy-offsets")[0].trials {
        assert_eq!((*lost, *repeated == 0), (0, fault == "copy-after-stop"), "{fault}");
    }
}
