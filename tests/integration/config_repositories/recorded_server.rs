//! Replays what Spring Cloud Config's server and client made of generated repositories.
//! `tests/harness/config_server/run record` records them.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::Path,
};

use serde::Deserialize;
use serde_json::{Value, json};

use crate::{project::Project, sample::one_in};

type Texts = BTreeMap<String, String>;

const KEYS: &str = "acks,batch.size,group.id,linger.ms,max.poll.records,retries";

#[derive(Deserialize)]
struct Recording {
    files: Texts,
    /// The environment variables of the module's container.
    variables: Texts,
    requests: Vec<Request>,
}

/// An application with its active profiles, and the settings that its clients got.
#[derive(Deserialize)]
struct Request {
    application: String,
    profiles: Vec<String>,
    producer: Texts,
    consumer: Texts,
}

#[test]
fn repositories_are_stacked_as_the_real_server_stacks_them() {
    replay("repositories.jsonl", 210, 210);
}

#[test]
fn imported_files_rank_as_in_the_real_client() {
    replay("import.jsonl", 28, 1);
}

#[test]
fn bootstrap_files_rank_as_in_the_real_client() {
    replay("bootstrap.jsonl", 14, 1);
}

/// Compares `count` projects, of which each run of ackward reads `batch_size` as separate repositories.
fn replay(name: &str, count: usize, batch_size: usize) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures/oracle/config-server").join(name);
    let text = fs::read_to_string(path).unwrap();
    assert_eq!(text.lines().count(), count);
    let step = if count > 100 { 23 } else { 5 };
    let recordings: Vec<_> =
        one_in(step, (1..).zip(text.lines().map(|line| serde_json::from_str(line).unwrap()))).collect();
    let differences = recordings.chunks(batch_size).flat_map(first_differences);
    let disagreements: Vec<_> =
        differences.map(|(line, difference)| format!("{name}:{line}: {difference}")).collect();
    assert!(
        disagreements.is_empty(),
        "{} of {} projects disagree\n{}",
        disagreements.len(),
        recordings.len(),
        disagreements.join("\n")
    );
}

/// The first difference of each numbered recording. ackward runs once for each set of profiles.
fn first_differences(recordings: &[(usize, Recording)]) -> BTreeMap<usize, String> {
    let project = Project::new();
    let mut runs: BTreeMap<String, Vec<_>> = BTreeMap::new();
    for (number, recording) in recordings {
        recording.write(|path, text| project.write(&format!("{number}/{path}"), text));
        for request in &recording.requests {
            let profiles =
                if request.profiles.is_empty() { "default".into() } else { request.profiles.join(",") };
            runs.entry(profiles).or_default().push((*number, recording, request));
        }
    }
    let mut differences = BTreeMap::new();
    for (profiles, requests) in runs {
        let directories: BTreeSet<_> = requests.iter().map(|(number, ..)| number.to_string()).collect();
        let paths = Vec::from_iter(directories).join(" ");
        let report = project
            .json(&format!("effective {paths} --client 3.9.1 --complete --keys {KEYS} --profile {profiles}"));
        let mut clients: BTreeMap<usize, Vec<Value>> = BTreeMap::new();
        for client in report["files"].as_array().unwrap() {
            let (number, _) = client["path"].as_str().unwrap().split_once('/').unwrap();
            let mut client = client.clone();
            // The projects of a batch share application names, which ackward then follows with a directory.
            if recordings.len() > 1 {
                client["service"] = json!(client["service"].as_str().unwrap().split(" (").next());
            }
            clients.entry(number.parse().unwrap()).or_default().push(client);
        }
        for (number, recording, request) in requests {
            if let Some(difference) = recording.compare(request, clients.entry(number).or_default()) {
                differences
                    .entry(number)
                    .or_insert_with(|| format!("{} with {profiles}: {difference}", request.application));
            }
        }
    }
    differences
}

impl Recording {
    fn compare(&self, request: &Request, clients: &[Value]) -> Option<String> {
        let is_application =
            |service: &Value| self.requests.iter().any(|other| *service == other.application);
        if let Some(extra) = clients.iter().find(|client| !is_application(&client["service"])) {
            return Some(format!("unexpected service {} in {}", extra["service"], extra["path"]));
        }
        [("producer", &request.producer), ("consumer", &request.consumer)].into_iter().find_map(
            |(role, real)| {
                let is_requested = |client: &&Value| {
                    let is_container =
                        client["name"].as_str().is_some_and(|name| name.starts_with("service"));
                    client["service"] == request.application
                        && client["role"] == role
                        && (is_container || self.variables.is_empty())
                };
                let found: Vec<Texts> = clients.iter().filter(is_requested).map(explicit_settings).collect();
                (!matches!(&found[..], [only] if only == real))
                    .then(|| format!("the {role} has {real:?}, not {found:?}"))
            },
        )
    }

    /// Writes the files, and adds the build files and the container that the harness does without.
    fn write(&self, write: impl Fn(&str, &str)) {
        write(".git/HEAD", "");
        for (path, text) in &self.files {
            write(path, text);
        }
        let has = |prefix: &str| self.files.keys().any(|path| path.starts_with(prefix));
        if has("server/") {
            write("server/build.gradle", &build_file(&["cloud:spring-cloud-config-server:4.3.0"]));
        }
        if has("module/") {
            let mut libraries = vec!["kafka:spring-kafka", "cloud:spring-cloud-starter-config:4.3.0"];
            if has("module/src/main/resources/bootstrap.") {
                libraries.push("cloud:spring-cloud-starter-bootstrap:4.3.0");
            }
            write("module/build.gradle", &build_file(&libraries));
        }
        if !self.variables.is_empty() {
            let (name, variables) = (&self.requests[0].application, json!(self.variables));
            write("module/Dockerfile", "FROM eclipse-temurin:17-jre\n");
            write(
                "module/compose.yaml",
                &format!("services:\n  {name}:\n    build: .\n    environment: {variables}\n"),
            );
        }
    }
}

fn build_file(libraries: &[&str]) -> String {
    let lines: Vec<_> = libraries
        .iter()
        .map(|library| format!("  implementation 'org.springframework.{library}'\n"))
        .collect();
    format!(
        "plugins {{ id 'org.springframework.boot' version '3.5.7' }}\ndependencies {{\n{}}}\n",
        lines.concat()
    )
}

/// The settings that are not known to have their default. An unknown value equals no recorded one.
fn explicit_settings(client: &Value) -> Texts {
    let settings = client["clients"][0]["settings"].as_array().unwrap().iter();
    let explicit = settings.filter_map(|setting| {
        let value = match setting["value"].as_str() {
            _ if setting["may_change"] == true || setting.get("fallback").is_some() => "unknown",
            _ if setting["origin"] == "default" => return None,
            Some("-1") if setting["key"] == "acks" => "all",
            value => value.unwrap_or("unknown"),
        };
        Some((setting["key"].as_str().unwrap().to_owned(), value.to_owned()))
    });
    explicit.collect()
}
