//! Finds the workers, brokers and applications among the services of a Compose file.

use std::{
    cell::LazyCell,
    collections::{HashMap, HashSet},
};

use super::{
    clusters::count_brokers,
    file::{ComposeFile, Service, VARIABLES},
    include::Includes,
    project::ComposeProject,
};
use crate::{
    base::sort::sorted_unique,
    input::{
        deployments::container::{
            Part,
            environment::ContainerSpec,
            neighbours::{Companion, Neighbours},
        },
        document::{ClientKind, GapKind},
        syntax::tree::{MergeTags, Node},
    },
};

pub(in crate::input::deployments::container) fn read_compose_services<'a>(
    root: &Node<'_>,
    tags: &MergeTags,
    neighbours: &dyn Neighbours,
) -> Vec<Part<'a>> {
    let file = ComposeFile::new(root, tags, neighbours.directory(), None);
    if file.services.is_empty() && file.includes.is_empty() {
        return Vec::new();
    }

    let companion = neighbours.companion();
    let completes = |base: &ComposeFile| {
        file.services.iter().any(|service| service.is_partial() && base.service(&service.name).is_some())
    };
    let (files, is_overlay): (Vec<&ComposeFile>, bool) = match &companion {
        Some(Companion::Override(upper)) => (vec![&file, upper], false),
        Some(Companion::Base(base)) => (vec![base, &file], false),
        Some(Companion::PossibleBase(base)) if completes(base) => (vec![base, &file], true),
        _ => (vec![&file], false),
    };

    let project = ComposeProject::new(neighbours);
    let mut includes = Includes::default();
    let services = project
        .merged_services(&files.iter().map(|file| includes.expand(file, &project)).collect::<Vec<_>>());

    // An include leaves out the override file, so the two are also checked as a project.
    let is_included = || {
        !includes.is_circular
            && !matches!(companion, Some(Companion::Override(_)))
            && neighbours.is_included()
    };
    let is_included = LazyCell::new(is_included);

    let mut containers: Vec<ContainerSpec> =
        services.iter().map(|service| project.container(service)).collect();
    let parents = file.services.iter().filter_map(|service| service.extends.as_ref());
    let parents: HashSet<&String> =
        parents.filter(|(file, _)| file.is_none()).map(|(_, name)| name).collect();
    let mut parts = Vec::new();
    for (service, container) in services.iter().zip(&mut containers) {
        // Further `-f` files may follow an overlay, and a parent may exist only to be extended.
        container.is_partial |= is_overlay || parents.contains(&service.name);
        container.link(&service.name, services.len() == 1, neighbours);
        for mut part in container.parts() {
            part.host_names = host_names(service).map(str::to_owned).collect();
            let is_only_in_base = is_overlay && service.site.is_none();
            part.is_checked_elsewhere |= matches!(companion, Some(Companion::Base(_)))
                || is_only_in_base
                || *is_included
                || neighbours.is_extended(&service.name);
            parts.push(part);
        }
    }
    record_broker_ports(&mut parts, &services, &containers);

    let mut variables = containers.iter().flat_map(|container| container.environment.variables());
    let is_ensemble =
        variables.any(|variable| matches!(&*variable.name, "ZOOKEEPER_SERVERS" | "ZOO_SERVERS"));
    let on_host = services.iter().filter(|service| service.network_mode.as_deref() == Some("host"));
    let on_host = on_host.flat_map(host_names).collect();
    let hosts: HashSet<&str> = services.iter().flat_map(host_names).collect();
    // Otherwise a file that was not read has more services, possibly brokers.
    if includes.gaps.is_empty()
        && services.iter().flat_map(|service| &service.dependencies).all(|name| hosts.contains(name.as_str()))
    {
        count_brokers(&mut parts, &hosts, &on_host, is_ensemble);
    }

    if let Some(first) = parts.iter_mut().find(|part| !part.is_checked_elsewhere) {
        let unreported = includes.gaps.iter().filter(|gap| {
            gap.kind == GapKind::LIMIT || first.gaps.iter().all(|reported| reported.reason != gap.reason)
        });
        first.gaps.extend(unreported.cloned().collect::<Vec<_>>());
    }
    if file.is_truncated {
        parts.push(Part::unchecked(VARIABLES.exceeded()));
    }
    parts
}

fn host_names(service: &Service) -> impl Iterator<Item = &str> {
    service.hosts.iter().chain([&service.name]).map(String::as_str)
}

/// Records the ports that other services use to connect to each broker, such as 9092 for `kafka:9092`.
fn record_broker_ports(parts: &mut [Part<'_>], services: &[Service], containers: &[ContainerSpec]) {
    let mut ports_by_host: HashMap<&str, Vec<u16>> = HashMap::new();
    for (service, container) in services.iter().zip(containers) {
        let addresses = container
            .environment
            .effective_variables()
            .into_iter()
            .flat_map(|variable| variable.text().split(','));
        for (host, port) in addresses.filter_map(|address| address.trim().split_once(':')) {
            if host_names(service).all(|name| name != host) {
                ports_by_host.entry(host).or_default().extend(port.parse::<u16>());
            }
        }
    }

    for broker in parts.iter_mut().filter(|part| part.metadata.reader == Some(ClientKind::Broker)) {
        let used = broker.host_names.iter().filter_map(|name| ports_by_host.get(name.as_str())).flatten();
        broker.metadata.container.ports = sorted_unique(used.copied()).into_iter().collect();
    }
}
