//! `--staged` checks what git would commit.

use std::fs;

use proptest::{collection::vec, prelude::*};

use super::{CLIENT, staged};
use crate::{
    project::Project,
    sample::{generated_cases, sample_size},
};

const STAGED_HOOK: &str = "check --staged --diff-base HEAD --quiet";
const FILE: &str = "producer.properties";
const STRONG: &str = "bootstrap.servers=k:9092\nacks=all\n";
const WEAK: &str = "bootstrap.servers=k:9092\nacks=1\n";

const PRODUCERS: &[&str] = &[STRONG, WEAK, "bootstrap.servers=k:9092\nacks=all\nenable.idempotence=false\n"];
const POLICIES: &[&str] = &[
    "client = '3.9.1'\nbaseline = 'known.json'\n",
    "client = '3.0.0'\n",
    "client = '3.9.1'\nfail-on = 'never'\nexclude = ['orders/']\n",
];
const BASELINES: &[&str] = &[
    r#"{"version": 1, "findings": []}"#,
    r#"{"version": 1, "findings": [{"path": "producer.properties", "rule": "idempotence-silently-off",
        "role": "producer", "keys": {"acks": "1", "enable.idempotence": null}}]}"#,
];

/// Each file with its possible texts. The first commit has the first text.
const FILES: [(&str, &[&str]); 5] = [
    (FILE, PRODUCERS),
    ("orders/producer.properties", PRODUCERS),
    ("lib/producer.properties", PRODUCERS),
    ("ackward.toml", POLICIES),
    ("known.json", BASELINES),
];

#[derive(Clone, Copy, Debug, PartialEq)]
enum Layout {
    Plain,
    WindowsLineEnds,
    LinkedWorktree,
    /// `lib` is a submodule.
    Submodule,
}

/// A change of one of the `FILES`. The number after it selects a text.
#[derive(Clone, Copy, Debug)]
enum Edit {
    Write(usize, usize),
    /// Writes a file of the same name in a new directory.
    Add(usize, usize),
    Delete(usize),
    Rename(usize),
}

fn edits() -> impl Strategy<Value = Vec<Edit>> {
    let edit = (0..6, 0..FILES.len(), 0..6_usize).prop_map(|(kind, file, text)| match kind {
        0 => Edit::Add(file, text),
        1 => Edit::Delete(file),
        2 => Edit::Rename(file),
        _ => Edit::Write(file, text),
    });
    vec(edit, 1..5)
}

fn apply(project: &Project, layout: Layout, edit: Edit) {
    let write = |directory: &str, file: usize, text: usize| {
        let (name, texts) = FILES[file];
        let line_end = if layout == Layout::WindowsLineEnds { "\r\n" } else { "\n" };
        project.write(&format!("{directory}{name}"), texts[text % texts.len()].replace('\n', line_end));
    };
    let path = |file: usize| project.path().join(FILES[file].0);

    match edit {
        Edit::Write(file, text) => write("", file, text),
        Edit::Add(file, text) => write("new/", file, text),
        Edit::Delete(file) | Edit::Rename(file) if !path(file).exists() => {}
        Edit::Delete(file) => fs::remove_file(path(file)).unwrap(),
        Edit::Rename(file) => fs::rename(path(file), path(file).with_file_name("sender.properties")).unwrap(),
    }
}

fn stage_all(project: &Project, layout: Layout) {
    if layout == Layout::Submodule {
        project.git(&["-C", "lib", "add", "."]);
        project.git(&["-C", "lib", "commit", "-q", "--allow-empty", "-m", "x"]);
    }
    project.git(&["add", "."]);
}

