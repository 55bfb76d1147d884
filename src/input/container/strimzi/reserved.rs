//! The settings that Strimzi's operator drops from the `config` of each resource.

/// Settings that the operator makes itself. It drops them from a resource with a line in its log.
pub(super) struct Reserved {
    /// How their names begin.
    prefixes: &'static [&'static str],
    /// Those that begin so and are taken.
    taken: &'static [&'static str],
}

impl Reserved {
    /// Whether the operator takes a setting from a resource.
    pub(super) fn takes(&self, name: &str) -> bool {
        self.taken.contains(&name) || !self.prefixes.iter().any(|prefix| name.starts_with(prefix))
    }
}

pub(super) const NOTHING: Reserved = Reserved { prefixes: &[], taken: &[] };

/// `KafkaConnectorConfiguration`, from Strimzi 0.50.
pub(super) const OF_CONNECTORS: Reserved = Reserved { prefixes: &["connector.plugin.version"], taken: &[] };

const TLS: [&str; 4] =
    ["ssl.cipher.suites", "ssl.enabled.protocols", "ssl.endpoint.identification.algorithm", "ssl.protocol"];

/// `KafkaConnectSpec` and `KafkaMirrorMaker2ClusterSpec`, Strimzi 0.45.
pub(super) const OF_WORKERS: Reserved = Reserved {
    prefixes: &[
        "bootstrap.servers",
        "consumer.interceptor.classes",
        "listeners",
        "plugin.path",
        "producer.interceptor.classes",
        "rest.",
        "sasl.",
        "security.",
        "ssl.",
    ],
    taken: &TLS,
};

/// `KafkaBridgeConsumerSpec`, Strimzi 0.45.
pub(super) const OF_CONSUMERS: Reserved =
    Reserved { prefixes: &["bootstrap.servers", "group.id", "sasl.", "security.", "ssl."], taken: &TLS };

/// `KafkaMirrorMakerConsumerSpec`, Strimzi 0.45, the last that has it.
pub(super) const OF_MIRROR_CONSUMERS: Reserved = Reserved {
    prefixes: &["bootstrap.servers", "group.id", "interceptor.classes", "sasl.", "security.", "ssl."],
    taken: &TLS,
};

/// `KafkaMirrorMakerProducerSpec`, Strimzi 0.45.
pub(super) const OF_MIRROR_PRODUCERS: Reserved = Reserved {
    prefixes: &["bootstrap.servers", "interceptor.classes", "sasl.", "security.", "ssl."],
    taken: &TLS,
};

/// `KafkaBridgeProducerSpec` and `KafkaBridgeAdminClientSpec`, Strimzi 0.45.
pub(super) const OF_PRODUCERS: Reserved =
    Reserved { prefixes: &["bootstrap.servers", "sasl.", "security.", "ssl."], taken: &TLS };

/// `KafkaClusterSpec`, Strimzi 0.45, without the quota settings, which 0.39 still passes on.
pub(super) const OF_BROKERS: Reserved = Reserved {
    prefixes: &[
        "advertised.",
        "authorizer.",
        "broker.",
        "controller.",
        "host.name",
        "inter.broker.listener.name",
        "listener.",
        "listeners",
        "log.dir",
        "metadata.log.dir",
        "node.id",
        "port",
        "process.roles",
        "sasl.",
        "security.",
        "ssl.",
        "super.user",
        "zookeeper.connect",
    ],
    taken: &[
        "broker.heartbeat.interval.ms",
        "broker.session.timeout.ms",
        "controller.quorum.election.backoff.max.ms",
        "controller.quorum.election.timeout.ms",
        "controller.quorum.fetch.timeout.ms",
        "controller.socket.timeout.ms",
        "sasl.server.max.receive.size",
        "ssl.cipher.suites",
        "ssl.enabled.protocols",
        "ssl.protocol",
        "ssl.secure.random.implementation",
        "zookeeper.connection.timeout.ms",
    ],
};
