//! Settings that do not affect mirrored records, because the producer and the consumer of a flow receive only
//! those with the right prefix.

use std::collections::{HashMap, HashSet};

use super::key_parts::{KeyParts, MirrorKeyScope, known_clusters};
use crate::{
    analysis::rule::{
        definition::{Argument, FileRule},
        file_context::FileContext,
    },
    base::sort::sorted_unique,
    base::{
        text::join_and,
        version::{Version, VersionSet, release},
    },
    kafka::{ClientType, KeyId, key},
    model::framework::{Framework, FrameworkConfig},
};

/// The names of the clients that produce and consume a flow's mirrored records.
const RECORD_CLIENTS: [&str; 2] = ["task-producer", "source-consumer"];

/// Worker keys that are often set for a flow. `MirrorMakerConfig.workerConfig` gives a worker the settings of its
/// target cluster, and from the rest of the file only those about its storage.
const WORKER_KEYS: [&str; 6] = [
    "connector.client.config.override.policy",
    "exactly.once.source.support",
    "offset.flush.interval.ms",
    "offset.flush.timeout.ms",
    "scheduled.rebalance.max.delay.ms",
    "topic.creation.enable",
];

/// Keys for consumers that subscribe or commit. `MirrorSourceTask` assigns partitions and commits nothing.
const GROUP_KEYS: [KeyId; 8] = [
    key::AUTO_COMMIT_INTERVAL_MS,
    key::ENABLE_AUTO_COMMIT,
    key::EXCLUDE_INTERNAL_TOPICS,
    key::GROUP_INSTANCE_ID,
    key::GROUP_PROTOCOL,
    key::GROUP_REMOTE_ASSIGNOR,
    key::MAX_POLL_INTERVAL_MS,
    key::PARTITION_ASSIGNMENT_STRATEGY,
];

/// Reports settings that are intended for a flow's producer, consumer or workers, but reach none of them.
pub(in crate::analysis::rule) fn check_record_settings(cx: &mut FileContext<'_>) {
    let Some(clusters) = known_clusters(cx.file) else { return };
    let flows = &cx.file.frameworks;
    for version in cx.releases.iter().rev() {
        let received: HashMap<usize, KeyId> =
            flows.iter().flat_map(|flow| flow.entries_for_clients(&RECORD_CLIENTS, version)).collect();
        let received_keys: HashSet<&str> = received.values().map(|key| key.name()).collect();
        for entry in cx.file.client.entries().filter(|entry| !received.contains_key(&entry.index)) {
            let parts = KeyParts::of(entry.key, &clusters);
            // A key that is also set with the right prefix is just a copy.
            if received_keys.contains(parts.name) {
                continue;
            }
            let ends = flows.iter().filter_map(FrameworkConfig::flow_clusters);
            let intended = sorted_unique(ends.flat_map(|flow| intended_keys(&parts, flow, version)));
            if !intended.is_empty() {
                cx.report_at(FileRule::KeyMissesMirroredRecords, entry)
                    .only_on(VersionSet::one(version))
                    .arg(Argument::Meant, join_and(&intended));
            }
        }
    }
}

/// Returns the correctly prefixed keys that would apply a setting to a flow. Empty if the setting is not
/// intended for that flow.
fn intended_keys(parts: &KeyParts<'_>, (source, target): (&str, &str), version: Version) -> Vec<String> {
    let name = parts.name;
    let is_for_flow = parts.scope == MirrorKeyScope::Flow(source, target);
    if parts.client.is_none() && WORKER_KEYS.contains(&name) {
        let is_read = Framework::Distributed.releases_of(name).contains(version);
        let is_missed = is_read && (is_for_flow || parts.scope == MirrorKeyScope::File);
        return if is_missed { vec![format!("{target}.{name}")] } else { Vec::new() };
    }

    let key = KeyId::named(name).filter(|key| !GROUP_KEYS.contains(key));
    let client = key.and_then(|key| {
        parts.client.or_else(|| sole_client_for_key(key)).filter(|client| key.is_known_to(*client))
    });
    let (client, cluster, side, flow_prefix) = match client {
        Some(client @ ClientType::Producer) => (client, target, "target", "producer.override."),
        Some(client @ ClientType::Consumer) => (client, source, "source", "consumer."),
        Some(ClientType::Admin) if parts.scope == MirrorKeyScope::File => {
            return [source, target].map(|cluster| format!("{cluster}.admin.{name}")).into();
        }
        _ => return Vec::new(),
    };

    // `MirrorMakerConfig.connectorBaseConfig` passes on a cluster's consumer settings from 2.8.0.
    let reads_cluster = client == ClientType::Producer || version >= release!("2.8.0");
    // A setting for a cluster's clients is correct, if only for the internal topics.
    let is_correct = reads_cluster && parts.client.is_some() && !parts.is_override;
    let is_intended = match parts.scope {
        MirrorKeyScope::File => true,
        MirrorKeyScope::Cluster(alias) => alias == cluster && !is_correct,
        MirrorKeyScope::Flow(..) => is_for_flow,
    };
    if !is_intended || parts.side.is_some_and(|specified| specified != side) {
        Vec::new()
    } else if is_for_flow || !reads_cluster {
        vec![format!("{source}->{target}.{flow_prefix}{name}")]
    } else {
        vec![format!("{cluster}.{}{name}", client.prefix())]
    }
}

/// Returns the client (producer or consumer) that an unprefixed key is specific to, or `None` if the key is
/// shared.
fn sole_client_for_key(key: KeyId) -> Option<ClientType> {
    let is_shared = key.is_known_to(ClientType::Admin)
        || key == key::INTERCEPTOR_CLASSES
        || Framework::Distributed.has_key(key.name());
    (!is_shared).then(|| key.producer_or_consumer())
}
