//! Determines the classification marks of a single key.

use super::{
    mark::KeyMark,
    names::{CLIENT_KEY_PREFIXES, Filter, NAMES, PREFIXES},
};
use crate::kafka::{ClientType, KeyId, key};

/// Calls `mark` with every `KeyMark` that applies to a key and its value.
pub(super) fn for_each_mark(name: &str, value: &str, mut mark: impl FnMut(KeyMark)) {
    if value.starts_with('"') && value.trim_ascii_end().ends_with('"') {
        mark(KeyMark::Quoted);
    }
    if let Some(id) = KeyId::named(name) {
        return mark_client_key(id, mark);
    }

    let mut is_unknown = true;
    mark_non_client_key(name, value, |key_mark| {
        is_unknown = false;
        mark(key_mark);
    });
    if is_unknown {
        mark(KeyMark::Unknown);
    }
}

fn mark_client_key(id: KeyId, mut mark: impl FnMut(KeyMark)) {
    mark(if is_generic_key(id) { KeyMark::Common } else { KeyMark::Distinctive });

    let [producer, consumer, admin] = ClientType::ALL.map(|client| id.is_known_to(client));
    match id {
        key::BOOTSTRAP_SERVERS => mark(KeyMark::Bootstrap),
        key::SECURITY_PROTOCOL => mark(KeyMark::Protocol),
        key::KEY_SERIALIZER | key::VALUE_SERIALIZER => mark(KeyMark::Serializer),
        key::KEY_DESERIALIZER | key::VALUE_DESERIALIZER => mark(KeyMark::Deserializer),
        key::SHARE_ACKNOWLEDGEMENT_MODE | key::SHARE_ACQUIRE_MODE => mark(KeyMark::ShareConsumer),
        // Not evidence of a role: a cloud vendor's template sets this key for every client.
        key::SESSION_TIMEOUT_MS => {}
        key::COMPRESSION_TYPE => {
            mark(KeyMark::Compression);
            mark(KeyMark::Producer);
        }
        key::GROUP_ID => {
            mark(KeyMark::GroupId);
            mark(KeyMark::Consumer);
        }
        _ => match (producer, consumer, admin) {
            (true, false, false) => mark(KeyMark::Producer),
            (false, true, false) => mark(KeyMark::Consumer),
            (false, false, true) => mark(KeyMark::Admin),
            _ => {}
        },
    }

    let is_role_specific = [producer, consumer, admin].into_iter().filter(|is_defined| *is_defined).count()
        == 1
        && id != key::SESSION_TIMEOUT_MS;
    if is_generic_key(id) && (is_role_specific || matches!(id, key::COMPRESSION_TYPE | key::GROUP_ID)) {
        mark(KeyMark::Hint);
    }

    if is_rejected_by_share_consumers(id) {
        mark(KeyMark::NotShareConsumer);
    }
    if is_java_only(id) {
        mark(KeyMark::Java);
    }
    if !is_scala_key(id) {
        mark(KeyMark::NotScala);
    }
}

/// Whether the key exists in `kafka.producer.ProducerConfig` or `kafka.consumer.ConsumerConfig` of 1.1.1.
fn is_scala_key(id: KeyId) -> bool {
    matches!(
        id,
        key::AUTO_COMMIT_INTERVAL_MS
            | key::AUTO_OFFSET_RESET
            | key::CLIENT_ID
            | key::EXCLUDE_INTERNAL_TOPICS
            | key::FETCH_MIN_BYTES
            | key::GROUP_ID
            | key::PARTITIONER_CLASS
            | key::PARTITION_ASSIGNMENT_STRATEGY
            | key::REQUEST_TIMEOUT_MS
            | key::RETRY_BACKOFF_MS
            | key::SEND_BUFFER_BYTES
    )
}

/// Whether the key is too generic to identify Kafka by itself: OAuth has a `client.id`, and any batch job a
/// `batch.size`.
fn is_generic_key(id: KeyId) -> bool {
    matches!(
        id,
        key::BATCH_SIZE
            | key::CLIENT_ID
            | key::COMPRESSION_TYPE
            | key::CONNECTIONS_MAX_IDLE_MS
            | key::GROUP_ID
            | key::GROUP_PROTOCOL
            | key::HEARTBEAT_INTERVAL_MS
            | key::METRIC_REPORTERS
            | key::RECEIVE_BUFFER_BYTES
            | key::RECONNECT_BACKOFF_MS
            | key::REQUEST_TIMEOUT_MS
            | key::RETRIES
            | key::RETRY_BACKOFF_MS
            | key::SECURITY_PROVIDERS
            | key::SEND_BUFFER_BYTES
            | key::SESSION_TIMEOUT_MS
            | key::TIMEOUT_MS
    ) || id.name().starts_with("ssl.")
}

