//! Tests that severities and fixes are limited by the evidence that settings reach a client.

use crate::project::Project;

const CODE: &str = "import java.util.*;\nimport org.apache.kafka.clients.producer.KafkaProducer;\n\
                    class P { Object create(Map<String, Object> extra, Codec codec, boolean isLocal) {\n\
                    Properties p = new Properties();\nBODY\nreturn new KafkaProducer<>(p, codec, codec); } }\n";

/// Returns each finding as `severity evidence rule`, followed by `fix` if it is fixable.
fn findings(files: &[(&str, &str)], flags: &str) -> Vec<String> {
    let report = Project::repository(files).json(&format!("check {flags}"));
    let rows = report["findings"].as_array().unwrap().iter().map(|finding| {
        let fix = if finding["fix"].is_null() { "" } else { " fix" };
        format!("{} {} {}{fix}", finding["severity"], finding["evidence"], finding["rule"]).replace('"', "")
    });
    rows.collect()
}

fn java_findings(body: &str) -> Vec<String> {
    findings(&[("P.java", &CODE.replace("BODY", body))], "--client 3.9.1")
}

#[test]
fn severity_depends_on_the_evidence_level() {
    let settings = |prefix: &str| {
        ["bootstrap.servers=b:9092", "enable.idempotence=true", "acks=1", "compression.type=gzp"]
            .map(|line| format!("{prefix}{line}\n"))
            .concat()
    };
    let observed =
        ["error observed idempotence-without-acks-all fix", "error observed value-not-accepted fix"];
    let inferred = ["warning inferred idempotence-without-acks-all", "info inferred value-not-accepted"];
    let test = ["info test idempotence-without-acks-all", "info test value-not-accepted"];
    for (path, prefix, flags, expected) in [
        ("producer.properties", "", "", observed),
        ("deploy/test/producer.properties", "", "", observed),
        ("app.properties", "shop.kafka.", "", inferred),
        ("app.properties", "shop.kafka.", "--role producer", observed),
        ("src/test/resources/producer.properties", "", "", test),
        ("tests/producer.properties", "", "--role producer", test),
    ] {
        let files = [("ackward.toml", "client = '3.9.1'"), (path, &settings(prefix))];
        assert_eq!(findings(&files, flags), expected, "{path} {flags}");
    }
}

#[test]
fn help_explains_how_to_confirm_an_inferred_client() {
    let map =
        "shop:\n  producer:\n    bootstrap.servers: b:9092\n    compression.type: gzp\n    linger.ms: 5\n";
    let project = Project::repository(&[("application.yml", map)]);
    let finding = &project.json("check --client 3.9.1")["findings"][0];
    assert_eq!(finding["severity"], "info");
    assert!(finding["help"].as_str().unwrap().contains("--role producer"), "{finding}");
    assert!(finding["evidence_because"].as_str().unwrap().contains("map"), "{finding}");
    project.write("ackward.toml", "[[override]]\npaths = [\"application.yml\"]\nrole = \"producer\"\n");
    assert_eq!(project.json("check --client 3.9.1")["findings"][0]["severity"], "error");
}

#[test]
fn finding_is_downgraded_if_an_unknown_map_may_override_the_value() {
    let mistakes = r#"p.put("bootstrap.servers", "b:9092"); p.put("compression.type", "gzp");"#;
    assert_eq!(java_findings(&format!("{mistakes} p.putAll(extra);")), ["info inferred value-not-accepted"]);
    assert_eq!(
        java_findings(&format!("p.putAll(extra); {mistakes}")),
        ["error observed value-not-accepted fix"]
    );
}

#[test]
fn fallback_combined_with_a_conditional_setting_gives_no_warning() {
    let fallback = r#"String url = System.getenv("BROKERS"); if (url == null) url = "http://broker:9092";
                      p.put("bootstrap.servers", url);"#;
    let tls = r#"p.put("security.protocol", "SSL");"#;
    let severities = |body: String| {
        java_findings(&body).iter().any(|row| row.starts_with("warning observed address-scheme"))
    };
    assert!(severities(format!("{fallback} {tls}")));
    assert!(!severities(format!("{fallback} if (!isLocal) {{ {tls} }}")));
}

