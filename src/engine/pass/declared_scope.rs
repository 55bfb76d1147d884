//! Names the declared services and environments that one finding stands for.

use crate::{
    base::{
        sort::{group_by_key, sorted_unique},
        text::join_and,
    },
    input::client::{Client, DeclaredClient, describe_declared_environments},
};

const MAX_SERVICES: usize = 5;

/// Returns a text such as `services billing and orders, environment prod`. A service that is only a path is named if
/// the finding is in a shared `file`.
pub(super) fn describe<'a>(clients: impl Iterator<Item = &'a Client>, file: &str) -> Option<String> {
    let services = group_by_key(clients.filter_map(Client::declared).map(|client| (&client.service, client)));
    let groups = group_by_key(services.into_iter().map(|(_, clients)| (environments(&clients), clients)));
    let texts = groups.into_iter().filter_map(|(_, services)| describe_group(&services.concat(), file));
    texts.reduce(|earlier, text| format!("{earlier}; {text}"))
}

fn environments(clients: &[&DeclaredClient]) -> Vec<String> {
    sorted_unique(clients.iter().flat_map(|client| client.environment_names()))
}

/// Describes services that have the finding in the same environments.
fn describe_group(clients: &[&DeclaredClient], file: &str) -> Option<String> {
    let named = clients
        .iter()
        .filter(|client| client.is_service_named || client.own_files().all(|source| source.name() != file));
    let mut services = sorted_unique(named.map(|client| client.service.clone()));
    if services.len() > MAX_SERVICES {
        let rest = services.split_off(MAX_SERVICES).len();
        services.push(format!("{rest} more"));
    }

    let noun = if services.len() > 1 { "services" } else { "service" };
    let services = (!services.is_empty()).then(|| format!("{noun} {}", join_and(&services)));
    let environments = describe_declared_environments(&environments(clients));
    services
        .into_iter()
        .chain(environments)
        .reduce(|services, environments| format!("{services}, {environments}"))
}
