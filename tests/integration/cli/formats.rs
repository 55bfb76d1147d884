//! Properties shared by every output format: paths, fingerprints, order and the exit status.

use std::{collections::BTreeSet, io::Read as _, process::Stdio};

use super::FORMATS;
use crate::{
    project::{MISSPELT, PRODUCER, Project, Run},
    sample::one_in,
};

#[test]
fn gitlab_fingerprints_are_unique_and_survive_moved_lines() {
    let fingerprints = |text: &str| {
        let project = Project::with(&[("a.properties", text), ("b.properties", text)]);
        let issues = project.run(&["--client", "3.9.1", "--format", "gitlab"]).json();
        let fingerprint = |issue: &serde_json::Value| issue["fingerprint"].as_str().unwrap().to_owned();
        issues.as_array().unwrap().iter().map(fingerprint).collect::<Vec<_>>()
    };
    let text = "acks=1\nacks=1\nacks=1\nenable.idempotent=true\nenable.idempotent=true\n";
    let before = fingerprints(text);
    assert!(before.len() >= 8);
    assert_eq!(before.iter().collect::<BTreeSet<_>>().len(), before.len());
    assert_eq!(before, fingerprints(text));
    assert_eq!(before, fingerprints(&format!("# one\n\n# two\n{}", text.replace('\n', "\n\n"))));
}

#[test]
fn sarif_paths_start_at_the_repository_and_rules_have_descriptions() {
    let project = Project::with(&[(".git/HEAD", ""), ("services/a b/größe%.properties", MISSPELT)]);
    for (run_in, path) in
        [("", "."), ("", "./services"), ("services", "."), ("services/a b", "../a b/größe%.properties")]
    {
        let mut command = project.command(&["--client", "3.9.1", "--format", "sarif", path]);
        let output = command.current_dir(project.path().join(run_in)).output().unwrap();
        let sarif: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
        let run = &sarif["runs"][0];
        let results = run["results"].as_array().unwrap();
        assert!(!results.is_empty());
        for result in results {
            let uri = &result["locations"][0]["physicalLocation"]["artifactLocation"]["uri"];
            assert_eq!(uri, "services/a%20b/gr%C3%B6%C3%9Fe%25.properties", "{run_in} {path}");
            let rule = &run["tool"]["driver"]["rules"]
                [usize::try_from(result["ruleIndex"].as_u64().unwrap()).unwrap()];
            assert_eq!(rule["id"], result["ruleId"]);
            assert!(rule["shortDescription"]["text"].is_string() && rule["help"]["text"].is_string());
        }
    }
}

#[test]
fn the_exit_status_does_not_depend_on_the_format() {
    let project = Project::with(&[("bad.properties", MISSPELT), ("good.properties", PRODUCER)]);
    for format in FORMATS {
        let to_file = format!("{format}=out");
        for format in [format, &to_file] {
            for (path, fail_on, status) in [
                ("bad.properties", "warning", 1),
                ("bad.properties", "error", 0),
                ("bad.properties", "never", 0),
                ("good.properties", "info", 0),
                ("nowhere.properties", "warning", 2),
            ] {
                let run = project.run(&[path, "--client", "3.9.1", "--format", format, "--fail-on", fail_on]);
                assert_eq!(run.status, status, "{format} {path} {fail_on}: {}", run.err);
            }
        }
    }
}

#[test]
fn a_broken_pipe_is_not_a_failure_in_any_format() {
    let project = Project::new();
    for index in 0..400 {
        project.write(&format!("{index}.properties"), MISSPELT.as_bytes());
    }
    // Close the pipe both mid-output and before any output, because a short report fits into the pipe's
    // buffer.
    for (format, read) in one_in(5, FORMATS.into_iter().flat_map(|format| [(format, 0), (format, 1)])) {
        let mut command = project.command(&["--client", "3.9.1", "--format", format]);
        let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
        let mut out = child.stdout.take().unwrap();
        out.read_exact(&mut vec![0; read]).unwrap();
        drop(out);
        let output = child.wait_with_output().unwrap();
        let err = String::from_utf8(output.stderr).unwrap();
        assert!(!err.contains("panic") && !err.contains("error"), "{format}: {err}");
        assert!(matches!(output.status.code(), Some(0 | 1)), "{format}: {:?}", output.status);
    }
}

#[test]
fn output_does_not_depend_on_the_number_of_threads() {
    let repository = Project::repository(&[("ackward.toml", "client = \"3.0.0,3.9.1\"\n")]);
    for number in 0..40 {
        let twice =
            "bootstrap.servers=broker-1:9092,broker-2:9092\nacks=1\nlinger.ms=x\nacks=0\nretries=-7\n"
                .to_string();
        repository.write(&format!("{}/{number}.properties", number % 7), twice.as_bytes());
    }
    let run = |threads: &str, format: &str| {
        let mut command = repository.command(&["--format", format]);
        Run::of(command.env("RAYON_NUM_THREADS", threads), b"").out
    };
    for format in ["text", "json", "sarif"] {
        let one = run("1", format);
        assert!(one.len() > 10_000);
        for threads in ["2", "3", "8"] {
            assert!(run(threads, format) == one, "{format} with {threads} threads");
        }
    }
}