#[test]
fn finding_is_downgraded_if_a_custom_key_may_supply_the_missing_setting() {
    let map = "ledger:\n  kafka:\n    retries: 0\n    linger.ms: 5\n    batch.size: 65536\n";
    for (extra, severity) in [("", "warning"), ("    idempotenceEnabled: false\n", "info")] {
        let rows = findings(&[("application.yml", &format!("{map}{extra}"))], "--client 3.9.1");
        assert_eq!(rows, [format!("{severity} inferred idempotence-silently-off-by-retries")]);
    }
}

#[test]
fn the_name_of_a_hocon_defaults_file_does_not_hide_a_main_check() {
    let text = "consumer {\n  bootstrap.servers = \"b:9092\"\n  group.id = g\n  isolation.level = read_committed\n  enable.auto.commit = true\n}\n";
    for name in ["bus.conf", "bus-defaults.conf"] {
        let rows = findings(&[(name, text)], "--client 3.9.1");
        assert_eq!(rows, ["warning inferred read-committed-with-auto-commit"]);
    }

    let without_key = text.replace("  enable.auto.commit = true\n", "");
    for (object, value, is_reported) in
        [("consumer", false, false), ("consumer", true, true), ("other", false, true)]
    {
        let overlay = format!("{object}.enable.auto.commit = {value}\n");
        let rows =
            findings(&[("defaults.conf", &without_key), ("application.conf", &overlay)], "--client 3.9.1");
        assert_eq!(rows.iter().any(|row| row.starts_with("warning")), is_reported, "{overlay}: {rows:?}");
    }

    // Only a file that is seen to replace the value does, unless it has a client of its own.
    for (address, severity) in [("", "info"), ("bootstrap.servers = \"c:9092\"\n", "warning")] {
        let locked = format!(
            "consumer {{\n{address}isolation.level = read_committed\nenable.auto.commit = false\n}}\n"
        );
        let rows = findings(&[("bus-defaults.conf", text), ("bus-locked.conf", &locked)], "--client 3.9.1");
        assert_eq!(rows, [format!("{severity} inferred read-committed-with-auto-commit")]);
    }
}

#[test]
fn files_that_only_resemble_a_client_have_no_findings() {
    let serializers = "[producer]\nbootstrap.servers = b:9093\nsasl.username = $USER\nsecurity.protocol = SASL_SSL\n\
                       sasl.mechanism = PLAIN\nsasl.password = $SECRET\nkey.serializer = StringSerializer\n";
    let old_broker = "services:\n  kafka:\n    image: confluentinc/cp-kafka:3.2.2\n    environment:\n      \
                      - KAFKA_ZOOKEEPER_CONNECT=zk:2181\n      - KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://kafka:9092\n";
    for file in [
        (
            "catalogue.yml",
            "Kafka:\n  id: 7\nMicronaut:\n  id: 8\nspring-kafka-listener:\n  id: 9\n  id: 10\n",
        ),
        (
            "sample.rs",
            "let text = r#\"\nmp.messaging.incoming.a.connector=smallrye-kafka\nmp.messaging.incoming.a.auto.offset.reset=latest\"#;\n",
        ),
        ("uplink.ini", serializers),
        ("docker-compose.yml", old_broker),
    ] {
        let rows = findings(&[file], file.0);
        assert!(rows.iter().all(|row| row.starts_with("info")), "{}: {rows:?}", file.0);
    }
}

