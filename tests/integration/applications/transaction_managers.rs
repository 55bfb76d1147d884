//! `transaction-id-prefix` takes `@Transactional` away from the database.

use std::{collections::BTreeMap, fs, path::Path};

use serde::Deserialize;

use super::{items, text};
use crate::project::Project;

const FEES: &str = "src/main/java/shop/Fees.java";
const PROPERTIES: &str = "src/main/resources/application.properties";

/// An application in `fixtures/wiring/managers`.
#[derive(Deserialize)]
struct Recording {
    name: String,
    rows: u32,
    error: String,
    files: BTreeMap<String, String>,
}

impl Recording {
    fn all(version: &str) -> Vec<Self> {
        let path = Path::new(env!("CARGO_MANIFEST_DIR"))
            .join(format!("fixtures/wiring/managers/spring-{version}.jsonl"));
        fs::read_to_string(path).unwrap().lines().map(|line| serde_json::from_str(line).unwrap()).collect()
    }

    fn project(&self) -> Project {
        Project::with(&self.files.iter().map(|(path, text)| (&**path, &**text)).collect::<Vec<_>>())
    }
}

fn jdbc_project() -> Project {
    Recording::all("3.5.7").iter().find(|one| one.name == "jdbc").unwrap().project()
}

fn message(project: &Project, arguments: &str) -> Option<String> {
    let report = project.json(&format!("check {arguments}"));
    let found =
        items(&report["findings"]).iter().find(|one| one["rule"] == "database-transaction-manager-lost");
    found.map(|finding| text(&finding["message"]).into())
}

#[test]
fn findings_match_the_running_applications() {
    for version in ["2.3.12.RELEASE", "2.7.18", "3.5.7", "4.2.0"] {
        for recording in Recording::all(version) {
            let message = message(&recording.project(), ".").unwrap_or_default();
            assert_eq!(
                [message.contains("does not roll back"), message.contains("cannot choose")],
                [recording.rows > 0, recording.error == "NoUniqueBeanDefinitionException"],
                "{} on {version}",
                recording.name
            );
        }
    }
}

#[test]
fn it_is_reported_from_any_file() {
    let project = jdbc_project();
    for path in [FEES, PROPERTIES] {
        assert!(message(&project, path).unwrap().contains("Fees.java:12"), "{path}");
    }
}

#[test]
fn a_write_is_followed_into_a_repository() {
    let project = jdbc_project();
    let fees = project.read(FEES).replace("final JdbcTemplate", "final Ledger").replace(".update(", ".add(");
    project.write(FEES, fees);
    for (call, is_reported) in [("update", true), ("queryForList", false)] {
        let ledger = format!(
            "package shop;\nclass Ledger {{ JdbcTemplate jdbc; void add(String sql) {{ jdbc.{call}(sql); }} }}"
        );
        project.write("src/main/java/shop/Ledger.java", ledger);
        assert_eq!(message(&project, ".").is_some(), is_reported);
    }
}

#[test]
fn an_outcome_that_is_not_proved_is_not_reported() {
    let dependency = |group: &str, artifact: &str| {
        format!(
            "<dependency><groupId>{group}</groupId><artifactId>{artifact}</artifactId></dependency></dependencies>"
        )
    };
    for (path, old, new) in [
        (FEES, "@Transactional", "@Transactional(\"kafka\")"),
        (FEES, "@Transactional", "@Transactional(readOnly = true)"),
        (FEES, "@Transactional", "// @Transactional"),
        (FEES, "@Service", ""),
        (FEES, "database.update", "database.queryForList"),
        (PROPERTIES, "producer.transaction-id-prefix", "producer.properties.transactional.id"),
        (PROPERTIES, "\n", "\nspring.config.import=configserver:\n"),
        (PROPERTIES, "\n", "\nspring.autoconfigure.exclude=shop.Other\n"),
        ("pom.xml", "starter-jdbc", "starter-web"),
        ("pom.xml", "</dependencies>", &dependency("com.shop", "base")),
        ("pom.xml", "</dependencies>", &dependency("org.springframework.boot", "spring-boot-starter-jooq")),
        ("pom.xml", "<parent><groupId>org.springframework.boot", "<parent><groupId>com.shop"),
    ] {
        let project = jdbc_project();
        project.write(path, project.read(path).replacen(old, new, 1));
        assert_eq!(message(&project, "."), None, "{new}");
    }
}
