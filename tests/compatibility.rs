//! Baselines, suppression comments, rule ids and presets of released versions keep working.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    process::Command,
};

use ackward::{
    project::preset::Preset,
    render::check::{JudgedFile, Report},
};
use serde_json::{Value, json};
use tempfile::TempDir;

const BASELINE: &str = "ackward-baseline.json";

/// Each released commit, with the mistakes in its project that it did not report.
const RELEASES: [(&str, &[&str]); 3] = [
    (
        "f210034",
        &[
            "1.1.0/bootstrap-servers-missing-0-complete/producer.properties retries-left-at-zero",
            "3.9.1/session-timeout-above-default-maximum-0/consumer.properties idle-connection-below-request-timeout",
        ],
    ),
    ("cc7fb8a", &[]),
    ("a4be2af", &[]),
];

struct Project(TempDir);

impl Project {
    fn new() -> Self {
        Self(tempfile::tempdir().expect("a temporary directory"))
    }

    fn unpack(commit: &str, name: &str) -> Self {
        let files: BTreeMap<String, String> =
            serde_json::from_str(&fixture(commit, name)).expect("texts by path");
        files.iter().fold(Self::new(), |project, (path, text)| project.with(path, text))
    }

    fn with(self, path: &str, text: &str) -> Self {
        let path = self.0.path().join(path);
        fs::create_dir_all(path.parent().expect("a parent")).expect("a writable directory");
        fs::write(path, text).expect("a writable file");
        self
    }

    fn read(&self, path: &str) -> String {
        fs::read_to_string(self.0.path().join(path)).expect("a readable file")
    }

    /// The standard output of a command that did its work.
    fn output(&self, args: &[&str]) -> String {
        let mut command = Command::new(env!("CARGO_BIN_EXE_ackward"));
        let output = command.current_dir(&self.0).args(args).output().expect("ackward runs");
        assert!(matches!(output.status.code(), Some(0 | 1)), "{}", String::from_utf8_lossy(&output.stderr));
        String::from_utf8(output.stdout).expect("UTF-8")
    }

    fn json(&self, args: &[&str]) -> Value {
        serde_json::from_str(&self.output(&[args, &["--format", "json"]].concat())).expect("JSON")
    }

    /// Each warning and error as `path rule`.
    fn failures(&self, args: &[&str]) -> Vec<String> {
        let report = self.json(args);
        assert_ne!(report["summary"]["files"], 0);
        let findings = report["findings"].as_array().expect("a list").iter();
        findings
            .filter(|finding| finding["severity"] != "info")
            .map(|finding| format!("{} {}", finding["path"], finding["rule"]).replace('"', ""))
            .collect()
    }
}

fn fixture(commit: &str, name: &str) -> String {
    fs::read_to_string(format!("fixtures/compat/{commit}/{name}")).expect("a fixture")
}

fn items<'a>(object: &'a Value, field: &str) -> impl Iterator<Item = &'a Value> + use<'a> {
    object[field].as_array().unwrap_or_else(|| panic!("no list `{field}`")).iter()
}

/// The result of `effective`, in the format of `clients.tsv`.
fn effective_clients(project: &Project) -> Vec<String> {
    let keys = "acks,enable.idempotence,enable.auto.commit,isolation.level";
    let text = |value: &Value| value.as_str().unwrap_or("?").to_owned();
    let mut rows = Vec::new();
    for file in items(&project.json(&["effective", "--keys", keys]), "files") {
        for client in items(file, "clients") {
            let fields =
                [&file["path"], &file["role"], &client["client"], &client["construction"]["outcome"]];
            let settings =
                items(client, "settings").map(|one| format!("{}={}", text(&one["key"]), text(&one["value"])));
            let row = format!("{}\t{}", fields.map(text).join("\t"), Vec::from_iter(settings).join(" "));
            rows.push(row.trim_end().to_owned());
        }
    }
    rows
}

