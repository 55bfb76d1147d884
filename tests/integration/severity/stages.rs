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
