//! Puts each mistake of syntax and spelling on each setting that can leave a step.

use rayon::prelude::*;
use serde_json::Value;

use super::{
    Trial, assert_law,
    effects::{Effect, State},
    judge_help, judge_title,
};
use crate::{project::Project, sample::one_in_row};

const ADDRESS: &str = "bootstrap.servers=k:9092";
const STREAMS: &str = "bootstrap.servers=k:9092\napplication.id=totals";
const SPRING: &str = "spring.kafka.bootstrap-servers=k:9092\nspring.kafka.consumer.max-poll-records=5";
const CHANNEL: &str = "kafka.bootstrap.servers=k:9092\nquarkus.application.name=app\nmp.messaging.incoming.in.connector=smallrye-kafka";
const SINK: &str = "name=archive\nconnector.class=FileStreamSink\ntopics=dues";
const WORKER: &str =
    "bootstrap.servers=k:9092\nconfig.storage.topic=c\noffset.storage.topic=o\nstatus.storage.topic=s";

/// A file, its other lines, and the line that gets the mistake. The first line of each key has the value with
/// an effect.
const SETTINGS: [(&str, &str, &str); 23] = [
    ("consumer.properties", "bootstrap.servers=k:9092\ngroup.id=dues", "enable.auto.commit=false"),
    ("consumer.properties", "bootstrap.servers=k:9092\ngroup.id=dues", "enable.auto.commit=true"),
    ("consumer.properties", ADDRESS, "enable.auto.commit=false"),
    ("consumer.properties", ADDRESS, "group.id=dues"),
    ("consumer.properties", "bootstrap.servers=k:9092\nmax.poll.records=many", "group.id=dues"),
    ("consumer.properties", ADDRESS, "client.rack=east"),
    ("producer.properties", ADDRESS, "transactional.id=till"),
    ("streams.properties", STREAMS, "processing.guarantee=exactly_once_v2"),
    ("streams.properties", STREAMS, "processing.guarantee=at_least_once"),
    ("streams.properties", STREAMS, "consumer.enable.auto.commit=false"),
    ("streams.properties", "bootstrap.servers=k:9092\nnum.stream.threads=2", "application.id=totals"),
    ("sink.properties", SINK, "consumer.override.group.id=dues"),
    ("sink.properties", "connector.class=FileStreamSink\ntopics=dues", "name=archive"),
    ("worker.properties", WORKER, "group.id=workers"),
    ("application.properties", SPRING, "spring.kafka.listener.ack-mode=manual"),
    ("application.properties", SPRING, "spring.kafka.listener.ack-mode=record"),
    ("application.properties", SPRING, "spring.kafka.consumer.enable-auto-commit=false"),
    ("application.properties", SPRING, "spring.kafka.consumer.group-id=dues"),
    (
        "application.properties",
        "spring.kafka.producer.acks=all",
        "spring.kafka.producer.transaction-id-prefix=till-",
    ),
    ("application.properties", CHANNEL, "mp.messaging.incoming.in.group.id=dues"),
    ("application.properties", CHANNEL, "mp.messaging.incoming.in.enable.auto.commit=false"),
    ("client.properties", "producer.acks=all\nconsumer.group.id=dues", "consumer.enable.auto.commit=false"),
    ("client.properties", "producer.acks=all\nconsumer.group.id=dues", "producer.transactional.id=till"),
];

/// Returns a line with each mistake.
fn mistakes(line: &str) -> Vec<String> {
    let (key, value) = line.split_once('=').unwrap();
    let last_separator = key.rfind(['.', '-']).unwrap_or(0);
    let restyled = |separator: &str| {
        format!("{}{separator}{}={value}", &key[..last_separator], &key[last_separator + 1..])
    };
    vec![
        format!("\"{key}\"={value}"),
        format!("{key}=\"{value}\""),
        format!("{key}='{value}'"),
        format!("{key}={value} # as agreed"),
        format!("{key}\u{200b}={value}"),
        format!("{key}={value}\u{a0}"),
        format!("\u{feff}{line}"),
        format!("{key}=={value}"),
        format!("{key}{value}"),
        format!("export {line}"),
        format!("{key}={value}\\\n# a comment"),
        format!("{}={value}", &key[..key.len() - 1]),
        format!("{}{}={value}", &key[..key.len() - 3], &key[key.len() - 2..]),
        format!("kafka.{line}"),
        restyled("_"),
        restyled(if key[last_separator..].starts_with('.') { "-" } else { "." }),
        line.replace(".listener.", ".consumer.").replace(".override.", ".").replace(".producer.", "."),
    ]
}

#[test]
fn the_advice_for_every_mistake_names_its_steps() {
    let trials_of_setting = |(row, (file, others, line)): (usize, (&str, &str, &str))| -> Vec<Trial> {
        let args = ["--client", "3.9.1", file].map(str::to_owned);
        let with_first_line = |first: &str| Project::with(&[(file, &format!("{first}\n{others}\n"))]);
        let key = line.split('=').next().unwrap();
        let (.., riskiest_line) = SETTINGS.into_iter().find(|(.., other)| other.starts_with(key)).unwrap();
        let corrected = Corrected {
            as_intended: State::of(&with_first_line(line), &args),
            at_worst: State::of(&with_first_line(riskiest_line), &args),
        };

        let mistaken = one_in_row(6, row, mistakes(line)).filter(|mistake| mistake != line);
        mistaken.flat_map(|mistake| follow(&mistake, &with_first_line(&mistake), &args, &corrected)).collect()
    };
    let trials: Vec<Trial> = SETTINGS.into_par_iter().enumerate().flat_map_iter(trials_of_setting).collect();

    let all = [
        Effect::AutoCommitOff,
        Effect::ManualAckMode,
        Effect::TransactionalId,
        Effect::ExactlyOnce,
        Effect::NewGroup,
        Effect::NewApplicationId,
    ];
    assert_law(&trials, &all);
}

/// The clients once the mistake is corrected.
struct Corrected {
    as_intended: State,
    /// With the value that has an effect, for a help that leaves the choice of a value to the user.
    at_worst: State,
}

/// Judges each finding of the line with the mistake.
fn follow(mistake: &str, project: &Project, args: &[String], corrected: &Corrected) -> Vec<Trial> {
    let report = project.json(&args.join(" "));
    let before = State::of(project, args);
    let is_about_mistake = |finding: &&Value| {
        finding["line"].as_u64().is_some_and(|line| line <= mistake.lines().count() as u64)
            && is_about_text(finding["rule"].as_str().unwrap())
    };

    let judge = |finding: &Value| {
        let help = finding["help"].as_str().unwrap_or_default();
        let is_open = ["use true or false", "use one of", "set it to one of"]
            .iter()
            .any(|start| help.starts_with(start));
        let effects =
            before.effects_of_edit(if is_open { &corrected.at_worst } else { &corrected.as_intended });
        let verdict = judge_help(finding, &effects).and(judge_title(finding, &effects));
        Trial { verdict: verdict.map_err(|reason| format!("{mistake:?}: {reason}")), effects }
    };
    report["findings"].as_array().unwrap().iter().filter(is_about_mistake).map(judge).collect()
}

/// Whether a rule reports how a line is written. The others, such as `auto-commit-before-processing`, advise another edit.
fn is_about_text(rule: &str) -> bool {
    let category = ackward::rule::rule(rule).unwrap().category;
    ["syntax", "keys", "values", "spring", "quarkus", "streams", "connect"].contains(&category)
        && !rule.contains("auto-commit")
}
