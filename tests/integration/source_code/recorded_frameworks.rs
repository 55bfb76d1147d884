//! Replays the clients that Spring Kafka, Reactor Kafka and Micronaut created for random programs.
//! `tests/harness/code_frameworks/run` records them, and sets `ACKWARD_RECORDINGS` to replay new ones.

use std::{collections::BTreeMap, env, fs, path::PathBuf};

use serde::Deserialize;
use serde_json::Value;

use crate::{project::Project, sample::one_in};

type Settings = BTreeMap<String, String>;

#[derive(Deserialize)]
struct Program {
    role: String,
    files: BTreeMap<String, String>,
    #[serde(default)]
    clients: Vec<Settings>,
    fails: Option<String>,
}

/// The role and the default of each key that the programs set.
const KEYS: [(&str, &str, &str); 6] = [
    ("producer", "acks", "all"),
    ("producer", "linger.ms", "0"),
    ("producer", "transactional.id", "null"),
    ("consumer", "auto.offset.reset", "latest"),
    ("consumer", "enable.auto.commit", "true"),
    ("consumer", "isolation.level", "read_uncommitted"),
];

#[test]
fn spring_and_reactor_client_settings_match_the_recordings() {
    replay("spring.jsonl");
}

#[test]
fn micronaut_client_settings_match_the_recordings() {
    replay("micronaut.jsonl");
}

fn replay(name: &str) {
    let fixtures = || PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("fixtures/code-frameworks");
    let path = env::var_os("ACKWARD_RECORDINGS").map_or_else(fixtures, PathBuf::from).join(name);
    let text = fs::read_to_string(path).unwrap();
    let programs: Vec<Program> =
        one_in(4, text.lines()).map(|line| serde_json::from_str(line).unwrap()).collect();
    let project = Project::repository(&[]);
    for (index, program) in programs.iter().enumerate() {
        program.files.iter().for_each(|(path, text)| project.write(&format!("{index}/{path}"), text));
    }
    let effective =
        project.json(&format!("effective --client 3.9.1 --keys {}", KEYS.map(|(_, key, _)| key).join(",")));
    let report = project.json("check --client 3.9.1");
    let mut exact = 0;
    for (index, program) in programs.iter().enumerate() {
        let is_in_program = |item: &&Value| item["path"].as_str().unwrap().starts_with(&format!("{index}/"));
        let mut findings = report["findings"].as_array().unwrap().iter().filter(is_in_program);
        let fails = findings.any(|finding| finding["rule"] == "manual-ack-with-auto-commit");
        assert_eq!(fails, program.fails.is_some(), "{:?}: {:#?}", program.fails, program.files);
        let predicted = effective["files"].as_array().unwrap().iter().filter(is_in_program);
        let predicted: Vec<_> = predicted.filter(|client| client["role"] == program.role).collect();
        let unknowns = program.clients.iter().map(|real| {
            let best = predicted.iter().filter_map(|client| count_unknown_values(client, real)).min();
            assert!(best.is_some(), "no client has {real:?}: {:#?}", program.files);
            best
        });
        exact += usize::from(unknowns.flatten().sum::<usize>() == 0);
    }
    assert!(exact * 100 > programs.len() * 85, "only {exact} of {} programs are exact", programs.len());
}

/// Counts the unknown values of a client. Returns `None` if a known value differs from the real client's.
fn count_unknown_values(client: &Value, real: &Settings) -> Option<usize> {
    let settings = client["clients"][0]["settings"].as_array().unwrap();
    let compare = |(_, key, default): &(&str, &str, &str)| {
        let setting = settings.iter().find(|setting| setting["key"] == *key)?;
        if setting["value"].is_null() && setting["origin"] != "default" {
            return Some(1);
        }
        let [ours, theirs] =
            [setting["value"].as_str().unwrap_or("null"), real.get(*key).map_or(default, |one| one)];
        (ours == theirs || (ours, theirs) == ("-1", "all")).then_some(0)
    };
    KEYS.iter().filter(|(role, ..)| client["role"] == *role).map(compare).sum()
}
