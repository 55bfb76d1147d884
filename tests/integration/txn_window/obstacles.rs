//! No command edits a timeout where the edit may have no effect in production.

use super::{
    FITTING, SPRING, all_text,
    prompt::accept_defaults,
    prompt_limits::{CONSUMER, INPUTS},
    reach::{SHARED, TILL, module, saved_window, writer},
    run_in,
};
use crate::{
    poms::BOOT_POM,
    project::{Project, unwrapped},
};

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
        assert!(run.status == 1 && all_text(&run).contains(reason), "{}", run.err);
    }
}

const LOCAL: &str = "src/main/resources/local.properties";

/// Creates a writer that loads a second file with `lines`, if `condition` holds.
fn with_local_file(condition: &str, lines: &str) -> Project {
    let load =
        format!("{condition} outSettings.load(getClass().getResourceAsStream(\"/local.properties\"));\n");
    let project =
        module("", &[("Till", &writer("till").replace("outSettings.put", &(load + "outSettings.put")))]);
    project.write(LOCAL, format!("client.id=mine\n{lines}"));
    project
}

#[test]
fn new_lines_go_in_the_last_file_that_production_has() {
    for (condition, ignore_file, patterns, expected) in [
        ("", ".gitignore", "local.properties", SHARED),
        ("", "src/.gitignore", "main/resources/l*", SHARED),
        ("", ".git/info/exclude", "local.properties", SHARED),
        ("if (Platform.isLocal())", ".gitignore", "", SHARED),
        ("", ".gitignore", "local.*\n!local.properties", LOCAL),
        ("", ".ignore", "local.properties", LOCAL),
    ] {
        let project = with_local_file(condition, "");
        project.write(ignore_file, patterns);

        let output = accept_defaults(&project, &format!("{TILL} --for plain {INPUTS}"), "3m");
        for file in [SHARED, LOCAL] {
            for value in ["450000", "210000"] {
                assert_eq!(project.read(file).contains(value), file == expected, "{patterns}: {output}");
            }
        }
    }
}

#[test]
fn a_tracked_file_is_edited_although_a_pattern_matches_it() {
    for is_tracked in [true, false] {
        let project = Project::with(&[("conf/producer.properties", super::PRODUCER)]);
        if is_tracked {
            project.commit();
        }
        project.write(".gitignore", "conf/\n");

        let run = run_in(&project, &format!("conf/producer.properties {FITTING} --fix"));
        assert_eq!(project.read("conf/producer.properties").contains("450000"), is_tracked, "{}", run.err);
        assert_eq!(
            all_text(&run).contains("git ignores conf/producer.properties"),
            !is_tracked,
            "{}",
            run.err
        );
    }
}

#[test]
fn an_ignored_consumer_gets_no_limits() {
    let project = Project::repository(&[
        ("producer.properties", super::PRODUCER),
        ("consumer.properties", CONSUMER),
        (".gitignore", "consumer.properties"),
    ]);

    let output =
        accept_defaults(&project, &format!("producer.properties consumer.properties {INPUTS}"), "3m");
    assert!(output.contains("git ignores consumer.properties"), "{output}");
    assert_eq!(project.read("consumer.properties"), CONSUMER);
}

#[test]
fn a_timeout_in_an_ignored_file_is_named_and_never_passes() {
    for path in [TILL, SHARED] {
        for (timeout, status) in [(450_000, 2), (5_000, 1)] {
            let line = format!("transaction.timeout.ms={timeout}\n");
            let project = with_local_file("", &line);
            project.write(".gitignore", "local.properties");
            run_in(&project, &format!("{path} {FITTING} --check")).assert_status(status);

            let text = all_text(&run_in(&project, &format!("{path} {FITTING} --save --fix")));
            assert!(
                text.contains("local.properties:2: git ignores") && !text.contains("now passes"),
                "{text}"
            );
            assert!(project.read(LOCAL).ends_with(&line), "{text}");
        }
    }
}

#[test]
fn a_timeout_in_a_conditional_file_is_named_and_the_other_branch_gets_its_line() {
    let line = "transaction.timeout.ms=5000\n";
    let project = with_local_file("if (Platform.isLocal())", line);

    let run = run_in(&project, &format!("{TILL} {FITTING} --fix"));
    let text = all_text(&run);
    assert!(
        text.contains("local.properties only under a condition") && !text.contains("now passes"),
        "{text}"
    );
    assert!(run.status == 1 && project.read(LOCAL).ends_with(line), "{text}");
    assert!(project.read(SHARED).contains("450000") && !project.read(TILL).contains("450000"), "{text}");
}

