//! Writing, reading and pruning a baseline file.

use std::fs;

use crate::project::{MISSPELT, PRODUCER, Project, Run, encode_utf16};

const BROKEN: &str = "acks=1\nssl.key.pasword=hunter2\nlinger.ms=1s\n";

fn run(project: &Project, args: &[&str]) -> Run {
    project.run(&[&["--client", "3.9.1", "--format", "json"], args].concat())
}

fn read_baseline(project: &Project, name: &str) -> serde_json::Value {
    serde_json::from_slice(&fs::read(project.path().join(name)).unwrap()).unwrap()
}

#[test]
fn a_baseline_hides_known_findings_but_not_new_ones() {
    let project = Project::with(&[("a.properties", BROKEN), ("b/c.properties", MISSPELT)]);
    let found = run(&project, &[]).findings().len();
    assert!(found >= 4);
    let written = run(&project, &["--write-baseline"]);
    assert_eq!((written.status, written.findings().len()), (0, 0));
    assert!(
        written.err.contains(&format!("ackward-baseline.json: {found} findings written")),
        "{}",
        written.err
    );
    assert!(!fs::read_to_string(project.path().join("ackward-baseline.json")).unwrap().contains("hunter2"));
    run(&project, &["--baseline", "ackward-baseline.json"]).assert_status(0);
    // Moving lines and changing separators does not make the findings new.
    project.write("a.properties", b"# new\n\nlinger.ms = 1s\nssl.key.pasword : hunter2\n\nacks 1\n");
    assert_eq!(run(&project, &["--baseline", "ackward-baseline.json"]).findings(), Vec::<String>::new());
    project.write("b/d.properties", MISSPELT.as_bytes());
    let new = run(&project, &["--baseline", "ackward-baseline.json"]);
    assert_eq!((new.status, new.findings()), (1, vec!["misspelt-key:3".to_owned()]));
}

#[test]
fn a_baseline_shrinks_when_a_finding_is_fixed() {
    let project = Project::with(&[("a.properties", BROKEN)]);
    run(&project, &["--write-baseline", "known.json"]);
    let before = read_baseline(&project, "known.json")["findings"].as_array().unwrap().len();
    project.write("a.properties", BROKEN.replace("1s", "1000").as_bytes());
    let stale = run(&project, &["--baseline", "known.json"]);
    assert_eq!(stale.status, 0);
    assert!(stale.err.contains("known.json: stale baseline entry: a.properties: "), "{}", stale.err);
    let shrunk = run(&project, &["--baseline", "known.json", "--write-baseline"]);
    assert!(shrunk.err.contains("1 dropped"), "{}", shrunk.err);
    assert_eq!(read_baseline(&project, "known.json")["findings"].as_array().unwrap().len(), before - 1);
    // The fixed finding has left the baseline, so it is reported when it returns.
    project.write("a.properties", BROKEN.as_bytes());
    run(&project, &["--baseline", "known.json"]).assert_status(1);
    // Updating the baseline does not add entries.
    run(&project, &["--baseline", "known.json", "--write-baseline"]);
    assert_eq!(read_baseline(&project, "known.json")["findings"].as_array().unwrap().len(), before - 1);
}

#[test]
fn writing_a_baseline_for_some_files_keeps_the_other_entries() {
    let project = Project::with(&[("a.properties", BROKEN), ("b/c.properties", MISSPELT)]);
    run(&project, &["--write-baseline=known.json"]);
    let all = fs::read(project.path().join("known.json")).unwrap();
    let part = run(&project, &["--write-baseline=known.json", "a.properties"]);
    assert_eq!(part.status, 0);
    assert_eq!(fs::read(project.path().join("known.json")).unwrap(), all);
    // An entry is not stale if its file was not checked or its rule was not run.
    let one = run(&project, &["--baseline", "known.json", "b"]);
    assert!(!one.err.contains("stale baseline entry"), "{}", one.err);
    let selected = run(&project, &["--baseline", "known.json", "--select", "misspelt-key"]);
    assert!(!selected.err.contains("stale baseline entry"), "{}", selected.err);
    // An entry for a deleted file is stale.
    fs::remove_file(project.path().join("b/c.properties")).unwrap();
    assert!(
        run(&project, &["--baseline", "known.json", "a.properties"])
            .err
            .contains("stale baseline entry: b/c.properties")
    );
}

#[test]
fn an_input_path_after_write_baseline_is_not_overwritten() {
    let project = Project::with(&[("conf/a.properties", MISSPELT), ("b.properties", MISSPELT)]);
    for path in ["conf", "conf/a.properties"] {
        let written = run(&project, &["--write-baseline", path]);
        assert_eq!(written.json()["files"].as_array().unwrap().len(), 1, "{}", written.out);
        assert_eq!(fs::read(project.path().join("conf/a.properties")).unwrap(), MISSPELT.as_bytes());
        assert_eq!(read_baseline(&project, "ackward-baseline.json")["findings"].as_array().unwrap().len(), 1);
    }
}

