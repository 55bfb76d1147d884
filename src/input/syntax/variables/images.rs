//! The known container images, and how each converts environment variables to Kafka settings.

use std::borrow::Cow;

use crate::input::document::ClientKind;

/// The scheme by which variable names are converted to keys.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Naming {
    /// `_` becomes a dot, `__` an underscore and `___` a hyphen.
    Confluent,
    /// Every `_` becomes a dot.
    Dots,
}

/// The rules by which a container image converts environment variables to Kafka settings.
///
/// Images differ in their prefix, escaping and aliases. The mapping also works in reverse, so that messages
/// and fixes can name the variable for a key.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Image {
    /// The last path segments of the image name. A trailing `*` also matches a suffix that starts with a
    /// hyphen.
    name: &'static str,
    /// The kind of Kafka process that the image runs.
    pub(crate) reader: ClientKind,
    /// The prefix of variables that are settings, such as `CONNECT_`.
    pub(crate) prefix: &'static str,
    naming: Naming,
    /// The variables that are settings despite having no prefix, each with its key.
    unprefixed: &'static [(&'static str, &'static str)],
    /// Prefixes of variables that are not Kafka settings, matched after stripping `prefix`.
    excluded: &'static [&'static str],
}

/// The images whose start scripts are modelled. Sources:
///
/// - Confluent: `env_to_props` of `dub.py` in confluent-docker-utils, whose documentation swaps `__` and
///   `___`. The excluded variables are listed in the images' templates.
/// - Apache: `KafkaDockerWrapper`, 3.9.
/// - Bitnami: `libkafka.sh`, 3.9, which reserves two variables for the console clients.
/// - Debezium: `docker-entrypoint.sh` of connect-base 3.6 and kafka 3.0.
/// - Wurstmeister: `start-kafka.sh`.
const IMAGES: [Image; 14] = [
    worker_image("cp-kafka-connect*", Naming::Confluent, &[]),
    worker_image("cp-server-connect*", Naming::Confluent, &[]),
    worker_image("kafka-connect-datagen*", Naming::Confluent, &[]),
    worker_image("debezium/connect*", Naming::Dots, &DEBEZIUM_ALIASES),
    broker_image("cp-enterprise-kafka", "KAFKA_", Naming::Confluent),
    broker_image("cp-kafka", "KAFKA_", Naming::Confluent),
    broker_image("cp-server", "KAFKA_", Naming::Confluent),
    broker_image("apache/kafka", "KAFKA_", Naming::Confluent),
    broker_image("apache/kafka-native", "KAFKA_", Naming::Confluent),
    broker_image("bitnami/kafka", "KAFKA_CFG_", Naming::Dots),
    broker_image("bitnamilegacy/kafka", "KAFKA_CFG_", Naming::Dots),
    broker_image("bitnamisecure/kafka", "KAFKA_CFG_", Naming::Dots),
    broker_image("debezium/kafka", "KAFKA_", Naming::Dots),
    broker_image("wurstmeister/kafka", "KAFKA_", Naming::Dots),
];

/// The unprefixed variables that Debezium's worker image accepts, each with its key.
const DEBEZIUM_ALIASES: [(&str, &str); 14] = [
    ("ADVERTISED_HOST_NAME", "rest.advertised.host.name"),
    ("ADVERTISED_PORT", "rest.advertised.port"),
    ("BOOTSTRAP_SERVERS", "bootstrap.servers"),
    ("CONFIG_STORAGE_TOPIC", "config.storage.topic"),
    ("GROUP_ID", "group.id"),
    ("KEY_CONVERTER", "key.converter"),
    ("OFFSET_FLUSH_INTERVAL_MS", "offset.flush.interval.ms"),
    ("OFFSET_FLUSH_TIMEOUT_MS", "offset.flush.timeout.ms"),
    ("OFFSET_STORAGE_TOPIC", "offset.storage.topic"),
    ("REST_HOST_NAME", "rest.host.name"),
    ("REST_PORT", "rest.port"),
    ("SHUTDOWN_TIMEOUT", "task.shutdown.graceful.timeout.ms"),
    ("STATUS_STORAGE_TOPIC", "status.storage.topic"),
    ("VALUE_CONVERTER", "value.converter"),
];

