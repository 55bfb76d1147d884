//! `--fix` names its edits, and the step that is left for the user.

use crate::project::{Project, unwrapped};

const CONSUMER: &str = "bootstrap.servers=k:9092\ngroup.id=g\nisolation.level=read_committed\n";

#[test]
fn a_fix_names_its_edits_and_the_step_that_is_left() {
    let files = [("consumer.properties", CONSUMER), ("producer.properties", "acks=1\ntransaction.id=t\n")];
    let run = Project::with(&files).run_line("--client 3.9.1 --fix --unsafe-fixes");
    let commit = "consumer.properties: after the fix, the code must commit its offsets";
    for line in [
        "note: consumer.properties:4: set enable.auto.commit=false note:",
        "note: producer.properties:1: set acks=all",
        commit,
        "producer.properties: after the fix, the code must send in transactions",
    ] {
        assert!(unwrapped(&run.err).contains(line), "{line}\n{}", run.err);
    }
    let quiet = Project::with(&files).run_line("--client 3.9.1 --fix --unsafe-fixes --quiet");
    assert!(unwrapped(&quiet.err).contains(commit) && !quiet.err.contains("note:"), "{}", quiet.err);
}

#[test]
fn a_fix_names_only_a_screenful_of_edits() {
    let project = Project::new();
    (0..25).for_each(|number| project.write(&format!("{number}/producer.properties"), "acks=1\n"));
    let run = project.run_line("--client 3.9.1 --fix --unsafe-fixes");
    assert!(
        run.err.matches("set acks=all").count() == 20 && run.err.contains("and 5 more edits"),
        "{}",
        run.err
    );
}

#[test]
fn a_spring_container_needs_no_reminder_to_commit() {
    let text = "spring.kafka.consumer.group-id=g\nspring.kafka.consumer.isolation-level=read_committed\n\
                spring.kafka.consumer.enable-auto-commit=true\n";
    let run =
        Project::with(&[("application.properties", text)]).run_line("--client 3.9.1 --fix --unsafe-fixes");
    assert!(run.err.contains("1 finding fixed") && !run.err.contains("must commit"), "{}", run.err);
}

#[test]
fn a_scala_file_is_not_half_translated() {
    let text = "metadata.broker.list=k:9092\nproducer.type=async\nrequest.required.acks=1\n";
    let project = Project::with(&[("producer.properties", text)]);
    project.run_line("--fix --unsafe-fixes").assert_status(0);
    project.run_line("--fix --unsafe-fixes --client 3.9.1").completed();
    assert_eq!(project.read("producer.properties"), text);
}

#[test]
fn a_withheld_fix_gets_one_warning_and_no_other_advice() {
    let config = "[[require]]\nsettings = { 'acks' = ['0', '1'] }\n";

    for text in ["acks=1\n", "acks=1\nlinger.mss=5\n"] {
        let project = Project::repository(&[("ackward.toml", config), ("producer.properties", text)]);

        let messages = unwrapped(&project.run_line("--client 3.9.1 --fix --unsafe-fixes").err);
        assert_eq!(messages.matches("`idempotence-silently-off` is not fixed").count(), 1, "{messages}");
        assert!(!messages.contains("name that file"), "{messages}");
    }
}

#[test]
fn a_run_that_fixes_nothing_names_the_file_that_a_fix_needs() {
    let base = "spring.kafka.producer.acks=1\n";
    let project = Project::repository(&[
        ("application.properties", base),
        ("application-prod.properties", "spring.kafka.producer.retries=5\n"),
        ("producer.properties", "acks=1\n"),
    ]);

    for (arguments, is_named) in
        [("--unsafe-fixes", true), ("", false), ("--unsafe-fixes producer.properties", false)]
    {
        let run = project.run_line(&format!("--client 3.9.1 --fix {arguments} application-prod.properties"));
        let note = "a fix would edit application.properties; name that file to apply it";
        assert_eq!(unwrapped(&run.err).contains(note), is_named, "{arguments}: {}", run.err);
        assert_eq!(project.read("application.properties"), base);
    }
}
