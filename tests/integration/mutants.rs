//! Checks that the mutations of `tests/harness/mutants/run` still apply to the source.
//!
//! This module must stay outside `oracle`. The script counts any failure there as a caught mutation, and this
//! test fails while a mutation is applied.

use std::fs;

use serde::Deserialize;

#[derive(Deserialize)]
struct MutantList {
    mutant: Vec<Mutant>,
}

#[derive(Deserialize)]
struct Mutant {
    file: String,
    /// The source text that the mutation replaces.
    old: String,
}

#[test]
fn the_pattern_of_each_mutant_occurs_once() {
    let text = fs::read_to_string("tests/harness/mutants/mutants.toml").unwrap();
    let list: MutantList = toml::from_str(&text).unwrap();
    assert!(!list.mutant.is_empty());
    let mut stale = Vec::new();
    for Mutant { file, old } in &list.mutant {
        let count = fs::read_to_string(file).unwrap_or_default().matches(old.as_str()).count();
        if count != 1 {
            stale.push(format!("{file} has {count} occurrences of `{old}`"));
        }
    }
    assert!(stale.is_empty(), "update tests/harness/mutants/mutants.toml:\n{}", stale.join("\n"));
}
