//! Choosing releases: `--client` and dependency files.

use super::support::{combined_output, rows};
use crate::project::Project;

const FILE: (&str, &str) = ("app/rdkafka.properties", "bootstrap.servers=k\nmessage.timeout.ms=1000\n");

fn selected_releases(project: &Project, arguments: &str) -> String {
    rows(&project.json(&format!("check {arguments}"))["files"], &["clients"])
        .join(" ")
        .replace("librdkafka-", "")
}

#[test]
fn the_client_flag_accepts_lists_ranges_and_unmeasured_releases() {
    let project = Project::repository(&[FILE]);
    for (spec, expected) in [
        ("librdkafka-2.10.1,librdkafka-1.9.2", "1.9.2,2.10.1"),
        ("librdkafka-2.6.1..librdkafka-2.10.1", "2.6.1,2.8.0,2.10.1"),
        ("librdkafka-2.6..2.8", "2.6.1,2.8.0"),
        ("..librdkafka-1.0.1", "0.11.6,1.0.1"),
        ("librdkafka-1.4.0", "1.4.2"),
        ("3.9.1,librdkafka-2.7.0", "2.6.1"),
    ] {
        assert_eq!(selected_releases(&project, &format!("--client {spec}")), expected);
    }
    assert!(combined_output(&project, "check --client librdkafka-1.4.0").contains("nearest measured"));
    for invalid in ["librdkafka-0.9.5", "librdkafka-99.0.0", "3.9.1..librdkafka-2.6.1", "librdkafka-"] {
        assert_eq!(project.run_line(&format!("check --client {invalid}")).status, 2, "{invalid}");
    }
}

#[test]
fn latest_and_confluent_versions_are_understood() {
    let project = Project::repository(&[("producer.properties", "bootstrap.servers=k:9092\n")]);
    assert_eq!(selected_releases(&project, "--client latest"), ackward::version::Version::NEWEST.to_string());
    assert!(combined_output(&project, "check --client 7.5.0").contains("Apache Kafka 3.5"));
    assert_eq!(selected_releases(&project, "--client 7.5.1-ccs"), "3.5.2");
}

#[test]
fn bundled_librdkafka_release_is_detected_from_dependency_files() {
    for (name, text, expected) in [
        ("requirements.txt", "# confluent-kafka==1.0.1\nconfluent_kafka[avro]==2.9.0 ; os_name>'a'", "2.8.0"),
        ("requirements/base.txt", "confluent-kafka >= 1.5, < 2", "1.9.2"),
        ("requirements.in", "types-confluent-kafka==1.2.0\nconfluent-kafka~=2.3.0", "2.3.0"),
        ("pyproject.toml", "dependencies = [\"attrs\", \"confluent-kafka (==2.2.0)\"]", "2.2.0"),
        ("pyproject.toml", "confluent-kafka = { extras = [\"avro\"], version = \"^1.7\" }", "1.9.2"),
        ("uv.lock", "[[package]]\nname = \"confluent-kafka\"\nversion = \"2.5.0\"", "2.5.3"),
        ("Pipfile.lock", r#"{"default": {"confluent-kafka": {"version": "==1.8.2"}}}"#, "1.8.2"),
        ("go.mod", "require github.com/confluentinc/confluent-kafka-go/v2 v2.5.4", "2.5.3"),
        (
            "a.csproj",
            r#"<Project><PackageReference Include="Confluent.Kafka" Version="1.9.3"/></Project>"#,
            "1.9.2",
        ),
        ("environment.yml", "dependencies:\n  - python-confluent-kafka=2.3.0\n", "2.3.0"),
        ("Dockerfile", "FROM python:3\nRUN pip install attrs 'confluent-kafka==2.2.0'\n", "2.2.0"),
        ("Cargo.lock", "name = \"rdkafka-sys\"\nversion = \"4.8.0+2.3.0\"", "2.3.0"),
    ] {
        assert_eq!(selected_releases(&Project::repository(&[FILE, (name, text)]), ""), expected, "{text}");
    }
}

#[test]
fn an_unpinned_dependency_is_resolved_from_the_workspace_lock_file() {
    let lock = ("poetry.lock", "name = \"confluent-kafka\"\nversion = \"2.4.0\"");
    assert_eq!(
        selected_releases(
            &Project::repository(&[FILE, ("app/requirements.txt", "confluent-kafka"), lock]),
            ""
        ),
        "2.4.0"
    );
}

#[test]
fn development_requirements_do_not_replace_those_for_production() {
    let development = ("requirements-dev.txt", "confluent-kafka==1.9.2");
    let project = Project::repository(&[FILE, development, ("requirements.txt", "confluent-kafka==2.4.0")]);
    assert_eq!(selected_releases(&project, ""), "2.4.0");
    project.write("requirements.txt", "confluent-kafka");
    let reason = &project.json("check")["files"][0]["client_because"];
    assert!(reason.as_str().unwrap().starts_with("a guess from requirements-dev.txt:1"), "{reason}");
}

#[test]
fn a_constraints_file_applies_only_if_it_is_referenced() {
    let files = [
        FILE,
        ("requirements.txt", "confluent-kafka<2.7"),
        ("pins/constraints.txt", "confluent-kafka==2.3.0"),
    ];
    assert_eq!(selected_releases(&Project::repository(&files), ""), "2.6.1");
    for (name, text) in [
        ("requirements.in", "-c pins/constraints.txt"),
        ("tox.ini", "[testenv]\nsetenv = PIP_CONSTRAINT={toxinidir}/pins/constraints.txt"),
    ] {
        let project = Project::repository(&files);
        project.write(name, text);
        assert_eq!(selected_releases(&project, ""), "2.3.0", "{text}");
    }
}

#[test]
fn dotnet_release_comes_from_the_nearest_referenced_project() {
    let package = |version| format!(r#"<PackageReference Include="Confluent.Kafka" Version="{version}"/>"#);
    let csproj = |other, package| {
        format!(r#"<Project><ProjectReference Include="..\{other}\{other}.csproj"/>{package}</Project>"#)
    };
    for (direct_package, expected) in [(String::new(), "2.3.0"), (package("2.6.1"), "2.6.1")] {
        let project = Project::repository(&[
            FILE,
            ("app/app.csproj", &csproj("core", direct_package)),
            ("core/core.csproj", &csproj("bus", String::new())),
            ("bus/bus.csproj", &csproj("app", package("2.3.0"))),
        ]);
        assert_eq!(selected_releases(&project, ""), expected);
    }
}
