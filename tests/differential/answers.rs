//! Queries real Kafka releases with framework configurations, and saves or loads the results.

use std::{
    collections::{BTreeMap, BTreeSet},
    error::Error,
    fs::{self, File},
    io::{self, Write as _},
    path::Path,
    sync::Mutex,
    thread,
};

use ackward::{
    framework::FrameworkConfig,
    kafka::{KeyId, Role},
    version::Version,
};
use rayon::prelude::*;

use crate::{
    jvm::Jvm,
    truth::{
        comparison::ClassPath,
        framework::{Client, FRAMEWORKS, FrameworkOutcome, Setup},
    },
};

/// One release's results for a list of framework configurations.
pub(crate) struct ReleaseResults {
    pub version: Version,
    pub setups: Vec<Setup>,
    pub answers: Vec<FrameworkOutcome>,
}

impl ReleaseResults {
    /// Fails if the harness lacked a framework that this release should have. A comparison would otherwise
    /// skip the release, and a recording would lose it.
    fn require_expected_frameworks(&self) -> Result<(), String> {
        let pairs = self.setups.iter().zip(&self.answers);
        let absent: BTreeSet<usize> = pairs
            .filter(|(_, outcome)| **outcome == FrameworkOutcome::NoSuchFramework)
            .map(|(setup, _)| setup.framework)
            .collect();
        match absent.into_iter().find(|&framework| is_expected(framework, self.version)) {
            Some(framework) => Err(format!(
                "the harness has no {} {}, and src/model/framework/unmeasured.tsv does not list it",
                FRAMEWORKS[framework].0, self.version
            )),
            None => Ok(()),
        }
    }
}

/// Whether the harness can run a framework on this release, unless a download has failed.
fn is_expected(framework: usize, version: Version) -> bool {
    let setup = Setup::minimal(framework);
    // These are the oldest releases for which `tests/harness/run` fetches each framework.
    let oldest = match setup.role() {
        Role::Streams => "0.10.0.0",
        Role::MirrorMaker => "2.4.0",
        _ => "1.0.0",
    };
    let oldest = Version::parse(oldest).expect("each of the three texts is a release");
    let settings = setup.raw_settings();
    let configs = FrameworkConfig::read(setup.role(), &settings);
    version >= oldest && configs[0].is_measured(version)
}

/// Runs each release's configurations on a pool of JVMs, and passes each release's results to `process`.
pub(crate) fn query_releases<T: Send>(
    queries: Vec<(Version, Vec<Setup>)>,
    workers: usize,
    process: impl Fn(ReleaseResults) -> io::Result<T> + Sync,
) -> Result<Vec<T>, Box<dyn Error>> {
    let (queries, processed) = (Mutex::new(queries.into_iter()), Mutex::new(Vec::new()));
    let next = || queries.lock().ok()?.next();
    let work = || {
        let mut jvm = Jvm::start("inside", ClassPath::Bare)?;
        while let Some((version, setups)) = next() {
            let answers = query_release(&mut jvm, version, &setups)?;
            let results = ReleaseResults { version, setups, answers };
            results.require_expected_frameworks().map_err(io::Error::other)?;
            let output = process(results)?;
            processed.lock().map_err(|_| io::Error::other("a worker panicked"))?.push(output);
        }
        Ok(())
    };
    thread::scope(|scope| {
        let running: Vec<_> = (0..workers).map(|_| scope.spawn(work)).collect();
        running.into_iter().try_for_each(|worker| {
            worker
                .join()
                .map_err(|_| io::Error::other("a worker panicked"))
                .and_then(|done: io::Result<()>| done)
        })
    })?;
    Ok(processed.into_inner().map_err(|_| "a worker panicked")?)
}

/// Returns the outcome of each configuration on one release.
pub(crate) fn query_release(
    jvm: &mut Jvm,
    version: Version,
    setups: &[Setup],
) -> io::Result<Vec<FrameworkOutcome>> {
    let request = |setup: &Setup| {
        let framework = FRAMEWORKS[setup.framework].0;
        serde_json::json!({ "release": version.to_string(), "framework": framework, "config": setup.entries })
            .to_string()
    };
    let lines: Vec<String> = setups.iter().map(request).collect();
    jvm.send_batch(&lines)?
        .iter()
        .map(|line| Ok(retain_client_settings(serde_json::from_str(line)?)))
        .collect()
}

