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
fn both_names_are_an_error() {
    let project = ledger(450_000);
    project.write("ackward.toml", format!("{LEDGER_PIPELINE}pause = '3m'\n"));
    project.run_line("check").assert_status(2);
}

#[test]
fn save_keeps_the_name_and_the_comment_of_a_saved_pause() {
    for name in ["restart", "pause"] {
        let project = ledger(450_000);
        let before =
            LEDGER_PIPELINE.replace("restart", &format!("# the longest outage of last year\n{name}"));
        project.write("ackward.toml", &before);

        run_in(&project, "producer.properties --pause 2m --save").assert_status(0);
        assert_eq!(project.read("ackward.toml"), before.replace("\"20s\"", "\"120s\""));
    }
}

#[test]
fn messages_and_a_new_window_say_restart_only_for_flink() {
    for (driver, own, other) in
        [("", "pause", "restart"), ("--for loop", "pause", "restart"), ("--for flink", "restart", "pause")]
    {
        for flags in [
            "--commit-interval 30s --commit-latency 12s",
            "--commit-interval 30s --commit-latency 12s --restart 0s -v",
            &format!("{LEDGER} --format markdown"),
        ] {
            let text = all_text(&run(&format!("{driver} {flags}")));
            assert!(text.contains(&format!("--{own}")) && !text.contains(&format!("--{other}")), "{text}");
        }
        let project = Project::repository(&[("producer.properties", PRODUCER)]);
        run_in(&project, &format!("producer.properties {driver} {LEDGER} --save")).assert_status(0);
        assert!(project.read("ackward.toml").contains(&format!("\n{own} = \"180s\"")));
    }
}

#[test]
fn json_keeps_the_name_restart() {
    let report = run(&format!("{} --format json", LEDGER.replace("--restart", "--pause"))).json();

    assert_eq!(report["inputs"]["restart_ms"], 180_000);
    assert_eq!(report["origins"]["restart"], "--restart");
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
