//! Compares the producer of a dynamic destination with the running applications in `fixtures/wiring/bridges`.

use std::{collections::BTreeMap, fs, path::Path};

use serde::Deserialize;

use super::text;
use crate::project::Project;

const PROPERTIES: &str = "src/main/resources/application.properties";

#[derive(Deserialize)]
struct Recording {
    name: String,
    acks: String,
    files: BTreeMap<String, String>,
}

impl Recording {
    fn all(version: &str) -> Vec<Self> {
        let path = Path::new(env!("CARGO_MANIFEST_DIR"))
            .join(format!("fixtures/wiring/bridges/spring-{version}.jsonl"));
        fs::read_to_string(path).unwrap().lines().map(|line| serde_json::from_str(line).unwrap()).collect()
    }

    fn project(&self) -> Project {
        let project = Project::new();
        for (path, contents) in &self.files {
            project.write(path, contents);
        }
        project
    }

    fn has_acks_all(&self) -> bool {
        matches!(&*self.acks, "-1" | "all")
    }
}

#[test]
fn the_row_has_the_acks_of_the_running_producer() {
    for version in ["2.7.18", "3.5.7", "4.0.10"] {
        for recording in Recording::all(version) {
            let rows = recording.project().json("guarantees");

            let answer = &rows["clients"][0]["guarantees"]["acks-all"];
            assert_eq!(*answer, recording.has_acks_all(), "{} on {version}", recording.name);
        }
    }
}

#[test]
fn the_help_names_a_property_that_the_binder_applies() {
    let (strong, weak): (Vec<_>, Vec<_>) =
        Recording::all("3.5.7").into_iter().partition(Recording::has_acks_all);
    assert_eq!(weak.len(), 2);

    for recording in weak {
        let report = recording.project().json("check --require acks-all --select requirement-not-met");

        let help = text(&report["findings"][0]["help"]);
        let line = help.split([' ', ';']).nth(1).unwrap();
        assert!(strong.iter().any(|other| other.files[PROPERTIES].contains(line)), "{help}");
    }
}
