//! Tests that `--diff-base` reports only new or worse findings. These tests need git.

use std::fs;

use crate::project::{Project, Run};

/// The start of a producer configuration, to which tests append `acks`.
const BOOTSTRAP: &str = "bootstrap.servers=broker-1:9092,broker-2:9092\n";

struct Repository(Project);

impl Repository {
    /// Creates a repository whose first commit contains these files.
    fn with_files(files: &[(&str, &str)]) -> Self {
        let repository = Self(Project::with(files));
        repository.git(&["init", "-q", "-b", "main"]);
        repository.commit();
        repository
    }

    fn git(&self, args: &[&str]) {
        self.0.git(args);
    }

    fn commit(&self) {
        self.git(&["add", "."]);
        self.git(&["commit", "-q", "--allow-empty", "-m", "x"]);
    }

    fn write(&self, name: &str, text: &str) {
        self.0.write(name, text.as_bytes());
    }

    /// Returns the findings that are new or worse since `main`, each as `path rule`.
    fn regressions(&self, args: &[&str]) -> Vec<String> {
        let run = Run::of(
            self.0.command(&[args, &["--format", "json", "--diff-base", "main"]].concat()).env("HOME", "/"),
            b"",
        );
        assert_eq!(
            run.status,
            i32::from(!run.json()["findings"].as_array().unwrap().is_empty()),
            "{}",
            run.err
        );
        let text = |value: &serde_json::Value| value.as_str().unwrap().to_owned();
        let json = run.json();
        let findings = json["findings"].as_array().unwrap().iter();
        findings.map(|finding| format!("{} {}", text(&finding["path"]), text(&finding["rule"]))).collect()
    }
}

#[test]
fn only_new_findings_are_reported() {
    let acks = |value: &str| format!("{BOOTSTRAP}acks={value}\n");
    let repository =
        Repository::with_files(&[("old.properties", &acks("1")), ("ackward.toml", "client = \"3.9.1\"\n")]);
    assert_eq!(repository.regressions(&[]), [""; 0]);
    // Moved lines and new comments are not reported, but a different wrong value or a new file is.
    repository.write("old.properties", &format!("# moved\n\n{}", acks("1")));
    assert_eq!(repository.regressions(&[]), [""; 0]);
    repository.write("old.properties", &format!("{}enable.idempotent=true\n", acks("1")));
    assert_eq!(repository.regressions(&[]), ["old.properties misspelt-key"]);
    repository.write("old.properties", &acks("0"));
    repository.write("deep/new.properties", &acks("1"));
    assert_eq!(
        repository.regressions(&[]),
        ["deep/new.properties idempotence-silently-off", "old.properties idempotence-silently-off"]
    );
    assert_eq!(repository.regressions(&["deep"]), ["deep/new.properties idempotence-silently-off"]);
    // The comparison also works from a subdirectory, and with an absolute path.
    let within = Run::of(
        repository.0.command(&["--diff-base", "main"]).current_dir(repository.0.path().join("deep")),
        b"",
    );
    assert_eq!(within.status, 1);
    assert!(within.err.contains("compared with ") && !within.err.contains("finding"), "{}", within.err);
    let absolute = repository.0.path().join("old.properties");
    assert_eq!(repository.regressions(&[absolute.to_str().unwrap()]).len(), 1);
}

#[test]
fn renaming_a_file_does_not_make_its_findings_new() {
    let text = format!("{BOOTSTRAP}acks=1\nlinger.ms=5\nclient.id=orders\n");
    let repository =
        Repository::with_files(&[("a/p.properties", &text), ("ackward.toml", "client = \"3.9.1\"\n")]);
    fs::create_dir(repository.0.path().join("b")).unwrap();
    repository.git(&["checkout", "-q", "-b", "topic"]);
    repository.git(&["mv", "a/p.properties", "b/q.properties"]);
    for paths in [&[][..], &["b"], &["b/q.properties"]] {
        assert_eq!(repository.regressions(paths), [""; 0], "{paths:?}");
    }
    repository.write("b/q.properties", &format!("{text}enable.idempotent=true\n"));
    repository.commit();
    assert_eq!(repository.regressions(&["b"]), ["b/q.properties misspelt-key"]);
}

