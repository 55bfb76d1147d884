//! Every error that predicts a failure after start-up has failed on a real broker, and no error has worked there.

use std::{collections::BTreeSet, fs};

use ackward::{
    finding::{Outcome, Severity},
    rule::{Rule, rules},
};
use serde::Deserialize;
use serde_json::Value;
use toml::Table;

use super::rows;
use crate::project::Project;

const ROLES: [&str; 3] = ["producer", "consumer", "streams"];

/// The outcome of one use of a configuration, on some releases of the client.
#[derive(Deserialize)]
struct Row {
    /// The rule whose example this is, or `login` for a pair of login module and mechanism.
    origin: String,
    control: bool,
    role: String,
    settings: String,
    facts: String,
    clients: Vec<String>,
    outcome: String,
}

/// Returns the errors and warnings for the settings of a row.
fn findings(row: &Row, client: &str) -> Vec<Value> {
    let name = format!("{}.properties", row.role);
    let address = if row.settings.contains("bootstrap.servers") { "" } else { "bootstrap.servers=k:9092\n" };
    let project = Project::repository(&[(&name, &format!("{address}{}", row.settings))]);
    let flag = |fact: &str| match fact.strip_prefix("release=") {
        Some(release) => format!(" --broker-version {release}"),
        None => format!(" --broker-set {fact}"),
    };
    let facts: String = row.facts.lines().map(flag).collect();
    let report = project.json(&format!("{name} --role {} --client {client}{facts}", row.role));
    let mut all = report["findings"].as_array().unwrap().clone();
    all.retain(|finding| finding["severity"] != "info");
    all
}

#[test]
fn no_error_works_and_every_failure_is_reported_with_its_outcome() {
    let mut wrong = Vec::new();
    for row in rows::<Row>("late-errors") {
        for client in &row.clients {
            let found = findings(&row, client);
            let is_right = if row.outcome == "works" {
                found.iter().all(|finding| finding["severity"] != "error")
            } else {
                found.iter().any(|finding| finding["outcome"] == row.outcome)
                    && found
                        .iter()
                        .all(|finding| finding["severity"] != "error" || finding["outcome"] == row.outcome)
            };
            if !is_right {
                let found: Vec<_> =
                    found.iter().map(|one| format!("{} {}", one["rule"], one["outcome"])).collect();
                wrong.push(format!("{client} {}: {:?} gets {found:?}", row.outcome, row.settings));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_mistake_that_works_is_a_warning() {
    let mut rules = BTreeSet::new();
    for row in rows::<Row>("late-errors") {
        if row.control || row.origin == "login" || row.outcome != "works" {
            continue;
        }
        let found = findings(&row, &row.clients[0]);
        let own = found.iter().find(|finding| finding["rule"] == row.origin);
        assert_eq!(own.map(|finding| &finding["severity"]), Some(&"warning".into()), "{}", row.settings);
        rules.insert(row.origin);
    }
    assert_eq!(
        Vec::from_iter(rules),
        ["brokers-without-feature", "security-protocol-missing", "streams-class-unusable"]
    );
}

#[test]
fn upgrade_does_not_call_a_milder_finding_new() {
    let settings = "bootstrap.servers=a:9092\napplication.id=a\n\
                    default.key.serde=org.apache.kafka.common.serialization.StringSerializer";
    let project = Project::repository(&[("streams.properties", settings)]);
    let run = |releases: &str| project.run_line(&format!("upgrade streams.properties {releases}")).out;
    assert!(!run("--from 2.8.2 --to 3.9.1").contains("default.key.serde"));
    assert!(run("--from 3.9.1 --to 2.8.2").contains("new error"));
}

/// Returns the settings of the bad examples that are one file of a Java client, and need only Kafka's own classes on
/// the newest broker.
fn runnable_examples(file: &Table) -> Vec<&str> {
    let is_runnable = |example: &&toml::Value| {
        let text = |field| example.get(field).and_then(toml::Value::as_str).unwrap_or_default();
        text("client").starts_with(|first: char| first.is_ascii_digit())
            && !text("broker-facts").contains("release=")
    };
    let examples = file["bad"].as_array().unwrap().iter().filter(is_runnable);
    let settings =
        examples.flat_map(|example| ROLES.iter().filter_map(move |role| example.get(role)?.as_str()));
    settings.filter(|text| !text.contains("callback.handler.class=")).collect()
}

fn read_rule(rule: &Rule) -> Table {
    fs::read_to_string(format!("rules/{}/{}.toml", rule.category, rule.id)).unwrap().parse().unwrap()
}

fn is_late_error_of_java_clients(rule: &Rule) -> bool {
    let file = read_rule(rule);
    let lists = |field: &str, names: &[&str]| {
        let items = file.get(field)?.as_array()?;
        Some(items.iter().any(|item| names.contains(&item.as_str().unwrap())))
    };
    rule.severest == Severity::Error
        && rule.outcome == Outcome::FailsLater
        && lists("roles", &ROLES).unwrap_or(true)
        && lists("families", &["java"]).unwrap_or(true)
}

#[test]
fn every_late_error_has_a_recorded_failure_or_a_reason() {
    let recorded: Vec<Row> = rows("late-errors");
    let list = fs::read_to_string("fixtures/brokers/late-errors-unrecorded.tsv").unwrap();
    let excused: BTreeSet<_> = list.lines().skip(1).map(|line| line.split_once('\t').unwrap().0).collect();
    let mut unrecorded = BTreeSet::new();
    for rule in rules().iter().filter(|rule| is_late_error_of_java_clients(rule)) {
        let own: Vec<_> = recorded.iter().filter(|row| row.origin == rule.id && !row.control).collect();
        if own.iter().all(|row| row.outcome != "fails-later") {
            unrecorded.insert(rule.id);
            continue;
        }
        for example in runnable_examples(&read_rule(rule)) {
            let is_recorded = own.iter().any(|row| row.settings == example);
            assert!(is_recorded, "run `tests/harness/brokers/run late-errors` for {}: {example}", rule.id);
        }
    }
    assert_eq!(unrecorded, excused);
}
