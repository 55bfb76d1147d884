//! Required settings are compared by meaning, and their help uses the spelling of the client's file.

use crate::project::Project;

/// Returns `met`, or the rule and help of the requirement's finding.
fn outcome(setting: &str, name: &str, text: &str) -> String {
    let config = format!("client = '3.9.1'\n[[require]]\nsettings = {{ {setting} }}");
    let report = Project::repository(&[("ackward.toml", &config), (name, text)]).json("check");
    let mut found = report["findings"].as_array().unwrap().iter().filter_map(|finding| {
        Some(format!(
            "{}: {}",
            finding["rule"].as_str()?.strip_prefix("requirement-")?,
            finding["help"].as_str()?
        ))
    });
    found.next().unwrap_or_else(|| "met".into())
}

#[test]
fn sarama_fields_stand_for_settings() {
    let (ssl, any) = ("'security.protocol' = 'SSL'", "'security.protocol' = ['SSL', 'SASL_SSL']");
    for (setting, fields, expected) in [
        (ssl, "c.Net.TLS.Enable = true", "met"),
        (ssl, "", "not-met: set Net.TLS.Enable = true"),
        (ssl, "c.Net.TLS.Enable = flag", "not-proved"),
        (ssl, "if flag { c.Net.TLS.Enable = true }", "not-"),
        (ssl, "c.Net.TLS.Enable = true; c.Net.SASL.Enable = true", "not-met"),
        (any, "c.Net.TLS.Enable = true; c.Net.SASL.Enable = flag", "met"),
        ("'compression.type' = 'gzip'", "c.Producer.Compression = sarama.CompressionGZIP", "met"),
        ("acks = 'all'", "", "not-met: set Producer.RequiredAcks = sarama.WaitForAll"),
        (
            "'transaction.timeout.ms' = 900",
            "",
            "not-met: set Producer.Transaction.Timeout to 900 * time.Millisecond",
        ),
        ("'linger.ms' = 5", "", "not-proved: review the client yourself"),
    ] {
        let code = format!(
            "package a\nimport \"github.com/IBM/sarama\"\nfunc Run(flag bool) {{\nc := sarama.NewConfig()\n{fields}\n\
             sarama.NewAsyncProducer(nil, c)\n}}\n"
        );
        let found = outcome(setting, "a.go", &code);
        assert!(found.starts_with(expected), "{setting}, {fields}: {found}");
    }
}

#[test]
fn lists_numbers_and_names_keep_their_meaning() {
    for (setting, line, is_met) in [
        ("'ssl.enabled.protocols' = 'TLSv1.2,TLSv1.3'", "ssl.enabled.protocols=TLSv1.2, TLSv1.3", true),
        ("'ssl.enabled.protocols' = 'TLSv1.3'", "ssl.enabled.protocols=TLSv1.2, TLSv1.3", false),
        ("acks = { min = 1 }", "acks=all", true),
        ("acks = { min = 1 }", "acks=0", false),
        ("'client.id' = 'pay'", "client.id=PAY", false),
        ("'enable.ssl.certificate.verification' = true", "acks=all", true),
    ] {
        let found = outcome(setting, "producer.properties", &format!("bootstrap.servers=k:1\n{line}\n"));
        assert_eq!(found == "met", is_met, "{setting}: {found}");
    }
    let code =
        "from confluent_kafka import Producer\nProducer({'bootstrap.servers': 'k:1', 'linger.ms': 7.5})\n";
    assert_eq!(outcome("'linger.ms' = { min = 7, max = 8 }", "a.py", code), "met");
}

#[test]
fn the_processing_guarantee_is_required_of_streams_only() {
    for (lines, expected) in [
        ("application.id=a\nprocessing.guarantee=exactly_once_v2", "met"),
        ("application.id=a", "not-met: set processing.guarantee=exactly_once_v2"),
        ("application.id=a\nprocessing.guarantee=${MODE}", "not-proved"),
        ("acks=all", "met"),
    ] {
        let found = outcome(
            "'processing.guarantee' = 'exactly_once_v2'",
            "kafka.properties",
            &format!("bootstrap.servers=k:1\n{lines}\n"),
        );
        assert!(found.starts_with(expected), "{lines}: {found}");
    }
}

#[test]
fn help_uses_the_spelling_of_the_file() {
    let acks = "acks = 'all'";
    for (setting, name, text, expected) in [
        (acks, "application.properties", "spring.kafka.producer.acks=1", "spring.kafka.producer.acks=all"),
        (acks, "app.env", "SPRING_KAFKA_PRODUCER_ACKS=1", "SPRING_KAFKA_PRODUCER_ACKS=all"),
        (acks, "a.py", "from kafka import KafkaProducer\nKafkaProducer(acks=1)", "acks=\"all\""),
        (
            "'isolation.level' = 'read_committed'",
            "application.properties",
            "spring.kafka.consumer.group-id=a",
            "spring.kafka.consumer.properties.isolation.level=read_committed",
        ),
    ] {
        assert_eq!(outcome(setting, name, text), format!("not-met: set {expected}"));
    }
}

#[test]
fn a_setting_that_the_broker_controls_proves_nothing() {
    for (client, name, id, new_protocol) in [
        ("4.4.0", "consumer.properties", "group.id=g", "consumer"),
        (
            "3.9.1",
            "consumer.properties",
            "group.id=g\nsession.timeout.ms=20000\nheartbeat.interval.ms=900",
            "consumer",
        ),
        ("4.4.0", "streams.properties", "application.id=a", "streams"),
        ("librdkafka-2.15.1", "rdkafka-consumer.properties", "group.id=g", "consumer"),
    ] {
        for key in ["session.timeout.ms", "heartbeat.interval.ms"] {
            let policy =
                format!("client = '{client}'\n[[require]]\nsettings = {{ '{key}' = {{ max = 45000 }} }}");
            let with_protocol = |protocol: &str| {
                let settings = format!("bootstrap.servers=k:9092\n{id}\ngroup.protocol={protocol}\n");
                Project::repository(&[("ackward.toml", &policy), (name, &settings)])
            };
            with_protocol("classic").run_line("check").assert_status(0);

            // Setting the key could stop this client, so the help must not advise it.
            for protocol in [new_protocol, "${PROTOCOL}"] {
                let report = with_protocol(protocol).json("check --select requirement-not-proved");
                let finding = &report["findings"][0];
                assert!(
                    finding["message"].to_string().contains("the broker controls it"),
                    "{name} {protocol}: {report}"
                );
                assert!(finding["help"].as_str().unwrap().starts_with("review the client"), "{report}");
            }
        }
    }
}
