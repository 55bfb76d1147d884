//! Unused SASL settings are a warning only outside the stages before production.

use crate::{guarantees::findings, hook::CLIENT, project::Project};

#[test]
fn unused_sasl_settings_fail_only_if_production_loses_a_login() {
    let login = "sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username=\"a\" password=\"b\";";
    for (directory, line, status) in [("prod", login, 1), ("dev", login, 0), ("prod", "", 0)] {
        let text = format!(
            "bootstrap.servers=k:9092\nacks=all\nsecurity.protocol=SSL\nsasl.mechanism=PLAIN\n{line}\n"
        );
        let run = Project::with(&[CLIENT, (&format!("{directory}/producer.properties"), &text)])
            .run_line("check -v");
        assert!(run.out.contains("sasl-settings-unread"), "{}", run.out);
        run.assert_status(status);
    }
}

#[test]
fn a_directory_above_the_repository_is_no_stage() {
    let text = "bootstrap.servers=k:9092\nacks=all\nsecurity.protocol=SSL\nsasl.mechanism=PLAIN\n\
                sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required;\n";
    let project = Project::with(&[
        ("dev/shop/.git/HEAD", ""),
        ("dev/shop/producer.properties", text),
        ("dev/shop/qa/producer.properties", text),
    ]);
    let severities = findings(&project, "dev/shop", "sasl-settings-unread");
    assert_eq!(
        severities.iter().map(|line| line.split(' ').next().unwrap()).collect::<Vec<_>>(),
        ["warning", "info"]
    );
}

#[test]
fn a_compose_file_for_production_may_not_run_with_a_plaintext_fallback() {
    let settings = "spring.kafka.bootstrap-servers=k:9096\nspring.kafka.consumer.group-id=ledger\n\
        spring.kafka.properties.sasl.mechanism=SCRAM-SHA-512\nspring.kafka.properties.sasl.jaas.config=${JAAS}\n\
        spring.kafka.properties.security.protocol=${KAFKA_PROTOCOL:PLAINTEXT}\n";

    for (file, more, status) in [
        ("compose.prod.yml", "environment: {KAFKA_PROTOCAL: SASL_SSL, JAAS: '${JAAS}'}", 1),
        ("compose.prod.yml", "environment: {KAFKA_PROTOCOL: SASL_SSL, JAAS: '${JAAS}'}", 0),
        ("compose.prod.yml", "env_file: /etc/ledger.env", 0),
        ("compose.yml", "environment: {KAFKA_PROTOCAL: SASL_SSL, JAAS: '${JAAS}'}", 0),
    ] {
        let project = Project::repository(&[
            CLIENT,
            ("pom.xml", "<project/>"),
            ("Dockerfile", "FROM eclipse-temurin:21\n"),
            ("src/main/resources/application.properties", settings),
            (file, &format!("services:\n  ledger:\n    build: .\n    {more}\n")),
        ]);

        let run = project.run_line("check --select sasl-settings-unread");
        assert_eq!(run.status, status, "{file} {more}\n{}", run.out);

        // The file for production may be an override of this one.
        project.write(
            "compose.yml",
            "services:\n  ledger:\n    build: .\n    environment: {KAFKA_PROTOCOL: SASL_SSL}\n",
        );
        project.run_line("check --select sasl-settings-unread").assert_status(0);
    }
}
