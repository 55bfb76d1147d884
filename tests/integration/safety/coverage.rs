//! Which files a run reads, skips, or lists as not checked.

use super::{INVALID, check, field_values, run_git};
use crate::project::{Project, Run};

#[test]
fn hidden_directories_and_tracked_files_are_read() {
    let files =
        [".k8s/a.properties", ".venv/b.properties", "gen/tracked.properties", "gen/untracked.properties"];
    let project = Project::with(&files.map(|name| (name, INVALID)));
    project.write(".gitignore", b"gen/\n");
    run_git(&project, &["init", "-q"]);
    run_git(&project, &["add", "-f", files[2]]);
    assert_eq!(field_values(&check(&project, &[]), "findings", "path"), [files[0], files[2]]);
}

#[test]
fn a_note_explains_why_git_cannot_list_tracked_files() {
    let project = Project::with(&[("a.properties", "acks=all\n"), ("tracked.properties", INVALID)]);
    run_git(&project, &["init", "-q"]);
    run_git(&project, &["add", "."]);
    project.write(".git/index", b"damaged");
    assert_eq!(check(&project, &[]).err, "", "nothing is ignored, so git is not needed");

    project.write(".gitignore", b"tracked.*\n");
    let note = "note: .: ignored files are skipped even if git tracks them: git";
    let run = check(&project, &[]);
    assert!(run.line().starts_with(note) && run.line().contains("index"), "{}", run.err);
    let run = Run::of(project.command(&["--client", "3.9.1"]).env("PATH", project.path()), b"");
    assert_eq!(run.line(), format!("{note} cannot be run: command not found"));
}

#[test]
fn unsupported_sources_and_templates_are_listed_as_not_checked() {
    let project = Project::with(&[
        ("producer.properties", "acks=all\n"),
        ("main.rs", "config.set(\"bootstrap.servers\", brokers);\n"),
        ("other.rs", "// Kafka is elsewhere\n"),
        ("sink.xml.j2", "<property name=\"bootstrap.servers\" value=\"{{ brokers }}\"/>\n"),
        ("README.md", INVALID),
        ("tox.ini", "[testenv]\ndeps =\n    kafka-python\npassenv = KAFKA_VERSION\n"),
    ]);
    let run = check(&project, &[]);
    run.assert_status(0);
    assert_eq!(field_values(&run, "not_checked", "path"), ["main.rs", "sink.xml.j2"]);
    assert!(project.run(&[]).out.replace("\n  ", " ").contains("2 files were not checked"));
}

#[test]
fn exclude_applies_to_directories_and_named_files() {
    let project =
        Project::with(&["a.properties", "b.properties", "old/c.properties"].map(|name| (name, INVALID)));
    let run = check(&project, &["--exclude", "./old/", "--exclude", "b.*"]);
    assert_eq!(field_values(&run, "files", "path"), ["a.properties"]);
    assert_eq!(check(&project, &["old/c.properties", "--exclude", "old"]).status, 0);
    assert_eq!(check(&project, &["--exclude", "{a"]).status, 2);
}

#[test]
fn many_overrides_keep_their_order_anchors_and_negations() {
    let block =
        |paths: &str, client: &str| format!("[[override]]\npaths = [{paths}]\nclient = \"{client}\"\n");
    let mut config: String = (0..20).map(|index| block(&format!("\"/s{index}/\""), "3.0.0")).collect();
    config += &block("\"s1/*.properties\", \"!b.properties\"", "3.1.0");
    let project = Project::with(
        &["s1/a.properties", "s1/b.properties", "x/s1/c.properties"].map(|name| (name, INVALID)),
    );
    project.write("ackward.toml", format!("client = \"3.9.1\"\n{config}").as_bytes());
    let report = project.run(&["--format", "json"]).json();
    assert_eq!(
        [0, 1, 2].map(|file| report["files"][file]["clients"][0].as_str().unwrap()),
        ["3.1.0", "3.0.0", "3.9.1"]
    );
}

#[cfg(unix)]
#[test]
fn a_fifo_with_the_name_of_a_related_file_is_not_opened() {
    let project = Project::with(&[("application-p.yml", "spring.kafka.producer.acks: 7\n")]);
    let mut mkfifo = std::process::Command::new("mkfifo");
    assert!(
        mkfifo.args(["pom.xml", "application.yml"]).current_dir(project.path()).status().unwrap().success()
    );
    project.run(&[]).assert_status(1);
}

#[test]
fn an_invalid_line_in_gradle_properties_does_not_hide_the_release() {
    let project = Project::with(&[
        (
            "build.gradle",
            "dependencies { implementation \"org.apache.kafka:kafka-clients:$kafkaVersion\" }\n",
        ),
        ("gradle.properties", "home=C:\\users\nkafkaVersion : 3.\\\n  6.1\n"),
        ("producer.properties", INVALID),
    ]);
    assert_eq!(project.run(&["--format", "json"]).json()["files"][0]["clients"][0], "3.6.1");
}

#[test]
fn an_unrelated_list_item_does_not_hide_connectors() {
    let list =
        r#"[{}, {"connector.class": "a.Sink", "topics": "t", "consumer.override.max.poll.records": "x"}]"#;
    assert_eq!(check(&Project::with(&[("connectors.json", list)]), &[]).status, 1);
}

/// Uses an overlong path to make the directory unreadable, because root bypasses permission checks.
#[cfg(unix)]
#[test]
fn an_unreadable_directory_fails_the_run_unless_it_is_excluded() {
    let project = Project::with(&[("producer.properties", "acks=all\n"), ("pgdata/base", "")]);
    let [data, outer] = ["pgdata", "outer"].map(|name| project.path().join(name));
    for _ in 0..25 {
        std::fs::create_dir(&outer).unwrap();
        std::fs::rename(&data, outer.join("d".repeat(200))).unwrap();
        std::fs::rename(&outer, &data).unwrap();
    }
    assert_eq!(check(&project, &[]).status, 2);
    assert_eq!(check(&project, &["--exclude", "pgdata/"]).status, 0);
    project.write("ackward.toml", b"exclude = [\"pgdata/\"]\n");
    assert_eq!(check(&project, &[]).status, 0);
}

#[test]
fn a_negated_exclusion_may_start_with_a_dot_in_the_flag_and_in_the_configuration() {
    let weak = "bootstrap.servers=a:9092,b:9092\nacks=1\n";
    let project = Project::repository(&[("a-producer.properties", weak), ("b-producer.properties", weak)]);
    let by_flag = project.run_line("--exclude *.properties --exclude !./a-producer.properties").out;
    project.write("ackward.toml", "exclude = ['*.properties', '!./a-producer.properties']");
    for out in [by_flag, project.run_line("check").out] {
        assert!(out.contains("a-producer.properties") && !out.contains("b-producer.properties"), "{out}");
    }
}