/// Returns a repository with one commit, and the work tree to use if that is a linked one.
fn first_commit(layout: Layout) -> (Project, Option<Project>) {
    let main = Project::new();
    (0..FILES.len()).for_each(|file| apply(&main, layout, Edit::Write(file, 0)));
    main.git(&["init", "-q", "-b", "main"]);
    match layout {
        Layout::WindowsLineEnds => main.git(&["config", "core.autocrlf", "true"]),
        Layout::Submodule => main.git(&["init", "-q", "lib"]),
        Layout::Plain | Layout::LinkedWorktree => {}
    }
    stage_all(&main, layout);
    main.commit();

    let linked = (layout == Layout::LinkedWorktree).then(Project::new);
    if let Some(linked) = &linked {
        main.git(&["worktree", "add", "-q", "--detach", linked.path().to_str().unwrap()]);
    }
    (main, linked)
}

/// Returns the status and the output of a plain run and of a comparison, without the notes on unstaged changes.
fn results(project: &Project, flag: &str) -> [(i32, String, String); 2] {
    ["", "--diff-base HEAD"].map(|comparison| {
        let run = project.run_line(&format!("check {flag} {comparison} --format concise -v"));
        let messages: Vec<_> =
            run.err.lines().filter(|line| !line.contains("has unstaged changes")).collect();
        (run.status, run.out, messages.join("\n").replace(flag, "FLAG"))
    })
}

#[test]
fn it_reports_what_tracked_reports_without_the_unstaged_changes() {
    let layouts = [Layout::Plain, Layout::WindowsLineEnds, Layout::LinkedWorktree, Layout::Submodule];
    let cases = generated_cases(2027, sample_size(16, 200), &(edits(), edits()));

    let mut statuses = [0; 3];
    for ((to_stage, unstaged), layout) in cases.into_iter().zip(layouts.into_iter().cycle()) {
        let (main, linked) = first_commit(layout);
        let project = linked.as_ref().unwrap_or(&main);
        for edit in &to_stage {
            apply(project, layout, *edit);
        }
        stage_all(project, layout);
        let policies = ["ackward.toml", "new/ackward.toml"].map(|name| project.path().join(name));
        let not_staged: Vec<_> = policies.into_iter().filter(|policy| !policy.exists()).collect();
        for edit in &unstaged {
            apply(project, layout, *edit);
        }
        // A policy that is not added stops `--staged`, which another test covers.
        for policy in not_staged.iter().filter(|policy| policy.exists()) {
            fs::remove_file(policy).unwrap();
        }

        let of_index = results(project, "--staged");
        project.git(&["checkout-index", "--all", "--force"]);
        assert_eq!(of_index, results(project, "--tracked"), "{layout:?}, {to_stage:?}, then {unstaged:?}");
        statuses[usize::try_from(of_index[1].0).unwrap()] += 1;
    }
    assert!(statuses[0] > 0 && statuses[1] > 0, "{statuses:?}");
}

#[test]
fn a_blocked_file_with_unstaged_changes_is_named() {
    let project = staged(&[CLIENT, (FILE, STRONG), ("other.properties", STRONG)], &[(FILE, WEAK)]);
    project.write("other.properties", WEAK);

    let run = project.run_line(STAGED_HOOK);
    assert_eq!((run.status, &*run.err), (1, ""));

    project.write(FILE, STRONG);
    let run = project.run_line(STAGED_HOOK);
    run.assert_status(1);
    assert!(run.line().contains("producer.properties has unstaged changes"));
}

#[test]
fn the_printed_command_reads_the_work_tree() {
    let project = staged(&[CLIENT, (FILE, STRONG)], &[(FILE, WEAK)]);

    for flags in ["--staged", "--tracked --staged"] {
        let run = project.run_line(&format!("check {flags} --diff-base HEAD"));
        assert!(
            run.out.contains("ackward check --tracked --diff-base HEAD --add-suppressions"),
            "{}",
            run.out
        );
    }
}

#[test]
fn flags_that_write_are_rejected() {
    let project = staged(&[CLIENT], &[(FILE, WEAK)]);

    for flags in ["--fix --unsafe-fixes", "--add-suppressions=fine", "--write-baseline"] {
        project.run_line(&format!("--staged {flags}")).assert_status(2);
    }
    assert_eq!(project.read(FILE), WEAK);
}

