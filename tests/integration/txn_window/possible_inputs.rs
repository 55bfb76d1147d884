//! Every possible input of a loop counts, until one is named.

use serde_json::Value;

use super::{
    all_text,
    prompt_limits::{CONSUMER, PRODUCER},
    run_in,
};
use crate::{
    hook::{DELETED, outcome, staged},
    project::{Project, failing},
};

const FINDING: &str = "pause-reaches-client-limit producer.properties:3";
const WRITER: &str = "orders/producer.properties";
const BESIDE: &str = "orders/consumer.properties";
const READER: &str = "billing/consumer.properties";
const LONG_SESSION: &str = "session.timeout.ms=210000\n";
const LOOP: &str = "for = 'loop'\n";

/// Returns a saved window with a pause of 180 s. `members` and `keys` are further lines of its two tables.
fn config(members: &str, keys: &str) -> String {
    format!(
        "client = '3.9.1'\n[[pipeline]]\nname = 'orders'\nproducer = '{WRITER}'\n{members}[pipeline.transaction]\n\
         commit-interval = '30s'\ncommit-latency = '12s'\npause = '180s'\n{keys}"
    )
}

fn with_reader(keys: &str) -> String {
    config(&format!("consumer = '{READER}'\n"), keys)
}

fn producer() -> String {
    format!("{PRODUCER}transaction.timeout.ms=450000\nmax.block.ms=210000\ndelivery.timeout.ms=210000\n")
}

fn consumer(group: &str, lines: &str) -> String {
    format!("bootstrap.servers=k:9092\n{}{lines}", CONSUMER.replace("till", group))
}

fn two_services(config: &str, [beside, reader]: [&str; 2]) -> Project {
    Project::repository(&[
        ("ackward.toml", config),
        (WRITER, &producer()),
        (BESIDE, &consumer("orders", beside)),
        (READER, &consumer("billing", reader)),
    ])
}

/// Returns the files whose limits the saved pause reaches.
fn limited_files(project: &Project) -> Vec<String> {
    let report = project.json("txn-window");
    let limits = report["pause_limits"]["limits"].as_array().map_or(&[][..], Vec::as_slice);
    limits.iter().map(|limit| limit["path"].as_str().unwrap().to_owned()).collect()
}

fn help(report: &Value) -> &str {
    report["findings"][0]["help"].as_str().unwrap()
}

#[test]
fn a_name_rules_out_the_other_consumers() {
    for (keys, expected) in [
        (LOOP.to_owned(), &[READER, BESIDE][..]),
        // As release 0.12.0 saved a loop with its consumer.
        (String::new(), &[READER, BESIDE]),
        (format!("{LOOP}input = '{BESIDE}'\n"), &[BESIDE]),
        (format!("input = '{READER}'\n"), &[READER]),
        (format!("{LOOP}input = false\n"), &[]),
        ("for = 'plain'\n".to_owned(), &[]),
    ] {
        let project = two_services(&with_reader(&keys), ["", ""]);
        assert_eq!(limited_files(&project), expected, "{keys}");

        let status = i32::from(!expected.is_empty());
        for command in ["check", "txn-window --check"] {
            let run = project.run_line(command);
            run.assert_status(status);
            assert_eq!(
                all_text(&run).contains("may be the input"),
                expected.len() > 1,
                "{keys}: {}",
                all_text(&run)
            );
        }
    }
}

#[test]
fn the_shortest_poll_interval_of_all_possible_inputs_counts() {
    let short = "session.timeout.ms=10000\nmax.poll.interval.ms=30000\n";
    for lines in [[short, "max.poll.interval.ms=600000\n"], ["", short]] {
        let project = two_services(&with_reader(LOOP).replace("pause", "restart"), lines);
        let report = project.json("check --select transaction-timeout-does-not-fit");

        let file = if lines[0] == short { BESIDE } else { READER };
        assert!(
            help(&report).contains(&format!("for the consumer in {file}; {file} may be the input")),
            "{report}"
        );
    }
}

#[test]
fn only_a_named_input_is_edited() {
    for (keys, is_edited) in [(LOOP.to_owned(), false), (format!("{LOOP}input = '{BESIDE}'\n"), true)] {
        for command in ["check --fix --unsafe-fixes", "txn-window --fix"] {
            let project = two_services(&with_reader(&keys), ["", ""]);
            project.run_line(command).assert_status(i32::from(!is_edited));

            assert_eq!(project.read(BESIDE).contains(LONG_SESSION), is_edited, "{command} {keys}");
            assert_eq!(project.read(READER), consumer("billing", ""), "{command} {keys}");
        }
    }
}

