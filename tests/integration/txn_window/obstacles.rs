//! No command edits a timeout where the edit may have no effect in production.

use super::{FITTING, SPRING, all_text, reach::saved_window, run_in};
use crate::{poms::BOOT_POM, project::Project};

const APPLICATION: &str = "src/main/resources/application.properties";
const SPRING_TIMEOUT: &str = "spring.kafka.producer.properties.transaction.timeout.ms";

fn service(timeout: u32, script: &str) -> Project {
    let settings = format!("{SPRING}{SPRING_TIMEOUT}={timeout}\n");
    Project::with(&[("pom.xml", BOOT_POM), (APPLICATION, &settings), ("run.sh", script)])
}

fn script_that_sets(name: &str) -> String {
    format!("#!/bin/sh\nexport SPRING_KAFKA_PRODUCER_PROPERTIES_{name}=1000\nexec java -jar dues.jar\n")
}

#[test]
fn no_command_edits_a_timeout_below_an_override_and_each_names_it() {
    let with_flags = format!("txn-window {APPLICATION} {FITTING}");
    let of_directory = format!("txn-window . {FITTING}");

    for (command, is_saved) in
        [("check", true), ("txn-window", true), (&with_flags, false), (&of_directory, false)]
    {
        for (name, is_written) in [("TRANSACTION_TIMEOUT_MS", false), ("LINGER_MS", true)] {
            let project = service(60_000, &script_that_sets(name));
            if is_saved {
                project.write("ackward.toml", saved_window("dues", APPLICATION));
            }

            let run = project.run_line(&format!("{command} --fix --unsafe-fixes"));
            let text = all_text(&run);
            assert_eq!(project.read(APPLICATION).contains("450000"), is_written, "{command}: {text}");
            assert_eq!(text.contains("run.sh:2 may override it"), !is_written, "{command}: {text}");
            run.assert_status(i32::from(!is_written));
        }
    }
}

#[test]
fn an_override_in_the_repository_counts_from_a_subdirectory() {
    let project = service(60_000, &script_that_sets("TRANSACTION_TIMEOUT_MS"));
    project.commit();

    let arguments = format!("txn-window application.properties {FITTING} --fix");
    let mut command = project.command(&arguments.split(' ').collect::<Vec<_>>());
    let run = crate::project::Run::of(command.current_dir(project.path().join("src/main/resources")), b"");
    assert!(run.status == 1 && all_text(&run).contains("run.sh:2 may override it"), "{}", run.err);
}

#[test]
fn a_timeout_that_an_override_may_replace_is_not_said_to_pass() {
    for (name, is_confirmed) in [("TRANSACTION_TIMEOUT_MS", false), ("LINGER_MS", true)] {
        let project = service(450_000, &script_that_sets(name));
        project.write("ackward.toml", saved_window("dues", APPLICATION));

        let text = all_text(&run_in(&project, "--fix"));
        assert_eq!(text.contains("now passes"), is_confirmed, "{text}");
        assert_eq!(text.contains("the window is not confirmed"), !is_confirmed, "{text}");
    }
}

#[test]
fn what_check_leaves_out_is_left_out_before_the_window_is_saved() {
    let broker = "process.roles=broker\ntransaction.max.timeout.ms=${MAXIMUM}\n";
    let prefixed = "app.kafka.bootstrap.servers=k:9092\napp.kafka.transactional.id=a\napp.kafka.transaction.timeout.ms=5000\n";

    for (text, broker, reason) in [
        (super::PRODUCER, broker, "specify it with --broker-max"),
        (prefixed, "", "only the application can remove"),
    ] {
        let project = Project::repository(&[("app.properties", text), ("ops/server.properties", broker)]);

        let run = run_in(&project, &format!("app.properties {FITTING} --fix"));
        assert_eq!(project.read("app.properties"), text);
        assert!(run.status == 1 && crate::project::unwrapped(&run.err).contains(reason), "{}", run.err);
    }
}
