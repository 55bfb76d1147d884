//! Counts the brokers of each cluster that a Compose file defines completely.

use std::collections::{HashMap, HashSet};

use crate::input::{deployments::container::Part, document::ClientKind};

/// The keys that list a broker's controllers or `ZooKeeper` servers, and so identify its cluster.
const QUORUM_KEYS: [&str; 3] =
    ["zookeeper.connect", "controller.quorum.voters", "controller.quorum.bootstrap.servers"];

/// Records the cluster size on each broker, provided that all controllers and `ZooKeeper` servers run in this
/// project. An external one may serve more brokers.
///
/// `services` has the host names of all services. If `is_ensemble` is set, brokers of one cluster may use
/// different `ZooKeeper` servers. The services in `on_host` use the host's network, so they share
/// `localhost`.
pub(super) fn count_brokers(
    parts: &mut [Part<'_>],
    services: &HashSet<&str>,
    on_host: &HashSet<&str>,
    is_ensemble: bool,
) {
    let mut brokers = HashMap::new();
    let mut clusters: HashMap<String, usize> = HashMap::new();
    for (index, part) in
        parts.iter().enumerate().filter(|(_, part)| part.metadata.reader == Some(ClientKind::Broker))
    {
        let quorum = QUORUM_KEYS.iter().find_map(|key| part.value(key)).unwrap_or_default();
        let mut hosts = quorum.split(',').map(short_host_name).filter(|host| !host.is_empty()).peekable();
        let shares_localhost = part.host_names.iter().any(|name| on_host.contains(name.as_str()));
        let is_standalone = !shares_localhost && hosts.peek().is_some() && hosts.clone().all(is_localhost);
        if part.metadata.is_completed || !hosts.all(|host| services.contains(host) || is_localhost(host)) {
            return;
        }

        let cluster = match (is_standalone, part.value("zookeeper.connect")) {
            (true, _) => part.host_names.first().cloned().unwrap_or_default(),
            (false, Some(_)) if is_ensemble => String::new(),
            _ => quorum.to_owned(),
        };
        let is_broker = part.value("process.roles").is_none_or(|roles| roles.trim() != "controller");
        *clusters.entry(cluster.clone()).or_default() += usize::from(is_broker);
        brokers.insert(index, cluster);
    }

    for (index, cluster) in brokers {
        parts[index].metadata.container.nodes = clusters[&cluster];
    }
}

/// Returns the first label of the host name: `zoo` for `zoo:2181/kafka` or `1@zoo:9093`.
fn short_host_name(address: &str) -> &str {
    let address = address.rsplit('@').next().unwrap_or_default().trim();
    address.split([':', '.', '/']).next().unwrap_or_default()
}

/// Whether `host` is the first label of `localhost`, `127.0.0.1` or `0.0.0.0`.
fn is_localhost(host: &str) -> bool {
    matches!(host, "localhost" | "127" | "0")
}