#[test]
fn both_commands_of_the_help_end_the_finding() {
    for answer in [format!("--consumer {BESIDE}"), "--for plain".into()] {
        let project = two_services(&with_reader(LOOP), [LONG_SESSION, ""]);
        let report = project.json("check");
        assert!(
            help(&report).contains(&format!("session.timeout.ms=210000 in {READER} if it is the input")),
            "{report}"
        );

        let (_, rest) = help(&report).split_once("name the input with `ackward ").unwrap();
        let command = rest.split('`').next().unwrap();
        assert!(all_text(&run_in(&project, "--check")).contains(command));

        let command = command.replace("--consumer FILE", &answer);
        project.run_line(&command).assert_status(0);

        project.run_line("check").assert_status(0);
        assert!(project.read("ackward.toml").contains(&format!("consumer = '{READER}'")));
    }
}

#[test]
fn a_window_without_its_input_says_that_those_limits_are_not_checked() {
    for (keys, is_said) in
        [("for = 'loop'\ninput = false\n", true), ("for = 'plain'\ninput = false\n", false)]
    {
        let report = all_text(&run_in(&two_services(&config("", keys), ["", ""]), ""));
        assert_eq!(report.contains("its limits are not checked"), is_said, "{report}");
    }
}

#[test]
fn the_hook_blocks_a_shorter_session_of_each_input_that_counts() {
    for (keys, changed, expected) in [
        (LOOP.to_owned(), BESIDE, FINDING),
        (LOOP.to_owned(), READER, FINDING),
        (format!("{LOOP}input = '{BESIDE}'\n"), BESIDE, FINDING),
        (format!("{LOOP}input = '{BESIDE}'\n"), READER, ""),
    ] {
        let before = [
            ("ackward.toml", &*with_reader(&keys)),
            (WRITER, &producer()),
            (BESIDE, &consumer("a", LONG_SESSION)),
            (READER, &consumer("a", LONG_SESSION)),
        ];
        assert_eq!(outcome(&before, &[(changed, &consumer("a", ""))]), expected, "{keys} {changed}");
    }
}

#[test]
fn a_newly_possible_input_gets_only_a_notice() {
    let before = [
        ("ackward.toml", &*config("", LOOP)),
        (WRITER, &producer()),
        (BESIDE, &consumer("orders", LONG_SESSION)),
        (READER, &consumer("billing", "")),
    ];
    let added = ("ackward.toml", &*with_reader(LOOP));
    assert_eq!(outcome(&before, &[added]), "gate-weakened");

    let without_input = [before[0], before[1], before[3]];
    assert_eq!(outcome(&without_input, &[(BESIDE, &consumer("orders", ""))]), "gate-weakened");

    // The same change also takes the session from the old input.
    let shorter = (BESIDE, &*consumer("orders", ""));
    assert_eq!(outcome(&before, &[added, shorter]), format!("{FINDING}, gate-weakened"));

    // A file that replaces the only one is still the only possible input.
    let renamed = [(BESIDE, DELETED), ("orders/input.properties", shorter.1)];
    assert_eq!(outcome(&before, &renamed), FINDING);
}

#[test]
fn ruling_out_the_input_weakens_the_gate() {
    let before = [
        ("ackward.toml", &*config("", LOOP)),
        (WRITER, &producer()),
        (BESIDE, &consumer("orders", LONG_SESSION)),
    ];

    for (keys, expected) in [
        ("for = 'loop'\ninput = false\n", "gate-weakened"),
        ("for = 'plain'\n", "gate-weakened"),
        ("for = 'loop'\ninput = 'orders/consumer.properties'\n", ""),
    ] {
        assert_eq!(outcome(&before, &[("ackward.toml", &config("", keys))]), expected, "{keys}");
    }
}

#[test]
fn a_moved_input_is_an_error_that_save_repairs() {
    let input = consumer("orders", LONG_SESSION);
    let before = [
        ("ackward.toml", &*config("", &format!("{LOOP}input = '{BESIDE}'\n"))),
        (WRITER, &producer()),
        (BESIDE, &input),
        (READER, &consumer("billing", "")),
    ];
    let project = staged(&before, &[(BESIDE, DELETED), ("orders/input.properties", &input)]);

    let run = project.run_line("check");
    assert!(
        run.status == 2 && all_text(&run).contains("write `input = \"orders/input.properties\"`"),
        "{}",
        run.err
    );

    run_in(&project, "--save").assert_status(0);
    assert!(project.read("ackward.toml").contains("input = \"orders/input.properties\""));
    assert_eq!(failing(&project, "check"), [""; 0]);
}

