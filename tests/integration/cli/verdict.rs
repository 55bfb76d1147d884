//! The summary that ends the output of `check`, and the notes with and without `-v`.

use crate::{
    generated::assert_snapshot,
    project::{MISSPELT, PRODUCER, Project, Run, unwrapped},
};

fn gradle_build_file(release: &str) -> String {
    format!("dependencies {{ implementation 'org.apache.kafka:kafka-clients:{release}' }}\n")
}

/// Runs the command `line` and returns its standard output with wrapped lines joined.
fn unwrapped_output(project: &Project, line: &str) -> String {
    project.run_line(line).out.replace("\n  ", " ")
}

#[test]
fn a_clean_run_lists_its_clients_and_shows_details_only_if_verbose() {
    let project = Project::repository(&[
        ("build.gradle", &gradle_build_file("3.9.1")),
        ("application.properties", "spring.kafka.producer.acks=all\nspring.kafka.consumer.group-id=g\n"),
        ("application-prod.properties", "spring.kafka.bootstrap-servers=a:9092,b:9092\n"),
        ("src/test/resources/producer.properties", PRODUCER),
        ("a/ksql.properties", "ksql.service.id=a\n"),
        ("b/ksql.properties", "ksql.service.id=b\n"),
    ]);
    let transcript = ["", "-v", "--format concise", "--quiet"].map(|flags| {
        let Run { out, err, .. } = project.run_line(flags);
        format!("$ {flags}\n{err}{out}").replace(" \n", "\n")
    });
    assert_snapshot(
        transcript.concat(),
        snapbox::str![[r#"
$
No findings in 1 producer (idempotent) and 1 consumer on kafka-clients 3.9.1.
2 files were not checked. Use -v for details.
$ -v
note: a/ksql.properties has settings that were not checked (ksqlDB): ksql.service.id on line 1 is a setting of another product
note: b/ksql.properties has settings that were not checked (ksqlDB): ksql.service.id on line 1 is a setting of another product
note: 3 files were read as kafka-clients 3.9.1 (build.gradle:1: kafka-clients is 3.9.1)
No findings in 1 producer (idempotent) and 1 consumer on kafka-clients 3.9.1.
2 files were not checked.
$ --format concise
note: 2 files were not checked (ksqlDB); use -v for details
$ --quiet

"#]],
    );
}

#[test]
fn a_producer_is_reported_as_idempotent_only_if_that_is_certain() {
    let project = Project::repository(&[
        ("new/build.gradle", &gradle_build_file("3.9.1")),
        ("new/producer.properties", PRODUCER),
        ("old/build.gradle", &gradle_build_file("2.8.2")),
        ("old/producer.properties", PRODUCER),
        ("open/build.gradle", &gradle_build_file("3.9.1")),
        ("open/application.properties", "spring.kafka.producer.acks=${ACKS}\n"),
        ("guessed/producer.properties", PRODUCER),
        ("unpinned/requirements.txt", "kafka-python\n"),
        ("unpinned/app.py", "from kafka import KafkaProducer\nKafkaProducer(bootstrap_servers='b:9092')\n"),
    ]);
    for (arguments, expected) in [
        ("new", "1 producer (idempotent) on kafka-clients 3.9.1."),
        ("old", "1 producer (not idempotent and not acks-all)"),
        ("new old", "2 producers (1 not idempotent and not acks-all, 1 idempotent)"),
        ("new --client 3.0.0..3.0.2", "1 producer (not idempotent on 3.0.0)"),
        ("open", "1 producer (with unknown idempotence)"),
        ("guessed", "1 producer (with unknown idempotence).\nAssumed kafka-clients"),
        ("unpinned", "1 producer (idempotent).\nAssumed kafka-python"),
        (".", "5 producers (1 not idempotent and not acks-all, 2 with unknown idempotence, 2 idempotent)"),
    ] {
        // The brackets leave out what a finding says.
        let flags = "--ignore client-release-unknown,idempotence-default-not-applied";
        let text = unwrapped_output(&project, &format!("{arguments} {flags}"));
        assert!(text.contains(expected), "{arguments}: {text}");
    }
    assert!(project.run(&["unpinned", "-v"]).line().contains("is not pinned"));
    assert!(project.run(&["--format", "json"]).err.contains("which is assumed"));
}

#[test]
fn the_summary_mentions_available_fixes_and_incomplete_runs() {
    let project = Project::with(&[("a.properties", MISSPELT), ("b.properties", PRODUCER)]);
    let text = unwrapped_output(&project, "--client 3.9.1");
    assert!(text.contains("Found 1 warning in 1 file. Checked 2 producers"), "{text}");
    assert!(text.ends_with("1 finding can be fixed with --fix --unsafe-fixes.\n"), "{text}");
    let text = unwrapped_output(&project, "b.properties missing.properties --client 3.9.1");
    assert!(text.ends_with("The check is incomplete because of errors.\n"), "{text}");
}

#[test]
fn a_broker_in_a_container_needs_no_client_release() {
    let compose =
        "services:\n  kafka:\n    image: apache/kafka:3.9.1\n    environment:\n      KAFKA_NODE_ID: 1\n";
    let run = Project::with(&[("compose.yaml", compose)]).run(&[]);
    assert_eq!((run.err.as_str(), run.out.contains("1 file")), ("", true), "{}", run.out);
    let project = Project::with(&[("compose.yaml", &compose.replace("3.9.1", "latest"))]);
    assert_eq!(project.run(&[]).err, "");
    assert_eq!(
        project.run(&["-v"]).line(),
        "note: the release of a broker is unknown, so the newest is assumed"
    );
}

#[test]
fn notes_wrap_only_if_the_width_is_known() {
    let project = Project::with(&[("a.properties", PRODUCER)]);
    let plain = project.run(&["-v"]);
    let wrapped = Run::of(project.command(&["-v"]).env("COLUMNS", "50"), b"").err;
    assert!(wrapped.lines().all(|line| line.len() <= 50), "{wrapped}");
    assert_eq!(wrapped.replace("\n  ", " ").trim_end(), plain.line());
}

#[test]
fn the_assumed_release_is_named_even_if_the_role_is_unknown() {
    let out =
        Project::with(&[("kafka.properties", "bootstrap.servers=k:1\nclient.id=a\n")]).run_line("check").out;
    assert!(out.contains("\nAssumed kafka-clients "), "{out}");
}

#[test]
fn every_command_names_an_assumed_release_once_and_last() {
    let project = Project::repository(&[("producer.properties", "transactional.id=a\nlinger.ms=soon\n")]);
    for line in
        ["check", "check -v", "check --format concise", "effective", "guarantees", "simulate", "txn-window"]
    {
        let arguments: Vec<_> = line.split(' ').chain(["producer.properties"]).collect();
        let log = std::fs::File::create(project.path().join("output")).unwrap();
        let mut command = project.command(&arguments);
        command
            .stdin(std::process::Stdio::null())
            .stdout(log.try_clone().unwrap())
            .stderr(log)
            .status()
            .unwrap();
        let text = project.read("output");
        let first = text.lines().position(|line| line.contains("ssumed kafka-clients"));
        // The summary ends with its next step.
        let from_end = if line == "check" { 2 } else { 1 };
        assert_eq!(first, Some(text.lines().count() - from_end), "{line}:\n{text}");
    }
}

#[test]
fn every_format_explains_what_was_not_checked_in_the_same_words() {
    let project = Project::repository(&[
        ("send.ts", "import { Kafka } from 'kafkajs';\nnew Kafka({}).producer();\n"),
        ("kafka.properties", "bootstrap.servers=k:9092\n"),
    ]);
    let print = |line: &str| {
        let run = project.run_line(&format!("{line} --require idempotent"));
        unwrapped(&(run.out + &run.err))
    };
    for plain in
        ["no setting shows whether it is a producer", "KafkaJS client in code that ackward cannot analyse"]
    {
        for line in [
            "check -v",
            "check --format github",
            "check --format markdown",
            "guarantees -v",
            "guarantees --format html",
            "check --format json",
            "guarantees --format json",
            "guarantees --format csv",
        ] {
            let text = print(line);
            assert!(text.contains(plain), "{line}: {text}");
        }
    }
}

#[test]
fn the_summary_has_one_next_step_and_standard_error_repeats_nothing() {
    let project =
        Project::repository(&[("build.gradle", &gradle_build_file("$undefined").replace('\'', "\""))]);
    let steps = [
        ("a.properties", "bootstrap.servers=k:9092\ntransactional.id=a", "", "txn-window"),
        ("b.properties", "bootstrap.servers=k:9092\nsecurity.protocol=SSL", "", "--role"),
        ("c.properties", PRODUCER, "--require idempotent", "`exclude`"),
        ("d.properties", MISSPELT, "--require idempotent", "--fix"),
    ];
    for (index, (path, text, flags, step)) in steps.iter().enumerate() {
        project.write(path, text);
        let run = project.run_line(flags);
        let summary = run.out.rsplit("\n\n").next().unwrap().replace("\n  ", " ");
        let parts: Vec<_> = summary.lines().rev().collect();
        assert!(parts.len() <= 4 && parts[0].contains(step) && parts[1].starts_with("Assumed"), "{summary}");
        // From the third file on, a finding asks for the release instead.
        assert_eq!((summary.matches("--client").count(), &*run.err), (usize::from(index < 2), ""));
        assert_eq!(summary.contains("role"), index > 0, "{summary}");
        assert_eq!(
            summary.contains("1 file was checked only for connection settings"),
            index > 1,
            "{summary}"
        );
        let verbose = project.run_line(&format!("{flags} -v")).out;
        for (.., earlier) in &steps[..index] {
            assert!(!summary.contains(earlier) && verbose.contains(earlier), "{earlier}: {summary}");
        }
    }
}

#[test]
fn the_result_claims_only_what_holds_for_all_its_clients() {
    let project = Project::repository(&[
        ("known/build.gradle", &gradle_build_file("3.9.1")),
        ("known/a.properties", PRODUCER),
        ("known/b.properties", "bootstrap.servers=k:9092\ntransactional.id=a"),
        ("old/build.gradle", &gradle_build_file("3.5.1")),
        ("old/a.properties", PRODUCER),
        ("guessed/a.properties", PRODUCER),
    ]);
    for (arguments, expected) in [
        ("known", "2 producers (idempotent) on kafka-clients 3.9.1.\n"),
        ("known old", "3 producers (idempotent).\n"),
        ("known guessed", "3 producers (2 idempotent).\n"),
        ("guessed --require idempotent", "Checked 1 producer.\n"),
    ] {
        let text = unwrapped_output(&project, arguments);
        assert!(text.contains(expected), "{arguments}: {text}");
    }
}

#[test]
fn only_a_producer_that_retries_is_said_to_write_duplicates() {
    let binder =
        "spring.cloud.stream.kafka.binder.brokers=k\nspring.cloud.stream.bindings.a-out-0.destination=a\n";
    for (name, text, duplicates) in [
        ("producer.properties", "acks=1\n", true),
        ("producer.properties", "acks=1\nretries=0\n", false),
        ("application.properties", binder, true),
    ] {
        let run = Project::with(&[(name, text)]).run_line("--client 3.9.1");
        assert_eq!(run.out.contains("etries can write duplicates"), duplicates, "{}", run.out);
    }
}

#[test]
fn an_address_in_a_template_of_source_code_is_called_a_client_in_code() {
    let settings = "KAFKA = {\n    'bootstrap.servers': '{{ kafka_servers }}',\n}\n";
    let run = Project::repository(&[("settings.py.j2", settings)]).run_line("check --format json");
    assert!(run.out.contains("Kafka client in code that ackward cannot analyse"), "{}", run.out);
}

#[test]
fn the_sentence_about_duplicates_names_a_producer_that_is_not_required_to_be_idempotent() {
    let opted_out = "bootstrap.servers=k:9092\nenable.idempotence=false\n";
    let project = Project::repository(&[
        ("ackward.toml", "client = '3.9.1'\n"),
        ("a/producer.properties", PRODUCER),
        ("b/producer.properties", opted_out),
        ("c/producer.properties", opted_out),
        ("src/test/resources/producer.properties", opted_out),
    ]);
    let text = unwrapped(&project.run_line("check").out);
    assert!(text.contains("duplicates from the producer in b/producer.properties and 1 more;"), "{text}");

    let accepted = opted_out.replace("enable", "# ackward: ignore[requirement-not-met] only metrics\nenable");
    project.write("b/producer.properties", &accepted);
    project.write("c/producer.properties", &accepted);
    let text = project.run_line("check --require idempotent").out;
    assert!(text.starts_with("No findings") && !text.contains("duplicates"), "{text}");
}

#[test]
fn the_brackets_have_only_what_no_finding_says() {
    let address = "bootstrap.servers=k:9092\n";
    let project = Project::repository(&[
        ("weak/producer.properties", &format!("{address}acks=1\n")),
        ("broken/producer.properties", &format!("{address}linger.ms=soon\n")),
        ("guessed/producer.properties", PRODUCER),
        ("transactional/producer.properties", &format!("{address}transactional.id=a\n")),
        ("misspelt/producer.properties", &format!("{address}enable.idempotence=false\nlingr.ms=5\n")),
        ("committed/consumer.properties", &format!("{address}group.id=a\nisolation.level=read_committed\n")),
        ("plain/consumer.properties", &format!("{address}group.id=b\nenable.auto.commit=true\n")),
    ]);

    for (arguments, expected) in [
        ("weak broken guessed transactional", "Checked 4 producers (1 transactional)."),
        ("weak misspelt", "Checked 2 producers (1 not idempotent)."),
        ("committed plain", "Checked 2 consumers (1 auto-commit)."),
    ] {
        let text = unwrapped_output(&project, arguments);
        assert!(text.contains(expected), "{arguments}: {text}");
    }
}
