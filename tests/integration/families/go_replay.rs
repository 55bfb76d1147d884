//! Compares ackward with recordings of the real Go libraries. Set `ACKWARD_GO_OBSERVATIONS` to the path of
//! another recording to use that instead.

use std::{
    collections::{BTreeMap, BTreeSet},
    env,
    fmt::Write,
    fs,
};

use ackward::{
    effective::{Effective, RawSetting, StartupVerdict, resolve},
    kafka::{Role, Value},
    version::Version,
};
use rayon::prelude::*;
use serde::Deserialize;
use serde_json::json;

use crate::{project::Project, sample::one_in};

const RECORDING: &str = include_str!("../../../fixtures/families/go.jsonl");
const TABLES: [(&str, &str); 3] = [
    ("sarama", include_str!("../../../src/kafka/family/sarama.tsv")),
    ("kafka-go", include_str!("../../../src/kafka/family/kafka-go.tsv")),
    ("franz-go", include_str!("../../../src/kafka/family/franz-go.tsv")),
];
/// Settings that describe the calling code or are derived from other settings. The libraries have no such
/// fields.
const DERIVED: [&str; 7] = [
    "calls",
    "constructor",
    "groupID",
    "retries",
    "enable.auto.commit",
    "enable.auto.offset.store",
    "enable.idempotence",
];
/// Settings that the harness cannot read back from the client.
const NOT_OBSERVED: [&str; 2] = ["ConsumeTopics", "ConsumePartitions"];
/// Maps a substring of an error message to the setting that caused it. All other messages contain the
/// setting's name.
const ERROR_KEYS: [(&str, &str); 20] = [
    ("autocommit interval", "AutoCommitInterval"),
    ("marked autocommitting", "AutoCommitMarks"),
    ("greedy autocommitting", "GreedyAutoCommit"),
    ("transactional id", "TransactionalID"),
    ("transactional IDs", "TransactionalID"),
    ("heartbeat interval", "HeartbeatInterval"),
    ("requires acks=all", "RequiredAcks"),
    ("a group was not specified", "ConsumerGroup"),
    ("missing required group", "ConsumerGroup"),
    ("direct-partition", "ConsumePartitions"),
    ("max produce inflight", "MaxProduceRequestsInflightPerBroker"),
    ("session timeout", "SessionTimeout"),
    ("transaction timeout", "TransactionTimeout"),
    ("either Partition", "Partition"),
    ("partition number", "Partition"),
    ("negative maximum", "MaxBytes"),
    ("negative minimum", "MinBytes"),
    ("greater than the maximum", "MaxBytes"),
    ("Offsets.CommitInterval", "Consumer.Offsets.AutoCommit.Interval"),
    ("Transactional producer", "Producer.Transaction.ID"),
];

/// One recorded client construction: a line of output from `harness/go_clients/main.py`.
#[derive(Deserialize)]
struct Observation {
    release: String,
    role: String,
    /// The settings as key-value pairs. The first pair names the constructor.
    settings: Vec<(String, String)>,
    error: Option<String>,
    /// The values that differ from the library's defaults.
    #[serde(default)]
    values: BTreeMap<String, String>,
    /// The request fields that the client sent to a broker.
    #[serde(default)]
    wire: BTreeMap<String, serde_json::Value>,
}

fn recorded_observations() -> impl Iterator<Item = Observation> {
    RECORDING.lines().map(|line| serde_json::from_str(line).unwrap())
}

#[test]
fn resolvers_agree_with_the_real_libraries() {
    let other = env::var("ACKWARD_GO_OBSERVATIONS").map(|path| fs::read_to_string(path).unwrap());
    let text = other.as_deref().unwrap_or(RECORDING);
    assert!(text.lines().count() >= 1000, "the recording is cut short");
    let mut kinds: BTreeMap<String, Vec<&str>> = BTreeMap::new();
    for line in text.lines() {
        if let Some(kind) = find_mismatch(&serde_json::from_str(line).unwrap()) {
            kinds.entry(kind).or_default().push(line);
        }
    }
    let describe = |(kind, lines): (&String, &Vec<&str>)| {
        format!("{} times {kind}\n  {}", lines.len(), lines.iter().min_by_key(|line| line.len()).unwrap())
    };
    assert!(kinds.is_empty(), "{}", kinds.iter().map(describe).collect::<Vec<_>>().join("\n"));
}

