//! The value and the place of a timeout if the clients of several saved windows read one file.

use super::{
    PRODUCER, all_text,
    reach::{SHARED, TILL, client, module, saved_window, writer},
    run_in,
};
use crate::project::Project;

const AUDIT: &str = "src/main/java/Audit.java";
const TOO_SHORT: &str = "transaction.timeout.ms=5000\n";
/// Inputs that every timeout from 6 s to 900 s fits.
const WIDE: &str = "[pipeline.transaction]\ncommit-interval = '1s'\ncommit-latency = '1s'\npause = '1s'\n";
const FLINK: &str = "for = 'flink'\n";

fn pipeline(name: &str, file: &str, lines: &str) -> String {
    format!("[[pipeline]]\nname = '{name}'\nproducer = '{file}'\n{lines}")
}

/// Creates two writers whose shared file has `lines`. The till has its usual window, and the other the `audit` one.
fn two_writers(lines: &str, audit: &str) -> Project {
    let project = module(lines, &[("Till", &writer("till")), ("Audit", &writer("audit"))]);
    project.write("ackward.toml", saved_window("till", TILL) + &pipeline("audit", AUDIT, audit));
    project
}

/// Saves both windows for Flink, which is advised their ceilings: 470 s for the till, and 900 s for the other.
fn save_for_flink(project: &Project) {
    let windows = [
        saved_window("till", TILL).replace("172s", "12s").replace("20s", "3m"),
        pipeline("audit", AUDIT, WIDE),
    ];
    project.write("ackward.toml", windows.map(|window| window + FLINK).concat());
}

#[test]
fn a_shared_line_is_written_once_with_the_longest_advice_that_suits_every_window() {
    for (is_flink, timeout) in [(false, 450_000), (true, 470_000)] {
        let project = two_writers(TOO_SHORT, WIDE);
        if is_flink {
            save_for_flink(&project);
        }

        let run = run_in(&project, "--fix --unsafe-fixes");
        run.assert_status(0);
        assert_eq!(run.err.matches(": set transaction.timeout.ms=").count(), 1, "{}", run.err);
        assert!(project.read(SHARED).ends_with(&format!("\ntransaction.timeout.ms={timeout}\n")));
    }
}

#[test]
fn a_client_that_gets_a_line_of_its_own_no_longer_limits_the_shared_one() {
    let load = "outSettings.load(getClass().getResourceAsStream(\"/till.properties\"));\noutSettings.put";
    let till = writer("till").replace("outSettings.put", load);
    let project = module("", &[("Till", &till), ("Audit", &writer("audit"))]);
    let tills_file = "src/main/resources/till.properties";
    project.write(tills_file, "acks=all\n");
    save_for_flink(&project);

    run_in(&project, "--fix --unsafe-fixes").assert_status(0);
    assert_eq!(project.read(tills_file), "acks=all\ntransaction.timeout.ms=470000\n");
    assert_eq!(project.read(SHARED), "bootstrap.servers=k:9092\ntransaction.timeout.ms=900000\n");
}

#[test]
fn a_client_whose_window_fits_keeps_its_default_timeout() {
    let project = two_writers("", WIDE);

    run_in(&project, "--fix").assert_status(0);
    assert!(project.read(TILL).contains("450000") && !project.read(SHARED).contains("450000"));
}

#[test]
fn a_written_line_gets_a_value_that_suits_its_other_window_and_no_second_line_is_added() {
    let lines = "application.id=a\nprocessing.guarantee=exactly_once_v2\ntransaction.timeout.ms=50000\n";
    let project = module(lines, &[("Till", &writer("till"))]);
    let streams = format!(
        "[[pipeline]]\nname = 'app'\nid = 'dues/producer/kafka, producer'\nstreams = '{SHARED}'\n\
         [pipeline.transaction]\ncommit-interval = '1s'\ncommit-latency = '201s'\npause = '20s'\n"
    );
    project.write("ackward.toml", streams + &pipeline("till", TILL, WIDE));
    let expected = project.read(SHARED).replace("=50000", "=450000");

    run_in(&project, "--pipeline app --fix").assert_status(0);
    assert_eq!(project.read(SHARED), expected);
}

