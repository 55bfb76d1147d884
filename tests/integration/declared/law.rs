//! A declared client gets the values, findings and guarantees of one file with its files' lines in that order.

use std::fmt::Write as _;

use proptest::{prelude::*, sample::select, test_runner::RngSeed};
use serde_json::Value;

use super::CONFIG;
use crate::{project::Project, sample::sample_size};

const RECORDINGS: [&str; 3] = [
    include_str!("../../../fixtures/oracle/random.jsonl"),
    include_str!("../../../fixtures/oracle/idempotence-matrix.jsonl"),
    include_str!("../../../fixtures/oracle/consumer.jsonl"),
];
const PRODUCER: [&str; 11] = [
    "acks=1",
    "acks=all ",
    "enable.idempotence=true",
    "transactional.id=t",
    "transaction.timeout.ms=20000",
    "retries=0",
    "max.in.flight.requests.per.connection=6",
    "lingr.ms=5",
    "compression.type=\"lz4\"",
    "batch.size=1 # small",
    "kafka.buffer.memory=5",
];
const CONSUMER: [&str; 6] = [
    "group.id=g",
    "isolation.level=read_committed",
    "enable.auto.commit=false",
    "session.timeout.ms=1000",
    "auto.offset.reset=oldest",
    "max.poll.records==5",
];
/// Each command, and the fields of its JSON that do not depend on places.
const COMMANDS: [(&str, &str); 5] = [
    ("check", "rule severity outcome keys help"),
    ("effective", "key value origin outcome guarantees"),
    ("guarantees", "role evidence guarantees as_written"),
    ("upgrade --from 2.8.2 --to 4.1.0", "key value outcome guarantee since"),
    (
        "txn-window . --commit-interval 9s --commit-latency 2s --restart 20s --visibility 5m",
        "verdict advice timeout_ms rule",
    ),
];

type Client = (&'static str, Vec<String>);

fn recorded_clients() -> Vec<Client> {
    let scenarios = RECORDINGS
        .iter()
        .flat_map(|text| text.lines())
        .map(|line| serde_json::from_str::<Value>(line).unwrap());
    let clients = scenarios.filter_map(|line| {
        let mut parts = line["scenario"].as_str()?.split(" | ");
        let first = parts.next()?;
        let role = ["producer", "consumer"].into_iter().find(|role| *role == first)?;
        Some((role, parts.filter(|part| part.contains('=')).map(|part| part.replace("\\s", " ")).collect()))
    });
    clients.collect()
}

fn clients() -> impl Strategy<Value = (Client, &'static str)> {
    let random = |role, lines: &'static [&str]| {
        prop::collection::vec(select(lines).prop_map(str::to_owned), 1..7)
            .prop_map(move |lines| (role, lines))
    };
    let random = prop_oneof![random("producer", &PRODUCER), random("consumer", &CONSUMER)];
    (prop_oneof![random, select(recorded_clients())], select(&["", "", "", "app.kafka."][..]))
}

fn collect_fields(value: &Value, names: &str, found: &mut Vec<String>) {
    // A help may end with the place of an overridden line.
    let text = |field: &Value| {
        field
            .as_str()
            .and_then(|text| text.split("; removing ").next())
            .map_or_else(|| field.to_string(), str::to_owned)
    };
    let own: Vec<_> =
        names.split(' ').filter_map(|name| Some(format!("{name}={}", text(value.get(name)?)))).collect();
    found.extend((!own.is_empty()).then(|| own.join(" ")));
    for inner in
        value.as_array().into_iter().flatten().chain(value.as_object().into_iter().flat_map(|own| {
            own.iter().filter(|(name, _)| !name.starts_with("overrid")).map(|(_, inner)| inner)
        }))
    {
        collect_fields(inner, names, found);
    }
}

fn answer(project: &Project, (command, fields): (&str, &str)) -> Vec<String> {
    let run = project.run_line(&format!("{command} --format json"));
    let mut found = vec![run.status.to_string()];
    // Confirming the role is offered if it would enable a fix, and no fix removes a line that overrides another file.
    let out =
        run.out.replace("; this client is inferred; confirm it with --role producer or in ackward.toml", "");
    collect_fields(
        &serde_json::from_str(&out).unwrap_or_else(|_| panic!("`{command}` gave no answer: {}", run.err)),
        fields,
        &mut found,
    );
    found.sort();
    found
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: sample_size(3, 96), rng_seed: RngSeed::Fixed(1), failure_persistence: None, max_shrink_iters: 0, ..ProptestConfig::default()
    })]

    #[test]
    fn every_command_agrees_with_the_single_file(
        ((role, lines), prefix) in clients(),
        deals in prop::collection::vec((0..3_usize, 0..3_usize), 32),
    ) {
        let serde = if role == "producer" { "serializer=org.apache.kafka.common.serialization.StringSerializer" } else { "deserializer=org.apache.kafka.common.serialization.StringDeserializer" };
        let base = ["bootstrap.servers=k:9092".into(), format!("key.{serde}"), format!("value.{serde}")];
        let settings: std::collections::BTreeMap<_, _> = base.iter().chain(&lines).filter_map(|line| line.split_once('=')).collect();
        let (mut files, mut winners): ([String; 3], [String; 3]) = Default::default();
        for ((key, value), (file, overridden)) in settings.into_iter().zip(deals) {
            writeln!(files[file], "{prefix}{key}={value}").unwrap();
            writeln!(winners[file], "{prefix}{key}={value}").unwrap();
            if overridden < file {
                writeln!(files[overridden], "{prefix}{key}=0").unwrap();
            }
        }
        let paths = ["common", "orders", "orders/prod"].map(|directory| format!("{directory}/{role}.properties"));
        let declared = Project::repository(&[CONFIG, (&paths[0], &files[0]), (&paths[1], &files[1]), (&paths[2], &files[2])]);
        let single = Project::repository(&[crate::hook::CLIENT, (&paths[2], &winners.concat())]);
        for command in COMMANDS {
            let [own, expected] = [&declared, &single].map(|project| answer(project, command));
            let differences: Vec<_> = own.iter().chain(&expected).filter(|one| own.contains(one) != expected.contains(one)).collect();
            prop_assert!(own == expected, "{}: {differences:#?} {files:?}", command.0);
        }
    }
}
