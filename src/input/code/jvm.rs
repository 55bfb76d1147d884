//! The JVM libraries that accept a Kafka client's configuration, described as targets for the evaluator.

use super::{
    ir::LanguageSpec,
    target::{ClientTarget, Configuration, ImpliedSettings, Lifecycle, MethodEffect},
};
use crate::{
    base::version::Version,
    input::{
        document::{Because, FrameworkDefault},
        frameworks::flink::connector::is_connector_key,
    },
    kafka::Role,
};

pub(crate) const KAFKA: &str = "kafka-clients";
pub(crate) const SPRING: &str = "spring-kafka";
pub(super) const REACTOR: &str = "reactor-kafka";
pub(crate) const VERTX: &str = "vertx-kafka-client";
pub(super) const ALPAKKA: &str = "alpakka-kafka";
pub(super) const FS2: &str = "fs2-kafka";
/// The library name used for a map that is not traced to any client construction.
pub(super) const UNKNOWN_LIBRARY: &str = "unknown";
pub(crate) const SPARK: &str = "spark-sql-kafka";
pub(crate) const SPARK_STREAMING: &str = "spark-streaming-kafka";
pub(crate) const FLINK: &str = "flink-connector-kafka";

pub(super) const KAFKA_TEMPLATE: &str = "org.springframework.kafka.core.KafkaTemplate";
/// The producer factory method that `KafkaTemplate` calls to apply configuration overrides.
pub(super) const COPY_FACTORY: &str = "copyWithConfigurationOverride";
/// The methods that change a Spring factory.
pub(super) const CHANGE_FACTORY: [&str; 2] = ["updateConfigs", "removeConfig"];

pub(super) const fn jvm_language_spec(name: &'static str, has_implicit_calls: bool) -> LanguageSpec {
    LanguageSpec {
        name,
        is_jvm: true,
        has_implicit_calls,
        targets: TARGETS,
        job_methods: JOB_METHODS,
        deriving_methods: &DERIVE_SETTINGS,
    }
}

/// Substrings that identify a JVM source file as possibly configuring a client.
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

/// The fs2-kafka, Alpakka and Pekko methods that copy settings and change their guarantees, each with the
/// roles that it applies to.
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
    "setRuntimeMode",
    "inBatchMode",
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

const BY_SPARK: Because = Because::Other("set by Spark");
const BY_WRAPPER: Because = Because::Other("set by fs2-kafka");
const AUTO_COMMIT: &[&str] = &["enable.auto.commit"];
const SERIALIZERS: &[&str] = &["key.serializer", "value.serializer"];
const DESERIALIZERS: &[&str] = &["key.deserializer", "value.deserializer"];

const fn producer_target(library: &'static str, paths: &'static [&'static str]) -> ClientTarget {
    ClientTarget { supplied: SERIALIZERS, ..ClientTarget::new(library, Role::Producer, paths) }
}

const fn consumer_target(library: &'static str, paths: &'static [&'static str]) -> ClientTarget {
    ClientTarget { supplied: DESERIALIZERS, ..ClientTarget::new(library, Role::Consumer, paths) }
}

/// Describes a `FlinkKafkaProducer` class.
const fn flink_producer(paths: &'static [&'static str]) -> ClientTarget {
    producer_target(FLINK, paths)
        .for_flink()
        .with_configuration(Configuration::RetainedMap)
        .with_methods(Lifecycle::Factory, &[])
}

/// Describes a `FlinkKafkaConsumer` class.
const fn flink_consumer(paths: &'static [&'static str]) -> ClientTarget {
    const FORCED: &[ImpliedSettings] = &[
        (AUTO_COMMIT, None, Because::Other("Flink disables it if checkpoints are enabled")),
        (DESERIALIZERS, None, Because::Other("set by Flink")),
    ];
    consumer_target(FLINK, paths)
        .for_flink()
        .with_configuration(Configuration::RetainedMap)
        .with_methods(Lifecycle::Factory, &[])
        .with_implied_settings(&[], FORCED)
}

