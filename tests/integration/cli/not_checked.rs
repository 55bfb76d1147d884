//! Settings that are recognised but not checked are reported, so that users do not assume that they passed.

use crate::{generated::assert_snapshot, project::Project};

const SPRING: &str = "app:\n  kafka:\n    bootstrap-servers: broker-1:9092\n";

fn sample_project() -> Project {
    Project::with(&[
        ("application.yml", SPRING),
        ("application-dev.yml", "server:\n  port: 8080\n"),
        ("ksql.properties", "ksql.service.id=a\nbootstrap.servers=broker-1:9092\n"),
        ("producer.properties", "acks=all\n"),
    ])
}

#[test]
fn the_summary_counts_unchecked_files() {
    let run = sample_project().run(&["--client", "3.9.1"]);
    assert_snapshot(
        format!("{} {}{}", run.status, run.err, run.out),
        snapbox::str![[r#"
0 No findings in 1 producer (idempotent) on kafka-clients 3.9.1.
2 files were not checked. Use -v for details.

"#]],
    );
}

#[test]
fn json_lists_unchecked_files() {
    let run = sample_project().run(&["--client", "3.9.1", "--format", "json"]);
    let json: serde_json::Value = serde_json::from_str(&run.out).unwrap();
    assert_eq!((run.status, &json["summary"]["not_checked"]), (0, &2.into()));
    assert_snapshot(
        json["not_checked"].to_string(),
        snapbox::str![[
            r#"[{"because":"line 3 mentions Kafka, but is no Spring property for a client","kind":"spring","path":"application.yml"},{"because":"ksql.service.id on line 1 is a setting of another product","kind":"ksqldb","path":"ksql.properties"}]"#
        ]],
    );
}

#[test]
fn a_directory_with_only_unchecked_files_is_not_reported_as_empty() {
    let run = Project::with(&[("application.yml", SPRING)]).run(&["--client", "3.9.1"]);
    assert_eq!((run.status, run.out.lines().next()), (0, Some("No client was checked.")));
    assert!(
        run.err.contains("application.yml has settings that were not checked (Spring)")
            && !run.err.contains("configuration found"),
        "{}",
        run.err
    );
}

#[test]
fn show_settings_explains_the_detected_role() {
    let run = sample_project().run(&["--show-settings", "producer.properties", "--client", "3.9.1"]);
    assert!(run.out.contains("acks on line 1 is a producer setting"), "{}", run.out);
    let run = sample_project().run(&["--show-settings", "ksql.properties", "--client", "3.9.1"]);
    assert!(run.out.contains("ksqlDB, not checked"), "{}", run.out);
}

#[test]
fn a_syntax_error_before_the_kafka_settings_is_reported() {
    let broken = "spring:\n  kafka:\n\tproducer:\n      acks: 1\n";
    let project = Project::with(&[("application.yml", broken)]);
    let run = project.run(&["--client", "3.9.1", "--format", "concise"]);
    assert!(
        run.out.starts_with("application.yml:3:2: error[broken-syntax] YAML does not allow tabs"),
        "{}",
        run.out
    );
    // A syntax error in a file without Kafka settings is not reported.
    project.write("application.yml", b"spring:\n  jpa:\n\tshow-sql: true\n# kafka: later\n");
    let run = project.run(&["--client", "3.9.1", "--format", "concise"]);
    assert_eq!((run.status, run.out.as_str()), (0, ""));
}

#[test]
fn non_kafka_channels_are_not_listed_as_unchecked() {
    let channels =
        "mp.messaging.incoming.mail.connector=smallrye-amqp\nmp.messaging.incoming.mail.address=mail\n";
    let project =
        Project::with(&[("application.properties", channels), ("producer.properties", "acks=all\n")]);
    let report = project.run(&["--client", "3.9.1", "--format", "json"]).json();
    assert_eq!(report["not_checked"], serde_json::json!([]));
}

#[test]
fn files_that_only_mention_kafka_are_not_listed_as_unchecked() {
    let project = Project::with(&[
        ("producer.properties", "acks=all\n"),
        ("application.yml", "logging:\n  level:\n    org.apache.kafka: warn\nspring:\n  name: kafka-ui\n"),
        ("application.properties", "quarkus.http.port=8081\n# kafka.bootstrap.servers=a:9092\n"),
        ("pytest.ini", "[pytest]\naddopts = -q\n"),
    ]);
    let report = project.run(&["--client", "3.9.1", "--format", "json"]).json();
    assert_eq!(report["not_checked"], serde_json::json!([]));
}
