//! Compares the library with every real release on random configurations, and reports a minimal example of
//! each kind of disagreement.

use std::{collections::BTreeMap, error::Error, io, thread, time::Instant};

use ackward::version::{RELEASES, Version};

use crate::{
    Options,
    fixes::find_harmful_fixes,
    generate,
    jvm::Jvm,
    random::Random,
    truth::{
        ClientOutcome, Values,
        comparison::{ClassPath, Disagreement, compare_client},
        scenario::{ROLES, Scenario},
    },
};

/// The number of configurations to send to the harness at once.
const BATCH_SIZE: usize = 2000;

/// All disagreements of one kind: their count, the affected releases and the smallest example.
struct DisagreementGroup {
    count: usize,
    releases: Vec<Version>,
    scenario: Scenario,
    version: Version,
    example: Disagreement,
}

/// Runs the comparison and prints the results. Returns `false` if there was any disagreement.
pub(crate) fn run(options: &Options) -> Result<bool, Box<dyn Error>> {
    let seed: u64 = options.get("seed", 1)?;
    let pairs: usize = options.get("pairs", 100_000)?;
    let workers: usize = options.get("workers", 2)?;
    let list: String = options.get("releases", "all".to_owned())?;
    let world = if options.get("application", false)? { ClassPath::Application } else { ClassPath::Bare };
    let releases = parse_releases(&list)?;
    let mut random = Random::new(seed);
    let scenarios: Vec<Scenario> =
        (0..pairs.div_ceil(releases.len())).map(|_| generate::random_scenario(&mut random)).collect();
    println!(
        "seed {seed}: {} configurations x {} releases ({} to {}) = {} pairs",
        scenarios.len(),
        releases.len(),
        releases[0],
        releases[releases.len() - 1],
        scenarios.len() * releases.len()
    );
    let start = Instant::now();
    let mut kinds: BTreeMap<String, DisagreementGroup> = BTreeMap::new();
    let found = thread::scope(|scope| {
        let running: Vec<_> = (0..workers)
            .map(|worker| {
                let assigned: Vec<Version> = releases.iter().skip(worker).step_by(workers).copied().collect();
                let scenarios = &scenarios;
                scope.spawn(move || find_disagreements(&assigned, scenarios, world))
            })
            .collect();
        running
            .into_iter()
            .map(|worker| worker.join().map_err(|_| "a worker panicked".to_owned()))
            .collect::<Vec<_>>()
    });
    for kind in found {
        for (name, kind) in kind?? {
            match kinds.get_mut(&name) {
                Some(known) => {
                    known.count += kind.count;
                    known.releases.extend(kind.releases);
                    if kind.scenario.entries.len() < known.scenario.entries.len() {
                        (known.scenario, known.version, known.example) =
                            (kind.scenario, kind.version, kind.example);
                    }
                }
                None => {
                    kinds.insert(name, kind);
                }
            }
        }
    }
    let disagreements: usize = kinds.values().map(|kind| kind.count).sum();
    println!(
        "{} pairs, {disagreements} disagreements of {} kinds, {:.0?}",
        scenarios.len() * releases.len(),
        kinds.len(),
        start.elapsed()
    );
    report(kinds, world)?;
    Ok(disagreements == 0)
}

/// Parses a comma-separated list of releases, or `all`, and sorts it oldest first.
pub(crate) fn parse_releases(list: &str) -> Result<Vec<Version>, String> {
    if list == "all" {
        return Ok(RELEASES.to_vec());
    }
    let known = |name: &str| Version::parse(name).filter(|version| version.index().is_some());
    let mut releases: Vec<Version> = list
        .split(',')
        .map(|name| known(name).ok_or_else(|| format!("no release `{name}`")))
        .collect::<Result<_, _>>()?;
    releases.sort();
    releases.dedup();
    Ok(releases)
}

