//! The effective values that `--diff-base` lists.

use std::collections::{BTreeMap, BTreeSet};

use proptest::{
    strategy::{Strategy, ValueTree},
    test_runner::{Config, RngSeed, TestRunner},
};
use rayon::prelude::*;
use serde_json::{Value, json};

use super::{CLIENT, DELETED, HOOK, staged};
use crate::{project::Project, sample::sample_size};

const FILE: &str = "producer.properties";

/// Returns the rows of the text's table, each on one line with single spaces.
pub(super) fn table(project: &Project, flags: &str) -> Vec<String> {
    let out = project.run_line(&format!("{HOOK} {flags}")).out.replace("\n      ", " ");
    let rows =
        out.lines().skip_while(|line| *line != "Changed values").skip(1).take_while(|line| !line.is_empty());
    rows.map(crate::project::unwrapped).collect()
}

pub(super) fn edited(before: &str, after: &str) -> Project {
    let [before, after] = [before, after].map(|lines| format!("bootstrap.servers=k:9092\n{lines}\n"));
    staged(&[CLIENT, (FILE, &before)], &[(FILE, &after)])
}

#[test]
fn a_harmless_change_passes_and_is_listed_unless_quiet() {
    let project = edited("linger.ms=5", "linger.ms=100");
    project.run_line(HOOK).assert_status(0);
    assert_eq!(table(&project, ""), ["linger.ms 5 → 100 producer.properties"]);
    assert_eq!(table(&project, "-v"), ["linger.ms 5 → 100 producer.properties (producer.properties:2)"]);
    assert!(
        project.run_line(&format!("{HOOK} --format markdown")).out.contains("| `linger.ms` | `5` → `100` |")
    );

    for format in ["text", "markdown"] {
        assert!(!project.run_line(&format!("{HOOK} --quiet --format {format}")).out.contains("linger"));
    }
    let change = &project.json(&format!("{HOOK} --quiet"))["changes"][0];
    assert_eq!(
        change["settings"],
        json!([{"key": "linger.ms", "from": "5", "to": "100", "path": FILE, "line": 2}])
    );
    assert_eq!(change["release"], json!({"from": "3.9.1", "to": "3.9.1"}));
}

#[test]
fn json_has_the_list_exactly_if_there_is_a_base() {
    let project = edited("acks=all", "acks=-1\nbatch.size=16384");
    assert_eq!(project.json(HOOK)["changes"], json!([]));
    assert!(!project.run_line(HOOK).out.contains("Changed"));
    assert!(project.json("check").get("changes").is_none());
    project.commit();
    assert_eq!(project.json(HOOK)["changes"], json!([]));
}

#[test]
fn a_derived_value_counts_and_delivery_settings_come_first() {
    let rows = table(&edited("batch.size=1", "batch.size=2\nacks=1"), "");
    let keys: Vec<_> = rows.iter().map(|row| row.trim_end_matches(" producer.properties")).collect();
    assert_eq!(keys, ["acks all → 1", "enable.idempotence true → false", "batch.size 1 → 2"]);
}

#[test]
fn a_placeholder_is_shown_as_it_is_written() {
    assert_eq!(
        table(&edited("batch.size=5", "batch.size=${A}"), ""),
        ["batch.size 5 → ${A} producer.properties"]
    );
    assert_eq!(table(&edited("batch.size=${A}", "batch.size = ${A}"), ""), [""; 0]);

    let project = edited("batch.size=${A}", "batch.size=${B}");
    assert_eq!(table(&project, ""), ["batch.size ${A} → ${B} producer.properties"]);
    let setting = &project.json(HOOK)["changes"][0]["settings"][0];
    assert_eq!([&setting["to"], &setting["to_written"]], [&Value::Null, &json!("${B}")]);

    let [before, after] =
        ["5", "${LINGER:5}"].map(|value| format!("spring.kafka.producer.properties.linger.ms={value}\n"));
    let project =
        staged(&[CLIENT, ("application.properties", &before)], &[("application.properties", &after)]);
    assert_eq!(table(&project, ""), ["linger.ms 5 → ${LINGER:5} application.properties"]);
}

#[test]
fn the_defaults_that_an_unread_source_may_change_are_one_row() {
    let project = edited("acks=all", "acks=all\ninclude=absent.properties");
    let rows = table(&project, "-v");
    assert!(rows.len() < 8 && rows.last().unwrap() == "other keys known → ? producer.properties", "{rows:?}");
    assert!(project.json(HOOK)["changes"][0]["settings"].as_array().unwrap().len() > 50);
}

