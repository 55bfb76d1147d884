//! Which files a directory run skips: ignore files and build output.

use crate::project::{MISSPELT, Project};

/// Checks `directory` and returns the path of each finding. The project has a misspelt key in each of
/// `paths`, and also contains the `(path, contents)` pairs in `others`.
fn reported_paths(directory: &str, paths: &[&str], others: &[(&str, &str)]) -> Vec<String> {
    let files: Vec<_> = paths.iter().map(|path| (*path, MISSPELT)).chain(others.iter().copied()).collect();
    let run = Project::with(&files).run(&[directory, "--client", "3.9.1", "--format", "concise"]);
    run.out.lines().filter_map(|line| line.split(':').next()).map(str::to_owned).collect()
}

#[test]
fn the_nearest_pattern_wins_and_dot_ignore_wins_over_git() {
    let paths = ["a.properties", "b.properties", "sub/a.properties", "sub/b.properties", "sub/c.properties"];
    let ignore_files = [
        (".gitignore", "\u{feff}a.*\r\n[invalid\r\n/sub/c.*\r\n"),
        (".ignore", "b.*\n"),
        ("sub/.gitignore", "!a.*\n!b.*\n"),
    ];
    assert_eq!(reported_paths(".", &paths, &ignore_files), ["sub/a.properties"]);
    assert_eq!(reported_paths("sub", &paths, &ignore_files), ["sub/a.properties"]);
}

#[test]
fn ignore_patterns_do_not_apply_inside_a_nested_repository() {
    let paths = ["a.properties", "inner/a.properties", "inner/b.properties"];
    let ignore_files = [(".gitignore", "*.properties\n"), ("inner/.git/info/exclude", "b.*\n")];
    assert_eq!(reported_paths(".", &paths, &ignore_files), ["inner/a.properties"]);
    assert_eq!(reported_paths("inner", &paths, &ignore_files), ["inner/a.properties"]);
}

#[test]
fn a_linked_work_tree_uses_the_exclusions_of_its_repository() {
    let git_files = [
        ("main/.git/info/exclude", "b.*\n"),
        ("main/.git/worktrees/linked/commondir", "../..\n"),
        ("linked/.git", "gitdir: ../main/.git/worktrees/linked\n"),
    ];
    assert_eq!(
        reported_paths("linked", &["linked/a.properties", "linked/b.properties"], &git_files),
        ["linked/a.properties"]
    );
}

#[test]
fn resources_that_a_build_copied_are_skipped() {
    let paths = [
        "gradle/build/resources/main/a.properties",
        "maven/target/classes/a.properties",
        "other/build/resources/a.properties",
        "other/target/classes/a.properties",
    ];
    assert_eq!(
        reported_paths(".", &paths, &[("maven/pom.xml", "<project/>"), ("gradle/build.gradle", "")]),
        paths[2..]
    );
}

#[test]
fn an_ignored_file_still_contributes_to_its_application() {
    let files = [
        (".gitignore", "local.properties\n"),
        (
            "application.properties",
            "spring.config.import=local.properties\nspring.kafka.producer.retries=3\n",
        ),
        ("local.properties", "spring.kafka.producer.acks=7\n"),
    ];
    assert_eq!(reported_paths(".", &[], &files), ["local.properties"]);
}

#[test]
#[cfg(target_os = "linux")]
fn a_latin_1_file_name_is_not_skipped() {
    use std::{ffi::OsStr, os::unix::ffi::OsStrExt};

    let project = Project::new();
    std::fs::write(project.path().join(OsStr::from_bytes(b"gr\xfcn.properties")), MISSPELT).unwrap();
    project.run(&["--client", "3.9.1"]).assert_status(1);
}

#[test]
fn an_ignored_directory_is_checked_if_passed_explicitly() {
    let paths = ["rendered/a.properties", "rendered/sub/b.properties"];
    for pattern in ["rendered/", "rendered/*", "/rendered/**", "rendered/*\n!rendered/a.properties"] {
        assert_eq!(reported_paths("rendered", &paths, &[(".gitignore", pattern)]), paths, "{pattern}");
        assert!(
            !reported_paths(".", &paths, &[(".gitignore", pattern)]).contains(&paths[1].into()),
            "{pattern}"
        );
    }
}

#[test]
fn a_directory_with_only_ignored_files_gets_a_note() {
    for ignore_file in [(".gitignore", "*.properties\n"), ("rendered/.gitignore", "*\n")] {
        let run = Project::with(&[("rendered/a.properties", MISSPELT), ignore_file]).run(&["rendered"]);
        assert!(run.err.contains("note: rendered: skipped 1 path that ignore files match"), "{}", run.err);
    }
}
