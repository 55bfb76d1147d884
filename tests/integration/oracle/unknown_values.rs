//! Making one value of a recorded configuration unknown may remove conclusions from the resolver's result,
//! but must never change or add one.

use std::collections::BTreeMap;

use ackward::{
    effective::{Acknowledged, Effective, RawSetting, Reads, Reason, StartupVerdict, resolve},
    framework::FrameworkConfig,
    kafka::{Role, Value},
    version::Version,
};
use rayon::prelude::*;

use super::{
    recorded_lines,
    truth::{fixture, recorded::FrameworkRecordings, scenario::Scenario},
};
use crate::sample::one_in;

/// The map key under which `known_facts` records a start-up failure.
const FAILS: &str = "start-up failure";

/// Returns the known guarantees and values of a client by name, or only its start-up failure if it has one.
fn known_facts(client: &Effective<'_>) -> BTreeMap<&'static str, String> {
    let construction = client.construction();
    if construction.verdict == StartupVerdict::Refuses {
        return [(FAILS, format!("{:?}", construction.refusal))].into();
    }
    let known = client.guarantees;
    let guarantees = [
        ("idempotence", known.idempotent),
        ("transactions", known.transactional),
        ("order", known.ordered),
        ("duplicates", known.duplicates_on_retry),
        ("acks-all", known.acknowledged_by.map(|by| by == Acknowledged::All)),
        ("auto-commit", known.auto_commit),
        ("read-committed", known.reads.map(|reads| reads == Reads::Committed)),
    ];
    let settings = client.settings.iter().filter(|setting| setting.value != Value::Unknown);
    let values = settings.map(|setting| (setting.definition.key.name(), setting.value.to_string()));
    guarantees
        .into_iter()
        .filter_map(|(name, holds)| Some((name, holds?.to_string())))
        .chain(values)
        .collect()
}

/// Returns the known facts about each client that a configuration creates.
fn facts_by_client(
    role: Role,
    version: Version,
    entries: &[RawSetting<'_>],
) -> BTreeMap<String, BTreeMap<&'static str, String>> {
    let mut clients = BTreeMap::new();
    clients
        .extend(resolve(role, version, entries, false).map(|client| (String::new(), known_facts(&client))));
    for framework in
        FrameworkConfig::read(role, entries).iter().filter_map(|file| file.instantiate(version, false))
    {
        for client in &framework.clients {
            let name = format!("{} {}", client.of, client.name);
            clients.extend(framework.resolve(client).map(|client| (name, known_facts(&client))));
        }
    }
    clients
}

/// Makes each value unknown in turn, and returns the facts that contradict the original result, as
/// `(kind, example)` pairs.
fn find_contradictions(role: Role, version: Version, entries: &[RawSetting<'_>]) -> Vec<(String, String)> {
    let mut known = facts_by_client(role, version, entries);
    known.retain(|_, client| !client.contains_key(FAILS));
    // An empty value is equivalent to an absent key, and a config provider reference is already unknown.
    let is_plain = |entry: &RawSetting<'_>| !entry.value.trim().is_empty() && !entry.value.contains('$');
    let mut found = Vec::new();
    for (index, entry) in entries.iter().enumerate().filter(|(_, entry)| !known.is_empty() && is_plain(entry))
    {
        let mut changed = entries.to_vec();
        changed[index].value = "${UNKNOWN}";
        for (name, client) in facts_by_client(role, version, &changed) {
            let Some(known) = known.get(&name) else { continue };
            for (fact, value) in client.iter().filter(|(fact, value)| known.get(*fact) != Some(value)) {
                let settings: Vec<_> =
                    entries.iter().map(|entry| format!("{}={}", entry.key, entry.value)).collect();
                let kind = format!("{} {}: {} decides {fact}", version.family(), role.name(), entry.key);
                found.push((kind, format!("{value} for {version} {name}: {}", settings.join(" | "))));
            }
        }
    }
    found
}

#[track_caller]
fn assert_no_contradictions(found: Vec<(String, String)>) {
    let kinds: BTreeMap<_, _> = found.into_iter().collect();
    assert!(kinds.is_empty(), "{kinds:#?}");
}

fn raw_settings(entries: &[(String, String)]) -> Vec<RawSetting<'_>> {
    entries
        .iter()
        .enumerate()
        .map(|(index, (key, value))| RawSetting::from_entry(key, value, index))
        .collect()
}

#[test]
fn unknown_values_cause_no_contradictions_for_java_clients() {
    let lines = recorded_lines();
    let found = one_in(7, &lines).collect::<Vec<_>>().into_par_iter().flat_map_iter(|(_, line)| {
        let recorded: fixture::RecordedScenario = serde_json::from_str(line).unwrap();
        let scenario = Scenario::parse(&recorded.scenario).unwrap();
        let version = Version::parse(&recorded.runs[line.len() % recorded.runs.len()].to).unwrap();
        let entries: Vec<_> = scenario.entries.into_iter().collect();
        find_contradictions(scenario.role, version, &raw_settings(&entries))
    });
    assert_no_contradictions(found.collect());
}

#[test]
fn unknown_values_cause_no_contradictions_for_other_libraries() {
    let found = include_str!("../../../fixtures/families/recorded.jsonl").par_lines().flat_map_iter(|line| {
        let line: serde_json::Value = serde_json::from_str(line).unwrap();
        let role = if line["role"] == "producer" { Role::Producer } else { Role::Consumer };
        let version = Version::parse_qualified(line["release"].as_str().unwrap()).unwrap();
        let entries: Vec<(String, String)> = serde_json::from_value(line["settings"].clone()).unwrap();
        find_contradictions(role, version, &raw_settings(&entries))
    });
    assert_no_contradictions(found.collect());
}

#[test]
fn unknown_values_cause_no_contradictions_for_frameworks() {
    let recorded = FrameworkRecordings::read();
    let found = one_in(19, &recorded.lines).collect::<Vec<_>>().into_par_iter().flat_map_iter(|line| {
        let (releases, _) = line.runs.last().unwrap();
        find_contradictions(line.setup.role(), releases.newest().unwrap(), &line.setup.raw_settings())
    });
    assert_no_contradictions(found.collect());
}

/// Streams 4.4.0 throws `ConfigException` for this configuration when nothing replaces the placeholder.
#[test]
fn streams_takes_a_placeholder_literally_only_in_a_complete_configuration() {
    let entries = [
        RawSetting::from_entry("processing.guarantee", "exactly_once_v2", 0),
        RawSetting::from_entry("restore.consumer.max.in.flight.requests.per.connection", "${env:X}", 1),
    ];
    let file = FrameworkConfig::read(Role::Streams, &entries).remove(0);
    for complete in [false, true] {
        let framework = file.instantiate(Version::parse("4.4.0").unwrap(), complete).unwrap();
        let client = framework.clients.iter().find(|client| client.name == "restore-consumer").unwrap();
        assert_eq!(client.refusals.len(), usize::from(complete));
    }
}

/// Releases 3.9.0 to 4.4.0 throw "Path is not supported for `EnvVarConfigProvider`".
#[test]
fn passing_a_path_to_the_environment_provider_may_fail_at_startup() {
    let may_fail = |reference| {
        let class = "org.apache.kafka.common.config.provider.EnvVarConfigProvider";
        let entries = [
            RawSetting::from_entry("config.providers", "env", 0),
            RawSetting::from_entry("config.providers.env.class", class, 1),
            RawSetting::from_entry("ssl.key.password", reference, 2),
        ];
        let client = resolve(Role::Producer, Version::parse("3.9.0").unwrap(), &entries, false).unwrap();
        client.refusals.iter().any(|refusal| refusal.reason == Reason::ConfigProviderFile)
    };
    assert_eq!(["${env:PASSWORD}", "${env:/secrets:PASSWORD}"].map(may_fail), [false, true]);
}
