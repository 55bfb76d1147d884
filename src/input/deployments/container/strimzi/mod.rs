//! Reads the clients and brokers of Strimzi resources, and records the settings that the operator drops.
//!
//! One resource goes in, and a `Part` comes out for each broker cluster, worker, connector or client in its `spec`.
//! Start with `read_strimzi_resource` below. `reserved.rs` lists the keys that the operator drops, and `worker.rs`
//! adds the settings that it supplies.

mod reserved;
mod worker;

use self::reserved::{
    BRIDGE_CONSUMER_RESERVED, BRIDGE_PRODUCER_RESERVED, BROKER_RESERVED, CONNECTOR_RESERVED,
    MIRROR_CONSUMER_RESERVED, MIRROR_PRODUCER_RESERVED, NONE_RESERVED, ReservedKeys, WORKER_RESERVED,
};
pub(super) use self::worker::IDENTITY_FIELDS;
use super::Part;
use crate::{
    base::{
        source::Span,
        version::{Version, VersionSet, releases},
    },
    input::{
        document::{ClientKind, DeclaredReleases, FrameworkSetting, Host, SyntaxKind},
        syntax::tree::Node,
    },
};

/// The reason why a connector may have settings from a worker that was not identified.
const TEMPLATED_WORKER: &str = "a template names its worker";

/// Reads the clients and brokers that a Strimzi resource defines.
pub(super) fn read_strimzi_resource<'a>(
    kind: &str,
    root: &'a Node<'_>,
    has_node_pools: bool,
    defines_resources: bool,
) -> Vec<Part<'a>> {
    let Some(spec) = root.get("spec") else { return Vec::new() };
    let is_v1 = root.get("apiVersion").and_then(Node::text).is_some_and(|api| api.ends_with("/v1"));

    let mut parts = match kind {
        "Kafka" => spec
            .get("kafka")
            .map(|kafka| read_brokers(root, kafka, has_node_pools || is_v1))
            .into_iter()
            .collect(),
        "KafkaBridge" => read_bridge(root, spec, defines_resources),
        "KafkaConnect" => {
            let mut part = read_worker(spec).with_worker(root, root.metadata("name"));
            worker::apply_operator_defaults(&mut part, spec, is_v1);
            vec![part]
        }
        "KafkaConnector" => {
            let labels = ["strimzi.io/cluster", "eventstreams.ibm.com/cluster"];
            let label_map = root.metadata("labels");
            let worker =
                label_map.and_then(|label_map| labels.into_iter().find_map(|label| label_map.get(label)));
            let part = read_connector(spec, is_v1).with_worker(root, worker);
            let is_literal =
                |name: &str| name.chars().all(|next| next.is_ascii_alphanumeric() || "-.".contains(next));
            // The labels are empty if a template's helper supplies them.
            let is_known = worker.map_or_else(
                || label_map.is_none_or(|map| !map.members().is_empty()),
                |name| name.text().is_some_and(is_literal),
            );
            vec![if is_known { part } else { part.with_unseen_settings(TEMPLATED_WORKER) }]
        }
        "KafkaMirrorMaker" => read_legacy_mirror_maker(spec),
        "KafkaMirrorMaker2" => {
            let parts = read_mirror_maker2(spec, is_v1).into_iter();
            parts.map(|part| part.with_worker(root, root.metadata("name"))).collect()
        }
        _ => Vec::new(),
    };

    // The version of a connector is that of its plugin.
    if kind != "KafkaConnector" {
        let release = declared_release(spec, "spec.version");
        for part in parts.iter_mut().filter(|part| part.metadata.release.is_none()) {
            part.metadata.release.clone_from(&release);
        }
    }

    parts.retain(|part| part.count() > 0 || !part.problems.is_empty());
    parts
}

