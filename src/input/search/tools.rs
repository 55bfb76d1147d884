//! Known tools. A row gives their clients a name and a role, or says that they have no client of interest.

use super::names::{is_listed, mentions, words};
use crate::kafka::Role::{self, Consumer, Producer};

/// A client of a tool whose configuration is not read.
#[derive(PartialEq, Eq)]
pub(crate) struct Tool {
    pub(crate) name: &'static str,
    /// A string that the tool's file contains, in lower case.
    pub(super) marker: &'static str,
    pub(super) role: Option<Role>,
    /// Consecutive words, each with its alternatives. `a > b` means `b` anywhere inside `a`.
    pub(super) pattern: &'static str,
}

impl Tool {
    pub(super) fn all() -> impl Iterator<Item = &'static Self> {
        SHIPPERS.iter().chain(OTHER_TOOLS)
    }

    pub(crate) fn is_of_framework(&self) -> bool {
        FRAMEWORK_CLIENTS.contains(self)
    }

    /// Whether the tool only ships logs or metrics, so that no requirement applies to it.
    pub(crate) fn is_shipper(&self) -> bool {
        SHIPPERS.contains(self)
    }
}

const fn tool(name: &'static str, marker: &'static str, role: Option<Role>, pattern: &'static str) -> Tool {
    Tool { name, marker, role, pattern }
}

const SHIPPERS: &[Tool] = &[
    tool("Beats", "hosts", Some(Producer), "output kafka hosts"),
    tool("Beats", "filebeat", Some(Consumer), "inputs type kafka"),
    tool("Fluent Bit", "brokers", Some(Producer), "output|outputs name kafka"),
    tool("Fluent Bit", "brokers", Some(Consumer), "input|inputs name kafka"),
    tool("Fluent Operator", "fluent.io/", Some(Producer), "spec|outputs kafka brokers"),
    tool(
        "Fluentd",
        "<match",
        Some(Producer),
        "match|store > @type|type kafka|kafka2|kafka_buffered|rdkafka|rdkafka2",
    ),
    tool("Fluentd", "<source", Some(Consumer), "source @type|type kafka|kafka_group|rdkafka_group"),
    tool("Log4j", "<kafka ", Some(Producer), "appenders kafka"),
    tool("Log4j", "kafkalog4jappender", Some(Producer), "appender > kafkalog4jappender"),
    tool("Logback", "kafkaappender", Some(Producer), "appender > kafka kafkaappender"),
    tool("Logging operator", "logging.banzaicloud.io/", Some(Producer), "spec kafka brokers"),
    tool("Logstash", "=>", Some(Producer), "output > topic_id"),
    tool("Logstash", "=>", Some(Consumer), "input kafka"),
    tool("OpenShift Logging", "kind: clusterlogforwarder", Some(Producer), "outputs > type kafka"),
    tool("OpenTelemetry Collector", "pipelines", Some(Producer), "exporters kafka"),
    tool("OpenTelemetry Collector", "pipelines", Some(Consumer), "receivers kafka"),
    tool("OpenTelemetry Collector", "brokers", Some(Producer), "exporters kafka brokers"),
    tool("OpenTelemetry Collector", "brokers", Some(Consumer), "receivers kafka brokers"),
    tool(
        "prometheus-kafka-adapter",
        "/prometheus-kafka-adapter",
        Some(Producer),
        "image > prometheus-kafka-adapter",
    ),
    tool("Promtail", "scrape_configs", Some(Consumer), "scrape_configs kafka brokers"),
    tool("Telegraf", "outputs", Some(Producer), "outputs kafka brokers"),
    tool("Telegraf", "kafka_consumer", Some(Consumer), "inputs kafka_consumer"),
    tool("Vector", "bootstrap_servers", Some(Producer), "sinks > type kafka"),
    tool("Vector", "bootstrap_servers", Some(Consumer), "sources > type kafka"),
];

