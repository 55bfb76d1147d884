//! The lines that keep what the clients of a framework do, all of them in one file: no client gets a line
//! that was meant for another, and what changes all the same was said.

use std::{collections::BTreeMap, fs, path::Path};

use ackward::{
    classify::classify_as,
    document::Document,
    framework::Subject,
    properties::write_pair,
    reader,
    source::Source,
    upgrade::{Comparison, Given, Kept, Pins},
    version::Version,
};
use rayon::prelude::*;

use super::{truth::framework::Setup, upgrade::moves};

#[test]
fn pinned_lines_keep_every_client_of_a_framework() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures/frameworks/recorded.jsonl");
    let text = fs::read_to_string(&path).expect("the fixture can be read");
    let setups: Vec<Setup> = text.par_lines().map(setup).collect();
    let moves = moves();
    let wrong: Vec<String> = setups
        .par_iter()
        .enumerate()
        .flat_map_iter(|(index, setup)| changed(setup, moves[index % moves.len()]))
        .collect();
    assert!(wrong.is_empty(), "{} clients change:\n{}", wrong.len(), wrong[..wrong.len().min(9)].join("\n"));
}

fn setup(line: &str) -> Setup {
    let (setup, _): (String, serde_json::Value) = serde_json::from_str(line).expect("a line is as recorded");
    Setup::parse(&setup).unwrap_or_else(|error| panic!("{error}: {setup}"))
}

/// The clients that do not do the same as before with the lines of all of them, where that was not said.
fn changed(setup: &Setup, (from, to): (Version, Version)) -> Vec<String> {
    let mut lines: BTreeMap<String, String> =
        setup.written().iter().map(|written| (written.key.to_owned(), written.value.to_owned())).collect();
    let mut said: BTreeMap<String, Vec<Kept>> = BTreeMap::new();
    let before = document(&lines);
    each(&before, setup, [from, to], |given, others, changes| {
        let pins = Pins::of(given, others, changes);
        said.insert(given.name(), pins.unpinnable.iter().map(|one| one.what).collect());
        for (key, value) in pins.texts() {
            lines.entry(key).or_insert(value);
        }
    });
    let mut wrong = Vec::new();
    each(&document(&lines), setup, [from, to], |given, _, changes| {
        let known = said.get(&given.name()).map_or(&[][..], Vec::as_slice);
        let values = changes.values.iter().map(|change| Kept::Value(change.key));
        let guarantees = changes.guarantees.iter().map(|change| Kept::Guarantee(change.guarantee));
        let left: Vec<Kept> = values.chain(guarantees).filter(|what| !known.contains(what)).collect();
        if !left.is_empty() {
            wrong.push(format!("{setup}\n  {from} to {to}, {}: {left:?}\n  with {lines:?}", given.name()));
        }
    });
    wrong
}

fn document(lines: &BTreeMap<String, String>) -> Document {
    let mut text = Vec::new();
    for (key, value) in lines {
        write_pair(&mut text, key, value).expect("a Vec takes every write");
    }
    reader::read(Source::new("framework.properties", text))
}

/// Does something with every client of a framework's file, the others beside it, and what changes for it.
fn each(
    document: &Document,
    setup: &Setup,
    [from, to]: [Version; 2],
    mut work: impl FnMut(&Given<'_>, &[Given<'_>], &Comparison<'_>),
) {
    let told = classify_as(document, setup.role(), "the setup says so");
    let subjects = Subject::all(document, &told, true);
    let clients: Vec<Given<'_>> =
        subjects.iter().flat_map(|subject| Given::all(subject, [from, to])).collect();
    for (index, given) in clients.iter().enumerate() {
        let others: Vec<Given<'_>> = clients
            .iter()
            .enumerate()
            .filter(|(other, _)| *other != index)
            .map(|(_, other)| *other)
            .collect();
        work(given, &others, &Comparison::between([given.on(from), given.on(to)]));
    }
}
