//! The hook's advice describes the change at hand, and a comment accepts only the loss that it names.

use super::{CLIENT, HOOK, staged};
use crate::project::{Project, Run, unwrapped};

/// Commits `before` as a file, and runs the hook on `after`.
fn hook(name: &str, before: &str, after: &str) -> Run {
    let project = Project::with(&[("ackward.toml", "client = '3.9.1'"), (name, before)]);
    project.commit();
    project.write(name, after);
    project.run_line(&format!("{HOOK} --quiet"))
}

#[test]
fn only_a_new_comment_for_the_same_setting_accepts_a_loss() {
    let comment = "# ackward: ignore[idempotence-silently-off] clicks\n";
    let old_comment = "# ackward: ignore-file[idempotence-silently-off] a trial\n";
    let of_requirement = "# ackward: ignore[requirement-not-met] clicks\n";
    for (before, after, status) in [
        ("acks=all\n".into(), format!("{comment}acks=1\n"), 0),
        (format!("{old_comment}acks=all\n"), format!("{old_comment}acks=1\n"), 1),
        (format!("{old_comment}acks=all\n"), format!("{old_comment}{of_requirement}acks=1\n"), 1),
        // The comment suppresses no finding.
        ("acks=all\n".into(), format!("{comment}enable.idempotence=false\n"), 1),
    ] {
        let run = hook("producer.properties", &before, &after);
        assert_eq!(run.status, status, "{after}{}", run.out);
    }
    let both = "bootstrap.servers=k:9092\ngroup.id=g\nenable.auto.commit=false\n";
    let before = format!("{both}isolation.level=read_committed\nacks=all\n");
    let run = hook("client.properties", &before, &format!("{both}{comment}acks=1\n"));
    assert!(run.status == 1 && run.out.contains("lost `read-committed`"), "{}", run.out);
}

#[test]
fn a_comment_for_a_new_line_does_not_accept_the_deletion_of_its_neighbour() {
    let after = "linger.ms=5\n# ackward: ignore[guarantee-lost, idempotence-silently-off] speed\nacks=1\n";
    let run = hook("producer.properties", "linger.ms=5\ntransactional.id=t\n", after);
    assert!(run.status == 1 && run.out.contains("lost `transactional`"), "{}", run.out);
}

#[test]
fn advice_for_streams_names_its_processing_guarantee() {
    let text = |mode| format!("application.id=a\nbootstrap.servers=k:9092\nprocessing.guarantee={mode}\n");
    let run = hook("streams.properties", &text("exactly_once_v2"), &text("at_least_once"));
    assert!(run.out.contains("help: set processing.guarantee=exactly_once_v2;"), "{}", run.out);
    let project = Project::with(&[("streams.properties", &text("at_least_once"))]);
    let out = project.run(&["explain", "Do I have exactly-once?", "."]).out;
    assert!(out.contains("missing: streams.properties:3: processing.guarantee=at_least_once"), "{out}");
}

#[test]
fn the_hook_names_the_value_and_points_at_the_weak_setting() {
    let run = hook("producer.properties", "transactional.id=t\n", "transactional.id=t\nacks=1\n");
    assert!(
        run.out.contains("producer.properties:2:1") && run.out.contains("help: set acks=all\n"),
        "{}",
        run.out
    );
    let run = hook("consumer.properties", "group.id=g\nenable.auto.commit=false\n", "group.id=g\n");
    assert!(run.out.contains("help: set enable.auto.commit=false; if"), "{}", run.out);
}

#[test]
fn a_comparison_offers_no_opt_out_that_it_would_block() {
    let project =
        Project::with(&[("ackward.toml", "client = '3.9.1'"), ("a/producer.properties", "acks=all\n")]);
    project.commit();
    project.write("a/producer.properties", "acks=1\n");
    project.write("b/new-producer.properties", "linger.ms=5\nbatch.size=100\nacks=1\n");
    let report = project.json("check --diff-base HEAD --select idempotence-silently-off");
    let helps: Vec<_> =
        report["findings"].as_array().unwrap().iter().map(|one| one["help"].as_str().unwrap()).collect();
    assert_eq!(helps, ["set acks=all", "set acks=all, or set enable.idempotence=false if this is intended"]);
}

#[test]
fn a_comparison_finds_the_opt_out_under_the_prefix_of_a_framework() {
    for (file, others, key) in [
        ("application.properties", "", "spring.kafka.producer.acks"),
        ("streams.properties", "application.id=a\nbootstrap.servers=k:9092\n", "producer.acks"),
    ] {
        let project =
            Project::with(&[("ackward.toml", "client = '3.9.1'"), (file, &format!("{others}{key}=all\n"))]);
        project.commit();
        project.write(file, format!("{others}{key}=1\n"));
        let report = project.json("check --diff-base HEAD --select idempotence-silently-off");
        assert_eq!(report["findings"][0]["help"], format!("set {key}=all"));
    }
}

#[test]
fn a_downgrade_to_the_default_bug_offers_the_line_that_keeps_idempotence() {
    let file = "bootstrap.servers=k:9092\nacks=all\n";
    let project = staged(&[CLIENT, ("producer.properties", file)], &[("ackward.toml", "client = '3.0.0'")]);
    let help = project.json(HOOK)["findings"][0]["help"].to_string();
    assert!(help.contains("go back to kafka-clients 3.9.1, or set enable.idempotence=true;"), "{help}");

    project.write("producer.properties", format!("{file}enable.idempotence=true\n"));
    project.run_line(HOOK).assert_status(0);
}

