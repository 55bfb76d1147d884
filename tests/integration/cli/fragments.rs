//! Incomplete configuration files, whose missing settings and placeholders are supplied elsewhere.

use crate::{generated::assert_snapshot, project::Project};

const LOGIN: &str = "sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \
                     username=\"a\" password=\"b\";\n";

#[test]
fn missing_settings_in_a_fragment_are_reported_only_on_request() {
    let severity = "client = \"3.9.1\"\n[severity]\nsecurity-protocol-missing = \"warning\"\n";
    let project = Project::with(&[
        ("login.properties", LOGIN),
        ("strict/ackward.toml", severity),
        ("strict/login.properties", LOGIN),
    ]);
    let status_and_count = |args: &[&str]| {
        let run = project.run(&[args, &["--format", "concise"]].concat());
        (run.status, run.out.matches("security-protocol-missing").count())
    };
    assert_eq!(status_and_count(&["login.properties", "--client", "3.9.1"]), (0, 0));
    assert_eq!(status_and_count(&["login.properties", "--client", "3.9.1", "--complete"]), (1, 1));
    assert_eq!(status_and_count(&["strict/login.properties"]), (1, 1));
    let connects =
        Project::with(&[("login.properties", &format!("bootstrap.servers=broker-1:9093\n{LOGIN}"))]);
    assert!(
        connects
            .run(&["login.properties", "--client", "3.9.1"])
            .out
            .contains("warning[security-protocol-missing]")
    );
}

#[test]
fn a_generic_client_file_is_not_paired_as_a_consumer() {
    let project = Project::with(&[
        ("client.properties", "bootstrap.servers=broker-1:9093\nsecurity.protocol=SSL\n"),
        ("producer.properties", "bootstrap.servers=broker-1:9093\ntransactional.id=till\n"),
    ]);
    let run = project.run(&["client.properties", "producer.properties", "--client", "3.9.1"]);
    let after_result: Vec<_> = run.out.lines().skip(1).collect();
    assert_eq!(
        (run.status, after_result),
        (0, vec!["The role of client.properties is unknown (use --role)."])
    );
}

#[test]
fn a_truncated_jaas_config_is_reported_only_as_malformed() {
    let cut_off = "bootstrap.servers=broker-1:9093\nsecurity.protocol=SASL_SSL\nsasl.mechanism=PLAIN\n\
        sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required\nusername=\"a\"\n";
    let project = Project::with(&[("client.properties", cut_off)]);
    let run = project.run(&["client.properties", "--client", "3.9.1", "--format", "json"]);
    assert_eq!(run.findings(), ["jaas-config-malformed:4"]);
}

#[test]
fn placeholder_infos_are_summarised_in_one_line() {
    let texts = ["a", "b", "c", "d", "e"]
        .map(|name| (format!("{name}.properties"), "acks=all\nlinger.ms={LINGER}\n"));
    let files: Vec<(&str, &str)> = texts.iter().map(|(name, text)| (name.as_str(), *text)).collect();
    let run = Project::with(&files).run(&["--client", "3.9.1"]);
    assert_snapshot(
        run.out,
        snapbox::str![[r#"
No findings in 5 producers (idempotent) on kafka-clients 3.9.1.
5 infos were hidden. Use -v for details.

"#]],
    );
}

#[test]
fn placeholders_are_unknown_values() {
    let text = "bootstrap.servers=${BOOTSTRAP}\nacks={{ acks }}\nlinger.ms=<LINGER>\n\
        request.timeout.ms=@timeout@\n\
                ssl.truststore.password=${file:/etc/secrets:key}\n\
                max.in.flight.requests.per.connection=${N}\n\
                {% if x %}\nbuffer.memory=%MEMORY%\n{% endif %}\n";
    let repository = Project::repository(&[("p.properties", text)]);
    let run = repository.run(&["--client", "all", "--format", "json", "--role", "producer"]);
    let report: serde_json::Value = serde_json::from_str(&run.out).unwrap();
    for finding in report["findings"].as_array().unwrap() {
        assert_ne!(finding["severity"], "error", "{finding:#}");
    }
    // The file was checked, and an invalid literal in place of any of these placeholders is reported.
    assert_eq!(report["files"].as_array().unwrap().len(), 1);
    for placeholder in ["{{ acks }}", "<LINGER>", "@timeout@", "${N}", "%MEMORY%"] {
        repository.write("p.properties", text.replace(placeholder, "none").as_bytes());
        let errors =
            repository.run(&["--client", "3.9.1", "--format", "json", "--role", "producer"]).findings();
        assert!(errors.iter().any(|finding| finding.contains("value-not-")), "{placeholder}: {errors:?}");
    }
}
