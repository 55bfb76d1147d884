//! Findings that a project lives with.

use std::fs;

use crate::project::{MISSPELT, Project, Run};

const BROKEN: &str = "acks=1\nssl.key.pasword=hunter2\nlinger.ms=1s\n";

fn run(folder: &Project, args: &[&str]) -> Run {
    folder.run(&[&["--client", "3.9.1", "--format", "json"], args].concat())
}

fn baseline(folder: &Project, name: &str) -> serde_json::Value {
    serde_json::from_slice(&fs::read(folder.path().join(name)).unwrap()).unwrap()
}

#[test]
fn what_is_known_is_not_reported_and_what_is_new_is() {
    let folder = Project::with(&[("a.properties", BROKEN), ("b/c.properties", MISSPELT)]);
    let found = run(&folder, &[]).findings().len();
    assert!(found >= 4);
    let written = run(&folder, &["--write-baseline"]);
    assert_eq!((written.status, written.findings().len()), (0, 0));
    assert!(
        written.err.contains(&format!("ackward-baseline.json: {found} findings written")),
        "{}",
        written.err
    );
    assert!(!fs::read_to_string(folder.path().join("ackward-baseline.json")).unwrap().contains("hunter2"));
    assert_eq!(run(&folder, &["--baseline", "ackward-baseline.json"]).status, 0);
    // Lines move, spelling of separators changes: the same findings.
    folder.write("a.properties", b"# new\n\nlinger.ms = 1s\nssl.key.pasword : hunter2\n\nacks 1\n");
    assert_eq!(run(&folder, &["--baseline", "ackward-baseline.json"]).findings(), Vec::<String>::new());
    folder.write("b/d.properties", MISSPELT.as_bytes());
    let new = run(&folder, &["--baseline", "ackward-baseline.json"]);
    assert_eq!((new.status, new.findings()), (1, vec!["misspelt-key:3".to_owned()]));
}

#[test]
fn it_shrinks_when_something_is_mended() {
    let folder = Project::with(&[("a.properties", BROKEN)]);
    run(&folder, &["--write-baseline", "known.json"]);
    let before = baseline(&folder, "known.json")["findings"].as_array().unwrap().len();
    folder.write("a.properties", BROKEN.replace("1s", "1000").as_bytes());
    let stale = run(&folder, &["--baseline", "known.json"]);
    assert_eq!(stale.status, 0);
    assert!(stale.err.contains("known.json: stale baseline entry: a.properties: "), "{}", stale.err);
    let shrunk = run(&folder, &["--baseline", "known.json", "--write-baseline"]);
    assert!(shrunk.err.contains("1 dropped"), "{}", shrunk.err);
    assert_eq!(baseline(&folder, "known.json")["findings"].as_array().unwrap().len(), before - 1);
    // What was mended is not known any more.
    folder.write("a.properties", BROKEN.as_bytes());
    assert_eq!(run(&folder, &["--baseline", "known.json"]).status, 1);
    // And it does not grow by itself.
    run(&folder, &["--baseline", "known.json", "--write-baseline"]);
    assert_eq!(baseline(&folder, "known.json")["findings"].as_array().unwrap().len(), before - 1);
}

#[test]
fn a_run_over_a_part_keeps_the_rest() {
    let folder = Project::with(&[("a.properties", BROKEN), ("b/c.properties", MISSPELT)]);
    run(&folder, &["--write-baseline=known.json"]);
    let all = fs::read(folder.path().join("known.json")).unwrap();
    let part = run(&folder, &["--write-baseline=known.json", "a.properties"]);
    assert_eq!(part.status, 0);
    assert_eq!(fs::read(folder.path().join("known.json")).unwrap(), all);
    // Nothing is stale that was not looked at, or not asked.
    let one = run(&folder, &["--baseline", "known.json", "b"]);
    assert!(!one.err.contains("stale baseline entry"), "{}", one.err);
    let selected = run(&folder, &["--baseline", "known.json", "--select", "misspelt-key"]);
    assert!(!selected.err.contains("stale baseline entry"), "{}", selected.err);
    // A file that is gone is.
    fs::remove_file(folder.path().join("b/c.properties")).unwrap();
    assert!(
        run(&folder, &["--baseline", "known.json", "a.properties"])
            .err
            .contains("stale baseline entry: b/c.properties")
    );
}

#[test]
fn a_path_behind_the_flag_stays_a_path() {
    let folder = Project::with(&[("conf/a.properties", MISSPELT), ("b.properties", MISSPELT)]);
    for path in ["conf", "conf/a.properties"] {
        let written = run(&folder, &["--write-baseline", path]);
        assert_eq!(written.json()["files"].as_array().unwrap().len(), 1, "{}", written.out);
        assert_eq!(fs::read(folder.path().join("conf/a.properties")).unwrap(), MISSPELT.as_bytes());
        assert_eq!(baseline(&folder, "ackward-baseline.json")["findings"].as_array().unwrap().len(), 1);
    }
}