#[test]
fn an_input_is_a_path_or_false() {
    let run = two_services(&config("", "input = true\n"), ["", ""]).run_line("check");
    assert!(
        run.status == 2 && all_text(&run).contains("the path of a consumer's file, or false"),
        "{}",
        run.err
    );
}

#[test]
fn ruling_out_the_possible_inputs_leaves_a_consumer_of_the_writers_own_file() {
    const APPLICATION: &str = "orders/application.properties";
    let project =
        two_services(&with_reader("for = 'spring'\ninput = false\n").replace(WRITER, APPLICATION), ["", ""]);
    project.write(APPLICATION, format!("{}spring.kafka.consumer.group-id=orders\n", super::SPRING));

    let report = all_text(&run_in(&project, ""));
    assert!(report.contains("spring.kafka.consumer.properties.session.timeout.ms=210000"), "{report}");
    assert!(!report.contains("may be the input") && !report.contains("limits are not checked"), "{report}");
}

#[test]
fn every_consumer_beside_the_only_producer_is_a_possible_input_unless_one_is_named_like_it() {
    const AUDIT: &str = "orders/audit.properties";
    for (first, expected) in
        [("orders/input.properties", &[AUDIT, "orders/input.properties"][..]), (BESIDE, &[BESIDE])]
    {
        let project = Project::repository(&[
            ("ackward.toml", &config("", LOOP)),
            (WRITER, &producer()),
            (first, &consumer("orders", "")),
            (AUDIT, &consumer("audit", "")),
            ("orders/remote.properties", &consumer("remote", "").replace("k:9092", "other:9092")),
        ]);
        assert_eq!(limited_files(&project), expected);

        // A hook may name any one of these files.
        for path in expected {
            assert!(
                failing(&project, &format!("check {path}"))
                    .iter()
                    .any(|finding| finding.starts_with("pause-")),
                "{path}"
            );
        }
    }
}

#[test]
fn a_second_producer_takes_only_the_consumer_that_is_named_like_it() {
    const INPUT: &str = "orders/input.properties";
    let project = Project::repository(&[
        ("ackward.toml", &config("", LOOP)),
        (WRITER, &producer()),
        (INPUT, &consumer("orders", "")),
        ("orders/audit-producer.properties", "bootstrap.servers=k:9092\nacks=all\n"),
        ("orders/audit-consumer.properties", &consumer("audit", "")),
    ]);
    assert_eq!(limited_files(&project), [INPUT]);
    for path in [WRITER, INPUT] {
        let findings = failing(&project, &format!("check {path}"));
        assert!(findings.iter().any(|finding| finding.starts_with("pause-")), "{path}");
    }
}

#[test]
fn a_second_path_replaces_the_saved_input() {
    for saved in [format!("input = '{READER}'\n"), "input = false\n".into()] {
        let project = two_services(&config("", &format!("{LOOP}{saved}")), ["", LONG_SESSION]);
        run_in(&project, &format!("{WRITER} --check")).assert_status(0);
        run_in(&project, &format!("{WRITER} {BESIDE} --check")).assert_status(1);

        run_in(&project, &format!("{WRITER} {BESIDE} --save")).assert_status(0);
        assert!(project.read("ackward.toml").contains(&format!("input = \"{BESIDE}\"")));
    }
}

#[test]
fn naming_another_consumer_weakens_the_gate_but_renaming_its_file_does_not() {
    let named = |file: &str| config("", &format!("{LOOP}input = '{file}'\n"));
    let input = consumer("orders", LONG_SESSION);
    let before = [
        ("ackward.toml", &*named(BESIDE)),
        (WRITER, &producer()),
        (BESIDE, &input),
        (READER, &consumer("billing", LONG_SESSION)),
    ];

    assert_eq!(outcome(&before, &[("ackward.toml", &named(READER))]), "gate-weakened");
    let renamed = "orders/input.properties";
    assert_eq!(
        outcome(&before, &[("ackward.toml", &named(renamed)), (BESIDE, DELETED), (renamed, &input)]),
        ""
    );
}