/// The tools that carry an application's data, so that requirements apply to them.
const OTHER_TOOLS: &[Tool] = &[
    tool("Argo Events", "kind: eventsource", Some(Consumer), "spec kafka"),
    tool("Argo Events", "kind: sensor", Some(Producer), "triggers template kafka"),
    tool("Confluent REST Proxy", "platform.confluent.io/", None, "kind kafkarestproxy"),
    tool("Dapr", "dapr.io/", None, "spec type pubsub|bindings kafka"),
    tool("Helidon", "helidon-kafka", Some(Producer), "outgoing > connector helidon-kafka"),
    tool("Helidon", "helidon-kafka", Some(Consumer), "incoming > connector helidon-kafka"),
    tool("Knative", "sources.knative.dev/", Some(Consumer), "kind kafkasource"),
    tool("ksqlDB", "platform.confluent.io/", None, "kind ksqldb"),
    tool(
        "MSK Connect",
        "aws_mskconnect",
        None,
        "resource aws_mskconnect_connector|aws_mskconnect_worker_configuration",
    ),
    tool("MSK Connect", "awscc_", None, "resource awscc_kafkaconnect_connector"),
    tool("MSK Connect", "aws::kafkaconnect", None, "type aws kafkaconnect connector"),
    tool("Open Liberty", "liberty-kafka", Some(Producer), "outgoing > connector liberty-kafka"),
    tool("Open Liberty", "liberty-kafka", Some(Consumer), "incoming > connector liberty-kafka"),
    tool("Terraform connector", "_connector\"", None, "resource confluent_connector|kafka-connect_connector"),
    tool("Trino", "kafka.nodes", None, "connector name kafka"),
];

/// The clients that a framework creates by itself, and that no reader models. Marker and pattern are exact text. A
/// pattern that starts with a dot is a method of the class that the marker names.
pub(super) const FRAMEWORK_CLIENTS: &[Tool] = &[
    tool("Cloud Stream's dead-letter", "cloud.stream", Some(Producer), "DltAwareProcessor"),
    tool(
        "Micronaut's dead-letter",
        "micronaut.configuration.kafka",
        Some(Producer),
        "dlq =|dlq=|RETRY_TOPIC_ON_ERROR",
    ),
    tool(
        "Micronaut's redelivery",
        "micronaut.configuration.kafka",
        Some(Producer),
        "redelivery = true|redelivery=true",
    ),
    tool("SmallRye's reply", "smallrye", Some(Consumer), "KafkaRequestReply<"),
    tool("SmallRye's retry", "failure-strategy", Some(Consumer), "delayed-retry-topic"),
    tool("Spring Kafka's polling", "KafkaTemplate", Some(Consumer), ".receive("),
];

/// Parts of the names of admin tools, monitors and a broker's own connections, without separators.
const NOT_CLIENTS: &str = "advertised akhq burrow cmak conduktor controlcenter createtopic cruisecontrol healthcheck \
    initkafka kafdrop kafkaadmin kafkaclusters kafkaconnectstr kafkaexporter kafkainit kafkamanager kafkametrics \
    kafkamonitor kafkasetup kafkastore kafkatopics kafkaui karapace kminion kowl lagexporter metricsreporter monitoringinterceptor \
    offsetscommit provisioning redpandaconsole redpandadata/console schemaregistry waitfor";
/// The kinds of resource that run no client, even if they name a broker.
const KINDS_WITHOUT_CLIENTS: &str = "ExternalSecret Kafka KafkaTopic KafkaUser ScaledJob ScaledObject SchemaRegistry \
    SealedSecret Secret TriggerAuthentication";
/// The last names of the images and charts of brokers.
const BROKERS: &str = "cp-enterprise-kafka cp-kafka cp-server kafka redpanda";

/// Whether the title of a section, or the path of its file, shows a broker, an admin tool or a monitor.
pub(crate) fn is_not_a_client(title: &str, path: &str) -> bool {
    let label = title.lines().next().unwrap_or_default();
    let value = |key: &str| label.strip_prefix(key).map(|value| value.trim_matches([' ', '"', '\'']));
    let image = value("image:").and_then(|image| words(image.rsplit('/').next()?).next());
    let chart = path.split_once("/templates/").and_then(|(chart, _)| chart.rsplit('/').next());
    mentions(title, NOT_CLIENTS)
        || mentions(path, NOT_CLIENTS)
        || value("kind:").is_some_and(|kind| is_listed(kind, KINDS_WITHOUT_CLIENTS))
        || image.into_iter().chain(chart).any(|name| is_listed(name, BROKERS))
}
