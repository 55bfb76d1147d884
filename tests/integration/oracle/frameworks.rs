//! Recorded truth: what Streams, Connect and MirrorMaker 2 of every release gave their clients, against what
//! the library says. No JVM is needed; `fixtures/frameworks/README.md` tells where it comes from.

use ackward::{
    framework::File,
    version::{Version, VersionSet},
};
use rayon::prelude::*;

use super::truth::{
    framework::{FRAMEWORKS, Given, Setup, judge},
    recorded::{Line, Recorded},
};

#[test]
fn clients_are_given_what_frameworks_gave_them() {
    let recorded = Recorded::read();
    let (least, others) = recorded.lines.split_at(FRAMEWORKS.len());
    assert!(others.len() > 700, "only {} configurations are recorded", others.len());
    let of_each = recorded.lines.par_iter().flat_map_iter(|line| {
        let answers = recorded.answers(line);
        answers.flat_map(|(releases, given)| differences(&line.setup, releases, &given)).take(1)
    });
    let differences: Vec<String> = of_each.chain(least.par_iter().filter_map(presumed)).collect();
    assert!(
        differences.is_empty(),
        "{} configurations differ:\n{}",
        differences.len(),
        differences.join("\n")
    );
}

/// At both ends of each run of releases, and at one between that another configuration has elsewhere.
fn differences(setup: &Setup, releases: VersionSet, given: &Given) -> Vec<String> {
    let on = |version| {
        judge(setup, version, given).into_iter().map(move |found| format!("{setup}\n  {version}: {found:?}"))
    };
    let looked_at = releases.runs().into_iter().flat_map(|(first, last)| {
        let between: Vec<Version> = VersionSet::range(first, last)
            .iter()
            .filter(|version| ![first, last].contains(version))
            .collect();
        let place = setup.entries.values().map(String::len).sum::<usize>() % between.len().max(1);
        [Some(first), between.get(place).copied(), Some(last).filter(|last| *last != first)]
            .into_iter()
            .flatten()
    });
    looked_at.flat_map(on).collect()
}

/// Where a framework is said not to be measured, and was.
fn presumed(Line { setup, runs }: &Line) -> Option<String> {
    let written = setup.written();
    let files = File::read(setup.role(), &written);
    let seen = runs
        .iter()
        .filter(|(_, given)| *given != Given::NoSuchFramework)
        .flat_map(|(releases, _)| releases.iter());
    let stale: VersionSet = seen.filter(|version| !files[0].is_measured(*version)).collect();
    (!stale.is_empty())
        .then(|| format!("{setup}\n  src/model/framework/unmeasured.tsv names {stale}, which were measured"))
}
