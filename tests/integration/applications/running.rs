//! Compares `ackward guarantees` with the clients of the running applications in `fixtures/wiring`.

use std::{collections::BTreeMap, fs, path::Path};

use serde::Deserialize;
use serde_json::{Value, json};

use super::{items, text};
use crate::{
    generated::{assert_generated, is_updating},
    project::Project,
    sample::sample_size,
};

#[derive(Deserialize)]
struct Recording {
    name: String,
    files: BTreeMap<String, String>,
    profile: Option<String>,
    variables: BTreeMap<String, Value>,
    clients: Vec<Client>,
}

#[derive(Deserialize)]
struct Client {
    role: String,
    source: String,
    internal: bool,
    guarantees: BTreeMap<String, bool>,
}

#[test]
fn every_real_client_has_a_row_without_a_wrong_cell() {
    let step = if is_updating() { 1 } else { sample_size(11, 1) };
    let mut by_profile: BTreeMap<String, Vec<Recording>> = BTreeMap::new();
    for file in fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures/wiring")).unwrap() {
        let path = file.unwrap().path();
        if path.extension().is_some_and(|extension| extension == "jsonl") {
            let is_quarkus = path.file_name().unwrap().to_string_lossy().starts_with("quarkus");
            for line in fs::read_to_string(path).unwrap().lines().step_by(step) {
                let mut recording: Recording = serde_json::from_str(line).unwrap();
                // A client's settings do not show whether SmallRye keeps the order. `caveats.tsv` records that.
                for client in recording.clients.iter_mut().filter(|_| is_quarkus) {
                    client.guarantees.retain(|name, holds| name != "ordered" || !*holds);
                }
                by_profile
                    .entry(recording.profile.as_deref().unwrap_or("default").into())
                    .or_default()
                    .push(recording);
            }
        }
    }
    assert!(!by_profile.is_empty(), "nothing is recorded");
    let (mut failures, mut remarks) = (Vec::new(), Vec::new());
    for (profile, recordings) in by_profile {
        let project = Project::new();
        for recording in &recordings {
            recording.write(&project);
        }
        let listing = project.json(&format!("guarantees --profile {profile}"));
        for Recording { name, clients, .. } in &recordings {
            let directory = format!("{name}/");
            let rows =
                items(&listing["clients"]).iter().filter(|row| text(&row["path"]).starts_with(&directory));
            let mut rows: Vec<&Value> = rows.filter(|row| row["not_read"].is_null()).collect();
            // The application ran with its variables, so a client's row without them describes another run.
            let is_deployed = |row: &Value| items(&row["environments"]).contains(&json!("service shop"));
            let deployed: Vec<&Value> =
                rows.iter().filter(|row| is_deployed(row)).map(|row| &row["id"]).collect();
            rows.retain(|row| is_deployed(row) || !deployed.contains(&&row["id"]));
            let real: Vec<&Client> = clients.iter().filter(|client| !client.internal).collect();
            match best_pairing(&real, &rows) {
                Some(found) => remarks.extend(found.iter().map(|remark| format!("{name}: {remark}\n"))),
                None => failures.push(name.clone()),
            }
        }
    }
    remarks.sort();
    assert!(failures.is_empty(), "a row is missing or has a wrong cell in {failures:?}");
    if step == 1 {
        assert_generated("tests/integration/applications/running.txt", &remarks.concat());
    } else {
        for remark in &remarks {
            assert!(
                include_str!("running.txt").lines().any(|line| line == remark.trim_end()),
                "new remark: {remark}"
            );
        }
    }
}

impl Recording {
    /// Writes the application, with a Compose service that sets its variables.
    fn write(&self, project: &Project) {
        for (path, contents) in &self.files {
            project.write(&format!("{}/{path}", self.name), contents);
        }
        if !self.variables.is_empty() {
            let compose =
                format!("services:\n  shop:\n    build: .\n    environment: {}\n", json!(self.variables));
            project.write(&format!("{}/compose.yaml", self.name), compose);
            let image = "FROM eclipse-temurin:17\nCOPY target/shop.jar shop.jar\nCMD java -jar shop.jar\n";
            project.write(&format!("{}/Dockerfile", self.name), image);
        }
    }
}

/// Gives each client a row that does not contradict it. Returns the fewest unknown cells and extra rows that
/// remain, or `None` if there is no such pairing.
fn best_pairing(clients: &[&Client], rows: &[&Value]) -> Option<Vec<String>> {
    let Some((client, others)) = clients.split_first() else {
        let file = |row: &Value| text(&row["path"]).rsplit('/').next().unwrap().to_owned();
        return Some(
            rows.iter().map(|row| format!("extra {} in {}", text(&row["role"]), file(row))).collect(),
        );
    };
    let pairings =
        rows.iter().enumerate().filter(|(_, row)| row["role"] == client.role).filter_map(|(index, row)| {
            let mut remarks = Vec::new();
            for (name, holds) in &client.guarantees {
                match row["guarantees"][name].as_bool() {
                    None => remarks.push(format!("unknown {name} of {}", client.source)),
                    Some(listed) if listed != *holds => return None,
                    Some(_) => {}
                }
            }
            remarks.extend(best_pairing(others, &[&rows[..index], &rows[index + 1..]].concat())?);
            Some(remarks)
        });
    pairings.min_by_key(Vec::len)
}