#[test]
fn moving_a_setting_to_a_lower_layer_keeps_its_finding() {
    let brief = |files: &[(&str, &str)]| -> Vec<String> {
        let report = Project::repository(files).json("check --client 3.9.1 --profile prod");
        let rows = report["findings"].as_array().unwrap().iter();
        rows.map(|one| format!("{} {} {}", one["severity"], one["rule"], one["keys"])).collect()
    };
    let servers = "spring.kafka.bootstrap-servers=b:9092\n";
    for line in ["spring.kafka.producer.acks=1\n", "spring.kafka.producer.client-id=shop # the name\n"] {
        let profile = "spring.kafka.producer.retries=3\n";
        let in_upper_layer = brief(&[
            ("application.properties", servers),
            ("application-prod.properties", &format!("{profile}{line}")),
        ]);
        let in_lower_layer = brief(&[
            ("application.properties", &format!("{servers}{line}")),
            ("application-prod.properties", profile),
        ]);
        assert!(
            !in_upper_layer.is_empty() && in_upper_layer == in_lower_layer,
            "{line}{in_upper_layer:?}\n{in_lower_layer:?}"
        );
    }
    let jaas = "      CONNECT_SASL_JAAS_CONFIG: org.apache.kafka.common.security.plain.PlainLoginModule required \
                username=\"$ConnectionString\" password=\"Endpoint=sb://a.servicebus.windows.net/\";\n";
    let service = "services:\n  connect:\n    image: confluentinc/cp-kafka-connect:7.6.0\n    \
                   extends: {file: base/common.yml, service: base}\n    environment:\n      \
                   CONNECT_BOOTSTRAP_SERVERS: a.servicebus.windows.net:9093\n      CONNECT_SECURITY_PROTOCOL: SASL_SSL\n      \
                   CONNECT_SASL_MECHANISM: PLAIN\n";
    let base = "services:\n  base:\n    environment:\n      CONNECT_GROUP_ID: g\n";
    let in_upper_layer = brief(&[("compose.yaml", &format!("{service}{jaas}")), ("base/common.yml", base)]);
    let in_lower_layer = brief(&[("compose.yaml", service), ("base/common.yml", &format!("{base}{jaas}"))]);
    let sorted = |mut rows: Vec<String>| {
        rows.sort();
        rows
    };
    assert!(in_upper_layer.iter().any(|row| row.contains("event-hubs")), "{in_upper_layer:?}");
    assert_eq!(sorted(in_upper_layer), sorted(in_lower_layer));
}

#[test]
fn harmless_ineffective_setting_is_downgraded_to_info() {
    const STRINGS: &str = "value.serializer=org.apache.kafka.common.serialization.StringSerializer";
    const AVRO: &str = "value.serializer=io.confluent.kafka.serializers.KafkaAvroSerializer";
    const URL: &str = "schema.registry.url=registry:8081";
    for (name, lines, expected) in [
        ("producer", &["lingr.ms=5"][..], "warning observed misspelt-key"),
        ("producer", &["lingr.ms=5", "linger.ms=5"], "info observed misspelt-key"),
        ("producer", &["lingr.ms=5", "linger.ms=9"], "warning observed misspelt-key"),
        (
            "streams",
            &["application.id=a", "num.stream.threads=2", "state.dir=/s", "group.id=b"],
            "info observed streams-setting-overridden",
        ),
        ("producer", &[STRINGS, URL], "info observed registry-address-without-scheme"),
        ("producer", &[AVRO, URL], "error observed registry-address-without-scheme"),
    ] {
        let text = format!("bootstrap.servers=b:9092\n{}\n", lines.join("\n"));
        let found = findings(&[(&format!("{name}.properties"), &text)], "--client 3.9.1");
        assert!(found.iter().any(|finding| finding.starts_with(expected)), "{lines:?}: {found:?}");
    }
}

#[test]
fn empty_values_are_reported_unless_the_file_is_a_template() {
    let count = |empty_settings: &str, flags: &str| {
        let text = format!("bootstrap.servers=b:9092\nacks=\n{empty_settings}");
        let found = findings(&[("producer.properties", &text)], &format!("--client 3.9.1 {flags}"));
        found.iter().filter(|finding| finding.contains("value-empty")).count()
    };
    let empty_settings = "retries=\nlinger.ms=\nbatch.size=\n";
    assert_eq!([count("", ""), count(empty_settings, ""), count(empty_settings, "--complete")], [1, 0, 4]);
}

