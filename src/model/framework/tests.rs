use super::*;
use crate::{base::version::Version, kafka::key};

const STREAMS: &str = "application.id=app\nbootstrap.servers=broker-1:9092\n";

/// Returns a client's effective value for `key`, and the reason if the client is certain to fail at start-up.
fn resolve_key(
    role: Role,
    text: &str,
    release: &str,
    client: &str,
    key: KeyId,
) -> (String, Option<&'static str>) {
    let settings = text.lines().enumerate().map(|(entry, line)| {
        let (key, value) = line.split_once('=').expect("key=value");
        RawSetting::from_entry(key, value, entry)
    });
    let files = FrameworkConfig::read(role, &settings.collect::<Vec<_>>());
    let instance =
        files[0].instantiate(Version::parse(release).expect("a release"), true).expect("a release with it");
    let client = instance.clients.iter().find(|one| one.name == client).expect("the client");
    let effective = instance.resolve(client).expect("the client");
    let refusal = effective.construction().refusal;
    let value = effective.value(key).map_or_default(ToString::to_string);
    (value, refusal.filter(|refusal| refusal.certain).map(|refusal| refusal.reason.name()))
}

#[test]
fn most_specific_prefix_wins_unless_streams_forces_the_value() {
    let text = format!(
        "{STREAMS}max.poll.records=1\nconsumer.max.poll.records=2\nmain.consumer.max.poll.records=3\n\
         group.id=mine\n"
    );
    let value = |client, key| resolve_key(Role::Streams, &text, "3.9.1", client, key).0;
    assert_eq!(value("main-consumer", key::MAX_POLL_RECORDS), "3");
    assert_eq!(value("restore-consumer", key::MAX_POLL_RECORDS), "2");
    assert_eq!(value("main-consumer", key::GROUP_ID), "app");
    assert_eq!(value("restore-consumer", key::AUTO_OFFSET_RESET), "none");
}

#[test]
fn exactly_once_forces_idempotence_and_limits_commit_interval() {
    let text = format!("{STREAMS}processing.guarantee=exactly_once_v2\nproducer.enable.idempotence=false\n");
    let (value, refusal) = resolve_key(Role::Streams, &text, "3.9.1", "producer", key::ENABLE_IDEMPOTENCE);
    assert_eq!((value.as_str(), refusal), ("true", None));
    let slow = format!("{text}commit.interval.ms=10001\n");
    let reason = |release| resolve_key(Role::Streams, &slow, release, "admin", key::CLIENT_ID).1;
    assert_eq!(reason("3.0.0"), Some("commit-interval-above-transaction-timeout"));
    assert_eq!(reason("2.8.2"), Some("framework-value-refused"), "exactly_once_v2 came with 3.0.0");
}

#[test]
fn streams_fails_to_start_with_a_missing_handler_class() {
    let reason = |handler: &str, release| {
        let text = format!("{STREAMS}default.deserialization.exception.handler={handler}\n");
        resolve_key(Role::Streams, &text, release, "admin", key::CLIENT_ID).1
    };
    let package = "org.apache.kafka.streams.errors.";
    assert_eq!(reason(&format!("{package}LogAndContinue"), "3.9.1"), Some("class-not-found"));
    assert_eq!(reason("LogAndContinueExceptionHandler", "3.9.1"), Some("class-not-found"));
    assert_eq!(reason(&format!("{package}LogAndContinueExceptionHandler"), "3.9.1"), None);
    assert_eq!(reason("com.example.Handler", "3.9.1"), None);
}

#[test]
fn connect_tasks_receive_only_prefixed_settings() {
    let worker = "bootstrap.servers=broker-1:9092\ngroup.id=g\nkey.converter=x\nvalue.converter=x\n\
                  config.storage.topic=c\n\
        offset.storage.topic=o\nstatus.storage.topic=s\nacks=1\nlinger.ms=7\nproducer.linger.ms=9\n\
        session.timeout.ms=20000\n";
    let value = |client, key| resolve_key(Role::ConnectWorker, worker, "3.9.1", client, key).0;
    assert_eq!(
        (value("task-producer", key::LINGER_MS).as_str(), value("task-producer", key::ACKS).as_str()),
        ("9", "-1")
    );
    assert_eq!(
        (
            value("config-topic-producer", key::LINGER_MS).as_str(),
            value("config-topic-producer", key::ACKS).as_str()
        ),
        ("7", "-1")
    );
    assert_eq!(value("group-member", key::SESSION_TIMEOUT_MS), "20000");
    assert_eq!(value("group-member", key::REQUEST_TIMEOUT_MS), "40000");
    assert_eq!(value("group-member", key::FETCH_MIN_BYTES), "", "a worker has no such key");
}

#[test]
fn mirror_maker_flow_has_clients_for_both_clusters() {
    let mirror = "clusters=a, b\na.bootstrap.servers=a:1\nb.bootstrap.servers=b:1\na->b.enabled=true\n\
                  security.protocol=SSL\n\
        b.producer.linger.ms=3\na.consumer.max.poll.records=4\na->b.consumer.max.poll.records=5\n";
    let value = |client, key| resolve_key(Role::MirrorMaker, mirror, "3.9.1", client, key).0;
    assert_eq!(
        (
            value("task-producer", key::LINGER_MS).as_str(),
            value("task-producer", key::BOOTSTRAP_SERVERS).as_str()
        ),
        ("3", "[b:1]")
    );
    assert_eq!(value("source-consumer", key::MAX_POLL_RECORDS), "4", "that of the cluster wins");
    assert_eq!(value("source-consumer", key::SECURITY_PROTOCOL), "SSL");
    assert_eq!(value("group-member", key::GROUP_ID), "a-mm2");
}

#[test]
fn streams_parses_replication_factor_before_processing_guarantee_up_to_2_8() {
    let settings = [("processing.guarantee", "x"), ("replication.factor", "y")];
    let settings = settings.map(|(key, value)| RawSetting::from_entry(key, value, 0));
    let files = FrameworkConfig::read(Role::Streams, &settings);
    // These results come from running the listed releases of kafka-streams.
    for (release, key) in [
        ("0.11.0.3", "replication.factor"),
        ("1.1.1", "replication.factor"),
        ("2.8.2", "replication.factor"),
        ("3.0.0", "processing.guarantee"),
    ] {
        let instance = files[0]
            .instantiate(Version::parse(release).expect("a release"), false)
            .expect("a release with it");
        assert_eq!(instance.refusals[0].key_name(), Some(key), "{release}");
    }
}
