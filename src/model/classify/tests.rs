use super::*;
use crate::{base::source::Source, input::reader::read};

const SERIALIZERS: &str = "key.serializer=a.B\nvalue.serializer=a.B\n";
const DESERIALIZERS: &str = "key.deserializer=a.B\nvalue.deserializer=a.B\n";

fn with_classification<T>(name: &str, text: &str, inspect: impl FnOnce(&Client, Classification) -> T) -> T {
    let document = read(Source::new(name, text.as_bytes().to_vec()));
    inspect(document.whole(), classify(&document))
}

fn kind_and_reason(name: &str, text: &str) -> String {
    with_classification(name, text, |_, found| format!("{}: {}", found.kind.name(), found.because))
}

/// Classifies `text` and formats each view as `role: keys`.
fn format_views(text: &str) -> Vec<String> {
    with_classification("kafka.properties", text, |document, found| {
        let keys = |view: &View| {
            view.settings(document).map(|(key, _)| key.to_owned()).collect::<Vec<_>>().join(" ")
        };
        found.views.iter().map(|view| format!("{}: {}", view.role, keys(view))).collect()
    })
}

#[test]
fn file_name_reason_uses_the_correct_article() {
    for (name, expected) in [
        (
            "admin.properties",
            "admin: bootstrap.servers on line 2 is common to all clients, like the other settings, and the \
             file name suggests an admin client, which is weak evidence",
        ),
        (
            "producer.properties",
            "producer: bootstrap.servers on line 2 is common to all clients, like the other settings, and \
             the file name suggests a producer, which is weak evidence",
        ),
    ] {
        assert_eq!(kind_and_reason(name, "client.id=a\nbootstrap.servers=a:1"), expected);
    }
}

#[test]
fn reason_does_not_leak_secrets() {
    let reason = kind_and_reason(
        "a.properties",
        "spring.kafka.ssl.key.passwordhunter2\nspring.kafka.bootstrap.servers=a:1\n",
    );
    assert!(!reason.contains("hunter2"), "{reason}");
}

