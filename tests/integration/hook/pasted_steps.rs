//! A comment or a command that the hook prints at 80 columns works when it is pasted.

use super::{CLIENT, java, paste_command, run_hook, staged};

/// Returns changes that lose a guarantee: the path, the two texts, and the start of the changed line.
fn losses() -> Vec<(&'static str, String, String, &'static str)> {
    let plain = |line| format!("bootstrap.servers=k:9092\n{line}\n");
    let yaml =
        |line| format!("spring:\n  kafka:\n    bootstrap-servers: k:9092\n    producer:\n      {line}\n");
    vec![
        ("producer.properties", plain("acks=all"), plain("acks=1"), "acks"),
        ("producer.properties", plain("acks=all"), plain("enable.idempotence=false"), "enable"),
        ("application.yml", yaml("acks: all"), yaml("acks: 1"), "acks"),
        ("A.java", java("p.put(\"acks\", \"all\");"), java("p.put(\"acks\", \"1\");"), "p.put(\"acks"),
    ]
}

#[test]
fn a_dictated_comment_is_a_whole_line() {
    for flags in ["", "--require idempotent"] {
        for (path, before, after, start) in losses() {
            let project = staged(&[CLIENT, (path, &before)], &[(path, &after)]);
            let run = run_hook(&project, flags);
            let comment = run.out.lines().find(|line| line.contains("ackward: ignore")).expect(&run.out);
            let mut lines: Vec<_> = after.lines().collect();
            lines.insert(lines.iter().position(|line| line.trim().starts_with(start)).unwrap(), comment);
            project.write(path, lines.join("\n"));
            run_hook(&project, flags).assert_status(1);

            project.write(path, lines.join("\n").replace("REASON", "intended"));
            run_hook(&project, flags).assert_status(0);
        }
    }
}

#[test]
fn the_closing_command_accepts_a_loss() {
    for (path, before, after, _) in losses() {
        let project = staged(&[CLIENT, (path, &before)], &[(path, &after)]);
        paste_command(&project, "");
        run_hook(&project, "").assert_status(0);
    }
}

#[test]
fn an_entry_for_a_loss_excuses_only_the_change_that_adds_it() {
    let strong = "bootstrap.servers=k:9092\n";
    let weak = "bootstrap.servers=k:9092\nenable.idempotence=false\n";
    let policy = ("ackward.toml", "client = '3.9.1'\nbaseline = 'known.json'\n");
    let empty = ("known.json", r#"{ "version": 1, "findings": [] }"#);
    let project = staged(&[policy, empty, ("producer.properties", strong)], &[]);

    for _ in 0..2 {
        project.write("producer.properties", weak);
        let blocked = run_hook(&project, "--show-suppressed");
        blocked.assert_status(1);
        assert!(!blocked.out.contains("baseline"), "{}", blocked.out);

        run_hook(&project, "--write-baseline").assert_status(0);
        run_hook(&project, "").assert_status(0);
        project.commit();
        project.write("producer.properties", strong);
        project.commit();
    }

    project.git(&["mv", "known.json", "accepted.json"]);
    project.write("ackward.toml", policy.1.replace("known", "accepted"));
    project.write("producer.properties", weak);
    run_hook(&project, "").assert_status(1);
}

#[test]
fn without_comments_and_a_baseline_the_hook_names_both_steps() {
    let policy = "client = '3.9.1'\nsuppression-comments = false\n";
    let (path, before, after, _) = &losses()[0];
    let project = staged(
        &[("team/ackward.toml", policy), (&format!("team/{path}"), before)],
        &[(&format!("team/{path}"), after)],
    );

    let blocked = run_hook(&project, "");
    let key = "baseline = \"ackward-baseline.json\"";
    assert!(blocked.out.contains(&format!("add `{key}` at the top of team/ackward.toml")), "{}", blocked.out);

    project.write("team/ackward.toml", format!("{key}\n{policy}"));
    let command = blocked.out.lines().last().unwrap().strip_prefix("  ackward ").unwrap();
    project.run_line(command).assert_status(0);
    project.git(&["add", "."]);
    run_hook(&project, "").assert_status(0);
}

#[test]
fn the_baseline_of_a_policy_without_comments_applies_to_nested_projects() {
    let (_, before, after, _) = &losses()[0];
    let empty = r#"{ "version": 1, "findings": [] }"#;
    let project = staged(
        &[
            ("ackward.toml", "client = '3.9.1'\nsuppression-comments = false\nbaseline = 'known.json'\n"),
            ("known.json", empty),
            ("a/ackward.toml", ""),
            ("a/producer.properties", before),
            ("b/ackward.toml", "baseline = 'own.json'\n"),
            ("b/own.json", empty),
            ("b/producer.properties", before),
        ],
        &[("a/producer.properties", after), ("b/producer.properties", after)],
    );

    paste_command(&project, "");
    run_hook(&project, "").assert_status(0);
    for directory in ["a", "b"] {
        project.run_line(directory).assert_status(0);
    }
}
