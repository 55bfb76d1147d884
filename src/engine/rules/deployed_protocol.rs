//! Lowers a missing security protocol in a module's settings if a deployment can supply one.
//!
//! A client without the protocol of its brokers cannot connect at all, so a mistake that slips through is noticed at once.
//! That does not hold for a lost guarantee, and no other rule trusts a deployment in this way.

use std::{collections::HashMap, path::Path, sync::OnceLock};

use crate::{
    analysis::{finding::Finding, rule::DowngradeReason},
    base::{rule_id, stage::Stage},
    engine::load::{inventory::Inventory, loaded::layered_clients},
    input::{
        client::{Client, LayeredClient, Workload},
        document::ContainerId,
        reader::{configured_module, is_compose},
    },
    kafka::key,
    model::resolve::is_fallback,
};

/// A module's client as one container runs it.
#[derive(Clone, Copy)]
struct Deployed<'a> {
    part: &'a Client,
    client: &'a LayeredClient,
    container: &'a ContainerId,
}

/// The clients that containers run, by their module. Few runs have a finding that needs them.
#[derive(Default)]
pub(crate) struct ClientsInContainers<'a>(OnceLock<HashMap<&'a Path, Vec<Deployed<'a>>>>);

/// Lowers a finding of `part` to an info if every production workload with its profile sets a protocol. It also
/// does so if the protocol is only a fallback, unless such a workload, or a Compose file for production, is seen to run with it.
pub(crate) fn downgrade_if_protocol_is_deployed<'a>(
    finding: &mut Finding,
    part: &Client,
    inventory: &'a Inventory,
    in_containers: &ClientsInContainers<'a>,
) {
    let rule = finding.rule;
    if ![rule_id::SASL_SETTINGS_UNREAD, rule_id::SECURITY_PROTOCOL_MISSING].contains(&rule) {
        return;
    }
    let Some(client) = part.layered() else { return };

    // The finding of a workload is about what really runs.
    if runs_in_workload(client) {
        if has_fallback_protocol(part) && may_get_unread_variables(client) {
            finding.downgrade(DowngradeReason::ProtocolIsFallback);
        }
        return;
    }

    let deployed = in_containers.copies_of(client, inventory);
    // A client in code has no copy for a container that changes none of its settings.
    let changes_nothing = |container: &&ContainerId| deployed.iter().all(|copy| copy.container != *container);
    let mut without_copy = part.identity().runs_in.iter().filter(changes_nothing);
    if without_copy.any(|container| may_be_production_workload(container, inventory)) {
        return;
    }

    let in_production = deployed.iter().filter(|copy| {
        runs_in_workload(copy.client)
            && may_be_production_workload(copy.container, inventory)
            && !copy.has_early_profiles()
    });
    let in_production: Vec<_> = in_production.collect();
    let runs_with_fallback = in_production.iter().any(|copy| copy.runs_with_fallback())
        || production_is_composed_with_fallback(&deployed, inventory);

    let sets_protocol = |copy: &&Deployed<'_>| match copy.protocol() {
        Some("SASL_PLAINTEXT" | "SASL_SSL") => true,
        Some("SSL") => rule == rule_id::SECURITY_PROTOCOL_MISSING,
        _ => false,
    };
    if let Some(workloads) = running_profiles_of(part, in_production)
        && workloads.iter().all(sets_protocol)
    {
        finding.downgrade(DowngradeReason::ProtocolInWorkload { path: &workloads[0].container.manifest });
    } else if has_fallback_protocol(part) && !runs_with_fallback {
        finding.downgrade(DowngradeReason::ProtocolIsFallback);
    }
}

