//! Directory traversal: which files are checked, in which order, and which are skipped.

use crate::{
    project::{MISSPELT, PRODUCER, Project},
    sample::{one_in, sample_size},
};

#[test]
fn ignored_files_are_skipped_unless_named() {
    let project = Project::with(&[
        (".gitignore", "build/\nlocal.*\n"),
        ("a.properties", MISSPELT),
        (".hidden/b.properties", MISSPELT),
        (".c.properties", MISSPELT),
        ("build/d.properties", MISSPELT),
        ("sub/local.properties", MISSPELT),
        ("sub/e.config", MISSPELT),
        ("sub/f.properties.j2", MISSPELT),
        ("sub/g", MISSPELT),
    ]);
    let run = project.run(&["--client", "3.9.1", "--format", "concise"]);
    let files: Vec<&str> = run.out.lines().filter_map(|line| line.split(':').next()).collect();
    assert_eq!(
        files,
        [".c.properties", ".hidden/b.properties", "a.properties", "sub/e.config", "sub/f.properties.j2"]
    );
    let run = project.run(&[
        "build/d.properties",
        "sub/g",
        ".c.properties",
        "--client",
        "3.9.1",
        "--format",
        "concise",
    ]);
    assert_eq!(run.out.lines().count(), 3, "{}", run.out);
}

#[test]
fn non_kafka_files_are_skipped_silently() {
    let project = Project::with(&[
        ("chess.properties", "player.white=Ann\nplayer.black=Bob\n"),
        ("log4j.properties", "log4j.rootLogger=INFO, stdout\n"),
        ("producer.properties", PRODUCER),
    ]);
    let run = project.run(&["--client", "3.9.1"]);
    assert_eq!((run.status, run.err.as_str()), (0, ""));
    assert_eq!(run.out, "No findings in 1 producer (idempotent) on kafka-clients 3.9.1.\n");
    let run = project.run(&["chess.properties", "producer.properties", "--client", "3.9.1"]);
    assert_eq!((run.status, run.err.as_str()), (0, ""));
    let run = project.run(&["chess.properties", "--client", "3.9.1"]);
    assert_eq!((run.status, run.out.as_str()), (0, ""));
    assert!(
        run.line().starts_with("note: chess.properties: not a Kafka client configuration ("),
        "{}",
        run.err
    );
}

#[test]
fn finding_no_configuration_succeeds_with_a_note() {
    let run = Project::new().run(&["--client", "3.9.1"]);
    assert_eq!((run.status, run.out.as_str()), (0, ""));
    assert_eq!(
        run.line(),
        "note: no Kafka client configuration found (0 files read); to check a file anyway, name it and pass \
         --role"
    );
    let run =
        Project::with(&[("a.properties", "x=y\n"), ("b.conf", "z=1\n")]).run(&[".", "--client", "3.9.1"]);
    assert_eq!(
        run.line(),
        "note: no Kafka client configuration found (2 files read); to check a file anyway, name it and pass \
         --role"
    );
}

#[test]
fn a_file_reached_by_several_paths_is_checked_once() {
    let project = Project::with(&[("sub/a.properties", MISSPELT)]);
    let absolute = project.path().join("sub/a.properties");
    let run = project.run(&[
        "sub",
        ".",
        "./sub/a.properties",
        "sub//a.properties",
        "sub/../sub/a.properties",
        absolute.to_str().unwrap(),
        "--client",
        "3.9.1",
        "--format",
        "concise",
    ]);
    assert_eq!(run.out.lines().count(), 1, "{}", run.out);
    assert!(run.out.starts_with("sub/a.properties:3:1:"), "{}", run.out);
}

#[cfg(unix)]
#[test]
fn dot_dot_after_a_symlink_resolves_from_its_target() {
    let project =
        Project::with(&[("a.properties", MISSPELT), ("far/a.properties", MISSPELT), ("far/away/b.txt", "")]);
    std::os::unix::fs::symlink("far/away", project.path().join("link")).unwrap();
    let run =
        project.run(&["link/../a.properties", "a.properties", "--client", "3.9.1", "--format", "concise"]);
    let files: Vec<&str> = run.out.lines().filter_map(|line| line.split(':').next()).collect();
    assert_eq!(files, ["a.properties", "far/a.properties"]);
}

#[test]
fn output_is_the_same_whatever_the_number_of_threads() {
    let project = Project::new();
    for n in 0..sample_size(42, 200) {
        project.write(
            &format!("d{}/f{n}.properties", n % 7),
            format!("{MISSPELT}client.id=c{n}\nacks={}\n", n % 3).as_bytes(),
        );
    }
    for format in one_in(3, ["json", "text", "concise"]) {
        let outs: Vec<String> = ["1", "2", "8"]
            .into_iter()
            .map(|threads| {
                let mut command = project.command(&["--client", "3.0.0..3.9.1", "--format", format]);
                let output = command.env("RAYON_NUM_THREADS", threads).output().unwrap();
                assert_eq!(output.status.code(), Some(1));
                String::from_utf8(output.stdout).unwrap()
            })
            .collect();
        assert!(outs.iter().all(|out| *out == outs[0]), "{format}");
    }
}

#[test]
fn the_role_flag_does_not_apply_to_non_kafka_files_in_a_directory() {
    let project = Project::with(&[
        ("chess.properties", "player.white=Ann\n"),
        ("a.properties", "bootstrap.servers=broker-1:9092\n"),
    ]);
    let run = project.run(&[".", "--role", "consumer", "--client", "3.9.1", "--format", "json"]);
    let json = run.json();
    assert_eq!(json["files"].as_array().unwrap().len(), 1);
    assert_eq!(json["files"][0]["role"], "consumer");
    assert_eq!(json["files"][0]["role_because"], "--role consumer");
}