/// Returns the release in the `version` field, if it is known. `path` names that field in messages.
fn declared_release(node: &Node<'_>, path: &str) -> Option<DeclaredReleases> {
    let version = Version::parse(node.get("version")?.text()?)?;
    let releases = VersionSet::one(version);
    (!releases.is_empty()).then(|| DeclaredReleases { releases, because: format!("{path} {version}") })
}

/// The fields next to a resource's `config`, each with the Kafka key that it sets.
type Fields = [(&'static str, &'static str)];

/// The connector fields that become settings (`KafkaConnectorSpec`, Strimzi 0.45).
const CONNECTOR_FIELDS: [(&str, &str); 2] = [("class", "connector.class"), ("tasksMax", "tasks.max")];

/// The worker fields that become settings (`KafkaConnectSpec` and `KafkaMirrorMaker2TargetClusterSpec`,
/// Strimzi 0.49). Earlier versions have only `bootstrapServers`.
const WORKER_FIELDS: [(&str, &str); 5] = [
    ("bootstrapServers", "bootstrap.servers"),
    ("configStorageTopic", "config.storage.topic"),
    ("groupId", "group.id"),
    ("offsetStorageTopic", "offset.storage.topic"),
    ("statusStorageTopic", "status.storage.topic"),
];

/// Reads the settings in `config` and in the fields next to it. The operator drops reserved keys and keys
/// that conflict with a field (`asJson` of `AbstractConnectOperator`, 0.45, and
/// `extractAndRemoveValueFromConfig` of `KafkaConnectCluster`, 0.48).
fn read_config<'a>(
    reader: Option<ClientKind>,
    spec: &'a Node<'_>,
    reserved: &ReservedKeys,
    fields: &Fields,
) -> Part<'a> {
    let mut part = Part::new(Host::Strimzi, reader);
    let text = |node: &'a Node<'_>| node.text().map(str::trim);
    for member in spec.get("config").into_iter().flat_map(Node::members) {
        // A connector takes its name from the resource.
        if reader == Some(ClientKind::Connector) && member.name == "name" {
            part.report_dropped(member);
            continue;
        }

        let field = fields.iter().find(|(_, key)| *key == member.name);
        match field.and_then(|(field, _)| text(spec.get(field)?)) {
            // `KafkaConnectorConfiguration` drops it even if `tasksMax` is not set, which then means 1.
            None if reader == Some(ClientKind::Connector)
                && member.name == "tasks.max"
                && text(&member.value) != Some("1") =>
            {
                part.report_dropped(member);
            }
            None if reserved.allows(&member.name) => part.add_member(member),
            // The field has the same value, so nothing is lost.
            Some(field_value) if text(&member.value) == Some(field_value) => {}
            _ => part.report_dropped(member),
        }
    }
    part.add_fields(spec, fields);
    part
}

/// Reads a Connect worker. Its addresses and topics are separate fields, and the operator supplies its
/// security settings.
fn read_worker<'a>(spec: &'a Node<'_>) -> Part<'a> {
    let mut part = read_config(Some(ClientKind::Worker), spec, &WORKER_RESERVED, &WORKER_FIELDS)
        .with_external_settings();
    // A resource without an address is a patch, and the base may configure security.
    if spec.get("bootstrapServers").is_some() {
        worker::apply_security(&mut part, spec, &["", "producer.", "consumer.", "admin."]);
    }
    part
}

/// Reads a MirrorMaker 2 worker. Dropped security settings are not reported, because they still reach the
/// connectors (`KafkaMirrorMaker2Connectors`).
fn read_mirror_worker<'a>(cluster: &'a Node<'_>) -> Part<'a> {
    let mut part = read_worker(cluster);
    part.problems.retain(|problem| match &problem.kind {
        SyntaxKind::Dropped { key } => !["sasl.", "security", "ssl."].iter().any(|word| key.contains(word)),
        _ => true,
    });
    part
}

/// Reads a connector, whose class and task count are fields next to `config`.
fn read_connector<'a>(spec: &'a Node<'_>, is_v1: bool) -> Part<'a> {
    let reserved = if is_v1 || spec.get("version").is_some() { &CONNECTOR_RESERVED } else { &NONE_RESERVED };
    read_config(Some(ClientKind::Connector), spec, reserved, &CONNECTOR_FIELDS)
}