#[test]
fn paths_are_relative_to_the_baseline_file() {
    let project = Project::with(&[("conf/a.properties", MISSPELT)]);
    run(&project, &["--write-baseline=known.json"]);
    let mut command = project.command(&["--client", "3.9.1", "--baseline", "../known.json", "a.properties"]);
    let output = command.current_dir(project.path().join("conf")).output().unwrap();
    assert_eq!(output.status.code(), Some(0));
}

#[test]
fn a_missing_or_invalid_baseline_is_an_error() {
    let project = Project::with(&[("a.properties", MISSPELT), ("not.json", "{}")]);
    for (args, message) in [
        (["--baseline", "not.json"], "not.json: invalid baseline"),
        (["--baseline", "nowhere.json"], "nowhere.json: no such file"),
        (["--baseline", "a.properties"], "a.properties: invalid baseline"),
        (["--write-baseline", "not.json"], "not.json: invalid baseline"),
    ] {
        let run = run(&project, &args);
        assert_eq!(run.status, 2, "{args:?}");
        assert!(run.err.contains(message), "{}", run.err);
    }
    assert_eq!(fs::read(project.path().join("not.json")).unwrap(), b"{}");
}

#[test]
fn baseline_entries_depend_on_values_but_not_on_line_numbers() {
    let project = Project::with(&[("a.properties", "acks=1\nlinger.ms=1s\n")]);
    project.run(&["--client", "3.9.1", "--write-baseline", "known.json"]).assert_status(0);
    let known: serde_json::Value =
        serde_json::from_slice(&fs::read(project.path().join("known.json")).unwrap()).unwrap();
    for finding in known["findings"].as_array().unwrap() {
        let names: Vec<&str> = finding.as_object().unwrap().keys().map(String::as_str).collect();
        assert_eq!(names, ["keys", "path", "role", "rule"]);
    }
    let check = || project.run(&["--client", "3.9.1", "--baseline", "known.json", "--format", "json"]);
    project.write("a.properties", b"\n\n# moved\nlinger.ms=1s\n\nacks=1\n");
    assert_eq!(check().findings(), Vec::<String>::new());
    project.write("a.properties", b"acks=1\nlinger.ms=2s\n");
    assert_eq!(check().findings(), ["value-not-a-number:2"]);
}

#[test]
fn a_baseline_set_in_ackward_toml_applies_without_a_flag() {
    let project = Project::repository(&[("a/producer.properties", "acks=1\n")]);
    let written = project.run_line("--write-baseline");
    assert!(
        written.err.contains("add `baseline = \"ackward-baseline.json\"` to ackward.toml"),
        "{}",
        written.err
    );
    project.run_line("check").assert_status(1);
    project.write("ackward.toml", "baseline = \"ackward-baseline.json\"\n");
    project.write("a/ackward.toml", "extends = \"../ackward.toml\"\n");
    for (arguments, status) in
        [("check", 0), ("check a/producer.properties", 0), ("--no-baseline", 1), ("--isolated", 1)]
    {
        assert_eq!(project.run_line(arguments).status, status, "{arguments}");
    }
    project.write("b/producer.properties", "acks=1\n");
    project.run_line("check").assert_status(1);
}

#[test]
fn each_directory_can_have_its_own_baseline() {
    let project = Project::repository(&[
        ("a/producer.properties", "acks=1\n"),
        ("a/ackward.toml", "baseline = \"known.json\"\n"),
        ("b/producer.properties", "acks=1\n"),
        ("b/ackward.toml", "baseline = \"known.json\"\n"),
    ]);
    let missing = project.run_line("check");
    assert!(missing.status == 2 && missing.err.contains("a/known.json"), "{}", missing.err);
    for directory in ["a", "b"] {
        let written = project.run_line(&format!("check {directory} --write-baseline"));
        assert!(written.err.contains(&format!("next, commit {directory}/known.json")), "{}", written.err);
    }
    project.run_line("check").assert_status(0);
}

#[test]
fn all_findings_are_new_before_the_first_commit() {
    let project = Project::with(&[("producer.properties", "acks=1\n")]);
    project.git(&["init", "-q"]);
    project.run_line("--diff-base HEAD").assert_status(1);
    project.write("producer.properties", "acks=all\nenable.idempotence=true\n");
    project.run_line("--diff-base HEAD").assert_status(0);
}

#[test]
fn a_diff_base_does_not_make_baseline_entries_stale() {
    let project = Project::with(&[
        ("producer.properties", "acks=1\n"),
        ("ackward.toml", "baseline = \"known.json\"\n"),
    ]);
    project.git(&["init", "-q"]);
    project.run_line("--write-baseline");
    project.git(&["add", "."]);
    project.git(&["commit", "-qm", "start"]);
    let run = project.run_line("--diff-base HEAD");
    assert!(run.status == 0 && !run.err.contains("stale"), "{}", run.err);
}

