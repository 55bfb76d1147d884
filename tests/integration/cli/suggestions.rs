//! Plausible but wrong flags and commands either work as aliases or get a suggestion.

use crate::project::Project;

fn project() -> Project {
    Project::with(&[("producer.properties", "bootstrap.servers=b:9092\nacks=all\n")])
}

#[test]
fn client_flag_aliases_work_on_every_command() {
    let project = project();
    for command in [
        "",
        "check",
        "effective",
        "guarantees",
        "diff --to 3.9.1",
        "simulate",
        "explain duplicates",
        "txn-window --commit-interval 1s --commit-latency 1s --restart 1s -v",
    ] {
        let run =
            |flag: &str| project.run_line(&format!("{command} producer.properties {flag} 3.0.0")).completed();
        let expected = run("--client");
        for alias in ["--kafka-version", "--client-version"].map(run) {
            assert_eq!((alias.status, &alias.out), (expected.status, &expected.out), "{command}");
        }
    }
}

#[test]
fn a_usage_error_suggests_the_intended_argument() {
    let project = project();
    for (line, suggestion) in [
        ("txn-window --commit-interval 30 s", "write 30s"),
        ("txn-window --restart=7m 30s", "write 7m30s"),
        ("explain exactly-once --visibility 1.5 min", "write 1.5min"),
        ("txn-window --tc 30s", "'--commit-interval'?"),
        ("txn-window --R=30s", "'--pause'?"),
        ("txn-window --max 900s", "'--broker-max'?"),
        ("txn-window --transaction.timeout.ms 60000", "'--timeout'?"),
        ("txn-window --visibilty 1s", "'--visibility'"),
        ("check --producer producer.properties", "'FILE --role producer'?"),
        ("--consumer.config producer.properties", "'FILE --role consumer'?"),
        ("effective --streams producer.properties", "'FILE --role streams'?"),
        ("check --kafka-clients-version 3.0.0", "'--client'?"),
        ("upgrade --kafka-version 3.0.0", "'--from'?"),
        ("--output-format json", "'--format'?"),
        ("--output-file report.txt", "'--output'?"),
        ("--json", "'--format json'?"),
        ("check --sarif", "'--format sarif'?"),
        ("guarantees --csv", "'--format csv'?"),
        ("--exit-zero", "'--fail-on never'?"),
        ("--base origin/main", "'--diff-base'?"),
        ("check --format html", "`ackward guarantees --format html`?"),
        ("--no-color", "'--color never'?"),
        ("--rule duplicate-key", "'--select'?"),
        ("--explain duplicate-key", "'ackward explain'?"),
        ("--list-rules", "'ackward rules'?"),
        ("--unsafe", "'--unsafe-fixes'?"),
        ("lint .", "`check`?"),
        ("version", "`ackward --version`?"),
    ] {
        let run = project.run_line(line);
        assert_eq!(run.status, 2, "{line}");
        assert!(run.err.contains(suggestion) && !run.err.contains("--broker-version"), "{line}: {}", run.err);
    }
}

#[test]
fn a_flag_without_a_counterpart_gets_no_tip() {
    let project = project();
    for line in
        ["txn-window --interactive", "--no-cache", "--watch", "--show-fixes", "effective --sarif", "-x"]
    {
        let run = project.run_line(line);
        assert_eq!(run.status, 2, "{line}");
        assert!(!run.err.contains("tip:"), "{line}: {}", run.err);
    }
}

#[test]
fn an_existing_path_is_not_treated_as_a_typo() {
    let project = Project::with(&[("s/notes.txt", ""), ("lint/notes.txt", "")]);
    for line in ["txn-window --commit-interval 30000 s", "lint"] {
        assert_eq!(project.run_line(line).status, 0, "{line}");
    }
}

#[test]
fn unsafe_fixes_alone_warns_and_keeps_the_exit_status() {
    let run = project().run_line("--unsafe-fixes --client 3.9.1");
    run.assert_status(0);
    assert!(run.err.contains("it needs --fix or --diff"), "{}", run.err);
    assert!(!project().run_line("--unsafe-fixes --diff").err.contains("it needs"));
}

#[test]
fn version_flag_fails_if_a_check_was_expected() {
    let project = project();
    for line in [
        "producer.properties --version 3.0.0",
        "producer.properties --version",
        "--version 3.0.0",
        "-V 3.0.0 producer.properties",
        "--version check",
    ] {
        let run = project.run_line(line);
        assert_eq!((run.status, run.out.as_str()), (2, ""), "{line}");
        assert!(run.err.contains("--client"), "{line}: {}", run.err);
    }
    for line in ["--version", "-V", "--color never --version", "--version --verbose"] {
        let run = project.run_line(line);
        assert_eq!(
            (run.status, run.out.trim()),
            (0, concat!("ackward ", env!("CARGO_PKG_VERSION"))),
            "{line}"
        );
    }
}