#[test]
fn every_command_finds_the_released_clients_under_every_preset() {
    for (commit, _) in RELEASES {
        let recorded = fixture(commit, "clients.tsv");
        for preset in Preset::ALL {
            let project = Project::unpack(commit, "project.json");
            let config = project.read("ackward.toml");
            let overrides = &config[config.find("[[").unwrap()..];
            let project = project.with("ackward.toml", &format!("preset = '{}'\n{overrides}", preset.name));
            let context = format!("{commit} under {}", preset.name);
            // The first preset reads only the Java client, and does not check Spring's conversion of values.
            let is_newer =
                |row: &str| row.contains("\tlibrdkafka-") || row.contains("/spring-value-invalid-");
            let is_compared = |row: &&str| preset.name != "2026.1" || !is_newer(row);
            let (found, expected) =
                (effective_clients(&project), Vec::from_iter(recorded.lines().filter(is_compared)));
            assert_eq!(
                Vec::from_iter(found.iter().map(String::as_str).filter(is_compared)),
                expected,
                "{context}"
            );

            let paths = |report: &Value| -> BTreeSet<String> {
                items(report, "files").map(|file| file["path"].as_str().unwrap().to_owned()).collect()
            };
            let upgrade = project.json(&["upgrade", "--from", "2.8.2", "--to", "3.0.0"]);
            let simulate = project.output(&["simulate", "--fault", "lost-ack"]);
            let (checked, upgraded) = (paths(&project.json(&["check"])), paths(&upgrade));
            for row in expected.iter().filter(|row| {
                row.contains("/producer.properties\tproducer\t") && !row.contains("\tlibrdkafka-")
            }) {
                let path = row.split('\t').next().unwrap();
                assert!(
                    checked.contains(path) && upgraded.contains(path) && simulate.contains(path),
                    "{context}: {path}"
                );
            }
        }
    }
}

#[test]
fn commands_read_and_edit_a_directory_under_every_preset() {
    for preset in Preset::ALL {
        let project = Project::new()
            .with("ackward.toml", &format!("preset = '{}'\nclient = '3.9.1'", preset.name))
            .with("a/producer.properties", "bootstrap.servers=b:9092\n")
            .with(
                "b/producer.properties",
                "bootstrap.servers=b:9092\nacks='1'\ntransaction.timeout.ms=5000\n",
            )
            .with(".hidden/producer.properties", "acks=1\n");
        let files = |command| items(&project.json(&[command]), "files").count();
        let expected = if preset.name == "2026.1" { 2 } else { 3 };
        assert_eq!([files("check"), files("effective")], [expected; 2], "{}", preset.name);

        let simulation = project.json(&["simulate", "a", "--fault", "lost-ack", "--client", "2.8.2"]);
        assert_eq!(simulation["runs"][0]["copies"], 2, "{}", preset.name);

        // The second fix is only found after the first.
        project.output(&["b", "--fix", "--unsafe-fixes"]);
        assert!(project.read("b/producer.properties").contains("acks=all\n"), "{}", preset.name);
        project.output(&["upgrade", "a", "--from", "2.8.2", "--to", "3.9.1", "--pin", "--fix"]);
        assert!(project.read("a/producer.properties").contains("acks=1\n"), "{}", preset.name);
        let diff = project.output(&["diff", "a/producer.properties", "b/producer.properties"]);
        assert!(diff.contains("enable.idempotence"), "{}: {diff}", preset.name);
    }
}

#[test]
fn released_baselines_cover_unchanged_files() {
    for (commit, missed) in RELEASES {
        let project = Project::unpack(commit, "project.json").with(BASELINE, &fixture(commit, BASELINE));
        assert_eq!(project.failures(&["--baseline", BASELINE]), missed, "{commit}");
    }
}

#[test]
fn released_suppressions_cover_unchanged_files() {
    for (commit, missed) in RELEASES {
        assert_eq!(Project::unpack(commit, "suppressed.json").failures(&[]), missed, "{commit}");
    }
}

