//! Snapshots of every command on the fixtures and the rule examples. They show what a change does to the output;
//! other tests decide whether the output is right.
//!
//! Starting the binary costs more than checking a file, so most commands run once over a whole corpus.

pub(crate) mod corpus;
mod rows;

use corpus::Corpus;
use serde_json::Value;

use crate::{
    generated::{assert_generated, is_updating},
    project::{Project, Run},
    sample::sample_size,
};

/// The settings that determine a client's guarantees.
const KEYS: &str = "acks,enable.idempotence,max.in.flight.requests.per.connection,transactional.id,\
                    enable.auto.commit,isolation.level,security.protocol";

/// Two adjacent releases that differ in defaults and start-up failures. A wider range would be slower.
const RELEASES: &str = "--from 3.9.2 --to 4.0.0";

const DURATIONS: &str = "--commit-interval 10s --commit-latency 2s --restart 30s";

#[test]
fn check_matches_its_snapshot_on_rule_examples() {
    assert_check_snapshot("rules", &Corpus::rule_examples(|_| true));
}

#[test]
fn other_commands_match_their_snapshots_on_bad_rule_examples() {
    assert_other_command_snapshots("rules", &Corpus::rule_examples(|name| name == "bad0"), &["simulate"]);
}

#[test]
fn every_command_matches_its_snapshot_on_fixture_projects() {
    let corpus = Corpus::fixture_projects();
    assert_check_snapshot("fixtures", &corpus);
    assert_other_command_snapshots("fixtures", &corpus, &["effective"]);
}

#[test]
fn check_matches_its_snapshot_on_clean_fixtures() {
    assert_check_snapshot("silent", &Corpus::silent_fixtures());
}

/// Covers the complete human-readable output, whereas the other snapshots condense JSON reports.
#[test]
fn full_output_matches_its_snapshot_on_the_shop_fixture() {
    let project = Project::repository(&[]);
    for (name, text) in corpus::read_directory("fixtures/shop") {
        project.write(&name, text);
    }
    let transcript = [
        "check --client 3.9.1",
        "check --client 3.9.1 --format markdown",
        "check --client 3.9.1 --statistics",
        "check --client 3.9.1 --diff --unsafe-fixes",
        "effective --client 3.9.1",
        "effective producer.properties --client 3.9.1 --format properties",
        "upgrade --from 2.8.2 --to 4.1.0 --path",
        "upgrade --from 2.8.2 --to 4.1.0 --format markdown",
        "upgrade --from 2.8.2 --to 4.1.0 --pin --diff",
        "diff producer.properties --from 2.8.2 --to 4.1.0",
        "diff producer.properties --from 3.9.1 --to librdkafka-2.6.1",
        "simulate --client 3.9.1",
        "simulate --client 3.9.1 --fault lost-ack",
        "explain duplicates . --client 3.9.1",
        "explain idempotence-silently-off",
        "txn-window producer.properties --client 3.9.1 --commit-interval 10s --commit-latency 2s --restart 30s",
        "rules idempotence",
        "init",
    ]
    .map(|line| {
        let Run { status, out, err, .. } = project.run_line(line);
        format!("$ ackward {line}\n{out}{err}exit status {status}\n")
    });
    assert_generated("tests/integration/snapshots/fixtures/shop.txt", &transcript.join("\n"));
}

fn assert_check_snapshot(directory: &str, corpus: &Corpus) {
    assert_rows_match_snapshot(directory, "check", &rows::condense_check(&report(corpus, "check --preview")));
}

/// Compares the snapshots of the `sample` commands, or of all commands under `ALL_CASES` or `UPDATE`.
fn assert_other_command_snapshots(directory: &str, corpus: &Corpus, sample: &[&str]) {
    let compare = |command: &str, run: &dyn Fn() -> Vec<rows::Row>| {
        if is_updating() || sample_size(sample.contains(&command), true) {
            assert_rows_match_snapshot(directory, command, &run());
        }
    };
    compare("effective", &|| rows::condense_effective(&report(corpus, &format!("effective --keys {KEYS}"))));
    compare("upgrade", &|| rows::condense_changes(&report(corpus, &format!("upgrade {RELEASES}"))));
    compare("simulate", &|| rows::condense_simulation(&report(corpus, "simulate")));
    compare("diff", &|| {
        for_each_file(corpus, &["acks", "flight"], &format!("diff {RELEASES}"), rows::condense_changes)
    });
    let window = format!("txn-window {DURATIONS}");
    compare("txn-window", &|| {
        for_each_file(corpus, &["transaction", "exactly"], &window, rows::condense_txn_window)
    });
}

/// Returns the JSON report of a command. Some fixtures are broken on purpose, so any exit status is accepted.
fn report(corpus: &Corpus, command: &str) -> Value {
    corpus.project.run_line(&format!("{command} --format json")).json()
}

/// Runs a single-file command on each file that contains one of `words`, and collects the rows.
fn for_each_file(
    corpus: &Corpus,
    words: &[&str],
    command: &str,
    rows: fn(&Value) -> Vec<rows::Row>,
) -> Vec<rows::Row> {
    let mut all = Vec::new();
    for path in corpus.paths_containing(words) {
        let run = corpus.project.run_line(&format!("{command} {path} --format json"));
        let texts = if run.out.is_empty() {
            vec![format!("exit status {}: {}", run.status, run.err.lines().last().unwrap_or_default())]
        } else {
            rows(&run.json()).into_iter().map(|(_, text)| text).collect()
        };
        all.extend(texts.into_iter().map(|text| (path.to_owned(), text)));
    }
    all
}

fn assert_rows_match_snapshot(directory: &str, command: &str, rows: &[rows::Row]) {
    assert!(!rows.is_empty(), "{command} reported nothing on {directory}");
    assert_generated(format!("tests/integration/snapshots/{directory}/{command}.txt"), &rows::render(rows));
}