#[test]
fn release_change_in_a_build_file_can_cause_a_regression() {
    let text =
        format!("{BOOTSTRAP}max.in.flight.requests.per.connection=6\nacks=all\nenable.idempotence=true\n");
    let build = |release: &str| format!("implementation 'org.apache.kafka:kafka-clients:{release}'\n");
    let repository = Repository::with_files(&[("p.properties", &text), ("build.gradle", &build("0.10.2.2"))]);
    repository.write("build.gradle", &build("3.9.1"));
    assert!(!repository.regressions(&[]).is_empty());
    // Regressions already committed to main are not reported.
    repository.commit();
    assert_eq!(repository.regressions(&[]), [""; 0]);
}

#[test]
fn adding_ackward_toml_is_not_a_regression() {
    let repository = Repository::with_files(&[("p.properties", &format!("{BOOTSTRAP}acks=1\n"))]);
    repository
        .write("ackward.toml", "client = \"3.9.1\"\n[severity]\nidempotence-silently-off = \"error\"\n");
    assert_eq!(repository.regressions(&[]), [""; 0]);
    // A change that fixes an invalid `ackward.toml` is not blamed for existing findings.
    repository.write("ackward.toml", "clinet = \"3.9.1\"\n");
    repository.commit();
    repository.write("ackward.toml", "client = \"3.9.1\"\n");
    assert_eq!(repository.regressions(&[]), [""; 0]);
    // Raising a severity counts as a regression.
    repository.commit();
    repository
        .write("ackward.toml", "client = \"3.9.1\"\n[severity]\nidempotence-silently-off = \"error\"\n");
    assert_eq!(repository.regressions(&[]), ["p.properties idempotence-silently-off"]);
}

#[test]
fn a_base_that_exists_only_on_the_remote_is_suggested() {
    let Repository(project) = Repository::with_files(&[("p.properties", BOOTSTRAP)]);
    project.git(&["update-ref", "refs/remotes/origin/trunk", "HEAD"]);

    let run = project.run_line("--diff-base trunk --client 3.9.1");
    assert_eq!(
        (run.status, &*run.err),
        (2, "error: unknown git revision `trunk` (did you mean `origin/trunk`?)\n")
    );
}

#[test]
fn missing_base_revision_is_an_error() {
    let repository = Repository::with_files(&[("p.properties", BOOTSTRAP)]);
    let run = Run::of(&mut repository.0.command(&["--diff-base", "nowhere", "--client", "3.9.1"]), b"");
    assert_eq!((run.status, run.err.as_str()), (2, "error: unknown git revision `nowhere`\n"));
    let project = Project::with(&[("p.properties", BOOTSTRAP)]);
    let run = project.run(&["--diff-base", "main", "--client", "3.9.1"]);
    run.assert_status(2);
    assert!(run.err.starts_with("error: git: not a git repository"), "{}", run.err);
}

#[test]
fn dependency_upgrade_compares_old_and_new_releases() {
    let gradle = |version: &str| {
        format!("dependencies {{ implementation 'org.apache.kafka:kafka-clients:{version}' }}\n")
    };
    let producer = "bootstrap.servers=b:9092\nbatch.size=1\nmax.in.flight.requests.per.connection=10\n";
    let repository =
        Repository::with_files(&[("a/build.gradle", &gradle("3.9.1")), ("a/p.properties", producer)]);
    repository.git(&["switch", "-q", "-c", "renovate/kafka"]);
    let upgrade = |args: &[&str]| {
        let all = [&["upgrade", "--from-base", "main", "--format", "json"], args].concat();
        Run::of(repository.0.command(&all).env("HOME", "/"), b"")
    };
    assert_eq!(upgrade(&[]).status, 0, "nothing was raised");
    repository.write("a/build.gradle", &gradle("4.0.0"));
    repository.git(&["mv", "a/p.properties", "a/producer.properties"]);
    let run = upgrade(&[]);
    let json = run.json();
    assert_eq!(
        (run.status, &json["from"], &json["to"]),
        (1, &"3.9.1".into(), &"4.0.0".into()),
        "{}",
        run.err
    );
    assert_eq!(json["files"][0]["construction"]["to"]["key"], "max.in.flight.requests.per.connection");
    let run = upgrade(&["--to", "3.9.2"]);
    assert_eq!((run.status, &run.json()["to"]), (0, &"3.9.2".into()));
    assert_eq!(upgrade(&["--from-base", "nowhere"]).status, 2);
}