const BITNAMI_PREFIX: &str = "KAFKA_CFG_";

/// The names that Bitnami's image also accepts after `KAFKA_` (`kafka_create_alias_environment_variables`).
const BITNAMI_ALIASES: &[&str] = &[
    "ADVERTISED_LISTENERS",
    "BROKER_ID",
    "CONTROLLER_QUORUM_VOTERS",
    "DEFAULT_REPLICATION_FACTOR",
    "DELETE_TOPIC_ENABLE",
    "INTER_BROKER_LISTENER_NAME",
    "LISTENERS",
    "LISTENER_SECURITY_PROTOCOL_MAP",
    "LOG_DIRS",
    "LOG_FLUSH_INTERVAL_MESSAGES",
    "LOG_FLUSH_INTERVAL_MS",
    "LOG_MESSAGE_FORMAT_VERSION",
    "LOG_RETENTION_BYTES",
    "LOG_RETENTION_HOURS",
    "LOG_SEGMENT_BYTES",
    "MESSAGE_MAX_BYTES",
    "NODE_ID",
    "NUM_IO_THREADS",
    "NUM_NETWORK_THREADS",
    "NUM_PARTITIONS",
    "NUM_RECOVERY_THREADS_PER_DATA_DIR",
    "OFFSETS_TOPIC_REPLICATION_FACTOR",
    "PROCESS_ROLES",
    "SOCKET_RECEIVE_BUFFER_BYTES",
    "SOCKET_REQUEST_MAX_BYTES",
    "SOCKET_SEND_BUFFER_BYTES",
    "SSL_ENDPOINT_IDENTIFICATION_ALGORITHM",
    "TRANSACTION_STATE_LOG_MIN_ISR",
    "TRANSACTION_STATE_LOG_REPLICATION_FACTOR",
    "ZOOKEEPER_CONNECT",
    "ZOOKEEPER_CONNECTION_TIMEOUT_MS",
];

/// The variables that Bitnami's image writes to the files of its console clients.
const BITNAMI_CLIENT_VARIABLES: [&str; 2] =
    ["KAFKA_CFG_MAX_PARTITION_FETCH_BYTES", "KAFKA_CFG_MAX_REQUEST_SIZE"];

/// The variable names, without their prefix, that identify a broker if its image is unknown.
const BROKER_MARKERS: [&str; 3] = ["PROCESS_ROLES", "LISTENERS", "ADVERTISED_LISTENERS"];

const fn worker_image(
    name: &'static str,
    naming: Naming,
    unprefixed: &'static [(&'static str, &'static str)],
) -> Image {
    Image { name, reader: ClientKind::Worker, prefix: "CONNECT_", naming, unprefixed, excluded: &["LOG4J_"] }
}

const fn broker_image(name: &'static str, prefix: &'static str, naming: Naming) -> Image {
    let excluded = &["GC_", "HEAP_", "JMX_", "JVM_", "LOG4J_", "OPTS", "TOOLS_"];
    Image { name, reader: ClientKind::Broker, prefix, naming, unprefixed: &[], excluded }
}

impl Image {
    /// Identifies an image by its name or, if that is unknown, by the names of its variables.
    pub(crate) fn identify(image: &str, variables: &[&str]) -> Option<Self> {
        if let Some(modelled) = IMAGES.into_iter().find(|modelled| modelled.matches_reference(image)) {
            return Some(modelled);
        }

        let has = |variable: &str| variables.contains(&variable);
        let has_broker_marker = |prefix: &str| {
            let is_marker =
                |name: &str| name.strip_prefix(prefix).is_some_and(|rest| BROKER_MARKERS.contains(&rest));
            variables.iter().copied().any(is_marker)
        };
        if ["GROUP_ID", "CONFIG_STORAGE_TOPIC", "OFFSET_STORAGE_TOPIC"].into_iter().all(has) {
            Some(worker_image("", Naming::Dots, &DEBEZIUM_ALIASES))
        } else if variables.iter().any(|name| name.starts_with("CONNECT_")) {
            Some(Self { reader: ClientKind::LikelyWorker, ..worker_image("", Naming::Dots, &[]) })
        } else {
            let prefix = ["KAFKA_CFG_", "KAFKA_"].into_iter().find(|prefix| has_broker_marker(prefix))?;
            Some(broker_image("", prefix, Naming::Dots))
        }
    }

