//! Configuration files: how each format is read, and how its family is chosen.

use super::support::{assert_findings, combined_output, problems, rows};
use crate::project::Project;

const RELEASE: &str = "--client librdkafka-2.6.1";

#[test]
fn defaults_and_harmless_settings_give_no_warnings() {
    for text in ["", "isolation.level=read_committed\nenable.auto.offset.store=false"] {
        assert_findings("c.properties", &format!("bootstrap.servers=k\ngroup.id=g\n{text}"), RELEASE, &[]);
    }
    for text in
        ["acks=1", "retries=0", "retries=5\nenable.idempotence=true", "retries=5\nenable.idempotence=${ON}"]
    {
        assert_findings("p.properties", &format!("bootstrap.servers=k\n{text}"), RELEASE, &[]);
    }
}

#[test]
fn explicit_choices_that_weaken_a_guarantee_are_reported() {
    assert_findings(
        "p.properties",
        "bootstrap.servers=k\nretries=5",
        RELEASE,
        &["2 warning reordering-possible"],
    );
    let committed = "bootstrap.servers=k\ngroup.id=g\nisolation.level=read_committed";
    assert_findings("c.properties", committed, RELEASE, &["3 warning read-committed-with-auto-commit"]);
    assert_findings(
        "c.properties",
        "bootstrap.servers=k\nsasl.username=u",
        RELEASE,
        &["2 warning security-protocol-missing"],
    );
}

#[test]
fn application_defined_keys_are_rejected_only_in_a_complete_file() {
    let text = "bootstrap.servers=k\ntopic=orders\nlinger.mss=5\nbuffer.memory=1\n";
    let rejected =
        ["2 error unknown-key-rejected", "3 error unknown-key-rejected", "4 error unknown-key-rejected"];
    assert_findings("p.properties", text, RELEASE, &rejected[1..]);
    assert_findings("p.properties", text, &format!("{RELEASE} --complete"), &rejected);
}

#[test]
fn an_ini_section_inherits_the_default_section() {
    let text = "[db]\nretries = many\n[default]\n; shared\nenable.idempotence = true\nsocket.keepalive.enable = true\n\
                [producer]\nacks = 1\n";
    assert_findings("app.ini", text, "", &["8 error idempotence-without-acks-all"]);
}

#[test]
fn nested_json_and_yaml_maps_are_checked() {
    let json =
        "{\"app\": {\"rdkafkaConf\": {\n\"metadata.broker.list\": \"k\",\n\"message.timeout.ms\": \"30s\"}}}";
    assert_findings("config.json", json, "", &["3 warning number-misread"]);
    let yaml = "kafka:\n  bootstrap.servers: k\n  enable.partition.eof: yes\n  group.id: g\n  auto.offset.reset: none\n";
    assert_findings("config.yaml", yaml, "", &["5 error value-not-accepted"]);
}

#[test]
fn appsettings_json_uses_dotnet_property_and_enum_names() {
    let text = r#"{ // comments are allowed
      "Database": { "IsolationLevel": "Serializable" },
      "Kafka": { "BootstrapServers": "k", "Topic": "t", "Retries": 0, "SecurityProtocol": "SaslSsl",
        "SaslMechanism": "ScramSha512", "EnableIdempotence": true,
        "MaxInFlight": 6 } }"#;
    let report = Project::repository(&[("appsettings.json", text)]).json("check");
    assert_eq!(
        rows(&report["findings"], &["line", "rule", "keys"]),
        ["5 idempotence-above-five-in-flight max.in.flight,enable.idempotence"]
    );
    let text = text.replace("\"EnableIdempotence\": true", "\"EnableIdempotence\": false");
    let report = Project::repository(&[("appsettings.json", &text)]).json("check");
    assert!(report["findings"].to_string().contains("EnableIdempotence=true"), "{report}");
}

#[test]
fn kcat_accepts_jaas_config_only_for_the_plain_login_module() {
    let login = |module| {
        format!(
            "bootstrap.servers=k\nsasl.jaas.config=org.apache.kafka.common.security.{module}LoginModule required \
                 username=\"u\" password=\"p\";\nsecurity.protocol=sasl_ssl\nsasl.mechanism=PLAIN\n"
        )
    };
    assert_findings("kcat.conf", &login("plain.Plain"), "", &[]);
    assert_findings("kcat.conf", &login("scram.Scram"), "", &["2 error unknown-key-rejected"]);
}

