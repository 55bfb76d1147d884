//! The release that `ackward init` writes.

use crate::project::{PRODUCER, Project, Run};

const CONFIG: &str = "ackward.toml";
const BUILD: &str = "dependencies { implementation 'org.apache.kafka:kafka-clients:3.9.1' }\n";

fn client_line(project: &Project) -> Option<String> {
    project.read(CONFIG).lines().find(|line| line.starts_with("client")).map(str::to_owned)
}

#[test]
fn without_build_files_the_short_file_names_the_release() {
    let project = Project::repository(&[("producer.properties", PRODUCER)]);
    project.run_line("init --client banana").assert_status(2);

    project.run_line("init --client 3.0.0").assert_status(0);
    assert_eq!(client_line(&project).unwrap(), "client = \"3.0.0\"");
    assert!(project.read(CONFIG).lines().count() <= 20);
    project.run_line("check").assert_status(1);
}

#[test]
fn the_release_of_a_build_is_not_repeated_or_contradicted() {
    for files in [
        &[("build.gradle", BUILD)][..],
        &[("orders/build.gradle", BUILD), ("orders/producer.properties", PRODUCER)],
    ] {
        let project = Project::repository(files);

        let run = project.run_line("init --client 3.8.0");
        assert!(run.status == 2 && run.err.contains("kafka-clients 3.9.1"), "{files:?}: {}", run.err);
        assert!(!project.path().join(CONFIG).exists());

        let run = project.run_line("init --client 3.9.1,librdkafka-2.6.1");
        run.assert_status(0);
        assert_eq!(client_line(&project).unwrap(), "client = \"librdkafka-2.6.1\"", "{files:?}");
    }
}

#[test]
fn files_outside_the_builds_are_counted() {
    let project = Project::repository(&[("orders/build.gradle", BUILD), ("producer.properties", PRODUCER)]);

    let run = project.run_line("init");
    assert!(run.err.contains("the release of 1 file is unknown"), "{}", run.err);
    assert_eq!(client_line(&project), None);
}

#[test]
fn an_existing_file_must_agree_with_the_flag() {
    for (config, build, status) in [
        ("client = '3.9.1'\n", "", 0),
        ("client = '3.0.0'\n", "", 2),
        ("", "", 2),
        ("", BUILD, 0),
        ("client = '3.0.0'\n", BUILD, 2),
    ] {
        let project = Project::with(&[(CONFIG, config), ("build.gradle", build)]);
        project.commit();

        project.run_line("init --hook --client 3.9.1").assert_status(status);
        assert_eq!(project.path().join(".git/hooks/pre-commit").exists(), status == 0);
        assert_eq!(project.read(CONFIG), config);
    }
}

#[test]
fn a_python_build_counts_before_it_has_a_client() {
    let project = Project::repository(&[("requirements.txt", "confluent-kafka==2.3.0\n")]);

    let run = project.run_line("init --client librdkafka-2.6.1");
    assert!(run.status == 2 && run.err.contains("requirements.txt"), "{}", run.err);
}

#[test]
fn the_hook_keeps_the_file_of_a_parent_directory() {
    let project = Project::with(&[(CONFIG, "client = '3.0.0'\n"), ("orders/producer.properties", PRODUCER)]);
    project.commit();

    let run = Run::of(project.command(&["init", "--hook"]).current_dir(project.path().join("orders")), b"");
    run.assert_status(0);
    assert!(project.path().join(".git/hooks/pre-commit").exists());
    project.run_line("check").assert_status(1);
}