fn find_mismatch(real: &Observation) -> Option<String> {
    let entries = real.settings.iter().enumerate();
    let raw_settings: Vec<_> =
        entries.map(|(index, (key, value))| RawSetting::from_entry(key, value, index)).collect();
    let role = if real.role == "producer" { Role::Producer } else { Role::Consumer };
    let ours = resolve(role, Version::parse_qualified(&real.release).unwrap(), &raw_settings, true).unwrap();
    let construction = ours.construction();
    match (&real.error, &construction.refusal) {
        (Some(error), Some(refusal)) if construction.verdict == StartupVerdict::Refuses => {
            let key = ours.refusal_key(refusal).unwrap();
            let expected = ERROR_KEYS.iter().find(|(part, _)| error.contains(part));
            let agrees = expected.map_or_else(|| error.contains(key), |(_, expected)| *expected == key);
            (!agrees).then(|| format!("predicted {} on {key}", ours.refusal_reason(refusal)))
        }
        (Some(error), _) => Some(format!("missed: {error:.70}")),
        (None, Some(refusal)) => Some(format!("false {}", ours.refusal_reason(refusal))),
        (None, None) => find_value_mismatch(real, &ours).or_else(|| find_request_mismatch(real, &ours)),
    }
}

fn find_value_mismatch(real: &Observation, ours: &Effective<'_>) -> Option<String> {
    // The harness reads back only the settings of the client's role.
    let (library, _) = real.release.rsplit_once('-').unwrap();
    let table = TABLES.iter().find(|(name, _)| *name == library).unwrap().1;
    let other_role = if real.role == "producer" { "consumer" } else { "producer" };
    let is_observed = |name: &str| !table.contains(&format!("\n{name}\t{other_role}\t"));
    ours.settings.iter().filter(|setting| is_observed(setting.definition.key.name())).find_map(|setting| {
        let (name, value) = (setting.definition.key.name(), &setting.value);
        let default = setting.definition.default.value().to_string();
        let expected = real.values.get(name).unwrap_or(&default);
        let agrees = match value {
            Value::Double(number) => expected.parse() == Ok(*number),
            _ => value.to_string() == *expected,
        };
        (!agrees && !DERIVED.contains(&name) && !NOT_OBSERVED.contains(&name))
            .then(|| format!("value of {name}"))
    })
}

fn find_request_mismatch(real: &Observation, ours: &Effective<'_>) -> Option<String> {
    let value = |names: [&str; 2]| {
        let setting = ours.settings.iter().find(|setting| names.contains(&setting.definition.key.name()));
        setting.map(|setting| setting.value.to_string())
    };
    let timeout = value(["Producer.Transaction.Timeout", "TransactionTimeout"])
        .and_then(|text| text.parse::<i64>().ok());
    let predicted = json!({
        "acks": value(["Producer.RequiredAcks", "RequiredAcks"]),
        "idempotent": ours.guarantees.idempotent,
        "transactional": ours.guarantees.transactional,
        "transaction_timeout_ms": timeout.filter(|_| ours.guarantees.transactional == Some(true)),
        "isolation": value(["Consumer.IsolationLevel", "IsolationLevel"]).or_else(|| value(["FetchIsolationLevel"; 2])),
    });
    real.wire.iter().find(|(name, sent)| predicted[name] != **sent).map(|(name, _)| format!("sent {name}"))
}

/// Formats the value of a setting as a Go expression.
fn go_literal(key: &str, value: &str) -> String {
    match (key, value) {
        ("Version", _) => format!("sarama.V{}", value.replace('.', "_")),
        ("FetchIsolationLevel", "0") => "kgo.ReadUncommitted()".into(),
        ("FetchIsolationLevel", _) => "kgo.ReadCommitted()".into(),
        ("ConsumePartitions", _) => r#"map[string]map[int32]kgo.Offset{"t": {0: kgo.NewOffset()}}"#.into(),
        (_, "" | "g" | "t" | "tx") => format!("{value:?}"),
        _ => value.replace("ms", " * time.Millisecond"),
    }
}