#[test]
fn a_generated_client_id_is_not_listed() {
    let [before, after] = ["a", "b"].map(|group| format!("group.id={group}\n"));
    let project = staged(&[CLIENT, ("consumer.properties", &before)], &[("consumer.properties", &after)]);
    assert_eq!(table(&project, ""), ["group.id a → b consumer.properties"]);

    let [before, after] = ["a", "b"].map(|id| format!("bootstrap.servers=k:9092\napplication.id={id}\n"));
    let project = staged(&[CLIENT, ("streams.properties", &before)], &[("streams.properties", &after)]);
    assert_eq!(
        table(&project, ""),
        ["application.id a → b 2 clients of streams.properties", "group.id a → b streams.properties"]
    );
}

#[test]
fn an_upgrade_lists_the_defaults_that_both_releases_have() {
    let project = staged(
        &[CLIENT, (FILE, "acks=all\nauto.include.jmx.reporter=false\n")],
        &[("ackward.toml", "client = '4.0.0'\n")],
    );
    let rows = table(&project, "-v");
    assert!(rows[0].starts_with("kafka-clients 3.9.1 → 4.0.0"), "{rows:?}");
    assert!(rows.iter().any(|row| row.starts_with("linger.ms 0 → 5")), "{rows:?}");
    assert_eq!(rows.iter().filter(|row| row.contains("no such key")).count(), 1, "{rows:?}");
    assert!(rows.iter().all(|row| !row.contains('?')), "{rows:?}");
}

#[test]
fn a_value_that_differs_between_the_releases_of_a_client_is_unknown() {
    let project = staged(&[CLIENT, (FILE, "acks=all\n")], &[("ackward.toml", "client = '3.9.1,4.0.0'\n")]);
    let settings = project.json(HOOK)["changes"][0]["settings"].take();
    let linger = settings.as_array().unwrap().iter().find(|setting| setting["key"] == "linger.ms").unwrap();
    assert_eq!([&linger["from"], &linger["to"]], [&json!("0"), &Value::Null]);
}

#[test]
fn new_and_removed_clients_are_listed_but_no_tests() {
    let project = staged(
        &[CLIENT, ("a/producer.properties", "client.id=a\nacks=all\n")],
        &[
            ("a/producer.properties", DELETED),
            ("b/consumer.properties", "group.id=b\n"),
            ("src/test/resources/consumer.properties", "group.id=c\n"),
        ],
    );
    assert_eq!(
        table(&project, ""),
        [
            "new consumer 3.9.1: no known guarantee b/consumer.properties",
            "removed producer a/producer.properties"
        ]
    );
}

#[test]
fn a_row_counts_its_services_if_they_are_fewer_than_its_clients() {
    let block = "client = '3.9.1'\n[[properties]]\nfiles = ['common/base.properties', '{service}/{name}.properties']\n";
    let paths = ["a/producer", "a/consumer", "b/producer", "c/producer", "d/producer"]
        .map(|name| format!("{name}.properties"));
    let mut files = vec![("ackward.toml", block), ("common/base.properties", "retry.backoff.ms=200\n")];
    files.extend(paths.iter().map(|path| (path.as_str(), "bootstrap.servers=k:9092\n")));

    let project = staged(&files, &[("common/base.properties", "retry.backoff.ms=300\n")]);
    assert_eq!(
        table(&project, ""),
        ["retry.backoff.ms 200 → 300 5 clients of 4 services: a, b, c and 1 more"]
    );
}

#[test]
fn equal_changes_are_one_row_and_a_long_table_is_cut() {
    let block = "client = '3.9.1'\n[[properties]]\nenvironments = ['dev', 'prod']\n\
                 files = ['common/{name}.properties', '{service}/{name}.properties', '{service}/{env}/{name}.properties']\n";
    let own = ["a", "b", "c", "d", "e"].map(|service| format!("{service}/producer.properties"));
    let mut files = vec![("ackward.toml", block), ("common/producer.properties", "linger.ms=5\n")];
    files.extend(own.iter().map(|path| (path.as_str(), "acks=all\n")));
    let project = staged(
        &files,
        &[("common/producer.properties", "linger.ms=9\n"), ("b/prod/producer.properties", "batch.size=1\n")],
    );
    assert_eq!(
        table(&project, ""),
        ["linger.ms 5 → 9 5 producers: a, b, c and 2 more", "batch.size 16384 → 1 b in prod"]
    );

    project.commit();
    project.git(&["rm", "-q", "b/prod/producer.properties"]);
    assert_eq!(table(&project, ""), ["batch.size 1 → 16384 b in prod"]);

    project.write("common/producer.properties", "linger.ms=1\n");
    for (index, path) in own.iter().enumerate() {
        project.write(path, format!("buffer.memory=9000000{index}\nmax.block.ms=700{index}\n"));
    }
    assert_eq!(table(&project, "").last().unwrap(), "… and 2 more rows; use -v");
    assert_eq!(table(&project, "-v").len(), 12);
    let page = project.run_line(&format!("{HOOK} --format markdown")).out;
    assert!(
        page.contains("<details><summary>12 changed values</summary>") && page.contains("</details>"),
        "{page}"
    );
}

