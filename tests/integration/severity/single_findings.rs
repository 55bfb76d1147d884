//! One mistake gives one finding, at its line and with the severity that its consequence has.

use crate::single_file::{STREAMS, WORKER, findings, json};

#[test]
fn a_missing_key_is_reported_at_the_setting_that_needs_it() {
    let text = "bootstrap.servers=b:9092\nsecurity.protocol=SASL_SSL\nsasl.mechanism=PLAIN\n";
    assert_eq!(findings("producer.properties", text, "3.9.1"), ["2 warning jaas-config-missing"]);
}

#[test]
fn a_misnamed_key_is_not_also_reported_as_missing() {
    let text = "bootstrap.servers=b:9092\nsecurity.protocol=SASL_SSL\nsasl.mechanim=PLAIN\n\
                sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \
                username=\"a\" password=\"b\";\n";
    assert_eq!(findings("producer.properties", text, "3.9.1"), ["3 error misspelt-key"]);
}

#[test]
fn mistakes_in_framework_files_are_found() {
    let sink = "connector.class=org.apache.kafka.connect.file.FileStreamSinkConnector\ntopics=a\n";
    for (base, settings, expected) in [
        (WORKER, "status.storage.partitons=3", "5 warning misspelt-key"),
        (WORKER, "status.storage.segment.bytes=3", ""),
        (
            WORKER,
            "value.converter.schemas.enable=false\nvalue.converter.schemas.enable=true",
            "6 warning duplicate-key",
        ),
        (WORKER, "producer.compression.zstd.level=9", "5 warning key-of-later-release"),
        (WORKER, "offset.storage=a.Store\nkey.serializer=a.B", ""),
        (sink, "session.timeout.ms=30000", "3 warning connector-key-without-override"),
        ("connector.class=a.Sink\ntopics=a\n", "session.timeout.ms=30000", ""),
        (STREAMS, "client.id=till\ndefault.key.serde=x.Y", ""),
        (
            "",
            "key.serializer=com.fasterxml.jackson.databind.ser.std.StringSerializer",
            "1 error class-of-wrong-kind",
        ),
    ] {
        assert_eq!(
            findings("a.properties", &format!("{base}{settings}\n"), "3.5.2").join(", "),
            expected,
            "{settings}"
        );
    }
}

#[test]
fn a_long_list_of_bad_addresses_gives_one_short_finding() {
    let addresses: Vec<String> = (0..2000).map(|number| format!("h{number}:x")).collect();
    let report = json("producer.properties", &format!("bootstrap.servers={}", addresses.join(",")), "check");
    let message = report["findings"][0]["message"].to_string();
    assert!(report["findings"][1].is_null() && message.len() < 500, "{message}");
    assert!(message.contains("ConfigException"), "{message}");
}

#[test]
fn one_mistake_gives_one_finding() {
    for (settings, expected) in [
        ("\"key.serializer\"=a.B\nvalue.serializer=a.B", "2 error quoted-key"),
        ("compression.tpe=zstd\ncompression.zstd.level=3", "2 warning misspelt-key"),
        ("compression.typezstd\ncompression.zstd.level=3", "2 warning separator-missing"),
        ("application.id==a\nnum.stream.threads=2", "2 warning application-id-no-topic-name"),
        (
            "enable.auto.commit=true\ngroup.id=g\nisolation.level=read_committed",
            "2 warning read-committed-with-auto-commit",
        ),
    ] {
        assert_eq!(
            findings("a.properties", &format!("bootstrap.servers=b:9092\n{settings}"), "3.9.1"),
            [expected]
        );
    }
}

#[test]
fn a_bracketed_word_is_invalid_unless_it_asks_for_replacement() {
    for (value, flags, is_invalid) in [
        ("[placeholder]", "", false),
        ("[CHANGE_ME]", "", false),
        ("[placeholder]", " --complete", true),
        ("[all]", "", true),
        ("[foo]", "", true),
    ] {
        let text = format!("bootstrap.servers=b:9092\nacks={value}\n");
        let found = findings("producer.properties", &text, &format!("3.9.1{flags}"));
        assert_eq!(found.iter().any(|one| one.starts_with("2 error")), is_invalid, "{value}: {found:?}");
    }
}

#[test]
fn a_flink_source_joins_no_group() {
    let check = |key: &str, value: &str| {
        let code = format!(
            r#"import org.apache.flink.connector.kafka.source.KafkaSource;
            class Job {{ void run() {{ KafkaSource.builder().setBootstrapServers("b:9092").setGroupId("g")
                .setProperty("{key}", "{value}").build(); }} }}"#
        );
        findings("Job.java", &code, "3.9.1")
    };
    assert_eq!(check("max.poll.interval.ms", "100"), [""; 0]);
    assert_eq!(check("session.timeout.ms", "4000"), [""; 0]);
    // The constructor checks this with or without a group membership.
    assert_eq!(check("heartbeat.interval.ms", "50000"), ["3 error heartbeat-not-below-session"]);
}

#[test]
fn a_command_may_create_an_internal_topic_with_fewer_replicas() {
    let compose = "services:
  k:
    image: apache/kafka:4.0.0
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://k:9092
  init:
    image: tools
    command: kafka-topics --create --topic __consumer_offsets --replication-factor 1 --bootstrap-server k:9092
";
    let warns = |text: &str| {
        findings("compose.yaml", text, "4.0.0").contains(&"7 warning copies-above-brokers".into())
    };
    assert!(!warns(compose));
    for (from, to) in [
        ("command", "# command"),
        ("--create", "--describe"),
        ("__consumer_offsets", "orders"),
        ("factor 1", "factor 3"),
        ("server k", "server other"),
    ] {
        assert!(warns(&compose.replace(from, to)), "{to}");
    }
}
