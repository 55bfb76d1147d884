//! Flags, exit status, standard input and output.

use std::fs;

use ackward::version::Version;

use crate::{
    generated::assert_snapshot,
    project::{MISSPELT, PRODUCER, Project, Run},
};

#[test]
fn check_is_the_default_command() {
    let project = Project::with(&[("a.properties", MISSPELT)]);
    let with = project.run(&["check", "a.properties", "--client", "3.9.1"]);
    let without = project.run(&["a.properties", "--client", "3.9.1"]);
    let nothing = project.run(&["--client", "3.9.1"]);
    assert_eq!((with.status, &with.out), (without.status, &without.out));
    assert_eq!(with.out, nothing.out);
}

#[test]
fn subcommand_flags_must_follow_the_subcommand() {
    let project = Project::with(&[("a.properties", MISSPELT)]);
    let run = project.run(&["--client", "3.9.1", "effective", "a.properties"]);
    run.assert_status(2);
    assert!(run.err.contains("options for `effective` must follow it"), "{}", run.err);
    project.run(&["--color", "never", "check", "a.properties", "--client", "3.9.1"]).assert_status(1);
}

#[test]
fn fail_on_sets_the_exit_status_in_every_format() {
    let project = Project::with(&[("a.properties", MISSPELT), ("b.properties", PRODUCER)]);
    for format in ["text", "concise", "json"] {
        for (path, fail_on, status) in [
            ("a.properties", "warning", 1),
            ("a.properties", "info", 1),
            ("a.properties", "error", 0),
            ("a.properties", "never", 0),
            ("b.properties", "info", 0),
            ("nowhere", "never", 2),
        ] {
            let run = project.run(&[path, "--client", "3.9.1", "--format", format, "--fail-on", fail_on]);
            assert_eq!(run.status, status, "{path} {fail_on} {format}");
        }
    }
    project.run(&["a.properties", "--fail-on", "sometimes"]).assert_status(2);
    project.run(&["--no-such-flag"]).assert_status(2);
    assert_eq!((project.run(&["--help"]).status, project.run(&["--version"]).status), (0, 0));
}

#[test]
fn an_assumed_release_is_noted_once() {
    let newest = Version::NEWEST;
    let producer = format!("{PRODUCER}enable.idempotence=true\n");
    let project = Project::with(&[("a.properties", &producer), ("b.properties", &producer)]);
    let run = project.run(&["."]);
    let assumed =
        format!("Assumed kafka-clients {newest}; set it with --client or `client` in ackward.toml.");
    assert_eq!(run.err + &run.out, format!("No findings in 2 producers (idempotent).\n{assumed}\n"));
    assert!(project.run(&["--format", "json"]).line().contains("assumed kafka-clients"));
    assert_eq!(project.run(&["--client", "3.9.1"]).err, "");
    assert_eq!(project.run(&["--quiet"]).err, "");
}

#[test]
fn a_partial_version_resolves_to_its_newest_patch_with_a_note() {
    let project = Project::with(&[("a.properties", PRODUCER)]);
    let run = project.run(&["a.properties", "--client", "3.9"]);
    assert_eq!(run.line(), "note: 3.9 read as 3.9.2, the newest of 3.9.0 to 3.9.2");
    assert!(run.out.contains("on kafka-clients 3.9.2."), "{}", run.out);
}

#[test]
fn the_columns_variable_sets_the_output_width() {
    let project = Project::with(&[("a.properties", MISSPELT)]);
    let widest = |columns: &str, args: &[&str]| {
        let run = crate::project::Run::of(project.command(args).env("COLUMNS", columns), b"");
        // Skip lines of a single word, because a long class name is never broken.
        let lines = run.out.lines().filter(|line| line.trim().contains(' '));
        lines.map(|line| line.chars().count()).max().unwrap()
    };
    for args in [
        &["effective", "a.properties", "--client", "all", "--all"][..],
        &["a.properties", "--client", "all"],
        &["rules"],
        &["explain", "bootstrap.servers"],
        &["explain", "transaction-timeout-above-default-maximum"],
        &["explain", "idempotence"],
    ] {
        assert!(widest("60", args) <= 66, "{args:?}: {}", widest("60", args));
        assert!((67..=80).contains(&widest("80", args)), "{args:?}: {}", widest("80", args));
    }
    assert_eq!(widest("wide", &["rules"]), widest("80", &["rules"]));
}

