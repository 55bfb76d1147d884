//! Known libraries. A row gives a library a name, or names the clients whose own names show no role.

use crate::kafka::Role;

/// What is known about the clients of a library.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Support {
    /// The reader of source code finds its clients.
    Read,
    /// It is a client library of a language that is not read.
    Unread,
    /// It wraps a client library.
    Wrapper,
    /// It only decorates, tests or serves clients that other code creates.
    NoClients,
}

pub(crate) struct Library {
    pub(crate) name: &'static str,
    pub(crate) support: Support,
    /// The space-separated parts of its packages. One that starts with `^` must start the package.
    packages: &'static str,
    /// The calls that create a client, each with its role. A call may include its class.
    pub(super) calls: &'static [(&'static str, Option<Role>)],
}

/// The parts of the packages of Kafka libraries that do not have Kafka in their name.
pub(super) const OTHER_KAFKA_PACKAGES: &str =
    "faststreamconfluent faust franzgo goqueue/kq lovoo/goka quixstreams sarama";

const PRODUCER: Option<Role> = Some(Role::Producer);
const CONSUMER: Option<Role> = Some(Role::Consumer);
/// The role of an object that can both produce and consume.
const EITHER: Option<Role> = None;

const fn known(name: &'static str, support: Support, packages: &'static str) -> Library {
    Library { name, support, packages, calls: &[] }
}

const fn wrapper(
    name: &'static str,
    packages: &'static str,
    calls: &'static [(&str, Option<Role>)],
) -> Library {
    Library { name, support: Support::Wrapper, packages, calls }
}

/// The first row that matches a package applies.
const LIBRARIES: &[Library] = &[
    wrapper(
        "Airflow",
        "airflow.providers.apache.kafka",
        &[("ProduceToTopicOperator", PRODUCER), ("ConsumeFromTopicOperator", CONSUMER)],
    ),
    wrapper("Arroyo", "arroyo.backends.kafka", &[]),
    wrapper("Beam", "apache_beam.io", &[("WriteToKafka", PRODUCER), ("ReadFromKafka", CONSUMER)]),
    wrapper(
        "Beam",
        "org.apache.beam.sdk.io.kafka",
        &[
            ("KafkaIO.write", PRODUCER),
            ("KafkaIO.writeRecords", PRODUCER),
            ("KafkaIO.read", CONSUMER),
            ("KafkaIO.readBytes", CONSUMER),
            ("KafkaIO.readSourceDescriptors", CONSUMER),
        ],
    ),
    wrapper(
        "CloudEvents",
        "protocol/kafka_sarama",
        &[("NewProtocol", EITHER), ("NewProtocolFromClient", EITHER)],
    ),
    wrapper(
        "FastStream",
        "faststream.kafka faststream.confluent",
        &[("KafkaBroker", EITHER), ("KafkaRouter", EITHER)],
    ),
    wrapper("Faust", "^faust", &[("App", EITHER)]),
    wrapper("Flink for Kafka 0.8", "FlinkKafkaProducer08 FlinkKafkaConsumer08", &[]),
    wrapper("go-queue", "zeromicro/go-queue/kq", &[("NewQueue", CONSUMER), ("MustNewQueue", CONSUMER)]),
    wrapper("Goka", "lovoo/goka", &[("NewView", CONSUMER), ("NewProcessor", EITHER)]),
    wrapper("KafkaFlow", "^KafkaFlow", &[]),
    wrapper("MassTransit", "^MassTransit", &[("AddProducer", PRODUCER), ("TopicEndpoint", CONSUMER)]),
    wrapper("PyFlink", "^pyflink", &[]),
    wrapper("PyKafka", "^pykafka", &[("get_producer", PRODUCER), ("get_simple_consumer", CONSUMER)]),
    wrapper("Quix Streams", "^quixstreams", &[("Application", EITHER)]),
    wrapper("sarama-cluster", "/sarama-cluster", &[]),
    wrapper(
        "Storm",
        "storm.kafka",
        &[
            ("KafkaBolt", PRODUCER),
            ("TridentKafkaStateFactory", PRODUCER),
            ("KafkaTridentSpoutOpaque", CONSUMER),
        ],
    ),
    wrapper(
        "swh.journal",
        "^swh.journal",
        &[("get_journal_writer", PRODUCER), ("get_journal_client", CONSUMER)],
    ),
    wrapper("Watermill", "/watermill-kafka", &[]),
    wrapper("zio-kafka", "^zio.kafka", &[("ProducerSettings", PRODUCER), ("ConsumerSettings", CONSUMER)]),
    known("Confluent.Kafka", Support::Unread, "^Confluent.Kafka"),
    known("confluent-kafka-javascript", Support::Unread, "@confluentinc/kafka-javascript"),
    known("KafkaJS", Support::Unread, "^kafkajs"),
    known("node-rdkafka", Support::Unread, "^node-rdkafka"),
    known("rust-rdkafka", Support::Unread, "^rdkafka"),
    known(
        "tracing, metrics and test libraries",
        Support::NoClients,
        "^brave ^datadog dd-trace io.confluent.kafka.s ^io.confluent.parallelconsumer ^io.micrometer ^io.strimzi \
         kafka.test opentelemetry opentracing /otel ^io.sentry testcontainers /mocks schema_registry /plugin/k",
    ),
    known("cloud management APIs", Support::NoClients, "amazonaws.services awssdk aws-sdk managedkafka"),
    known(
        "Kafka",
        Support::Read,
        "^aiokafka ^akka.kafka ^confluent_kafka ^fs2.kafka ^io.micronaut.configuration.kafka ^io.quarkus \
         ^io.smallrye ^io.vertx ^kafka ^org.apache.camel ^org.apache.flink ^org.apache.kafka ^org.apache.pekko \
         ^org.apache.spark ^org.springframework ^reactor.kafka confluentinc/confluent-kafka-go /sarama \
         segmentio/kafka-go twmb/franz-go",
    ),
];

impl Library {
    /// Returns the row for an imported package or class.
    pub(super) fn of(path: &str) -> Option<&'static Self> {
        let matches = |part: &str| match part.strip_prefix('^') {
            // `^kafka` is kafka-python, but `kafka_helpers` is not.
            Some(start) => path.strip_prefix(start).is_some_and(|rest| {
                !rest.starts_with(|next: char| next.is_ascii_alphanumeric() || "_-".contains(next))
            }),
            None => path.contains(part),
        };
        LIBRARIES.iter().find(|library| library.packages.split(' ').any(matches))
    }
}
