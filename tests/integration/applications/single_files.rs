//! Tests the client settings derived from single Spring Boot and Quarkus files, including a comparison with
//! results recorded from real Spring Boot releases. `tests/harness/spring/run record` updates the recordings.

use std::{collections::BTreeMap, fs, path::Path, sync::Arc};

use ackward::{
    client::{Client, ParsedFile},
    document::{ClientKind, SyntaxKind, SyntaxProblem},
    effective::RawSetting,
    kafka::{ClientType, KeyId},
    lint::lint,
    reader::{read, read_layered},
    resolve::settings_on_release,
    source::Source,
    version::{Version, VersionSet, release},
};

/// Spring Boot's default client settings that decide no guarantee. They are not assumed for an environment file
/// alone, because the rest of the configuration is unknown.
const DEFAULTS: [(&str, &str); 5] = [
    ("bootstrap.servers", "localhost:9092"),
    ("key.deserializer", "org.apache.kafka.common.serialization.StringDeserializer"),
    ("key.serializer", "org.apache.kafka.common.serialization.StringSerializer"),
    ("value.deserializer", "org.apache.kafka.common.serialization.StringDeserializer"),
    ("value.serializer", "org.apache.kafka.common.serialization.StringSerializer"),
];

type Settings = BTreeMap<String, String>;

/// The keys whose defaults come from the listener container or the factory, rather than from
/// `KafkaProperties`.
const SPRING_KAFKA_KEYS: [&str; 2] = ["enable.auto.commit", "enable.idempotence"];

#[test]
fn client_settings_match_real_spring_boot() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let scenarios = fs::read_to_string(root.join("tests/harness/spring/scenarios")).expect("the scenarios");
    let answers = fs::read_to_string(root.join("fixtures/spring.tsv")).expect("the answers");
    let bare = scenarios.lines().filter(|line| !line.starts_with('#')).collect::<Vec<_>>().join("\n") + "\n";
    let documents: Vec<(&str, ParsedFile)> = bare
        .split("\n\n")
        .map(str::trim)
        .filter(|text| !text.is_empty())
        .map(|text| {
            let name = if text.starts_with("SPRING_") { "application.env" } else { "application.properties" };
            (text, read(Source::new(name, text.as_bytes().to_vec())))
        })
        .collect();
    let (mut mismatches, mut compared) = (Vec::new(), 0);
    for line in answers.lines() {
        let columns: Vec<&str> = line.split('\t').collect();
        let [number, name, settings @ .., first, last] = &columns[..] else { panic!("{line}") };
        let (text, document) = &documents[number.parse::<usize>().expect("the number of a scenario")];
        let part = document.parts().iter().find(|part| part.client_kind() == Some(parse_client_kind(name)));
        let Some(part) = part.filter(|_| settings != ["refuses"]) else { continue };
        let last = if *last == "newest" { Version::NEWEST } else { Version::parse(last).expect("a release") };
        let releases = VersionSet::range(Version::parse(first).expect("a release"), last);
        // ackward omits shared settings that this kind of client does not recognise.
        let client = part.client_kind().and_then(kafka_client);
        let is_known = |key: &str| {
            KeyId::named(key).is_none_or(|key| client.is_none_or(|client| key.is_known_to(client)))
        };
        let expected =
            settings.iter().filter_map(|setting| setting.split_once('=')).filter(|(key, _)| is_known(key));
        let is_expected =
            |setting: &(&str, &str)| !text.starts_with("SPRING_") || !DEFAULTS.contains(setting);
        let expected: Settings =
            expected.filter(is_expected).map(|(key, value)| (key.to_owned(), value.to_owned())).collect();
        // Spring Boot 1.5 has no per-client property map, and nothing is recorded for a release without this
        // client.
        let is_compared = |version: &Version| *version >= release!("1.0.0") && !expected.is_empty();
        for version in releases.iter().filter(is_compared) {
            let mut found = settings_for_release(part, version);
            // Properties that Spring Boot does not recognise are kept only so that rules can report them.
            found.retain(|key, _| !key.starts_with("spring."));
            if found != expected {
                mismatches.push(format!(
                    "{text}\n{name} {version}\n  Spring Boot: {expected:?}\n  read here:   {found:?}"
                ));
                break;
            }
        }
        compared += 1;
    }
    assert!(mismatches.is_empty(), "\n{}", mismatches.join("\n\n"));
    assert!(compared > 30, "{compared} answers are too few");
}

fn parse_client_kind(client: &str) -> ClientKind {
    match client {
        "producer" => ClientKind::Producer,
        "consumer" => ClientKind::Consumer,
        "admin" => ClientKind::Admin,
        _ => ClientKind::Streams,
    }
}