#[test]
#[allow(clippy::too_many_lines, reason = "a table")]
fn classifies_files_by_content() {
    for (text, expected) in [
        ("bootstrap.servers=a:1\nacks=1", "producer: acks on line 2 is a producer setting"),
        (
            "#\n\ngroup.id=g\ntopic=t\nauto.offset.reset=latest",
            "consumer: group.id on line 3 is a consumer setting",
        ),
        (
            "group.id=g\nshare.acquire.mode=record_limit",
            "share-consumer: share.acquire.mode on line 2 is a consumer setting",
        ),
        ("bootstrap.controllers=a:1", "admin: bootstrap.controllers on line 1 is an admin client setting"),
        (
            "acks=all\ngroup.id=g",
            "shared: acks on line 1 is a producer setting, group.id on line 2 is a consumer setting",
        ),
        (
            "bootstrap.servers=a:1\nsession.timeout.ms=45000",
            "client: bootstrap.servers on line 1 is common to all clients, like the other settings",
        ),
        (
            "ssl.key.password=x",
            "client: ssl.key.password on line 1 is common to all clients, like the other settings",
        ),
        ("producer.acks=1\nbootstrap.servers=a:1", "producer: producer.acks on line 1 has a client prefix"),
        ("\u{feff}\"acks\"=\"1\"", "producer: acks on line 1 is a producer setting"),
        ("boostrap.servers=a:1", "client: a key on line 1 resembles bootstrap.servers"),
        // A single key that other software also uses.
        (
            "bootstrap.servers=a:1\ncompression.type=gzip",
            "producer: compression.type on line 2 is a producer setting, which is weak evidence",
        ),
        // The Scala clients, whose key names librdkafka inherited.
        (
            "metadata.broker.list=a:1\nserializer.class=a.B",
            "producer: serializer.class on line 2 is a setting of the Scala clients (up to 1.1.1)",
        ),
        (
            "zookeeper.connect=a:1\ngroup.id=g\nauto.commit.enable=true",
            "consumer: group.id on line 2 is a consumer setting",
        ),
        (
            "zookeeper.connect=a:1\nfetch.message.max.bytes=1\ncompression.codec=gzip",
            "consumer: fetch.message.max.bytes on line 2 is a setting of the Scala clients (up to 1.1.1)",
        ),
        (
            "zookeeper.connect=a:1\nzookeeper.connection.timeout.ms=1\ngroup.id=g",
            "consumer: group.id on line 3 is a consumer setting",
        ),
        // Servers and frameworks.
        (
            "bootstrap.servers=a:1\napplication.id=a\nproducer.acks=1",
            "streams: application.id on line 2 is a Streams setting",
        ),
        (
            "processing.guarantee=exactly_once_v2\nnum.stream.threads=2",
            "streams: processing.guarantee on line 1 is a Streams setting",
        ),
        (
            "bootstrap.servers=a:1\nkey.converter=a.B\ngroup.id=g",
            "connect-worker: key.converter on line 2 is a Connect worker setting",
        ),
        (
            "name=a\nconnector.class=a.B\nkey.converter=a.B",
            "connector: connector.class on line 2 is a connector setting",
        ),
        (
            "process.roles=broker\nnode.id=1\ncompression.type=producer",
            "broker: process.roles on line 1 is a broker setting",
        ),
        (
            "process.roles=broker\nnode.id=1\nlisteners=PLAINTEXT://:9092\ntransaction.timeout.ms=1",
            "broker: process.roles on line 1 is a broker setting",
        ),
        (
            "broker.id=0\nlog.dirs=/x\ntransaction.timeout.ms=1",
            "broker: broker.id on line 1 is a broker setting",
        ),
        (
            "zookeeper.connect=a:1\nlog.dirs=/x\nmin.insync.replicas=2",
            "broker: log.dirs on line 2 is a broker setting",
        ),
        (
            "clusters=a,b\na.bootstrap.servers=a:1\na->b.enabled=true",
            "mirror-maker: clusters on line 1 names the clusters of MirrorMaker 2",
        ),
        // Other dialects.
        (
            "spring.kafka.producer.acks=1\nbootstrap.servers=a:1",
            "producer: the settings from line 1 configure a producer in Spring",
        ),
        (
            "mp.messaging.incoming.a.connector=smallrye-kafka",
            "consumer: the settings from line 1 configure a consumer in Quarkus",
        ),
        (
            "kafkastore.bootstrap.servers=a:1\nlisteners=x",
            "schema-registry: kafkastore.bootstrap.servers on line 1 is a setting of another product",
        ),
        (
            "bootstrap.servers=a:1\nsasl.username=u\nacks=1",
            "librdkafka: sasl.username on line 2 is a librdkafka setting",
        ),
        (
            "bootstrap.servers=a:1\nqueue.buffering.max.ms=5",
            "librdkafka: queue.buffering.max.ms on line 2 is a librdkafka setting",
        ),
        (
            "kafka.bootstrap.servers=a:1\nkafka.acks=1",
            "producer: kafka.acks on line 2 is a producer setting, with the prefix kafka.",
        ),
        (
            "atlas.kafka.bootstrap.servers=a:1",
            "prefixed: atlas.kafka.bootstrap.servers on line 1 is a client setting with a custom prefix",
        ),
        (
            "properties.group.id=g\ntopic=t",
            "flink: properties.group.id on line 1 is a client setting with a custom prefix",
        ),
        (
            "KAFKA_ACKS=1",
            "environment: KAFKA_ACKS on line 1 is an environment variable of a Kafka application",
        ),
        ("akka.kafka {\n bootstrap.servers = a\n}", "hocon: akka.kafka on line 1 opens a block in braces"),
        // Not Kafka configuration.
        ("", "not-kafka: it contains no settings"),
        ("# acks=1", "not-kafka: it contains no settings"),
        ("title=Chess\nwhite=A", "not-kafka: it contains no Kafka client settings"),
        ("client.id=a\nclient.secret=b\nscope=c", "not-kafka: it contains no Kafka client settings"),
        ("node.id=a\nnode.environment=b\nlog.dir=/x", "not-kafka: it contains no Kafka client settings"),
        ("retries=3\njob.name=a\njob.url=b", "not-kafka: it contains no Kafka client settings"),
        (
            "serviceUrl=pulsar://a\nsubscriptionName=b\nplugin.path=/x",
            "not-kafka: it contains no Kafka client settings",
        ),
        ("\0\u{1}\u{2}a\0", "not-kafka: it is binary"),
    ] {
        assert_eq!(kind_and_reason("app.properties", text), expected, "of {text:?}");
    }
}