#[test]
fn paths_are_those_from_the_folder_of_the_baseline() {
    let folder = Project::with(&[("conf/a.properties", MISSPELT)]);
    run(&folder, &["--write-baseline=known.json"]);
    let mut command = folder.command(&["--client", "3.9.1", "--baseline", "../known.json", "a.properties"]);
    let output = command.current_dir(folder.path().join("conf")).output().unwrap();
    assert_eq!(output.status.code(), Some(0));
}

#[test]
fn what_is_no_baseline_is_an_error() {
    let folder = Project::with(&[("a.properties", MISSPELT), ("not.json", "{}")]);
    for (args, message) in [
        (["--baseline", "not.json"], "not.json: invalid baseline"),
        (["--baseline", "nowhere.json"], "nowhere.json: no such file"),
        (["--baseline", "a.properties"], "a.properties: invalid baseline"),
        (["--write-baseline", "not.json"], "not.json: invalid baseline"),
    ] {
        let run = run(&folder, &args);
        assert_eq!(run.status, 2, "{args:?}");
        assert!(run.err.contains(message), "{}", run.err);
    }
    assert_eq!(fs::read(folder.path().join("not.json")).unwrap(), b"{}");
}

#[test]
fn entries_hold_the_file_rule_keys_and_values_but_no_line() {
    let folder = Project::with(&[("a.properties", "acks=1\nlinger.ms=1s\n")]);
    assert_eq!(folder.run(&["--client", "3.9.1", "--write-baseline", "known.json"]).status, 0);
    let known: serde_json::Value =
        serde_json::from_slice(&fs::read(folder.path().join("known.json")).unwrap()).unwrap();
    for finding in known["findings"].as_array().unwrap() {
        let names: Vec<&str> = finding.as_object().unwrap().keys().map(String::as_str).collect();
        assert_eq!(names, ["keys", "path", "role", "rule"]);
    }
    let check = || folder.run(&["--client", "3.9.1", "--baseline", "known.json", "--format", "json"]);
    folder.write("a.properties", b"\n\n# moved\nlinger.ms=1s\n\nacks=1\n");
    assert_eq!(check().findings(), Vec::<String>::new());
    folder.write("a.properties", b"acks=1\nlinger.ms=2s\n");
    assert_eq!(check().findings(), ["value-not-a-number:2"]);
}

#[test]
fn the_baseline_of_ackward_toml_applies_without_a_flag() {
    let project = Project::repository(&[("a/producer.properties", "acks=1\n")]);
    let written = project.run_line("--write-baseline");
    assert!(
        written.err.contains("add `baseline = \"ackward-baseline.json\"` to ackward.toml"),
        "{}",
        written.err
    );
    assert_eq!(project.run_line("check").status, 1);
    project.write("ackward.toml", "baseline = \"ackward-baseline.json\"\n");
    project.write("a/ackward.toml", "extends = \"../ackward.toml\"\n");
    for (arguments, status) in
        [("check", 0), ("check a/producer.properties", 0), ("--no-baseline", 1), ("--isolated", 1)]
    {
        assert_eq!(project.run_line(arguments).status, status, "{arguments}");
    }
    project.write("b/producer.properties", "acks=1\n");
    assert_eq!(project.run_line("check").status, 1);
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
    assert_eq!(project.run_line("check").status, 0);
}

#[test]
fn everything_is_new_before_the_first_commit() {
    let project = Project::with(&[("producer.properties", "acks=1\n")]);
    project.git(&["init", "-q"]);
    assert_eq!(project.run_line("--diff-base HEAD").status, 1);
    project.write("producer.properties", "acks=all\n");
    assert_eq!(project.run_line("--diff-base HEAD").status, 0);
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
            assert_eq!(project.run_line(&format!("{filter}{shrink} --write-baseline")).status, 0);
            assert_eq!(project.read("known.json"), complete, "{filter}{shrink}");
        }
    }
    project.write("a/producer.properties", "acks=1\n");
    project.run_line("--select misspelt-key --write-baseline");
    assert!(!project.read("known.json").contains("misspelt-key"));
}

#[test]
fn an_entry_is_not_stale_because_another_baseline_has_it_too() {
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
fn an_untracked_baseline_is_named_as_the_cause() {
    let project = Project::with(&[
        ("producer.properties", "acks=1\n"),
        ("ackward.toml", "baseline = \"known.json\"\n"),
    ]);
    project.commit();
    project.run_line("--write-baseline");
    let run = project.run_line("--tracked");
    assert!(run.status == 2 && run.err.contains("--tracked hides known.json"), "{}", run.err);
    project.git(&["add", "."]);
    assert_eq!(project.run_line("--tracked").status, 0);
}
