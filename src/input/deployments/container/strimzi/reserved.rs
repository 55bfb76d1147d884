//! The settings that Strimzi's operator drops from the `config` of each resource.

/// The keys that the operator sets itself. It drops them from a resource and only logs a message.
pub(super) struct ReservedKeys {
    /// The prefixes of the reserved keys.
    prefixes: &'static [&'static str],
    /// The keys that are allowed despite having a reserved prefix.
    exceptions: &'static [&'static str],
}

impl ReservedKeys {
    /// Whether the operator accepts the key `name` in a resource's `config`.
    pub(super) fn allows(&self, name: &str) -> bool {
        self.exceptions.contains(&name) || !self.prefixes.iter().any(|prefix| name.starts_with(prefix))
    }
}

pub(super) const NONE_RESERVED: ReservedKeys = ReservedKeys { prefixes: &[], exceptions: &[] };

/// The reserved connector keys (`KafkaConnectorConfiguration`, since Strimzi 0.50).
pub(super) const CONNECTOR_RESERVED: ReservedKeys =
    ReservedKeys { prefixes: &["connector.plugin.version"], exceptions: &[] };

const TLS: [&str; 4] =
    ["ssl.cipher.suites", "ssl.enabled.protocols", "ssl.endpoint.identification.algorithm", "ssl.protocol"];

/// The reserved worker keys (`KafkaConnectSpec` and `KafkaMirrorMaker2ClusterSpec`, Strimzi 0.45).
pub(super) const WORKER_RESERVED: ReservedKeys = ReservedKeys {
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
    exceptions: &TLS,
};

/// The reserved keys of the bridge's consumer (`KafkaBridgeConsumerSpec`, Strimzi 0.45).
pub(super) const BRIDGE_CONSUMER_RESERVED: ReservedKeys = ReservedKeys {
    prefixes: &["bootstrap.servers", "group.id", "sasl.", "security.", "ssl."],
    exceptions: &TLS,
};

/// The reserved keys of the MirrorMaker 1 consumer (`KafkaMirrorMakerConsumerSpec`, last present in Strimzi
/// 0.45).
pub(super) const MIRROR_CONSUMER_RESERVED: ReservedKeys = ReservedKeys {
    prefixes: &["bootstrap.servers", "group.id", "interceptor.classes", "sasl.", "security.", "ssl."],
    exceptions: &TLS,
};

/// The reserved keys of the MirrorMaker 1 producer (`KafkaMirrorMakerProducerSpec`, Strimzi 0.45).
pub(super) const MIRROR_PRODUCER_RESERVED: ReservedKeys = ReservedKeys {
    prefixes: &["bootstrap.servers", "interceptor.classes", "sasl.", "security.", "ssl."],
    exceptions: &TLS,
};

/// The reserved keys of the bridge's producer and admin client (`KafkaBridgeProducerSpec` and
/// `KafkaBridgeAdminClientSpec`, Strimzi 0.45).
pub(super) const BRIDGE_PRODUCER_RESERVED: ReservedKeys =
    ReservedKeys { prefixes: &["bootstrap.servers", "sasl.", "security.", "ssl."], exceptions: &TLS };

/// The reserved broker keys (`KafkaClusterSpec`, Strimzi 0.45), except for the quota settings, which 0.39
/// still passes on.
pub(super) const BROKER_RESERVED: ReservedKeys = ReservedKeys {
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
    exceptions: &[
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
