//! The documents of a file → every client, worker and broker in it, and which of them talk to each other.

use std::collections::{HashMap, HashSet};

use super::{
    Node, Part,
    compose::{MergeTags, compose},
    connect_clusters::report_shared_groups,
    environment::elsewhere,
    kubernetes::{Held, has_service_kafka, kubernetes},
    neighbours::{Neighbours, NoNeighbours},
    own_maps::handed_on,
};
use crate::{
    base::source::Span,
    input::document::{Host, Limit, Reader},
};

const SETTINGS: Limit = Limit::new(262_144, "settings in one YAML file");

/// The clients, workers and brokers of a file that is read on its own.
pub(crate) fn clients_alone<'a>(documents: &'a [Node<'_>]) -> Vec<Part<'a>> {
    clients_among(documents, &MergeTags::new(), &NoNeighbours)
}

/// Like [`clients_alone`], with access to the files that this one refers to.
pub(crate) fn clients_among<'a>(
    documents: &'a [Node<'_>],
    tags: &MergeTags,
    neighbours: &dyn Neighbours,
) -> Vec<Part<'a>> {
    let held = Held::of(documents, neighbours);
    let (mut parts, mut settings): (Vec<Part<'a>>, usize) = (Vec::new(), 0);
    for document in documents {
        // Aliases can make much of little.
        let counts = [(SETTINGS, settings), (Limit::CLIENTS, parts.len())];
        if let Some((limit, _)) = counts.into_iter().find(|(limit, count)| *count > limit.max) {
            parts.push(Part::unchecked(limit.exceeded().at(Span::at(document.span.start))));
            break;
        }
        let is_known = ["kind", "services"].iter().any(|name| document.get(name).is_some());
        let others = (!is_known).then(|| elsewhere(document).into_iter().chain(handed_on(document)));
        let found = kubernetes(document, &held).into_iter().chain(compose(document, tags, neighbours));
        parts.extend(found.chain(others.into_iter().flatten()).inspect(|part| settings += part.count()));
    }
    report_shared_groups(&mut parts, || neighbours.earlier_connect_clusters());
    drop_taken(&mut parts);
    drop_repeated(&mut parts);
    // Of an application several clients are made, and others know brokers by their place.
    parts.sort_by_key(|part| part.place.reader == Some(Reader::Application));
    tell_brokers(&mut parts);
    count_brokers(&mut parts);
    tell_workers(&mut parts);
    let has_service = has_service_kafka(documents);
    for part in &mut parts {
        part.place.container.has_port_of_service &= has_service;
    }
    parts
}

/// Tells those that talk to brokers how many there are.
fn count_brokers(parts: &mut [Part<'_>]) {
    let nodes: Vec<usize> = parts.iter().map(|part| part.place.container.nodes).collect();
    for part in parts.iter_mut().filter(|part| part.place.reader != Some(Reader::Broker)) {
        let of_its_brokers = part.place.brokers.iter().filter_map(|broker| nodes.get(*broker));
        part.place.container.nodes = of_its_brokers.max().copied().unwrap_or_default();
    }
}

/// What a workload takes of a ConfigMap of the same file is judged there, where the image is known.
fn drop_taken(parts: &mut Vec<Part<'_>>) {
    let of_workloads = parts.iter().filter(|part| Host::Kubernetes.holds(&part.place));
    let own =
        of_workloads.flat_map(|part| part.environment.variables()).filter(|variable| variable.file.is_none());
    let taken: HashSet<Span> = own.map(|variable| variable.name_span).collect();
    let is_taken =
        |part: &Part<'_>| part.settings.first().is_some_and(|setting| taken.contains(&setting.key_span));
    parts.retain(|part| Host::Kubernetes.holds(&part.place) || !is_taken(part));
}

/// What several services are given by the same anchor is judged once for all that read it alike.
fn drop_repeated(parts: &mut Vec<Part<'_>>) {
    let mut known = HashSet::new();
    parts.retain(|part| {
        let spans: Vec<(Span, Span)> =
            part.settings.iter().map(|setting| (setting.key_span, setting.value_span)).collect();
        let release = part.place.release.as_ref().map(|named| named.because.clone());
        let foreign = part
            .environment
            .variables()
            .filter_map(|variable| Some((variable.file_span()?, variable.text())));
        let foreign: Vec<_> =
            foreign.map(|(at, value)| (at.source.name().to_owned(), at.span, value.to_owned())).collect();
        // A broker is reached under names of its own.
        part.place.reader == Some(Reader::Broker)
            || part.settings.is_empty()
            || part.is_checked_elsewhere
            || known.insert((
                spans,
                foreign,
                part.replicas,
                part.module.clone(),
                part.place.reader,
                release,
                part.place.is_completed,
            ))
    });
}

/// So many brokers of a cluster tell what is known of all.
pub(super) const MOST_BROKERS: usize = 16;

fn is_broker(part: &Part<'_>) -> bool {
    part.place.reader == Some(Reader::Broker)
}

/// The indices of the brokers that each host name reaches.
pub(super) fn brokers_by_host<'p, 'a: 'p>(
    parts: impl Iterator<Item = &'p Part<'a>>,
) -> HashMap<String, Vec<usize>> {
    let mut brokers: HashMap<String, Vec<usize>> = HashMap::new();
    for (index, part) in parts.enumerate().filter(|(_, part)| is_broker(part)) {
        for name in &part.names {
            let known = brokers.entry(name.clone()).or_default();
            known.extend((known.len() < MOST_BROKERS && known.last() != Some(&index)).then_some(index));
        }
    }
    brokers
}

/// Tells each client which brokers of the file it talks to.
fn tell_brokers(parts: &mut [Part<'_>]) {
    let brokers = brokers_by_host(parts.iter());
    for part in parts.iter_mut().filter(|part| !brokers.is_empty() && !is_broker(part)) {
        let addresses = part.value("bootstrap.servers").unwrap_or(&part.address);
        let mut meant: Vec<usize> = addresses
            .split(',')
            .filter_map(|address| brokers.get(host(address)))
            .flatten()
            .copied()
            .collect();
        meant.sort_unstable();
        meant.dedup();
        meant.truncate(MOST_BROKERS);
        part.place.brokers = meant;
    }
}

/// Tells each connector what is known of the worker that runs it: its release, and its brokers.
fn tell_workers(parts: &mut [Part<'_>]) {
    let workers = parts.iter().filter(|part| part.place.reader == Some(Reader::Worker));
    let workers: HashMap<_, _> =
        workers.filter_map(|part| Some((part.worker.clone()?, part.place.clone()))).collect();
    for part in parts.iter_mut().filter(|part| part.place.reader == Some(Reader::Connector)) {
        let Some(worker) = part.worker.as_ref().and_then(|worker| workers.get(worker)) else { continue };
        part.place.brokers.clone_from(&worker.brokers);
        part.place.release = part.place.release.take().or_else(|| worker.release.clone());
    }
}

/// `kafka` of `PLAINTEXT://kafka.shop.svc:9092`.
fn host(address: &str) -> &str {
    let address = address.rsplit("://").next().unwrap_or_default().trim();
    address.split([':', '.']).next().unwrap_or_default()
}