#[test]
fn an_incomplete_window_keeps_a_shared_line_within_its_known_limits() {
    for (limit, status) in [("visibility = '8m'", 0), ("visibility = '5m'", 1), ("broker-max = '5m'", 1)] {
        let project = two_writers(TOO_SHORT, &format!("[pipeline.transaction]\n{limit}\n"));

        let run = run_in(&project, "--pipeline till --fix");
        run.assert_status(status);
        assert_eq!(all_text(&run).contains("(pipelines audit and till)"), status == 1, "{}", run.err);
        assert_eq!(project.read(SHARED).contains("450000"), status == 0, "{limit}");
    }
}

#[test]
fn a_default_broker_maximum_limits_a_shared_line_unless_the_broker_may_have_another() {
    let long = "[pipeline.transaction]\ncommit-interval = '30s'\ncommit-latency = '550s'\npause = '20s'\nbroker-max = '1h'\n";
    let incomplete = "broker = 'server.properties'\nbroker-version = '3.9.1'\n[pipeline.transaction]\n";

    for (maximum, status) in [("", 1), ("transaction.max.timeout.ms=${MAXIMUM}\n", 0)] {
        let project = two_writers(TOO_SHORT, "");
        project.write("ackward.toml", pipeline("till", TILL, long) + &pipeline("audit", AUDIT, incomplete));
        project.write("server.properties", format!("process.roles=broker\n{maximum}"));

        run_in(&project, "--pipeline till --fix").assert_status(status);
        assert_eq!(project.read(SHARED).contains("1200000"), status == 0, "{maximum}");
    }
}

#[test]
fn a_refusal_names_the_one_pipeline_that_the_flags_would_break() {
    let project = Project::repository(&[("producer.properties", PRODUCER)]);
    project.write("ackward.toml", saved_window("till", "producer.properties"));

    let run = run_in(&project, "producer.properties --pause 6m --visibility 15m --fix");
    assert!(run.status == 1 && all_text(&run).contains("uses this line (pipeline till)"), "{}", run.err);
}

#[test]
fn check_applies_a_safe_fix_although_an_unsafe_one_would_reach_its_client_too() {
    let loader = client("out", "KafkaProducer", &[]);
    let project =
        module("transactional.id=a\n", &[("Audit", &loader), ("Other", &loader), ("Till", &writer("till"))]);
    project.write("ackward.toml", saved_window("audit", AUDIT) + &saved_window("till", TILL));

    project.run_line("check --fix").assert_status(1);
    assert!(project.read(TILL).contains("450000") && !project.read(SHARED).contains("450000"));
}

#[test]
fn the_report_of_a_fix_advises_the_value_that_is_written() {
    for (flag, advised) in [("--fix", 450_000), ("--fix --save", 120_000), ("", 120_000)] {
        let project = super::ledger(60_000);

        let run = run_in(&project, &format!("producer.properties --commit-latency 2s {flag}"));
        assert!(run.out.contains(&format!("set transaction.timeout.ms={advised}")), "{}", run.out);
        assert_eq!(project.read("producer.properties").contains(&advised.to_string()), !flag.is_empty());
        assert_eq!(all_text(&run).contains("also suits the saved inputs"), advised == 450_000, "{}", run.out);
    }
}

#[test]
fn the_report_of_a_fix_that_saves_advises_the_value_that_a_shared_line_gets() {
    let project = two_writers(TOO_SHORT, WIDE);

    let run = run_in(&project, "--pipeline audit --pause 2s --fix --save");
    run.assert_status(0);
    assert!(project.read(SHARED).ends_with("\ntransaction.timeout.ms=450000\n"), "{}", run.err);
    assert!(run.out.contains("set transaction.timeout.ms=450000"), "{}", run.out);
}

#[test]
fn a_fix_that_is_refused_for_a_given_timeout_saves_nothing() {
    let project = Project::repository(&[(
        "producer.properties",
        "transactional.id=a\ntransaction.timeout.ms=${TIMEOUT}\n",
    )]);
    let saved = saved_window("till", "producer.properties") + "timeout = '5s'\n";
    project.write("ackward.toml", &saved);

    run_in(&project, "--pause 2m --fix --save").assert_status(2);
    assert_eq!(project.read("ackward.toml"), saved);
}
