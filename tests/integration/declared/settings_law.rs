//! A declared client has the release and the policy of one file in its service's module, on seeded repositories.

use std::collections::BTreeMap;

use super::{
    generator::{Dice, borrowed},
    monorepo::Monorepo,
};
use crate::{project::Project, sample::sample_size};

/// Returns a repository without the block, in which each service has one complete file for each environment.
fn flattened(repository: &Monorepo) -> BTreeMap<String, String> {
    let layers = repository.declared.texts("");
    let role = repository.declared.role;
    let mut texts = repository.surroundings("");
    for (service, _) in repository.declared.files.keys().filter(|(service, _)| !service.is_empty()) {
        for environment in repository.environments() {
            let directories =
                ["common".to_owned(), format!("apps/{service}"), format!("apps/{service}/{environment}")];
            let files = directories
                .iter()
                .filter_map(|directory| layers.get(&format!("{directory}/{role}.properties")));
            let last: BTreeMap<_, _> =
                files.flat_map(|text| text.lines()).filter_map(|line| line.split_once('=')).collect();
            let lines: Vec<_> = last.iter().map(|(key, value)| format!("{key}={value}\n")).collect();
            texts.insert(format!("apps/{service}/{environment}/{role}.properties"), lines.concat());
        }
    }
    texts
}

/// Returns the exit status, and each rule that has an error or a warning, with whether it has an error.
fn verdict(texts: &BTreeMap<String, String>) -> (i32, BTreeMap<String, bool>) {
    let run = Project::repository(&borrowed(texts)).run_line("--format json").completed();
    let mut rules = BTreeMap::new();
    for finding in run.json()["findings"].as_array().unwrap().iter().filter(|one| one["severity"] != "info") {
        *rules.entry(finding["rule"].to_string()).or_default() |= finding["severity"] == "error";
    }
    (run.status, rules)
}

#[test]
fn a_declared_client_has_the_settings_of_its_module() {
    let cases = sample_size(8, 200);
    let mut failing = 0;
    let mut differing = Vec::new();
    for seed in 0..cases {
        let dice = &mut Dice::new(seed);
        let mut repository = Monorepo::new(dice);
        repository.has_baseline = false;
        let declared = verdict(&repository.declared_texts());
        let flat = verdict(&flattened(&repository));
        failing += u64::from(flat.0 == 1);
        if declared != flat {
            differing.push(format!("seed {seed}: {declared:?} instead of {flat:?}\n{repository:?}"));
        }
    }
    assert!(differing.is_empty(), "{} of {cases} differ:\n{}", differing.len(), differing.join("\n"));
    assert!((cases / 5..cases * 4 / 5).contains(&failing), "{failing} runs fail");
}
