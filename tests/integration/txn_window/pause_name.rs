//! The two names of the input R, and advice that depends on it.

use super::{LEDGER, LEDGER_PIPELINE, PRODUCER, all_text, ledger, run, run_in};
use crate::project::Project;

#[test]
fn pause_is_accepted_wherever_restart_is() {
    let [by_restart, by_pause] = ["restart", "pause"].map(|name| {
        let project = ledger(60_000);
        project.write("ackward.toml", LEDGER_PIPELINE.replace("restart", name));

        (project.json(&format!("txn-window --vary {name}=180s,720s")), project.run_line("check").out)
    });

    assert_eq!(by_restart, by_pause);
    assert_eq!(by_pause.0["floor_ms"], 222_000);
}

#[test]
fn both_names_are_an_error_and_save_keeps_only_restart() {
    let project = ledger(450_000);
    project.write("ackward.toml", format!("{LEDGER_PIPELINE}pause = '3m'\n"));
    project.run_line("check").assert_status(2);

    project.write("ackward.toml", LEDGER_PIPELINE.replace("restart", "pause"));
    run_in(&project, "producer.properties --pause 2m --save").assert_status(0);
    let saved = project.read("ackward.toml");
    assert!(saved.contains("restart = \"120s\"") && !saved.contains("pause"), "{saved}");
}

#[test]
fn advice_names_restart_only_for_flink() {
    for (driver, flag) in [("plain", "(--pause 193s)"), ("flink", "(--restart 193s)")] {
        let report = all_text(&run(&format!("--for {driver} {}", LEDGER.replace("180s", "720s"))));
        assert!(report.contains(flag), "{report}");
    }
}

#[test]
fn a_report_gives_one_longest_pause() {
    let project = Project::repository(&[("producer.properties", PRODUCER)]);

    for (pause, is_cut_short) in [("180s", true), ("20s", false)] {
        let flags = format!("producer.properties --for plain {}", LEDGER.replace("180s", pause));
        let report = all_text(&run_in(&project, &flags));
        assert_eq!(report.contains("allow a pause of at most 40 s"), is_cut_short, "{report}");
        assert_eq!(report.contains("survives"), !is_cut_short, "{report}");
    }
}

#[test]
fn the_outage_that_flink_survives_today_depends_on_the_broker() {
    let project = Project::repository(&[("producer.properties", "bootstrap.servers=k:9092\nacks=all\n")]);

    for (maximum, price) in [
        (
            "",
            "428 s; a longer one loses records; if your broker allows the current 3,600 s, it survives 3,558 s",
        ),
        ("--broker-max 1h", "428 s instead of 3,558 s"),
        ("--broker-max 15m", "428 s; a longer one loses records help:"),
    ] {
        let report =
            all_text(&run_in(&project, &format!("producer.properties --for flink {LEDGER} {maximum}")));
        assert!(report.contains(price), "{report}");
    }
}