#[test]
fn a_help_keeps_its_cautions_when_it_loses_its_opt_out_or_is_merged() {
    let file = |acks| {
        format!("spring:\n  kafka:\n    producer:\n      acks: &level \"{acks}\"\naudit:\n  level: *level\n")
    };
    let project = staged(&[CLIENT, ("application.yml", &file("all"))], &[("application.yml", &file("1"))]);

    for format in ["json", "text"] {
        let out = unwrapped(&project.run_line(&format!("{HOOK} --format {format}")).out);
        assert!(
            out.contains("other keys use this YAML anchor") && !out.contains("idempotence=false"),
            "{out}"
        );
    }
}

#[test]
fn streams_is_blocked_once_at_the_line_that_gives_up_exactly_once() {
    let file =
        |mode| format!("bootstrap.servers=k:9092\napplication.id=tally\nprocessing.guarantee={mode}\n");
    let project = staged(
        &[CLIENT, ("streams.properties", &file("exactly_once_v2"))],
        &[("streams.properties", &file("at_least_once"))],
    );
    let out = unwrapped(&project.run_line(&format!("{HOOK} --quiet")).out);

    assert!(out.contains("│ processing.guarantee=at_least_once"), "{out}");
    assert!(out.contains("set processing.guarantee=exactly_once_v2"), "{out}");
    assert!(!out.contains("transactional.id") && !out.contains("(producer)"), "{out}");
    assert_eq!(out.matches("[guarantee-lost]:").count(), 1, "{out}");
}

#[test]
fn a_loss_by_a_new_release_quotes_no_line_that_nobody_wrote() {
    let before = [CLIENT, ("producer.properties", "bootstrap.servers=k:9092\nacks=all\n")];
    let out = unwrapped(&staged(&before, &[("ackward.toml", "client = '3.0.0'")]).run_line(HOOK).out);

    assert!(
        out.contains("3.0.0 replaces kafka-clients 3.9.1") && !out.contains("enable.idempotence=false"),
        "{out}"
    );
}

#[test]
fn the_hook_offers_to_remove_a_rejected_key_unless_the_base_had_it() {
    let code = |more| format!("from kafka import KafkaProducer\nKafkaProducer(acks='all'{more})\n");
    let idempotent = code(", enable_idempotence=True");
    let old_release = ("ackward.toml", "client = 'kafka-python-2.0.2'");
    let new_release = ("ackward.toml", "client = 'kafka-python-2.2.15'");

    let added = staged(&[old_release, ("send.py", &code(""))], &[("send.py", &idempotent)]);
    let downgraded = staged(&[new_release, ("send.py", &idempotent)], &[old_release]);

    for (project, is_offered) in [(added, true), (downgraded, false)] {
        let out = unwrapped(&project.run_line(HOOK).out);
        assert!(out.contains("[unknown-key-rejected]"), "{out}");
        assert_eq!(out.contains(", or remove"), is_offered, "{out}");
    }
}

#[test]
fn a_misspelt_processing_guarantee_is_not_blocked_as_a_missing_id() {
    let file = |key| format!("bootstrap.servers=k:9092\napplication.id=tally\n{key}=exactly_once_v2\n");
    let run = hook("streams.properties", &file("processing.guarantee"), &file("processing.guarante"));

    let out = unwrapped(&run.out);
    assert!(out.contains("lost `transactional`: this change deletes `processing.guarantee="), "{out}");
}

#[test]
fn a_loss_by_a_new_release_has_the_headline_of_a_plain_run() {
    let before = [CLIENT, ("producer.properties", "bootstrap.servers=k:9092\nacks=all\n")];
    let project = staged(&before, &[("ackward.toml", "client = '3.0.0'")]);
    let plain = project.json("check");
    let out = unwrapped(&project.run_line(HOOK).out);
    let (headline, help) = out.split_once("help:").expect(&out);

    assert!(headline.contains(plain["findings"][0]["message"].as_str().unwrap()), "{out}");
    assert!(!headline.contains("replaces"), "{out}");
    assert_eq!(help.matches("3.0.0 replaces kafka-clients 3.9.1").count(), 1, "{out}");
}

#[test]
fn the_help_names_the_line_for_its_comment() {
    let before = [CLIENT, ("producer.properties", "bootstrap.servers=k:9092\nacks=all\n")];
    let out = unwrapped(&staged(&before, &[("ackward.toml", "client = '3.0.0'")]).run_line(HOOK).out);

    assert!(out.contains("REASON above producer.properties:2"), "{out}");
}

#[test]
fn a_quiet_block_names_the_release_that_it_assumed() {
    let named = ("billing/ackward.toml", "client = '3.9.1'\n");
    let strong = "bootstrap.servers=k:9092\nacks=all\n";
    let base = [named, ("billing/producer.properties", strong), ("orders/producer.properties", strong)];

    for (directory, line, flags, count) in [
        ("orders", "acks=1", " --quiet", 1),
        ("orders", "acks=1", "", 0),
        ("orders", "acks=-1", " --quiet", 0),
        ("billing", "acks=1", " --quiet", 0),
    ] {
        let path = format!("{directory}/producer.properties");
        let project = super::staged(&base, &[(&path, &strong.replace("acks=all", line))]);

        let out = project.run_line(&format!("{}{flags}", super::HOOK)).out;
        assert_eq!(out.matches("This check assumed kafka-clients").count(), count, "{out}");
        assert!(count == 0 || out.contains("`client` in ackward.toml"), "{out}");
    }
}
