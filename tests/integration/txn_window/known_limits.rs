//! Only a limit that the client is known to have fails a window, and only a chosen client gets a higher one.

use super::{PRODUCER, SPRING, all_text, dialogue::transcript, run_in};
use crate::project::{Project, failing, unwrapped};

const RAISED: &str = "transaction.timeout.ms=450000\nmax.block.ms=210000\ndelivery.timeout.ms=210000\n";
const CONSUMER: &str =
    "bootstrap.servers=k:9092\ngroup.id=g\nisolation.level=read_committed\nenable.auto.commit=false\n";
const INPUTS: &str = "--commit-interval 30s --commit-latency 12s --pause 180s";
const CLIENT: (&str, &str) = ("ackward.toml", "client = '4.0.0'\n");
const RULE: &str = "pause-reaches-client-limit";

#[test]
fn a_limit_that_is_not_known_fails_nothing() {
    const NAMED: &str = "producer.properties --for loop --consumer input/consumer.properties";
    let known_broker = format!("{NAMED} --broker-set group.consumer.session.timeout.ms=45000");

    for (consumer, arguments, expected) in [
        ("", NAMED, 1),
        ("", "--for loop --timeout 450s", 0),
        ("", "producer.properties --for loop", 0),
        ("", "producer.properties --for loop --max-poll-interval 100s", 1),
        ("session.timeout.ms=${SESSION}", NAMED, 0),
        ("group.protocol=${PROTOCOL}", NAMED, 0),
        ("group.protocol=consumer", NAMED, 0),
        ("group.protocol=consumer", &known_broker, 1),
    ] {
        let project = Project::repository(&[
            CLIENT,
            ("producer.properties", &format!("{PRODUCER}{RAISED}")),
            ("input/consumer.properties", &format!("{CONSUMER}{consumer}\n")),
        ]);
        let run = run_in(&project, &format!("{arguments} {INPUTS} --check"));
        assert_eq!(run.status, expected, "{consumer} {arguments}\n{}", all_text(&run));
    }
}

#[test]
fn a_default_limit_below_an_outside_source_is_not_known() {
    let spring = "spring.config.import=vault://\nspring.kafka.bootstrap-servers=k:9092\n\
                  spring.kafka.producer.transaction-id-prefix=t-\n";
    for (written, expected) in [("", 0), ("spring.kafka.producer.properties.max.block.ms=60000\n", 1)] {
        let project =
            Project::repository(&[CLIENT, ("application.properties", &format!("{spring}{written}"))]);
        let flags = format!("application.properties --for plain {INPUTS} --timeout 450s --check");
        run_in(&project, &flags).assert_status(expected);
    }
}

#[test]
fn the_hook_blocks_the_removal_of_a_limit_and_only_an_unsafe_fix_restores_it() {
    let project = Project::repository(&[CLIENT, ("producer.properties", PRODUCER)]);
    let fixed = run_in(&project, &format!("producer.properties {INPUTS} --fix --save"));
    for text in ["producer.properties:4: set max.block.ms=210000", "the commit can block for 210 s"] {
        assert!(all_text(&fixed).contains(text), "{}", all_text(&fixed));
    }
    project.commit();

    let without = format!("{PRODUCER}transaction.timeout.ms=450000\n");
    project.write("producer.properties", &without);
    let hook = project.run_line("check --diff-base HEAD --quiet");
    assert!(hook.status == 1 && hook.out.contains(RULE), "{}", all_text(&hook));
    assert!(!all_text(&hook).contains("now allow"), "{}", all_text(&hook));

    project.run_line("check --fix").assert_status(1);
    assert_eq!(project.read("producer.properties"), without);
    project.run_line("check --fix --unsafe-fixes").assert_status(0);
    assert_eq!(project.read("producer.properties"), format!("{PRODUCER}{RAISED}"));
}

