//! Finds `KafkaConnect` resources that share a group or a storage topic on one Kafka cluster.

use std::collections::HashMap;

use super::{
    Part,
    resources::resources,
    strimzi::{IDENTITY_FIELDS, read_strimzi_resource},
};
use crate::{
    base::{rule_id, source::Source},
    input::{
        client::Problem,
        document::{ClientKind, Host},
        syntax::tree::Node,
    },
};

/// A Connect cluster, with the group id and storage topics that it must not share with another.
#[derive(Clone)]
pub(crate) struct ConnectCluster {
    name: String,
    claims: Vec<Claim>,
    /// The file that defines the cluster, or `None` for the current file.
    source: Option<Source>,
}

/// A group id or storage topic that a Connect cluster uses on one Kafka cluster.
#[derive(Clone, PartialEq, Eq, Hash)]
struct Claim {
    namespace: String,
    brokers: String,
    key: &'static str,
    value: String,
}

impl ConnectCluster {
    pub(crate) fn find_all(documents: &[Node<'_>], source: &Source) -> Vec<Self> {
        let is_connect = |root: &&Node<'_>| root.get("kind").and_then(Node::text) == Some("KafkaConnect");
        let workers = documents
            .iter()
            .flat_map(resources)
            .filter(is_connect)
            .flat_map(|root| read_strimzi_resource("KafkaConnect", root, false, false));
        workers
            .filter_map(|worker| Some(Self { source: Some(source.clone()), ..Self::of(&worker)? }))
            .collect()
    }

    fn of(worker: &Part<'_>) -> Option<Self> {
        if worker.metadata.reader != Some(ClientKind::Worker) {
            return None;
        }
        let (namespace, name) = worker.worker.as_ref()?;
        let brokers = worker.value("bootstrap.servers")?;

        let claims = IDENTITY_FIELDS.into_iter().filter_map(|(_, key, _)| {
            let default = || worker.metadata.given.iter().find(|supplied| supplied.key == key);
            let value = worker.value(key).or_else(|| Some(&*default()?.value))?.to_owned();
            Some(Claim { namespace: namespace.clone(), brokers: brokers.to_owned(), key, value })
        });
        Some(Self { name: name.clone(), claims: claims.collect(), source: None })
    }
}

/// Reports each resource that clashes with an earlier one, in the same file or in `earlier_files`.
pub(super) fn report_shared_groups(
    parts: &mut [Part<'_>],
    earlier_files: impl FnOnce() -> Vec<ConnectCluster>,
) {
    let local_clusters: Vec<_> =
        parts.iter_mut().filter_map(|part| Some((ConnectCluster::of(part)?, part))).collect();
    let mut owners: HashMap<Claim, ConnectCluster> = HashMap::new();
    let mut register = |cluster: &ConnectCluster| {
        let clashes = cluster.claims.iter().filter_map(|claim| {
            let first = owners.entry(claim.clone()).or_insert_with(|| cluster.clone());
            (first.name != cluster.name).then(|| (claim.key, first.clone()))
        });
        clashes.collect::<Vec<_>>()
    };

    if local_clusters.iter().any(|(_, part)| part.metadata.host == Some(Host::Strimzi)) {
        for cluster in earlier_files() {
            register(&cluster);
        }
    }

    for (cluster, part) in local_clusters {
        let Some((key, first)) = register(&cluster).into_iter().next() else { continue };
        let setting = |key: &str| part.settings.iter().rfind(|setting| setting.key == key);
        let Some(at) = setting(key).or_else(|| setting("bootstrap.servers")) else { continue };

        let file = first.source.as_ref().map_or_default(|source| format!(" in {}", source.file_name()));
        let problem = Problem::new(rule_id::CONNECT_CLUSTERS_SHARE_GROUP, key)
            .with_span(at.key_span.cover(at.value_span))
            .variant(if key == "group.id" { "group" } else { "topic" });
        part.client_problems
            .push(problem.with_arg("owner", &cluster.name).with_arg("part", format!("{}{file}", first.name)));
        part.depends_on.extend(first.source);
    }
}
