//! What frameworks of every release were seen to give their clients: `fixtures/frameworks/recorded.jsonl`.

use std::{fs, path::Path};

use ackward::version::{Version, VersionSet};
use rayon::prelude::*;

use super::framework::{FRAMEWORKS, Given, Setup};

/// A configuration, and what each run of releases made of it: in full of a framework's least one, of others
/// what differs from that.
pub(crate) struct Line {
    pub setup: Setup,
    pub runs: Vec<(VersionSet, Given)>,
}

/// The lines of the fixture, the least configurations first.
pub(crate) struct Recorded {
    pub lines: Vec<Line>,
}

impl Recorded {
    /// Reads the fixture.
    pub(crate) fn read() -> Self {
        let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures/frameworks/recorded.jsonl");
        let text = fs::read_to_string(&path).expect("the fixture can be read");
        Self { lines: text.par_lines().map(line).collect() }
    }

    /// The whole answers to a configuration.
    #[allow(dead_code, reason = "the differential driver only uses it with its feature")]
    pub(crate) fn answers<'a>(&'a self, line: &'a Line) -> impl Iterator<Item = (VersionSet, Given)> + 'a {
        let least = &self.lines[line.setup.framework];
        let is_least = line.setup == least.setup;
        line.runs.iter().flat_map(move |(releases, given)| {
            let with = least.runs.iter().filter(move |(with, _)| releases.overlaps(*with));
            with.map(move |(with, base)| {
                let whole = if is_least { given.clone() } else { given.clone().beside(base) };
                (releases.intersection(*with), whole)
            })
        })
    }
}

fn line(text: &str) -> Line {
    let (setup, runs): (String, Vec<(String, String, Given)>) =
        serde_json::from_str(text).expect("a line is as recorded");
    let release = |text: &str| Version::parse(text).expect("a run is of known releases");
    let runs =
        runs.into_iter().map(|(from, to, given)| (VersionSet::range(release(&from), release(&to)), given));
    let runs = runs.collect();
    let setup = Setup::parse(&setup).unwrap_or_else(|error| panic!("{error}: {setup}"));
    assert!(setup.framework < FRAMEWORKS.len(), "it is one of the frameworks");
    Line { setup, runs }
}
