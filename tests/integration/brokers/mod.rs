//! Compares the library's predictions with the behaviour of real brokers, which `tests/harness/brokers/run`
//! records in `fixtures/brokers/`.

mod guarantees;
mod late_errors;
mod loops;
mod pauses;
mod prerequisites;
mod refusals;
mod settings;
mod steps;
mod transactions;

use std::collections::BTreeSet;

use ackward::{
    classify::classify_as,
    finding::FileId,
    kafka::Role,
    reader::read,
    rule::{BrokerFacts, Fact, File, Options, check},
    source::Source,
    txn_window::{
        headroom::Headroom,
        inputs::{DEFAULT_BROKER_MAX, Inputs},
        millis::Millis,
    },
    version::{Version, VersionSet},
};
use serde::{Deserialize, de::DeserializeOwned};

/// Loads the recorded rows of a scenario. Panics if any row does not deserialise as `Row`.
fn rows<Row: DeserializeOwned>(scenario: &str) -> Vec<Row> {
    #[derive(Deserialize)]
    struct Fixture<Row> {
        rows: Vec<Row>,
    }
    let path = format!("{}/fixtures/brokers/{scenario}.json", env!("CARGO_MANIFEST_DIR"));
    let text = std::fs::read_to_string(&path).unwrap_or_else(|e| panic!("{path}: {e}"));
    let fixture: Fixture<Row> = serde_json::from_str(&text).unwrap_or_else(|e| panic!("{path}: {e}"));
    assert!(!fixture.rows.is_empty(), "{path} has no rows");
    fixture.rows
}

fn version(text: &str) -> Version {
    Version::parse(text).unwrap_or_else(|| panic!("{text} is no release"))
}

/// Returns the rules that fire on a producer's file, for the specified broker release and settings.
fn triggered_rules(client: &str, file: &str, broker: &str, facts: &[(&str, &str)]) -> BTreeSet<&'static str> {
    let document = read(Source::new("producer.properties".to_owned(), file.as_bytes().to_vec()));
    let classification = classify_as(&document, Role::Producer, "the test says so");
    let mut known = BrokerFacts { version: Some(version(broker)), ..BrokerFacts::default() };
    for (key, value) in facts {
        known
            .settings
            .insert((*key).to_owned(), Fact { value: (*value).to_owned(), origin: "the test".to_owned() });
    }
    let file = File { id: FileId(0), parsed: &document, classification: &classification };
    let options = Options { facts: known, ..Options::default() };
    check(&file, VersionSet::one(version(client)), &options).iter().map(|finding| finding.rule).collect()
}

/// Builds transaction window inputs from a sweep interval and a floor in milliseconds, with no extra headroom
/// or visibility limit.
fn inputs(sweep: i64, floor: i64) -> Inputs {
    Inputs {
        commit_interval: Millis::new(floor),
        commit_latency: Millis::ZERO,
        restart: Millis::ZERO,
        visibility: None,
        sweep: Millis::new(sweep),
        broker_max: DEFAULT_BROKER_MAX,
        headroom: Headroom::ONE,
    }
}
