//! Finds every client, worker and broker in a YAML file, and links clients to their brokers and workers.

use std::collections::{HashMap, HashSet};

use super::{
    Part,
    application_maps::find_config_maps,
    compose::read_compose_services,
    connect_clusters::report_shared_groups,
    environment::find_environments,
    kubernetes::{ManifestContext, has_kafka_service, read_manifest},
    neighbours::{Neighbours, NoNeighbours},
};
use crate::{
    base::source::Span,
    input::{
        document::{ClientKind, Host, Limit},
        syntax::tree::{MergeTags, Node},
    },
};

const SETTINGS: Limit = Limit::new(262_144, "settings in one YAML file");

/// Finds the clients, workers and brokers of a file without reading any other file.
pub(crate) fn find_clients<'a>(documents: &'a [Node<'_>]) -> Vec<Part<'a>> {
    find_clients_with_neighbours(documents, &MergeTags::new(), &NoNeighbours)
}

/// Like [`find_clients`], with access to the files that this one refers to.
pub(crate) fn find_clients_with_neighbours<'a>(
    documents: &'a [Node<'_>],
    tags: &MergeTags,
    neighbours: &dyn Neighbours,
) -> Vec<Part<'a>> {
    let context = ManifestContext::of(documents, neighbours);
    let mut parts: Vec<Part<'a>> = Vec::new();
    let mut settings: usize = 0;
    for document in documents {
        // YAML aliases can expand a small file enormously.
        let counts = [(SETTINGS, settings), (Limit::CLIENTS, parts.len())];
        if let Some((limit, _)) = counts.into_iter().find(|(limit, count)| *count > limit.max) {
            parts.push(Part::unchecked(limit.exceeded().at(Span::at(document.span.start))));
            break;
        }

        let is_manifest_or_compose = ["kind", "services"].iter().any(|name| document.get(name).is_some());
        let inferred = (!is_manifest_or_compose)
            .then(|| find_environments(document).into_iter().chain(find_config_maps(document)));
        let declared = read_manifest(document, &context)
            .into_iter()
            .chain(read_compose_services(document, tags, neighbours));
        for part in declared.chain(inferred.into_iter().flatten()) {
            settings += part.count();
            parts.push(part);
        }
    }

    report_shared_groups(&mut parts, || neighbours.earlier_connect_clusters());
    copy_releases_to_mounted_files(&mut parts);
    drop_loaded_config_maps(&mut parts);
    drop_duplicate_parts(&mut parts);

    // Applications go last: each expands to several clients, which would shift the indices of brokers.
    parts.sort_by_key(|part| part.metadata.reader == Some(ClientKind::Application));
    link_clients_to_brokers(&mut parts);
    propagate_broker_counts(&mut parts);
    link_connectors_to_workers(&mut parts);

    let has_service = has_kafka_service(documents);
    for part in &mut parts {
        part.metadata.container.has_port_of_service &= has_service;
    }
    parts
}

/// Gives a mounted worker file the release of the image that runs it.
fn copy_releases_to_mounted_files(parts: &mut [Part<'_>]) {
    let release = |part: &Part<'_>| {
        let file = part.mounts.as_ref()?.files.first().filter(|file| file.manifest.is_none())?;
        Some((file.text.span(), part.metadata.release.clone()?))
    };
    let releases: HashMap<_, _> = parts.iter().filter_map(release).collect();
    for part in parts {
        if let Some(release) = part.text.as_ref().and_then(|text| releases.get(&text.span())) {
            part.metadata.release = Some(release.clone());
        }
    }
}

/// Copies the number of brokers in each cluster to the clients that connect to it.
fn propagate_broker_counts(parts: &mut [Part<'_>]) {
    let nodes: Vec<usize> = parts.iter().map(|part| part.metadata.container.nodes).collect();
    for part in parts.iter_mut().filter(|part| part.metadata.reader != Some(ClientKind::Broker)) {
        let cluster_sizes = part.metadata.brokers.iter().filter_map(|broker| nodes.get(*broker));
        part.metadata.container.nodes = cluster_sizes.max().copied().unwrap_or_default();
    }
}

/// Drops the ConfigMaps that a workload in the same file loads. They are checked as part of the workload,
/// whose image is known.
fn drop_loaded_config_maps(parts: &mut Vec<Part<'_>>) {
    let workloads = parts.iter().filter(|part| part.metadata.host == Some(Host::Kubernetes));
    let local_variables =
        workloads.flat_map(|part| part.environment.variables()).filter(|variable| variable.file.is_none());
    let loaded_spans: HashSet<Span> = local_variables.map(|variable| variable.name_span).collect();
    let is_loaded = |part: &Part<'_>| {
        part.settings.first().is_some_and(|setting| loaded_spans.contains(&setting.key_span))
    };
    parts.retain(|part| part.metadata.host == Some(Host::Kubernetes) || !is_loaded(part));
}

