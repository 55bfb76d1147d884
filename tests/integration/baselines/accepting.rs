//! The baseline command that the hook prints.

use crate::hook::{CLIENT, HOOK, paste_command, run_hook, staged};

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

#[test]
fn a_new_finding_that_does_not_block_is_accepted_only_if_none_does() {
    let file = ("producer.properties", "bootstrap.servers=k:9092\nacks=1\ntransaction.timeout.ms=5000\n");

    for (threshold, accepts_info) in [("warning", false), ("never", true)] {
        let project = staged(&[CLIENT], &[file]);
        project.run_line(&format!("{HOOK} --fail-on {threshold} --write-baseline=b.json")).assert_status(0);

        let baseline = project.read("b.json");
        assert!(baseline.contains("idempotence-silently-off"), "{baseline}");
        assert_eq!(baseline.contains("transaction.timeout.ms"), accepts_info, "{baseline}");
    }
}

const CONFIG: (&str, &str) = ("ackward.toml", "client = '3.9.1'\nbaseline = 'b.json'\n");

#[test]
fn the_closing_command_drops_only_the_entry_that_it_replaces() {
    let producer =
        |name, acks| format!("{name}.producer.bootstrap.servers=k:9092\n{name}.producer.acks={acks}\n");
    let before = producer("loans", 0) + &producer("fines", 1);

    for changed in [producer("loans", 1), producer("lending", 0)] {
        let project = staged(&[CONFIG, ("relay.properties", &before)], &[]);
        project.run_line("--write-baseline").assert_status(0);
        project.commit();
        project.write("relay.properties", changed + &producer("fines", 1));
        paste_command(&project, "");

        let run = project.run_line("check");
        assert!(run.status == 0 && !run.err.contains("stale"), "{}{}", run.out, run.err);
        project.write("relay.properties", &before);
        project.run_line("check").assert_status(1);
    }
}

#[test]
fn the_command_names_a_screenful_of_what_it_accepts_with_losses_first() {
    let producer = |id: &str, acks| format!("bootstrap.servers=k:9092\nclient.id={id}\nacks={acks}\n");
    let project = staged(&[CLIENT, ("mail/producer.properties", &producer("mail", "all"))], &[]);
    for name in ["a", "b", "c", "d", "e", "f", "g", "h", "i", "j", "mail"] {
        project.write(&format!("{name}/producer.properties"), producer(name, "1"));
    }

    let notes = project.run_line("check --diff-base HEAD --write-baseline").err;
    let first = notes.lines().find(|line| line.contains("accepted")).expect(&notes);
    assert!(first.contains("mail/producer.properties:3: accepted guarantee-lost"), "{notes}");
    assert!(notes.contains("and 2 more findings"), "{notes}");
}

#[test]
fn the_closing_command_keeps_the_entry_of_another_requirement() {
    let producer = |acks| format!("bootstrap.servers=k:9092\nacks={acks}\n");
    let project = staged(&[CONFIG, ("producer.properties", &producer("all"))], &[]);
    project.run_line("--require transactional --write-baseline").assert_status(0);
    project.commit();

    for acks in ["0", "1"] {
        project.write("producer.properties", producer(acks));
        project.run_line(&format!("{HOOK} --require acks-all --write-baseline")).assert_status(0);
        project.commit();
        project.run_line("check --require transactional").assert_status(0);
    }

    let run = project.run_line("check --require transactional,acks-all");
    run.assert_status(0);
    assert!(!run.err.contains("stale baseline entry: producer.properties: requirement"), "{}", run.err);
}
