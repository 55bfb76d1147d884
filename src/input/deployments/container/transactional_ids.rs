//! Finds Compose services that share a transactional id on the same cluster.

use std::collections::HashMap;

use crate::{
    base::{
        rule_id,
        version::{VersionSet, releases},
    },
    input::{
        client::{LayerValue, LayeredClient, Problem, SettingLocation},
        document::Host,
    },
};

/// Reports each producer that shares its transactional id and brokers with an earlier service in the same
/// file.
pub(crate) fn report_shared_ids(clients: &mut [LayeredClient]) {
    let mut first_uses = HashMap::new();
    for client in clients.iter_mut().filter(|client| client.deployment.replicas != Some(0)) {
        let (Some((id, brokers, at)), Some(name)) = (id_on_shared_brokers(client), &client.name) else {
            continue;
        };
        let service = name.split(", ").next().unwrap_or(name);
        let shared = (client.file.name().to_owned(), id.to_owned(), brokers.to_owned());
        let first = first_uses.entry(shared).or_insert_with(|| service.to_owned());
        if first != service {
            // Before 3.0, spring-kafka's listener containers append the input partition.
            let is_per_partition =
                client.metadata.host == Some(Host::Spring) && !client.code.serves_no_listener;
            let problem =
                Problem::new(rule_id::TRANSACTIONAL_ID_SHARED, &at.raw_key).with_location(at.entry());
            let problem = problem.variant("services").with_arg("owner", service).with_arg("part", &*first);
            client.problems.push(problem.with_releases(if is_per_partition {
                releases!("3.3.0"..)
            } else {
                VersionSet::ALL
            }));
        }
    }
}

/// Returns a client's literal transactional id, its brokers and the id's line, if other services can reach those brokers.
pub(crate) fn id_on_shared_brokers(client: &LayeredClient) -> Option<(&str, &str, &SettingLocation)> {
    let (id, at) = constant_value(client, "transactional.id")?;
    let (brokers, _) = constant_value(client, "bootstrap.servers")?;
    // Each container or host has a loopback address of its own.
    let is_loopback = brokers.contains("localhost") || brokers.contains("127.0.0.1");
    (!is_loopback).then_some((id, brokers, at))
}

/// Returns the value and location of `key`, if a file sets it to a non-blank value that cannot vary between
/// runs.
fn constant_value<'a>(client: &'a LayeredClient, key: &str) -> Option<(&'a str, &'a SettingLocation)> {
    let setting = client.settings().rfind(|setting| setting.key == key)?;
    let LayerValue::Known(text) = &setting.value else { return None };
    let at = setting.location()?;
    let may_vary = at.entry().marked_value().contains(['$', '{', '<']) || client.may_override(key);
    (!may_vary && !text.trim().is_empty()).then_some((text, at))
}
