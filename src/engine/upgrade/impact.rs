//! One-line descriptions of the behaviour that each key controls, used to explain a changed value.

use crate::kafka::{KeyId, key};

/// The impact of each key whose effective value changes between releases, the most important first.
const IMPACTS: &[(KeyId, &str)] = &[
    (key::ACKS, "which replicas must acknowledge a record"),
    (key::ENABLE_IDEMPOTENCE, "whether the broker discards duplicates from retries"),
    (key::RETRIES, "how often a failed request is retried within the delivery timeout"),
    (key::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, "how many requests can overtake a retry"),
    (key::DELIVERY_TIMEOUT_MS, "when an unacknowledged record fails"),
    (key::ENABLE_AUTO_COMMIT, "whether offsets are committed periodically, regardless of processing"),
    (key::GROUP_ID, "without a group no offsets are committed, and subscribe() fails"),
    (key::SSL_ENDPOINT_IDENTIFICATION_ALGORITHM, "whether the certificate must match the broker's hostname"),
    (key::SESSION_TIMEOUT_MS, "how long until a dead consumer's partitions are reassigned"),
    (key::MAX_POLL_INTERVAL_MS, "how long processing may take before the partitions are reassigned"),
    (key::MAX_POLL_RECORDS, "how many records one poll() returns"),
    (
        key::PARTITION_ASSIGNMENT_STRATEGY,
        "which assignors the group can choose; all members must have one in common",
    ),
    (key::PARTITIONER_CLASS, "which partition a record without a key goes to"),
    (key::LINGER_MS, "how long a batch waits for more records"),
    (key::REQUEST_TIMEOUT_MS, "how long the client waits for a response"),
    (key::MAX_BLOCK_MS, "how long send() may block"),
    (key::DEFAULT_API_TIMEOUT_MS, "the total time allowed for an API call"),
    (key::FETCH_MIN_BYTES, "how much data the broker collects before responding to a fetch"),
    (key::FETCH_MAX_BYTES, "the maximum size of a fetch response"),
    (key::EXCLUDE_INTERNAL_TOPICS, "whether pattern subscriptions exclude internal topics"),
    (key::CLIENT_DNS_LOOKUP, "whether the client tries all IP addresses of a host or only one"),
    (
        key::METADATA_RECOVERY_STRATEGY,
        "whether the client returns to bootstrap.servers when no known broker responds",
    ),
    (
        key::METADATA_RECOVERY_REBOOTSTRAP_TRIGGER_MS,
        "how long brokers may be unavailable before the client returns to bootstrap.servers",
    ),
    (key::RECONNECT_BACKOFF_MAX_MS, "the maximum backoff between connection attempts"),
    (key::RETRY_BACKOFF_MAX_MS, "the maximum backoff between retries"),
    (
        key::SOCKET_CONNECTION_SETUP_TIMEOUT_MS,
        "the initial connection timeout; before 2.7.0 the operating system decided (127 s on Linux)",
    ),
    (key::SOCKET_CONNECTION_SETUP_TIMEOUT_MAX_MS, "the maximum connection timeout"),
    (key::SSL_PROTOCOL, "the newest TLS version used"),
    (key::SSL_ENABLED_PROTOCOLS, "the TLS versions offered; the broker must accept one of them"),
    (key::ENABLE_METRICS_PUSH, "whether the client sends its metrics to brokers that request them"),
    (
        key::METADATA_CLUSTER_CHECK_ENABLE,
        "whether a broker can reject a connection intended for another broker",
    ),
    (key::METRIC_REPORTERS, "where client metrics are reported"),
    (key::RECEIVE_BUFFER_BYTES, "the socket buffer size"),
    (key::BATCH_SIZE, "the batch size in bytes"),
    (key::BUFFER_MEMORY_ALLOCATION_STRATEGY, "how much memory a new batch allocates"),
    (key::CLIENT_ID, "identifies the client in metrics, logs and quotas"),
];

/// Returns a one-line description of the behaviour that `key` controls.
pub(super) fn impact_of(key: KeyId) -> Option<&'static str> {
    IMPACTS.iter().find(|(known, _)| *known == key.java_or_self()).map(|(_, why)| *why)
}

/// Returns the sort position of `key` by impact. Lower is more important.
pub(super) fn impact_rank(key: KeyId) -> usize {
    IMPACTS.iter().position(|(known, _)| *known == key.java_or_self()).unwrap_or(IMPACTS.len())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        kafka::{ClientType, Default},
        model::effective::are_equivalent,
    };

    #[test]
    fn every_changed_default_has_an_impact_description() {
        for key in KeyId::all() {
            for client in ClientType::ALL {
                let defaults: Vec<Default> =
                    key.definitions(client).iter().map(|definition| definition.default).collect();
                let changes = defaults.windows(2).any(|pair| {
                    let known = !pair.contains(&Default::Required) && pair[0] != pair[1];
                    known && !are_equivalent(key, &pair[0].value(), &pair[1].value())
                });
                assert!(!changes || impact_of(key).is_some(), "{key:?}");
            }
        }
    }
}
