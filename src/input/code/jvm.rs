//! The JVM libraries that take a Kafka client's configuration.

use super::{
    ir::Dialect,
    target::{Configuration, Effect, Implied, Lifecycle, Target},
};
use crate::{input::flink::connector::is_connector_key, kafka::Role};

pub(crate) const KAFKA: &str = "kafka-clients";
pub(crate) const SPRING: &str = "spring-kafka";
pub(super) const REACTOR: &str = "reactor-kafka";
pub(crate) const VERTX: &str = "vertx-kafka-client";
pub(super) const ALPAKKA: &str = "alpakka-kafka";
pub(super) const FS2: &str = "fs2-kafka";
/// The library of a map that no construction is seen to take.
const UNKNOWN_LIBRARY: &str = "unknown";
pub(crate) const SPARK: &str = "spark-sql-kafka";
pub(crate) const SPARK_STREAMING: &str = "spark-streaming-kafka";
pub(crate) const FLINK: &str = "flink-connector-kafka";

pub(super) const KAFKA_TEMPLATE: &str = "org.springframework.kafka.core.KafkaTemplate";
/// The method of a producer factory that a template with overrides calls.
pub(super) const COPY_FACTORY: &str = "copyWithConfigurationOverride";
/// The methods that change a Spring factory.
pub(super) const CHANGE_FACTORY: [&str; 2] = ["updateConfigs", "removeConfig"];

pub(super) const fn dialect(name: &'static str, has_implicit_calls: bool) -> Dialect {
    Dialect {
        name,
        is_jvm: true,
        has_implicit_calls,
        targets: TARGETS,
        job_methods: JOB_METHODS,
        deriving_methods: &DERIVE_SETTINGS,
    }
}

/// A file that configures a client contains one of these.
pub(super) const MARKERS: &[&str] = &[
    "KafkaProducer",
    "KafkaConsumer",
    "KafkaShareConsumer",
    "KafkaStreams",
    "KafkaAdmin",
    "Admin.create",
    "AdminClient",
    "ProducerConfig",
    "ConsumerConfig",
    "StreamsConfig",
    "AdminClientConfig",
    "CommonClientConfigs",
    "ProducerSettings",
    "ConsumerSettings",
    "KafkaReadStream",
    "KafkaWriteStream",
    "SenderOptions",
    "ReceiverOptions",
    "ConsumerStrategies",
    "KafkaSource",
    "KafkaSink",
    "format(\"kafka\")",
    "new KafkaTemplate",
    "KafkaTemplate(",
    COPY_FACTORY,
    ".updateConfigs(",
    ".removeConfig(",
    "akka.kafka.",
    "fs2.kafka.",
    "pekko.kafka.",
];

/// The methods of fs2-kafka, Alpakka and Pekko that derive settings with other guarantees, and the roles that have them.
pub(super) const DERIVE_SETTINGS: [(&str, &[Role]); 8] = [
    ("withAcks", &[Role::Producer]),
    ("withEnableAutoCommit", &[Role::Consumer]),
    ("withEnableIdempotence", &[Role::Producer]),
    ("withIsolationLevel", &[Role::Consumer]),
    ("withMaxInFlightRequestsPerConnection", &[Role::Producer]),
    ("withProperties", &[Role::Producer, Role::Consumer]),
    ("withProperty", &[Role::Producer, Role::Consumer]),
    ("withRetries", &[Role::Producer]),
];

/// Methods that configure a Flink job as a whole, or a Spring factory that was built elsewhere.
const JOB_METHODS: &[&str] = &[
    "enableCheckpointing",
    "setCheckpointInterval",
    "setMinPauseBetweenCheckpoints",
    "setCheckpointTimeout",
    "setCheckpointingMode",
    "setCheckpointingConsistencyMode",
    "setTolerableCheckpointFailureNumber",
    "setRestartStrategy",
    "noRestart",
    "fixedDelayRestart",
    "failureRateRestart",
    "exponentialDelayRestart",
    "set",
    "setString",
    "executeSql",
    "addInsertSql",
    "sqlQuery",
    CHANGE_FACTORY[0],
    CHANGE_FACTORY[1],
];

const BY_SPARK: &str = "set by Spark";
const BY_WRAPPER: &str = "set by fs2-kafka";
const AUTO_COMMIT: &[&str] = &["enable.auto.commit"];
const SERIALIZERS: &[&str] = &["key.serializer", "value.serializer"];
const DESERIALIZERS: &[&str] = &["key.deserializer", "value.deserializer"];