/// Whether a Compose file whose path names production runs the client with its fallback. Such a file may be merged with one
/// that names no stage, so that one must not set the protocol either.
fn production_is_composed_with_fallback(deployed: &[Deployed<'_>], inventory: &Inventory) -> bool {
    let composed_for = |stage: Stage| {
        deployed.iter().filter(move |copy| {
            inventory.named(&copy.container.manifest).is_some_and(|file| {
                is_compose(file.parsed.source())
                    && file.task.path_stage(&file.task.applied.project.here) == stage
            })
        })
    };

    composed_for(Stage::Production).any(Deployed::runs_with_fallback)
        && composed_for(Stage::Unnamed).all(Deployed::runs_with_fallback)
}

fn may_get_unread_variables(client: &LayeredClient) -> bool {
    client.unread_sources().next().is_some()
}

fn has_fallback_protocol(part: &Client) -> bool {
    part.last(key::SECURITY_PROTOCOL.name())
        .is_some_and(|entry| entry.known_value().is_some() && is_fallback(entry))
}

/// Returns the workloads that run the profiles of `part`, or `None` unless each profile has one.
fn running_profiles_of<'a>(
    part: &Client,
    mut workloads: Vec<&'a Deployed<'a>>,
) -> Option<Vec<&'a Deployed<'a>>> {
    // Every workload loads the settings without a profile.
    if let Some(label) = part.profile() {
        let active = part.layered()?.application.profiles.active.iter().map(String::as_str);
        let mut names: Vec<_> = label.split(',').chain(active).collect();
        names.retain(|name| !Stage::preferring_production(name).is_early());

        workloads.retain(|copy| copy.profiles().any(|profile| names.contains(&profile)));
        let is_deployed =
            |name: &&str| workloads.iter().any(|copy| copy.profiles().any(|profile| profile == *name));
        if !names.iter().all(is_deployed) {
            return None;
        }
    }
    if workloads.is_empty() { None } else { Some(workloads) }
}

impl<'a> ClientsInContainers<'a> {
    /// Returns the same client in each container that runs its module.
    fn copies_of(&self, client: &LayeredClient, inventory: &'a Inventory) -> Vec<Deployed<'a>> {
        let cache = &inventory.cache;
        let Some(module) =
            client.deployment.module.clone().or_else(|| configured_module(&cache.path(&client.file), cache))
        else {
            return Vec::new();
        };

        let of_module = self.0.get_or_init(|| index_by_module(inventory)).get(&*module);
        of_module.into_iter().flatten().filter(|copy| is_same_client(client, copy.client)).copied().collect()
    }
}

fn index_by_module(Inventory { files, .. }: &Inventory) -> HashMap<&Path, Vec<Deployed<'_>>> {
    let mut by_module = HashMap::<_, Vec<_>>::new();
    for (id, client) in layered_clients(files) {
        if let Some(module) = client.deployment.module.as_deref()
            && let Some(container) = &client.deployment.container
        {
            let part = id.client(files);
            by_module.entry(module).or_default().push(Deployed { part, client, container });
        }
    }
    by_module
}

pub(super) fn is_same_client(client: &LayeredClient, other: &LayeredClient) -> bool {
    (client.role, client.metadata.reader, client.name_in_every_container())
        == (other.role, other.metadata.reader, other.name_in_every_container())
}

const fn runs_in_workload(client: &LayeredClient) -> bool {
    matches!(client.deployment.workload, Some(Workload::Kubernetes { .. }))
}

/// Whether a container is in a manifest whose path names no stage before production. Compose files are for laptops too.
fn may_be_production_workload(container: &ContainerId, inventory: &Inventory) -> bool {
    let Some(file) = inventory.named(&container.manifest) else { return true };
    !is_compose(file.parsed.source()) && !file.task.path_stage(&file.task.applied.project.here).is_early()
}

impl Deployed<'_> {
    fn protocol(&self) -> Option<&str> {
        Some(self.part.last(key::SECURITY_PROTOCOL.name())?.known_value()?.trim())
    }

    fn runs_with_fallback(&self) -> bool {
        has_fallback_protocol(self.part) && !may_get_unread_variables(self.client)
    }

    fn profiles(&self) -> impl Iterator<Item = &str> {
        let label = self.part.profile().into_iter().flat_map(|names| names.split(','));
        label.chain(self.client.application.profiles.active.iter().map(String::as_str))
    }

    fn has_early_profiles(&self) -> bool {
        self.profiles().next().is_some()
            && self.profiles().all(|name| Stage::preferring_production(name).is_early())
    }
}