impl ClientTarget {
    const fn for_release(self, release: &str) -> Self {
        Self { implied_release: Some(Version::named(release)), ..self }
    }

    const fn with_methods(
        self,
        lifecycle: Lifecycle,
        methods: &'static [(&'static str, MethodEffect)],
    ) -> Self {
        Self { lifecycle, methods, ..self }
    }

    const fn with_configuration(self, configuration: Configuration) -> Self {
        Self { configuration, ..self }
    }

    const fn with_implied_settings(
        self,
        defaults: &'static [ImpliedSettings],
        forced: &'static [ImpliedSettings],
    ) -> Self {
        Self { defaults, forced, ..self }
    }

    /// Marks the target as a Spark builder. These are obtained from a session or data frame, so they are
    /// recognised by `accessors` rather than by an import.
    const fn for_spark(self, accessors: &'static [(&'static str, Option<&'static str>)]) -> Self {
        Self {
            accessors,
            selector: Some(("format", "kafka")),
            client_key: |_, key| key.strip_prefix("kafka."),
            ..self.with_methods(Lifecycle::Builder, SPARK_METHODS)
        }
    }

    /// Marks the target as an immutable settings class of fs2-kafka, Alpakka or Pekko.
    const fn for_settings_class(self) -> Self {
        self.with_configuration(Configuration::Methods).with_methods(Lifecycle::Immutable, SETTINGS_METHODS)
    }

    const fn for_flink(self) -> Self {
        let shares_job = matches!(self.role, Role::Producer);
        Self { shares_job, client_key: |_, key| (!is_connector_key(key)).then_some(key), ..self }
    }
}