    /// Whether the start script of the named image is modelled.
    pub(crate) fn is_known(image: &str) -> bool {
        IMAGES.into_iter().any(|modelled| modelled.matches_reference(image))
    }

    /// Whether the image builds its configuration from variables alone. Other images add them to a file that
    /// already has settings.
    pub(crate) fn uses_only_variables(self) -> bool {
        self.naming == Naming::Confluent
    }

    /// Whether the container exits if a port or host variable is set (`configure` of Confluent's images, 3.2
    /// to 8.4).
    pub(crate) fn rejects_port_variables(self) -> bool {
        self.reader == ClientKind::Broker && self.name.starts_with("cp-")
    }

    /// Returns the name of the variable that sets `key`, or `None` if no variable can.
    #[must_use]
    pub(crate) fn variable(self, key: &str) -> Option<String> {
        let alias = self.unprefixed.iter().find(|(_, aliased_key)| *aliased_key == key);
        alias.map(|(name, _)| (*name).to_owned()).or_else(|| self.prefixed_variable(key))
    }

    pub(crate) fn is_debezium_worker(self) -> bool {
        self.name.starts_with("debezium/connect")
    }

    /// Returns the variables that the image accepts without its prefix, each with its key.
    pub(crate) fn aliases(self) -> impl Iterator<Item = (String, String)> {
        let short_names = if self.prefix == BITNAMI_PREFIX { BITNAMI_ALIASES } else { &[] };
        let short = short_names.iter().map(move |name| (format!("KAFKA_{name}"), self.naming.key(name)));
        self.unprefixed.iter().map(|&(name, key)| (name.to_owned(), key.to_owned())).chain(short)
    }

    pub(crate) fn prefixed_variable(self, key: &str) -> Option<String> {
        let variable = format!("{}{}", self.prefix, self.naming.variable(key));
        let is_name = variable.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_');
        (is_name && self.key(&variable)? == key).then_some(variable)
    }

    /// Whether a reference such as `registry:5000/debezium/connect:3.1@sha256:…` names this image.
    fn matches_reference(self, image: &str) -> bool {
        let (name, _) = split_tag(image);
        let parts = self.name.matches('/').count();
        let tail = &name[name.rmatch_indices('/').nth(parts).map_or(0, |(slash, _)| slash + 1)..];
        match self.name.strip_suffix('*') {
            Some(stem) => {
                tail.strip_prefix(stem).is_some_and(|rest| rest.is_empty() || rest.starts_with('-'))
            }
            None => tail == self.name,
        }
    }

    /// Returns the Kafka key that a variable sets, if it is a setting.
    pub(crate) fn key(self, variable: &str) -> Option<Cow<'static, str>> {
        if let Some((_, key)) = self.unprefixed.iter().find(|(name, _)| *name == variable) {
            return Some((*key).into());
        }
        let alias = variable
            .strip_prefix("KAFKA_")
            .filter(|rest| self.prefix == BITNAMI_PREFIX && BITNAMI_ALIASES.contains(rest));
        let rest = variable.strip_prefix(self.prefix).or(alias)?;
        let is_setting = !self.excluded.iter().any(|other| rest.starts_with(other))
            && !BITNAMI_CLIENT_VARIABLES.contains(&variable);
        is_setting.then(|| self.naming.key(rest).into())
    }
}

impl Naming {
    fn key(self, name: &str) -> String {
        let name = name.to_ascii_lowercase();
        match self {
            Self::Dots => name.replace('_', "."),
            Self::Confluent => {
                name.replace("___", "-").replace("__", "\0").replace('_', ".").replace('\0', "_")
            }
        }
    }

