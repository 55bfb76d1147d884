//! Replays the client settings that real frameworks built from random projects.
//! `tests/harness/applications/run` records them, and sets `ACKWARD_RECORDINGS` to replay new ones.
//!
//! A project passes if each of its clients has the same effective configuration as a plain file with the
//! recorded settings. Other tests check plain files against the released jars.

use std::{collections::BTreeMap, env, fmt::Write, fs, path::PathBuf};

use serde::Deserialize;
use serde_json::Value;

use super::{items, text};
use crate::{project::Project, sample::one_in};

#[derive(Deserialize)]
struct Recording {
    framework: String,
    version: String,
    client: String,
    files: BTreeMap<String, String>,
    profiles: Vec<String>,
    /// The container's environment variables, if the application runs in a container.
    variables: Option<Value>,
    /// The settings of each client, by its role and its channel or binding.
    #[serde(default)]
    clients: BTreeMap<String, BTreeMap<String, String>>,
    fails: Option<String>,
}

/// The keys to compare: all those set by the projects or frameworks, except the value (de)serializer, which
/// Quarkus infers from code.
const KEYS: &str = "acks,auto.commit.interval.ms,auto.offset.reset,batch.size,bootstrap.servers,buffer.memory,\
    compression.type,enable.auto.commit,enable.idempotence,fetch.max.wait.ms,group.id,isolation.level,key.deserializer,\
    key.serializer,linger.ms,max.poll.interval.ms,max.poll.records,reconnect.backoff.max.ms,retries,security.protocol,\
    ssl.enabled.protocols,ssl.endpoint.identification.algorithm,transactional.id";

#[test]
fn client_settings_match_the_real_frameworks() {
    let fixtures = || PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("fixtures/applications/recorded");
    // New recordings from the harness are replayed in full.
    let step = if env::var_os("ACKWARD_RECORDINGS").is_some() { 1 } else { 13 };
    let mut batches: BTreeMap<String, Vec<Recording>> = BTreeMap::new();
    for file in fs::read_dir(env::var_os("ACKWARD_RECORDINGS").map_or_else(fixtures, PathBuf::from)).unwrap()
    {
        for line in one_in(step, fs::read_to_string(file.unwrap().path()).unwrap().lines()) {
            let recording: Recording = serde_json::from_str(line).unwrap();
            batches
                .entry(format!("--client {} --profile {}", recording.client, recording.profiles.join(",")))
                .or_default()
                .push(recording);
        }
    }
    let total: usize = batches.values().map(Vec::len).sum();
    let mut disagreements: Vec<String> =
        batches.iter().flat_map(|(flags, batch)| replay(flags, batch)).collect();
    disagreements.sort_by_key(String::len);
    assert!(total > 0, "nothing is recorded");
    assert!(
        disagreements.is_empty(),
        "{} of {total} projects disagree\n{}",
        disagreements.len(),
        disagreements.join("\n")
    );
}

fn replay(flags: &str, batch: &[Recording]) -> Vec<String> {
    let project = Project::repository(&[]);
    for (index, recording) in batch.iter().enumerate() {
        write_recording(&project, index, recording);
    }
    // The clients below each numbered directory.
    let effective = |arguments: &str| {
        let mut clients = vec![Vec::new(); batch.len()];
        for client in items(&project.json(&format!("effective {arguments} {flags} --keys {KEYS}"))["files"]) {
            clients[text(&client["path"]).split('/').nth(1).unwrap().parse::<usize>().unwrap()]
                .push(client.clone());
        }
        clients
    };
    // Naming a main file leaves out the files that no active document imports, which are checked on their own.
    let paths = batch.iter().enumerate().map(|(index, recording)| {
        let is_main = |path: &&String| {
            path.starts_with(if recording.framework == "quarkus" {
                "config/application."
            } else {
                "src/main/resources/application."
            })
        };
        format!("projects/{index}/{}", recording.files.keys().find(is_main).map_or("", String::as_str))
    });
    let mut actual = effective(&paths.collect::<Vec<_>>().join(" "));
    for (clients, recording) in actual.iter_mut().zip(batch) {
        clients
            .retain(|client| text(&client["name"]).starts_with("service") == recording.variables.is_some());
    }
    let roles = ["producer", "consumer"]
        .into_iter()
        .filter(|_| batch.iter().any(|recording| recording.fails.is_none()));
    let expected: Vec<_> = roles.map(|role| effective(&format!("{role} --role {role}"))).collect();
    let check = |(index, recording): (usize, &Recording)| {
        let expected: Vec<&Value> = expected.iter().flat_map(|role| &role[index]).collect();
        assert_eq!(expected.len(), recording.clients.len());
        let difference = match &recording.fails {
            // The file could be in another jar or directory, so it is reported without predicting a failure.
            Some(cause) if cause.starts_with("ConfigDataResourceNotFound") => {
                let report = project.json(&format!("check projects/{index} {flags}"));
                (!report["not_checked"].to_string().contains("could not be read from this module"))
                    .then(|| cause.clone())
            }
            // An environment variable could define the placeholder, so its value is unknown.
            Some(cause) if cause.contains("Could not resolve") => {
                let mut settings =
                    actual[index].iter().flat_map(|client| items(&client["clients"][0]["settings"]));
                (!settings.any(|setting| setting["origin"] == "written" && setting["value"].is_null()))
                    .then(|| cause.clone())
            }
            Some(cause) => {
                let refuses = |client: &Value| client["clients"][0]["construction"]["outcome"] == "refuses";
                (actual[index].is_empty() || !actual[index].iter().all(refuses))
                    .then(|| format!("fails with {cause}"))
            }
            // Next to the binder's producer, Spring Boot may have a transactional one, which is not recorded.
            None if recording.framework != "spring" && actual[index].len() > expected.len() => {
                Some("too many clients".into())
            }
            None => expected.iter().find_map(|expected| first_difference(expected, &actual[index])),
        };
        let mut report =
            format!("=== {} {} {flags}: {}\n", recording.framework, recording.version, difference?);
        recording.files.iter().for_each(|(path, text)| write!(report, "-- {path}\n{text}").unwrap());
        report.extend(recording.variables.iter().map(|variables| format!("-- variables\n{variables}\n")));
        Some(report)
    };
    batch.iter().enumerate().filter_map(check).collect()
}

