//! `--show-settings` describes what a real check loads.

use ackward::version::{Version, VersionSet};

use crate::{
    project::{PRODUCER, Project, Run},
    snapshots::corpus::read_directory,
};

/// Returns the values in the rows of one setting.
fn shown(project: &Project, arguments: &[&str], setting: &str) -> Vec<String> {
    let out = Run::of(project.command(&["--show-settings"]).args(arguments).env("COLUMNS", "300"), b"")
        .completed()
        .out;
    let rows = out.lines().filter_map(|line| line.trim_start().strip_prefix(setting)?.strip_prefix("  "));
    rows.map(|row| row.trim().split("  ").next().unwrap().into()).collect()
}

#[test]
fn the_releases_agree_with_the_json_of_check() {
    let mut projects = vec![Project::repository(&[
        ("python/requirements.txt", "confluent-kafka==2.3.0"),
        ("python/send.py", "from confluent_kafka import Producer\nProducer({'bootstrap.servers': 'k:9092'})"),
        ("go/go.mod", "module a\nrequire github.com/twmb/franz-go v1.18.0"),
        (
            "go/a.go",
            "package a\nimport \"github.com/twmb/franz-go/pkg/kgo\"\nfunc A() { kgo.NewClient(kgo.DisableIdempotentWrite()) }",
        ),
    ])];
    for name in ["inputs", "manual", "platform", "shop"] {
        let project = Project::repository(&[]);
        for (path, text) in read_directory(&format!("fixtures/{name}")) {
            project.write(&path, text);
        }
        projects.push(project);
    }
    for project in projects {
        let report = project.json("check");
        let files = report["files"].as_array().unwrap();
        assert!(files.len() > 1, "{report}");
        // ackward.toml has no client, and is listed only if a finding points at it.
        for file in files.iter().filter(|file| file["path"] != "ackward.toml") {
            let path = file["path"].as_str().unwrap();
            let checked: VersionSet = file["clients"]
                .as_array()
                .unwrap()
                .iter()
                .map(|name| Version::parse_qualified(name.as_str().unwrap()).unwrap())
                .collect();
            let mut releases = shown(&project, &[path], "client");
            releases.dedup();
            assert_eq!(releases, [checked.to_string()], "{path}");
        }
    }
}

#[test]
fn a_shared_file_has_the_release_of_each_client() {
    let config = "client = '3.9.1'\n[[properties]]\nfiles = ['common.properties', '{service}/producer.properties']\n\
                  [[override]]\npaths = ['billing/**']\nclient = '2.8.2'";
    let project = Project::repository(&[
        ("ackward.toml", config),
        ("common.properties", PRODUCER),
        ("billing/producer.properties", "client.id=billing"),
    ]);
    assert_eq!(shown(&project, &["common.properties"], "client"), ["2.8.2"]);
    project.write("orders/producer.properties", "client.id=orders");
    assert_eq!(shown(&project, &["common.properties"], "client"), ["2.8.2", "3.9.1"]);
}

#[test]
fn untracked_files_do_not_count_with_tracked() {
    let project = Project::with(&[("ackward.toml", "client = '3.9.1'"), ("a/old.properties", PRODUCER)]);
    project.commit();
    project.write("a/ackward.toml", "client = '2.8.2'");
    project.write("a/new.properties", PRODUCER);
    for (arguments, release, state) in [
        (&["a/new.properties"][..], "2.8.2", "read"),
        (&["a/new.properties", "--tracked"], "3.9.1", "skipped"),
        (&["a/old.properties", "--tracked"], "3.9.1", "read"),
    ] {
        assert_eq!(shown(&project, arguments, "client"), [release]);
        assert_eq!(shown(&project, arguments, "if not named"), [state]);
    }
}
