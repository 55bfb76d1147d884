//! Which files a directory run skips: ignore files and build output.

use crate::project::{MISSPELT, Project};

/// The files with findings, among `paths` with a mistake and `others` with the given text.
fn checked(directory: &str, paths: &[&str], others: &[(&str, &str)]) -> Vec<String> {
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
    assert_eq!(checked(".", &paths, &ignore_files), ["sub/a.properties"]);
    assert_eq!(checked("sub", &paths, &ignore_files), ["sub/a.properties"]);
}

#[test]
fn the_patterns_of_an_outer_repository_end_at_an_inner_one() {
    let paths = ["a.properties", "inner/a.properties", "inner/b.properties"];
    let ignore_files = [(".gitignore", "*.properties\n"), ("inner/.git/info/exclude", "b.*\n")];
    assert_eq!(checked(".", &paths, &ignore_files), ["inner/a.properties"]);
    assert_eq!(checked("inner", &paths, &ignore_files), ["inner/a.properties"]);
}

#[test]
fn a_linked_work_tree_uses_the_exclusions_of_its_repository() {
    let git_files = [
        ("main/.git/info/exclude", "b.*\n"),
        ("main/.git/worktrees/linked/commondir", "../..\n"),
        ("linked/.git", "gitdir: ../main/.git/worktrees/linked\n"),
    ];
    assert_eq!(
        checked("linked", &["linked/a.properties", "linked/b.properties"], &git_files),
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
        checked(".", &paths, &[("maven/pom.xml", "<project/>"), ("gradle/build.gradle", "")]),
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
    assert_eq!(checked(".", &[], &files), ["local.properties"]);
}

#[test]
#[cfg(target_os = "linux")]
fn a_name_in_latin_1_is_not_skipped() {
    use std::{ffi::OsStr, os::unix::ffi::OsStrExt};

    let folder = Project::new();
    std::fs::write(folder.path().join(OsStr::from_bytes(b"gr\xfcn.properties")), MISSPELT).unwrap();
    assert_eq!(folder.run(&["--client", "3.9.1"]).status, 1);
}

#[test]
fn a_named_directory_is_read_although_its_contents_are_ignored() {
    let paths = ["rendered/a.properties", "rendered/sub/b.properties"];
    for pattern in ["rendered/", "rendered/*", "/rendered/**", "rendered/*\n!rendered/a.properties"] {
        assert_eq!(checked("rendered", &paths, &[(".gitignore", pattern)]), paths, "{pattern}");
        assert!(!checked(".", &paths, &[(".gitignore", pattern)]).contains(&paths[1].into()), "{pattern}");
    }
}

#[test]
fn a_directory_with_only_ignored_files_gets_a_note() {
    for ignore_file in [(".gitignore", "*.properties\n"), ("rendered/.gitignore", "*\n")] {
        let run = Project::with(&[("rendered/a.properties", MISSPELT), ignore_file]).run(&["rendered"]);
        assert!(run.err.contains("note: rendered: skipped 1 path that ignore files match"), "{}", run.err);
    }
}