const TARGETS: &[ClientTarget] = &[
    producer_target(KAFKA, &["org.apache.kafka.clients.producer.KafkaProducer"]),
    consumer_target(KAFKA, &["org.apache.kafka.clients.consumer.KafkaConsumer"]),
    ClientTarget {
        role: Role::ShareConsumer,
        ..consumer_target(KAFKA, &["org.apache.kafka.clients.consumer.KafkaShareConsumer"])
    },
    ClientTarget::new(
        KAFKA,
        Role::Admin,
        &[
            "org.apache.kafka.clients.admin.Admin.create",
            "org.apache.kafka.clients.admin.AdminClient.create",
            "org.apache.kafka.clients.admin.KafkaAdminClient.create",
        ],
    ),
    ClientTarget::new(KAFKA, Role::Streams, &["org.apache.kafka.streams.KafkaStreams"])
        .with_configuration(Configuration::Argument(1)),
    producer_target(SPRING, &["org.springframework.kafka.core.DefaultKafkaProducerFactory"])
        .with_methods(Lifecycle::Factory, SPRING_METHODS),
    consumer_target(SPRING, &["org.springframework.kafka.core.DefaultKafkaConsumerFactory"])
        .with_methods(Lifecycle::Factory, SPRING_METHODS)
        .with_implied_settings(
            &[
                (&["group.id"], None, Because::Other("a listener may set it")),
                (AUTO_COMMIT, Some("false"), Because::Default(FrameworkDefault::ListenerContainer)),
            ],
            &[],
        ),
    producer_target(SPRING, &[KAFKA_TEMPLATE])
        .with_configuration(Configuration::Overrides)
        .with_methods(Lifecycle::Factory, SPRING_METHODS),
    ClientTarget::new(SPRING, Role::Admin, &["org.springframework.kafka.core.KafkaAdmin"])
        .with_methods(Lifecycle::Factory, SPRING_METHODS),
    ClientTarget::new(SPRING, Role::Streams, &["org.springframework.kafka.config.KafkaStreamsConfiguration"]),
    producer_target(REACTOR, &["reactor.kafka.sender.SenderOptions.create"])
        .with_methods(Lifecycle::Immutable, REACTOR_METHODS),
    ClientTarget {
        initial: &[("enable.auto.commit", "false")],
        ..consumer_target(REACTOR, &["reactor.kafka.receiver.ReceiverOptions.create"])
            .with_methods(Lifecycle::Immutable, REACTOR_METHODS)
    },
    producer_target(UNKNOWN_LIBRARY, &[]),
    consumer_target(UNKNOWN_LIBRARY, &[]),
    ClientTarget::new(UNKNOWN_LIBRARY, Role::Streams, &[]),
    producer_target(FS2, &["fs2.kafka.ProducerSettings"]).for_settings_class().with_implied_settings(
        &[
            (SERIALIZERS, None, BY_WRAPPER),
            (&["retries"], None, Because::Other("0 in some releases of fs2-kafka")),
        ],
        &[],
    ),
    consumer_target(FS2, &["fs2.kafka.ConsumerSettings"]).for_settings_class().with_implied_settings(
        &[
            (DESERIALIZERS, None, BY_WRAPPER),
            (AUTO_COMMIT, Some("false"), BY_WRAPPER),
            (&["auto.offset.reset"], Some("none"), BY_WRAPPER),
        ],
        &[],
    ),
    producer_target(
        ALPAKKA,
        &[
            "akka.kafka.ProducerSettings",
            "akka.kafka.ProducerSettings.create",
            "org.apache.pekko.kafka.ProducerSettings",
            "org.apache.pekko.kafka.ProducerSettings.create",
        ],
    )
    .for_settings_class(),
    consumer_target(
        ALPAKKA,
        &[
            "akka.kafka.ConsumerSettings",
            "akka.kafka.ConsumerSettings.create",
            "org.apache.pekko.kafka.ConsumerSettings",
            "org.apache.pekko.kafka.ConsumerSettings.create",
        ],
    )
    .for_settings_class(),
    ClientTarget::new(
        VERTX,
        Role::Admin,
        &[
            "io.vertx.kafka.admin.KafkaAdminClient.create",
            "io.vertx.mutiny.kafka.admin.KafkaAdminClient.create",
            "io.vertx.reactivex.kafka.admin.KafkaAdminClient.create",
            "io.vertx.rxjava.kafka.admin.KafkaAdminClient.create",
            "io.vertx.rxjava3.kafka.admin.KafkaAdminClient.create",
        ],
    )
    .with_configuration(Configuration::Argument(1)),
    producer_target(
        VERTX,
        &[
            "io.vertx.kafka.client.producer.KafkaProducer.create",
            "io.vertx.kafka.client.producer.KafkaWriteStream.create",
            "io.vertx.mutiny.kafka.client.producer.KafkaProducer.create",
            "io.vertx.reactivex.kafka.client.producer.KafkaProducer.create",
            "io.vertx.rxjava.kafka.client.producer.KafkaProducer.create",
            "io.vertx.rxjava3.kafka.client.producer.KafkaProducer.create",
        ],
    )
    .with_configuration(Configuration::Argument(1)),
    consumer_target(
        VERTX,
        &[
            "io.vertx.kafka.client.consumer.KafkaConsumer.create",
            "io.vertx.kafka.client.consumer.KafkaReadStream.create",
            "io.vertx.mutiny.kafka.client.consumer.KafkaConsumer.create",
            "io.vertx.reactivex.kafka.client.consumer.KafkaConsumer.create",
            "io.vertx.rxjava.kafka.client.consumer.KafkaConsumer.create",
            "io.vertx.rxjava3.kafka.client.consumer.KafkaConsumer.create",
        ],
    )
    .with_configuration(Configuration::Argument(1)),
    producer_target(
        VERTX,
        &[
            "io.vertx.kafka.client.producer.KafkaProducer.createShared",
            "io.vertx.mutiny.kafka.client.producer.KafkaProducer.createShared",
            "io.vertx.reactivex.kafka.client.producer.KafkaProducer.createShared",
            "io.vertx.rxjava.kafka.client.producer.KafkaProducer.createShared",
            "io.vertx.rxjava3.kafka.client.producer.KafkaProducer.createShared",
        ],
    )
    .with_configuration(Configuration::Argument(2)),
    ClientTarget::new(
        SPARK_STREAMING,
        Role::Consumer,
        &[
            "org.apache.spark.streaming.kafka010.ConsumerStrategies.Assign",
            "org.apache.spark.streaming.kafka010.ConsumerStrategies.Subscribe",
            "org.apache.spark.streaming.kafka010.ConsumerStrategies.SubscribePattern",
        ],
    )
    .with_configuration(Configuration::Argument(1)),
    producer_target(SPARK, &["org.apache.spark.sql.DataFrameWriter"])
        .for_spark(&[("writeStream", None), ("write", Some("org.apache.spark"))])
        .with_implied_settings(&[(SERIALIZERS, None, BY_SPARK)], &[]),
    consumer_target(SPARK, &["org.apache.spark.sql.DataFrameReader"])
        .for_spark(&[("readStream", None), ("read", Some("org.apache.spark"))])
        .with_implied_settings(
            &[(&["group.id"], None, BY_SPARK), (DESERIALIZERS, None, BY_SPARK)],
            &[(&["auto.offset.reset"], None, BY_SPARK), (AUTO_COMMIT, Some("false"), BY_SPARK)],
        ),
    producer_target(FLINK, &["org.apache.flink.connector.kafka.sink.KafkaSink.builder"])
        .for_flink()
        .with_methods(Lifecycle::Builder, FLINK_METHODS),
    consumer_target(FLINK, &["org.apache.flink.connector.kafka.source.KafkaSource.builder"])
        .for_flink()
        .with_methods(Lifecycle::Builder, FLINK_METHODS)
        .with_implied_settings(
            &[],
            &[(&["auto.offset.reset"], None, Because::Other("set from the starting offsets"))],
        ),
    flink_producer(&["org.apache.flink.streaming.connectors.kafka.FlinkKafkaProducer"]),
    flink_producer(&["org.apache.flink.streaming.connectors.kafka.FlinkKafkaProducer09"])
        .for_release("0.9.0.1"),
    flink_producer(&["org.apache.flink.streaming.connectors.kafka.FlinkKafkaProducer010"])
        .for_release("0.10.2.2"),
    flink_producer(&["org.apache.flink.streaming.connectors.kafka.FlinkKafkaProducer011"])
        .for_release("0.11.0.2"),
    flink_consumer(&["org.apache.flink.streaming.connectors.kafka.FlinkKafkaConsumer"]),
    flink_consumer(&["org.apache.flink.streaming.connectors.kafka.FlinkKafkaConsumer09"])
        .for_release("0.9.0.1"),
    flink_consumer(&["org.apache.flink.streaming.connectors.kafka.FlinkKafkaConsumer010"])
        .for_release("0.10.2.2"),
    flink_consumer(&["org.apache.flink.streaming.connectors.kafka.FlinkKafkaConsumer011"])
        .for_release("0.11.0.2"),
];