/// Returns the library's module path and the body of a Go function that constructs the client.
fn go_source(real: &Observation) -> (&'static str, String) {
    let constructor = &real.settings[0].1;
    let settings = real.settings[1..].iter().filter(|(key, _)| key != "groupID");
    let mut list = String::new();
    if real.release.starts_with("sarama") {
        settings.for_each(|(key, value)| writeln!(list, "c.{key} = {}", go_literal(key, value)).unwrap());
        let group = if constructor == "NewConsumerGroup" { r#""g", "# } else { "" };
        ("IBM/sarama", format!("c := sarama.NewConfig()\n{list}sarama.{constructor}(hosts, {group}c)"))
    } else if real.release.starts_with("kafka-go") {
        settings.for_each(|(key, value)| writeln!(list, "{key}: {},", go_literal(key, value)).unwrap());
        let call = match constructor.strip_prefix("New") {
            Some(client) => format!("kafka.{constructor}(kafka.{client}Config{{\nBrokers: hosts,\n{list}}})"),
            None => format!("_ = &kafka.Writer{{\n{list}}}"),
        };
        ("segmentio/kafka-go", call)
    } else {
        for (key, value) in settings {
            let argument = match (key.as_str(), value.as_str()) {
                ("RequiredAcks", "-1") => "kgo.AllISRAcks()".into(),
                ("RequiredAcks", "0") => "kgo.NoAck()".into(),
                ("RequiredAcks", _) => "kgo.LeaderAck()".into(),
                (_, "true") => String::new(),
                _ => go_literal(key, value),
            };
            writeln!(list, "kgo.{key}({argument}),").unwrap();
        }
        ("twmb/franz-go", format!("kgo.{constructor}(\nkgo.SeedBrokers(hosts...),\n{list})"))
    }
}

#[test]
fn check_reports_exactly_the_go_clients_that_fail_to_start() {
    let observations: Vec<_> = one_in(13, recorded_observations().enumerate()).collect();

    // One repository with all of these modules takes far longer to check than many small ones.
    let differing: Vec<String> = observations.par_chunks(24).flat_map_iter(find_wrong_verdicts).collect();

    let examples = &differing[..differing.len().min(12)];
    assert!(differing.is_empty(), "{} differ\n{}", differing.len(), examples.join("\n"));
}

/// Checks one module for each numbered observation, and describes those for which `check` and the library disagree.
fn find_wrong_verdicts(observations: &[(usize, Observation)]) -> Vec<String> {
    let mut files = Vec::new();
    let mut expected = BTreeMap::new();
    for (index, real) in observations {
        let (module, body) = go_source(real);
        let release = real.release.rsplit('-').next().unwrap();
        let package = if module == "twmb/franz-go" { "/pkg/kgo" } else { "" };
        let imports = format!("import (\"time\"; \"github.com/{module}{package}\")");
        let text = format!("package app\n{imports}\nfunc Run(hosts []string) {{\n{body}\n}}\n");
        files.push((
            format!("{index}/go.mod"),
            format!("module m{index}\nrequire github.com/{module} v{release}\n"),
        ));
        files.push((format!("{index}/app.go"), text.clone()));
        expected.insert(format!("{index}/app.go"), (&real.error, text));
    }
    let files: Vec<_> = files.iter().map(|(name, text)| (name.as_str(), text.as_str())).collect();
    let report = Project::repository(&files).json("check");
    let findings = report["findings"].as_array().unwrap().iter();
    let failing =
        findings.filter(|finding| finding["outcome"] == "refuses-to-start" && finding["severity"] == "error");
    let failing: BTreeSet<_> = failing.map(|finding| finding["path"].as_str().unwrap()).collect();
    expected.retain(|path, (error, _)| error.is_some() != failing.contains(path.as_str()));
    expected.iter().map(|(path, (error, text))| format!("{path} {error:?}\n{text}")).collect()
}

#[test]
fn explain_recognizes_every_recorded_error() {
    let without_numbers = |error: &str| error.replace(|character: char| character.is_ascii_digit(), "");
    let errors: BTreeMap<_, _> = recorded_observations()
        .filter_map(|real| real.error)
        .map(|error| (without_numbers(&error), error))
        .collect();
    assert!(errors.len() > 40);
    let project = Project::repository(&[]);
    for error in one_in(17, errors.values()) {
        assert_eq!(project.run(&["explain", error]).status, 0, "{error}");
    }
}