#[test]
fn a_policy_that_is_only_intended_to_be_added_is_an_error() {
    let project =
        staged(&[("ackward.toml", "client = '3.0.0'\n")], &[("orders/producer.properties", STRONG)]);
    project.write("orders/ackward.toml", CLIENT.1);
    project.git(&["add", "--intent-to-add", "orders/ackward.toml"]);

    project.run_line(STAGED_HOOK).assert_status(2);
    assert!(project.run_line("--staged --show-settings orders/producer.properties").out.contains("3.0.0"));
}

#[test]
fn the_settings_of_a_staged_file_are_shown_although_the_disk_lacks_it() {
    let project = staged(&[CLIENT], &[(FILE, WEAK)]);
    std::fs::remove_file(project.path().join(FILE)).unwrap();

    let shown = project.run_line(&format!("--staged --show-settings {FILE}"));
    assert!(
        !shown.out.contains("not found") && shown.out.contains("producer\n"),
        "{}{}",
        shown.out,
        shown.err
    );
}

#[test]
fn a_conflict_is_an_error() {
    let project = staged(&[CLIENT, (FILE, STRONG)], &[(FILE, WEAK)]);
    project.commit();
    project.git(&["checkout", "-q", "-b", "side", "HEAD~1"]);
    project.write(FILE, PRODUCERS[2]);
    project.commit();
    project.git(&["read-tree", "-m", "HEAD~1", "HEAD", "main"]);

    let run = project.run_line(STAGED_HOOK);
    run.assert_status(2);
    assert!(run.line().contains("producer.properties has a conflict"));
}

#[test]
fn a_policy_that_is_not_added_is_an_error_unless_it_is_ignored_or_unused() {
    let project = Project::with(&[("producer.properties", "enable.idempotence=true\n"), ("other.toml", "")]);
    project.commit();
    project.write("ackward.toml", "client = '3.0.0'\n");

    let run = project.run_line("--staged --diff-base HEAD --quiet");
    run.assert_status(2);
    assert!(run.line().contains("`git add ackward.toml`"), "{}", run.err);

    for flags in ["--tracked", "--staged --isolated", "--staged --config other.toml"] {
        project.run_line(flags).assert_status(0);
    }
    project.write(".git/info/exclude", "ackward.toml\n");
    project.run_line("--staged").assert_status(0);
}

#[test]
fn a_nested_policy_must_be_added_once_its_directory_is_tracked() {
    let project = staged(&[CLIENT], &[]);
    project.write("orders/ackward.toml", "client = '3.0.0'\n");
    project.write("orders/producer.properties", "enable.idempotence=true\n");
    project.run_line("--staged").assert_status(0);

    project.git(&["add", "orders/producer.properties"]);
    project.run_line("--staged").assert_status(2);
}

#[test]
fn the_staged_commit_of_a_submodule_counts_whichever_is_checked_out() {
    let project = Project::with(&[
        ("ackward.toml", "client = '3.9.1'\n"),
        ("settings/producer.properties", "bootstrap.servers=k:9092\nacks=all\n"),
        (".gitmodules", "[submodule \"settings\"]\n\tpath = settings\n\turl = ./settings\n"),
    ]);
    let in_submodule = |arguments: &[&str]| project.git(&[&["-C", "settings"], arguments].concat());
    in_submodule(&["init", "-q"]);
    in_submodule(&["add", "."]);
    in_submodule(&["commit", "-qm", "strong"]);
    project.commit();
    // The submodule names no release, so that of the repository around it applies.
    project.run_line("--staged").assert_status(0);

    project.write("settings/producer.properties", "bootstrap.servers=k:9092\nacks=1\n");
    in_submodule(&["commit", "-qam", "weak"]);
    project.git(&["add", "settings"]);
    in_submodule(&["checkout", "-q", "HEAD~1"]);

    let run = project.run_line("--staged --diff-base HEAD --format concise");
    run.assert_status(1);
    assert!(run.out.contains("guarantee-lost"), "{}", run.out);
}