#[test]
fn file_name_is_used_if_content_is_inconclusive() {
    let common = "bootstrap.servers=a:1\nsecurity.protocol=SSL\n";
    let both = "max.poll.records=1\nlinger.ms=5\nretries=1";
    for (name, text, expected) in [
        ("consumer.properties", common, "consumer"),
        ("conf/my-producer.conf", common, "producer"),
        ("admin.properties", common, "admin"),
        ("administration.properties", common, "client"),
        ("producer-consumer.properties", common, "client"),
        // The contents take priority.
        ("consumer.properties", "acks=1", "producer"),
        ("producer.properties", "title=Film\nbudget=1", "not-kafka"),
        ("kafka.properties", "client.id=a\nclient.secret=b\nscope=c", "client"),
        ("consumer.properties", both, "shared"),
        ("consumer.config", "metadata.broker.list=a:1", "producer"),
        ("consumer.config", "zookeeper.connect=a:1", "consumer"),
        ("storm.properties", "zookeeper.connect=a:1\nzookeeper.session.timeout.ms=1", "not-kafka"),
        ("server.properties", "log.dirs=/x\nnum.io.threads=8\nbatch.size=1\nlinger.ms=1\nacks=1", "broker"),
        ("connect-distributed.properties", "bootstrap.servers=a:1\ngroup.id=g", "connect-worker"),
        ("kafka-rest.properties", "bootstrap.servers=PLAINTEXT://a:1", "rest-proxy"),
        ("librdkafka.config", "bootstrap.servers=a:1\nacks=all", "librdkafka"),
        ("librdkafka.config", "bootstrap.servers=a:1\nmax.block.ms=1", "producer"),
        ("client.yml", "bootstrap.servers: a:1\nenable.idempotence: true", "producer"),
        ("application.yml", "spring:\n  kafka:\n    producer:\n      acks: 1", "producer"),
        ("application.yml", "spring:\n  kafka:\n    bootstrap-servers: a:1", "client"),
        ("application.yml", "app:\n  kafka:\n    acks: 1", "spring"),
        ("application-dev.yaml", "server:\n  port: 8080", "not-kafka"),
        ("app.properties", "group.id=g\nshare.acquire.mode=record_limit\nsession.timeout.ms=1", "consumer"),
        ("consumer.properties", "group.id=g\nshare.acquire.mode=record_limit", "share-consumer"),
        (
            "share-consumer.properties",
            "group.id=g\nshare.acquire.mode=record_limit\nsession.timeout.ms=1",
            "share-consumer",
        ),
        ("share-consumer.properties", "group.id=g", "share-consumer"),
        ("shared-consumer.properties", "group.id=g", "consumer"),
    ] {
        let found = kind_and_reason(name, text);
        assert!(found.starts_with(&format!("{expected}:")), "{name} with {text:?} is {found}");
    }
}

#[test]
fn other_products_are_recognised() {
    for (name, text, expected) in [
        (
            "engine.properties",
            "name=e\nconnector.class=io.debezium.X\noffset.storage=a.B\noffset.storage.file.filename=/x",
            "debezium-engine",
        ),
        (
            "sr.properties",
            "bootstrap.servers=a:1\nschema.compatibility.level=full\nlisteners=x",
            "schema-registry",
        ),
        ("rest.properties", "bootstrap.servers=a:1\napi.v3.enable=true", "rest-proxy"),
        ("ksql-server.properties", "bootstrap.servers=a:1\nlisteners=x", "ksqldb"),
        ("cc.properties", "bootstrap.servers=a:1\nconfluent.controlcenter.id=1", "control-center"),
        ("cruisecontrol.properties", "bootstrap.servers=a:1\ncapacity.config.file=x", "cruise-control"),
        ("secure.properties", "security.inter.broker.protocol=SSL\nssl.truststore.location=/x", "broker"),
        ("secure.properties", "ssl.client.auth=required\nssl.keystore.location=/x", "broker"),
        ("secure.properties", "listener.name.internal.ssl.keystore.location=/x", "broker"),
        (
            "a.properties",
            "application.id=a\nbootstrap.servers=a:1\nreplication.factor=3\nkey.serializer=a.B",
            "streams",
        ),
        ("a.properties", "bootstrap.servers=a:1\nstate.dir=/x", "streams"),
        ("a.properties", "bootstrap.servers=a:1\nreplication.factor=3", "client"),
        ("a.properties", "security.protocol=SSL\nssl.client.auth=required", "client"),
        ("a.conf", "bootstrap.servers=\"a:1\"\nacks=\"all\"", "hocon"),
        ("a.conf", "bootstrap.servers = \"a:1\"\nlinger.ms = 5\nenable.idempotence = true", "hocon"),
        ("a.conf", "bootstrap.servers=a:1\nbootstrap.servers=${?SERVERS}\nacks=all", "hocon"),
        ("a.conf", "ops {\n kafka.group.id = \"g\"\n kafka.retries = 3\n}", "consumer"),
        ("a.conf", "kafka.group.id = g\nkafka.group.id = ${?GROUP}\nkafka.retries = 3", "consumer"),
        ("a.conf", "bootstrap.servers=a:1\nacks=\"all\"\nlinger.ms=5", "producer"),
        ("a.properties", "bootstrap.servers=\"a:1\"\nacks=\"all\"", "producer"),
        (
            "known.json",
            r#"{"version":1,"findings":[{"path":"a","rule":"b","role":"producer","keys":{"acks":"1"}}]}"#,
            "not-kafka",
        ),
    ] {
        let found = kind_and_reason(name, text);
        assert!(found.starts_with(&format!("{expected}:")), "{name} with {text:?} is {found}");
    }
}

