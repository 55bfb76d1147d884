//! Compares ackward's predictions with the settings that each release of Streams, Connect and MirrorMaker 2
//! passed to its clients. No JVM is needed; `fixtures/frameworks/README.md` describes how the recordings were
//! made.

use ackward::{
    framework::FrameworkConfig,
    version::{Version, VersionSet},
};
use rayon::prelude::*;

use super::truth::{
    framework::{FRAMEWORKS, FrameworkOutcome, Setup, compare_framework},
    recorded::{FrameworkRecordings, RecordedSetup},
};
use crate::sample::one_in;

#[test]
fn framework_client_settings_match_the_recordings() {
    let recorded = FrameworkRecordings::read();
    let (minimal, others) = recorded.lines.split_at(FRAMEWORKS.len());
    assert!(others.len() > 700, "only {} configurations are recorded", others.len());
    let mismatches = one_in(13, &recorded.lines).collect::<Vec<_>>().into_par_iter().flat_map_iter(|line| {
        let outcomes = recorded.outcomes(line);
        outcomes.flat_map(|(releases, outcome)| find_differences(&line.setup, releases, &outcome)).take(1)
    });
    let differences: Vec<String> =
        mismatches.chain(minimal.par_iter().filter_map(check_unmeasured_list)).collect();
    assert!(
        differences.is_empty(),
        "{} configurations differ:\n{}",
        differences.len(),
        differences.join("\n")
    );
}

/// Returns the mismatches with a recorded outcome. Checks both ends of each release range and one release in
/// between, which varies by configuration.
fn find_differences(setup: &Setup, releases: VersionSet, outcome: &FrameworkOutcome) -> Vec<String> {
    let compare_on = |version| {
        compare_framework(setup, version, outcome)
            .into_iter()
            .map(move |found| format!("{setup}\n  {version}: {found:?}"))
    };
    let sampled = releases.runs().into_iter().flat_map(|(first, last)| {
        let between: Vec<Version> = VersionSet::range(first, last)
            .iter()
            .filter(|version| ![first, last].contains(version))
            .collect();
        let index = setup.entries.values().map(String::len).sum::<usize>() % between.len().max(1);
        [Some(first), between.get(index).copied(), Some(last).filter(|last| *last != first)]
            .into_iter()
            .flatten()
    });
    sampled.flat_map(compare_on).collect()
}

/// Returns a failure message if `unmeasured.tsv` lists releases for which this framework has a recording.
fn check_unmeasured_list(RecordedSetup { setup, runs }: &RecordedSetup) -> Option<String> {
    let raw_settings = setup.raw_settings();
    let files = FrameworkConfig::read(setup.role(), &raw_settings);
    let measured = runs
        .iter()
        .filter(|(_, outcome)| *outcome != FrameworkOutcome::NoSuchFramework)
        .flat_map(|(releases, _)| releases.iter());
    let stale: VersionSet = measured.filter(|version| !files[0].is_measured(*version)).collect();
    (!stale.is_empty())
        .then(|| format!("{setup}\n  src/model/framework/unmeasured.tsv names {stale}, which were measured"))
}