#[test]
fn an_unknown_timeout_wins_over_a_reached_limit() {
    let project = Project::repository(&[
        CLIENT,
        ("a/producer.properties", &format!("{PRODUCER}transaction.timeout.ms=450000\n")),
        ("b/producer.properties", &format!("{PRODUCER}transaction.timeout.ms=${{TIMEOUT}}\n")),
    ]);
    for (path, expected) in [("a", 1), (".", 2)] {
        run_in(&project, &format!("{path} {INPUTS} --check")).assert_status(expected);
    }
}

fn environments() -> Project {
    let config = "client = '4.0.0'\n[[properties]]\nenvironments = ['dev', 'prod']\n\
                  files = ['base/{service}/{name}.properties', '{env}/{service}/{name}.properties']\n";
    Project::repository(&[
        ("ackward.toml", config),
        ("base/ledger/producer.properties", PRODUCER),
        ("prod/ledger/producer.properties", "linger.ms=5\n"),
    ])
}

#[test]
fn an_environment_gets_no_line_that_it_inherits() {
    let project = environments();
    run_in(&project, &format!(". {INPUTS} --fix")).assert_status(0);

    assert_eq!(project.read("base/ledger/producer.properties"), format!("{PRODUCER}{RAISED}"));
    assert_eq!(project.read("prod/ledger/producer.properties"), "linger.ms=5\n");
}

#[test]
fn the_window_of_a_chosen_environment_covers_no_other() {
    let project = environments();
    let replies = [
        ("which client", "2"),
        ("application?", ""),
        (")? ", "30s"),
        (")? ", "12s"),
        (")? ", "180s"),
        ("[none]", ""),
        ("write this?", "yes"),
    ];
    let text = transcript(&project, "", &replies);

    assert!(
        unwrapped(&text).contains("with every environment") && !text.contains("needs more inputs"),
        "{text}"
    );
    assert!(project.read("ackward.toml").contains("producer = \"prod/ledger/producer.properties\""));
    assert_eq!(project.read("base/ledger/producer.properties"), PRODUCER);
    assert_eq!(failing(&project, "check"), [""; 0]);
}

#[test]
fn a_limit_that_a_start_script_may_raise_is_not_known() {
    const FILE: &str = "src/main/resources/application.properties";
    const PREFIX: &str = "spring.kafka.producer.properties";
    let spring =
        format!("spring.kafka.bootstrap-servers=k:9092\n{SPRING}{PREFIX}.transaction.timeout.ms=450000\n");

    for (key, expected) in [("linger.ms", 1), ("max.block.ms", 0)] {
        let project = Project::repository(&[
            CLIENT,
            ("pom.xml", "<project><artifactId>orders</artifactId></project>"),
            (FILE, &spring),
            ("run.sh", &format!("#!/bin/sh\njava -D{PREFIX}.{key}=210000 -jar orders.jar\n")),
        ]);
        let flags = format!("{FILE} --for plain --commit-interval 30s --commit-latency 12s --pause 90s");
        run_in(&project, &format!("{flags} --check")).assert_status(expected);

        run_in(&project, &format!("{flags} --save")).assert_status(0);
        for line in
            ["check", "txn-window --check", "txn-window . --check", &format!("txn-window {FILE} --check")]
        {
            project.run_line(line).assert_status(expected);
        }
    }
}

#[test]
fn a_limit_suits_the_saved_window_that_uses_its_line() {
    let project = Project::repository(&[
        CLIENT,
        ("producer.properties", &format!("{PRODUCER}transaction.timeout.ms=450000\n")),
    ]);
    run_in(&project, &format!("producer.properties {INPUTS} --save")).assert_status(0);

    run_in(&project, "producer.properties --pause 60s --fix").assert_status(0);
    assert!(project.read("producer.properties").ends_with("\nmax.block.ms=210000\n"));
}

#[test]
fn fix_fails_without_a_transactional_client() {
    let project = Project::repository(&[CLIENT, ("consumer.properties", CONSUMER)]);
    run_in(&project, &format!(". {INPUTS} --fix")).assert_status(2);
}
