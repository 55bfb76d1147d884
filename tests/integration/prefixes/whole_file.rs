//! Files in which every client key has an application-defined prefix.

use std::fs;

use crate::project::Project;

const CATALOGUE: &str = "\
server.port=21000
atlas.kafka.bootstrap.servers=kafka:9092
atlas.kafka.hook.group.id=atlas
atlas.kafka.group.id=atlas
atlas.kafka.sesion.timeout.ms=10000
atlas.kafka.heartbeat.interval.ms=50000
atlas.kafka.retention.ms=1
";

#[test]
fn a_key_prefix_is_stripped_for_checks_and_kept_in_fixes() {
    let project = Project::with(&[("catalogue.properties", CATALOGUE)]);
    let run = project.run(&["--client", "3.9.1", "--format", "json", "."]);
    let report = run.json();
    assert_eq!(
        report["files"][0]["role_because"],
        "atlas.kafka.group.id on line 4 is a consumer setting, with the prefix atlas.kafka."
    );
    let findings = report["findings"].as_array().unwrap().iter();
    let found: Vec<String> =
        findings.map(|one| format!("{} {} {}", one["rule"], one["line"], one["keys"][0])).collect();
    assert_eq!(
        found,
        [
            r#""misspelt-key" 5 "atlas.kafka.sesion.timeout.ms""#,
            r#""heartbeat-not-below-session" 6 "atlas.kafka.heartbeat.interval.ms""#
        ]
    );
    project.run(&[
        "--client",
        "3.9.1",
        "--role",
        "consumer",
        "--fix",
        "--unsafe-fixes",
        "catalogue.properties",
    ]);
    let fixed = fs::read_to_string(project.path().join("catalogue.properties")).unwrap();
    assert!(fixed.contains("\natlas.kafka.session.timeout.ms=10000\n"), "{fixed}");
}

#[test]
fn unsupported_tool_formats_are_listed_as_not_checked() {
    let project = Project::with(&[
        (
            "a.properties",
            "micronaut.application.name=a\nkafka.consumers.default.group.id=a\nkafka.bootstrap.servers=a:1\n",
        ),
        ("b.conf", "input {\n  kafka {\n    bootstrap_servers => \"kafka:9092\"\n  }\n}\n"),
        (
            "c.yaml",
            "driverClass: io.openmessaging.benchmark.driver.kafka.KafkaBenchmarkDriver\n\
             commonConfig: |\n  acks=2\n",
        ),
        ("d.properties", "properties.bootstrap.servers=a:1\nproperties.acks=2\n"),
    ]);
    let report = project.run(&["--client", "3.9.1", "--format", "json", "."]).json();
    assert_eq!(report["files"][0]["path"], "a.properties", "Micronaut is checked");
    let kinds: Vec<&str> =
        report["not_checked"].as_array().unwrap().iter().map(|one| one["kind"].as_str().unwrap()).collect();
    assert_eq!(
        (kinds.as_slice(), report["findings"].as_array().unwrap().len()),
        (&["logstash", "openmessaging", "flink"][..], 0)
    );
}
