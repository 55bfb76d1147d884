//! With one value of a recorded configuration unknown, the resolver says less but nothing else.

use std::collections::BTreeMap;

use ackward::{
    effective::{Acknowledged, Effective, Reads, Reason, Verdict, Written, resolve},
    framework::File,
    kafka::{Role, Value},
    version::Version,
};
use rayon::prelude::*;

use super::{
    recorded_lines,
    truth::{fixture, recorded::Recorded, scenario::Scenario},
};

/// The statement that a client fails to start.
const FAILS: &str = "start-up failure";

/// The guarantees and values that are known of a client, by name.
fn statements(client: &Effective<'_>) -> BTreeMap<&'static str, String> {
    let construction = client.construction();
    if construction.verdict == Verdict::Refuses {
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

/// The statements about each client that a configuration creates.
fn clients(
    role: Role,
    version: Version,
    written: &[Written<'_>],
) -> BTreeMap<String, BTreeMap<&'static str, String>> {
    let mut clients = BTreeMap::new();
    clients.extend(resolve(role, version, written, false).map(|client| (String::new(), statements(&client))));
    for inside in File::read(role, written).iter().filter_map(|file| file.on(version, false)) {
        for client in &inside.clients {
            let name = format!("{} {}", client.of, client.name);
            clients.extend(inside.resolve(client).map(|client| (name, statements(&client))));
        }
    }
    clients
}

/// The kinds of contradictions in one configuration, each with that configuration.
fn check(role: Role, version: Version, written: &[Written<'_>]) -> Vec<(String, String)> {
    let mut known = clients(role, version, written);
    known.retain(|_, client| !client.contains_key(FAILS));
    // An empty value stands for an absent key, and a provider's reference is unknown already.
    let is_plain = |entry: &Written<'_>| !entry.value.trim().is_empty() && !entry.value.contains('$');
    let mut found = Vec::new();
    for (index, entry) in written.iter().enumerate().filter(|(_, entry)| !known.is_empty() && is_plain(entry))
    {
        let mut changed = written.to_vec();
        changed[index].value = "${UNKNOWN}";
        for (name, client) in clients(role, version, &changed) {
            let Some(known) = known.get(&name) else { continue };
            for (what, value) in client.iter().filter(|(what, value)| known.get(*what) != Some(value)) {
                let settings: Vec<_> =
                    written.iter().map(|entry| format!("{}={}", entry.key, entry.value)).collect();
                let kind = format!("{} {}: {} decides {what}", version.family(), role.name(), entry.key);
                found.push((kind, format!("{value} for {version} {name}: {}", settings.join(" | "))));
            }
        }
    }
    found
}

#[track_caller]
fn assert_none(found: Vec<(String, String)>) {
    let kinds: BTreeMap<_, _> = found.into_iter().collect();
    assert!(kinds.is_empty(), "{kinds:#?}");
}

fn written(entries: &[(String, String)]) -> Vec<Written<'_>> {
    entries.iter().enumerate().map(|(index, (key, value))| Written::by_entry(key, value, index)).collect()
}

#[test]
fn an_unknown_value_of_a_java_client_contradicts_no_known_one() {
    let lines = recorded_lines();
    let found = lines.par_iter().flat_map_iter(|(_, line)| {
        let recorded: fixture::Recorded = serde_json::from_str(line).unwrap();
        let scenario = Scenario::parse(&recorded.scenario).unwrap();
        let version = Version::parse(&recorded.runs[line.len() % recorded.runs.len()].to).unwrap();
        let entries: Vec<_> = scenario.entries.into_iter().collect();
        check(scenario.role, version, &written(&entries))
    });
    assert_none(found.collect());
}

#[test]
fn an_unknown_value_of_another_library_contradicts_no_known_one() {
    let found = include_str!("../../../fixtures/families/recorded.jsonl").par_lines().flat_map_iter(|line| {
        let line: serde_json::Value = serde_json::from_str(line).unwrap();
        let role = if line["role"] == "producer" { Role::Producer } else { Role::Consumer };
        let version = Version::parse_qualified(line["release"].as_str().unwrap()).unwrap();
        let entries: Vec<(String, String)> = serde_json::from_value(line["settings"].clone()).unwrap();
        check(role, version, &written(&entries))
    });
    assert_none(found.collect());
}

#[test]
fn an_unknown_value_of_a_framework_contradicts_no_known_one() {
    let recorded = Recorded::read();
    let found = recorded.lines.par_iter().flat_map_iter(|line| {
        let (releases, _) = line.runs.last().unwrap();
        check(line.setup.role(), releases.newest().unwrap(), &line.setup.written())
    });
    assert_none(found.collect());
}

/// Streams 4.4.0 throws `ConfigException` for this configuration when nothing replaces the placeholder.
#[test]
fn streams_takes_a_placeholder_literally_only_in_a_complete_configuration() {
    let written = [
        Written::by_entry("processing.guarantee", "exactly_once_v2", 0),
        Written::by_entry("restore.consumer.max.in.flight.requests.per.connection", "${env:X}", 1),
    ];
    let file = File::read(Role::Streams, &written).remove(0);
    for complete in [false, true] {
        let inside = file.on(Version::parse("4.4.0").unwrap(), complete).unwrap();
        let client = inside.clients.iter().find(|client| client.name == "restore-consumer").unwrap();
        assert_eq!(client.refusals.len(), usize::from(complete));
    }
}

/// Releases 3.9.0 to 4.4.0 throw "Path is not supported for `EnvVarConfigProvider`".
#[test]
fn a_client_is_not_said_to_start_if_it_passes_a_path_to_the_environment_provider() {
    let may_fail = |reference| {
        let class = "org.apache.kafka.common.config.provider.EnvVarConfigProvider";
        let written = [
            Written::by_entry("config.providers", "env", 0),
            Written::by_entry("config.providers.env.class", class, 1),
            Written::by_entry("ssl.key.password", reference, 2),
        ];
        let client = resolve(Role::Producer, Version::parse("3.9.0").unwrap(), &written, false).unwrap();
        client.refusals.iter().any(|refusal| refusal.reason == Reason::ConfigProviderFile)
    };
    assert_eq!(["${env:PASSWORD}", "${env:/secrets:PASSWORD}"].map(may_fail), [false, true]);
}