#[test]
fn a_baseline_of_another_version_covers_only_the_recorded_value() {
    let entry = json!({"path": "p.properties", "rule": "idempotence-silently-off", "role": "producer", "keys": {"acks": "1"}, "new": 1});
    let baseline = json!({"version": 1, "findings": [entry], "new": 1}).to_string();
    for (text, reported) in [("acks=1", 0), ("acks=0", 1), ("acks=1\nacks=0", 2)] {
        let project = Project::new().with(BASELINE, &baseline).with("p.properties", text);
        assert_eq!(project.failures(&["--baseline", BASELINE]).len(), reported, "{text}");
    }
}

#[test]
fn a_removed_id_stands_for_its_own_findings_only() {
    let project = Project::new()
        .with("producer.properties", "acks=2")
        .with("worker.properties", "group.id=c\nconfig.storage.topic=t\nproducer.acks=2");
    assert_eq!(
        project.failures(&["--select", "client-value-refused"]),
        ["worker.properties value-not-accepted"]
    );
    let plain = ["producer.properties value-not-accepted"];
    assert_eq!(project.failures(&["--ignore", "client-value-refused"]), plain);
    let others = "connect-task-refuses,connect-value-refused,list-empty,streams-exactly-once-contradicted";
    assert_eq!(project.failures(&["--select", others]), [""; 0]);
    assert_eq!(project.with("ackward.toml", "severity.client-value-refused = 'info'").failures(&[]), plain);
}

#[test]
fn a_pinned_preset_gets_no_new_rule_and_no_raised_severity() {
    let streams = "application.id=a\nbootstrap.servers=b:9092\nprocessing.guarantee=exactly_once_v2\n\
                   main.consumer.isolation.level=read_uncommitted";
    let project = Project::new()
        .with("ackward.toml", "client = '3.0.0'")
        .with("p.properties", "acks=all")
        .with("s.properties", streams);
    let new_rule = "s.properties exactly-once-reads-uncommitted";
    assert_eq!(project.failures(&[]), ["p.properties idempotence-default-not-applied", new_rule]);
    assert_eq!(project.failures(&["--select", "group:streams"]), [new_rule]);

    let project = project.with("ackward.toml", "client = '3.0.0'\npreset = '2026.1'");
    for args in [&[][..], &["--select", "all"], &["--select", "group:streams"], &["--preview"]] {
        assert_eq!(project.failures(args), [""; 0], "{args:?}");
    }
    assert_eq!(project.failures(&["--select", "exactly-once-reads-uncommitted"]), [new_rule]);
}

#[test]
fn reports_keep_their_first_paths() {
    let report: Report = ackward::lint::lint("p.properties", "acks=1", "3.9.1").unwrap();
    let file: &JudgedFile = &report.files[0];
    assert_eq!(file.role, "producer");
}

/// 0.1 reported a conflict between a profile and its base file in the profile.
#[test]
fn a_finding_that_moved_to_the_base_file_stays_covered() {
    let (profile, rule) = ("application-p.properties", "idempotence-without-acks-all");
    let key = "spring.kafka.producer.properties.enable.idempotence";
    let entry =
        json!({"path": profile, "rule": rule, "role": "producer", "keys": {"acks": null, key: "true"}});
    let project = Project::new()
        .with("application.properties", "spring.kafka.producer.acks=1")
        .with(profile, &format!("{key}=true"))
        .with(BASELINE, &json!({"version": 1, "findings": [entry]}).to_string());
    assert_eq!(project.failures(&["--select", rule]).len(), 1);
    assert_eq!(project.failures(&["--select", rule, "--baseline", BASELINE]), [""; 0]);
    let project = project.with(profile, &format!("# ackward: ignore[{rule}] accepted\n{key}=true"));
    assert_eq!(project.failures(&["--select", rule]), [""; 0]);
}