const fn producer(library: &'static str, paths: &'static [&'static str]) -> Target {
    Target { supplied: SERIALIZERS, ..Target::new(library, Role::Producer, paths) }
}

const fn consumer(library: &'static str, paths: &'static [&'static str]) -> Target {
    Target { supplied: DESERIALIZERS, ..Target::new(library, Role::Consumer, paths) }
}

impl Target {
    const fn with(self, lifecycle: Lifecycle, methods: &'static [(&'static str, Effect)]) -> Self {
        Self { lifecycle, methods, ..self }
    }

    const fn taking(self, configuration: Configuration) -> Self {
        Self { configuration, ..self }
    }

    const fn setting(self, defaults: &'static [Implied], forced: &'static [Implied]) -> Self {
        Self { defaults, forced, ..self }
    }

    /// Spark's builders are members of a session or data frame, so no import names them.
    const fn of_spark(self, accessors: &'static [(&'static str, Option<&'static str>)]) -> Self {
        Self {
            accessors,
            selector: Some(("format", "kafka")),
            client_key: |_, key| key.strip_prefix("kafka."),
            ..self.with(Lifecycle::Builder, SPARK_METHODS)
        }
    }

    /// The settings classes of fs2-kafka, Alpakka and Pekko.
    const fn of_settings(self) -> Self {
        self.taking(Configuration::Methods).with(Lifecycle::Immutable, SETTINGS_METHODS)
    }

    const fn of_flink(self) -> Self {
        let shares_job = matches!(self.role, Role::Producer);
        Self { shares_job, client_key: |_, key| (!is_connector_key(key)).then_some(key), ..self }
    }
}

