//! The JSON for clients from files has both the list `answers` and the fields of one answer, however many clients there are.

use serde_json::Value;

use super::{FITTING, LEDGER_PIPELINE, SPRING, ledger, ledger_producer};
use crate::project::Project;

fn timeouts(report: &Value) -> Vec<u64> {
    let answers = report["answers"].as_array().expect("the list of answers");
    answers.iter().map(|answer| answer["inputs"]["timeout_ms"].as_u64().unwrap()).collect()
}

#[test]
fn one_client_has_its_answer_at_the_top_level_and_in_the_list() {
    for arguments in ["--check".to_owned(), ". --check".into(), format!("producer.properties {FITTING}")] {
        let mut report = ledger(450_000).json(&format!("txn-window {arguments}"));

        let answers = report.as_object_mut().unwrap().remove("answers").expect(&arguments);
        assert_eq!(answers, Value::from(vec![report]), "{arguments}");
    }
}

#[test]
fn the_top_level_repeats_the_first_answer_that_fails_or_else_the_first() {
    let second_window = LEDGER_PIPELINE.replace("ledger", "refunds").replace("producer.", "refunds.");

    for (second, repeated) in [(460_000, 450_000), (5_000, 5_000)] {
        let project = ledger(450_000);
        project.write("ackward.toml", format!("{LEDGER_PIPELINE}{second_window}"));
        project.write("refunds.properties", ledger_producer(second));

        let report = project.json("txn-window --check");
        assert_eq!(timeouts(&report), [450_000, u64::from(second)]);
        assert_eq!(report["inputs"]["timeout_ms"], repeated);
    }
}

#[test]
fn a_named_file_lists_all_of_its_clients_after_the_worst() {
    let timeout = "spring.kafka.producer.properties.transaction.timeout.ms";
    let project = Project::repository(&[
        ("application.properties", &format!("{SPRING}{timeout}=450000\n")),
        ("application-prod.properties", &format!("{timeout}=5000\n")),
    ]);

    let report = project.json(&format!("txn-window application.properties {FITTING}"));
    assert_eq!(timeouts(&report), [5_000, 450_000]);
}

#[test]
fn the_overview_lists_the_answers_of_the_clients_that_have_inputs() {
    let project = ledger(450_000);
    project.write("refunds.properties", ledger_producer(5_000));

    let report = project.json("txn-window .");
    assert_eq!(report["clients"].as_array().unwrap().len(), 2);
    assert_eq!(timeouts(&report), [450_000]);
}

#[test]
fn flags_alone_give_no_list() {
    let report = Project::new().json(&format!("txn-window {FITTING}"));
    assert!(report["floor_ms"].is_number() && report.get("answers").is_none(), "{report}");
}
