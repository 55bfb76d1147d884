//! Compares ackward's predictions with the recorded behaviour of real clients, for thousands of
//! configurations on every release. No JVM is needed; `fixtures/oracle/README.md` describes how the
//! recordings were made.

mod frameworks;
mod pins;
mod truth;
mod unknown_values;
mod upgrade;
mod verdict;

use std::{
    collections::BTreeMap,
    fs,
    path::{Path, PathBuf},
};

use ackward::{
    kafka::Role,
    version::{RELEASES, Version, VersionSet},
};
use rayon::prelude::*;
use truth::{
    Values,
    comparison::{ClassPath, Disagreement, compare_client},
    fixture::{DefaultsTable, RecordedScenario},
    scenario::{ROLES, Scenario},
};

use crate::sample::one_in;

#[test]
fn predictions_match_the_recorded_clients() {
    let (lines, defaults) = (recorded_lines(), RecordedDefaults::read());
    assert!(lines.len() > 5000, "only {} scenarios are recorded", lines.len());
    let differences: Vec<Difference> = one_in(13, &lines)
        .collect::<Vec<_>>()
        .into_par_iter()
        .flat_map_iter(|(file, line)| find_differences(file, line, &defaults))
        .collect();
    let mut kinds: BTreeMap<&str, Vec<&Difference>> = BTreeMap::new();
    for difference in &differences {
        kinds.entry(&difference.found.kind).or_default().push(difference);
    }
    let report: Vec<String> = kinds.iter().map(|(kind, all)| format_differences(kind, all)).collect();
    assert!(
        kinds.is_empty(),
        "{} differences from what real clients did:\n{}",
        differences.len(),
        report.join("\n")
    );
}

/// A mismatch between ackward's prediction and a real client, for one scenario on one release.
struct Difference {
    file: String,
    version: Version,
    scenario: Scenario,
    found: Disagreement,
}

/// Formats all differences of one kind: their count, their releases and the simplest scenario that reproduces
/// them.
fn format_differences(kind: &str, all: &[&Difference]) -> String {
    let releases: VersionSet = all.iter().map(|difference| difference.version).collect();
    let example =
        all.iter().min_by_key(|difference| difference.scenario.entries.len()).expect("a kind was met");
    let Difference { file, version, scenario, found } = example;
    format!(
        "{} x {kind}\n  in {releases}\n  {file}, {version}: {scenario}\n  ours: {}\n  real: {}",
        all.len(),
        found.ours,
        found.real
    )
}

fn find_differences(file: &str, line: &str, defaults: &RecordedDefaults) -> Vec<Difference> {
    let recorded: RecordedScenario =
        serde_json::from_str(line).unwrap_or_else(|error| panic!("{file}: {error}: {line}"));
    let scenario =
        Scenario::parse(&recorded.scenario).unwrap_or_else(|error| panic!("{file}: {error}: {line}"));
    let mut differences = Vec::new();
    for run in &recorded.runs {
        let all = release_range(&run.from, &run.to).unwrap_or_else(|error| panic!("{file}: {error}: {line}"));
        for version in sample_releases(all, line.len()) {
            let found = compare_client(
                &scenario,
                version,
                &run.measured,
                defaults.get(scenario.role, version),
                ClassPath::Bare,
            );
            differences.extend(found.into_iter().map(|found| Difference {
                file: file.to_owned(),
                version,
                scenario: scenario.clone(),
                found,
            }));
        }
    }
    differences
}

/// Samples a release range: both ends, where an incorrect version bound would show, and one release in
/// between, chosen by `seed` to vary by scenario. Sampling keeps the test's run time to seconds.
fn sample_releases(run: &[Version], seed: usize) -> Vec<Version> {
    let mut sample: Vec<Version> = [0, 1 + seed % run.len(), run.len() - 1]
        .iter()
        .filter_map(|index| run.get(*index))
        .copied()
        .collect();
    sample.dedup();
    sample
}

#[test]
fn every_scenario_is_recorded_for_every_release() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut recorded = 0;
    for path in recorded_files(&root.join("fixtures/oracle")) {
        let name = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
        let scenarios = Scenario::parse_all(&read_file(
            &root.join("tests/harness/scenarios").join(format!("{name}.txt")),
        ))
        .expect("scenarios parse");
        let lines: Vec<RecordedScenario> = read_file(&path)
            .lines()
            .map(|line| serde_json::from_str(line).expect("a recorded line parses"))
            .collect();
        let texts: Vec<String> = lines.iter().map(|line| line.scenario.clone()).collect();
        let expected: Vec<String> = scenarios.iter().map(ToString::to_string).collect();
        assert_eq!(texts, expected, "{name} differs from its scenarios: record anew");
        for line in lines {
            let releases: Vec<Version> = line
                .runs
                .iter()
                .flat_map(|run| release_range(&run.from, &run.to).expect("runs are of known releases"))
                .copied()
                .collect();
            assert_eq!(releases, RELEASES, "{name}: {}", line.scenario);
            recorded += 1;
        }
    }
    assert!(recorded > 5000);
}

/// Returns every line of the recordings, paired with the stem of its file name.
fn recorded_lines() -> Vec<(String, String)> {
    let files = recorded_files(&fixture_directory()).into_iter();
    let lines = files.flat_map(|path| {
        let name = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
        read_file(&path).lines().map(|line| (name.clone(), line.to_owned())).collect::<Vec<_>>()
    });
    lines.collect()
}

fn fixture_directory() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures/oracle")
}

fn recorded_files(directory: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(directory).unwrap_or_else(|error| panic!("{}: {error}", directory.display()));
    let mut paths: Vec<PathBuf> = entries
        .map(|entry| entry.expect("the folder can be listed").path())
        .filter(|path| path.extension().is_some_and(|extension| extension == "jsonl"))
        .collect();
    paths.sort();
    paths
}

fn read_file(path: &Path) -> String {
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// Returns the known releases in the inclusive range from `from` to `to`.
fn release_range(from: &str, to: &str) -> Result<&'static [Version], String> {
    let index_of = |text: &str| {
        Version::parse(text).and_then(Version::index).ok_or_else(|| format!("no release `{text}`"))
    };
    Ok(&RELEASES[index_of(from)?..=index_of(to)?])
}

/// The values that a minimally configured client reports, by role and release. A release that lacks the
/// client has an empty map.
struct RecordedDefaults(BTreeMap<&'static str, Vec<Values>>);

impl RecordedDefaults {
    fn read() -> Self {
        let base: DefaultsTable = serde_json::from_str(&read_file(&fixture_directory().join("base.json")))
            .expect("base.json is as recorded");
        Self(
            ROLES
                .into_iter()
                .map(|role| (role.name(), defaults_for_role(&base, role).expect("every role is recorded")))
                .collect(),
        )
    }

    fn get(&self, role: Role, version: Version) -> &Values {
        &self.0[role.name()][version.index().expect("the release is known")]
    }
}

fn defaults_for_role(base: &DefaultsTable, role: Role) -> Result<Vec<Values>, String> {
    let mut all = vec![Values::new(); RELEASES.len()];
    for (key, runs) in
        base.get(role.name()).ok_or_else(|| format!("nothing recorded of the {}", role.name()))?
    {
        for (from, to, value) in runs {
            for version in release_range(from, to)? {
                all[version.index().ok_or("a known release has an index")?]
                    .insert(key.clone(), value.clone());
            }
        }
    }
    Ok(all)
}