fn kafka_client(reader: ClientKind) -> Option<ClientType> {
    match reader {
        ClientKind::Producer => Some(ClientType::Producer),
        ClientKind::Consumer => Some(ClientType::Consumer),
        ClientKind::Admin => Some(ClientType::Admin),
        _ => None,
    }
}

fn settings_for_release(part: &Client, version: Version) -> Settings {
    let explicit: Vec<RawSetting<'_>> = part
        .entries()
        // A property that Spring Boot does not recognise is not a client setting.
        .filter(|entry| entry.key != entry.raw_key())
        .map(|entry| RawSetting::from_entry(entry.key, entry.marked_value(), entry.index))
        .collect();
    let settings = settings_on_release(part, &explicit, version);
    let is_from_boot =
        |setting: &&RawSetting<'_>| setting.by.entry().is_some() || !SPRING_KAFKA_KEYS.contains(&setting.key);
    settings
        .iter()
        .filter(is_from_boot)
        .map(|setting| (setting.key.to_owned(), setting.value.to_owned()))
        .collect()
}

/// Parses a file and formats each client's kind, profile and settings.
fn parse_clients(name: &str, text: &str) -> Vec<String> {
    let document = read(Source::new(name, text.as_bytes().to_vec()));
    format_clients(&document)
}

fn format_clients(document: &ParsedFile) -> Vec<String> {
    let part = |part: &Client| {
        let profile = part.profile().map_or(String::new(), |profile| format!("@{profile}"));
        let settings: Vec<String> =
            part.entries().map(|entry| format!(" {}={}", entry.key, entry.marked_value())).collect();
        format!("{:?}{profile}:{}", part.client_kind().unwrap_or(ClientKind::Clients), settings.concat())
    };
    document.parts().iter().map(part).collect()
}