#[test]
fn a_partial_version_gets_a_note_if_its_patch_releases_differ() {
    const NEWER: &str = "bootstrap.servers=k:9092\nenable.idempotence=true\ndelivery.timeout.ms=130000\n";
    let project = Project::with(&[
        ("a.properties", NEWER),
        ("b.properties", NEWER),
        ("c/ackward.toml", "client = \"2\"\n"),
    ]);
    project.write("c/d.properties", NEWER);
    let version_note = "note: 2 read as 2.8.2, the newest of 2.0.0 to 2.8.2\n";
    let extra_notes = |args: &[&str]| {
        let run = project.run(args);
        run.assert_status(0);
        run.err.strip_prefix(version_note).unwrap().to_owned()
    };
    let difference_note = "note: 2.0.0 and 2.0.1 differ from 2.8.2 in a.properties: key-of-later-release; --client \
               2.0.0..2.8.2 shows it\n";
    assert_eq!(extra_notes(&["a.properties", "--client", "2"]), difference_note);
    assert_eq!(extra_notes(&["a.properties", "--client", "2", "--format", "json"]), difference_note);
    assert!(extra_notes(&["c/d.properties"]).contains("differ from 2.8.2 in c/d.properties: "));
    assert!(
        extra_notes(&["a.properties", "b.properties", "--client", "2"])
            .contains(" in 2 files, a.properties first: ")
    );
    assert!(extra_notes(&["effective", "a.properties", "--client", "2"]).contains("in a.properties: acks, "));
    let keys = ["effective", "e.properties", "--client", "2", "--keys", "linger.ms"];
    project.write("e.properties", PRODUCER);
    assert!(extra_notes(&keys).contains("in e.properties: guarantees; "));
    // An ignored rule does not cause the note.
    assert_eq!(extra_notes(&["a.properties", "--client", "2", "--ignore", "key-of-later-release"]), "");
    assert_eq!(project.run(&["a.properties", "--client", "2..2", "--fail-on", "never"]).err, version_note);
    assert_eq!(project.run(&["a.properties", "--client", "2", "--quiet"]).err, "");

    // A release with the default bug is checked, so it needs no note.
    let run = project.run_line("e.properties --client 3.0");
    assert_eq!(
        (run.status, &*run.err),
        (
            1,
            "note: 3.0 read as 3.0.2, the newest of 3.0.0 to 3.0.2; it may also mean 3.0.0, with the default bug\n"
        )
    );
}

#[test]
fn standard_input_is_checked_like_a_file() {
    let project = Project::new();
    let run = project.pipe(MISSPELT.as_bytes(), &["-", "--client", "3.9.1", "--format", "concise"]);
    run.assert_status(1);
    assert!(run.out.starts_with("<stdin>:3:1: warning[misspelt-key]"), "{}", run.out);
    let run = project.pipe(
        MISSPELT.as_bytes(),
        &["-", "--client", "3.9.1", "--format", "json", "--stdin-filename", "./a/p.properties"],
    );
    assert_eq!(run.json()["findings"][0]["path"], "a/p.properties");
    let run = project.pipe(
        MISSPELT.as_bytes(),
        &["--client", "3.9.1", "--format", "concise", "--stdin-filename", "p.properties"],
    );
    assert!(run.out.starts_with("p.properties:3:1: warning[misspelt-key]"), "{}", run.out);
    let run = project.pipe(b"", &["a.properties", "--stdin-filename", "p.properties"]);
    assert_eq!((run.status, run.out.as_str()), (2, ""));
    assert_eq!(
        run.line(),
        "error: --stdin-filename applies to standard input; add - as a PATH, or omit the paths"
    );
    let run = project.pipe(b"", &["effective", "-", "--role", "admin", "--client", "3.9.1"]);
    assert!(run.out.starts_with("<stdin>: an admin client on kafka-clients 3.9.1."), "{}", run.out);
}