const SPRING_METHODS: &[(&str, MethodEffect)] = &[
    ("setTransactionIdPrefix", MethodEffect::Set("transactional.id")),
    ("setBootstrapServersSupplier", MethodEffect::Supply("bootstrap.servers")),
    ("setKeySerializer", MethodEffect::Supply("key.serializer")),
    ("setKeySerializerSupplier", MethodEffect::Supply("key.serializer")),
    ("setValueSerializer", MethodEffect::Supply("value.serializer")),
    ("setValueSerializerSupplier", MethodEffect::Supply("value.serializer")),
    ("setKeyDeserializer", MethodEffect::Supply("key.deserializer")),
    ("setKeyDeserializerSupplier", MethodEffect::Supply("key.deserializer")),
    ("setValueDeserializer", MethodEffect::Supply("value.deserializer")),
    ("setValueDeserializerSupplier", MethodEffect::Supply("value.deserializer")),
    ("updateConfigs", MethodEffect::Merge),
    ("removeConfig", MethodEffect::Remove),
    ("getConfigurationProperties", MethodEffect::Read),
    ("configurationProperties", MethodEffect::Read),
];

const REACTOR_METHODS: &[(&str, MethodEffect)] = &[
    ("producerProperty", MethodEffect::Put),
    ("consumerProperty", MethodEffect::Put),
    ("producerProperties", MethodEffect::Read),
    ("consumerProperties", MethodEffect::Read),
    ("withKeySerializer", MethodEffect::Supply("key.serializer")),
    ("withValueSerializer", MethodEffect::Supply("value.serializer")),
    ("withKeyDeserializer", MethodEffect::Supply("key.deserializer")),
    ("withValueDeserializer", MethodEffect::Supply("value.deserializer")),
];

