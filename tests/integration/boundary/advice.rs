//! The advice for a reader names a key that reaches all of its consumers, and the step that auto-commit leaves.

use crate::project::{Project, unwrapped};

const WRITER: (&str, &str) =
    ("tills/producer.properties", "bootstrap.servers=k:9092\ntransactional.id=till\n");
const SINK: (&str, &str) =
    ("sinks/archive.properties", "name=archive\nconnector.class=FileStreamSink\ntopics=sales\n");
const COMMIT: &str = "auto-commit, the code must commit its offsets";

/// Returns a project whose pipeline has the first of `files` as its reader.
fn pipeline(files: &[(&str, &str)]) -> Project {
    let config = format!(
        "client = '3.9.1'\n[[pipeline]]\nname = 'sales'\nproducer = '{}'\nconsumer = '{}'\n",
        WRITER.0, files[0].0
    );
    Project::with(&[&[WRITER, ("ackward.toml", &config)], files].concat())
}

#[test]
fn the_summary_and_a_pipeline_name_the_step_unless_the_framework_commits() {
    let spring = "spring.kafka.consumer.group-id=a\nspring.kafka.consumer.enable-auto-commit=true\n";
    for (reader, has_step) in [
        (("a/consumer.properties", "bootstrap.servers=k:9092\ngroup.id=a\n"), true),
        (
            ("a/consumer.properties", "bootstrap.servers=k:9092\ngroup.id=a\nenable.auto.commit=false\n"),
            false,
        ),
        (("a/application.properties", spring), false),
    ] {
        for project in [Project::with(&[WRITER, reader]), pipeline(&[reader])] {
            let out = unwrapped(&project.run_line("").out);

            assert!(out.contains("level=read_committed"), "{out}");
            assert_eq!(out.contains(COMMIT), has_step, "{out}");
            assert!(out.split("help:").all(|help| help.matches(COMMIT).count() <= 1), "{out}");
        }
    }
}

#[test]
fn the_summary_has_the_step_of_a_reader_that_it_only_counts() {
    let spring = "spring.kafka.consumer.group-id=a\nspring.kafka.consumer.enable-auto-commit=true\n";
    let project = Project::with(&[
        WRITER,
        ("a/application.properties", spring),
        ("b/application.properties", spring),
        ("c/application.properties", spring),
        ("z/consumer.properties", "bootstrap.servers=k:9092\ngroup.id=z\n"),
    ]);

    let out = unwrapped(&project.run_line("").out);
    assert!(out.contains("a, b, c and 1 more") && out.contains(COMMIT), "{out}");
}

#[test]
fn the_fix_for_streams_reaches_its_global_and_restore_consumers() {
    for lines in [
        "",
        "main.consumer.isolation.level=read_uncommitted",
        "main.consumer.isolation.level=read_uncommitted\nconsumer.isolation.level=read_uncommitted",
        "main.consumer.isolation.level=read_uncommitted\nisolation.level=read_committed",
    ] {
        let text = format!("bootstrap.servers=k:9092\napplication.id=prices\n{lines}\n");
        let project = pipeline(&[("prices/streams.properties", &text)]);
        project.run_line("--fix --unsafe-fixes").assert_status(0);

        let report = project.json("effective prices");
        let consumers =
            report["files"].as_array().unwrap().iter().filter(|client| client["role"] == "consumer");
        let reads: Vec<_> = consumers.map(|client| &client["clients"][0]["guarantees"]["reads"]).collect();
        assert_eq!(reads, ["committed"; 3], "{lines}");
    }
}

#[test]
fn the_advice_for_a_sink_has_the_prefix_of_an_override() {
    let worker = "bootstrap.servers=k:9092\ngroup.id=w\nconfig.storage.topic=c\nconsumer.isolation.level=read_uncommitted\n";
    let out = unwrapped(&pipeline(&[SINK, ("sinks/worker.properties", worker)]).run_line("").out);
    assert!(out.contains("set consumer.override.isolation.level=read_committed"), "{out}");

    let plain_worker = worker.replace("consumer.isolation.level=read_uncommitted\n", "");
    let out = unwrapped(
        &Project::with(&[WRITER, SINK, ("sinks/worker.properties", &plain_worker)]).run_line("").out,
    );
    assert!(
        out.contains("read_committed (in Connect, under `consumer.") && out.contains("`consumer.override.`)"),
        "{out}"
    );
}