#[test]
fn formats_can_be_written_to_files_but_cannot_share_stdout() {
    let project = Project::with(&[("a.properties", MISSPELT)]);
    let run = project.run(&["a.properties", "--client", "3.9.1", "--format", "json=out/x.json"]);
    assert!(run.status == 1 && project.path().join("out/x.json").is_file(), "{}", run.err);
    let run = project.run(&["a.properties", "--client", "3.9.1", "--format", "json=a.properties/x.json"]);
    run.assert_status(2);
    assert!(run.line().starts_with("error: a.properties/x.json: "), "{}", run.err);
    let run =
        project.run(&["a.properties", "--client", "3.9.1", "--format", "json=x.json", "--format", "concise"]);
    run.assert_status(1);
    assert!(run.out.starts_with("a.properties:3:1:"), "{}", run.out);
    assert!(fs::read_to_string(project.path().join("x.json")).unwrap().starts_with("{\n  \"version\": 1,"));
    let run = project.run(&["a.properties", "--client", "3.9.1", "--color", "always", "--output", "y.txt"]);
    assert_eq!((run.status, run.out.as_str()), (1, ""));
    let text = fs::read_to_string(project.path().join("y.txt")).unwrap();
    assert!(text.starts_with("warning[misspelt-key]") && !text.contains('\u{1b}'), "{text}");
    let run = project.run(&["a.properties", "--format", "json", "--format", "text"]);
    run.assert_status(2);
    assert!(
        run.err
            .ends_with("error: only one format can go to standard output; write the others as FORMAT=FILE\n"),
        "{}",
        run.err
    );
    project.run(&["a.properties", "--format", "yaml"]).assert_status(2);
}

#[test]
fn piped_output_is_coloured_only_on_request() {
    let project = Project::with(&[("a.properties", MISSPELT)]);
    let plain = project.run(&["--client", "3.9.1"]);
    assert!(!plain.out.contains('\u{1b}'));
    let colored = project.run(&["--client", "3.9.1", "--color", "always"]);
    assert!(colored.out.contains("\u{1b}["));
    let mut command = project.command(&["--client", "3.9.1", "--color", "auto"]);
    let output = command.env("NO_COLOR", "1").output().unwrap();
    assert!(!output.stdout.contains(&0x1b));
}

#[test]
fn rules_are_selected_and_ignored_by_name() {
    let project = Project::with(&[("a.properties", &format!("{MISSPELT}acks=1\n"))]);
    let find = |args: &[&str]| {
        project.run(&[&["a.properties", "--client", "3.9.1", "--format", "json"], args].concat())
    };
    assert_eq!(find(&["--select", "misspelt-key"]).findings(), ["misspelt-key:3"]);
    assert!(
        !find(&["--ignore", "misspelt-key,duplicate-key"]).findings().contains(&"misspelt-key:3".to_owned())
    );
    let run = find(&["--select", "mispelt-key"]);
    assert_eq!(
        (run.status, run.line()),
        (2, "error: unknown rule `mispelt-key`; did you mean misspelt-key?")
    );
    let run = find(&["--ignore", "mispelt-key"]);
    assert!(run.status < 2);
    assert_eq!(run.line(), "warning: unknown rule `mispelt-key`; did you mean misspelt-key?");
}