#[test]
fn an_ambiguous_file_gets_only_findings_common_to_both_families() {
    let file =
        ("producer.properties", "bootstrap.servers=k:9092\nacks=1\ndelivery.timeout.ms=1\nlinger.ms=soon\n");
    let project = Project::repository(&[file, ("requirements.txt", "confluent-kafka==2.6.1\n")]);
    assert_eq!(project.run_line("check --format json").findings(), ["value-not-a-number:4"]);
    assert_eq!(problems(&project, ""), [""; 0]);
    assert_eq!(problems(&project, "--role producer"), ["4 error value-not-a-number"]);
    assert!(combined_output(&project, "check").contains("--client librdkafka-latest"));
    assert!(problems(&project, "--client latest").contains(&"2 warning idempotence-silently-off".into()));
}

#[test]
fn librdkafka_keys_are_reported_if_a_java_release_is_specified() {
    let text = "bootstrap.servers=k:9092\ngroup.id=g\nsecurity.protocol=SASL_SSL\nsasl.mechanisms=PLAIN\n\
                sasl.username=u\nsasl.password=p\n";
    let names = ["4 error librdkafka-name", "5 error librdkafka-name", "6 error librdkafka-name"];
    for arguments in
        ["--client 3.9.1", "--client 3.9.1 consumer.properties", "--client 3.9.1 --role consumer"]
    {
        assert_findings("consumer.properties", text, arguments, &names);
    }
    assert_findings("consumer.properties", text, "--client 3.9.1,librdkafka-latest", &[]);
    let project = Project::repository(&[("consumer.properties", text), ("ackward.toml", "client = '3.9.1'")]);
    assert_eq!(problems(&project, ""), [""; 0]);
    assert!(
        combined_output(&project, "upgrade consumer.properties --from 2.8.2").contains("no Kafka client")
    );
    let project = Project::repository(&[("rdkafka.properties", text)]);
    assert!(combined_output(&project, "check --client 3.9.1").contains("not checked"));
}

#[test]
fn a_login_module_without_a_mechanism_is_reported_at_its_line() {
    for (module, mechanisms) in [("plain.Plain", "PLAIN"), ("scram.Scram", "SCRAM-SHA-256 or SCRAM-SHA-512")]
    {
        let text = format!(
            "bootstrap.servers=k:9092\nsecurity.protocol=SASL_SSL\nsasl.jaas.config=\
             org.apache.kafka.common.security.{module}LoginModule required username=\"u\" password=\"p\";\n"
        );
        let report = Project::repository(&[("producer.properties", &text)]).json("check --client 3.9.1");
        assert_eq!(
            rows(&report["findings"], &["line", "rule", "help"]),
            [format!("3 kerberos-service-name-missing set sasl.mechanism={mechanisms}")]
        );
    }
}

#[test]
fn a_value_out_of_range_in_a_librdkafka_file_is_an_error() {
    let file = ("rdkafka.properties", "bootstrap.servers=k\nmessage.timeout.ms=-1\n");
    assert_eq!(problems(&Project::repository(&[file]), ""), ["2 error value-out-of-range"]);
}

#[test]
fn fixes_and_suppressions_work_with_key_aliases() {
    let text = "metadata.broker.list=k\nenable.idempotence=true\nrequest.required.acks=1\n";
    let project = Project::repository(&[("p.conf", text)]);
    project.run_line("check --fix --unsafe-fixes").assert_status(0);
    assert_eq!(project.read("p.conf"), text.replace("acks=1", "acks=all"));
    let allowed = "metadata.broker.list=k\n# ackward: ignore[reordering-possible] metrics only\nretries=3\n";
    assert_findings("p.conf", allowed, RELEASE, &[]);
}

#[test]
fn a_malformed_kcat_line_is_an_error_for_every_role() {
    let project = Project::repository(&[("kcat.conf", "bootstrap.servers = kafka:9092\n")]);
    assert_eq!(problems(&project, ""), ["1 error binding-rejects-setting"]);
    assert!(!combined_output(&project, "check --format concise").contains("(for "));
}