    /// Converts a key to a variable name. If the key cannot be expressed, the result maps back to a different
    /// key.
    fn variable(self, key: &str) -> String {
        let name = match self {
            Self::Dots => key.replace('.', "_"),
            Self::Confluent => key.replace('_', "__").replace('-', "___").replace('.', "_"),
        };
        name.to_ascii_uppercase()
    }
}

/// Splits an image reference into its name and tag, such as `registry:5000/apache/kafka` and `3.9.1`.
pub(crate) fn split_tag(image: &str) -> (&str, Option<&str>) {
    let image = image.split('@').next().unwrap_or_default();
    let start = image.rfind('/').map_or(0, |slash| slash + 1);
    image[start..]
        .find(':')
        .map_or((image, None), |colon| (&image[..start + colon], Some(&image[start + colon + 1..])))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn variable_names_map_to_keys() {
        for (name, confluent, dots) in [
            ("BOOTSTRAP_SERVERS", "bootstrap.servers", "bootstrap.servers"),
            ("A__B_C___D", "a_b.c-d", "a..b.c...d"),
        ] {
            assert_eq!((&*Naming::Confluent.key(name), &*Naming::Dots.key(name)), (confluent, dots));
        }
    }

    #[test]
    fn keys_map_to_variable_names_if_expressible() {
        let variable = |image, key| Image::identify(image, &[]).unwrap().variable(key);
        let confluent = "confluentinc/cp-kafka-connect:7.9.1";
        assert_eq!(variable(confluent, "producer.linger.ms").as_deref(), Some("CONNECT_PRODUCER_LINGER_MS"));
        assert_eq!(variable(confluent, "a_b-c.d").as_deref(), Some("CONNECT_A__B___C_D"));
        assert_eq!(variable("debezium/connect:3.1", "linger.ms").as_deref(), Some("CONNECT_LINGER_MS"));
        assert_eq!(variable("debezium/connect:3.1", "a-b"), None);
    }

    #[test]
    fn images_are_identified_by_name() {
        let key = |image: &str, variable: &str| {
            let image = Image::identify(image, &[variable])?;
            Some(format!("{:?} {}", image.reader, image.key(variable)?))
        };
        for (image, variable, expected) in [
            ("confluentinc/cp-kafka-connect:7.9.1", "CONNECT_A__B", Some("Worker a_b")),
            ("registry:5000/confluentinc/cp-kafka-connect-base", "CONNECT_A__B", Some("Worker a_b")),
            ("cnfldemos/cp-server-connect-datagen:0.6.2-7.5.0", "CONNECT_A__B", Some("Worker a_b")),
            ("quay.io/debezium/connect:3.1@sha256:00", "CONNECT_A__B", Some("Worker a..b")),
            ("confluentinc/cp-kafka-connect:${TAG:-7.5.0}", "CONNECT_A__B", Some("Worker a_b")),
            ("debezium/connect-jdbc", "GROUP_ID", Some("Worker group.id")),
            ("example/app-connect:1", "CONNECT_A_B", Some("LikelyWorker a.b")),
            ("example/app-connect:1", "GROUP_ID", None),
            ("confluentinc/cp-kafka:7.9.1", "KAFKA_MIN_INSYNC_REPLICAS", Some("Broker min.insync.replicas")),
            ("confluentinc/cp-kafka-rest:7.9.1", "KAFKA_REST_LISTENERS", None),
            ("apache/kafka:4.1.0", "KAFKA_HEAP_OPTS", None),
            ("bitnami/kafka", "KAFKA_CFG_MESSAGE_MAX_BYTES", Some("Broker message.max.bytes")),
            ("bitnami/kafka", "KAFKA_CFG_MAX_REQUEST_SIZE", None),
            ("", "KAFKA_ADVERTISED_LISTENERS", Some("Broker advertised.listeners")),
            ("example/app", "KAFKA_BOOTSTRAP_SERVERS", None),
        ] {
            assert_eq!(key(image, variable).as_deref(), expected, "{image} {variable}");
        }
    }
}