fn find_disagreements(
    releases: &[Version],
    scenarios: &[Scenario],
    world: ClassPath,
) -> io::Result<BTreeMap<String, DisagreementGroup>> {
    let mut jvm = Jvm::start("construct", world)?;
    let mut kinds: BTreeMap<String, DisagreementGroup> = BTreeMap::new();
    let mut fixed = 0;
    for &version in releases {
        let bases = base_values(&mut jvm, version)?;
        for batch in scenarios.chunks(BATCH_SIZE) {
            let measured = jvm.construct(version, &batch.iter().collect::<Vec<_>>())?;
            let results = || batch.iter().zip(&measured);
            let started = results().filter(|(_, outcome)| matches!(outcome, ClientOutcome::Starts { .. }));
            let (count, harmful) =
                find_harmful_fixes(&mut jvm, version, started.map(|(scenario, _)| scenario))?;
            fixed += count;
            let mismatches = results().flat_map(|(scenario, measured)| {
                let found = compare_client(scenario, version, measured, &bases[scenario.role.name()], world);
                found.into_iter().map(move |found| (scenario, found))
            });
            for (scenario, found) in mismatches.chain(harmful) {
                let kind = kinds.entry(found.kind.clone()).or_insert_with(|| DisagreementGroup {
                    count: 0,
                    releases: Vec::new(),
                    scenario: scenario.clone(),
                    version,
                    example: found.clone(),
                });
                kind.count += 1;
                if kind.releases.last() != Some(&version) {
                    kind.releases.push(version);
                }
                if scenario.entries.len() < kind.scenario.entries.len() {
                    (kind.scenario, kind.version, kind.example) = (scenario.clone(), version, found);
                }
            }
        }
    }
    println!(
        "{fixed} configurations that started were run again after their fixes, on {} releases",
        releases.len()
    );
    Ok(kinds)
}

/// Returns the effective values of a minimally configured client of each role on a release.
pub(crate) fn base_values(jvm: &mut Jvm, version: Version) -> io::Result<BTreeMap<&'static str, Values>> {
    ROLES
        .into_iter()
        .map(|role| Ok((role.name(), jvm.base_values(version, &Scenario::minimal(role))?)))
        .collect()
}

/// Shrinks the example of each kind of disagreement, and prints it with the predicted and actual results.
fn report(kinds: BTreeMap<String, DisagreementGroup>, world: ClassPath) -> Result<(), Box<dyn Error>> {
    if kinds.is_empty() {
        return Ok(());
    }
    let mut jvm = Jvm::start("construct", world)?;
    let mut sorted: Vec<_> = kinds.into_iter().collect();
    sorted.sort_by_key(|(_, kind)| std::cmp::Reverse(kind.count));
    for (name, mut kind) in sorted {
        let base = base_values(&mut jvm, kind.version)?.remove(kind.scenario.role.name()).unwrap_or_default();
        while let Some((scenario, example)) = shrink_once(&mut jvm, &kind, &name, &base, world)? {
            (kind.scenario, kind.example) = (scenario, example);
        }
        kind.releases.sort();
        kind.releases.dedup();
        println!("\n{} x {name}", kind.count);
        println!("  in {}", kind.releases.iter().copied().collect::<ackward::version::VersionSet>());
        println!("  {}: {}", kind.version, kind.scenario);
        println!("  ours: {}\n  real: {}", kind.example.ours, kind.example.real);
    }
    Ok(())
}

/// Returns the first simplification of the example that still causes the same kind of disagreement.
fn shrink_once(
    jvm: &mut Jvm,
    kind: &DisagreementGroup,
    name: &str,
    base: &Values,
    world: ClassPath,
) -> io::Result<Option<(Scenario, Disagreement)>> {
    let simpler = shrink_candidates(&kind.scenario);
    let measured = jvm.construct(kind.version, &simpler.iter().collect::<Vec<_>>())?;
    Ok(simpler.iter().zip(measured).find_map(|(scenario, measured)| {
        let found = compare_client(scenario, kind.version, &measured, base, world)
            .into_iter()
            .find(|found| found.kind == name)?;
        Some((scenario.clone(), found))
    }))
}

/// Returns every scenario obtained by resetting one setting to its state in the minimal configuration.
fn shrink_candidates(scenario: &Scenario) -> Vec<Scenario> {
    let base = Scenario::minimal(scenario.role);
    let mut all = Vec::new();
    for (key, value) in &scenario.entries {
        let mut simpler = scenario.clone();
        match base.get(key) {
            Some(needed) if needed == value => continue,
            Some(needed) => simpler.set(key, needed),
            None => simpler.unset(key),
        }
        all.push(simpler);
    }
    for (key, value) in &base.entries {
        if scenario.get(key).is_none() {
            let mut simpler = scenario.clone();
            simpler.set(key, value);
            all.push(simpler);
        }
    }
    all
}
