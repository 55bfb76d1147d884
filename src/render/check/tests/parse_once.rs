//! Tests that each version of a file is parsed only once, regardless of the options.

use std::{collections::BTreeMap, fs, io};

use crate::{
    analysis::fix::FixLevel,
    engine::{
        check::entry::Check,
        compare::baseline::Baselines,
        notices::NoNotices,
        pass::fixed_file::FixOptions,
        request::{brokers::Brokers, scope::Scope},
    },
    input::reader,
    render::{TextStyle, check::Format},
};

const FILES: [(&str, &str); 5] = [
    (
        "ackward.toml",
        "[[pipeline]]\nname = \"orders\"\nproducer = \"a.properties\"\nbroker = \"server.properties\"\n",
    ),
    (
        "a.properties",
        "bootstrap.servers=b:9092\ntransactional.id=t\ntransaction.timeout.ms=2000000\nlinger.ms=5\n\
         linger.ms=5\n\
         ssl.key.password=hunter2\nenable.idempotent=true\n",
    ),
    (
        "b.properties",
        "bootstrap.servers=b:9092\ngroup.id=g\nfetch.min.byte=1\nisolation.level=read_committed\n",
    ),
    (
        "server.properties",
        "broker.id=1\nlog.dirs=/d\nzookeeper.connect=z:2181\ntransaction.max.timeout.ms=900000\n",
    ),
    ("words.properties", "message=text of an application\n"),
];

/// Counts how often each file is parsed while running a check and writing every output format.
fn count_parses(check: impl FnOnce(Check) -> Check) -> BTreeMap<String, usize> {
    let project = tempfile::tempdir().unwrap();
    for (name, text) in FILES {
        fs::write(project.path().join(name), text).unwrap();
    }
    let paths = FILES[1..].iter().map(|(name, _)| name.into()).collect();
    let scope = Scope { here: project.path().into(), paths, ..Scope::default() };
    reader::tests::READ.take();
    let run = check(Check { scope, ..Check::default() }).run(&mut NoNotices).unwrap();
    for format in Format::ALL {
        format.write(&run.report, TextStyle::default(), &mut io::sink()).unwrap();
    }
    let mut times = BTreeMap::new();
    for name in reader::tests::READ.take() {
        *times.entry(name).or_default() += 1;
    }
    times
}

fn expected_counts(counts: [usize; 4]) -> BTreeMap<String, usize> {
    FILES[1..].iter().map(|(name, _)| (*name).to_owned()).zip(counts).collect()
}

#[test]
fn only_referenced_broker_files_are_reparsed() {
    assert_eq!(count_parses(|check| check), expected_counts([1, 1, 2, 1]));
    let brokers = Brokers { file: Some("server.properties".into()), ..Brokers::default() };
    assert_eq!(count_parses(|check| Check { brokers, ..check }), expected_counts([1, 1, 3, 1]));
}

#[test]
fn writing_a_baseline_does_not_reparse_files() {
    let with_baseline = |check: Check| {
        let target = Some(check.scope.here.join("known.json"));
        Check { baselines: Baselines { known: None, write: true, target }, ..check }
    };
    assert_eq!(count_parses(with_baseline), expected_counts([1, 1, 2, 1]));
}

#[test]
fn editing_parses_a_file_a_bounded_number_of_times() {
    let options = FixOptions { which: Some(FixLevel::Safe), only_shows: false };
    let fixed = count_parses(|check| Check { fixes: options, ..check });
    let suppressed = count_parses(|check| Check { add_suppressions: Some("known".into()), ..check });
    // The first pass, verifying the edit, looking for further fixes, and the last pass.
    assert!(fixed.values().chain(suppressed.values()).all(|times| *times <= 4), "{fixed:?} {suppressed:?}");
}
