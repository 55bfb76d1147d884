//! Pins the settings of all of a framework's clients in one file. No client may pick up a line intended for
//! another, and any remaining change must have been reported as unpinnable.

use std::{collections::BTreeMap, fs, path::Path};

use ackward::{
    classify::classify_as,
    client::ParsedFile,
    properties::write_pair,
    reader,
    resolve::{ClientConfig, ClientRef},
    source::Source,
    upgrade::{Comparison, PinnedValue, Pins},
    version::Version,
};
use rayon::prelude::*;

use super::{truth::framework::Setup, upgrade::release_pairs};
use crate::sample::one_in;

#[test]
fn pins_preserve_the_behaviour_of_every_framework_client() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures/frameworks/recorded.jsonl");
    let text = fs::read_to_string(&path).expect("the fixture can be read");
    let setups: Vec<Setup> = one_in(13, text.lines()).map(parse_setup).collect();
    let pairs = release_pairs();
    let failures: Vec<String> = setups
        .par_iter()
        .enumerate()
        .flat_map_iter(|(index, setup)| unexpected_changes(setup, pairs[index % pairs.len()]))
        .collect();
    assert!(
        failures.is_empty(),
        "{} clients change:\n{}",
        failures.len(),
        failures[..failures.len().min(9)].join("\n")
    );
}

fn parse_setup(line: &str) -> Setup {
    let (setup, _): (String, serde_json::Value) = serde_json::from_str(line).expect("a line is as recorded");
    Setup::parse(&setup).unwrap_or_else(|error| panic!("{error}: {setup}"))
}

/// Applies the pins of all clients together, and describes each client that still has a change that was not
/// reported as unpinnable.
fn unexpected_changes(setup: &Setup, (from, to): (Version, Version)) -> Vec<String> {
    let mut lines: BTreeMap<String, String> = setup
        .raw_settings()
        .iter()
        .map(|setting| (setting.key.to_owned(), setting.value.to_owned()))
        .collect();
    let mut unpinnable: BTreeMap<String, Vec<PinnedValue>> = BTreeMap::new();
    let before = properties_document(&lines);
    for_each_client(&before, setup, [from, to], |client, others, changes| {
        let pins = Pins::of(client, others, changes);
        unpinnable.insert(client.name(), pins.unpinnable.iter().map(|one| one.what).collect());
        for (key, value) in pins.key_value_pairs() {
            lines.entry(key).or_insert(value);
        }
    });
    let mut failures = Vec::new();
    for_each_client(&properties_document(&lines), setup, [from, to], |client, _, changes| {
        let known = unpinnable.get(&client.name()).map_or(&[][..], Vec::as_slice);
        let values = changes.values.iter().map(|change| PinnedValue::Value(change.key));
        let guarantees = changes.guarantees.iter().map(|change| PinnedValue::Guarantee(change.guarantee));
        let remaining: Vec<PinnedValue> =
            values.chain(guarantees).filter(|item| !known.contains(item)).collect();
        if !remaining.is_empty() {
            failures.push(format!(
                "{setup}\n  {from} to {to}, {}: {remaining:?}\n  with {lines:?}",
                client.name()
            ));
        }
    });
    failures
}

fn properties_document(lines: &BTreeMap<String, String>) -> ParsedFile {
    let mut text = Vec::new();
    for (key, value) in lines {
        write_pair(&mut text, key, value).expect("a Vec takes every write");
    }
    reader::read(Source::new("framework.properties", text))
}

/// Calls `visit` for each client in a framework's file, with the other clients and the client's changes
/// between the two releases.
fn for_each_client(
    document: &ParsedFile,
    setup: &Setup,
    [from, to]: [Version; 2],
    mut visit: impl FnMut(&ClientRef<'_>, &[ClientRef<'_>], &Comparison<'_>),
) {
    let classification = classify_as(document, setup.role(), "the setup says so");
    let subjects = ClientConfig::all(document, &classification, true);
    let clients: Vec<ClientRef<'_>> =
        subjects.iter().flat_map(|subject| ClientRef::all(subject, [from, to])).collect();
    for (index, client) in clients.iter().enumerate() {
        let others: Vec<ClientRef<'_>> = clients
            .iter()
            .enumerate()
            .filter(|(other, _)| *other != index)
            .map(|(_, other)| *other)
            .collect();
        visit(client, &others, &Comparison::between([client.resolve(from), client.resolve(to)]));
    }
}
