//! Tests of `[[properties]]`.

mod baseline_law;
mod derived_blocks;
mod edits;
mod environments;
mod exceptions;
mod fragments;
mod gate_laws;
mod generator;
mod hook;
mod law;
mod layouts;
mod monorepo;
mod settings;
mod settings_law;
mod shared_ids;
mod timeouts;

use crate::project::Project;

const CONFIG: (&str, &str) = (
    "ackward.toml",
    "client = '3.9.1'\n[[properties]]\n\
     files = ['common/{name}.properties', '{service}/{name}.properties', '{service}/{env}/{name}.properties']\n",
);
const COMMON: &str = "common/producer.properties";
const ORDERS: &str = "orders/producer.properties";
const BILLING: &str = "billing/producer.properties";
const PROD: &str = "orders/prod/producer.properties";
const STRONG: &str = "bootstrap.servers=k:9092\nacks=all\n";
const WEAK: &str = "bootstrap.servers=k:9092\nacks=1\n";
const OWN: &str = "linger.ms=5\n";

/// Returns the id, the environments and the answer for `acks-all` of each row.
fn rows(project: &Project) -> Vec<String> {
    let report = project.json("guarantees");
    let rows = report["clients"].as_array().unwrap().iter();
    let mut rows: Vec<_> = rows
        .map(|row| {
            format!("{} {} {}", row["id"], row["environments"], row["guarantees"]["acks-all"])
                .replace('"', "")
        })
        .collect();
    rows.sort();
    rows
}
