//! Finds the maps of settings that reach no known client, but for which another client is already listed.

use std::collections::HashSet;

use memchr::memmem;

use super::bean_index::BeanIndex;
use crate::input::{
    code::{
        clients::libraries::client_kind_of,
        keys::is_delivery_key,
        site::{CodeClient, ConfigStep, Location, OpenReason},
    },
    frameworks::spring::RequestedClients,
};

/// Returns the sites of the inferred `clients` that presumably feed a client with an unknown map, and of the
/// map beans that nothing refers to because Spring Boot's client is used instead.
pub(super) fn spare_maps(
    index: &BeanIndex<'_>,
    clients: &[&CodeClient],
    declared: &RequestedClients,
) -> Vec<Location> {
    let receivers: Vec<_> =
        clients.iter().filter(|code| takes_unknown_map(code)).map(|code| code.target).collect();
    let has_receiver = |map: &CodeClient| {
        receivers.iter().any(|target| {
            target.role == map.target.role && target.client_library == map.target.client_library
        })
    };

    let is_forgotten = |map: &CodeClient| {
        declared.uses(client_kind_of(map.target.role)) == Some(true)
            && index.of_type(&["Map"]).iter().any(|bean| {
                let name = &bean.function.name;
                bean.contains(&map.site) && bean.is_named(name) && index.mentions(&[name]).len() == 1
            })
    };

    let maps = clients.iter().filter(|code| code.is_inferred() && (has_receiver(code) || is_forgotten(code)));
    maps.map(|map| map.site.clone()).collect()
}

/// Whether an unknown map decides all delivery settings of a client, so that it proves no guarantee.
fn takes_unknown_map(code: &CodeClient) -> bool {
    let steps = code.steps.iter().rev();
    let mut top = steps.take_while(|step| step.as_write().is_none_or(|write| !is_delivery_key(&write.key)));
    !code.is_inferred() && top.any(|step| matches!(step, ConfigStep::Open(OpenReason::UnknownMap, _)))
}

/// Returns the sites of the constructor references, such as `KafkaConsumer::new`, that were evaluated both with an
/// unknown map and through a call. Every `apply` in their file must be such a call, so that no other map reaches them.
pub(super) fn called_references(clients: &[&CodeClient]) -> Vec<Location> {
    let is_called = |reference: &CodeClient| {
        let Location { source, span } = &reference.site;
        let calls = clients.iter().filter(|other| other.site == reference.site && !has_no_settings(other));
        let calls: HashSet<_> = calls.map(|call| &call.entry_point).collect();
        source.text(*span).ends_with("::new")
            && !calls.is_empty()
            && memmem::find_iter(source.bytes(), ".apply(").count() == calls.len()
    };
    clients
        .iter()
        .filter(|code| has_no_settings(code) && is_called(code))
        .map(|code| code.site.clone())
        .collect()
}

pub(super) fn has_no_settings(code: &CodeClient) -> bool {
    code.steps.iter().all(|step| matches!(step, ConfigStep::Open(OpenReason::UnknownMap, _)))
}