/// Keeps only one of the services that share a YAML anchor and interpret its settings in the same way.
fn drop_duplicate_parts(parts: &mut Vec<Part<'_>>) {
    let mut seen = HashSet::new();
    parts.retain(|part| {
        let spans: Vec<(Span, Span)> =
            part.settings.iter().map(|setting| (setting.key_span, setting.value_span)).collect();
        let release = part.metadata.release.as_ref().map(|declared| declared.because.clone());
        let foreign = part
            .environment
            .variables()
            .filter_map(|variable| Some((variable.file_span()?, variable.text())));
        let foreign: Vec<_> =
            foreign.map(|(at, value)| (at.source.name().to_owned(), at.span, value.to_owned())).collect();

        // Brokers are never duplicates, because each has its own host names.
        part.metadata.reader == Some(ClientKind::Broker)
            || part.settings.is_empty()
            || part.is_checked_elsewhere
            || part.mounts.is_some()
            || seen.insert((
                spans,
                foreign,
                part.replicas,
                part.module.clone(),
                part.metadata.reader,
                release,
                part.metadata.is_completed,
            ))
    });
}

fn is_broker(part: &Part<'_>) -> bool {
    part.metadata.reader == Some(ClientKind::Broker)
}

/// Maps each host name to the indices of the brokers reachable under it.
pub(super) fn brokers_by_host<'p, 'a: 'p>(
    parts: impl Iterator<Item = &'p Part<'a>>,
) -> HashMap<String, Vec<usize>> {
    let mut brokers: HashMap<String, Vec<usize>> = HashMap::new();
    for (index, part) in parts.enumerate().filter(|(_, part)| is_broker(part)) {
        for name in &part.host_names {
            let indices = brokers.entry(name.clone()).or_default();
            if indices.last() != Some(&index) {
                indices.push(index);
            }
        }
    }
    brokers
}

/// Links each client to the brokers in the file that it connects to.
fn link_clients_to_brokers(parts: &mut [Part<'_>]) {
    let brokers = brokers_by_host(parts.iter());
    for part in parts.iter_mut().filter(|part| !brokers.is_empty() && !is_broker(part)) {
        let addresses = part.value("bootstrap.servers").unwrap_or(&part.address);
        let mut indices: Vec<usize> = addresses
            .split(',')
            .filter_map(|address| brokers.get(short_host_name(address)))
            .flatten()
            .copied()
            .collect();
        indices.sort_unstable();
        indices.dedup();
        part.metadata.brokers = indices;
    }
}

/// Copies the release and the brokers of each worker to the connectors that it runs.
fn link_connectors_to_workers(parts: &mut [Part<'_>]) {
    let workers = parts.iter().filter(|part| part.metadata.reader == Some(ClientKind::Worker));
    let workers: HashMap<_, _> =
        workers.filter_map(|part| Some((part.worker.clone()?, part.metadata.clone()))).collect();
    for part in parts.iter_mut().filter(|part| part.metadata.reader == Some(ClientKind::Connector)) {
        let Some(worker) = part.worker.as_ref().and_then(|worker| workers.get(worker)) else { continue };
        part.metadata.brokers.clone_from(&worker.brokers);
        part.metadata.release = part.metadata.release.take().or_else(|| worker.release.clone());
    }
}

/// Returns the first label of the host name: `kafka` for `PLAINTEXT://kafka.shop.svc:9092`.
fn short_host_name(address: &str) -> &str {
    let address = address.rsplit("://").next().unwrap_or_default().trim();
    address.split([':', '.']).next().unwrap_or_default()
}