#[test]
fn yaml_and_properties_give_the_same_settings() {
    let yaml = "\
spring:
  kafka:
    bootstrap-servers:
      - a:1
      - b:1
    properties: {request.timeout.ms: 5, \"[retries]\": 9}
    consumer:
      maxPollRecords: 5
      enable-auto-commit: on
      properties:
        session: {timeout.ms: 7}
";
    let expected = [
        "Producer: bootstrap.servers=a:1,b:1 request.timeout.ms=5 retries=9",
        "Consumer: bootstrap.servers=a:1,b:1 request.timeout.ms=5 max.poll.records=5 \
        enable.auto.commit=true session.timeout.ms=7",
    ];
    assert_eq!(parse_clients("application.yml", yaml), expected);
    let properties = "\
spring.kafka.bootstrapServers=a:1,b:1
spring.kafka.properties.request.timeout.ms=5
spring.kafka.properties[retries]=9
spring.kafka.consumer.max-poll-records=5
spring.kafka.consumer.enable_auto_commit=on
spring.kafka.consumer.properties[session.timeout.ms]=7
";
    assert_eq!(parse_clients("application.properties", properties), expected);
}

#[test]
fn client_specific_settings_and_property_maps_take_precedence() {
    let text = "\
spring.kafka.producer.properties.acks=0
spring.kafka.producer.acks=all
spring.kafka.properties.acks=1
spring.kafka.producer.retries=1
spring.kafka.properties.retries=2
spring.kafka.client-id=x
";
    assert_eq!(parse_clients("a.properties", text), ["Producer: acks=0 retries=1 client.id=x"]);
}

#[test]
fn each_profile_overrides_the_base_independently() {
    let text = "\
spring.kafka.bootstrap-servers=a:1
spring.kafka.producer.acks=1
#---
spring.config.activate.on-profile=x
spring.kafka.producer.acks=0
#---
spring.config.activate.on-profile=y
spring.kafka.consumer.group-id=g
";
    assert_eq!(
        parse_clients("application.properties", text),
        [
            "Producer: bootstrap.servers=a:1 acks=1",
            "Producer@x: bootstrap.servers=a:1 acks=0",
            "Consumer@y: bootstrap.servers=a:1 group.id=g",
        ]
    );
}

#[test]
fn profile_file_overrides_the_base_file() {
    let base =
        read(Source::new("application.yml", b"spring.kafka.producer: {acks: all, retries: 5}".to_vec()));
    let text = b"spring.kafka.producer.acks=1\n".to_vec();
    let document = read_layered(Source::new("application-prod.properties", text), &[Arc::new(base)]);
    assert_eq!(format_clients(&document), ["Producer@prod: acks=1 retries=5"]);
}

#[test]
fn duplicate_yaml_key_is_a_syntax_error_in_spring() {
    let text = "spring:\n  kafka.client-id: a\nserver.port: 1\nspring:\n  kafka.producer.acks: 1\n";
    let document = read(Source::new("application.yml", text.as_bytes().to_vec()));
    let problems = document.parts()[0].problems(&|_| false);
    let [(_, SyntaxProblem { kind: SyntaxKind::Broken { because }, span, .. })] = &problems[..] else {
        panic!("{problems:?}")
    };
    assert_eq!((document.source().line_at(span.start), &**because), (4, "duplicate key spring"));
}

#[test]
fn auto_commit_is_not_reported_for_a_listener_container() {
    let found = |name: &str, text: &str| {
        let report = lint(name, text, "3.9.1").expect("a known release");
        report.findings.iter().map(|finding| finding.rule).collect::<Vec<_>>()
    };
    let plain_consumer = found("consumer.properties", "group.id=g\nenable.auto.commit=true\n");
    assert_eq!(plain_consumer, ["auto-commit-before-processing"]);
    let listener = "spring.kafka.consumer.group-id=g\nspring.kafka.consumer.enable-auto-commit=true\n";
    assert_eq!(found("application.properties", listener), [""; 0]);
}

#[test]
fn non_spring_configuration_has_no_spring_clients() {
    for (name, text) in [
        ("kafka.properties", "acks=1\nspring.kafka.producer.acks=1\n"),
        ("application.yml", "app.kafka.acks: 1\n"),
        ("application.yml", "logging.level.org.springframework.kafka: debug\n"),
    ] {
        assert!(parse_clients(name, text).is_empty(), "{text}");
    }
}

#[test]
fn each_channel_has_a_client() {
    let text = "\
kafka.bootstrap.servers=a:1
kafka.linger.ms=5
mp.messaging.connector.smallrye-kafka.request.timeout.ms=7
mp.messaging.incoming.orders.connector=smallrye-kafka
mp.messaging.incoming.orders.group.id=${GROUP:g}
mp.messaging.incoming.orders.failure-strategy=ignore
mp.messaging.outgoing.\"a.b\".connector=smallrye-kafka
mp.messaging.outgoing.\"a.b\".linger.ms=9
mp.messaging.incoming.mail.connector=smallrye-amqp
mp.messaging.incoming.mail.group.id=x
quarkus.kafka-streams.application-id=s
kafka-streams.num.stream.threads=2
";
    assert_eq!(
        parse_clients("application.properties", text),
        [
            "Producer: bootstrap.servers=a:1 request.timeout.ms=7 linger.ms=9",
            "Consumer: bootstrap.servers=a:1 request.timeout.ms=7 group.id=g",
            "Streams: bootstrap.servers=a:1 linger.ms=5 application.id=s \
             num.stream.threads=2",
        ]
    );
}

#[test]
fn profile_setting_wins_regardless_of_line_order() {
    let text = "\
%prod.mp.messaging.outgoing.orders.acks=0
mp.messaging.outgoing.orders.acks=all
mp.messaging.outgoing.orders.connector=smallrye-kafka
%{dev,test}.kafka.bootstrap.servers=a:1
";
    assert_eq!(
        parse_clients("application.properties", text),
        ["Producer@prod: acks=0", "Producer@dev: acks=all bootstrap.servers=a:1"]
    );
    let yaml = "mp:\n  messaging:\n    outgoing:\n      orders: {connector: smallrye-kafka, acks: 1}\n";
    assert_eq!(parse_clients("application.yaml", yaml), ["Producer: acks=1"]);
}

#[test]
fn quarkus_ignores_settings_nested_under_a_dotted_yaml_key() {
    // This matches the behaviour of SmallRye Config 3.10.
    let text = "mp.messaging:\n  incoming:\n    prices:\n      connector: smallrye-kafka\n      acks: 7\n";
    let report = lint("application.yml", text, "3.9.1").expect("a known release");
    let found: Vec<_> = report.findings.iter().map(|finding| (finding.rule, &finding.keys[0])).collect();
    assert_eq!(
        found,
        [("setting-unread-by-quarkus", &"\"mp.messaging\".incoming.prices.connector".to_owned())]
    );
}

#[test]
fn quarkus_reads_a_quoted_key_of_its_own_maps() {
    for (line, expected) in [
        ("quarkus.kafka.devservices.topic-partitions.\"orders.created\"=3", false),
        ("kafka.\"group.id\"=billing", true),
    ] {
        let text = format!("mp.messaging.incoming.orders.connector=smallrye-kafka\n{line}\n");
        let report = lint("application.properties", text, "3.9.1").expect("a known release");
        let is_unread = report.findings.iter().any(|finding| finding.rule == "setting-unread-by-quarkus");
        assert_eq!(is_unread, expected, "{line}");
    }
}