const TARGETS: &[Target] = &[
    producer(KAFKA, &["org.apache.kafka.clients.producer.KafkaProducer"]),
    consumer(KAFKA, &["org.apache.kafka.clients.consumer.KafkaConsumer"]),
    Target {
        role: Role::ShareConsumer,
        ..consumer(KAFKA, &["org.apache.kafka.clients.consumer.KafkaShareConsumer"])
    },
    Target::new(
        KAFKA,
        Role::Admin,
        &[
            "org.apache.kafka.clients.admin.Admin.create",
            "org.apache.kafka.clients.admin.AdminClient.create",
            "org.apache.kafka.clients.admin.KafkaAdminClient.create",
        ],
    ),
    Target::new(KAFKA, Role::Streams, &["org.apache.kafka.streams.KafkaStreams"])
        .taking(Configuration::Argument(1)),
    producer(SPRING, &["org.springframework.kafka.core.DefaultKafkaProducerFactory"])
        .with(Lifecycle::Factory, SPRING_METHODS),
    consumer(SPRING, &["org.springframework.kafka.core.DefaultKafkaConsumerFactory"])
        .with(Lifecycle::Factory, SPRING_METHODS)
        .setting(
            &[
                (&["group.id"], None, "a listener may set it"),
                (AUTO_COMMIT, Some("false"), "default of Spring's listener container"),
            ],
            &[],
        ),
    producer(SPRING, &[KAFKA_TEMPLATE])
        .taking(Configuration::Overrides)
        .with(Lifecycle::Factory, SPRING_METHODS),
    Target::new(SPRING, Role::Admin, &["org.springframework.kafka.core.KafkaAdmin"])
        .with(Lifecycle::Factory, SPRING_METHODS),
    Target::new(SPRING, Role::Streams, &["org.springframework.kafka.config.KafkaStreamsConfiguration"]),
    producer(REACTOR, &["reactor.kafka.sender.SenderOptions.create"])
        .with(Lifecycle::Immutable, REACTOR_METHODS),
    Target {
        initial: &[("enable.auto.commit", "false")],
        ..consumer(REACTOR, &["reactor.kafka.receiver.ReceiverOptions.create"])
            .with(Lifecycle::Immutable, REACTOR_METHODS)
    },
    producer(UNKNOWN_LIBRARY, &[]),
    consumer(UNKNOWN_LIBRARY, &[]),
    Target::new(UNKNOWN_LIBRARY, Role::Streams, &[]),
    producer(FS2, &["fs2.kafka.ProducerSettings"]).of_settings().setting(
        &[(SERIALIZERS, None, BY_WRAPPER), (&["retries"], None, "0 in some releases of fs2-kafka")],
        &[],
    ),
    consumer(FS2, &["fs2.kafka.ConsumerSettings"]).of_settings().setting(
        &[
            (DESERIALIZERS, None, BY_WRAPPER),
            (AUTO_COMMIT, Some("false"), BY_WRAPPER),
            (&["auto.offset.reset"], Some("none"), BY_WRAPPER),
        ],
        &[],
    ),
    producer(
        ALPAKKA,
        &[
            "akka.kafka.ProducerSettings",
            "akka.kafka.ProducerSettings.create",
            "org.apache.pekko.kafka.ProducerSettings",
            "org.apache.pekko.kafka.ProducerSettings.create",
        ],
    )
    .of_settings(),
    consumer(
        ALPAKKA,
        &[
            "akka.kafka.ConsumerSettings",
            "akka.kafka.ConsumerSettings.create",
            "org.apache.pekko.kafka.ConsumerSettings",
            "org.apache.pekko.kafka.ConsumerSettings.create",
        ],
    )
    .of_settings(),
    Target::new(VERTX, Role::Admin, &["io.vertx.kafka.admin.KafkaAdminClient.create"])
        .taking(Configuration::Argument(1)),
    producer(
        VERTX,
        &[
            "io.vertx.kafka.client.producer.KafkaProducer.create",
            "io.vertx.kafka.client.producer.KafkaWriteStream.create",
            "io.vertx.mutiny.kafka.client.producer.KafkaProducer.create",
        ],
    )
    .taking(Configuration::Argument(1)),
    consumer(
        VERTX,
        &[
            "io.vertx.kafka.client.consumer.KafkaConsumer.create",
            "io.vertx.kafka.client.consumer.KafkaReadStream.create",
            "io.vertx.mutiny.kafka.client.consumer.KafkaConsumer.create",
        ],
    )
    .taking(Configuration::Argument(1)),
    producer(VERTX, &["io.vertx.kafka.client.producer.KafkaProducer.createShared"])
        .taking(Configuration::Argument(2)),
    Target::new(
        SPARK_STREAMING,
        Role::Consumer,
        &[
            "org.apache.spark.streaming.kafka010.ConsumerStrategies.Assign",
            "org.apache.spark.streaming.kafka010.ConsumerStrategies.Subscribe",
            "org.apache.spark.streaming.kafka010.ConsumerStrategies.SubscribePattern",
        ],
    )
    .taking(Configuration::Argument(1)),
    producer(SPARK, &["org.apache.spark.sql.DataFrameWriter"])
        .of_spark(&[("writeStream", None), ("write", Some("org.apache.spark"))])
        .setting(&[(SERIALIZERS, None, BY_SPARK)], &[]),
    consumer(SPARK, &["org.apache.spark.sql.DataFrameReader"])
        .of_spark(&[("readStream", None), ("read", Some("org.apache.spark"))])
        .setting(
            &[(&["group.id"], None, BY_SPARK), (DESERIALIZERS, None, BY_SPARK)],
            &[(&["auto.offset.reset"], None, BY_SPARK), (AUTO_COMMIT, Some("false"), BY_SPARK)],
        ),
    producer(FLINK, &["org.apache.flink.connector.kafka.sink.KafkaSink.builder"])
        .of_flink()
        .with(Lifecycle::Builder, FLINK_METHODS),
    consumer(FLINK, &["org.apache.flink.connector.kafka.source.KafkaSource.builder"])
        .of_flink()
        .with(Lifecycle::Builder, FLINK_METHODS)
        .setting(&[], &[(&["auto.offset.reset"], None, "set from the starting offsets")]),
    producer(
        FLINK,
        &[
            "org.apache.flink.streaming.connectors.kafka.FlinkKafkaProducer",
            "org.apache.flink.streaming.connectors.kafka.FlinkKafkaProducer010",
            "org.apache.flink.streaming.connectors.kafka.FlinkKafkaProducer011",
        ],
    )
    .of_flink()
    .taking(Configuration::RetainedMap)
    .with(Lifecycle::Factory, &[]),
    consumer(
        FLINK,
        &[
            "org.apache.flink.streaming.connectors.kafka.FlinkKafkaConsumer",
            "org.apache.flink.streaming.connectors.kafka.FlinkKafkaConsumer010",
            "org.apache.flink.streaming.connectors.kafka.FlinkKafkaConsumer011",
        ],
    )
    .of_flink()
    .taking(Configuration::RetainedMap)
    .with(Lifecycle::Factory, &[])
    .setting(
        &[],
        &[
            (AUTO_COMMIT, None, "Flink disables it if checkpoints are enabled"),
            (DESERIALIZERS, None, "set by Flink"),
        ],
    ),
];