#[test]
fn an_environment_that_loses_its_last_file_keeps_its_name() {
    let block = "client = '3.9.1'\n[[properties]]\n\
                 files = ['{service}/{name}.properties', '{service}/{env}/{name}.properties']\n";
    let own = "b/prod/producer.properties";
    let files = [("ackward.toml", block), ("b/producer.properties", "acks=all\n"), (own, "batch.size=1\n")];
    assert_eq!(staged(&files, &[(own, DELETED)]).json(HOOK)["changes"][0]["environments"], json!(["prod"]));

    let other = "b/dev/producer.properties";
    let project =
        staged(&[&files[..], &[(other, "batch.size=2\n")]].concat(), &[(own, DELETED), (other, DELETED)]);
    assert_eq!(table(&project, ""), ["batch.size 1 → 16384 b in prod", "batch.size 2 → 16384 b in dev"]);
}

#[test]
fn a_written_value_becomes_unknown_below_an_override() {
    let application = "spring.kafka.bootstrap-servers=k:9092\nspring.kafka.producer.acks=all\n";
    let files =
        [CLIENT, ("pom.xml", "<project/>"), ("src/main/resources/application.properties", application)];
    let image = "FROM eclipse-temurin:17\nENV SPRING_KAFKA_PRODUCER_ACKS=1\n";
    let rows = table(&staged(&files, &[("Dockerfile", image)]), "");
    assert!(rows[0].starts_with("acks all → ?"), "{rows:?}");

    let edited = application.replace("all", "1");
    let edit = [(files[2].0, edited.as_str())];
    let image = "FROM eclipse-temurin:17\nENV SPRING_KAFKA_PRODUCER_ACKS=$ACKS\n";
    let rows = table(&staged(&[&files[..], &[("Dockerfile", image)]].concat(), &edit), "");
    assert!(rows[0].starts_with("acks all → 1"), "{rows:?}");
}

#[test]
fn a_value_stays_text_in_every_output() {
    let project = edited("client.id=a", "client.id=<b>`|@x\\u001b[31m\\n* title");
    for format in ["text", "markdown"] {
        let out = project.run_line(&format!("{HOOK} --format {format}")).out;
        assert!(out.contains("client.id") && !out.contains('\u{1b}') && !out.contains("\n* title"), "{out}");
        assert!(format == "text" || !["<b>", "`|", "@x"].iter().any(|markup| out.contains(markup)), "{out}");
    }
}

#[test]
fn long_values_show_the_part_that_differs() {
    let hosts = "first.kafka.example.test:9092,second.kafka.example.test:9092,third.kafka.example.test";
    let project =
        edited(&format!("bootstrap.servers={hosts}:9092"), &format!("bootstrap.servers={hosts}:9093"));
    let rows = table(&project, "");
    assert!(rows[0].contains("9092] → …") && rows[0].contains("9093]"), "{rows:?}");
}

/// Plain, declared and Spring clients, each with its block, the files that a change edits, and the prefix of their keys.
const LAYOUTS: [(&str, &[&str], &str); 3] = [
    ("", &["a/producer.properties", "b/producer.properties"], ""),
    (
        "[[properties]]\nenvironments = ['dev', 'prod']\n\
         files = ['common/{name}.properties', '{service}/{name}.properties', '{service}/{env}/{name}.properties']\n",
        &[
            "common/producer.properties",
            "a/producer.properties",
            "a/prod/producer.properties",
            "b/producer.properties",
        ],
        "",
    ),
    (
        "",
        &[
            "a/src/main/resources/application.properties",
            "a/src/main/resources/application-dev.properties",
            "a/src/main/resources/application-prod.properties",
        ],
        "spring.kafka.producer.properties.",
    ),
];
const LINES: [&str; 9] = [
    "acks=1",
    "acks=all",
    "acks=-1",
    "linger.ms=0",
    "linger.ms=20",
    "retries=0",
    "compression.type=lz4",
    "batch.size=${B}",
    "",
];

/// The values by service, environment and key.
type Values = BTreeMap<[String; 3], Value>;