#[test]
fn an_ignored_file_that_repeats_the_tracked_timeout_adds_no_doubt() {
    for (timeout, status) in [(450_000, 0), (460_000, 2)] {
        let project = with_local_file("", &format!("transaction.timeout.ms={timeout}\n"));
        project.write(SHARED, project.read(SHARED) + "transaction.timeout.ms=450000\n");
        project.write(".gitignore", "local.properties");

        run_in(&project, &format!("{TILL} {FITTING} --check")).assert_status(status);
    }
}

#[test]
fn a_client_whose_only_file_is_ignored_is_checked_and_not_edited() {
    let code = "import java.util.Properties;\nimport org.apache.kafka.clients.producer.*;\nclass Till { void run() throws Exception {\n\
        var p = new Properties();\np.load(Till.class.getResourceAsStream(\"/producer.properties\"));\nnew KafkaProducer<>(p, k, v);\n} }\n";
    let file = "src/main/resources/producer.properties";
    let project =
        Project::repository(&[(TILL, code), (file, super::PRODUCER), (".gitignore", "producer.properties")]);

    let run = run_in(&project, &format!("{TILL} {FITTING} --fix"));
    assert!(run.status == 1 && run.err.contains("git ignores"), "{}", run.err);

    project
        .write(file, format!("bootstrap.servers=k:9092\n{}transaction.timeout.ms=450000\n", super::PRODUCER));
    run_in(&project, &format!("{TILL} {FITTING} --check")).assert_status(0);
}

#[test]
fn a_fitting_timeout_below_an_override_is_not_confirmed() {
    let path = "src/main/resources/application.properties";
    let settings = "spring.kafka.bootstrap-servers=k:9092\nspring.kafka.producer.transaction-id-prefix=tx-\n\
        spring.kafka.producer.properties.transaction.timeout.ms=450000\n";
    let project = Project::repository(&[(path, settings)]);
    let closing = || all_text(&run_in(&project, &format!("{path} {FITTING} --fix")));
    assert!(closing().contains("now passes"));

    project.write(
        "run.sh",
        "export SPRING_KAFKA_PRODUCER_PROPERTIES_TRANSACTION_TIMEOUT_MS=1000\njava -jar app.jar\n",
    );
    let text = closing();
    assert!(text.contains("not confirmed: run.sh:1 may override") && !text.contains("now passes"), "{text}");
}

#[test]
fn the_dialogue_does_not_confirm_a_timeout_below_an_override() {
    for (name, is_confirmed) in [("TRANSACTION_TIMEOUT_MS", false), ("LINGER_MS", true)] {
        let project = service(450_000, &script_that_sets(name));

        let output = unwrapped(&accept_defaults(&project, &format!("{APPLICATION} {INPUTS}"), "10s"));
        assert_eq!(output.contains("The window fits"), is_confirmed, "{output}");
        assert_eq!(output.contains("run.sh:2 may override the timeout"), !is_confirmed, "{output}");
    }
}

#[test]
fn check_fails_for_an_override_unless_the_timeout_is_given() {
    for target in [APPLICATION, ".", &format!("{APPLICATION} --format json")] {
        for (name, flags, warns) in [
            ("TRANSACTION_TIMEOUT_MS", "", true),
            ("TRANSACTION_TIMEOUT_MS", " --timeout 450s", false),
            ("LINGER_MS", "", false),
        ] {
            let project = service(450_000, &script_that_sets(name));

            let run = run_in(&project, &format!("{target} {FITTING} --check{flags}"));
            run.assert_status(if warns { 2 } else { 0 });
            assert_eq!(
                all_text(&run).contains("run.sh:2 may override the timeout"),
                warns,
                "{target}{flags}"
            );
        }
    }
}

#[test]
fn an_invalid_project_elsewhere_leaves_the_timeout_unconfirmed() {
    let project = service(450_000, "");
    project.write("other/ackward.toml", "unknown-key = 1\n");
    project.write("other/producer.properties", "acks=all\n");

    let run = run_in(&project, &format!("{APPLICATION} {FITTING} --check"));
    run.assert_status(2);
    assert!(all_text(&run).contains("overrides of the timeout were not checked"), "{}", run.err);
}