/// Whether `ShareConsumerConfig` in 4.1.0 rejects the key.
fn is_rejected_by_share_consumers(id: KeyId) -> bool {
    matches!(
        id,
        key::AUTO_OFFSET_RESET
            | key::ENABLE_AUTO_COMMIT
            | key::GROUP_INSTANCE_ID
            | key::GROUP_PROTOCOL
            | key::GROUP_REMOTE_ASSIGNOR
            | key::HEARTBEAT_INTERVAL_MS
            | key::INTERCEPTOR_CLASSES
            | key::ISOLATION_LEVEL
            | key::PARTITION_ASSIGNMENT_STRATEGY
            | key::SESSION_TIMEOUT_MS
    )
}

fn is_java_only(id: KeyId) -> bool {
    matches!(
        id,
        key::BUFFER_MEMORY
            | key::DEFAULT_API_TIMEOUT_MS
            | key::FETCH_MAX_WAIT_MS
            | key::INTERCEPTOR_CLASSES
            | key::KEY_DESERIALIZER
            | key::KEY_SERIALIZER
            | key::MAX_BLOCK_MS
            | key::MAX_POLL_RECORDS
            | key::MAX_REQUEST_SIZE
            | key::METRIC_REPORTERS
            | key::PARTITIONER_CLASS
            | key::SASL_CLIENT_CALLBACK_HANDLER_CLASS
            | key::SASL_JAAS_CONFIG
            | key::SASL_LOGIN_CALLBACK_HANDLER_CLASS
            | key::SASL_LOGIN_CLASS
            | key::SSL_ENABLED_PROTOCOLS
            | key::SSL_KEYSTORE_TYPE
            | key::SSL_PROTOCOL
            | key::SSL_TRUSTSTORE_LOCATION
            | key::SSL_TRUSTSTORE_PASSWORD
            | key::SSL_TRUSTSTORE_TYPE
            | key::TRANSACTION_TWO_PHASE_COMMIT_ENABLE
            | key::VALUE_DESERIALIZER
            | key::VALUE_SERIALIZER
    )
}

fn mark_non_client_key(name: &str, value: &str, mut mark: impl FnMut(KeyMark)) {
    let first = name.split('.').next().unwrap_or(name);
    if Filter::PREFIXES.may_contain(first) {
        if let Some(&(prefix, prefix_mark)) =
            CLIENT_KEY_PREFIXES.iter().find(|(prefix, _)| name.starts_with(prefix))
            && mark_prefixed_key(prefix_mark, &name[prefix.len()..], &mut mark)
        {
            return;
        }
        if let Some(&(_, prefix_mark)) = PREFIXES.iter().find(|(prefix, _)| name.starts_with(prefix)) {
            mark(prefix_mark);
        }
    }

    if Filter::NAMES.may_contain(name)
        && let Ok(index) = NAMES.binary_search_by_key(&name, |&(listed, _)| listed)
    {
        mark(NAMES[index].1);
    }

    if name.ends_with(".bootstrap.servers") {
        mark(KeyMark::PrefixedBootstrap);
    }
    if name.as_bytes().contains(&b'>') && name.contains("->") {
        mark(KeyMark::Flow);
    }
    if is_kafka_env_var(name) {
        mark(KeyMark::Environment);
    }

    if name == "}" {
        mark(KeyMark::CloseBrace);
    } else if name.ends_with('{') || value.trim_ascii_end().ends_with('{') {
        mark(KeyMark::OpenBrace);
    }
}

/// Emits the marks of a prefixed client key. Returns `false` if `rest` is not a client key for that prefix.
fn mark_prefixed_key(prefix: KeyMark, rest: &str, mut mark: impl FnMut(KeyMark)) -> bool {
    let client = match prefix {
        KeyMark::ForProducer => Some(ClientType::Producer),
        KeyMark::ForConsumer => Some(ClientType::Consumer),
        KeyMark::ForAdmin => Some(ClientType::Admin),
        _ => None,
    };
    let id = KeyId::named(rest);
    match (client, id) {
        (Some(client), Some(id)) if id.is_known_to(client) => {
            mark(if is_generic_key(id) { KeyMark::Common } else { KeyMark::Distinctive });
        }
        (None, Some(_)) => {}
        // A key with a second prefix, such as `kafka.producer.acks`.
        (None, None) if KeyId::named(rest.split_once('.').map_or("", |(_, rest)| rest)).is_some() => {}
        _ => return false,
    }
    mark(prefix);
    true
}

/// Whether `name` is an environment variable that images convert to a setting, such as `KAFKA_…` or
/// `CONNECT_…`.
pub(super) fn is_kafka_env_var(name: &str) -> bool {
    ["KAFKA_", "CONNECT_", "SPRING_KAFKA_"].iter().any(|prefix| name.starts_with(prefix))
        && name.bytes().all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit() || byte == b'_')
}
