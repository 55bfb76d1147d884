//! A comment or a command that the hook prints at 80 columns works when it is pasted.

use super::{CLIENT, HOOK, java, staged};
use crate::project::{Project, Run};

fn run_hook(project: &Project, flags: &str) -> Run {
    let line = format!("{HOOK} --quiet {flags}");
    let arguments: Vec<_> = line.split_whitespace().collect();
    Run::of(project.command(&arguments).env("COLUMNS", "80"), b"")
}

/// Runs the command on the last line of a blocked change's output, and stages what it writes.
fn paste_command(project: &Project, flags: &str) {
    let run = run_hook(project, flags);
    run.assert_status(1);
    let command = run.out.lines().last().unwrap().trim().strip_prefix("ackward ").expect(&run.out);
    project.run_line(&command.replace('"', "")).assert_status(0);
    project.git(&["add", "."]);
}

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
fn the_closing_command_repairs_a_stale_baseline() {
    let weak = "bootstrap.servers=k:9092\nclient.id=clicks\nacks=1\n";
    let configured = ("ackward.toml", "client = '3.9.1'\nbaseline = 'b.json'\n");
    for (config, flags) in
        [(configured, ""), (configured, "--require idempotent"), (CLIENT, "--baseline b.json")]
    {
        let project = staged(&[config, ("clicks/producer.properties", weak)], &[]);
        let plain = if flags.starts_with("--baseline") { "" } else { flags };
        project.run_line(&format!("{plain} --write-baseline=b.json")).assert_status(0);
        project.commit();
        project.git(&["mv", "clicks", "views"]);
        paste_command(&project, flags);
        run_hook(&project, flags).assert_status(0);
        let run = project.run_line(&format!("check {flags}"));
        run.assert_status(0);
        assert!(!run.err.contains("stale"), "{}", run.err);
    }
}

#[test]
fn the_closing_command_writes_only_the_baseline_of_the_finding() {
    let weak = |id| format!("bootstrap.servers=k:9092\nclient.id={id}\nacks=1\n");
    let config = "client = '3.9.1'\nbaseline = 'b.json'\n";
    let files = [
        ("shop/ackward.toml", config),
        ("shop/clicks/producer.properties", &weak("clicks")),
        ("bank/ackward.toml", config),
        ("bank/producer.properties", &weak("bank")),
    ];
    let project = staged(&files, &[]);
    for directory in ["shop", "bank"] {
        project.run(&[directory, "--write-baseline"]).assert_status(0);
    }
    project.commit();
    project.git(&["mv", "shop/clicks", "shop/views"]);
    project.git(&["mv", "bank/producer.properties", "bank/audit-producer.properties"]);
    assert!(run_hook(&project, "").out.lines().last().unwrap().contains("--add-suppressions"));
    project.git(&["mv", "bank/audit-producer.properties", "bank/producer.properties"]);
    let run = run_hook(&project, "");
    let command = run.out.lines().last().unwrap().trim().strip_prefix("ackward ").expect(&run.out);
    project.run_line(command).assert_status(0);
    project.run_line("check").assert_status(0);
    assert!(!project.read("shop/b.json").contains("bank"));
}

#[test]
fn the_closing_command_accepts_only_what_blocked_and_loses_no_entry() {
    let weak = |id| format!("bootstrap.servers=k:9092\nclient.id={id}\nacks=1\n");
    let config = ("ackward.toml", "client = '3.9.1'\nbaseline = 'b.json'\n");
    let project = staged(&[config, ("clicks/producer.properties", &weak("clicks"))], &[]);
    project.write("local/producer.properties", weak("local"));
    project.run_line("--write-baseline").assert_status(0);
    project.write("late/producer.properties", weak("late"));
    project.git(&["add", "b.json", "late"]);
    project.git(&["commit", "-qm", "a finding that nobody accepted"]);

    project.write("draft/producer.properties", weak("draft"));
    project.git(&["mv", "clicks", "views"]);
    paste_command(&project, "");

    let baseline: serde_json::Value = serde_json::from_str(&project.read("b.json")).unwrap();
    let paths: Vec<_> = baseline["findings"].as_array().unwrap().iter().map(|entry| &entry["path"]).collect();
    assert_eq!(paths, ["local/producer.properties", "views/producer.properties"]);
}

#[test]
fn a_baseline_of_tracked_files_keeps_the_entries_of_the_others() {
    let weak = |id| format!("bootstrap.servers=k:9092\nclient.id={id}\nacks=1\n");
    let project = staged(&[CLIENT, ("clicks/producer.properties", &weak("clicks"))], &[]);
    project.write("local/producer.properties", weak("local"));
    project.run_line("--write-baseline=b.json").assert_status(0);
    let before = project.read("b.json");

    project.write("draft/producer.properties", weak("draft"));
    project.run_line("check --tracked --write-baseline=b.json").assert_status(0);

    assert_eq!(project.read("b.json"), before);
}