#[test]
fn image_upgrade_compares_old_and_new_releases() {
    let compose = |tag: &str| {
        format!(
            "services:\n  connect:\n    image: confluentinc/cp-kafka-connect:{tag}\n    environment:\n      \
             CONNECT_GROUP_ID: c\n      CONNECT_PRODUCER_LINGER_MS: 5\n"
        )
    };
    let repository = Repository::with_files(&[("compose.yaml", &compose("7.0.1"))]);
    repository.git(&["switch", "-q", "-c", "renovate/images"]);
    repository.write("compose.yaml", &compose("7.9.0"));
    let mut command = repository.0.command(&["upgrade", "--from-base", "main", "--format", "json"]);
    let run = Run::of(command.env("HOME", "/"), b"");
    let json = run.json();
    assert_eq!((&json["from"], &json["to"]), (&"3.0.0".into(), &"3.9.0".into()), "{}", run.err);
}

#[test]
fn tracked_flag_skips_untracked_and_ignored_files() {
    let base = "app/src/main/resources/application";
    let repository = Repository::with_files(&[
        (&format!("{base}.yml"), "spring.kafka.producer.acks: all\n"),
        (".gitignore", "*-local.yml\n"),
    ]);
    let status = |arguments: &str| repository.0.run_line(&format!("--diff-base HEAD {arguments}")).status;
    for name in [format!("{base}-local.yml"), "scratch/deep/application.yml".into()] {
        repository.write(&name, "spring.kafka.producer.acks: 0\n");
        assert_eq!(
            [status(""), status("--tracked"), status(&format!("--tracked {name}"))],
            [1, 0, 1],
            "{name}"
        );
        fs::remove_file(repository.0.path().join(name)).unwrap();
    }
    // A new file counts once it is staged, even if it hides a mistake.
    repository.write(&format!("{base}.yml"), "spring.kafka.producer.acks: 0\n");
    repository.write(&format!("{base}.properties"), "spring.kafka.producer.acks=all\n");
    assert_eq!([status(""), status("--tracked")], [0, 1]);
    repository.git(&["add", "."]);
    assert_eq!(status("--tracked"), 0);
}

#[test]
fn merge_does_not_report_findings_from_either_parent() {
    let acks = |value: &str| format!("{BOOTSTRAP}acks={value}\n");
    let repository = Repository::with_files(&[
        ("a/producer.properties", &acks("all")),
        ("b/producer.properties", &acks("all")),
        ("ackward.toml", "client = \"3.9.1\"\n"),
    ]);
    repository.git(&["branch", "topic"]);
    repository.write("a/producer.properties", &acks("1"));
    repository.commit();
    repository.git(&["checkout", "-q", "topic"]);
    repository.git(&["merge", "-q", "--no-ff", "--no-commit", "main"]);
    let run = || repository.0.run_line("--diff-base HEAD --format concise");
    assert_eq!((run().status, run().out), (0, String::new()));
    repository.write("b/producer.properties", &acks("1"));
    let out = run().out;
    assert!(out.contains("guarantee-lost") && out.contains("idempotence-silently-off"), "{out}");
    assert!(out.lines().all(|line| line.starts_with("b/")), "{out}");
}
