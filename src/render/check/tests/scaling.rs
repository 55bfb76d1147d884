//! Tests that every operation scales linearly with file size, by counting steps and allocated bytes.

use std::{collections::BTreeMap, fs, io, path::Path};

use super::shapes::SHAPES;
use crate::{
    analysis::{
        fix::FixLevel,
        report::{BaselineRoot, retain_regressions},
    },
    base::{
        sample::is_sampled,
        source::{Source, steps},
    },
    engine::{
        check::entry::Check,
        compare::baseline::Baselines,
        notices::NoNotices,
        pass::{fixed_file::FixOptions, run::Run},
        request::{options::RunOptions, scope::Scope},
    },
    render::{
        TextStyle,
        check::{Format, diff},
    },
};

/// The maximum work for a file of twice the length, as a percentage. Sorting makes it slightly more than
/// double.
const MAX_PERCENT: u64 = 230;

#[test]
fn work_scales_linearly_with_file_size() {
    // Steps and allocations are counted per thread, so all parallel work must run on the counting one.
    let pool = rayon::ThreadPoolBuilder::new().num_threads(1).build().unwrap();
    let mut found = Vec::new();
    for (index, shape) in SHAPES.iter().enumerate() {
        if !is_sampled(index, 0, 7) {
            continue;
        }
        // The first run builds the lazy tables that no other test has built yet. A shape repeats a group of up to six
        // lines, and 120 lines hold a whole number of each, so the last file has exactly twice the groups.
        let [_, once, twice] =
            [120, 120, 240].map(|lines| pool.install(|| measure_work(shape.file, &shape.text(lines))));
        for (metric, once, twice) in [("steps", once.0 as u64, twice.0 as u64), ("bytes", once.1, twice.1)] {
            if twice * 100 > once * MAX_PERCENT {
                found.push(format!("{}: {once} {metric}, then {twice}", shape.title));
            }
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn listing_clients_does_not_copy_a_value_for_each_of_its_findings() {
    let pool = rayon::ThreadPoolBuilder::new().num_threads(1).build().unwrap();
    let check_lines = |lines: usize| {
        let given = vec![Source::new("producer.properties", "acks=\\\n".repeat(lines).into_bytes())];
        let check = Check { scope: Scope { given, isolated: true, ..Scope::default() }, ..Check::default() };
        // The text output lists the clients for its verdict.
        let options = RunOptions { lists_clients: true, ..RunOptions::default() };
        let run = check.run_with_options(options, &mut NoNotices).unwrap();
        Format::Text.write(&run.report, TextStyle::default(), &mut io::sink()).unwrap();
    };
    let [_, once, twice] = [10, 2000, 4000]
        .map(|lines| pool.install(|| allocation_counter::measure(|| check_lines(lines)).bytes_total));
    assert!(twice * 100 <= once * MAX_PERCENT, "{once} bytes, then {twice}");
}

/// Runs every operation on a file, and returns the number of steps and allocated bytes.
fn measure_work(name: &str, text: &str) -> (usize, u64) {
    let project = tempfile::tempdir().unwrap();
    fs::write(project.path().join(name), text).unwrap();
    steps::take_count();
    let allocated = allocation_counter::measure(|| run_all_operations(project.path(), name));
    (steps::take_count(), allocated.bytes_total)
}

fn run_all_operations(project: &Path, name: &str) {
    let run = |check: Check| -> Run {
        let scope =
            Scope { here: project.into(), paths: vec![name.into()], isolated: true, ..Scope::default() };
        Check { scope, ..check }.run(&mut NoNotices).unwrap()
    };
    let fixes = FixOptions { which: Some(FixLevel::All), only_shows: true };
    let before = run(Check { fixes, ..Check::default() });
    for format in Format::ALL {
        format.write(&before.report, TextStyle::default(), &mut io::sink()).unwrap();
    }
    for fixed in &before.fixed {
        diff(&fixed.before, &fixed.after, TextStyle::default(), &mut io::sink()).unwrap();
    }
    let known = project.join("known.json");
    run(Check {
        baselines: Baselines { known: None, write: true, target: Some(known.clone()) },
        ..Check::default()
    });
    run(Check {
        baselines: Baselines { known: Some(known), write: false, target: None },
        ..Check::default()
    });
    let mut now = run(Check { add_suppressions: Some("known".into()), ..Check::default() });
    let base = BaselineRoot::of(Path::new("known.json"), project);
    retain_regressions((&before.report, &base), &BTreeMap::new(), (&mut now.report, &base));
}
