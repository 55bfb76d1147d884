//! Infers clients from maps that look like client settings but never reach a constructor.

use std::{
    collections::{BTreeSet, HashSet},
    sync::Arc,
};

use super::{
    guard::Guard,
    machine::{Machine, Operation},
    value::SymbolicValue,
};
use crate::{
    input::code::{
        ir::{CompilationUnit, Name},
        keys::{BOOTSTRAP_SERVERS, CONNECTOR_CLASS, is_delivery_key},
        site::{CodeClient, ConfigStep, Location, OpenReason},
    },
    kafka::{ClientType, KeyId, Role},
};

impl Machine<'_> {
    /// Infers a client from each settings map in `unit` that is never passed to a constructor. Each map is
    /// read under `returns`, the condition for a normal return.
    pub(super) fn infer_clients(&mut self, unit: &CompilationUnit, returns: Guard) -> Vec<CodeClient> {
        let mut clients = Vec::new();
        for map in 0..self.heap.maps.len() {
            let object = &self.heap.maps[map];
            if object.is_copied
                || object.builder.is_some()
                || object.is_options
                || object.is_internal
                || self.is_exhausted()
            {
                continue;
            }

            let writes: Vec<(Guard, &Name, &Location)> = object
                .log
                .iter()
                .filter_map(|(guard, operation)| match operation {
                    Operation::Write(key, Some(_), place) => Some((*guard, key, &place.key)),
                    _ => None,
                })
                .collect();

            // A map that only a private field holds, and that names no broker, cannot reach a client.
            let has_address = writes.iter().any(|(_, key, _)| &***key == BOOTSTRAP_SERVERS);
            if object.is_private && object.escapes.is_empty() && !object.is_immutable && !has_address {
                continue;
            }

            let local = writes
                .iter()
                .filter(|(_, _, at)| at.source.name() == unit.source.name() && unit.has_site(at.span));
            let Some((_, _, site)) = local.min_by_key(|(_, key, _)| !is_delivery_key(key)) else { continue };

            let uses_constant = site.source.text(site.span).contains("Config");
            let role = infer_role(&writes.iter().map(|(_, key, _)| &***key).collect(), uses_constant);
            let mut targets = unit.dialect.targets.iter();
            let Some(target) = targets.find(|target| target.paths.is_empty() && Some(target.role) == role)
            else {
                continue;
            };

            let site = Location::clone(site);
            let exists =
                writes.iter().fold(Guard::NEVER, |exists, (guard, ..)| self.guards.or(exists, *guard));
            self.path =
                if self.guards.overlap(exists, returns) { self.guards.and(exists, returns) } else { exists };
            for mut client in self.clients_per_branch(map, target, &site) {
                client.steps.retain(|step| !matches!(step, ConfigStep::Open(..)));
                client.steps.push(ConfigStep::Open(OpenReason::NoClient, site.clone()));
                clients.push(CodeClient { is_map_shared: true, defaults: None, ..client });
            }
        }
        clients
    }

    /// Returns the key locations of all writes to a map and to the maps that were copied into it.
    pub(super) fn input_locations(&mut self, map: usize) -> Arc<[Location]> {
        let mut seen = HashSet::new();
        let mut pending = vec![map];
        let mut keys = Vec::new();
        while let Some(next) = pending.pop() {
            if !seen.insert(next) {
                continue;
            }

            let object = &self.heap.maps[next];
            self.fuel = self.fuel.saturating_sub(object.log.len() / 16);
            pending.extend(&object.sources);
            keys.extend(object.unused_defaults.iter().cloned());
            if let Some((_, SymbolicValue::Map(defaults))) = object.defaults {
                pending.push(defaults);
            }
            keys.extend(object.log.iter().filter_map(|(_, operation)| match operation {
                Operation::Write(_, _, place) => Some(place.key.clone()),
                _ => None,
            }));
        }

        keys.sort_by(|a, b| (a.span, a.source.name()).cmp(&(b.span, b.source.name())));
        keys.dedup();
        keys.into()
    }
}

/// Returns the role that most of the keys belong to. `uses_constant` is true if the code refers to a key
/// through one of Kafka's constants.
fn infer_role(keys: &BTreeSet<&str>, uses_constant: bool) -> Option<Role> {
    let kafka_keys = || keys.iter().filter_map(|key| KeyId::named(key));
    let count_exclusive =
        |client, other| kafka_keys().filter(|key| key.is_known_to(client) && !key.is_known_to(other)).count();

    let is_connect = keys.contains(CONNECTOR_CLASS) || keys.contains("key.converter");
    let looks_like_kafka = || uses_constant || kafka_keys().any(|key| key.name().contains('.'));
    if is_connect || !looks_like_kafka() {
        return None;
    }

    let has_required_streams_keys = keys.contains("application.id") && keys.contains(BOOTSTRAP_SERVERS);
    if has_required_streams_keys || keys.contains("processing.guarantee") {
        return Some(Role::Streams);
    }

    match count_exclusive(ClientType::Producer, ClientType::Consumer)
        .cmp(&count_exclusive(ClientType::Consumer, ClientType::Producer))
    {
        std::cmp::Ordering::Greater => Some(Role::Producer),
        std::cmp::Ordering::Less => Some(Role::Consumer),
        std::cmp::Ordering::Equal => None,
    }
}