/// A file of saved results, with one line per release. Each framework's first result is stored in full, and
/// the others as differences from it.
pub(crate) struct ResultsFile(Mutex<File>);

impl ResultsFile {
    pub(crate) fn create(path: &Path) -> io::Result<Self> {
        Ok(Self(Mutex::new(File::create(path)?)))
    }

    pub(crate) fn add(&self, results: &ReleaseResults) -> io::Result<()> {
        let mut firsts = BTreeMap::new();
        let pairs = results.setups.iter().zip(&results.answers).map(|(setup, outcome)| {
            let differing = firsts.get(&setup.framework).map(|first| difference(outcome, first));
            firsts.entry(setup.framework).or_insert_with(|| outcome.clone());
            (setup.to_string(), differing.unwrap_or_else(|| outcome.clone()))
        });
        let mut line = serde_json::to_string(&(results.version.to_string(), pairs.collect::<Vec<_>>()))?;
        line.push('\n');
        let mut file = self.0.lock().map_err(|_| io::Error::other("a worker panicked"))?;
        file.write_all(line.as_bytes())
    }

    /// Reads a results file and passes each release's results to `process`.
    pub(crate) fn read<T: Send>(
        path: &Path,
        process: impl Fn(ReleaseResults) -> T + Sync,
    ) -> Result<Vec<T>, String> {
        let text = fs::read_to_string(path).map_err(|error| error.to_string())?;
        text.par_lines().map(|line| Ok(process(parse_results_line(line)?))).collect()
    }
}

fn parse_results_line(line: &str) -> Result<ReleaseResults, String> {
    let (version, pairs): (String, Vec<(String, FrameworkOutcome)>) =
        serde_json::from_str(line).map_err(|error| error.to_string())?;
    let version = Version::parse(&version).ok_or_else(|| format!("no release `{version}`"))?;
    let (mut firsts, mut setups, mut answers) = (BTreeMap::new(), Vec::new(), Vec::new());
    for (setup, outcome) in pairs {
        let setup = Setup::parse(&setup)?;
        let first = firsts.entry(setup.framework).or_insert_with(|| outcome.clone());
        answers.push(outcome.apply_to(first));
        setups.push(setup);
    }
    let results = ReleaseResults { version, setups, answers };
    results.require_expected_frameworks()?;
    Ok(results)
}

/// Removes the settings that have no value or that no client recognises.
fn retain_client_settings(mut outcome: FrameworkOutcome) -> FrameworkOutcome {
    if let FrameworkOutcome::Starts { clients } = &mut outcome {
        for client in clients.values_mut().flatten() {
            client.settings.retain(|key, value| value.is_some() && KeyId::named(key).is_some());
        }
    }
    outcome
}

/// Returns the parts of `outcome` that differ from `base`.
pub(crate) fn difference(outcome: &FrameworkOutcome, base: &FrameworkOutcome) -> FrameworkOutcome {
    let (FrameworkOutcome::Starts { clients }, FrameworkOutcome::Starts { clients: others }) =
        (outcome, base)
    else {
        return outcome.clone();
    };
    let removed = others.keys().filter(|name| !clients.contains_key(*name)).map(|name| (name.clone(), None));
    let differing = clients.iter().filter_map(|(name, client)| {
        let client = client.as_ref()?;
        let empty = Client::default();
        let other = others.get(name).and_then(Option::as_ref).unwrap_or(&empty);
        let removed = other
            .settings
            .keys()
            .filter(|key| !client.settings.contains_key(*key))
            .map(|key| (key.clone(), None));
        let changed = client.settings.iter().filter(|(key, value)| other.settings.get(*key) != Some(value));
        let settings: BTreeMap<_, _> =
            changed.map(|(key, value)| (key.clone(), value.clone())).chain(removed).collect();
        let differing = match &client.refused {
            Some(refusal) => Client { settings: BTreeMap::new(), refused: Some(refusal.clone()) },
            None => Client { settings, refused: None },
        };
        (differing != Client::default()).then(|| (name.clone(), Some(differing)))
    });
    FrameworkOutcome::Starts { clients: differing.chain(removed).collect() }
}
