//! Which of the client's limits the dialogue's plan writes, and which it leaves as lines to paste.

use super::{
    PRODUCER,
    prompt::{LIMITS, PLAN, SAVE, TIMEOUT, accept_all, converse},
    prompt_limits::{CONSUMER, INPUTS, PAUSE},
    reach::{SHARED, TILL, client, module, writer},
};
use crate::project::Project;

/// Accepts the whole plan for a pause of 3 min. Returns the output before the question.
fn accept_plan(project: &Project, arguments: &str) -> String {
    let output = accept_all(project, &format!("{arguments} {INPUTS}"), "3m");
    output.split_once(PLAN).expect(&output).0.to_owned()
}

#[test]
fn a_poll_interval_is_raised_unless_a_flag_gives_it() {
    let consumer = format!("bootstrap.servers=k:9092\n{CONSUMER}max.poll.interval.ms=120000\n");

    for (flag, interval) in [("", 270_000), ("--max-poll-interval 100s", 120_000)] {
        let project = Project::repository(&[
            ("ackward.toml", "client = '3.9.1'\n"),
            ("producer.properties", PRODUCER),
            ("consumer.properties", &consumer),
        ]);

        let plan =
            accept_plan(&project, &format!("producer.properties consumer.properties --for loop {flag}"));
        let line = format!("max.poll.interval.ms={interval}\n");
        assert!(project.read("consumer.properties").contains(&line), "{plan}");
        assert!(project.read("producer.properties").contains("max.block.ms=210000"), "{plan}");
    }
}

#[test]
fn the_plan_shows_the_lines_for_a_json_file_and_for_a_consumer_without_a_file() {
    let json = r#"{"bootstrap.servers":"k:9092","transactional.id":"t"}"#;
    let project = Project::repository(&[("producer.json", json)]);

    let plan = accept_plan(&project, "--producer producer.json --for loop --client 3.9.1");
    assert!(plan.contains(r#""max.block.ms": "210000""#), "{plan}");
    assert!(plan.contains("consumer session.timeout.ms=210000"), "{plan}");
    assert!(!project.read("producer.json").contains("210000"), "{plan}");
}

#[test]
fn a_declared_file_gets_its_limits_unless_a_later_file_replaces_one() {
    let file = "till/application.properties";

    for (files, is_written) in [
        ("'common.properties', '{service}/application.properties'", true),
        ("'{service}/application.properties', 'common.properties'", false),
    ] {
        let project = Project::repository(&[("common.properties", "max.block.ms=10000\n"), (file, PRODUCER)]);
        project.write("ackward.toml", format!("[[properties]]\nfiles = [{files}]\n"));

        let plan = accept_plan(&project, &format!("{file} --for plain"));
        assert_eq!(project.read(file).contains("max.block.ms=210000"), is_written, "{plan}");
    }
}

#[test]
fn a_limit_in_code_is_a_line_to_paste_and_is_not_written_to_the_loaded_file() {
    let loader = client("out", "KafkaProducer", &[("max.block.ms", "10000")]);

    for (in_file, gets_other_limit) in [("", false), ("max.block.ms=300000\n", true)] {
        let project = module(&format!("transactional.id=a\n{in_file}"), &[("Till", &loader)]);

        let plan = accept_plan(&project, &format!("--producer {SHARED} --for plain"));
        let text = project.read(SHARED);
        assert!(plan.contains(r#"outSettings.put("max.block.ms", "210000");"#), "{plan}");
        assert!(!text.contains("max.block.ms=210000"), "{plan}");
        assert_eq!(text.contains("delivery.timeout.ms=210000"), gets_other_limit, "{plan}");
    }
}

#[test]
fn a_prefixed_session_leaves_no_line_to_paste_if_it_is_enough_for_the_streams_code() {
    let lines = "application.id=till\nprocessing.guarantee=exactly_once_v2\n";

    // A session needs a margin of at least one heartbeat.
    for (heartbeat, is_enough) in [("3000", true), ("60000", false)] {
        let settings = [("session.timeout.ms", "180000"), ("heartbeat.interval.ms", heartbeat)];
        let project = module(lines, &[("Till", &client("app", "KafkaStreams", &settings))]);

        let plan = accept_plan(&project, &format!("--streams {SHARED}"));
        assert!(project.read(SHARED).contains("main.consumer.session.timeout.ms="), "{plan}");
        assert_eq!(plan.contains("Set these lines"), !is_enough, "{plan}");
    }
}

#[test]
fn the_plan_names_another_client_whose_limit_it_would_lower() {
    let default = "outSettings.put(\"max.block.ms\", \"900000\");\noutSettings.load";
    let audit = client("out", "KafkaProducer", &[]).replace("outSettings.load", default);
    let project = module("", &[("Till", &writer("till")), ("Audit", &audit)]);

    let plan = accept_plan(&project, &format!("{TILL} --for plain"));
    assert!(plan.contains("would also change the producer in src/main/java/Audit.java"), "{plan}");
    assert!(!project.read(SHARED).contains("max.block.ms"), "{plan}");
}

#[test]
fn one_input_gets_its_session_although_the_file_of_another_is_ignored() {
    let input = |name: &str| {
        let consumer =
            client(name, "KafkaConsumer", &[]).replace("kafka.properties", &format!("{name}.properties"));
        format!("{consumer}{name}.poll(1); out.sendOffsetsToTransaction(offsets, {name}.groupMetadata());\n")
    };
    let project = module("", &[("Till", &[writer("till"), input("sales"), input("refunds")].concat())]);
    let files = ["src/main/resources/sales.properties", "src/main/resources/refunds.properties"];
    for file in files {
        project.write(file, format!("bootstrap.servers=k:9092\n{CONSUMER}"));
    }
    project.write(".gitignore", "refunds.properties");

    let plan = accept_plan(&project, &format!("{TILL} --for loop"));
    assert_eq!(files.map(|file| project.read(file).contains("session.timeout.ms")), [true, false], "{plan}");
    assert!(plan.contains("Set these lines") && plan.contains("session.timeout.ms=210000"), "{plan}");
}

#[test]
fn the_timeout_of_librdkafka_is_not_offered_again_as_a_limit() {
    let project = Project::repository(&[
        ("ackward.toml", "client = 'librdkafka-2.6.1'\n"),
        ("producer.properties", &format!("{PRODUCER}message.timeout.ms=50000\n")),
    ]);

    let replies = [PAUSE, (PLAN, "some"), (TIMEOUT, ""), (LIMITS, ""), (SAVE, "")];
    let (_, output) = converse(&project, &format!("producer.properties --for plain {INPUTS}"), &replies);
    assert!(output.contains("The client's limits are message.timeout.ms."), "{output}");
}