#[test]
fn two_formats_cannot_share_an_output_file() {
    let project = Project::with(&[("a.properties", MISSPELT)]);
    for args in [
        &["--format", "json=out", "--format", "sarif=out"][..],
        &["--format", "json=out", "--format", "text", "-o", "out"],
    ] {
        let run = project.run(&[&["--client", "3.9.1"], args].concat());
        assert_eq!((run.status, run.line()), (2, "error: out: only one format can go to a file"));
    }
    assert!(!project.path().join("out").exists());
}

#[test]
fn file_names_are_hyperlinks_if_the_terminal_supports_them() {
    let project = Project::with(&[("a.properties", MISSPELT)]);
    let linked = |force: &str, color: &str| {
        let mut command = project.command(&["--client", "3.9.1", "--color", color]);
        Run::of(command.env("FORCE_HYPERLINK", force), b"").out.contains("\u{1b}]8;;file:///")
    };
    assert_eq!([linked("1", "always"), linked("0", "always"), linked("1", "never")], [true, false, false]);
}

#[test]
fn statistics_count_by_rule() {
    let project = Project::with(&[("a.properties", MISSPELT), ("b.properties", MISSPELT)]);
    let quiet = project.run(&["--client", "3.9.1", "--statistics", "--quiet"]);
    assert_eq!(quiet.out, " rule          severity  findings\n misspelt-key  warning   2\n");
    let run = project.run(&["--client", "3.9.1", "--statistics"]);
    run.assert_status(1);
    assert_snapshot(
        run.out,
        snapbox::str![[r#"
 rule          severity  findings
 misspelt-key  warning   2

Found 2 warnings in 2 files. Checked 2 producers (idempotent) on kafka-clients
  3.9.1.
2 findings can be fixed with --fix --unsafe-fixes.

"#]],
    );
}

#[test]
fn the_top_level_help_is_short_and_check_lists_the_options() {
    let project = Project::repository(&[]);
    let help = project.run_line("--help").out;
    assert!(help.lines().count() <= 50 && help.contains("Examples:"), "{help}");
    for line in ["check --help", "help check"] {
        let options = project.run_line(line).out;
        assert!(options.lines().count() <= 100 && options.contains("--write-baseline"), "{options}");
    }
}

#[test]
fn completions_offer_rules_releases_and_formats() {
    for shell in ["bash", "zsh", "fish"] {
        let script = Project::repository(&[]).run(&["completions", shell]).out;
        for value in ["idempotence-silently-off", "3.9.1", "librdkafka-2.6.1", "idempotent"] {
            assert!(script.contains(value), "{shell}: {value}");
        }
        assert!(script.contains("rdjson markdown") || script.contains("rdjson\\t"), "{shell}");
    }
}

#[test]
fn the_help_lists_every_command_once_under_a_purpose() {
    let help = Project::new().run(&["-h"]).out;
    let start = |title| help.find(&format!("\n{title}:\n")).unwrap();
    assert!(["Check", "Size", "Investigate", "Tooling", "Arguments"].map(start).is_sorted());
    let listed: Vec<_> = help[start("Check")..start("Arguments")]
        .lines()
        .filter_map(|line| line.strip_prefix("  ")?.split(' ').next())
        .collect();
    let command = <ackward::cli::Cli as clap::CommandFactory>::command();
    assert!(command.get_subcommands().all(|own| listed.contains(&own.get_name())));
    assert_eq!(listed.len(), command.get_subcommands().count());
}

#[test]
fn rare_flags_are_only_in_the_long_help() {
    for (command, flag) in [
        ("check", "--code-scanning"),
        ("check", "--preview"),
        ("explain", "--commit-latency"),
        ("txn-window", "--latency-unit"),
        ("txn-window", "--worker"),
        ("upgrade", "--still-starts"),
    ] {
        let is_in = |help| Project::new().run(&[command, help]).out.contains(flag);
        assert!(!is_in("-h") && is_in("--help"), "{command} {flag}");
    }
}

#[test]
fn every_report_can_go_to_a_file_but_never_over_an_input() {
    let text = format!("{PRODUCER}acks=1\n");
    let project = Project::with(&[("a.properties", &text)]);
    for (command, file) in [
        ("check a.properties", "report.txt"),
        ("guarantees --format html", "report.html"),
        ("guarantees --format markdown", "report.md"),
        ("guarantees --format csv", "report.csv"),
        ("guarantees --format json", "report.json"),
        ("effective a.properties", "report.txt"),
        ("upgrade a.properties --from 2.8.2", "report.txt"),
        ("diff a.properties --from 2.8.2 --to 3.9.1", "report.txt"),
        ("explain acks", "report.txt"),
        ("simulate a.properties", "report.txt"),
        ("rules", "report.txt"),
        ("txn-window --commit-interval 1s --commit-latency 1s --restart 1s", "report.txt"),
    ] {
        let printed = project.run_line(command);
        // The second run replaces the report of the first.
        for _ in 0..2 {
            let run = project.run_line(&format!("{command} -o out/{file} --color always"));
            assert_eq!((run.status, &*run.out), (printed.status, ""), "{command}: {}", run.err);
            assert_eq!(project.read(&format!("out/{file}")), printed.out, "{command}");
        }
        assert_eq!(project.run_line(&format!("{command} -o a.properties")).status, 2, "{command}");
        assert_eq!(project.read("a.properties"), text);
    }
}

#[test]
fn a_failed_command_keeps_the_previous_report() {
    let project = Project::with(&[("report.txt", "previous")]);
    project.run_line("explain xyzzy -o report.txt").assert_status(2);
    assert_eq!(project.read("report.txt"), "previous");
}

#[test]
fn a_dash_as_the_output_file_is_standard_output() {
    let project = Project::with(&[("producer.properties", "acks=1")]);
    for command in
        ["check", "effective", "txn-window --commit-interval 30s --commit-latency 12s --restart 3m"]
    {
        let printed = project.run_line(command).completed().out;
        assert_eq!(project.run_line(&format!("{command} -o -")).out, printed);
        assert!(!project.path().join("-").exists(), "{command}");
    }
    project.run_line("--format text --format json=-").assert_status(2);
}

/// A limit on the size of files makes a write fail half-way, as a full disk does.
#[cfg(unix)]
#[test]
fn a_failed_write_keeps_the_previous_report() {
    let project = Project::with(&[("producer.properties", "acks=1"), ("report.txt", "previous")]);
    for command in [
        "check --format sarif",
        "rules",
        "txn-window --commit-interval 1s --commit-latency 1s --restart 1s --format svg",
    ] {
        let script = format!("trap '' XFSZ; ulimit -f 1; exec \"$0\" {command} -o report.txt");
        let mut shell = std::process::Command::new("sh");
        let run = shell
            .args(["-c", &script, env!("CARGO_BIN_EXE_ackward")])
            .current_dir(project.path())
            .output()
            .unwrap();
        assert_eq!(run.status.code(), Some(2), "{command}");
        assert!(String::from_utf8_lossy(&run.stderr).contains("report.txt"), "{command}");
        assert_eq!(project.read("report.txt"), "previous");
        assert_eq!(
            std::fs::read_dir(project.path())
                .unwrap()
                .filter(|entry| entry.as_ref().unwrap().path().is_file())
                .count(),
            2
        );
    }
    assert!(project.run_line("rules -o /dev/stdout").completed().out.contains("idempotence-silently-off"));
}

#[test]
fn client_accepts_the_versions_of_vendors() {
    let project = Project::with(&[("producer.properties", "acks=all\n")]);
    for (version, release) in [("7.9.1-ccs", "3.9."), ("8.0.0-ce", "4.0."), ("3.9.0.redhat-00005", "3.9.0")] {
        let report = project.json(&format!("--client {version}"));
        assert!(report["files"][0]["clients"][0].as_str().unwrap().starts_with(release), "{report}");
    }
}