#[test]
fn settings_read_by_the_application_do_not_fail_the_run() {
    let properties = "bootstrap.servers=b:9092\nkey.serializer=a.B\nmax.block.ms=5\nsasl.username=u\n";
    let reader = CODE
        .replace("BODY", "p.putAll(extra); use(\"client.properties\", p.getProperty(\"sasl.username\"));");
    let json = |extra: &str| {
        format!(
            "{{{extra}\"bootstrap.servers\": \"b:9092\", \"sasl.username\": \"u\", \"sasl.mechanisms\": \"PLAIN\", \"security.protocol\": \"PLAINTEXT\"}}"
        )
    };
    for (files, fails) in [
        (&[("src/main/resources/client.properties", properties)][..], true),
        (&[("src/main/resources/client.properties", properties), ("src/main/java/P.java", &reader)], false),
        (&[("src/main/resources/application.properties", "bootstrap.server=b:9092\n")], true),
        (
            &[
                ("src/main/resources/application.properties", "bootstrap.server=b:9092\n"),
                ("src/main/java/P.java", "class P { @Value(\"${bootstrap.server}\") String address; }"),
            ],
            false,
        ),
        (&[("kafka.json", &json(""))], true),
        (&[("kafka.json", &json("\"topic\": \"t\", "))], false),
        (&[("producer.properties", "bootstrap.servers=xxx\nlinger.ms=5\n")], false),
        (
            &[("application.yml", "spring.kafka.client-id: \"a\"# b\nspring.kafka.producer.retries: '3'#\n")],
            false,
        ),
        (&[("application.yml", "spring.kafka.client-id: \"a\"#é\nspring.kafka.producer.acks: 2\n")], true),
    ] {
        let found = findings(files, "--ignore client-release-unknown");
        assert!(found.iter().all(|finding| !finding.contains("broken-syntax")), "{found:?}");
        assert_eq!(found.iter().any(|finding| !finding.starts_with("info")), fails, "{files:?}: {found:?}");
    }
}

#[test]
fn diff_reports_a_client_missing_from_one_side() {
    let channel = |name: &str| format!("mp.messaging.outgoing.{name}.connector=smallrye-kafka\n");
    let (one, two) = (channel("orders"), channel("orders") + &channel("audit"));
    let project =
        Project::repository(&[("a/application.properties", &one), ("b/application.properties", &two)]);
    let run = project.run_line("diff a/application.properties b/application.properties");
    assert!(run.err.contains("only the right side has this producer (channel audit)"), "{}", run.err);
    assert_eq!(run.err.matches("only the").count(), 1);
}

#[test]
fn flat_yaml_is_inferred_if_half_its_keys_are_unrelated_to_kafka() {
    let kafka = "bootstrap.servers: b:9092\nacks: all\ncompression.type: gzp\n";
    let mixed = format!("{kafka}spout.count: 1\nbolt.count: 2\nbolt.name: a\n");
    let found =
        |text: &str| findings(&[("producer.yaml", text)], "--client 3.9.1 --select value-not-accepted");
    assert_eq!(found(kafka), ["error observed value-not-accepted fix"]);
    assert_eq!(found(&mixed), ["info inferred value-not-accepted"]);
}

#[test]
fn an_applications_own_switch_for_idempotence_lowers_the_warning_about_order() {
    let settings = "kafka.brokers=k:9092\nkafka.producer.acks=all\nkafka.producer.retries=10\n\
                    kafka.producer.max.in.flight.requests.per.connection=3\n";

    for (switch, warns) in [
        ("", true),
        ("kafka.producer.idempotence=false", true),
        ("kafka.producer.disable.idempotence=true", true),
        ("kafka.producer.idempotence=true", false),
    ] {
        let project = Project::with(&[("relay.properties", &format!("{settings}{switch}"))]);

        let warnings = crate::project::failing(&project, "check --client 2.8.2");
        assert_eq!(
            warnings,
            Vec::from_iter(warns.then_some("reordering-possible relay.properties:4")),
            "{switch}"
        );
    }
}