fn write_recording(project: &Project, index: usize, recording: &Recording) {
    for (path, text) in &recording.files {
        project.write(&format!("projects/{index}/{path}"), text);
    }
    if recording.framework == "spring" {
        let build = format!("plugins {{ id 'org.springframework.boot' version '{}' }}\n", recording.version);
        let binder =
            "dependencies { implementation 'org.springframework.cloud:spring-cloud-stream-binder-kafka' }\n";
        project.write(&format!("projects/{index}/build.gradle"), &(build + binder));
    }
    if let Some(variables) = &recording.variables {
        project.write(&format!("projects/{index}/Dockerfile"), "FROM eclipse-temurin:17-jre\n");
        project.write(
            &format!("projects/{index}/compose.yaml"),
            format!("services:\n  app:\n    build: .\n    environment: {variables}\n"),
        );
    }
    for (client, settings) in &recording.clients {
        let (role, name) = client.split_once(' ').unwrap_or((client, ""));
        // The recording has the factory's settings. The listener container adds this default.
        let mut plain = String::from(if client == "consumer" { "enable.auto.commit=false\n" } else { "" });
        // Micronaut's listener adds a group.
        if recording.framework == "micronaut" && role == "consumer" && !settings.contains_key("group.id") {
            plain.push_str("group.id=${GROUP}\n");
        }
        for (key, value) in settings {
            let value = match &**key {
                // Spring appends a counter to the prefix.
                "transactional.id" => value.replace("-0", "-"),
                "group.id" if value.ends_with("UUID") || value.matches('-').count() == 4 => {
                    "${RANDOM}".into()
                }
                _ => value.clone(),
            };
            writeln!(plain, "{key}={value}").unwrap();
        }
        project.write(&format!("{role}/{index}/client_{name}.properties"), &plain);
    }
}

fn first_difference(expected: &Value, actual: &[Value]) -> Option<String> {
    let (role, name) = (text(&expected["role"]), text(&expected["path"]).split(['_', '.']).nth(1).unwrap());
    let is_same = |client: &&Value| client["role"] == role && text(&client["name"]).ends_with(name);
    let Some(actual) = actual.iter().find(is_same) else { return Some(format!("no {role} {name}")) };
    let real = &expected["clients"][0]["construction"];
    let [expected, actual] = [expected, actual].map(|client| {
        let (run, start) = (&client["clients"][0], &client["clients"][0]["construction"]);
        // If an import was not read, the same failure is reported but is not certain.
        let has_same_reason =
            client["open"].is_array() && real["outcome"] == "refuses" && start["reason"] == real["reason"];
        let values = items(&run["settings"]).iter().map(|setting| {
            // A project with an unresolved optional import ran without that file.
            let value = setting.get("fallback").unwrap_or(&setting["value"]);
            format!("{}={value}", text(&setting["key"]))
        });
        values
            .chain([format!("refuses={}", start["outcome"] == "refuses" || has_same_reason)])
            .collect::<Vec<_>>()
    });
    let first = expected.iter().zip(&actual).find(|(expected, actual)| expected != actual);
    first.map(|(expected, actual)| format!("{role} {name} has {expected}, not {actual}"))
}