#[test]
fn producer_and_consumer_keys_make_a_shared_file() {
    for (name, text, expected) in [
        ("a.properties", [SERIALIZERS, DESERIALIZERS].concat(), "shared"),
        ("producer.properties", [SERIALIZERS, DESERIALIZERS].concat(), "shared"),
        ("a.properties", [SERIALIZERS, "acks=1\nenable.auto.commit=false"].concat(), "shared"),
        ("a.properties", [DESERIALIZERS, "group.id=g\nacks=1"].concat(), "shared"),
        // A cloud vendor's template sets this key for every client.
        ("a.properties", [SERIALIZERS, "session.timeout.ms=45000"].concat(), "producer"),
        // A Java client with stray keys of another product is still a Java client.
        (
            "a.properties",
            "bootstrap.servers=a:1\ngroup.id=g\nfetch.message.max.bytes=1\nmax.poll.records=10".to_owned(),
            "consumer",
        ),
        ("a.properties", [SERIALIZERS, "sasl.username=u\nmetadata.broker.list=a:1"].concat(), "producer"),
        ("a.properties", [SERIALIZERS, "acks=1\nmin.insync.replicas=2\nbroker.id=1"].concat(), "producer"),
        (
            "a.properties",
            [DESERIALIZERS, "bootstrap.servers=a:1\napplication.id=a\ngroup.id=g"].concat(),
            "consumer",
        ),
    ] {
        let found = kind_and_reason(name, &text);
        assert!(found.starts_with(&format!("{expected}:")), "{name} with {text:?} is {found}");
    }
}

#[test]
fn each_view_has_only_the_keys_for_its_client() {
    let shared = "acks=all\nbootstrap.servers=a:1\ngroup.id=g\napp=1\nsession.timeout.ms=1";
    assert_eq!(
        format_views(shared),
        [
            "producer: acks bootstrap.servers app",
            "consumer: bootstrap.servers group.id app session.timeout.ms",
        ]
    );
    let prefixed = "producer.acks=all\nretries=1\nproducer.lingr.ms=1\nconsumer.group.id=g\nadmin.retries=2\n\
                    topic.partitions=3\nclient.id=a\nproducer.client.id=b";
    assert_eq!(
        format_views(prefixed),
        [
            "producer: retries topic.partitions client.id acks lingr.ms client.id",
            "consumer: topic.partitions client.id group.id",
            "admin: retries topic.partitions client.id retries",
        ]
    );
    let mixed = "group.id=g\nbootstrap.servers=a:1\nproducer.acks=1";
    assert_eq!(
        format_views(mixed),
        ["producer: bootstrap.servers acks", "consumer: group.id bootstrap.servers"]
    );
    // A prefixed key among unprefixed keys of the same client is a mistake, so the prefix is not stripped.
    assert_eq!(format_views("acks=1\nproducer.linger.ms=1"), ["producer: acks producer.linger.ms"]);
    let stray = [SERIALIZERS, "enable.auto.commit=false"].concat();
    assert_eq!(
        format_views(&stray),
        ["producer: key.serializer value.serializer", "consumer: enable.auto.commit"]
    );
    assert_eq!(
        format_views("client.id=a\nretries=1\nsecurity.protocol=SSL"),
        [
            "producer: client.id retries security.protocol",
            "consumer: client.id security.protocol",
            "admin: client.id retries security.protocol",
        ]
    );
    assert_eq!(
        format_views("application.id=a\nbootstrap.servers=b:1"),
        ["streams: application.id bootstrap.servers"]
    );
    assert!(format_views("spring.kafka.x=1").is_empty());
}

#[test]
fn explicit_role_overrides_inference() {
    let document = read(Source::new("consumer.properties", b"group.id=g\nspring.kafka.x=1".to_vec()));
    let found = classify_as(&document, Role::Producer, "--role producer");
    assert_eq!((found.kind, &*found.because), (Kind::Role(Role::Producer), "--role producer"));
    assert_eq!(found.views[0].seen.len(), 2);
    let found = classify_as(&document, Role::Shared, "ackward.toml");
    assert_eq!(found.views.iter().map(|view| view.role).collect::<Vec<_>>(), [Role::Consumer]);
}

#[test]
fn utf16_file_is_classified_by_its_decoded_text() {
    let bytes = "\u{feff}acks=all\r\n".encode_utf16().flat_map(u16::to_le_bytes).collect();
    let found = classify(&read(Source::new("a.properties", bytes)));
    assert_eq!(found.because, "acks on line 1 is a producer setting, read as UTF-16");
    assert_eq!(found.roles(), [Role::Producer]);
    assert!(found.views[0].seen.is_empty());
}
