//! Laws over the table of other libraries' names and common slips: a rename gives a setting that the client reads.

use serde_json::Value;

use crate::project::Project;

const NAMES: &str = include_str!("../../../src/analysis/rule/native/names.tsv");
const PRODUCER: &str = "bootstrap.servers=k:9092\nbuffer.memory=33554432\n";
const CONSUMER: &str = "bootstrap.servers=k:9092\ngroup.id=g\nmax.poll.records=500\n";

/// Returns each name that has a replacement, with that replacement.
fn renames() -> impl Iterator<Item = (&'static str, &'static str)> {
    let rows = NAMES.lines().filter(|line| !line.starts_with('#')).skip(1);
    rows.filter_map(|row| {
        let fields: Vec<_> = row.split('\t').collect();
        let replacement = fields.get(2)?.trim_start_matches('~');
        (!replacement.is_empty()).then_some((fields[0], replacement))
    })
}

/// Writes a producer's and a consumer's file for each name, in a directory of that name.
fn project_with_every_name(value: &str) -> Project {
    let project = Project::new();
    for (name, _) in renames() {
        project.write(&format!("{name}/producer.properties"), format!("{PRODUCER}{name}={value}\n"));
        project.write(&format!("{name}/consumer.properties"), format!("{CONSUMER}{name}={value}\n"));
    }
    project
}

fn findings(project: &Project) -> Vec<Value> {
    project.json("check --client 3.9.1")["findings"].as_array().unwrap().clone()
}

#[test]
fn a_help_names_the_replacement_without_a_prefix() {
    let findings = findings(&project_with_every_name("1"));

    let mut named = 0;
    for (name, replacement) in renames() {
        let own = findings.iter().filter(|finding| finding["keys"][0] == name);
        let words =
            own.filter_map(|finding| finding["help"].as_str()).flat_map(|help| help.split([' ', ',', ';']));
        for word in words.filter(|word| word.ends_with(replacement) && *word != name) {
            assert_eq!(word, replacement, "{name}");
            named += 1;
        }
    }
    assert!(named > 100, "{named}");
}

#[test]
fn a_fix_writes_no_key_that_the_client_ignores() {
    let project = project_with_every_name("1");
    project.run_line("check --client 3.9.1 --fix --unsafe-fixes");
    assert!(project.read("consumer.id/consumer.properties").ends_with("\nclient.id=1\n"));

    for finding in findings(&project).iter().filter(|finding| finding["outcome"] == "ignored") {
        let key = finding["keys"][0].as_str().unwrap();
        assert!(
            !key.starts_with("producer.") && !key.starts_with("consumer.")
                || renames().any(|(name, _)| name == key),
            "{finding}"
        );
    }
}

#[test]
fn a_fix_does_not_carry_a_zero_that_means_no_limit() {
    let project = project_with_every_name("0");
    project.run_line("check --client 3.9.1 --fix --unsafe-fixes");

    // In librdkafka, 0 is no limit or the system's default. The Java client takes it literally.
    let is_literal = |key: &str| {
        key.ends_with("timeout.ms")
            || key.ends_with("buffer.bytes")
            || key.ends_with("max.age.ms")
            || key.ends_with("max.idle.ms")
    };
    for (name, _) in renames().filter(|(_, replacement)| is_literal(replacement)) {
        let fixed = project.read(&format!("{name}/producer.properties"));
        let is_for_transactions = name.starts_with("transaction");
        assert!(is_for_transactions || fixed.ends_with(&format!("\n{name}=0\n")), "{fixed}");
    }
    assert!(project.read("queue.buffering.max.ms/producer.properties").ends_with("\nlinger.ms=0\n"));
}