#[test]
fn writing_after_a_filtered_run_keeps_the_other_entries() {
    let project = Project::with(&[
        ("a/producer.properties", "acks=1\nlingr.ms=5\n"),
        ("ackward.toml", "baseline = \"known.json\"\n"),
    ]);
    project.run_line("--write-baseline");
    project.commit();
    let complete = project.read("known.json");
    assert!(complete.contains("misspelt-key") && complete.contains("idempotence-silently-off"), "{complete}");
    for filter in ["--diff-base HEAD", "--select misspelt-key", "--ignore misspelt-key"] {
        for shrink in ["", " --baseline known.json"] {
            project.run_line(&format!("{filter}{shrink} --write-baseline")).assert_status(0);
            assert_eq!(project.read("known.json"), complete, "{filter}{shrink}");
        }
    }
    project.write("a/producer.properties", "acks=1\n");
    project.run_line("--select misspelt-key --write-baseline");
    assert!(!project.read("known.json").contains("misspelt-key"));
}

#[test]
fn an_entry_shared_by_two_baselines_is_not_stale() {
    let project = Project::repository(&[
        ("producer.properties", "acks=1\n"),
        ("team/producer.properties", "acks=1\n"),
        ("ackward.toml", "baseline = \"known.json\"\n"),
    ]);
    project.run_line("--write-baseline");
    project.write("team/ackward.toml", "baseline = \"known.json\"\n");
    project.run_line("team --write-baseline");
    let run = project.run_line("check");
    assert!(run.status == 0 && !run.err.contains("stale"), "{}", run.err);
    project.write("team/producer.properties", "acks=all\n");
    assert_eq!(project.run_line("check").err.matches("stale baseline entry").count(), 2);
}

#[test]
fn an_untracked_baseline_is_an_error_with_the_tracked_flag() {
    let project = Project::with(&[
        ("producer.properties", "acks=1\n"),
        ("ackward.toml", "baseline = \"known.json\"\n"),
    ]);
    project.commit();
    project.run_line("--write-baseline");
    let run = project.run_line("--tracked");
    assert!(run.status == 2 && run.err.contains("--tracked hides known.json"), "{}", run.err);
    project.git(&["add", "."]);
    project.run_line("--tracked").assert_status(0);
}

#[test]
fn a_baseline_covers_further_profiles_only_for_a_literal_outside_them() {
    let key = "spring.kafka.producer.acks";
    for (base, dev, status) in [("1", "", 0), ("${orders.acks}", "orders.acks=1", 1)] {
        let entry = serde_json::json!({
            "path": "application.properties", "rule": "idempotence-silently-off", "role": "producer",
            "keys": {key: base}, "profiles": ["dev"],
        });
        let project = Project::with(&[
            ("application.properties", &format!("{key}={base}\n")),
            ("application-dev.properties", dev),
            ("application-prod.properties", dev),
            ("baseline.json", &serde_json::json!({"version": 1, "findings": [entry]}).to_string()),
        ]);
        let run = project.run_line("--client 3.9.1 --baseline baseline.json");
        assert_eq!(run.status, status, "{base}: {}", run.out);
    }
}

#[test]
fn a_baseline_may_have_a_byte_order_mark() {
    let project = Project::with(&[("a.properties", MISSPELT)]);
    run(&project, &["--write-baseline", "known.json"]);
    let text = fs::read_to_string(project.path().join("known.json")).unwrap();
    for bytes in [format!("\u{feff}{text}").into_bytes(), encode_utf16(&text)] {
        project.write("known.json", &bytes);
        assert_eq!(run(&project, &["--baseline", "known.json"]).status, 0);
        assert_eq!(run(&project, &["--baseline", "known.json", "--write-baseline"]).status, 0);
    }
}

#[test]
fn a_missing_baseline_names_the_command_that_writes_it() {
    let project = Project::with(&[("ackward.toml", "baseline = 'known.json'"), ("a.properties", PRODUCER)]);
    let run = project.run(&[]);
    assert!(run.status == 2 && run.err.contains("--write-baseline"), "{}", run.err);
    project.run(&["--write-baseline"]);
    project.run(&[]).assert_status(0);
}

/// Windows cannot lock a directory, so the later run fails there instead of waiting.
#[cfg(unix)]
#[test]
fn runs_that_write_one_baseline_at_the_same_time_lose_no_entry() {
    let project = Project::new();
    let paths: Vec<_> = (0..12).map(|number| format!("{number}/producer.properties")).collect();
    for path in &paths {
        project.write(path, MISSPELT);
    }

    std::thread::scope(|scope| {
        for path in &paths {
            scope.spawn(|| run(&project, &[path, "--write-baseline=b.json"]).assert_status(0));
        }
    });

    assert_eq!(read_baseline(&project, "b.json")["findings"].as_array().unwrap().len(), paths.len());
}