fn effective_values(project: &Project, has_environments: bool) -> Values {
    let mut values = Values::new();
    for environment in if has_environments { &["dev", "prod"][..] } else { &["default"] } {
        let profile = if has_environments { format!("--profile {environment}") } else { String::new() };
        for file in project.json(&format!("effective --all {profile}"))["files"].as_array().unwrap() {
            if file["role"] != "producer" {
                continue;
            }
            for setting in file["clients"][0]["settings"].as_array().unwrap() {
                let place = [&file["service"], &json!(environment), &setting["key"]];
                values.insert(place.map(|part| part.as_str().unwrap().to_owned()), setting["value"].clone());
            }
        }
    }
    values
}

#[test]
fn the_list_equals_the_difference_between_the_effective_values() {
    let counts = (0..sample_size(9, 60)).into_par_iter().map(|seed| {
        let mut runner = TestRunner::new(Config { rng_seed: RngSeed::Fixed(seed), ..Config::default() });
        let mut pick = |count: usize| (0..count).new_tree(&mut runner).unwrap().current();
        let (block, paths, prefix) = LAYOUTS[usize::try_from(seed).unwrap() % LAYOUTS.len()];
        let has_environments = paths.len() > 2;

        let project = Project::new();
        let write = |path: &str, lines: [usize; 2]| {
            let lines = lines.map(|line| LINES[line]).into_iter().chain(["bootstrap.servers=k:9092"]);
            let lines = lines.filter(|line| !line.is_empty()).map(|line| format!("{prefix}{line}\n"));
            project.write(path, lines.collect::<String>());
        };
        project.write("ackward.toml", format!("client = '3.9.1'\n{block}"));
        for path in paths {
            write(path, [pick(LINES.len()), pick(LINES.len())]);
        }
        project.commit();
        let before = effective_values(&project, has_environments);
        for _ in 0..2 {
            write(paths[pick(paths.len())], [pick(LINES.len()), pick(LINES.len())]);
        }

        let after = effective_values(&project, has_environments);
        let differing = after.iter().filter(|(place, value)| before[*place] != **value);
        let expected: BTreeSet<_> =
            differing.map(|(place, to)| json!([place, before[place], to]).to_string()).collect();

        let mut listed = BTreeSet::new();
        for change in project.json(HOOK)["changes"].as_array().unwrap() {
            let environments = change["environments"].as_array().unwrap().iter();
            for environment in environments.filter(|name| !has_environments || *name != "default") {
                for setting in change["settings"].as_array().unwrap() {
                    let place = json!([change["service"], environment, setting["key"]]);
                    listed.insert(json!([place, setting["from"], setting["to"]]).to_string());
                }
            }
        }
        assert_eq!(listed, expected, "seed {seed}");
        listed.len()
    });
    assert!(counts.sum::<usize>() > sample_size(15, 100));
}

#[test]
fn every_row_fits_the_terminal() {
    let class = |name: &str| format!("partitioner.class=com.example.orders.infrastructure.kafka.{name}");
    let path = "a-service-with-a-very-long-name/src/of/its/many/configuration/files/producer.properties";
    let before = format!("acks=all\n{}\nclient.id={}\n", class("ByCustomer"), "a".repeat(200));
    let after = format!("acks=all\n{}\nclient.id={}\n", class("ByRegion"), "b".repeat(200));
    let out = staged(&[CLIENT, (path, &before)], &[(path, &after)]).run_line(HOOK).out;

    assert!(out.contains("…ByCustomer → …ByRegion"), "{out}");
    // A path is not broken, so that it can be copied.
    assert!(out.lines().all(|line| line.chars().count() <= 80 || line.trim() == path), "{out}");
}

#[test]
fn ids_and_security_come_before_other_values_and_defaults_last() {
    let project = staged(
        &[CLIENT, (FILE, "acks=all\nbatch.size=1\nsecurity.protocol=SSL\nretries=5\n")],
        &[
            ("ackward.toml", "client = '4.0.0'\n"),
            (FILE, "acks=all\nbatch.size=2\nsecurity.protocol=PLAINTEXT\nretries=6\n"),
        ],
    );
    let rows = table(&project, "-v");
    let keys: Vec<_> = rows.iter().map(|row| row.split(' ').next().unwrap()).collect();
    assert_eq!(keys[..5], ["retries", "security.protocol", "kafka-clients", "batch.size", "linger.ms"]);
}

#[test]
fn a_huge_value_is_listed_by_its_length() {
    let [before, after] = ["a", "b"].map(|letter| format!("client.id={}", letter.repeat(210_000)));
    let setting = edited(&before, &after).json(HOOK)["changes"][0]["settings"][0].take();
    assert_eq!([&setting["from"], &setting["to"]], [&json!("[210000 bytes]"); 2]);
}
