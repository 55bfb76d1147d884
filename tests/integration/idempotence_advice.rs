//! Laws about the advice for a producer, over all combinations of the settings that decide its idempotence.
//!
//! Each producer has a directory of its own, so one run checks them all.

use std::collections::BTreeMap;

use rayon::prelude::*;
use serde_json::Value;

use crate::{hook::HOOK, project::Project, sample::one_in_row};

const IN_FLIGHT: &str = "max.in.flight.requests.per.connection";
const IDEMPOTENCE: &str = "enable.idempotence";
const ID: &str = "transactional.id";
/// One release of each era.
const RELEASES: [&str; 8] = ["0.10.2.2", "0.11.0.3", "2.0.1", "2.4.1", "2.8.2", "3.0.0", "3.9.1", "4.0.0"];
const ACCEPTED: &str =
    "# ackward: ignore[guarantee-lost, idempotence-silently-off, idempotence-without-acks-all] reviewed\n";

type Producer = BTreeMap<&'static str, String>;

/// Returns the combinations to try on the release with this index.
fn producers(row: usize) -> Vec<Producer> {
    let mut all = vec![Producer::new()];
    for (key, values) in [
        ("acks", &["all", "1", "0"][..]),
        ("retries", &["0", "3"]),
        (IN_FLIGHT, &["1", "5", "6"]),
        (IDEMPOTENCE, &["true", "false"]),
        (ID, &["ledger"]),
    ] {
        for producer in all.clone() {
            for value in values {
                let mut changed = producer.clone();
                changed.insert(key, (*value).into());
                all.push(changed);
            }
        }
    }
    one_in_row(7, row, all).collect()
}

/// Writes each producer's file. `comment` goes above a weak `acks`.
fn write(project: &Project, producers: &[Producer], comment: &str) {
    for (index, producer) in producers.iter().enumerate() {
        let mut lines = vec!["bootstrap.servers=k:9092\n".to_owned()];
        for (key, value) in producer {
            let comment = if *key == "acks" && value != "all" { comment } else { "" };
            lines.push(format!("{comment}{key}={value}\n"));
        }
        project.write(&format!("{index}/producer.properties"), lines.concat());
    }
}

fn project_on(release: &str) -> Project {
    Project::repository(&[("ackward.toml", &format!("client = '{release}'\n"))])
}

fn index_of(result: &Value) -> usize {
    result["path"].as_str().unwrap().split('/').next().unwrap().parse().unwrap()
}

/// Follows the first alternative of a help that is for this release.
fn follow(help: &str, producer: &Producer, release: &str) -> Producer {
    let mut alternatives = help.split("; ").next().unwrap().split(", or ");
    let step =
        alternatives.find(|step| !(release.starts_with("0.") && step.contains("(1.0 or later)"))).unwrap();

    let mut changed = producer.clone();
    for key in ["acks", "retries", IN_FLIGHT, IDEMPOTENCE] {
        if step.contains(&format!("remove {key}=")) {
            changed.remove(key);
        } else if let Some((_, rest)) = step.split_once(&format!("{key}=")) {
            changed.insert(key, rest.split([' ', ',']).next().unwrap().into());
        }
    }
    for (words, key, value) in [
        ("lower it to 5", IN_FLIGHT, "5"),
        ("at most 5 requests", IN_FLIGHT, "5"),
        ("only 1 in flight", IN_FLIGHT, "1"),
        ("remove it (0.11", IN_FLIGHT, "1"),
        ("restore the deleted setting", ID, "ledger"),
    ] {
        if step.contains(words) {
            changed.insert(key, value.into());
        }
    }
    changed
}

/// Asserts that each producer starts once the help of any one of its findings is followed.
fn assert_helps_work(report: &Value, producers: &[Producer], release: &str) {
    let findings = report["findings"].as_array().unwrap().iter();
    let findings: Vec<_> =
        findings.filter(|finding| !finding["rule"].to_string().contains("suppression")).collect();
    let advised: Vec<_> = findings
        .iter()
        .map(|finding| follow(finding["help"].as_str().unwrap(), &producers[index_of(finding)], release))
        .collect();
    assert!(!advised.is_empty(), "{release} has no finding");

    let project = project_on(release);
    write(&project, &advised, "");
    let effective = project.json("effective . --keys acks");
    assert_eq!(effective["files"].as_array().unwrap().len(), advised.len());
    for file in effective["files"].as_array().unwrap() {
        let finding = findings[index_of(file)];
        let before = &producers[index_of(finding)];
        assert_eq!(
            file["clients"][0]["construction"]["outcome"], "starts",
            "{release} {before:?}: {}",
            finding["help"]
        );
    }
}

#[test]
fn the_first_alternative_of_a_help_leaves_a_producer_that_starts() {
    RELEASES.par_iter().enumerate().for_each(|(row, release)| {
        let producers = producers(row);
        for comment in ["", ACCEPTED] {
            let project = project_on(release);
            write(&project, &producers, comment);
            assert_helps_work(&project.json("check"), &producers, release);
        }
    });
}

#[test]
fn so_does_that_of_the_hook() {
    RELEASES.par_iter().enumerate().for_each(|(row, release)| {
        let producers = producers(row);
        for (key, value) in [(IDEMPOTENCE, "true"), (ID, "ledger")] {
            let project = project_on(release);
            let base = Producer::from([("acks", "all".into()), (key, value.into())]);
            write(&project, &vec![base; producers.len()], "");
            project.commit();

            for comment in ["", ACCEPTED] {
                write(&project, &producers, comment);
                assert_helps_work(&project.json(HOOK), &producers, release);
            }
        }
    });
}

#[test]
fn unsafe_fixes_end_the_findings_about_idempotence_unless_it_is_explicitly_off() {
    RELEASES.par_iter().enumerate().for_each(|(row, release)| {
        let mut producers = producers(row);
        producers.retain(|producer| producer.get(IDEMPOTENCE).is_none_or(|value| value == "true"));
        let project = project_on(release);
        write(&project, &producers, "");

        project.run_line("check --fix --unsafe-fixes");
        for finding in project.json("check")["findings"].as_array().unwrap() {
            let is_left =
                finding["severity"] != "info" && finding["rule"].to_string().contains("idempotence");
            assert!(!is_left, "{release} {:?}: {}", producers[index_of(finding)], finding["message"]);
        }
    });
}

#[test]
fn an_explicit_opt_out_beside_a_transactional_id_has_no_fix() {
    let text = "bootstrap.servers=k:9092\ntransactional.id=ledger\nacks=1\nenable.idempotence=false\n";
    let project = project_on("3.9.1");
    project.write("producer.properties", text);

    project.run_line("check --fix --unsafe-fixes").assert_status(1);
    assert_eq!(project.read("producer.properties"), text);
}