/// Reads the producer, consumer and admin client of a `KafkaBridge`. The operator supplies their broker
/// addresses and security settings.
fn read_bridge<'a>(root: &Node<'_>, spec: &'a Node<'_>, defines_resources: bool) -> Vec<Part<'a>> {
    let clients = [
        ("producer", ClientKind::Producer, BRIDGE_PRODUCER_RESERVED),
        ("consumer", ClientKind::Consumer, BRIDGE_CONSUMER_RESERVED),
        ("adminClient", ClientKind::Admin, BRIDGE_PRODUCER_RESERVED),
    ];

    let read_client = |(name, reader, reserved): (&str, ClientKind, ReservedKeys)| {
        let client = spec.get(name);
        let mut part = client.map_or_else(
            || Part::new(Host::Strimzi, Some(reader)),
            |client| read_config(Some(reader), client, &reserved, &[]),
        );

        let is_enabled = client.and_then(|client| client.get("enabled")?.text()) != Some("false");
        let has_defaults = part.count() == 0 && is_enabled && reader != ClientKind::Admin;
        if has_defaults && spec.get("bootstrapServers").is_some() && defines_resources {
            part.add_operator_address(root);
        }
        worker::apply_security(&mut part, spec, &[""]);
        part.with_broker_address(bootstrap_servers(spec))
    };
    clients.into_iter().map(read_client).collect()
}

/// Reads the consumer and producer of MirrorMaker 1, which have separate broker addresses.
fn read_legacy_mirror_maker<'a>(spec: &'a Node<'_>) -> Vec<Part<'a>> {
    let clients = [
        ("consumer", ClientKind::Consumer, MIRROR_CONSUMER_RESERVED),
        ("producer", ClientKind::Producer, MIRROR_PRODUCER_RESERVED),
    ];
    let read_client = |(name, reader, reserved): (&str, ClientKind, ReservedKeys)| {
        let client = spec.get(name)?;
        Some(read_config(Some(reader), client, &reserved, &[]).with_broker_address(bootstrap_servers(client)))
    };
    clients.into_iter().filter_map(read_client).collect()
}

/// Returns the `bootstrapServers` field, or an empty string if it is missing.
fn bootstrap_servers<'a>(spec: &'a Node<'_>) -> &'a str {
    spec.get("bootstrapServers").and_then(Node::text).unwrap_or_default()
}

/// Reads the worker, connectors and per-cluster settings of MirrorMaker 2. The worker's cluster is `target`
/// or, up to Strimzi 0.48, the one that `connectCluster` names.
fn read_mirror_maker2<'a>(spec: &'a Node<'_>, is_v1: bool) -> Vec<Part<'a>> {
    let connect_cluster = spec.get("connectCluster").and_then(Node::text);
    let cluster = |cluster: &'a Node<'_>| {
        let is_worker_cluster =
            connect_cluster.is_some() && cluster.get("alias").and_then(Node::text) == connect_cluster;
        if is_worker_cluster {
            let mut worker = read_mirror_worker(cluster);
            worker.metadata.container.elsewhere = mismatched_connect_cluster(spec);
            worker
        } else {
            // These settings only reach the clients that the connectors create themselves.
            let part = read_config(None, cluster, &NONE_RESERVED, &[]).with_external_settings();
            Part { is_unused: true, ..part }
        }
    };
    let mirrors = || spec.get("mirrors").into_iter().flat_map(Node::items);
    let connectors = ["sourceConnector", "checkpointConnector", "heartbeatConnector"];
    let target = spec.get("target").map(read_mirror_worker);
    let clusters = spec.get("clusters").into_iter().flat_map(Node::items).map(cluster);
    let sources = mirrors().filter_map(|mirror| mirror.get("source")).map(cluster);
    let connectors = mirrors().flat_map(|mirror| {
        connectors
            .into_iter()
            .filter_map(move |name| Some(read_mirror_connector(mirror, name, mirror.get(name)?, is_v1)))
    });
    target.into_iter().chain(clusters).chain(sources).chain(connectors).collect()
}