const SETTINGS_METHODS: &[(&str, MethodEffect)] = &[
    ("withAcks", MethodEffect::Set("acks")),
    ("withAllowAutoCreateTopics", MethodEffect::Set("allow.auto.create.topics")),
    ("withAutoCommitInterval", MethodEffect::Set("auto.commit.interval.ms")),
    ("withAutoOffsetReset", MethodEffect::Set("auto.offset.reset")),
    ("withBatchSize", MethodEffect::Set("batch.size")),
    ("withBootstrapServers", MethodEffect::Set("bootstrap.servers")),
    ("withClientId", MethodEffect::Set("client.id")),
    ("withClientRack", MethodEffect::Set("client.rack")),
    ("withDefaultApiTimeout", MethodEffect::Set("default.api.timeout.ms")),
    ("withDeliveryTimeout", MethodEffect::Set("delivery.timeout.ms")),
    ("withEnableAutoCommit", MethodEffect::Set("enable.auto.commit")),
    ("withEnableIdempotence", MethodEffect::Set("enable.idempotence")),
    ("withGroupId", MethodEffect::Set("group.id")),
    ("withGroupInstanceId", MethodEffect::Set("group.instance.id")),
    ("withHeartbeatInterval", MethodEffect::Set("heartbeat.interval.ms")),
    ("withIsolationLevel", MethodEffect::Set("isolation.level")),
    ("withLinger", MethodEffect::Set("linger.ms")),
    ("withMaxInFlightRequestsPerConnection", MethodEffect::Set("max.in.flight.requests.per.connection")),
    ("withMaxPollInterval", MethodEffect::Set("max.poll.interval.ms")),
    ("withMaxPollRecords", MethodEffect::Set("max.poll.records")),
    ("withRequestTimeout", MethodEffect::Set("request.timeout.ms")),
    ("withRetries", MethodEffect::Set("retries")),
    ("withSessionTimeout", MethodEffect::Set("session.timeout.ms")),
    ("withProperty", MethodEffect::Put),
    ("withProperties", MethodEffect::Merge),
    ("withCredentials", MethodEffect::Open),
    ("withEnrichAsync", MethodEffect::Open),
    ("withEnrichCompletionStage", MethodEffect::Open),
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

const SPARK_METHODS: &[(&str, MethodEffect)] = &[
    ("option", MethodEffect::Put),
    ("options", MethodEffect::Merge),
    ("load", MethodEffect::Build),
    ("start", MethodEffect::Build),
    ("save", MethodEffect::Build),
];

const FLINK_METHODS: &[(&str, MethodEffect)] = &[
    ("setBootstrapServers", MethodEffect::Set("bootstrap.servers")),
    ("setGroupId", MethodEffect::Set("group.id")),
    ("setProperty", MethodEffect::Put),
    ("setProperties", MethodEffect::Merge),
    ("setKafkaProducerConfig", MethodEffect::Merge),
    ("build", MethodEffect::Build),
];
