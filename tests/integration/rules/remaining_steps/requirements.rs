//! Follows the help of the requirement for each guarantee, on each kind of client.

use rayon::prelude::*;
use serde_json::Value;

use super::{
    Trial, assert_law,
    effects::{Effect, State},
    judge_help, judge_title,
};
use crate::{project::Project, sample::one_in_row};

const GUARANTEES: [&str; 6] =
    ["acks-all", "idempotent", "ordered", "transactional", "read-committed", "manual-commit"];

/// A file, its release and its text.
const CLIENTS: [(&str, &str, &str); 14] = [
    ("producer.properties", "2.8.2", "bootstrap.servers=k:9092\nlinger.ms=5"),
    ("producer.properties", "3.9.1", "bootstrap.servers=k:9092\nlinger.ms=5"),
    ("producer.properties", "librdkafka-2.6.1", "bootstrap.servers=k:9092\nlinger.ms=5"),
    ("consumer.properties", "3.9.1", "bootstrap.servers=k:9092\nmax.poll.records=5"),
    ("consumer.properties", "3.9.1", "bootstrap.servers=k:9092\ngroup.id=dues\nenable.auto.commit=true"),
    ("consumer.properties", "3.9.1", "bootstrap.servers=k:9092\ngroup.id=dues\nenable.auto.commit=${AUTO}"),
    ("consumer.properties", "librdkafka-2.6.1", "bootstrap.servers=k:9092\ngroup.id=dues"),
    ("streams.properties", "2.8.2", "bootstrap.servers=k:9092\napplication.id=totals"),
    ("streams.properties", "3.9.1", "bootstrap.servers=k:9092\napplication.id=totals"),
    ("application.properties", "3.9.1", "spring.kafka.producer.batch-size=100"),
    (
        "application.properties",
        "3.9.1",
        "spring.kafka.consumer.group-id=dues\nspring.kafka.consumer.enable-auto-commit=true",
    ),
    ("application.properties", "3.9.1", "mp.messaging.outgoing.out.connector=smallrye-kafka"),
    (
        "application.properties",
        "3.9.1",
        "mp.messaging.incoming.in.connector=smallrye-kafka\nmp.messaging.incoming.in.enable.auto.commit=true",
    ),
    (
        "application.properties",
        "3.9.1",
        "mp.messaging.incoming.in.connector=smallrye-kafka\nmp.messaging.incoming.in.enable.auto.commit=true\n\
         mp.messaging.incoming.in.commit-strategy=ignore",
    ),
];

#[test]
fn the_advice_of_every_requirement_names_its_steps() {
    let trials_of_client =
        |(row, client)| one_in_row(2, row, GUARANTEES).filter_map(move |guarantee| follow(client, guarantee));
    let trials: Vec<Trial> = CLIENTS.into_par_iter().enumerate().flat_map_iter(trials_of_client).collect();

    assert_law(&trials, &[Effect::AutoCommitOff, Effect::TransactionalId, Effect::ExactlyOnce]);
}

/// Appends the settings that the help names. Returns `None` if the client meets the requirement.
fn follow((file, release, text): (&str, &str, &str), guarantee: &str) -> Option<Trial> {
    let args = ["--client", release, file].map(str::to_owned);
    let project = Project::with(&[(file, text)]);
    let report = project.json(&format!("{} --require {guarantee}", args.join(" ")));
    let is_of_requirement = |finding: &&Value| finding["rule"].as_str().unwrap().starts_with("requirement-");
    let finding = report["findings"].as_array().unwrap().iter().find(is_of_requirement)?;
    let before = State::of(&project, &args);

    let help = finding["help"].as_str().unwrap();
    // The user chooses an id.
    let with_value = |line: &str| if line.contains('=') { line.to_owned() } else { format!("{line}=till") };
    let lines: Vec<String> = match help.split([';', ',']).next().unwrap().strip_prefix("set ") {
        Some(settings) => settings.split(" and ").map(with_value).collect(),
        // A channel that ignores commits needs more than one setting, so its help names none.
        None => vec!["mp.messaging.incoming.in.enable.auto.commit=false".into()],
    };
    project.write(file, format!("{text}\n{}", lines.join("\n")));

    let effects = before.effects_of_edit(&State::of(&project, &args));
    let verdict = judge_help(finding, &effects).and(judge_title(finding, &effects));
    Some(Trial { verdict: verdict.map_err(|reason| format!("{text:?}: {reason}")), effects })
}