/// Returns the span of `connectCluster` if a mirror targets a different cluster (`validateConnectors`,
/// Strimzi 0.41 to 0.48).
fn mismatched_connect_cluster(spec: &Node<'_>) -> Option<Span> {
    let connect_cluster = spec.get("connectCluster")?;
    let address = |alias: &str| {
        let has_alias = |cluster: &&Node<'_>| cluster.get("alias").and_then(Node::text) == Some(alias);
        spec.get("clusters").into_iter().flat_map(Node::items).find(has_alias).map(bootstrap_servers)
    };
    let targets = spec.get("mirrors").into_iter().flat_map(Node::items);
    let mut targets = targets.filter_map(|mirror| mirror.get("targetCluster")?.text());
    let alias = connect_cluster.text()?;
    targets.any(|target| target != alias && address(target) != address(alias)).then_some(connect_cluster.span)
}

/// Reads one connector of a mirror. Its topic and group patterns are fields of the mirror.
fn read_mirror_connector<'a>(mirror: &'a Node<'_>, name: &str, spec: &'a Node<'_>, is_v1: bool) -> Part<'a> {
    let mut part = read_connector(spec, is_v1);
    let class = match name {
        "sourceConnector" => "org.apache.kafka.connect.mirror.MirrorSourceConnector",
        "checkpointConnector" => "org.apache.kafka.connect.mirror.MirrorCheckpointConnector",
        _ => "org.apache.kafka.connect.mirror.MirrorHeartbeatConnector",
    };
    part.add_default(FrameworkSetting::new(
        "connector.class",
        class,
        "set by the Strimzi operator",
        VersionSet::ALL,
    ));

    match name {
        "sourceConnector" => {
            part.add_fields(
                mirror,
                &[("topicsPattern", "topics"), ("topicsExcludePattern", "topics.exclude")],
            );
        }
        "checkpointConnector" => {
            part.add_fields(
                mirror,
                &[("groupsPattern", "groups"), ("groupsExcludePattern", "groups.exclude")],
            );
            let policy = |source: &Node<'_>| {
                source.get("config")?.get("replication.policy.class")?.text().map(Box::from)
            };
            let source = mirror.get("sourceConnector");
            part.metadata.container.policy = source.map(|source| policy(source).unwrap_or_default());
        }
        _ => {}
    }
    part
}

/// Reads the brokers of a `Kafka` resource, with the Service names by which clients reach them.
fn read_brokers<'a>(root: &'a Node<'_>, kafka: &'a Node<'_>, has_node_pools: bool) -> Part<'a> {
    let name = root.metadata("name").and_then(Node::text).unwrap_or_default();
    let mut part = read_config(Some(ClientKind::Broker), kafka, &BROKER_RESERVED, &[]);
    part.metadata.release = declared_release(kafka, "spec.kafka.version");

    // Node pools have their own replica counts. Kafka 4 always uses them.
    let is_kafka_4 = part
        .metadata
        .release
        .as_ref()
        .is_some_and(|declared| !declared.releases.intersection(releases!("4.0.0"..)).is_empty());
    let has_pools = has_node_pools
        || is_kafka_4
        || root.metadata("annotations").is_some_and(|annotations| {
            annotations.get("strimzi.io/node-pools").and_then(Node::text) == Some("enabled")
        });
    let replicas = if has_pools { None } else { kafka.get("replicas").and_then(Node::text) };
    part.metadata.container.nodes = replicas.and_then(|replicas| replicas.parse().ok()).unwrap_or_default();

    part.with_host_name(&format!("{name}-kafka-bootstrap")).with_host_name(&format!("{name}-kafka-brokers"))
}