const SPRING_METHODS: &[(&str, Effect)] = &[
    ("setTransactionIdPrefix", Effect::Set("transactional.id")),
    ("setBootstrapServersSupplier", Effect::Supply("bootstrap.servers")),
    ("setKeySerializer", Effect::Supply("key.serializer")),
    ("setKeySerializerSupplier", Effect::Supply("key.serializer")),
    ("setValueSerializer", Effect::Supply("value.serializer")),
    ("setValueSerializerSupplier", Effect::Supply("value.serializer")),
    ("setKeyDeserializer", Effect::Supply("key.deserializer")),
    ("setKeyDeserializerSupplier", Effect::Supply("key.deserializer")),
    ("setValueDeserializer", Effect::Supply("value.deserializer")),
    ("setValueDeserializerSupplier", Effect::Supply("value.deserializer")),
    ("updateConfigs", Effect::Merge),
    ("removeConfig", Effect::Remove),
    ("getConfigurationProperties", Effect::Read),
    ("configurationProperties", Effect::Read),
];

const REACTOR_METHODS: &[(&str, Effect)] = &[
    ("producerProperty", Effect::Put),
    ("consumerProperty", Effect::Put),
    ("producerProperties", Effect::Read),
    ("consumerProperties", Effect::Read),
    ("withKeySerializer", Effect::Supply("key.serializer")),
    ("withValueSerializer", Effect::Supply("value.serializer")),
    ("withKeyDeserializer", Effect::Supply("key.deserializer")),
    ("withValueDeserializer", Effect::Supply("value.deserializer")),
];

const SETTINGS_METHODS: &[(&str, Effect)] = &[
    ("withAcks", Effect::Set("acks")),
    ("withAllowAutoCreateTopics", Effect::Set("allow.auto.create.topics")),
    ("withAutoCommitInterval", Effect::Set("auto.commit.interval.ms")),
    ("withAutoOffsetReset", Effect::Set("auto.offset.reset")),
    ("withBatchSize", Effect::Set("batch.size")),
    ("withBootstrapServers", Effect::Set("bootstrap.servers")),
    ("withClientId", Effect::Set("client.id")),
    ("withClientRack", Effect::Set("client.rack")),
    ("withDefaultApiTimeout", Effect::Set("default.api.timeout.ms")),
    ("withDeliveryTimeout", Effect::Set("delivery.timeout.ms")),
    ("withEnableAutoCommit", Effect::Set("enable.auto.commit")),
    ("withEnableIdempotence", Effect::Set("enable.idempotence")),
    ("withGroupId", Effect::Set("group.id")),
    ("withGroupInstanceId", Effect::Set("group.instance.id")),
    ("withHeartbeatInterval", Effect::Set("heartbeat.interval.ms")),
    ("withIsolationLevel", Effect::Set("isolation.level")),
    ("withLinger", Effect::Set("linger.ms")),
    ("withMaxInFlightRequestsPerConnection", Effect::Set("max.in.flight.requests.per.connection")),
    ("withMaxPollInterval", Effect::Set("max.poll.interval.ms")),
    ("withMaxPollRecords", Effect::Set("max.poll.records")),
    ("withRequestTimeout", Effect::Set("request.timeout.ms")),
    ("withRetries", Effect::Set("retries")),
    ("withSessionTimeout", Effect::Set("session.timeout.ms")),
    ("withProperty", Effect::Put),
    ("withProperties", Effect::Merge),
    ("withCredentials", Effect::Open),
    ("withEnrichAsync", Effect::Open),
    ("withEnrichCompletionStage", Effect::Open),
];

pub(super) const FS2_CONSTANTS: &[(&str, &str)] = &[
    ("Acks.All", "all"),
    ("Acks.One", "1"),
    ("Acks.Zero", "0"),
    ("AutoOffsetReset.Earliest", "earliest"),
    ("AutoOffsetReset.Latest", "latest"),
    ("AutoOffsetReset.None", "none"),
    ("IsolationLevel.ReadCommitted", "read_committed"),
    ("IsolationLevel.ReadUncommitted", "read_uncommitted"),
];

const SPARK_METHODS: &[(&str, Effect)] = &[
    ("option", Effect::Put),
    ("options", Effect::Merge),
    ("load", Effect::Build),
    ("start", Effect::Build),
    ("save", Effect::Build),
];

const FLINK_METHODS: &[(&str, Effect)] = &[
    ("setBootstrapServers", Effect::Set("bootstrap.servers")),
    ("setGroupId", Effect::Set("group.id")),
    ("setProperty", Effect::Put),
    ("setProperties", Effect::Merge),
    ("setKafkaProducerConfig", Effect::Merge),
    ("build", Effect::Build),
];
